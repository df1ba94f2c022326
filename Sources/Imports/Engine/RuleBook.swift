import Timelines

/// The rules and identities of a mapping, arranged so that a line is compared with as few of them as possible.
///
/// What can take a sentence is found out once and kept, for most logs say the same few things again and again. All of it lies in three
/// arrays, so that a new sentence allocates nothing.
struct RuleBook {
  /// What may take a line, as far as its sentence tells: places among the candidates, in the order of the mapping. It holds until the
  /// book is asked about another line.
  struct Shortlist {
    fileprivate var rules: Range<Int>
    fileprivate var identities: Range<Int>
    /// Whether no selector takes it that looks at sentences, whatever else a line says.
    let isDull: Bool
  }

  /// A selector that has still to be tried on a line.
  private struct Candidate {
    var selector: Int
    /// Without the field in which it looks, a line is none of its business.
    var field = KeyMarks()
    /// What it captured in the sentence.
    var captures = 0..<0
    /// Whether the sentence alone decides.
    var isCertain = false
  }

  /// Those of the rules, and then those of the identities.
  private let selectors: [Selector]
  /// For each of them the field in which it looks, if it does not look at the sentence.
  private let fields: [KeyMarks?]
  private let identities: [Identity]
  private let ruleCount: Int
  private var prefilter = Prefilter()
  private var matcher = PatternMatcher()
  private var unfiltered: [Int] = []

  private var recent = SentenceSet()
  /// By the numbers of the recent sentences.
  private var shortlists: [Shortlist] = []
  private var candidates: [Candidate] = []
  /// Counted from the beginnings of their sentences.
  private var captures: [Capture] = []

  init(_ mapping: Mapping) {
    selectors = mapping.rules.map(\.selector) + mapping.identities.map(\.selector)
    fields = selectors.map { $0.field?.mark }
    (identities, ruleCount) = (mapping.identities, mapping.rules.count)
    for (index, selector) in selectors.enumerated() {
      for literal in Self.literals(of: selector) { prefilter.add(index, literal: literal) }
    }
  }

  /// A sentence must contain one of these for the selector to take it.
  private static func literals(of selector: Selector) -> [[UInt8]] {
    guard selector.field == nil else { return [[]] }
    return selector.text.isEmpty ? [selector.pattern?.literal ?? []] : selector.text
  }

  // MARK: What a sentence tells

  @inline(__always) mutating func shortlist(for record: Record) -> Shortlist {
    let number = record.buffer.bytes.withUnsafeBufferPointer { recent.number(of: $0, record.message) }
    guard let number else { return addShortlist(record.buffer.bytes, record.message) }
    return shortlists[number]
  }

  private mutating func addShortlist(_ bytes: [UInt8], _ sentence: Range<Int>) -> Shortlist {
    if recent.isFull {
      recent.removeAll()
      shortlists.removeAll(keepingCapacity: true)
      candidates.removeAll(keepingCapacity: true)
      captures.removeAll(keepingCapacity: true)
    }
    bytes.withUnsafeBufferPointer { prefilter.candidates($0, sentence, into: &unfiltered) }
    let first = candidates.count
    var (endOfRules, isTaken, isDull) = (first, false, true)
    for place in unfiltered.indices {
      let index = unfiltered[place]
      let isRule = index < ruleCount
      // No rule gets a line that one before it is certain of.
      if isRule, isTaken { continue }
      let start = captures.count
      if let field = fields[index] {
        candidates.append(Candidate(selector: index, field: field))
      } else if selectors[index].fits(bytes, sentence, &matcher, offset: -sentence.lowerBound, into: &captures) {
        let isCertain = selectors[index].isUnconditional
        candidates.append(Candidate(selector: index, captures: start..<captures.count, isCertain: isCertain))
        (isTaken, isDull) = (isCertain, false)
      } else if !isRule, identities[index - ruleCount].scan {
        candidates.append(Candidate(selector: index))
      }
      if isRule { endOfRules = candidates.count }
    }
    let shortlist = Shortlist(rules: first..<endOfRules, identities: endOfRules..<candidates.count, isDull: isDull)
    recent.insert(bytes, sentence)
    shortlists.append(shortlist)
    return shortlist
  }

  // MARK: What a line tells

  /// Whether no rule and no identity takes a line that has just been framed, whatever the lines before it have said.
  mutating func passesOver(_ record: inout Record) -> Bool {
    let shortlist = shortlist(for: record)
    var hasID = false
    forEachIdentity(of: shortlist, in: &record) { _, _ in hasID = true }
    return !hasID && rule(of: shortlist, for: &record) == nil && !record.looksBack
  }

  /// The index of the first rule that takes the line. What its pattern captured is left in the record.
  mutating func rule(for record: inout Record) -> Int? { rule(of: shortlist(for: record), for: &record) }

  /// As above, where the shortlist of the line is known.
  mutating func rule(of shortlist: Shortlist, for record: inout Record) -> Int? {
    for place in shortlist.rules where confirm(candidates[place], &record) { return candidates[place].selector }
    return nil
  }

  /// Tells of each identity that finds an id in a line, with what it captured in the record. One that scans may do so several times.
  @inline(__always) mutating func forEachIdentity(
    of shortlist: Shortlist, in record: inout Record, _ body: (Identity, inout Record) -> Void
  ) {
    for place in shortlist.identities where record.mayHave(candidates[place].field) {
      let identity = identities[candidates[place].selector - ruleCount]
      if identity.scan {
        scan(identity.selector, &record) { body(identity, &$0) }
      } else if confirm(candidates[place], &record) {
        body(identity, &record)
      }
    }
  }

  /// Asks of a line what its sentence has left open.
  @inline(__always) private mutating func confirm(_ candidate: Candidate, _ record: inout Record) -> Bool {
    guard record.mayHave(candidate.field) else { return false }
    if fields[candidate.selector] != nil {
      return select(selectors[candidate.selector], &record)
    }
    record.dropCaptures()
    for place in candidate.captures { record.captures.append(captures[place].moved(by: record.message.lowerBound)) }
    return candidate.isCertain || Self.accepts(selectors[candidate.selector], &record)
  }

  /// What a selector looks at in a line; nil when the line lacks that field.
  @inline(__always) private static func subject(of selector: Selector, in record: inout Record) -> Range<Int>? {
    guard let path = selector.field else { return record.message }
    return record.field(path)
  }

  /// Whether the selector takes the line. What its pattern captured is left in the record.
  mutating func select(_ selector: Selector, _ record: inout Record) -> Bool {
    record.dropCaptures()
    guard let subject = Self.subject(of: selector, in: &record),
      selector.fits(record.buffer.bytes, subject, &matcher, into: &record.captures)
    else { return false }
    return selector.isUnconditional || Self.accepts(selector, &record)
  }

  /// Tells of every match of a scanning identity in its subject, up to a thousand.
  mutating func scan(_ selector: Selector, _ record: inout Record, _ body: (inout Record) -> Void) {
    guard let subject = Self.subject(of: selector, in: &record), let pattern = selector.pattern else { return }
    var start = subject.lowerBound
    for _ in 0..<1_000 {
      guard start <= subject.upperBound, matcher.matches(pattern, record.buffer.bytes, subject, from: start),
        let whole = matcher.range(0)
      else { return }
      record.dropCaptures()
      matcher.capture(pattern, into: &record.captures)
      body(&record)
      start = max(whole.upperBound, start + 1)
    }
  }

  private static func accepts(_ selector: Selector, _ record: inout Record) -> Bool {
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
    conditions.indices.allSatisfy { conditions[$0].holds(&record) }
  }
}

extension Selector {
  /// Whether it takes `bytes[subject]`, going by its texts and its pattern alone. Then it adds what that captures, `offset` bytes later.
  fileprivate func fits(
    _ bytes: [UInt8], _ subject: Range<Int>, _ matcher: inout PatternMatcher, offset: Int = 0,
    into captures: inout [Capture]
  ) -> Bool {
    guard text.isEmpty || bytes.holds(oneOf: text, at: subject) else { return false }
    guard let pattern else { return true }
    guard matcher.matches(pattern, bytes, subject) else { return false }
    matcher.capture(pattern, offset: offset, into: &captures)
    return true
  }
}

extension Condition {
  @inline(__always) fileprivate func holds(_ record: inout Record) -> Bool {
    guard let value = record.value(field) else { return false }
    return record.buffer.bytes.holds(oneOf: allowed, at: value)
      || same.contains { $0.evaluate(&record).map { record.buffer.holds(Array($0.utf8), at: value) } ?? false }
  }
}
