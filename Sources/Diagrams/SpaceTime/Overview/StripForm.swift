import Facts
import Scenes
import Telling
import Timelines

/// Time runs right; a message is a line, a tick, or counted in the legend; one part is enlarged below.
struct StripForm {
  private let overview: Overview
  @Boxed private var story: DrawnRun
  /// With the prelude that a gist leaves out.
  @Boxed private var whole: DrawnRun
  private let zooms: [ZoomPanel]
  private let votes: VoteMatrix?
  /// The messages that the overview draws as lines.
  private let lines: [Arrow]
  /// Those that it draws pale behind key messages.
  private var backdrop: [Arrow] = []
  /// What it does not draw, for the legend.
  private let leftOut: [Page.LegendEntry]
  private let ticks: RoundTicks
  private let bystanders: Bystanders?
  private var terms = Panel.Style.Terms.all
  /// The enlargement as a picture of its own, where that tells all.
  private var alone: PassageForm?

  /// An enlarged part that is narrower in the overview has room there for so many signs.
  private static let sliver = (pixels: 40.0, signs: 6)

  /// Between the lanes of a duel, whose lines have words in the overview too; in pixels.
  private static let gapOfDuel = 70.0
  /// Between the ribbons of so many lanes around a cut.
  private static func gapAroundCut(_ lanes: Int) -> Double { lanes > 6 ? 34 : lanes > 4 ? 42 : 52 }
  /// Between ribbons, for the lines of a rumor that pass them.
  private static let gapOfRumor = 30.0
  /// More lanes that far apart would not fit a page.
  private static let mostRoomyLanes = 32
  /// The pixels by which a telling has to advance, if its plot is to stay untorn.
  private static let leastSlantOfRumor = 10.0

  /// - Parameter whole: with the silence at its end.
  init(_ plain: Overview, in whole: DrawnRun) {
    if let plan = CaseStrip(plain) {
      self.init(plan.overview, plan.bystanders, drawing: plan.lines, above: plan.zooms, in: whole)
    } else {
      self.init(plainly: plain, in: whole)
    }
  }

  /// With some lines and no ticks above the enlargements; the legend counts all other messages.
  private init(
    _ overview: Overview, _ row: Bystanders?, drawing lines: [Arrow], above zooms: [ZoomPanel], in whole: DrawnRun
  ) {
    (story, self.whole, self.overview, bystanders) = (overview.story, whole, overview, row)
    (self.zooms, votes, self.lines, ticks) = (zooms, nil, lines, RoundTicks())
    leftOut = Legend.entry(
      counting: whole.arrows.filter { !lines.contains($0) }, of: whole.facts,
      besides: overview.story.endsLeftOut(of: whole), opening: Self.opening(of: overview, isEnlarged: !zooms.isEmpty))
  }

  private init(plainly plain: Overview, in whole: DrawnRun) {
    let plan =
      plain.story.showsDecisive
      ? PlainStrip(decisiveOf: plain)
      : PlainStrip(viewChangeOrRecoveryOf: plain, in: whole) ?? PlainStrip(plain, in: whole)
    overview = plan.overview.explaining(only: plan.lines + plan.zooms.flatMap(\.arrows))
    (story, self.whole, bystanders, backdrop) = (plan.overview.story, whole, plan.bystanders, plan.backdrop)
    (zooms, votes, lines, ticks, leftOut) = (plan.zooms, plan.votes, plan.lines, plan.ticks, plan.leftOut)
  }

  /// The gist: where it stands too upright to be followed, its weightiest passage is enlarged on the same lanes.
  init(gistOf plain: Overview, in whole: DrawnRun) {
    let plan = GistStrip(plain)
    (story, self.whole, overview) = (
      plan.overview.story, whole, plan.overview.telling(of: plan.lines + plan.zooms.flatMap(\.arrows))
    )
    (bystanders, zooms, lines, ticks, terms) = (plan.bystanders, plan.zooms, plan.lines, plan.ticks, plan.terms)
    votes = overview.story.severance == nil ? VoteMatrix(of: overview, enlarged: zooms.map(\.shown)) : nil
    let shown = Set((lines + ticks.arrows).map(\.message))
    let rest = (whole.arrows.filter { $0.end < plain.story.from || $0.start > plain.story.to } + overview.arrows).filter
    {
      !shown.contains($0.message)
    }
    leftOut = Legend.entry(
      counting: rest, of: whole.facts, besides: plain.story.endsLeftOut(of: whole),
      opening: Self.opening(of: plain, isEnlarged: !zooms.isEmpty))
    if zooms.count == 1, votes == nil { alone = PassageForm(zooms[0], under: overview, in: whole) }
  }

  /// Nil where the run of `plain` is no ``Duel``, or its last ballot cannot be enlarged.
  init?(duelOf plain: Overview, in whole: DrawnRun) {
    guard let duel = Duel(in: plain.story), let (few, row) = plain.narrowed(to: duel.lanes),
      let zoom = plain.onLanes(of: duel.ending, keeping: duel.lanes).enlargement(of: duel.ending)
    else { return nil }
    (story, self.whole, bystanders, terms) = (plain.story, whole, row, .own)
    (zooms, votes, lines, ticks) = ([zoom], nil, duel.lines, RoundTicks())
    overview = few.with(duel.remarks(among: plain.callouts)).telling(of: lines + zoom.arrows)
    let shown = Set(lines.map(\.message))
    leftOut = Legend.entry(
      counting: whole.arrows.filter { !shown.contains($0.message) }, of: whole.facts,
      besides: plain.story.endsLeftOut(of: whole), opening: Self.opening(of: plain, isEnlarged: true))
  }

  /// Nil where the run makes no ``CutStrip``.
  init?(aroundCutOf whole: DrawnRun, _ options: FigureOptions, _ canvas: Canvas) {
    guard let plan = CutStrip(of: whole, options, canvas) else { return nil }
    self.init(plan.overview, plan.bystanders, drawing: plan.lines, above: [plan.zoom].compactMap(\.self), in: whole)
    alone = plan.zoom.flatMap { [overview] in PassageForm($0, under: overview, in: whole) }
  }

  /// Nil where the run is of no ``Rumor``.
  init?(rumorOf whole: DrawnRun, _ options: FigureOptions, _ canvas: Canvas) {
    guard let rumor = Rumor(in: whole) else { return nil }
    let plain = Overview(rumor.run, options, canvas).ordered(as: rumor.lanes).ofKeyMessages
    // A node that hears long after all others would leave them no room.
    let isCramped = plain.slant < Self.leastSlantOfRumor
    overview = (isCramped ? plain.torn(between: rumor.lines) : nil) ?? plain
    (story, self.whole, bystanders, zooms, votes) = (overview.story, whole, nil, [], nil)
    lines = overview.time.withoutFolded(rumor.lines)
    ticks = RoundTicks(ofOldNews: rumor.ticked.filter { [time = overview.time] in !time.isFolded($0.landing) })
    let (shown, last) = (Set((lines + ticks.arrows).map(\.message)), overview.time.windows.last?.to ?? whole.to)
    leftOut = Legend.entry(
      counting: whole.arrows.filter { !shown.contains($0.message) }, of: whole.facts,
      besides: last < whole.to ? ["the last \(whole.to - last)"] : [], opening: "not drawn")
  }

  func scene(_ canvas: Canvas) -> Scene {
    if let alone { return alone.scene(canvas) }
    var canvas = canvas
    let witness = story.showsChains && !leftOut.isEmpty ? CausalChains(in: overview.unfolded).witness(of: lines) : nil
    let (top, rows) = overview.drawHead(reading: reading(from: witness), on: &canvas)
    let parts = zooms.map { $0.parts(under: overview.time) }
    let discs = Discs(overview.remarks, enlarged: zooms)
    let lanes = overview.order.count - (bystanders?.nodes.count ?? 0)
    // Many lines between few lanes have to be read here, if nothing is enlarged.
    let isCrowded = zooms.isEmpty && overview.order.count <= 3 && lines.count > 30 && overview.slant >= 30
    let isRoomy = zooms.isEmpty && votes == nil && (story.sparesCrowds || story.mayRearrange) && lanes > 3
    let usual = RightFrame.overviewGap(overview.order.count, isEnlarged: !zooms.isEmpty)
    let gap = isCrowded ? 96 : isRoomy ? RightFrame.roomyGap(lanes, slant: overview.slant) : usual
    // Such a sign may stand beside its lane, and must not seem to be of the next one.
    let hasSignsAside = !story.facts.diskFaults.isEmpty
    let forWords = story.isStormy || story.isGistOfThree ? 12.0 : story.showsIncidents && lanes > 4 ? 7 : 0
    let least = (lanes <= 4 || hasSignsAside ? 40.0 : lanes > 6 ? 30 : 33) + forWords
    let closer = story.showsGist && !zooms.isEmpty ? least : gap
    let ofRumor = story.isRumor && lanes <= Self.mostRoomyLanes ? max(gap, Self.gapOfRumor) : nil
    let isAroundCut =
      story.showsOutcomes && (story.showsGist || !zooms.isEmpty)
      || (story.suspectOfRibbons != nil || story.cutOfLoneLeader != nil && !story.showsGist) && !zooms.isEmpty
    let own = story.followsAcceptor ? Self.gapOfDuel : isAroundCut ? Self.gapAroundCut(lanes) : ofRumor
    let frame = overview.frame(gap: own ?? min(gap, closer), bystanders: bystanders)
    let isNamedOnce = story.hasRoutineReplies && !story.showsKeyMessages || story.showsDecisive
    var style = overview.style(
      ribbon: Metrics.rightRibbon,
      labels: story.followsAcceptor || story.showsOutcomes && isAroundCut
        ? .rare : !zooms.isEmpty && !story.showsDecisive ? .none : isNamedOnce ? .rare : .all,
      hasBars: false,
      below: top)
    (style.terms, style.leftToEnlargement) = (
      terms, zooms.first?.abdication.flatMap { $0.hasNextRequest ? $0.window : nil }
    )
    if !story.showsGist, story.sparesCrowds, let zoom = zooms.first,
      zoom.part.hasMoreSigns(than: Self.sliver.signs, hasClients: true)
    {
      style.leftToEnlargement = zoom.window(under: frame, narrowerThan: Self.sliver.pixels)
    }
    (style.witness, style.backdrop) = (witness, backdrop)
    style.setsOffCrashes = story.hasCrossesLikeCrashes(among: lines + zooms.flatMap(\.arrows))
    style.measuredBelow = story.toldTimeouts.filter { timeout in zooms.contains { $0.has(timeout) } }
    style.oddValue = zooms.first?.oddValue
    style.electedUnseen = electedUnseen
    style.isAboveMilliseconds = !story.facts.isImported && !zooms.isEmpty && zooms.allSatisfy(\.isInMilliseconds)
    let (panel, bottom) = frame.drawPanel(
      style, lines, discs.above, from: rows, shades: parts.flatMap(\.self), ticks: ticks, overview.page, on: &canvas)
    overview.drawAnnotations(from: top, to: bottom - 26, on: &canvas)
    let (enlarged, end) = ZoomPanel.draw(
      zooms, under: frame, discs.inside, setsOffCrashes: style.setsOffCrashes, from: bottom, overview.page, on: &canvas)
    let panels = [panel] + enlarged
    let height = overview.drawFoot(
      panels, votes: votes, own: ([], ticks.legend(canvas.theme, beside: lines) + leftOut), from: end, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, story, overview.options, height: height, account: account(panels, given: lines), panels: panels,
      of: whole)
  }

  /// Of the one takeover of a gist, where its enlargement is of something else.
  private var electedUnseen: [Instant] {
    let victories = story.facts.leaderships.map(\.stretch.from).filter { $0 > story.from && story.contains($0) }
    guard story.showsGist, !zooms.isEmpty, victories.count == 1, !story.facts.isImported else { return [] }
    let votes = (lines + zooms.flatMap(\.arrows)).filter { $0.messageClass == .yes }
    return votes.contains { $0.end == victories[0] } ? [] : victories
  }

  /// For the subtitle; empty unless there are key messages only.
  private func reading(from witness: NodeID?) -> String {
    guard story.showsKeyMessages || story.showsDecisive && zooms.isEmpty, !leftOut.isEmpty else { return "" }
    // The enlargement says so itself.
    if story.showsOutcomes, story.showsGist || !zooms.isEmpty { return "" }
    return story.reading(from: witness)
  }

  /// What the overview leaves out is drawn all the same when the enlargement shows it.
  private func account(_ panels: [Panel], given arrows: [Arrow]) -> Scene.MessageAccount {
    let ticked = Set(ticks.arrows.map(\.message)).subtracting(panels.flatMap(\.arrows).map(\.arrow.message)).count
    var account = story.account(of: panels, with: arrows, texture: ticked)
    let folded = story.selfMessages.count { overview.time.isTornOut($0.at) }
    account.drawn -= folded
    account.folded += folded
    return account
  }

  /// How the legend begins to count what the overview does not draw.
  static func opening(of overview: Overview, isEnlarged: Bool) -> String {
    !isEnlarged ? "not drawn" : overview.options.width < 400 ? "not above" : "not in the overview"
  }
}
