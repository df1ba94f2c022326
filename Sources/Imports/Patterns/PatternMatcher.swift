/// The working memory of matches, kept between lines so that matching allocates nothing.
struct PatternMatcher {
  /// Start and end of each group of the last match in the searched bytes; -1 where a group took no part.
  private var slots: [Int] = []
  private var stack: [Search.Entry] = []

  /// The bytes of group `index` in the last match.
  @inline(__always) func range(_ index: Int) -> Range<Int>? {
    guard index * 2 + 1 < slots.count, slots[index * 2] >= 0, slots[index * 2 + 1] >= slots[index * 2]
    else { return nil }
    return slots[index * 2]..<slots[index * 2 + 1]
  }

  /// Whether `pattern` matches anywhere in `bytes[range]`.
  mutating func matches(_ pattern: Pattern, _ bytes: [UInt8], _ range: Range<Int>) -> Bool {
    matches(pattern, bytes, range, from: range.lowerBound)
  }

  /// As above, beginning the search at `start`; `^` still means the beginning of `range`.
  mutating func matches(_ pattern: Pattern, _ bytes: [UInt8], _ range: Range<Int>, from start: Int) -> Bool {
    bytes.withUnsafeBufferPointer { bytes in
      // A pattern that has one way to go fails as soon by itself.
      if pattern.literal.count > 1, !pattern.isStraight, !bytes.contains(pattern.literal, in: start..<range.upperBound)
      {
        return false
      }
      if slots.count < pattern.slotCount { slots = Array(repeating: -1, count: pattern.slotCount) }
      return slots.withUnsafeMutableBufferPointer { slots in
        pattern.program.withUnsafeBufferPointer { program in
          pattern.members.withUnsafeBufferPointer { members in
            let slots = UnsafeMutableBufferPointer(rebasing: slots[..<pattern.slotCount])
            var search = Search(program: program, members: members, bytes: bytes, range: range, slots: slots)
            return search.finds(pattern, from: start, &stack)
          }
        }
      }
    }
  }
}

/// One search of a text for a pattern, for as long as the bytes of both are lent: nothing in it counts references or checks bounds.
private struct Search {
  /// Something to go back to: another way on, or the value of a slot to restore.
  struct Entry {
    var instruction: Int
    var position: Int
    /// For a run: the position down to which it may give back. For a restored slot: -1 - slot.
    var extra: Int
  }

  let program: UnsafeBufferPointer<Instruction>
  let members: UnsafeBufferPointer<Bool>
  let bytes: UnsafeBufferPointer<UInt8>
  let range: Range<Int>
  let slots: UnsafeMutableBufferPointer<Int>
  var steps = Pattern.stepLimit

  @inline(__always) mutating func finds(_ pattern: Pattern, from start: Int, _ stack: inout [Entry]) -> Bool {
    if pattern.isAnchored { return start == range.lowerBound && run(at: start, &stack) }
    let (beginsWithRun, opening) = (pattern.beginsWithRun, pattern.opening)
    return pattern.firstBytes.withUnsafeBufferPointer { first in
      var position = start
      func skip(while canBegin: Bool) {
        while position < range.upperBound, first[Int(bytes[position])] == canBegin { position &+= 1 }
      }
      while position <= range.upperBound, steps > 0 {
        if !first.isEmpty { skip(while: false) }
        if beginsAs(opening, at: position), run(at: position, &stack) { return true }
        position &+= 1
        if beginsWithRun { skip(while: true) }
      }
      return false
    }
  }

  /// False where a text with which every match begins does not stand there: that is seen sooner than a run is set up.
  @inline(__always) private func beginsAs(_ opening: Instruction?, at position: Int) -> Bool {
    guard case .text(let word, let count)? = opening else { return true }
    return position &+ count <= range.upperBound && bytes.word(at: position, count: count) == word
  }

  private mutating func run(at start: Int, _ stack: inout [Entry]) -> Bool {
    slots.update(repeating: -1)
    if !stack.isEmpty { stack.removeAll(keepingCapacity: true) }
    let (program, bytes, slots, end) = (program, bytes, slots, range.upperBound)
    var (position, instruction, steps) = (start, 0, steps)
    defer { self.steps = steps }
    while steps > 1 {
      var failed = false
      let current = program[instruction]
      (instruction, steps) = (instruction &+ 1, steps &- 1)
      switch current {
      case .text(let word, let count):
        failed = position &+ count > end || bytes.word(at: position, count: count) != word
        position &+= count
      case .run(let set, let minimum, let maximum, let givesBack):
        let (first, last) = (position, position &+ min(maximum, end &- position))
        let members = members.baseAddress.unsafelyUnwrapped + set &* 256
        while position < last, members[Int(bytes[position])] { position &+= 1 }
        steps &-= (position &- first) &>> 4
        failed = position &- first < minimum
        if givesBack, position &- first > minimum {
          stack.append(Entry(instruction: instruction, position: position &- 1, extra: first &+ minimum))
        }
      case .split(let first, let second):
        stack.append(Entry(instruction: second, position: position, extra: position))
        instruction = first
      case .jump(let target): instruction = target
      case .save(let slot):
        // Without a way back nobody asks what it was.
        if !stack.isEmpty { stack.append(Entry(instruction: 0, position: slots[slot], extra: -1 - slot)) }
        slots[slot] = position
      case .progress(let slot): failed = slots[slot] == position
      case .start: failed = position != range.lowerBound
      case .end: failed = position != end
      case .wordBoundary:
        let before = position > range.lowerBound && ByteSet.word.contains(bytes[position - 1])
        let after = position < end && ByteSet.word.contains(bytes[position])
        failed = before == after
      case .match: return true
      }
      if failed {
        guard !stack.isEmpty, let entry = backtrack(&stack) else { return false }
        (instruction, position) = (entry.instruction, entry.position)
      }
    }
    steps = 0
    return false
  }

  private func backtrack(_ stack: inout [Entry]) -> Entry? {
    while let entry = stack.popLast() {
      if entry.extra < 0 {
        slots[-1 - entry.extra] = entry.position
        continue
      }
      if entry.position > entry.extra {
        stack.append(Entry(instruction: entry.instruction, position: entry.position - 1, extra: entry.extra))
      }
      return entry
    }
    return nil
  }
}
