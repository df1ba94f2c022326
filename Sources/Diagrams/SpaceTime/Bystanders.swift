import Dialects
import Facts
import Scenes
import Timelines

/// The nodes that only follow and have no part in the enlargement, as one row below the lanes of an overview.
struct Bystanders {
  let nodes: [NodeID]

  /// What the row adds to a plot, in pixels.
  static let height = 28.0

  /// Nil where they are fewer than two, or a cut parts one of them from the last of `lanes`, below which they stand.
  init?(_ nodes: Set<NodeID>, below lanes: [NodeID], of story: DrawnRun) {
    guard nodes.count > 1, let last = lanes.last,
      story.facts.cuts.allSatisfy({ $0.sides.contains { Set($0).isSuperset(of: nodes.union([last])) } })
    else { return nil }
    self.nodes = nodes.sorted()
  }

  /// Draws a bundle of lines with the names in it, and returns the room that it takes.
  func draw(at y: Double, _ time: TimeMap, _ story: DrawnRun, on canvas: inout Canvas) -> Rect {
    let row = Rect(minX: time.start, minY: y - 7, maxX: time.end, maxY: y + 7)
    let (room, role) = (time.unfolded(row), "\(story.dialect.noun(.follower).many) throughout")
    let names = nodes.map { story.timeline.name($0) }.joined(separator: ", ")
    let words = ["\(names): \(role)", role].first { canvas.width($0, size: Metrics.smallSize) + 40 <= room.width }
    let gap = (from: room.minX + 14, to: room.minX + 26 + canvas.width(words ?? "", size: Metrics.smallSize))
    for window in time.windows {
      let isParted = words != nil && window.start < gap.from && gap.to < window.end
      for (from, to) in isParted ? [(window.start, gap.from), (gap.to, window.end)] : [(window.start, window.end)] {
        for line in [y - 3, y, y + 3] {
          canvas.stroke(
            .line(Point(from, line), Point(to, line)), canvas.theme.rule, width: 0.8,
            Tag(.connector, style: "bystanders"), in: .lane)
        }
      }
    }
    canvas.text(
      "\(nodes.count) more", size: Metrics.smallSize, color: canvas.theme.muted, at: Point(time.start - 10, y + 4),
      anchor: .end, Tag(.note, style: "bystanders"))
    if let words {
      canvas.text(
        words, size: Metrics.smallSize, color: canvas.theme.muted, at: Point(gap.from + 6, y + 4),
        Tag(.note, style: "bystanders"))
    }
    return row
  }
}

extension DrawnRun {
  /// Those of `order` that are `needed` or do more than follow, and one of each side of a cut. All of them where members change, or
  /// where a cut is no wall.
  func lanes(among order: [NodeID], with needed: Set<NodeID>) -> [NodeID] {
    let areWalls = facts.cuts.allSatisfy { cut in order.indices.dropLast().contains { cut.parts(order, after: $0) } }
    guard areWalls, facts.membershipChanges.isEmpty, facts.milestones.isEmpty, facts.transaction == nil else {
      return order
    }
    var kept = needed.union(order.filter { !onlyFollows($0) })
    for side in facts.cuts.flatMap(\.sides) where kept.isDisjoint(with: side) { kept.formUnion(side.prefix(1)) }
    return kept.isEmpty ? order : order.filter(kept.contains)
  }

  /// Whether a node is up and a follower from end to end, and has no sign on its lane.
  private func onlyFollows(_ node: NodeID) -> Bool {
    let states = (nodeEvents[node] ?? []).filter { $0.kind == .state && $0.time <= to }
    let held = states.filter { $0.time < from }.suffix(1) + states.filter { $0.time >= from }
    return held.allSatisfy { $0.role == .follower }
      && !facts.outages.contains { $0.node == node && $0.stretch.from <= to && from <= $0.stretch.to }
      && !facts.overwritings.contains { $0.node == node && contains($0.at) }
      && !localEvents.contains { _, event in
        event.node == node && [.request, .response, .commit, .decide, .detect, .note].contains(event.kind)
      }
  }
}
