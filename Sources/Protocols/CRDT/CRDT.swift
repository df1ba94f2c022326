import Simulator
import Timelines

/// The counters, sets and registers of the ``Store`` as conflict-free replicated data types, which compare nothing: a replica sends a peer
/// its whole state (Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free Replicated Data Types", 2011), or the deltas that the peer has
/// not acknowledged (Almeida, Shoker and Baquero, "Delta State Replicated Data Types", 2018, Algorithm 2).
///
/// **Guarantees** strong eventual consistency and causal consistency, whatever is lost, doubled or late. The one subtle step: an interval
/// begins where its receiver has acknowledged, so that joining it gives just what joining the sender's whole state would.
///
/// **Does not guarantee** that a read sees the last write, nor any rule over several writes, such as a counter that stays above zero.
struct CRDT: NodeProgram {
  struct Settings: Hashable, Sendable {
    /// Otherwise whole states are sent, and never acknowledged.
    var shipsDeltas: Bool
    /// The time between two turns of a replica to send.
    var interval: Elapsed
    var conflicts: ConflictPolicy
    var sets: SetPolicy
    var assumesDelivery = false
    var keepsRemoved = false
  }

  struct Persistent: Hashable, Sendable {
    var replica: Replica
    /// The number of the next delta. It is on disk, or a late acknowledgement would count for deltas made after a crash.
    var next = 0
    /// The requests of clients on the network that it has carried out: one that comes again is only answered.
    var done: Set<Int> = []
  }

  enum Timer: Hashable, Sendable { case round }

  private(set) var persistent: Persistent
  /// For the invariants: the write that the last handler took, and the keys that it changed.
  private(set) var trace: (written: Write?, changed: [String]) = (nil, [])
  private var buffer: DeltaBuffer
  /// For remarks: by peer, the `next` of the last interval sent; and which remarks have been made.
  private var sent: [NodeID: Int] = [:]
  private var remarked: Set<String> = []
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    self.settings = settings
    self.persistent =
      persistent ?? Persistent(replica: Replica(depth: 1, conflicts: settings.conflicts, sets: settings.sets))
    buffer = DeltaBuffer(of: node, among: count, next: self.persistent.next)
  }

  var replica: Replica { persistent.replica }

  static func recordLoss(of lost: Persistent, keeping kept: Persistent, _ turn: inout Turn<Message, Timer>) {
    turn.recordLoss(of: lost.replica, keeping: kept.replica)
  }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    turn.setTimer(.round, after: turn.random.draw(in: .zero...settings.interval))
  }

  // MARK: Clients

  static func reading(_ command: String) -> ClientCommand? { Store.reading(command) }

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    trace = (nil, [])
    guard let command = StoreCommand(command) else {
      return turn.respond("expected \(StoreCommand.forms)", to: number, succeeded: false, code: "malformed")
    }
    let before = replica[command.key]
    if case .read(let key) = command {
      return turn.respond(before.text, to: number, succeeded: true, key: key, value: before.text)
    }
    if persistent.done.contains(number) { return turn.respond("ok", to: number, succeeded: true) }
    switch persistent.replica.apply(command, by: turn.me, at: turn.now) {
    case .written(let write):
      if turn.isAwaited(number) { persistent.done.insert(number) }
      trace = (write, [write.key])
      keep([write.key: Delta(of: write, from: before, to: replica[write.key])], from: turn.me)
      turn.recordLearn(write.key, in: replica)
      turn.respond("ok", to: number, succeeded: true)
    case .unchanged(let reason): turn.respond(reason, to: number, succeeded: true)
    case .refused(let reason): turn.respond(reason.text, to: number, succeeded: false, code: reason.code)
    }
  }

  private mutating func keep(_ deltas: DeltaBuffer.Group, from origin: NodeID) {
    guard settings.shipsDeltas, !deltas.isEmpty else { return }
    buffer.append(deltas, from: origin)
    persistent.next += 1
  }

  // MARK: Anti-entropy

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    trace = (nil, [])
    turn.setTimer(.round, after: settings.interval)
    guard !turn.peers.isEmpty else { return }
    let peer = turn.peers[turn.random.draw(below: turn.peers.count)]
    let interval = settings.shipsDeltas ? buffer.interval(for: peer, conflicts: settings.conflicts) : nil
    let deltas = interval ?? replica.records.mapValues(Delta.init)
    if deltas.isEmpty || settings.assumesDelivery { buffer.acknowledge(below: persistent.next, by: peer) }
    guard !deltas.isEmpty else { return }
    let exchange = (turn.drawSerial() - 1) * turn.nodeCount + Int(turn.me.index)
    let message = Message(
      exchange: exchange, next: persistent.next, body: interval == nil ? .state(deltas) : .delta(deltas))
    if interval != nil { remark(on: message, to: peer, &turn) }
    turn.send(message, to: peer)
  }

  /// What intervals are good for; of each kind only the first since the start of this node.
  private mutating func remark(on message: Message, to peer: NodeID, _ turn: inout Turn<Message, Timer>) {
    let before = sent.updateValue(message.next, forKey: peer) ?? 0
    if !buffer.isAcknowledged(below: before, by: peer), remarked.insert("repeats").inserted {
      let more = message.next > before ? ", and adds what is new" : ""
      turn.recordMilestone("repeats", "repeats to \(turn.name(peer)) what is not acknowledged\(more)", peer: peer)
    }
    guard !remarked.contains("saves") else { return }
    let whole = Message(
      exchange: message.exchange, next: message.next, body: .state(replica.records.mapValues(Delta.init)))
    guard whole.bytes >= 10 * message.bytes else { return }
    remarked.insert("saves")
    turn.recordMilestone("saves", "sends a delta of \(message.bytes) bytes in place of a state of \(whole.bytes)")
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    trace = (nil, [])
    guard message.body != .ack else { return buffer.acknowledge(below: message.next, by: source) }
    var news = DeltaBuffer.Group()
    for (key, delta) in message.deltas { news[key] = join(delta, under: key, &turn) }
    keep(news, from: source)
    if settings.shipsDeltas {
      turn.send(Message(exchange: message.exchange, next: message.next, body: .ack), to: source)
    }
  }

  /// What was news in it; nil when nothing was.
  private mutating func join(_ delta: Delta, under key: String, _ turn: inout Turn<Message, Timer>) -> Delta? {
    let before = replica[key]
    let after = Delta(before).joined(with: delta, conflicts: settings.conflicts, keepsAll: settings.keepsRemoved)
    guard persistent.replica.merge(after.record, under: key) else { return nil }
    trace.changed.append(key)
    turn.recordLearn(key, in: replica)
    // Only a register's delta says all that its writer knew; sets and counters leave nothing to decide.
    if !replica[key].siblings.isEmpty, !delta.covers(before) {
      turn.recordConflict(key, here: before, arrived: delta.record, now: replica[key])
    }
    return delta.news(to: before)
  }
}
