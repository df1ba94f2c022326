package import Timelines

/// What steady clients get of a simulated cluster, whatever its protocol. Instants are counted from the zero of the run.
package struct ServiceRecord: Sendable {
  /// When a client is told that something is done, in order.
  package let successes: [Instant]
  /// The longest time from when a client waits to the next of them; the first of equals. It is open where clients ask in vain after the last
  /// one, and then lasts until they stop. What is over before the first fault does not count.
  package let longestGap: Stretch

  /// Nil without clients on the network, and without a crash, stop, pause or cut. O(events).
  package init?(of facts: RunFacts) {
    guard !facts.isImported, let fault = facts.faults.map(\.from).min(), case let operations = facts.timeline.operations
    else { return nil }
    func moved(_ instant: Instant) -> Instant { Instant(microseconds: facts.sinceZero(instant)) }
    let all = operations.filter { $0.outcome == .done }.compactMap(\.completed).sorted()
    successes = all.filter { $0 >= facts.zero }.map(moved)
    let ends = operations.map { $0.events.dropFirst().last.map { facts.timeline.events[$0].time } ?? facts.end }
    var gaps: [Stretch] = []
    var unfinished = operations.indices[...]
    for (last, next) in zip([.zero] + all, all.map(Optional.some) + [nil]) {
      unfinished = unfinished.drop { ends[$0] <= last }
      guard let oldest = unfinished.first, let to = next ?? ends.max() else { break }
      guard to > fault else { continue }
      gaps.append(
        Stretch(from: moved(min(max(last, operations[oldest].invoked), to)), to: moved(to), isOpen: next == nil))
    }
    guard let longest = gaps.max(by: { $0.length < $1.length }), longest.length > .zero else { return nil }
    longestGap = longest
  }
}
