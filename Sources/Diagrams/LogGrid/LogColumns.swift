import Facts
import Timelines

/// Which indices a log grid shows, and how wide its cells are.
///
/// Long logs fold the prefix that all nodes share into one column, and if need be all up to the first conflict. When what differs is still too long for the page, the
/// end is counted instead of drawn.
struct LogColumns {
  enum Column: Hashable {
    case entry(Int)
    /// The first `count` entries, the same in all logs that have them.
    case equal(Int)
    /// Entries from this index on, as a number.
    case more(from: Int)

    var title: String {
      switch self {
      case .entry(let index): "\(index)"
      case .equal(let count): count == 1 ? "1" : "1–\(count)"
      case .more: "more"
      }
    }
  }

  let columns: [Column]
  let cellWidth: Double

  /// Where there is room, cells grow with their commands within this.
  private static let roomy = 56.0...150
  /// With room for a short command.
  private static let narrowest = 42.0
  /// With room for the term alone.
  private static let narrowestOfTerms = 30.0

  /// - Parameter needed: the width of a cell that holds a command whole.
  init(logs: ReplicatedLogs, nodes: [NodeID], room: Double, needed: (LabelID) -> Double) {
    let length = max(logs.length, 1)
    let narrowest = logs.hasCommands ? Self.narrowest : Self.narrowestOfTerms
    if Double(length) * narrowest <= room {
      columns = (1...length).map { .entry($0) }
      let widest = logs.logs.joined().compactMap { $0?.value }.map(needed).reduce(Self.roomy.lowerBound, max)
      cellWidth = min(widest, Self.roomy.upperBound, room / Double(length))
      return
    }
    let capacity = max(4, Int(room / narrowest))
    cellWidth = room / Double(capacity)
    let prefixes = nodes.map {
      (shared: logs.sharedPrefix(of: $0, and: logs.reference), own: logs.logs[Int($0.index)].count)
    }
    // Two shared entries stay visible as context, unless that costs a conflict or the end its place.
    let usual = max((prefixes.map(\.shared).min() ?? 0) - 2, 0)
    let beforeConflict = prefixes.filter { $0.own > $0.shared }.map(\.shared).min() ?? length
    // What the reference alone holds is not "the same".
    let held = zip(nodes, prefixes).filter { $0.0 != logs.reference }.map(\.1.shared).max() ?? 0
    let folded = max(usual, min(beforeConflict, length - capacity + 1, held - 1))
    var columns: [Column] = folded > 1 ? [.equal(folded)] : []
    let from = folded > 1 ? folded + 1 : 1
    let left = capacity - columns.count
    if length - from + 1 <= left {
      columns += (from...length).map { .entry($0) }
    } else {
      columns += (from..<from + left - 1).map { .entry($0) }
      columns.append(.more(from: from + left - 1))
    }
    self.columns = columns
  }

  /// The column edge right after `index`; nil when it is not on the page or nothing precedes it.
  func edge(after index: Int) -> Int? {
    guard index > 0 else { return nil }
    for (place, column) in columns.enumerated() {
      switch column {
      case .entry(let own) where own == index: return place + 1
      case .equal(let count) where index == count: return place + 1
      default: continue
      }
    }
    return nil
  }
}
