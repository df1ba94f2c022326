/// What a `note` says of the disk of its node; raw values are the codes.
public enum DiskNote: String, CaseIterable, Sendable {
  /// A write to a slow disk begins: the node does nothing else until it is synced.
  case writing = "slow-write"
  /// A write is on disk, and what had to wait for it is answered now.
  case synced
  /// Writes take longer from here on.
  case slow = "disk-slow"
  /// Nothing more can be written.
  case full = "disk-full"
  /// It is neither slow nor full any more.
  case sound = "disk-sound"
  /// It was replaced by an empty one.
  case wiped = "disk-wiped"
  /// The crash of this instant takes writes that were answered and not synced.
  case unsynced = "unsynced-lost"
  /// A checksum shows that a crash tore the last write, which is dropped.
  case torn = "torn-write"
  /// A checksum shows that a synced write is corrupt, so that the node does not start.
  case corrupt = "corrupt-write"
  /// The same, but the node drops the write and starts.
  case dropped = "corrupt-dropped"

  /// Whether it tells of a fault or its end, and not of one write.
  package var isFault: Bool { self != .writing && self != .synced }
}
