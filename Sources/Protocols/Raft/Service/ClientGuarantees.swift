import Simulator
import Timelines

/// Hands on what each node has done for clients since it was last looked at.
private struct NewDeeds {
  private var counts: [NodeID: Int] = [:]

  mutating func of(_ node: NodeID, in programs: [Raft]) -> ArraySlice<Raft.Deed> {
    let deeds = programs[Int(node.index)].deeds
    // A node that restarts begins again.
    let first = min(counts[node, default: 0], deeds.count)
    counts[node] = deeds.count
    return deeds[first...]
  }
}

/// A read sees every write of its key that was acknowledged before it was asked for (§6.4).
struct FreshReads: Invariant {
  let name = "Fresh Reads"

  private var deeds = NewDeeds()
  /// By key, the last entry that wrote it and was acknowledged; by read, what that was when it was first asked for.
  private var written: [String: Int] = [:]
  private var due: [Int: Int] = [:]

  mutating func check(_ programs: [Raft], changed node: NodeID, names: [String]) -> String? {
    var found: String?
    for deed in deeds.of(node, in: programs) {
      switch deed {
      case .acknowledged(let key, let index): written[key] = max(written[key, default: 0], index)
      case .wasAsked(let request, let key): due[request] = due[request] ?? written[key, default: 0]
      case .read(let request, let key, let index):
        guard let missed = due[request], index < missed else { continue }
        found = found ?? "\(names[Int(node.index)]) reads \(key) without entry \(missed), an acknowledged write"
      case .executed: break
      }
    }
    return found
  }
}

/// However often a client asks, and however often its command is in the log, it is executed at one index (§6.3).
struct ExactlyOnce: Invariant {
  let name = "Exactly Once"

  private var deeds = NewDeeds()
  private var indices: [Int: [Int]] = [:]

  mutating func check(_ programs: [Raft], changed node: NodeID, names: [String]) -> String? {
    var found: String?
    for case .executed(let request, let index) in deeds.of(node, in: programs) {
      let known = indices[request, default: []]
      if known.contains(index) { continue }
      indices[request] = known + [index]
      guard let first = known.first else { continue }
      found = found ?? "\(names[Int(node.index)]) executes the request of entry \(first) again, as entry \(index)"
    }
    return found
  }
}
