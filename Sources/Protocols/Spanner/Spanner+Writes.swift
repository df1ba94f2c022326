import Simulator
import Timelines

// Read-write transactions (§4.2.1): two-phase commit among leaders, each of which writes its part to a majority of its group first. Who
// finds a key locked aborts, so that nobody waits in a circle.

extension Spanner {
  private func isLocked(_ writes: [Write]) -> Bool {
    let own = writes.map(\.key).filter { leader(of: $0) == me }
    return persistent.transactions.contains { !$0.hasEnded && $0.writes.contains { own.contains($0.key) } }
  }

  /// Later than all that this leader has given or read at, and not before `least`.
  private mutating func drawStamp(from least: Instant) -> Instant {
    persistent.latest = max(least, persistent.latest + .microseconds(1))
    return persistent.latest
  }

  private mutating func add(_ number: Int, _ writes: [Write], of coordinator: NodeID, as phase: Transaction.Phase)
    -> Int
  {
    let stamp = drawStamp(from: .zero)
    let phase = isLocked(writes) ? .aborted : phase
    persistent.transactions.append(
      Transaction(number: number, writes: writes, coordinator: coordinator, phase: phase, stamp: stamp))
    return persistent.transactions.count - 1
  }

  private func participants(in transaction: Transaction) -> [NodeID] {
    Set(transaction.writes.map { leader(of: $0.key) }).subtracting([me]).sorted()
  }

  /// Says what its phase calls for, for the first time or again, and goes on where nothing is awaited.
  mutating func advance(_ place: Int, _ turn: inout Turn<Message, Timer>) {
    let transaction = persistent.transactions[place]
    let number = transaction.number
    if !transaction.hasEnded || !transaction.awaited.isEmpty { turn.setTimer(.resend(number), after: settings.resend) }
    switch transaction.phase {
    case .collecting where transaction.awaited.isEmpty: chooseStamp(place, &turn)
    case .collecting: for leader in transaction.awaited { turn.send(.prepare(number, transaction.writes), to: leader) }
    case .preparing, .committing:
      for node in group where node != me && !transaction.copies.contains(node) { turn.send(.accept(number), to: node) }
      receiveCopy(of: number, from: me, &turn)
    case .prepared: turn.send(.prepared(number, transaction.stamp), to: transaction.coordinator)
    case .waiting: commitIfPast(place, &turn)
    case .committed, .aborted:
      let stamp = transaction.phase == .committed ? transaction.stamp : nil
      for leader in transaction.awaited { turn.send(.end(number, stamp), to: leader) }
    }
  }

  private mutating func enter(_ phase: Transaction.Phase, _ place: Int, _ turn: inout Turn<Message, Timer>) {
    persistent.transactions[place].phase = phase
    advance(place, &turn)
  }

  /// A leader writes one step of each transaction: a participant that it is prepared, the coordinator that it commits.
  mutating func receiveCopy(of number: Int, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard let place = place(of: number), case let phase = persistent.transactions[place].phase,
      phase == .preparing || phase == .committing
    else { return }
    persistent.transactions[place].copies.insert(source)
    guard persistent.transactions[place].copies.count > group.count / 2 else { return }
    enter(phase == .preparing ? .prepared : .waiting, place, &turn)
  }

  // MARK: The coordinator

  mutating func beginWriting(_ writes: [Write], number: Int, _ turn: inout Turn<Message, Timer>) {
    deeds.append(.wasAsked(number))
    if let known = place(of: number) { return answer(known, &turn) }
    let place = add(number, writes, of: me, as: .collecting)
    guard !persistent.transactions[place].hasEnded else { return answer(place, &turn) }
    persistent.transactions[place].awaited = participants(in: persistent.transactions[place])
    advance(place, &turn)
  }

  mutating func receiveVote(_ number: Int, _ stamp: Instant?, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    guard let place = place(of: number), persistent.transactions[place].phase == .collecting else { return }
    guard let stamp else { return end(place, as: .aborted, &turn) }
    persistent.transactions[place].stamp = max(persistent.transactions[place].stamp, stamp)
    persistent.transactions[place].awaited.removeAll { $0 == source }
    if persistent.transactions[place].awaited.isEmpty { chooseStamp(place, &turn) }
  }

  /// "The commit timestamp s must be greater or equal to all prepare timestamps …, greater than TT.now().latest …, and greater than any
  /// timestamps the leader has assigned to previous transactions." Equal to `latest` will do here, as in the Start rule of §4.1.2.
  private mutating func chooseStamp(_ place: Int, _ turn: inout Turn<Message, Timer>) {
    let now = trueTime(turn)
    let stamp = drawStamp(from: max(persistent.transactions[place].stamp, now.upperBound))
    persistent.transactions[place].stamp = stamp
    turn.recordMilestone("stamps", "chooses the stamp \(stamp): the true time cannot be later", time: now)
    enter(.committing, place, &turn)
  }

  /// Commit wait: "the coordinator leader waits until TT.after(s)". Its group's copies are made meanwhile.
  private mutating func commitIfPast(_ place: Int, _ turn: inout Turn<Message, Timer>) {
    let (now, transaction) = (trueTime(turn), persistent.transactions[place])
    guard transaction.stamp < now.lowerBound || settings.skipsCommitWait else {
      return turn.setTimer(
        .commitWait(transaction.number), after: transaction.stamp - now.lowerBound + .microseconds(1))
    }
    if transaction.stamp < now.lowerBound {
      turn.recordMilestone("waited", "commits once its stamp of \(transaction.stamp) is certainly past", time: now)
    } else {
      turn.recordMilestone(
        "hurried", "commits although its stamp of \(transaction.stamp) may still lie ahead", time: now)
    }
    end(place, as: .committed, &turn)
  }

  private mutating func end(_ place: Int, as phase: Transaction.Phase, _ turn: inout Turn<Message, Timer>) {
    persistent.transactions[place].awaited = participants(in: persistent.transactions[place])
    enter(phase, place, &turn)
    answer(place, &turn)
    serveBlockedReads(&turn)
  }

  private mutating func answer(_ place: Int, _ turn: inout Turn<Message, Timer>) {
    let transaction = persistent.transactions[place]
    if transaction.phase == .aborted {
      turn.respond("locked", to: transaction.number, succeeded: false, code: "aborted")
    }
    guard transaction.phase == .committed else { return }
    deeds.append(.acknowledged(transaction.number, stamp: transaction.stamp, keys: transaction.writes.map(\.key)))
    turn.respond("commit", to: transaction.number, succeeded: true)
  }

  // MARK: Participants

  mutating func receivePrepare(
    _ number: Int, _ writes: [Write], from source: NodeID, _ turn: inout Turn<Message, Timer>
  ) {
    let place = place(of: number) ?? add(number, writes, of: source, as: .preparing)
    if persistent.transactions[place].phase == .aborted { turn.send(.prepared(number, nil), to: source) }
    advance(place, &turn)
  }

  /// An abort may overtake the request to prepare, and is kept for it.
  mutating func receiveEnd(_ number: Int, _ stamp: Instant?, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    let place = place(of: number) ?? add(number, [], of: source, as: .aborted)
    persistent.transactions[place].phase = stamp == nil ? .aborted : .committed
    if let stamp { (persistent.transactions[place].stamp, persistent.latest) = (stamp, max(persistent.latest, stamp)) }
    turn.send(.ended(number), to: source)
    serveBlockedReads(&turn)
  }
}
