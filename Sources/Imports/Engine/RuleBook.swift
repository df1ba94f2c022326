import Timelines

/// The rules and identities of a mapping, arranged so that a line is compared with as few of them as possible.
struct RuleBook {
  let mapping: Mapping
  private var matcher = PatternMatcher()
  /// The sentences that rules give literally, and by their numbers these rules.
  private var sentences = WordTable()
  private var rulesOfSentences: [[Int]] = []
  /// All other rules, in order, and the identities.
  private var others = Prefilter()
  private var allIdentities = Prefilter()
  private var candidates: [Int] = []
  /// Sentences that came up lately, and by their numbers what can take them: most logs say the same few things again and again.
  private var recent = SentenceSet()
  private var shortlists: [Shortlist] = []
  /// The last sentence that was too long to be among them: each line is asked about several times.
  private var long: (sentence: [UInt8], shortlist: Shortlist)?

  /// A rule or an identity by its index, and what its pattern captured.
  typealias Match = (index: Int, captures: Captures?)

  /// One that has still to be tried on a line, unless that lacks the field in which it looks.
  private typealias Candidate = (index: Int, captures: Captures?, field: KeyMarks)

  /// What may take a line, as far as its sentence tells; in the order of the mapping.
  private final class Shortlist {
    let rules: [Candidate]
    let identities: [Candidate]
    /// Whether no selector takes it that looks at sentences.
    let isDull: Bool

    init(rules: [Candidate], identities: [Candidate], isDull: Bool) {
      (self.rules, self.identities, self.isDull) = (rules, identities, isDull)
    }
  }

  init(_ mapping: Mapping) {
    self.mapping = mapping
    for (index, rule) in mapping.rules.enumerated() {
      if rule.selector.field == nil, !rule.selector.text.isEmpty {
        for text in rule.selector.text {
          let number = sentences.intern(text)
          if number == rulesOfSentences.count { rulesOfSentences.append([]) }
          rulesOfSentences[number].append(index)
        }
      } else {
        others.add(index, literal: Self.literal(of: rule.selector))
      }
    }
    for (index, identity) in mapping.identities.enumerated() {
      allIdentities.add(index, literal: Self.literal(of: identity.selector))
    }
  }

  /// What a sentence must contain for the selector to take it.
  private static func literal(of selector: Selector) -> [UInt8] {
    guard selector.field == nil else { return [] }
    if selector.text.count == 1 { return selector.text[0] }
    return selector.pattern.map { $0.literal.count > 1 ? $0.literal : [] } ?? []
  }

  @inline(__always) private mutating func shortlist(for record: Record) -> Shortlist {
    guard let number = recent.number(of: record.buffer.bytes, record.message) else {
      return shortlist(forNew: record.sentence)
    }
    return shortlists[number]
  }

  private mutating func shortlist(forNew sentence: Slice) -> Shortlist {
    if let long, sentence.equals(long.sentence) { return long.shortlist }
    if recent.isFull { (recent, shortlists) = (SentenceSet(), []) }
    let shortlist = makeShortlist(for: sentence)
    if recent.insert(sentence) {
      shortlists.append(shortlist)
    } else {
      long = (Array(sentence.bytes[sentence.range]), shortlist)
    }
    return shortlist
  }

  private mutating func makeShortlist(for sentence: Slice) -> Shortlist {
    var (rules, identities, isDull): ([Candidate], [Candidate], Bool) = ([], [], true)
    let pairs = Prefilter.pairs(in: sentence.bytes[sentence.range])
    others.candidates(sentence, pairs: pairs, into: &candidates)
    for index in candidates {
      let selector = mapping.rules[index].selector
      if selector.field != nil {
        rules.append((index, nil, selector.field?.mark ?? KeyMarks()))
      } else if let fit = fit(selector, sentence.bytes, sentence.range) {
        rules.append((index, fit.captures, KeyMarks()))
        isDull = false
        if selector.isUnconditional { break }
      }
    }
    if let number = sentences.number(of: sentence.bytes, sentence.range) {
      rules = (rules + rulesOfSentences[number].map { ($0, nil, KeyMarks()) }).sorted { $0.index < $1.index }
      isDull = false
    }
    allIdentities.candidates(sentence, pairs: pairs, into: &candidates)
    for index in candidates {
      let selector = mapping.identities[index].selector
      if selector.field == nil, let fit = fit(selector, sentence.bytes, sentence.range) {
        identities.append((index, fit.captures, KeyMarks()))
        isDull = false
      } else if selector.field != nil || mapping.identities[index].scan {
        identities.append((index, nil, selector.field?.mark ?? KeyMarks()))
      }
    }
    return Shortlist(rules: rules, identities: identities, isDull: isDull)
  }

  /// What a selector looks at in a line; nil when the line lacks that field.
  @inline(__always) private static func subject(of selector: Selector, in record: inout Record) -> Range<Int>? {
    guard let path = selector.field else { return record.message }
    return record.field(path)
  }

  /// Whether no rule and no identity takes the sentence of this line that looks at sentences at all, whatever else a line says.
  mutating func isDull(_ record: Record) -> Bool { shortlist(for: record).isDull }

  /// Whether no rule and no identity takes a line that has just been framed, whatever the lines before it have said.
  mutating func passesOver(_ record: inout Record) -> Bool {
    identities(in: &record).isEmpty && rule(for: &record) == nil && !record.looksBack
  }

  /// The index of the first rule that takes the line. What its pattern captured is left in the record.
  mutating func rule(for record: inout Record) -> Int? {
    for (index, captures, field) in shortlist(for: record).rules
    where record.mayHave(field) && confirm(mapping.rules[index].selector, captures, &record) {
      return index
    }
    return nil
  }

  /// Where identities find ids in a line. One that scans may do so several times.
  mutating func identities(in record: inout Record) -> [Match] {
    var found: [Match] = []
    for (index, captures, field) in shortlist(for: record).identities where record.mayHave(field) {
      let selector = mapping.identities[index].selector
      if mapping.identities[index].scan {
        for captures in scan(selector, &record) { found.append((index, captures)) }
      } else if confirm(selector, captures, &record) {
        found.append((index, record.captures))
      }
    }
    return found
  }

  /// Asks of a line what its sentence, of which the selector made `captures`, has left open.
  @inline(__always) private mutating func confirm(_ selector: Selector, _ captures: Captures?, _ record: inout Record)
    -> Bool
  {
    selector.field == nil ? Self.accepts(selector, captures, &record) : select(selector, &record)
  }

  /// Whether the selector takes the line. What its pattern captured is left in the record.
  mutating func select(_ selector: Selector, _ record: inout Record) -> Bool {
    guard let subject = Self.subject(of: selector, in: &record), let fit = fit(selector, record.buffer.bytes, subject)
    else {
      return false
    }
    return Self.accepts(selector, fit.captures, &record)
  }

  /// That a text is one that a selector looks for.
  private struct Fit { var captures: Captures? }

  /// Whether the selector takes `bytes[subject]`, going by its texts and its pattern alone.
  private mutating func fit(_ selector: Selector, _ bytes: [UInt8], _ subject: Range<Int>) -> Fit? {
    if !selector.text.isEmpty, !selector.text.contains(where: Slice(bytes, subject).equals) { return nil }
    guard let pattern = selector.pattern else { return Fit() }
    guard matcher.matches(pattern, bytes, subject) else { return nil }
    return Fit(captures: pattern.hasNames ? Captures(of: pattern, in: bytes, matcher) : nil)
  }

  /// Every match of a scanning identity in its subject.
  mutating func scan(_ selector: Selector, _ record: inout Record) -> [Captures] {
    guard let subject = Self.subject(of: selector, in: &record), let pattern = selector.pattern else { return [] }
    var found: [Captures] = []
    var start = subject.lowerBound
    while start <= subject.upperBound, found.count < 1_000,
      matcher.matches(pattern, record.buffer.bytes, subject, from: start), let whole = matcher.range(0)
    {
      found.append(Captures(of: pattern, in: record.buffer.bytes, matcher))
      start = max(whole.upperBound, start + 1)
    }
    return found
  }

  private static func accepts(_ selector: Selector, _ captures: Captures?, _ record: inout Record) -> Bool {
    record.captures = captures
    guard hold(selector.conditions, &record) else { return false }
    guard let less = selector.less else { return true }
    for (left, right) in zip(less.left, less.right) {
      guard let low = left.evaluate(&record).flatMap({ Int64($0) }),
        let high = right.evaluate(&record).flatMap({ Int64($0) })
      else { return false }
      if low != high { return low < high }
    }
    return false
  }

  static func hold(_ conditions: [Condition], _ record: inout Record) -> Bool {
    conditions.allSatisfy { condition in
      guard let value = record.value(condition.field) else { return false }
      return condition.allowed.contains { record.buffer.holds($0, at: value) }
        || condition.same.contains {
          $0.evaluate(&record).map { record.buffer.holds(Array($0.utf8), at: value) } ?? false
        }
    }
  }
}
