/// What a `note` says that a crash or a disk has done to the record under its `key`; raw values are the codes.
public enum RecordNote: String, CaseIterable, Sendable {
  /// The replica holds what it did at the start.
  case lost = "record-lost"
  /// It holds an earlier record again, which the next event, a `learn`, names.
  case reverted = "record-reverted"
}
