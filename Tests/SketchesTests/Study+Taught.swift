@testable import Sketches

extension Study {
  /// The exercise as it is taught, composed once for all tests.
  static let taught = Result {
    let choices = Prompt.Choices(objects: [.book, .cup, .plant], light: Light(.left, .low), eye: .sitting)
    return try Study(Prompt(StudySeed(parsing: "2026-11-23"), choices))
  }
}
