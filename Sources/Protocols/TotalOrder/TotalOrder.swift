import Simulator
import Timelines

/// Total-order broadcast by logical clocks (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978). Every
/// command has the stamp of its sender's clock, and is delivered in the order of stamps once every node has been heard with a later one.
///
/// **Guarantees** one order on all nodes, which respects what happened before what, for n(n − 1) messages a command. **Does not
/// guarantee** anything more once a single node is down or a message is lost; and links must keep their order.
struct TotalOrder: Deciding {
  /// Which clock is noted at every tick.
  enum Shown: String, CaseIterable, Sendable { case none, lamport, vector }

  struct Settings: Hashable, Sendable {
    var shown: Shown
    /// The mistake `deliversAtOnce`: nobody waits to hear from all.
    var deliversAtOnce: Bool
  }

  /// With a command, or the acknowledgement of one.
  struct Message: Hashable, Sendable {
    var command: String?
    var lamport: Int
    var vector: [Int]
  }

  private struct Stamped {
    /// Of equal times the node decides.
    var stamp: (time: Int, node: NodeID)
    var command: String
    var client: Int?
    /// How many had arrived here before it.
    var arrival: Int
  }

  /// Later than every event that this node knows of.
  private var lamport = 0
  /// By node, how many of its events this one knows of (Fidge 1988, Mattern 1989). It is only shown: the order needs less.
  private var vector: [Int]
  /// By node, the last time heard from it.
  private var heard: [Int]
  /// In the order of stamps.
  private var waiting: [Stamped] = []
  private var delivered: [String] = []
  private var hasPointedOut = false
  private var registers = Registers()
  private let me: NodeID
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: Void?) {
    (me, self.settings) = (node, settings)
    vector = Array(repeating: 0, count: count)
    heard = vector
  }

  static var isSingleDecree: Bool { false }
  var decidedCount: Int { delivered.count }
  func decision(in slot: Int) -> String { delivered[slot - 1] }
  static func reading(_ command: String) -> ClientCommand? { ClientCommand(assignment: command) }

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Never>) {
    tick(&turn)
    turn.broadcast(Message(command: command, lamport: lamport, vector: vector))
    queue(command, stamp: (lamport, me), client: number)
    deliver(&turn)
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Never>) {
    pointOut(message, &turn)
    lamport = max(lamport, message.lamport)
    vector = zip(vector, message.vector).map(max)
    heard[Int(source.index)] = max(heard[Int(source.index)], message.lamport)
    tick(&turn)
    if let command = message.command {
      queue(command, stamp: (message.lamport, source), client: nil)
      turn.broadcast(Message(command: nil, lamport: lamport, vector: vector))
    }
    deliver(&turn)
  }

  /// Once for each node, what the clock that is shown is for.
  private mutating func pointOut(_ message: Message, _ turn: inout Turn<Message, Never>) {
    guard !hasPointedOut else { return }
    let (own, theirs) = (Self.words(of: vector, turn), Self.words(of: message.vector, turn))
    if settings.shown == .lamport, message.lamport > lamport {
      turn.recordMilestone(
        "jumps",
        "moves its clock from \(lamport) to \(message.lamport + 1): it gets a message with the stamp \(message.lamport)"
      )
    } else if settings.shown == .vector, zip(vector, message.vector).contains(where: >),
      zip(vector, message.vector).contains(where: <)
    {
      turn.recordMilestone("concurrent", "hears of a concurrent event: neither (\(own)) nor (\(theirs)) comes first")
    } else {
      return
    }
    hasPointedOut = true
  }

  /// One event: a request, or an arrival with what is sent upon it.
  private mutating func tick(_ turn: inout Turn<Message, Never>) {
    lamport += 1
    vector[Int(me.index)] += 1
    heard[Int(me.index)] = lamport
    switch settings.shown {
    case .none: break
    case .lamport: turn.recordMilestone("clock", "\(lamport)")
    case .vector: turn.recordMilestone("clock", Self.words(of: vector, turn))
    }
  }

  /// "1,0,2". Of more than four nodes nobody finds the place: "A:1 C:2", as long as most are zero.
  private static func words(of vector: [Int], _ turn: borrowing Turn<Message, Never>) -> String {
    let ticked = vector.indices.filter { vector[$0] > 0 }
    guard vector.count > 4, ticked.count <= 3 else { return vector.map { "\($0)" }.joined(separator: ",") }
    return ticked.map { "\(turn.name(NodeID($0))):\(vector[$0])" }.joined(separator: " ")
  }

  private mutating func queue(_ command: String, stamp: (time: Int, node: NodeID), client: Int?) {
    let place = waiting.firstIndex { stamp < $0.stamp } ?? waiting.count
    waiting.insert(
      Stamped(stamp: stamp, command: command, client: client, arrival: delivered.count + waiting.count), at: place)
  }

  /// Links keep their order, so that nothing earlier can come from a node that has been heard with this time or a later one.
  private mutating func deliver(_ turn: inout Turn<Message, Never>) {
    let count = waiting.count
    while let first = waiting.first, settings.deliversAtOnce || heard.allSatisfy({ $0 >= first.stamp.time }) {
      waiting.removeFirst()
      delivered.append(first.command)
      if let overtaken = waiting.first(where: { $0.arrival < first.arrival }) {
        let (own, other) = (first.stamp.time, overtaken.stamp.time)
        let why =
          own == other ? "both have the stamp \(own), and the lower sender wins" : "stamp \(own) is below \(other)"
        turn.recordMilestone(
          "reorders", "delivers \(first.command) before \(overtaken.command), which it had first: \(why)")
      } else {
        turn.recordMilestone(
          "delivers", "delivers \(first.command) as number \(delivered.count): its stamp is \(first.stamp.time)")
      }
      let answer = registers.apply(first.command, number: nil)
      if let client = first.client { turn.tell(answer, to: client) }
    }
    if let next = waiting.first, waiting.count < count {
      turn.recordMilestone("holds-back", "still holds \(next.command) back")
    }
  }
}

extension TotalOrder.Message: MessagePayload {
  static let kinds = [MessageKind("command", class: .ask), MessageKind("ack", class: .ok)]
  var kind: Int { command == nil ? 1 : 0 }
  func detail(naming nodes: [String]) -> String { command ?? "" }
}
