public import Timelines

// One step: the earliest pending happening is carried out, its handler runs, and what the handler wanted is put into
// the queue.

extension Simulation {
  @inlinable @inline(__always)
  mutating func step(_ pending: Pending) {
    now = pending.time
    turn.time = now
    switch pending.kind {
    case .delivery: deliver(pending)
    case .drop:
      let code = parcels[pending.slot].isOnDeadLink ? deadLinkCode() : .empty
      turn.timeline.recordDrop(parcels[pending.slot].message, at: now, cause: parcels[pending.slot].cause, code: code)
      parcels.release(pending.slot)
    case .timer: expire(pending)
    case .start: start(pending)
    case .directive: carryOut(pending)
    case .request: deliverRequest(pending)
    case .retry: retry(pending)
    case .desk: finishBatch(pending)
    case .release: releaseHeld(by: Int(pending.slot))
    case .errand: runErrand(pending)
    }
    if !watches.isEmpty { compareWatches() }
  }

  @inlinable @inline(__always)
  mutating func deliver(_ pending: Pending) {
    let slot = pending.slot
    let (message, source, target) = (parcels[slot].message, parcels[slot].source, parcels[slot].target)
    let (node, isCopied) = (Int(target.index), parcels[slot].isCopied)
    let isUsual = !isCopied && conditions[node] == .running && cuts.isEmpty && desks.isEmpty
    guard isUsual || reachesProgram(pending) else { return }
    let (payload, isBuffered) = (parcels[slot].payload, parcels[slot].isBuffered)
    parcels.release(slot)
    (turn.node, turn.arrived) = (target, message)
    guard states[node].admits(payload, from: source, &turn) else { return turnAway(pending) }
    if isCopied { noteArrival(of: message) }
    if isBuffered {
      recordReceive(ofBuffered: message, in: slot)
    } else {
      turn.timeline.recordReceive(message, at: now)
    }
    states[node].receive(payload, from: source, &turn)
    flush()
    if mayHold { releaseHeld(for: target, after: payload) }
  }

  /// Whether a parcel that is due is handed to its program now; if not, it has been dropped or put aside.
  @usableFromInline
  mutating func reachesProgram(_ pending: Pending) -> Bool {
    let parcel = parcels[pending.slot]
    let target = Int(parcel.target.index)
    if parcel.isCopied, copies[parcel.message]?.isRefused == true {
      parcels.release(pending.slot)
    } else if conditions[target] == .crashed {
      parcels.release(pending.slot)
      fail(parcel, cause: .down)
    } else if !parcel.isBuffered, isCut(from: parcel.source, to: parcel.target) {
      parcels.release(pending.slot)
      fail(parcel, cause: .partition)
    } else if conditions[target] == .paused {
      buffer(pending.slot)
      waiting[target].append(pending)
    } else if !desks.isEmpty, !isAtDesk {
      buffer(pending.slot)
      queue(pending, at: target)
    } else {
      return true
    }
    return false
  }

  /// A parcel has reached its target, and has to wait there.
  private mutating func buffer(_ slot: UInt32) {
    guard !parcels[slot].isBuffered else { return }
    parcels[slot].isBuffered = true
    arrivals[slot] = now
  }

  @usableFromInline
  mutating func recordReceive(ofBuffered message: MessageID, in slot: UInt32) {
    turn.timeline.recordReceive(message, at: now, after: now - (arrivals[slot] ?? now))
  }

  /// The program has not admitted the parcel, whose slot has just been given back and still holds it.
  @usableFromInline
  mutating func turnAway(_ pending: Pending) {
    fail(parcels[pending.slot], cause: .refused, code: turn.refusal)
    turn.refusal = .empty
    flush()
  }

  @inlinable
  mutating func expire(_ pending: Pending) {
    let node = Int(pending.slot)
    guard let index = timers[node].firstIndex(where: { $0.sequence == pending.sequence }) else { return }
    if conditions[node] == .paused {
      waiting[node].append(pending)
      return
    }
    if !desks.isEmpty, !isAtDesk { return queue(pending, at: node) }
    let timer = timers[node].remove(at: index).timer
    turn.node = NodeID(node)
    states[node].expire(timer, &turn)
    flush()
  }

  @inlinable
  mutating func start(_ pending: Pending) {
    let node = Int(pending.slot)
    isStartDue[node] = false
    switch conditions[node] {
    case .crashed: return
    case .paused: waiting[node].append(pending)
    case .running:
      turn.node = NodeID(node)
      hasStarted[node] = true
      states[node].start(&turn)
      flush()
    }
  }

  /// Carries out what the handler of `turn.node` asked for: timers, then messages, then the invariants are checked.
  @inlinable @inline(__always)
  mutating func flush() {
    if !turn.timerRequests.isEmpty || !turn.outbox.isEmpty { dispatch() }
    if hasDisksOrClients { answerAndStore() }
    if !invariants.isEmpty { checkInvariants() }
  }

  @inlinable @inline(never)
  mutating func dispatch() {
    if !turn.timerRequests.isEmpty {
      for index in turn.timerRequests.indices { apply(turn.timerRequests[index]) }
      turn.timerRequests.removeAll(keepingCapacity: true)
    }
    if !turn.outbox.isEmpty {
      for index in turn.outbox.indices { post(fromOutbox: index) }
      turn.outbox.removeAll(keepingCapacity: true)
    }
  }

  @usableFromInline
  mutating func answerAndStore() {
    if !turn.replies.isEmpty { sendReplies() }
    if !disks.isEmpty { store(Int(turn.node.index)) }
  }

  @inlinable
  mutating func apply(_ request: TimerRequest<Program.Timer>) {
    let node = Int(turn.node.index)
    let index = timers[node].firstIndex { $0.timer == request.timer }
    guard let delay = request.delay else {
      if let index { timers[node].remove(at: index) }
      return
    }
    precondition(delay >= .zero, "a timer was set to run out \(delay) from now")
    if let index {
      timers[node][index].sequence = sequence
    } else {
      timers[node].append(ArmedTimer(timer: request.timer, sequence: sequence))
    }
    enqueue(.timer, at: now + turn.clocks[node].realTime(of: delay), slot: UInt32(node))
  }

  @inlinable @inline(never)
  mutating func checkInvariants() {
    let (programs, names) = (states, turn.timeline.nodes)
    for index in invariants.indices {
      if let found = invariants[index].check(programs, changed: turn.node, names: names) { report(found, of: index) }
    }
  }

  @usableFromInline
  mutating func report(_ breach: String, of invariant: Int) {
    let rule = invariants[invariant].name
    turn.timeline.recordViolation("\(rule): \(breach)", rule: rule, at: now, node: turn.node)
  }

  /// Schedules the directives whose happening has come.
  @inlinable @inline(never)
  mutating func compareWatches() {
    for due in watches.takeDue(in: turn.timeline) {
      enqueue(.directive, at: now + due.delay, slot: UInt32(due.directive))
    }
  }
}
