import Simulator
import Timelines

// Read-only transactions (§4.2.2): a timestamp, then a snapshot read of every key at that time. Nothing is locked.

extension Spanner {
  mutating func beginReading(_ keys: [String], number: Int, _ turn: inout Turn<Message, Timer>) {
    guard !readings.contains(where: { $0.number == number }) else { return }
    let now = trueTime(turn)
    turn.recordMilestone(
      "reads", "begins to read as of \(text(now.upperBound)): the true time cannot be later", time: now)
    readings.append(Reading(number: number, stamp: now.upperBound, keys: keys))
    ask(readings[readings.count - 1], isAgain: false, &turn)
  }

  mutating func ask(_ reading: Reading, isAgain: Bool, _ turn: inout Turn<Message, Timer>) {
    if isAgain, let place = readings.firstIndex(where: { $0.number == reading.number }) {
      readings[place].isLate = true
    }
    turn.setTimer(.resend(reading.number), after: settings.resend)
    for key in reading.keys where reading.versions[key] == nil {
      if group(of: key) == own, leads {
        add(.read(reading.number, reading.stamp, key: key, for: me))
      } else {
        send(.read(reading.number, reading.stamp, key: key), toGroup: group(of: key), isAgain: isAgain, &turn)
      }
    }
  }

  /// A time is safe (§4.1.3) once nothing can commit at it or before any more: no new stamp will be so early, of this leader or of the next,
  /// and no transaction that has an earlier one is still open. Returns whether it is.
  mutating func serveRead(
    _ number: Int, at stamp: Instant, of key: String, for asker: NodeID, _ turn: inout Turn<Message, Timer>
  ) -> Bool {
    guard maySpeak(of: stamp, turn) else { return false }
    latest = max(latest, stamp)
    func mattering(_ transaction: Transaction?) -> Transaction? {
      transaction.flatMap { $0.phase != .aborted && $0.stamp <= stamp && $0.touches(key) ? $0 : nil }
    }
    let recent = ledger.recent(writing: key, since: trueTime(turn).lowerBound).compactMap(mattering)
    guard changes.allSatisfy({ mattering($0) == mattering($1) }), recent.allSatisfy({ hasWaited(for: $0, &turn) })
    else {
      return false
    }
    let last = ledger.last(writing: key, upTo: stamp)
    let version = Version(value: last?.writes.last { $0.key == key }?.value, stamp: last?.stamp ?? .zero)
    if asker == me {
      receiveVersion(number, at: stamp, of: key, version, &turn)
    } else {
      turn.send(.version(number, stamp, key: key, version), to: asker)
    }
    return true
  }

  mutating func receiveVersion(
    _ number: Int, at stamp: Instant, of key: String, _ version: Version, _ turn: inout Turn<Message, Timer>
  ) {
    guard let place = readings.firstIndex(where: { $0.number == number && $0.stamp == stamp }) else { return }
    readings[place].versions[key] = version
    guard readings[place].keys.allSatisfy({ readings[place].versions[$0] != nil }) else { return }
    let reading = readings.remove(at: place)
    if reading.isLate {
      turn.recordMilestone("answers", "answers the read as of \(text(stamp)) only now: it has had to wait for \(key)")
    }
    let versions = reading.keys.map { (key: $0, version: reading.versions[$0] ?? Version()) }
    deeds += versions.map { .read(number, key: $0.key, $0.version) }
    let words = versions.map { key, version in version.value.map { "\(key)=\($0)" } ?? "no \(key)" }
    if words.count == 1 {
      turn.tell(words[0], to: number)
    } else {
      turn.respond(words.joined(separator: ", "), to: number, succeeded: true)
    }
  }
}

/// A read sees every write that was acknowledged before it was asked for, or a later one (§4.1.2).
struct ExternalConsistency: Invariant {
  let name = "External Consistency"

  private var counts: [NodeID: Int] = [:]
  /// By key, the latest stamp that has been acknowledged; by request, what those were when it was first asked for.
  private var acknowledged: [String: Instant] = [:]
  private var due: [Int: [String: Instant]] = [:]

  mutating func check(_ programs: [Spanner], changed node: NodeID, names: [String]) -> String? {
    let deeds = programs[Int(node.index)].deeds
    var found: String?
    // A node that restarts begins again.
    for deed in deeds.dropFirst(counts.updateValue(deeds.count, forKey: node) ?? 0) {
      switch deed {
      case .wasAsked(let number): due[number] = due[number] ?? acknowledged
      case .ended: break
      case .acknowledged(_, let stamp, let keys):
        for key in keys { acknowledged[key] = max(acknowledged[key] ?? stamp, stamp) }
      case .read(let number, let key, let version):
        guard version.stamp < due[number]?[key] ?? .zero else { continue }
        found = found ?? "\(names[Int(node.index)]) misses a write of \(key) that was acknowledged before"
      }
    }
    return found
  }
}
