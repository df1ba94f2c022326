import Simulator
import Timelines

/// Fast Paxos (Lamport, "Fast Paxos", 2006) for one value. In ballot 0 anybody sends its value straight to the acceptors, which take the
/// first that comes and tell everybody: two message delays from a client's wish to the decision, where classic Paxos needs four.
///
/// **Guarantees** agreement and validity as Paxos does. The price is a larger quorum, three quarters of the nodes, so that any two fast
/// quorums and any majority have a node in common; and a *collision* where values compete, which a classic ballot has to mend.
struct FastPaxos: Deciding {
  struct Settings: Hashable, Sendable {
    /// How long a proposer waits for a decision before it begins a classic ballot.
    var patience: ClosedRange<Elapsed>
    /// The mistake `majorityIsFast`: a majority decides in the fast ballot too.
    var majorityIsFast: Bool
  }

  struct Persistent: Hashable, Sendable {
    var promised = Ballot.none
    /// In the fast ballot its number is 0.
    var accepted: Paxos.Acceptance?
    var decided: String?
  }

  enum Message: Hashable, Sendable {
    /// In the fast ballot.
    case propose(String)
    case prepare(Ballot)
    case promise(Ballot, Paxos.Acceptance?)
    case accept(Ballot, String)
    /// To all, who count.
    case accepted(Ballot, String)
    /// To who prepares too late.
    case decided(String)
  }

  enum Timer: Hashable, Sendable { case patience }

  private(set) var persistent: Persistent
  private(set) var lastRequest: String?
  private var clients: [(number: Int, command: String)] = []
  /// By ballot; only looked up.
  private var tallies: [Ballot: Tally<String>] = [:]
  /// The classic ballot in whose first phase this node is, and the promises for it.
  private var attempt: (ballot: Ballot, promises: Tally<Paxos.Acceptance?>)?
  private let me: NodeID
  private let nodeCount: Int
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    (me, nodeCount, self.settings, self.persistent) = (node, count, settings, persistent ?? Persistent())
  }

  static var isSingleDecree: Bool { true }
  var decidedCount: Int { persistent.decided == nil ? 0 : 1 }
  func decision(in slot: Int) -> String { persistent.decided ?? "" }

  private var majority: Int { nodeCount / 2 + 1 }
  /// The least q with 2q + majority > 2n.
  private var fastQuorum: Int { settings.majorityIsFast ? majority : (2 * nodeCount - majority) / 2 + 1 }

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    if turn.answerRead(command, number: number, from: [persistent.decided]) { return }
    if !clients.contains(where: { $0.number == number }) { clients.append((number, command)) }
    guard persistent.decided == nil else { return answerClients(&turn) }
    guard lastRequest == nil else { return }
    lastRequest = command
    turn.setTimer(.patience, after: turn.random.draw(in: settings.patience))
    tellAll(.propose(command), &turn)
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) { prepare(&turn) }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .propose(let value): if persistent.accepted == nil { accept(value, in: .none, &turn) }
    case .accept(let ballot, let value): if persistent.accepted?.ballot != ballot { accept(value, in: ballot, &turn) }
    case .accepted(let ballot, let value): count(value, in: ballot, by: source, &turn)
    case .decided(let value): decide(value, in: nil, &turn)
    case .promise(let ballot, let accepted): receivePromise(ballot, accepted, from: source, &turn)
    case .prepare(let ballot):
      if let decided = persistent.decided { return turn.send(.decided(decided), to: source) }
      guard ballot >= persistent.promised else { return }
      persistent.promised = ballot
      turn.send(.promise(ballot, persistent.accepted), to: source)
    }
  }

  private mutating func tellAll(_ message: Message, _ turn: inout Turn<Message, Timer>) {
    turn.broadcast(message)
    receive(message, from: me, &turn)
  }

  private mutating func accept(_ value: String, in ballot: Ballot, _ turn: inout Turn<Message, Timer>) {
    guard ballot >= persistent.promised else { return }
    (persistent.promised, persistent.accepted) = (ballot, Paxos.Acceptance(ballot: ballot, value: value))
    tellAll(.accepted(ballot, value), &turn)
  }

  // MARK: Learning

  private mutating func count(_ value: String, in ballot: Ballot, by node: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard persistent.decided == nil, tallies[ballot, default: Tally()].add(value, by: node), let tally = tallies[ballot]
    else {
      return
    }
    let quorum = ballot == .none ? fastQuorum : majority
    if tally.count(of: value) >= quorum {
      if ballot == .none, lastRequest == value {
        turn.recordMilestone("fast", "decides \(value) in the fast ballot: \(quorum) of \(nodeCount) have accepted it")
      }
      return decide(value, in: ballot, &turn)
    }
    // The first node need not wait once no value can reach the quorum any more.
    let most = tally.counts.map(\.count).max() ?? 0
    guard me == NodeID(0), persistent.promised == .none, most + nodeCount - tally.total < quorum, ballot == .none else {
      return
    }
    let reason = "no value can reach \(quorum) of \(nodeCount) any more"
    turn.recordMilestone("collision", "sees a collision in the fast ballot, and begins a classic one: \(reason)")
    prepare(&turn)
  }

  private mutating func decide(_ value: String, in ballot: Ballot?, _ turn: inout Turn<Message, Timer>) {
    guard persistent.decided == nil else { return }
    (persistent.decided, attempt) = (value, nil)
    turn.cancelTimer(.patience)
    turn.recordDecide(value, term: ballot?.term ?? .unknown)
    answerClients(&turn)
  }

  private mutating func answerClients(_ turn: inout Turn<Message, Timer>) {
    for client in clients {
      let isOwn = client.command == persistent.decided
      turn.respond(decision(in: 1), to: client.number, succeeded: isOwn, code: isOwn ? "" : "other-value")
    }
    clients = []
  }

  // MARK: Classic ballots

  private mutating func prepare(_ turn: inout Turn<Message, Timer>) {
    let ballot = Ballot.next(after: persistent.promised, for: me, of: nodeCount)
    (persistent.promised, attempt) = (ballot, (ballot, Tally()))
    turn.setTimer(.patience, after: turn.random.draw(in: settings.patience))
    turn.broadcast(.prepare(ballot))
    receivePromise(ballot, persistent.accepted, from: me, &turn)
  }

  /// Of the latest ballot that a majority tells of, the most frequent value. A classic ballot has only one; and a value that a fast
  /// quorum has accepted is that of more than half of any majority.
  private mutating func receivePromise(
    _ ballot: Ballot, _ accepted: Paxos.Acceptance?, from source: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    guard attempt?.ballot == ballot else { return }
    attempt?.promises.add(accepted, by: source)
    guard let promises = attempt?.promises, promises.total >= majority else { return }
    let told = promises.counts.compactMap { accepted, count in
      accepted.map { (ballot: $0.ballot, count: count, value: $0.value) }
    }
    let likeliest = told.max { ($0.ballot, $0.count) < ($1.ballot, $1.count) }
    guard let value = likeliest?.value ?? lastRequest else { return }
    if let likeliest, likeliest.ballot == .none {
      let isTie = !settings.majorityIsFast && told.count { $0.count == likeliest.count } > 1
      let reason =
        isTie
        ? "the promises tie, so that it is free to choose"
        : "\(likeliest.count) of the \(promises.total) that have promised had accepted it"
      turn.recordMilestone("picks", "picks \(value) for the classic ballot: \(reason)")
    }
    attempt = nil
    tellAll(.accept(ballot, value), &turn)
  }
}

extension FastPaxos.Message: MessagePayload {
  static let kinds = [
    MessageKind("propose", class: .append), MessageKind("prepare", class: .ask), MessageKind("promise", class: .yes),
    MessageKind("accept", class: .append), MessageKind("accepted", class: .ok), MessageKind("decided", class: .other),
  ]

  var kind: Int {
    switch self {
    case .propose: 0
    case .prepare: 1
    case .promise: 2
    case .accept: 3
    case .accepted: 4
    case .decided: 5
    }
  }

  var term: Term {
    switch self {
    case .prepare(let ballot), .promise(let ballot, _), .accept(let ballot, _), .accepted(let ballot, _): ballot.term
    case .propose, .decided: .unknown
    }
  }

  private var value: String? {
    switch self {
    case .propose(let value), .accept(_, let value), .accepted(_, let value), .decided(let value): value
    case .promise(_, let accepted): accepted?.value
    case .prepare: nil
    }
  }

  func detail(naming nodes: [String]) -> String { value ?? "" }

  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    var content = MessageContent()
    content.value = value.map(label)
    return content
  }
}
