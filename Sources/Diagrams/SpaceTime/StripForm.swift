import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Time runs right; a message is a line, a tick, or counted in the legend; one part is enlarged below.
struct StripForm {
  private let overview: Overview
  private let story: DrawnRun
  private let zoomed: ZoomPanel?
  private let votes: VoteMatrix?
  /// The messages that the overview draws as lines.
  private let lines: [Arrow]
  /// What it does not draw, for the legend.
  private let leftOut: [Page.LegendEntry]
  private let ticks: RoundTicks
  private let bystanders: Bystanders?

  /// More messages than these hide each other.
  private static let many = 60

  init(_ overview: Overview) {
    let arrows = overview.arrows
    (self.overview, story) = (overview, overview.story)
    let busiest = overview.options.enlargements ? ZoomWindow.busiest(in: overview) : nil
    let zoomed = busiest.flatMap(overview.enlargement)
    (ticks, bystanders) = (RoundTicks(overview), nil)
    votes = VoteMatrix(of: overview, enlarged: [zoomed?.shown].compactMap { $0 })
    self.zoomed = zoomed?.sparing(votes)
    let tabled = zoomed == nil ? [] : votes?.messages ?? []
    // Of a loss by chance, a copy or a lie the table says nothing.
    let singular = arrows.filter { $0.isLost && !$0.isDoomed || $0.isDuplicate || $0.lie != nil }
    let hiddenVotes = tabled.subtracting(singular.map(\.message))
    let isMany = arrows.count > Self.many
    let hiddenRoutine = isMany ? Self.routine(in: overview) : []
    let hiddenVictories =
      isMany && zoomed != nil ? Self.votesOfVictories(in: overview).filter { !tabled.contains($0.message) } : []
    let hidden = hiddenVotes.union((hiddenRoutine + hiddenVictories + ticks.arrows).map(\.message))
    lines = arrows.filter { !hidden.contains($0.message) }
    leftOut = Self.legend(
      counting: (hiddenRoutine, hiddenVictories, hiddenVotes), in: overview, isEnlarged: zoomed != nil)
  }

  /// The gist: where it stands too upright to be followed, its weightiest passage is enlarged, and the overview has only what is
  /// lost or goes to one node, on the lanes of those who do more than follow. Without an enlargement, what else a leader sends is ticks.
  init(gistOf plain: Overview) {
    story = plain.story
    let (gist, isSteep) = (Gist(of: story), ZoomWindow.isSteep(plain))
    let isEnlarged = isSteep && plain.options.enlargements
    let passage = isEnlarged ? ZoomWindow.passage(of: gist, in: plain) : nil
    let untangled = plain.untangled(for: passage?.arrows ?? (isSteep ? [] : gist.arrows))
    (overview, bystanders) = Self.withBystanders(untangled, gist: gist, passage: passage)
    zoomed = passage.flatMap(overview.enlargement)
    votes = VoteMatrix(of: overview, enlarged: [zoomed?.shown].compactMap { $0 })
    let (kept, isAbridged) = (Set(gist.arrows.map(\.message)), zoomed != nil)
    let lanes = overview.frame(gap: 0, bystanders: bystanders).order
    let between = overview.arrows.filter { lanes.contains($0.source) && lanes.contains($0.target) }
    let stopped = Self.firstAtWalls(between, on: lanes, gist: kept)
    let singles = Set(
      gist.exchanges.filter { $0.arrows.count <= 2 && $0.arrows[0].messageClass != .ask }.flatMap(\.arrows).map(
        \.message))
    lines = between.filter { arrow in
      if arrow.fate == .lost(.partition) { return stopped.contains(arrow.message) }
      guard kept.contains(arrow.message) else { return false }
      let isSingle = singles.contains(arrow.message) && ![.yes, .ok, .ask].contains(arrow.messageClass)
      return !isAbridged || isSingle || arrow.isLost || arrow.messageClass == .other
    }
    let drawn = Set(lines.map(\.message))
    let rest = overview.arrows.filter { !drawn.contains($0.message) }
    ticks = RoundTicks(
      for: isAbridged ? [] : rest.filter { $0.messageClass == .append && $0.fate == .received && !$0.isDuplicate })
    let ticked = Set(ticks.arrows.map(\.message))
    leftOut = Legend.entries(
      counting: rest.filter { !ticked.contains($0.message) },
      opening: Self.opening(of: plain, isEnlarged: isAbridged), width: plain.options.width)
  }

  /// Who shares a row above an enlargement, and the overview turned so that the row is on their side of every cut. Between the others
  /// runs all that is lost by chance, or is neither vote nor entry, unless the enlargement shows it.
  private static func withBystanders(
    _ overview: Overview, gist: Gist, passage: ZoomWindow.Passage?
  ) -> (Overview, Bystanders?) {
    guard let passage, overview.options.nodes.isEmpty, overview.enlargement(of: passage) != nil else {
      return (overview, nil)
    }
    let rare = gist.arrows.filter {
      ($0.isLost && !$0.isDoomed || $0.messageClass == .other) && !passage.arrows.contains($0)
    }
    let needed = Set(rare.flatMap { [$0.source, $0.target] })
    for turned in [overview, overview.upsideDown] {
      if let row = Bystanders(among: turned.order, of: turned.story, but: needed) { return (turned, row) }
    }
    return (overview, nil)
  }

  /// Of the messages of each broadcast that a cut stops, the one to the nearest lane on either side: it speaks for the others. Routine
  /// that would pass other lanes on its way to the cut is not among them.
  private static func firstAtWalls(_ arrows: [Arrow], on lanes: [NodeID], gist: Set<Int>) -> Set<Int> {
    func way(_ arrow: Arrow) -> Int {
      (lanes.firstIndex(of: arrow.target) ?? 0) - (lanes.firstIndex(of: arrow.source) ?? 0)
    }
    let stopped = arrows.filter { $0.fate == .lost(.partition) && $0.messageClass != .ok }
    let fans = Dictionary(grouping: stopped) {
      [Int64($0.source.index), $0.start.microseconds, Int64(way($0).signum())]
    }
    let nearest = fans.values.compactMap { $0.min { abs(way($0)) < abs(way($1)) } }
    return Set(nearest.filter { abs(way($0)) == 1 || gist.contains($0.message) }.map(\.message))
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
    guard overview.order.count > 3, story.dialect.capabilities.hasVotes,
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
    var canvas = canvas
    let (top, rows) = overview.drawHead(
      reading: story.showsGist && !leftOut.isEmpty ? SpaceTimeFigure.gistReading : "", on: &canvas)
    let discs = Discs(overview.callouts, enlarged: [zoomed?.shown].compactMap { $0 })
    let isAbridged = story.showsGist && zoomed != nil
    let gap = RightFrame.overviewGap(overview.order.count, isEnlarged: zoomed != nil)
    let lanes = overview.order.count - (bystanders?.nodes.count ?? 0)
    let frame = overview.frame(gap: isAbridged ? min(gap, lanes > 6 ? 30 : 40) : gap, bystanders: bystanders)
    let isNamedOnce = story.hasRoutineReplies && !story.showsGist
    var style = overview.style(
      ribbon: Metrics.rightRibbon, labels: zoomed != nil ? .none : isNamedOnce ? .rare : .all, hasBars: false,
      below: top)
    if isAbridged || story.showsGist && overview.order.count > 6 { style.terms = .ofCandidates }
    let (panel, bottom) = frame.drawPanel(
      style, lines, discs.above, from: rows, shade: zoomed?.shown, ticks: ticks, overview.page, on: &canvas)
    overview.drawAnnotations(from: top, to: bottom - 26, on: &canvas)
    let (enlarged, end) = ZoomPanel.draw(
      [zoomed].compactMap { $0 }, under: frame, discs.inside, from: bottom, overview.page, on: &canvas)
    let panels = [panel] + enlarged
    let height = overview.drawFoot(
      panels, votes: votes, own: ([], ticks.legend(canvas.theme) + leftOut), from: end, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, story, overview.options, height: height, account: account(panels, given: lines), panels: panels)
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
    counting hidden: (routine: [Arrow], victories: [Arrow], votes: Set<Int>), in overview: Overview, isEnlarged: Bool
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
    let lines =
      overview.options.width < 660 || parts.count > 2 || parts.isEmpty ? parts : [parts.joined(separator: ", ")]
    let opening = opening(of: overview, isEnlarged: isEnlarged)
    return lines.map { Page.LegendEntry(words: "\(opening): \($0)", swatchWidth: -7) { _, _ in } }
  }

  private static func opening(of overview: Overview, isEnlarged: Bool) -> String {
    !isEnlarged ? "not drawn" : overview.options.width < 400 ? "not above" : "not in the overview"
  }
}
