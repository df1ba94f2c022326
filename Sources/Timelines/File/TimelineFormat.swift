/// The two ways to keep a timeline in a file. Both hold all of it, and ``Timeline/init(reading:named:)`` takes either.
public enum TimelineFormat: CaseIterable, Sendable {
  /// A line of JSON for each event, for people and other programs (`docs/timeline-format.md`).
  case jsonLines
  /// 24 bytes for each event and each message, for runs of millions (`docs/binary-timeline.md`).
  case binary

  /// How the names of such files end: `.jsonl` or `.wl`.
  public var ending: String { self == .binary ? ".wl" : ".jsonl" }

  /// The format that the ending of a name asks for, in either case; nil for other endings.
  public init?(fileName: String) {
    guard let format = Self.allCases.first(where: { fileName.lowercased().hasSuffix($0.ending) }) else { return nil }
    self = format
  }

  /// The format of a file by its first bytes, of which three are enough. What is not binary is taken for lines.
  public init(beginning bytes: some Sequence<UInt8>) {
    self = bytes.starts(with: BinaryTimeline.signature.prefix(3)) ? .binary : .jsonLines
  }
}
