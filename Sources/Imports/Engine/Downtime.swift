import Timelines

/// When a node had crashed or stopped and was not back, as far as that has been concluded.
struct Downtime {
  private let falls: [Int64]
  /// The starts in its own log.
  private let starts: [Int64]
  /// Those, and the restarts that were concluded.
  private let comebacks: [Int64]

  init(of node: Int, in session: Session) {
    let faults = session.faults.filter { $0.node == node }
    falls = faults.filter { $0.kind == .crash || $0.kind == .stop }.map(\.time).sorted()
    starts = session.indices(of: .start, on: node).map { session.drafts[$0].time }.sorted()
    comebacks = (starts + faults.filter { $0.kind == .restart }.map(\.time)).sorted()
  }

  /// O(log falls).
  func covers(_ time: Int64) -> Bool {
    guard let fall = falls[..<falls.partitioningIndex { $0 > time }].last else { return false }
    return comebacks.first(atLeast: fall) ?? .max > time
  }

  /// Whether its log has a start in a stretch, both ends included.
  func hasStart(from first: Int64, to last: Int64) -> Bool { starts.first(atLeast: first).map { $0 <= last } ?? false }
}

extension [Int64] {
  /// Of sorted times. O(log count).
  func first(atLeast time: Int64) -> Int64? { self[partitioningIndex { $0 >= time }...].first }
}

/// Of the outages of one node, see ``Session/outages()``: the first may be the time before its log, and the others follow each other.
extension [(start: Int64, end: Int64)] {
  /// Whether one has begun by `last` and is not over at `first`. O(log count).
  func meets(from first: Int64, to last: Int64) -> Bool {
    guard let opening = self.first else { return false }
    if opening.start <= last, first < opening.end { return true }
    let next = dropFirst().partitioningIndex { $0.end > first }
    return next < count && self[next].start <= last
  }

  func covers(_ time: Int64) -> Bool { meets(from: time, to: time) }

  /// When the first one after `time` begins. O(log count).
  func start(after time: Int64) -> Int64? { self[partitioningIndex { $0.start > time }...].first?.start }
}
