import Simulator
import Timelines

// Changes of the members (chapter 4). A configuration is an entry of the log, and "takes effect on each server as soon as it is added
// to that server's log". What keeps two leaders out of one term is that a majority of any configuration shares a node with a majority
// of the next: they differ in one voter (§4.1), or a joint one stands between them (§4.3).

extension Raft {
  struct Configuration: Hashable, Sendable {
    var members: Membership
    /// The entry that says so; 0 for that of the start.
    var index: Int
  }

  /// What an operator can ask for in the place of a command.
  enum Order: Hashable {
    /// `add D`, or `promote D` of a learner.
    case add(NodeID)
    /// `learner D`: it is sent the log and does not vote (§4.2.1).
    case learner(NodeID)
    /// `remove D`.
    case remove(NodeID)
    /// `voters C D E`, by joint consensus.
    case voters([NodeID])
    /// `transfer D`: see `Raft+Transfer.swift`.
    case transfer(NodeID)

    /// What an order begins with, whether or not the rest can be read.
    static let verbs = ["add ", "promote ", "learner ", "remove ", "voters ", "transfer "]

    init?(_ command: String, names: [String]) {
      let words = command.split(separator: " ").map(String.init)
      let nodes = words.dropFirst().compactMap { names.firstIndex(of: $0) }.map { NodeID($0) }
      guard let first = nodes.first, nodes.count == words.count - 1 else { return nil }
      switch (words[0], nodes.count) {
      case ("add", 1), ("promote", 1): self = .add(first)
      case ("learner", 1): self = .learner(first)
      case ("remove", 1): self = .remove(first)
      case ("transfer", 1): self = .transfer(first)
      case ("voters", _): self = .voters(Set(nodes).sorted())
      default: return nil
      }
    }
  }

  // MARK: What a node has

  /// The last configuration up to `index`, which is not before the snapshot; nil without a service.
  func configuration(at index: Int) -> Configuration? {
    guard let service = settings.service else { return nil }
    let entries = stored.log.prefix(max(0, index - base.index))
    guard let place = entries.lastIndex(where: { $0.members != nil }), let members = entries[place].members else {
      return stored.snapshot?.configuration ?? Configuration(members: service.members, index: 0)
    }
    return Configuration(members: members, index: base.index + place + 1)
  }

  /// After the log has changed: a configuration that is overwritten falls back to the one before.
  mutating func reconfigure(_ turn: inout Turn<Message, Timer>) {
    let latest = configuration(at: lastIndex)
    guard latest != configuration else { return }
    configuration = latest
    recordConfiguration(&turn)
  }

  func recordConfiguration(_ turn: inout Turn<Message, Timer>) {
    guard let configuration else { return }
    var members = configuration.members
    members.index = configuration.index == 0 ? nil : configuration.index
    turn.recordMembership(members)
  }

  /// The latest configuration and, until that is known to be committed, the one before it.
  private var concerned: [Membership] {
    guard let configuration else { return [] }
    let before = configuration.index > commitIndex ? self.configuration(at: configuration.index - 1) : nil
    return [configuration, before].compactMap { $0?.members }
  }

  /// Whether the leader sends its log to `peer`. One that is removed is sent the entry that says so, until that is committed.
  func isServed(_ peer: NodeID) -> Bool {
    !isService || concerned.contains { ($0.voters + $0.outgoing + $0.learners).contains(peer) }
  }

  /// "A server that is not part of its own latest configuration should still start new elections, as it might still be needed until
  /// the Cnew entry is committed" (§4.2.2).
  var mayStand: Bool { configuration == nil || !isWitness && concerned.contains { $0.electors.contains(me) } }

  // MARK: The leader changes it

  mutating func obey(_ order: Order, _ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    guard let configuration else { return }
    var members = configuration.members
    switch order {
    case .transfer(let node): return beginTransfer(to: node, number: number, &turn)
    case .add(let node): members.voters = Set(members.voters + [node]).sorted()
    case .learner(let node) where members.voters.contains(node):
      return turn.respond("votes already", to: number, succeeded: false, code: "votes-already")
    case .learner(let node): members.learners = Set(members.learners + [node]).sorted()
    case .remove(let node):
      members.voters.removeAll { $0 == node }
      members.learners.removeAll { $0 == node }
    case .voters(let nodes):
      if nodes != members.voters, !settings.flaws.contains(.jumps) { members.outgoing = members.voters }
      members.voters = nodes
    }
    members.learners.removeAll(where: members.voters.contains)
    if let reason = objection(to: members, after: configuration) {
      return turn.respond(reason, to: number, succeeded: false, code: reason.replacing(" ", with: "-"))
    }
    propose(Entry(term: stored.currentTerm, command: command, request: number, members: members), &turn)
  }

  /// The subtle condition is the second, which the dissertation lacks (Ongaro, "bug in single-server membership changes", raft-dev,
  /// July 2015). Two leaders may each begin a change of one voter from the same configuration; what they make differs in two, and
  /// their majorities need not meet. An entry of the newer term on a majority of the old configuration keeps the other one from ever
  /// being elected again.
  private func objection(to members: Membership, after current: Configuration) -> String? {
    if current.index > commitIndex || !current.members.outgoing.isEmpty { return "change under way" }
    if !isEstablished, !settings.flaws.contains(.changesEarly) { return "too early" }
    let witnesses = settings.service?.witnesses ?? []
    return members.voters.allSatisfy(witnesses.contains) ? "nobody could lead" : nil
  }

  /// Once a joint configuration is committed, the new one alone follows; once that is, a leader that is no part of it steps down.
  mutating func completeChange(_ turn: inout Turn<Message, Timer>) {
    guard role == .leader, let configuration, configuration.index <= commitIndex else { return }
    var members = configuration.members
    if !members.outgoing.isEmpty {
      members.outgoing = []
      propose(Entry(term: stored.currentTerm, command: "leave joint", request: nil, members: members), &turn)
    } else if !members.voters.contains(me) {
      broadcastAppendEntries(&turn)
      becomeFollower(Cause("is removed"), &turn)
    }
  }
}
