import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// A row of bars above the lanes for each kind of sign of which they have too many: decisions, suspicions, notes, broken rules.
struct SignRows {
  private struct Row {
    var kind: MarkLayout.Kind
    var title: String
    var signs: [Sign]
  }

  @Boxed private var story: DrawnRun
  private let rows: [Row]

  private static let height = 18.0

  init(_ story: DrawnRun, hasClients: Bool) {
    self.story = story
    let counted = Signs(story, isOverview: true, hasClients: hasClients).counted
    rows = Dictionary(grouping: counted, by: \.kind).map { kind, signs in
      Row(kind: kind, title: Self.title(of: kind, story.dialect), signs: signs)
    }.sorted { ($0.title, $0.signs[0].source) < ($1.title, $1.signs[0].source) }
  }

  /// What stands before the rows.
  var titles: [String] { rows.map(\.title) }

  private static func title(of kind: MarkLayout.Kind, _ dialect: Dialect) -> String {
    switch kind {
    case .request: "requests"
    case .response(let succeeded): succeeded ? "responses" : "refusals"
    case .miss: "requests to a node that is down"
    case .commit: dialect.words[.commit].done
    case .decision: dialect.words[.decide].done
    case .violation: "rules broken"
    case .equivocation: "two stories"
    case .detection: dialect.words[.suspect].one
    case .doubt: "who lies?"
    case .hindrance: "complaints"
    case .sync, .diskFault: "disks"
    case .milestone(let rank): (dialect.milestones[rank].word ?? dialect.milestones[rank].code).tamed(to: 18)
    case .voters: "other voters"
    case .note: "notes"
    }
  }

  /// Draws the rows from `y` on and returns the y below.
  func draw(from y: Double, _ time: TimeMap, on canvas: inout Canvas) -> Double {
    guard !rows.isEmpty else { return y }
    let bins = TimeBins(story, time)
    var base = y - 4
    for row in rows {
      base += Self.height + 4
      canvas.text(
        row.title, size: Metrics.smallSize, color: canvas.theme.muted, at: Point(time.start - 8, base - 5),
        anchor: .end,
        Tag(.tick))
      canvas.stroke(
        .line(Point(time.start, base), Point(time.end, base)), canvas.theme.hair, width: 1, Tag(.grid), in: .ground)
      let counts = counts(of: row, bins)
      let unit = Self.height / Double(max(counts.max() ?? 0, 1))
      for case (let place?, let count) in zip(bins.places, counts) where count > 0 {
        let bar = Rect(
          minX: place.lowerBound, minY: base - max(Double(count) * unit, 1.5), maxX: place.upperBound, maxY: base)
        canvas.fill(.rect(bar), color(of: row, canvas.theme), Tag(.bar, style: row.title), in: .band)
      }
    }
    return base + LeaderStrip.air
  }

  /// "decided: 20,000 times at A and B, per 200 ms (most = 41)".
  func legend(_ time: TimeMap, _ theme: Theme) -> [Page.LegendEntry] {
    rows.map { row in
      let bins = TimeBins(story, time)
      let (counts, nodes) = (counts(of: row, bins), Set(row.signs.map(\.node)).sorted())
      let torn = row.signs.count - counts.reduce(0, +)
      let names = nodes.prefix(5).map { story.name(of: $0, within: 16) }.joined(separator: ", ")
      let words =
        "\(row.title): \(row.signs.count.formattedWithSeparators) \(row.kind == .commit ? "times" : "in all"), at \(nodes.count > 5 ? "\(nodes.count) nodes" : names)"
        + (torn > 0 ? ", \(torn.formattedWithSeparators) of them in tears" : "")
        + "; a bar for every \(bins.length) (most = \((counts.max() ?? 0).formattedWithSeparators))"
      return .bars(words, color(of: row, theme), isRising: true)
    }
  }

  private func color(of row: Row, _ theme: Theme) -> Color { row.kind.color(theme).opacity(0.85) }

  private func counts(of row: Row, _ bins: TimeBins) -> [Int] {
    row.signs.reduce(into: Array(repeating: 0, count: bins.count)) { counts, sign in
      if let bar = bins.bar(of: sign.at) { counts[bar] += 1 }
    }
  }
}

extension Page.LegendEntry {
  /// Four small bars that rise from a line, or hang from one.
  static func bars(_ words: String, _ color: Color, isRising: Bool) -> Self {
    Self(words: words, swatchWidth: 22) { canvas, point in
      for (index, height) in [6.0, 9, 7, 11].enumerated() {
        let (x, top) = (point.x + 5.5 * Double(index), isRising ? point.y + 6 - height : point.y - 6)
        canvas.fill(.rect(Rect(minX: x, minY: top, maxX: x + 4.5, maxY: top + height)), color, Tag(.legend), in: .mark)
      }
    }
  }

  /// For bars of one message each.
  static func ticks(_ words: String, _ color: Color, isRising: Bool) -> Self {
    Self(words: words, swatchWidth: 17) { canvas, point in
      for x in stride(from: point.x, through: point.x + 15, by: 5) {
        let tick = Rect(minX: x, minY: point.y - 5, maxX: x + 1.8, maxY: point.y + (isRising ? 5 : 2))
        canvas.fill(.rect(tick), color, Tag(.legend), in: .mark)
      }
    }
  }
}
