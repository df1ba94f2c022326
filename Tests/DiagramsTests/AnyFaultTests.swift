import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Faults at random times among five to seven nodes make no figure report what has not happened, nor hide what has.
struct AnyFaultTests: SpaceTimeCases {
  private func stormy(_ system: String, seed: UInt64) throws -> Timeline {
    try run(
      written: """
        {protocol: \(system), nodes: \(5 + seed % 3), duration: 3s, clients: [{name: c, asks: ["x={n}"], after: 100ms}],
         faults: {crashes: 2..2, partitions: 1..1, between: 300ms..1500ms, mend: 300ms..900ms}}
        """, seed: seed)
  }

  @Test(arguments: ["viewstamped", "raft", "zab-ensemble"])
  func `a correct run has no quorum of less than a majority, and no leader that lacks what is committed`(
    system: String
  ) throws {
    for seed: UInt64 in 0..<24 {
      let run = try stormy(system, seed: seed)
      let facts = RunFacts(of: run, in: library)
      for quorum in Quorums(of: run, in: facts.dialect, window: Stretch(from: .zero, to: facts.end)).all
      where quorum.kind == .commit {
        #expect(2 * quorum.members.count > run.nodes.count, "seed \(seed), at \(quorum.at)")
      }
      for write in facts.writable where !write.stretch.isOpen {
        let logs = facts.logs(at: write.stretch.to - .microseconds(1))
        #expect(logs.leader != write.node || logs.lostCommits.isEmpty, "seed \(seed), before \(write.stretch.to)")
      }
    }
  }

  @Test(arguments: [20, 95, 600])
  func `a plot fills its page however long the silence that is torn out of it`(minutes: Int) throws {
    for seed: UInt64 in 0..<4 {
      let events = [
        "at: 10ms, propose: transfer, to: A", "when: 3rd prepare is sent, after: 4ms, crash: TM",
        "at: \(minutes / 3)min, note: DBA is called", "at: \(minutes)min, restart: TM",
      ]
      let run = try run(
        written: """
          {protocol: two-phase-commit, nodes: [A, B, C, D, TM], duration: \(2 * minutes)min, settings: {inquiry: 5min..6min},
           events: [{\(events.joined(separator: "}, {"))}]}
          """, seed: seed)
      let scene = try scene(run) { $0.orientation = .right }
      let ticks = texts(in: scene) { $0.kind == .tick }
      #expect(ticks.map { OrientedBox($0.text).bounds.maxX }.max() ?? 0 > 0.8 * scene.width, "seed \(seed)")
    }
  }

  @Test(arguments: [5, 6, 7, 9])
  func `a recovery is drawn with the answers that it needs, and no more`(nodes: Int) throws {
    for seed: UInt64 in 0..<8 {
      let run = try run("viewstamped-restart", seed: seed, ["nodes": "\(nodes)"])
      let scene = try scene(run)
      let answers = drawn(in: scene).map { run.messages[$0] }.filter { $0.messageClass == .yes }
      #expect(answers.count == (nodes + 1) / 2 && answers.contains { run.name($0.source) == "A" }, "seed \(seed)")
      expectTruth(of: scene, "seed \(seed)")
    }
  }

  @Test func `of two reads that are answered at one instant, only the stale one is called so`() throws {
    let run = try run(
      written: """
        protocol: quorum-store
        nodes: [A, B, C]
        duration: 400ms
        network: {latency: 5ms}
        settings: {reads: 1, writes: 1}
        events:
          - {at: 10ms, partition: [[A,B],[C]]}
          - {at: 20ms, propose: "x=1", to: A}
          - {at: 100ms, propose: "get x", to: A}
          - {at: 100ms, propose: "get x", to: C}
        """)
    let scene = try Figure.named("quorums").scene(RunFacts(of: run, in: library), FigureOptions(), FixedTextMeasurer())
    #expect(words(in: scene) { $0.kind == .label }.count { $0 == "and is stale" } == 1)
  }

  @Test func `the chain of blocks stands below its cuts and outages`() throws {
    for seed: UInt64 in 0..<6 {
      let run = try run(
        written: """
          {protocol: nakamoto, nodes: \(5 + seed % 3), duration: 3s,
           faults: {crashes: 1..1, partitions: 1..1, between: 300ms..1500ms, mend: 300ms..900ms}}
          """, seed: seed)
      let facts = RunFacts(of: run, in: library)
      let scene = try Figure.named("chain").scene(facts, FigureOptions(), FixedTextMeasurer())
      #expect(boxes(in: scene) { $0.kind == .strip && $0.style == "cut" }.count == facts.cuts.count, "seed \(seed)")
      #expect(
        boxes(in: scene) { $0.kind == .strip && $0.style == "border" }.count == facts.outages.count, "seed \(seed)")
    }
  }
}
