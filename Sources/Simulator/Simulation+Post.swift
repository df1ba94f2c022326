public import Timelines

// A message leaves: it is recorded, the network gives its verdict, and its arrival (or the moment of its drop) is
// scheduled.

extension Simulation {
  /// Reads the fields of the outbox one by one: to copy a whole element costs more than all else that happens to a heartbeat.
  @inlinable @inline(__always)
  mutating func post(fromOutbox index: Int) {
    let (payload, target) = (turn.outbox[index].payload, turn.outbox[index].target)
    let id = record(payload, to: target, lie: turn.outbox[index].lie)
    guard let plainLatency, cuts.isEmpty, !turn.outbox[index].isWithheld else {
      return post(turn.outbox[index], as: id)
    }
    let arrival = now + latencyStream.draw(in: plainLatency) + turn.outbox[index].lag
    let parcel = Parcel(payload: payload, message: id, source: turn.node, target: target)
    enqueue(.delivery, at: arrival, slot: parcels.insert(parcel))
  }

  /// The way of a message in which rules, cuts, links or chance have a say.
  @inlinable @inline(never)
  mutating func post(_ outgoing: Outgoing<Program.Payload>, as id: MessageID) {
    let message = turn.timeline.message(id)
    // Every message draws its delay, whatever becomes of it, so that a lost one does not shift the delays of the
    // others.
    var passage = Passage(
      delay: latencyStream.draw(from: network.latency), isLost: lossStream.happens(network.loss),
      isDuplicated: duplicationStream.happens(network.duplication))
    if !rules.isEmpty { applyRules(to: message, kind: kinds[outgoing.payload.kind], &passage) }
    if !cuts.isEmpty, isCut(from: message.source, to: message.target) { passage.cause = .partition }
    if outgoing.isWithheld { passage.cause = .byzantine }
    passage.delay = passage.delay + outgoing.lag
    if hasLinks { travel(from: message.source, to: message.target, size: outgoing.payload.size, &passage) }
    var parcel = Parcel(payload: outgoing.payload, message: id, source: message.source, target: message.target)
    if let cause = passage.cause {
      (parcel.cause, parcel.isOnDeadLink) = (cause, passage.isOnDeadLink && (cause == .loss || cause == .overflow))
      return enqueue(.drop, at: now + passage.delay, slot: parcels.insert(parcel))
    }
    if let holder = passage.holder { return held.append(HeldParcel(parcel: parcel, rule: holder)) }
    if passage.isDuplicated { postCopy(&parcel, after: passage, lag: outgoing.lag) }
    enqueue(.delivery, at: now + passage.delay, slot: parcels.insert(parcel))
  }

  /// Records a message with what it says; where that is what the last one of its kind said, without asking it.
  @inlinable @inline(__always)
  mutating func record(_ payload: Payload, to target: NodeID, lie: Lie?) -> MessageID {
    guard Payload.isComparable else { return recordAnew(payload, to: target, lie: lie) }
    let kind = payload.kind
    guard let last = latestPayloads[kind], payload.says(theSameAs: last) else {
      latestPayloads[kind] = payload
      latestMessages[kind] = recordAnew(payload, to: target, lie: lie)
      return latestMessages[kind]
    }
    var message = turn.timeline.message(latestMessages[kind])
    (message.source, message.target, message.lie) = (turn.node, target, lie)
    return turn.timeline.recordSend(message, carryingWhat: latestMessages[kind], at: now)
  }

  @inlinable @inline(__always)
  mutating func recordAnew(_ payload: Payload, to target: NodeID, lie: Lie?) -> MessageID {
    let (kind, nodes) = (payload.kind, turn.timeline.nodes)
    let detail = payload.detail(naming: nodes)
    let message = Message(
      from: turn.node, to: target, type: typeLabels[kind] ?? makeTypeLabel(kind), class: kinds[kind].messageClass,
      term: payload.term, detail: detail.isEmpty ? .empty : turn.timeline.intern(detail), lie: lie)
    guard let content = payload.content(naming: nodes, { turn.timeline.intern($0) }) else {
      return turn.timeline.recordSend(message, at: now)
    }
    return turn.timeline.recordSend(message, carrying: content, at: now)
  }

  @usableFromInline
  mutating func makeTypeLabel(_ kind: Int) -> LabelID {
    let label = turn.timeline.intern(kinds[kind].type)
    typeLabels[kind] = label
    return label
  }

  @usableFromInline
  mutating func applyRules(to message: Message, kind: MessageKind, _ passage: inout Passage) {
    for index in rules.indices where rules[index].matches(message, of: kind, sentAt: now) {
      let rule = rules[index].rule
      guard ruleStream.happens(rule.chance) else { continue }
      switch rule.verdict {
      case .pass: return
      case .delay(let after): (passage.delay, passage.delayer) = (ruleStream.draw(from: after), index)
      case .hold: passage.holder = index
      case .drop(let cause):
        passage.cause = cause
        if rule.losesAll, !rules[..<index].contains(where: { $0.sparesSome(like: message, sentAt: now) }) {
          passage.isOnDeadLink = true
        }
      case .duplicate: passage.isDuplicated = true
      }
    }
  }

  @usableFromInline
  mutating func deadLinkCode() -> LabelID { turn.timeline.intern(Timeline.deadLink) }

  @usableFromInline
  mutating func postCopy(_ parcel: inout Parcel<Program.Payload>, after original: Passage, lag: Elapsed) {
    parcel.isCopied = true
    copies[parcel.message] = Copies(onTheWay: 2, hasArrived: false)
    let delay = drawCopy(of: original, usual: network.latency, lag: lag)
    enqueue(.delivery, at: now + delay, slot: parcels.insert(parcel))
  }

  /// A copy goes the way of its message, with a delay of its own; where links keep their order it overtakes nothing.
  mutating func drawCopy(of original: Passage, usual: Delay, lag: Elapsed = .zero) -> Elapsed {
    var latency = usual
    if let rule = original.delayer, case .delay(let after) = rules[rule].rule.verdict { latency = after }
    let delay = duplicationStream.draw(from: latency) + lag
    return network.isOrdered ? max(delay, original.delay) : delay
  }

  @usableFromInline
  mutating func noteArrival(of message: MessageID) {
    copies[message]?.hasArrived = true
    copies[message]?.onTheWay -= 1
  }

  /// Records that `parcel` did not arrive, unless another copy of its message has arrived or still may. What is refused once
  /// is refused.
  @usableFromInline
  mutating func fail(_ parcel: Parcel<Program.Payload>, cause: DropCause, code: LabelID = .empty) {
    if parcel.isCopied {
      copies[parcel.message]?.onTheWay -= 1
      if let rest = copies[parcel.message], rest.hasArrived || rest.onTheWay > 0 && cause != .refused { return }
      if cause == .refused { copies[parcel.message]?.isRefused = true }
    }
    turn.timeline.recordDrop(parcel.message, at: now, cause: cause, code: code)
  }
}

/// A message on its way.
@usableFromInline struct Parcel<Payload> {
  @usableFromInline var payload: Payload
  @usableFromInline var message: MessageID
  @usableFromInline var source: NodeID
  @usableFromInline var target: NodeID
  /// Why it will not arrive; meaningful only for a pending drop.
  @usableFromInline var cause = DropCause.loss
  /// Whether nothing else gets through on its way either.
  @usableFromInline var isOnDeadLink = false
  /// There are two parcels with this message.
  @usableFromInline var isCopied = false
  /// It has reached its target, and waits there: no cut can stop it any more.
  @usableFromInline var isBuffered = false

  @inlinable init(payload: Payload, message: MessageID, source: NodeID, target: NodeID) {
    self.payload = payload
    self.message = message
    self.source = source
    self.target = target
  }
}

/// What became of the two copies of a duplicated message.
@usableFromInline struct Copies {
  var onTheWay: Int
  var hasArrived: Bool
  /// Whether the target has refused one: it does not look at the other.
  @usableFromInline var isRefused = false
}
