package import Dialects
package import Timelines

/// A stretch for which a node is in the middle of something, by the `stages` of its dialect: uncertain, ready, preparing a ballot.
package struct Stage: Hashable, Sendable {
  package var node: NodeID
  package var from: Instant
  /// When it enters another, or the run ends; or it goes down, unless the stage is stored.
  package var to: Instant
  /// Of those of a dialect, never plain.
  package var look: StateLook
  /// From the longest to the shortest; one at least.
  package var words: [String]
  /// "x", "b2"; may be empty, as it is beside ``peers``.
  package var detail = ""
  /// Of a stage `with: peer`: the nodes that it is about, in node order. With other ones another stage begins.
  package var peers: [NodeID] = []

  package init(of node: NodeID, from: Instant, to: Instant, _ look: StateLook, _ words: [String]) {
    (self.node, self.from, self.to, self.look, self.words) = (node, from, to, look, words)
  }

  /// Those of a whole run that take time, by their beginnings; none where nodes enter stages more than `most` times, however
  /// often their peers change. O(events), and O(nodes) for each note of a node with peers.
  ///
  /// A node is in no stage about a value that it has committed: it only helps others with that. An answer ends none while the node
  /// owes another; each costs O(requests).
  ///
  /// - Parameter peer: of stages `with: peer`, the only one that counts; nil for all.
  package static func all(in facts: RunFacts, about peer: NodeID? = nil, upTo most: Int) -> [Stage] {
    let (timeline, dialect) = (facts.timeline, facts.dialect)
    guard let machine = dialect.stageMachine(of: timeline) else { return [] }
    var reader = StateReader(timeline, machine, dialect)
    var (stages, entries) = ([Stage](), 0)
    // By node: its state, and the place of its stage where that state is not plain.
    var current = timeline.nodes.map { _ in (state: 0, place: Int?.none) }
    var committed = timeline.nodes.map { _ in Set<LabelID>() }
    for (index, event) in timeline.events.enumerated() where event.node != .network {
      if let peer, let subject = reader.subject(of: event, index), NodeID(subject) != peer { continue }
      let node = Int(event.node.index)
      let (before, place) = current[node]
      if event.kind == .commit { committed[node].insert(timeline.entries[event.entry].value) }
      let mayChangePeers = machine.subject == .peer && [.detect, .note].contains(event.kind)
      let entered = reader.read(event, index, state: before)?.state ?? (mayChangePeers ? before : nil)
      let forgets = [.crash, .stop].contains(event.kind) && !machine.states[before].isStored || timeline.isWipe(index)
      guard let next = forgets ? 0 : entered,
        event.kind != .response || !facts.owesAnswer(event.node, after: event.time)
      else { continue }
      let state = machine.states[next]
      if state.detail == .value, committed[node].contains(timeline.said(by: event)) { continue }
      let words = state.word.count > state.key.count ? [state.word, state.key] : [state.word]
      var stage = Stage(of: event.node, from: event.time, to: timeline.header.end, state.look, words)
      stage.detail = state.detail.map { timeline.words(for: $0, of: event, facts) } ?? ""
      stage.peers = state.detail == .peer ? reader.subjects(of: event.node, in: next).map(NodeID.init) : []
      let goesOn = next == before && place.map { stages[$0].detail } == stage.detail
      if let place {
        // Every message of a broadcast says it again.
        if goesOn, stages[place].peers == stage.peers { continue }
        stages[place].to = event.time
      }
      current[node] = (next, state.look == .plain ? nil : stages.count)
      guard state.look != .plain else { continue }
      stages.append(stage)
      entries += goesOn ? 0 : 1
      if entries > most { return [] }
    }
    return stages.filter { $0.from < $0.to }
  }
}

extension Timeline {
  fileprivate func words(for detail: StateMachine.Detail, of event: Event, _ facts: RunFacts) -> String {
    if detail == .peer { return "" }
    if detail == .value {
      let said = text(said(by: event))
      let number = said.split { " :,".contains($0) }.first { $0.contains(where: \.isNumber) }
      return facts.longValues.tamed(event.kind == .note ? String(number ?? "") : said, to: 16)
    }
    let term = event.isMessage ? message(event.message).term : event.term
    return term.isKnown ? facts.dialect.short(term) : ""
  }
}

extension RunFacts {
  /// Whether a node has been asked once, has not been down since, and answers later or not at all.
  fileprivate func owesAnswer(_ node: NodeID, after instant: Instant) -> Bool {
    let fall = outages.last { $0.node == node && $0.isDown && $0.stretch.from <= instant }?.stretch.to ?? .zero
    return requests.contains { request in
      request.attempts.map(\.node) == [node] && fall <= request.at && request.at <= instant
        && instant < request.answered?.at ?? .never
    }
  }
}
