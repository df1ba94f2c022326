import Timelines

/// Some systems print that a request for a vote has arrived, and not whose it is or for which term. The order of terms tells, whatever the
/// clocks show; and then such lines tell how the clocks differ.
extension Session {
  /// What a mapping gives as the term of a request of which a line only says that its term is new to the node.
  private static let newer = "newer"

  /// By term: who stood in it, and since when. A term of which only the leader is known has nobody.
  private func candidacies() -> [Int: [(node: Int, time: Int64)]] {
    var result: [Int: [(node: Int, time: Int64)]] = [:]
    for draft in drafts(of: .role) where draft.provenance == .logged {
      guard let term = draft.term else { continue }
      if draft[.role] == Role.leader.word { result[term] = result[term] ?? [] }
      if draft[.role] == Role.candidate.word { result[term, default: []].append((draft.node, draft.time)) }
    }
    return result
  }

  /// Whether all nodes have logs that begin with a start, so that no candidacy is missing.
  private var hasAllCandidacies: Bool {
    sequences.allSatisfy { own in
      own.first { [.start, .role].contains(drafts[$0].kind) }.map { drafts[$0].kind == .start } ?? false
    }
  }

  /// Gives requests for votes their term and their sender where only one is possible, and returns where these stand among the drafts.
  mutating func findCandidates() -> [Int] {
    guard let type = voteRequestType, hasAllCandidacies else { return [] }
    let candidacies = candidacies()
    for node in sequences.indices { findNewerTerms(of: node, among: candidacies.keys.sorted()) }
    var terms: [Int: [Int]] = [:]
    for (term, candidates) in candidacies {
      for candidate in candidates { terms[candidate.node, default: []].append(term) }
    }
    var found: [Int] = []
    for index in indices(of: .receive) where drafts[index][.type] == type {
      let draft = drafts[index]
      let named = draft.term.map { term in (candidacies[term] ?? []).map { (node: $0.node, term: term) } }
      // Two of a node's candidacies are enough to know that there is not just one.
      let stood = named ?? draft.peer.map { peer in (terms[peer] ?? []).prefix(2).map { (node: peer, term: $0) } } ?? []
      let possible = stood.filter { $0.node != draft.node && draft.peer ?? $0.node == $0.node }
      guard possible.count == 1 else { continue }
      (drafts[index].peer, drafts[index].term) = (possible[0].node, possible[0].term)
      found.append(index)
    }
    return found
  }

  /// The type of the messages that the mapping gives a newer term; nil where it has none.
  private var voteRequestType: String? {
    let emits = mapping.rules.lazy.flatMap(\.emits)
    return emits.first { $0.kind == .receive && $0.values[.term]?.constant == Self.newer }?.values[.type]?.constant
  }

  /// A term is new to a node once. Where it has heard of as many new ones between two candidacies of its own as there were, they are those.
  private mutating func findNewerTerms(of node: Int, among terms: [Int]) {
    var (own, heard) = (-1, [Int]())
    func match(before next: Int) {
      let between = terms[terms.partitioningIndex { $0 > own }...].prefix { $0 < next }
      if between.count == heard.count { for (index, term) in zip(heard, between) { drafts[index].term = term } }
      (own, heard) = (next, [])
    }
    for index in sequences[node] where [.receive, .role].contains(drafts[index].kind) && !drafts[index].isDropped {
      let draft = drafts[index]
      if draft.kind == .receive, draft[.term] == Self.newer { heard.append(index) }
      let stands = [Role.candidate.word, Role.leader.word].contains(draft[.role])
      if stands, let term = draft.term, term > own { match(before: term) }
    }
    match(before: .max)
  }

  /// A request arrives after its sender has begun to stand, and the vote after the request.
  func clockSamples(ofRequests requests: [Int]) -> [ClockSample] {
    guard !requests.isEmpty else { return [] }
    let candidacies = candidacies()
    let votes = Dictionary(grouping: drafts(of: .receive).filter { $0.verdict == .yes && $0[.key] == nil }, by: \.term)
    return requests.map { drafts[$0] }.flatMap { request -> [ClockSample] in
      guard let term = request.term, let candidate = candidacies[term]?.first(where: { $0.node == request.peer }) else {
        return []
      }
      let there = ClockSample(
        source: candidate.node, target: request.node, sent: candidate.time, received: request.time,
        unit: request.resolution)
      // A request that is refused may be followed by another one of its term.
      guard request[.term] == Self.newer,
        let vote = votes[term]?.first(where: { $0.node == candidate.node && $0.peer == request.node })
      else { return [there] }
      return [
        there,
        ClockSample(
          source: request.node, target: vote.node, sent: request.time, received: vote.time, unit: vote.resolution),
      ]
    }
  }

  /// Warns of clocks that differ by more than is put right: a node knows of a candidate or of an elected leader before there is one.
  mutating func checkClocks(by requests: [Int]) {
    guard voteRequestType != nil, hasAllCandidacies else { return }
    let reigns = Dictionary(drafts(of: .role).filter { $0[.role] == Role.leader.word }.map { ($0.node, $0.time) }) {
      min($0, $1)
    }
    let news = drafts(of: .leader).compactMap { draft -> ClockSample? in
      guard let leader = draft.peer, let began = reigns[leader] else { return nil }
      return ClockSample(source: leader, target: draft.node, sent: began, received: draft.time, unit: draft.resolution)
    }
    let early = (news + clockSamples(ofRequests: requests)).filter { $0.most < -2 * ClockCourse.slack }
    guard let worst = early.min(by: { $0.most < $1.most }) else { return }
    let text =
      "the clock of \(name(worst.target)) is at least \(Elapsed(microseconds: -worst.most)) behind that of \(name(worst.source)), and "
      + "is not put right: the logs do not tell by how much"
    report.find(.warning, text + "; say it with --offset")
    remarks.append(text)
  }
}
