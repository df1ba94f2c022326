/// What a dialect says of the notes with one code: steps of its protocol that no capability knows, such as a snapshot.
///
/// The text of such a note says what its node does, without the name: "installs the snapshot up to entry 8".
public struct MilestoneWords: Hashable, Sendable {
  /// Where a milestone is put into words.
  public enum Telling: String, CaseIterable, Sendable {
    /// It is only marked on its lane.
    case never
    /// Also beside the picture.
    case remark
    /// Also above it, in a run without an outage or a cut, and with one leader at most.
    case calm
    /// Also above it, unless something graver has happened.
    case headline
  }

  /// That of the notes.
  public var code: String
  /// What stands at its mark; nil for the text of the note.
  public var word: String?
  /// Whether it is told, or only marked.
  public var tells = Telling.remark
  /// Whether it has a sign on its lane; not one that only explains what the lane shows anyway.
  public var isMarked = true
  /// Whether a line joins its marks across the lanes, as those of one cut through a run.
  public var isJoined = false
  /// Whether a new leader takes no writes until it has recorded such a note.
  public var establishes = false
  /// Whether the note says that the node of which it speaks is down, which may be wrong.
  public var declaresDown = false
  /// Whether the note says that its node no longer suspects the one of which it speaks.
  public var endsSuspicion = false
}
