import Facts
import Timelines

// What the author has written into the run does not compete with what is found in it.

extension Story {
  private var toldNotes: ArraySlice<AuthorsNote> { facts.notes.prefix(AuthorsNote.mostTold) }
  private var moreNotes: [AuthorsNote] { Array(facts.notes.dropFirst(AuthorsNote.mostTold)) }

  func noteRemarks() -> [Draft] {
    toldNotes.map { Draft(AuthorNotes(note: $0), at: $0.at, node: $0.node, Weight.note) }
      + moreNotes.prefix(1).map { Draft(MoreNotes(notes: moreNotes), at: $0.at, Weight.note) }
  }

  func noteAccount() -> [any Description] {
    toldNotes.map(NoteListed.init) + (moreNotes.isEmpty ? [] : [MoreNotes(notes: moreNotes)])
  }
}
