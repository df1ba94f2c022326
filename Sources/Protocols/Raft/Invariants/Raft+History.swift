extension Raft {
  /// All entries of a node from index 1 on, those that a snapshot stands for included. O(1) to make and to keep.
  struct History {
    var covered: SharedList<Entry> = []
    var log: SharedList<Entry> = []

    var count: Int { covered.count + log.count }

    /// Counted from 0.
    subscript(place: Int) -> Entry { place < covered.count ? covered[place] : log[place - covered.count] }

    /// As one list. O(log n) for each entry after a snapshot.
    var entries: SharedList<Entry> { covered.isEmpty ? log : covered + log }

    /// How many entries from the first on are equal in both. Between a history and an earlier one of the same node O(log n), and as
    /// much for each entry that a snapshot has taken in between.
    func commonCount(with other: History) -> Int {
      var common = covered.commonCount(with: other.covered)
      if common == covered.count, common == other.covered.count { return common + log.commonCount(with: other.log) }
      while common < min(count, other.count), self[common] == other[common] { common += 1 }
      return common
    }
  }
}

extension Raft.Persistent {
  var history: Raft.History { Raft.History(covered: covered, log: log) }
}

/// The history of every node as it was when it was last looked at.
struct KnownLogs {
  private var histories: [Raft.History] = []

  /// Where the history of node `index` first differs from what it was, counted from 0, and how long it was; nil if it does not differ.
  /// O(1) for a log that has not been touched, O(log n) for one that has.
  mutating func update(_ index: Int, in programs: [Raft]) -> (firstChange: Int, countBefore: Int)? {
    while histories.count <= index { histories.append(Raft.History()) }
    if histories[index].log.isIdentical(to: programs[index].stored.log),
      histories[index].covered.isIdentical(to: programs[index].stored.covered)
    {
      return nil
    }
    let (before, now) = (histories[index], programs[index].stored.history)
    histories[index] = now
    let common = before.commonCount(with: now)
    return common == before.count && common == now.count ? nil : (common, before.count)
  }
}
