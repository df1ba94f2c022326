import Facts
import Scenes
import Timelines

/// What the discs that are out of the ordinary mean, when there are any.
enum SpreadLegend {
  static func entries(_ data: SpreadData, _ theme: Theme) -> [Page.LegendEntry] {
    var entries: [Page.LegendEntry] = []
    if data.hasMisled {
      entries.append(
        entry("told another version", theme.fail, fill: theme.failFill) { NodeDisc.outline($0, 7, misled: true) })
    }
    if data.told.contains(where: { data.renumbered.contains($0.node) && !$0.isMisled }) {
      entries.append(
        Page.LegendEntry(words: "takes another version later", swatchWidth: 14) { canvas, point in
          let centre = point + Point(8, 0)
          canvas.stroke(.circle(centre, radius: 6), theme.append, width: 1.3, Tag(.legend), in: .mark)
          NodeDisc.drawBadge(at: centre, 6, Tag(.legend), on: &canvas)
        })
    }
    if data.nodes.contains(where: data.liars.contains) {
      let deeds = [
        ("tells others another version", data.lies.contains { $0 != .withhold }),
        ("withholds it", data.lies.contains(.withhold)),
      ]
      entries.append(
        entry(deeds.filter(\.1).map(\.0).joined(separator: ", or "), theme.fail) { centre in
          Path([4.5, 7].flatMap { Path.circle(centre, radius: $0).elements })
        })
    }
    if data.nodes.contains(where: data.crashed.contains) {
      // Nodes that never heard have dashed outlines.
      let hasHeard = data.told.contains { data.crashed.contains($0.node) }
      entries.append(
        entry(
          data.seen.begin > .zero ? "down in this part" : "crashed at some time", theme.fail, isDashed: !hasHeard
        ) { NodeDisc.outline($0, 6, crashed: true) })
    }
    return entries
  }

  /// The scale of the shades, for discs that are too small for numbers.
  static func shades(_ data: SpreadData, _ theme: Theme) -> Page.LegendEntry {
    let (first, last) = (data.told.first?.time ?? .zero, data.told.last?.time ?? .zero)
    let span =
      data.axis.isInRounds ? "round \(data.number(of: first)) to \(data.number(of: last))" : "\(first) to \(last)"
    return Page.LegendEntry(words: "first hearing, \(span)", swatchWidth: 43) { canvas, point in
      for step in 0..<5 {
        let disc = Path.circle(point + Point(3.5 + 9 * Double(step), 0), radius: 3.6)
        canvas.fill(disc, theme.ramp(Double(step) / 4), Tag(.legend), in: .mark)
        canvas.stroke(disc, theme.append, width: 0.8, Tag(.legend), in: .mark)
      }
    }
  }

  static func arrow(_ words: String, _ color: Color, width: Double = 1.6, dash: [Double] = []) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 20) { canvas, point in
      canvas.stroke(.line(point, point + Point(14, 0)), color, width: width, dash: dash, Tag(.legend), in: .mark)
      canvas.fill(SpreadMap.head(at: point + Point(20, 0), from: point + Point(13, 0)), color, Tag(.legend), in: .mark)
    }
  }

  static func entry(
    _ words: String, _ edge: Color, fill: Color? = nil, isDashed: Bool = false, _ outline: @escaping (Point) -> Path
  ) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 14) { canvas, point in
      let path = outline(point + Point(7, 0))
      if let fill { canvas.fill(path, fill, Tag(.legend), in: .mark) }
      canvas.stroke(path, edge, width: 1.3, dash: isDashed ? [2.6, 2.2] : [], Tag(.legend), in: .mark)
    }
  }
}
