/// A name as a row of words, of which some may be left out: "etcd-0.prod-eu-west-1" as "…0…eu…1".
struct NameWords {
  private let name: String
  /// Runs of letters or digits; in scripts without blanks between their words, and among emoji, every sign is one. Katakana spell
  /// words as letters do.
  private var ranges: [Range<String.Index>] = []
  private let words: [Substring]

  init(_ name: String) {
    var open: Kind?
    for index in name.indices {
      let (kind, next) = (Kind(name[index]), name.index(after: index))
      if kind != nil, kind == open, kind != .sign, let last = ranges.last {
        ranges[ranges.count - 1] = last.lowerBound..<next
      } else if kind != nil {
        ranges.append(index..<next)
      }
      open = kind
    }
    self.name = name
    words = ranges.map { name[$0] }
  }

  var count: Int { words.count }

  /// The name with words left out until it fits, those first that most of the `others` have too. What is left is found in none of
  /// the others. Nil where that cannot be had. O(words² × others).
  func excerpt(among others: [NameWords], fitting fits: (String) -> Bool) -> String? {
    let ranks = words.map { word in (others.count { $0.words.contains(word) }, word.count) }
    var kept = Array(words.indices)
    for place in words.indices.sorted(by: { ranks[$0] == ranks[$1] ? $0 < $1 : ranks[$0] > ranks[$1] }) {
      // A word that all have goes even where it would fit.
      let isCommon = ranks[place].0 == others.count && ranks[place].1 > 1
      if !isCommon, kept.count < words.count, fits(text(of: kept)) { break }
      let fewer = kept.filter { $0 != place }
      if fewer.isEmpty || others.contains(where: { $0.has(inOrder: fewer.map { words[$0] }) }) { continue }
      kept = fewer
    }
    return kept.count < words.count && fits(text(of: kept)) ? text(of: kept) : nil
  }

  private func has(inOrder sought: [Substring]) -> Bool {
    var rest = sought[...]
    for word in words where word == rest.first { rest.removeFirst() }
    return rest.isEmpty
  }

  /// What stands before the first word and after the last stays: it may be the isolation of a name that runs right to left.
  private func text(of kept: [Int]) -> String {
    var text = String(name[..<ranges[0].lowerBound])
    var next = 0
    for place in kept {
      if place > next { text += "…" }
      // What stands between two words stays where both do.
      let start = place == next && place > 0 ? ranges[place - 1].upperBound : ranges[place].lowerBound
      text += name[start..<ranges[place].upperBound]
      next = place + 1
    }
    return text + (next < ranges.count ? "…" : "") + name[ranges[ranges.count - 1].upperBound...]
  }

  private enum Kind {
    case letter, digit, katakana, sign

    /// Nil for what stands between words.
    init?(_ character: Character) {
      if character == "・" { return nil }
      if character.unicodeScalars.allSatisfy({ (0x30A1...0x30FF).contains($0.value) }) {
        self = .katakana
      } else if character.unicodeScalars.contains(where: { $0.value >= 0x2E80 }) {
        // The scripts of East Asia begin there.
        self = .sign
      } else if character.isLetter || character.isNumber {
        self = character.isLetter ? .letter : .digit
      } else {
        return nil
      }
    }
  }
}
