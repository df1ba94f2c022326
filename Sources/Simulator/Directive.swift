public import Timelines

/// Something done to a run from outside: when, and what.
///
/// ```swift
/// Directive(.when(.becomes(.leader), after: .milliseconds(200)), .crash(.leader))
/// ```
public struct Directive: Hashable, Sendable {
  /// When it is due. An instant may not lie in the past of the run to which the directive is given.
  public var moment: Moment
  /// What is done then. Nodes like "the leader" are looked up at that moment, not before.
  public var action: Action

  /// Nodes go by name, so that one directive fits every run that has them.
  public init(_ moment: Moment, _ action: Action) {
    self.moment = moment
    self.action = action
  }
}

/// When a directive is due.
public enum Moment: Hashable, Sendable {
  /// At this instant of the run. What was scheduled before the run began comes before all else of that instant.
  case at(Instant)
  /// `after` something happened in the run; never, if it does not happen.
  case when(Happening, after: Elapsed)
}

/// Something that a directive waits for.
public struct Happening: Hashable, Sendable {
  /// The kind of event to wait for; all that is not nil below narrows it down.
  public var kind: EventKind
  /// For a `state` event: the role entered.
  public var role: Role?
  /// The name of the node at which it happens.
  public var node: String?
  /// The type of the message; looked at only for a `send`, `receive` or `drop`, as are ``source`` and ``target``.
  public var type: String?
  /// The name of the node that sends the message.
  public var source: String?
  /// The name of the node that the message is for, whether or not it arrives.
  public var target: String?
  /// Counted from 1 among the events that match.
  public var occurrence: Int
  /// Whether it waits until every node that is not down has had such an event, and one at least; ``occurrence`` does not matter then.
  public var isOfEveryNode = false

  /// What is nil does not matter.
  public init(
    _ kind: EventKind, role: Role? = nil, at node: String? = nil, type: String? = nil, from source: String? = nil,
    to target: String? = nil, occurrence: Int = 1
  ) {
    self.kind = kind
    self.role = role
    self.node = node
    self.type = type
    self.source = source
    self.target = target
    self.occurrence = occurrence
  }

  /// A node enters `role`, for the `occurrence`-th time in the run.
  public static func becomes(_ role: Role, occurrence: Int = 1) -> Happening {
    Happening(.state, role: role, occurrence: occurrence)
  }

  /// A message of `type` leaves, for the `occurrence`-th time in the run.
  public static func sent(
    _ type: String, from source: String? = nil, to target: String? = nil, occurrence: Int = 1
  ) -> Happening {
    Happening(.send, type: type, from: source, to: target, occurrence: occurrence)
  }

  /// A message of `type` arrives, for the `occurrence`-th time in the run; a duplicate counts.
  public static func received(
    _ type: String, from source: String? = nil, to target: String? = nil, occurrence: Int = 1
  ) -> Happening {
    Happening(.receive, type: type, from: source, to: target, occurrence: occurrence)
  }

  /// The nodes that must be in the run.
  public var namedNodes: [String] { [node, source, target].compactMap { $0 } }

  func matches(_ event: Event, in timeline: Timeline) -> Bool {
    guard event.kind == kind, role.map({ $0 == event.role }) ?? true,
      node.map({ $0 == timeline.name(event.node) }) ?? true
    else { return false }
    guard event.isMessage else { return true }
    let message = timeline.message(event.message)
    return (source.map { $0 == timeline.name(message.source) } ?? true)
      && (target.map { $0 == timeline.name(message.target) } ?? true)
      && (type.map { $0 == timeline.text(message.type) } ?? true)
  }
}

extension Timeline {
  /// When something happened, in the sense of `happening`; nil when it never did.
  public func instant(of happening: Happening) -> Instant? {
    var progress = HappeningProgress(happening)
    return events.first { progress.isCompleted(by: $0, in: self) }?.time
  }
}

/// A node, by name or by what it is when the directive is due.
public enum NodeReference: Hashable, Sendable {
  /// The node with this name. A run that has none stops at the directive with a broken precondition.
  case named(String)
  /// The running leader of the highest term.
  case leader
  /// The `n`-th node, from 1, that runs and does not lead.
  case follower(Int)
  /// Every crashed or paused node.
  case stopped
  /// In a partition: every node that no other side names.
  case others
}

/// What a directive does. Where a reference finds no node, nothing happens.
public enum Action: Hashable, Sendable {
  /// The node stops and forgets everything that is not persistent.
  case crash(NodeReference)
  /// A crashed node begins again with what was persistent; nothing happens to one that is not down.
  case restart(NodeReference)
  /// The node freezes; messages and timers wait for it.
  case pause(NodeReference)
  /// A paused node goes on. What has waited for it is handled now, in the order in which it came.
  case resume(NodeReference)
  /// The node's clock runs at this rate from now on. Timers that are set keep their instant.
  case setClockRate(NodeReference, ClockRate)
  /// The node's clock jumps by so much, back where that is negative. Timers that are set keep their instant.
  case stepClock(NodeReference, Elapsed)
  /// The disk of a crashed node is replaced by an empty one; nothing happens to a node that is not down.
  case wipe(NodeReference)
  /// Something becomes of the disk of the node. It has to be scheduled before the run begins.
  case setDisk(NodeReference, DiskCondition)
  /// Cuts the sides from each other; with `oneWay`, only messages from the first side to the others are stopped.
  case partition([[NodeReference]], oneWay: Bool = false)
  /// Ends every cut.
  case heal
  /// Ends one cut, counted from 1 among all of the run in the order in which they were made; nothing happens if it has ended.
  case healCut(Int)
  /// A client outside asks the node for a command, such as "x=1". Requests are numbered from 1 in the order in which
  /// they are made. A client whose node cannot be found has a number, too, and may ask again: see
  /// ``Simulation/clientRetry``.
  case request(String, to: NodeReference)
  /// The author's remark is recorded, on the node or, where there is none, on the run as a whole. It changes nothing.
  case note(String, of: NodeReference?)
  /// The observation ends here instead of at its planned end.
  case stop
}
