import Timelines

/// Follows who leads, from role changes, and since when a leader is stale.
///
/// A leadership ends when its node takes another role or term, crashes, stops or restarts. A pause does not end it: the node
/// still holds itself to be the leader when it wakes.
struct LeadershipTracker {
  private var done: [Leadership] = []
  /// Index in `done` of the leadership that each node is in.
  private var current: [Int?]
  /// Leaderships that go on, by index in `done`; few at any time.
  private var running: [Int] = []
  /// By index in `done`: when it last ceased to be stale, and since when it had been. Only looked up.
  private var recoveries: [Int: (at: Instant, staleFrom: Instant)] = [:]
  private var paused: [Bool]
  private var cuts = ActiveCuts()
  private(set) var links: DeadLinks
  /// When a leader could have committed but for dead links, in order.
  private var losses: [LeaderStall] = []
  /// What each node received last, and when: the reason for a step-down at that very instant.
  private var lastReceive: [(at: Instant, message: MessageID, term: Term)?]
  private(set) var hasRoles = false
  /// Nodes of which nothing tells what they are.
  private var untoldNodes: Set<NodeID> = []
  private var untold: [Stretch] = []
  private let tolerance: Elapsed
  private var isDown: [Bool]
  /// Nodes that take no writes, whoever would commit them.
  private var isRefusing: Set<NodeID> = []
  private var isStalled: Set<NodeID> = []
  /// Whether a new leader takes no writes until it says that it is established, and those that have not said so yet.
  private let needsEstablishing: Bool
  private var isProspective: Set<NodeID> = []
  /// Where leaders need establishing, who has left its leader and looks for one; where nobody votes, who recovers. It takes nothing from
  /// any leader until it has joined it again.
  private var isLooking: Set<NodeID> = []
  /// By leader: who has lost entries under it and has acknowledged nothing since. Only looked up.
  private var forgetful: [NodeID: [NodeID]] = [:]
  private(set) var lostFollowers: [LostFollower] = []
  /// The term that each node is in, as far as it is known.
  private var terms: [Term]
  /// By node: those of whom it needs a quorum, each, as it has them itself.
  private var halves: [[[NodeID]]]
  /// Whether all nodes vote, for all that anybody has said.
  private var isOfAll = true
  /// By the number of voters: how many of them commit an entry.
  private let quorums: [Int]
  private var writable: [Writable] = []
  /// Whether a leader that reaches no majority is none for the others.
  private let needsMajority: Bool
  /// Of all leaders so far, those that have fallen since included: they were elected all the same.
  private var newestTerm = Term.unknown

  init(quorums: [Int], needsMajority: Bool, needsEstablishing: Bool, links: DeadLinks, tolerance: Elapsed) {
    let nodes = quorums.count - 1
    self.links = links
    self.needsMajority = needsMajority
    self.needsEstablishing = needsEstablishing
    self.tolerance = tolerance
    self.quorums = quorums
    halves = Array(repeating: [(0..<nodes).map { NodeID($0) }], count: nodes)
    isDown = Array(repeating: false, count: nodes)
    terms = Array(repeating: .unknown, count: nodes)
    current = Array(repeating: nil, count: nodes)
    paused = Array(repeating: false, count: nodes)
    lastReceive = Array(repeating: nil, count: nodes)
  }

  /// Whether any node has led so far.
  var hasLed: Bool { newestTerm.isKnown || !done.isEmpty }

  /// Who leads in the newest term at this point of the pass.
  var newestLeader: NodeID? { running.map { done[$0] }.max { $0.term < $1.term }?.node }

  /// From `time` on a node takes no writes, or takes them again.
  mutating func setRefusal(_ refuses: Bool, of node: NodeID, at time: Instant) {
    if refuses { isRefusing.insert(node) } else { isRefusing.remove(node) }
    refreshWriter(at: time)
  }

  /// From `time` on these nodes commit nothing (``LeaderStall``), and no others.
  mutating func setStalled(_ nodes: Set<NodeID>, at time: Instant) {
    isStalled = nodes
    refreshWriter(at: time)
  }

  /// For every message that arrives or is lost, by the place of that event.
  mutating func followLinks(to index: Int, at time: Instant) {
    if links.advance(to: index) { refreshWriter(at: time) }
  }

  /// From `time` on a new leader takes writes.
  mutating func establish(_ node: NodeID, at time: Instant) {
    isProspective.remove(node)
    refreshWriter(at: time)
  }

  /// From `time` on `nodes` count the votes of these members, and no others.
  mutating func setMembership(_ membership: Membership, of nodes: [NodeID], at time: Instant) {
    guard !membership.voters.isEmpty else { return }
    for node in nodes { halves[Int(node.index)] = membership.halves }
    isOfAll = false
    refreshWriter(at: time)
    refreshStaleness(at: time)
  }

  /// `node`, which is down or about to be, counts for none of those who lead now until it acknowledges something to them.
  mutating func loseEntries(of node: NodeID) {
    for index in running { forgetful[done[index].node, default: []].append(node) }
  }

  private mutating func absorbSend(_ message: Message, at time: Instant) {
    guard message.messageClass == .ok, forgetful[message.target]?.contains(message.source) == true else { return }
    forgetful[message.target]?.removeAll { $0 == message.source }
    // The leader has mended its log: that was an ordinary catching up.
    lostFollowers.removeAll { $0.node == message.source && $0.leader == message.target }
    refreshWriter(at: time)
  }

  /// The term that `node` leads at this point of the pass.
  func termLed(by node: NodeID) -> Term? { current[Int(node.index)].map { done[$0].term } }

  mutating func absorbMessage(_ event: Event, in timeline: Timeline) {
    if !forgetful.isEmpty, event.kind == .send { absorbSend(timeline.message(event.message), at: event.time) }
    guard event.kind == .receive, current[Int(event.node.index)] != nil else { return }
    lastReceive[Int(event.node.index)] = (event.time, event.message, timeline.newestTerm(in: event.message))
  }

  /// - Parameter isConcluded: whether no line of the node tells of it. Where one does, only its term may be inferred.
  mutating func absorbState(_ event: Event, isConcluded: Bool) {
    if event.role != .member, event.role != .unknown { hasRoles = true }
    noteUntold(event.node, event.role == .unknown, at: event.time)
    let node = Int(event.node.index)
    let isNewTerm = event.term.isKnown && event.term != terms[node]
    if isNewTerm { terms[node] = event.term }
    let wasLeading = current[node] != nil
    let turns = (needsEstablishing || !needsMajority) && isLooking.contains(event.node) != (event.role == .preCandidate)
    if turns { isLooking.formSymmetricDifference([event.node]) }
    defer {
      if !running.isEmpty || !writable.isEmpty, isNewTerm || wasLeading || turns || event.role == .leader {
        refreshWriter(at: event.time)
      }
      if turns { refreshStaleness(at: event.time) }
    }
    if let index = current[node] {
      if event.role == .leader, event.term == done[index].term { return }
      var ending = isConcluded ? Leadership.Ending.unseen : .steppedDown(to: event.term, on: nil)
      if let last = lastReceive[node], event.time - last.at <= tolerance, last.term.isKnown,
        last.term > done[index].term
      {
        ending = .steppedDown(to: event.term, on: last.message)
      }
      end(index, at: event.time, ending)
    }
    guard event.role == .leader else { return }
    lastReceive[node] = nil
    if needsEstablishing { isProspective.insert(event.node) }
    done.append(Leadership(term: event.term, node: event.node, stretch: Stretch(from: event.time, to: event.time)))
    current[node] = done.count - 1
    running.append(done.count - 1)
    if event.term.isKnown { newestTerm = newestTerm.isKnown ? max(newestTerm, event.term) : event.term }
    refreshStaleness(at: event.time)
  }

  mutating func absorbNodeFault(_ event: Event) {
    let node = Int(event.node.index)
    paused[node] = event.kind == .pause
    isDown[node] = event.kind == .crash || event.kind == .stop || isDown[node] && event.kind != .restart
    defer { refreshWriter(at: event.time) }
    switch event.kind {
    case .crash, .stop, .restart:
      noteUntold(event.node, false, at: event.time)
      if let index = current[node] { end(index, at: event.time, event.kind == .stop ? .stopped : .crashed) }
    default: break
    }
    refreshStaleness(at: event.time)
  }

  mutating func absorbCut(_ event: Event, in timeline: Timeline) {
    cuts.absorb(event, in: timeline)
    refreshStaleness(at: event.time)
    refreshWriter(at: event.time)
  }

  private mutating func noteUntold(_ node: NodeID, _ isUntold: Bool, at time: Instant) {
    guard isUntold != untoldNodes.contains(node) else { return }
    if isUntold {
      if untoldNodes.isEmpty { untold.append(Stretch(from: time, to: time, isOpen: true)) }
      untoldNodes.insert(node)
    } else {
      untoldNodes.remove(node)
      if untoldNodes.isEmpty { untold[untold.count - 1] = Stretch(from: untold[untold.count - 1].from, to: time) }
    }
  }

  /// Stretches in which nothing told what one node or several were, in order.
  func finishUntold(at end: Instant) -> [Stretch] {
    untold.map { $0.isOpen ? Stretch(from: $0.from, to: end, isOpen: true) : $0 }.filter { $0.from < $0.to }
  }

  /// Those for which dead links are why, in order.
  func finishStalls(at end: Instant) -> [LeaderStall] {
    var stalls = losses
    if stalls.last?.stretch.isOpen == true { stalls[stalls.count - 1].stretch.to = end }
    return stalls.filter { $0.stretch.from < $0.stretch.to }
  }

  mutating func finish(at end: Instant) -> (leaderships: [Leadership], writable: [Writable]) {
    if let last = writable.indices.last, writable[last].stretch.isOpen { writable[last].stretch.to = end }
    for index in running {
      done[index].stretch.to = end
      done[index].stretch.isOpen = true
    }
    return (done, writable.filter { $0.stretch.from < $0.stretch.to || $0.stretch.isOpen })
  }

  private mutating func end(_ index: Int, at time: Instant, _ ending: Leadership.Ending) {
    done[index].stretch.to = time
    done[index].ending = ending
    current[Int(done[index].node.index)] = nil
    running.removeAll { $0 == index }
    forgetful[done[index].node] = nil
  }

  /// A write can commit at a running leader that exchanges messages with enough running nodes, none of them in a newer
  /// term: over all cuts, crashes and pauses together.
  private mutating func refreshWriter(at time: Instant) {
    var awake = running.map { done[$0] }.filter { !isDown[Int($0.node.index)] && !paused[Int($0.node.index)] }
    // Where nothing is cut, an older leader reaches nobody whom the newest does not reach.
    if cuts.isEmpty, isOfAll, let newest = awake.map(\.term).max() { awake.removeAll { $0.term < newest } }
    var writer: Leadership?
    for leader in awake.reversed() where writer.map({ $0.term <= leader.term }) ?? true {
      if canCommit(leader, without: (forgetful[leader.node] ?? []) + unlinked(from: leader)) { writer = leader }
    }
    if !links.isEmpty || losses.last?.stretch.isOpen == true { noteLosses(of: writer == nil ? awake : [], at: time) }
    if !forgetful.isEmpty { noteLostFollower(of: writer == nil ? awake : [], at: time) }
    if let last = writable.indices.last, writable[last].stretch.isOpen {
      if let writer, writable[last].node == writer.node, writable[last].term == writer.term { return }
      writable[last].stretch.isOpen = false
      writable[last].stretch.to = time
    }
    guard let writer else { return }
    writable.append(
      Writable(node: writer.node, term: writer.term, stretch: Stretch(from: time, to: time, isOpen: true)))
  }

  private func unlinked(from leader: Leadership) -> [NodeID] {
    links.isEmpty ? [] : terms.indices.map { NodeID($0) }.filter { !links.connects(leader.node, $0) }
  }

  /// That one of the `stalled` could commit but for dead links, or that this is over.
  private mutating func noteLosses(of stalled: [Leadership], at time: Instant) {
    let node = stalled.last { canCommit($0, without: forgetful[$0.node] ?? []) }?.node
    if let last = losses.last, last.stretch.isOpen {
      if last.node == node { return }
      losses[losses.count - 1].stretch = Stretch(from: last.stretch.from, to: time)
    }
    if let node { losses.append(LeaderStall(ofLossesAt: node, from: time)) }
  }

  /// Once for each node and leader: that one of the `stalled` could commit but for what that node has lost.
  private mutating func noteLostFollower(of stalled: [Leadership], at time: Instant) {
    // Of several changes in one instant the last counts.
    if lostFollowers.last?.at == time { lostFollowers.removeLast() }
    guard let leader = stalled.last(where: { canCommit($0, without: unlinked(from: $0)) }),
      let node = forgetful[leader.node]?.first(where: { reach(of: leader, among: [$0]) == 1 }),
      !lostFollowers.contains(where: { $0.node == node && $0.leader == leader.node })
    else { return }
    lostFollowers.append(LostFollower(node: node, leader: leader.node, at: time))
  }

  private func canCommit(_ leader: Leadership, without lost: [NodeID]) -> Bool {
    !isRefusing.contains(leader.node) && !isStalled.contains(leader.node) && !isProspective.contains(leader.node)
      && halves[Int(leader.node.index)].allSatisfy { voters in
        reach(of: leader, among: voters) {
          terms[$0].isKnown && leader.term.isKnown && terms[$0] > leader.term || lost.contains(NodeID($0))
            || isLooking.contains(NodeID($0))
        } >= quorum(of: voters)
      }
  }

  private func quorum(of voters: [NodeID]) -> Int { quorums[min(voters.count, quorums.count - 1)] }

  /// How many running voters a leader exchanges messages with, itself included, without those that are left out.
  private func reach(
    of leader: Leadership, among voters: [NodeID], leavingOut isLeftOut: (Int) -> Bool = { _ in false }
  ) -> Int {
    voters.count { voter in
      let node = Int(voter.index)
      return !isDown[node] && !paused[node] && !isLeftOut(node) && cuts.connects(leader.node, voter)
    }
  }

  /// A leader is stale while it is paused, reaches no majority, or is outlived by a leader of a newer term: over all cuts,
  /// crashes and pauses together. A leader that recovers before anyone else is elected, or enough others have moved on to a newer
  /// term, is not stale any more.
  private mutating func refreshStaleness(at time: Instant) {
    guard !running.isEmpty else { return }
    // Without a cut all reach the same nodes, however many lead.
    let uncut = cuts.isEmpty && isOfAll ? isDown.indices.count { !isDown[$0] && !paused[$0] } : nil
    for index in running {
      let leader = done[index]
      let isOutlived = leader.term.isKnown && leader.term < newestTerm
      let isStale =
        isOutlived || paused[Int(leader.node.index)]
        || needsMajority
          && halves[Int(leader.node.index)].contains { uncut ?? reach(of: leader, among: $0) < quorum(of: $0) }
      if isStale {
        // Between a heal and the cut that takes its place no time passes.
        let before = recoveries[index].flatMap { $0.at == time ? $0.staleFrom : nil }
        done[index].staleFrom = leader.staleFrom ?? before ?? time
      } else if let staleFrom = leader.staleFrom, !needsMajority || canCommit(leader, without: []) {
        recoveries[index] = (time, staleFrom)
        done[index].staleFrom = nil
      }
    }
  }
}
