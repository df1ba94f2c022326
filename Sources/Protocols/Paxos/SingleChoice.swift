public import Simulator
public import Timelines

/// "If a proposal with value v is chosen, then every higher-numbered proposal that is chosen has value v" (P2, "Paxos Made
/// Simple", §2.2), for every slot. It looks at what the acceptors have accepted, and so notices a second choice even if
/// nobody ever learns of it.
public struct SingleChoice<Program: Deciding>: Invariant {
  public let name = "P2"

  private let quorum: Int?
  /// By slot: who has ever accepted a value in a ballot, each once. Only looked up.
  private var tallies: [[Paxos.Acceptance: [NodeID]]] = []
  /// The first acceptance by a majority in each slot.
  private var chosen: [Paxos.Acceptance?] = []
  /// How many slots of each node were decided at its last check: they no longer change.
  private var settled: [Int] = []

  /// Begins with nothing accepted; every run needs one of its own.
  public init() { quorum = nil }

  /// Where a value is chosen once so many have accepted it.
  init(quorum: Int) { self.quorum = quorum }

  public mutating func check(_ programs: [Program], changed node: NodeID, names: [String]) -> String? {
    if settled.isEmpty { settled = programs.map { _ in 0 } }
    let program = programs[Int(node.index)]
    var found: String?
    // A node whose disk was lost begins again.
    settled[Int(node.index)] = min(settled[Int(node.index)], program.slotCount)
    for slot in settled[Int(node.index)]..<program.slotCount {
      guard let accepted = program.acceptance(in: slot + 1),
        count(accepted, in: slot, by: node) == quorum ?? programs.count / 2 + 1
      else { continue }
      guard let before = chosen[slot] else {
        chosen[slot] = accepted
        continue
      }
      guard before.value != accepted.value, found == nil else { continue }
      found =
        "\(before.value) was chosen in \(before.ballot) and \(accepted.value) in \(accepted.ballot)"
        + (Program.isSingleDecree ? "" : ", slot \(slot + 1)")
    }
    settled[Int(node.index)] = Program.isSingleDecree ? 0 : program.decidedCount
    return found
  }

  /// Adds an acceptance. How many have accepted the same, or 0 if `node` was counted before.
  private mutating func count(_ accepted: Paxos.Acceptance, in slot: Int, by node: NodeID) -> Int {
    while tallies.count <= slot {
      tallies.append([:])
      chosen.append(nil)
    }
    let before = tallies[slot][accepted, default: []]
    if before.contains(node) { return 0 }
    tallies[slot][accepted] = before + [node]
    return before.count + 1
  }
}
