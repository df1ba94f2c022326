import Simulator
import Timelines

/// Reliable broadcast: what the first node says is delivered by all honest nodes or by none, though it may tell each of them something
/// else (Bracha, "Asynchronous Byzantine Agreement Protocols", 1987, §3).
///
/// **Guarantees** with n > 3f nodes of which at most f are faulty, however slow the network: no two honest nodes deliver different
/// values; if the sender is honest, they deliver its value.
///
/// **Does not guarantee** that anything is delivered when the sender lies or a message is lost: there are no timeouts and nothing is
/// sent twice.
///
/// When everybody is honest it costs (n − 1)(2n + 1) messages.
struct ReliableBroadcast: NodeProgram {
  struct Settings: Hashable, Sendable {
    /// How many faulty nodes it is built for: f.
    var faulty: Int
    /// The mistake `deliversEarly`: a single ready is enough to deliver.
    var deliversEarly = false
    /// The mistake `smallEchoes`: f + 1 echoes are enough to be ready.
    var smallEchoes = false
  }

  /// Everything that a node has said and heard. It survives a crash.
  struct Persistent: Hashable, Sendable {
    var echoed: String?
    var isReady = false
    var delivered: String?
    var echoes = Tally<String>()
    var readies = Tally<String>()
  }

  enum Message: Hashable, Sendable {
    /// From the sender to all: this is what I have to say.
    case initial(String)
    /// To all: this is what the sender told me.
    case echo(String)
    /// To all: so many have echoed this that nobody can have enough echoes of anything else.
    case ready(String)
  }

  private let me: NodeID
  private let nodeCount: Int
  private let settings: Settings
  private(set) var stored: Persistent

  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    me = node
    nodeCount = count
    self.settings = settings
    stored = persistent ?? Persistent()
  }

  var persistent: Persistent { stored }

  /// Any two sets of so many nodes share an honest one.
  private var echoesNeeded: Int { settings.smallEchoes ? settings.faulty + 1 : (nodeCount + settings.faulty) / 2 + 1 }

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Never>) {
    if turn.answerRead(command, number: number, from: [stored.delivered]) { return }
    guard me == NodeID(0) else {
      return turn.respond("ask \(turn.name(NodeID(0)))", to: number, succeeded: false, code: "wrong-node")
    }
    guard stored.echoed == nil else {
      return turn.respond("too late", to: number, succeeded: false, code: "too-late")
    }
    turn.broadcast(.initial(command))
    turn.respond(command, to: number, succeeded: true)
    echo(command, &turn)
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Never>) {
    switch message {
    case .initial(let value):
      // Links are authentic: nobody else can speak for the sender.
      guard source == NodeID(0), stored.echoed == nil else { return }
      echo(value, &turn)
    case .echo(let value):
      hear(echo: value, from: source, &turn)
    case .ready(let value):
      stored.readies.add(value, by: source)
      review(value, &turn)
    }
  }

  private mutating func echo(_ value: String, _ turn: inout Turn<Message, Never>) {
    stored.echoed = value
    turn.broadcast(.echo(value))
    hear(echo: value, from: me, &turn)
  }

  private mutating func hear(echo value: String, from node: NodeID, _ turn: inout Turn<Message, Never>) {
    let isLast = stored.echoes.add(value, by: node) && stored.echoes.total == nodeCount
    review(value, &turn)
    guard isLast, !stored.isReady else { return }
    let counts = stored.echoes.counts.map { "\($0.count) of \($0.word)" }.joined(separator: " and ")
    turn.recordMilestone("split", "has all echoes and is not ready: \(counts), where it takes \(echoesNeeded) alike")
  }

  /// Something was heard of `value`: is it enough?
  private mutating func review(_ value: String, _ turn: inout Turn<Message, Never>) {
    if !stored.isReady,
      stored.echoes.count(of: value) >= echoesNeeded || stored.readies.count(of: value) > settings.faulty
    {
      stored.isReady = true
      stored.readies.add(value, by: me)
      turn.broadcast(.ready(value))
    }
    let needed = settings.deliversEarly ? 1 : 2 * settings.faulty + 1
    guard stored.delivered == nil, stored.readies.count(of: value) >= needed else { return }
    stored.delivered = value
    turn.recordDecide(value, because: turn.message)
  }

  static func reading(_ command: String) -> ClientCommand? { ClientCommand(assignment: command) }
}

extension ReliableBroadcast.Message: MessagePayload {
  static let kinds = [
    MessageKind("initial", class: .append), MessageKind("echo", class: .ask), MessageKind("ready", class: .yes),
  ]

  var kind: Int {
    switch self {
    case .initial: 0
    case .echo: 1
    case .ready: 2
    }
  }

  private var value: String {
    switch self {
    case .initial(let value), .echo(let value), .ready(let value): value
    }
  }

  func detail(naming nodes: [String]) -> String { value }

  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    var content = MessageContent()
    content.value = label(value)
    return content
  }
}

extension ReliableBroadcast: Falsifiable {
  static let falsehoods: [Lie] = [.equivocate]

  /// Every other node hears of another value.
  func falsified(_ message: Message, by lie: Lie, for target: NodeID, _ random: inout Prng) -> Message? {
    guard lie == .equivocate, Liar.tellsOtherwise(target, by: me) else { return nil }
    return switch message {
    case .initial(let value): .initial(otherCommand(than: value))
    case .echo(let value): .echo(otherCommand(than: value))
    case .ready(let value): .ready(otherCommand(than: value))
    }
  }
}

/// One value, on which there is agreement once it is delivered.
extension ReliableBroadcast: Deciding {
  static var isSingleDecree: Bool { true }
  static var deed: String { "delivered" }
  var decidedCount: Int { stored.delivered == nil ? 0 : 1 }
  var slotCount: Int { 0 }
  func acceptance(in slot: Int) -> Paxos.Acceptance? { nil }
  func decision(in slot: Int) -> String { stored.delivered ?? "" }
  var lastRequest: String? { nil }
}

/// What honest nodes deliver is what an honest sender said.
struct SendersWord: Invariant {
  let name = "Validity"

  func check(_ programs: [ReliableBroadcast], changed node: NodeID, names: [String]) -> String? {
    guard let delivered = programs[Int(node.index)].stored.delivered, programs[0].stored.echoed != delivered else {
      return nil
    }
    return
      "\(names[Int(node.index)]) delivers \(delivered), and \(names[0]) said \(programs[0].stored.echoed ?? "nothing")"
  }
}
