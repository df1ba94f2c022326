import Scenes
import Timelines

// Marks of one lane at nearly one instant: each gets a place of its own.

extension MarkLayout {
  /// Moves marks off pills, off the signs of restarts and off each other. What happened to the node chooses first, so that it
  /// keeps its instant; what is said of it comes later. Broken rules with no room for a sign each share one.
  static func settled(
    _ marks: [MarkLayout], beside pills: [PillLayout], _ restarts: [(node: NodeID, rect: Rect)], _ axes: Axes,
    on lanes: [NodeID: Lane], among lines: [Arrow]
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
      // The cross of a crash would lie under it.
      let covers = [.commit, .decision, .note, .voters].contains(mark.kind) || mark.isMilestone
      let crosses = (covers ? lanes[mark.node]?.outages ?? [] : []).lazy.map {
        axes.point($0.from, mark.node)
      }
      let hidesCrash = crosses.contains { ($0 - mark.point).length < 8 }
      let boxes =
        pills.filter { $0.node == mark.node }.compactMap(\.rect)
        + restarts.filter { $0.node == mark.node }.map(\.rect)
        + (isAtChange || hidesCrash ? [mark.rect.inset(by: -2)] : [])
        + taken.near(mark.rect.inset(by: -farthestMove)).filter { $0.node == mark.node && mark.gives(wayTo: $0) }.map(
          \.rect)
      marks[index] = mark.movedOff(boxes, arrows: arrows, lines: lines, pills, axes)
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
    case .milestone(let row): 4 + row
    case .voters: .max - 1
    case .note: .max
    default: 0
    }
  }

  /// Whether it moves when it would touch `other`: commits and decisions of one instant share a place.
  private func gives(wayTo other: MarkLayout) -> Bool { rank > other.rank }

  /// The mark beside what lies at its place: on either side of it, where it keeps its instant, or else right after it or
  /// before it; if possible where no line ends at it. What was committed, decided and written never leaves its instant.
  private func movedOff(
    _ boxes: [Rect], arrows: [MarkLayout], lines: [Arrow], _ pills: [PillLayout], _ axes: Axes
  ) -> MarkLayout {
    guard let first = boxes.first(where: { $0.inset(by: -1).touches(rect) }) else { return self }
    let near = boxes.filter { $0 != first && $0.inset(by: -rect.width).touches(rect) }
    let moves = ([first] + near).flatMap { ways(round: $0, axes) }
    let free = moves.filter { move in
      move.isOnPage(axes) && !pills.contains { $0.rect?.touches(move.rect) ?? false }
        && !boxes.contains { $0.touches(move.rect) } && !arrows.contains(where: move.isNear)
        && !passes(pills, onTheWayTo: move, axes)
    }
    // Only a broken rule gives up its instant for that: it comes of all else in its step, and may stand after it.
    let quiet = free.first { move in
      let delay = axes.along(move.point) - axes.along(point)
      return (delay == 0 || delay > 0 && kind == .violation) && !move.meets(lines, axes)
    }
    // A step leaves the quiet side to the words of the commit beside it.
    return (isMilestone ? nil : quiet) ?? free.first ?? moves[0]
  }

  /// Whether it would come to stand behind a change of term that it precedes, and so seem to belong to another role.
  private func passes(_ pills: [PillLayout], onTheWayTo move: MarkLayout, _ axes: Axes) -> Bool {
    pills.contains { pill in
      pill.node == node && pill.changes.contains { axes.along(point) < $0 && $0 < axes.along(move.point) }
    }
  }

  /// Whether, beside its lane, it stands in the way of a line of its node: that would seem to begin or end off the lane.
  private func meets(_ lines: [Arrow], _ axes: Axes) -> Bool {
    let side = axes.across(point) - axes.across(node)
    func isHere(_ instant: Instant, towards other: NodeID) -> Bool {
      abs(axes.time.extrapolated(instant) - axes.along(point)) <= rect.width / 2
        && side * (axes.across(other) - axes.across(node)) > 0
    }
    return abs(side) > 1
      && lines.contains {
        $0.source == node && isHere($0.start, towards: $0.target)
          || $0.target == node && !$0.isLost && isHere($0.landing, towards: $0.source)
      }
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

extension MarkLayout {
  /// In pixels along a lane: the head of a message that arrives so near to an answer lies on its arrow.
  private static let reachOfHead = 9.0

  /// Whether it is an answer to a client in a story, and fewer lines would run through it on the other side of its lane; or as many, and
  /// messages arrive just then on its side only.
  func isBetterOpposite(among lines: [Arrow], _ axes: Axes) -> Bool {
    guard axes.orientation == .down, kind != .request, node != axes.lanes.last else { return false }
    let (here, there) = (crossings(with: lines, axes), mirrored(axes).crossings(with: lines, axes))
    guard here == there else { return there < here }
    let senders = lines.filter {
      $0.target == node && !$0.isLost
        && abs(axes.time.extrapolated($0.landing) - axes.time.position(at)) < Self.reachOfHead
    }.map { axes.across($0.source) }
    return !senders.isEmpty && senders.allSatisfy { $0 < axes.across(node) }
  }

  /// How many of the lines that arrive later at its node run through the outer half of its arrow.
  private func crossings(with lines: [Arrow], _ axes: Axes) -> Int {
    guard let outside else { return 0 }
    return lines.count { arrow in
      guard arrow.target == node, arrow.fate == .received, arrow.landing > at, axes.lanes.contains(arrow.source) else {
        return false
      }
      let line = Segment(axes.point(arrow.start, arrow.source), axes.point(arrow.landing, node))
      return [0.5, 1].contains { line.distance(to: point.toward(outside, by: $0)) < 5 }
    }
  }

  /// The same on the other side of its lane, in a story.
  func mirrored(_ axes: Axes) -> MarkLayout {
    func opposite(_ point: Point) -> Point { Point(2 * axes.across(node) - point.x, point.y) }
    var mark = self
    (mark.point, mark.outside) = (opposite(point), outside.map(opposite))
    mark.rect = Rect(center: opposite(rect.center), width: rect.width, height: rect.height)
    return mark
  }
}
