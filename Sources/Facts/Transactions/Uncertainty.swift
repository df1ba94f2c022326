package import Timelines

/// The time in which a node that has said yes can neither commit nor abort by itself (Bernstein, Hadzilacos and Goodman 1987, §7.3).
package struct Uncertainty: Hashable, Sendable {
  package enum Ending: CaseIterable, Sendable {
    case decides
    /// It decides, but not as the manager does.
    case dissents
    /// Its yes is lost with its disk.
    case forgets
    case lasts
  }

  package let node: NodeID
  package let stretch: Stretch
  package let ending: Ending
}

extension RunFacts {
  /// Of each node that was prepared for the ``transaction``, first to last, as far as it is known at `end`.
  package func uncertainties(until end: Instant) -> [Uncertainty] {
    guard let transaction else { return [] }
    let outcome = decided.first { $0.node == transaction.manager }?.value
    return transaction.prepared.compactMap { entry in
      let node = entry.node
      let decision = self.decided.first { $0.node == node && $0.at >= entry.at }
      let decided = decision?.at ?? .never
      let wiped = diskFaults.first { $0.node == node && $0.kind == .wiped && $0.at > entry.at }?.at ?? .never
      let dissents = outcome != nil && decision?.value != outcome
      let last = min(wiped, decided)
      let ending: Uncertainty.Ending =
        last > end ? .lasts : wiped < decided ? .forgets : dissents ? .dissents : .decides
      guard entry.at < min(last, end) else { return nil }
      return Uncertainty(
        node: node, stretch: Stretch(from: entry.at, to: min(last, end), isOpen: last > end), ending: ending)
    }
  }
}
