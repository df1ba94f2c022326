import Dialects
public import Timelines

/// A node's word that a value is decided.
public struct Decision: Hashable, Sendable {
  /// When the node knew; each node decides at its own time.
  public var at: Instant
  /// The node that knows.
  public var node: NodeID
  /// What was decided: the same for all nodes unless a rule was broken.
  public var value: LabelID
  /// The ballot in which the node has it decided.
  public var term: Term
}

/// A value that a quorum has accepted in one ballot, whether or not anybody knows that (Lamport, "Paxos Made Simple", §2.2).
package struct Chosen: Hashable, Fact {
  package let term: Term
  package let value: LabelID
  /// When the last of the quorum accepts it, and who that is.
  package let at: Instant
  package let node: NodeID

  package var claim: Claim {
    Claim("is chosen", [.init("term", .term(term)), .init("value", .text(value)), .init("at", .time(at))])
  }
}

// What the ballots of a decree rest on, looked up in the events when it is told.
extension RunFacts {
  /// When `node` first decided anything; nil when it never did.
  package func decidedFirst(by node: NodeID) -> Instant? { decided.first { $0.node == node }?.at }

  /// The first, by the end of what is told; a proposer has accepted what it proposes. Nil among liars. O(events).
  package var chosen: Chosen? {
    guard liars.isEmpty, !isImported else { return nil }
    let needed = dialect.quorums(.commit, of: timeline)[nodes.count]
    var (values, acceptors) = ([Term: LabelID](), [Term: Set<NodeID>]())
    for event in events(from: .zero, to: end) where event.kind == .send {
      let message = message(event.message)
      guard [.append, .ok].contains(message.messageClass), message.term.isKnown else { continue }
      if message.messageClass == .append { values[message.term] = timeline.content(of: event.message)?.value }
      acceptors[message.term, default: []].insert(event.node)
      if acceptors[message.term]?.count ?? 0 >= needed, let value = values[message.term] {
        return Chosen(term: message.term, value: value, at: event.time, node: event.node)
      }
    }
    return nil
  }

  /// Who refused a ballot, as far as its proposer heard by the end of what is told; nil for nobody. O(events).
  package func refusal(of ballot: Ballot) -> BallotRefusal? {
    var refusal = BallotRefusal(term: ballot.term, proposer: ballot.proposer, nodes: [], at: ballot.start)
    var sent: [MessageID: Instant] = [:]
    for event in events(from: ballot.start, to: end) where event.isMessage {
      let message = message(event.message)
      if event.kind == .send, message.messageClass == .no { sent[event.message] = event.time }
      guard event.kind == .receive, event.node == ballot.proposer else { continue }
      guard message.messageClass == .no, message.term == ballot.term, !refusal.nodes.contains(message.source) else {
        continue
      }
      refusal.nodes.append(message.source)
      refusal.at = max(refusal.at, sent[event.message] ?? event.time)
    }
    refusal.nodes.sort()
    return refusal.nodes.isEmpty ? nil : refusal
  }

  /// The value that `node` asks others to accept in ballot `term` at `time`; nil when it asks for none. O(log events).
  package func proposal(of node: NodeID, in term: Term, at time: Instant) -> LabelID? {
    for event in events(from: time, to: time) where event.kind == .send && event.node == node {
      let message = message(event.message)
      guard message.messageClass == .append, message.term == term else { continue }
      if let value = source.timeline.content(of: event.message)?.value { return value }
    }
    return nil
  }

  /// The last ballot below `term` in which `node` had accepted `value` by `time`: it said so, or had proposed it itself.
  /// O(events).
  package func ballot(inWhich node: NodeID, accepted value: LabelID, before term: Term, by time: Instant) -> Term? {
    let timeline = source.timeline
    var values: [Term: LabelID] = [:]
    var last: Term?
    for event in events(from: .zero, to: time) where event.kind == .send {
      let message = message(event.message)
      guard message.term < term else { continue }
      if message.messageClass == .append { values[message.term] = timeline.content(of: event.message)?.value }
      guard event.node == node, [.append, .ok].contains(message.messageClass), values[message.term] == value else {
        continue
      }
      last = max(last ?? message.term, message.term)
    }
    return last
  }

  /// How many others the node that decides has heard to accept, and the one whose word came last, at that very instant.
  /// O(events).
  package func acceptances(heardFor decision: Decision) -> (count: Int, last: NodeID?) {
    var accepted: Set<NodeID> = []
    var last: NodeID?
    for event in events(from: .zero, to: decision.at) where event.kind == .receive && event.node == decision.node {
      let message = message(event.message)
      guard message.messageClass == .ok, message.term == decision.term else { continue }
      if accepted.insert(message.source).inserted, event.time == decision.at { last = message.source }
    }
    return (accepted.count, last)
  }
}

extension RunFacts {
  /// The events of a stretch, both ends included. O(log events).
  package func events(from: Instant, to: Instant) -> ArraySlice<Event> {
    let events = source.timeline.events
    let start = events.partitioningIndex { $0.time >= from }
    return events[start..<max(start, events.partitioningIndex { $0.time > to })]
  }
}
