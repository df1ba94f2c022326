import Facts
import Testing
import Timelines

/// The search for an order of operations, held against trying all orders.
@Suite struct Linearizations {
  struct Generator: RandomNumberGenerator {
    var state: UInt64

    mutating func next() -> UInt64 {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return state ^ (state >> 31)
    }
  }

  /// Clients that read, write and swap small numbers, each one thing at a time; what they see is drawn, and seldom fits.
  static func history(_ random: inout Generator) -> Timeline {
    var timeline = Timeline(nodes: ["store"])
    var open: [Int: (number: Int, function: String, value: String?)] = [:]
    var number = 0
    for step in 0..<Int.random(in: 6...15, using: &random) {
      let client = Int.random(in: 0..<3, using: &random)
      let value = "\(Int.random(in: 0...2, using: &random))"
      if let begun = open.removeValue(forKey: client) {
        let phase: OperationPhase = [.ok, .ok, .ok, .ok, .fail, .unknown].randomElement(using: &random) ?? .ok
        let seen = begun.function == "read" ? value : begun.value
        timeline.recordOperation(
          Operation(phase, number: begun.number, value: seen.map { timeline.intern($0) }),
          at: Instant(microseconds: Int64(step)))
      } else {
        let function = ["read", "write", "cas"].randomElement(using: &random) ?? "read"
        let new = "\(Int.random(in: 0...2, using: &random))"
        let argument = function == "read" ? nil : function == "write" ? value : "[\(value) \(new)]"
        open[client] = (number, function, argument)
        timeline.recordOperation(
          Operation(
            .invoke, number: number, function: timeline.intern(function), value: argument.map { timeline.intern($0) },
            process: timeline.intern("\(client)")), at: Instant(microseconds: Int64(step)))
        number += 1
      }
    }
    return timeline
  }

  /// Whether the operations in `rest` can follow a register that holds `value`, each before those that began after it had ended.
  static func hasOrder(_ rest: [ClientOperation], _ value: String?) -> Bool {
    if rest.allSatisfy({ $0.outcome == .unknown }) { return true }
    return rest.indices.contains { place in
      let operation = rest[place]
      guard !rest.contains(where: { $0.outcome == .done && ($0.completed ?? .never) < operation.invoked }) else {
        return false
      }
      var others = rest
      others.remove(at: place)
      switch operation.function {
      case "read": return (value == "any" || operation.value == value) && hasOrder(others, operation.value)
      case "write": return hasOrder(others, operation.value)
      default:
        let parts = (operation.value ?? "").filter(\.isNumber).map(String.init)
        if value == "any" || parts[0] == value { return hasOrder(others, parts[1]) }
        return operation.outcome == .unknown && hasOrder(others, value)
      }
    }
  }

  @Test func `an order is found exactly where there is one`() {
    var random = Generator(state: 11)
    var counts = [true: 0, false: 0]
    for _ in 0..<3_000 {
      let operations = Self.history(&random).operations
      let counted = operations.filter { $0.outcome == .done || $0.outcome == .unknown && $0.function != "read" }
      let expected = Self.hasOrder(counted, "any")
      counts[expected, default: 0] += 1
      switch Linearization(of: operations) {
      case .found(let order):
        #expect(expected)
        #expect(Set(order).count == order.count)
      case .impossible(let operation, let longest):
        #expect(!expected)
        #expect(operations[operation].outcome == .done && longest.count < counted.count)
      case .undecided, .otherFunction: Issue.record("a small history of a register is decided")
      }
    }
    #expect(counts.values.allSatisfy { $0 > 200 }, "\(counts)")
  }

  @Test func `the effects of an order have all that was done, and can be replayed`() {
    var random = Generator(state: 12)
    var dropped = 0
    for _ in 0..<3_000 {
      let operations = Self.history(&random).operations
      let linearization = Linearization(of: operations)
      guard case .found(let order) = linearization else { continue }
      let effects = linearization.effects(of: operations)
      dropped += order.count - effects.count
      #expect(effects.count { $0.operation.outcome == .done } == operations.count { $0.outcome == .done })
      for (before, effect) in zip(effects, effects.dropFirst()) {
        let digits = (effect.operation.value ?? "").filter(\.isNumber).map(String.init)
        #expect(effect.value == digits.last)
        #expect(effect.operation.function == "write" ? before.operation.outcome == .done : before.value == digits.first)
      }
    }
    #expect(dropped > 20)
  }

  @Test func `registers whose keys stand in their values are told apart`() {
    var timeline = Timeline(nodes: ["store"])
    for (place, step) in [("write", "[5 1]"), ("write", "[6 2]"), ("read", "[5 1]"), ("cas", "[6 [2 3]]")].enumerated()
    {
      for phase in [OperationPhase.invoke, .ok] {
        timeline.recordOperation(
          Operation(phase, number: place, function: timeline.intern(step.0), value: timeline.intern(step.1)),
          at: Instant(microseconds: Int64(place)))
      }
    }
    #expect(timeline.operations.map(\.key) == ["5", "6", "5", "6"])
    #expect(timeline.operations.map(\.value) == ["1", "2", "1", "[2 3]"])
  }
}
