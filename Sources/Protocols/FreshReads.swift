import Simulator
import Timelines

/// What a node has done for a client. `index` grows with every write of a key: its place in the log, or its number among those of the key.
enum Deed: Hashable, Sendable {
  case executed(request: Int, index: Int)
  case acknowledged(key: String, index: Int)
  case wasAsked(request: Int, key: String)
  /// From a machine that had come so far.
  case read(request: Int, key: String, index: Int)
}

/// A program that tells invariants what it does for clients.
protocol ServingClients: NodeProgram {
  /// Since this node started. The program never reads them.
  var deeds: SharedList<Deed> { get }
  /// What the index of a deed counts: "entry".
  static var counted: String { get }
}

/// Hands on what each node has done for clients since it was last looked at.
struct NewDeeds {
  private var counts: [NodeID: Int] = [:]

  mutating func of(_ node: NodeID, in programs: [some ServingClients]) -> [Deed] {
    let deeds = programs[Int(node.index)].deeds
    // A node that restarts begins again.
    let first = min(counts[node, default: 0], deeds.count)
    counts[node] = deeds.count
    return first == deeds.count ? [] : Array(deeds[first...])
  }
}

/// A read sees every write of its key that was acknowledged before it was asked for (Ongaro 2014, §6.4).
struct FreshReads<Program: ServingClients>: Invariant {
  let name = "Fresh Reads"

  private var deeds = NewDeeds()
  /// By key, the last write that was acknowledged; by read, what that was when it was first asked for.
  private var written: [String: Int] = [:]
  private var due: [Int: Int] = [:]

  mutating func check(_ programs: [Program], changed node: NodeID, names: [String]) -> String? {
    var found: String?
    for deed in deeds.of(node, in: programs) {
      switch deed {
      case .acknowledged(let key, let index): written[key] = max(written[key, default: 0], index)
      case .wasAsked(let request, let key): due[request] = due[request] ?? written[key, default: 0]
      case .read(let request, let key, let index):
        guard let missed = due[request], index < missed, found == nil else { continue }
        found = "\(names[Int(node.index)]) reads \(key) without \(Program.counted) \(missed), an acknowledged write"
      case .executed: break
      }
    }
    return found
  }
}
