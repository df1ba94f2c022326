import Simulator
import Timelines

/// A snapshot of a system that does not stop for it (Chandy and Lamport, "Distributed Snapshots: Determining Global States of Distributed
/// Systems", 1985). Nodes send each other coins; a client's request makes one record what it has.
///
/// Whoever records sends a marker on each of its links, and records at its first marker at the latest. What arrives on a link between the
/// recording and that link's marker was on its way. **Guarantees** a state in which the run could have been: no coin is missing, and none
/// counted twice. **Does not guarantee** that on links that lose, double or reorder messages.
struct ChandyLamport: NodeProgram {
  struct Settings: Hashable, Sendable {
    /// How many coins each node begins with.
    var coins: Int
    /// How long a node waits between two transfers.
    var pause: ClosedRange<Elapsed>
    /// The mistake `ignoresLinks`: what is on its way is not recorded.
    var ignoresLinks: Bool
  }

  enum Message: Hashable, Sendable {
    case transfer(Int)
    case marker
    /// To the first node, which adds up.
    case report(Share)
  }

  /// One node's part of the snapshot, or the sum of several.
  struct Share: Hashable, Sendable {
    var held = 0
    var onTheirWay = 0
  }

  enum Timer: Hashable, Sendable { case transfer }

  private var coins: Int
  /// Nil until it has recorded.
  private var share: Share?
  /// From whom the marker has come.
  private var closed: Set<NodeID> = []
  private var reports: [NodeID: Share] = [:]
  /// On the first node, once all have reported.
  private(set) var total: Share?
  private let me: NodeID
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: Void?) {
    (me, self.settings, coins) = (node, settings, settings.coins)
  }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    if !turn.peers.isEmpty { turn.setTimer(.transfer, after: turn.random.draw(in: .zero...settings.pause.upperBound)) }
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    let amount = min(coins, 1 + turn.random.draw(below: 9))
    coins -= amount
    if amount > 0 { turn.send(.transfer(amount), to: turn.peers[turn.random.draw(below: turn.peers.count)]) }
    turn.setTimer(.transfer, after: turn.random.draw(in: settings.pause))
  }

  /// There is one snapshot in a run, which several nodes may begin.
  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    guard share == nil else { return turn.respond("too late", to: number, succeeded: false, code: "too-late") }
    if turn.isAwaited(number) { turn.respond("begun", to: number, succeeded: true) }
    close(me, &turn)
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .marker: close(source, &turn)
    case .report(let share): add(share, of: source, &turn)
    case .transfer(let amount):
      coins += amount
      guard share != nil, !closed.contains(source), !settings.ignoresLinks else { return }
      share?.onTheirWay += amount
      turn.recordMilestone(
        "on-its-way", "records \(amount) as on the way: they come before \(turn.name(source))’s marker", peer: source)
    }
  }

  private mutating func close(_ link: NodeID, _ turn: inout Turn<Message, Timer>) {
    if share == nil {
      (share, closed) = (Share(held: coins), [me])
      turn.recordMilestone("records", "records \(coins) and sends markers")
      turn.broadcast(.marker)
    }
    closed.insert(link)
    guard closed.count == turn.nodeCount, let share else { return }
    if me == NodeID(0) { add(share, of: me, &turn) } else { turn.send(.report(share), to: NodeID(0)) }
  }

  private mutating func add(_ share: Share, of node: NodeID, _ turn: inout Turn<Message, Timer>) {
    reports[node] = share
    guard total == nil, reports.count == turn.nodeCount else { return }
    let (held, onTheirWay) = (
      reports.values.reduce(0) { $0 + $1.held }, reports.values.reduce(0) { $0 + $1.onTheirWay }
    )
    total = Share(held: held, onTheirWay: onTheirWay)
    turn.recordMilestone(
      "total", "counts \(held + onTheirWay) coins: \(held) at the nodes and \(onTheirWay) on their way")
  }
}

extension ChandyLamport.Message: MessagePayload {
  static let kinds = [
    MessageKind("coins", class: .client), MessageKind("marker", class: .ask), MessageKind("report", class: .ok),
  ]

  var kind: Int {
    switch self {
    case .transfer: 0
    case .marker: 1
    case .report: 2
    }
  }

  func detail(naming nodes: [String]) -> String {
    if case .transfer(let amount) = self { "\(amount)" } else { "" }
  }
}

/// A snapshot has as many coins as there are.
struct NoCoinIsLost: Invariant {
  let name = "Conservation"
  let coins: Int
  var isReported = false

  mutating func check(_ programs: [ChandyLamport], changed node: NodeID, names: [String]) -> String? {
    guard !isReported, let total = programs[0].total, total.held + total.onTheirWay != coins else { return nil }
    isReported = true
    return "the snapshot has \(total.held + total.onTheirWay) of \(coins) coins"
  }
}
