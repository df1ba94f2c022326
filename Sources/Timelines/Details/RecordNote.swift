/// What a `note` says that a crash or a disk has done to the record under its `key`; raw values are the codes.
public enum RecordNote: String, CaseIterable, Sendable {
  /// The replica holds what it did at the start.
  case lost = "record-lost"
  /// It holds an earlier record again, which the next event, a `learn`, names.
  case reverted = "record-reverted"
}

/// What a `note` says of a write to its `key` that a node holds in place of another; raw values are the codes. The text of both is the
/// write: "x=2".
public enum HintNote: String, CaseIterable, Sendable {
  /// The node holds it from now on.
  case kept = "hint-kept"
  /// It has handed it over, or lost it.
  case dropped = "hint-dropped"
}
