public import Timelines

/// What a protocol promises to bring about once its faults are over; ``Recovery`` holds it to that.
public struct Liveness: Sendable {
  /// What is missing when it is not kept: "a node has not decided".
  public var failure: String
  /// Whether a run has kept it; `nodes` are those that are honest and run in the calm.
  public var isKept: @Sendable (_ run: Timeline, _ nodes: [NodeID]) -> Bool
  /// How many of so many nodes may stay down or lie, together.
  public var spare: @Sendable (_ nodes: Int) -> Int = { ($0 - 1) / 2 }
  /// Whether it sends nothing twice, so that the promise holds only where messages are late and never lost.
  public var needsEveryMessage = false

  /// Whether its nodes have no disk, so that no more of them may ever crash than it can spare.
  public var isDiskless = false

  /// A promise that holds with any majority, whatever was lost.
  public init(failure: String, isKept: @escaping @Sendable (_ run: Timeline, _ nodes: [NodeID]) -> Bool) {
    self.failure = failure
    self.isKept = isKept
  }

  /// The same promise with another number of nodes to spare.
  public func sparing(_ spare: @escaping @Sendable (_ nodes: Int) -> Int) -> Liveness {
    var changed = self
    changed.spare = spare
    return changed
  }

  /// A client that asks for ``Recovery/command`` is told that it is done.
  public static let answer = Liveness(failure: "no client is told that \(Recovery.command) is done") { run, _ in
    let asked = Set(run.events.filter { $0.kind == .request && run.text($0.label) == Recovery.command }.map(\.number))
    return run.events.contains { $0.kind == .response && $0.succeeded && asked.contains($0.number) }
  }

  /// Everybody decides.
  public static let decision = Liveness(failure: "a node has not decided") { run, nodes in
    Set(run.events.filter { $0.kind == .decide }.map(\.node)).isSuperset(of: nodes)
  }

  /// All hold the same version of every item.
  public static let convergence = Liveness(failure: "the replicas differ") { run, nodes in
    var held = run.nodes.map { _ in [LabelID: Int]() }
    for event in run.events where event.kind == .learn { held[Int(event.node.index)][event.label] = event.number }
    return Set(nodes.map { held[Int($0.index)] }).count == 1
  }
}
