public import Simulator

extension Raft {
  /// The five guarantees of the paper (Figure 3), in its order.
  public static func invariants() -> [any Invariant<Raft>] {
    [ElectionSafety(), LeaderAppendOnly(), LogMatching(), LeaderCompleteness(), StateMachineSafety()]
  }
}
