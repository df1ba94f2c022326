import Timelines

/// Lines of one log that end where a terminal or an export had no more room.
struct CutLines {
  /// In bytes.
  private let widest: Int
  /// In letters: a line that is cut after as many is longer by a byte for each "µ" in it.
  private(set) var longest: Int
  private var cut = 0
  private var unmatched = 0
  private var last = 0..<0

  /// What to do about them.
  static let advice =
    "take the log from its file, or with a tool that does not cut lines (journalctl --no-pager -o cat, docker logs, kubectl logs)"

  /// What a caption says of them.
  static let reservation = "lines of the logs are cut off: what they would tell is missing"

  /// Knows how long `lines` get, and takes in none of them.
  init(width lines: [Range<Int>]) {
    widest = lines.reduce(0) { max($0, $1.count) }
    longest = widest
  }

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
    if line.count >= widest - 2, !line.isEmpty { (cut, longest) = (cut + 1, min(longest, line.count)) }
    last = line
  }

  /// What whoever gave the log should know.
  func remark(_ bytes: [UInt8]) -> String? {
    if areUsual { return "\(cut) lines are cut off after \(longest) letters, and tell nothing; \(Self.advice)" }
    guard unmatched > 0, last.upperBound == bytes.count else { return nil }
    return "its last line seems to be cut off; copy the log again, or give the file that follows beside it"
  }
}

extension Session {
  /// The nodes with logs that one without a log may be: it is known by an id alone, and they have none of that kind and do not speak of it.
  private func twins(of node: Int) -> [Int] {
    guard nodes.unknown.contains(where: { nodes.lookUp($0) == node }) else { return [] }
    // A node may vote for itself.
    let mentions = indices(of: .send, .receive, .link).filter {
      drafts[$0].peer == node && drafts[$0].fields[.vote] == nil
    }
    let speakers = Set(mentions.map { drafts[$0].node })
    return lives.indices.filter { other in
      guard lives[other].first != .max, !speakers.contains(other) else { return false }
      let ids = nodes.ids(of: other)
      // Its name may be that of its file alone.
      return !(ids + (ids.isEmpty && !nodes.hasID(other) ? [] : [name(other)])).contains {
        NodeTable.areAlike($0, name(node))
      }
    }
  }

  /// Says which logs are missing, and which begin later than their nodes: what these had to tell is known only as far as others tell it.
  mutating func noteMissingLogs() {
    guard !isOrder, !mapping.namesNodes else { return }
    for node in nodes.names.indices {
      if lives[node].first == .max, let twin = twins(of: node).first {
        let text =
          "\(name(node)) may be \(twins(of: node).map(name).joined(separator: " or ")), drawn twice: no line says which node it is"
        report.find(.warning, text + "; if it is \(name(twin)), name that log so: \(name(node))=FILE")
        remarks.append(text)
      } else if lives[node].first == .max {
        report.find(
          .note,
          "no line of \(name(node)) is among these logs; it is told by what the others say of it, unless its log is given beside them"
        )
      } else if firstTold(of: node) != nil {
        report.find(
          .note,
          "the log of \(name(node)) begins later than \(name(node)) did; earlier lines may lie in a rotated file, which can be given beside it"
        )
      }
    }
  }
}
