import Facts
import Timelines

/// "With pre-vote on", "Three seeds", "Raft and Multi-Paxos": what a headline about several runs begins with.
extension ComparedBy {
  fileprivate var opening: String {
    switch self {
    case .settings(let changed):
      let words = Wording.settings(changed)
      return changed.count == 1 && changed[0].key == "lies" ? Wording.capitalised(words) : "With \(words)"
    case .seeds(let seeds):
      return seeds.count == 2 ? "Seed \(seeds[1])" : "\(Wording.capitalised(Wording.word(seeds.count))) seeds"
    case .values(let key, let count):
      return "\(Wording.capitalised(Wording.word(count))) values of \(Wording.settingName(key))"
    case .origins(let isRealFirst): return isRealFirst ? "Real and simulated" : "Simulated and real"
    case .systems(let names), .labels(let names): return Wording.join(names)
    case .runs(let count): return "\(Wording.capitalised(Wording.word(count))) runs"
    }
  }
}

/// "Seed 8: the same events at other times", "Three seeds: no number differs".
struct NoNumberDiffers: TableSentence {
  let by: ComparedBy
  let hasSameEvents: Bool
  let hasSameTimes: Bool
  /// Whether there is any number that two runs have.
  let areComparable: Bool

  var wordings: [String] {
    if !areComparable { return ["\(by.opening): no number in common"] }
    if !hasSameEvents { return ["\(by.opening): no number differs"] }
    return ["\(by.opening): the same events at \(hasSameTimes ? "the same" : "other") times"]
  }
}

/// "With lies of A: “abort” instead of “commit”", "two-phase-commit and two-phase-commit-blocked: “commit” against “abort”".
struct DecisionsDiffer: TableSentence {
  let by: ComparedBy
  let decisions: ComparedDecisions
  let isChange: Bool

  var wordings: [String] {
    let told = decisions.values.map { values in
      values.isEmpty ? "no decision" : Wording.join(values.map { "“\(Wording.tame($0, limit: 24))”" })
    }
    guard told.count == 2 else {
      let grouped = by.grouped(told, decisions.labels)
      let namesAll = decisions.labels.allSatisfy { grouped[0].lowercased().contains($0.lowercased()) }
      return namesAll ? grouped : oddOne(told) + grouped
    }
    let pair = isChange ? "\(told[1]) instead of \(told[0])" : "\(told[0]) against \(told[1])"
    return ["\(by.opening): \(pair)", Wording.capitalised("\(pair)")]
  }

  /// "Two-phase commit decides “abort”, the others “commit”", of runs that are no changes of one.
  private func oddOne(_ told: [String]) -> [String] {
    guard !isChange, Set(told).count == 2, !decisions.values.contains(where: \.isEmpty),
      let odd = told.firstIndex(where: { one in told.count { $0 == one } == 1 })
    else { return [] }
    return [by.opened("\(decisions.labels[odd]) decides \(told[odd]), the others \(told[odd == 0 ? 1 : 0])")]
  }
}

/// "A equivocates: A is convicted instead of C", "signed: D is convicted; unsigned: nobody is convicted".
struct ConvictionsDiffer: TableSentence {
  let by: ComparedBy
  let convictions: ComparedConvictions
  let isChange: Bool

  var wordings: [String] {
    let who = convictions.suspects.map { names in
      names.isEmpty ? "nobody" : Wording.join(names.map { Wording.tame($0, limit: 40) })
    }
    let told = zip(who, convictions.suspects).map { "\($0) \($1.count > 1 ? "are" : "is") convicted" }
    if who.count > 2, Set(who).count == who.count, told.joined().count > 50, who.joined().count < 45 {
      return ["Convicted, run by run: \(who.joined(separator: "; "))"]
    }
    guard isChange, who.count == 2 else { return by.grouped(told, convictions.labels) }
    return ["\(by.opening): \(told[1])\(convictions.suspects[0].isEmpty ? "" : " instead of \(who[0])")"]
  }
}

extension ComparedBy {
  /// A headline that begins with a label; the name of a file or of a scenario keeps its spelling, as does a label like "eu-west".
  fileprivate func opened(_ headline: String) -> String {
    switch self {
    case .seeds, .values, .settings:
      headline.drop(while: \.isLetter).first == " " ? Wording.capitalised(headline) : headline
    default: headline
    }
  }

  /// What runs came to, each thing once: "no loss and 5 % loss: “commit”; 30 % loss: “abort”", and where that is too long
  /// "Five seeds: “commit” in four, “abort” in one".
  fileprivate func grouped(_ outcomes: [String], _ labels: [String]) -> [String] {
    let groups = outcomes.indices.filter { outcomes.firstIndex(of: outcomes[$0]) == $0 }.map { first in
      (outcome: outcomes[first], labels: zip(labels, outcomes).filter { $1 == outcomes[first] }.map(\.0))
    }
    let named = opened(groups.map { "\(Wording.join($0.labels)): \($0.outcome)" }.joined(separator: "; "))
    let counted = groups.map { "\($0.outcome) in \(Wording.word($0.labels.count))" }.joined(separator: ", ")
    if named.count <= 64 { return [named] }
    if outcomes.count == 2 { return ["\(opening): \(outcomes[0]) in the first, \(outcomes[1]) in the second"] }
    if groups.count == 2, let odd = groups.firstIndex(where: { $0.labels.count == 1 }), labels.count > 2 {
      let one = "\(groups[odd].labels[0]): \(groups[odd].outcome); the others: \(groups[1 - odd].outcome)"
      if one.count <= 64 { return [opened(one)] }
    }
    return [
      groups.count <= 3 ? "\(opening): \(counted)" : "\(opening): \(Wording.word(groups.count)) different outcomes"
    ]
  }
}

/// "With pre-vote on: one election instead of four"; where nothing was changed, "Raft and Multi-Paxos: one election against
/// two".
struct NumberDiffers: TableSentence {
  let by: ComparedBy
  let number: ComparedValues
  let isChange: Bool

  var wordings: [String] {
    let known = number.values.compactMap { $0 }
    guard known.count == 2 else { return [] }
    if let alike = number.alike { return Wording.alike(number.labels, alike) }
    let (told, other) = isChange ? (known[1], known[0]) : (known[0], known[1])
    let alone = number.told(other)
    let second = other == 0 ? "none" : alone
    return ["\(by.opening): \(number.brief(told)) \(isChange ? "instead of" : "against") \(second)"]
  }
}

/// "With merkle, the run ends with replicas apart": who has not finished has neither won nor lost by its number.
struct EndsUnfinished: TableSentence {
  let by: ComparedBy
  /// What the end cuts short.
  let number: ComparedValues
  /// Nil for a wait, of which such a run has no value.
  let unfinished: ComparedValues?
  let hasNames: Bool
  /// "a primary", where the number is a time without one.
  var leader: String?
  /// Whether replicas are apart at the end of another run too, if only for a short time.
  var areOthersApart = false

  var wordings: [String] {
    let words = MeasureWords(number.measure, isCensored: true)
    let open = number.labels.indices.filter { run in
      unfinished.map { $0.values[run] ?? 0 > 0 && number.values[run] != nil } ?? (number.values[run] == nil)
    }
    let longest = "\(open.count == 1 ? "ends in its" : "end in their") longest time with replicas apart"
    let apart = areOthersApart ? longest : "\(open.count == 1 ? "ends" : "end") with replicas apart"
    let isOfReplicas = areOthersApart || MeasureWords.ofReplicas.contains(number.measure.name)
    let (all, ending) = (number.labels.count, isOfReplicas ? apart : words.missing(in: open.count))
    // This cannot be counted: other runs may end in a short time without one.
    let plain = leader.map { "\(open.count == 1 ? "ends" : "end") without \($0)" } ?? ending
    if open.count == all { return ["\(all == 2 ? "Both" : "All \(Wording.word(all))") runs \(plain)"] }
    let counted = "\(Wording.capitalised(Wording.word(open.count))) of \(Wording.word(all)) runs \(ending)"
    // Of two seeds, the opening would name the second.
    guard hasNames || all == 2, open.count <= 2 else {
      return ["\(by.opening): \(Wording.word(open.count)) \(ending)", counted]
    }
    let which = Wording.capitalised(Wording.with(Wording.join(labels: open.map { number.labels[$0] })))
    return ["\(which), the run\(open.count == 1 ? "" : "s") \(plain)", counted]
  }
}

/// "Fewer rounds with push-pull than with push: four, not six": of runs with names of their own those with the least and the most.
/// Without names "Three seeds: one to three elections".
struct NumberRanges: TableSentence {
  let by: ComparedBy
  let number: ComparedValues
  let hasNames: Bool
  /// Of several settings that vary: what each is in every run.
  var factors: [[Header.Parameter]] = []

  /// The setting that decides is worth a second line.
  var wordings: [String] { number.alike == nil ? ofDecisiveFactor.map { [$0] } ?? ofRuns : ofRuns }

  /// "With conflicts siblings: no lost writes; with lastWriterWins: one", of the setting at whose two values the runs lie farthest
  /// apart, whatever else they are set to. Nil where they overlap for each setting.
  private var ofDecisiveFactor: String? {
    let known = number.values.compactMap { $0 }
    guard known.count == number.values.count else { return nil }
    typealias Level = (setting: Header.Parameter, range: ClosedRange<Int64>)
    let pairs = factors.compactMap { settings -> (low: Level, high: Level)? in
      let levels = settings.map { setting -> Level in
        let own = zip(settings, known).filter { $0.0 == setting }.map(\.1)
        return (setting, (own.min() ?? 0)...(own.max() ?? 0))
      }
      guard let low = levels.min(by: { $0.range.upperBound < $1.range.upperBound }),
        let high = levels.max(by: { $0.range.lowerBound < $1.range.lowerBound }),
        low.range.upperBound < high.range.lowerBound, Set(settings).count < settings.count
      else { return nil }
      return (low, high)
    }
    func gap(_ pair: (low: Level, high: Level)) -> Int64 { pair.high.range.lowerBound - pair.low.range.upperBound }
    guard let (low, high) = pairs.max(by: { gap($0) < gap($1) }) else { return nil }
    let (worst, best) = (high.range.lowerBound, low.range.upperBound)
    let most = (high.range.count > 1 ? "at least " : "") + number.brief(worst)
    let least = best == 0 ? "none" : (low.range.count > 1 ? "at most " : "") + number.told(best)
    // "off" says nothing without the name of what it switches.
    let isName = low.setting.value.allSatisfy(\.isLetter) && low.setting.value.count > 3
    let other = isName ? Wording.row([low.setting]) : Wording.settings([low.setting])
    return "With \(Wording.settings([high.setting])): \(most); with \(other): \(least)"
  }

  private var ofRuns: [String] {
    let known = number.values.compactMap { $0 }
    let share = "\(Wording.word(known.count)) of \(Wording.word(number.values.count)) runs"
    guard let low = known.min(), let high = known.max(), low < high else {
      return ["\(by.opening): \(number.measure.title) in \(share)"]
    }
    if hasNames, let alike = number.alike {
      // Of single runs it cannot be said that a setting does not matter.
      return Wording.alike(number.labels, alike)
    }
    let whose = known.count == number.values.count ? by.opening : Wording.capitalised(share)
    let range = "\(whose): \(low == 0 ? "up" : number.told(low)) to \(number.brief(high))"
    // One run against all others.
    if hasNames, known.count == number.values.count, known.count > 3 || known.count(where: { $0 == low }) == 2,
      Set(known).count == 2,
      let odd = [high, low].first(where: { value in known.count { $0 == value } == 1 }), let name = names(with: odd)
    {
      let usual = odd == high ? low : high
      if case .values = by {
        let others = usual == 0 ? "none" : number.told(usual)
        return ["\(Wording.capitalised(Wording.with(name))): \(number.brief(odd)) instead of \(others)", range]
      }
      let others = usual == 0 ? "none" : "\(number.told(usual)) each"
      return [by.opened("\(name): \(number.brief(odd)); the others: \(others)"), range]
    }
    guard hasNames, known.count == number.values.count, let least = names(with: low), let most = names(with: high)
    else {
      return [range]
    }
    return MeasureWords(number.measure).lessons(
      least: (least, low == 0 ? "none" : number.told(low)), most: (most, number.told(high))) + [range]
  }

  /// Nil where they are too many.
  private func names(with value: Int64) -> String? {
    let names = zip(number.labels, number.values).filter { $0.1 == value }.map(\.0)
    return names.count <= 2 ? Wording.join(labels: names) : nil
  }
}

extension ComparedValues {
  fileprivate func told(_ value: Int64) -> String {
    measure.unit == .time ? measure.text(value) : Wording.word(Int(value))
  }

  /// "176–185 ms without a leader", where all runs have a time and none is more than a tenth above the least.
  var alike: String? {
    let known = values.compactMap(\.self)
    guard measure.unit == .time, known.count == values.count, let low = known.min(), let high = known.max(),
      high - low <= low / 10
    else { return nil }
    return MeasureWords(measure).brief(from: told(low), to: told(high))
  }

  fileprivate func brief(_ value: Int64) -> String { MeasureWords(measure).brief(told(value)) }
}

/// "Time without leader: up to 1.25 s against 832 ms", where logs leave one of them open: which is the shorter may not be known.
struct TimesUnsure: TableSentence {
  let by: ComparedBy
  let number: ComparedValues
  /// By run.
  let times: [String]

  var wordings: [String] {
    let (name, all) = (number.measure.title, times.count == 2 ? "\(times[0]) against \(times[1])" : Wording.join(times))
    return [
      "\(by.opening): \(name) \(all)", "\(Wording.capitalised(name)): \(all)",
      "\(Wording.capitalised(name)), as far as logs tell it",
    ]
  }
}
