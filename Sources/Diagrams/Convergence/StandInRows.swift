import Facts
import Scenes
import Timelines

/// Beside the copies of a key: a row for each node that holds writes of it for others, with a dashed box while it does, and an arrow
/// to each copy that it changes.
struct StandInRows {
  /// A message of a stand-in changes the copy of a keeper.
  typealias Handoff = (standIn: NodeID, keeper: NodeID, at: Instant)

  /// Those that begin first.
  let nodes: [NodeID]
  /// Stand-ins without a row.
  let leftOut: Int
  private let hints: [HeldHints]

  private static let most = 4
  /// Of two arrows between the same rows, in pixels.
  private static let leastSpacing = 40.0
  /// Of a row, and of the gap above it.
  static let size = (gap: 5.0, height: 16.0)

  /// - Parameter hints: of one key, as far as they are in the picture.
  init(_ hints: [HeldHints]) {
    var seen: Set<NodeID> = []
    self.hints = hints
    nodes = Array(hints.map(\.node).filter { seen.insert($0).inserted }.prefix(Self.most))
    leftOut = seen.count - nodes.count
  }

  /// `keepers` and stand-ins from top to bottom, each on its side of the `cut`. Who is done first stands nearest to the copies, so that few arrows
  /// pass through boxes.
  func stacked(around keepers: [NodeID], at cut: Cut?) -> [NodeID] {
    func end(_ node: NodeID) -> Instant { hints.filter { $0.node == node }.map(\.stretch.to).max() ?? .zero }
    let nodes = nodes.sorted { end($0) < end($1) }
    guard let cut, let first = keepers.first, let last = keepers.last else { return keepers + nodes }
    let far = nodes.filter { cut.separates($0, from: last) }
    let above = far.filter { !cut.separates($0, from: first) }
    return above.reversed() + keepers + nodes.filter { !far.contains($0) } + far.filter { !above.contains($0) }
  }

  func handoffs(to order: [NodeID], in contents: ContentRow, _ story: DrawnRun) -> [Handoff] {
    order.flatMap { keeper in
      contents.changes[Int(keeper.index), default: []].compactMap { change -> Handoff? in
        let values = contents.history?.contents[change.contents].values.map(story.timeline.text) ?? []
        // One that repairs a copy after a read may bring something else than it holds.
        func brings(_ held: HeldHints) -> Bool {
          held.count > held.newest.count
            || held.newest.map(story.timeline.text).contains { write in values.contains { write.hasSuffix($0) } }
        }
        guard story.contains(change.at), let source = change.source, nodes.contains(source),
          hints.contains(where: { $0.node == change.source && $0.stretch.covers(change.at) && brings($0) })
        else { return nil }
        return (source, keeper, change.at)
      }
    }
  }

  /// The last of all that come close together from one stand-in to one copy: one arrow stands for them.
  static func thinned(_ handoffs: [Handoff], on time: TimeMap) -> [Handoff] {
    handoffs.enumerated().filter { place, one in
      let next = handoffs[(place + 1)...].first { ($0.standIn, $0.keeper) == (one.standIn, one.keeper) }
      return next.map { time.position($0.at) - time.position(one.at) >= leastSpacing } ?? true
    }.map(\.element)
  }

  private func drawArrows(_ handoffs: [Handoff], into block: KeyBlock, on canvas: inout Canvas) {
    for handoff in handoffs {
      let (from, to) = (block.stack.middle(of: handoff.standIn), block.stack.middle(of: handoff.keeper))
      let sense = from < to ? 1.0 : -1
      let tip = Point(block.x(handoff.at), to - 4 * sense)
      canvas.drawDelivery(
        from: Point(tip.x, from + 8 * sense), to: tip.y,
        Tag(.connector, node: block.story.timeline.name(handoff.keeper), style: "handoff"))
    }
  }

  func draw(
    in block: KeyBlock, with handoffs: [Handoff], crossedBy lines: [Upright], _ drawn: inout ContentRows.Drawn,
    on canvas: inout Canvas
  ) {
    drawArrows(handoffs, into: block, on: &canvas)
    for node in nodes {
      let (y, name, own) = (
        block.stack.middle(of: node), block.story.timeline.name(node), hints.filter { $0.node == node }
      )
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
      var taken = block.time.torn + lines.places(at: y)
      for outage in block.story.outagesInWindow where outage.node == node {
        let along = block.places(outage.stretch)
        let area = Rect(minX: along.lowerBound, minY: y - 8, maxX: along.upperBound, maxY: y + 8)
        drawn.looks.insert(.absent)
        ContentLook.absent.draw(area, Tag(.strip, node: name, style: "absent"), on: &canvas)
        taken.append(along)
      }
      for (held, place) in zip(own, places) {
        if let room = Intervals.longestGap(in: place, without: taken) {
          label(held, in: room, y: y, of: block, on: &canvas)
        }
      }
      let end = block.time.start + canvas.width("stands in", size: Metrics.smallSize) + 6
      let isNamed = (taken + boxes).allSatisfy { $0.lowerBound > end }
      let line = Path.line(Point(isNamed ? end : block.time.start, y), Point(block.time.end, y))
      canvas.stroke(line, canvas.theme.hair, width: 0.8, Tag(.grid), in: .ground)
      guard isNamed else { continue }
      canvas.text(
        "stands in", size: Metrics.smallSize, color: canvas.theme.muted, at: Point(block.time.start, y + 4), Tag(.label)
      )
    }
  }

  private func label(
    _ held: HeldHints, in room: ClosedRange<Double>, y: Double, of block: KeyBlock, on canvas: inout Canvas
  ) {
    let writes = held.newest.map { block.story.text($0, limit: 32) }
    let values = writes.map { String($0.trimmingPrefix(block.row.title + "=")) }
    let lists = held.count == writes.count ? [writes, values].map { $0.joined(separator: ", ") } : []
    let counts =
      held.count == 1 ? [] : [", the last \(writes[writes.count - 1])", ""].map { "\(held.count) writes\($0)" }
    let wordings = lists + counts
    guard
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
