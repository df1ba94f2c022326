import Simulator
import Timelines

extension PBFT {
  enum Message: Hashable, Sendable {
    /// To all: a client wants this.
    case request(Command)
    /// From the primary: this is the command of that place.
    case prePrepare(view: Int, index: Int, Command)
    /// From a backup: the primary told me this.
    case prepare(view: Int, index: Int, Command)
    /// So many were told the same that nobody can prepare anything else there in this view.
    case commit(view: Int, index: Int, Command)
    /// I give up the view before this one.
    case viewChange(view: Int, Farewell)
    /// From its primary: the view begins, since these want it.
    case newView(view: Int, [Farewell])
    /// My log is this up to there.
    case checkpoint(index: Int, digest: UInt64)
    /// I have executed so many commands: what are the next?
    case fetch(after: Int)
    /// These.
    case history([Command], after: Int)
  }
}

extension PBFT.Message: MessagePayload {
  static let kinds = [
    MessageKind("request", class: .other), MessageKind("pre-prepare", class: .append),
    MessageKind("prepare", class: .ask), MessageKind("commit", class: .ok), MessageKind("view-change", class: .yes),
    MessageKind("new-view", class: .append), MessageKind("checkpoint", class: .other),
    MessageKind("fetch", class: .other), MessageKind("history", class: .other),
  ]

  var kind: Int {
    switch self {
    case .request: 0
    case .prePrepare: 1
    case .prepare: 2
    case .commit: 3
    case .viewChange: 4
    case .newView: 5
    case .checkpoint: 6
    case .fetch: 7
    case .history: 8
    }
  }

  var term: Term {
    switch self {
    case .prePrepare(let view, _, _), .prepare(let view, _, _), .commit(let view, _, _), .viewChange(let view, _),
      .newView(let view, _):
      Term(view)
    case .request, .checkpoint, .fetch, .history: .unknown
    }
  }

  func detail(naming nodes: [String]) -> String {
    switch self {
    case .request(let command): command.text
    case .prePrepare(_, _, let command), .prepare(_, _, let command), .commit(_, _, let command):
      command.text
    case .viewChange(_, let farewell): farewell.prepared.isEmpty ? "" : "\(farewell.prepared.count) prepared"
    case .newView(_, let farewells): "\(farewells.count) want it"
    case .checkpoint(let index, _): "up to \(index)"
    case .fetch(let after): "after \(after)"
    case .history(let commands, let after): "\(commands.count) after \(after)"
    }
  }

  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    switch self {
    case .prePrepare(_, let index, let command), .prepare(_, let index, let command),
      .commit(_, let index, let command):
      var content = MessageContent()
      content.index = index
      content.value = label(command.text)
      return content
    default: return nil
    }
  }
}

extension PBFT: Falsifiable {
  static let falsehoods: [Lie] = [.equivocate]

  /// That there is no command for the place. It cannot make one up: clients sign theirs, as replicas sign what they say.
  func falsified(_ message: Message, by lie: Lie, for target: NodeID, _ random: inout Prng) -> Message? {
    guard lie == .equivocate, Liar.tellsOtherwise(target, by: me) else { return nil }
    let other: Message =
      switch message {
      case .prePrepare(let view, let index, _): .prePrepare(view: view, index: index, .none)
      case .prepare(let view, let index, _): .prepare(view: view, index: index, .none)
      case .commit(let view, let index, _): .commit(view: view, index: index, .none)
      default: message
      }
    return other == message ? nil : other
  }
}

/// Every place of the log is decided for itself.
extension PBFT: Deciding {
  static var isSingleDecree: Bool { false }
  var decidedCount: Int { stored.log.count }
  var slotCount: Int { 0 }
  func acceptance(in slot: Int) -> Paxos.Acceptance? { nil }
  func decision(in slot: Int) -> String { stored.log.commands[slot - 1].text }
}
