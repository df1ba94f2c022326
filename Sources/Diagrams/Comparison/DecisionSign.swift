import Dialects
import Facts
import Scenes

/// The mark of a decision. Where the runs of a sheet decide different things, each of those has a shape of its own.
enum DecisionSign: CaseIterable {
  case diamond, square, triangle

  /// By what is decided: a commit first, since green would make an abort look like a success, and else the most frequent; empty where that is one thing and no abort, or more than there are shapes.
  static func signs(for data: ComparisonData) -> [(value: String, sign: DecisionSign)] {
    let decided = data.rows.flatMap { row in row.facts.decisions.map { row.facts.text($0.what) } }
    let counts = Dictionary(grouping: decided) { $0 }.mapValues(\.count)
    if Array(counts.keys) == [RunFacts.abort] { return [(RunFacts.abort, .square)] }
    guard (2...allCases.count).contains(counts.count) else { return [] }
    // Of equally many, what the first run decides is the usual one.
    let values = counts.keys.sorted {
      (counts[$1] ?? 0, decided.firstIndex(of: $0) ?? 0) < (counts[$0] ?? 0, decided.firstIndex(of: $1) ?? 0)
    }
    let isGood = { value in data.rows.contains { $0.facts.dialect.capabilities.goodEnd == value } }
    return zip(values.filter(isGood) + values.filter { !isGood($0) }, allCases).map { ($0, $1) }
  }

  func draw(at centre: Point, radius: Double, _ tag: Tag, on canvas: inout Canvas) {
    let theme = canvas.theme
    let (corners, color): ([(Double, Double)], Color) =
      switch self {
      case .diamond: ([(0, -1), (1, 0), (0, 1), (-1, 0)], theme.yes)
      case .square: ([(-0.75, -0.75), (0.75, -0.75), (0.75, 0.75), (-0.75, 0.75)], theme.client)
      case .triangle: ([(0, -1), (1, 0.8), (-1, 0.8)], theme.ink)
      }
    let outline = Path.polyline(corners.map { centre + Point($0, $1) * radius }, closed: true)
    canvas.stroke(outline, theme.paper, width: 3, Tag(.halo), in: .mark)
    canvas.fill(outline, color, tag, in: .mark)
  }
}
