import Scenes

/// The most telling numbers of single runs, right of their rows: the first with a bar, two more in small letters.
struct NumbersColumn {
  private let first: ComparisonData.Number
  private let others: [ComparisonData.Number]
  /// The names of those that have no room, or that not every run has.
  let leftOut: [String]
  /// Where it begins.
  let left: Double
  private let right: Double

  private typealias Own = ComparisonMetrics
  private static let mostOthers = 2
  private static let narrowest = 116.0
  private static let narrowestOfWords = 64.0

  /// Nil without numbers, and where the most telling ones are too long for the column.
  init?(_ numbers: [ComparisonData.Number], upTo right: Double, _ canvas: Canvas) {
    guard let first = numbers.first else { return nil }
    let others = Array(numbers.dropFirst().filter(Self.isWorthALine).prefix(Self.mostOthers))
    let widths =
      first.words.map { canvas.width($0, size: Own.labelSize, weight: .semibold) }
      + others.flatMap { number in number.words.map { canvas.width("\(number.name): \($0)", size: Metrics.smallSize) } }
    guard let widest = widths.max(), widest <= Own.columnWidth else { return nil }
    (self.first, self.others) = (first, others)
    leftOut = numbers.dropFirst().filter { !others.contains($0) }.map(\.name)
    (left, self.right) = (right - max(widest, first.values.isEmpty ? Self.narrowestOfWords : Self.narrowest), right)
  }

  /// Whether every run has it, and it differs by a twentieth at least.
  private static func isWorthALine(_ number: ComparisonData.Number) -> Bool {
    let values = number.values.compactMap(\.self)
    guard let least = values.min(), let most = values.max() else { return number.values.isEmpty }
    return values.count == number.values.count && most - least >= least / 20
  }

  var heading: String { first.name }

  /// Draws those of one row round the height `middle`, but not above `top`; returns the y below.
  func draw(row: Int, top: Double, middle: Double, on canvas: inout Canvas) -> Double {
    let theme = canvas.theme
    var y = max(top + 20, middle + 5 - 8 * Double(others.count))
    var x = left
    if let most = first.values.compactMap(\.self).max(), most > 0, let value = first.values[row], value > 0 {
      let words = first.words.map { canvas.width($0, size: Own.labelSize, weight: .semibold) }.max() ?? 0
      let length = max(1, (right - left - words - 8) * Double(value) / Double(most))
      canvas.fill(
        .rect(Rect(minX: left, minY: y - 9, maxX: left + length, maxY: y - 1)), theme.rule, Tag(.bar), in: .band)
      x += length + 6
    }
    canvas.text(
      first.words[row], size: Own.labelSize, weight: .semibold, color: theme.ink, at: Point(x, y),
      Tag(.label, style: "number"))
    y += 3
    for number in others {
      y += 15
      canvas.text(
        "\(number.name): \(number.words[row])", size: Metrics.smallSize, color: theme.muted, at: Point(left, y),
        Tag(.label, style: "number"))
    }
    return y + 8
  }
}
