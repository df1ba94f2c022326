import Simulator
import Timelines

// Reads that bypass the log (§6.4). The danger is a leader that has been replaced and does not know it yet.

extension Raft {
  /// What a leader sends with its entries and gets back with the answer: proof that the follower still followed after it was sent.
  struct Probe: Hashable, Sendable {
    var round: Int
    /// On the leader's clock; zero without leases.
    var sent: Instant
  }

  struct Read: Hashable, Sendable {
    var number: Int
    var key: String
    /// The first round that began after the read had arrived.
    var round: Int
  }

  var bypassesLog: Bool { settings.service?.reads ?? .log != .log || settings.flaws.contains(.readsAlone) }

  func probe(at now: Instant) -> Probe? {
    guard isService, let reads = settings.service?.reads, reads != .log else { return nil }
    return Probe(round: duties.round, sent: reads == .lease ? now : .zero)
  }

  mutating func read(_ key: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    if duties.reads.contains(where: { $0.number == number }) { return }
    deeds.append(.wasAsked(request: number, key: key))
    if settings.flaws.contains(.readsAlone) { return tell(key, to: number, &turn) }
    if knowsAllCommits, holdsLease(at: turn.now) {
      turn.recordMilestone("read-leased", "reads \(key) under its lease: no message is needed")
      return tell(key, to: number, &turn)
    }
    // "It issues a new round of heartbeats and waits for their acknowledgments from a majority of the cluster."
    duties.round += 1
    duties.reads.append(Read(number: number, key: key, round: duties.round))
    broadcastAppendEntries(&turn)
    answerReads(&turn)
  }

  /// "If the leader has not yet marked an entry from its current term committed, it waits until it has done so."
  private var knowsAllCommits: Bool { isEstablished || settings.flaws.contains(.readsEarly) }

  /// A lease runs from when the probes were *sent*: none of those who answered helps to elect another one for an election timeout
  /// after they arrived.
  func holdsLease(at now: Instant) -> Bool {
    guard let service = settings.service, service.reads == .lease, !duties.hasAbdicated else { return false }
    let length = settings.flaws.contains(.longLease) ? service.lease * 20 : service.lease
    let since = reachedByQuorum { node in
      (node == me ? now : duties.confirmed[Int(node.index)]?.sent).map { Int($0.microseconds) } ?? .min
    }
    return since != .min && now < Instant(microseconds: Int64(since)) + length
  }

  /// Entries are applied as soon as they are committed, so that the machine is never behind the read index.
  mutating func answerReads(_ turn: inout Turn<Message, Timer>) {
    guard !duties.reads.isEmpty, knowsAllCommits else { return }
    let round = reachedByQuorum { $0 == me ? duties.round : duties.confirmed[Int($0.index)]?.round ?? 0 }
    while let read = duties.reads.first, read.round <= round {
      duties.reads.removeFirst()
      turn.recordMilestone("read-confirmed", "reads \(read.key) once a majority has confirmed its lead")
      tell(read.key, to: read.number, &turn)
    }
  }

  mutating func refuseReads(_ turn: inout Turn<Message, Timer>) {
    for read in duties.reads {
      turn.recordMilestone("read-refused", "refuses to read \(read.key): it has lost its lead while the read waited")
      turn.respond("not confirmed", to: read.number, succeeded: false, code: "not-confirmed")
    }
  }

  private mutating func tell(_ key: String, to number: Int, _ turn: inout Turn<Message, Timer>) {
    deeds.append(.read(request: number, key: key, index: lastApplied))
    turn.tell(machine.registers.apply("get \(key)", number: nil), to: number)
  }
}

extension Raft.Duties {
  mutating func confirm(_ probe: Raft.Probe, by node: NodeID) {
    let known = confirmed[Int(node.index)] ?? probe
    confirmed[Int(node.index)] = Raft.Probe(round: max(known.round, probe.round), sent: max(known.sent, probe.sent))
  }
}
