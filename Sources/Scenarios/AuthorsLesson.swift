/// A headline that the author of a scenario has written, with what it claims.
public struct AuthorsLesson: Hashable, Sendable {
  /// One line.
  public var text: String
  /// What has to be true of a run for the text to stand above it. They are expected of the run, too.
  public var claims: [Expectation]

  /// Without claims the author is taken at her word.
  public init(_ text: String, claims: [Expectation] = []) {
    self.text = text
    self.claims = claims
  }
}
