import Foundation
import Protocols
import Simulator
import Testing
import Timelines

/// Every protocol under everything that a seed can think of, with its invariants checked after every step.
struct SwarmTests {
  /// `WORLDLINE_SEEDS=100000` makes it a soak.
  private static let seeds: Range<UInt64> = {
    let text = ProcessInfo.processInfo.environment["WORLDLINE_SEEDS"] ?? ""
    return 0..<(UInt64(text) ?? 400)
  }()

  private func violations(_ entry: ProtocolEntry, seed: UInt64, flaws: [String] = []) -> [String] {
    let settings = flaws.isEmpty ? [] : [Setting("flaws", .words(flaws))]
    return entry.run(Swarm.plan(of: entry, seed: seed, settings: settings)).violations
  }

  @Test(arguments: ProtocolCatalog.entries.map(\.name))
  func `no drawn run breaks an invariant`(name: String) throws {
    let entry = try #require(ProtocolCatalog.entry(named: name))
    for seed in Self.seeds {
      let violations = violations(entry, seed: seed)
      #expect(violations.isEmpty, "worldline run \(name)-swarm --seed \(seed) -o failing.png")
    }
  }

  @Test(arguments: ProtocolCatalog.entries.map(\.name))
  func `no storm breaks an invariant`(name: String) throws {
    let entry = try #require(ProtocolCatalog.entry(named: name))
    for seed in Self.seeds.prefix(Self.seeds.count / 5) {
      #expect(
        entry.run(Storm.plan(of: entry, seed: seed)).violations.isEmpty,
        "worldline run \(name)-storm --seed \(seed) -o failing.png")
    }
  }

  private static let promising = ProtocolCatalog.entries.filter { $0.liveness != nil }.map(\.name)

  private func judged(_ plan: RunPlan, _ entry: ProtocolEntry) -> [String] {
    var run = entry.run(plan)
    Recovery.judge(&run, of: plan, entry)
    return run.violations
  }

  @Test(arguments: promising)
  func `what promises progress makes it once the faults are over`(name: String) throws {
    let entry = try #require(ProtocolCatalog.entry(named: name))
    for seed in Self.seeds.prefix(min(1_000, Self.seeds.count * 2 / 5)) {
      #expect(
        judged(Recovery.plan(of: entry, seed: seed), entry).isEmpty,
        "worldline run \(name)-recovery --seed \(seed) -o stuck.png")
    }
  }

  @Test(arguments: promising)
  func `progress is missed where the faults do not end`(name: String) throws {
    let entry = try #require(ProtocolCatalog.entry(named: name))
    let missed = (0..<10 as Range<UInt64>).count { seed in
      var plan = Recovery.plan(of: entry, seed: seed)
      plan.network.loss = .always
      plan.directives.append(Directive(.at(.zero), .pause(.named(plan.nodes[0]))))
      return judged(plan, entry).contains { $0.hasPrefix("Liveness") }
    }
    // Three-phase commit comes to an end without any message, and fails only while its first node stands still.
    #expect(missed >= (name == "three-phase-commit" ? 1 : 5))
  }

  @Test(arguments: ["raft", "paxos", "multi-paxos", "quorum-store"])
  func `nodes that drop a corrupt write are caught within 2,000 drawn runs`(name: String) throws {
    let entry = try #require(ProtocolCatalog.entry(named: name))
    func isBroken(_ seed: UInt64, dropping: Bool) -> Bool {
      var plan = Swarm.plan(of: entry, seed: seed)
      plan.network.machines.dropsCorrupt = true
      Swarm.tempt(&plan)
      plan.network.machines.dropsCorrupt = dropping
      return !entry.run(plan).violations.isEmpty
    }
    let caught = try #require((0..<2_000 as Range<UInt64>).first { isBroken($0, dropping: true) })
    #expect(!isBroken(caught, dropping: false))
  }

  /// Which invariants may notice first. Where quorums need not intersect, or votes are given twice, all of them can.
  @Test(arguments: [
    ("forgetsVotes", "Election Safety"), ("votesTwice", "Election Safety"), ("ignoresLog", "Leader Completeness"),
    ("commitsOldTerms", "Leader Completeness"), ("forgetsEntries", "Leader Completeness"),
    ("halfQuorum", "Leader Completeness"),
  ])
  func `every flaw of Raft is caught within 2,000 drawn runs`(flaw: String, invariant: String) throws {
    let entry = try #require(ProtocolCatalog.entry(named: "raft"))
    let found = (0..<2_000 as Range<UInt64>).first { seed in
      violations(entry, seed: seed, flaws: [flaw]).contains { $0.hasPrefix(invariant) }
    }
    #expect(found != nil)
  }

  @Test(arguments: ["raft", "paxos", "multi-paxos"])
  func `nodes that answer before their disk has written are caught within 2,000 drawn runs`(name: String) throws {
    let entry = try #require(ProtocolCatalog.entry(named: name))
    func violations(_ seed: UInt64, early: Bool) -> [String] {
      var plan = Swarm.plan(of: entry, seed: seed)
      plan.network.machines = Machines(disk: .uniform(.milliseconds(5) ... .milliseconds(20)), answersEarly: early)
      return entry.run(plan).violations
    }
    #expect((0..<2_000 as Range<UInt64>).contains { !violations($0, early: true).isEmpty })
    #expect((0..<200 as Range<UInt64>).allSatisfy { violations($0, early: false).isEmpty })
  }

  private static let flaws = ProtocolCatalog.entries.flatMap { entry in
    entry.settings.filter { $0.name == "flaws" }.flatMap(\.words).map { (entry.name, $0) }
  }

  @Test(arguments: flaws)
  func `every flaw of every protocol is caught within 2,000 drawn runs`(name: String, flaw: String) throws {
    let entry = try #require(ProtocolCatalog.entry(named: name))
    #expect((0..<2_000 as Range<UInt64>).contains { !violations(entry, seed: $0, flaws: [flaw]).isEmpty })
  }

  @Test func `a drawn run commits commands, in most cases`() throws {
    let entry = try #require(ProtocolCatalog.entry(named: "raft"))
    let answered = (0..<200 as Range<UInt64>).filter { seed in
      entry.run(Swarm.plan(of: entry, seed: seed)).events.contains { $0.kind == .response && $0.succeeded }
    }
    #expect(answered.count > 100)
  }

  @Test func `a retried command takes effect once, whatever happens (Raft 8)`() throws {
    // Every client adds one to x under its own number. However often it asks, no answer exceeds the number of clients,
    // and no two clients are told the same sum.
    let entry = try #require(ProtocolCatalog.entry(named: "raft"))
    for seed in 0..<200 as Range<UInt64> {
      var plan = Swarm.plan(
        of: entry, seed: seed,
        settings: [Setting("clientRetry", .optionalElapsedRange(.milliseconds(100) ... .milliseconds(200)))])
      plan.directives = plan.directives.map { directive in
        guard case .request(_, let node) = directive.action else { return directive }
        return Directive(directive.moment, .request("x+=1", to: node))
      }
      let timeline = entry.run(plan)
      let answers = timeline.events.filter { $0.kind == .response && $0.succeeded }
      let sums = Dictionary(grouping: answers, by: \.number).mapValues { Set($0.map { timeline.text($0.label) }) }
      #expect(sums.values.allSatisfy { $0.count == 1 }, "seed \(seed)")
      #expect(Set(sums.values).count == sums.count, "seed \(seed)")
    }
  }
}
