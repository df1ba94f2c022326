import Dialects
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
  /// What it does not draw, for the legend.
  private let leftOut: [Page.LegendEntry]
  private let ticks: RoundTicks
  private let bystanders: Bystanders?
  private var terms = Panel.Style.Terms.all
  /// The enlargement as a picture of its own, where that tells all.
  private var alone: PassageForm?

  /// More messages than these hide each other.
  private static let many = 60

  init(_ plain: Overview) {
    let (arrows, allToAll) = (plain.arrows, plain.story.surplusOfAllToAll)
    let busiest = plain.options.enlargements ? ZoomWindow.busiest(in: plain) : nil
    let ordered = plain.shortening(
      arrows.filter { busiest?.contains($0.start) != false && !allToAll.contains($0.message) })
    let few = busiest == nil ? ordered.withoutIdleLanes : nil
    let overview = few?.0 ?? ordered
    (self.overview, story, whole, bystanders) = (overview, overview.story, overview.story, few?.1)
    let zoomed = busiest.flatMap(overview.enlargement)
    let rounds = RoundTicks(overview)
    votes = VoteMatrix(of: overview, enlarged: [zoomed?.shown].compactMap { $0 })
    zooms = [zoomed?.sparing(votes)].compactMap { $0 }
    let tabled = zoomed == nil ? [] : votes?.messages ?? []
    // Of a loss by chance, a copy or a lie the table says nothing.
    let singular = arrows.filter { $0.isLostByChance || $0.isDuplicate || $0.lie != nil }
    let hiddenVotes = tabled.subtracting(singular.map(\.message))
    let isMany = arrows.count > Self.many
    let hiddenRoutine = isMany ? Self.routine(in: overview) : []
    let hiddenVictories =
      zoomed != nil ? Self.votesOfVictories(in: overview).filter { !tabled.contains($0.message) } : []
    let hidden = hiddenVotes.union((hiddenRoutine + hiddenVictories + rounds.arrows).map(\.message))
    let left = arrows.filter { !hidden.contains($0.message) }
    let blotted = zoomed == nil ? [] : Self.blotted(among: left, in: overview)
    ticks = rounds.adding(blotted)
    let surplus = allToAll.intersection(left.map(\.message)).subtracting(blotted.map(\.message))
    let spared = surplus.union(blotted.map(\.message))
    lines = left.filter { !spared.contains($0.message) }
    leftOut = Self.legend(
      counting: (hiddenRoutine, hiddenVictories, hiddenVotes, surplus), in: overview, isEnlarged: zoomed != nil)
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
      counting: rest, besides: plain.story.endsLeftOut(of: whole),
      opening: Self.opening(of: plain, isEnlarged: !zooms.isEmpty))
    if zooms.count == 1, votes == nil { alone = PassageForm(zooms[0], under: overview, bystanders, in: whole) }
  }

  /// The plain arrivals among lines that would be a blot above an enlargement.
  private static func blotted(among lines: [Arrow], in overview: Overview) -> [Arrow] {
    guard overview.story.sparesCrowds else { return [] }
    // Routine runs in parallel, and among three lanes little crosses: it takes twice as many.
    let crossing = overview.order.count > 3 ? lines.filter { !$0.isRoutine && !$0.isDoomed && !$0.isDuplicate } : []
    let blots = overview.time.blots(of: crossing) + overview.time.blots(of: lines, least: 16)
    let twice = Set(lines.filter(\.isDuplicate).map(\.message))
    return lines.filter { line in
      line.fate == .received && line.lie == nil && !line.isTelling && !twice.contains(line.message)
        && overview.story.contains(line.end) && blots.contains { $0.contains(overview.time.position(line.start)) }
    }
  }

  private static func routine(in overview: Overview) -> [Arrow] {
    let hidesReplies = overview.story.hasRoutineReplies
    return overview.arrows.filter { arrow in
      // Cut off, it would be a fragment without a meaning.
      let isCutOff = arrow.fate == .onItsWay && (arrow.messageClass == .ok || arrow.messageClass == .append)
      return isCutOff || hidesReplies && arrow.messageClass == .ok && arrow.isRoutine
    }
  }

  /// Of elections that were won all but the winner's requests, where they would stand upright side by side: a blot, and the leader's
  /// ribbon says how it went.
  private static func votesOfVictories(in overview: Overview) -> [Arrow] {
    let story = overview.story
    guard story.dialect.capabilities.hasVotes,
      Double(story.typicalLatency.microseconds) * overview.time.scale < ArrowLayouter.steep
    else { return [] }
    // A pre-vote comes before the candidacy, and a late vote after the victory.
    let reach = story.typicalLatency * 4
    return story.seen.elections.flatMap { election -> [Arrow] in
      guard case .won(let winner, let at) = election.outcome else { return [] }
      let (during, candidates) = ((min(election.start, at) - reach)...(at + reach), election.candidates)
      return overview.arrows.filter { arrow in
        guard during.contains(arrow.start), arrow.fate == .received, arrow.lie == nil, !arrow.isDuplicate else {
          return false
        }
        return switch arrow.messageClass {
        case .yes, .no: candidates.contains(arrow.target)
        case .ask: arrow.source != winner && candidates.contains(arrow.source)
        default: false
        }
      }
    }
  }

  func scene(_ canvas: Canvas) -> Scene {
    if let alone { return alone.scene(canvas) }
    var canvas = canvas
    let (top, rows) = overview.drawHead(
      reading: story.showsGist && !leftOut.isEmpty ? SpaceTimeFigure.gistReading : "", on: &canvas)
    let parts = zooms.map { $0.parts(under: overview.time) }
    let discs = Discs(overview.callouts, enlarged: zooms, under: overview.time)
    let lanes = overview.order.count - (bystanders?.nodes.count ?? 0)
    let gap = RightFrame.overviewGap(story.showsGist ? overview.order.count : lanes, isEnlarged: !zooms.isEmpty)
    let closer = story.showsGist && !zooms.isEmpty ? (lanes > 6 ? 30.0 : lanes > 4 ? 33 : 40) : gap
    let frame = overview.frame(gap: min(gap, closer), bystanders: bystanders)
    let isNamedOnce = story.hasRoutineReplies && !story.showsGist
    var style = overview.style(
      ribbon: Metrics.rightRibbon, labels: !zooms.isEmpty ? .none : isNamedOnce ? .rare : .all, hasBars: false,
      below: top)
    (style.terms, style.leftToEnlargement) = (
      terms, zooms.first?.abdication.flatMap { $0.hasNextRequest ? $0.window : nil }
    )
    let (panel, bottom) = frame.drawPanel(
      style, lines, discs.above, from: rows, shades: parts.flatMap(\.self), ticks: ticks, overview.page, on: &canvas)
    overview.drawAnnotations(from: top, to: bottom - 26, on: &canvas)
    let (enlarged, end) = ZoomPanel.draw(
      zooms, under: frame, discs.inside, from: bottom, overview.page, on: &canvas)
    let panels = [panel] + enlarged
    let height = overview.drawFoot(
      panels, votes: votes, own: ([], ticks.legend(canvas.theme) + leftOut), from: end, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, story, overview.options, height: height, account: account(panels, given: lines), panels: panels,
      of: whole)
  }

  /// What the overview leaves out is drawn all the same when the enlargement shows it.
  private func account(_ panels: [Panel], given arrows: [Arrow]) -> Scene.MessageAccount {
    var account = story.account(of: panels, with: arrows)
    let folded = story.selfMessages.count { overview.time.isTornOut($0.at) }
    account.drawn -= folded
    let ticked = Set(ticks.arrows.map(\.message)).subtracting(panels.flatMap(\.arrows).map(\.arrow.message)).count
    account.texture = ticked
    account.folded += folded - ticked
    return account
  }

  /// What the overview does not draw, for the legend: "not in the overview: 82 routine replies, 6 messages of won elections".
  private static func legend(
    counting hidden: (routine: [Arrow], victories: [Arrow], votes: Set<Int>, allToAll: Set<Int>), in overview: Overview,
    isEnlarged: Bool
  ) -> [Page.LegendEntry] {
    func counted(_ messages: some Sequence<Int>, _ one: String, _ many: String) -> [String] {
      let count = Set(messages).count
      return count == 0 ? [] : ["\(count.formattedWithSeparators) \(count == 1 ? one : many)"]
    }
    let election = overview.story.dialect.words[.election]
    let what = hidden.routine.allSatisfy { $0.messageClass == .ok } ? ("reply", "replies") : ("message", "messages")
    let parts =
      counted(hidden.routine.map(\.message), "routine \(what.0)", "routine \(what.1)")
      + counted(hidden.victories.map(\.message), "message of a won \(election.one)", "messages of won \(election.many)")
      + counted(hidden.votes, "message of the table", "messages of the table")
      + counted(hidden.allToAll, "message from all to all", "messages from all to all")
    let lines =
      overview.options.width < 660 || parts.count > 2 || parts.isEmpty ? parts : [parts.joined(separator: ", ")]
    let opening = opening(of: overview, isEnlarged: isEnlarged)
    return lines.map { Page.LegendEntry(words: "\(opening): \($0)", swatchWidth: -7) { _, _ in } }
  }

  private static func opening(of overview: Overview, isEnlarged: Bool) -> String {
    !isEnlarged ? "not drawn" : overview.options.width < 400 ? "not above" : "not in the overview"
  }
}
