package import Timelines

/// A leader that crashed, stopped or was paused, and what followed.
package struct Fall: Hashable, Sendable {
  package var outage: Outage
  package var term: Term
  /// The next leader; nil when nobody led again.
  package var next: Leadership?
  /// Elections without a winner that began before that of the next leader: those of several candidates at once, and the
  /// others; all count as failed where in one of the former no candidate reaches a majority.
  /// What began later, or what the next leader had not heard of when it stood, delayed nobody.
  package var split = 0
  package var failed = 0
  /// Whether a newer leader existed already, so that nothing was lost with this one.
  package var wasOutlived: Bool
}

extension Episodes {
  func fall(_ outage: Outage) -> Fall {
    let term = outage.ledTerm ?? .unknown
    // Who wakes up and leads on has lost nothing to the next leader.
    let survived =
      outage.kind == .pause
      && facts.leaderships.contains { lead in
        lead.node == outage.node && lead.term == term && lead.stretch.to > outage.stretch.to
          && lead.staleFrom.map { $0 > outage.stretch.to } ?? true
      }
    let next = survived ? nil : leadership(after: outage.stretch.from, newerThan: term)
    let successor = leader(at: outage.stretch.from)
    let begin = next.map { next in facts.elections.first { $0.term == next.term }?.start ?? next.stretch.from }
    let lost =
      begin.map { lostElections(from: outage.stretch.from, to: $0, heardOfBy: next?.node) } ?? (split: 0, failed: 0)
    return Fall(
      outage: outage, term: term, next: next, split: lost.split, failed: lost.failed,
      wasOutlived: successor.map { $0.node != outage.node && $0.term > term } ?? false)
  }
}

extension Leadership {
  /// The message that has ended it, and brought or named a newer term; nil where none has.
  package var deposedBy: MessageID? {
    if case .steppedDown(_, let message) = ending { message } else { nil }
  }

  /// Whether there is such a message.
  package var isDeposed: Bool { deposedBy != nil }
}
