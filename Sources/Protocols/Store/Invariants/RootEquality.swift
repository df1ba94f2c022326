public import Simulator
public import Timelines

/// Two replicas hold the same exactly when the roots of their trees are equal.
public struct RootEquality: Invariant {
  /// The store, whose replicas keep a tree over their records.
  public typealias Program = Store
  public let name = "Root Equality"

  private var unsettled = UnsettledKeys()
  private var isReported = false

  /// Reports one breach and no more; every run needs an invariant of its own.
  public init() {}

  public mutating func check(_ programs: [Store], changed node: NodeID, names: [String]) -> String? {
    let index = Int(node.index)
    unsettled.update(programs, changed: node)
    guard !isReported, !programs[index].trace.changed.isEmpty else { return nil }
    let root = programs[index].stored.replica.tree.root
    for other in programs.indices where other != index {
      let isSame = unsettled.holdSame(index, other, in: programs)
      guard isSame != (root == programs[other].stored.replica.tree.root) else { continue }
      isReported = true
      return
        "\(names[index]) and \(names[other]) hold \(isSame ? "the same under different roots" : "different things under one root")"
    }
    return nil
  }
}
