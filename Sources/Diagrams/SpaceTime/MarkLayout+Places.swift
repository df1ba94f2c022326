import Scenes
import Timelines

// Marks of one lane at nearly one instant: each gets a place of its own.

extension MarkLayout {
  /// Moves marks off pills, off the signs of restarts and off each other. What happened to the node chooses first, so that it
  /// keeps its instant; what is said of it comes later. Broken rules with no room for a sign each share one.
  static func settled(
    _ marks: [MarkLayout], beside pills: [PillLayout], _ restarts: [(node: NodeID, rect: Rect)], _ axes: Axes,
    on lanes: [NodeID: Lane]
  ) -> [MarkLayout] {
    var marks = joiningViolations(marks, axes)
    let arrows = marks.filter { $0.outside != nil }
    var taken = GridIndex<MarkLayout>()
    for index in marks.indices.sorted(by: { (marks[$0].rank, $0) < (marks[$1].rank, $1) })
    where marks[index].outside == nil {
      let mark = marks[index]
      if mark.kind == .decision, restarts.contains(where: { ($0.rect.center - mark.point).length < 0.01 }) {
        (marks[index].rect, marks[index].isInRing) = (mark.rect.inset(by: -MarkLayout.roomOfRing), true)
        taken.insert(marks[index], within: marks[index].rect)
        continue
      }
      // The lane is kept free for the crash or the restart that comes with a fault of a disk.
      let isAtChange =
        mark.kind == .diskFault
        && (lanes[mark.node]?.stretches ?? []).contains {
          abs(axes.time.position($0.from) - axes.along(mark.point)) < 2 * mark.rect.width
        }
      let boxes =
        pills.filter { $0.node == mark.node }.compactMap(\.rect)
        + restarts.filter { $0.node == mark.node }.map(\.rect)
        + (isAtChange ? [mark.rect.inset(by: -2)] : [])
        + taken.near(mark.rect.inset(by: -farthestMove)).filter { $0.node == mark.node && mark.gives(wayTo: $0) }.map(
          \.rect)
      marks[index] = mark.movedOff(boxes, arrows: arrows, pills, axes)
      taken.insert(marks[index], within: marks[index].rect)
    }
    return marks
  }

  /// From the tips of a decision to the ring round it.
  static let roomOfRing = 3.0

  /// In pixels: round the broadest pill.
  private static let farthestMove = 200.0

  /// Violations of one node whose signs would overlap become one.
  private static func joiningViolations(_ marks: [MarkLayout], _ axes: Axes) -> [MarkLayout] {
    marks.reduce(into: []) { kept, mark in
      let same = kept.lastIndex { other in
        other.kind == .violation && mark.kind == .violation && other.node == mark.node
          && abs(axes.along(other.point) - axes.along(mark.point)) < mark.rect.width + 3
      }
      if let same { kept[same].count += 1 } else { kept.append(mark) }
    }
  }

  private var rank: Int {
    switch kind {
    case .violation: 1
    case .equivocation, .diskFault: 2
    case .sync: 3
    case .milestone: 4
    case .voters: 5
    case .note: 6
    default: 0
    }
  }

  /// Whether it moves when it would touch `other`: commits and decisions of one instant share a place.
  private func gives(wayTo other: MarkLayout) -> Bool { rank > other.rank }

  /// The mark beside what lies at its place: on either side of it, where it keeps its instant, or else right after it or
  /// before it. What was committed, decided and written never leaves its instant.
  private func movedOff(
    _ boxes: [Rect], arrows: [MarkLayout], _ pills: [PillLayout], _ axes: Axes
  ) -> MarkLayout {
    guard let first = boxes.first(where: { $0.inset(by: -1).touches(rect) }) else { return self }
    let near = boxes.filter { $0 != first && $0.inset(by: -rect.width).touches(rect) }
    let moves = ([first] + near).flatMap { ways(round: $0, axes) }
    let free = moves.first { move in
      move.isOnPage(axes) && !pills.contains { $0.rect?.touches(move.rect) ?? false }
        && !boxes.contains { $0.touches(move.rect) } && !arrows.contains(where: move.isNear)
    }
    return free ?? moves[0]
  }

  private func ways(round other: Rect, _ axes: Axes) -> [MarkLayout] {
    let isDown = axes.orientation == .down
    let (near, far) = isDown ? (other.minY, other.maxY) : (other.minX, other.maxX)
    let (low, high) = isDown ? (rect.minY, rect.maxY) : (rect.minX, rect.maxX)
    let aside = isDown ? (other.width + rect.width) / 2 + 2 : (other.height + rect.height) / 2 + 2
    let lane = isDown ? other.center.x - rect.center.x : other.center.y - rect.center.y
    var places = [(0.0, lane - aside), (0, lane + aside), (far + 2 - low, 0), (near - 2 - high, 0)]
    // Messages end at the pill, and words find room beyond the disk.
    if kind == .sync, isDown, node != axes.lanes.first { places.swapAt(0, 1) }
    return places.prefix(rank >= 3 || [.commit, .decision, .diskFault].contains(kind) ? 2 : 4).map { along, across in
      moved(by: isDown ? Point(across, along) : Point(along, across))
    }
  }

  /// Inside the plot and clear of what stands round it and across it: discs above the first lane or beside the last one, the
  /// axis, folds.
  private func isOnPage(_ axes: Axes) -> Bool {
    let isDown = axes.orientation == .down
    let (low, high) = isDown ? (rect.minX, rect.maxX) : (rect.minY, rect.maxY)
    guard let first = axes.positions.first, let last = axes.positions.last else { return true }
    let room = isDown ? (34.0, axes.lanes.count > 3 ? 16.0 : 34.0) : (14.0, 29.0)
    let along = isDown ? rect.minY...rect.maxY : rect.minX...rect.maxX
    guard !axes.time.folds.contains(where: { ($0.start...$0.end).overlaps(along) }) else { return false }
    return along.upperBound <= axes.time.end + 10 && low >= first - room.0 && high <= last + room.1
  }

  /// Whether the arrow of a client runs through the mark.
  private func isNear(_ arrow: MarkLayout) -> Bool {
    guard let outside = arrow.outside else { return false }
    return Segment(arrow.point, outside).distance(to: point) < rect.width / 2 + 1
  }

  private func moved(by shift: Point) -> MarkLayout {
    var moved = self
    moved.point = point + shift
    moved.rect = Rect(center: rect.center + shift, width: rect.width, height: rect.height)
    return moved
  }
}
