public import Timelines

/// A client on the network of the nodes: what it asks and what it is told are messages like theirs, of the types `request` and
/// `response`. Delays, losses, duplicates, order, bandwidth, bursts, rules and cuts hold for them.
///
/// It does one thing after the other, each under a number of its own: an attempt that gets no answer is made again at another node
/// under the same number, so that a protocol can tell it from a new one.
public struct Client: Hashable, Sendable {
  /// When the next operation begins.
  public enum Pace: Hashable, Sendable {
    /// So long after the last one has ended, as one who waits for each answer (a closed loop).
    case after(Delay)
    /// So long after the last one has begun, whatever became of it, as many who do not know each other (an open loop).
    case every(Delay)
  }

  /// By which the timeline calls it; different for every client of a run.
  public var name: String
  /// What it asks for, in turn and then from the front again; `{n}` stands for the operation's number, which no other has.
  public var commands: [String]
  /// Between operations.
  public var pace = Pace.after(.uniform(.zero ... .zero))
  /// When the first one begins.
  public var start = Elapsed.zero
  /// How many operations it begins at most; nil for as many as the run has time for.
  public var count: Int?
  /// The nodes that it asks, by name, in this order; all of the run when empty.
  public var nodes: [String] = []
  /// The node, by name, beside which it stands: what parts that node from others parts the client from them. Nil for one that every
  /// cut leaves alone.
  public var neighbour: String?
  /// How long a message to or from a node takes; nil for that of the network.
  public var latency: Delay?
  /// The chance that such a message does not arrive; nil for that of the network.
  public var loss: Chance?
  /// How long it waits for an answer before it asks the next node.
  public var patience = Elapsed.milliseconds(200)
  /// How often it asks for one thing before it gives up; at least once.
  public var tries = 3

  /// `commands` must not be empty.
  public init(_ name: String, commands: [String]) {
    precondition(!commands.isEmpty, "the client \(name) has nothing to ask for")
    self.name = name
    self.commands = commands
  }

  /// By which links and rules know the client of this index in a run of so many nodes. No timeline has it.
  static func address(of client: Int, after nodes: Int) -> NodeID { NodeID(nodes + client) }
}
