public import Timelines

extension Overlap {
  /// The stretches in which two or more of `leaderships` ran at once; a new stretch begins whenever the set changes.
  static func all(among leaderships: [Leadership]) -> [Overlap] {
    var overlaps: [Overlap] = []
    var active: [Leadership] = []
    var since = Instant.zero

    func close(at time: Instant) {
      defer { since = time }
      guard active.count > 1, since < time else { return }
      var overlap = Overlap(
        leaders: active.map(\.node), terms: active.map(\.term),
        // Leaders that go on may be joined by another: then these stretches end all the same.
        stretch: Stretch(
          from: since, to: time, isOpen: active.allSatisfy { $0.stretch.isOpen && $0.stretch.to == time }))
      // Who led for no time at all between two of them changed nothing.
      if let last = overlaps.last, last.stretch.to == since, last.leaders == overlap.leaders,
        last.terms == overlap.terms
      {
        overlap.stretch.from = last.stretch.from
        overlaps.removeLast()
      }
      overlaps.append(overlap)
    }

    func retire(until time: Instant) {
      while let next = active.map(\.stretch.to).min(), next <= time {
        close(at: next)
        active.removeAll { $0.stretch.to == next }
      }
    }

    for leadership in leaderships {
      retire(until: leadership.stretch.from)
      close(at: leadership.stretch.from)
      active.append(leadership)
    }
    retire(until: .never)
    return overlaps
  }
}

/// Nodes that led at once for some time, whoever else joined them meanwhile.
package struct SharedLead: Fact {
  /// In the order in which they began to lead.
  package var leaders: [NodeID]
  package var stretch: Stretch

  /// The claim `lead together`.
  package var claim: Claim { Claim("lead together", [.init("leaders", .nodes(leaders))] + stretch.arguments()) }
}

extension Episodes {
  /// One for each of the first overlaps.
  package var sharedLeads: [SharedLead] {
    let overlaps = facts.overlaps
    return overlaps.indices.prefix(Self.detailed).map { place in
      var shared = SharedLead(leaders: overlaps[place].leaders, stretch: overlaps[place].stretch)
      for before in overlaps[..<place].reversed() {
        guard before.stretch.to == shared.stretch.from, shared.leaders.allSatisfy(before.leaders.contains) else {
          break
        }
        shared.stretch.from = before.stretch.from
        shared.stretch.isEarlier = before.stretch.isEarlier
      }
      for next in overlaps[(place + 1)...] {
        guard next.stretch.from == shared.stretch.to, shared.leaders.allSatisfy(next.leaders.contains) else { break }
        shared.stretch.to = next.stretch.to
        shared.stretch.isOpen = next.stretch.isOpen
        shared.stretch.isLater = next.stretch.isLater
      }
      return shared
    }
  }
}

/// A term led by more than one node, which Raft's Election Safety (§5.2) forbids.
public struct DoublyLedTerm: Hashable, Sendable {
  /// The term that all of ``leaders`` led; never unknown.
  public var term: Term
  /// In the order in which they began to lead.
  public var leaders: [NodeID]
}

extension RunFacts {
  /// By the second leader.
  public var doublyLedTerms: [DoublyLedTerm] {
    var leaders: [Term: [NodeID]] = [:]
    var doubled: [Term] = []
    for leadership in leaderships where leadership.term.isKnown {
      var known = leaders[leadership.term] ?? []
      guard !known.contains(leadership.node) else { continue }
      known.append(leadership.node)
      leaders[leadership.term] = known
      if known.count == 2 { doubled.append(leadership.term) }
    }
    return doubled.map { DoublyLedTerm(term: $0, leaders: leaders[$0] ?? []) }
  }
}
