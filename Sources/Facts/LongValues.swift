import Synchronization
import Timelines

/// Shortens the commands, keys and values of a run so that they can still be told apart: "config/feature/checkout=on" as "…checkout=on".
///
/// Real ones mostly begin alike. Cut at their ends, two writes would read as one.
package final class LongValues: Hashable, Sendable {
  /// Sorted, each once.
  private let commands: [String]
  /// A picture asks for few lengths, and for each of them often.
  private let cache = Mutex(Cache())

  private struct Cache {
    /// The keys and values in the commands, sorted.
    var operands: [String]?
    /// By the number of letters. Only looked up.
    var shortOperands: [Int: [String: String]] = [:]
    var shortCommands: [Int: [String: String]] = [:]
    var answers: [Int: [String: String]] = [:]
  }

  package static let empty = LongValues([])
  /// In bytes: what is shorter has room anywhere, and what is longer is no value that anybody reads.
  fileprivate static let lengths = 9...1_000
  /// In letters: of an operand that is shortened, wherever there is room for so many, so that it is known again.
  private static let usual = 12
  private static let many = 2_000

  package init(_ commands: [String]) { self.commands = Set(commands).sorted() }

  package static func == (left: LongValues, right: LongValues) -> Bool { left.commands == right.commands }

  package func hash(into hasher: inout Hasher) { hasher.combine(commands) }

  /// Any text of the run, fit for a sentence and of at most `limit` letters.
  package func tamed(_ text: String, to limit: Int) -> String {
    abridged(text, toward: limit).isolatedInParts.tamed(to: limit)
  }

  /// The text with the keys and values in it shortened, if it has more than `limit` letters. Its other words stay, and may take more.
  /// O(commands) for the first text that is too long for a limit.
  package func abridged(_ text: String, toward limit: Int) -> String {
    guard !commands.isEmpty, Self.lengths.contains(text.utf8.count), text.count > limit else { return text }
    return cache.withLock { cache in
      let answer = cache.answers[limit]?[text] ?? abridged(text, toward: limit, &cache)
      cache.answers[limit, default: [:]][text] = answer
      return answer
    }
  }

  /// The text with each key and value in a form that it has in any other, too.
  package func evenlyAbridged(_ text: String) -> String { abridged(text, toward: 0) }

  private func abridged(_ text: String, toward limit: Int, _ cache: inout Cache) -> String {
    let operands = cache.operands ?? Set(commands.flatMap(Self.operands).map(String.init)).sorted()
    cache.operands = operands
    let own = Self.operands(in: text).filter { Self.has(operands, String($0)) }
    func form(_ width: Int) -> String {
      guard own.contains(where: { $0.count > width }) else { return text }
      let short = cache.shortOperands[width] ?? Self.shortened(operands, to: width)
      cache.shortOperands[width] = short
      var (form, next) = ("", text.startIndex)
      for operand in own {
        form += String(text[next..<operand.startIndex]) + (short[String(operand)] ?? String(operand))
        next = operand.endIndex
      }
      return form + text[next...]
    }
    // Each length costs a table of all, so that of many commands few lengths are tried.
    let step = commands.count > Self.many ? Self.usual : 1
    for width in Array(stride(from: Self.usual, through: 2, by: -step)) + [2 * Self.usual] where width <= limit {
      if case let form = form(width), form.count <= limit { return form }
    }
    guard limit >= Self.usual, Self.has(commands, text) else { return form(Self.usual) }
    let limit = limit / step * step
    let short =
      cache.shortCommands[limit]
      ?? Dictionary(uniqueKeysWithValues: zip(commands, NameCut.fitting(commands, to: limit)))
    cache.shortCommands[limit] = short
    return short[text] ?? text
  }

  private static func has(_ sorted: [String], _ text: String) -> Bool {
    sorted[sorted.partitioningIndex { $0 >= text }...].first == text
  }

  /// The long ones, without the punctuation of a sentence around them.
  private static func operands(in text: String) -> [Substring] {
    text.split(whereSeparator: " =+,;'|{}()\"“”".contains).map { ":.".contains($0.last ?? " ") ? $0.dropLast() : $0 }
      .filter { $0.count >= lengths.lowerBound }
  }

  /// Of each that is longer than `width`, a part that no other has in that place; nothing where there is none.
  private static func shortened(_ operands: [String], to width: Int) -> [String: String] {
    let choices = operands.map { parts(of: $0, within: width) }
    let holders = Dictionary(choices.flatMap { Set($0) }.map { ($0, 1) }, uniquingKeysWith: +)
    lazy var excerpts = NameCut.excerpts(of: operands) { $0.count <= width }
    var short: [String: String] = [:]
    for (index, operand) in operands.enumerated() where operand.count > width {
      // They are sorted: if any other begins alike, one beside it does.
      let beside = [index - 1, index + 1].filter(operands.indices.contains).map { operands[$0] }
      let own = choices[index].first { part in holders[part] == 1 && !beside.contains { $0.hasPrefix(part.dropLast()) }
      }
      short[operand] = own ?? excerpts[index]
    }
    return short
  }

  /// The most telling first: the last words of a path, its first words, its end or the beginning of a word or a hash, the other of these, a word in its middle.
  private static func parts(of operand: String, within width: Int) -> [String] {
    let end = operand.suffix(width)
    let words = end.indices.dropLast().filter { ShortNames.isBreak(end[$0]) }.map { "…\(end[$0...].dropFirst())" }
    let start = operand.prefix(width)
    let heads = start.indices.dropFirst(width / 2).filter { ShortNames.isBreak(start[$0]) }.reversed().map {
      "\(start[..<$0])…"
    }
    let middle: [Substring] = operand.split(whereSeparator: ShortNames.isBreak).dropFirst().dropLast().filter {
      $0.count + 2 <= width
    }
    let ends = ["\(operand.prefix(width - 1))…", "…\(operand.suffix(width - 1))"]
    return words + heads + (operand.contains(where: ShortNames.isBreak) ? [ends[1], ends[0]] : ends)
      + middle.map { "…\($0)…" }
  }
}

extension RunFacts {
  /// O(requests + commitments + decisions).
  mutating func findLongValues() {
    var long: Set<LabelID> = []
    let texts = texts
    func note(_ label: LabelID?) {
      if let label, LongValues.lengths.contains(texts[Int(label.index)].utf8.count) { long.insert(label) }
    }
    for request in requests {
      note(request.text)
      note(request.key)
      note(request.value)
    }
    for commitment in commitments { note(commitment.value) }
    for lost in overwritings { note(lost.old) }
    for entry in uncommitted { note(entry.value) }
    for decision in decisions { note(decision.what) }
    for spread in spreads { note(spread.what) }
    for write in replication?.writes ?? [] { note(write.text) }
    if !long.isEmpty { longValues = LongValues(long.map { texts[Int($0.index)] }) }
  }
}
