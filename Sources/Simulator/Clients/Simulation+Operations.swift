import Timelines

// Clients on the network. The timeline has what they see themselves, as operations, and what the nodes see, as requests and responses of the same
// number.

/// Something that a client of the network waits for.
enum Errand: Sendable {
  /// Its next operation begins.
  case begin(client: Int)
  /// What it asks for reaches a node.
  case arrival(ClientCall)
  /// An answer reaches it.
  case answer(ClientReply)
  /// It has waited long enough for the answer to this attempt.
  case silence(request: Int, attempt: Int)
}

/// What a node tells a client.
@usableFromInline struct ClientReply: Sendable {
  /// Index in the run's requests.
  var request: Int
  var node: NodeID
  var succeeded: Bool
  var value: String?
  /// Whom a no refers it to.
  var leader: NodeID?
  /// Whether nothing can come of the request at this node: it was turned away at the door.
  var isFinal: Bool
}

/// What a client of the network has going on.
struct ClientState: Sendable {
  var stream: Prng
  /// How many operations it has begun.
  var begun = 0
  /// When it began the last one.
  var lastBegun = Instant.zero
  /// The node that served it last: its session stays there until that fails.
  var server: NodeID?
}

extension Simulation {
  mutating func prepareClients() {
    for (index, client) in network.clients.enumerated() {
      clients.append(ClientState(stream: Prng(seed: seed, component: .client(index))))
      run(.begin(client: index), at: .zero + client.start)
    }
  }

  mutating func run(_ errand: Errand, at time: Instant) {
    enqueue(.errand, at: time, slot: errands.insert(errand))
  }

  @usableFromInline
  mutating func runErrand(_ pending: Pending) {
    let errand = errands[pending.slot]
    errands.release(pending.slot)
    switch errand {
    case .begin(let client): begin(by: client)
    case .arrival(let call): if arrives(errand) { self.call(call) }
    case .answer(let reply): if arrives(errand) { hear(reply) }
    case .silence(let request, let attempt):
      if !requests[request].isOver, requests[request].attempts == attempt { giveUpWaiting(for: request) }
    }
  }

  // MARK: Asking

  private mutating func begin(by index: Int) {
    let client = network.clients[index]
    guard clients[index].begun < client.count ?? .max else { return }
    let text = client.commands[clients[index].begun % client.commands.count]
    let request = requests.count
    clients[index].begun += 1
    clients[index].lastBegun = now
    requests.append(ClientRequest(command: text.replacing("{n}", with: "\(request + 1)"), lastNode: nil, client: index))
    turn.answers.append(ClientAnswer(isAwaited: true))
    record(.invoke, of: request)
    if case .every(let delay) = client.pace {
      planNext(of: index, after: delay)
    }
    ask(request, at: clients[index].server ?? nextNode(for: request))
  }

  /// Where no time at all would lie between two operations a millisecond does, or the run would never leave that instant.
  private mutating func planNext(of client: Int, after delay: Delay) {
    let time = now + clients[client].stream.draw(from: delay)
    run(.begin(client: client), at: time > clients[client].lastBegun ? time : time + .milliseconds(1))
  }

  private func nextNode(for request: Int) -> NodeID {
    let names = network.clients[requests[request].client ?? 0].nodes
    let nodes = names.isEmpty ? turn.timeline.nodeIDs : names.compactMap { turn.timeline.node(named: $0) }
    let last = requests[request].lastNode.flatMap { nodes.firstIndex(of: $0) }
    return nodes[last.map { ($0 + 1) % nodes.count } ?? 0]
  }

  private mutating func ask(_ request: Int, at node: NodeID) {
    guard let client = requests[request].client else { return }
    requests[request].lastNode = node
    requests[request].attempts += 1
    requests[request].isRefused = false
    let patience = network.clients[client].patience
    run(.silence(request: request, attempt: requests[request].attempts), at: now + patience)
    post(.arrival(ClientCall(request: request, node: node)))
  }

  // MARK: Answers

  /// Sends what the handler that has run has told clients of the network.
  @usableFromInline
  mutating func sendReplies() {
    let replies = turn.replies
    turn.replies = []
    for reply in replies { post(.answer(reply)) }
  }

  private mutating func hear(_ reply: ClientReply) {
    let request = reply.request
    if requests[request].isOver { return }
    if reply.succeeded {
      if !requests[request].witnesses.contains(where: { $0.node == reply.node }) {
        requests[request].witnesses.append(reply)
      }
      let alike = requests[request].witnesses.count { $0.value == reply.value }
      if alike >= Program.answersNeeded(settings) { end(request, .ok, value: reply.value) }
      return
    }
    if reply.isFinal { requests[request].refusals += 1 }
    // A no of an earlier node changes nothing: another one is being asked.
    guard reply.node == requests[request].lastNode, !requests[request].isRefused else { return }
    requests[request].isRefused = true
    if requests[request].attempts == network.clients[requests[request].client ?? 0].tries {
      giveUpWaiting(for: request)
    } else if let leader = reply.leader {
      ask(request, at: leader)
    }
  }

  private mutating func giveUpWaiting(for request: Int) {
    let state = requests[request]
    if state.attempts < network.clients[state.client ?? 0].tries { return ask(request, at: nextNode(for: request)) }
    // A read changes nothing, and what every node has turned away was done by none.
    let isHarmless = state.refusals == state.attempts + state.copies || reading(state)?.function == "read"
    end(request, isHarmless ? .fail : .unknown)
  }

  private mutating func end(_ request: Int, _ phase: OperationPhase, value: String? = nil) {
    requests[request].isOver = true
    record(phase, of: request, value: value)
    guard let index = requests[request].client else { return }
    clients[index].server = phase == .ok ? requests[request].lastNode : nextNode(for: request)
    guard case .after(let delay) = network.clients[index].pace else { return }
    planNext(of: index, after: delay)
  }

  /// What a client means by its command, though the program may take it for a mere text.
  private func reading(_ request: ClientRequest) -> ClientCommand? {
    Program.reading(request.command) ?? ClientCommand(assignment: request.command)
  }

  private mutating func record(_ phase: OperationPhase, of request: Int, value: String? = nil) {
    let (state, command) = (requests[request], reading(requests[request]))
    func label(_ text: String?) -> LabelID? { text.map { turn.timeline.intern($0) } }
    let function = turn.timeline.intern(command?.function ?? state.command)
    let operation = Operation(
      phase, number: request + 1, function: function, key: label(command?.key), value: label(command?.value ?? value),
      process: label(state.client.map { network.clients[$0].name }))
    turn.timeline.recordOperation(operation, at: now)
  }
}
