public import Simulator
public import Timelines

/// Gossip of values that have an origin, among nodes some of which may lie: everything that arrives is validated, every
/// node tells the others what it was told, and two signed values for one version convict their origin.
///
/// **Guarantees**, with signatures: when an origin tells two honest nodes different values for one version and they can
/// reach each other afterwards, both hold it for a liar within n − 1 exchanges and two delays, and refuse what it sends
/// from then on. An honest node is never accused.
///
/// **Does not guarantee** agreement: until then honest nodes believe different values, and a value said before the lie
/// was found out is not taken back. Without signatures a node that hears "C said x=2" from B, and x=1 from C, cannot know
/// whether C or B lies: it notes the contradiction and accuses nobody (Lamport, Shostak and Pease, "The Byzantine
/// Generals Problem", 1982, §2: with oral messages three nodes cannot cope with one traitor).
///
/// Comparing what peers were told, and convicting by two signed messages, is the idea of PeerReview (Haeberlen, Kouznetsov
/// and Druschel, 2007).
public struct AttestedGossip: NodeProgram {
  /// What is on stable storage: everything a node believes.
  public struct Persistent: Sendable {
    /// By arrival. At most one for each origin and version: the first.
    public internal(set) var known: [Known] = []
    /// By origin and version, the place in ``known``; and by origin, the highest version there. Only looked up.
    var places: [NodeID: [Int: Int]] = [:]
    var highestVersions: [NodeID: Int] = [:]
    /// At most one for each suspect.
    public internal(set) var accusations: [Accusation] = []
    /// The peer whose turn it is in the exchange.
    var turnOf = 0
    /// The requests of clients on the network that it has told everyone of.
    var done: Set<Int> = []
  }

  public enum Timer: Hashable, Sendable {
    /// The next peer is due to be told everything.
    case exchange
  }

  /// What this node believes and whom it accuses; it survives a crash.
  public internal(set) var stored: Persistent
  let me: NodeID
  let nodeCount: Int
  let settings: Settings
  /// Contradictions that were noted because nobody could be accused.
  var noted: Set<Statement> = []
  /// The origins of which it has seen two signed values for one version, for the invariant.
  var contradicted: [NodeID] = []
  /// What each sender has sent since ``windowStart``, by index of the node.
  var arrivals: [[MessageID]]
  var windowStart: [Instant]
  /// What the first `executed` statements that it believes have made of an empty machine; brought up to date only for a read.
  private var registers = Registers()
  private var executed = 0

  public init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    me = node
    nodeCount = count
    self.settings = settings
    stored = persistent ?? Persistent()
    arrivals = [[MessageID]](repeating: [], count: count)
    windowStart = [Instant](repeating: .zero, count: count)
  }

  public var persistent: Persistent { stored }

  // MARK: Events

  public mutating func start(_ turn: inout Turn<Message, Timer>) {
    turn.recordState(.member, term: .unknown)
    turn.setTimer(.exchange, after: settings.exchange)
  }

  /// A client gives this node a value to tell everyone. One that waits on the network is answered, and may ask again.
  public mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    if ClientCommand.key(readBy: command) != nil { return read(command, number: number, &turn) }
    if turn.isAwaited(number) {
      turn.respond("ok", to: number, succeeded: true)
      guard stored.done.insert(number).inserted else { return }
    }
    let version = 1 + highestVersion(of: me)
    let attestation = attest(Statement(origin: me, version: version, value: command))
    believe(Known(attestation: attestation, source: me, message: nil), &turn)
    turn.broadcast(.say(attestation))
  }

  /// Nobody else is asked, so that the answer may be stale.
  private mutating func read(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    for known in stored.known[executed...] { _ = registers.apply(known.statement.value, number: nil) }
    executed = stored.known.count
    turn.tell(registers.apply(command, number: nil), to: number)
  }

  /// What is said and echoed is believed or compared with what is believed already; a proof convicts its suspect.
  public mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .say(let attestation), .echo(let attestation): hear(attestation, from: source, &turn)
    case .proof(let proof): convict(by: proof, from: source, &turn)
    case .exchange(let attestations, let proofs):
      for proof in proofs { convict(by: proof, from: source, &turn) }
      for attestation in attestations { hear(attestation, from: source, &turn) }
    }
  }

  /// Tells the next peer everything, so that what was lost or cut off gets through in the end.
  public mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    turn.setTimer(.exchange, after: settings.exchange)
    let peers = turn.peers.filter { !isQuarantined($0) }
    guard !peers.isEmpty else { return }
    let peer = turn.peers.first { Int($0.index) >= stored.turnOf && !isQuarantined($0) } ?? peers[0]
    stored.turnOf = Int(peer.index) + 1
    let attestations = stored.known.filter { !isQuarantined($0.statement.origin) }.map(\.attestation)
    let proofs = stored.accusations.filter { $0.grounds == .signatures }.map(\.proof)
    guard !attestations.isEmpty || !proofs.isEmpty else { return }
    turn.send(.exchange(attestations.sorted { $0.isBefore($1) }, proofs), to: peer)
  }

  // MARK: Statements

  /// Takes note of a valid statement: believes it, knows it already, or sees that it contradicts another.
  private mutating func hear(
    _ attestation: Attestation, from source: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    let statement = attestation.statement
    guard statement.origin != me, !isQuarantined(statement.origin) else { return }
    if let known = known(like: statement) {
      guard known.statement != statement else { return }
      return compare(known, with: attestation, from: source, &turn)
    }
    believe(Known(attestation: attestation, source: source, message: turn.message), &turn)
    for peer in turn.peers where peer != source && peer != statement.origin && !isQuarantined(peer) {
      turn.send(.echo(attestation), to: peer)
    }
  }

  private mutating func believe(_ known: Known, _ turn: inout Turn<Message, Timer>) {
    let statement = known.statement
    stored.places[statement.origin, default: [:]][statement.version] = stored.known.count
    stored.highestVersions[statement.origin] = max(highestVersion(of: statement.origin), statement.version)
    stored.known.append(known)
    turn.recordLearn(
      "\(turn.name(statement.origin)): \(statement.value)", version: statement.version, value: statement.value,
      bytes: statement.value.utf8.count)
  }

  /// What this node believes of the same origin and version.
  func known(like statement: Statement) -> Known? {
    stored.places[statement.origin]?[statement.version].map { stored.known[$0] }
  }

  /// Of what this node believes; 0 when that is nothing.
  func highestVersion(of origin: NodeID) -> Int { stored.highestVersions[origin] ?? 0 }

  func isQuarantined(_ node: NodeID) -> Bool { stored.accusations.contains { $0.suspect == node } }

  /// The statement with its checksum, signed by this node if nodes sign.
  func attest(_ statement: Statement) -> Attestation {
    Attestation(
      statement: statement, checksum: Attestation.checksum(of: statement),
      signature: settings.signs ? settings.keys.signature(of: me, under: statement.bytes) : [])
  }
}

extension AttestedGossip.Attestation {
  /// Origins in order, each with its versions counting up.
  func isBefore(_ other: Self) -> Bool {
    (statement.origin, statement.version) < (other.statement.origin, other.statement.version)
  }
}
