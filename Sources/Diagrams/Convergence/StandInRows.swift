import Facts
import Scenes
import Timelines

/// Below the block of a key: a row for each node that holds writes of it for others, with a dashed box while it does.
struct StandInRows {
  /// Those that begin first.
  let nodes: [NodeID]
  /// Stand-ins without a row.
  let leftOut: Int
  private let hints: [HeldHints]

  private static let most = 4
  private static let pitch = 20.0

  /// - Parameter hints: of one key, as far as they are in the picture.
  init(_ hints: [HeldHints]) {
    var seen: Set<NodeID> = []
    self.hints = hints
    nodes = Array(hints.map(\.node).filter { seen.insert($0).inserted }.prefix(Self.most))
    leftOut = seen.count - nodes.count
  }

  func middle(_ row: Int, below block: KeyBlock) -> Double { block.bottom + 6 + (Double(row) + 0.5) * Self.pitch }

  /// Returns the y below.
  func draw(below block: KeyBlock, on canvas: inout Canvas) -> Double {
    for (row, node) in nodes.enumerated() {
      let (y, name, own) = (
        middle(row, below: block), block.story.timeline.name(node), hints.filter { $0.node == node }
      )
      let line = Path.line(Point(block.time.start, y), Point(block.time.end, y))
      canvas.stroke(line, canvas.theme.hair, width: 0.8, Tag(.grid), in: .band)
      let places = own.map { block.x($0.stretch.from)...block.x($0.stretch.to) }
      // What is held too briefly for a box of its own lengthens the one before.
      let boxes = places.reduce(into: [ClosedRange<Double>]()) { boxes, next in
        let joins =
          boxes.last.map { next.lowerBound - $0.upperBound < 1 && next.upperBound - next.lowerBound < 12 } ?? false
        boxes.append((joins ? boxes.removeLast() : next).lowerBound...next.upperBound)
      }
      for box in boxes {
        let area = Rect(minX: box.lowerBound, minY: y - 8, maxX: max(box.upperBound, box.lowerBound + 2), maxY: y + 8)
        canvas.drawHint(area, Tag(.strip, node: name, style: "hint"))
      }
      for (held, place) in zip(own, places) { label(held, in: place, y: y, below: block, on: &canvas) }
    }
    return nodes.isEmpty ? block.bottom : middle(nodes.count - 1, below: block) + Self.pitch / 2
  }

  private func label(
    _ held: HeldHints, in place: ClosedRange<Double>, y: Double, below block: KeyBlock, on canvas: inout Canvas
  ) {
    let write = block.story.text(held.newest, limit: 32)
    let (value, more) = (String(write.trimmingPrefix(block.row.title + "=")), "and \(held.count - 1) more")
    let wordings = held.count == 1 ? [write, value] : ["\(write) \(more)", "\(value) \(more)", "\(held.count) writes"]
    guard let room = Intervals.longestGap(in: place, without: block.time.torn),
      let words = wordings.first(where: {
        canvas.width($0, size: Metrics.smallSize) + 8 <= room.upperBound - room.lowerBound
      })
    else { return }
    canvas.text(
      words, size: Metrics.smallSize, color: canvas.theme.ink, at: Point(room.lowerBound + 4, y + 4),
      Tag(.stripText, style: "hint"))
  }
}

extension Canvas {
  mutating func drawHint(_ area: Rect, _ tag: Tag) {
    fill(.roundedRect(area, radius: 1), theme.paper, tag, in: .band)
    stroke(.roundedRect(area, radius: 1), theme.client, width: 1, dash: [3, 2], tag, in: .lane)
  }
}
