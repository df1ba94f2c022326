import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// A picture of many nodes spends its room on what happens in the run, and accounts for the rest in few words.
struct BrevityTests: SpaceTimeCases {
  /// The lanes that have a name, and the nodes that the row below them lists.
  private func nodes(in scene: Scene) -> (lanes: [String], listed: [String]) {
    let rows = words(in: scene) { $0.style == "bystanders" }.filter { $0.contains(": ") }
    return (
      words(in: scene) { $0.kind == .laneName },
      rows.flatMap { $0.prefix { $0 != ":" }.split(separator: ", ").map(String.init) }
    )
  }

  @Test(arguments: [
    "raft-leader-isolated", "raft-leader-crash", "raft-client-retry", "raft-replication", "raft-flapping-link",
    "zab-leader-crash",
  ])
  func `above a row of bystanders each node has a lane or stands in that row, and none both`(name: String) throws {
    var rows = 0
    for (run, scene, call) in try pictures(of: name, orientation: .right) {
      let (lanes, listed) = nodes(in: overview(of: scene))
      guard !listed.isEmpty else { continue }
      rows += 1
      #expect((lanes + listed).sorted() == run.nodeIDs.map(run.name).sorted(), "\(call)")
    }
    #expect(rows > 0)
  }

  @Test(arguments: ["raft-leader-isolated", "zab-leader-crash"])
  func `above an enlargement of seven lanes and more one follower stands for all`(name: String) throws {
    let enlarged = try pictures(of: name, seeds: 6).filter { _, scene, _ in
      let below = nodes(in: scene).lanes.dropFirst(nodes(in: overview(of: scene)).lanes.count)
      return Set(below).count > 6
    }
    try #require(!enlarged.isEmpty)
    for (run, scene, call) in enlarged {
      let standing = Set(run.events.filter { $0.kind == .state && $0.role == .candidate }.map(\.node))
      let above = nodes(in: overview(of: scene)).lanes
      #expect(above.count <= standing.count + 2, "\(call)")
      let asked = run.events.filter { $0.kind == .request }.map(\.node)
      let followers = above.filter { name in !standing.union(asked).contains { run.name($0) == name } }
      #expect(followers.allSatisfy { name in nodes(in: scene).lanes.count { $0 == name } > 1 }, "\(call)")
    }
  }

  @Test(arguments: ["raft-leader-crash", "raft-leader-isolated", "multi-paxos-leader-crash", "paxos-basic"])
  func `beside elections and commits there are one to four principles`(name: String) throws {
    let counts = try pictures(of: name, seeds: 1).map { _, scene, _ in
      let styles = texts(in: scene) { $0.kind == .note }.map(\.tag.style)
      return zip(styles, styles.dropFirst()).count { $0 != "principle" && $1 == "principle" }
    }
    // A margin that is full has room for none.
    #expect(counts.allSatisfy { $0 <= 4 } && counts.count { $0 == 0 } <= 1, "\(counts)")
  }

  @Test(arguments: ["multi-paxos-leader-crash", "raft-replication", "zab-leader-crash"])
  func `a story shows who has stored a command`(name: String) throws {
    let stories = try pictures(of: name, seeds: 3).map(\.scene).filter(runsDown)
    try #require(stories.count > 2)
    #expect(stories.count { $0.items.contains { $0.tag.style == "entry" } } * 2 > stories.count)
  }

  @Test(arguments: ["raft-client-retry", "zab-leader-crash", "multi-paxos-leader-crash"])
  func `the round that a leader begins before it falls has a line to each cell`(name: String) throws {
    for (run, scene, call) in try pictures(of: name) where !runsDown(scene) {
      let fall = try #require(run.events.first { $0.kind == .crash })
      let lines = drawn(in: scene)
      for store in run.events where store.kind == .append && store.node != fall.node {
        let cause = run.events.first { $0.kind == .receive && $0.node == store.node && $0.time == store.time }
        guard let message = cause?.message, run.message(message).source == fall.node,
          scene.items.count(where: {
            $0.tag.kind == .pillText && $0.tag.style == "entry" && $0.tag.node == run.name(store.node)
          }) > 1
        else { continue }
        #expect(lines.contains(Int(message.index)), "\(call): \(run.name(store.node))")
      }
    }
  }

  @Test func `the timeout of a successor is told before the election that the picture leaves out`() throws {
    for seed in 0..<10 as Range<UInt64> {
      let run = try run("multi-paxos-leader-crash", seed: seed, ["nodes": "5"])
      let facts = RunFacts(of: run, in: library)
      guard facts.elections.count == 2, facts.elections[1].candidacies.count == 1 else { continue }
      #expect(Caption(of: facts).callouts.contains { $0.at == facts.elections[1].start }, "seed \(seed)")
    }
  }

  @Test func `a simulated overview ends in its last tear`() throws {
    var torn = 0
    for (_, scene, call) in try pictures(of: "raft-witness", orientation: .right) {
      let above = overview(of: scene)
      guard let tear = boxes(in: above, where: { $0.kind == .fold }).map(\.maxX).max(),
        let end = boxes(in: above, where: { $0.kind == .lane }).map(\.maxX).max()
      else { continue }
      torn += 1
      #expect(end <= tear || end - tear > 70, "\(call)")
    }
    #expect(torn > 2)
  }

  @Test func `the box of a cut is open where the cut goes on beyond a window`() throws {
    let cut = ["at: 500ms, partition: [[leader], [others]], oneWay: true", "at: 1500ms, heal: all"]
    let run = try ownRun(seed: 3, nodes: 5, seconds: 2, cut)
    let scene = try scene(run) { ($0.from, $0.to, $0.orientation) = (.milliseconds(470), .milliseconds(560), .down) }
    let outlines = scene.items.compactMap { item -> Path? in
      if item.tag.style == "enclosure", case .stroke(let path, _) = item.shape { path } else { nil }
    }
    try #require(outlines.count == 1)
    #expect(!outlines[0].elements.contains(.close))
  }

  @Test func `a replica that has all items late is not said to lack all`() throws {
    for seed in 0..<12 as Range<UInt64> {
      let facts = RunFacts(of: try run("crdt-growing-set", seed: seed, ["nodes": "9"]), in: library)
      let scene = try Figure.named("convergence").scene(facts, FigureOptions(), FixedTextMeasurer())
      #expect(!words(in: scene) { $0.kind == .label }.contains { $0.hasPrefix("all") }, "seed \(seed)")
    }
  }
}
