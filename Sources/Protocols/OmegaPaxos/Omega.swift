import Timelines

/// The failure detector Ω: from some time on, all nodes that run trust the same one of them. It is the weakest with which consensus can be
/// solved (Chandra, Hadzilacos and Toueg, "The Weakest Failure Detector for Solving Consensus", 1996).
///
/// A node trusts the first one that it does not suspect. Whom it has suspected wrongly it gives twice the time, so that where delays have any
/// bound, known or not, it errs only so often.
struct Omega: Hashable, Sendable {
  /// By node, for those before this one.
  private var isSuspected: [Bool]
  private var patience: [Elapsed]

  init(of node: NodeID, patience: Elapsed) {
    isSuspected = Array(repeating: false, count: Int(node.index))
    self.patience = isSuspected.map { _ in patience }
  }

  /// This node itself where it suspects all before it.
  var trusted: NodeID { NodeID(isSuspected.firstIndex(of: false) ?? isSuspected.count) }

  /// Returns how long `node` may be silent from now on; nil where that does not matter.
  mutating func hear(from node: NodeID) -> Elapsed? {
    let place = Int(node.index)
    guard place < isSuspected.count else { return nil }
    if isSuspected[place] { patience[place] = patience[place] * 2 }
    isSuspected[place] = false
    return patience[place]
  }

  func patience(with node: NodeID) -> Elapsed { patience[Int(node.index)] }

  mutating func suspect(_ node: NodeID) { isSuspected[Int(node.index)] = true }
}
