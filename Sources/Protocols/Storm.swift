import Simulator
import Timelines

/// Runs in which as much goes wrong as can: one to nine nodes with names of every kind, any network, cuts that overlap or
/// leave somebody on no side, nodes that are down from the start or stay down, clocks that run wrong, liars where they are
/// tolerated.
///
/// What is said and drawn of a ``Swarm`` is mostly simple. Here it is not, so that this is where to look for sentences and
/// pictures that are false.
public enum Storm {
  /// The plan of seed `seed`. `settings` are not drawn but given.
  public static func plan(of entry: ProtocolEntry, seed: UInt64, settings: [Setting] = []) -> RunPlan {
    var stream = Prng(seed: seed, component: .plan)
    let nodes = nodes(&stream)
    let duration = stream.draw(in: .milliseconds(1_000) ... .milliseconds(6_000))
    let lies = Swarm.drawnLies(nodes, entry, &stream)
    let clients = entry.clients(nodes, duration, &stream)
    let options = Swarm.drawnSettings(of: entry, &stream)
    let tempi = stream.happens(Chance(1, outOf: 3)) ? tempi(of: entry, &stream) : []
    var plan = RunPlan(
      nodes: nodes, seed: seed, duration: duration, network: network(&stream),
      settings: options + tempi + lies + settings, directives: faults(nodes, duration, &stream) + clients)
    roughen(&plan.network, &stream)
    var bare = plan
    bare.network.machines = Machines()
    if entry.objection(plan) != nil, entry.objection(bare) == nil { plan = bare }
    var connected = plan
    connectClients(of: &connected, &stream)
    if entry.objection(connected) == nil { plan = connected }
    wear(&plan, &stream)
    // What the protocol objects to was drawn too wildly.
    if entry.objection(plan) != nil { plan.settings = lies + settings }
    if entry.objection(plan) != nil { plan.network.machines = Machines() }
    entry.assume(&plan)
    return plan
  }

  private static func nodes(_ stream: inout Prng) -> [String] {
    let letters = ["A", "B", "C", "D", "E", "F", "G", "H", "I"]
    let count = 1 + stream.draw(below: letters.count)
    switch stream.draw(below: 6) {
    case 0: return (1...count).map { "node-\($0)" }
    case 1: return letters.prefix(count).map { "etcd-prod-eu-west-1\($0.lowercased())" }
    default: return Array(letters.prefix(count))
    }
  }

  private static func network(_ stream: inout Prng) -> Network {
    func chance(_ stream: inout Prng) -> Chance {
      stream.happens(Chance(1, outOf: 3)) ? Chance(1 + stream.draw(below: 40), outOf: 100) : .never
    }
    let slowest: [Int64] = [2, 15, 15, 40, 120, 400]
    return Network(
      latency: .milliseconds(1) ... .milliseconds(slowest[stream.draw(below: slowest.count)]), loss: chance(&stream),
      duplication: chance(&stream))
  }

  /// Delays with long tails, links that keep their order, narrow lines, bursts, and machines that need time.
  private static func roughen(_ network: inout Network, _ stream: inout Prng) {
    func isDrawn(_ count: Int, _ stream: inout Prng) -> Bool { stream.happens(Chance(1, outOf: count)) }
    if isDrawn(3, &stream) {
      let typical = stream.draw(in: .milliseconds(1) ... .milliseconds(30))
      let kinds: [Delay] = [
        .exponential(mean: typical), .pareto(least: typical, thousandths: 1_500 + stream.draw(below: 3_000)),
        .lognormal(median: typical, thousandths: 200 + stream.draw(below: 1_000)),
        .beyond(typical, .exponential(mean: .milliseconds(2))), .uniform(typical...typical),
      ]
      network.latency = kinds[stream.draw(below: kinds.count)]
    }
    network.isOrdered = isDrawn(4, &stream)
    if isDrawn(8, &stream) {
      network.sending = stream.draw(in: .microseconds(100) ... .milliseconds(4))
      if isDrawn(2, &stream) { network.queue = 5 + stream.draw(below: 40) }
    }
    if isDrawn(8, &stream) {
      network.bursts = Bursts(
        every: stream.draw(in: .milliseconds(200) ... .milliseconds(2_000)),
        last: stream.draw(in: .milliseconds(5) ... .milliseconds(200)))
    }
    if isDrawn(4, &stream) { network.machines.disk = .uniform(.milliseconds(1) ... .milliseconds(20)) }
    if isDrawn(8, &stream) { network.machines.service = .exponential(mean: .microseconds(300)) }
  }

  /// Links and nodes unlike the others, disks that fail, clocks that jump, cuts that heal one by one, and now and then a long run.
  private static func wear(_ plan: inout RunPlan, _ stream: inout Prng) {
    let (nodes, duration) = (plan.nodes, plan.duration)
    func isDrawn(_ count: Int) -> Bool { stream.happens(Chance(1, outOf: count)) }
    func anyone() -> String { nodes[stream.draw(below: nodes.count)] }
    func sometime() -> Instant { .zero + stream.draw(in: .zero...duration) }
    func length(upTo most: Int64) -> Elapsed { stream.draw(in: .milliseconds(1) ... .milliseconds(most)) }
    if isDrawn(8), nodes.count > 1 {
      let source = stream.draw(below: nodes.count)
      let delay = Delay.mixture([
        .init(.measured([length(upTo: 40), length(upTo: 40)]), millionths: 900_000),
        .init(.exponential(mean: length(upTo: 200)), millionths: 100_000),
      ])
      let link = MessageMatch(from: nodes[source], to: nodes[(source + 1) % nodes.count])
      plan.network.rules.append(NetworkRule(link, .delay(delay)))
    }
    if plan.network.machines != Machines(), isDrawn(4) {
      plan.network.machines.slow = [.init(anyone(), times: 2 + stream.draw(below: 4))]
    }
    if isDrawn(6) {
      let (node, start) = (NodeReference.named(anyone()), sometime())
      let condition = [DiskCondition.slow(by: length(upTo: 300)), .full, .corrupt][stream.draw(below: 3)]
      let end = Moment.at(start + length(upTo: 1_500))
      plan.directives += [
        Directive(.at(start), .setDisk(node, condition)), Directive(end, .setDisk(node, .sound)),
        Directive(end, .restart(node)),
      ]
    }
    if isDrawn(10) {
      plan.directives.append(
        Directive(.at(sometime()), .stepClock(.named(anyone()), length(upTo: 1_000) - .milliseconds(500))))
    }
    if isDrawn(8) { plan.directives.append(Directive(.at(sometime()), .healCut(1 + stream.draw(below: 2)))) }
    if isDrawn(50) {
      plan.duration = duration * 5
      plan.directives += faults(nodes, plan.duration, &stream)
    }
  }

  /// In every third run what clients ask for goes over the network: one to three of them share it.
  private static func connectClients(of plan: inout RunPlan, _ stream: inout Prng) {
    guard stream.happens(Chance(1, outOf: 3)) else { return }
    let commands = plan.directives.compactMap { directive in
      if case .request(let command, _) = directive.action { command } else { nil }
    }
    plan.directives.removeAll { if case .request = $0.action { true } else { false } }
    let count = min(1 + stream.draw(below: 3), commands.count)
    for index in 0..<count {
      var client = Client(
        "c\(index + 1)", commands: commands.indices.filter { $0 % count == index }.map { commands[$0] })
      let pause = Delay.exponential(mean: .milliseconds(Int64(5 + stream.draw(below: 200))))
      client.pace = stream.happens(Chance(1, outOf: 3)) ? .every(pause) : .after(pause)
      client.start = stream.draw(in: .zero...plan.duration)
      client.count = 1 + stream.draw(below: 12)
      client.patience = stream.draw(in: .milliseconds(20) ... .milliseconds(400))
      client.tries = 1 + stream.draw(below: 4)
      if stream.happens(Chance(1, outOf: 2)) { client.neighbour = plan.nodes[stream.draw(below: plan.nodes.count)] }
      plan.network.clients.append(client)
    }
  }

  /// Every length of time that the protocol knows, between half its standard and eight times that.
  private static func tempi(of entry: ProtocolEntry, _ stream: inout Prng) -> [Setting] {
    entry.settings.compactMap { key in
      let halves: Int64 = [1, 2, 2, 4, 16][stream.draw(below: 5)]
      func scaled(_ elapsed: Elapsed) -> Elapsed { Elapsed(microseconds: max(1, elapsed.microseconds * halves / 2)) }
      switch key.standard {
      case .elapsed(let elapsed): return Setting(key.name, .elapsed(scaled(elapsed)))
      case .elapsedRange(let range):
        return Setting(key.name, .elapsedRange(scaled(range.lowerBound)...scaled(range.upperBound)))
      default: return nil
      }
    }
  }

  private static func faults(_ nodes: [String], _ duration: Elapsed, _ stream: inout Prng) -> [Directive] {
    func anyone(_ stream: inout Prng) -> NodeReference { .named(nodes[stream.draw(below: nodes.count)]) }
    var directives: [Directive] = []
    if stream.happens(Chance(1, outOf: 6)) { directives.append(Directive(.at(.zero), .crash(anyone(&stream)))) }
    for _ in 0..<stream.draw(below: 10) {
      let start = Instant.zero + stream.draw(in: .zero...duration)
      let end = start + stream.draw(in: .milliseconds(1) ... .milliseconds(1_500))
      let isMended = stream.happens(Chance(3, outOf: 4))
      func add(_ fault: Action, until mend: Action) {
        directives.append(Directive(.at(start), fault))
        if isMended { directives.append(Directive(.at(end), mend)) }
      }
      switch stream.draw(below: 7) {
      case 0, 1:
        let node = anyone(&stream)
        add(.crash(node), until: .restart(node))
      case 2: add(.crash(.leader), until: .restart(.stopped))
      case 3:
        let node = stream.happens(Chance(1, outOf: 2)) ? .leader : anyone(&stream)
        add(.pause(node), until: .resume(node == .leader ? .stopped : node))
      case 4, 5: add(cut(nodes, &stream), until: .heal)
      default:
        let rate = ClockRate(50 + stream.draw(below: 151), per: 100)
        directives.append(Directive(.at(start), .setClockRate(anyone(&stream), rate)))
      }
    }
    return directives
  }

  /// Two or three sides; every third leaves some nodes on none, every fourth stops one direction only.
  private static func cut(_ nodes: [String], _ stream: inout Prng) -> Action {
    let count = stream.happens(Chance(1, outOf: 4)) ? 3 : 2
    let isPartial = stream.happens(Chance(1, outOf: 3))
    var sides = [[NodeReference]](repeating: [], count: count)
    for node in nodes {
      let side = stream.draw(below: isPartial ? count + 1 : count)
      if side < count { sides[side].append(.named(node)) }
    }
    return .partition(sides.filter { !$0.isEmpty }, oneWay: stream.happens(Chance(1, outOf: 4)))
  }
}
