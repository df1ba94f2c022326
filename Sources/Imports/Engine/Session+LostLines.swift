/// Lines of one log that end where a terminal or an export had no more room.
struct CutLines {
  /// In letters.
  let longest: Int
  private var cut = 0
  private var unmatched = 0
  private var last = 0..<0

  /// What to do about them.
  static let advice =
    "take the log from its file, or with a tool that does not cut lines (journalctl --no-pager -o cat, docker logs, kubectl logs)"

  /// Knows how long `lines` get, and takes in none of them.
  init(width lines: [Range<Int>]) { longest = lines.reduce(0) { max($0, $1.count) } }

  /// Takes in lines none of which any framing takes.
  init(_ lines: [Range<Int>]) {
    self.init(width: lines)
    for line in lines where !line.isEmpty { absorb(line) }
  }

  /// Whether so many lines have one length that they cannot have ended there.
  var areUsual: Bool { cut >= 10 && cut * 2 >= unmatched }

  /// Takes in a line that no framing takes.
  mutating func absorb(_ line: Range<Int>) {
    unmatched += 1
    if line.count == longest { cut += 1 }
    last = line
  }

  /// What whoever gave the log should know.
  func remark(_ bytes: [UInt8]) -> String? {
    if areUsual { return "\(cut) lines are cut off after \(longest) letters, and tell nothing; \(Self.advice)" }
    guard unmatched > 0, last.upperBound == bytes.count else { return nil }
    return "its last line seems to be cut off; what follows may lie in another file"
  }
}

extension Session {
  /// Says which logs are missing, and which begin later than their nodes: what these had to tell is known only as far as others tell it.
  mutating func noteMissingLogs() {
    guard !isOrder, !mapping.namesNodes else { return }
    for node in nodes.names.indices {
      if lives[node].first == .max {
        report.find(.note, "no line of \(name(node)) is among these logs; it is told by what the others say of it")
      } else if firstTold(of: node) != nil {
        report.find(
          .note,
          "the log of \(name(node)) begins later than \(name(node)) did; earlier lines may lie in a rotated file, which can be given beside it"
        )
      }
    }
  }
}
