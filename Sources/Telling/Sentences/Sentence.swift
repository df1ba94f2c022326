package import Facts

/// Something that can be said of a run.
///
/// The stored properties of a sentence are the facts that it claims. Its words are made of them, of the names of things and
/// of nothing else: no sentence sees the facts that it was chosen from, so that nothing can be said that is not claimed.
package protocol Sentence: Claimable {}

extension Sentence {
  /// What its stored properties claim, in their order.
  package var claims: [Claim] {
    Mirror(reflecting: self).children.flatMap { ($0.value as? any Claimable)?.claims ?? [] }
  }
}

/// A sentence that stands beside a picture, at the instant to which it belongs.
protocol Remark: Sentence {
  func told(in words: Wording) -> Prose
}

/// A remark that names the message by which something came about, and can do without.
protocol RemarkOnMessage: Remark {
  /// For a picture that does not have the message.
  func toldBriefly(in words: Wording) -> Prose
}

/// A sentence that can stand above a picture.
protocol Headline: Sentence {
  /// Longest first.
  func wordings(in words: Wording) -> [String]
  /// The wording that fits in one line; nil when none does.
  func title(in words: Wording) -> String?
  /// The wordings as they go on after a fault is named: "A crashes; …".
  func sequels(in words: Wording) -> [String]
}

/// How many letters a title may have.
enum TitleLength {
  /// Up to this many fit beside anything.
  static let comfort = 60
  /// Up to this many are one line as a rule.
  static let stretched = 69
  /// More do not fit a picture at all.
  static let limit = 75
}

extension Headline {
  func title(in words: Wording) -> String? {
    let wordings = wordings(in: words)
    return wordings.first { $0.count <= TitleLength.comfort } ?? wordings.first { $0.count <= TitleLength.limit }
  }

  func sequels(in words: Wording) -> [String] { wordings(in: words).map(words.continuing) }

  /// The title of a headline whose last words are worth a long line.
  func longTitle(in words: Wording) -> String? {
    let wordings = wordings(in: words)
    return wordings.first { $0.count <= TitleLength.stretched } ?? wordings.first { $0.count <= TitleLength.limit }
  }
}
