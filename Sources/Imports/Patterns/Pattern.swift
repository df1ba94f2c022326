/// A regular expression over the bytes of a log line.
///
/// Log lines come by the million and a mapping has dozens of sentences, so patterns are compiled to a small program that
/// runs on bytes without allocating; `Swift.Regex` takes tens of microseconds for the same line. The language is the
/// common core: literals, `.`, classes `[^a-f]`, `\d \w \s \b`, groups `( )`, `(?: )`, `(?<name> )` or `(?P<name> )`, `|`,
/// `* + ? {2,5}` greedy or lazy, `^` and `$`. There are no look-arounds and no back-references.
///
/// A match takes at most ``stepLimit`` steps and no stack, so a hostile line cannot hang or crash an import.
///
/// It never changes, and is a class only so that handing it on counts one reference and not five.
final class Pattern: Sendable {
  let source: String
  /// The name of each group, the whole match being group 0.
  let groupNames: [String?]
  /// The groups that have one, by its ``FieldName``.
  let named: [(name: FieldName, group: Int)]
  /// The groups that capture something, in their order.
  let capturing: [Int]
  let program: [Instruction]
  /// For each set of the program, 256 answers to whether a byte is in it.
  let members: [Bool]
  let slotCount: Int
  /// Bytes that every match contains: looking for them first spares most lines the match.
  let literal: [UInt8]
  /// Whether a match can only begin at the start of the text.
  let isAnchored: Bool
  /// Whether it begins there and never goes back.
  let isStraight: Bool
  /// For each byte whether a match can begin with it; no table where the place is fixed, or where a match may take no byte.
  let firstBytes: [Bool]
  /// The first instruction that does more than note a place.
  let opening: Instruction?
  /// Whether it begins with as many of these as there are: a match that fails at the first of them fails at the others, too.
  let beginsWithRun: Bool

  static let stepLimit = 200_000

  init(_ source: String) throws(PatternError) {
    var parser = PatternParser(source)
    let tree = try parser.parse()
    var compiler = PatternCompiler(groupCount: parser.groupNames.count)
    compiler.emit(.group(tree, index: 0))
    compiler.program.append(.match)
    self.source = source
    groupNames = parser.groupNames
    named = groupNames.enumerated().compactMap { group, name in
      name.flatMap { parser.groupNames.firstIndex(of: $0) == group ? (FieldName($0), group) : nil }
    }
    capturing = parser.capturing.sorted()
    program = Self.withoutFutileBacktracking(compiler.program, compiler.sets)
    members = compiler.sets.flatMap(\.table)
    slotCount = compiler.slotCount
    literal = tree.requiredLiteral
    isAnchored = tree.beginsAtStart
    isStraight = isAnchored && !program.contains(where: \.mayGoBack)
    let beginning = tree.beginning
    firstBytes = isAnchored || beginning.mayBeEmpty ? [] : beginning.bytes.table
    opening = program.first { !$0.isSave }
    beginsWithRun = if case .run(_, minimum: 1..., maximum: .max, _)? = opening { true } else { false }
  }

  /// A run need not give bytes back where what follows it can begin with none of them: `\d+ `, `[^/]+$`.
  private static func withoutFutileBacktracking(_ program: [Instruction], _ sets: [ByteSet]) -> [Instruction] {
    program.enumerated().map { place, instruction in
      guard case .run(let set, let minimum, let maximum, _) = instruction,
        let next = program[(place + 1)...].first(where: { !$0.isSave })
      else { return instruction }
      return .run(set: set, minimum: minimum, maximum: maximum, givesBack: next.canBegin(in: sets[set]))
    }
  }

  /// How many lines a match has: every line end stands in the pattern.
  var lineCount: Int {
    program.reduce(1) { lines, instruction in
      guard case .text(let word, _) = instruction else { return lines }
      return lines + withUnsafeBytes(of: word) { $0.count { $0 == 0x0A } }
    }
  }

  /// The index of the group called `name`.
  func group(named name: String) -> Int? { groupNames.firstIndex { $0 == name } }

  func group(named name: FieldName) -> Int? { named.first { $0.name == name }?.group }
}

/// One step of a compiled ``Pattern``.
enum Instruction: Sendable {
  /// Up to eight bytes, the first of them lowest.
  case text(UInt64, count: Int)
  /// As many bytes of a set as possible within the bounds; gives bytes back one by one, unless that cannot help.
  case run(set: Int, minimum: Int, maximum: Int, givesBack: Bool = true)
  case split(first: Int, second: Int)
  case jump(Int)
  case save(Int)
  /// Fails when nothing was consumed since `slot` was saved: a loop over nothing would never end.
  case progress(slot: Int)
  case start, end, wordBoundary
  case match

  fileprivate var isSave: Bool { if case .save = self { true } else { false } }

  fileprivate var mayGoBack: Bool {
    switch self {
    case .split, .run(_, _, _, givesBack: true): true
    default: false
    }
  }

  /// Whether it may succeed where a byte of `set` comes next.
  fileprivate func canBegin(in set: ByteSet) -> Bool {
    switch self {
    case .text(let word, _): set.contains(UInt8(truncatingIfNeeded: word))
    // Nothing fails after the end of the pattern.
    case .end, .match: false
    default: true
    }
  }
}

/// Why a pattern cannot be read, and at which character of it.
struct PatternError: Error, Hashable {
  var message: String
  /// Offset in bytes from the start of the pattern.
  var offset: Int
}
