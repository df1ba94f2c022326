import Simulator
import Timelines

/// Leader election by a lock with a lease, as the controllers of Kubernetes do it (client-go, package `leaderelection`). The last node
/// stands for etcd: one record, written only by who has seen its latest version. All others read it again and again; whoever has seen no
/// change for a whole lease takes it.
///
/// **Guarantees** one holder for each count of transitions. Nobody compares clocks: each measures the lease on its own.
///
/// **Does not guarantee** one holder *at a time*. A holder gives up when it could not renew for a while, before the others' lease runs
/// out; but not while it is paused, or its clock is slow. "This implementation does not guarantee that only one client is acting as a
/// leader (a.k.a. fencing)."
struct LeaseLock: NodeProgram {
  struct Settings: Hashable, Sendable {
    /// How long the others leave a record alone that does not change.
    var leaseDuration: Elapsed
    /// How long a holder tries to renew, which it begins a `retryPeriod` after the last renewal.
    var renewDeadline: Elapsed
    /// How often the holder renews; the others read at once to 2.2 times that.
    var retryPeriod: Elapsed
    /// The mistake `ignoresVersion`: the store takes every write.
    var ignoresVersion: Bool
  }

  struct Record: Hashable, Sendable {
    var holder: NodeID?
    /// How often it has changed hands.
    var transitions = Term(0)
    /// How often it has been written.
    var version = 0
  }

  enum Message: Hashable, Sendable {
    case get
    case record(Record)
    /// In the place of the version before this one.
    case update(Record)
    case updated(Record)
    case conflict
  }

  enum Timer: Hashable, Sendable { case retry, deadline }

  /// On the store.
  private(set) var persistent: Record
  /// On the others: the latest record that they know, and since when.
  private var observed: (record: Record, since: Instant)?
  /// Whether it waits for the record; a holder needs that only after a conflict.
  private var mustRead = false
  /// While this node leads: by which transition.
  private(set) var tenure: Term?
  private let me: NodeID
  private let store: NodeID
  private let settings: Settings

  init(node: NodeID, of count: Int, settings: Settings, persistent: Record?) {
    (me, store, self.settings, self.persistent) = (node, NodeID(count - 1), settings, persistent ?? Record())
  }

  mutating func start(_ turn: inout Turn<Message, Timer>) {
    guard me != store else { return }
    turn.recordState(.follower, term: .unknown, Cause("start"))
    turn.setTimer(.retry, after: turn.random.draw(in: .zero...settings.retryPeriod))
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    guard timer == .retry else {
      turn.recordTimerFired("retry + renew deadline")
      return giveUp(Cause("could not renew"), &turn)
    }
    mustRead = mustRead || tenure == nil
    if !mustRead, let record = observed?.record { write(after: record, &turn) } else { turn.send(.get, to: store) }
    let longest =
      tenure == nil ? Elapsed(microseconds: settings.retryPeriod.microseconds * 11 / 5) : settings.retryPeriod
    turn.setTimer(.retry, after: turn.random.draw(in: settings.retryPeriod...longest))
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .get: turn.send(.record(persistent), to: source)
    case .update(let record):
      guard record.version == persistent.version + 1 || settings.ignoresVersion else {
        return turn.send(.conflict, to: source)
      }
      persistent = record
      turn.send(.updated(record), to: source)
    case .conflict: mustRead = true
    case .record(let record):
      guard observe(record, at: turn.now), let since = observed?.since else { return }
      if record.holder != me { giveUp(Cause("another holds it"), &turn) }
      let isOfAnother = record.holder != nil && record.holder != me
      let hasExpired = isOfAnother && turn.now - since >= settings.leaseDuration
      if isOfAnother, since == turn.now { turn.recordTimerSet("wait, record unchanged") }
      if hasExpired, mustRead {
        turn.recordTimerFired("wait, record unchanged")
        let finding = "finds the record at \(turn.name(store)) unchanged for \(turn.now - since) by its clock"
        turn.recordMilestone("unchanged", "\(finding): a lease lasts \(settings.leaseDuration)", peer: store)
      }
      // One write for each period, however many answers come.
      if hasExpired || !isOfAnother, mustRead { write(after: record, &turn) }
      mustRead = false
    case .updated(let record):
      let before = observed?.record
      guard before?.version ?? 0 < record.version, observe(record, at: turn.now) else { return }
      if tenure != record.transitions { turn.recordState(.leader, term: record.transitions, Cause("has the lock")) }
      if let before, before.holder ?? me != me, before.version + 1 == record.version {
        turn.recordMilestone("expired", "takes the lock: the lease has run out")
      }
      if tenure == nil { turn.setTimer(.retry, after: settings.retryPeriod) }
      tenure = record.transitions
      turn.setTimer(.deadline, after: settings.retryPeriod + settings.renewDeadline)
      turn.recordTimerSet("retry + renew deadline")
    }
  }

  /// False for a record that is older than one seen before.
  private mutating func observe(_ record: Record, at now: Instant) -> Bool {
    if observed?.record.version ?? -1 < record.version { observed = (record, now) }
    return observed?.record == record
  }

  private func write(after record: Record, _ turn: inout Turn<Message, Timer>) {
    let transitions = record.holder == me ? record.transitions : Term(Int(record.transitions.number) + 1)
    turn.send(.update(Record(holder: me, transitions: transitions, version: record.version + 1)), to: store)
  }

  /// A controller would exit here, and be started again.
  private mutating func giveUp(_ cause: Cause, _ turn: inout Turn<Message, Timer>) {
    guard let term = tenure else { return }
    tenure = nil
    turn.cancelTimer(.deadline)
    turn.recordState(.follower, term: term, cause)
  }
}

extension LeaseLock.Message: MessagePayload {
  static let kinds = [
    MessageKind("get", class: .other), MessageKind("record", class: .other), MessageKind("update", class: .append),
    MessageKind("updated", class: .ok), MessageKind("conflict", class: .no),
  ]

  var kind: Int {
    switch self {
    case .get: 0
    case .record: 1
    case .update: 2
    case .updated: 3
    case .conflict: 4
    }
  }
}

/// No two nodes hold the lock by the same transition.
struct OneHolder: Invariant {
  let name = "One Holder"
  private var holders: [Term: [NodeID]] = [:]

  mutating func check(_ programs: [LeaseLock], changed node: NodeID, names: [String]) -> String? {
    guard let tenure = programs[Int(node.index)].tenure, !holders[tenure, default: []].contains(node) else {
      return nil
    }
    defer { holders[tenure, default: []].append(node) }
    return holders[tenure]?.first.map {
      "\(names[Int($0.index)]) and \(names[Int(node.index)]) both hold lease \(tenure.number)"
    }
  }
}
