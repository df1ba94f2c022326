import Facts
import Scenes
import Telling
import Timelines

/// How to read the marks of a convergence figure, and what it leaves out.
enum ConvergenceLegend {
  private static let mostUnremarked = 20

  static func entries(_ drawn: ContentRows.Drawn, _ theme: Theme) -> [Page.LegendEntry] {
    let looks =
      [ContentLook.apart] + (drawn.named.contains(.agreement) ? [] : [.same]) + [.siblings]
      + (drawn.named.contains(.absence) ? [] : [.absent])
    var entries = looks.filter(drawn.looks.contains).map { look in
      let tints = drawn.tints[look, default: []].filter { !theme.lostTints.contains($0) }.prefix(Theme.usualTints)
      let isOfRunning = look == .same && (drawn.endsApart != nil && drawn.hasLastingFalls || drawn.agreeWithoutFallen)
      let words =
        isOfRunning ? "all that run agree" : look.words + (look == .apart && tints.count > 1 ? ", tinted by value" : "")
      return Page.LegendEntry(words: words, swatchWidth: 22) { canvas, point in
        let area = Rect(center: Point(point.x + 11, point.y), width: 22, height: 13)
        if look != .same || tints.isEmpty { look.draw(area, Tag(.legend), on: &canvas) }
        for (place, tint) in tints.enumerated() {
          let left = area.minX + area.width * Double(place) / Double(tints.count)
          canvas.fill(
            .rect(Rect(minX: left, minY: area.minY, maxX: area.maxX, maxY: area.maxY)), tint, Tag(.legend), in: .band)
        }
        canvas.stroke(.rect(area), theme.rule, width: 0.9, Tag(.legend), in: .lane)
      }
    }
    if drawn.hasOutcomes {
      let entry = Page.LegendEntry(
        words: drawn.staysApart ? "what most end up with" : "what all agree on next", swatchWidth: 22
      ) { canvas, point in
        let area = Path.rect(Rect(center: point + Point(11, 0), width: 22, height: 13))
        canvas.fill(area, theme.outcomeTint, Tag(.legend), in: .band)
        canvas.stroke(area, theme.rule, width: 0.9, Tag(.legend), in: .lane)
      }
      entries.insert(entry, at: drawn.looks.contains(.apart) ? 1 : 0)
    }
    entries += [KeyHistory.Cause.write, .deletion, .lostWrite].filter(drawn.causes.contains).map { cause in
      let write = drawn.hasSharedMarks ? "one or more writes" : drawn.hasCopies ? "a write first arrives" : cause.words
      let words = cause == .write ? write : cause.words
      let red = cause == .lostWrite && drawn.hasReds ? theme.lostTints.first : nil
      return Page.LegendEntry(
        words: words + (red == nil ? "" : ", and its copies"), swatchWidth: red == nil ? 10 : 28
      ) { canvas, point in
        if let red {
          canvas.fill(.rect(Rect(center: point + Point(17, -0.8), width: 22, height: 13)), red, Tag(.legend), in: .band)
        }
        cause.draw(at: point + Point(5, 0), kind: .legend, node: nil, on: &canvas)
      }
    }
    if drawn.hasMisses, !drawn.named.contains(.miss) {
      entries.append(
        Page.LegendEntry(words: "a write does not get through", swatchWidth: 8) {
          $0.drawMiss(at: $1 + Point(4, 0), Tag(.legend))
        }
      )
    }
    let absences = [("down", [1.5, 4.0], drawn.hasOutages), ("paused", [7, 4], drawn.hasPauses)]
    for (words, dash, isDrawn) in absences where isDrawn {
      entries.append(
        Page.LegendEntry(words: words, swatchWidth: 18) { canvas, point in
          canvas.stroke(
            .line(point, Point(point.x + 18, point.y)), theme.rule, width: 1.4, dash: dash, roundCaps: words == "down",
            Tag(.legend), in: .mark)
        })
    }
    let lines = [
      ("network cut", Point(9, 0), drawn.hasWalls),
      ("differ \(drawn.endsApart ?? "")", Point(0, 6), drawn.hasEndLines),
    ]
    for (words, half, isDrawn) in lines where isDrawn {
      entries.append(
        Page.LegendEntry(words: words, swatchWidth: 2 * half.x + 2) { canvas, point in
          let centre = point + Point(half.x + 1, 0)
          canvas.stroke(.line(centre - half, centre + half), theme.fail, width: 2.4, Tag(.legend), in: .mark)
        })
    }
    if drawn.hasBands, !drawn.named.contains(.band) {
      entries.append(
        Page.LegendEntry(words: "network cut", swatchWidth: 22) {
          $0.drawWall(Rect(center: $1 + Point(11, 0), width: 22, height: 13), Tag(.legend))
        })
    }
    if drawn.hasHints {
      entries.append(
        Page.LegendEntry(words: "held by a stand-in", swatchWidth: 22) {
          canvas, point in
          canvas.drawHint(Rect(center: point + Point(11, 0), width: 22, height: 13), Tag(.legend))
        })
    }
    if drawn.hasDeliveries {
      entries.append(
        Page.LegendEntry(words: "passed on later", swatchWidth: 6) {
          $0.drawDelivery(from: $1 + Point(3, 6), to: $1.y - 6, Tag(.legend))
        })
    }
    if drawn.hasMergedClocks {
      entries.append(
        Page.LegendEntry(words: "value stays, clocks merge", swatchWidth: 2) { canvas, point in
          canvas.drawMergedClock(at: point + Point(1, 0), Tag(.legend))
        })
    }
    let listsValues = (1...3).contains(drawn.unnamedValues.count)
    // A few narrow cells whose values are named elsewhere are seen for what they are.
    let bare = drawn.unlabelled > mostUnremarked ? drawn.unlabelled : drawn.unnamedValues.count
    let notes = [
      (drawn.hasPrimes, "a prime (′): the same value, with another history"),
      (drawn.hasNumbers, "# equal numbers of one key are equal contents"),
      (!listsValues && bare > 0, "no room to name \(Wording.count(bare, "value"))"),
      (listsValues, "no room to name " + drawn.unnamedValues.map { "“\($0.tamed(to: 18))”" }.joined(separator: ", ")),
      (drawn.unnamedWrites > 0, "no room to name \(Wording.count(drawn.unnamedWrites, "write"))"),
      (drawn.lacksTints, "grey: more values at once than there are tints"),
    ]
    return entries + (notes.filter(\.0).map(\.1) + drawn.countedSiblings.prefix(3)).map { .note($0) }
  }
}
