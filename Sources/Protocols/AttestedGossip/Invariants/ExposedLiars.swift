import Simulator
import Timelines

/// The completeness of PeerReview, as far as it can be judged at an instant: an honest node that has seen two signed values for one
/// version accuses their origin.
struct ExposedLiars: Invariant {
  let name = "Liars Are Exposed"

  private let liars: Set<NodeID>
  private var hasFailed = false

  init(liars: [NodeID]) { self.liars = Set(liars) }

  mutating func check(_ programs: [Byzantine<AttestedGossip>], changed node: NodeID, names: [String]) -> String? {
    let program = programs[Int(node.index)].base
    guard !hasFailed, !liars.contains(node),
      let origin = program.contradicted.first(where: { !program.isQuarantined($0) })
    else { return nil }
    hasFailed = true
    return "\(names[Int(node.index)]) has seen \(names[Int(origin.index)]) sign two values and does not accuse it"
  }
}
