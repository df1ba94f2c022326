public import Simulator
import Timelines

extension Gossip {
  /// Runs `plan` in rounds or with events, as its setting `mode` says, with the audit watching.
  @Sendable
  static func run(_ plan: RunPlan) -> Timeline {
    var roundPlan = roundPlan(plan)
    var timeline: Timeline
    if plan.value(of: mode) == .choice("events") {
      var settings = Settings(
        rules: roundPlan.rules, neighbours: roundPlan.neighbours, source: NodeID(roundPlan.source),
        period: roundPlan.length,
        rounds: roundPlan.rounds)
      settings.checks = plan.checks
      timeline = run(plan, settings)
    } else {
      // Nothing is late in rounds.
      roundPlan.lies = plan.lies.mapValues { $0.filter { $0 != .delay } }
      roundPlan.checks = plan.checks
      timeline = run(plan, roundPlan)
    }
    timeline.header.system = "gossip"
    if case .smallWorld = Topology(plan), let links = links(of: roundPlan.neighbours) {
      timeline.header.settings.append(Header.Parameter(key: "links", value: links))
    }
    return timeline
  }

  /// More would be on no map.
  private static let mostLinksTold = 2_000

  /// "0--1,0--4", by the places of the nodes: no setting says which links were drawn, and messages use only some. Nil of too many.
  private static func links(of neighbours: Neighbours) -> String? {
    let nodes = 0..<neighbours.nodeCount
    guard nodes.lazy.map(neighbours.degree).reduce(0, +) <= 2 * mostLinksTold else { return nil }
    return nodes.flatMap { node in
      (0..<neighbours.degree(of: node)).map { neighbours.neighbour($0, of: node) }.filter { $0 > node }.map {
        "\(node)--\($0)"
      }
    }.joined(separator: ",")
  }

  /// The plan as rounds see it, without its liars.
  private static func roundPlan(_ plan: RunPlan) -> GossipRoundPlan {
    var source = 0
    if case .node(let name?) = plan.value(of: Self.source) { source = plan.nodes.firstIndex(of: name) ?? 0 }
    var limit: Int?
    if case .integer(let number) = plan.value(of: rounds), number > 0 { limit = number }
    return GossipRoundPlan(
      rules: GossipRules(plan), neighbours: Neighbours(Topology(plan), nodeCount: plan.nodes.count, seed: plan.seed),
      source: source, seed: plan.seed, length: plan.elapsed(round), end: .zero + plan.duration, rounds: limit,
      names: plan.nodes)
  }

  /// Of more than a million nodes: as many as the same rounds have on a calm network among honest nodes. They are counted, which takes
  /// about 100 bytes a node; the count ends in the round that passes two thousand million.
  @Sendable
  static func events(_ plan: RunPlan) -> Int? {
    guard plan.nodes.count > 1_000_000 else { return nil }
    let calm = RoundWorld(nodes: [], network: Network(), directives: [], seed: plan.seed)
    var rehearsal = GossipRounds(roundPlan(plan), world: calm, recorder: GossipTally(nodeCount: plan.nodes.count))
    EventLimit.$current.withValue(2_000_000_000) { rehearsal.run() }
    return rehearsal.recorder.events
  }

  /// A random regular network of n nodes of degree d has n·d/2 edges, and d is below n; in rounds nothing is late.
  @Sendable
  static func objection(_ plan: RunPlan) -> (key: String, expected: String)? {
    if plan.value(of: mode) == .choice("rounds"), plan.lies.values.contains(where: { $0.contains(.delay) }) {
      let others = Lie.allCases.filter { $0 != .delay }.map(\.word).joined(separator: ", ")
      return (SettingKey.nameOfLies, "any of \(others) in rounds, in which nothing is late; or set mode=events")
    }
    if plan.value(of: mode) == .choice("rounds"), !plan.network.clients.isEmpty {
      return (mode.name, "events, since clients on the network have no rounds")
    }
    if plan.value(of: mode) == .choice("rounds"), plan.network.machines != Machines() {
      return (mode.name, "events, since machines need no time in rounds")
    }
    guard case .randomRegular(let degree) = Topology(plan) else { return nil }
    let count = plan.nodes.count
    if degree >= count { return (Self.degree.name, "below the number of nodes, \(count), in a random regular network") }
    if degree > mostEnds / count {
      return (Self.degree.name, "at most \(mostEnds / count) with \(count) nodes, for the network to fit into memory")
    }
    if degree * count % 2 != 0 {
      return (Self.degree.name, "even, as the number of nodes, \(count), is odd, in a random regular network")
    }
    return nil
  }

  /// Of the edges of a random network.
  private static let mostEnds = 20_000_000

  private static func run(_ plan: RunPlan, _ settings: Settings) -> Timeline {
    let lies = plan.lies
    let source = Int(settings.source.index)
    if !lies.isEmpty {
      // Nobody knows when all have heard the truth, so that the run goes on for its duration.
      return plan.run(
        Gossip.self, named: "gossip", settings,
        invariants: [
          GossipTelling(nodeCount: plan.nodes.count, source: source),
          GossipRemembering(nodeCount: plan.nodes.count, source: source),
          GossipBelieving(liars: lies.keys.sorted(), source: settings.source),
        ])
    }
    var simulation = Simulation<Gossip>(
      nodes: plan.nodes, settings: settings, network: plan.network, seed: plan.seed)
    simulation.invariants = [
      GossipTelling(nodeCount: plan.nodes.count, source: source),
      GossipRemembering(nodeCount: plan.nodes.count, source: source),
    ]
    for directive in plan.directives { simulation.schedule(directive) }
    let forgets = plan.directives.contains { if case .wipe = $0.action { true } else { false } }
    if settings.rules.isEndless, !forgets {
      // As in rounds: once all know there is nothing more to learn. Who forgets learns twice, and would count for two.
      let all = Happening(.learn, occurrence: plan.nodes.count)
      simulation.schedule(Directive(.when(all, after: settings.period), .stop))
    }
    simulation.run(until: .zero + plan.duration)
    return simulation.timeline
  }

  private static func run(_ plan: RunPlan, _ rounds: GossipRoundPlan) -> Timeline {
    let world = RoundWorld(nodes: plan.nodes, network: plan.network, directives: plan.directives, seed: plan.seed)
    var recorder = TimelineRecorder(nodes: plan.nodes)
    if plan.nodes.count >= largeCount, world.isCalm, rounds.lies.isEmpty {
      // The same run, only counted: then the timeline is given its room once instead of being copied as it grows.
      var rehearsal = GossipRounds(rounds, world: world, recorder: GossipTally(nodeCount: plan.nodes.count))
      rehearsal.run()
      recorder.reserve(rehearsal.recorder)
    }
    var run = GossipRounds(rounds, world: world, recorder: recorder)
    recorder = TimelineRecorder(nodes: [])
    run.run()
    var timeline = run.recorder.takeTimeline()
    timeline.header.round = rounds.length
    timeline.header.end = max(timeline.header.end, run.end)
    timeline.header.isQuiet = run.isQuiet
    return timeline
  }

  /// From so many nodes on a run in rounds is counted before it is recorded.
  private static let largeCount = 100_000

  /// The numbers of a run in rounds that is not recorded, from the first node of a calm network, until nothing more can
  /// be learned or `rounds` are over.
  public static func tally(
    _ rules: GossipRules, topology: Topology = .complete, nodeCount: Int, seed: UInt64, rounds: Int = 10_000
  ) -> GossipTally {
    tally(rules, Neighbours(topology, nodeCount: nodeCount, seed: seed), seed: seed, rounds: rounds)
  }

  /// As ``tally(_:topology:nodeCount:seed:rounds:)`` over a network that is there already.
  public static func tally(
    _ rules: GossipRules, _ neighbours: Neighbours, network: Network = Network(), seed: UInt64, rounds: Int = 10_000
  ) -> GossipTally {
    let length = Elapsed.milliseconds(4)
    let plan = GossipRoundPlan(
      rules: rules, neighbours: neighbours, source: 0, seed: seed, length: length,
      end: .zero + length * Int64(rounds), names: [])
    let world = RoundWorld(nodes: [], network: network, directives: [], seed: seed)
    var run = GossipRounds(plan, world: world, recorder: GossipTally(nodeCount: neighbours.nodeCount))
    run.run()
    return run.recorder
  }
}
