import Timelines

/// What the names of all nodes begin and end with, said once: "etcd-prod-eu-west-" and "-0" of "etcd-prod-eu-west-1a-0".
public struct SharedName: Hashable, Sendable {
  /// What every name begins with: whole words and the mark after them; empty when they begin differently.
  public var prefix: String
  /// What every name ends with: whole words and the mark before them; empty when they end differently.
  public var suffix: String
}

extension RunFacts {
  /// The same facts with names that hold only what tells long ones apart; ``sharedName`` has the rest.
  public func withShortNames() -> RunFacts {
    guard let short = ShortNames(nodes) else { return self }
    var facts = self
    facts.source.timeline = source.timeline.renamed(short.names)
    facts.sharedName = short.shared
    return facts
  }
}

/// Names without what they share.
package struct ShortNames {
  package let names: [String]
  package let shared: SharedName

  /// Nil where nothing is gained.
  /// - Parameter longest: names of up to so many letters stay as they are.
  package init?(_ names: [String], longest: Int = 10) {
    guard names.count > 1, Set(names).count == names.count, names.contains(where: { $0.count > longest }) else {
      return nil
    }
    let letters = names.map { Array($0) }
    let shortest = letters.map(\.count).min() ?? 0
    func common(_ letter: ([Character], Int) -> Character, _ most: Int) -> Int {
      (0..<most).first { place in letters.contains { letter($0, place) != letter(letters[0], place) } } ?? most
    }
    var begin = common({ $0[$1] }, shortest)
    // Whole words only, where names have words.
    while begin > 0, !Self.isBreak(letters[0][begin - 1]) { begin -= 1 }
    var end = common({ $0[$0.count - 1 - $1] }, shortest - begin)
    while end > 0, !Self.isBreak(letters[0][letters[0].count - end]) { end -= 1 }
    guard begin + end > 3, letters.allSatisfy({ $0.count > begin + end }) else { return nil }
    self.names = letters.map { String($0[begin..<($0.count - end)]) }
    shared = SharedName(prefix: String(letters[0].prefix(begin)), suffix: String(letters[0].suffix(end)))
  }

  static func isBreak(_ letter: Character) -> Bool { !letter.isLetter && !letter.isNumber }
}

/// How names that are too long are cut.
package enum NameCut {
  /// Whether two names begin alike, so that their ends tell them apart.
  package static func keepsEnd(_ names: [String]) -> Bool {
    let sorted = Array(Set(names)).sorted()
    return zip(sorted, sorted.dropFirst()).contains { first, second in
      zip(first, second).prefix { $0 == $1 }.count >= 8
    }
  }

  /// Names of at most `limit` letters, which differ where the names do. One that is cut begins or ends with a whole word, where
  /// that leaves more than half of it.
  package static func fitting(_ names: [String], to limit: Int) -> [String] {
    guard names.contains(where: { $0.count > limit }) else { return names }
    let orders = keepsEnd(names) ? [true, false] : [false, true]
    for keepsEnd in orders {
      // Tamed anew: of a name that runs right to left, the ellipsis has to be isolated with the rest.
      let cut = names.map { $0.count <= limit ? $0 : self.cut($0, to: limit, keepsEnd: keepsEnd).tamed(to: limit) }
      if Set(cut).count == Set(names).count { return cut }
    }
    // The number is the place of the node in its run.
    return excerpts(of: names) { $0.count <= limit }.enumerated().map { index, excerpt in
      excerpt ?? "\(names[index].prefix(limit - 3 - "\(index + 1)".count))… #\(index + 1)"
    }
  }

  /// Of all names together; the work grows with the square.
  private static let mostWords = 600

  /// For names that differ in the middle: each whole if it `fits`, otherwise enough of its words to tell it from all others, or nil.
  package static func excerpts(of names: [String], fitting fits: (String) -> Bool) -> [String?] {
    let all = names.prefix(mostWords + 1).map { NameWords(String($0.prefix(200))) }
    guard all.reduce(0, { $0 + max($1.count, 1) }) <= mostWords else { return names.map { fits($0) ? $0 : nil } }
    return zip(names, all).map { name, words in
      if fits(name) { return name }
      return words.excerpt(among: zip(names, all).filter { $0.0 != name }.map(\.1), fitting: fits)
    }
  }

  /// The end of a name from its first whole word on, where that is more than half of it.
  package static func wholeWords(ending rest: Substring) -> Substring {
    let whole = rest.firstIndex(where: ShortNames.isBreak).map { rest[rest.index(after: $0)...] } ?? rest
    return whole.count * 2 > rest.count ? whole : rest
  }

  private static func cut(_ name: String, to limit: Int, keepsEnd: Bool) -> String {
    if keepsEnd { return "…" + wholeWords(ending: name.suffix(limit - 1)) }
    let rest = name.prefix(limit - 1)
    let whole = rest.lastIndex(where: ShortNames.isBreak).map { rest[..<$0] } ?? rest
    return (whole.count * 2 > limit ? whole : rest) + "…"
  }
}
