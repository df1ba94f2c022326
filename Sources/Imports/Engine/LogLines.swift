/// The lines of one file, in the order in which they were printed.
struct LogLines {
  private(set) var ranges: [Range<Int>]
  /// The number of each line in the file, from 1.
  private(set) var numbers: [Int]
  /// What the node of each line knew of the others, where lines tell it; empty otherwise.
  private(set) var clocks: [VectorClock?] = []
  /// What was wrong with their order, for the report.
  private(set) var remark: String?

  /// Takes `bytes` as they are, but for exports that have the newest line first, and for those that have every line twice.
  init(_ file: ImportFile, _ framer: inout Framer) {
    let bytes = file.bytes
    ranges = file.plainLines ?? lineRanges(of: bytes)
    numbers = file.lineNumbers ?? file.keptLines ?? Array(1...max(1, ranges.count))
    (ranges, numbers) = Self.joined(ranges, numbers, bytes, &framer)
    if framer.mapping.hasSpans { sort(bytes, &framer) }
    // A document has an order of its own, and spans have been put in theirs.
    guard file.lineNumbers == nil, !framer.mapping.hasSpans else { return }
    if isDoubled(bytes) {
      let kept = ranges.indices.filter { $0 == 0 || !bytes[ranges[$0]].elementsEqual(bytes[ranges[$0 - 1]]) }
      (ranges, numbers) = (kept.map { ranges[$0] }, kept.map { numbers[$0] })
      remark = "every line stands there twice; one of each was read"
    }
    let steps = steps(bytes, &framer)
    if steps.back > 2, steps.back > 4 * steps.forth {
      ranges.reverse()
      numbers.reverse()
      remark = "the newest line stands first; it was read from its end"
    } else if steps.back > 4, steps.back * 8 > steps.forth {
      sort(bytes, &framer)
      remark = "its lines are in no order; they were sorted by time"
    }
  }

  /// Puts lines together that a framing takes together.
  static func joined(
    _ ranges: [Range<Int>], _ numbers: [Int], _ bytes: [UInt8], _ framer: inout Framer
  ) -> (ranges: [Range<Int>], numbers: [Int]) {
    let counts = Set(framer.mapping.framings.map(\.lineCount)).filter { $0 > 1 }.sorted(by: >)
    guard !counts.isEmpty else { return (ranges, numbers) }
    var record = Record()
    var joined: (ranges: [Range<Int>], numbers: [Int]) = ([], [])
    var place = 0
    while place < ranges.count {
      let count = counts.first { count in
        place + count <= ranges.count
          && framer.frame(bytes, ranges[place].lowerBound..<ranges[place + count - 1].upperBound, into: &record)
      }
      let last = place + (count ?? 1) - 1
      joined.ranges.append(ranges[place].lowerBound..<ranges[last].upperBound)
      joined.numbers.append(numbers[place])
      place = last + 1
    }
    return joined
  }

  /// Notes what every line tells of its node's knowledge. Lines without times are put in the order of that; one without a clock stays
  /// behind the line above it, and behind the others of its node.
  mutating func arrange(_ clocks: [VectorClock?], of nodes: [String?], isTimed: Bool) {
    self.clocks = clocks
    guard !isTimed else { return }
    var (above, latest) = (0, [String: Int]())
    let weights = zip(clocks, nodes).map { clock, node in
      above = clock?.weight ?? max(above, node.flatMap { latest[$0] } ?? 0)
      if let node { latest[node] = above }
      return above
    }
    let order = ranges.indices.sorted { (weights[$0], $0) < (weights[$1], $1) }
    (ranges, numbers) = (order.map { ranges[$0] }, order.map { numbers[$0] })
    self.clocks = order.map { clocks[$0] }
  }

  /// Whether there are more lines than are asked who speaks in them.
  var isLong: Bool { ranges.count > Owners.sample }

  /// Split where time falls back by more than a second, as it does between the logs of a `cat`; of a long file every hundredth line is
  /// looked at first.
  func parts(of bytes: [UInt8], _ framer: inout Framer) -> [LogLines] {
    var record = Record()
    func time(_ line: Int) -> Int64? {
      framer.frame(bytes, ranges[line], into: &record) && record.hasTime ? record.stamp.microseconds : nil
    }
    var starts = [0]
    var last: (line: Int, time: Int64)?
    for line in stride(from: 0, to: ranges.count, by: isLong ? 100 : 1) {
      guard let now = time(line) else { continue }
      if let last, last.time - now > 1_000_000, starts.count < NodeTable.limit {
        starts.append((last.line + 1...line).first { time($0).map { last.time - $0 > 1_000_000 } ?? false } ?? line)
      }
      last = (line, now)
    }
    return zip(starts, starts.dropFirst() + [ranges.count]).map { start, end in
      var part = self
      (part.ranges, part.numbers) = (Array(ranges[start..<end]), Array(numbers[start..<end]))
      return part
    }
  }

  /// Refuses a file in which time begins anew again and again with other lines, unless it is said whose it is: a `cat` of logs that do not
  /// name their nodes. Once a clock may have been set.
  static func refuseSeveralLogs(_ parts: [LogLines], in file: ImportFile) throws(ImportError) {
    guard file.node == nil, parts.count > 2, parts.allSatisfy({ $0.ranges.count >= 20 }) else { return }
    // Exports of one log may overlap.
    let first = file.bytes[parts[1].ranges[0]]
    guard !parts[0].ranges.contains(where: { file.bytes[$0] == first }) else { return }
    throw .badLine(
      file: file.baseName, line: parts[1].numbers[0],
      found: "\(parts.count) logs one after the other that do not say whose they are",
      expected: "each in a file of its own; or NODE=FILE, if they are of one node whose clock was set back")
  }

  /// Whether nearly every second line is the one before it.
  private func isDoubled(_ bytes: [UInt8]) -> Bool {
    let sample = ranges.prefix(1_000).filter { !$0.isEmpty }
    let doubles = zip(sample, sample.dropFirst()).count { bytes[$0].elementsEqual(bytes[$1]) }
    return sample.count > 3 && doubles * 20 >= sample.count * 9
  }

  /// How often time runs back and forth from a line to the next, by more than the unit of its stamps.
  private func steps(_ bytes: [UInt8], _ framer: inout Framer) -> (back: Int, forth: Int) {
    var record = Record()
    var last: TimeReader.Stamp?
    var (back, forth) = (0, 0)
    for line in ranges.prefix(400) where framer.frame(bytes, line, into: &record) && record.hasTime {
      let stamp = record.stamp
      if let last, stamp.microseconds != last.microseconds {
        if last.microseconds - stamp.microseconds >= max(last.resolution, stamp.resolution) {
          back += 1
        } else {
          forth += 1
        }
      }
      last = stamp
    }
    return (back, forth)
  }

  /// Puts the lines in the order of their times; those without one stay behind the line before them.
  private mutating func sort(_ bytes: [UInt8], _ framer: inout Framer) {
    var record = Record()
    var time = Int64.min
    let times = ranges.map { line in
      if framer.frame(bytes, line, into: &record), record.hasTime { time = record.stamp.microseconds }
      return time
    }
    let order = ranges.indices.sorted { (times[$0], $0) < (times[$1], $1) }
    (ranges, numbers) = (order.map { ranges[$0] }, order.map { numbers[$0] })
  }
}
