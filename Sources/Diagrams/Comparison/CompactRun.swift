import Facts
import Scenes
import Telling
import Timelines

/// One run drawn small: its lanes with their roles, its messages without words, on an axis that it shares.
struct CompactRun {
  let row: ComparisonData.Row
  let orientation: FigureOptions.Orientation
  let axis: SharedAxis
  /// The nodes on the lanes, and where those lie across time; lanes that the run has no node for are not in them.
  let nodes: [NodeID]
  let positions: [Double]
  let gap: Double
  /// The lanes after which there is room for a wall. Nil where cuts have only bars, and no walls or words.
  let walled: Set<Int>?
  /// Messages of all runs of a sheet are numbered through: what is added to those of this one.
  let firstMessage: Int
  /// Nil when nothing of the run lies on the axis.
  @Boxed private(set) var story: DrawnRun?
  let time: TimeMap?
  private(set) var lanes: [NodeID: Lane] = [:]
  private(set) var arrows: [Arrow] = []
  private(set) var ticks = CompactTicks()
  private(set) var elections = CompactElections()
  /// Messages that are left out because there are too many to be told apart, and what they are.
  private(set) var hidden = 0
  private(set) var hiddenSieve = 0
  var hiddenKind: (one: String, many: String) { Self.sieves[hiddenSieve].kind }
  /// Messages that are left out beside those, because no eye could follow them.
  private(set) var untraced = 0
  /// The last sieve that was used; nil when everything is drawn.
  private(set) var coarsest: Int?
  private var hasUpkeep = false
  /// Whether another run of its sheet has thin lines: a width means the same kind in all.
  var isBesideCloseLanes = false

  /// Up to this many messages are drawn in one run, and up to this many with routine replies.
  static let mostArrows = 320
  static let mostWithReplies = 60
  /// More crosses hide the lanes, where no wall gathers them.
  private static let mostStopped = 24
  /// Of more than these, the sieves leave little anyway.
  private static let mostTraced = 20_000
  /// Routine messages need this many pixels each.
  static let leastSpacing = 2.5
  static let leastGapForHeads = 24.0

  init(
    _ row: ComparisonData.Row, _ orientation: FigureOptions.Orientation, _ axis: SharedAxis, nodes: [NodeID],
    positions: [Double], gap: Double, walled: Set<Int>? = nil, firstMessage: Int
  ) {
    self.row = row
    self.orientation = orientation
    self.axis = axis
    self.nodes = nodes
    self.positions = positions
    self.gap = gap
    self.walled = walled
    self.firstMessage = firstMessage
    guard !nodes.isEmpty, let window = axis.window(of: row) else {
      (story, time) = (nil, nil)
      return
    }
    var options = FigureOptions()
    (options.from, options.to, options.nodes) = (window.from, window.to, nodes)
    time = window.time
    do throws(DiagramError) {
      // That of the facts has no roles in groups, of which one lane could show only the last.
      let whole = try DrawnRun(row.facts.timeline, row.facts, caption: Caption(), options: options)
      story = whole.with(only: window.time.withoutFolded(whole.arrows))
    } catch {
      story = nil
    }
    if let story {
      for node in nodes { lanes[node] = Lane(node, in: story, on: window.time, tellsPower: true) }
    }
    chooseArrows()
  }

  /// The run without what is left out of another one of its sheet.
  func sifted(with place: Int?) -> CompactRun {
    guard let place, place > coarsest ?? -1 else { return self }
    var run = self
    run.sift(with: place)
    return run
  }

  private mutating func chooseArrows() {
    guard let story else { return }
    let advance = Double((row.latency ?? story.typicalLatency).microseconds) * axis.scale
    let isTangled =
      row.isThicket && !row.hasElections && Traceability.isSteep(advance: advance, among: story.nodes.count)
    let isUpright = isTangled || Traceability.isUpright(advance: advance, among: story.nodes.count)
    if !isPlain { ticks = CompactTicks(of: self, story, isUpright: isUpright) }
    elections = CompactElections(of: self, story, hasVotes: !isUpright)
    arrows = story.arrows.filter { [ticked = Set(ticks.arrows.map(\.message))] in
      !ticked.contains($0.message) || $0.isDuplicate
    }
    hasUpkeep = row.hasUpkeep
    if hasUpkeep { sift(with: 0) }
    let before = arrows.count
    if row.hasElections, arrows.count <= Self.mostTraced {
      let effects = Effects(row, areCutsTold: walled != nil)
      arrows = arrows.filter(Traceability(arrows, of: story, effects, isUpright: isUpright).canFollow)
    }
    if isTangled || isUpright && row.facts.transaction != nil && story.nodes.count >= Traceability.manyNodes {
      arrows = effective(in: story, isTangled: isTangled)
    }
    if isPlain { arrows.removeAll { $0.fate == .lost(.down) } }
    let hasManyStopped = walled == nil && arrows.count { $0.fate == .lost(.partition) } > Self.mostStopped
    if hasUpkeep, hasManyStopped || !(time?.folds.isEmpty ?? true) { thinStoppedRounds(to: hasManyStopped ? 150 : 20) }
    untraced = before - arrows.count
    guard isCrowded(1) else { return }
    for place in Self.sieves.indices.dropFirst() where isCrowded(place) { sift(with: place) }
  }

  /// Without the consents that set nothing off, and in a tangle without such requests; of ballots, whose ribbons say the rest, only the
  /// news of a decision.
  private func effective(in story: DrawnRun, isTangled: Bool) -> [Arrow] {
    let (changes, departures) = (Effects(row, areCutsTold: true).changes, Set(story.arrows.map(\.departure)))
    let counted: [MessageClass] = isTangled ? [.yes, .ok, .ask, .append] : [.yes, .ok]
    return arrows.filter { arrow in
      if arrow.lie != nil || arrow.isTelling { return true }
      if arrow.isLost { return !isTangled || arrow.fate != .lost(.down) }
      if isTangled, row.hasBallots { return arrow.messageClass == .other && changes.contains(arrow.message) }
      return !counted.contains(arrow.messageClass) || changes.contains(arrow.message)
        || departures.contains(arrow.arrival)
    }
  }

  /// Of the rounds that a long cut stops, leaves those whose crosses stand so many `pixels` apart.
  private mutating func thinStoppedRounds(to pixels: Double) {
    let least = Elapsed(microseconds: Int64(min(pixels / axis.scale, 1e18)))
    var last: [[NodeID]: Instant] = [:]
    arrows = arrows.filter { arrow in
      guard arrow.messageClass == .append, arrow.fate == .lost(.partition) else { return true }
      if let before = last[[arrow.source, arrow.target]], arrow.start - before < least { return false }
      last[[arrow.source, arrow.target]] = arrow.start
      return true
    }
  }

  /// Beside runs of other systems that decide otherwise, kinds of messages cannot be compared: all have one pen, and those to a node that
  /// is down are left out.
  var isPlain: Bool { !row.lesson.isEmpty }

  private mutating func sift(with place: Int) {
    guard let story else { return }
    let effects = Effects(row, areCutsTold: walled != nil)
    let kept = arrows.filter { Self.sieves[place].isKept($0, effects) }
    if kept.count < arrows.count { (arrows, hiddenSieve) = (kept, place) }
    hidden = story.arrows.count - arrows.count - untraced - ticks.arrows.count
    coarsest = place
  }

  /// Whether the sieve at `place` has to be used.
  private func isCrowded(_ place: Int) -> Bool {
    switch place {
    case 1: arrows.count > Self.mostWithReplies
    case 2:
      arrows.count > Self.mostArrows
        || Double(arrows.count(where: \.isRoutine)) * Self.leastSpacing > (time.map { $0.end - $0.start } ?? 0)
    default: arrows.count > Self.mostArrows
    }
  }

  private typealias Sieve = (kind: (one: String, many: String), isKept: @Sendable (Arrow, Effects) -> Bool)

  /// What is left out of a row, from the plainest on: the upkeep of a leader always, the rest where it is crowded.
  private static let sieves: [Sieve] = [
    (("routine message", "routine messages"), { arrow, effects in !effects.isUpkeep(arrow) }),
    (("routine message", "routine messages"), { arrow, _ in !(arrow.messageClass == .ok && arrow.isRoutine) }),
    (("routine message", "routine messages"), { arrow, _ in !arrow.isRoutine }),
    (
      ("message that tells nothing new", "messages that tell nothing new"),
      { arrow, effects in effects.news.isEmpty ? !arrow.isRoutine : arrow.isLost || effects.news.contains(arrow.message)
      }
    ),
    (("message", "messages"), { arrow, _ in arrow.isLost }),
    (("message", "messages"), { _, _ in false }),
  ]

  /// Not where lanes are close, nor for steep messages among many, which tunnels would make look dashed.
  var hasTunnels: Bool {
    let areFans = nodes.count >= Traceability.manyNodes && (row.facts.transaction != nil || row.isThicket)
    return hasHeads && !isPlain && (nodes.count <= 3 || !hasUpkeep && !areFans)
  }
  /// Without tunnels, messages lie under the lanes.
  var layer: Canvas.Layer { hasTunnels ? .message : .band }

  /// Half of the width of a ribbon.
  var ribbon: Double { min(8, max(1.6, gap * 0.23)) }
  var hasHeads: Bool { gap >= Self.leastGapForHeads }
  var hasRoleWords: Bool { ribbon >= 6.5 }

  // MARK: Drawing

  func draw(on canvas: inout Canvas) {
    guard let story, let time else { return }
    let axes = Axes(orientation: orientation, time: time, lanes: nodes, positions: positions)
    if walled == nil { drawCutBars(story, axes, on: &canvas) }
    for node in nodes {
      if let lane = lanes[node] { draw(lane, story, axes, on: &canvas) }
    }
    ticks.draw(of: self, axes, on: &canvas)
    elections.draw(of: self, axes, on: &canvas)
    let layouter = ArrowLayouter(
      axes: axes, lanes: lanes, walls: walls, cuts: row.facts.cuts, pills: [], marks: [], ribbon: ribbon, end: time.end,
      dropsFragments: true, crossesMidway: true, air: hasHeads ? 0.5 : 0)
    let layouts = layouter.layouts(of: arrows)
    for layout in layouts { draw(layout, story, on: &canvas) }
    for wall in walls { draw(wall, axes, beside: layouts, on: &canvas) }
    for fold in time.folds { draw(fold, axes, on: &canvas) }
    drawMarks(story, axes, on: &canvas)
    drawFlags(story, axes, on: &canvas)
  }

  /// With its length where the lanes are broad enough for that; the small print tells it in any case.
  private func draw(_ fold: TimeMap.Fold, _ axes: Axes, on canvas: inout Canvas) {
    guard case .routine(let words) = fold.tear, let first = positions.min(), let last = positions.max() else { return }
    let band = FoldBand(fold: fold, axes: axes, near: first - ribbon - 2, far: last + ribbon + 2)
    let isStill =
      row.hasElections && row.hasUpkeep && row.facts.unwritable.contains { $0.from <= fold.from && fold.to <= $0.to }
    let fitting = (isStill ? ["\(fold.to - fold.from), no writes", "no writes"] : words).filter {
      canvas.width($0, size: Metrics.smallSize) < band.far - band.near
    }
    band.draw(fill: isStill ? canvas.theme.failFill : canvas.theme.panel, words: fitting, on: &canvas)
  }

  private func draw(_ lane: Lane, _ story: DrawnRun, _ axes: Axes, on canvas: inout Canvas) {
    let theme = canvas.theme
    let name = story.timeline.name(lane.node)
    let across = axes.across(lane.node)
    // A ribbon is a pixel long at least, and no line lies on it.
    var covered = -Double.infinity
    for stretch in lane.stretches {
      let (from, to) = (axes.time.position(stretch.from), axes.time.position(stretch.to))
      if stretch.condition.isRibbon { covered = from + 1 }
      let start = max(from, covered)
      func line(_ width: Double, _ dash: [Double], _ style: String?, round: Bool = false) {
        if to - start < 1 { return }
        canvas.stroke(
          .line(axes.point(along: start, across: across), axes.point(along: to, across: across)), theme.rule,
          width: width, dash: dash, roundCaps: round, Tag(.lane, node: name, style: style), in: .lane)
      }
      switch stretch.condition {
      case .up(.leader):
        let area = axes.rect(along: from, max(to, from + 1), across: across - ribbon, across + ribbon)
        let tag = Tag(.ribbon, node: name, style: "leader")
        if stretch.isConcluded {
          canvas.fillConcluded(area, tag)
        } else if stretch.isPowerless {
          canvas.fillPowerless(area, tag)
        } else {
          canvas.fill(.rect(area), theme.append, tag, in: .lane)
        }
        if story.isLiar(lane.node) {
          canvas.stroke(
            .line(axes.point(along: from, across: across), axes.point(along: to, across: across)), theme.paper,
            width: 1.2, dash: Diagrams.Metrics.liarDash, Tag(.decoration, node: name, style: "liar"), in: .lane)
        }
      case .up(.candidate), .up(.preCandidate): drawHatched(stretch, lane, name, from, to, axes, on: &canvas)
      case .unknown: line(1, [1, 5], "unknown")
      case .up where story.isLiar(lane.node): line(1.4, Diagrams.Metrics.liarDash, "liar")
      case .up, .staged: line(1.1, [], nil)
      case .crashed, .stopped:
        line(1, [1.5, 3.5], "down", round: true)
        let fallsAtZero = story.facts.outages.contains {
          $0.node == lane.node && $0.stretch.from == row.run.zero && !$0.stretch.isEarlier
        }
        if stretch.from > story.from || fallsAtZero {
          let point = axes.point(along: from, across: across)
          if stretch.condition == .stopped {
            drawStop(at: point, name, on: &canvas)
          } else {
            let isCovered = row.facts.decided.contains {
              $0.node == lane.node && abs(axes.time.position($0.at) - from) < 4
            }
            drawCrash(at: point, stretch.provenance, name, isCovered: isCovered, on: &canvas)
          }
        }
      case .paused: line(1.1, [6, 4], "paused")
      case .crowded:
        canvas.drawCrowd(
          axes.rect(along: from, max(to, from + 1), across: across - ribbon, across + ribbon), words: stretch.words,
          .ribbon, node: name, in: .lane, isDown: orientation == .down)
      }
    }
    for wait in waits(of: lane.node) { drawWait(wait, name, across, axes, on: &canvas) }
    if hasRoleWords { drawRoleWords(lane, name, axes, on: &canvas) }
    drawEnd(lane.node, name, lane.stretches.last?.condition.isRibbon ?? false, axes, on: &canvas)
  }

  /// From when a node says yes until it decides, while it is up and as far as that is drawn; only in transactions, and where runs
  /// without leaders decide differently. O(events).
  func waits(of node: NodeID) -> [Stretch] {
    guard let story, row.facts.leaderships.isEmpty, row.facts.transaction != nil || !row.signs.isEmpty else {
      return []
    }
    let timeline = story.timeline
    let own = timeline.events.filter { $0.node == node }
    let decision = own.first { $0.kind == .decide }?.time
    guard let since = own.first(where: { $0.kind == .send && timeline.message($0.message).messageClass == .yes })?.time,
      decision != nil || row.facts.transaction?.prepared.contains(where: { $0.node == node }) == true
    else { return [] }
    return story.timesUndecided(of: node, since: since)
  }

  private func drawWait(_ wait: Stretch, _ name: String, _ across: Double, _ axes: Axes, on canvas: inout Canvas) {
    let half = min(ribbon, 4)
    let area = axes.rect(
      along: axes.time.position(wait.from), axes.time.position(wait.to), across: across - half, across + half)
    Self.drawWait(area, Tag(.strip, node: name, style: "waits"), on: &canvas)
  }

  static func drawWait(_ area: Rect, _ tag: Tag, on canvas: inout Canvas) {
    canvas.fill(.rect(area), canvas.theme.askFill, tag, in: .lane)
    canvas.stroke(.rect(area), canvas.theme.ask, width: 0.8, tag, in: .lane)
  }

  private func drawHatched(
    _ stretch: Lane.Stretch, _ lane: Lane, _ name: String, _ from: Double, _ to: Double, _ axes: Axes,
    on canvas: inout Canvas
  ) {
    let (across, isCandidate) = (axes.across(lane.node), stretch.condition == .up(.candidate))
    let area = axes.rect(along: from, max(to, from + 1), across: across - ribbon, across + ribbon)
    Self.drawCandidacy(area, isCandidate ? .candidate : .preCandidate, orientation, of: name, on: &canvas)
  }

  /// So small, two hatchings look alike: a pre-candidate has broken edges too.
  ///
  /// - Parameter name: nil in the legend.
  static func drawCandidacy(
    _ area: Rect, _ role: Role, _ way: FigureOptions.Orientation, of name: String?, on canvas: inout Canvas
  ) {
    let theme = canvas.theme
    let layer: Canvas.Layer = name == nil ? .mark : .lane
    func tag(_ style: String) -> Tag { name == nil ? Tag(.legend) : Tag(.ribbon, node: name, style: style) }
    canvas.fill(.rect(area), theme.askFill, tag(role.word), in: layer)
    let isCandidate = role == .candidate
    let hatch = Hatch(theme.ask.opacity(0.55), width: 0.9, gap: isCandidate ? 4.5 : 8, angle: isCandidate ? 45 : -45)
    canvas.add(.hatch(.rect(area), hatch), tag("hatch"), in: layer)
    for side in area.sides(along: way) {
      canvas.stroke(side, theme.ask, width: 1, dash: isCandidate ? [] : [2.5, 2], tag("edge"), in: layer)
    }
  }

  /// A short bar where the observation ends, so that no one takes the end of a line for the end of a node.
  private func drawEnd(
    _ node: NodeID, _ name: String, _ hasRibbonAtEnd: Bool, _ axes: Axes, on canvas: inout Canvas
  ) {
    // The end of a ribbon is plain enough.
    guard !axis.cuts(row), row.stop == nil, !hasRibbonAtEnd else { return }
    let (along, across) = (axes.time.end, axes.across(node))
    let half = max(2.5, ribbon)
    canvas.stroke(
      .line(axes.point(along: along, across: across - half), axes.point(along: along, across: across + half)),
      canvas.theme.muted, width: 1.4, Tag(.lane, node: name, style: "end"), in: .lane)
  }
}
