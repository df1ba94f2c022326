// The name of a case is looked up at run time, which takes longer than writing the rest of a line: the enums whose
// words stand in most lines spell them out, or look them up once.

extension EventKind {
  /// The version of the timeline file that first had it.
  package var firstVersion: Int { rawValue <= EventKind.violation.rawValue ? 1 : 2 }

  /// Whether this is a `send`, `receive` or `drop`.
  @inlinable var isMessage: Bool { rawValue <= EventKind.drop.rawValue }

  var staticWord: StaticString {
    switch self {
    case .send: "send"
    case .receive: "receive"
    case .drop: "drop"
    case .state: "state"
    case .timer: "timer"
    case .append: "append"
    case .truncate: "truncate"
    case .commit: "commit"
    case .learn: "learn"
    case .decide: "decide"
    case .detect: "detect"
    case .request: "request"
    case .response: "response"
    case .crash: "crash"
    case .restart: "restart"
    case .pause: "pause"
    case .resume: "resume"
    case .partition: "partition"
    case .heal: "heal"
    case .note: "note"
    case .violation: "violation"
    case .retire: "retire"
    case .clock: "clock"
    case .stop: "stop"
    case .transfer: "transfer"
    case .membership: "membership"
    case .operation: "operation"
    }
  }
}

extension MessageClass {
  var staticWord: StaticString {
    switch self {
    case .ask: "ask"
    case .yes: "yes"
    case .no: "no"
    case .append: "append"
    case .ok: "ok"
    case .client: "client"
    case .gossip: "gossip"
    case .other: "other"
    }
  }
}

extension MessageClass {
  /// The value of the key `class` in a timeline file.
  public var word: String { "\(staticWord)" }
}

extension DropCause {
  /// The value of the key `cause` in a timeline file.
  public var word: String { "\(self)" }
}

extension Lie {
  /// The value of the key `lie` in a timeline file.
  public var word: String { "\(self)" }
}

extension Provenance {
  /// The value of the key `provenance` in a timeline file.
  public var word: String { Self.words[Int(rawValue)] }

  private static let words = allCases.map { "\($0)" }
}

extension OperationPhase {
  /// The value of the key `phase` of an `operation` in a timeline file.
  public var word: String { "\(self)" }
}

extension TimerPhase {
  /// The value of the key `phase` of a `timer` in a timeline file.
  public var word: String { Self.words[Int(rawValue)] }

  private static let words = allCases.map { "\($0)" }
}

extension EventKind {
  /// The value of the key `event` in a timeline file.
  public var word: String { "\(staticWord)" }
}

extension Role {
  /// The word set into the node's ribbon.
  public var word: String {
    switch self {
    case .follower: "follower"
    case .preCandidate: "pre-candidate"
    case .candidate: "candidate"
    case .leader: "leader"
    case .member: "member"
    case .unknown: "unknown"
    }
  }
}
