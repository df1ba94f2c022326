package import Facts
import Timelines

// How settings are told.

extension Lie {
  /// What somebody does who lies so.
  fileprivate var deed: String {
    switch self {
    case .corrupt: "corrupts"
    case .equivocate: "equivocates"
    case .forge: "forges"
    case .replay: "replays"
    case .withhold: "withholds"
    case .flood: "floods"
    case .delay: "delays"
    case .version: "lies about versions"
    }
  }
}

extension Wording {
  /// "electionTimeout" is an "election timeout".
  static func settingName(_ key: String) -> String {
    if let word = ["preVote": "pre-vote", "noOp": "no-op", "exchangeEvery": "exchange interval"][key] { return word }
    return key.reduce(into: "") { words, letter in
      words += letter.isUppercase ? " " + letter.lowercased() : String(letter)
    }
  }

  /// "150ms..300ms" is "150–300 ms", "50ms" is "50 ms", anything else stays.
  static func settingValue(_ value: String) -> String {
    let ends = value.split(separator: ".", omittingEmptySubsequences: false)
    if value.contains(".."), !value.contains("..."), let dots = value.firstRange(of: "..") {
      let (low, high) = (quantity(value[..<dots.lowerBound]), quantity(value[dots.upperBound...]))
      if let low, let high {
        return low.unit == high.unit
          ? "\(low.number)–\(high.number) \(high.unit)" : "\(low.number) \(low.unit) – \(high.number) \(high.unit)"
      }
    } else if ends.count <= 2, let single = quantity(value[...]) {
      return "\(single.number) \(single.unit)"
    }
    return value
  }

  private static func quantity(_ text: Substring) -> (number: Substring, unit: Substring)? {
    let number = text.prefix { $0.isNumber || $0 == "." }
    let unit = text[number.endIndex...]
    return !number.isEmpty && ["us", "µs", "ms", "s", "min", "h", "%"].contains(String(unit)) ? (number, unit) : nil
  }

  /// Settings of which there is more or less, and that are chances.
  static let amounts: Set = ["loss", "duplication", "rewiring"]

  /// "9 nodes", "5 % loss", "no loss", "k = 2", "backoff 3 ms".
  private static func setting(_ name: String, at value: String) -> String {
    if name == "nodes", Int(value) != nil { return "\(value) \(value == "1" ? "node" : name)" }
    if amounts.contains(name) { return "\(["0", "0 %"].contains(value) ? "no" : value) \(name)" }
    return "\(name) \(name.count > 2 ? "" : "= ")\(value)"
  }

  /// "election timeout 150–300 ms", "pre-vote on", "nobody lies", "A equivocates and C corrupts".
  static func setting(_ one: Header.Parameter) -> String {
    guard one.key == "lies" else { return setting(settingName(one.key), at: settingValue(one.value)) }
    let liars = one.value.split(separator: ",").map { liar in
      let parts = liar.split(separator: ":", maxSplits: 1).map(String.init)
      let kinds = parts.dropFirst().flatMap { $0.split(separator: "+") }.map { kind in
        Lie.allCases.first { $0.word == kind }?.deed ?? "lies"
      }
      return "\(parts.first ?? "") \(kinds.isEmpty ? "lies" : join(kinds))"
    }
    return liars.isEmpty ? "nobody lies" : join(liars)
  }

  /// "election timeout 150–300 ms, pre-vote on".
  static func settings(_ settings: [Header.Parameter]) -> String { settings.map(setting).joined(separator: ", ") }

  /// The settings of a row: "150–300 ms" under the name of the setting, or "5 nodes, 5 % loss" where more than one varies.
  static func row(_ settings: [Header.Parameter]) -> String {
    guard settings.count == 1, let one = settings.first, one.key != "lies" else { return Self.settings(settings) }
    return amounts.contains(one.key) && one.value == "0" ? "0 %" : settingValue(one.value)
  }

  /// What a setting does from each of its values to the next: "A wider election timeout range", "More loss".
  static func step(_ variation: Variation) -> String {
    let name = settingName(variation.key)
    switch (variation.key, variation.order) {
    case ("nodes", _): return "A larger cluster"
    case (let key, _) where amounts.contains(key): return "More \(name)"
    case (_, .wider): return "A wider \(name) range"
    case (_, .longer): return "A longer \(name)"
    case (_, .larger), (_, nil): return "A larger \(name)"
    }
  }

  /// "Raft and Zab are alike: 181–197 ms without a leader", and the same without the names.
  static func alike(_ labels: [String], _ numbers: String) -> [String] {
    // "5, 7 and 9 nodes".
    let nouns = Set(labels.map { $0.drop(while: \.isNumber) })
    let noun = nouns.count == 1 && labels.allSatisfy { $0.first?.isNumber == true } ? nouns.first ?? "" : ""
    let names = join(labels.map { String($0.dropLast(noun.count)) }) + noun
    let named =
      labels.contains { $0.isEmpty || $0.contains(",") || isClause($0) } ? [] : ["\(names) are alike: \(numbers)"]
    return named + ["Little difference: \(numbers)"]
  }

  /// Whether the summary of a scenario can be said of runs in which the settings `changed` are others: it tells what happens with
  /// its own, and any other may undo that.
  static func keepsSummary(_ changed: [String]) -> Bool {
    changed.allSatisfy { $0 == "duration" }
  }
}

extension Wording {
  /// A row as a sentence calls it. A bare number says nothing without the heading of its column: "5 % loss", "9 nodes".
  package static func called(_ label: String, under parameter: String) -> String {
    let isBare = !parameter.isEmpty && !parameter.contains(",") && label.first?.isNumber == true
    return isBare ? setting(parameter, at: tame(label, limit: 400)) : tame(label, limit: 400)
  }

  /// What the zero of a shared axis is: "Time counts from the crash."
  static func origin(_ zero: String) -> String { "Time counts from \(zero)." }

  /// Of single runs that differ in what is drawn at random.
  static let onlyOneRunEach = "One run each, not an average."

  /// "with push-pull"; a label that is a sentence stands in quotes: "with “A lies”".
  static func with(_ label: String) -> String { isClause(label) ? "with “\(label)”" : "with \(label)" }

  /// "push and pull"; sentences stand in quotes, each in its own.
  static func join(labels: [String]) -> String {
    join(labels.count > 1 && labels.contains(where: isClause) ? labels.map { "“\($0)”" } : labels)
  }

  /// Whether a label says what somebody does: "A crashes", "nobody lies".
  private static func isClause(_ label: String) -> Bool {
    let words = label.split(separator: " ")
    guard words.count > 1, !label.hasPrefix("“") else { return false }
    return label == "as it is" || words[1] == "lies" || words[0].count == 1 && words[0].allSatisfy(\.isUppercase)
  }

  /// A headline that opens with a setting, with a capital; a symbol such as k, and every label, keeps its spelling.
  static func opened(_ title: String, under parameter: String) -> String {
    parameter.count > 2 && [parameter + " ", "no \(parameter)"].contains(where: title.hasPrefix)
      ? capitalised(title) : title
  }
}

extension Estimate {
  /// "median 423 ms", "median ≥ 2 s". `text` writes a value.
  package func asMedian(_ text: (Int64) -> String) -> String {
    if value == Statistics.never { return "median: never" }
    return "median \(relation == .equal ? "" : relation == .atMost ? "≤ " : "≥ ")\(text(value))"
  }

  /// "95 % ≤ 814 ms"; where that many runs do not come to an end, "over 5 % ≥ 2 s".
  package func asTail(_ text: (Int64) -> String) -> String {
    if value == Statistics.never { return "over 5 %: never" }
    return relation == .atLeast ? "over 5 % ≥ \(text(value))" : "95 % ≤ \(text(value))"
  }
}
