import Dialects
import Timelines

/// A read that misses a write which was over before it began.
package struct MissedWrite: Hashable, Sendable {
  /// What read something older, or nothing.
  package let read: ClientOperation
  /// The last write that was over by then.
  package let write: ClientOperation
}

extension MissedWrite: Claimable {
  package var claims: [Claim] { [read.claim, write.claim, Claim("is stale", [.init("number", .number(read.number))])] }
}

extension RunFacts {
  /// What clients did to each register, in the order in which these were first used; nothing where neither the dialect nor the timeline
  /// tells of any.
  private var histories: [[ClientOperation]] {
    guard dialect.capabilities.has(.registers) || !timeline.operations.isEmpty else { return [] }
    return Dictionary(grouping: operations.filter { $0.outcome != .failed }, by: \.key).values.sorted {
      $0[0].events[0] < $1[0].events[0]
    }
  }

  /// In the order in which they began. O(n log n) in the operations.
  package var staleReads: [MissedWrite] {
    histories.flatMap(MissedWrite.all).filter { $0.read.invoked >= zero }.sorted {
      ($0.read.invoked, $0.read.events[0]) < ($1.read.invoked, $1.read.events[0])
    }
  }

  /// An operation of the first register whose history no order explains.
  package var unexplainedOperation: ClientOperation? { ordersByKey.unexplained }

  /// The same, and whether an order is found for every register; neither where the search gives up.
  package var ordersByKey: (unexplained: ClientOperation?, areAllFound: Bool) {
    let histories = histories
    var areAllFound = !histories.isEmpty
    for history in histories {
      switch Linearization(of: history) {
      case .impossible(let place, _): return (history[place], false)
      case .found: break
      case .undecided, .otherFunction: areAllFound = false
      }
    }
    return (nil, areAllFound)
  }

  /// Whether the dialect holds histories to be linearizable: where writes may stand beside each other, no order need explain them.
  package var promisesOneOrder: Bool { dialect.rules.contains("linearizable") }

  /// How many requests a node said no to, and none yes.
  package var refusedRequests: Int { requests.count { $0.answered != nil && !$0.succeeded } }
}

extension MissedWrite {
  /// The reads of one register for which every write of what they saw was over before the missed one began.
  fileprivate static func all(in history: [ClientOperation]) -> [MissedWrite] {
    let writes = history.filter { $0.function == "write" }
    let lastEnds = Dictionary(writes.map { ($0.value, $0.completed ?? .never) }, uniquingKeysWith: max)
    var unfinished = writes.sorted { ($0.completed ?? .never) < ($1.completed ?? .never) }[...]
    var newest: ClientOperation?
    // What a deletion or an increment leaves, no write tells.
    let firstOther = history.first { $0.function != "read" && $0.function != "write" }?.invoked ?? .never
    return history.compactMap { read in
      guard read.function == "read", let end = read.completed, end < firstOther else { return nil }
      while let write = unfinished.first, (write.completed ?? .never) < read.invoked {
        if write.invoked >= newest?.invoked ?? .zero { newest = write }
        unfinished.removeFirst()
      }
      guard let newest, lastEnds[read.value].map({ $0 < newest.invoked }) ?? (read.value == nil) else { return nil }
      return MissedWrite(read: read, write: newest)
    }
  }
}
