import Timelines

/// What the nodes run on: how long they work at a message, and how long it takes until something is on disk.
///
/// A node does one thing at a time. What has to be on disk before it answers is all that changes ``NodeProgram/persistent``: it is written
/// first, and then the message counts as received and the answer leaves. What has come meanwhile is written together with one write.
public struct Machines: Hashable, Sendable {
  /// How long a node works at each message, timer and request; nil for no time at all.
  public var service: Delay?
  /// How long a write to disk takes, whatever its size; nil for no time at all.
  public var disk: Delay?
  /// Nodes, by name, that take so many times as long for both.
  public var slow: [Factor]
  /// The mistake that `fsync` is there to avoid: nodes answer before their disk has written what the answer promises, and a crash loses
  /// it.
  public var answersEarly: Bool
  /// The mistake of taking a corrupt write for a torn one: the node drops it with all after it and starts, though it has promised what
  /// they say (Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", 2018). Otherwise it stays down until its disk is
  /// replaced.
  public var dropsCorrupt = false

  /// A node that is slower than the others.
  public struct Factor: Hashable, Sendable {
    /// By name.
    public var node: String
    /// From 1.
    public var times: Int

    /// `Factor("C", times: 10)` takes ten times as long for everything.
    public init(_ node: String, times: Int) {
      self.node = node
      self.times = times
    }
  }

  /// Without arguments everything is done at once.
  public init(service: Delay? = nil, disk: Delay? = nil, slow: [Factor] = [], answersEarly: Bool = false) {
    self.service = service
    self.disk = disk
    self.slow = slow
    self.answersEarly = answersEarly
  }
}

/// The work of one node.
@usableFromInline struct Desk: Sendable {
  /// What has arrived and waits, in order.
  var waiting: [Pending] = []
  /// What is being worked at or written.
  var batch: [Pending] = []
  /// When the batch is done, as the sequence number of that happening; nil when there is none.
  var due: UInt64?
  /// How long the batch waits for the disk; zero when it does not.
  var writing = Elapsed.zero
  /// When the batch is done.
  var end = Instant.zero
}
