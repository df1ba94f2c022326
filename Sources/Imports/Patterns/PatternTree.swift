/// A parsed regular expression.
indirect enum PatternTree: Sendable {
  case empty
  case byte(UInt8)
  case set(ByteSet)
  case sequence([PatternTree])
  case either([PatternTree])
  case group(PatternTree, index: Int)
  case loop(PatternTree, minimum: Int, maximum: Int?, greedy: Bool)
  case start, end, wordBoundary

  /// About how many instructions it becomes, with all repetitions written out.
  var size: Int {
    switch self {
    case .sequence(let parts), .either(let parts): parts.reduce(parts.count) { $0 + $1.size }
    case .group(let inner, _): inner.size + 2
    case .loop(let inner, let minimum, let maximum, _): (inner.size + 2) * max(minimum, maximum ?? 0, 1)
    case .empty, .byte, .set, .start, .end, .wordBoundary: 1
    }
  }

  /// The longest run of bytes that every match must contain.
  var requiredLiteral: [UInt8] {
    switch self {
    case .byte(let byte): return [byte]
    case .group(let inner, _): return inner.requiredLiteral
    case .loop(let inner, let minimum, _, _): return minimum > 0 ? inner.requiredLiteral : []
    case .sequence:
      var best: [UInt8] = []
      var run: [UInt8] = []
      for part in ungrouped {
        if case .byte(let byte) = part {
          run.append(byte)
        } else {
          if run.count > best.count { best = run }
          run = []
          let inner = part.requiredLiteral
          if inner.count > best.count { best = inner }
        }
      }
      return run.count > best.count ? run : best
    default: return []
    }
  }

  /// What is matched one after the other: the brackets of a group stand for no byte.
  private var ungrouped: [PatternTree] {
    switch self {
    case .sequence(let parts): parts.flatMap(\.ungrouped)
    case .group(let inner, _): inner.ungrouped
    default: [self]
    }
  }

  var beginsAtStart: Bool {
    switch self {
    case .start: true
    case .sequence(let parts): parts.first?.beginsAtStart ?? false
    case .group(let inner, _): inner.beginsAtStart
    case .either(let branches): branches.allSatisfy { $0.beginsAtStart }
    default: false
    }
  }

  /// The bytes with which a match can begin, and whether there is one that takes none.
  var beginning: (bytes: ByteSet, mayBeEmpty: Bool) {
    var bytes = ByteSet()
    switch self {
    case .byte(let byte): return (ByteSet(byte...byte), false)
    case .set(let set): return (set, false)
    case .group(let inner, _): return inner.beginning
    case .loop(_, _, maximum: 0, _): return (bytes, true)
    case .loop(let inner, let minimum, _, _):
      let first = inner.beginning
      return (first.bytes, first.mayBeEmpty || minimum == 0)
    case .either(let branches):
      let beginnings = branches.map(\.beginning)
      for each in beginnings { bytes.formUnion(each.bytes) }
      return (bytes, beginnings.contains { $0.mayBeEmpty })
    case .sequence(let parts):
      for first in parts.lazy.map(\.beginning) {
        bytes.formUnion(first.bytes)
        if !first.mayBeEmpty { return (bytes, false) }
      }
      return (bytes, true)
    case .empty, .start, .end, .wordBoundary: return (bytes, true)
    }
  }

  /// The set of a tree that always takes exactly one byte.
  var singleByte: ByteSet? {
    switch self {
    case .byte(let byte): ByteSet(byte...byte)
    case .set(let set): set
    default: nil
    }
  }
}

/// Turns a tree into a program.
struct PatternCompiler {
  var program: [Instruction] = []
  var slotCount: Int
  /// The sets that instructions name by their places here.
  private(set) var sets: [ByteSet] = []

  init(groupCount: Int) { slotCount = groupCount * 2 }

  mutating func emit(_ tree: PatternTree) {
    switch tree {
    case .empty: break
    case .byte(let byte): program.append(.text(UInt64(byte), count: 1))
    case .set(let set): program.append(.run(set: place(of: set), minimum: 1, maximum: 1))
    case .start: program.append(.start)
    case .end: program.append(.end)
    case .wordBoundary: program.append(.wordBoundary)
    case .sequence(let parts): emitSequence(parts)
    case .group(let inner, let index):
      program.append(.save(index * 2))
      emit(inner)
      program.append(.save(index * 2 + 1))
    case .either(let branches): emitEither(branches)
    case .loop(let inner, let minimum, let maximum, let greedy):
      emitLoop(inner, minimum: minimum, maximum: maximum, greedy: greedy)
    }
  }

  private mutating func place(of set: ByteSet) -> Int {
    if let known = sets.firstIndex(of: set) { return known }
    sets.append(set)
    return sets.count - 1
  }

  /// Bytes that follow each other become one instruction, as far as a word has room.
  private mutating func emitSequence(_ parts: [PatternTree]) {
    var followsByte = false
    for part in parts {
      if followsByte, case .byte(let byte) = part, case .text(let word, let count)? = program.last, count < 8 {
        program[program.count - 1] = .text(word | UInt64(byte) << (8 * count), count: count + 1)
      } else {
        emit(part)
      }
      followsByte = if case .byte = part { true } else { false }
    }
  }

  private mutating func emitEither(_ branches: [PatternTree]) {
    var exits: [Int] = []
    for (index, branch) in branches.enumerated() {
      guard index < branches.count - 1 else {
        emit(branch)
        break
      }
      let split = program.count
      program.append(.split(first: split + 1, second: 0))
      emit(branch)
      exits.append(program.count)
      program.append(.jump(0))
      program[split] = .split(first: split + 1, second: program.count)
    }
    for exit in exits { program[exit] = .jump(program.count) }
  }

  private mutating func emitLoop(_ inner: PatternTree, minimum: Int, maximum: Int?, greedy: Bool) {
    // So many line ends are written out, to be counted.
    if let set = inner.singleByte, maximum == nil || set != ByteSet(0x0A...0x0A), greedy {
      program.append(.run(set: place(of: set), minimum: minimum, maximum: max(minimum, maximum ?? .max)))
      return
    }
    for _ in 0..<minimum { emit(inner) }
    if let maximum {
      var splits: [Int] = []
      for _ in minimum..<max(minimum, maximum) {
        splits.append(program.count)
        program.append(.jump(0))
        emit(inner)
      }
      for split in splits { program[split] = choice(split + 1, program.count, greedy: greedy) }
    } else {
      let slot = slotCount
      slotCount += 1
      let split = program.count
      program.append(.jump(0))
      program.append(.save(slot))
      emit(inner)
      program.append(.progress(slot: slot))
      program.append(.jump(split))
      program[split] = choice(split + 1, program.count, greedy: greedy)
    }
  }

  private func choice(_ body: Int, _ exit: Int, greedy: Bool) -> Instruction {
    greedy ? .split(first: body, second: exit) : .split(first: exit, second: body)
  }
}
