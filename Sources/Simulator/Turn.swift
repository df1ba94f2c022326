public import Timelines

/// What a handler of a ``NodeProgram`` may do: send, set timers, draw, look at its clock and record what happened.
public struct Turn<Payload: MessagePayload, Timer: Hashable> {
  @usableFromInline var timeline: Timeline
  @usableFromInline var time = Instant.zero
  @usableFromInline var node = NodeID(0)
  @usableFromInline var clocks: [NodeClock]
  @usableFromInline var streams: [Prng]
  @usableFromInline var outbox: [Outgoing<Payload>] = []
  @usableFromInline var timerRequests: [TimerRequest<Timer>] = []
  @usableFromInline var arrived = MessageID(0)
  /// The reason code of the message that is being refused; empty when none was given.
  @usableFromInline var refusal = LabelID.empty
  /// Whether nothing of it will have happened, so that there are no messages to name.
  var isTrial = false
  /// What clients have been told, by the number of their request less one.
  var answers: [ClientAnswer] = []
  /// What the handler has told clients of the network.
  @usableFromInline var replies: [ClientReply] = []
  /// The number of the request that the handler is for; 0 for none.
  var asked = 0
  /// The last serial number of each node that has had one; never walked, only looked up.
  var serials: [NodeID: Int] = [:]

  init(nodes: [String], seed: UInt64) {
    timeline = Timeline(nodes: nodes)
    clocks = Array(repeating: NodeClock(), count: nodes.count)
    streams = nodes.indices.map { Prng(seed: seed, component: .node(NodeID($0))) }
  }

  /// A turn of `node` at which something can be tried out: what it sends, draws and records goes nowhere.
  init(like real: Turn, node: NodeID) {
    timeline = Timeline(nodes: real.timeline.nodes)
    clocks = real.clocks
    streams = real.streams
    answers = real.answers
    serials = real.serials
    time = real.time
    arrived = real.arrived
    self.node = node
    isTrial = true
  }

  /// The node whose handler runs.
  @inlinable public var me: NodeID { node }

  /// The message that has arrived; meaningful only while it is admitted or received.
  @inlinable public var message: MessageID { arrived }

  /// Every other node, in order.
  @inlinable public var peers: Peers { Peers(me: node, count: streams.count) }

  /// How many nodes the run has, this one included.
  @inlinable public var nodeCount: Int { streams.count }

  /// What this node's clock shows; it may run fast or slow.
  @inlinable public var now: Instant { clocks[Int(node.index)].reading(at: time) }

  /// Whether the run begins in this instant. A node that starts later with an empty disk may have had a past.
  public var isAtStart: Bool { time == .zero }

  /// What `node` is called in the run, for the texts that a program records.
  public func name(_ node: NodeID) -> String { timeline.name(node) }

  /// The node's own stream of random numbers.
  @inlinable public var random: Prng {
    get { streams[Int(node.index)] }
    _modify { yield &streams[Int(node.index)] }
  }

  /// 1, 2, 3 …: a number that this node has not had before, whatever it has lost with its memory or its disk. It stands for a hash or a
  /// random identifier, and is short enough for a picture.
  public mutating func drawSerial() -> Int {
    serials[node, default: 0] += 1
    return serials[node, default: 0]
  }

  /// Sends `payload`; it leaves when the handler returns.
  @inlinable public mutating func send(_ payload: Payload, to target: NodeID) {
    outbox.append(Outgoing(payload: payload, target: target))
  }

  /// Sends `payload` to every other node, in order.
  @inlinable public mutating func broadcast(_ payload: Payload) {
    for peer in peers { send(payload, to: peer) }
  }

  /// Lets `timer` run out when `delay` has passed on this node's clock. If it is set already, only the new setting
  /// counts.
  @inlinable public mutating func setTimer(_ timer: Timer, after delay: Elapsed) {
    timerRequests.append(TimerRequest(timer: timer, delay: delay))
  }

  /// Makes sure that `timer` does not run out; nothing happens when it is not set.
  @inlinable public mutating func cancelTimer(_ timer: Timer) {
    timerRequests.append(TimerRequest(timer: timer, delay: nil))
  }
}

/// A message that a handler wants to send.
@usableFromInline struct Outgoing<Payload> {
  @usableFromInline var payload: Payload
  @usableFromInline var target: NodeID
  /// Recorded as sent but kept back by a Byzantine node.
  @usableFromInline var isWithheld = false
  /// How a Byzantine node falsified it.
  @usableFromInline var lie: Lie?
  /// How much later it arrives than the network says.
  @usableFromInline var lag = Elapsed.zero

  @inlinable init(payload: Payload, target: NodeID) {
    self.payload = payload
    self.target = target
  }
}

/// A timer to set, or with a nil delay to cancel.
@usableFromInline struct TimerRequest<Timer> {
  @usableFromInline let timer: Timer
  @usableFromInline let delay: Elapsed?

  @inlinable init(timer: Timer, delay: Elapsed?) {
    self.timer = timer
    self.delay = delay
  }
}

/// All nodes but one, in order.
public struct Peers: RandomAccessCollection, Sendable {
  @usableFromInline let me: Int
  public let endIndex: Int

  @inlinable init(me: NodeID, count: Int) {
    self.me = Int(me.index)
    endIndex = count - 1
  }

  @inlinable public var startIndex: Int { 0 }
  @inlinable public subscript(position: Int) -> NodeID { NodeID(position < me ? position : position + 1) }
}
