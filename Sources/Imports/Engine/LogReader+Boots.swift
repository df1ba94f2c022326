extension LogReader {
  /// A start is told by several lines, of which the first counts; they all belong to one boot.
  struct Boot {
    var rules: Set<Int> = []
    var start: Int64 = 0
    /// The time of the last event other than a start.
    var lastEvent: Int64?
  }

  /// That a new process began, and when the one before it was last seen, if there was one.
  struct NewBoot { var lastSeen: Int64? }

  /// Whether a starting line begins a new boot, and when the node was last seen before it; nil when it continues one.
  mutating func boot(_ node: Int, _ rule: Int, _ time: Int64, _ lastSeen: Int64?) -> NewBoot? {
    let boot = boots[node]
    let isRepeated = boot.rules.contains(rule) && (boot.lastEvent != nil || time - boot.start > 1_000_000)
    // Some starting lines come a moment after the first events of the new process.
    let isLater = boot.lastEvent.map { time - $0 > 1_000_000 } ?? false
    guard boot.rules.isEmpty || isRepeated || isLater else {
      boots[node].rules.insert(rule)
      return nil
    }
    boots[node] = Boot(rules: [rule], start: time)
    guard boot.lastEvent != nil || !boot.rules.isEmpty else {
      // Lines that told nothing are those of a process, too, when it fell silent before this one began.
      let silence = session.lives[node].silences.last { time - $0.end < 1_000_000 }
      let isOther = silence.map { $0.start - session.lives[node].first > 1_000_000 } ?? false
      return NewBoot(lastSeen: isOther ? silence?.start : nil)
    }
    // Lines that no rule knows may come before the first one that tells of the start: they belong to this boot.
    if let silence = session.lives[node].silences.last, time - silence.end < 1_000_000,
      silence.end > boot.lastEvent ?? 0
    {
      return NewBoot(lastSeen: silence.start)
    }
    return NewBoot(lastSeen: lastSeen)
  }
}
