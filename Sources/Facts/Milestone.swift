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
