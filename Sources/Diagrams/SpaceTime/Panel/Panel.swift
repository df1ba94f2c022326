import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// One plot of lanes and messages over a stretch of time. A picture holds one, or an overview and an enlargement.
struct Panel {
  struct Style {
    var paper: Color
    var ribbon: Double
    /// Many messages: thin lines and small heads for routine.
    var isOverview: Bool
    var labels: Labels
    /// Set the term on request labels, where pills are far away.
    var labelsWithTerm: Bool

    /// Routine messages are bars on the lanes: those of a node to itself are counted in them rather than drawn as dots, and
    /// lines keep the bars off.
    var hasBars = false

    /// How high the bars of each lane rise, and where along the axis: the arrows of clients end on top of them.
    var skyline: [NodeID: [(along: ClosedRange<Double>, height: Double)]] = [:]

    /// Whether what clients ask for is drawn on the lanes, and not in a row of its own.
    var hasClients = true

    /// Whether the words of an author's note stand at its flag; in a margin they are beside it anyway.
    var quotesNotes = true

    /// Where folds begin across the axis, if they tear the rows above the lanes too.
    var tearsFrom: Double?

    /// Whether its first lane stands as low as it would under arrows of clients, like that of a panel beside it.
    var leavesRoomForClients = false

    /// The node from whose place key messages are seen; its lane is shaded.
    var witness: NodeID?

    /// The messages that are drawn pale behind the key messages.
    var backdrop: [Arrow] = []

    /// Whether its lanes have to stand level with those of a panel beside it.
    var sharesLanes = false

    /// From its last lane to its axis, where that has to be level with the axis of a panel beside it.
    var roomBelow: Double?

    /// Tells its axis from that of a panel beside it.
    var axisName: String?

    /// Whether the axes of its enlargements are in milliseconds.
    var isAboveMilliseconds = false

    /// Whether it has so few lines that doubts, handovers and members have words in place, and crashes and pauses whiskers.
    var isOfPostMortem = false

    /// The votes that have a dot where they are cast.
    var dottedVotes: [Arrow] = []

    /// How far behind the end of the axis signs and words may stand, in pixels.
    var overhang = 0.0

    /// Whether nodes have cells for the commands that they store, or the values that they accept.
    var hasCells = true

    /// Whether the cross of a crash stands in a solid square, since messages end at crosses too.
    var setsOffCrashes = false

    /// The value that has a colour of its own in the plot before this one.
    var oddValue: String?

    /// Which changes of term have a pill.
    var terms = Terms.all

    /// A time whose requests, answers and steps are left to an enlargement.
    var leftToEnlargement: ZoomWindow?

    /// The timeouts that an enlargement has from end to end.
    var measuredBelow: [Timeout] = []

    /// The instants at which leaders take over whose votes are drawn in no plot.
    var electedUnseen: [Instant] = []

    /// What an enlargement on the scale of timers is about.
    var abdication: Abdication?

    enum Terms {
      case all, ofCandidates, none
      /// The terms in which a node stands, and those that a line of an enlargement brings it; all of the acceptor in the overview of a ``Duel``.
      case own
    }
    enum Labels { case all, rare, none }
  }

  @Boxed private(set) var story: DrawnRun
  let axes: Axes
  let style: Style
  let lanes: [NodeID: Lane]
  let walls: [Wall]
  let pills: [PillLayout]
  let arrows: [ArrowLayout]
  /// The messages that have arrived before the axis begins, and wait on it: they have no line.
  let earlyArrivals: [Arrow]
  let marks: [MarkLayout]
  /// The messages that a detection or a doubt on a lane of the panel rests on.
  let evidence: [ArrowLayout]
  /// The messages that can have brought a node where it broke a rule.
  let causesOfViolations: [ArrowLayout]
  /// Nil unless its lines are chosen so.
  let decisive: DecisiveArrows?
  /// Among those, the messages that end a lead.
  let deposing: [ArrowLayout]
  /// The falsified messages, where they are few and nothing else is tinted.
  let lies: [ArrowLayout]
  /// The key messages with the rarer of two values, where nothing else is tinted.
  let rivals: [ArrowLayout]
  /// The messages that have a colour of their own: lies, and those with the rarer of two values.
  let oddOnes: Set<Int>
  /// Where a liar has sent out two values and every line carries one: that of all lines but the odd ones. They then share a colour too.
  let usualValue: String?
  /// The pale lines behind key messages.
  var backdrop: [ArrowLayout] = []
  /// Those that have given way to words and signs; nil as long as that has not been tried, and words may still stand on them.
  var clearedLines: [Arrow]?
  /// Whether a leader's empty rounds are paler than the rest: among many lanes, in an overview or beside rounds that carry something.
  let hasBackground: Bool
  /// By message: "6 of 8" for the last of those that a remark counts, among key messages.
  let tallies: [Int: String]
  /// Where labels may stand.
  let area: Rect
  private(set) var outageLengths: [OutageLength] = []
  private(set) var stubs: [Stub] = []
  private(set) var stageLabels: [StageLabel] = []

  init(
    _ story: DrawnRun, axes: Axes, style: Style, arrows: [Arrow], area: Rect, canvas: Canvas
  ) {
    var style = style
    let stages = story.stages(on: axes.time, style, beside: arrows)
    if !stages.isEmpty, !story.facts.hasRoles { style.ribbon = min(style.ribbon, Self.ribbonOfStages) }
    self.story = story
    self.axes = axes
    self.style = style
    self.area = area
    // Who is not voted for and keeps no log may need no majority, and neither may a leader of logs that have no terms.
    let tellsPower =
      (story.dialect.capabilities.hasVotes
        || story.facts.hasFaultsAmongPrimaries && story.facts.leaderships.count <= Episodes.detailed)
      && (!story.facts.isImported
        || (style.isOfPostMortem || story.showsDecisive) && story.facts.leaderships.count <= Episodes.detailed
          && story.facts.leaderships.allSatisfy(\.term.isKnown))
    let lanes = Dictionary(
      uniqueKeysWithValues: axes.lanes.map { ($0, Lane($0, in: story, on: axes.time, tellsPower: tellsPower)) }
    )
    .mapValues { $0.keeping(style, beside: arrows, in: story).staged(stages.filter(story.hasRibbon), on: axes.time) }
    .mapValues {
      axes.orientation == .right && story.facts.isImported
        ? $0.withDoubts(in: story, on: axes.time, ofFaults: style.isOfPostMortem) : $0
    }
    self.lanes = lanes
    walls = Panel.walls(story, axes)
    let terms = axes.lanes.flatMap { node in lanes[node].map { PillRow($0, story, axes, style, canvas).layouts } ?? [] }
    let pills = terms + Self.cells(for: arrows, beside: terms, story, axes, style, canvas)
    let restarts = axes.lanes.flatMap { node in
      (lanes[node]?.restarts ?? []).map {
        (node: node, rect: Rect(center: axes.point($0, node), width: 12, height: 12))
      }
    }
    marks = MarkLayout.marks(in: story, axes, style, on: lanes, beside: pills, restarts, arrows)
    var layouter = ArrowLayouter(
      axes: axes, lanes: lanes, walls: walls, cuts: story.facts.cuts, pills: pills, marks: marks, ribbon: style.ribbon,
      end: axes.time.end, dropsFragments: axes.orientation == .right && !style.isOverview,
      air: axes.lanes.count > 5 ? 0.35 : axes.hasManyLanes ? 0.55 : 1)
    (layouter.nudges, layouter.bands) = (
      Nudges(of: arrows, in: story, on: axes), Self.preparedBands(story, axes, style)
    )
    // Few lines that pass many close lanes would look dashed.
    if story.isDistilled, style.labels == .all, axes.lanes.count > 5 { layouter.gapAtLine = 2.2 }
    if story.isChronicle {
      layouter.served = Dictionary(grouping: arrows, by: \.departure).mapValues { $0.map(\.target) }
    }
    if story.showsKeyMessages, style.labels == .all { layouter.movePills(outOfTheWayOf: arrows) }
    self.pills = layouter.pills
    var layouts = layouter.layouts(of: arrows)
    if axes.orientation == .right, style.isOverview, !story.showsChains, !story.showsDecisive {
      layouts = layouter.bundled(layouts)
    }
    if story.isDistilled, style.labels == .all { layouts = story.withConsentsOnTop(layouts) }
    self.arrows = style.isOverview ? layouts : ArrowLayout.bridged(layouts)
    let begin = axes.time.windows.first?.from ?? story.from
    earlyArrivals = arrows.filter { $0.wait > .zero && $0.landing < begin && begin <= $0.end }
    hasBackground =
      axes.hasManyLanes && !story.showsGist && !story.showsDecisive && story.hasRoutineReplies
      && !marks.contains { $0.kind == .violation }
      && (style.isOverview || arrows.contains { $0.messageClass == .append && !$0.detail.isEmpty })
    evidence = Self.evidence(among: self.arrows, story)
    causesOfViolations = marks.contains { $0.kind == .violation } ? Self.causes(among: self.arrows, story, lanes) : []
    let decisive = story.showsDecisive && !style.hasBars ? DecisiveArrows(in: story) : nil
    self.decisive = decisive
    let mayStress = evidence.isEmpty && causesOfViolations.isEmpty
    deposing = self.arrows.filter { mayStress && decisive?.part(of: $0.arrow) == .deposing }
    let mayTint = style.labels == .all && evidence.isEmpty && causesOfViolations.isEmpty
    lies = mayTint ? Self.lies(among: self.arrows) : []
    // Where coins are tossed, the pills tell the values apart.
    let hasRivals = story.showsChains && story.hasContest && story.coins == nil
    let rarer =
      style.labels == .all && lies.isEmpty && hasRivals
      ? Self.rivals(among: self.arrows.map(\.arrow), style.oddValue) : []
    let seconds = self.arrows.filter { rarer.contains($0.arrow) }
    rivals = mayTint ? seconds : []
    tallies = story.showsChains && style.labels == .all ? story.tallies(of: self.arrows.map(\.arrow)) : [:]
    oddOnes = Set((story.showsChains ? lies + seconds : []).map(\.arrow.message))
    let hasTwoTales = story.showsChains && !seconds.isEmpty && !story.facts.liars.isEmpty
    usualValue = hasTwoTales ? Self.usualValue(among: self.arrows.map(\.arrow), beside: oddOnes) : nil
    backdrop = layouter.layouts(of: style.backdrop + surplus())
    outageLengths = lengthsOfOutages(canvas)
    stubs = stubs(by: layouter)
    stageLabels = labelsOfStages(canvas)
  }

  /// Draws everything of the panel; returns the messages whose labels found no place.
  @discardableResult
  func draw(on canvas: inout Canvas, avoiding marks: [Rect] = []) -> [Int] {
    // The signs of crashes and restarts lie above the pills beside them.
    for pill in pills { draw(pill, on: &canvas) }
    for node in axes.lanes { if let lane = lanes[node] { draw(lane, on: &canvas) } }
    // Their ticks lie on the ribbons.
    for pill in pills where pill.isBracket { drawBracket(pill, on: &canvas) }
    for length in outageLengths { draw(length, on: &canvas) }
    // Such a message comes right after a heal, and must not hide the end of the wall.
    for message in deposing { drawTint(under: message, canvas.theme.failFill, "deposes", on: &canvas) }
    drawWalls(on: &canvas)
    drawWhiskers(on: &canvas)
    drawEnclosures(on: &canvas)
    drawWaits(on: &canvas)
    drawQuietStages(on: &canvas)
    for cause in causesOfViolations + lies { drawCause(cause, on: &canvas) }
    for rival in rivals { drawTint(under: rival, canvas.theme.rivalTint, "second value", on: &canvas) }
    drawEvidence(on: &canvas)
    drawBackdrop(on: &canvas)
    drawStubs(on: &canvas)
    for arrow in arrows { draw(arrow, on: &canvas) }
    drawDotsOfVotes(on: &canvas)
    drawBrackets(on: &canvas)
    if !style.hasBars {
      for message in story.selfMessages where !axes.time.isTornOut(message.at) { drawSelf(message, on: &canvas) }
    }
    drawBeneathMilestones(on: &canvas)
    // Where steps cover each other, the one that a remark tells of is seen.
    func isOnTop(_ mark: MarkLayout) -> Bool { style.isOverview && mark.isMilestone && isTold(mark) }
    for mark in self.marks.filter({ !isOnTop($0) }) + self.marks.filter(isOnTop) { draw(mark, on: &canvas) }
    for fold in axes.time.folds { draw(fold, avoiding: marks, on: &canvas) }
    drawChurn(on: &canvas)
    return drawLabels(on: &canvas, avoiding: marks)
  }

  /// The signs that are left out with their messages; and those that give way to a ribbon which does not say them, as they are about no peer.
  /// None beside the ribbons of one suspect: there the legend counts the other suspects.
  var sparedSigns: [Sign] {
    if story.suspectOfRibbons != nil { return [] }
    if story.showsOpinions {
      return Signs(story, isOverview: true, hasClients: false).marked.filter { sign in
        guard case .milestone = sign.kind, style.isOverview || axes.orientation == .down else { return false }
        return story.facts.milestones[sign.source].peer == nil && story.isLeftToRibbon(sign, on: lanes[sign.node])
      }
    }
    guard story.showsKeyMessages, style.labels != .none else { return [] }
    let (signs, drawn) = (Signs(story, isOverview: style.isOverview, hasClients: false), arrows.map(\.arrow))
    return signs.marked.filter { !axes.time.isFolded($0.at) && story.spares($0, beside: drawn) }
  }

  /// Whether it is the panel of a gist whose time runs right and in which every line is to be followed.
  var isLabelledGist: Bool { story.showsGist && axes.orientation == .right && style.labels == .all }

  /// Whether the vote that elects is told from the others: in a story of three nodes it is the first.
  var stressesVotes: Bool { isLabelledGist || stressesAcknowledgements && story.timeline.nodes.count > 3 }

  /// Whether acknowledgements are few enough to be drawn strong: in the story of a gist as well.
  var stressesAcknowledgements: Bool { story.showsGist && style.labels == .all }

  /// Whether a ribbon lies under a pill, or in a simulated run is a sliver that nobody would look up.
  func isHidden(_ stretch: Lane.Stretch, of node: NodeID) -> Bool {
    guard stretch.condition.isRibbon else { return false }
    let (from, to) = (axes.time.position(stretch.from), axes.time.position(stretch.to))
    let sliver =
      story.sparesSlivers && stretch.condition != .up(.leader)
      ? Self.leastHatched : 0
    if to - from < sliver { return true }
    return pills.contains { pill in
      guard pill.node == node, let rect = pill.rect else { return false }
      let (near, far) = axes.orientation == .down ? (rect.minY, rect.maxY) : (rect.minX, rect.maxX)
      return near <= from && to <= far + sliver
    }
  }

  /// The plot's extent across the axis, a little beyond the outer lanes.
  var breadth: (near: Double, far: Double) {
    let reach = axes.orientation == .down ? 40.0 : 24.0
    return ((axes.positions.min() ?? 0) - reach, (axes.positions.max() ?? 0) + reach)
  }
}
