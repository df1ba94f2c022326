import Dialects
import Facts
import Telling
import Timelines

/// What the strip of a ``Gist`` shows where. Above an enlargement the overview has only what is lost, or goes to one node and has a
/// remark; what else a leader sends is ticks.
struct GistStrip {
  /// With its lanes in their order, and the remarks that are left.
  let overview: Overview
  let bystanders: Bystanders?
  /// None, one, or two side by side.
  let zooms: [ZoomPanel]
  /// The messages that the overview draws as lines.
  let lines: [Arrow]
  let ticks: RoundTicks
  /// Which changes have pills in the overview.
  let terms: Panel.Style.Terms

  init(_ plain: Overview) {
    let gist = Gist(of: plain.story)
    // Folds may hide any number of key messages, and thinning takes their square.
    let unfolded = plain.time.withoutFolded(gist.arrows)
    let fewer = Passage(window: ZoomWindow(from: plain.story.from, to: plain.story.to), arrows: unfolded)
      .withoutUnanswered(in: plain.story).arrows
    let isSteep = ZoomWindow.isSteep(plain)
    let enlarged = isSteep && plain.options.enlargements ? EnlargedGist(gist, in: plain) : nil
    // Upright and not enlarged, a leader's routine and what is lost of it would seem to be what a window is about.
    let sparesRoutine = isSteep && enlarged == nil && plain.story.keepsEnds && plain.story.showsIncidents
    let reunion = sparesRoutine ? plain.story.reunionWithFallen : []
    func isSpared(_ arrow: Arrow) -> Bool {
      sparesRoutine && arrow.isRoutine && plain.story.isSampleOfRounds(arrow) && !plain.story.endsLead(arrow)
        && !plain.story.endsCandidacy(arrow) && !reunion.contains(arrow)
    }
    // Upright among incidents, neither empty rounds nor what a wall stops say how lanes are best arranged.
    let isOfRoles = isSteep && plain.story.showsIncidents
    func guides(_ arrow: Arrow) -> Bool {
      !isSpared(arrow) && !(sparesRoutine && arrow.isLost)
        && !(isOfRoles && (arrow.isRoutine && arrow.detail.isEmpty || arrow.fate == .lost(.partition)))
    }
    let all = enlarged?.overview ?? plain.untangled(for: fewer.filter(guides))
    let hasOnlyRounds = enlarged == nil && isOfRoles && !fewer.contains(where: guides)
    let few = hasOnlyRounds ? all.withFewFollowers : nil
    (overview, bystanders, zooms) = (few?.0 ?? all, few?.1 ?? enlarged?.bystanders, enlarged?.zooms ?? [])
    let lanes = overview.frame(gap: 0, bystanders: bystanders).order
    let between = overview.arrows.filter { lanes.contains($0.source) && lanes.contains($0.target) }
    let wanted = Self.lines(of: gist, among: between, on: lanes, overview, above: zooms).filter { !isSpared($0) }
    var losses = zooms.isEmpty && !sparesRoutine ? [] : Self.commonLosses(among: wanted, in: overview)
    // Where losses are ticks, those that are enlarged have theirs too.
    let enlargedArrows = losses.isEmpty ? [] : zooms.flatMap(\.arrows)
    losses += between.filter { [story = overview.story] in
      $0.isLostByChance && story.contains($0.end) && enlargedArrows.contains($0) && !story.piercesWall($0, among: lanes)
    }
    let others = wanted.filter { !losses.contains($0) }
    let hidden = Set(others.filter(overview.isAmongFirstPills).map(\.departure))
    // Upright, the rounds for steady clients would be a curtain before all that happens: they are ticks.
    let isCurtain = plain.story.facts.hasSteadyClients && plain.slant < Self.leastSlantOfPair
    let key =
      zooms.isEmpty
      ? others.filter { isSteep ? !($0.isRoutine && (isCurtain || hidden.contains($0.departure))) : fewer.contains($0) }
      : Self.withoutBlots(others, in: overview)
    // Where no wall stands, a node that misses its leader has crosses in place of its ticks.
    losses += (zooms.isEmpty ? [] : between).filter { [overview] in
      $0.messageClass == .append && plain.story.contains($0.end)
        && overview.story.isStoppedWithoutWall($0, among: lanes)
    }
    if !zooms.isEmpty { losses += Self.unheardReplies(among: between, on: lanes, overview) }
    // What is lost by chance on its way around a wall is a tick: at the wall it would seem to die of the cut.
    losses += between.filter { [story = overview.story] in
      $0.isLostByChance && story.contains($0.end) && story.piercesWall($0, among: lanes)
    }
    let drawn = Set(key.map(\.message))
    // Under leaders that come and go, ticks would be a fringe on every lane.
    let isTicked =
      zooms.isEmpty
      ? isSteep || !plain.story.dialect.capabilities.has(.decree)
      : !plain.story.hasFlappingLinks && !plain.story.isDuel && overview.tries == nil && !plain.story.showsOutcomes
    let rest = overview.arrows.filter { isTicked && !drawn.contains($0.message) && lanes.contains($0.target) }
    terms = Self.terms(of: plain.story, lanes: lanes.count, isEnlarged: !zooms.isEmpty)
    let heard = RoundTicks(among: rest, in: overview, terms: terms)
    let rounds = zooms.isEmpty && !hasOnlyRounds || !losses.isEmpty ? nil : heard.lines(on: lanes, of: overview)
    // In a row of crosses, and beside the other lines of its round, one that dies at the very end of a wall would be missed.
    let crossed = Set(key.filter { $0.fate == .lost(.partition) && $0.messageClass == .append }.map(\.source))
    let stopped =
      rounds == nil ? [] : StoppedLines(among: between, on: lanes, of: overview.story).firstOfEach(on: overview.time)
    let atEnds = between.filter { [overview] in
      stopped.contains($0.message) && $0.messageClass == .append && !drawn.contains($0.message)
        && crossed.contains($0.source) && overview.meetsEndOfWall($0) && !overview.runsAmongClients($0, on: lanes)
    }.filter { [time = overview.time] cross in
      // There it would lie on the line that gets through.
      !key.contains { !$0.isLost && abs(time.position($0.start) - time.position(cross.start)) < 8 }
    }
    lines = (key + (rounds ?? []) + atEnds).inOrderOfSending
    ticks = rounds == nil ? heard.adding(losses) : RoundTicks()
  }

  /// Under one leader, or where one takes over from another, a pill on each lane says who has heard of it; many columns of them say nothing.
  private static func terms(of story: DrawnRun, lanes: Int, isEnlarged: Bool) -> Panel.Style.Terms {
    guard isEnlarged else { return lanes > 6 && !story.facts.elections.isEmpty ? .ofCandidates : .all }
    if story.hasFlappingLinks { return .none }
    if story.isDuel { return .own }
    let isTakeover = story.facts.leaderships.count > 1 && story.facts.elections.count { story.contains($0.start) } == 1
    let isSteady = story.facts.leaderships.count == 1 && !story.facts.elections.contains { story.contains($0.start) }
    // Between a few incidents there is room for more, and lanes that have some but not others would be a riddle.
    let areFew =
      (story.showsIncidents || story.keepsEnds)
      && story.nodes.count { Lane($0, in: story).terms.count <= mostPills } * 2 > story.nodes.count
    return isTakeover || isSteady || areFew || story.isGistOfThree ? .all : .ofCandidates
  }

  /// The messages that the overview of a gist draws as lines.
  private static func lines(
    of gist: Gist, among arrows: [Arrow], on lanes: [NodeID], _ overview: Overview, above zooms: [ZoomPanel]
  ) -> [Arrow] {
    let kept = Set(gist.arrows.map(\.message))
    let stopped = StoppedLines(among: arrows, on: lanes, of: overview.story).firstOfEach(
      on: overview.time,
      passing: zooms.isEmpty ? kept : roundsInVain(among: arrows, on: lanes, overview.story))
    guard !zooms.isEmpty else {
      return arrows.filter { ($0.fate == .lost(.partition) ? stopped : kept).contains($0.message) }
    }
    let remarked = gist.exchanges.filter { exchange in
      exchange.arrows.count <= 2
        && overview.callouts.contains { $0.at == exchange.to && $0.node == exchange.arrows.last?.target }
    }
    // A question that stands upright would lie on its answer.
    let lasts = remarked.flatMap { $0.arrows.suffix(overview.slant < leastSlantOfPair ? 1 : 2) }
    let told = Set(lasts.filter { ![.yes, .ok, .ask].contains($0.messageClass) }.map(\.message))
    let parts = zooms.flatMap { $0.parts(under: overview.time) }
    let period = Double(overview.story.heartbeatPeriod?.microseconds ?? 0) * overview.time.scale
    let isComb = zooms[0].abdication == nil ? period > 0 && period < narrowestComb / 2 : period < narrowestComb
    // A leader whose crosses broke off would seem to fall silent. Where it can commit, they say little: all or none.
    let spared = arrows.filter { arrow in
      arrow.messageClass == .append && stopped.contains(arrow.message) && overview.story.isOfLeaderInPower(arrow)
    }
    let interrupted = Set(spared.filter { overview.runsAmongClients($0, on: lanes) }.map(\.term))
    return arrows.filter { arrow in
      let isEnlarged = parts.contains { $0.from <= arrow.start && arrow.start <= $0.to }
      if arrow.fate == .lost(.partition) {
        if overview.story.isStoppedWithoutWall(arrow, among: lanes) { return false }
        if interrupted.contains(arrow.term), spared.contains(arrow) { return false }
        if overview.story.hasFlappingLinks && arrow.messageClass == .ask || isComb && arrow.messageClass == .append {
          return false
        }
        return stopped.contains(arrow.message) && !overview.isCrowdedOut(arrow, on: lanes)
          && !(isEnlarged && arrow.messageClass == .ask && overview.story.severance == nil)
      }
      if overview.story.piercesWall(arrow, among: lanes) { return false }
      // What ends a lead is seen in both plots: above, the ribbon would end for no reason.
      let endsLead =
        [.append, .no].contains(arrow.messageClass) && overview.story.endsLead(arrow)
        && !overview.story.findsPaused(arrow)
      let isNeeded =
        zooms.contains { $0.arrows.contains(arrow) }
        ? isEnlarged && endsLead : !isEnlarged && told.contains(arrow.message) || overview.tellsDeposition(by: arrow)
      return (isNeeded || endsLead && overview.story.isGistOfThree) && !overview.story.hasFlappingLinks
        || arrow.isLostByChance && !overview.story.isLostOnWayToFallen(arrow)
          && !zooms.contains { $0.arrows.contains(arrow) }
    }
  }

  /// Of the replies that a cut without a wall keeps from a leader that can commit no more, as many as stand apart: they are why.
  private static func unheardReplies(among arrows: [Arrow], on lanes: [NodeID], _ overview: Overview) -> [Arrow] {
    let story = overview.story
    let stopped = arrows.filter { reply in
      reply.messageClass == .ok && story.contains(reply.end) && story.isStoppedWithoutWall(reply, among: lanes)
        && story.facts.leaderships.contains { $0.node == reply.target && $0.stretch.holds(at: reply.end) }
        && !story.facts.writable.contains { $0.node == reply.target && $0.stretch.holds(at: reply.end) }
    }
    var last: [NodeID: Double] = [:]
    return stopped.sorted { ($0.landing, $0.message) < ($1.landing, $1.message) }.filter { reply in
      let place = overview.time.position(reply.landing)
      guard place - (last[reply.target] ?? -.infinity) >= narrowestComb / 2 else { return false }
      last[reply.target] = place
      return true
    }
  }

  /// The rounds of a leader without a majority or of one that outlasts the only cut, or the requests of a proposer, that have one lane between them and the wall: that they die
  /// there is why another stands, or nothing is decided.
  private static func roundsInVain(among arrows: [Arrow], on lanes: [NodeID], _ story: DrawnRun) -> Set<Int> {
    let decidesOneValue = story.dialect.capabilities.has(.decree)
    // Else the only wall would seem to stop nothing of a leader that goes on.
    let hasOneWall = story.cutOfLoneLeader != nil
    let futile = arrows.filter {
      story.isInVain($0) || decidesOneValue && $0.messageClass == .ask || hasOneWall && $0.messageClass == .append
    }
    return story.hasFlappingLinks ? [] : Set(futile.filter { abs(lanes.way(of: $0)) == 2 }.map(\.message))
  }

  /// Where more than a dozen are lost by chance, or more than five in a gist, those of which no remark tells. Beside incidents,
  /// a leader's rounds and the replies to them however few they are: as lines they would seem to be the cause.
  static func commonLosses(among lines: [Arrow], in overview: Overview) -> [Arrow] {
    let lost = lines.filter { $0.isLostByChance && overview.story.contains($0.end) }
    let most = overview.story.showsGist ? 5 : 12
    return lost.filter { arrow in
      (lost.count > most || overview.story.isAside(arrow))
        && !overview.callouts.contains { $0.at == arrow.end }
    }
  }

  /// A line of which a remark tells stays.
  private static func withoutBlots(_ lines: [Arrow], in overview: Overview) -> [Arrow] {
    let blots = overview.time.blots(of: lines)
    return lines.filter { line in
      !blots.contains { $0.contains(overview.time.position(line.start)) }
        || overview.callouts.contains { $0.at == line.end }
    }
  }

  /// The pixels by which a question and its answer have to advance to be two lines; with less they stand upright.
  private static let leastSlantOfPair = 8.0

  /// On the lane of a follower.
  private static let mostPills = 5

  /// In pixels: the crosses of rounds that are closer together are a fringe on the wall.
  private static let narrowestComb = 16.0
}

extension Overview {
  /// How far the arrow of a client and its words reach along a lane, in pixels.
  private static let roomOfClient = 48.0
  /// In pixels from the beginning of the plot.
  private static let roomOfFirstPills = 20.0

  /// Of a message that a wall stops: whether its line would run among the arrows of clients, or its cross merge with the end of the wall.
  func isCrowdedOut(_ arrow: Arrow, on lanes: [NodeID]) -> Bool {
    runsAmongClients(arrow, on: lanes) || meetsEndOfWall(arrow)
  }

  /// Whether it is routine without contents, and ends so soon after the beginning of the plot that the pills there would hide it.
  func isAmongFirstPills(_ arrow: Arrow) -> Bool {
    arrow.isRoutine && arrow.detail.isEmpty && arrow.landing >= story.from
      && time.position(arrow.landing) - time.start < Self.roomOfFirstPills
  }

  fileprivate func meetsEndOfWall(_ arrow: Arrow) -> Bool {
    let (from, to) = (time.position(arrow.start), time.position(arrow.end))
    return story.facts.cuts.flatMap { [$0.stretch.from, $0.stretch.to] }.contains {
      $0 < story.to && (from - 4...to + 2).contains(time.position($0))
    }
  }

  func runsAmongClients(_ arrow: Arrow, on lanes: [NodeID]) -> Bool {
    (lanes.way(of: arrow) < 0 ? story.nodeEvents[arrow.source] ?? [] : []).contains {
      ($0.kind == .request || $0.kind == .response) && story.contains($0.time)
        && abs(time.position($0.time) - time.position(arrow.start)) < Self.roomOfClient
    }
  }

  /// Whether a remark on a run about incidents says that a leader steps down as the message arrives.
  func tellsDeposition(by arrow: Arrow) -> Bool {
    story.showsIncidents && arrow.fate == .received && arrow.wait == .zero && story.contains(arrow.start)
      && story.endsLead(arrow) && callouts.contains { $0.at == arrow.end && $0.node == arrow.target }
  }
}
