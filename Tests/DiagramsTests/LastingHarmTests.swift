import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// What faults do for good is told, wherever they strike: writes that are gone, requests that wait, and who is to blame.
struct LastingHarmTests: SpaceTimeCases {
  /// Increments by powers of two at random nodes, of which one is cut off and then loses its disk.
  private func wipedCounter(_ system: String, seed: UInt64) throws -> Timeline {
    let names = ["A", "B", "C", "D", "E"]
    let victim = names[Int(seed % 5)]
    let increments = (0..<6).map { place in
      "{at: \(50 + 90 * place)ms, propose: increment n \(1 << place), to: \(names[(Int(seed / 5) * place + place / 2) % 5])}"
    }
    return try run(
      written: """
        {protocol: \(system), nodes: 5, duration: 6s, events: [\(increments.joined(separator: ", ")),
         {at: \(100 + 40 * (seed % 7))ms, partition: [[\(victim)], [others]]}, {at: 600ms, crash: \(victim)},
         {at: 650ms, wipe: \(victim)}, {at: 700ms, restart: \(victim)}, {at: 800ms, heal: all}]}
        """, seed: seed)
  }

  @Test(arguments: ["store", "crdt"])
  func `a counter lacks exactly the increments that are called lost`(system: String) throws {
    var losses = 0
    for seed: UInt64 in 0..<40 {
      let run = try wipedCounter(system, seed: seed)
      let lost = LostWrite.all(in: run).compactMap { $0.text.split(separator: " ").last.flatMap { Int($0) } }
      let last = try #require(run.events.indices.last { run.events[$0].kind == .learn })
      #expect(run.value(ofEvent: last).map(run.text) == "\(63 - lost.reduce(0, +))", "seed \(seed): \(lost)")
      losses += lost.count
    }
    #expect(losses > 10)
  }

  @Test func `a window calls only those writes lost that the whole run does, and all of them in the end`() throws {
    var losses = 0
    for seed: UInt64 in 0..<40 {
      let facts = RunFacts(of: try run("store-storm", seed: seed, ["conflicts": "lastWriterWins"]), in: library)
      for tenth: Int64 in 1...9 {
        let seen = facts.seen(from: .zero, to: Instant(microseconds: facts.end.microseconds * tenth / 10)).lostWrites
        #expect(seen.allSatisfy(facts.lostWrites.contains), "seed \(seed), \(tenth) tenths")
        losses += seen.count
      }
    }
    #expect(losses > 10)
  }

  @Test(arguments: ["total-order", "chandy-lamport", "caspaxos"])
  func `a request that a cut blocks for good is the headline`(system: String) throws {
    for seed: UInt64 in 0..<12 {
      let run = try run(
        written: """
          {protocol: \(system), nodes: \(5 + seed % 4), duration: 600ms, network: {order: sent},
           events: [{at: \(5 + seed)ms, partition: [[A, B], [others]]}, {at: \(30 + 5 * seed)ms, propose: x=1, to: A}]}
          """, seed: seed)
      let scene = try scene(run)
      #expect(scene.title == "A and B are cut off; the request for x=1 waits \(570 - 5 * seed) ms, to the end")
      expectTruth(of: scene, "seed \(seed)")
    }
  }

  @Test(arguments: ["swim", "ben-or", "failure-detector"])
  func `no request is said to wait where the protocol has no use for any`(system: String) throws {
    let run = try run(
      written: """
        {protocol: \(system), nodes: 5, duration: 600ms,
         events: [{at: 1ms, partition: [[A, B], [C, D], [E]]}, {at: 33ms, propose: x=1, to: B}]}
        """)
    #expect(try !scene(run).title.contains("request"))
  }

  @Test func `of several that refuse, the one is named whose word the manager has first`() throws {
    var overtaken = 0
    for seed: UInt64 in 0..<40 {
      let run = try run("two-phase-commit", seed: seed, ["nodes": "7", "unwilling": "B,C,D"])
      func refusers(_ kind: EventKind) -> [String] {
        run.events.filter { $0.kind == kind }.map { run.message($0.message) }.filter { $0.messageClass == .no }.map {
          run.name($0.source)
        }
      }
      let scene = try Figure.named("quorums").scene(
        RunFacts(of: run, in: library), FigureOptions(), FixedTextMeasurer())
      #expect(scene.title.contains("\(refusers(.receive)[0]) refuses"), "seed \(seed): \(scene.title)")
      if refusers(.send)[0] != refusers(.receive)[0] { overtaken += 1 }
    }
    #expect(overtaken > 3)
  }

  @Test func `a long outage leaves a short cut room for its words`() throws {
    for seed: UInt64 in 0..<6 {
      let run = try run(
        written: """
          {protocol: raft, nodes: \(5 + seed % 3), duration: 1h, settings: {electionTimeout: 2s..4s, heartbeat: 1s},
           events: [{at: 10min, crash: leader}, {at: \(20 + seed)min, restart: stopped},
                    {at: 40min, partition: [[leader], [others]]}, {at: \(2_415 + 3 * seed)s, heal: all}]}
          """, seed: seed)
      let scene = try scene(run)
      #expect(!words(in: scene) { $0.kind == .legendText }.contains("a short network cut"), "seed \(seed)")
      expectTruth(of: scene, "seed \(seed)")
    }
  }

  @Test(arguments: FigureOptions.Orientation.allCases)
  func `a note is whole, or ends in an ellipsis`(orientation: FigureOptions.Orientation) throws {
    for sentences in [1, 4, 7, 12] {
      let note = (1...sentences).map { "Step \($0) of the runbook is done." }.joined(separator: " ")
      let run = try run(
        written: "{protocol: raft, nodes: 3, duration: 400ms, events: [{at: 200ms, note: \(note), of: B}]}")
      let told = words(in: try scene(run) { $0.orientation = orientation }) { _ in true }.joined(separator: " ")
      #expect(told.contains(note) || note.count > 240 && told.contains("…"), "\(sentences) sentences")
    }
  }
}
