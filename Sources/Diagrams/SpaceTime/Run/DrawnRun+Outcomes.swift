import Dialects
import Facts
import Telling
import Timelines

// To scale, the messages of a commit or a store are a few upright bursts. What they leave behind lasts, and is a ribbon.

extension DrawnRun {
  /// Among more, a replica would be behind and up to date by turns.
  private static let mostRequests = 4

  /// The same with ribbons for how its one transaction has ended at each node, or for which replica lacks a write; nil of any other run.
  var withOutcomes: DrawnRun? {
    guard facts.diskFaults.isEmpty, facts.liars.isEmpty, !facts.hasRoles,
      let ribbons = showsHoldings ? freshness : endsOfTransaction
    else { return nil }
    var story = withoutIdleNodes(ifAtLeast: 1)
    story.stages = stages.filter { $0.look != .done && (!showsHoldings || $0.look == .trying) } + ribbons
    (story.showsOutcomes, story.showsGist, story.allowsGist) = (true, false, false)
    return story
  }

  /// From each decision on; before that the wait of each participant of two phases, who has no vote, how many votes are heard, and who is not needed. Nil unless nodes commit or abort.
  private var endsOfTransaction: [Stage]? {
    guard facts.commitsOrAborts else { return nil }
    let prepared = dialect.words[.prepare].done
    let waits = (hasOnlyVotes ? facts.transaction?.prepared ?? [] : []).flatMap { vote in
      timesUndecided(of: vote.node, since: vote.at).map {
        Stage(of: vote.node, from: $0.from, to: $0.to, .trying, ["\(prepared): has to wait", prepared])
      }
    }
    let idle = nodes.filter(isOutsider).map {
      Stage(of: $0, from: from, to: to, .plain, ["is not needed: nothing is sent to it", "not needed"])
    }
    return waits + silences + unasked + tallies + ends + (facts.decided.isEmpty ? [] : idle)
  }

  /// Of each node whose call to vote is lost, and that says nothing: from then until it decides. That vote is what others miss.
  private var silences: [Stage] {
    guard let call = arrows.first(where: { $0.messageClass == .ask }), isCallForVotes(call, Causality(self)) else {
      return []
    }
    return arrows.filter { $0.departure == call.departure && $0.isLost }.compactMap {
      silence(of: $0.target, since: $0.end, because: "misses the call")
    }
  }

  /// Until it decides; nil where it says anything before that.
  private func silence(of node: NodeID, since start: Instant, because reason: String) -> Stage? {
    let end = facts.decidedFirst(by: node) ?? to
    guard start < end, !arrows.contains(where: { $0.source == node && $0.start < end }) else { return nil }
    return Stage(of: node, from: start, to: end, .plain, ["\(reason): no vote", "no vote"])
  }

  /// Where the first vote is lost, which would have set off the call for the others: of each node that is told the outcome without
  /// having said a word, from then until it decides.
  private var unasked: [Stage] {
    let causality = Causality(self)
    guard let lost = arrows.first(where: { $0.start == arrows[0].start && $0.messageClass == .yes && $0.isLost }),
      !arrows.contains(where: { $0.messageClass == .ask && isCallForVotes($0, causality) && !$0.term.isKnown }),
      let word = facts.decided.first.map({ NodeStep(node: $0.node, at: $0.at) })
    else { return [] }
    return (causality.sent[word] ?? []).compactMap { silence(of: $0.target, since: lost.end, because: "is not asked") }
  }

  /// Of each node that the cut keeps from the news of a decision, while it is nothing but an acceptor that does not know.
  private var ignorance: [Stage] {
    let words = Set(facts.decided.map { NodeStep(node: $0.node, at: $0.at) })
    let stopped = arrows.filter { $0.fate == .lost(.partition) && words.contains($0.departure) }
    return nodes.compactMap { node in
      let end = facts.decided.first { $0.node == node }?.at ?? to
      guard let lost = stopped.first(where: { $0.target == node }), lost.start < end, onlyFollows(node) else {
        return nil
      }
      return Stage(of: node, from: lost.start, to: end, .plain, ["misses the decision", "not told"])
    }
  }

  /// Where a value is chosen in an earlier ballot than that which decides it: of each node that accepts it then, until it decides.
  private var acceptances: [Stage] {
    guard let chosen = facts.chosen, chosen.term < facts.decided[0].term else { return [] }
    let accepted = "accepted \(text(chosen.value, limit: 16))"
    let words = ["\(accepted) in \(dialect.short(chosen.term))", accepted]
    return arrows.filter { $0.messageClass == .ok && !$0.isDuplicate && $0.term == chosen.term }.compactMap { answer in
      let end = facts.decidedFirst(by: answer.source) ?? to
      return answer.start < end ? Stage(of: answer.source, from: answer.start, to: end, .probing, words) : nil
    }
  }

  /// Where each vote goes to several nodes, one of which decides and tells all voters: how many each of those has heard when no more come, until it decides or a ballot brings it others.
  private var tallies: [Stage] {
    guard let first = arrows.first, first.messageClass == .yes else { return [] }
    let votes = arrows.filter { $0.type == first.type && !$0.isDuplicate }
    let voters = nodes.filter { titles[$0] == titles[first.source] }
    guard votes.count(where: { $0.departure == first.departure }) > 1,
      facts.decided.contains(where: { !voters.contains($0.node) })
    else { return [] }
    return nodes.compactMap { node in
      let own = votes.filter { $0.target == node }
      let hearsay = arrows.first {
        $0.target == node && $0.fate == .received && $0.term.isKnown && [.yes, .append].contains($0.messageClass)
      }
      let (heard, end) = (
        own.filter { $0.fate == .received }, min(hearsay?.end ?? to, facts.decidedFirst(by: node) ?? to)
      )
      guard let since = (heard.isEmpty ? own : heard).map(\.end).max(), since < end else { return nil }
      let count =
        heard.isEmpty
        ? "no vote" : "\(Set(heard.map(\.source)).count) of \(Wording.count(voters.count, "vote", digits: true))"
      return Stage(of: node, from: since, to: end, heard.isEmpty ? .plain : .probing, ["has heard \(count)", count])
    }
  }

  /// Whether a question comes of the request or of a vote, and not of impatience.
  private func isCallForVotes(_ question: Arrow, _ causality: Causality) -> Bool {
    question.start == facts.requests.first?.at || causality.cause(of: question)?.messageClass == .yes
  }

  /// From each decision on. One that the question of an impatient node brings about, of a node that has not voted, says so.
  private var ends: [Stage] {
    let causality = Causality(self)
    return facts.decided.map { decision in
      let (value, node) = (text(decision.value, limit: 16), decision.node)
      let words = "\(dialect.words[.decide].done) \(value)"
      // Whoever aborts on the call for votes votes no.
      let cause = causality.cause(of: NodeStep(node: node, at: decision.at))
      let isAsked = cause.map { $0.messageClass == .ask && !isCallForVotes($0, causality) } ?? false
      let hasVoted = arrows.contains { $0.source == node && $0.start < decision.at }
      let reason =
        isAsked && !hasVoted && isAbort(decision) ? ["\(words): it had not voted", "\(value): had not voted"] : []
      return Stage(of: node, from: decision.at, to: to, isAbort(decision) ? .plain : .done, reason + [words, value])
    }
  }

  /// Whether it misses the call for votes or gets none, and neither says nor decides anything afterwards.
  func staysSilent(_ node: NodeID) -> Bool {
    showsOutcomes && facts.commitsOrAborts && facts.decidedFirst(by: node) == nil
      && (silences + unasked).contains { $0.node == node }
  }

  func isAbort(_ decision: Decision) -> Bool {
    facts.commitsOrAborts && timeline.text(decision.value) != dialect.capabilities.goodEnd
  }

  /// The gist of one value and one cut among five nodes and more, with a ribbon from each decision on, and for who has accepted it or misses it; any other run as it is.
  var withDecisions: DrawnRun {
    guard showsGist, mayRearrange, !keepsEnds, dialect.capabilities.has(.decree), facts.soleCut != nil,
      facts.decisions.count == 1, facts.diskFaults.isEmpty,
      Set(facts.decided.map(\.node)).count == facts.decided.count
    else { return self }
    var story = self
    (story.stages, story.showsOutcomes) = (stages + ignorance + acceptances + ends, true)
    return story
  }

  /// The pause between key messages that is not torn. In a ``CutStrip`` the wait for answers is none: a tear would take as much room.
  var longestBreath: Elapsed { typicalLatency * (showsOutcomes && !showsGist ? 5 : 2) }

  /// In the order of their answers.
  var acknowledgedWrites: [(request: ClientRequest, at: Instant)] {
    facts.requests.filter { $0.succeeded && !facts.isRead($0) }.compactMap { write in
      write.answered.map { (write, $0.at) }
    }
    .sorted { $0.at < $1.at }
  }

  /// Of each replica from its first copy on: whether it lacks a write that is acknowledged, or has one that is or will be refused. Nil unless a few requests
  /// read and write one key, each write with a value of its own, and without ballots.
  private var freshness: [Stage]? {
    guard facts.requests.count <= Self.mostRequests, !arrows.contains(where: \.term.isKnown),
      let writes = facts.distinctWritesOfOneKey
    else { return nil }
    let (copies, acknowledged) = (copies, acknowledgedWrites)
    // Which write replaces which is known only where a replica has given one up for the other: a later one may be a sibling.
    var replaced: [LabelID: Set<LabelID>] = [:]
    let turns = nodes.flatMap { zip(copies[$0] ?? [], (copies[$0] ?? []).dropFirst()) }.sorted { $0.1.at < $1.1.at }
    for (old, new) in turns {
      let gone = old.values.subtracting(new.values).flatMap { [$0] + (replaced[$0] ?? []) }
      for value in new.values.subtracting(old.values) { replaced[value, default: []].formUnion(gone) }
    }
    func words(for values: Set<LabelID>, at instant: Instant) -> String? {
      let known = values.union(values.flatMap { replaced[$0] ?? [] })
      let lacked = acknowledged.last { $0.at <= instant && $0.request.value.map(known.contains) == false }
      let refused = writes.last { $0.isRefused && $0.value.map(values.contains) == true }.map { write in
        "has the \(write.answered?.at ?? .never <= instant ? "refused" : "pending") \(text(write.text, limit: 16))"
      }
      return lacked.map { "lacks \(text($0.request.text, limit: 16))" } ?? refused
    }
    return nodes.flatMap { node -> [Stage] in
      guard let own = copies[node] else { return outsider(node, to: writes) }
      let starts = Set(own.map(\.at) + writes.compactMap(\.answered?.at).filter { $0 > own[0].at }).sorted()
      return zip(starts, starts.dropFirst() + [to]).reduce(into: []) { stages, span in
        let values = own.last { $0.at <= span.0 }?.values ?? []
        let (flaw, sound) = (words(for: values, at: span.0), values.count == 2 ? "keeps both values" : "up to date")
        let stage = Stage(of: node, from: span.0, to: span.1, flaw == nil ? .probing : .plain, [flaw ?? sound])
        if stages.last?.words == stage.words { stages[stages.count - 1].to = stage.to } else { stages.append(stage) }
      }
    }
  }

  /// Whether it is cut off from most others and has no part in any message. That is why its absence may cost nothing.
  private func isOutsider(_ node: NodeID) -> Bool {
    !timeline.messages.contains { $0.source == node || $0.target == node }
      && facts.cuts.contains { $0.sides.contains { $0.contains(node) && $0.count * 2 < timeline.nodes.count } }
  }

  /// Of an outsider in a store: all the time.
  private func outsider(_ node: NodeID, to writes: [ClientRequest]) -> [Stage] {
    guard let key = writes.first?.key, isOutsider(node) else { return [] }
    return [Stage(of: node, from: from, to: to, .plain, ["has no copy of \(text(key, limit: 16))", "no copy"])]
  }

  /// By replica, in order: the values that it holds side by side from an instant on.
  private var copies: [NodeID: [(at: Instant, values: Set<LabelID>)]] {
    Dictionary(grouping: localEvents.filter { $0.event.kind == .learn }, by: \.event.node).mapValues { learnings in
      learnings.map { index, event in
        (event.time, Set(timeline.siblings(ofEvent: index) ?? [timeline.value(ofEvent: index)].compactMap(\.self)))
      }
    }
  }
}
