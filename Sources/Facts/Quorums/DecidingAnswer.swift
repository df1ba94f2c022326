import Dialects
package import Timelines

/// The acknowledgement on which a leader of a simulated run commits an entry.
package struct DecidingAnswer: Hashable, Fact {
  package let quorum: Quorum
  package let voter: NodeID

  package var claim: Claim {
    Claim(
      "commits on an answer",
      [
        .init("node", .node(quorum.decider)), .init("at", .time(quorum.at)), .init("term", .term(quorum.term)),
        .init("index", .number(quorum.index)), .init("members", .nodes(quorum.members)), .init("voter", .node(voter)),
      ])
  }
}

extension RunFacts {
  /// Each quorum costs a walk over the events before it, and is not looked for behind so many.
  private static let mostEventsBeforeQuorum = 50_000

  /// What `node` decides at an instant of a simulated run, and on whose word; none where it takes part in several groups.
  package func quorums(of node: NodeID, at time: Instant) -> [Quorum] {
    guard !isImported, timeline.groups.isEmpty,
      timeline.events.partitioningIndex(where: { $0.time > time }) <= Self.mostEventsBeforeQuorum
    else { return [] }
    return Quorums(of: timeline, in: dialect, window: Stretch(from: time, to: time)).all.filter { $0.decider == node }
  }

  /// Nil where the entry is committed only along with a later one, or on anything but an acknowledgement.
  package func decidingAnswer(of commitment: Commitment) -> DecidingAnswer? {
    let (node, at) = (commitment.node, commitment.at)
    let before = events(from: at, to: at).filter { $0.node == node }.prefix {
      $0.kind != .commit || timeline.entries[$0.entry].index != commitment.index
    }
    guard let answer = before.last(where: { $0.kind == .receive }).map({ message($0.message) }),
      answer.messageClass == .ok,
      let quorum = quorums(of: node, at: at).first(where: { $0.kind == .commit && $0.index == commitment.index }),
      quorum.members.contains(answer.source)
    else { return nil }
    return DecidingAnswer(quorum: quorum, voter: answer.source)
  }
}
