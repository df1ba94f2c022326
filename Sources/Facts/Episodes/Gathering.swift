package import Timelines

/// A node of a simulated run has messages of one type and term from several others, and acts: it tells several something else, or decides.
package struct Gathering: Hashable, Fact {
  package let node: NodeID
  package let at: Instant
  package let type: LabelID
  /// Of each other node the first such message that has come, in order of arrival.
  package let messages: [MessageID]
  /// What each of them says.
  package let details: [LabelID]
  /// The type of what the node sends as the last one arrives; nil where it decides or commits.
  package let next: LabelID?

  package var claim: Claim {
    Claim(
      "gathers",
      [
        .init("node", .node(node)), .init("at", .time(at)), .init("type", .text(type)),
        .init("messages", .messages(messages)), .init("details", .texts(details)), .init("next", .text(next)),
      ])
  }
}

extension RunFacts {
  /// The steps by which one node comes to its first decision or commit, in order: the first honest node to get there after a message,
  /// and after a lie if any is told. None where it has fallen before, or where more than one command may be under way. O(events).
  package var gatherings: [Gathering] {
    guard !isImported, begin == .zero, let (last, arrivals) = firstInformedDecision() else { return [] }
    let (node, end) = (timeline.events[last].node, timeline.events[last].time)
    guard requests.count(where: { $0.at <= end }) < 2,
      !outages.contains(where: { $0.node == node && $0.stretch.from <= end })
    else { return [] }
    func gathering(upTo place: Int, at: Instant, next: LabelID?) -> Gathering? {
      let model = message(timeline.events[arrivals[place]].message)
      var senders: Set<NodeID> = []
      let alike = arrivals[...place].map { timeline.events[$0].message }.filter {
        message($0).type == model.type && message($0).term == model.term && senders.insert(message($0).source).inserted
      }
      guard alike.count > 1 else { return nil }
      return Gathering(
        node: node, at: at, type: model.type, messages: alike, details: alike.map { message($0).detail }, next: next)
    }
    let steps = arrivals.indices.compactMap { place -> Gathering? in
      let arrival = timeline.events[arrivals[place]]
      let step = timeline.events[(arrivals[place] + 1)...].prefix {
        $0.time == arrival.time && $0.node == node && $0.kind != .receive
      }
      let sent = step.filter { $0.kind == .send }.map { message($0.message).type }
      guard arrival.time < end, sent.count > 1, Set(sent).count == 1, sent[0] != message(arrival.message).type else {
        return nil
      }
      return gathering(upTo: place, at: arrival.time, next: sent[0])
    }
    return steps + [gathering(upTo: arrivals.count - 1, at: end, next: nil)].compactMap(\.self)
  }

  /// The place of that event, and those of the arrivals from others at its node before it; nil after more of them than a remark is worth.
  private func firstInformedDecision() -> (event: Int, arrivals: [Int])? {
    var arrivals: [NodeID: [Int]] = [:]
    var misled: Set<NodeID> = []
    for (index, event) in timeline.events.prefix(5_000).enumerated() where event.time <= end {
      if event.kind == .receive, message(event.message).source != event.node {
        arrivals[event.node, default: []].append(index)
        if message(event.message).lie != nil { misled.insert(event.node) }
      }
      guard event.kind == .decide || event.kind == .commit, let own = arrivals[event.node],
        !liars.contains(where: { $0.node == event.node })
      else { continue }
      if misled.isEmpty || misled.contains(event.node) { return (index, own) }
    }
    return nil
  }
}
