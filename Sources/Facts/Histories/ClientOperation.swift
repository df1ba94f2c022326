public import Timelines

/// Something that a client did, from its invocation to its completion, as the client saw it.
public struct ClientOperation: Hashable, Sendable {
  /// How it ended.
  public enum Outcome: Hashable, Sendable {
    /// It took effect, once, between invocation and completion.
    case done
    /// It certainly did not take effect.
    case failed
    /// Nobody knows whether it took effect, or will.
    case unknown
  }

  /// Pairs its steps; no other operation of the run has it.
  public var number: Int
  /// The lane on which it is told; `NodeID.network` for none.
  public var node: NodeID
  /// The client, which does one thing at a time; nil when not told.
  public var process: String?
  /// What was done: `read`, `write`, `cas`; may be empty.
  public var function: String
  /// To what; nil where there is but one thing, or nobody knows.
  public var key: String?
  /// What was written or, where it is told, read.
  public var value: String?
  /// When it was invoked.
  public var invoked: Instant
  /// When it was completed; nil while nobody knows how it ended.
  public var completed: Instant?
  /// How it ended; ``Outcome/unknown`` also for what was never completed.
  public var outcome: Outcome
  /// Its steps: indices in `Timeline.events`, ascending.
  public var events: [Int]
}

extension ClientOperation: Fact {
  /// The claim `operates`: `key` and `value` are lists of one text or none; `done` is null unless it is known to be done.
  public var claim: Claim {
    Claim(
      "operates",
      [
        .init("number", .number(number)), .init("function", .word(function)),
        .init("key", .words(key.map { [$0] } ?? [])),
        .init("value", .words(value.map { [$0] } ?? [])), .init("from", .time(invoked)),
        .init("done", .time(outcome == .done ? completed : nil)),
      ])
  }
}

extension Timeline {
  /// What clients did, in the order in which it was invoked. O(events).
  public var operations: [ClientOperation] {
    var operations: [ClientOperation] = []
    var places: [Int: Int] = [:]
    for (index, event) in events.enumerated() where event.kind == .operation {
      let step = operation(ofEvent: index)
      let value = step.value.map { text($0) }
      if step.phase == .invoke {
        places[step.number] = operations.count
        operations.append(
          ClientOperation(
            number: step.number, node: event.node, process: step.process.map { text($0) },
            function: text(step.function),
            key: step.key.map { text($0) }, value: value, invoked: event.time, completed: nil, outcome: .unknown,
            events: [index]))
      } else if let place = places[step.number], operations[place].events.count == 1 {
        operations[place].events.append(index)
        if step.phase == .ok { operations[place].value = value ?? operations[place].value }
        guard step.phase != .unknown else { continue }
        operations[place].completed = event.time
        operations[place].outcome = step.phase == .ok ? .done : .failed
      }
    }
    // Where the value of every operation is a pair of a key and what is read or written there, as tests of many registers at once write
    // it, the two are told apart.
    let pairs = operations.map(\.withKeyOfPair)
    return zip(operations, pairs).allSatisfy { $0.value == nil || $1 != nil }
      ? zip(operations, pairs).map { $1 ?? $0 } : operations
  }
}

extension ClientOperation {
  /// With the key and the value of `[5 1]`; nil where its value is no pair.
  fileprivate var withKeyOfPair: ClientOperation? {
    guard key == nil, let value, value.hasPrefix("["), value.hasSuffix("]") else { return nil }
    let inner = value.dropFirst().dropLast()
    let parts = inner.split(separator: " ", maxSplits: 1).map(String.init)
    // A swap has a pair of its own.
    guard parts.count == 2, function == "cas" ? parts[1].hasPrefix("[") : !parts[1].contains(" ") else { return nil }
    guard function == "cas" || ["read", "write", "r", "w"].contains(function) else { return nil }
    var operation = self
    (operation.key, operation.value) = (parts[0], parts[1] == "nil" ? nil : parts[1])
    return operation
  }
}
