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

  /// What may take a line, as far as its sentence tells; in the order of the mapping.
  private struct Shortlist {
    var rules: [Match] = []
    var identities: [Match] = []
    /// Whether no selector takes it that looks at sentences.
    var isDull = true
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

  private mutating func shortlist(for sentence: Slice) -> Shortlist {
    if let number = recent.number(of: sentence) { return shortlists[number] }
    if let long, sentence.equals(long.sentence) { return long.shortlist }
    if recent.isFull { (recent, shortlists) = (SentenceSet(), []) }
    // What is captured keeps its buffer alive, which may be a large one.
    let copy = Array(sentence.bytes[sentence.range])
    let shortlist = makeShortlist(for: Slice(copy, copy.indices))
    if recent.insert(sentence) { shortlists.append(shortlist) } else { long = (copy, shortlist) }
    return shortlist
  }

  private mutating func makeShortlist(for sentence: Slice) -> Shortlist {
    var list = Shortlist()
    let pairs = Prefilter.pairs(in: sentence.bytes[sentence.range])
    others.candidates(sentence, pairs: pairs, into: &candidates)
    for index in candidates {
      let selector = mapping.rules[index].selector
      if selector.field != nil {
        list.rules.append((index, nil))
      } else if let selected = fit(selector, sentence) {
        list.rules.append((index, selected.value))
        list.isDull = false
        if selector.isUnconditional { break }
      }
    }
    if let number = sentences.number(of: sentence.bytes, sentence.range) {
      list.rules = (list.rules + rulesOfSentences[number].map { ($0, nil) }).sorted { $0.index < $1.index }
      list.isDull = false
    }
    allIdentities.candidates(sentence, pairs: pairs, into: &candidates)
    for index in candidates {
      let selector = mapping.identities[index].selector
      if selector.field == nil, let selected = fit(selector, sentence) {
        list.identities.append((index, selected.value))
        list.isDull = false
      } else if selector.field != nil || mapping.identities[index].scan {
        list.identities.append((index, nil))
      }
    }
    return list
  }

  /// What a selector looks at in a line; nil when the line lacks that field.
  private static func subject(of selector: Selector, in record: Record) -> Slice? {
    guard let path = selector.field else { return record.message }
    return record.field(path)
  }

  /// Whether no rule and no identity takes this sentence that looks at sentences at all, whatever else a line says.
  mutating func isDull(_ sentence: Slice) -> Bool { shortlist(for: sentence).isDull }

  /// Whether no rule and no identity takes this line, whatever the lines before it have said.
  mutating func passesOver(_ record: Record) -> Bool {
    var looksBack = false
    let specials = { (_: FieldPath) -> Slice? in
      looksBack = true
      return nil
    }
    return identities(in: record, specials: specials).isEmpty && rule(for: record, specials: specials) == nil
      && !looksBack
  }

  /// The groups of a pattern that matched. A class, so that handing it on counts one reference.
  final class Captures {
    private let pattern: Pattern
    private let bytes: [UInt8]
    private let ranges: [Range<Int>?]

    /// Those of the last match of `matcher`.
    init(of pattern: Pattern, in subject: Slice, _ matcher: PatternMatcher) {
      self.pattern = pattern
      bytes = subject.bytes
      ranges = pattern.groupNames.indices.map(matcher.range)
    }

    func field(_ path: FieldPath) -> Slice? {
      guard let group = pattern.group(named: path.name), let range = ranges[group] else { return nil }
      return Slice(bytes, range)
    }
  }

  /// The first rule that takes the line.
  mutating func rule(for record: Record, specials: (FieldPath) -> Slice?) -> Match? {
    for candidate in shortlist(for: record.message).rules {
      if let match = confirm(candidate, mapping.rules[candidate.index].selector, record, specials) { return match }
    }
    return nil
  }

  /// Where identities find ids in a line. One that scans may do so several times.
  mutating func identities(in record: Record, specials: (FieldPath) -> Slice?) -> [Match] {
    var found: [Match] = []
    for candidate in shortlist(for: record.message).identities {
      let selector = mapping.identities[candidate.index].selector
      if mapping.identities[candidate.index].scan {
        for captures in scan(selector, record) { found.append((candidate.index, captures)) }
      } else if let match = confirm(candidate, selector, record, specials) {
        found.append(match)
      }
    }
    return found
  }

  /// Asks of a line what its sentence has left open.
  private mutating func confirm(
    _ candidate: Match, _ selector: Selector, _ record: Record, _ specials: (FieldPath) -> Slice?
  ) -> Match? {
    if selector.field != nil { return select(selector, record, specials).map { (candidate.index, $0.value) } }
    return accepts(selector, record, candidate.captures, specials) ? candidate : nil
  }

  struct Selected { var value: Captures? }

  /// What the selector's pattern captures when the selector takes the line.
  mutating func select(
    _ selector: Selector, _ record: Record, _ specials: (FieldPath) -> Slice?
  ) -> Selected? {
    guard let subject = Self.subject(of: selector, in: record), let selected = fit(selector, subject) else {
      return nil
    }
    return accepts(selector, record, selected.value, specials) ? selected : nil
  }

  /// The same, going by its texts and its pattern alone.
  private mutating func fit(_ selector: Selector, _ subject: Slice) -> Selected? {
    if !selector.text.isEmpty, !selector.text.contains(where: { subject.equals($0) }) { return nil }
    guard let pattern = selector.pattern else { return Selected() }
    guard matcher.matches(pattern, subject.bytes, subject.range) else { return nil }
    return Selected(value: pattern.hasNames ? Captures(of: pattern, in: subject, matcher) : nil)
  }

  /// Every match of a scanning identity in its subject.
  mutating func scan(_ selector: Selector, _ record: Record) -> [Captures] {
    guard let subject = Self.subject(of: selector, in: record), let pattern = selector.pattern
    else { return [] }
    var found: [Captures] = []
    var start = subject.range.lowerBound
    while start <= subject.range.upperBound, found.count < 1_000,
      matcher.matches(pattern, subject.bytes, subject.range, from: start), let whole = matcher.range(0)
    {
      found.append(Captures(of: pattern, in: subject, matcher))
      start = max(whole.upperBound, start + 1)
    }
    return found
  }

  private func accepts(
    _ selector: Selector, _ record: Record, _ captures: Captures?, _ specials: (FieldPath) -> Slice?
  ) -> Bool {
    if selector.isUnconditional { return true }
    let field = { (path: FieldPath) in record.field(path, captures, specials) }
    guard Self.hold(selector.conditions, field) else { return false }
    guard let less = selector.less else { return true }
    for (left, right) in zip(less.left, less.right) {
      guard let low = left.evaluate(field).flatMap({ Int64($0) }),
        let high = right.evaluate(field).flatMap({ Int64($0) })
      else { return false }
      if low != high { return low < high }
    }
    return false
  }

  static func hold(_ conditions: [Condition], _ field: (FieldPath) -> Slice?) -> Bool {
    conditions.allSatisfy { condition in
      guard let value = field(condition.field) else { return false }
      return condition.allowed.contains { value.equals($0) }
        || condition.same.contains { $0.evaluate(field).map { value.equals(Array($0.utf8)) } ?? false }
    }
  }
}
