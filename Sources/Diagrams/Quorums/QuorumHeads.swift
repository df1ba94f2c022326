import Facts
import Scenes

/// The names over the columns of a table of quorums: upright where they, or what tells them apart, fit; otherwise tilted, or
/// numbered. Over columns that are narrower than a number they stand in two rows by turns, or one in so many does.
struct QuorumHeads {
  private let names: [String]
  private let shown: KeyedNames
  private let size: Double
  private let isTilted: Bool
  private let step: Int
  private let isStaggered: Bool

  init(_ names: [String], gap: Double, mayTilt: Bool, _ canvas: Canvas) {
    self.names = names
    let size = gap < 20 ? Metrics.smallSize : gap < 30 ? 12 : 14
    let upright = KeyedNames(names, size: size, weight: .semibold, width: max(gap - 4, 22), canvas)
    // Lines of text that are tilted by 30° are half as far apart as their columns.
    let tilted = KeyedNames(names, size: 12, weight: .semibold, width: 140, canvas)
    isTilted = mayTilt && gap >= 28 && upright.isNumbered && !tilted.isNumbered
    (shown, self.size) = isTilted ? (tilted, 12) : (upright, size)
    let needed = isTilted ? 1 : [1, 2, 5, 10, 20, 50].first { upright.width + 3 <= gap * Double($0) } ?? 100
    (step, isStaggered) = (needed == 2 ? 1 : needed, needed == 2)
  }

  /// What the heads leave open; may be empty.
  var key: String {
    [step > 1 ? "One column in \(step) is named." : "", shown.key].filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// Returns the y of the first row.
  func draw(at columns: [Double], from top: Double, liars: Set<String>, on canvas: inout Canvas) -> Double {
    let y = top + (isTilted ? shown.width / 2 + 8 : isStaggered ? 19 : 6)
    for column in stride(from: 0, to: names.count, by: step) {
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
