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
  private var identities = Prefilter()
  private var candidates: [Int] = []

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
      identities.add(index, literal: Self.literal(of: identity.selector))
    }
  }

  /// What a sentence must contain for the selector to take it.
  private static func literal(of selector: Selector) -> [UInt8] {
    guard selector.field == nil else { return [] }
    if selector.text.count == 1 { return selector.text[0] }
    return selector.pattern.map { $0.literal.count > 1 ? $0.literal : [] } ?? []
  }

  /// The identities that the line may hold.
  mutating func identityCandidates(_ record: Record) -> [Int] {
    identities.candidates(record.message, into: &candidates)
    return candidates.filter { Self.subject(of: mapping.identities[$0].selector, in: record) != nil }
  }

  /// What a selector looks at in a line; nil when the line lacks that field.
  private static func subject(of selector: Selector, in record: Record) -> Slice? {
    selector.field.map { record.field($0) } ?? record.message
  }

  /// Whether no rule and no identity takes this sentence that looks at sentences at all, whatever else a line says.
  mutating func isDull(_ sentence: Slice) -> Bool {
    if sentences.number(of: sentence.bytes, sentence.range) != nil { return false }
    others.candidates(sentence, into: &candidates)
    if candidates.contains(where: { fits(mapping.rules[$0].selector, sentence) }) { return false }
    identities.candidates(sentence, into: &candidates)
    return !candidates.contains { fits(mapping.identities[$0].selector, sentence) }
  }

  /// Whether no rule and no identity takes this line, whatever the lines before it have said.
  mutating func passesOver(_ record: Record) -> Bool {
    var looksBack = false
    let specials = { (path: FieldPath) -> Slice? in
      looksBack = looksBack || path.isSpecial
      return nil
    }
    for index in identityCandidates(record) where !matches(of: mapping.identities[index], record, specials).isEmpty {
      return false
    }
    return rule(for: record, specials: specials) == nil && !looksBack
  }

  private mutating func fits(_ selector: Selector, _ sentence: Slice) -> Bool {
    selector.field == nil && (selector.text.isEmpty || selector.text.contains { sentence.equals($0) })
      && (selector.pattern.map { matcher.matches($0, sentence.bytes, sentence.range) } ?? true)
  }

  /// The groups of the last pattern that matched.
  struct Captures {
    var pattern: Pattern
    var slices: [Slice?]

    func field(_ path: FieldPath) -> Slice? { pattern.group(named: path.name).flatMap { slices[$0] } }
  }

  /// The first rule that takes the line, and what its pattern captured.
  mutating func rule(for record: Record, specials: (FieldPath) -> Slice?) -> (index: Int, captures: Captures?)? {
    var first: Int?
    if let number = sentences.number(of: record.message.bytes, record.message.range) {
      first = rulesOfSentences[number].first { accepts(mapping.rules[$0].selector, record, nil, specials) }
    }
    others.candidates(record.message, into: &candidates)
    for index in candidates {
      if let first, first < index { break }
      if let captures = select(mapping.rules[index].selector, record, specials) { return (index, captures.value) }
    }
    return first.map { ($0, nil) }
  }

  struct Selected { var value: Captures? }

  /// What the selector's pattern captures when the selector takes the line.
  mutating func select(
    _ selector: Selector, _ record: Record, _ specials: (FieldPath) -> Slice?
  ) -> Selected? {
    guard let subject = Self.subject(of: selector, in: record) else { return nil }
    if !selector.text.isEmpty, !selector.text.contains(where: { subject.equals($0) }) { return nil }
    var captures: Captures?
    if let pattern = selector.pattern {
      guard matcher.matches(pattern, subject.bytes, subject.range) else { return nil }
      captures = Captures(
        pattern: pattern,
        slices: pattern.groupNames.indices.map { group in
          matcher.range(group).map { Slice(subject.bytes, $0) }
        })
    }
    return accepts(selector, record, captures, specials) ? Selected(value: captures) : nil
  }

  /// Where an identity finds ids in a line: nothing, one match, or as many as there are.
  mutating func matches(
    of identity: Identity, _ record: Record, _ specials: (FieldPath) -> Slice?
  ) -> [Captures?] {
    if identity.scan { return scan(identity.selector, record) }
    return select(identity.selector, record, specials).map { [$0.value] } ?? []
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
      found.append(
        Captures(
          pattern: pattern,
          slices: pattern.groupNames.indices.map { group in
            matcher.range(group).map { Slice(subject.bytes, $0) }
          }))
      start = max(whole.upperBound, start + 1)
    }
    return found
  }

  private func accepts(
    _ selector: Selector, _ record: Record, _ captures: Captures?, _ specials: (FieldPath) -> Slice?
  ) -> Bool {
    let field = { (path: FieldPath) in captures?.field(path) ?? specials(path) ?? record.field(path) }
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
