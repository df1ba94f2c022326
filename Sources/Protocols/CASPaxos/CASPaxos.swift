import Simulator
import Timelines

/// A replicated state without a leader and without a log (Rystsov, "CASPaxos: Replicated State Machines without logs", 2018, §2). Whoever
/// is asked runs both phases of Paxos. But where Paxos proposes again the value that it finds, this one changes it by the client's command.
///
/// **Guarantees** that all acknowledged changes form one chain, each made of the one before; so reads and writes are linearizable. Any
/// majority will do at any time: after a crash nobody waits for an election.
///
/// **Does not guarantee** progress while several nodes are asked at once, since each ballot outbids the one before; random pauses make that
/// rare. Every command takes two round trips and carries the whole state.
struct CASPaxos: NodeProgram {
  struct Settings: Hashable, Sendable {
    /// How long a node waits, for a majority or after a refusal, before it begins another ballot.
    var patience: ClosedRange<Elapsed>
    /// The mistake of this name.
    var keepsOwnState: Bool
  }

  /// All keys together. It keeps the answers too, so that a command whose ballot seemed to fail is not executed twice.
  struct State: Hashable, Sendable {
    /// In which it was accepted.
    var ballot = Ballot.none
    var registers = Registers()
    /// How many writes have led to it.
    var version = 0
    /// What the last of them has made of its key: "x=2". It is only there to be seen.
    var lastWrite = ""
  }

  struct Persistent: Hashable, Sendable {
    var promised = Ballot.none
    var accepted = State()
  }

  enum Message: Hashable, Sendable {
    case prepare(Ballot)
    case promise(Ballot, State)
    /// The command, and what the state has for its key, are only there to be seen.
    case accept(State, command: String, result: String)
    case accepted(Ballot, command: String)
    case nack(Ballot, promised: Ballot)
  }

  /// One try at the first command that waits.
  private struct Round {
    var ballot: Ballot
    /// The latest that was found, and in the second phase what has been made of it.
    var state: State
    /// Who has promised, and in the second phase who has accepted.
    var heard: Set<NodeID>
    /// Known in the second phase.
    var answer: String?
  }

  enum Timer: Hashable, Sendable {
    case patience
  }

  private(set) var persistent: Persistent
  private(set) var deeds = SharedList<Deed>()
  private var waiting: [(command: String, number: Int)] = []
  private var round: Round?
  private var highestHeard = Ballot.none
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    (self.settings, self.persistent) = (settings, persistent ?? Persistent())
  }

  static func reading(_ command: String) -> ClientCommand? { ClientCommand(assignment: command) }

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    guard !waiting.contains(where: { $0.number == number }) else { return }
    if let key = ClientCommand.key(readBy: command) { deeds.append(.wasAsked(request: number, key: key)) }
    waiting.append((command, number))
    if waiting.count == 1 { prepare(&turn) }
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    if !waiting.isEmpty {
      turn.recordMilestone("retries", "tries again with a higher ballot: it has waited for a random time")
    }
    prepare(&turn)
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .prepare(let ballot):
      if heed(ballot, of: source, &turn) { turn.send(.promise(ballot, persistent.accepted), to: source) }
    case .accept(let state, let command, _):
      guard heed(state.ballot, of: source, &turn) else { return }
      accept(state, &turn)
      turn.send(.accepted(state.ballot, command: command), to: source)
    case .promise(let ballot, let state):
      guard let found = round?.state, round?.ballot == ballot, round?.answer == nil else { return }
      if found.ballot < state.ballot, settings.keepsOwnState {
        turn.recordMilestone(
          "ignores", "keeps its own state, though \(turn.name(source)) has a later one", peer: source)
      } else if found.ballot < state.ballot {
        round?.state = state
        turn.recordMilestone(
          "finds", "goes on from \(turn.name(source))’s state, of a later ballot: nobody has to lead", peer: source)
      }
      hear(source, &turn)
    case .accepted(let ballot, _): if round?.ballot == ballot { hear(source, &turn) }
    case .nack(let ballot, let promised):
      highestHeard = max(highestHeard, promised)
      if round?.ballot == ballot { giveWay(&turn) }
    }
  }

  // MARK: The acceptor

  /// Promises `ballot` and returns true, or refuses it.
  private mutating func heed(_ ballot: Ballot, of source: NodeID, _ turn: inout Turn<Message, Timer>) -> Bool {
    guard persistent.promised <= ballot else {
      turn.send(.nack(ballot, promised: persistent.promised), to: source)
      return false
    }
    persistent.promised = ballot
    if round != nil, round?.answer == nil { giveWay(&turn) }
    return true
  }

  private mutating func accept(_ state: State, _ turn: inout Turn<Message, Timer>) {
    for (name, value) in state.registers.changes(since: persistent.accepted.registers) {
      turn.recordLearn(name, value: value ?? "nothing")
    }
    persistent.accepted = state
  }

  // MARK: The proposer

  private mutating func prepare(_ turn: inout Turn<Message, Timer>) {
    guard !waiting.isEmpty else { return turn.cancelTimer(.patience) }
    persistent.promised = Ballot.next(after: max(persistent.promised, highestHeard), for: turn.me, of: turn.nodeCount)
    round = Round(ballot: persistent.promised, state: persistent.accepted, heard: [])
    turn.setTimer(.patience, after: turn.random.draw(in: settings.patience))
    turn.broadcast(.prepare(persistent.promised))
    hear(turn.me, &turn)
  }

  private mutating func giveWay(_ turn: inout Turn<Message, Timer>) {
    round = nil
    turn.recordMilestone(
      "outbid", "loses to a higher ballot: without a leader, commands collide")
  }

  private mutating func hear(_ node: NodeID, _ turn: inout Turn<Message, Timer>) {
    round?.heard.insert(node)
    guard var round, round.heard.count > turn.nodeCount / 2, let (command, number) = waiting.first else { return }
    if let answer = round.answer { return finish(round, answer, &turn) }
    let isRead = ClientCommand.key(readBy: command) != nil
    let isWrite = !isRead && round.state.registers.answer(to: number) == nil
    // A read is written back too: what it has found may be on no majority yet.
    round.answer = round.state.registers.apply(command, number: isRead ? nil : number)
    let result = Self.reading(command)?.key.map { round.state.registers.apply("get \($0)", number: nil) } ?? command
    if isWrite {
      round.state.version += 1
      round.state.lastWrite = result
    }
    (round.state.ballot, round.heard) = (round.ballot, [])
    self.round = round
    accept(round.state, &turn)
    turn.broadcast(.accept(round.state, command: command, result: result))
    hear(turn.me, &turn)
  }

  private mutating func finish(_ round: Round, _ answer: String, _ turn: inout Turn<Message, Timer>) {
    let (command, number) = waiting.removeFirst()
    if let said = Self.reading(command), let key = said.key {
      let version = round.state.version
      deeds.append(
        said.function == "read"
          ? .read(request: number, key: key, index: version) : .acknowledged(key: key, index: version))
    }
    turn.recordDecide(command, term: round.ballot.term)
    turn.tell(answer, to: number)
    self.round = nil
    prepare(&turn)
  }
}

extension CASPaxos: ServingClients {
  static var counted: String { "version" }
}

extension CASPaxos.Message: MessagePayload {
  static let kinds = [
    MessageKind("prepare", class: .ask), MessageKind("promise", class: .yes), MessageKind("accept", class: .append),
    MessageKind("accepted", class: .ok), MessageKind("nack", class: .no),
  ]

  private var parts: (kind: Int, ballot: Ballot, command: String?) {
    switch self {
    case .prepare(let ballot): (0, ballot, nil)
    case .promise(let ballot, _): (1, ballot, nil)
    case .accept(let state, let command, _): (2, state.ballot, command)
    case .accepted(let ballot, let command): (3, ballot, command)
    case .nack(let ballot, _): (4, ballot, nil)
    }
  }

  var kind: Int { parts.kind }
  var term: Term { parts.ballot.term }

  func detail(naming nodes: [String]) -> String {
    switch self {
    case .accept(_, _, let result): result
    case .promise(_, let state): state.lastWrite
    default: ""
    }
  }

  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    parts.command.map { command in
      var content = MessageContent()
      content.value = label(command)
      return content
    }
  }
}
