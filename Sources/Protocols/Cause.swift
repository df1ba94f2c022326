import Simulator
import Timelines

/// Why a node changes its state, as words for people and as a code.
struct Cause {
  /// The words, without the node that made it so.
  private let words: String
  private let peer: NodeID?
  private let because: MessageID?
  /// What the words are about, which is no part of the code: a value.
  private let matter: String
  /// The name of ``peer``.
  private let name: String

  /// A cause in plain words, whose code is these words with hyphens; `matter` follows them in the text alone.
  init(_ words: String, _ matter: String = "", because: MessageID? = nil) {
    self.words = words
    self.matter = matter
    self.because = because
    peer = nil
    name = ""
  }

  /// What `peer` did with the message that has arrived: "higher term from".
  init<Payload: MessagePayload, Timer: Hashable>(
    _ words: String, _ peer: NodeID, _ turn: borrowing Turn<Payload, Timer>
  ) {
    self.words = words
    self.peer = peer
    matter = ""
    because = turn.message
    name = turn.name(peer)
  }

  /// "higher term from B", "proposes x=1".
  private var reason: String {
    var reason = words
    if !name.isEmpty { reason += reason.isEmpty ? name : " " + name }
    if !matter.isEmpty { reason += reason.isEmpty ? matter : " " + matter }
    return reason
  }

  /// "higher-term": equal reasons have equal codes, whoever is behind them.
  private var code: String {
    // By bytes: to split a text into characters costs more than all the rest of a change of state.
    let ending = peer == nil ? 0 : words.hasSuffix(" from") ? 5 : words.hasSuffix(" by") ? 3 : 0
    let bytes = words.utf8.dropLast(ending).map { $0 == UInt8(ascii: " ") ? UInt8(ascii: "-") : $0 }
    return String(decoding: bytes, as: UTF8.self)
  }

  fileprivate func record<Payload: MessagePayload, Timer: Hashable>(
    _ role: Role, _ term: Term, in turn: inout Turn<Payload, Timer>
  ) {
    turn.recordState(role, term: term, reason: reason, code: code, peer: peer, because: because)
  }
}

extension Turn {
  /// Records that this node is now in `role` and `term` for this cause.
  mutating func recordState(_ role: Role, term: Term, _ cause: Cause) { cause.record(role, term, in: &self) }
}
