import Facts
import Scenes
import Telling

/// What an exchange sent, item by item, and what sending everything takes: bars of bytes on one scale.
struct MerkleBill {
  let bill: Bill
  let price: Prose
  let page: Page

  private struct Line {
    var words: String
    var bytes: Int
    /// Where its bar begins: the items of the exchange follow each other, and so add up to their sum.
    var before = 0
    var kind = Kind.item
  }

  private enum Kind: String { case item, sum, everything }

  private static let leading = 19.0

  private var lines: [Line] {
    let items = [
      (bill.hashes, "tree hash", "tree hashes"), (bill.digests, "key digest", "key digests"),
      (bill.records, "record", "records"), (bill.others, "other message", "other messages"),
    ]
    var lines: [Line] = []
    for (item, one, many) in items where item.count > 0 || item.bytes > 0 {
      let before = lines.last.map { $0.before + min($0.bytes, Int.max - $0.before) } ?? 0
      let words = Wording.count(item.count, one, plural: many, digits: true)
      lines.append(Line(words: words, bytes: item.bytes, before: before))
    }
    lines.append(Line(words: "this exchange", bytes: bill.bytes, kind: .sum))
    guard let all = bill.everything, all.count > 0 else { return lines }
    let words = "everything: \(Wording.count(all.count, "record", digits: true))"
    return lines + [Line(words: words, bytes: all.bytes, kind: .everything)]
  }

  /// Draws from the baseline `top` on; returns the y below.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    let heading = page.lines(of: price, width: page.right - page.left, canvas: canvas)
    page.draw(note: heading, at: Point(page.left, top), on: &canvas)
    let (lines, size, theme) = (lines, Metrics.labelSize, canvas.theme)
    let amounts = lines.map { line in
      line.kind == .everything && bill.isEstimate
        ? "about \(Self.rough(line.bytes).formattedWithSeparators) B" : "\(line.bytes.formattedWithSeparators) B"
    }
    func widest(_ words: [String]) -> Double {
      words.map { canvas.width($0, size: size, weight: .semibold) }.max() ?? 0
    }
    let column = page.left + widest(lines.map(\.words)) + 16 + widest(amounts)
    let scale = max(page.right - column - 12, 1) / Double(max(lines.map(\.bytes).max() ?? 1, 1))
    var y = top + Double(heading.count) * Metrics.noteLeading + 6
    for (line, amount) in zip(lines, amounts) {
      let weight = line.kind == .item ? TextRun.Weight.regular : .semibold
      let tag = Tag(.barText, style: line.kind.rawValue)
      canvas.text(line.words, size: size, weight: weight, color: theme.ink, at: Point(page.left, y), Tag(.label))
      canvas.text(
        amount, size: size, weight: weight, color: theme.ink, at: Point(column, y), anchor: .end, tabular: true, tag)
      let start = column + 12 + Double(line.before) * scale
      let bar = Rect(minX: start, minY: y - 10, maxX: start + max(Double(line.bytes) * scale, 1), maxY: y + 2)
      draw(bar, line.kind, on: &canvas)
      y += Self.leading
    }
    guard lines.last?.kind == .everything else { return y }
    let estimate = bill.isEstimate ? " Records that were never written count as the smallest that was." : ""
    return page.drawSmallPrint(
      "The exchange counts whole messages, “everything” bare records." + estimate, from: y, on: &canvas)
  }

  /// To two digits: an estimate has no more.
  private static func rough(_ number: Int) -> Int {
    var unit = 1
    while number / unit >= 100 { unit *= 10 }
    return (min(number, Int.max - unit) + unit / 2) / unit * unit
  }

  /// What was sent is solid; what was not is an outline, broken where it is estimated.
  private func draw(_ bar: Rect, _ kind: Kind, on canvas: inout Canvas) {
    let theme = canvas.theme
    guard kind == .everything else {
      let rect = kind == .sum ? bar : Rect(center: bar.center, width: bar.width, height: 7)
      return canvas.fill(.rect(rect), theme.append, Tag(.bar, style: kind.rawValue), in: .band)
    }
    canvas.fill(.rect(bar), theme.panel, Tag(.panel, style: kind.rawValue), in: .band)
    canvas.stroke(
      .rect(bar), theme.neutral, width: 1.2, dash: bill.isEstimate ? [4, 3] : [],
      Tag(.connector, style: kind.rawValue), in: .lane)
  }
}
