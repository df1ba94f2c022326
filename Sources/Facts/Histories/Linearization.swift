import Timelines

/// Whether operations on registers seem to have happened one after the other, each at an instant between its invocation and its
/// completion (Herlihy and Wing, 1990).
public enum Linearization: Hashable, Sendable {
  /// They do, in this order: indices of the operations. Those that failed are not among them, nor are those of unknown fate after the last
  /// one that is known to be done.
  case found([Int])
  /// No order explains them all. Up to `operation`, which does not fit, this is one of the longest that do.
  case impossible(operation: Int, longest: [Int])
  /// The search took too long.
  case undecided
  /// Some operation is none of a register: neither `read` nor `write` nor `cas`.
  case otherFunction(String)

  /// How many words of memory the search may take for combinations that it has tried.
  fileprivate static let limit = 16_000_000

  /// Decides for operations on one register, which may hold anything at first. Exponential in how many overlap, at worst.
  ///
  /// The search is that of Wing and Gong (1993) with the memory of Lowe (2017): what was done and what the register then held is tried
  /// once.
  public init(of operations: [ClientOperation]) {
    var steps: [Register.Step] = []
    for operation in operations {
      guard let step = Register.Step(operation) else {
        self = .otherFunction(operation.function)
        return
      }
      steps.append(step)
    }
    // A read without an answer says nothing, and what failed was never done.
    let counted = operations.indices.filter { place in
      operations[place].outcome == .done || operations[place].outcome == .unknown && !steps[place].isRead
    }
    var search = LinearizationSearch(counted.map { operations[$0] }, counted.map { steps[$0] })
    switch search.run() {
    case true?:
      let order = search.order.map { counted[$0] }
      let last = order.lastIndex { operations[$0].outcome == .done } ?? -1
      self = .found(Array(order[...last]))
    case false?: self = .impossible(operation: counted[search.obstacle], longest: search.longest.map { counted[$0] })
    case nil: self = .undecided
    }
  }
}

extension Linearization {
  /// An operation in its place in the order.
  package struct Effect: Hashable, Sendable {
    package var operation: ClientOperation
    /// What the register holds after it; nil for nothing.
    package var value: String?
    /// Whether it only looks at the register.
    package var isRead: Bool
  }

  /// The order that was found, or the longest, without those operations of unknown fate that it can do without: whose value is written
  /// over before anybody has seen it. `operations` are those that it was decided for. O(n).
  package func effects(of operations: [ClientOperation]) -> [Effect] {
    let order: [Int] =
      switch self {
      case .found(let order), .impossible(_, let order): order
      case .undecided, .otherFunction: []
      }
    var effects: [Effect] = []
    var value: String? = Register.untold
    for operation in order.map({ operations[$0] }) {
      let isKnown = operation.outcome == .done
      guard let step = Register.Step(operation), let result = step.result(in: value, isKnown: isKnown),
        isKnown || result != value
      else { continue }
      if case .write = step {
        while effects.last?.operation.outcome == .unknown { effects.removeLast() }
      }
      value = result
      effects.append(Effect(operation: operation, value: result, isRead: step.isRead))
    }
    while effects.last?.operation.outcome == .unknown { effects.removeLast() }
    return effects
  }
}

private struct LinearizationSearch {
  /// An invocation or a completion among those not yet put in order: a list with links both ways.
  private struct Entry {
    var operation: Int
    var isInvocation: Bool
    /// The place of the other end.
    var partner: Int
    var before: Int
    var after: Int
  }

  private struct Memory: Hashable {
    var done: [UInt64]
    var value: String?
  }

  private let operations: [ClientOperation]
  private let steps: [Register.Step]
  /// The first one is the head of the list, and the last its end.
  private var entries: [Entry] = []
  private(set) var order: [Int] = []
  private(set) var longest: [Int] = []
  /// The operation at whose completion the search had to turn back for good.
  private(set) var obstacle = 0

  init(_ operations: [ClientOperation], _ steps: [Register.Step]) {
    (self.operations, self.steps) = (operations, steps)
    // What is not known to have ended may take effect at any later time.
    var ends: [(at: Instant, event: Int, operation: Int, isInvocation: Bool)] = []
    for (place, operation) in operations.enumerated() {
      ends.append((operation.invoked, operation.events[0], place, true))
      if operation.outcome == .done, operation.events.count > 1, let completed = operation.completed {
        ends.append((completed, operation.events[1], place, false))
      } else {
        ends.append((.never, place, place, false))
      }
    }
    // What has lain at a node was invoked before its event.
    ends.sort { ($0.at, $0.event) < ($1.at, $1.event) }
    var invocations = [Int](repeating: 0, count: operations.count)
    entries.append(Entry(operation: -1, isInvocation: false, partner: 0, before: 0, after: 1))
    for (place, end) in ends.enumerated() {
      let partner = end.isInvocation ? 0 : invocations[end.operation]
      entries.append(
        Entry(
          operation: end.operation, isInvocation: end.isInvocation, partner: partner, before: place, after: place + 2))
      if end.isInvocation { invocations[end.operation] = place + 1 } else { entries[partner].partner = place + 1 }
    }
    entries.append(Entry(operation: -1, isInvocation: false, partner: 0, before: ends.count, after: 0))
  }

  /// Whether there is an order; nil when that takes too long to say.
  mutating func run() -> Bool? {
    var done = [UInt64](repeating: 0, count: operations.count / 64 + 1)
    var value: String? = Register.untold
    var memory: Set<Memory> = []
    var undo: [(entry: Int, value: String?)] = []
    var current = entries[0].after
    while entries[0].after != entries.count - 1 {
      let entry = entries[current]
      if current != entries.count - 1, entry.isInvocation {
        let isKnown = operations[entry.operation].outcome == .done
        if let result = steps[entry.operation].result(in: value, isKnown: isKnown) {
          done[entry.operation / 64] |= 1 << (entry.operation % 64)
          if memory.insert(Memory(done: done, value: result)).inserted {
            undo.append((current, value))
            order.append(entry.operation)
            value = result
            remove(current)
            current = entries[0].after
            if memory.count * (done.count + 4) > Linearization.limit { return nil }
            continue
          }
          done[entry.operation / 64] &= ~(1 << (entry.operation % 64))
        }
        current = entry.after
      } else {
        // An operation is over that has found no place: an earlier choice was wrong.
        if current != entries.count - 1, order.count > longest.count || longest.isEmpty {
          (longest, obstacle) = (order, entry.operation)
        }
        guard let last = undo.popLast() else { return false }
        let operation = entries[last.entry].operation
        done[operation / 64] &= ~(1 << (operation % 64))
        value = last.value
        order.removeLast()
        putBack(last.entry)
        current = entries[last.entry].after
      }
    }
    return true
  }

  private mutating func remove(_ place: Int) {
    for place in [place, entries[place].partner] {
      let entry = entries[place]
      entries[entry.before].after = entry.after
      entries[entry.after].before = entry.before
    }
  }

  private mutating func putBack(_ place: Int) {
    for place in [entries[place].partner, place] {
      let entry = entries[place]
      entries[entry.before].after = place
      entries[entry.after].before = place
    }
  }
}
