public import Timelines

// What a program says about itself. Everything is recorded at the instant of the handler, as happening on its node.

extension Turn {
  /// Records that this node is now in `role` and `term`, and why: in words, as a code that names no node, and by which node
  /// and message.
  public mutating func recordState(
    _ role: Role, term: Term, reason: String = "", code: String = "", peer: NodeID? = nil, because: MessageID? = nil
  ) {
    timeline.recordState(
      role, term: term, at: time, node: node, reason: reason, code: code, peer: peer, because: recorded(because))
  }

  /// Nil for a message that the timeline does not have, as where a test hands it to a program itself.
  private func recorded(_ message: MessageID?) -> MessageID? {
    message.flatMap { Int($0.index) < timeline.messages.count ? $0 : nil }
  }

  /// Records that this node is now in the role that the protocol calls `word`, 1 to 64 characters, which the run's dialect
  /// may know, and why.
  public mutating func recordState(
    word: String, term: Term = .unknown, reason: String = "", code: String = "", peer: NodeID? = nil,
    because: MessageID? = nil
  ) {
    timeline.recordState(
      word: word, term: term, at: time, node: node, reason: reason, code: code, peer: peer, because: recorded(because))
  }

  /// Records that this node begins to wait. Where a timer of that name then runs out and a remark tells what follows, a picture measures the
  /// wait along the lane; so two timers that run at once need two names.
  public mutating func recordTimerSet(_ name: String) {
    timeline.recordTimer(.set, name, at: time, node: node)
  }

  /// Records that a timer ran out, by the name that a picture shows.
  public mutating func recordTimerFired(_ name: String) {
    timeline.recordTimer(.fired, name, at: time, node: node)
  }

  /// Records a new entry in this node's log. `index` counts from 1; `term` is the entry's, not the node's.
  public mutating func recordAppend(index: Int, term: Term, value: String) {
    timeline.recordEntry(.append, index: index, term: term, value: value, at: time, node: node)
  }

  /// Records that the log entries from `index` on were removed.
  public mutating func recordTruncate(from index: Int, term: Term) {
    timeline.recordEntry(.truncate, index: index, term: term, at: time, node: node)
  }

  /// Records that the entries up to `index` are committed.
  public mutating func recordCommit(upTo index: Int, term: Term, value: String = "") {
    timeline.recordEntry(.commit, index: index, term: term, value: value, at: time, node: node)
  }

  /// Records that this node first heard of gossip `item`, what it says and how many bytes that is.
  /// `keepers` are the nodes that should hold a key which does not lie on all, `siblings` the concurrent values in `value`.
  public mutating func recordLearn(
    _ item: String, version: Int = 0, value: String? = nil, bytes: Int? = nil, keepers: [NodeID] = [],
    siblings: [String] = []
  ) {
    let label = timeline.intern(item)
    let value = value.map { timeline.intern($0) }
    let siblings = siblings.map { timeline.intern($0) }
    timeline.recordLearn(
      label, version: version, value: value, bytes: bytes, keepers: keepers, siblings: siblings, at: time, node: node)
  }

  /// Records that this node loses interest in `item` and spreads it no more.
  public mutating func recordRetire(_ item: String, version: Int = 0) {
    let label = timeline.intern(item)
    timeline.recordRetire(label, version: version, at: time, node: node)
  }

  /// Records that this node knows what was agreed, in which term or ballot, and by which message it knows.
  public mutating func recordDecide(_ value: String, term: Term = .unknown, because: MessageID? = nil) {
    timeline.recordDecide(value, term: term, because: recorded(because), at: time, node: node)
  }

  /// Records that this node holds `suspect` to be faulty, why, and the messages that show it.
  public mutating func recordDetect(
    _ suspect: NodeID, reason: String, code: String = "", evidence: [MessageID] = []
  ) {
    if isTrial { return }
    timeline.recordDetect(suspect, reason: reason, code: code, evidence: evidence, at: time, node: node)
  }

  /// Records a remark, what it is about as a code, and the messages that show it.
  public mutating func recordNote(_ text: String, code: String = "", evidence: [MessageID] = []) {
    if isTrial { return }
    timeline.recordNote(text, code: code, evidence: evidence, at: time, node: node)
  }

  /// Records that this node no longer holds what it has learned last under `key`.
  public mutating func record(_ loss: RecordNote, key: String) {
    let text = loss == .lost ? "forgets \(key)" : "forgets the latest of \(key)"
    timeline.recordNote(text, code: loss.rawValue, key: key, at: time, node: node)
  }

  /// Records that this node begins or ceases to hold `value` under `key` for another node.
  public mutating func record(_ hint: HintNote, key: String, value: String) {
    timeline.recordNote("\(key)=\(value)", code: hint.rawValue, key: key, at: time, node: node)
  }

  /// Records a step that the protocol's dialect names under `milestones` by `code`. `text` says what this node does, without its name:
  /// "installs a snapshot"; what follows a colon may be left out of headlines. `peer` is another node that it names, and `time` what
  /// time the node knows it to be, at the earliest and at the latest; if it is wrong about that, no bounds are recorded.
  public mutating func recordMilestone(
    _ code: String, _ text: String, peer: NodeID? = nil, time known: ClosedRange<Instant>? = nil
  ) {
    if isTrial { return }
    timeline.recordNote(text, code: code, key: peer.map(name), at: time, node: node)
    if let known, known.contains(time) {
      timeline.setBoundsOfLastEvent(max(.zero, known.lowerBound)...known.upperBound)
    }
  }

  /// Records that this node ends a round and does `deed` ("commits"), counting the `answers` ("acks") of the nodes in `counted`: one
  /// at least, of `voters` or else of all. The figure `quorums` has a row for it.
  public mutating func recordRound(
    _ deed: String, counting answers: String, of counted: Set<NodeID>, among voters: [NodeID] = []
  ) {
    if isTrial { return }
    timeline.recordRound(
      deed, counting: answers, of: CountedAnswers(counted.sorted(), of: voters), at: time, node: node)
  }

  /// Records who takes part, as this node has it from now on.
  public mutating func recordMembership(_ membership: Membership) {
    timeline.recordMembership(membership, at: time, node: node)
  }

  /// Records that this node, which leads `term`, begins to hand that over to `successor`.
  public mutating func recordTransfer(to successor: NodeID, term: Term) {
    timeline.recordTransfer(to: successor, term: term, at: time, node: node)
  }

  /// Records that two writes of `key` met that did not know of each other, and what became of them; `code` says how that
  /// was decided.
  public mutating func recordConflict(
    _ text: String, code: String, key: String, here: [String], arrived: [String], kept: [String]
  ) {
    let writes = ConcurrentWrites(
      here: here.map { timeline.intern($0) }, arrived: arrived.map { timeline.intern($0) },
      kept: kept.map { timeline.intern($0) })
    timeline.recordNote(text, code: code, key: key, writes: writes, at: time, node: node)
  }

  /// Says why the message that has arrived is not admitted; `code` becomes that of its drop.
  public mutating func giveReason(toRefuse code: String) { refusal = timeline.intern(code) }

  /// The same with a remark about the message.
  public mutating func giveReason(toRefuse code: String, saying text: String) {
    giveReason(toRefuse: code)
    recordNote(text, code: code, evidence: [message])
  }
}
