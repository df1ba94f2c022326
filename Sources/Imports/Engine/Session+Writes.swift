import Timelines

/// A write that a client asked a node for.
struct ClientWrite {
  fileprivate var node: Int
  fileprivate var asked: Int64
  fileprivate var answered: Int64
  fileprivate var isDone: Bool
  /// Who held itself to lead when it was asked for.
  fileprivate var leader: Int?
}

/// The writes of all clients.
struct ClientWrites {
  /// In the order in which they were asked for.
  fileprivate var writes: [ClientWrite]
  /// How long the slowest took that was done; nil where none was.
  fileprivate var usual: Int64?
}

/// What clients' writes tell of when a cut began.
struct CutByWrites {
  /// When the last write that had to cross it and was done was asked for; nil without one.
  var lastDone: Int64?
  /// When the first write that was not done was asked for, and when it would have been, had nothing been cut.
  var firstStuck: ClosedRange<Int64>?
}

extension Session {
  /// Refusals come at once; what could reach no majority waits.
  private static let patience: Int64 = 1_000_000

  /// When those of `all` writes that take nodes on more than one of `sides` were last done and first not, before `time`.
  ///
  /// A write asks for a majority, whoever leads: one that a node on a small side answers has crossed the cut, and so has one that a leader on a
  /// small side did for somebody else.
  func writes(of all: ClientWrites, across sides: [[Int]], before time: Int64) -> CutByWrites {
    let small = Set(sides.filter { $0.count * 2 <= nodes.names.count }.flatMap(\.self))
    func crosses(_ write: ClientWrite) -> Bool {
      small.contains(write.node) || write.leader.map(small.contains) ?? false
    }
    let earlier = all.writes[..<all.writes.partitioningIndex { $0.asked >= time }]
    var result = CutByWrites()
    result.lastDone = earlier.last { $0.isDone && $0.answered < time && crosses($0) }?.asked
    guard let usual = all.usual else { return result }
    let stuck = earlier[earlier.partitioningIndex { $0.asked > result.lastDone ?? .min }...].first { write in
      !write.isDone && write.answered - write.asked >= max(Self.patience, 2 * usual) && crosses(write)
    }
    result.firstStuck = stuck.map { $0.asked...min($0.asked + usual, time) }
    return result
  }

  func clientWrites() -> ClientWrites {
    /// Where each request stands among the drafts.
    var asked = [Int?](repeating: nil, count: requestCount)
    var writes: [ClientWrite] = []
    for index in indices(of: .client) {
      let draft = drafts[index]
      guard let number = draft.request else { continue }
      if draft.isResponse {
        guard let request = asked[number].map({ drafts[$0] }), request.fields[.function]?.text != "read" else {
          continue
        }
        writes.append(
          ClientWrite(node: draft.node, asked: request.time, answered: draft.time, isDone: draft[.ok] != "false"))
      } else {
        asked[number] = index
      }
    }
    writes.sort { ($0.asked, $0.node) < ($1.asked, $1.node) }
    addLeaders(to: &writes)
    return ClientWrites(writes: writes, usual: writes.lazy.filter(\.isDone).map { $0.answered - $0.asked }.max())
  }

  /// Says of `writes`, which are in order, who held itself to lead in the newest term, going by what nodes said of themselves.
  private func addLeaders(to writes: inout [ClientWrite]) {
    guard !writes.isEmpty else { return }
    var changes = indices(of: .role, .start, .stop).map { (time: drafts[$0].time, index: $0) }.sorted {
      $0.time < $1.time
    }[...]
    var terms: [Int: Int] = [:]
    for index in writes.indices {
      while let next = changes.first, next.time <= writes[index].asked {
        let change = drafts[next.index]
        terms[change.node] = change[.role] == Role.leader.word ? change.term ?? 0 : nil
        changes.removeFirst()
      }
      writes[index].leader = terms.max { ($0.value, $1.key) < ($1.value, $0.key) }?.key
    }
  }
}
