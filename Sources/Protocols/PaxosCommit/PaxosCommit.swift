import Simulator
import Timelines

/// Paxos Commit (Gray and Lamport, "Consensus on Transaction Commit", 2006, §4): an instance of Paxos for each resource manager decides
/// whether that one is prepared, and the transaction commits if all are. The last 2F + 1 nodes are the acceptors, the first of which leads;
/// all others are the N resource managers.
///
/// **Guarantees** that no node commits while another aborts, whatever the network does, and an end while F + 1 acceptors can be reached.
/// Without failures it costs (N + 1)(F + 3) − 4 messages and five delays; with F = 0 it is two-phase commit, and that has four.
struct PaxosCommit: Deciding {
  struct Settings: Hashable, Sendable {
    /// An odd number; in a run of one node that one is both.
    var acceptors: Int
    /// How long a prepared node waits before it asks the next acceptor to bring it to an end.
    var inquiry: ClosedRange<Elapsed>
    var unwilling: [NodeID]
    /// The mistake `ignoresAccepted`: who takes over aborts, whatever the acceptors tell it.
    var ignoresAccepted: Bool
  }

  /// What an acceptor has accepted in one instance.
  struct Acceptance: Hashable, Sendable {
    var ballot: Ballot
    var isPrepared: Bool
  }

  struct Persistent: Hashable, Sendable {
    /// Of a resource manager.
    var isPrepared = false
    var hasCommitted: Bool?
    /// Of an acceptor, for all instances at once. Ballot 0 of each belongs to its resource manager.
    var promised = Ballot.none
    /// By resource manager.
    var accepted: [Acceptance?]
  }

  /// Those of Paxos are about all instances at once, but for a resource manager's own.
  enum Message: Hashable, Sendable {
    case prepare
    /// Phase 2a of ballot 0. The first one that the leader hears begins the commit.
    case vote(isPrepared: Bool)
    case inquiry
    case phase1a(Ballot)
    case phase1b(Ballot, [Acceptance?])
    case phase2a(Ballot, arePrepared: [Bool])
    case phase2b(Ballot)
    case outcome(commits: Bool)
  }

  enum Timer: Hashable, Sendable { case inquiry }

  /// A ballot that this acceptor leads.
  private struct Attempt {
    var ballot: Ballot
    /// What it has asked to be accepted; nil in phase 1.
    var commits: Bool?
    var answered: Set<NodeID> = []
    var heard: [Acceptance?] = []
    /// Those by whose promises it has gone; none in phase 1 and in ballot 0.
    var informants: Set<NodeID> = []
  }

  private(set) var persistent: Persistent
  private var attempt: Attempt?
  /// Who has asked how it ended since this node began its last ballot.
  private var inquirers: Set<NodeID> = []
  private var hasAskedAll = false
  private var inquiries = 0
  private var clients: [Int] = []
  private let me: NodeID
  private let managers: [NodeID]
  private let acceptors: [NodeID]
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    (me, self.settings) = (node, settings)
    let nodes = (0..<count).map { NodeID($0) }
    acceptors = nodes.suffix(settings.acceptors)
    managers = Array(nodes.prefix(max(1, count - settings.acceptors)))
    self.persistent = persistent ?? Persistent(accepted: managers.map { _ in nil })
    if me == acceptors[0] { attempt = Attempt(ballot: .none, commits: true) }
  }

  static var isSingleDecree: Bool { true }
  var decidedCount: Int { persistent.hasCommitted == nil ? 0 : 1 }
  func decision(in slot: Int) -> String { persistent.hasCommitted == true ? "commit" : "abort" }
  private var quorum: Int { acceptors.count / 2 + 1 }

  mutating func start(_ turn: inout Turn<Message, Timer>) { waitForEnd(&turn) }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .prepare: vote(&turn)
    case .outcome(let commits): end(commits, &turn)
    case .vote(let isPrepared): receiveVote(isPrepared, from: source, &turn)
    case .inquiry: takeOver(for: source, &turn)
    case .phase1a(let ballot):
      guard ballot >= persistent.promised else { return }
      persistent.promised = ballot
      send(.phase1b(ballot, persistent.accepted), to: [source], &turn)
    case .phase1b(let ballot, let accepted): receivePromise(ballot, accepted, from: source, &turn)
    case .phase2a(let ballot, let arePrepared):
      guard ballot >= persistent.promised else { return }
      (persistent.promised, persistent.accepted) = (
        ballot, arePrepared.map { Acceptance(ballot: ballot, isPrepared: $0) }
      )
      send(.phase2b(ballot), to: [source], &turn)
    case .phase2b(let ballot): receiveAcceptance(ballot, from: source, &turn)
    }
  }

  /// A node that has two roles needs no message from one to the other.
  private mutating func send(_ message: Message, to nodes: [NodeID], _ turn: inout Turn<Message, Timer>) {
    for node in nodes where node != me { turn.send(message, to: node) }
    if nodes.contains(me) { receive(message, from: me, &turn) }
  }

  // MARK: Resource managers

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    guard managers.contains(me) else {
      return turn.respond(
        "ask a resource manager", to: number, succeeded: false, code: "wrong-node", leader: managers[0])
    }
    guard !persistent.isPrepared, persistent.hasCommitted == nil else {
      return turn.respond("too late", to: number, succeeded: false, code: "too-late")
    }
    clients.append(number)
    vote(&turn)
  }

  /// F + 1 acceptors are enough as long as none fails.
  private mutating func vote(_ turn: inout Turn<Message, Timer>) {
    guard !persistent.isPrepared, persistent.hasCommitted == nil else { return }
    persistent.isPrepared = !settings.unwilling.contains(me)
    if !persistent.isPrepared { end(false, &turn) }
    waitForEnd(&turn)
    send(.vote(isPrepared: persistent.isPrepared), to: Array(acceptors.prefix(quorum)), &turn)
  }

  private func waitForEnd(_ turn: inout Turn<Message, Timer>) {
    guard persistent.isPrepared, persistent.hasCommitted == nil else { return }
    turn.setTimer(.inquiry, after: turn.random.draw(in: settings.inquiry))
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    inquiries += 1
    waitForEnd(&turn)
    send(.inquiry, to: [acceptors[inquiries % acceptors.count]], &turn)
  }

  private mutating func end(_ commits: Bool, _ turn: inout Turn<Message, Timer>) {
    guard persistent.hasCommitted == nil else { return }
    persistent.hasCommitted = commits
    turn.cancelTimer(.inquiry)
    turn.recordDecide(decision(in: 1))
    for client in clients {
      turn.respond(decision(in: 1), to: client, succeeded: commits, code: commits ? "" : "aborted")
    }
  }

  // MARK: Acceptors

  /// Only ballot 0 can bring "prepared" into an instance, so that a single "aborted" of a resource manager settles everything.
  private mutating func receiveVote(_ isPrepared: Bool, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    if me == acceptors[0], !isPrepared {
      let isNews = persistent.hasCommitted == nil
      announce(false, &turn)
      let heard = Set(managers.filter { $0 == source || persistent.accepted[Int($0.index)]?.ballot == Ballot.none })
      if isNews { turn.recordRound("aborts on a no", counting: "votes", of: heard, among: managers) }
      return
    }
    if me == acceptors[0], !hasAskedAll {
      hasAskedAll = true
      send(.prepare, to: managers.filter { $0 != source }, &turn)
    }
    guard persistent.promised == .none, persistent.accepted[Int(source.index)] == nil else { return }
    persistent.accepted[Int(source.index)] = Acceptance(ballot: .none, isPrepared: isPrepared)
    // One message for all instances.
    if persistent.accepted.allSatisfy({ $0?.isPrepared == true }) { send(.phase2b(.none), to: [acceptors[0]], &turn) }
  }

  private mutating func takeOver(for manager: NodeID, _ turn: inout Turn<Message, Timer>) {
    if let commits = persistent.hasCommitted { return send(.outcome(commits: commits), to: [manager], &turn) }
    // One ballot answers all who ask. Only one who asks again shows that it has had its time.
    if attempt != nil, !inquirers.isEmpty, inquirers.insert(manager).inserted { return }
    inquirers = [manager]
    let ballot = Ballot.next(
      after: persistent.promised, for: NodeID(acceptors.firstIndex(of: me) ?? 0), of: acceptors.count)
    attempt = Attempt(ballot: ballot, heard: managers.map { _ in nil })
    let leader = me == acceptors[0] ? nil : acceptors[0]
    let whose = leader.map { "in place of the leader, \(turn.name($0))" } ?? "of its own"
    turn.recordMilestone(
      "takes-over", "begins a ballot \(whose): a prepared node has asked how it ended", peer: leader)
    send(.phase1a(ballot), to: acceptors, &turn)
  }

  /// An instance in which a majority has accepted nothing is free, and is aborted.
  private mutating func receivePromise(
    _ ballot: Ballot, _ accepted: [Acceptance?], from source: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    guard var current = attempt, current.ballot == ballot, current.commits == nil else { return }
    current.answered.insert(source)
    current.heard = zip(current.heard, accepted).map { [$0, $1].compactMap(\.self).max { $0.ballot < $1.ballot } }
    attempt = current
    guard current.answered.count >= quorum else { return }
    let arePrepared = current.heard.map { $0?.isPrepared == true && !settings.ignoresAccepted }
    let commits = !arePrepared.contains(false)
    turn.recordRound(
      "proposes \(commits ? "commit" : "abort")", counting: "promises", of: current.answered, among: acceptors)
    attempt = Attempt(ballot: ballot, commits: commits, heard: current.heard, informants: current.answered)
    send(.phase2a(ballot, arePrepared: arePrepared), to: acceptors, &turn)
  }

  private mutating func receiveAcceptance(_ ballot: Ballot, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard attempt?.ballot == ballot, let commits = attempt?.commits else { return }
    attempt?.answered.insert(source)
    guard let answered = attempt?.answered, answered.count >= quorum else { return }
    if persistent.hasCommitted == nil {
      turn.recordRound(commits ? "commits" : "aborts", counting: "acceptances", of: answered, among: acceptors)
      let deed = (commits ? "commits" : "aborts") + (me == acceptors[0] ? "" : " in the leader’s place")
      // Another acceptor may have heard more, so it matters whose word counts.
      let informants = attempt?.ballot == Ballot.none ? answered : attempt?.informants ?? []
      let other = informants.count == 2 && informants.contains(me) ? informants.first { $0 != me } : nil
      let reason = grounds(commits, with: other.map(turn.name))
      turn.recordMilestone(
        "terminates", acceptors.count == 1 ? deed : "\(deed): \(reason.text)", peer: reason.namesOther ? other : nil)
    }
    announce(commits, &turn)
  }

  /// Why its ballot ends as it does.
  ///
  /// - Parameter other: the acceptor that makes a majority with this one, if one is enough.
  private func grounds(_ commits: Bool, with other: String?) -> (text: String, namesOther: Bool) {
    let (majority, heard) = ("\(quorum) of \(acceptors.count) acceptors", attempt?.heard ?? [])
    let both = other.map { "it and \($0)" }
    if commits {
      // In a later ballot, each may have had only some of them.
      guard attempt?.ballot == Ballot.none else {
        return ("\(both ?? majority) had all votes between them", both != nil)
      }
      return ("\(both.map { "\($0), \(majority)," } ?? majority) have all votes", both != nil)
    }
    let refusals = heard.compactMap(\.self).filter { !$0.isPrepared }
    if refusals.contains(where: { $0.ballot == .none }) { return ("it finds a no", false) }
    if !refusals.isEmpty { return ("an earlier ballot has proposed that", false) }
    let missing = heard.count { $0 == nil }
    if missing == 0 { return ("\(majority) agree", false) }
    // That was so when they promised; a vote may have come since.
    let lack = missing == heard.count ? "had heard no vote" : "lacked \(missing) of \(heard.count) votes"
    return ("\(both ?? majority) \(lack)", both != nil)
  }

  private mutating func announce(_ commits: Bool, _ turn: inout Turn<Message, Timer>) {
    attempt = nil
    end(commits, &turn)
    send(.outcome(commits: commits), to: managers, &turn)
  }
}

extension PaxosCommit.Message: MessagePayload {
  static let kinds = [
    MessageKind("prepare", class: .ask), MessageKind("prepared", class: .yes), MessageKind("refused", class: .no),
    MessageKind("inquiry", class: .ask), MessageKind("phase 1a", class: .ask), MessageKind("phase 1b", class: .yes),
    MessageKind("phase 2a", class: .append), MessageKind("phase 2b", class: .ok), MessageKind("commit", class: .other),
    MessageKind("abort", class: .other),
  ]

  var kind: Int {
    switch self {
    case .prepare: 0
    case .vote(let isPrepared): isPrepared ? 1 : 2
    case .inquiry: 3
    case .phase1a: 4
    case .phase1b: 5
    case .phase2a: 6
    case .phase2b: 7
    case .outcome(let commits): commits ? 8 : 9
    }
  }

  var term: Term {
    switch self {
    case .phase1a(let ballot), .phase1b(let ballot, _), .phase2a(let ballot, _), .phase2b(let ballot): ballot.term
    default: .unknown
    }
  }
}
