import Dialects
public import Timelines

/// A transaction that a manager brings to an end for all: who got ready, and when each node ended it.
public struct Transaction: Hashable, Sendable {
  /// A node that said to be prepared.
  public struct Prepared: Hashable, Sendable {
    /// The node that is ready, and from then on must wait for the manager.
    public var node: NodeID
    /// When it first sent word that it is prepared.
    public var at: Instant
    /// When that word was lost on its way, or withheld; nil where it was not.
    public var lostAt: Instant?
  }

  /// Whom the prepared nodes tell so.
  public var manager: NodeID
  /// First to last, each node once.
  public var prepared: [Prepared] = []
  /// By node: when it committed or aborted last; nil when it never did.
  public var ends: [Instant?]
  /// The first node that could not commit; of several that refuse by themselves, the one on whose word the manager ends it.
  public var refuser: NodeID?
  /// The prepared node at whose question the refuser gave up, before the manager had asked it; nil where it refused by itself.
  public var inquirer: NodeID?

  /// Whether somebody who was prepared ended it without a word of the manager, which had not ended it.
  public var endsWithoutManager: Bool {
    let end = ends[Int(manager.index)] ?? .never
    return prepared.contains { entry in ends[Int(entry.node.index)].map { $0 < end } ?? false }
  }

  /// Whether the refuser gave up by itself, before the manager ended it.
  fileprivate var isVetoed: Bool {
    guard let refusal = refuser.flatMap({ ends[Int($0.index)] }), inquirer == nil else { return false }
    return refusal <= ends[Int(manager.index)] ?? .never
  }

  /// Whether everybody who was prepared had ended it by then.
  func isOver(before time: Instant) -> Bool {
    prepared.allSatisfy { entry in ends[Int(entry.node.index)].map { $0 < time } ?? false }
  }
}

/// Follows the transaction of a run whose dialect has them.
struct TransactionTracker {
  private var known: Transaction?
  /// By place in `prepared`: the message that says so first.
  private var words: [MessageID] = []
  private let types: MessageTypes?
  /// The last message that was received.
  private var arrival: Event?
  private var hasHeardRefusal = false
  var isOn: Bool { types != nil }
  /// Nil until somebody is prepared.
  var transaction: Transaction? { all.flatMap { $0.prepared.isEmpty ? nil : $0 } }
  /// Nil until somebody refuses by itself.
  var veto: Transaction? { all.flatMap { $0.isVetoed ? $0 : nil } }
  /// By node. Who refuses has ended it before it says so.
  private var ends: [Instant?]

  private var all: Transaction? {
    var all = known
    all?.ends = ends
    return all
  }

  init(_ timeline: Timeline, _ dialect: Dialect, _ types: MessageTypes) {
    self.types = dialect.capabilities.has(.transaction) ? types : nil
    ends = timeline.nodes.map { _ in nil }
  }

  mutating func absorbDecision(_ event: Event) { ends[Int(event.node.index)] = event.time }

  mutating func absorbMessage(_ event: Event, in timeline: Timeline) {
    guard let types else { return }
    if event.kind == .drop, let place = words.firstIndex(of: event.message) {
      let sent = known?.prepared[place].at
      known?.prepared[place].lostAt = event.cause == .byzantine ? sent : event.time
    }
    if event.kind == .receive {
      arrival = event
      let message = timeline.message(event.message)
      if types.isNamed(message.type, .refuses), event.node == known?.manager, known?.inquirer == nil,
        ends[Int(event.node.index)] == nil, !hasHeardRefusal
      {
        known?.refuser = message.source
        hasHeardRefusal = true
      }
    }
    guard event.kind == .send else { return }
    let message = timeline.message(event.message)
    let isReady = types.isNamed(message.type, .saysReady)
    guard isReady || types.isNamed(message.type, .refuses) else { return }
    var transaction = known ?? Transaction(manager: message.target, ends: [])
    if !isReady {
      if transaction.refuser == nil, let arrival, arrival.node == event.node, arrival.time == event.time {
        let asker = timeline.message(arrival.message).source
        if asker != message.target { transaction.inquirer = asker }
      }
      transaction.refuser = transaction.refuser ?? message.source
    } else if !transaction.prepared.contains(where: { $0.node == message.source }) {
      transaction.prepared.append(Transaction.Prepared(node: message.source, at: event.time))
      words.append(event.message)
    }
    known = transaction
  }
}
