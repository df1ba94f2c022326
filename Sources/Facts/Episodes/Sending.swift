import Dialects
package import Timelines

/// An honest node of a simulated run sends messages of a type of which its dialect says what they are for.
package struct Sending: Hashable, Fact {
  package let node: NodeID
  package let at: Instant
  package let type: LabelID
  /// Whether it has sent the same before.
  package var isRepeat = false

  package var claim: Claim {
    Claim(
      "sends",
      [
        .init("node", .node(node)), .init("at", .time(at)), .init("type", .text(type)),
        .init("again", .flag(isRepeat)),
      ])
  }
}

extension RunFacts {
  /// One for each such type, in order: the first from the first outage on or, of a type that one of the ``gatherings`` counts, the first
  /// that it counts; no two of one step. Like those, only among the first 5,000 events.
  package var sendings: [Sending] {
    guard !isImported, begin == .zero, dialect.messages.contains(where: { $0.deed != nil }) else { return [] }
    let (earliest, gatherings) = (outages.first?.stretch.from ?? .zero, gatherings)
    var types: Set<LabelID> = []
    var last: Event?
    return timeline.events.prefix(5_000).compactMap { event in
      guard event.kind == .send, earliest <= event.time, event.time <= end else { return nil }
      let sent = message(event.message)
      guard !types.contains(sent.type), sent.source != sent.target, !liars.contains(where: { $0.node == event.node }),
        gatherings.first(where: { $0.type == sent.type })?.messages.contains(event.message) != false
      else { return nil }
      guard dialect.deed(ofType: text(sent.type)) != nil, last?.node != event.node || last?.time != event.time else {
        return nil
      }
      types.insert(sent.type)
      last = event
      return sending(in: event)
    }
  }

  /// The last such messages of a node before it suspects another, where they leave as the timer is set on whose expiry it does. O(events).
  package func sending(before suspicion: Detection) -> Sending? {
    let own = events(from: begin, to: suspicion.at).filter { $0.node == suspicion.node }
    guard let expiry = own.last(where: { $0.kind == .timer && $0.phase == .fired && $0.time == suspicion.at }),
      let set = own.last(where: {
        $0.kind == .timer && $0.phase == .set && $0.label == expiry.label && $0.time < expiry.time
      })
    else { return nil }
    return own.first {
      $0.kind == .send && $0.time == set.time && dialect.deed(ofType: text(message($0.message).type)) != nil
    }.map(sending(in:))
  }

  private func sending(in event: Event) -> Sending {
    let sent = message(event.message)
    let isRepeat = timeline.events.prefix { $0.time < event.time }.contains { earlier in
      guard earlier.kind == .send, earlier.node == event.node else { return false }
      let other = message(earlier.message)
      return other.type == sent.type && other.detail == sent.detail && other.term == sent.term
    }
    return Sending(node: event.node, at: event.time, type: sent.type, isRepeat: isRepeat)
  }
}
