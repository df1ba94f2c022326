import Dialects
import Scenes
import Timelines

/// A term pill on a lane, or a bracket over changes that are too close to stand apart, with its pill.
struct PillLayout {
  /// A line that comes no farther into a pill than so many pixels only cuts its corner.
  static let rim = 2.0

  let node: NodeID
  let words: String
  /// The pill; nil where there is no room for one.
  var rect: Rect?
  /// Where the changes are that it names, along the axis.
  let changes: [Double]
  /// Whether the changes are ticks under a bracket: its pill does not reach over all of them.
  let isBracket: Bool
  /// What stands on it: its words, or with ``Coins`` "r3: 0", and "0" where rounds are short.
  let text: String
  /// What its node holds as it begins that round.
  let value: String?
  /// Whether it names one change, which its node has left to a coin.
  let isTossed: Bool
  /// Whether it is the cell of an entry that its node stores there, and no change of term.
  var isEntry = false
}

/// The terms of one lane. A pill reaches over the changes that it names; where no pill can, they are ticks under a bracket.
/// None reaches across a crash, a stop, a restart, a pause or a tear.
struct PillRow {
  private struct Change {
    var words: String
    /// Terms are numbers, and make a range; states and contents only follow each other.
    var isTerm: Bool
    var along: Double
    var isBefore: Bool
    var value: String?
    var isTossed: Bool
  }

  /// Changes that share a pill or a bracket.
  private struct Group {
    var changes: [Change]
    /// The centre of its pill, and half of its length without what reaches under a sign; nil without a pill.
    var pill: (centre: Double, half: Double)?

    var first: Double { changes[0].along }
    var last: Double { changes[changes.count - 1].along }
    var only: Change? { changes.count == 1 ? changes[0] : nil }
  }

  /// What no pill reaches across: it may begin or end in the middle of a sign, with its words beside it.
  private struct Barrier {
    var at: ClosedRange<Double>
    var radius: Double
    /// Whether a change at its very place comes before it.
    var isEnd: Bool
  }

  private let lane: Lane
  private let axes: Axes
  private let style: Panel.Style
  private let canvas: Canvas
  @Boxed private var story: DrawnRun
  private let barriers: [Barrier]

  init(_ lane: Lane, _ story: DrawnRun, _ axes: Axes, _ style: Panel.Style, _ canvas: Canvas) {
    self.lane = lane
    self.story = story
    self.axes = axes
    self.style = style
    self.canvas = canvas
    func sign(_ instant: Instant, _ radius: Double, isEnd: Bool, offset: Double = 0) -> Barrier {
      let at = axes.time.position(instant) + offset
      return Barrier(at: at...at, radius: radius, isEnd: isEnd)
    }
    // What went down or paused before the page begins has no sign on it.
    let crashes = lane.stretches.dropFirst().filter(\.condition.isDown).map { sign($0.from, 9, isEnd: true) }
    let restarts = lane.restarts.map { sign($0, 6, isEnd: false) }
    let pauses = lane.stretches.filter { $0.condition == .paused && $0.from > story.from }
      .map { sign($0.from, 8, isEnd: true, offset: 2.5) }
    let tears = axes.time.folds.map { Barrier(at: $0.start...$0.end, radius: 0.8, isEnd: true) }
    barriers = crashes + restarts + pauses + tears
  }

  /// What was so before the page begins is no change that could have a tick.
  var layouts: [PillLayout] {
    groups.filter { $0.pill != nil || !$0.changes[0].isBefore }.map { group in
      PillLayout(
        node: lane.node, words: words(group), rect: group.pill.map { rect(of: group, $0) },
        changes: group.changes.map(\.along), isBracket: !isCovered(group), text: text(group), value: group.only?.value,
        isTossed: group.pill != nil && group.only?.isTossed == true)
    }
  }

  /// The changes in order. Where pills would hide most of a lane, neighbours without a sign between them share a bracket.
  private var groups: [Group] {
    let groups = grouped
    let hidden = groups.reduce(0) { $0 + ($1.pill.map { 2 * $0.half } ?? 0) }
    guard groups.count > 5, hidden > 0.6 * (axes.time.end - axes.time.start) else { return groups }
    return groups.reduce(into: []) { joined, group in
      if let last = joined.last, !isParted(last.last, group.first) {
        joined[joined.count - 1] = placed(last.changes + group.changes, after: nil)
      } else {
        joined.append(group)
      }
    }
  }

  /// The changes in order, neighbours without room for a pill each joined.
  private var grouped: [Group] {
    var groups: [Group] = []
    for term in lane.terms {
      let change = Change(
        words: term.words(in: story.dialect), isTerm: term.word.isEmpty, along: axes.time.position(term.at),
        isBefore: term.isBefore, value: story.coins?.value(of: lane.node, in: term.term),
        isTossed: story.coins?.isTossed(by: lane.node, in: term.term) ?? false)
      var group = placed([change], after: groups.last)
      while joins(groups.last, group) { group = placed(joining(&groups, with: group), after: groups.last) }
      groups.append(group)
    }
    return groups
  }

  /// Whether two groups have no room beside each other, and nothing parts them.
  private func joins(_ last: Group?, _ group: Group) -> Bool {
    last.map { overlaps($0, group) && !isParted($0.last, group.first) } ?? false
  }

  /// Takes the last group away and returns its changes with those of another. Nobody else holds them, so that they are not
  /// copied: a lane may have a million.
  private func joining(_ groups: inout [Group], with group: Group) -> [Change] {
    var changes = groups.removeLast().changes
    changes.append(contentsOf: group.changes)
    return changes
  }

  /// The changes with their pill. What was so before the page begins is named under a pill, and never by a tick.
  private func placed(_ changes: [Change], after previous: Group?) -> Group {
    let group = group(changes, after: previous)
    guard changes.count > 1, changes[0].isBefore, !isCovered(group) else { return group }
    return self.group(Array(changes.dropFirst()), after: previous)
  }

  /// The changes with a pill in the middle of them, or as near to it as signs and the pill before allow.
  private func group(_ changes: [Change], after previous: Group?) -> Group {
    var group = Group(changes: changes)
    let half = length(group) / 2 + 0.8
    let room = room(round: group)
    guard room.upperBound - room.lowerBound >= 2 * half else { return group }
    var centre = min(max((group.first + group.last) / 2, room.lowerBound + half), room.upperBound - half)
    // Beside the pill before it, as long as it reaches back to its own change.
    if let previous, !isParted(previous.last, group.first) {
      let least = end(of: previous) + 2 + half
      if least > centre, least - half <= group.first + 0.01, least + half <= room.upperBound { centre = least }
    }
    // One that a crash or a pause pushes back to before its change would stand on what the node was until then.
    if !changes[0].isBefore, centre + half < group.last - 0.01 { return group }
    group.pill = (centre, half)
    return group
  }

  /// The room between the signs beside the changes.
  private func room(round group: Group) -> ClosedRange<Double> {
    let isDown = axes.orientation == .down
    var low = isDown ? -Double.infinity : axes.time.start - 14
    var high = isDown ? Double.infinity : axes.time.end + 8 + style.overhang
    for barrier in barriers {
      if isBefore(barrier, group.first) { low = max(low, barrier.at.upperBound + barrier.radius) }
      if !isBefore(barrier, group.last) { high = min(high, barrier.at.lowerBound - barrier.radius) }
    }
    return min(low, high)...max(low, high)
  }

  private func isBefore(_ barrier: Barrier, _ along: Double) -> Bool {
    barrier.isEnd ? barrier.at.upperBound < along - 0.01 : barrier.at.upperBound <= along + 0.01
  }

  /// Whether a sign stands between two changes.
  private func isParted(_ first: Double, _ second: Double) -> Bool {
    barriers.contains { !isBefore($0, first) && isBefore($0, second) }
  }

  private func overlaps(_ first: Group, _ second: Group) -> Bool { start(of: second) < end(of: first) + 1.9 }

  private func start(of group: Group) -> Double {
    min(group.first, group.pill.map { $0.centre - $0.half } ?? group.first)
  }
  private func end(of group: Group) -> Double { max(group.last, group.pill.map { $0.centre + $0.half } ?? group.last) }

  /// Whether one pill reaches over all changes. Under the sign beside it, it reaches up to the change that is there.
  private func isCovered(_ group: Group) -> Bool {
    guard let pill = group.pill else { return false }
    return group.last - group.first <= 2 * pill.half + 0.01
  }

  private func rect(of group: Group, _ pill: (centre: Double, half: Double)) -> Rect {
    var (from, to) = (pill.centre - pill.half, pill.centre + pill.half)
    if isCovered(group) { (from, to) = (min(from, group.first), max(to, group.last)) }
    let across = axes.across(lane.node)
    let breadth = axes.orientation == .down ? width(group) / 2 : style.ribbon + 0.7
    return axes.rect(along: from + 0.8, max(to - 0.8, from + 1.6), across: across - breadth, across + breadth)
  }

  private func words(_ group: Group) -> String {
    let (first, last) = (group.changes[0].words, group.changes[group.changes.count - 1].words)
    return first == last ? last : first + (group.changes[0].isTerm ? "–" : " → ") + last
  }

  private func text(_ group: Group) -> String {
    guard let value = group.only?.value else { return words(group) }
    // A round takes about two latencies, on all lanes alike.
    let round = 2 * Double(story.typicalLatency.microseconds) * axes.time.scale
    return axes.orientation == .right && round < 2.4 * Metrics.pillMinimumWidth ? value : "\(words(group)): \(value)"
  }

  private func length(_ group: Group) -> Double {
    axes.orientation == .down ? Metrics.pillHeight : width(group)
  }

  private func width(_ group: Group) -> Double {
    let text = canvas.width(text(group), size: Metrics.smallSize, weight: .semibold)
    return max(Metrics.pillMinimumWidth, text + 2 * Metrics.pillPadding)
  }
}

// MARK: - Drawing

extension Panel {
  func draw(_ pill: PillLayout, on canvas: inout Canvas) {
    let name = story.timeline.name(pill.node)
    guard let rect = pill.rect else { return }
    if pill.isEntry { return canvas.drawCell(rect, pill.text, Tag(.mark, node: name, style: "entry")) }
    let outline = Path.roundedRect(rect, radius: pill.isTossed ? rect.height / 2 : 4)
    canvas.fill(outline, fill(of: pill, canvas.theme), Tag(.pill, node: name), in: .mark)
    canvas.stroke(outline, canvas.theme.ink, width: 1.3, Tag(.pill, node: name, style: pill.words), in: .mark)
    canvas.text(
      pill.text, size: Metrics.smallSize, weight: .semibold, color: canvas.theme.ink,
      at: Point(rect.center.x, rect.center.y + 4), anchor: .middle, Tag(.pillText, node: name))
  }

  /// A value that has to die out is tinted.
  func fill(of pill: PillLayout, _ theme: Theme) -> Color {
    pill.value.flatMap { story.coins?.isRival($0) } == true ? theme.clientFill : theme.paper
  }

  /// A tick across the lane for each change, and a line along its edge from the first to the last.
  func drawBracket(_ pill: PillLayout, on canvas: inout Canvas) {
    let (theme, name) = (canvas.theme, story.timeline.name(pill.node))
    let across = axes.across(pill.node)
    let half = style.ribbon + 0.7
    // The pill speaks for those under it.
    let seen = pill.changes.filter { change in
      !(pill.rect?.contains(axes.point(along: change, across: across)) ?? false)
    }
    var ticks: [Double] = []
    // Closer ticks would be a block; the first and the last have theirs.
    for change in seen.reversed() where ticks.last.map({ $0 - change >= 3 }) ?? true { ticks.append(change) }
    if let first = seen.first, ticks.last != first { ticks.append(first) }
    func line(_ from: Double, _ to: Double, _ near: Double, _ far: Double) -> Path {
      .line(axes.point(along: from, across: near), axes.point(along: to, across: far))
    }
    let span = pill.changes[0]...pill.changes[pill.changes.count - 1]
    // Where time runs down a pill is broader than its lane, and interrupts the line.
    let covered = axes.orientation == .down ? pill.rect.map { $0.minY...$0.maxY } : nil
    let edges = covered.map { Intervals.gaps(in: span, without: [$0]) } ?? [span]
    let lines =
      ticks.map { line($0, $0, across - half, across + half) }
      + edges.map { line($0.lowerBound, $0.upperBound, across + half, across + half) }
    // Above ribbons, and below the signs of crashes and restarts.
    for path in lines { canvas.stroke(path, style.paper, width: 3.4, Tag(.halo), in: .lane) }
    for path in lines {
      canvas.stroke(path, theme.ink, width: 1.2, Tag(.pill, node: name, style: "change"), in: .lane)
    }
  }
}
