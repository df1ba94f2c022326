package import Timelines

/// A read with the only write that can have given it its value.
package struct ReadsFrom: Hashable, Claimable {
  package let read: ClientOperation
  package let write: ClientOperation

  /// Nil where the source may be another write of the same value, or what the register held at first. O(operations).
  init?(_ read: ClientOperation, among operations: [ClientOperation]) {
    let needsWrite = operations.contains {
      $0.isDone(before: read.invoked) && (Register.Step($0)?.isRead == false || $0.value != read.value)
    }
    guard let end = read.completed, needsWrite else { return nil }
    let writes = operations.filter { $0.outcome != .failed && Register.Step($0)?.isRead == false }
    let lastBegun = writes.filter { $0.isDone(before: read.invoked) }.map(\.invoked).max() ?? .zero
    let sources = writes.filter {
      Register.Step($0)?.writes(read.value) == true && $0.invoked <= end && !$0.isDone(before: lastBegun)
    }
    guard sources.count == 1 else { return nil }
    (self.read, write) = (read, sources[0])
  }

  package var claims: [Claim] {
    let link = Claim("reads from", [.init("read", .number(read.number)), .init("write", .number(write.number))])
    return [read.claim, write.claim, link]
  }
}

/// A write that takes effect after one that began later: that was done when a read of the first began.
package struct OvertakenWrite: Hashable, Claimable {
  package let seen: ReadsFrom
  package let other: ClientOperation

  package var claims: [Claim] {
    let link = Claim("is overtaken", [.init("write", .number(seen.write.number)), .init("by", .number(other.number))])
    return seen.claims + [other.claim, link]
  }
}

/// A write that its client has given up, and whose value nobody has read or compared with.
package struct UnreadWrite: Hashable, Claimable {
  package let write: ClientOperation

  package var claims: [Claim] { [write.claim, Claim("is never read", [.init("write", .number(write.number))])] }
}

/// Where a history of one register is explained otherwise than a reader may expect: the first instance of each kind. They hold of every
/// order that explains the history, not only of the one that was found.
package struct OrderSurprises {
  /// A write takes effect without an answer.
  package private(set) var unanswered: ReadsFrom?
  /// A read begins before the write that it sees is over.
  package private(set) var early: ReadsFrom?
  package private(set) var overtaken: OvertakenWrite?
  package let unread: UnreadWrite?

  /// Among the operations that lie in `window`; nil where no order was found. O(operations) for each of those, at worst.
  package init?(of operations: [ClientOperation], _ linearization: Linearization, in window: ClosedRange<Instant>) {
    guard case .found = linearization else { return nil }
    func isShown(_ operation: ClientOperation) -> Bool {
      window.contains(operation.invoked) && window.contains(operation.completed ?? operation.invoked)
    }
    unread = operations.first { isShown($0) && Self.isUnread($0, among: operations) }.map(UnreadWrite.init)
    let effects = linearization.effects(of: operations)
    for place in effects.indices.dropFirst() where effects[place].isRead && !effects[place - 1].isRead {
      let (write, read) = (effects[place - 1].operation, effects[place].operation)
      guard isShown(write), isShown(read), let seen = ReadsFrom(read, among: operations) else { continue }
      if write.outcome == .unknown { unanswered = unanswered ?? seen }
      guard write.outcome == .done, let end = write.completed else { continue }
      if read.invoked < end { early = early ?? seen }
      guard overtaken == nil, place > 1, !effects[place - 2].isRead else { continue }
      let other = effects[place - 2].operation
      if write.invoked < other.invoked, other.isDone(before: read.invoked) {
        overtaken = OvertakenWrite(seen: seen, other: other)
      }
    }
  }

  private static func isUnread(_ write: ClientOperation, among operations: [ClientOperation]) -> Bool {
    let isGivenUp = write.outcome == .unknown && write.events.count > 1
    guard isGivenUp, case .write(let value)? = Register.Step(write) else { return false }
    return !operations.contains { Register.Step($0)?.needs(value) == true }
  }
}

extension ClientOperation {
  fileprivate func isDone(before time: Instant) -> Bool { outcome == .done && completed ?? .never < time }
}
