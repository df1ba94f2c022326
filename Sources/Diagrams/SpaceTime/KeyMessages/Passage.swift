import Dialects
import Facts
import Telling
import Timelines

/// A few exchanges in a row that the enlargement of a gist shows. Each step spares something that would cross the votes or
/// acknowledgements which decide; ``ZoomWindow/passage(of:in:)`` chooses the exchanges.
struct Passage {
  var window: ZoomWindow
  /// By start.
  var arrows: [Arrow]
  /// The nodes that get no lane in it.
  var absent: Set<NodeID> = []
  /// The candidates whose votes it spares.
  private(set) var losers: Set<NodeID> = []
  /// Other messages of its time that it spares, although remarks may tell of them.
  var spared: [Arrow] = []
  /// That of its messages which dies at a cut for which no wall stands in it.
  private(set) var stray: Arrow?

  init(window: ZoomWindow, arrows: [Arrow]) { (self.window, self.arrows) = (window, arrows) }

  /// A passage that is shorter has messages so flat that they run along the lanes they pass.
  private static let leastLatencies: Int64 = 6

  /// Among more than five nodes without the votes of those who lose beside a winner, since their ribbons say so; a vote that is lost by
  /// chance stays, with its request. Where several ask, also without the requests that have no answer here.
  func withoutLosers(in story: DrawnRun) -> Passage {
    let askers = Set(arrows.filter { $0.messageClass == .ask }.map(\.source))
    guard askers.count > 1 else { return self }
    let victories = story.facts.leaderships.filter { window.contains($0.stretch.from) }
    func isAnswered(_ ask: Arrow, by answer: Arrow) -> Bool { answer.source == ask.target && answer.start == ask.end }
    func isOfLoser(_ arrow: Arrow) -> Bool {
      guard [.ask, .yes, .no].contains(arrow.messageClass), !arrow.isLost || arrow.isDoomed,
        !arrows.contains(where: { $0.isLost && isAnswered(arrow, by: $0) })
      else { return false }
      let candidate = arrow.isAnswer ? arrow.target : arrow.source
      return askers.contains(candidate) && !victories.contains { $0.node == candidate }
        && victories.contains { $0.stretch.from - arrow.start < story.typicalLatency * 5 }
    }
    var passage = self
    if story.nodes.count > 5 {
      passage.arrows.removeAll(where: isOfLoser)
      passage.losers = askers.subtracting(passage.arrows.filter { $0.messageClass == .ask }.map(\.source))
    }
    let kept = passage.arrows
    passage.arrows.removeAll { ask in
      ask.messageClass == .ask && !ask.isLost && !kept.contains { isAnswered(ask, by: $0) } && !story.endsLead(ask)
        && !(story.isGistOfThree && story.endsCandidacy(ask))
    }
    return passage
  }

  /// Without the messages of candidates that get no vote: as for those who lose beside a winner, one to the next lane is enough.
  func withoutLoners(in story: DrawnRun) -> Passage {
    let voted = arrows.filter { $0.messageClass == .yes || $0.isLost || story.endsLead($0) }
    let loners = Set(arrows.filter { $0.messageClass == .ask }.map(\.source))
      .subtracting(voted.map { $0.isAnswer ? $0.target : $0.source })
    var passage = self
    passage.arrows.removeAll { loners.contains($0.isAnswer ? $0.target : $0.source) }
    passage.losers.formUnion(loners)
    return passage
  }

  /// Among more than six nodes, of a broadcast that is answered only the lines that are: different nodes answer each round first.
  func withoutUnanswered(in story: DrawnRun) -> Passage {
    guard story.nodes.count > 6 else { return self }
    func isAnswered(_ arrow: Arrow) -> Bool {
      // One that refuses later has learnt its term from it.
      arrows.contains {
        $0.isAnswer && $0.source == arrow.target
          && ($0.start == arrow.end || $0.messageClass == .no && $0.start > arrow.end && arrow.messageClass == .ask)
      }
    }
    // Without the first, which has waited for a disk, the answer to its repetition would seem not to have.
    func isAnsweredWhenRepeated(_ first: Arrow) -> Bool {
      first.wait > .zero && first.messageClass == .append
        && arrows.contains {
          ($0.source, $0.target, $0.detail) == (first.source, first.target, first.detail) && $0.start > first.start
            && isAnswered($0)
        }
    }
    // A node that answers anything has a lane, and there a cell for the entry.
    func fillsCell(_ arrow: Arrow) -> Bool {
      arrow.messageClass == .append && !arrow.detail.isEmpty && !story.dialect.capabilities.has(.decree)
        && story.facts.diskFaults.isEmpty && arrows.contains { $0.isAnswer && $0.source == arrow.target }
    }
    var passage = self
    passage.arrows.removeAll { arrow in
      !arrow.isAnswer && arrow.fate == .received && !isAnswered(arrow) && !story.endsLead(arrow)
        && !isAnsweredWhenRepeated(arrow) && !fillsCell(arrow)
        && arrows.contains {
          $0.source == arrow.source && $0.start == arrow.start && $0.type == arrow.type && isAnswered($0)
        }
    }
    return passage
  }

  /// With the message on which its first decision is taken, and the answers that are counted with that: the decision would else come
  /// out of nothing. Not where they have long been on their way.
  func withCauseOfDecision(in story: DrawnRun) -> Passage {
    guard let decision = story.facts.decided.first(where: { window.contains($0.at) }),
      let cause = Causality(story.part(from: decision.at, to: decision.at)).cause(
        of: NodeStep(node: decision.node, at: decision.at))
    else { return self }
    let earliest = max(window.from - story.typicalLatency * 3, story.from)
    var senders: Set<NodeID> = []
    let counted = story.part(from: earliest, to: decision.at).arrows.filter {
      ($0.target, $0.type, $0.term, $0.fate) == (cause.target, cause.type, cause.term, .received)
        && (cause.isAnswer ? $0.end <= cause.end : $0 == cause) && earliest <= $0.start && !$0.isDuplicate
        && senders.insert($0.source).inserted
    }
    guard counted.contains(cause), !arrows.contains(cause) else { return self }
    var passage = self
    passage.arrows = (arrows + counted.filter { !arrows.contains($0) }).inOrderOfSending
    passage.window.from = counted.map(\.start).reduce(window.from, min)
    return passage
  }

  /// Its first election, with what deposes the old leader soon after.
  func untilFirstTakeover(in story: DrawnRun) -> Passage {
    guard let victory = story.facts.leaderships.map(\.stretch.from).first(where: window.contains) else { return self }
    let next = arrows.first { $0.messageClass == .ask && $0.start > victory }?.start ?? .never
    var passage = self
    passage.arrows.removeAll { $0.start >= min(next, victory + story.typicalLatency * 5) }
    passage.window.to = passage.arrows.map(\.end).max() ?? victory
    return passage
  }

  /// The same from the crash before it on, where that is all that is told beside it; nil where more is, or many nodes look for a leader meanwhile.
  func fromCrash(in overview: Overview) -> Passage? {
    let story = overview.story
    guard !story.keepsEnds, let crash = story.firstFault, story.facts.outages.count == 1, story.facts.cuts.isEmpty,
      crash < window.from, !story.mayRearrange || LeaderSearch(in: story, Causality(story)) == nil,
      story.facts.outages[0].stretch.isOpen, story.facts.requests.isEmpty,
      overview.callouts.allSatisfy({ $0.at == crash || window.contains($0.at) })
    else { return nil }
    var passage = self
    passage.window.from = max(crash - Elapsed(microseconds: story.typicalLatency.microseconds / 2), story.from)
    return passage
  }

  /// Where it shows a node that asks in vain behind a cut: with the message by which that follows again.
  func untilReturn(in story: DrawnRun) -> Passage {
    guard story.facts.leaderships.count == 1, let ask = arrows.first(where: { $0.messageClass == .ask }),
      let call = story.arrows.first(where: { $0.target == ask.source && $0.end > window.to && story.bringsBack($0) }),
      call.end <= story.to
    else { return self }
    var passage = self
    // One round stands for all.
    let next = arrows.first { $0.messageClass == .ask && $0.start > ask.start }?.start ?? .never
    let round = arrows.filter { $0.start < next }
    let others = Self.repeaters(of: round.filter { $0.messageClass == .no })
    passage.arrows = round.filter { !others.contains($0.source) && !others.contains($0.target) } + [call]
    passage.window.to = min(call.end + story.typicalLatency, story.to)
    return passage
  }

  /// On the lanes of those who send, stand, lead or have a remark in it, with the first message that a leader loses to a cut of some links as it
  /// sends another that is drawn. What a candidate loses would lie among its other requests.
  func aroundCut(in overview: Overview) -> Passage {
    let story = overview.story
    let leaders = story.facts.leaderships.filter { $0.stretch.from <= window.to && window.from <= $0.stretch.to }
    let told = overview.callouts.filter { window.contains($0.at) }.compactMap(\.node)
    let alone = arrows.filter { arrow in arrows.count { $0.start == arrow.start } == 1 && !arrow.isDoomed }
    var passage = withSenders(and: leaders.map(\.node) + candidates(in: story) + told + alone.map(\.target), in: story)
    passage.arrows.removeAll { $0.fate == .lost(.partition) }
    passage.stray = story.arrows.first { lost in
      lost.fate == .lost(.partition) && !passage.absent.contains(lost.target) && !story.isGreeting(lost)
        && (1...2).contains(passage.arrows.count { $0.source == lost.source && $0.start == lost.start })
        && lost.source == (leaders.count > 1 ? leaders[0].node : lost.source)
    }
    passage.arrows = (passage.arrows + [passage.stray].compactMap(\.self)).inOrderOfSending
    return passage
  }

  /// The exchange of which the headline tells, where an election comes before it: beside ``firstRound(of:in:)`` the overview says enough of that.
  func lastRound(of gist: Gist, in story: DrawnRun) -> Passage {
    guard let round = gist.exchanges.last(where: { $0.arrows.contains { $0.end == story.caption.focus } }),
      round.from > window.from, arrows.contains(where: { $0.start >= round.from })
    else { return self }
    var passage = self
    passage.arrows.removeAll { $0.start < round.from }
    passage.window.from = round.from
    return passage
  }

  /// Where it shows what the headline is about, and that is a command whose first leader has crashed with it: the round by which the
  /// command got into the logs, on the same lanes.
  func firstRound(of gist: Gist, in story: DrawnRun) -> Passage? {
    guard story.caption.focus.map(window.contains) ?? false, let outage = story.facts.outages.first,
      case let crash = outage.stretch.from, crash < window.from,
      let attempt = story.facts.requests.compactMap(\.attempts.first).last(where: { $0.at < crash }),
      attempt.node == outage.node || outage.ledTerm != nil, case let asked = attempt.at,
      story.contains(asked), crash - asked < story.typicalLatency * 3,
      let round = gist.exchanges.first(where: { $0.from == asked }), round.to < window.from
    else { return nil }
    let arrows = round.arrows.filter { !$0.isAnswer }
    let end = arrows.map(\.end).reduce(crash, max)
    return Passage(window: ZoomWindow(from: asked, to: end), arrows: arrows).without(absent)
  }

  /// The same from its ``firstRound(of:in:)`` on, with the election between them, where a vote of that reports the command.
  func fromFirstRound(of gist: Gist, in story: DrawnRun) -> Passage? {
    guard let first = firstRound(of: gist, in: story),
      let victory = story.facts.leaderships.last(where: { $0.stretch.from <= window.to })?.stretch.from,
      let election = gist.exchanges.first(where: { $0.arrows.contains { $0.messageClass == .yes && $0.end == victory } }
      ),
      election.arrows.contains(where: { $0.messageClass == .yes && !$0.detail.isEmpty })
    else { return nil }
    var passage = self
    passage.arrows = (election.arrows.filter { !arrows.contains($0) } + arrows).sorted { $0.start < $1.start }
    passage = passage.withoutUnanswered(in: story)
    // It matters whom the first round reaches of those who answer later.
    let reached = first.arrows.filter { arrow in (election.arrows + arrows).contains { $0.source == arrow.target } }
    (passage.window.from, passage.arrows) = (first.window.from, reached + passage.arrows)
    return passage
  }

  /// Whether a remark tells of a candidate or a message that it spares, so that a reader would look for them in vain.
  /// An author's note, a fault, a loss and a lone rival are told in any case.
  func spares(_ callout: Callout, in story: DrawnRun) -> Bool {
    guard window.contains(callout.at), let node = callout.node, !callout.tellsLoss, !story.tellsOfLoneRival(callout),
      !story.isFault(at: callout.at),
      !story.facts.notes.contains(where: { $0.at == callout.at })
    else { return false }
    func isTold(_ arrow: Arrow) -> Bool { arrow.target == node && arrow.end == callout.at }
    // That several stand in one term, their ribbons show.
    let isContest = story.facts.elections.contains { election in
      election.candidacies.count > 1 && election.candidacies.contains { $0.start == callout.at }
    }
    return losers.contains(node) && !isContest || spared.contains(where: isTold) && !arrows.contains(where: isTold)
  }

  /// The nodes that only hear broadcasts in it, and neither lead nor have a sign or a remark in `part` of the run: what is left is the majority that decides.
  /// Up to five nodes there are none, unless nothing is broadcast.
  ///
  /// - Parameter needed: nodes that are none of them in any case.
  func listeners(in overview: Overview, during part: DrawnRun, but needed: Set<NodeID> = []) -> Set<NodeID> {
    let fans = Dictionary(grouping: arrows) { [Int64($0.source.index), $0.start.microseconds] }.values
    let addressed = fans.flatMap { fan in fan.filter { fan.count <= 2 || $0.isLostByChance } }
    let active =
      arrows.map(\.source) + addressed.map(\.target) + candidates(in: part) + overview.callouts.compactMap(\.node)
      + overview.nodes(namedIn: overview.callouts.filter(\.tellsTally))
    let lanes = part.lanes(among: overview.order, with: needed.union(active), hasClients: overview.tries == nil)
    // A broadcast that nobody answers needs those who hear it.
    let isHeard = lanes.count > 3 && fans.allSatisfy { $0.contains { lanes.contains($0.target) } }
    guard overview.options.nodes.isEmpty, fans.allSatisfy({ $0.count <= 2 }) || overview.order.count > 5 && isHeard
    else { return [] }
    return Set(overview.order).subtracting(lanes)
  }

  /// The nodes that begin to stand in it.
  func candidates(in story: DrawnRun) -> [NodeID] {
    story.facts.elections.flatMap(\.candidacies).filter { window.contains($0.start) }.map(\.node)
  }

  /// The same on all lanes but those of `nodes`.
  func without(_ nodes: Set<NodeID>) -> Passage {
    var passage = self
    (passage.arrows, passage.absent) = (arrows.filter { !nodes.contains($0.target) }, nodes)
    return passage
  }

  /// The same on the lanes of those who send, miss a message by chance, or are among `others`.
  func withSenders(and others: [NodeID], in story: DrawnRun) -> Passage {
    let missing = arrows.filter { $0.isLostByChance }.map(\.target)
    return without(Set(story.nodes).subtracting(arrows.map(\.source) + missing + others))
  }

  /// The messages that have to be followed, and for which lanes are arranged.
  func essentials(in story: DrawnRun) -> [Arrow] {
    arrows.filter {
      !$0.isDoomed && !isGreeting($0, story)
        || story.isGistOfThree && $0.fate == .lost(.down) && $0.messageClass == .ask
    }
  }

  /// The same on lanes in this order: what a wall stops, and the round by which a leader makes itself known, stay where they pass no lane,
  /// or that round may go to all, and meet no late vote. It ends with the last message or remark that is left.
  func laid(on lanes: [NodeID], in overview: Overview) -> Passage {
    let story = overview.story
    let (essentials, withoutFallen) = (essentials(in: story), story.roundWithoutFallen)
    let walled = StoppedLines(among: arrows, on: lanes, of: story).firstOfBallots
    var passage = self
    passage.arrows.removeAll { arrow in
      if arrow == stray {
        // On the line of one that arrives, its cross would seem to be that one's; before another lane, to be meant for that.
        return abs(lanes.way(of: arrow)) > 1
          || essentials.contains {
            $0.source == arrow.source && $0.start == arrow.start && lanes.way(of: $0) * lanes.way(of: arrow) > 0
          }
      }
      if story.isGistOfThree, arrow.fate == .lost(.down), !arrow.isAnswer { return abs(lanes.way(of: arrow)) > 1 }
      let isTold = arrow.isDoomed && overview.callouts.contains { $0.tellsLoss && $0.at == arrow.end }
      // That none of the votes of a transaction is heard is why it blocks.
      if story.hasOnlyVotes, arrow.fate == .lost(.down), arrow.messageClass == .yes { return false }
      guard !essentials.contains(arrow), !isTold, !story.leavesOutParticipant(arrow),
        !(withoutFallen + walled).contains(arrow)
      else { return false }
      guard let from = lanes.firstIndex(of: arrow.source), let to = lanes.firstIndex(of: arrow.target),
        abs(from - to) == 1 || mayGoToAll(arrow, on: lanes, in: story)
      else { return true }
      if arrow.fate == .lost(.down), arrow.messageClass == .yes { return false }
      if arrow.isDoomed {
        return !story.facts.cuts.contains { story.hasWall(of: $0, among: lanes, after: min(from, to)) }
      }
      return essentials.contains { $0.target == arrow.source && $0.start < arrow.start && arrow.start < $0.end }
    }
    let remarks = overview.callouts.map(\.at).filter(window.contains)
    passage.window.to = min((passage.arrows.map(\.end) + remarks).max() ?? .never, window.to)
    let told = losers.sorted().flatMap { tale(ofLoser: $0, on: lanes, in: story) }.filter {
      !passage.arrows.contains($0)
    }
    // One line of a round on either side is enough.
    passage.arrows.removeAll { greeting in
      !essentials.contains(greeting)
        && told.contains { $0.start == greeting.start && lanes.way(of: $0) * lanes.way(of: greeting) > 0 }
    }
    // Who is said to report a value is seen to get it.
    let reported = passage.arrows.filter { remarks.contains($0.start) }.compactMap(story.source(ofReport:)).filter {
      window.contains($0.start) && lanes.contains($0.source)
    }
    passage.arrows =
      Array(Set(passage.arrows + told + reported + passage.roundInVain(on: lanes, in: story))).inOrderOfSending
    passage.window.to = told.map(\.end).reduce(passage.window.to, max)
    return passage.withoutOrphans(in: story)
  }

  /// One line of a leader without a majority that dies at the wall beside it, while others are on their way: its lane would else say nothing.
  private func roundInVain(on lanes: [NodeID], in story: DrawnRun) -> [Arrow] {
    guard story.severance == nil else { return [] }
    let half = Elapsed(microseconds: story.typicalLatency.microseconds / 2)
    let first = story.part(from: window.from - half, to: window.to).arrows.first { line in
      story.isInVain(line) && lanes.contains(line.source) && lanes.contains(line.target)
        && abs(lanes.way(of: line)) == 1
        && !story.isStoppedWithoutWall(line, among: lanes)
        && arrows.contains { $0.start - half < line.start && line.start < $0.end && !$0.isLost }
        && !arrows.contains { $0.source == line.source && $0.isLost }
    }
    return [first].compactMap(\.self)
  }

  /// Whether the round of a new leader has the plot to itself and no lane far from that leader, and none of its lines runs along another.
  private func mayGoToAll(_ greeting: Arrow, on lanes: [NodeID], in story: DrawnRun) -> Bool {
    let round = arrows.filter { $0.departure == greeting.departure && !$0.isLost }
    let isAlone = arrows.allSatisfy {
      $0.departure == greeting.departure || $0.end <= greeting.start
        || $0.start > greeting.start + story.typicalLatency * 2
    }
    // Twice as far in twice the time is the same slope.
    let doPart = round.allSatisfy { far in
      let near = round.first { 2 * lanes.way(of: $0) == lanes.way(of: far) }
      return near.map {
        abs((($0.end - $0.start) * 2 - (far.end - far.start)).microseconds) * 6 > story.typicalLatency.microseconds
      } ?? true
    }
    return !greeting.isLost && losers.isEmpty && isAlone && doPart && round.allSatisfy { abs(lanes.way(of: $0)) <= 2 }
  }

  /// An answer without its question would seem to answer another line. It gets its question back where it changes its receiver or is
  /// counted or lost, but for a consent among primaries; any other refusal goes.
  private func withoutOrphans(in story: DrawnRun) -> Passage {
    let causality = Causality(story.part(from: window.from, to: window.to))
    var passage = self
    for answer in arrows where answer.isAnswer {
      // Where nobody votes, a node consents when it has heard enough others.
      guard answer.messageClass != .yes || story.dialect.capabilities.hasVotes || !story.facts.hasRoles,
        let question = causality.cause(of: answer), question.source == answer.target,
        window.contains(question.start), !passage.arrows.contains(where: { $0.message == question.message })
      else { continue }
      if answer.messageClass == .no, !answer.isLost, !causality.changesReceiver(answer) {
        passage.arrows.removeAll { $0 == answer }
      } else {
        passage.arrows = (passage.arrows + [question]).inOrderOfSending
      }
    }
    return passage
  }

  /// Of a candidate whose votes are spared: its request to a lane beside it, the answer if that is a refusal or comes while it stands,
  /// and the message that ends its candidacy; of a lone rival, which has a remark, only the last.
  private func tale(ofLoser node: NodeID, on lanes: [NodeID], in story: DrawnRun) -> [Arrow] {
    let candidacy = story.facts.elections.flatMap(\.candidacies).first { $0.node == node && window.contains($0.start) }
    guard let candidacy, let place = lanes.firstIndex(of: node) else { return [] }
    let last = min(window.to + story.typicalLatency * 2, story.to)
    let near = story.arrows.filter { $0.fate == .received && $0.start >= candidacy.start && $0.end <= last }
    let ending = near.first { $0.target == node && $0.end == candidacy.end && lanes.contains($0.source) }
    if story.loneRival == candidacy { return [ending].compactMap(\.self) }
    // Towards the winner the lines would run among its votes.
    let beside = [place + 1, place - 1].filter(lanes.indices.contains).map { lanes[$0] }
      .filter { lane in !story.facts.leaderships.contains { $0.node == lane && window.contains($0.stretch.from) } }
    // What a rival answers is no news.
    let asks = near.filter { $0.source == node && $0.start == candidacy.start && beside.contains($0.target) }
    let ask =
      asks.first { !losers.contains($0.target) }
      ?? (story.nodes.count > 5 && story.dialect.capabilities.settlesSingly ? nil : asks.first)
    let answer = near.first { $0.isAnswer && $0.source == ask?.target && $0.start == ask?.end }
    // Of so short a candidacy, the line would start under the pill of the next term.
    if candidacy.end.map({ ($0 - candidacy.start) * 2 < story.typicalLatency }) == true {
      return [ending].compactMap(\.self)
    }
    let told = answer.flatMap { $0.messageClass == .no || $0.end < candidacy.end ?? .never ? $0 : nil }
    return [ask, told, ending].compactMap(\.self)
  }

  /// Its time, with half a latency before and after it; with more where its messages would lie too flat without, but not so much that
  /// another remark or client comes into sight.
  ///
  /// - Parameter isHalf: whether it shares the width of the page with another one.
  func windowWithAir(in overview: Overview, isHalf: Bool) -> ZoomWindow {
    let story = overview.story
    let latency = story.typicalLatency.microseconds
    // Many lines need the width more than a slope, and one round has no use for so much air.
    let isOneRound = Set(arrows.filter { !$0.isAnswer }.map(\.start)).count == 1
    let least =
      isHalf
      ? Self.leastLatencies / 2
      : arrows.count > 9 || isOneRound || story.showsIncidents ? Self.leastLatencies - 2 : Self.leastLatencies
    let lack = least * latency - (window.to - window.from).microseconds
    let half = Elapsed(microseconds: latency / 2)
    let air = story.isDuel ? half : Elapsed(microseconds: min(max(lack / 2, latency / 2), latency * 9 / 5))
    let others =
      overview.callouts.map(\.at)
      + story.localEvents.filter { [.request, .response].contains($1.kind) }.map(\.event.time)
    let before = others.filter { $0 < window.from - half }.max().map { $0 + half } ?? story.from
    let after = others.filter { $0 > window.to + half }.min().map { $0 - half } ?? story.to
    var from = min(max(window.from - air, before), window.from - half)
    // Of a cut that ends at the very edge a speck would be seen.
    if let heal = story.facts.cuts.map(\.stretch.to).first(where: (from...window.from).contains) {
      from = min(from, heal - story.typicalLatency)
    }
    // An answer that breaks a rule has words beside its sign.
    let isBroken = story.facts.violations.contains { $0.at == window.to }
    let to = max(min(window.to + (isBroken ? story.typicalLatency : air), after), window.to + half)
    return ZoomWindow(from: max(from, story.from), to: min(to, story.to, story.endOfDuel(after: window.to)))
  }

  /// Whether it is of the first round of a leader, has no answer here, deposes nobody, and ends no change of view.
  private func isGreeting(_ arrow: Arrow, _ story: DrawnRun) -> Bool {
    story.isGreeting(arrow) && !story.dialect.capabilities.has(.decree)
      && (story.dialect.capabilities.hasVotes || !story.changesLane(arrow.arrival))
      && !arrows.contains { $0.messageClass == .ok && $0.target == arrow.source }
  }
}
