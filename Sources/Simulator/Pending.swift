public import Timelines

/// The key of one coming happening: 24 plain bytes, no references. What it carries lies in a ``Slab``.
@usableFromInline struct Pending: Sendable {
  @usableFromInline enum Kind: UInt8, Sendable {
    /// `slot` is a parcel that arrives.
    case delivery
    /// `slot` is a parcel that would arrive now, had it not been dropped.
    case drop
    /// `slot` is a node one of whose timers runs out; the sequence number says which.
    case timer
    /// `slot` is a node that starts.
    case start
    /// `slot` is a directive that is due.
    case directive
    /// `slot` is a call of a client that arrives at a node, having waited for it.
    case request
    /// `slot` is a client's request that is made again unless it has been answered.
    case retry
    /// `slot` is a node that is done with what lay on its desk; the sequence number says which batch.
    case desk
    /// `slot` is a network rule whose time is over: what it held arrives.
    case release
    /// `slot` is what a client of the network waits for.
    case errand
  }

  @usableFromInline var time: Instant
  /// How many things were scheduled before it: by this a node knows the timer or the batch that it waits for.
  @usableFromInline var sequence: UInt64
  @usableFromInline var slot: UInt32
  @usableFromInline var kind: Kind

  @inlinable init(_ kind: Kind, at time: Instant, sequence: UInt64, slot: UInt32) {
    self.kind = kind
    self.time = time
    self.sequence = sequence
    self.slot = slot
  }
}
