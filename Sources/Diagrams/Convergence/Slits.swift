import Scenes
import Timelines

/// The folds of a convergence figure: narrow, since the same is held on both sides, and with their lengths below them.
struct Slits {
  let time: TimeMap

  static let width = 5.0
  private static let leading = 13.0

  /// Then each has room to say what it is.
  private var areFew: Bool { time.folds.count <= 2 }

  /// Tears the `parts` of the page, each from top to bottom.
  func draw(through parts: [ClosedRange<Double>], on canvas: inout Canvas) {
    for fold in time.folds {
      for part in parts where part.upperBound - part.lowerBound >= 8 {
        Self.draw(at: fold.start, across: part, kind: .fold, on: &canvas)
      }
    }
  }

  /// Notches the strips from `top` to `bottom`, whose words go on across the folds.
  func drawNotches(from top: Double, to bottom: Double, on canvas: inout Canvas) {
    for fold in time.folds {
      for (edge, depth) in [(top - 0.5, 3.5), (bottom + 0.5, -3.5)] {
        let corners = [
          Point(fold.start - 1, edge), Point(fold.end + 1, edge), Point(fold.start + Self.width / 2, edge + depth),
        ]
        canvas.fill(.polyline(corners, closed: true), canvas.theme.paper, Tag(.knockout, style: "notch"), in: .lane)
      }
    }
  }

  /// In as many lines as they need; returns the y below.
  func drawLengths(from top: Double, on canvas: inout Canvas) -> Double {
    if time.folds.isEmpty { return top }
    let (size, color) = (Metrics.smallSize, canvas.theme.muted)
    let lengths = time.folds.map { "\($0.to - $0.from)\(areFew ? " skipped" : "")" }
    let lefts = zip(time.folds, lengths).map { fold, words in
      let width = canvas.width(words, size: size)
      return max(min((fold.start + fold.end - width) / 2, time.end + 8 - width), time.start)
    }
    if !areFew {
      canvas.text("skipped", size: size, color: color, at: Point(time.start - 9, top + 6), anchor: .end, Tag(.label))
    }
    var ends: [Double] = []
    for (words, left) in zip(lengths, lefts) {
      let line = ends.firstIndex { $0 + 5 <= left } ?? ends.count
      if line == ends.count { ends.append(0) }
      ends[line] = left + canvas.width(words, size: size)
      canvas.text(
        words, size: size, color: color, at: Point(left, top + 6 + Double(line) * Self.leading), Tag(.foldText))
    }
    return top + Double(ends.count) * Self.leading + 1
  }

  var legend: [Page.LegendEntry] {
    let entry = Page.LegendEntry(words: "skipped: nothing changes", swatchWidth: 8) { canvas, point in
      Self.draw(at: point.x + 1.5, across: (point.y - 7)...(point.y + 7), kind: .legend, on: &canvas)
    }
    return time.folds.isEmpty ? [] : [entry]
  }

  private static func draw(at left: Double, across: ClosedRange<Double>, kind: Tag.Kind, on canvas: inout Canvas) {
    let height = across.upperBound - across.lowerBound
    let steps = max(1, Int(height / 4.5))
    let edges = [left, left + width].map { x in
      (0...steps).map {
        Point(x + ($0.isMultiple(of: 2) ? -1.1 : 1.1), across.lowerBound + height * Double($0) / Double(steps))
      }
    }
    canvas.fill(
      .polyline(edges[0] + edges[1].reversed(), closed: true), canvas.theme.paper, Tag(kind, style: "quiet"), in: .mark)
    for edge in edges {
      canvas.stroke(.polyline(edge), canvas.theme.rule, width: 0.7, Tag(kind, style: "edge"), in: .mark)
    }
  }
}
