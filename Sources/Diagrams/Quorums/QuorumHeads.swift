import Facts
import Scenes

/// The names over the columns of a table of quorums: upright where they, or what tells them apart, fit; otherwise tilted, or
/// numbered. Over columns that are narrower than a number they stand in two rows by turns, or only some do.
struct QuorumHeads {
  private let names: [String]
  private let shown: KeyedNames
  private let size: Double
  private let isTilted: Bool
  /// The columns that have their names, in order.
  private let named: [Int]
  private let isStaggered: Bool

  /// - Parameter first: the columns that are named before all others.
  init(_ names: [String], first: [Int], gap: Double, mayTilt: Bool, _ canvas: Canvas) {
    self.names = names
    let size = gap < 20 ? Metrics.smallSize : gap < 30 ? 12 : 14
    let upright = KeyedNames(names, size: size, weight: .semibold, width: max(gap - 4, 22), canvas)
    // Lines of text that are tilted by 30° are half as far apart as their columns.
    let tilted = KeyedNames(names, size: 12, weight: .semibold, width: 140, canvas)
    isTilted = mayTilt && gap >= 28 && upright.isNumbered && !tilted.isNumbered
    (shown, self.size) = isTilted ? (tilted, 12) : (upright, size)
    let needed = isTilted ? 1 : [1, 2, 5, 10, 20, 50].first { upright.width + 3 <= gap * Double($0) } ?? 100
    isStaggered = needed == 2
    let wanted = first + stride(from: 0, to: names.count, by: needed)
    named =
      needed <= 2
      ? Array(names.indices)
      : wanted.reduce(into: [Int]()) { named, column in
        if named.allSatisfy({ upright.width + 3 <= gap * Double(abs($0 - column)) }) { named.append(column) }
      }.sorted()
  }

  /// What the heads leave open; may be empty.
  var key: String {
    [named.count < names.count ? "Not every column is named." : "", shown.key].filter { !$0.isEmpty }.joined(
      separator: " ")
  }

  /// Returns the y of the first row.
  func draw(at columns: [Double], from top: Double, liars: Set<String>, on canvas: inout Canvas) -> Double {
    let y = top + (isTilted ? shown.width / 2 + 8 : isStaggered ? 19 : 6)
    for column in named {
      canvas.text(
        shown[names[column]], size: size, weight: .semibold,
        color: liars.contains(names[column]) ? canvas.theme.fail : canvas.theme.ink,
        at: Point(columns[column] - (isTilted ? 2 : 0), y - (isStaggered ? 13 * Double(column % 2) : 0)),
        anchor: isTilted ? .start : .middle,
        angle: isTilted ? -30 : 0, Tag(.laneName, node: names[column]))
    }
    return y + 28
  }
}
