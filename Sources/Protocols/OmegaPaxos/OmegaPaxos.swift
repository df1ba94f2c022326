import Simulator
import Timelines

/// Paxos in which only the node that ``Omega`` names begins ballots: "to guarantee progress, a distinguished proposer must be selected"
/// (Lamport, "Paxos Made Simple", 2001, §2.4). Nothing in it is drawn at random.
///
/// **Guarantees** agreement and validity as ``Paxos`` does, whatever the detector says; and that every node which knows of a wish decides, once a
/// majority runs and a ballot takes less than its timeout.
///
/// **Does not guarantee** an end in a network without bounds: there Ω cannot be built, or Fischer, Lynch and Paterson would be wrong.
struct OmegaPaxos: NodeProgram {
  struct Settings: Hashable, Sendable {
    var paxos: Paxos.Settings
    /// How often a node that waits for a decision says so.
    var heartbeat: Elapsed
    /// After how long a silence a node is suspected, at first.
    var patience: Elapsed
  }

  enum Message: Hashable, Sendable {
    case paxos(Paxos.Message)
    /// I run, know of no decision, and a client wants this.
    case alive(wish: String)
  }

  enum Timer: Hashable, Sendable {
    case paxos(Paxos.Timer)
    case heartbeat
    case silence(of: NodeID)
  }

  private(set) var paxos: Paxos
  private var omega: Omega
  private let heartbeat: Elapsed
  /// Whether Paxos would begin a ballot, if this node were trusted.
  private var isHeldBack = true

  init(node: NodeID, of count: Int, settings: Settings, persistent: Paxos.Persistent?) {
    paxos = Paxos(node: node, of: count, settings: settings.paxos, persistent: persistent)
    omega = Omega(of: node, patience: settings.patience)
    heartbeat = settings.heartbeat
  }

  var persistent: Paxos.Persistent { paxos.persistent }

  static func reading(_ command: String) -> ClientCommand? { Paxos.reading(command) }

  mutating func start(_ turn: inout Turn<Message, Timer>) { withPaxos(&turn) { $0.start(&$1) } }

  /// Paxos has its wish before it hears of the request, so that it only notes whom to answer.
  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    if ClientCommand.key(readBy: command) == nil { want(command, &turn) }
    withPaxos(&turn) { $0.request(command, number: number, &$1) }
    guard ClientCommand.key(readBy: command) == nil, paxos.stored.decided == nil, omega.trusted != turn.me else {
      return
    }
    let text = "is asked for \(command) and begins no ballot: Ω names \(turn.name(omega.trusted))"
    turn.recordMilestone("holds-back", text, peer: omega.trusted)
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .paxos(let message): withPaxos(&turn) { $0.receive(message, from: source, &$1) }
    case .alive(let wish):
      if let decision = paxos.stored.decision { return turn.send(.paxos(.decided(decision)), to: source) }
      listen(to: source, &turn)
      want(wish, &turn)
    }
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    guard paxos.stored.decided == nil, let wish = paxos.wish else { return }
    switch timer {
    case .paxos(.timeout): withPaxos(&turn) { $0.expire(.timeout, &$1) }
    case .paxos(.backoff): isHeldBack = true
    case .heartbeat:
      turn.broadcast(.alive(wish: wish))
      turn.setTimer(.heartbeat, after: heartbeat)
    case .silence(let node):
      turn.recordDetect(node, reason: "it has been silent for at least \(omega.patience(with: node))", code: "silence")
      omega.suspect(node)
    }
    guard isHeldBack, omega.trusted == turn.me else { return }
    isHeldBack = false
    withPaxos(&turn) { $0.prepare(Cause("trusts itself"), &$1) }
  }

  /// The detector runs from the first wish to the decision.
  private mutating func want(_ wish: String, _ turn: inout Turn<Message, Timer>) {
    guard paxos.wish == nil, paxos.stored.decided == nil else { return }
    paxos.wish = wish
    for peer in turn.peers { listen(to: peer, &turn) }
    expire(.heartbeat, &turn)
  }

  private mutating func listen(to node: NodeID, _ turn: inout Turn<Message, Timer>) {
    if let patience = omega.hear(from: node) { turn.setTimer(.silence(of: node), after: patience) }
  }

  private mutating func withPaxos(
    _ turn: inout Turn<Message, Timer>, _ handler: (inout Paxos, inout Turn<Paxos.Message, Paxos.Timer>) -> Void
  ) {
    turn.lend(Message.paxos, Timer.paxos) { handler(&paxos, &$0) }
  }
}

extension OmegaPaxos.Message: MessagePayload {
  static let kinds = Paxos.Message.kinds + [MessageKind("alive", class: .other)]

  private var inner: Paxos.Message? { if case .paxos(let message) = self { message } else { nil } }

  var kind: Int { inner?.kind ?? Self.kinds.count - 1 }
  var term: Term { inner?.term ?? .unknown }

  func detail(naming nodes: [String]) -> String {
    switch self {
    case .paxos(let message): message.detail(naming: nodes)
    case .alive(let wish): "wants \(wish)"
    }
  }

  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    inner?.content(naming: nodes, label)
  }
}

extension OmegaPaxos: Deciding {
  static var isSingleDecree: Bool { true }
  var decidedCount: Int { paxos.decidedCount }
  var slotCount: Int { paxos.slotCount }
  func acceptance(in slot: Int) -> Paxos.Acceptance? { paxos.acceptance(in: slot) }
  func decision(in slot: Int) -> String { paxos.decision(in: slot) }
  var lastRequest: String? { paxos.lastRequest }
}
