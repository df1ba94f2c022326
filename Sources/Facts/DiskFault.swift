public import Timelines

/// Something that went wrong with the disk of a node, or came right again.
public struct DiskFault: Hashable, Sendable {
  /// Whose disk it is.
  public var node: NodeID
  /// When it happened; of a damaged write, when that was found.
  public var at: Instant
  /// Never `synced`.
  public var kind: DiskNote
}

extension DiskFault: Fact {
  /// The claim `disk changes`: `code` is that of the note.
  public var claim: Claim {
    Claim("disk changes", [.init("node", .node(node)), .init("at", .time(at)), .init("code", .word(kind.rawValue))])
  }
}
