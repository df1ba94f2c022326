import Dialects
import Facts
import Timelines

// What kind of run it is, as far as its messages and stamps tell.

extension DrawnRun {
  /// Whether nodes pass on each other's numbers, so that a message does not tell its number by its sender.
  var passesNumbersOn: Bool {
    guard !dialect.capabilities.hasVotes else { return false }
    let asks = arrows.filter { $0.messageClass == .ask && $0.term.isKnown }
    return Dictionary(grouping: asks, by: \.term).values.contains { Set($0.map(\.source)).count > 1 }
  }

  func runsThroughout(_ node: NodeID) -> Bool { !facts.outages.contains { $0.node == node } }

  /// Whether every node sends to one other only.
  var isRing: Bool { Dictionary(grouping: arrows, by: \.source).values.allSatisfy { Set($0.map(\.target)).count == 1 } }

  /// The unit of the stamps of an imported run, where that is a millisecond or more.
  var stampUnit: Elapsed? {
    guard case .imported = timeline.header.source, !timeline.header.isOrder else { return nil }
    // Steps, since a clock that was put right is off by the same throughout. A line may tell in finer units when a request began.
    let printed = timeline.events.lazy.filter { $0.provenance == .logged && ($0.isMessage || $0.kind == .state) }
    let stamps = Dictionary(grouping: printed.prefix(2_000), by: \.node).values
    let steps = stamps.flatMap { zip($0, $0.dropFirst()).map { ($1.time - $0.time).microseconds } }.filter { $0 > 9 }
    let unit = [1_000_000, 1_000].first { unit in steps.count { $0 % unit == 0 } * 10 > steps.count * 8 }
    return unit.map { Elapsed(microseconds: $0) }
  }
}
