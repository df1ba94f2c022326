public import Timelines

// Clients that a directive speaks for live outside the network of the nodes: what they ask arrives at once, and so do the answers.
// A client that gets no answer, or a no, may ask again under the same number, so that a protocol can tell a repeated request
// from a new one.

extension Simulation {
  /// A new client asks for `command` at the first of `nodes`.
  mutating func ask(_ command: String, of nodes: [NodeID]) {
    requests.append(ClientRequest(command: command, lastNode: nodes.first))
    turn.answers.append(ClientAnswer())
    if let node = nodes.first { call(ClientCall(request: requests.count - 1, node: node)) }
    scheduleRetry(of: requests.count - 1)
  }

  /// The request reaches its node, waits for it to resume, or finds it down.
  mutating func call(_ call: ClientCall) {
    let call = ClientCall(request: call.request, node: call.node, arrival: call.arrival ?? now)
    let node = Int(call.node.index)
    let request = requests[call.request]
    switch conditions[node] {
    case .paused: waiting[node].append(Pending(.request, at: now, sequence: sequence, slot: calls.insert(call)))
    case .crashed: refuse(call)
    case .running:
      if !desks.isEmpty, !isAtDesk {
        return queue(Pending(.request, at: now, sequence: sequence, slot: calls.insert(call)), at: node)
      }
      record(call)
      turn.node = call.node
      turn.asked = call.request + 1
      states[node].request(request.command, number: call.request + 1, &turn)
      turn.asked = 0
      flush()
    }
  }

  /// Nobody is there to answer.
  mutating func refuse(_ call: ClientCall) {
    record(call)
    turn.timeline.recordResponse(
      "down", number: call.request + 1, succeeded: false, code: "down", at: now, node: call.node)
    guard turn.answers[call.request].isAwaited else { return }
    post(.answer(ClientReply(request: call.request, node: call.node, succeeded: false, isFinal: true)))
  }

  private mutating func record(_ call: ClientCall) {
    let text = requests[call.request].command
    let command = Program.reading(text)
    turn.timeline.recordRequest(
      text, number: call.request + 1, function: command?.function ?? "", key: command?.key, value: command?.value,
      at: now, after: now - (call.arrival ?? now), node: call.node)
  }

  @usableFromInline
  mutating func deliverRequest(_ pending: Pending) { call(takeCall(pending.slot)) }

  mutating func takeCall(_ slot: UInt32) -> ClientCall {
    calls.release(slot)
    return calls[slot]
  }

  @usableFromInline
  mutating func retry(_ pending: Pending) {
    let index = Int(pending.slot)
    let answer = turn.answers[index]
    if answer.hasSucceeded { return }
    // A referral holds for one try: the leader it names may be gone.
    turn.answers[index].leader = nil
    let next = requests[index].lastNode.map { (Int($0.index) + 1) % states.count } ?? 0
    let node = answer.leader ?? NodeID(next)
    requests[index].lastNode = node
    call(ClientCall(request: index, node: node))
    scheduleRetry(of: index)
  }

  private mutating func scheduleRetry(of request: Int) {
    guard let clientRetry else { return }
    enqueue(.retry, at: now + clientStream.draw(in: clientRetry), slot: UInt32(request))
  }
}

extension Turn {
  /// Whether request `number` is that of a client on the network, which asks again until it is answered.
  public func isAwaited(_ number: Int) -> Bool { answers.indices.contains(number - 1) && answers[number - 1].isAwaited }

  /// Answers request `number` of a client, and records it. A client that is told no may try again, at `leader` if the
  /// node knows one; `code` says why not. `key` and `value` say what a yes tells, `quorum` on whose word.
  public mutating func respond(
    _ text: String, to number: Int, succeeded: Bool, code: String = "", key: String? = nil, value: String? = nil,
    leader: NodeID? = nil, quorum: CountedAnswers? = nil
  ) {
    timeline.recordResponse(
      text, number: number, succeeded: succeeded, code: code, key: key, value: value, quorum: quorum, at: time,
      node: node)
    guard answers.indices.contains(number - 1), !isTrial else { return }
    if answers[number - 1].isAwaited {
      replies.append(
        ClientReply(
          request: number - 1, node: node, succeeded: succeeded, value: value, leader: leader, isFinal: number == asked)
      )
    }
    if succeeded { answers[number - 1].hasSucceeded = true } else { answers[number - 1].leader = leader }
  }
}

/// What a client wants.
struct ClientRequest: Sendable {
  let command: String
  /// Where it was asked for last.
  var lastNode: NodeID?
  /// The client of the network that wants it, by index.
  var client: Int?
  /// How often that has asked, and how many of these times it was turned away at the door.
  var attempts = 0
  var refusals = 0
  /// How many more times than that the network has brought it to a node.
  var copies = 0
  /// Whether the node that was asked last has said no.
  var isRefused = false
  /// The first yes of every node that has said one.
  var witnesses: [ClientReply] = []
  /// Whether that has its answer, or has given up.
  var isOver = false
}

/// A request on its way to a node.
struct ClientCall: Sendable {
  /// Index in the run's requests; the number is one more.
  let request: Int
  let node: NodeID
  /// Nil until it has reached the node, which may take it up later.
  var arrival: Instant?
}

/// What a client has been told.
struct ClientAnswer: Sendable {
  /// Whether a client of the network waits for it.
  var isAwaited = false
  var hasSucceeded = false
  /// Whom the last no referred it to.
  var leader: NodeID?
}
