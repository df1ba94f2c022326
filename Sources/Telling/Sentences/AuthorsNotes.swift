import Facts
import Timelines

extension AuthorsNote {
  /// So many are told one by one, beside all other remarks.
  static let mostTold = 9
  /// So many stand in the description of a picture, which has room for those that its margin has not.
  static let mostDescribed = 100

  /// "Note on A", "Note".
  fileprivate func heading(in words: Wording) -> String { node.map { "Note on \(words.name($0))" } ?? "Note" }

  /// With at most `limit` of its letters.
  func told(in words: Wording, limit: Int) -> Prose {
    say("", heading(in: words) + ":", " " + words.text(text).tamed(to: limit))
  }
}

/// "Note on A: snapshot taken"
struct AuthorNotes: Remark {
  let note: AuthorsNote

  func told(in words: Wording) -> Prose { note.told(in: words, limit: 240) }
}

/// "Twelve more notes from here on."
struct MoreNotes: Remark, Description {
  let notes: [AuthorsNote]

  private var count: String { Wording.capitalised(Wording.count(notes.count, "more note")) }

  func told(in words: Wording) -> Prose { say("", count, " from here on.") }
  func told(in words: Wording) -> String { count }
}

/// "Note on A at 960 ms: “snapshot taken”"
struct NoteListed: Description {
  let note: AuthorsNote

  func told(in words: Wording) -> String { told(in: words, when: " at \(words.instant(note.at))") }

  /// "Note on A, 40 ms after zero: …", on an axis whose zero is not that of the run.
  func told(in words: Wording, since zero: Instant) -> String {
    if zero == note.at { return told(in: words, when: " at zero") }
    if zero == .zero { return told(in: words, when: " at \(note.at)") }
    return told(in: words, when: note.at < zero ? ", \(zero - note.at) before zero" : ", \(note.at - zero) after zero")
  }

  private func told(in words: Wording, when: String) -> String {
    "\(note.heading(in: words))\(when): “\(words.text(note.text).tamed(to: 400))”"
  }
}
