public import Simulator
public import Timelines

extension RunPlan {
  /// Runs a program as the plan says.
  ///
  /// - Parameters:
  ///   - program: what every node executes.
  ///   - system: the protocol's name, which the timeline will say.
  ///   - settings: what every node is made with; ``value(of:)`` reads them from the plan.
  ///   - invariants: checked after every step; a breach is recorded as a `violation`.
  ///   - clientRetry: how long a client waits for an answer before it asks again; nil for clients that ask once.
  @inlinable
  public func run<Program: NodeProgram>(
    _ program: Program.Type, named system: String, _ settings: Program.Settings,
    invariants: [any Invariant<Program>] = [], clientRetry: ClosedRange<Elapsed>? = nil
  ) -> Timeline {
    var simulation = Simulation<Program>(nodes: nodes, settings: settings, network: network, seed: seed)
    simulation.invariants = invariants
    simulation.clientRetry = clientRetry
    return finish(&simulation, named: system)
  }

  /// As for other programs, with liars among the nodes where the setting `lies` says so.
  @inlinable
  public func run<Program: Falsifiable>(
    _ program: Program.Type, named system: String, _ settings: Program.Settings,
    invariants: [any Invariant<Program>] = [], clientRetry: ClosedRange<Elapsed>? = nil
  ) -> Timeline {
    run(program, named: system, settings, invariants: invariants, clientRetry: clientRetry, bindingLiars: true)
  }

  /// The same for protocols that bear liars. `bindingLiars` says whether the invariants must hold of what liars hold as well,
  /// who are honest to themselves.
  @inlinable
  public func run<Program: Falsifiable>(
    _ program: Program.Type, named system: String, _ settings: Program.Settings,
    invariants: [any Invariant<Program>] = [], clientRetry: ClosedRange<Elapsed>? = nil, bindingLiars: Bool
  ) -> Timeline {
    let lies = lies
    if lies.isEmpty {
      var simulation = Simulation<Program>(nodes: nodes, settings: settings, network: network, seed: seed)
      simulation.invariants = invariants
      simulation.clientRetry = clientRetry
      return finish(&simulation, named: system)
    }
    var simulation = Simulation<Byzantine<Program>>(
      nodes: nodes, settings: .init(base: settings, lies: lies), network: network, seed: seed)
    simulation.invariants = invariants.map { BeneathLies(rule: $0, exempt: bindingLiars ? [] : Set(lies.keys)) }
    simulation.clientRetry = clientRetry
    return finish(&simulation, named: system)
  }

  /// Does to the network and the nodes what the plan says, until it is over.
  @inlinable
  func finish<Program: NodeProgram>(_ simulation: inout Simulation<Program>, named system: String) -> Timeline {
    // A little more, or the last few events would have all others copied.
    simulation.reserveCapacity(messages: expectedEvents / 2 + expectedEvents / 16)
    for directive in directives { simulation.schedule(directive) }
    simulation.run(until: .zero + duration)
    var timeline = simulation.timeline
    timeline.header.system = system
    return timeline
  }
}

/// A rule of a protocol, checked on what its programs hold, whatever their nodes say.
@usableFromInline
struct BeneathLies<Program: NodeProgram>: Invariant {
  @usableFromInline var rule: any Invariant<Program>
  /// Nodes whose own state need not keep it.
  @usableFromInline let exempt: Set<NodeID>

  @usableFromInline init(rule: any Invariant<Program>, exempt: Set<NodeID>) {
    self.rule = rule
    self.exempt = exempt
  }

  @usableFromInline var name: String { rule.name }

  @usableFromInline
  mutating func check(_ programs: [Byzantine<Program>], changed node: NodeID, names: [String]) -> String? {
    exempt.contains(node) ? nil : rule.check(programs.map(\.base), changed: node, names: names)
  }
}
