package import Timelines

/// A node of a simulated run has messages of one type and term from several others, and acts: it tells several something else, decides or leads.
package struct Gathering: Hashable, Fact {
  package let node: NodeID
  package let at: Instant
  /// Nil for all that it has heard, where it decides by a timer.
  package let type: LabelID?
  /// Of each other node the first such message that has come, in order of arrival.
  package let messages: [MessageID]
  /// What each of them says.
  package let details: [LabelID]
  /// The type of what the node sends as the last one arrives; nil where it decides, commits or leads.
  package let next: LabelID?
  /// Whether it has sent one before that has the type and the term of the last, and says the same.
  package var hasOwn = false

  /// How many nodes have said it, its own word included; nil where they do not all say the same, or it has said nothing.
  package var voices: Int? { hasOwn && Set(details).count == 1 ? messages.count + 1 : nil }

  package var claim: Claim {
    Claim(
      "gathers",
      [
        .init("node", .node(node)), .init("at", .time(at)), .init("type", .text(type)),
        .init("messages", .messages(messages)), .init("details", .texts(details)), .init("next", .text(next)),
        .init("own", .flag(hasOwn)),
      ])
  }
}

extension RunFacts {
  /// The steps by which one node comes to decide, commit or lead, those of its last term in order: the first honest node to do so after the first outage, and
  /// after a lie if any is told. None where it has fallen itself, or where the messages of two commands may be mixed.
  package var gatherings: [Gathering] {
    guard !isImported, begin == .zero, let (goal, arrivals) = firstInformedGoal(), let last = arrivals.last,
      !outages.contains(where: { $0.node == goal.node && $0.stretch.from <= goal.time })
    else { return [] }
    let isByTimer = timeline.events[last].time < goal.time
    let final = isByTimer ? allHeard(arrivals, by: goal) : gathering(endingWith: arrivals[...], next: nil)
    if goal.kind == .state { return isByTimer ? [] : [final].compactMap(\.self) }
    guard requests.count(where: { $0.at <= goal.time }) < 2 else { return [] }
    let steps = arrivals.indices.filter { timeline.events[arrivals[$0]].time < goal.time }.map { place in
      broadcast(setOffBy: arrivals[place]).flatMap { gathering(endingWith: arrivals[...place], next: $0) }
    }
    let term = message(timeline.events[last].message).term
    return steps.compactMap(\.self).filter { message($0.messages[0]).term == term } + [final].compactMap(\.self)
  }

  /// That event, and the places of the arrivals from others at its node before it. Only the first 5,000 events are looked at: of a
  /// longer run there is more to tell.
  private func firstInformedGoal() -> (goal: Event, arrivals: [Int])? {
    var arrivals: [NodeID: [Int]] = [:]
    var misled: Set<NodeID> = []
    let earliest = outages.first?.stretch.from ?? .zero
    for (index, event) in timeline.events.prefix(5_000).enumerated() where event.time <= end {
      if event.kind == .receive, message(event.message).source != event.node {
        arrivals[event.node, default: []].append(index)
        if message(event.message).lie != nil { misled.insert(event.node) }
      }
      guard event.kind == .decide || event.kind == .commit || event.kind == .state && event.role == .leader,
        event.time >= earliest, let own = arrivals[event.node], !liars.contains(where: { $0.node == event.node })
      else { continue }
      if misled.isEmpty || misled.contains(event.node) { return (event, own) }
    }
    return nil
  }

  /// Of the messages like the last of `arrivals`; nil where they are from one node, or where the last is from none that is new.
  private func gathering(endingWith arrivals: ArraySlice<Int>, next: LabelID?) -> Gathering? {
    guard let last = arrivals.last.map({ timeline.events[$0] }) else { return nil }
    let model = message(last.message)
    var senders: Set<NodeID> = []
    let alike = arrivals.map { timeline.events[$0].message }.filter {
      message($0).type == model.type && message($0).term == model.term && senders.insert(message($0).source).inserted
    }
    guard alike.count > 1, alike.last == last.message else { return nil }
    let hasOwn = timeline.events.prefix { $0.time < last.time }.contains {
      $0.kind == .send && $0.node == last.node && message($0.message).type == model.type
        && message($0.message).term == model.term && message($0.message).detail == model.detail
    }
    return Gathering(
      node: last.node, at: last.time, type: model.type, messages: alike, details: alike.map { message($0).detail },
      next: next, hasOwn: hasOwn)
  }

  /// Nil unless several nodes have sent one message each, and most of them say what is decided: else the node has gone by another rule.
  private func allHeard(_ arrivals: [Int], by goal: Event) -> Gathering? {
    let all = arrivals.map { timeline.events[$0].message }
    guard all.count > 1, Set(all.map { message($0).source }).count == all.count, goal.kind == .decide,
      2 * all.count(where: { message($0).detail == goal.label }) > all.count
    else { return nil }
    return Gathering(
      node: goal.node, at: goal.time, type: nil, messages: all, details: all.map { message($0).detail }, next: nil)
  }

  /// The type of what a node sends to several as a message of another type arrives; nil where it sends no such thing, or more.
  private func broadcast(setOffBy place: Int) -> LabelID? {
    let arrival = timeline.events[place]
    let step = timeline.events[(place + 1)...].prefix {
      $0.time == arrival.time && $0.node == arrival.node && $0.kind != .receive
    }
    let sent = step.filter { $0.kind == .send }.map { message($0.message).type }
    return sent.count > 1 && Set(sent).count == 1 && sent[0] != message(arrival.message).type ? sent[0] : nil
  }
}
