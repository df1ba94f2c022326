import Timelines

extension Session {
  /// Turns spans into what they tell: something that a service did from one instant to another, and messages.
  ///
  /// The span of a client and that of the server which serves it are a request and its answer; that of a producer and that of a consumer
  /// are one message. They belong together when one is the other's parent, or when they share an id.
  mutating func readSpans() {
    let spans = indices(of: .span)
    guard !spans.isEmpty else { return }
    var places: [String: [Int]] = [:]
    for index in spans { places[drafts[index][.id] ?? "", default: []].append(index) }
    var unpaired = Set(spans.filter { ["client", "producer"].contains(drafts[$0][.kind]) })
    for (number, index) in spans.enumerated() {
      let draft = drafts[index]
      let end = draft.time + spent(draft)
      add(.invoke, number, to: draft, at: draft.time)
      add(draft[.ok] == "false" ? .fail : .ok, number, to: draft, at: end)
      drafts[index].isDropped = true
      let kind = draft[.kind] ?? ""
      guard kind == "server" || kind == "consumer" else { continue }
      let caller = kind == "server" ? "client" : "producer"
      let callers = (places[draft[.id] ?? ""] ?? []) + (draft[.parent].flatMap { places[$0] } ?? [])
      guard let other = callers.first(where: { drafts[$0][.kind] == caller }) else { continue }
      let (client, id) = (drafts[other], "\(draft[.id] ?? "") \(index)")
      if client.node != draft.node || mapping.keepsSelfMessages { unpaired.remove(other) }
      message(client[.name] ?? "", id, from: client, at: client.time, to: draft, at: draft.time)
      guard kind == "server" else { continue }
      // A client that gave up hears no answer, and one that was over before the server was never did.
      let (served, waited) = (spent(draft), spent(client))
      guard client[.ok] != "false", served <= waited else { continue }
      let back = client.time + waited
      message("answer", id, from: draft, at: end, to: client, at: back)
    }
    if !unpaired.isEmpty {
      let calls = unpaired.count == 1 ? "1 call has" : "\(unpaired.count) calls have"
      let text = "\(calls) no span at another service, and no arrow"
      report.find(.note, text)
      remarks.append(text)
    }
    sortSequences()
  }

  private func spent(_ span: Draft) -> Int64 { span[.spent].flatMap { DurationReader.read($0) } ?? 0 }

  private mutating func add(_ phase: OperationPhase, _ number: Int, to span: Draft, at time: Int64) {
    var draft = Draft(kind: .operation, node: span.node, time: time, source: span.source, rule: span.rule)
    draft.fields[.phase] = .text(phase.word)
    draft.fields[.number] = .number(number)
    if let name = span[.name], !name.isEmpty { draft.fields[.function] = .text(name) }
    draft.resolution = span.resolution
    _ = append(draft)
    lives[span.node].last = max(lives[span.node].last, time)
  }

  private mutating func message(
    _ type: String, _ id: String, from client: Draft, at sent: Int64, to server: Draft, at received: Int64
  ) {
    guard client.node != server.node || mapping.keepsSelfMessages else { return }
    for (kind, span, peer, time) in [
      (EmitKind.send, client, server, sent), (EmitKind.receive, server, client, received),
    ] {
      var draft = Draft(kind: kind, node: span.node, time: time, source: span.source, rule: span.rule)
      (draft.values[.type], draft.values[.key], draft.peer) = (type, id, peer.node)
      draft.resolution = span.resolution
      _ = append(draft)
    }
  }

  /// A request that is printed when it is answered began earlier: it becomes two events.
  mutating func addRequest(_ draft: inout Draft) {
    draft.request = requestCount
    requestCount += 1
    guard let spent = draft.values[.spent].flatMap({ DurationReader.read($0) }), spent > 0 else { return }
    // The two share their texts and fields, of which each is written with its own.
    let answered = draft.time
    draft.time = max(lives[draft.node].first, answered - spent)
    _ = insert(draft)
    (draft.time, draft.isResponse) = (answered, true)
  }
}
