import Timelines

extension Session {
  /// A log that begins among the first lines of a process has its start after some of them: there was no process before that one.
  mutating func mendBeginnings() {
    for node in sequences.indices {
      let own = sequences[node]
      guard let place = own.firstIndex(where: { [.start, .stopping, .stop].contains(drafts[$0].kind) }) else {
        continue
      }
      let start = drafts[own[place]]
      guard start.kind == .start, start.lastSeen != nil,
        start.time - lives[node].first < max(Life.silence, start.resolution)
      else { continue }
      drafts[own[place]].lastSeen = nil
      drafts[own[place]].time = lives[node].first
      sequences[node].insert(sequences[node].remove(at: place), at: 0)
    }
  }

  /// Between two lines of a node that reads its old entries again lies less than this.
  private static let replay: Int64 = 1_000_000

  /// A node that starts goes through all who ever took part. Logs that reach back to the beginning have told that before; in others it
  /// would be taken for news, so that only what the node arrives at is kept.
  mutating func dropReplayedMemberships() {
    // Of lines that are cut off, those that name most members are lost first: what is left would be a smaller cluster.
    if remarks.contains(CutLines.reservation) {
      for index in indices(of: .membership) { drafts[index].isDropped = true }
    }
    let isAnyTold = !indices(of: .membership).isEmpty && !indices(of: .start).isEmpty
    guard isAnyTold, !isOrder, !areComplete() || !beginWithFirstTerm() else { return }
    for node in sequences.indices {
      var (since, last) = (lives[node].first, Int?.none)
      for index in indices(of: .start, .membership, on: node) {
        if drafts[index].kind == .start {
          (since, last) = (drafts[index].time, nil)
        } else if drafts[index].time - since <= Self.replay {
          if let last { drafts[last].isDropped = true }
          (since, last) = (drafts[index].time, index)
        }
      }
    }
  }

  /// Whether some node says who takes part before any leads.
  private func beginWithFirstTerm() -> Bool {
    let first = indices(of: .membership).map { drafts[$0].time }.min() ?? .max
    return !indices(of: .role, .leader).contains { index in
      drafts[index].time < first && (drafts[index].kind == .leader || drafts[index][.role] == Role.leader.word)
    }
  }
}
