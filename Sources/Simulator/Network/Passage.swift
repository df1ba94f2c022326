public import Timelines

/// What the network does to one message, be it between two nodes or between a node and a client.
@usableFromInline struct Passage {
  /// Until it arrives, or would have.
  @usableFromInline var delay: Elapsed
  /// Why it does not arrive; nil when it does.
  @usableFromInline var cause: DropCause?
  /// Whether a rule has lost it that loses everything on its way.
  @usableFromInline var isOnDeadLink = false
  @usableFromInline var isDuplicated: Bool
  /// The rule, by index, that has said how long it takes.
  @usableFromInline var delayer: Int?
  /// The rule, by index, that keeps it back.
  @usableFromInline var holder: Int?

  @inlinable init(delay: Elapsed, isLost: Bool, isDuplicated: Bool) {
    self.delay = delay
    cause = isLost ? .loss : nil
    self.isDuplicated = isDuplicated
  }
}
