import Timelines

extension Session {
  /// Ties ids to nodes, now that every line has been read, and settles which events belong together.
  mutating func resolve() {
    tieByMessages()
    tieByElimination()
    tieByLead()
    var strangers = findKnownPeers()
    if !strangers.isEmpty { tieByAbsence() }
    var unsettled = drafts.indices.filter { !drafts[$0].isSettled }
    for index in unsettled {
      for attribute in [Attribute.detail, .text, .reason] {
        if let text = drafts[index].values[attribute], NodeMarker.isIn(text) {
          drafts[index].values[attribute] = NodeMarker.resolve(text) { nodes.display($0) }
        }
      }
    }
    for id in nodes.members.sorted() { _ = nodes.resolve(id) }
    let count = drafts.count
    sendToAll(among: strangers)
    unsettled += count..<drafts.count
    // Who sends, receives or leads takes part, log or not: others may be named by lines before the one that tells that.
    strangers += count..<drafts.count
    for index in drafts.select(Self.provesNodes, among: strangers) { findPeer(of: index) }
    for index in drafts.select([.sendFailed, .late, .link, .member, .clock], among: strangers) { findPeer(of: index) }
    makeRoom()
    findLeadersOfLinks()
    resolveFields(of: unsettled)
    report.unknownIDs = nodes.unknown
    mergeReceipts()
  }

  /// A send to `*` is one to every other node, and one to a list of ids is one to each.
  private mutating func sendToAll(among strangers: [Int]) {
    var isSorted = true
    for index in drafts.select([.send], among: strangers) {
      guard let to = drafts[index].values[.to], to == "*" || to.contains(", ")
      else { continue }
      let others = nodes.names.indices.filter { $0 != drafts[index].node }.map { nodes.names[$0] }
      for name in to == "*" ? others : to.split(separator: ", ").map(String.init) {
        var copy = drafts[index]
        copy.values[.to] = name
        _ = append(copy)
      }
      drafts[index].isDropped = true
      isSorted = false
    }
    if !isSorted { sortSequences() }
  }

  /// A link to `leader` is one to whom its node follows: some lines do not name it.
  private mutating func findLeadersOfLinks() {
    guard mapping.rules.contains(where: { $0.emits.contains { $0.values[.peer]?.constant == "leader" } }) else {
      return
    }
    for node in sequences.indices {
      var leader: Int?
      for index in indices(of: .leader, .link, .start, on: node) {
        if drafts.kind(at: index) != .link {
          leader = drafts[index][.change] == "lost" ? nil : drafts[index].peer
        } else if drafts[index][.peer] == "leader" {
          drafts[index].peer = leader
        }
      }
    }
  }

  private static let provesNodes: [EmitKind] = [.send, .receive, .leader]

  /// Gives their peers to the drafts that speak of an id which belongs to a node by now, as nearly all do; returns where the others stand.
  private mutating func findKnownPeers() -> [Int] {
    var (lookups, strangers) = (Lookups(), [Int]())
    for index in drafts.indices {
      guard let id = drafts.peerID(at: index) else { continue }
      if let peer = lookups.node(of: id, in: nodes), !mapping.unknownPeers.contains(id) {
        setPeer(peer, of: index)
      } else {
        strangers.append(index)
      }
    }
    return strangers
  }

  private mutating func findPeer(of index: Int) {
    guard let id = drafts.peerID(at: index), !mapping.unknownPeers.contains(id) else { return }
    // Vector clocks name all nodes: what a sentence calls otherwise is none.
    let provesNode = Self.provesNodes.contains(drafts.kind(at: index)) && drafts[index].clock == nil
    setPeer(provesNode ? nodes.resolve(id) : nodes.lookUp(id), of: index)
  }

  private mutating func setPeer(_ peer: Int?, of index: Int) {
    let kind = drafts.kind(at: index)
    drafts[index].peer = peer
    guard kind == .send || kind == .receive else { return }
    if peer == nil, drafts[index].clock != nil {
      drafts.turnIntoNote(index)
      drafts[index].values[.text] = drafts[index][.detail] ?? drafts[index][.type] ?? ""
    } else if peer == nil || peer == drafts[index].node && !mapping.keepsSelfMessages {
      drafts[index].isDropped = true
    }
  }

  /// Where a log never says the id of its node, its messages do: what one node sends to an id, another one receives.
  private mutating func tieByMessages() {
    let nameless = Set(lives.indices.filter { lives[$0].first != .max && !nodes.hasID($0) })
    guard !nameless.isEmpty else { return }
    var ends: [String: (sends: [Int], receipts: [Int])] = [:]
    for index in indices(of: .send, .receive) where !drafts[index].hasCommonKey {
      let draft = drafts[index]
      guard let key = draft[.key] else { continue }
      let name = "\(draft[.type] ?? "") \(key)"
      if draft.kind == .send {
        ends[name, default: ([], [])].sends.append(index)
      } else {
        ends[name, default: ([], [])].receipts.append(index)
      }
    }
    var votes: [Int: [String: Int]] = [:]
    for ends in ends.values where ends.sends.count == 1 && ends.receipts.count == 1 {
      let (send, receipt) = (drafts[ends.sends[0]], drafts[ends.receipts[0]])
      guard send.node != receipt.node else { continue }
      for (node, id) in [(receipt.node, send[.to]), (send.node, receipt[.from])] where nameless.contains(node) {
        if let id, !mapping.unknownPeers.contains(id), nodes.lookUp(id) == nil {
          votes[node, default: [:]][id, default: 0] += 1
        }
      }
    }
    for (node, counts) in votes.sorted(by: { $0.key < $1.key }) {
      let best = counts.max { ($0.value, $1.key) < ($1.value, $0.key) }
      if let best, best.value * 2 > counts.values.reduce(0, +) { _ = nodes.tie(best.key, to: node) }
    }
  }

  /// One node whose log never says its id, and one id that belongs to no log, belong together.
  private mutating func tieByElimination() {
    let nameless = lives.indices.filter { lives[$0].first != .max && !nodes.hasID($0) }
    guard nameless.count == 1, lives.count > 1 else { return }
    let ids = Set(
      drafts(of: .send, .receive).compactMap { draft in draft.kind == .send ? draft[.to] : draft[.from] })
    let unknown = ids.filter { nodes.lookUp($0) == nil && !mapping.unknownPeers.contains($0) }
    if unknown.count == 1, let id = unknown.first { _ = nodes.tie(id, to: nameless[0]) }
  }

  /// A term has one leader at most: who says that it leads is the one of whom others say so.
  private mutating func tieByLead() {
    var lookups = Lookups()
    let doubtful = indices(of: .leader).filter { index in
      drafts[index].values[.leader].map { lookups.node(of: $0, in: nodes) == nil } ?? false
    }
    guard !doubtful.isEmpty else { return }
    var leaders: [Int: Int] = [:]
    for draft in drafts(of: .role) where draft[.role] == Role.leader.word {
      if let term = draft.term { leaders[term] = leaders[term] ?? draft.node }
    }
    for draft in doubtful.map({ drafts[$0] }) {
      guard let id = draft[.leader], !mapping.unknownPeers.contains(id), nodes.lookUp(id) == nil,
        nodes.displayName(id) == nil, let leader = draft.term.flatMap({ leaders[$0] }), !nodes.hasID(leader, like: id)
      else { continue }
      _ = nodes.tie(nodes.common(id), to: leader)
    }
  }

  /// One of whom all others speak is the node that speaks of all but this one: parts of logs lack the lines in which their nodes say what
  /// they are called.
  private mutating func tieByAbsence() {
    let logged = lives.indices.filter { lives[$0].first != .max }
    guard logged.count > 2 else { return }
    var named: [String: Set<Int>] = [:]
    var peers: [String: Set<Int>] = [:]
    var others: [Int: Set<String>] = [:]
    var forms: [String: Set<String>] = [:]
    for index in drafts.indices {
      guard let id = drafts.peerID(at: index), !drafts[index].isDropped, !mapping.unknownPeers.contains(id) else {
        continue
      }
      let (draft, known) = (drafts[index], nodes.lookUp(id))
      if known != draft.node { others[draft.node, default: []].insert(known.map { "\($0)" } ?? nodes.common(id)) }
      // What has a name and no log is another one.
      guard known == nil, nodes.displayName(id) == nil else { continue }
      let name = nodes.common(id)
      named[name, default: []].insert(draft.node)
      if id != name { forms[name, default: []].insert(id) }
      // Who leads may say so itself.
      if draft.kind != .leader { peers[name, default: []].insert(draft.node) }
    }
    var ids: [Int: [String]] = [:]
    for (id, speakers) in named.sorted(by: { $0.key < $1.key }) {
      let silent = logged.filter { node in
        !(peers[id] ?? []).contains(node) && !nodes.hasID(node, like: id)
          && !(forms[id] ?? []).contains { nodes.hasID(node, asLongAs: $0) }
          && others[node]?.count ?? 0 >= logged.count - 1
      }
      guard silent.count == 1, speakers.union(silent).count == logged.count else { continue }
      ids[silent[0], default: []].append(id)
    }
    for (node, ids) in ids.sorted(by: { $0.key < $1.key }) where ids.count == 1 { _ = nodes.tie(ids[0], to: node) }
  }

  /// Some systems tell of one receipt in two lines; the first carries `merge: next`.
  ///
  /// The receipt stays at the first line, because what the node does in between follows from it.
  private mutating func mergeReceipts() {
    for sequence in sequences {
      for (place, index) in sequence.enumerated()
      where drafts.kind(at: index) == .receive && drafts[index].values[.merge] == "next" && !drafts[index].isDropped {
        let rest = sequence[(place + 1)...].prefix(8)
        guard let next = rest.first(where: { drafts[$0].kind == .receive && !drafts[$0].isDropped }),
          drafts[next].peer == drafts[index].peer, drafts[next][.type] == drafts[index][.type],
          drafts[next][.merge] == nil
        else { continue }
        drafts[index].verdict = drafts[next].verdict
        drafts[index].values[.detail] = drafts[next][.detail]
        drafts[index].values[.key] = drafts[next][.key]
        if drafts[index].term == nil { drafts[index].term = drafts[next].term }
        drafts[index].fields.join(drafts[next].fields)
        drafts[next].mergedInto = index
        drafts[next].isDropped = true
      }
    }
  }
}

extension Drafts {
  /// What the line of a draft calls the node of which it speaks.
  @inline(__always) fileprivate func peerID(at index: Int) -> String? {
    let attribute: Attribute
    switch kind(at: index) {
    case .send, .sendFailed, .late: attribute = .to
    case .receive: attribute = .from
    case .link, .member, .clock: attribute = .peer
    case .leader: attribute = .leader
    default: return nil
    }
    return self[index].values[attribute]
  }
}
