import Diagrams
import Dialects
import Facts
import Scenarios
import Scenes
import Telling
import Testing
import Timelines

/// Below a remark a picture of many nodes may state the rule of the protocol that is at work, and only where that is in force.
struct PrincipleTests: SpaceTimeCases {
  /// Those of the dialect that stand in the picture.
  private func principles(in scene: Scene, of run: Timeline) -> Set<Occasion> {
    let stated = RunFacts(of: run, in: library).dialect.principles
    return Set(stated.filter { $0.value.split(separator: "{liars}").map(String.init).allSatisfy(scene.saysWhole) }.keys)
  }

  private func hasPrinciples(_ scene: Scene) -> Bool { scene.items.contains { $0.tag.style == "principle" } }

  @Test(arguments: [
    ("raft-leader-isolated", Occasion.moment(.overlap)),
    ("two-phase-commit-blocked", .moment(.blocking)), ("pbft", .count("prepare")),
    ("fast-paxos", .sending("propose")), ("chang-roberts", .step("comes-back")), ("quorum-store", .moment(.write)),
  ])
  func `a picture of many nodes says why`(name: String, occasion: Occasion) throws {
    let told = try (5...9).count { nodes in
      let run = try run(name, seed: UInt64(nodes), ["nodes": "\(nodes)"])
      return principles(in: try scene(run), of: run).contains(occasion)
    }
    #expect(told >= 3)
  }

  @Test(arguments: ["raft", "multi-paxos", "viewstamped"])
  func `a chronicle says why too`(name: String) throws {
    let run = try run(
      written: """
        protocol: \(name)
        nodes: 5
        duration: 20s
        events: [{at: 5s, partition: [[A, B], [C, D], [E]]}, {at: 8s, heal: all}, {at: 12s, crash: B}, {at: 14s, restart: B}]
        """)
    try #require(Caption(of: RunFacts(of: run, in: library)).isChronicle)
    #expect(try !principles(in: scene(run), of: run).isDisjoint(with: [.moment(.standstill), .moment(.futility)]))
  }

  @Test func `a principle stands right below its remark, once, and with three others at most`() throws {
    var printed = 0
    for (index, name) in ScenarioCatalog.names.enumerated() where index % 3 == 0 {
      let seed = RandomRunLegibilityTests.seed(index) % 100_000
      guard let run = try? run(name, seed: seed, ["nodes": "\(5 + index % 5)"]) else { continue }
      let remarks = Caption(of: RunFacts(of: run, in: library)).callouts
      let lines = texts(in: try scene(run)) { $0.kind == .note }
      var paragraphs: [(above: String, principle: String)] = []
      for (before, line) in zip(lines, lines.dropFirst()) where line.tag.style == "principle" {
        #expect(line.text.position.x == before.text.position.x && line.text.position.y > before.text.position.y)
        if before.tag.style != "principle" { paragraphs.append((before.text.string, "")) }
        paragraphs[paragraphs.count - 1].principle += line.text.string.filter { !$0.isWhitespace }
      }
      printed += paragraphs.count
      #expect(paragraphs.count <= 4 && Set(paragraphs.map(\.principle)).count == paragraphs.count, "\(name)")
      let owned = Set(remarks.compactMap(\.principle).map { $0.filter { !$0.isWhitespace } })
      #expect(owned.isSuperset(of: paragraphs.map(\.principle)), "\(name) --seed \(seed)")
    }
    #expect(printed > 30)
  }

  @Test(arguments: [3, 5, 8])
  func `of a program with a flaw only the flaw is told`(nodes: Int) throws {
    let run = try run("raft-stale-read", seed: 7, ["nodes": "\(nodes)"])
    #expect(try principles(in: scene(run), of: run) == [.flaw("readsAlone")])
    // Which of two is at work, nothing says.
    let both = try self.run("raft-stale-read", seed: 7, ["nodes": "\(nodes)", "flaws": "readsAlone,readsEarly"])
    #expect(try !hasPrinciples(scene(both)))
  }

  @Test func `no principle is told of a log, of failing disks, or of more liars than the protocol bears`() throws {
    let simulated = try run("raft-leader-crash", seed: 1, ["nodes": "5"])
    var logged = simulated
    logged.header.source = .imported(format: "raft", files: ["a.log"])
    #expect(try hasPrinciples(scene(simulated)) && !hasPrinciples(scene(logged)))
    #expect(try !hasPrinciples(scene(run("raft-disk-faults", seed: 1, ["nodes": "5"]))))
    #expect(try hasPrinciples(scene(run("generals-four", seed: 1, ["nodes": "5"]))))
    let outnumbered = try run("generals-four", seed: 1, ["nodes": "5", "lies": "A:equivocate,B:forge,C:forge"])
    try #require(RunFacts(of: outnumbered, in: library).liars.count > 1)
    #expect(try !hasPrinciples(scene(outnumbered)))
  }

  @Test func `where a rule is broken only the principle of the breach is told`() throws {
    let run = try run("three-phase-commit-partition", seed: 67_113, ["nodes": "7"])
    try #require(!RunFacts(of: run, in: library).violations.isEmpty)
    #expect(try principles(in: scene(run), of: run) == [.moment(.breach)])
  }

  @Test func `principles go with the remarks`() throws {
    let run = try run("raft-leader-crash", seed: 1, ["nodes": "5"])
    #expect(try !hasPrinciples(scene(run) { $0.callouts = false }))
  }

  @Test func `every type that a built-in principle names is sent by its protocol`() throws {
    var (named, sent) = ([String: Set<String>](), [String: Set<String>]())
    for name in ScenarioCatalog.names {
      let scenario = try ScenarioCatalog.scenario(named: name)
      let dialect = try #require(library.dialect(named: scenario.system))
      let types = dialect.principles.keys.compactMap { occasion -> String? in
        switch occasion {
        case .sending(let type), .loss(let type), .count(let type): type
        default: nil
        }
      }
      guard !types.isEmpty else { continue }
      let run = try run(name, seed: 7)
      named[dialect.name] = Set(types)
      sent[dialect.name, default: []].formUnion(run.messages.map { run.text($0.type) })
    }
    #expect(named.count >= 8)
    for (dialect, types) in named { #expect(types.isSubset(of: sent[dialect] ?? []), "\(dialect)") }
  }
}
