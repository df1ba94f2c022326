import Dialects
import Facts
import Scenes
import Telling
import Timelines

// A commit is about who holds an entry: a cell on each lane shows that, where a pill shows a term.

extension Panel {
  /// A longer command would hide its lane.
  fileprivate static let longestEntry = 8
  /// For the sign of what undoes a command, the pill of a new term and the line that brings it; in pixels.
  private static let roomBeforeUndoing = 34.0
  /// Of a cross or a diamond with its halo, in pixels.
  private static let radiusOfSigns = 11.0

  /// Where the lines of a gist have words, a cell wherever a drawn message brings a follower a command, and where its leader has stored that. A lane without one would seem to lack
  /// the entry: there are none where one has no room, or would stand for several commands.
  static func cells(
    for arrows: [Arrow], beside pills: [PillLayout], _ story: DrawnRun, _ axes: Axes, _ style: Style, _ canvas: Canvas
  ) -> [PillLayout] {
    guard story.showsGist, style.hasCells, style.labels == .all, style.abdication == nil,
      story.facts.diskFaults.isEmpty
    else { return [] }
    // What overwrites the entry of the headline has words of its own, and what ends a lead the pill of its term.
    let laden = arrows.filter {
      $0.messageClass == .append && $0.fate == .received && story.contains($0.end)
        && $0.end != story.overwritingOfHeadline?.at && !story.endsLead($0)
    }.compactMap { arrow in
      (story.commands(storedAt: arrow.arrival) ?? story.value(acceptedWith: arrow)).map { (arrow: arrow, commands: $0) }
    }
    let drawn = Set(laden.map(\.arrow.message))
    let hasUnseenAcceptance =
      story.dialect.capabilities.has(.decree)
      && story.arrows.contains {
        $0.messageClass == .append && !drawn.contains($0.message) && axes.lanes.contains($0.target)
          && story.contains($0.end) && story.value(acceptedWith: $0) != nil
      }
    if hasUnseenAcceptance { return [] }
    var cells: [PillLayout] = []
    let height = axes.orientation == .down ? Metrics.pillHeight : 2 * style.ribbon - 2
    func width(_ words: String) -> Double {
      canvas.width(words, size: Metrics.smallSize, weight: .medium) + 2 * Metrics.pillPadding
    }
    func place(_ words: String, on node: NodeID, at center: Point) -> Bool {
      let rect = Rect(center: center, width: width(words), height: height)
      let (near, far) = (axes.along(Point(rect.minX, rect.minY)), axes.along(Point(rect.maxX, rect.maxY)))
      guard axes.time.windows.contains(where: { $0.start <= near && far <= $0.end }),
        !(pills + cells).contains(where: { $0.rect?.inset(by: -3).touches(rect) ?? false })
      else { return false }
      cells.append(
        PillLayout(
          node: node, words: words, rect: rect, changes: [axes.along(center)], isBracket: false, text: words,
          value: nil,
          isTossed: false, isEntry: true))
      return true
    }
    func isBesideSign(_ step: NodeStep, _ words: String, of kinds: [EventKind]) -> Bool {
      let reach = axes.along(Point(width(words), height)) / 2 + radiusOfSigns
      return (story.nodeEvents[step.node] ?? []).contains {
        kinds.contains($0.kind) && story.contains($0.time)
          && abs(axes.time.position($0.time) - axes.time.position(step.at)) < reach
      }
    }
    for (arrow, commands) in laden {
      // A witness stores an entry without its command.
      if commands.isEmpty, laden.allSatisfy({ $0.arrow.departure != arrow.departure || $0.commands.isEmpty }) {
        continue
      }
      guard let command = commands.first, commands.count == 1, command.count <= longestEntry, arrow.wait == .zero,
        !isBesideSign(arrow.arrival, command, of: [.decide]),
        place(command, on: arrow.target, at: axes.point(arrow.end, arrow.target))
      else { return [] }
    }
    let first = cells.first
    // What a node holds in vain stands as near to its undoing as there is room.
    if axes.orientation == .right, let (step, command) = story.outdatedCommand, axes.lanes.contains(step.node) {
      let words = "has \(command)"
      let ends =
        [axes.time.position(step.at) - Self.roomBeforeUndoing] + axes.time.windows.reversed().map { $0.end - 8 }
      let centres = ends.filter { $0 <= ends[0] }.map { Point($0 - width(words) / 2, axes.across(step.node)) }
      _ = centres.first { place(words, on: step.node, at: $0) }
    }
    // A follower that has it from before counts for the majority, and may have no line at all.
    guard let first, let bringer = laden.first(where: { !$0.commands.isEmpty })?.arrow else { return cells }
    // The leader counts itself.
    for step in Set(laden.map(\.arrow.departure)).sorted(by: { ($0.at, $0.node) < ($1.at, $1.node) }) {
      guard let commands = story.commands(storedAt: step), commands.count == 1, commands[0].count <= longestEntry
      else { continue }
      let signs: [EventKind] = [.state, .crash, .stop, .pause, .resume, .restart, .commit, .note]
      if isBesideSign(step, commands[0], of: signs) { continue }
      _ = place(commands[0], on: step.node, at: axes.point(step.at, step.node))
    }
    // Whoever gets it by a message that is left out would seem to have missed it.
    var known = Set(laden.map(\.arrow.arrival))
    for (arrow, commands) in laden where !commands.isEmpty {
      for node in axes.lanes where !laden.contains(where: { $0.arrow.source == node }) {
        guard let step = story.step(inWhich: node, storesTheSameAs: arrow.arrival),
          story.commands(storedAt: step) == commands, known.insert(step).inserted
        else { continue }
        // Under the cross of a second try, it would seem to have come by that.
        if arrows.contains(where: { $0.target == node && $0.isLost && $0.messageClass == .append }) { return [] }
        _ = place(commands[0], on: node, at: axes.point(step.at, node))
      }
    }
    let words = "has \(first.text)"
    for node in axes.lanes
    where axes.orientation == .right && story.holdsThroughout(node, whatIsStoredAt: bringer.arrival)
      && !arrows.contains(where: { $0.source == node || $0.target == node })
    {
      _ = place(words, on: node, at: Point(axes.time.start + 24 + width(words) / 2, axes.across(node)))
    }
    return cells
  }
}

extension DrawnRun {
  /// Where the headline is about an entry that is overwritten, or a stale read: that step, and the command which its node has held since before this part.
  fileprivate var outdatedCommand: (step: NodeStep, command: String)? {
    guard let focus = caption.focus, contains(focus) else { return nil }
    let isStale = facts.staleReads.contains { $0.read.completed == focus }
    let answer = isStale ? localEvents.map(\.event).first { $0.kind == .response && $0.time == focus } : nil
    guard let (node, value) = overwritingOfHeadline.map({ ($0.node, $0.old) }) ?? answer.map({ ($0.node, $0.label) }),
      let last = nodeEvents[node]?.last(where: { $0.time < focus && [.append, .truncate].contains($0.kind) }),
      last.kind == .append, last.time < from, timeline.entries[last.entry].value == value,
      (1...Panel.longestEntry).contains(timeline.text(value).count)
    else { return nil }
    return (NodeStep(node: node, at: focus), timeline.text(value))
  }

  /// Whether the last entry of a step is the last that a node has stored before this part, and nothing has befallen the node or its log since.
  func holdsThroughout(_ node: NodeID, whatIsStoredAt step: NodeStep) -> Bool {
    let last = nodeEvents[node]?.last {
      $0.time <= to && [.append, .truncate, .crash, .stop, .pause, .state].contains($0.kind)
    }
    return last.map { $0.time < from && isStoring($0, theSameAs: step) } ?? false
  }

  /// The first in this part.
  fileprivate func step(inWhich node: NodeID, storesTheSameAs other: NodeStep) -> NodeStep? {
    nodeEvents[node]?.first { contains($0.time) && isStoring($0, theSameAs: other) }?.step
  }

  private func isStoring(_ event: Event, theSameAs step: NodeStep) -> Bool {
    guard event.kind == .append,
      let new = nodeEvents[step.node]?.last(where: { $0.time == step.at && $0.kind == .append })
    else { return false }
    let (held, brought) = (timeline.entries[event.entry], timeline.entries[new.entry])
    return (held.index, held.term) == (brought.index, brought.term)
  }

  /// Where a single value is decided and no log kept: that of a proposal which its receiver acknowledges.
  fileprivate func value(acceptedWith proposal: Arrow) -> [String]? {
    guard dialect.capabilities.has(.decree), proposal.fate == .received, !proposal.detail.isEmpty, !isDuel else {
      return nil
    }
    let later = arrows[arrows.partitioningIndex { $0.start >= proposal.end }...].prefix { $0.start == proposal.end }
    return later.contains { $0.source == proposal.target && $0.messageClass == .ok } ? [proposal.detail] : nil
  }

  /// The commands that a node adds to its log in a step; nil where it adds no entry at all.
  fileprivate func commands(storedAt step: NodeStep) -> [String]? {
    let events = nodeEvents[step.node] ?? []
    let values = events[events.partitioningIndex { $0.time >= step.at }...].prefix { $0.time == step.at }
      .filter { $0.kind == .append }.map { timeline.entries[$0.entry].value }
    return values.isEmpty ? nil : values.filter { $0 != .empty && !isFiller($0) }.map(timeline.text)
  }
}

extension Canvas {
  /// As in the grid of logs: square, and tinted.
  mutating func drawCell(_ rect: Rect, _ command: String, _ tag: Tag) {
    fill(.rect(rect), theme.appendFill, Tag(tag.kind == .legend ? .legend : .knockout, node: tag.node), in: .mark)
    stroke(.rect(rect), theme.append, width: 0.9, tag, in: .mark)
    text(
      command, size: Metrics.smallSize, weight: .medium, color: theme.ink, at: rect.center + Point(0, 4),
      anchor: .middle, Tag(.pillText, node: tag.node, style: "entry"))
  }
}

extension Legend {
  static func cellEntries(_ panels: [Panel]) -> [Page.LegendEntry] {
    guard let cell = panels.flatMap(\.pills).first(where: \.isEntry), let width = cell.rect?.width else { return [] }
    let isLogged = !panels[0].story.dialect.capabilities.has(.decree)
    return [
      Page.LegendEntry(words: isLogged ? "stored in its log" : "accepted", swatchWidth: width) { canvas, point in
        canvas.drawCell(Rect(center: point + Point(width / 2, 0), width: width, height: 15), cell.text, Tag(.legend))
      }
    ]
  }
}
