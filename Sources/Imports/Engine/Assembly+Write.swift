import Timelines

extension Assembly {
  /// Writes the event that a line stands for.
  mutating func write(_ draft: Draft, at instant: Instant, _ time: Int64) {
    let node = NodeID(draft.node)
    let before = timeline.events.count
    // Who counts on in a vector clock is back, whether it says so or not.
    if draft.clock != nil, draft.kind != .stop, trackers[draft.node].isDown {
      restart(draft.node, at: instant, reason: "", code: "", .inferred)
    }
    switch draft.kind {
    case .start: writeStart(draft, at: instant, node)
    case .stopping: note("stopping" + suffix(draft[.reason]), draft, at: instant)
    case .stop: writeStop(draft, at: instant, node)
    case .role, .term: writeState(draft, at: instant, node)
    case .leader: writeLeader(draft, at: instant)
    case .timeout:
      timeline.recordTimer(.fired, draft[.name] ?? "election", at: instant, node: node, provenance: draft.provenance)
    case .send: writeSend(draft, at: instant, time)
    case .receive: writeReceive(draft, at: instant)
    case .sendFailed:
      note(
        "could not send \(draft[.type] ?? "a message") to \(peer(draft, .to))" + suffix(draft[.detail]), draft,
        at: instant)
    case .link: writeLink(draft, at: instant)
    case .member: writeMember(draft, at: instant, node)
    case .client: writeClient(draft, at: instant, node)
    case .note: note(draft[.text] ?? "", draft, at: instant)
    case .late:
      let length = draft[.by].flatMap { DurationReader.read($0) }.map { Elapsed(microseconds: $0).description }
      note(
        "heartbeat\(draft[.to] == nil ? "" : " to " + peer(draft, .to)) late by \(length ?? "?")", draft, at: instant)
    case .log: writeLog(draft, at: instant, node)
    case .reason: trackers[draft.node].grounds.add(draft, message(ofReceipt: draft.because))
    case .membership: writeMembership(draft, at: instant, node)
    case .transfer: writeTransfer(draft, at: instant, node)
    case .decide: writeDecide(draft, at: instant, node)
    case .learn, .retire: writeItem(draft, at: instant, node)
    case .operation: writeOperation(draft, at: instant, node)
    case .violation:
      timeline.recordViolation(
        draft[.text] ?? "", rule: draft[.rule] ?? "", at: instant, node: node, provenance: draft.provenance)
    case .system, .setting, .clock, .span: break
    }
    if timeline.events.count > before { setDetails(draft, at: instant) }
  }

  private func suffix(_ text: String?) -> String { text.map { $0.isEmpty ? "" : ": \($0)" } ?? "" }

  private func peer(_ draft: Draft, _ attribute: Attribute) -> String {
    draft.peer.map { session.name($0) } ?? draft[attribute] ?? "?"
  }

  private mutating func note(_ text: String, _ draft: Draft, at instant: Instant) {
    timeline.recordNote(
      text, code: draft.fields[.code]?.text ?? "", key: draft.fields[.key]?.text, at: instant,
      node: NodeID(draft.node), provenance: draft.provenance)
  }

  // MARK: The life of a node

  private mutating func writeStart(_ draft: Draft, at instant: Instant, _ node: NodeID) {
    if trackers[draft.node].isDown {
      restart(
        draft.node, at: instant, reason: draft[.reason] ?? "", code: draft.fields[.code]?.text ?? "", .logged)
    } else if !trackers[draft.node].hasStarted || draft.lastSeen != nil && !session.options.infersCrashes {
      note("started", draft, at: instant)
    }
    trackers[draft.node].hasStarted = true
  }

  private mutating func writeStop(_ draft: Draft, at instant: Instant, _ node: NodeID) {
    // The operator's own record of faults tells of stops, too.
    guard !trackers[draft.node].isDown, !session.hasFaultFile else { return }
    let isClean = draft[.clean] == "true"
    crash(
      draft.node, at: instant, reason: isClean ? draft[.reason] ?? "" : "stopped" + suffix(draft[.reason]),
      code: draft.fields[.code]?.text ?? (isClean ? "" : "stopped"), draft.provenance, isClean ? .stop : .crash)
  }

  private mutating func crash(
    _ node: Int, at instant: Instant, reason: String, code: String, _ provenance: Provenance,
    _ kind: EventKind = .crash
  ) {
    guard !trackers[node].isDown else { return }
    timeline.recordFault(kind, at: instant, node: NodeID(node), reason: reason, code: code, provenance: provenance)
    trackers[node] = NodeTracker(isDown: true, hasStarted: true)
  }

  private mutating func restart(
    _ node: Int, at instant: Instant, reason: String, code: String, _ provenance: Provenance
  ) {
    guard trackers[node].isDown else { return }
    timeline.recordFault(
      .restart, at: instant, node: NodeID(node), reason: reason, code: code, provenance: provenance)
    trackers[node].isDown = false
  }

  mutating func write(_ fault: Fault, at instant: Instant) {
    let before = timeline.events.count
    switch (fault.kind, fault.node) {
    case (.crash, let node?): crash(node, at: instant, reason: fault.reason, code: fault.code, fault.provenance)
    case (.stop, let node?): crash(node, at: instant, reason: fault.reason, code: fault.code, fault.provenance, .stop)
    case (.restart, let node?): restart(node, at: instant, reason: fault.reason, code: fault.code, fault.provenance)
    case (.pause, let node?) where !trackers[node].isPaused && !trackers[node].isDown:
      timeline.recordFault(.pause, at: instant, node: NodeID(node), reason: fault.reason, provenance: fault.provenance)
      trackers[node].isPaused = true
    case (.resume, let node?) where trackers[node].isPaused:
      timeline.recordFault(.resume, at: instant, node: NodeID(node), reason: fault.reason, provenance: fault.provenance)
      trackers[node].isPaused = false
    case (.partition, _):
      let sides = fault.sides.map { side in side.map { NodeID($0) } }
      let index = timeline.recordPartition(
        Partition(sides: sides, oneWay: fault.oneWay), at: instant, reason: fault.reason, provenance: fault.provenance)
      openPartitions.append(index)
    case (.heal, _):
      for index in openPartitions {
        timeline.recordHeal(index, at: instant, provenance: fault.provenance)
        if fault.source != .none { timeline.setSourceOfLastEvent(fault.source) }
      }
      openPartitions = []
    default: break
    }
    guard timeline.events.count > before else { return }
    if fault.source != .none { timeline.setSourceOfLastEvent(fault.source) }
    // A stamp in whole seconds was printed at any time in that second.
    guard let bounds = fault.bounds else { return }
    setBounds(bounds.lowerBound, min(bounds.upperBound + coarsest - 1, fault.back ?? .max), at: instant)
  }

  // MARK: Roles

  private mutating func writeState(_ draft: Draft, at instant: Instant, _ node: NodeID) {
    let tracker = trackers[draft.node]
    let word = draft.kind == .term ? tracker.role ?? Role.member.word : Self.roleWord(draft[.role] ?? "")
    // Whom others follow without naming a term may lead any, and hardly the last that it knew of.
    let isHearsay = draft.source == .none
    let term = draft.term.map { Term($0) } ?? (isHearsay && word == Role.leader.word ? nil : tracker.term) ?? .unknown
    defer { trackers[draft.node].grounds = Grounds() }
    guard word != tracker.role || term != tracker.term || isHearsay != tracker.isHearsay else { return }
    trackers[draft.node].isHearsay = isHearsay
    trackers[draft.node].role = word
    trackers[draft.node].term = term
    var grounds = Grounds()
    grounds.add(draft, message(ofReceipt: draft.because))
    grounds.fill(from: tracker.grounds)
    timeline.recordState(
      word: word, term: term, at: instant, node: node, reason: draft[.reason] ?? tracker.grounds.reason,
      code: grounds.code, peer: grounds.peer, because: grounds.because, provenance: draft.provenance)
    guard word == Role.leader.word else { return }
    if term.isKnown, let other = leaders.updateValue(draft.node, forKey: Int(term.number)), other != draft.node {
      report.find(.error, "two leaders in term \(term.number): \(session.name(other)) and \(session.name(draft.node))")
    }
    for other in trackers.indices
    where other != draft.node && trackers[other].role == Role.leader.word && trackers[other].term != term {
      let tracker = trackers[other]
      report.find(
        .note,
        "two leaders at once: \(session.name(draft.node)) (\(term)) while \(session.name(other)) still leads (\(tracker.term ?? .unknown))"
      )
    }
  }

  /// What a line says that is no word is a member.
  private static func roleWord(_ text: String) -> String { WordRule.role.allows(text) ? text : Role.member.word }

  private mutating func writeLeader(_ draft: Draft, at instant: Instant) {
    let leader = draft.peer.map { session.name($0) } ?? draft[.leader] ?? ""
    let view = draft[.change] == "lost" ? "" : leader
    // Some say it again with every line.
    if let last = trackers[draft.node].leader, last.name == view, draft.term == nil || draft.term == last.term {
      return
    }
    trackers[draft.node].leader = (view, draft.term)
    let term = draft.term.map { " in term \($0)" } ?? ""
    switch draft[.change] {
    case "lost": note(leader.isEmpty ? "lost the leader" : "lost leader \(leader)" + term, draft, at: instant)
    default: note("leader is \(leader)" + term, draft, at: instant)
    }
  }

  private mutating func writeLog(_ draft: Draft, at instant: Instant, _ node: NodeID) {
    guard let index = draft[.index].flatMap({ Int($0) }), (0...FieldForm.largest).contains(index) else { return }
    let kind: EventKind =
      draft[.change] == "append" ? .append : draft[.change] == "truncate" ? .truncate : .commit
    timeline.recordEntry(
      kind, index: index, term: draft.term.map { Term($0) } ?? .unknown, value: draft[.value] ?? "", at: instant,
      node: node, provenance: draft.provenance)
  }

  // MARK: Links, members, clients

  private mutating func writeLink(_ draft: Draft, at instant: Instant) {
    let isUp = draft[.state] != "down"
    if let peer = draft.peer {
      // Each peer has several streams, and a probe repeats itself: only the change is news, and how a connection ended.
      let isSame = trackers[draft.node].links.updateValue(isUp, forKey: peer) ?? true == isUp
      if isSame, draft.fields[.code]?.text.flatMap(Session.Ending.init) == nil { return }
    }
    let name = peer(draft, .peer)
    note(isUp ? "link to \(name) is back" : "link to \(name) is down" + suffix(draft[.name]), draft, at: instant)
  }

  private mutating func writeMember(_ draft: Draft, at instant: Instant, _ node: NodeID) {
    let state = draft[.state] ?? ""
    if let peer = draft.peer, peer != draft.node, ["suspect", "failed"].contains(state) {
      timeline.recordDetect(
        NodeID(peer), reason: draft[.reason] ?? state, code: draft.fields[.code]?.text ?? state, at: instant,
        node: node)
    } else {
      note("\(peer(draft, .peer)): \(state)" + suffix(draft[.reason]), draft, at: instant)
    }
  }

  private mutating func writeClient(_ draft: Draft, at instant: Instant, _ node: NodeID) {
    let text = draft[.text] ?? ""
    guard let request = draft.request else { return }
    if draft.isResponse, let number = requests[request] {
      timeline.recordResponse(
        text, number: number, succeeded: draft[.ok] != "false", code: draft.fields[.code]?.text ?? "", at: instant,
        node: node)
      return
    }
    timeline.recordRequest(
      text, number: requestCount, function: draft.fields[.function]?.text ?? "", key: draft.fields[.key]?.text,
      value: draft.fields[.value]?.text, at: instant, node: node)
    requests[request] = requestCount
    requestCount += 1
  }
}
