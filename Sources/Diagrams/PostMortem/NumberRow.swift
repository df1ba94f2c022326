import Scenes
import Telling

/// What an outage cost: large numbers in a row, each over what it counts.
struct NumberRow {
  private let numbers: [KeyNumber]
  private static let gap = 20.0
  /// In pixels: on less, the words under a number would be a tower.
  private static let narrowest = 104.0
  private static let size = 19.5

  init(_ numbers: [KeyNumber]) { self.numbers = numbers }

  /// As many as have room with their values unbroken, up to five, each with its width. What has not happened only keeps the row from being empty.
  private func columns(in width: Double, _ canvas: Canvas) -> [(number: KeyNumber, width: Double)] {
    let costs = numbers.filter { !$0.isNone }
    var columns = (costs.prefix(5) + numbers.filter(\.isNone).suffix(max(1 - costs.count, 0))).map {
      (number: $0, width: max(canvas.width($0.value, size: Self.size, weight: .semibold), Self.narrowest))
    }
    var spare: Double { columns.reduce(width + Self.gap) { $0 - $1.width - Self.gap } }
    while spare < 0, columns.count > 1 { columns.removeLast() }
    let share = spare / Double(max(columns.count, 3))
    return columns.map { ($0.number, $0.width + share) }
  }

  /// Draws a rule and the numbers under it; returns the y below.
  func draw(from y: Double, _ page: Page, on canvas: inout Canvas) -> Double {
    guard !numbers.isEmpty else { return y }
    let theme = canvas.theme
    canvas.stroke(.line(Point(page.left, y), Point(page.right, y)), theme.hair, width: 1, Tag(.grid), in: .ground)
    var (x, bottom) = (page.left, y)
    for (number, width) in columns(in: page.right - page.left, canvas) {
      defer { x += width + Self.gap }
      canvas.text(number.value, size: Self.size, weight: .semibold, color: theme.ink, at: Point(x, y + 30), Tag(.note))
      var baseline = y + 48
      for runs in canvas.wrap(Prose(number.meaning), size: Metrics.labelSize, width: width, color: theme.muted) {
        canvas.add(.text(canvas.line(runs, size: Metrics.labelSize, at: Point(x, baseline))), Tag(.note), in: .text)
        baseline += 15
      }
      bottom = max(bottom, baseline)
    }
    return bottom
  }
}
