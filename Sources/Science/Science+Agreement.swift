import Protocols
import Scenarios
import Simulator
import Timelines

// Agreement among liars, and without a leader.

extension Science {
  static func run(
    _ system: String, nodes: Int, seed: UInt64 = 0, duration: Elapsed = .seconds(1), network: Network = steadyNetwork,
    settings: [Setting] = [], events: [Directive] = []
  ) throws -> Timeline {
    let names = (1...nodes).map { "N\($0)" }
    return try Scenario(
      name: system, title: "", summary: "", system: system, nodes: names, seed: seed, duration: duration,
      network: network,
      settings: settings, events: events
    ).run()
  }

  static let steadyNetwork = Network(latency: .milliseconds(10) ... .milliseconds(10))
  private static let asked = [Directive(.at(.milliseconds(10)), .request("x=1", to: .named("N1")))]

  /// PBFT: n − 1 pre-prepares, (n − 1)² prepares and n(n − 1) commits; Bracha: n − 1, then n(n − 1) echoes and as many readies; OM(m) over the
  /// network costs what the game without one does.
  static func byzantineMessages() throws -> Experiment {
    var experiment = Experiment(
      title: "Messages among liars",
      about: """
        Nobody lies and nothing is lost. A command of PBFT costs 2n(n − 1) messages and n answers (Castro and Liskov 1999); a \
        reliable broadcast (n − 1)(2n + 1) (Bracha 1987); the generals' order with oral messages M(n, m) (Lamport, Shostak and Pease \
        1982), with signed ones (n − 1)².
        """, comparisons: [])
    for count in [4, 7, 10] {
      let command = try run("pbft", nodes: count, events: asked)
      experiment.comparisons.append(
        exactly("PBFT, n = \(count), messages", 2 * count * (count - 1), command.messages.count))
      experiment.comparisons.append(
        exactly("PBFT, n = \(count), answers", count, command.events.count { $0.kind == .response && $0.succeeded }))
      let broadcast = try run("reliable-broadcast", nodes: count, events: asked)
      experiment.comparisons.append(
        exactly("reliable broadcast, n = \(count), messages", (count - 1) * (2 * count + 1), broadcast.messages.count))
      let (others, pairs) = (count - 1, count * (count - 1))
      for (name, run, type, published) in [
        ("PBFT", command, "pre-prepare", others), ("PBFT", command, "prepare", others * others),
        ("PBFT", command, "commit", pairs),
        ("reliable broadcast", broadcast, "echo", pairs), ("reliable broadcast", broadcast, "ready", pairs),
      ] {
        experiment.comparisons.append(
          exactly("\(name), n = \(count), \(type)", published, run.messages.count { run.text($0.type) == type }))
      }
    }
    for (count, published) in [(4, 9), (7, 156)] {
      let orders = try run("byzantine-generals", nodes: count)
      experiment.comparisons.append(exactly("generals, n = \(count), messages", published, orders.messages.count))
      let signed = try run("byzantine-generals", nodes: count, settings: [Setting("messages", .choice("signed"))])
      experiment.comparisons.append(
        exactly("generals with signatures, n = \(count), messages", (count - 1) * (count - 1), signed.messages.count))
    }
    return experiment
  }

  /// Ben-Or's coins: (n, t) with the mean number of rounds until all have decided, of an independent program, and its standard error.
  static func coinTosses(runs: Int) throws -> Experiment {
    var experiment = Experiment(
      title: "Agreement by coins",
      about: """
        Ben-Or 1983 for crashes: n nodes that begin with 0, 1, 0 … take the first n − t messages of every phase, in an order that is \
        uniformly random. How many rounds it takes until all have decided, against an independent program; when all begin with one value, \
        one round is enough, always.
        """, comparisons: [])
    let network = Network(latency: .microseconds(1) ... .milliseconds(99))
    func rounds(_ nodes: Int, _ seed: Int, _ inputs: String) throws -> Int {
      let pace = SettingValue.optionalElapsedRange(.milliseconds(100) ... .milliseconds(100))
      let timeline = try run(
        "ben-or", nodes: nodes, seed: UInt64(seed), duration: .seconds(60), network: network,
        settings: [Setting("inputs", .choice(inputs)), Setting("pace", pace)])
      return timeline.events.indices.filter { timeline.events[$0].kind == .decide }
        .map { Int(timeline.term(ofEvent: $0).number) }.max() ?? 0
    }
    for (count, crashes, mean, error) in [(3, 1, 2.674, 0.007), (5, 2, 3.879, 0.013)] {
      let found = try (0..<runs).map { Double(try rounds(count, $0, "mixed")) }
      experiment.comparisons.append(
        Self.mean(of: found, published: mean, error: error, unit: .count, "n = \(count), t = \(crashes), rounds"))
      let longest = try (0..<max(1, runs / 10)).map { try rounds(count, $0, "ones") }.max() ?? 0
      experiment.comparisons.append(exactly("n = \(count), all begin with 1, most rounds", 1, longest))
    }
    return experiment
  }

  /// The adversary of Fischer, Lynch and Paterson: it chooses the order of messages, and delivers all of them.
  static func impossibility() throws -> Experiment {
    func ruled(until end: Elapsed, of duration: Elapsed) throws -> Timeline {
      let match = MessageMatch(type: "accept", sent: .zero...(.zero + end))
      return try run(
        "paxos", nodes: 3, duration: duration,
        network: Network(
          latency: .milliseconds(10) ... .milliseconds(10), rules: [NetworkRule(match, .hold(until: "prepare"))]),
        settings: [Setting("backoff", .elapsedRange(.milliseconds(30) ... .milliseconds(30)))],
        events: asked)
    }
    let endless = try ruled(until: .seconds(4_000), of: .seconds(4_000))
    let ended = try ruled(until: .seconds(1), of: .seconds(3))
    let ballots = endless.events.count { $0.kind == .state && $0.role == .candidate }
    let later = ended.events.filter { $0.kind == .state && $0.role == .candidate && $0.time > .seconds(1) }
    return Experiment(
      title: "The impossibility of agreement",
      about: """
        Paxos with a fixed back-off is deterministic, so that a network which delivers every message, but chooses the order, can keep it from deciding for ever \
        (Fischer, Lynch and Paterson 1985). The adversary holds every accept until the next prepare has arrived; when it stops, two \
        undisturbed rounds are enough.
        """,
      comparisons: [
        exactly("ballots under the adversary (at least 10,000)", 10_000, min(ballots, 10_000)),
        exactly("decisions under it", 0, endless.events.count { $0.kind == .decide }),
        exactly("messages lost under it", 0, endless.events.count { $0.kind == .drop }),
        exactly("a decision once it has stopped", 1, ended.events.contains { $0.kind == .decide } ? 1 : 0),
        exactly("more than two further ballots for it", 0, later.count > 2 ? 1 : 0),
      ])
  }

  static func exactly(_ what: String, _ published: Int, _ reproduced: Int, runs: Int = 1) -> Comparison {
    Comparison(
      what: what, unit: .count, published: Double(published), reproduced: Double(reproduced), tolerance: 0,
      rule: "exact", runs: runs)
  }
}
