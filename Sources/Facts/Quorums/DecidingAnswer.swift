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

  /// Those of the late ones of a quorum whom a cut or their pause has kept from being asked until it was over. O(cuts × events during each).
  package func unasked(for quorum: Quorum) -> Set<NodeID> {
    let cuts = cuts.filter { cut in
      cut.provenance == .logged && cut.stretch.from < quorum.at && cut.stretch.holds(at: quorum.until)
    }
    let paused = outages.filter { pause in
      pause.kind == .pause && quorum.late.contains(pause.node) && pause.stretch.holds(at: quorum.until)
        && pause.stretch.from < quorum.at && pause.stretch.from <= asking(for: quorum)
    }
    return cuts.reduce(into: Set(paused.map(\.node))) { unasked, cut in
      var parted = Set(quorum.late.filter { cut.separates(quorum.decider, from: $0) })
      // A manager decides when its time is up, and not on an answer; who is prepared by then has needed no more asking.
      if quorum.kind == .transaction {
        parted.subtract((transaction?.prepared ?? []).filter { $0.at <= quorum.at }.map(\.node))
      }
      guard !parted.isEmpty else { return }
      var questions: Set<MessageID> = []
      for event in events(from: asking(for: quorum), to: cut.stretch.to) {
        if event.kind == .send, event.node == quorum.decider, event.time <= cut.stretch.from {
          questions.insert(event.message)
        }
        if event.kind == .receive, questions.contains(event.message) { parted.remove(event.node) }
      }
      unasked.formUnion(parted)
    }
  }

  /// When the question left whose answer made a quorum; where that is not seen, when the answer left or came. O(events since then).
  private func asking(for quorum: Quorum) -> Instant {
    var (node, time) = (quorum.decider, quorum.at)
    for _ in ["the answer", "the question"] {
      guard let receipt = events(from: time, to: time).last(where: { $0.kind == .receive && $0.node == node }),
        let send = events(from: .zero, to: time).last(where: { $0.kind == .send && $0.message == receipt.message })
      else { break }
      (node, time) = (send.node, send.time)
    }
    return time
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
