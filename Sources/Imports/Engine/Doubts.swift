import Timelines

/// When nodes showed that they miss a leader: they timed out, stood for election, or said that they had lost it.
struct Doubts {
  private struct Doubt {
    var time: Int64
    var node: Int
    /// Whom it misses, where it says so; nil for whoever led.
    var leader: Int?
  }

  /// In order of time.
  private let doubts: [Doubt]

  init(in session: Session) {
    doubts = session.drafts(of: .timeout, .role, .leader).compactMap { draft in
      guard draft.kind == .leader else {
        let stands = draft.kind == .timeout || draft[.role] != Role.follower.word
        return stands ? Doubt(time: draft.time, node: draft.node) : nil
      }
      guard draft[.change] == "lost", let leader = draft.peer else { return nil }
      return Doubt(time: draft.time, node: draft.node, leader: leader)
    }.sorted { $0.time < $1.time }
  }

  /// When another node first doubted `leader` after `start` and up to `end`. O(log n), and the doubts in between.
  func first(in leader: Int, from start: Int64, to end: Int64) -> Int64? {
    doubts[doubts.partitioningIndex { $0.time > start }...].lazy.prefix { $0.time <= end }
      .first { $0.node != leader && $0.leader ?? leader == leader }?.time
  }
}
