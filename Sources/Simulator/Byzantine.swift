public import Timelines

/// A program some of whose nodes run `Base` and then tamper with what it sends.
///
/// It needs nothing of `Base`: any protocol can be given traitors. A traitor can tell untruths, tell different nodes
/// different things, keep silent, repeat itself and be late; it cannot send in another node's name, since the network
/// stamps the sender. What it does on its own lane is what the honest program would do.
///
/// ```swift
/// let settings = Byzantine<Raft>.Settings(base: Raft.Settings(), lies: [NodeID(2): [.equivocate, .withhold]])
/// ```
public struct Byzantine<Base: NodeProgram>: NodeProgram {
  public struct Settings {
    /// What `Base` is set to on every node, traitors included.
    public var base: Base.Settings
    /// The nodes whose messages go through ``tamper``; all others are honest.
    public var traitors: [NodeID]
    /// Given all that a traitor is about to send at one instant and who it is; it may change, withhold and add
    /// messages. Draws come from the traitor's own stream.
    public var tamper: (inout [Dispatch<Base.Payload>], Traitor<Base>, inout Prng) -> Void

    /// For any tampering; `init(base:lies:)` is enough where traitors tell the lies of a ``Liar``.
    public init(
      base: Base.Settings, traitors: [NodeID],
      tamper: @escaping (inout [Dispatch<Base.Payload>], Traitor<Base>, inout Prng) -> Void
    ) {
      self.base = base
      self.traitors = traitors
      self.tamper = tamper
    }
  }

  /// The honest program's state on this node; it does not know of the lies that a traitor tells.
  public private(set) var base: Base
  private let settings: Settings
  private let isTraitor: Bool
  /// What a traitor has sent, as the honest program said it: at most ``Traitor/memory`` messages.
  private var sent: [Dispatch<Base.Payload>] = []
  /// How often a traitor has lied.
  private var told = 0

  public init(node: NodeID, of count: Int, settings: Settings, persistent: Base.Persistent?) {
    base = Base(node: node, of: count, settings: settings.base, persistent: persistent)
    isTraitor = settings.traitors.contains(node)
    self.settings = settings
  }

  public var persistent: Base.Persistent { base.persistent }

  public static func mustStore(_ new: Base.Persistent, after old: Base.Persistent) -> Bool {
    Base.mustStore(new, after: old)
  }

  public static func promises(on timer: Base.Timer) -> Bool { Base.promises(on: timer) }

  public static func recordLoss(
    of lost: Base.Persistent, keeping kept: Base.Persistent, _ turn: inout Turn<Base.Payload, Base.Timer>
  ) {
    Base.recordLoss(of: lost, keeping: kept, &turn)
  }

  public func recordStorage(_ turn: inout Turn<Base.Payload, Base.Timer>) { base.recordStorage(&turn) }
  public func recordForgetting(_ turn: inout Turn<Base.Payload, Base.Timer>) { base.recordForgetting(&turn) }

  public mutating func start(_ turn: inout Turn<Base.Payload, Base.Timer>) {
    base.start(&turn)
    tamper(&turn)
  }

  public mutating func admits(
    _ payload: Base.Payload, from source: NodeID, _ turn: inout Turn<Base.Payload, Base.Timer>
  ) -> Bool {
    base.admits(payload, from: source, &turn)
  }

  /// `Base` takes the message as it came; on a traitor, what it wants to send in return is tampered with.
  public mutating func receive(
    _ payload: Base.Payload, from source: NodeID, _ turn: inout Turn<Base.Payload, Base.Timer>
  ) {
    base.receive(payload, from: source, &turn)
    tamper(&turn)
  }

  public mutating func expire(_ timer: Base.Timer, _ turn: inout Turn<Base.Payload, Base.Timer>) {
    base.expire(timer, &turn)
    tamper(&turn)
  }

  public static func answersNeeded(_ settings: Settings) -> Int { Base.answersNeeded(settings.base) }

  public static func reading(_ command: String) -> ClientCommand? { Base.reading(command) }

  public mutating func request(_ command: String, number: Int, _ turn: inout Turn<Base.Payload, Base.Timer>) {
    base.request(command, number: number, &turn)
    tamper(&turn)
  }

  private mutating func tamper(_ turn: inout Turn<Base.Payload, Base.Timer>) {
    guard isTraitor, !turn.outbox.isEmpty else { return }
    let honest = turn.outbox.map { Dispatch($0.payload, to: $0.target) }
    var batch = honest
    settings.tamper(&batch, Traitor(node: turn.me, program: base, sent: sent, told: told), &turn.random)
    if batch.contains(where: { $0.lie != nil }) { told += 1 }
    sent = (sent + honest).suffix(Traitor<Base>.memory)
    turn.outbox = batch.map { dispatch in
      var outgoing = Outgoing(payload: dispatch.payload, target: dispatch.target)
      outgoing.isWithheld = dispatch.isWithheld
      outgoing.lie = dispatch.lie
      outgoing.lag = dispatch.lag
      return outgoing
    }
  }
}

/// A message that a traitor is about to send.
public struct Dispatch<Payload> {
  /// What it says; a lie about content replaces it.
  public var payload: Payload
  /// Who gets it; it need not be the node that the honest program meant.
  public var target: NodeID
  /// How it was falsified; the timeline says so.
  public var lie: Lie?
  /// Recorded as sent and dropped with the cause `byzantine`.
  public var isWithheld = false
  /// How much longer than the network takes it is on its way.
  public var lag = Elapsed.zero

  /// A nil `lie` leaves the message honest in the timeline, whatever it says.
  public init(_ payload: Payload, to target: NodeID, lie: Lie? = nil) {
    self.payload = payload
    self.target = target
    self.lie = lie
  }
}

/// A node that tampers, at the moment at which it does.
public struct Traitor<Base: NodeProgram> {
  /// How many of its messages a traitor remembers, to say them again.
  public static var memory: Int { 32 }

  /// The sender, whose name the network puts on all that it sends.
  public let node: NodeID
  /// Its state; a liar has its own keys and knows what it has heard.
  public let program: Base
  /// Its latest messages before these, oldest first.
  public let sent: [Dispatch<Base.Payload>]
  /// How often it has falsified what it sent at one instant.
  public let told: Int

  /// Made whenever a traitor is about to send, by ``Byzantine`` or by a driver of rounds.
  public init(node: NodeID, program: Base, sent: [Dispatch<Base.Payload>], told: Int) {
    self.node = node
    self.program = program
    self.sent = sent
    self.told = told
  }
}
