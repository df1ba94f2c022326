package import Timelines

/// A leader that steps down right after a heal, on news from a node that the cut had kept from it.
package struct Awakening: Hashable, Claimable {
  package let cut: Cut
  package let old: Leadership
  /// Whether the news is a term that has no leader yet, and was begun by a node that the cut had left without a majority.
  package let isByMinority: Bool
  /// The answer on which it gives up in its own term; nil where it does so on none.
  package var refusal: Message?
  /// Who leads after that; nil where another one leads already.
  package let next: Leadership?

  /// Whether it enters a newer term as it steps down; a refusal may only end its own.
  package var learnsTerm: Bool { if case .steppedDown(let term, _) = old.ending { term > old.term } else { false } }

  package var claims: [Claim] { cut.claims + old.claims + refusal.claims + next.claims }
}

extension Episodes {
  /// In the order of the leaderships. O(events) for each that ends soon after a heal.
  package func awakenings(in chronicle: Chronicle) -> [Awakening] {
    facts.leaderships.prefix(Self.detailed).compactMap { old in
      let end = old.stretch.to
      let healed = facts.cuts.filter {
        old.stretch.from < $0.stretch.to && $0.stretch.to <= end && end - $0.stretch.to <= chronicle.aftermath
      }
      guard !healed.isEmpty, case .steppedDown(let term, let message) = old.ending else { return nil }
      let rival = facts.leaderships.last { $0.term > old.term && $0.stretch.from <= end }
      let raiser = term > old.term ? facts.timeline.events.first { $0.kind == .state && $0.term == term }?.node : nil
      // A refusal has the term of what it refuses, and need not name a higher one.
      let refusal = facts.timeline.events.last { $0.kind == .receive && $0.node == old.node && $0.time == end }?.message
      guard let source = rival?.node ?? raiser ?? (message ?? refusal).map({ facts.message($0).source }),
        let cut = healed.last(where: { $0.separates(old.node, from: source) || $0.separates(source, from: old.node) })
      else { return nil }
      let answer = refusal.map(facts.message).flatMap { $0.messageClass == .no && term == old.term ? $0 : nil }
      guard rival == nil else { return Awakening(cut: cut, old: old, isByMinority: false, refusal: answer, next: nil) }
      return Awakening(
        cut: cut, old: old, isByMinority: raiser != nil && !keepsMajority(source, during: cut), refusal: answer,
        next: leadership(after: end, newerThan: old.term))
    }
  }

  /// The cuts at whose end nobody leads, each with the leader that comes before any fault begins or another cut ends.
  package func electionsAtHeals(in chronicle: Chronicle) -> [(cut: Cut, next: Leadership)] {
    let edges = facts.faults.map(\.from) + facts.cuts.map(\.stretch.to)
    return facts.cuts.compactMap { cut in
      let heal = cut.stretch.to
      guard !facts.leaderships.contains(where: { $0.stretch.from <= heal && heal <= $0.stretch.to }),
        facts.cuts.last(where: { $0.stretch.to == heal }) == cut, !facts.faults.contains(where: { $0.from == heal }),
        let next = facts.leaderships.first(where: { $0.stretch.from > heal }),
        next.stretch.from - heal <= chronicle.aftermath * 2,
        !edges.contains(where: { heal < $0 && $0 <= next.stretch.from })
      else { return nil }
      return (cut, next)
    }
  }

  /// Whether a node could exchange messages with a majority, were there no other fault than this cut.
  package func keepsMajority(_ node: NodeID, during cut: Cut) -> Bool {
    let reached = facts.nodeIDs.filter { !cut.separates(node, from: $0) && !cut.separates($0, from: node) }
    return isMajority(reached, for: node, at: cut.stretch.from)
  }
}
