import Dialects
public import Timelines

/// A step of a protocol that its node has noted and its dialect names, such as a snapshot that is installed.
public struct Milestone: Hashable, Sendable {
  /// Who takes it.
  public var node: NodeID
  /// When it was noted.
  public var at: Instant
  /// What the node does, in its own words and without its name.
  public var text: LabelID
  /// The other node that the text speaks of, as the `key` of the note names it.
  public var peer: NodeID?
  /// Its row among the milestones of the dialect; the lower, the more it matters.
  public var rank: Int
  /// Between which instants the node knows the time to lie; nil where it says nothing of that.
  public var bounds: ClosedRange<Instant>?
}

extension Milestone: Fact {
  /// The claim `takes a step`.
  public var claim: Claim {
    Claim(
      "takes a step",
      [.init("node", .node(node)), .init("at", .time(at)), .init("text", .text(text))]
        + (peer.map { [.init("peer", .node($0))] } ?? []))
  }
}

extension RunFacts {
  /// Whether a step declares a node down that has not crashed or stopped until then. Not to be asked of a window, which lacks earlier outages.
  package func isWrongVerdict(_ step: Milestone) -> Bool {
    dialect.milestones[step.rank].declaresDown && step.peer != nil
      && !outages.contains { $0.node == step.peer && $0.isDown && $0.stretch.from <= step.at }
  }
}
