import Dialects
import Protocols
import Simulator
public import Timelines

extension Scenario {
  /// Runs the scenario.
  ///
  /// - Parameters:
  ///   - seed: instead of the scenario's own.
  ///   - overrides: applied in order; they stand in the header of the timeline, so that the run can be made again.
  public func run(seed: UInt64? = nil, overrides: [Override] = []) throws(ScenarioError) -> Timeline {
    var changed = self
    for override in overrides { try changed.apply(override) }
    if let seed { changed.seed = seed }
    var plan = isDrawn ? try changed.drawnPlan(overrides: overrides) : changed.plan
    if isDrawn { changed.nodes = plan.nodes }
    try changed.checkNodeNames()
    let entry = try entry()
    if let objection = entry.objection(plan) {
      throw .badValue(key: objection.key, found: try changed.setting(objection.key), expected: objection.expected)
    }
    plan.expectedEvents = try expectedEvents(of: plan, entry)
    var timeline = entry.run(plan)
    if isRecovery { Recovery.judge(&timeline, of: plan, entry) }
    let most = EventLimit.current
    guard timeline.events.count <= most else {
      throw .tooManyEvents(about: nil, limit: most, until: timeline.events.last?.time ?? .zero)
    }
    timeline.header.title = title
    timeline.header.system = system
    timeline.header.settings = plan.settingsInForce(of: entry) + timeline.header.settings
    timeline.header.source = .simulated(
      scenario: name, seed: changed.seed,
      parameters: (given + overrides).filter { $0.key != "seed" }.map { Header.Parameter(key: $0.key, value: $0.value) }
    )
    if let lesson, timeline.failures(of: try changed.inOwnMode(lesson.claims)).isEmpty {
      timeline.header.lesson = lesson.text
    }
    return timeline
  }

  /// Of the regular traffic alone; a run for which that is too much is refused. 0 for one that something may end before its time.
  private func expectedEvents(of plan: RunPlan, _ entry: ProtocolEntry) throws(ScenarioError) -> Int {
    if plan.directives.contains(where: { $0.action == .stop }) { return 0 }
    let (about, most) = (entry.events(plan) ?? entry.clockwork?.events(of: plan) ?? 0, EventLimit.current)
    guard about <= most else { throw .tooManyEvents(about: about, limit: most, until: .zero + plan.duration) }
    return min(about, 50_000_000)
  }

  /// What the scenario says, with the random faults that its seed draws.
  private var plan: RunPlan {
    var plan = RunPlan(
      nodes: nodes, seed: seed, duration: duration, network: network, settings: settings, directives: events)
    if let faults {
      let hasLeader = [.leader, .writer].contains(try? entry().dialect.strip?.asks)
      plan.directives += RandomFaults.directives(within: faults, nodes: nodes, seed: seed, hasLeader: hasLeader)
      plan.network.rules += faults.rule.map { [$0] } ?? []
    }
    return plan
  }

  /// The value that holds for the setting `key`, as a file writes it.
  private func setting(_ key: String) throws(ScenarioError) -> String {
    let standard = try entry().settings.first { $0.name == key }?.standard
    return (settings.last { $0.key == key }?.value ?? standard)?.yaml ?? ""
  }

  /// Everything that is named must be there: a changed list of nodes may have left some out.
  private func checkNodeNames() throws(ScenarioError) {
    let named = namedNodes()
    guard !named.isEmpty else { return }
    let known = Set(nodes)
    for (place, name) in named where !known.contains(name) {
      throw .unknownNode(found: name, by: place, nodes: nodes)
    }
  }

  /// The nodes that the scenario speaks of, each with where it does.
  func namedNodes() -> [(place: String, name: String)] {
    var named: [(place: String, name: String)] = []
    for setting in settings {
      named += setting.value.namedNodes.map { (setting.key, $0) }
    }
    for rule in network.rules {
      let ends = [rule.match.source, rule.match.target].compactMap { $0 }
      named += ends.filter { end in !network.clients.contains { $0.name == end } }.map { ("a network rule", $0) }
    }
    named += network.machines.slow.map { ("a slow machine", $0.node) }
    for client in network.clients {
      named += (client.nodes + [client.neighbour].compactMap { $0 }).map { ("the client \(client.name)", $0) }
    }
    for event in events {
      for case .named(let name) in event.action.references { named.append(("an event", name)) }
      if case .when(let happening, _) = event.moment { named += happening.namedNodes.map { ("an event", $0) } }
    }
    named += (expectations + (lesson?.claims ?? [])).flatMap(\.namedNodes).map { ("an expectation", $0) }
    return named
  }
}

extension Action {
  /// Every node that the action speaks of.
  fileprivate var references: [NodeReference] {
    switch self {
    case .crash(let node), .restart(let node), .wipe(let node), .pause(let node), .resume(let node),
      .setClockRate(let node, _), .stepClock(let node, _), .setDisk(let node, _), .request(_, let node):
      [node]
    case .partition(let sides, _): sides.flatMap { $0 }
    case .note(_, let node): node.map { [$0] } ?? []
    case .heal, .healCut, .stop: []
    }
  }
}

extension SettingValue {
  /// Every node that the setting speaks of.
  fileprivate var namedNodes: [String] {
    switch self {
    case .elapsedRangeOfNodes(let ranges): ranges.map(\.node)
    case .logsOfNodes(let logs): logs.map(\.node)
    case .nodes(let nodes): nodes
    case .wordsOfNodes(let nodes): nodes.map(\.node)
    case .node(let node): [node].compactMap { $0 }
    case .edges(let edges): edges.flatMap { [$0.first, $0.second] }
    case .elapsed, .elapsedRange, .optionalElapsedRange, .choice, .words, .integer, .chance: []
    }
  }
}
