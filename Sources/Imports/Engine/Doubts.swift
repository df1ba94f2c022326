import Timelines

/// When nodes showed that they miss a leader: they timed out, stood for election, or said that they had lost it.
struct Doubts {
  private struct Doubt {
    var time: Int64
    var node: Int
    /// Whom it misses, where it says so; nil for whoever led.
    var leader: Int?
    /// For how long at least the leader had been out of its reach.
    var silence: Int64 = 0
    /// For how long it waits for a leader, where that is known.
    var patience: Int64 = 0
  }

  /// In order of time.
  private let doubts: [Doubt]

  init(in session: Session) {
    doubts = session.indices(of: .timeout, .role, .leader).compactMap { index in
      let draft = session.drafts[index]
      guard draft.kind == .leader else {
        let stands = draft.kind == .timeout || draft[.role] != Role.follower.word
        guard stands else { return nil }
        let silence = draft.silenceOfLeader
        return Doubt(
          time: draft.time, node: draft.node, silence: silence, patience: silence > 0 ? draft.time - draft.since : 0)
      }
      guard draft[.change] == "lost", let leader = draft.peer else { return nil }
      return Doubt(time: draft.time, node: draft.node, leader: leader)
    }.sorted { $0.time < $1.time }
  }

  /// When another node first doubted `leader` after `start` and up to `end`. O(log n), and the doubts in between.
  func first(in leader: Int, from start: Int64, to end: Int64) -> Int64? {
    doubt(in: leader, from: start, to: end)?.time
  }

  /// By when at the latest `leader` was out of reach of the node that doubted it first, and not before `start`.
  func latestLoss(of leader: Int, from start: Int64, to end: Int64) -> Int64? {
    doubt(in: leader, from: start, to: end).map { max(start, $0.time - $0.silence) }
  }

  /// When `leader`, whose last line is at `start`, most likely came to be out of reach.
  ///
  /// Timers are drawn between one timeout and two (Raft §5.2). A last line within that time before the doubt is that of a leader that had
  /// things to say, and said no more. An earlier one tells nothing: then the first of several timers is taken to be a short one, set
  /// half a heartbeat before the loss.
  func likelyLoss(of leader: Int, from start: Int64, to end: Int64) -> Int64? {
    doubt(in: leader, from: start, to: end).map { doubt in
      let heartbeat = (doubt.patience - doubt.silence) / 2
      return (doubt.time - start) / 2 <= doubt.patience ? start : doubt.time - doubt.patience + heartbeat / 2
    }
  }

  private func doubt(in leader: Int, from start: Int64, to end: Int64) -> Doubt? {
    doubts[doubts.partitioningIndex { $0.time > start }...].lazy.prefix { $0.time <= end }
      .first { $0.node != leader && $0.leader ?? leader == leader }
  }
}

extension Draft {
  /// For how long at least a node that times out has been out of its leader's reach; zero where the log does not say how long it waits.
  ///
  /// Its timer counts in heartbeats, of which the first may be a short one; and the leader may have been there until the next was due.
  var silenceOfLeader: Int64 {
    guard kind == .timeout, let patience = self[.by].flatMap({ DurationReader.read($0) }) else { return 0 }
    return max(0, patience - 2 * (self[.expected].flatMap { DurationReader.read($0) } ?? patience))
  }
}
