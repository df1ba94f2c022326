import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Time runs right; a message is a line, a tick, or counted in the legend; one part is enlarged below.
struct StripForm {
  private let overview: Overview
  private let story: DrawnRun
  /// With the prelude that a gist leaves out.
  private let whole: DrawnRun
  private let zoomed: ZoomPanel?
  private let votes: VoteMatrix?
  /// The messages that the overview draws as lines.
  private let lines: [Arrow]
  /// What it does not draw, for the legend.
  private let leftOut: [Page.LegendEntry]
  private let ticks: RoundTicks
  private let bystanders: Bystanders?
  /// The enlargement as a picture of its own, where that tells all.
  private var alone: PassageForm?

  /// More messages than these hide each other.
  private static let many = 60

  init(_ overview: Overview) {
    let arrows = overview.arrows
    (self.overview, story, whole) = (overview, overview.story, overview.story)
    let busiest = overview.options.enlargements ? ZoomWindow.busiest(in: overview) : nil
    let zoomed = busiest.flatMap(overview.enlargement)
    let rounds = RoundTicks(overview)
    bystanders = nil
    votes = VoteMatrix(of: overview, enlarged: [zoomed?.shown].compactMap { $0 })
    self.zoomed = zoomed?.sparing(votes)
    let tabled = zoomed == nil ? [] : votes?.messages ?? []
    // Of a loss by chance, a copy or a lie the table says nothing.
    let singular = arrows.filter { $0.isLost && !$0.isDoomed || $0.isDuplicate || $0.lie != nil }
    let hiddenVotes = tabled.subtracting(singular.map(\.message))
    let isMany = arrows.count > Self.many
    let hiddenRoutine = isMany ? Self.routine(in: overview) : []
    let hiddenVictories =
      zoomed != nil ? Self.votesOfVictories(in: overview).filter { !tabled.contains($0.message) } : []
    let hidden = hiddenVotes.union((hiddenRoutine + hiddenVictories + rounds.arrows).map(\.message))
    let left = arrows.filter { !hidden.contains($0.message) }
    let blotted = zoomed == nil ? [] : Self.blotted(among: left, in: overview)
    ticks = rounds.adding(blotted)
    let surplus = story.surplusOfAllToAll.intersection(left.map(\.message)).subtracting(blotted.map(\.message))
    let spared = surplus.union(blotted.map(\.message))
    lines = left.filter { !spared.contains($0.message) }
    leftOut = Self.legend(
      counting: (hiddenRoutine, hiddenVictories, hiddenVotes, surplus), in: overview, isEnlarged: zoomed != nil)
  }

  /// The gist: where it stands too upright to be followed, its weightiest passage is enlarged on the same lanes, and the overview has only
  /// what is lost, or goes to one node and has a remark. What else a leader sends is ticks.
  init(gistOf plain: Overview, in whole: DrawnRun) {
    (story, self.whole) = (plain.story, whole)
    let gist = Gist(of: story)
    (overview, bystanders, zoomed) = Self.arranged(plain, gist)
    votes = VoteMatrix(of: overview, enlarged: [zoomed?.shown].compactMap { $0 })
    let lanes = overview.frame(gap: 0, bystanders: bystanders).order
    let between = overview.arrows.filter { lanes.contains($0.source) && lanes.contains($0.target) }
    let wanted = Self.lines(of: gist, among: between, on: lanes, overview, above: zoomed)
    let losses = zoomed == nil ? [] : Self.commonLosses(among: wanted, in: overview)
    let others = wanted.filter { !losses.contains($0) }
    lines = zoomed == nil ? others : Self.withoutBlots(others, in: overview)
    let drawn = Set(lines.map(\.message))
    let rest = overview.arrows.filter { !drawn.contains($0.message) }
    ticks = RoundTicks(among: rest.filter { lanes.contains($0.target) }, in: overview).adding(losses)
    let ticked = Set(ticks.arrows.map(\.message))
    let prelude = whole.arrows.filter { $0.end < plain.story.from }
    leftOut = Legend.entries(
      counting: prelude + rest.filter { !ticked.contains($0.message) },
      after: story.from > whole.from ? "the start" : nil,
      opening: Self.opening(of: plain, isEnlarged: zoomed != nil), width: plain.options.width)
    if let zoomed, votes == nil { alone = PassageForm(zoomed, under: overview, bystanders, in: whole) }
  }

  /// The order of the lanes, who shares a row below them, and the enlargement. Between the lanes runs all that is lost by chance.
  private static func arranged(_ plain: Overview, _ gist: Gist) -> (Overview, Bystanders?, ZoomPanel?) {
    guard ZoomWindow.isSteep(plain) else { return (plain.untangled(for: gist.arrows), nil, nil) }
    guard plain.options.enlargements, let passage = ZoomWindow.passage(of: gist, in: plain) else {
      return (plain, nil, nil)
    }
    let rare = gist.arrows.filter { $0.isLost && !$0.isDoomed }
    let needed = Set(rare.flatMap { [$0.source, $0.target] })
    let fewer = passage.without(passage.listeners(in: plain, during: plain.story, but: needed))
    if fewer.absent.count > 1, let (overview, row) = plain.untangled(for: fewer),
      let zoomed = overview.enlargement(of: fewer)
    {
      return (overview, row, zoomed)
    }
    let overview = plain.untangled(for: passage.essentials(in: plain.story))
    return (overview, nil, overview.enlargement(of: passage))
  }

  /// The messages that the overview of a gist draws as lines.
  private static func lines(
    of gist: Gist, among arrows: [Arrow], on lanes: [NodeID], _ overview: Overview, above zoomed: ZoomPanel?
  ) -> [Arrow] {
    let kept = Set(gist.arrows.map(\.message))
    let stopped = firstAtWalls(arrows, on: lanes, passing: zoomed == nil ? kept : [])
    guard let zoomed else {
      return arrows.filter { ($0.fate == .lost(.partition) ? stopped : kept).contains($0.message) }
    }
    let remarked = gist.exchanges.filter { exchange in
      exchange.arrows.count <= 2 && overview.callouts.contains { exchange.from <= $0.at && $0.at <= exchange.to }
    }
    let told = Set(remarked.flatMap(\.arrows).filter { ![.yes, .ok, .ask].contains($0.messageClass) }.map(\.message))
    let clients = overview.story.localEvents.map(\.event).filter { $0.kind == .request || $0.kind == .response }
    func isAmongClients(_ arrow: Arrow) -> Bool {
      lanes.firstIndex(of: arrow.target) ?? 0 < lanes.firstIndex(of: arrow.source) ?? 0
        && clients.contains {
          $0.node == arrow.source
            && abs(overview.time.position($0.time) - overview.time.position(arrow.start)) < roomOfClient
        }
    }
    let parts = zoomed.parts(under: overview.time)
    return arrows.filter { arrow in
      let isEnlarged = parts.contains { $0.from <= arrow.start && arrow.start <= $0.to }
      if arrow.fate == .lost(.partition) {
        return stopped.contains(arrow.message) && !isAmongClients(arrow) && !(isEnlarged && arrow.messageClass == .ask)
      }
      return told.contains(arrow.message) && !isEnlarged
        || arrow.isLost && !arrow.isDoomed && !zoomed.arrows.contains(arrow)
    }
  }

  /// Where more than a dozen are lost by chance, those of which no remark tells.
  private static func commonLosses(among lines: [Arrow], in overview: Overview) -> [Arrow] {
    let lost = lines.filter { $0.isLost && !$0.isDoomed && overview.story.contains($0.end) }
    return lost.count > 12 ? lost.filter { arrow in !overview.callouts.contains { $0.at == arrow.end } } : []
  }

  /// A line of which a remark tells stays.
  private static func withoutBlots(_ lines: [Arrow], in overview: Overview) -> [Arrow] {
    let blots = overview.time.blots(of: lines)
    return lines.filter { line in
      !blots.contains { $0.contains(overview.time.position(line.start)) }
        || overview.callouts.contains { $0.at == line.end }
    }
  }

  /// How far the arrow of a client and its words reach along a lane, in pixels.
  private static let roomOfClient = 48.0

  /// Of the messages of each broadcast that a cut stops, the one to the nearest lane on either side: it speaks for the others.
  ///
  /// - Parameter passing: the messages that may pass other lanes on their way to the cut.
  private static func firstAtWalls(_ arrows: [Arrow], on lanes: [NodeID], passing: Set<Int>) -> Set<Int> {
    func way(_ arrow: Arrow) -> Int {
      (lanes.firstIndex(of: arrow.target) ?? 0) - (lanes.firstIndex(of: arrow.source) ?? 0)
    }
    let stopped = arrows.filter { $0.fate == .lost(.partition) && $0.messageClass != .ok }
    let fans = Dictionary(grouping: stopped) {
      [Int64($0.source.index), $0.start.microseconds, Int64(way($0).signum())]
    }
    let nearest = fans.values.compactMap { $0.min { abs(way($0)) < abs(way($1)) } }
    return Set(nearest.filter { abs(way($0)) == 1 || passing.contains($0.message) }.map(\.message))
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
    let parts = zoomed?.parts(under: overview.time) ?? []
    let discs = Discs(overview.callouts, enlarged: zoomed == nil ? [] : [parts])
    let isAbridged = story.showsGist && zoomed != nil
    let gap = RightFrame.overviewGap(overview.order.count, isEnlarged: zoomed != nil)
    let lanes = overview.order.count - (bystanders?.nodes.count ?? 0)
    let frame = overview.frame(
      gap: isAbridged ? min(gap, lanes > 6 ? 30 : lanes > 4 ? 33 : 40) : gap, bystanders: bystanders)
    let isNamedOnce = story.hasRoutineReplies && !story.showsGist
    var style = overview.style(
      ribbon: Metrics.rightRibbon, labels: zoomed != nil ? .none : isNamedOnce ? .rare : .all, hasBars: false,
      below: top)
    // Where one leader takes over from another, a pill on each lane says who has heard of it; more columns of them say nothing.
    let isTakeover = story.facts.leaderships.count > 1 && story.facts.elections.count { story.contains($0.start) } == 1
    if isAbridged ? !isTakeover : story.showsGist && lanes > 6 { style.terms = .ofCandidates }
    let (panel, bottom) = frame.drawPanel(
      style, lines, discs.above, from: rows, shades: parts, ticks: ticks, overview.page, on: &canvas)
    overview.drawAnnotations(from: top, to: bottom - 26, on: &canvas)
    let (enlarged, end) = ZoomPanel.draw(
      [zoomed].compactMap { $0 }, under: frame, discs.inside, from: bottom, overview.page, on: &canvas)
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
