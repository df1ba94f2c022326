import Simulator
import Timelines

extension Viewstamped {
  enum Message: Hashable, Sendable {
    /// An entry with its index.
    case prepare(Term, Int, CommandLog.Entry, committed: Int)
    /// The sender has all entries up to this index.
    case prepareOK(Term, Int)
    /// The primary is there, and has so many entries.
    case commit(Term, count: Int, committed: Int)
    case startViewChange(Term)
    case doViewChange(Term, State)
    case startView(State)
    case getState(Term)
    case newState(State)
    case recovery(nonce: Int)
    /// With the log, from the primary.
    case recoveryResponse(Term, nonce: Int, State?)
  }
}

extension Viewstamped.Message: MessagePayload {
  static let kinds = [
    MessageKind("Prepare", class: .append), MessageKind("PrepareOK", class: .ok), MessageKind("Commit", class: .append),
    MessageKind("StartViewChange", class: .ask), MessageKind("DoViewChange", class: .yes),
    MessageKind("StartView", class: .append), MessageKind("GetState", class: .other),
    MessageKind("NewState", class: .append),
    MessageKind("Recovery", class: .ask), MessageKind("RecoveryResponse", class: .yes),
  ]

  var kind: Int {
    switch self {
    case .prepare: 0
    case .prepareOK: 1
    case .commit: 2
    case .startViewChange: 3
    case .doViewChange: 4
    case .startView: 5
    case .getState: 6
    case .newState: 7
    case .recovery: 8
    case .recoveryResponse: 9
    }
  }

  var term: Term {
    switch self {
    case .prepare(let view, _, _, _), .prepareOK(let view, _), .commit(let view, _, _), .startViewChange(let view),
      .doViewChange(let view, _), .getState(let view), .recoveryResponse(let view, _, _):
      view
    case .startView(let state), .newState(let state): state.view
    case .recovery: .unknown
    }
  }

  func detail(naming nodes: [String]) -> String {
    switch self {
    case .prepare(_, _, let entry, _): entry.command
    case .recoveryResponse(_, _, _?): "with log"
    default: ""
    }
  }

  func content(naming nodes: [String], _ label: (String) -> LabelID) -> MessageContent? {
    switch self {
    case .prepare(_, let index, let entry, _): MessageContent(carrying: [entry], from: index, label)
    case .prepareOK(_, let index): MessageContent(matching: index)
    case .startView(let state), .newState(let state), .doViewChange(_, let state), .recoveryResponse(_, _, let state?):
      MessageContent(carrying: state.entries, from: 1, label)
    default: nil
    }
  }
}
