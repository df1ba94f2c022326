import Dialects
import Facts
import Scenes
import Telling
import Timelines

// Waiting takes time and has no event: a client for its answer, a prepared node for the decision, any node for its timer, a
// message for its turn.

extension Panel {
  /// In a gist without lines that could be followed, from each request to its answer, where that is too far away to be taken for it.
  var waits: [Segment] {
    guard story.showsGist, style.isOverview && style.labels == .none || style.abdication != nil,
      story.facts.requests.count <= 6, story.facts.transaction == nil, !story.isDuel
    else { return [] }
    return story.facts.requests.compactMap { request in
      guard let answer = request.answered, let asked = request.attempts.last, asked.node == answer.node,
        let from = marks.first(where: { $0.kind == .request && $0.at == asked.at && $0.node == asked.node })?.point,
        let to = marks.first(where: { $0.kind != .request && $0.outside != nil && $0.at == answer.at })?.point,
        to.x - from.x > 45, to.y == from.y
      else { return nil }
      return Segment(from + Point(3, -1), to + Point(-3, -1))
    }
  }

  /// Along the lanes of a story, a strip or a gist, from where a node is prepared to where it learns the decision, while it is up.
  var preparedBands: [Rect] { Self.preparedBands(story, axes, style) }

  static func preparedBands(_ story: DrawnRun, _ axes: Axes, _ style: Style) -> [Rect] {
    guard axes.orientation == .down || story.showsGist || !style.hasBars, story.hasOnlyVotes, !story.showsOutcomes,
      let transaction = story.facts.transaction
    else { return [] }
    return transaction.prepared.filter { axes.lanes.contains($0.node) }.flatMap { prepared in
      let lane = axes.across(prepared.node)
      return story.timesUndecided(of: prepared.node, since: prepared.at).map {
        axes.rect(along: axes.time.position($0.from), axes.time.position($0.to), across: lane - 4, lane + 4)
      }
    }
  }

  /// Along the lanes of a story, the timeouts that lead to a remark and that a fold tears: no dimension line can measure those.
  var timeoutBands: [Rect] {
    guard axes.orientation == .down, preparedBands.isEmpty else { return [] }
    return story.toldTimeouts.compactMap { timeout in
      let (node, from, to) = (timeout.expiry.node, max(timeout.setting.at, story.from), timeout.expiry.at)
      guard let lane = lanes[node],
        !lane.stretches.contains(where: { $0.isOpinion ? $0.from < to && from < $0.to : $0.condition.isRibbon }),
        axes.time.folds.contains(where: { from < $0.to && $0.from < to })
      else { return nil }
      let across = axes.across(node)
      return axes.rect(along: axes.time.position(from), axes.time.position(to), across: across - 4, across + 4)
    }
  }

  /// How long a request had lain at its node before the mark of its being taken up, if for more than two round trips and among few.
  func longWait(before mark: MarkLayout) -> Elapsed? {
    guard mark.kind == .request, story.timeline.hasWaits, story.facts.requests.count <= Episodes.detailed else {
      return nil
    }
    let own = story.facts.requests.flatMap(\.attempts).filter { $0.at == mark.at && $0.node == mark.node }
    // Nothing tells the marks of one step apart.
    return own.count == 1 && own[0].waited > story.typicalLatency * 4 ? own[0].waited : nil
  }

  /// In pixels: less would be a speck under the head of its message.
  private static let shortestQueue = 6.0

  /// Along the lanes, from where a drawn message arrives to where it is taken; not at a paused node, whose lane says it.
  var queueBands: [Rect] {
    (earlyArrivals + arrows.filter(\.reachesTarget).map(\.arrow)).compactMap { arrow in
      guard arrow.wait > .zero, let lane = lanes[arrow.target],
        !lane.stretches.contains(where: { $0.condition == .paused && $0.from < arrow.end && arrow.landing < $0.to })
      else { return nil }
      let (from, to) = (axes.time.position(arrow.landing), axes.time.position(arrow.end))
      let isOnRibbon = lane.stretches.contains { $0.condition.isRibbon && $0.from < arrow.end && arrow.landing < $0.to }
      let (across, half) = (axes.across(arrow.target), isOnRibbon ? style.ribbon + 3.5 : 4)
      return to - from < Self.shortestQueue ? nil : axes.rect(along: from, to, across: across - half, across + half)
    }
  }

  /// The messages that are overdue and never taken: their target stays paused, or something holds them up. A bar ends their lines.
  var leftWaiting: [ArrowLayout] {
    arrows.filter { $0.arrow.fate == .onItsWay && $0.arrow.end <= story.to && $0.pieces.last?.length ?? 0 > 4 }
  }

  /// Beside the ribbon of a story's leader, the lease under which it answers the read that the headline is about.
  var leaseBand: (rect: Rect, length: Elapsed)? {
    guard axes.orientation == .down, let (node, lease) = story.leaseOfHeadline, axes.lanes.contains(node) else {
      return nil
    }
    let (across, half) = (axes.across(node), style.ribbon + 6)
    let (from, to) = (axes.time.position(lease.from), axes.time.position(lease.to))
    return from < to ? (axes.rect(along: from, to, across: across - half, across + half), lease.length) : nil
  }

  func drawWaits(on canvas: inout Canvas) {
    for wait in waits {
      canvas.stroke(
        .line(wait.start, wait.end), canvas.theme.client, width: 1.2, dash: Self.dashOfWait,
        Tag(.decoration, style: "wait"), in: .band)
    }
    for band in timeoutBands {
      canvas.fill(.rect(band), Self.tintOfWait(canvas.theme), Tag(.panel, style: "timer runs"), in: .ground)
    }
    for band in preparedBands { canvas.draw(prepared: band, axes.orientation, Tag(.panel, style: "prepared")) }
    for band in queueBands {
      canvas.fill(.rect(band), Self.tintOfQueue(canvas.theme), Tag(.panel, style: "message waits"), in: .band)
    }
    for layout in leftWaiting {
      guard let line = layout.pieces.last else { continue }
      let tag = Tag(.decoration, message: layout.arrow.message, style: "left waiting")
      canvas.drawBar(ending: line, pen(for: layout, canvas.theme).color, tag)
    }
    if let band = leaseBand?.rect {
      canvas.fill(.rect(band), canvas.theme.appendFill, Tag(.panel, style: "lease"), in: .ground)
    }
  }

  /// Pale enough for the lane to be seen on it.
  fileprivate static func tintOfWait(_ theme: Theme) -> Color { theme.askFill.opacity(0.85).over(theme.paper) }
  fileprivate static func tintOfQueue(_ theme: Theme) -> Color { theme.clientFill.opacity(0.85).over(theme.paper) }
  fileprivate static let dashOfWait = [1.5, 2.5]
}

extension Canvas {
  fileprivate mutating func drawBar(ending line: Segment, _ color: Color, _ tag: Tag) {
    let way = (line.end - line.start) * (3.5 / line.length)
    let half = Point(-way.y, way.x)
    stroke(.line(line.end - half, line.end + half), color, width: 1.6, tag, in: .mark)
  }

  /// A narrow ribbon in place of the line of its lane: with that line in it, many of them would be a fence of stripes.
  fileprivate mutating func draw(prepared band: Rect, _ way: FigureOptions.Orientation, _ tag: Tag) {
    fill(.rect(band), theme.askFill, tag, in: .lane)
    let edge = tag.kind == .legend ? tag : Tag(.decoration, style: "edge of a wait")
    for side in band.sides(along: way) { stroke(side, theme.ask, width: 0.8, edge, in: .lane) }
  }
}

extension DrawnRun {
  /// Until a node decides, as far as that is drawn and it is up: it comes back from a crash as undecided as it was.
  func timesUndecided(of node: NodeID, since: Instant) -> [Stretch] {
    let decision = facts.decided.first { $0.node == node }?.at ?? .never
    let (first, last) = (max(since, from), min(decision, to))
    let down = facts.outages.filter { $0.node == node && $0.isDown }.map(\.stretch)
    guard first < last else { return [] }
    return Stretch.gaps(between: down.filter { first < $0.to && $0.from < last }, from: first, until: last)
  }
}

extension Legend {
  static func waitEntries(_ panels: [Panel], _ theme: Theme) -> [Page.LegendEntry] {
    var entries: [Page.LegendEntry] = []
    if panels.contains(where: { !$0.waits.isEmpty }) {
      entries.append(
        Page.LegendEntry(words: "client: waits", swatchWidth: 18) { canvas, point in
          canvas.stroke(
            .line(point, point + Point(18, 0)), theme.client, width: 1.2, dash: Panel.dashOfWait, Tag(.legend),
            in: .mark)
        })
    }
    if let panel = panels.first(where: { !$0.preparedBands.isEmpty || !$0.timeoutBands.isEmpty }) {
      let words =
        panel.preparedBands.isEmpty
        ? "its timer runs" : "\(panel.story.dialect.words[.prepare].done), waits for the decision"
      entries.append(
        bandEntry(words, Panel.tintOfWait(theme), isPrepared: !panel.preparedBands.isEmpty, along: panel.axes, theme))
    }
    if let panel = panels.first(where: { !$0.queueBands.isEmpty }) {
      let settings = panel.story.facts.header.settings.map(\.key)
      let hasOnlyDisks = settings.contains("disk") && !settings.contains("service")
      let words = hasOnlyDisks ? "a message waits for the disk" : "a message is there, and not yet dealt with"
      entries.append(bandEntry(words, Panel.tintOfQueue(theme), along: panel.axes, theme))
    }
    if let panel = panels.first(where: { !$0.leftWaiting.isEmpty }) {
      let color = panel.pen(for: panel.leftWaiting[0], theme).color
      entries.append(
        Page.LegendEntry(words: "not received by the end", swatchWidth: 22) { canvas, point in
          let line = Segment(point + Point(0, 3), point + Point(20, -3))
          canvas.stroke(.line(line.start, line.end), color, width: 1.3, Tag(.legend), in: .mark)
          canvas.drawBar(ending: line, color, Tag(.legend))
        })
    }
    if let early = panels.first?.earlyArrivals.count, early > 0 {
      entries.append(.note("without a line: \(Wording.count(early, "message", digits: true)) that came earlier"))
    }
    if let length = panels.lazy.compactMap(\.leaseBand).first?.length {
      entries.append(
        Page.LegendEntry(words: "lease: \(length) from the last round that a majority has answered", swatchWidth: 14) {
          canvas, point in
          let centre = point + Point(7, 0)
          canvas.fill(.rect(Rect(center: centre, width: 14, height: 15)), theme.appendFill, Tag(.legend), in: .band)
          canvas.fill(.rect(Rect(center: centre, width: 6, height: 15)), theme.append, Tag(.legend), in: .mark)
        })
    }
    return entries
  }

  /// A piece of a lane on its tint.
  private static func bandEntry(
    _ words: String, _ tint: Color, isPrepared: Bool = false, along axes: Axes, _ theme: Theme
  ) -> Page.LegendEntry {
    let width = axes.orientation == .down ? 8.0 : 16
    return Page.LegendEntry(words: words, swatchWidth: width) { canvas, point in
      let (half, centre) = (axes.point(along: 8, across: 0), point + Point(width / 2, 0))
      let band = Rect(center: centre, width: width, height: 24 - width)
      if isPrepared { return canvas.draw(prepared: band, axes.orientation, Tag(.legend)) }
      canvas.fill(.rect(band), tint, Tag(.legend), in: .band)
      canvas.stroke(.line(centre - half, centre + half), theme.rule, width: 1.6, Tag(.legend), in: .mark)
    }
  }
}
