import Facts
package import Timelines

// What the author has written into the run does not compete with what is found in it.

extension Story {
  private var toldNotes: ArraySlice<AuthorsNote> { facts.notes.prefix(AuthorsNote.mostTold) }
  private var moreNotes: [AuthorsNote] { Array(facts.notes.dropFirst(AuthorsNote.mostTold)) }

  func noteRemarks() -> [Draft] {
    toldNotes.map { Draft(AuthorNotes(note: $0), at: $0.at, node: $0.node, Weight.note) }
      + moreNotes.prefix(1).map { Draft(MoreNotes(notes: moreNotes), at: $0.at, Weight.note) }
  }

  func noteAccount() -> [any Description] {
    let more = Array(facts.notes.dropFirst(AuthorsNote.mostDescribed))
    return facts.notes.prefix(AuthorsNote.mostDescribed).map(NoteListed.init)
      + (more.isEmpty ? [] : [MoreNotes(notes: more)])
  }
}

extension RunFacts {
  /// The first notes of the author, each with its distance from `zero`, and how many more there are: for a sheet of several runs.
  package func notes(since zero: Instant) -> [String] {
    let words = Wording(self)
    let more = notes.dropFirst(AuthorsNote.mostTold)
    return notes.prefix(AuthorsNote.mostTold).map { NoteListed(note: $0).told(in: words, since: zero) }
      + (more.isEmpty ? [] : [MoreNotes(notes: Array(more)).told(in: words)])
  }

  /// For text, which has no lack of room: the remarks of a picture with every note of the author, and each whole.
  func withWholeNotes(_ callouts: [Callout]) -> [Callout] {
    guard !notes.isEmpty else { return callouts }
    let words = Wording(self)
    let whole = notes.map {
      Callout(at: $0.at, node: $0.node, text: $0.told(in: words, limit: 10_000), weight: Weight.note)
    }
    return (callouts.filter { !$0.isAuthors } + whole).sorted { $0.at < $1.at }
  }
}
