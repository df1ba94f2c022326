/// Lines that have been read before: exports overlap, and a rotated file is given beside the one that it was copied from.
///
/// Nothing is looked for as long as time runs forward. Where it runs back, the line is sought among the earlier ones, and all that
/// follow both alike are passed over.
struct Repetitions {
  private struct Place {
    var file: Int
    var line: Int
  }

  private var files: [(bytes: [UInt8], lines: [Range<Int>])] = []
  /// The earlier line that the next one is expected to repeat.
  private var expected: Place?
  /// Each search reads all lines so far, and a log that is merely out of order would ask for thousands.
  private var searchesLeft = 50
  /// How many lines of the current file were passed over.
  private(set) var count = 0

  /// The next file begins.
  mutating func open(_ bytes: [UInt8], _ lines: [Range<Int>]) {
    files.append((bytes, lines))
    (expected, count) = (nil, 0)
  }

  /// Whether this line of the current file goes on with a repetition.
  mutating func continues(at line: Int) -> Bool {
    guard let place = expected else { return false }
    expected = nil
    guard areEqual(place, line) else { return false }
    expected = Place(file: place.file, line: place.line + 1)
    count += 1
    return true
  }

  /// Whether a repetition begins at this line of the current file, whose time lies before that of the line above it. One equal line
  /// alone is none, unless one of the files ends with it.
  mutating func begins(at line: Int) -> Bool {
    guard searchesLeft > 0 else { return false }
    let current = files.count - 1
    for file in files.indices.reversed() {
      for earlier in (0..<(file == current ? line : files[file].lines.count)).reversed()
      where areEqual(Place(file: file, line: earlier), line) {
        let isLast = line + 1 == files[current].lines.count || earlier + 1 == files[file].lines.count
        guard isLast || areEqual(Place(file: file, line: earlier + 1), line + 1) else { continue }
        expected = Place(file: file, line: earlier)
        return continues(at: line)
      }
    }
    searchesLeft -= 1
    return false
  }

  private func areEqual(_ place: Place, _ line: Int) -> Bool {
    let (earlier, current) = (files[place.file], files[files.count - 1])
    guard place.line < earlier.lines.count, earlier.lines[place.line].count == current.lines[line].count else {
      return false
    }
    return earlier.bytes[earlier.lines[place.line]].elementsEqual(current.bytes[current.lines[line]])
  }
}
