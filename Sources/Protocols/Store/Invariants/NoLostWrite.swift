public import Simulator
public import Timelines

/// What a replica holds under a key is what the writes that it knows of leave, no less and no more.
///
/// Precisely: let W be the writes to a key that its clock covers. A write is superseded in W when another in W was made by
/// one who had seen it and takes it away (``Write/supersedes(_:)``), or, with last writer wins, when it is a value or a
/// deletion and another in W was written later. The entries of the record are those of the writes of W that are not
/// superseded. And the clock of the replica that took a write covers it from then on (``ClockMonotonicity`` keeps it so),
/// so that an acknowledged write is present or superseded on its own replica, and wherever it becomes known.
///
/// This says what is left by looking at all writes at once; the program merges pairs of records and never sees them all.
/// A step costs O(writes that it makes known × writes that stand), however many there have been before.
public struct NoLostWrite: Invariant {
  /// The store, whose trace has every write as its replica took it.
  public typealias Program = Store
  public let name = "No Lost Write"

  private var writes: [String: [Write]] = [:]
  /// By node and key; only looked up.
  private var standing: [NodeID: [String: StandingWrites]] = [:]
  private let conflicts: ConflictPolicy
  /// By node and key, what was reported last, so that one breach is reported once.
  private var reported: Set<String> = []

  /// `conflicts` is the policy of the run: it decides which of several concurrent writes are left.
  public init(conflicts: ConflictPolicy) { self.conflicts = conflicts }

  public mutating func check(_ programs: [Store], changed node: NodeID, names: [String]) -> String? {
    let index = Int(node.index)
    if let write = programs[index].trace.written { writes[write.key, default: []].append(write) }
    for key in programs[index].trace.changed {
      if let found = breach(of: key, programs[index].stored.replica[key], node, names[index]) { return found }
    }
    return nil
  }

  private mutating func breach(of key: String, _ record: Record, _ node: NodeID, _ name: String) -> String? {
    guard reported.isEmpty || !reported.contains("\(name) \(key)") else { return nil }
    let all = writes[key] ?? []
    standing[node, default: [:]][key, default: StandingWrites()].learn(record.clock, of: all)
    let left = standing[node]?[key]?.survivors(of: all, conflicts: conflicts) ?? []
    let held = Set(record.entries.map(\.dot))
    let lost = left.first { !held.contains($0) }
    let surplus = held.subtracting(left)
    let risen = surplus.isEmpty ? nil : all.first { record.clock.covers($0.dot) && surplus.contains($0.dot) }?.dot
    guard let odd = lost ?? risen else { return nil }
    reported.insert("\(name) \(key)")
    let what = "write \(odd.counter) of node \(odd.node.index + 1) to \(key)"
    return lost != nil
      ? "\(name) has lost \(what), which nothing superseded" : "\(name) holds \(what), which is superseded"
  }
}
