/// What the plain numbers of events keep in a timeline that was recorded or read from lines. It sees them one after the other.
struct EventRules {
  /// Raw values say what was expected of an event.
  enum Rule: String {
    case time = "a time from that of the event before it to the end of the run"
    case node = "a node of the header, or the network where the kind allows it"
    case label = "a label that there is, or 0 where the kind has no text"
    case code = "a code that the kind has"
    case first =
      "a first number that the kind can have: a node, the next row of its table, a partition that has begun, or 0"
    case order = "messages numbered as they first appear, each sent once and before it arrives"
    case lane = "a send at the source of its message, a receive or a drop at the target"
    case fate = "a message to arrive or to be dropped once"
  }

  /// All but its events is there.
  private let timeline: Timeline
  private var time = Instant.zero
  /// By message that has appeared, its first event, and the kind of its last one.
  private(set) var firstEvents: [UInt32] = []
  private var lastKinds: [EventKind] = []
  /// How many rows of these tables lie behind.
  private var (entries, partitions, clocks, memberships) = (0, 0, 0, 0)

  init(for timeline: Timeline) {
    self.timeline = timeline
    firstEvents.reserveCapacity(timeline.recordedMessages.count)
    lastKinds.reserveCapacity(timeline.recordedMessages.count)
  }

  /// Whether events have spoken of every message and every partition.
  var isComplete: Bool {
    firstEvents.count == timeline.recordedMessages.count && partitions == timeline.partitions.count
  }

  /// The first rule that the next event breaks; nil when it keeps all.
  mutating func broken(by event: Event, at index: Int) -> Rule? {
    guard time <= event.time, event.time <= timeline.header.end else { return .time }
    time = event.time
    guard event.code < Self.codeCounts[Int(event.kind.rawValue)] else { return .code }
    guard event.second < (Self.hasLabel(event.kind) ? timeline.labels.count : 1) else { return .label }
    if event.isMessage { return brokenByMessage(event, at: index) }
    guard fitsNode(event) else { return .node }
    return takesFirst(event) ? nil : .first
  }

  private mutating func brokenByMessage(_ event: Event, at index: Int) -> Rule? {
    let number = Int(event.first)
    if number == firstEvents.count, number < timeline.recordedMessages.count {
      firstEvents.append(UInt32(index))
      lastKinds.append(event.kind)
    } else {
      guard number < firstEvents.count, event.kind != .send else { return .order }
      guard lastKinds[number] == .send || lastKinds[number] == .receive && event.kind == .receive else { return .fate }
      lastKinds[number] = event.kind
    }
    let message = timeline.recordedMessages[number]
    return event.node == (event.kind == .send ? message.source : message.target) ? nil : .lane
  }

  private func fitsNode(_ event: Event) -> Bool {
    switch event.kind {
    case .partition, .heal: event.node == .network
    case .note, .violation, .operation: event.node == .network || event.node.index < timeline.nodes.count
    default: event.node.index < timeline.nodes.count
    }
  }

  private mutating func takesFirst(_ event: Event) -> Bool {
    let first = Int(event.first)
    // Rows may be left out: `reduced(to:)` takes their events away.
    func takes(from next: inout Int, of count: Int) -> Bool {
      defer { next = first + 1 }
      return next <= first && first < count
    }
    switch event.kind {
    case .append, .truncate, .commit: return takes(from: &entries, of: timeline.entries.count)
    case .clock: return takes(from: &clocks, of: timeline.details.clocks.count)
    case .membership: return takes(from: &memberships, of: timeline.details.memberships.count)
    case .partition: return first == partitions && takes(from: &partitions, of: timeline.partitions.count)
    case .heal: return first < partitions
    case .detect, .transfer: return first < timeline.nodes.count
    case .state, .decide, .learn, .retire, .request, .response, .operation, .send, .receive, .drop: return true
    case .timer, .crash, .restart, .pause, .resume, .stop, .note, .violation: return first == 0
    }
  }

  /// By kind, how many codes it has.
  private static let codeCounts: [Int] = EventKind.allCases.map { kind in
    switch kind {
    case .drop: DropCause.allCases.count
    case .state: Role.allCases.count
    case .timer: TimerPhase.allCases.count
    case .operation: OperationPhase.allCases.count
    case .response: 2
    default: 1
    }
  }

  private static func hasLabel(_ kind: EventKind) -> Bool {
    switch kind {
    case .send, .receive, .drop, .append, .truncate, .commit, .heal, .clock, .transfer, .membership: false
    default: true
    }
  }
}
