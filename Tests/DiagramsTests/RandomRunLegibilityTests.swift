import Diagrams
import Protocols
import Scenarios
import Simulator
import Testing
import Timelines

/// Lints pictures of runs that nobody chose: runs of all scenarios and swarms at random seeds, and runs that break a rule.
struct RandomRunLegibilityTests {
  /// A seed drawn from a number, the same everywhere (SplitMix64).
  static func seed(_ number: Int) -> UInt64 {
    var bits = (UInt64(number) &+ 1) &* 0x9E37_79B9_7F4A_7C15
    bits = (bits ^ (bits >> 30)) &* 0xBF58_476D_1CE4_E5B9
    bits = (bits ^ (bits >> 27)) &* 0x94D0_49BB_1331_11EB
    return bits ^ (bits >> 31)
  }

  /// WORLDLINE_RUNS=500 draws that many instead of 40. Each is rendered twice in every format.
  @Test func `pictures of random runs over all scenarios can be read, and are the same bytes again`() throws {
    let names = ScenarioCatalog.names + ProtocolCatalog.entries.map { "\($0.name)-swarm" }
    var tally = try LegibilityTally(name: "random runs")
    tally.rendersFiles = true
    for number in 0..<LegibilityTests.number("WORLDLINE_RUNS", otherwise: 40) {
      let scenario = try ScenarioCatalog.scenario(named: names[number % names.count])
      let theme = Theme.all[number / names.count % Theme.all.count]
      // A swarm may draw settings that do not go together: such a run is refused, and there is no picture.
      do { try tally.add(scenario, Self.seed(number), theme) } catch is ScenarioError {}
    }
    tally.expectNoFailure()
  }

  /// WORLDLINE_STORMS=10000 and WORLDLINE_SWARMS=10000 draw that many.
  @Test(arguments: [("storm", 430), ("swarm", 70)])
  func `pictures of storms and swarms and of parts of them can be read and are true`(kind: String, count: Int) throws {
    var tally = try LegibilityTally(name: "\(kind)s")
    for number in 0..<LegibilityTests.number("WORLDLINE_\(kind.uppercased())S", otherwise: count) {
      let entry = ProtocolCatalog.entries[number % ProtocolCatalog.entries.count]
      let seed = Self.seed(number)
      let run = try ScenarioCatalog.scenario(named: "\(entry.name)-\(kind)").run(seed: seed)
      let figures = run.groups.isEmpty ? ["space-time"] : ["space-time", "groups"]
      let theme = Theme.all[number % Theme.all.count]
      let call = "\(entry.name)-\(kind) --seed \(seed)"
      for figure in figures { try tally.add(run, figure, theme, called: "\(call) --figure \(figure)") }
      var stream = Prng(seed: seed)
      let ends = [0, 1].map { _ in Instant.zero + stream.draw(in: .zero...(run.header.end - .zero)) }.sorted()
      // The only node of a cluster has told everybody at once.
      guard ends[0] < ends[1] else { continue }
      let part = "--from \(ends[0].microseconds)us --to \(ends[1].microseconds)us"
      // Where all are down from the start, groups begin late.
      let first = run.events.indices.first { run.group(ofEvent: $0) != nil }.map { run.events[$0].time }
      for figure in figures where figure != "groups" || first ?? .never <= ends[1] {
        try tally.add(run, figure, theme, called: "\(call) \(part) --figure \(figure)") {
          ($0.from, $0.to) = (ends[0], ends[1])
        }
      }
    }
    tally.expectTruth()
  }

  /// WORLDLINE_RUNS=500 draws that many instead of 100.
  @Test func `built-in scenarios of other sizes, and parts of them, can be read`() throws {
    let sizes = [nil, 3, 4, 5, 7, 9]
    // A thousand lanes fit no picture, and other figures have tests of their own.
    let scenarios = ScenarioCatalog.scenarios.filter { $0.figure == "space-time" && $0.name != "gossip-thousand" }
    var tally = try LegibilityTally(name: "other sizes")
    for number in 0..<LegibilityTests.number("WORLDLINE_RUNS", otherwise: 100) {
      let scenario = scenarios[number % scenarios.count]
      var stream = Prng(seed: Self.seed(number))
      let size = sizes[stream.draw(below: sizes.count)]
      // Some scenarios name their nodes and have no other size.
      guard
        let run = try? scenario.run(seed: Self.seed(number), overrides: size.map { [Override("nodes", "\($0)")] } ?? [])
      else { continue }
      let ends = [0, 1].map { _ in Instant.zero + stream.draw(in: .zero...(run.header.end - .zero)) }.sorted()
      let isPart = stream.draw(below: 5) > 1 && ends[0] < ends[1]
      let part = "--from \(ends[0].microseconds)us --to \(ends[1].microseconds)us"
      let call = "\(scenario.name) --seed \(Self.seed(number))\(size.map { " --set nodes=\($0)" } ?? "")"
      try tally.add(run, scenario.figure, .light, called: "\(call) \(isPart ? part : "")") {
        if isPart { ($0.from, $0.to) = (ends[0], ends[1]) }
      }
    }
    #expect(tally.pictures > 50)
    tally.expectNoFailure()
  }

  struct Flaw: Sendable, CustomTestStringConvertible {
    let system: String
    let name: String
    /// The seed whose run is the shortest to break a rule, as in the gallery.
    let shortest: UInt64

    var testDescription: String { "\(system) \(name)" }
  }

  static let flaws = [
    Flaw(system: "raft", name: "forgetsVotes", shortest: 557), Flaw(system: "raft", name: "ignoresLog", shortest: 575),
    Flaw(system: "raft", name: "votesTwice", shortest: 1),
    Flaw(system: "raft", name: "commitsOldTerms", shortest: 254),
    Flaw(system: "raft", name: "forgetsEntries", shortest: 1_815),
    Flaw(system: "raft", name: "halfQuorum", shortest: 682),
    Flaw(system: "paxos", name: "forgetsPromises", shortest: 1_497),
    Flaw(system: "paxos", name: "halfIsEnough", shortest: 42),
    Flaw(system: "paxos", name: "ignoresAccepted", shortest: 1_477),
    Flaw(system: "multi-paxos", name: "forgetsPromises", shortest: 114),
    Flaw(system: "multi-paxos", name: "halfIsEnough", shortest: 337),
    Flaw(system: "multi-paxos", name: "ignoresAccepted", shortest: 1_762),
    Flaw(system: "two-phase-commit", name: "decidesAlone", shortest: 307),
  ]

  @Test(arguments: flaws)
  func `the picture of a run that breaks a rule can be read`(flaw: Flaw) throws {
    let scenario = try ScenarioCatalog.scenario(named: "\(flaw.system)-swarm")
    var tally = try LegibilityTally(name: "\(flaw.system) \(flaw.name)")
    let overrides = [Override("flaws", flaw.name), Override("until", "violation")]
    for theme in Theme.all { try tally.add(scenario, flaw.shortest, theme, overrides: overrides) }
    for seed in LegibilityTests.otherSeeds {
      let run = try scenario.run(seed: seed, overrides: overrides)
      guard run.events.contains(where: { $0.kind == .violation }) else { continue }
      try tally.add(run, scenario.figure, .light, called: "\(flaw.system) \(flaw.name) seed \(seed)")
    }
    #expect(tally.pictures >= 3)
    tally.expectNoFailure()
  }
}
