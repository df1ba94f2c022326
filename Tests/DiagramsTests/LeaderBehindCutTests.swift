import Diagrams
import Dialects
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// A gist shows who can commit, who holds an entry, and what ends a lead.
struct LeaderBehindCutTests: SpaceTimeCases {
  private static let cutOff = ["raft-leader-isolated", "raft-overwritten-entry", "raft-stale-read", "raft-read-index"]

  /// The nodes whose ribbons say that they cannot commit.
  private func powerless(in scene: Scene) -> Set<String> {
    Set(texts(in: scene) { $0.kind == .roleWord }.filter { $0.text.string.contains("cannot") }.compactMap(\.tag.node))
  }

  @Test(arguments: cutOff + ["etcd", "zookeeper", "spanner-group"])
  func `the leader that is alone behind the cut says that it cannot commit, and no other does`(name: String) throws {
    for (run, scene, call) in try pictures(of: name, seeds: 1) {
      let facts = RunFacts(of: run, in: library)
      let alone = facts.cuts[0].sides.filter { $0.count == 1 }.joined().filter { node in
        facts.leaderships.contains { $0.node == node && $0.stretch.holds(at: facts.cuts[0].stretch.from) }
      }
      #expect(powerless(in: scene) == Set(alone.map(run.name)), "\(call)")
      #expect(scene.lintFailures == [], "\(call)")
    }
  }

  @Test
  func
    `in random runs, who is said not to commit has a lead in which nothing commits that it takes during a fault or a higher term`()
    throws
  {
    var seen = 0
    for number in 0..<120 {
      let seed = RandomRunLegibilityTests.seed(number) % 100_000
      let run = try run(number.isMultiple(of: 2) ? "raft-swarm" : "multi-paxos-swarm", seed: seed)
      let facts = RunFacts(of: run, in: library)
      guard !facts.cuts.isEmpty, run.messages.count < 1_500 else { continue }
      let scene = try scene(run)
      // A chronicle has its own rule.
      guard scene.saysWhole("Key messages only") else { continue }
      for name in powerless(in: scene) {
        seen += 1
        let isSo = facts.leaderships.filter { run.name($0.node) == name }.contains { lead in
          let desertions = run.events.filter { $0.kind == .state && $0.term > lead.term }.map(\.time)
          return (facts.faults.map(\.from) + desertions).filter(lead.stretch.holds).contains { start in
            let end = facts.faults.map(\.to).filter { $0 > start }.reduce(lead.stretch.to, min)
            let own = run.events.filter { $0.node == lead.node && start < $0.time && $0.time < end }
            let taken = own.filter { $0.kind == .append }.map { run.entries[$0.entry].index }
            return !own.contains { $0.kind == .commit && taken.contains(run.entries[$0.entry].index) }
          }
        }
        #expect(isSo, "seed \(seed): \(name)")
      }
    }
    #expect(seen > 2)
  }

  @Test(arguments: ["raft-leader-isolated", "raft-read-index"])
  func `the message on which the old leader steps down is a line in the overview`(name: String) throws {
    var seen = 0
    for (run, scene, call) in try pictures(of: name) {
      let lead = RunFacts(of: run, in: library).leaderships[0]
      let receipt = run.events.first { $0.kind == .receive && $0.node == lead.node && $0.time == lead.stretch.to }
      guard let message = receipt?.message, run.message(message).messageClass != .ask,
        drawn(in: scene).contains(Int(message.index))
      else { continue }
      seen += 1
      #expect(drawn(in: overview(of: scene)).contains(Int(message.index)), "\(call)")
    }
    #expect(seen > 5)
  }

  @Test func `rounds between three lanes or lanes side by side are lines, and rounds over many lanes ticks`() throws {
    func ticks(_ scene: Scene) -> Int { scene.items.count { $0.tag.style == "round" } }
    for (run, few, call) in try pictures(of: "raft-leader-isolated", seeds: 1) {
      let all = try scene(run) { $0.nodes = Array(run.nodeIDs) }
      let lanes = words(in: overview(of: few)) { $0.kind == .laneName }.count
      #expect(ticks(all) > 10 && (ticks(few) == 0) == (lanes <= 3), "\(call)")
    }
    let near = try pictures(of: "raft-pre-vote").filter { ticks($0.scene) == 0 }
    #expect(near.count > 3)
    for (_, scene, call) in near {
      #expect(overview(of: scene).items.count { $0.tag.kind == .arrowHead } > 10 && scene.lintFailures == [], "\(call)")
    }
  }

  @Test(
    arguments: cutOff + ["raft-replication", "multi-paxos-steady", "multi-paxos-leader-crash", "raft-client-retry"])
  func `a cell stands where its command comes into the log of its node, by a line or without one`(name: String) throws {
    var seen = 0
    for (run, scene, call) in try pictures(of: name) {
      for (tag, text) in texts(in: scene, where: { $0.style == "entry" && $0.node != nil }) {
        let receipts = scene.truth.ends.filter { $0.isArrival && ($0.place - text.position).length < 5 }.compactMap {
          end in run.events.first { $0.kind == .receive && Int($0.message.index) == end.message }
        }
        let stored = run.events.filter { event in
          event.kind == .append && run.name(event.node) == tag.node
            && (receipts.isEmpty || receipts.contains { $0.time == event.time })
        }
        let command = String(text.string.trimmingPrefix("has "))
        #expect(stored.contains { run.text(run.entries[$0.entry].value) == command }, "\(call): \(text.string)")
        #expect(scene.saysWhole("stored in its log"), "\(call)")
        seen += 1
      }
      #expect(scene.lintFailures == [], "\(call)")
    }
    #expect(name == "raft-leader-isolated" ? seen == 0 : seen > 3)
  }

  @Test(arguments: 6...9, [722, 63344, 5] as [UInt64])
  func `no lane seems to miss the entry that a leader sends to all before it crashes`(nodes: Int, seed: UInt64) throws {
    let run = try ScenarioCatalog.scenario(named: "raft-client-retry").run(
      seed: seed, overrides: [Override("nodes", "\(nodes)")])
    let scene = try Figure.named("space-time").scene(
      RunFacts(of: run, in: library), FigureOptions(), FixedTextMeasurer())
    let cells = texts(in: scene) { $0.style == "entry" && $0.node != nil }
    let first = Set(cells.filter { $0.1.position.x < scene.width / 2 }.map(\.0.node))
    #expect(first.isEmpty || first.count > 2, "only \(first)")
  }

  @Test func `a stale answer says so, and a fresh one does not`() throws {
    for name in ["raft-stale-read", "raft-lease-read"] {
      for (run, scene, call) in try pictures(of: name, seeds: 1) {
        let isStale = !RunFacts(of: run, in: library).staleReads.isEmpty
        #expect(words(in: scene) { $0.kind == .label }.contains { $0.hasSuffix(": stale") } == isStale, "\(call)")
      }
    }
  }

  private func picture(settings: String = "", _ events: [String], network: String = "{latency: 10ms}") throws -> Scene {
    let text = """
      protocol: raft-service
      nodes: [A, B, C, D, E]
      duration: 900ms
      network: \(network)
      settings: {firstTimeouts: {A: 50ms, B: 400ms, C: 400ms}, heartbeat: 75ms\(settings)}
      events: [{at: 120ms, propose: "x=1", to: A}, \(events.joined(separator: ", "))]
      """
    return try scene(run(written: text))
  }

  @Test func `a leader whose answers still get through a cut is hollow from its last commit on`() throws {
    func cut(at instant: Int) throws -> Scene {
      try picture([
        #"{at: 200ms, propose: "x=5", to: A}"#, "{at: \(instant)ms, partition: [[A], [others]], oneWay: true}",
        "{at: 600ms, heal: all}",
      ])
    }
    let late = try cut(at: 211)
    let commits = boxes(in: late) { $0.kind == .mark && $0.style == "commit" && $0.node == "A" }
    let hollows = late.items.compactMap { item -> Rect? in
      guard item.tag.kind == .ribbon, item.tag.node == "A", case .stroke(let path, _) = item.shape else { return nil }
      return path.bounds
    }
    #expect(powerless(in: late) == ["A"] && !commits.isEmpty && !hollows.isEmpty)
    #expect(!commits.contains { commit in hollows.contains { $0.inset(by: 1.5).contains(commit.center) } })
    #expect(powerless(in: try cut(at: 199)) == ["A"])
  }

  @Test func `no cell leaves out a command or a witness, and no other answer of its instant is called stale`() throws {
    func later(_ delay: Int, _ command: String, _ node: String) -> String {
      #"{when: a node becomes leader (2nd), after: \#(delay)ms, propose: "\#(command)", to: \#(node)}"#
    }
    func cells(_ scene: Scene) -> [String] { words(in: scene) { $0.style == "entry" && $0.node != nil } }
    let events = ["{at: 220ms, partition: [[A], [others]]}", later(40, "x=2", "leader"), later(120, "get x", "A")]
    let flaw = ", flaws: [readsAlone]"
    let plain = try picture(settings: flaw, events, network: "{}")
    #expect(!cells(plain).isEmpty && plain.saysWhole("x=1: stale"))
    #expect(cells(try picture(settings: flaw + ", witnesses: [E]", events, network: "{}")).isEmpty)
    let lossy = "{rules: [drop every AppendEntries from D sent 370ms..380ms]}"
    #expect(cells(try picture(settings: flaw, events + [later(30, "y=7", "leader")], network: lossy)).isEmpty)
    #expect(try !picture(settings: flaw, events + [later(120, "get x", "D")], network: "{}").saysWhole("x=2: stale"))
  }

  @Test func `the bare lane of a leader that has given up says so`() throws {
    let told = try pictures(of: "spanner-group").filter { $0.scene.saysWhole("has stepped down") }
    #expect(told.count > 3)
    for (run, scene, call) in told {
      let leads = RunFacts(of: run, in: library).leaderships
      #expect(scene.saysWhole("\(run.name(leads[0].node)) has stepped down"), "\(call)")
      #expect(leads[0].stretch.to < leads[1].stretch.from, "\(call)")
    }
  }
}
