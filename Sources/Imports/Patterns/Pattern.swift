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
  /// Whether any group has one.
  let hasNames: Bool
  /// The groups that capture something, in their order.
  let capturing: [Int]
  let program: [Instruction]
  let slotCount: Int
  /// Bytes that every match contains: looking for them first spares most lines the match.
  let literal: [UInt8]
  /// Whether a match can only begin at the start of the text.
  let isAnchored: Bool
  /// The bytes with which a match can begin; nil where that is not plain to see.
  let firstBytes: ByteSet?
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
    hasNames = groupNames.contains { $0 != nil }
    capturing = parser.capturing.sorted()
    program = Self.withoutFutileBacktracking(compiler.program)
    slotCount = compiler.slotCount
    literal = tree.requiredLiteral
    isAnchored = tree.beginsAtStart
    let first = program.first { !$0.isSave }
    firstBytes = first?.requiredBytes
    beginsWithRun = if case .run? = first { true } else { false }
  }

  /// A run need not give bytes back where what follows it can begin with none of them: `\d+ `, `[^/]+$`.
  private static func withoutFutileBacktracking(_ program: [Instruction]) -> [Instruction] {
    program.enumerated().map { place, instruction in
      guard case .run(let set, let minimum, _) = instruction,
        let next = program[(place + 1)...].first(where: { !$0.isSave })
      else { return instruction }
      return .run(set, minimum: minimum, givesBack: next.canBegin(in: set))
    }
  }

  /// How many lines a match has: every line end stands in the pattern.
  var lineCount: Int {
    1 + program.count { if case .byte(0x0A) = $0 { true } else { false } }
  }

  /// The index of the group called `name`.
  func group(named name: String) -> Int? { groupNames.firstIndex { $0 == name } }
}

/// One step of a compiled ``Pattern``.
enum Instruction: Sendable {
  case byte(UInt8)
  case set(ByteSet)
  /// As many bytes of the set as possible, at least `minimum`; gives bytes back one by one, unless that cannot help.
  case run(ByteSet, minimum: Int, givesBack: Bool = true)
  case split(first: Int, second: Int)
  case jump(Int)
  case save(Int)
  /// Fails when nothing was consumed since `slot` was saved: a loop over nothing would never end.
  case progress(slot: Int)
  case start, end, wordBoundary
  case match

  fileprivate var isSave: Bool { if case .save = self { true } else { false } }

  /// Whether it may succeed where a byte of `set` comes next.
  fileprivate func canBegin(in set: ByteSet) -> Bool {
    switch self {
    case .byte(let byte): set.contains(byte)
    case .end: false
    default: true
    }
  }

  /// One of these has to come next; nil where it may go on without taking any.
  fileprivate var requiredBytes: ByteSet? {
    switch self {
    case .byte(let byte): ByteSet(byte...byte)
    case .set(let set), .run(let set, minimum: 1..., _): set
    default: nil
    }
  }
}

/// Why a pattern cannot be read, and at which character of it.
struct PatternError: Error, Hashable {
  var message: String
  /// Offset in bytes from the start of the pattern.
  var offset: Int
}
