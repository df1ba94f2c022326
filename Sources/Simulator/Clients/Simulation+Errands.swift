import Timelines

// The way of requests and responses between clients and nodes: the same network as between nodes, under addresses that follow theirs.

/// A request or response that a rule keeps back.
struct HeldErrand {
  let errand: Errand
  let target: NodeID
  let rule: Int
}

/// Between whom a request or response travels.
private struct Route {
  let client: Int
  let node: NodeID
  let isResponse: Bool

  var kind: MessageKind { MessageKind(isResponse ? "response" : "request", class: .client) }
}

extension Simulation {
  private func route(of errand: Errand) -> Route? {
    switch errand {
    case .arrival(let call): requests[call.request].client.map { Route(client: $0, node: call.node, isResponse: false) }
    case .answer(let reply):
      requests[reply.request].client.map { Route(client: $0, node: reply.node, isResponse: true) }
    case .begin, .silence: nil
    }
  }

  private func ends(of route: Route) -> (source: NodeID, target: NodeID) {
    let client = Client.address(of: route.client, after: states.count)
    return route.isResponse ? (route.node, client) : (client, route.node)
  }

  /// Whether a cut lies between the node and the one beside which the client stands.
  private func isCut(_ route: Route) -> Bool {
    guard let here = network.clients[route.client].neighbour.flatMap(turn.timeline.node) else { return false }
    return route.isResponse ? isCut(from: route.node, to: here) : isCut(from: here, to: route.node)
  }

  /// A request or response leaves.
  mutating func post(_ errand: Errand) {
    guard let route = route(of: errand) else { return }
    let (client, (source, target)) = (network.clients[route.client], ends(of: route))
    let latency = client.latency ?? network.latency
    var passage = Passage(
      delay: clients[route.client].stream.draw(from: latency),
      isLost: clients[route.client].stream.happens(client.loss ?? network.loss),
      isDuplicated: clients[route.client].stream.happens(network.duplication))
    applyRules(to: Message(from: source, to: target, type: .empty, class: .client), kind: route.kind, &passage)
    if isCut(route) { passage.cause = .partition }
    if hasLinks { travel(from: source, to: target, size: 1, &passage) }
    guard passage.cause == nil else { return }
    if let rule = passage.holder { return heldErrands.append(HeldErrand(errand: errand, target: target, rule: rule)) }
    run(errand, at: now + passage.delay)
    if passage.isDuplicated { run(copy(of: errand), at: now + drawCopy(of: passage, usual: latency)) }
  }

  /// A write has certainly failed only if every copy of it was turned away, and a copy of a refusal is no second one.
  private mutating func copy(of errand: Errand) -> Errand {
    if case .arrival(let call) = errand { requests[call.request].copies += 1 }
    guard case .answer(var reply) = errand else { return errand }
    reply.isFinal = false
    return .answer(reply)
  }

  /// Whether a request or response that is due gets through; what was kept back until then follows it.
  mutating func arrives(_ errand: Errand) -> Bool {
    guard let route = route(of: errand), !isCut(route) else { return false }
    guard mayHold else { return true }
    let (rules, target) = (rules, ends(of: route).target)
    func waitsForIt(_ rule: Int) -> Bool { rules[rule].rule.verdict == .hold(until: route.kind.type) }
    releaseErrands { $0.target == target && waitsForIt($0.rule) }
    release { $0.parcel.target == target && waitsForIt($0.rule) }
    return true
  }

  mutating func releaseErrands(_ isDue: (HeldErrand) -> Bool) {
    let due = heldErrands.filter(isDue)
    heldErrands.removeAll(where: isDue)
    for held in due { run(held.errand, at: now) }
  }
}
