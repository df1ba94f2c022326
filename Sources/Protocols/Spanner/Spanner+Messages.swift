import Simulator
import Timelines

extension Spanner {
  /// Each names its transaction by the number of the client's request.
  enum Message: Hashable, Sendable {
    /// Phase 2 of Paxos within a group; a leader with a lease needs no other.
    case accept(Int)
    case accepted(Int)
    case prepare(Int, [Write])
    /// With the prepare timestamp; nil from a leader that aborts.
    case prepared(Int, Instant?)
    /// With the commit timestamp; nil for an abort.
    case end(Int, Instant?)
    case ended(Int)
    case read(Int, Instant, key: String)
    case version(Int, Instant, key: String, Version)
  }
}

extension Spanner.Message: MessagePayload {
  static let kinds = [
    MessageKind("accept", class: .append), MessageKind("accepted", class: .ok), MessageKind("prepare", class: .ask),
    MessageKind("prepared", class: .yes), MessageKind("refused", class: .no), MessageKind("commit", class: .other),
    MessageKind("abort", class: .other), MessageKind("done", class: .ok), MessageKind("read", class: .ask),
    MessageKind("value", class: .yes),
  ]

  var kind: Int {
    switch self {
    case .accept: 0
    case .accepted: 1
    case .prepare: 2
    case .prepared(_, let stamp): stamp == nil ? 4 : 3
    case .end(_, let stamp): stamp == nil ? 6 : 5
    case .ended: 7
    case .read: 8
    case .version: 9
    }
  }

  func detail(naming nodes: [String]) -> String {
    switch self {
    case .read(_, _, let key): key
    case .version(_, _, let key, let version): version.value.map { "\(key)=\($0)" } ?? "no \(key)"
    default: ""
    }
  }
}
