public import Timelines

/// What an author has written into a run: a `note` event with words and without a code, in a run that no importer made.
public struct AuthorsNote: Hashable, Sendable {
  /// Whom it concerns; nil for the run as a whole.
  public var node: NodeID?
  /// The instant that it is about.
  public var at: Instant
  /// The author's words, which nothing checks.
  public var text: LabelID
}

extension AuthorsNote: Fact {
  /// The claim `author notes`.
  public var claim: Claim {
    Claim("author notes", [.init("node", .node(node)), .init("at", .time(at)), .init("text", .text(text))])
  }
}
