import Dialects
import Facts
import Telling
import Timelines

extension DrawnRun {
  /// The overwritten entry that the headline of a gist is about.
  var overwritingOfHeadline: Overwriting? { showsGist ? facts.overwritings.first { $0.at == caption.focus } : nil }

  /// An exchange without the empty heartbeats, and the replies to them, that are lost by chance and missed by nobody, or wait for a
  /// paused leader; nil where nothing else is in it.
  func withoutHarmlessLosses(_ exchange: Gist.Exchange) -> Gist.Exchange? {
    let rounds = exchange.arrows.filter { $0.messageClass == .append }
    guard !rounds.isEmpty, rounds.allSatisfy(\.detail.isEmpty) else { return exchange }
    let impatient = facts.elections.flatMap(\.candidacies).filter { $0.missed > 0 && $0.start > exchange.from }
    let harmless = exchange.arrows.filter { arrow in
      (arrow.messageClass == .ok
        ? arrow.isLostByChance || isKeptWaiting(arrow)
        : arrow.isLostByChance && !impatient.contains { $0.node == arrow.target })
        && (!arrow.isLost || !caption.callouts.contains { $0.at == arrow.end })
    }
    let kept = exchange.arrows.filter { arrow in
      !harmless.contains(arrow)
        && (isGreeting(arrow) || endsCandidacy(arrow) || endsLead(arrow)
          || !harmless.contains { $0.departure == arrow.arrival })
    }
    return kept.map(close).max().map { Gist.Exchange(arrows: kept, from: exchange.from, to: min($0, exchange.to)) }
  }

  /// The first round of a leader without the answers that bring nothing about: only a story has room for those.
  fileprivate func withoutWelcome(_ exchange: Gist.Exchange) -> Gist.Exchange {
    guard isGistOfThree, isVictory(exchange.arrows[0].departure) else { return exchange }
    let kept = exchange.arrows.filter { arrow in
      arrow.messageClass != .ok || arrow.isLost || bringsAbout(arrow)
        || facts.milestones.contains { $0.node == arrow.target && $0.at == arrow.end }
    }
    return Gist.Exchange(arrows: kept, from: exchange.from, to: min(kept.map(close).max() ?? .never, exchange.to))
  }

  /// Among a few incidents, the instants at which a node begins to look for a leader while no key message is on its way.
  fileprivate func searches(outside gist: Gist) -> Set<Instant> {
    guard showsIncidents else { return [] }
    let starts = localEvents.map(\.event).filter { $0.kind == .state && $0.role == .preCandidate }.map(\.time)
    return Set(starts.filter { start in !gist.exchanges.contains { $0.from <= start && start <= $0.to } })
  }

  /// Whether the picture cannot be understood without it: it tells of the write that a stale read misses, of the turn to the value that ends a duel, or of a ``loneRival``.
  func isPremise(_ callout: Callout) -> Bool {
    if isDuel { return callout.tellsAdoption }
    if tellsOfLoneRival(callout) { return true }
    guard let stale = facts.staleReads.first(where: { $0.read.completed == caption.focus }) else { return false }
    return callout.at == stale.write.completed
  }

  /// Where a higher ballot outbids lower ones, the only candidacy that fails after the one fault of a run of more than five nodes.
  var loneRival: Election.Candidacy? {
    guard dialect.capabilities.settlesSingly, !dialect.capabilities.has(.decree), timeline.nodes.count > 5,
      facts.faults.count == 1, let fault = firstFault
    else { return nil }
    let failed = facts.elections.filter { $0.start > fault && $0.outcome == .failed }.flatMap(\.candidacies)
    return failed.count == 1 ? failed[0] : nil
  }

  func tellsOfLoneRival(_ callout: Callout) -> Bool {
    loneRival.map { $0.node == callout.node && $0.end == callout.at } ?? false
  }

  /// When the write was asked for that the stale read of the headline misses, or that its refused read would have missed.
  fileprivate var missedWriteOfHeadline: Instant? {
    guard let focus = caption.focus else { return nil }
    if let stale = facts.staleReads.first(where: { $0.read.completed == focus }) { return stale.write.invoked }
    guard let read = facts.requests.first(where: { $0.answered?.at == focus && !$0.succeeded && facts.isRead($0) })
    else { return nil }
    return facts.requests.last {
      $0.succeeded && !facts.isRead($0) && $0.answered?.at ?? .never < read.at
        && $0.answered?.node != read.answered?.node
    }?.at
  }
}

extension ZoomWindow {
  /// Messages that advance by this many pixels are read in the overview.
  private static let slanted = 48.0
  /// In latencies: the most that is to scale in a passage, and the silence from which on it is torn.
  private static let mostLatencies = 8.0
  private static let tearingLatencies = 1.6
  /// The first tear costs less than any remark weighs; a second one about as much as that on a victory, and thrice that where one takeover is enough.
  private static let costsOfTears = [0, 8, 70, 130]
  /// More messages than these crowd a passage.
  private static let crowd = 22

  /// Whether the messages of an overview stand too upright to be followed.
  static func isSteep(_ overview: Overview) -> Bool {
    overview.slant < slanted
  }

  /// The exchanges in a row of which the weightiest remarks tell, with the faults between them, where they are few enough to be followed;
  /// nil when no remark tells of any. It neither begins nor ends with a fault far from all messages: that the overview shows as well.
  /// It may end with the request that the headline is about.
  static func passage(of gist: Gist, in plain: Overview) -> Passage? {
    let story = plain.story
    let overwriting = story.overwritingOfHeadline
    let muddled = overwriting.map { muddle(before: $0, gist, in: story) } ?? []
    let steps = steps(of: gist, in: story).filter { !$0.arrows.contains(where: muddled.contains) }
    let latency = Double(max(story.typicalLatency.microseconds, 1))
    let searches = story.searches(outside: gist)
    // The remark on a heal within a tear stays in the overview, and is no reason to go on.
    let hiddenHeals = story.facts.cuts.map(\.stretch.to).filter { heal in !steps.contains { $0.from == heal } }
    let overview = plain.with(plain.callouts.filter { !hiddenHeals.contains($0.at) })
    var best: (score: Int, passage: Passage)?
    let earliest = overwriting.flatMap { start(of: $0, steps, in: story) } ?? story.missedWriteOfHeadline ?? story.from
    let opening = earliest == story.from ? nil : steps.first { $0.from >= earliest && !$0.arrows.isEmpty }?.from
    // A victory is not shown without the votes for it, unless the round after it is what the headline is about.
    let victories = Set(story.facts.leaderships.filter { !$0.stretch.isEarlier }.map(\.stretch.from))
    let elections = steps.compactMap { step in
      step.arrows.first { $0.messageClass == .yes && victories.contains($0.end) }.map { (from: step.from, to: $0.end) }
    }
    for first in steps.indices where !isSecondToAsk(first, in: steps) && steps[first].from >= earliest {
      let holdsFocus = steps[first].arrows.contains { $0.end == story.caption.focus }
      let isAmidVotes = elections.contains { $0.from < steps[first].from && steps[first].from < $0.to }
      if victories.contains(steps[first].from) || isAmidVotes, !holdsFocus { continue }
      var passage = Passage(window: ZoomWindow(from: steps[first].from, to: steps[first].from), arrows: [])
      var (toScale, tears, idle, hasMessagesSinceTear) = (0.0, 0, 0, false)
      for (index, step) in zip(first..., steps[first...]) {
        let isTorn = Double((step.from - passage.window.to).microseconds) / latency > tearingLatencies
        let isAnswered = step.arrows.contains { $0.messageClass == .ok }
        // One round with its answers stands for all.
        if isTorn && passage.arrows.isEmpty || isAnswered && passage.arrows.contains(where: { $0.messageClass == .ok })
        {
          break
        }
        // Between two tears, a search that only begins, or requests that all die at a cut, would be a part with nothing in it.
        let isFutile = searches.contains(passage.window.to) || passage.arrows.last?.isDoomed == true
        if isTorn, tears > 0, !hasMessagesSinceTear, isFutile { break }
        let added = max(step.to, passage.window.to) - (isTorn ? step.from : passage.window.to)
        toScale += Double(added.microseconds) / latency
        tears += isTorn ? 1 : 0
        let isFocus = step.arrows.isEmpty && step.from == story.caption.focus
        hasMessagesSinceTear = isFocus || !step.arrows.allSatisfy(\.isDoomed) || hasMessagesSinceTear && !isTorn
        passage.window.to = max(passage.window.to, step.to)
        passage.arrows += step.arrows
        guard toScale <= mostLatencies, tears < costsOfTears.count, passage.arrows.count <= 3 * story.nodes.count + 7
        else { break }
        // Messages are welcome where a remark tells of their exchange.
        // One at the start of a round with its answers tells of the victory before it; a crowded passage can spare any round.
        let isCrowded = passage.arrows.count > crowd
        let isRound = isAnswered || isCrowded && step.arrows.contains { $0.messageClass == .append }
        let own = ZoomWindow(from: step.from + .microseconds(isRound ? 1 : 0), to: step.to)
        if weight(of: own, in: overview) == 0, step.from != opening { idle += step.arrows.count + 1 }
        let weight = weight(of: passage.window, in: overview)
        let excess = max(passage.arrows.count - crowd, 0)
        // What cannot arrive is mostly spared later.
        let shown = passage.arrows.count { !$0.isDoomed }
        let score =
          weight + shown - 4 * idle - 12 * excess - costsOfTears[tears] * (story.isAboutTakeover && tears > 1 ? 3 : 1)
        if weight > 0, hasMessagesSinceTear, !winsSecond(index + 1, in: steps, victories),
          shown >= leastLines(in: story, overwrites: overwriting != nil),
          score > best?.score ?? 0
        {
          best = (score, passage)
        }
      }
    }
    guard var passage = best?.passage else { return passageWithoutFallen(of: gist, in: story) }
    // The answer shows that the new entry is taken, and keeps that instant off the edge.
    if let lost = overwriting, passage.window.contains(lost.at),
      let answer = story.arrows.first(where: { $0.source == lost.node && $0.start == lost.at && $0.end <= story.to }),
      !passage.arrows.contains(answer)
    {
      passage.arrows.append(answer)
      passage.window.to = max(passage.window.to, answer.end)
    }
    // What ends a lead in it, or in the air after it, may have been set off just before it or by nothing in it.
    let seen = passage.window.from...(passage.window.to + story.typicalLatency)
    let deposing = steps.filter { step in
      step.arrows.count <= 2 && !step.arrows.contains(where: passage.arrows.contains)
        && step.arrows.contains { story.endsLead($0) && seen.contains($0.end) }
    }
    passage.arrows += deposing.flatMap(\.arrows)
    passage.window.from = deposing.map(\.from).reduce(passage.window.from, min)
    passage.window.to = deposing.map(\.to).reduce(passage.window.to, max)
    let missing = evidence(for: passage, gist, in: story).filter { !passage.arrows.contains($0) }
    passage.window.from = max(missing.map(\.start).reduce(passage.window.from, min), story.from)
    passage.arrows = (passage.arrows + missing).inOrderOfSending
    // A copy changes nothing.
    passage.arrows.removeAll(where: \.isDuplicate)
    passage.spared = muddled
    if story.hasFlappingLinks { passage = passage.untilFirstTakeover(in: story) }
    return passage.withoutLosers(in: story).withoutUnanswered(in: story)
  }

  /// Fewer that arrive are not worth an enlargement. The line that overwrites an entry gets its answer besides.
  private static func leastLines(in story: DrawnRun, overwrites: Bool) -> Int {
    story.keepsEnds ? 2 : (story.isGistOfThree ? 2 : 4) - (overwrites ? 1 : 0)
  }

  /// What a passage cannot do without, though it may be of other exchanges: the message that overwrites the entry of the headline,
  /// all votes that are counted with one that elects, and the round of a commit that has a remark in it.
  private static func evidence(for passage: Passage, _ gist: Gist, in story: DrawnRun) -> [Arrow] {
    let deciding = passage.arrows.filter { $0.messageClass == .yes && story.bringsAbout($0) }
    let lost = story.overwritingOfHeadline
    let told = story.caption.callouts.filter { !$0.isRoutine && passage.window.contains($0.at) }.map(\.at)
    let rounds = gist.exchanges.filter { round in
      round.from > passage.window.from - story.typicalLatency * 3
        && round.arrows.contains {
          $0.messageClass == .ok && told.contains($0.end) && story.bringsAbout($0) && !passage.arrows.contains($0)
        }
    }
    return rounds.flatMap(\.arrows)
      + gist.arrows.filter { arrow in
        guard arrow.fate == .received, passage.window.contains(arrow.end) else { return false }
        return arrow.target == lost?.node && arrow.end == lost?.at
          || deciding.contains {
            ($0.target, $0.type, $0.term) == (arrow.target, arrow.type, arrow.term) && arrow.messageClass == .yes
              && arrow.end <= $0.end
          }
      }
  }

  /// The round that does without a node that has crashed, or else that which finds it back; nil where the gist has none.
  private static func passageWithoutFallen(of gist: Gist, in story: DrawnRun) -> Passage? {
    guard let first = story.roundWithoutFallen.first ?? story.reunionWithFallen.first,
      let round = gist.exchanges.first(where: { $0.arrows.contains(first) })
    else { return nil }
    return Passage(window: ZoomWindow(from: round.from, to: round.to), arrows: round.arrows)
  }

  /// The refusals that are on their way to a node together with the entry that overwrites its own: they would lie on that line.
  private static func muddle(before lost: Overwriting, _ gist: Gist, in story: DrawnRun) -> [Arrow] {
    guard let bringer = gist.arrows.first(where: { $0.target == lost.node && $0.end == lost.at }) else { return [] }
    let air = Elapsed(microseconds: story.typicalLatency.microseconds / 2)
    return gist.arrows.filter { refusal in
      let clear = refusal.source == bringer.source ? lost.at - air : min(lost.at - air, bringer.start + air)
      return refusal.messageClass == .no && refusal.target == lost.node && clear < refusal.end && refusal.end <= lost.at
    }
  }

  /// Where the tale of an overwritten entry begins: at the heal, if several messages follow that, or else when its successor is asked for.
  private static func start(of lost: Overwriting, _ steps: [Gist.Exchange], in story: DrawnRun) -> Instant? {
    let heal = story.facts.cuts.map(\.stretch.to).filter { $0 <= lost.at }.max() ?? lost.at
    if steps.flatMap(\.arrows).count(where: { heal <= $0.start && $0.end <= lost.at }) > 2 { return heal }
    return story.facts.requests.last { $0.text == lost.new && $0.at <= lost.at }?.at
  }

  /// Whether there is such a step, and it wins against the one before: a passage that ended with that would have the votes of the loser alone.
  private static func winsSecond(_ index: Int, in steps: [Gist.Exchange], _ victories: Set<Instant>) -> Bool {
    index < steps.count && isSecondToAsk(index, in: steps)
      && steps[index].arrows.contains { $0.messageClass == .yes && victories.contains($0.end) }
  }

  /// Whether a step is a request for votes while that of a rival is under way: a passage has both or neither.
  private static func isSecondToAsk(_ index: Int, in steps: [Gist.Exchange]) -> Bool {
    func asks(_ step: Gist.Exchange) -> Bool { step.arrows.first?.messageClass == .ask }
    return index > 0 && asks(steps[index]) && asks(steps[index - 1]) && steps[index - 1].to > steps[index].from
  }

  /// The exchanges, and between them the instants at which nodes go down, come back, are asked or begin to look for a leader, at which cuts begin and end, and of notes; by start.
  /// Among a few incidents, without a heal that is far from all others.
  private static func steps(of gist: Gist, in story: DrawnRun) -> [Gist.Exchange] {
    let stretches = story.facts.faults
    let instants =
      stretches.flatMap { [$0.from, $0.to] } + story.facts.requests.flatMap(\.attempts).map(\.at)
      + story.facts.notes.map(\.at)
    let others = story.searches(outside: gist).union(instants).filter { story.from < $0 && $0 < story.to }.map {
      Gist.Exchange(arrows: [], from: $0, to: $0)
    }
    // What has waited for a paused node since before a window has no line in it.
    let seen = gist.exchanges.filter { $0.arrows.contains { $0.landing >= story.from } }
    let exchanges =
      story.caption.isAboutIncidents ? seen.compactMap(story.withoutHarmlessLosses).map(story.withoutWelcome) : seen
    let all = (others + exchanges).enumerated()
      .sorted { ($0.element.from, $0.offset) < ($1.element.from, $1.offset) }.map(\.element)
    // Such a one lies within a tear, and needs no second one.
    let reach = Elapsed(microseconds: Int64(Double(story.typicalLatency.microseconds) * tearingLatencies))
    return all.filter { step in
      !step.arrows.isEmpty || !story.showsIncidents || !story.facts.cuts.contains { $0.stretch.to == step.from }
        || all.count { $0.from < step.from + reach && step.from - reach < $0.to } > 1
    }
  }

  /// Of the remarks in it: minor ones are not worth a tear, and what the headline is about outweighs any three others.
  private static func weight(of window: ZoomWindow, in overview: Overview) -> Int {
    let story = overview.story
    // What is over before anything goes wrong has no part in a takeover.
    let start = story.isAboutTakeover ? story.firstFault ?? .zero : .zero
    let told = overview.callouts.filter {
      window.contains($0.at) && $0.at >= start && !$0.isRoutine && !$0.isAuthors && !story.isBesidePoint($0)
    }
    let isHeaded =
      story.caption.focus.map(window.contains) ?? told.contains { $0.backsHeadline && !story.isFault(at: $0.at) }
    // Of takeovers that weigh about the same, that which ends the longest standstill.
    let standstills = story.showsIncidents && !told.isEmpty ? story.facts.unwritable.filter { !$0.isStartUp } : []
    let endsLongest =
      standstills.count > 1 && standstills.max { $0.length < $1.length }.map { window.contains($0.to) } == true
    return told.reduce(0) { $0 + max(2 * $1.weight - 90, 10) } + (isHeaded ? 300 : 0) + (endsLongest ? 20 : 0)
  }
}
