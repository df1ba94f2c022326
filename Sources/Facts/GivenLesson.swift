package import Timelines

/// What the author of a run says that it shows, as a whole.
package struct GivenLesson: Hashable, Fact {
  package let text: String

  package init?(of header: Header) {
    if header.lesson.isEmpty { return nil }
    text = header.lesson
  }

  package var claim: Claim { Claim("author says", [.init("text", .word(text))]) }
}
