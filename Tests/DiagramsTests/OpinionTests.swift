import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// Where members judge each other, a lane says whom its node suspects or holds dead, and the remarks follow one case.
struct OpinionTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<10
  private static let cut = ["at: 200ms, partition: [[etcd-2], [others]]", "at: 1400ms, heal: all"]

  private func ribbons(in scene: Scene) -> [String] { words(in: scene) { $0.kind == .roleWord && $0.style == "stage" } }

  @Test(arguments: [0, 20])
  func `a stage is the worst that its node makes of any other`(loss: Int) throws {
    let events = Self.cut + ["at: 900ms, crash: etcd-3", "at: 1600ms, restart: etcd-3"]
    for seed in Self.seeds {
      let run = try ownRun(of: "swim", seed: seed, seconds: 3, loss: loss, events)
      let stages = Stage.all(in: RunFacts(of: run, in: library), upTo: .max)
      // By node and peer: 1 for a suspect, 2 for a dead one.
      var views = run.nodes.map { _ in [NodeID: Int]() }
      for (index, event) in run.events.enumerated() where event.node != .network {
        let node = Int(event.node.index)
        if event.kind == .crash { views[node] = [:] }
        if event.kind == .detect { views[node][event.suspect] = 1 }
        if event.kind == .note, let peer = run.key(ofEvent: index).flatMap({ run.node(named: run.text($0)) }) {
          let text = run.text(event.label)
          views[node][peer] = text.contains("dead") ? 2 : text.hasSuffix("is suspected") ? 1 : nil
        }
        guard run.events.dropFirst(index + 1).first?.time ?? event.time > event.time else { continue }
        let worst = views[node].values.max()
        let stage = stages.first { $0.node == event.node && $0.from <= event.time && event.time < $0.to }
        #expect(stage.map { $0.words[0] == "suspects" ? 1 : 2 } == worst, "seed \(seed), \(event.time)")
        #expect(stage?.peers ?? [] == views[node].filter { $0.value == worst }.keys.sorted(), "seed \(seed)")
      }
    }
  }

  @Test(arguments: [3, 40])
  func `ribbons name the node behind the cut, however long the run goes on`(seconds: Int) throws {
    for seed in Self.seeds.prefix(5) {
      let scene = try scene(ownRun(of: "swim", seed: seed, seconds: seconds, Self.cut))
      #expect(Set(ribbons(in: scene)).isSuperset(of: ["suspects etcd-2", "holds etcd-2 dead"]), "seed \(seed)")
      #expect(!ribbons(in: scene).contains { $0.contains(/etcd-[^2]|up to/) }, "seed \(seed)")
      #expect(text(.legendText, in: scene).contains("more suspected node"), "seed \(seed)")
      expectTruth(of: scene, "seed \(seed)")
    }
  }

  @Test func `a ribbon does not say that another takes the place of one who stays`() throws {
    let text = """
      {protocol: swim, nodes: [A, B, C, D, E], duration: 3s, events: [{at: 100ms, crash: A},
       {at: 1100ms, partition: [[C], [others]]}, {at: 2s, heal: all}]}
      """
    for seed in Self.seeds {
      let said = ribbons(in: try scene(run(written: text, seed: seed)))
      #expect(!said.contains { $0.hasPrefix("holds A, then") }, "seed \(seed): \(said)")
    }
  }

  @Test func `the remarks follow the node that is cut off from its suspicion to its return`() throws {
    for seed in Self.seeds {
      let caption = Caption(of: RunFacts(of: try ownRun(of: "swim", seed: seed, seconds: 4, Self.cut), in: library))
      #expect(caption.headline.contains("declares etcd-2 dead"), "seed \(seed): \(caption.headline)")
      let steps = caption.callouts.map(\.text.plain).filter { !$0.contains(/^(The cut|Healed)|asks others to ping/) }
      #expect(steps.allSatisfy { $0.contains("etcd-2") }, "seed \(seed): \(steps)")
      #expect(steps.first?.contains("suspects etcd-2") == true, "seed \(seed): \(steps)")
      #expect(steps.contains { $0.contains("refutes") }, "seed \(seed): \(steps)")
    }
  }

  @Test func `beside losses, a wrong verdict before the cut stays the headline`() throws {
    let late = ["at: 2800ms, partition: [[etcd-2], [others]]", "at: 2950ms, heal: all"]
    var found = 0
    for seed in 0..<20 as Range<UInt64> {
      let facts = RunFacts(of: try ownRun(of: "swim", seed: seed, seconds: 3, loss: 35, late), in: library)
      guard facts.milestones.contains(where: facts.isWrongVerdict) else { continue }
      found += 1
      #expect(Caption(of: facts).headline.contains("dead"), "seed \(seed)")
    }
    #expect(found > 0)
  }

  @Test(arguments: ["space-time", "state-machine"])
  func `long names that are shortened give the words that short ones do`(figure: String) throws {
    func words(prefix: String, seed: UInt64) throws -> [String] {
      let names = ["A", "B", "C", "D", "E", "F"].map { prefix + $0 }
      let text = """
        {protocol: swim, nodes: [\(names.joined(separator: ", "))], duration: 2s,
         events: [{at: 200ms, partition: [[\(names[1]), \(names[2])], [others]]}, {at: 1s, heal: all}]}
        """
      let facts = RunFacts(of: try run(written: text, seed: seed), in: library)
      let scene = try Figure.named(figure).scene(facts, FigureOptions(), FixedTextMeasurer())
      return self.words(in: scene) { $0.kind != .subtitle }
    }
    for seed in Self.seeds.prefix(4) {
      #expect(try words(prefix: "consul-server-", seed: seed) == words(prefix: "", seed: seed), "seed \(seed)")
    }
  }
}
