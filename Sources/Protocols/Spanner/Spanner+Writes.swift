import Simulator
import Timelines

// Read-write transactions (§4.2.1): two-phase commit among leaders, each of which writes its part to the log of its group first. Who finds
// a key locked aborts, so that nobody waits in a circle.

extension Spanner {
  /// A commit keeps its locks until its timestamp is past, also under a leader that has only read of it in the log.
  func isOpen(_ transaction: Transaction, _ turn: Turn<Message, Timer>) -> Bool {
    guard transaction.phase == .committed else { return transaction.phase == .prepared }
    return transaction.coordinator == own && transaction.stamp >= trueTime(turn).lowerBound && !settings.skipsCommitWait
  }

  private func isLocked(_ writes: [Write], _ turn: Turn<Message, Timer>) -> Bool {
    let keys = writes.map(\.key).filter { group(of: $0) == own }
    let (outlook, earliest) = (outlook, trueTime(turn).lowerBound)
    let open =
      keys.flatMap { outlook.recent(writing: $0, since: earliest) }.filter { isOpen($0, turn) } + changes.map(\.after)
    let held = open.filter { $0.phase != .aborted }.map(\.writes) + collections.values.map(\.writes)
    return held.joined().contains { keys.contains($0.key) }
  }

  /// Later than all that this leader has given or read at, and than all that can be past.
  func nextStamp(_ turn: Turn<Message, Timer>) -> Instant { max(trueTime(turn).upperBound, latest + .microseconds(1)) }

  private func participants(in writes: [Write]) -> [Int] {
    Set(writes.map { group(of: $0.key) }).subtracting([own]).sorted()
  }

  // MARK: The coordinator

  /// "The coordinator leader also first acquires write locks, but skips the prepare phase."
  mutating func coordinate(_ number: Int, _ writes: [Write], _ turn: inout Turn<Message, Timer>) {
    add(.conclude(number, for: nil))
    guard outlook.transactions[number] == nil, collections[number] == nil else { return }
    guard !isLocked(writes, turn) else {
      turn.recordMilestone("aborts", "aborts a write: another one has locked a key")
      return write(.change(number, to: Transaction(phase: .aborted, coordinator: own)), &turn)
    }
    collections[number] = Collection(writes: writes, awaited: participants(in: writes))
    askParticipants(number, isAgain: false, &turn)
  }

  mutating func askParticipants(_ number: Int, isAgain: Bool, _ turn: inout Turn<Message, Timer>) {
    guard let collection = collections[number], !collection.awaited.isEmpty else { return }
    for group in collection.awaited {
      send(.prepare(number, collection.writes), toGroup: group, isAgain: isAgain, &turn)
    }
    turn.setTimer(.resend(number), after: settings.resend)
  }

  mutating func receiveVote(_ number: Int, _ stamp: Instant?, from source: NodeID, of group: Int) {
    guard var collection = collections[number] else { return add(.conclude(number, for: source)) }
    collection.awaited.removeAll { $0 == group || stamp == nil }
    collection.least = max(collection.least, stamp ?? .never)
    collections[number] = collection
  }

  /// "The commit timestamp s must be greater or equal to all prepare timestamps …, greater than TT.now().latest …, and greater than any
  /// timestamps the leader has assigned to previous transactions." Equal to `latest` will do here, as in the Start rule of §4.1.2.
  /// Returns whether anything was decided.
  mutating func decideCollected(_ turn: inout Turn<Message, Timer>) -> Bool {
    let ready = collections.filter { _, collection in
      collection.awaited.isEmpty
        && (collection.least == .never || maySpeak(of: max(collection.least, nextStamp(turn)), turn))
    }
    guard let (number, collection) = ready.min(by: { $0.key < $1.key }) else { return false }
    var end = Transaction(phase: .aborted, coordinator: own, writes: collection.writes)
    if collection.least != .never {
      latest = max(collection.least, nextStamp(turn))
      (end.phase, end.stamp) = (.committed, latest)
      turn.recordMilestone(
        "stamps", "chooses the stamp \(text(latest)): the true time cannot be later", time: trueTime(turn))
      turn.recordTimerSet(Self.wait(of: number))
    } else {
      turn.recordMilestone("aborts", "aborts a write: another group has found a key locked")
    }
    collections[number] = nil
    write(.change(number, to: end), &turn)
    return true
  }

  /// From the stamp to the answer: for the clock, and for the group.
  private static func wait(of number: Int) -> String { "wait of request \(number)" }

  /// Commit wait: "the coordinator leader waits until TT.after(s)", while its group decides the record. What a participant asks about and
  /// nobody here knows of was begun by a predecessor, and is aborted.
  mutating func conclude(_ number: Int, for asker: NodeID?, _ turn: inout Turn<Message, Timer>) -> Bool {
    if outlook.transactions[number] == nil, collections[number] == nil {
      turn.recordMilestone("aborts", "aborts a write that was begun and not decided")
      write(.change(number, to: Transaction(phase: .aborted, coordinator: own)), &turn)
    }
    guard let ended = ledger.transactions[number], hasWaited(for: ended, &turn) else { return false }
    let stamp = ended.phase == .committed ? ended.stamp : nil
    if let asker {
      if inherited.remove(number) != nil {
        let text = "tells \(turn.name(asker)) to commit: its group’s log has kept what an earlier leader decided"
        turn.recordMilestone("finishes", text, peer: asker)
      }
      turn.send(.end(number, stamp), to: asker)
      return true
    }
    for group in participants(in: ended.writes) { send(.end(number, stamp), toGroup: group, isAgain: false, &turn) }
    guard let stamp else {
      turn.respond("aborted", to: number, succeeded: false, code: "aborted")
      return true
    }
    let now = trueTime(turn)
    if stamp < now.lowerBound {
      turn.recordTimerFired(Self.wait(of: number))
      turn.recordMilestone("waited", "commits once its stamp of \(text(stamp)) is certainly past", time: now)
    } else {
      turn.recordMilestone("hurried", "commits although its stamp of \(text(stamp)) may still lie ahead", time: now)
    }
    deeds.append(.acknowledged(number, stamp: stamp, keys: ended.writes.map(\.key)))
    turn.respond("commit", to: number, succeeded: true)
    return true
  }

  /// If it has not, and only time is missing, this node wakes when that is over.
  func hasWaited(for transaction: Transaction, _ turn: inout Turn<Message, Timer>) -> Bool {
    guard isOpen(transaction, turn) else { return true }
    guard transaction.phase == .committed else { return false }
    turn.setTimer(
      .commitWait(transaction.stamp), after: transaction.stamp - trueTime(turn).lowerBound + .microseconds(1))
    return false
  }

  // MARK: Participants

  mutating func prepare(_ number: Int, _ writes: [Write], for coordinator: Int, _ turn: inout Turn<Message, Timer>) {
    if outlook.transactions[number] == nil {
      guard !isLocked(writes, turn) else {
        return send(.prepared(number, nil), toGroup: coordinator, isAgain: false, &turn)
      }
      latest = nextStamp(turn)
      write(
        .change(number, to: Transaction(phase: .prepared, stamp: latest, coordinator: coordinator, writes: writes)),
        &turn)
    }
    add(.vote(number))
  }

  /// Again and again until the end is known: that is how a participant asks for it.
  mutating func vote(_ number: Int, isAgain: Bool, _ turn: inout Turn<Message, Timer>) {
    guard let promise = ledger.transactions[number], promise.phase == .prepared else { return }
    send(.prepared(number, promise.stamp), toGroup: promise.coordinator, isAgain: isAgain, &turn)
    turn.setTimer(.resend(number), after: settings.resend)
  }

  mutating func receiveEnd(_ number: Int, _ stamp: Instant?, _ turn: inout Turn<Message, Timer>) {
    guard var ended = outlook.transactions[number], ended.phase == .prepared else { return }
    (ended.phase, ended.stamp) = (stamp == nil ? .aborted : .committed, stamp ?? .zero)
    latest = max(latest, ended.stamp)
    write(.change(number, to: ended), &turn)
  }
}

/// No two nodes know of different ends of a transaction, in whatever groups they are.
struct AtomicCommit: Invariant {
  let name = "Atomicity"

  private var counts: [NodeID: Int] = [:]
  private var ends: [Int: (node: NodeID, stamp: Instant?)] = [:]

  mutating func check(_ programs: [Spanner], changed node: NodeID, names: [String]) -> String? {
    let deeds = programs[Int(node.index)].deeds
    for case .ended(let number, let stamp) in deeds.dropFirst(counts.updateValue(deeds.count, forKey: node) ?? 0) {
      let first = ends[number] ?? (node, stamp)
      ends[number] = first
      guard first.stamp != stamp else { continue }
      return "\(names[Int(first.node.index)]) and \(names[Int(node.index)]) end request \(number) differently"
    }
    return nil
  }
}
