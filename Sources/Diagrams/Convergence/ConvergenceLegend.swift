import Facts
import Scenes
import Telling

/// How to read the marks of a convergence figure, and what it leaves out.
enum ConvergenceLegend {
  static func entries(_ drawn: ContentRows.Drawn, _ rows: ContentRows, _ theme: Theme) -> [Page.LegendEntry] {
    var entries = ContentLook.allCases.filter(drawn.looks.contains).map { look in
      Page.LegendEntry(words: look.words, swatchWidth: 22) { canvas, point in
        let area = Rect(center: Point(point.x + 11, point.y), width: 22, height: 13)
        look.draw(area, Tag(.legend), on: &canvas)
        canvas.stroke(.rect(area), theme.rule, width: 0.9, Tag(.legend), in: .lane)
      }
    }
    entries += [KeyHistory.Cause.write, .deletion, .lostWrite].filter(drawn.causes.contains).map { cause in
      Page.LegendEntry(words: cause.words, swatchWidth: 10) { canvas, point in
        cause.draw(at: point + Point(5, 0), kind: .legend, node: nil, on: &canvas)
      }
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
    let keys = rows.keysLeftOut
    let notes = [
      (drawn.hasPrimes, "′ reads the same, but comes of other writes"),
      (drawn.hasNumbers && drawn.key.isEmpty || rows.keysLeftOut > 0, "# equal numbers of one key are equal contents"),
      (drawn.unlabelled > 0, "\(Wording.count(drawn.unlabelled, "value")) held too briefly for words"),
      (keys > 0, "\(Wording.count(keys, "key")) only in the row of all keys"),
    ]
    return entries + notes.filter(\.0).map { .note($0.1) }
  }
}
