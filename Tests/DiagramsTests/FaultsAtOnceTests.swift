import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// Several nodes that fall together, and those that stay paused.
struct FaultsAtOnceTests: SpaceTimeCases {
  private static let seeds = 0..<10 as Range<UInt64>

  @Test(arguments: ["raft", "multi-paxos", "viewstamped", "swim"], seeds)
  func `a remark on nodes that fall or come back at one instant names them all`(system: String, seed: UInt64) throws {
    let (fall, back) = seed % 2 == 0 ? ("crash", "restart") : ("pause", "resume")
    let calm = RunFacts(of: try ownRun(of: system, seed: seed, nodes: 9, seconds: 2, []), in: library)
    let leaders = calm.leaderships.map { calm.timeline.name($0.node) }
    let names = (1...9).map { "etcd-\($0)" }.filter { !leaders.contains($0) }.suffix(4)
    // The first outage takes one of the few places for remarks on single ones.
    let events =
      ["at: 900ms, \(fall): \(names[names.startIndex])", "at: 950ms, \(back): \(names[names.startIndex])"]
      + names.dropFirst().flatMap { ["at: 1200ms, \(fall): \($0)", "at: 1600ms, \(back): \($0)"] }
    let facts = RunFacts(of: try ownRun(of: system, seed: seed, nodes: 9, seconds: 2, events), in: library)
    for instant in [1_200, 1_600].map({ Instant.zero + .milliseconds($0) }) {
      let told = Caption(of: facts).callouts.filter { $0.at == instant }.map(\.text.plain).joined()
      let named = names.dropFirst().count { told.contains($0) }
      #expect(named == 3 || named == 0 || !told.contains(/crash|pause|back|wake/), "\(told)")
    }
  }

  @Test(arguments: seeds)
  func `a line to a node that stays paused ends at a bar, which the legend explains`(seed: UInt64) throws {
    let text = """
      protocol: raft
      nodes: 3
      duration: 600ms
      events: [{when: a node becomes leader, after: 40ms, pause: follower 1}]
      """
    let run = try run(written: text, seed: seed)
    let scene = try scene(run) { $0.orientation = .down }
    let taken = Set(run.events.filter { $0.kind == .receive }.map { Int($0.message.index) })
    let overdue = run.events.filter { $0.kind == .send && run.header.end - $0.time > .milliseconds(100) }
    let open = drawn(in: scene).intersection(overdue.map { Int($0.message.index) }).subtracting(taken)
    try #require(!open.isEmpty)
    #expect(open.isSubset(of: scene.items.filter { $0.tag.style == "left waiting" }.compactMap(\.tag.message)))
    #expect(scene.saysWhole("not received by the end"))
  }

  @Test(arguments: seeds)
  func `the rounds for steady clients are no curtain of upright lines`(seed: UInt64) throws {
    let text = """
      protocol: raft
      nodes: \(5 + seed % 5)
      duration: 3s
      clients: [{name: alice, asks: ["x={n}"], after: 200ms, patience: 300ms}]
      events: [{at: 1400ms, \(seed % 2 == 0 ? "crash" : "pause"): follower 1}]
      """
    let run = try run(written: text, seed: seed)
    let lines = drawn(in: overview(of: try scene(run)))
    #expect(lines.count { [.append, .ok].contains(run.messages[$0].messageClass) } < 3 * run.nodes.count)
  }

  @Test(arguments: seeds)
  func `a node that has a vote by its own log is not drawn as a learner`(seed: UInt64) throws {
    let text = """
      protocol: raft-service
      nodes: 4
      duration: 900ms
      settings: {firstTimeouts: {A: 50ms}, voters: [A, B, C]}
      events:
        - {at: 100ms, propose: learner D, to: A}
        - {at: 250ms, partition: [[A, D], [B, C]]}
        - {at: 260ms, propose: promote D, to: A}
      """
    let scene = try scene(run(written: text, seed: seed)) { $0.from = .zero + .milliseconds(350) }
    #expect(!words(in: scene) { $0.kind == .roleWord }.contains { $0.hasPrefix("learner") })
  }
}
