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

  /// "election timeout 150–300 ms", "pre-vote on", "nobody lies", "A equivocates and C corrupts".
  static func setting(_ one: Header.Parameter) -> String {
    guard one.key == "lies" else { return "\(settingName(one.key)) \(settingValue(one.value))" }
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

  /// The settings of a row: "150–300 ms", or "150–300 ms, loss 5 %" where more than one varies.
  static func row(_ settings: [Header.Parameter]) -> String {
    settings.enumerated().map { index, one in
      index == 0 && one.key != "lies" ? settingValue(one.value) : setting(one)
    }.joined(separator: ", ")
  }

  /// What a setting does from each of its values to the next: "A wider election timeout range", "More loss".
  static func step(_ variation: Variation) -> String {
    let name = settingName(variation.key)
    switch (variation.key, variation.order) {
    case ("nodes", _): return "A larger cluster"
    case ("loss", _), ("duplication", _), ("rewiring", _): return "More \(name)"
    case (_, .wider): return "A wider \(name) range"
    case (_, .longer): return "A longer \(name)"
    case (_, .larger), (_, nil): return "A larger \(name)"
    }
  }

  /// Whether the summary of a scenario can be said of runs in which the settings `changed` are others: it tells what happens with
  /// its own, and any other may undo that.
  static func keepsSummary(_ changed: [String]) -> Bool {
    changed.allSatisfy { $0 == "duration" }
  }
}

extension Wording {
  /// A row as a sentence calls it. A bare number says nothing without the heading of its column: "loss 5 %", "9 nodes".
  static func called(_ label: String, under parameter: String) -> String {
    guard !parameter.isEmpty, !label.contains(where: \.isLetter) else { return tame(label, limit: 400) }
    return parameter == "nodes"
      ? "\(label) \(label == "1" ? "node" : parameter)" : "\(parameter) \(parameter.count > 2 ? "" : "= ")\(label)"
  }

  /// A headline that opens with the name of a setting, with a capital; a symbol such as k, and every label, keeps its spelling.
  static func opened(_ title: String, under parameter: String) -> String {
    parameter.count > 2 && title.hasPrefix(parameter + " ") ? capitalised(title) : title
  }
}

extension Estimate {
  /// "median 423 ms", "median ≥ 2 s". `text` writes a value.
  package func asMedian(_ text: (Int64) -> String) -> String {
    "median \(relation == .equal ? "" : relation == .atMost ? "≤ " : "≥ ")\(text(value))"
  }

  /// "95 % ≤ 814 ms"; where that many runs do not come to an end, "over 5 % ≥ 2 s".
  package func asTail(_ text: (Int64) -> String) -> String {
    relation == .atLeast ? "over 5 % ≥ \(text(value))" : "95 % ≤ \(text(value))"
  }
}
