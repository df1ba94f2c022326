import Simulator
import Timelines

/// The Byzantine generals over a network: the first node commands, and all loyal lieutenants obey the same order (Lamport, Shostak and
/// Pease, "The Byzantine Generals Problem", 1982). ``OralMessages`` and ``SignedMessages`` are the same without time.
///
/// **Guarantees** when no message is lost or takes longer than a round: with oral messages, if n > 3m for m traitors, and with signed ones
/// for any n, the loyal lieutenants obey one order, which is the commander's if the commander is loyal.
///
/// **Does not guarantee** anything in a network without such a bound: what comes too late counts as absent.
struct Generals: NodeProgram {
  struct Settings: Hashable, Sendable {
    /// How many traitors it is built for: m. Orders are passed on m times.
    var traitors: Int
    /// Whether orders are signed, so that nobody can change what another has said.
    var isSigned: Bool
    /// What a loyal commander orders: attack or retreat.
    var attacks: Bool
    /// Longer than any message takes.
    var round: Elapsed
    /// The mistake `trustsCommander`: everybody obeys what the commander told it, whatever the others heard.
    var trustsCommander = false
  }

  /// An order and by whom it came: the commander first, the sender last.
  struct Message: Hashable, Sendable {
    var attacks: Bool
    var path: [NodeID]
    var isSigned: Bool
  }

  enum Timer: Hashable, Sendable {
    /// All rounds are over.
    case end
  }

  let me: NodeID
  private let nodeCount: Int
  private let settings: Settings
  private var heard: [Message] = []
  private(set) var obeyed: Bool?

  init(node: NodeID, of count: Int, settings: Settings, persistent: Void?) {
    me = node
    nodeCount = count
    self.settings = settings
  }

  private var isCommander: Bool { me == NodeID(0) }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    guard isCommander else {
      // A message that was sent just before a round ends arrives just before the next one does.
      turn.recordTimerSet("wait for all rounds")
      return turn.setTimer(.end, after: settings.round * Int64(settings.traitors + 1))
    }
    obey(settings.attacks, &turn)
    turn.broadcast(Message(attacks: settings.attacks, path: [me], isSigned: settings.isSigned))
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    // What has passed k generals arrives in round k; a traitor may be late on purpose.
    let isLate = turn.now - Instant.zero > settings.round * Int64(message.path.count)
    if isLate, obeyed == nil, message.path.count == 1, !heard.contains(where: { $0.path == message.path }) {
      turn.recordMilestone("late-order", "ignores the order: it comes after its round")
    }
    guard !isCommander, obeyed == nil, !isLate, !message.path.contains(me), message.path.last == source else { return }
    if settings.isSigned {
      guard !heard.contains(where: { $0.attacks == message.attacks }) else { return }
    } else {
      guard !heard.contains(where: { $0.path == message.path }) else { return }
    }
    heard.append(message)
    if settings.isSigned, heard.count == 2 { turn.recordMilestone("both-orders", "has seen both orders signed") }
    guard message.path.count <= settings.traitors else { return }
    var passed = message
    passed.path.append(me)
    for peer in turn.peers where !passed.path.contains(peer) { turn.send(passed, to: peer) }
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    turn.recordTimerFired("wait for all rounds")
    if settings.isSigned {
      // One order only, or two that contradict each other.
      if heard.count == 2 {
        turn.recordMilestone("two-orders", "falls back on retreat: the commander has signed both orders")
      }
      obey(heard.count == 1 && heard[0].attacks, &turn)
    } else {
      obey(order(by: [NodeID(0)]), &turn)
    }
  }

  /// The order that came by `path`, as it is believed: the majority of what this general heard itself and of what each of the others
  /// says to have heard. Who is silent says retreat.
  private func order(by path: [NodeID]) -> Bool {
    let own = heard.first { $0.path == path }?.attacks ?? false
    guard path.count <= settings.traitors, !settings.trustsCommander else { return own }
    let others = (0..<nodeCount).map { NodeID($0) }.filter { $0 != me && !path.contains($0) }
    let orders = [own] + others.map { order(by: path + [$0]) }
    return 2 * orders.count { $0 } > orders.count
  }

  private mutating func obey(_ attacks: Bool, _ turn: inout Turn<Message, Timer>) {
    obeyed = attacks
    turn.recordDecide(attacks ? "attack" : "retreat")
  }
}

extension Generals.Message: MessagePayload {
  static let kinds = [MessageKind("order", class: .append), MessageKind("passed on", class: .ask)]

  var kind: Int { path.count == 1 ? 0 : 1 }

  private var order: String { attacks ? "attack" : "retreat" }

  func detail(naming nodes: [String]) -> String { order }

  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    var content = MessageContent()
    content.value = label(order)
    return content
  }
}

extension Generals: Falsifiable {
  static let falsehoods: [Lie] = [.equivocate, .forge]

  /// The opposite: to every other lieutenant or, with `forge`, as the word of the general from whom it came. Of signed orders only one's own
  /// can be changed.
  func falsified(_ message: Message, by lie: Lie, for target: NodeID, _ random: inout Prng) -> Message? {
    let isOwn = message.path.count == 1
    let isTold = lie == .forge && !isOwn || lie == .equivocate && Liar.tellsOtherwise(target, by: me)
    guard isTold, !message.isSigned || isOwn else { return nil }
    var other = message
    other.attacks.toggle()
    return other
  }
}

/// One order for all.
extension Generals: Deciding {
  static var isSingleDecree: Bool { true }
  var decidedCount: Int { obeyed == nil ? 0 : 1 }
  var slotCount: Int { 0 }
  func acceptance(in slot: Int) -> Paxos.Acceptance? { nil }
  func decision(in slot: Int) -> String { obeyed == true ? "attack" : "retreat" }
  var lastRequest: String? { nil }
}
