import Timelines

/// The keys under which not all replicas hold the same, so that two replicas can be compared without a look at all the others.
struct UnsettledKeys {
  /// Walked only where the order does not matter.
  private var keys: Set<String> = []

  /// Has to be called after every step. O(nodes) for each key that the step has changed; after a crash all keys are looked at.
  mutating func update(_ programs: [Store], changed node: NodeID) {
    let index = Int(node.index)
    if programs[index].trace.isFirst {
      keys = Set(programs.indices.flatMap { Self.differing(programs[index].records, programs[$0].records) })
    }
    for key in programs[index].trace.changed {
      let record = programs[index].records[key]
      if programs.indices.allSatisfy({ programs[$0].records[key] == record }) {
        keys.remove(key)
      } else {
        keys.insert(key)
      }
    }
  }

  /// Whether two replicas hold the same. O(unsettled keys) at most.
  func holdSame(_ one: Int, _ other: Int, in programs: [Store]) -> Bool {
    let (own, theirs) = (programs[one].records, programs[other].records)
    guard isUpToDate(one, other, in: programs), own.count == theirs.count else { return own == theirs }
    return keys.allSatisfy { own[$0] == theirs[$0] }
  }

  /// The keys under which `one` holds something and `other` not the same, in order. O(unsettled keys) and their sorting.
  func keys(of one: Int, unlike other: Int, in programs: [Store]) -> [String] {
    let (own, theirs) = (programs[one].records, programs[other].records)
    let suspects = isUpToDate(one, other, in: programs) ? Array(keys) : Array(own.keys)
    return suspects.filter { own[$0] != nil && own[$0] != theirs[$0] }.sorted()
  }

  /// What a crash takes from a node is no step, and is not seen before the node restarts.
  private func isUpToDate(_ one: Int, _ other: Int, in programs: [Store]) -> Bool {
    !programs[one].trace.isFirst && !programs[other].trace.isFirst
  }

  private static func differing(_ one: [String: Record], _ other: [String: Record]) -> [String] {
    one == other ? [] : (Array(one.keys) + other.keys).filter { one[$0] != other[$0] }
  }
}

extension Store {
  fileprivate var records: [String: Record] { stored.replica.records }
}
