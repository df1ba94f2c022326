import Timelines

/// Of the writes to one key that one replica knows, those that no other of them supersedes. Each write is looked at when it is made and
/// when it becomes known, and then compared with those that stand.
struct StandingWrites {
  /// What the replica knew when it was last looked at.
  private var clock = VectorClock()
  /// How many writes there were then.
  private var looked = 0
  /// By writer: the places of those that it did not know.
  private var unknown: [[Int]] = []
  /// The places of the known writes that have left something and are not superseded, in any order.
  private var standing: [Int] = []
  /// All that the writers of the known writes had seen.
  private var seen = VectorClock()
  /// Of the value or deletion that was written last among the known.
  private var lastRank: (Int64, Dot)?

  /// Takes in what a replica with the clock `now` knows of `writes`, which are all to the key so far, in the order in which they were
  /// made. One that has forgotten something is judged from the beginning.
  mutating func learn(_ now: VectorClock, of writes: [Write]) {
    if !clock.isCovered(by: now) { self = StandingWrites() }
    var learned: [Int] = []
    for writer in unknown.indices where now[NodeID(writer)] > clock[NodeID(writer)] {
      learned += unknown[writer].filter { now.covers(writes[$0].dot) }
      unknown[writer].removeAll { now.covers(writes[$0].dot) }
    }
    for place in looked..<writes.count {
      let writer = Int(writes[place].dot.node.index)
      while unknown.count <= writer { unknown.append([]) }
      if now.covers(writes[place].dot) { learned.append(place) } else { unknown[writer].append(place) }
    }
    (clock, looked) = (now, writes.count)
    for place in learned.sorted() { add(place, of: writes) }
  }

  /// The dots of the known writes that have to be left, in the order in which they were made.
  func survivors(of writes: [Write], conflicts: ConflictPolicy) -> [Dot] {
    standing.sorted().map { writes[$0] }.filter { write in
      guard conflicts == .lastWriterWins, let rank = write.rank, let lastRank else { return true }
      return rank == lastRank
    }.map(\.dot)
  }

  private mutating func add(_ place: Int, of writes: [Write]) {
    let write = writes[place]
    standing.removeAll { write.supersedes(writes[$0]) }
    // A write becomes known after one that had seen it only where clocks lie, or a replica has forgotten its own writes.
    let isSuperseded = seen.covers(write.dot) && writes.contains { clock.covers($0.dot) && $0.supersedes(write) }
    if write.deed.content != nil, !isSuperseded { standing.append(place) }
    seen = seen.merged(with: write.context)
    if let rank = write.rank, lastRank.map({ $0 < rank }) ?? true { lastRank = rank }
  }
}

extension Write {
  /// That of the entry which it leaves; nil unless that is a value or a deletion.
  fileprivate var rank: (Int64, Dot)? { deed.content.flatMap { Entry(dot: dot, content: $0).rank } }
}
