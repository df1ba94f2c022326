import Scenes

extension Canvas {
  /// Dots over an area of which nothing proves what was so in it.
  mutating func fillUnproven(_ rect: Rect, _ tag: Tag) {
    let gap = 5.0
    let rows = max(1, Int(rect.height / gap))
    let top = rect.center.y - Double(rows - 1) * gap / 2
    for row in 0..<rows {
      // Where there is room for one column, it stands in the middle.
      let start = min(rect.minX + (row.isMultiple(of: 2) ? gap / 2 : gap), rect.center.x)
      let y = top + Double(row) * gap
      stroke(
        .line(Point(start, y), Point(rect.maxX - 1, y)), theme.append, width: 1.5, dash: [0.01, gap], roundCaps: true,
        tag, in: .band)
    }
  }

  /// What a row above the lanes is of, at its left.
  mutating func drawTitle(_ title: String, ofRowAt y: Double, before time: TimeMap) {
    text(
      title, size: Metrics.smallSize, color: theme.muted, at: Point(time.start - 8, y + Metrics.stripHeight / 2 + 4),
      anchor: .end, Tag(.tick))
  }

  /// A block of a row that says nothing of good or bad, with its words in the middle of `room`.
  mutating func drawPlainBlock(_ block: Rect, saying words: String?, in room: Rect, style: String) {
    let area = Path.roundedRect(block, radius: 2)
    fill(area, theme.panel, Tag(.panel, style: style), in: .band)
    stroke(area, theme.rule, width: 0.8, Tag(.panel, style: style), in: .band)
    guard let words else { return }
    text(
      words, size: Metrics.labelSize, color: theme.ink, at: Point(room.center.x, room.center.y + 4), anchor: .middle,
      Tag(.stripText))
  }

  /// Two arms that reach from some `words` to the ends of what these name, and turn down there; nothing where the words are as wide.
  mutating func drawBracket(
    _ along: ClosedRange<Double>, around words: ClosedRange<Double>, at y: Double, style: String
  ) {
    guard along.lowerBound <= words.lowerBound - 8, words.upperBound + 8 <= along.upperBound else { return }
    for (outer, inner) in [(along.lowerBound, words.lowerBound - 5), (along.upperBound, words.upperBound + 5)] {
      let arm = Path.polyline([Point(outer, y + 6), Point(outer, y), Point(inner, y)])
      stroke(arm, theme.fail, width: 1.2, Tag(.connector, style: style), in: .band)
    }
  }
}
