import Simulator
import Timelines

extension Zab {
  enum Message: Hashable, Sendable {
    case notification(Notification)
    /// To whom it will follow: the last epoch that it has promised (CEPOCH in the paper).
    case followerInfo(Term)
    case newEpoch(Term)
    /// The promise, and how recent the sender's history is.
    case ackEpoch(Term, Standing)
    case newLeader(Term, SharedList<CommandLog.Entry>)
    /// An entry with its index.
    case proposal(Term, Int, CommandLog.Entry)
    /// The sender has the leader's history up to this index.
    case ack(Term, Int, isPong: Bool)
    case commit(Term, Int)
    case ping(Term, count: Int, committed: Int)
  }
}

extension Zab.Message: MessagePayload {
  static let kinds = [
    MessageKind("notification", class: .other), MessageKind("FOLLOWERINFO", class: .other),
    MessageKind("NEWEPOCH", class: .ask), MessageKind("ACKEPOCH", class: .yes),
    MessageKind("NEWLEADER", class: .append),
    MessageKind("PROPOSAL", class: .append), MessageKind("ACK", class: .ok), MessageKind("ping reply", class: .ok),
    MessageKind("COMMIT", class: .other), MessageKind("ping", class: .append),
  ]

  var kind: Int {
    switch self {
    case .notification: 0
    case .followerInfo: 1
    case .newEpoch: 2
    case .ackEpoch: 3
    case .newLeader: 4
    case .proposal: 5
    case .ack(_, _, let isPong): isPong ? 7 : 6
    case .commit: 8
    case .ping: 9
    }
  }

  var term: Term {
    switch self {
    case .notification: .unknown
    case .followerInfo(let epoch), .newEpoch(let epoch), .ackEpoch(let epoch, _), .newLeader(let epoch, _),
      .proposal(let epoch, _, _), .ack(let epoch, _, _), .commit(let epoch, _), .ping(let epoch, _, _):
      epoch
    }
  }

  func detail(naming nodes: [String]) -> String {
    switch self {
    case .notification(let notification): "for \(nodes[Int(notification.vote.node.index)])"
    case .proposal(_, _, let entry): entry.command
    default: ""
    }
  }

  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    switch self {
    case .newLeader(_, let history): MessageContent(carrying: history, from: 1, label)
    case .proposal(_, let index, let entry): MessageContent(carrying: [entry], from: index, label)
    case .ack(_, let index, _): MessageContent(matching: index)
    default: nil
    }
  }
}
