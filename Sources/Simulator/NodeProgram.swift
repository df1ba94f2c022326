public import Timelines

/// The program that every node of a run executes: a value that reacts to its start, to messages and to its timers.
///
/// A program has no clock, no input or output and no randomness of its own; all of that comes through the ``Turn`` that
/// is handed to each handler. A handler runs at one instant and is atomic: what it records stands in the timeline in
/// order, what it sends leaves after that.
///
/// ```swift
/// struct Echo: NodeProgram {
///   init(node: NodeID, of count: Int, settings: Void, persistent: Void?) {}
///   mutating func receive(_ payload: Ping, from source: NodeID, _ turn: inout Turn<Ping, Never>) {
///     turn.send(Ping(), to: source)
///   }
/// }
/// ```
public protocol NodeProgram {
  /// What its messages carry: usually an enum with a case for each type of message.
  associatedtype Payload: MessagePayload
  /// The node's timers by name; setting an equal one again replaces it.
  associatedtype Timer: Hashable = Never
  /// What is the same for all nodes of a run.
  associatedtype Settings = Void
  /// What survives a crash.
  associatedtype Persistent = Void

  /// The state on node `node` of `count`: fresh when `persistent` is nil, otherwise after a crash that left only
  /// `persistent`.
  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?)

  /// What is on stable storage now. Read at a crash; all the rest of the state is lost.
  var persistent: Persistent { get }

  /// Records what is on stable storage before the run. The engine asks for it only of a node that is down from the start;
  /// any other can do so when it starts.
  func recordStorage(_ turn: inout Turn<Payload, Timer>)
  /// Records what a crash is about to take that the timeline knows of, such as a log that is in memory alone.
  func recordForgetting(_ turn: inout Turn<Payload, Timer>)
  /// The node begins to run: at the start of the run, and after each crash.
  mutating func start(_ turn: inout Turn<Payload, Timer>)
  /// Whether the node takes a message that has just arrived; if not, it is recorded as dropped with the cause
  /// `refused` and never received. What speaks against it can be recorded as a note.
  mutating func admits(_ payload: Payload, from source: NodeID, _ turn: inout Turn<Payload, Timer>) -> Bool
  /// A message that was admitted has arrived, from `source` for certain; a duplicate comes a second time.
  mutating func receive(_ payload: Payload, from source: NodeID, _ turn: inout Turn<Payload, Timer>)
  /// `timer` ran out. It is no longer set.
  mutating func expire(_ timer: Timer, _ turn: inout Turn<Payload, Timer>)
  /// A client outside asks for `command`; answered by ``Turn/respond(_:to:succeeded:code:key:value:leader:quorum:)``, now or later. A client
  /// that asks again does so under the same number.
  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Payload, Timer>)

  /// Whether `new` has to be written when `old` is on disk. False where nothing survives a crash.
  static func mustStore(_ new: Persistent, after old: Persistent) -> Bool
  /// Whether what the node does when `timer` runs out is a promise to others, so that it has to be on disk before they hear of it.
  static func promises(on timer: Timer) -> Bool
  /// Records what a crash takes from a node that had not written `lost` yet, so that `kept` is what is left.
  static func recordLoss(of lost: Persistent, keeping kept: Persistent, _ turn: inout Turn<Payload, Timer>)

  /// How many nodes must answer alike before a client of the network believes them: one, or f + 1 where f may lie.
  static func answersNeeded(_ settings: Settings) -> Int
  /// What a client's command means to the program; nil when it has no such form, or no parts that mean anything.
  static func reading(_ command: String) -> ClientCommand?
}

extension NodeProgram {
  @inlinable public func recordStorage(_ turn: inout Turn<Payload, Timer>) {}
  @inlinable public func recordForgetting(_ turn: inout Turn<Payload, Timer>) {}
  @inlinable public mutating func start(_ turn: inout Turn<Payload, Timer>) {}
  @inlinable
  public mutating func admits(_ payload: Payload, from source: NodeID, _ turn: inout Turn<Payload, Timer>) -> Bool {
    true
  }
  @inlinable public mutating func expire(_ timer: Timer, _ turn: inout Turn<Payload, Timer>) {}
  @inlinable public mutating func request(_ command: String, number: Int, _ turn: inout Turn<Payload, Timer>) {}
  @inlinable public static func answersNeeded(_ settings: Settings) -> Int { 1 }
  @inlinable public static func reading(_ command: String) -> ClientCommand? { nil }
}

extension NodeProgram {
  @inlinable public static func mustStore(_ new: Persistent, after old: Persistent) -> Bool { true }
  @inlinable public static func promises(on timer: Timer) -> Bool { true }
  @inlinable
  public static func recordLoss(of lost: Persistent, keeping kept: Persistent, _ turn: inout Turn<Payload, Timer>) {}
}

extension NodeProgram where Persistent: Equatable {
  @inlinable public static func mustStore(_ new: Persistent, after old: Persistent) -> Bool { new != old }
}

extension NodeProgram where Persistent == Void {
  /// False: there is nothing to write.
  @inlinable public static func mustStore(_ new: Void, after old: Void) -> Bool { false }
  /// Nothing: a node that crashed begins again like a new one.
  @inlinable public var persistent: Void { () }
}
