import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Stories of five to nine nodes that follow one node, a majority or a few participants, with their remarks in the margin.
struct SampledStoryTests: SpaceTimeCases {
  private func hasMargin(_ scene: Scene) -> Bool {
    runsDown(scene) && !scene.items.contains { $0.tag.kind == .callout }
  }

  private func lanes(in scene: Scene) -> Set<String> {
    Set(texts(in: scene) { $0.kind == .laneName }.compactMap(\.tag.node))
  }

  @Test(arguments: [
    "raft-lost-vote", "raft-replication", "raft-leader-crash", "paxos-basic", "two-phase-commit",
    "two-phase-commit-blocked", "three-phase-commit", "pbft", "reliable-broadcast", "fast-paxos",
  ])
  func `eight in ten have their remarks in the margin, and all pass the lint`(name: String) throws {
    let pictures = try pictures(of: name)
    let others = pictures.filter { !hasMargin($0.scene) }.map(\.call)
    #expect(others.count <= 2, "\(others)")
    for (_, scene, call) in pictures { #expect(scene.lintFailures == [], "\(call)") }
  }

  @Test(arguments: ["pbft", "reliable-broadcast", "fast-paxos"])
  func `where all tell all, a story has the first broadcast and what the node of its subtitle hears`(name: String)
    throws
  {
    let stories = try pictures(of: name, seeds: 1).filter { runsDown($0.scene) }
    try #require(stories.count > 2)
    for (run, scene, call) in stories {
      let witness = try #require(text(.subtitle, in: scene).firstMatch(of: /what (?:node )?(\w+) hears/), "\(call)").1
      let first = try #require(run.events.first { $0.kind == .send })
      let lines = drawn(in: scene).map { run.message(MessageID($0)) }
      #expect(lines.allSatisfy { $0.source == first.node || run.name($0.target) == witness }, "\(call)")
      #expect(Set(lines.filter { $0.source == first.node }.map(\.target)).count == run.nodes.count - 1, "\(call)")
      let ribbons = scene.items.filter { $0.tag.kind == .ribbon && $0.tag.style?.hasPrefix("stage") == true }
      #expect(ribbons.allSatisfy { $0.tag.node ?? "" == witness }, "\(call)")
    }
  }

  @Test func `the narrow bands of two stages differ without colour`() throws {
    let scene = try scene(run("pbft", seed: 7_975, ["nodes": "7"])) { $0.theme = .print }
    let bands = scene.items.filter { $0.tag.kind == .panel && $0.tag.style == "stage" }
    let edges = bands.count { if case .stroke = $0.shape { true } else { false } }
    // Five nodes have two bands each, of which the later has two edges.
    #expect(edges == 10 && bands.count == 20)
  }

  @Test(arguments: ["three-phase-commit", "raft-leader-crash", "raft-election"])
  func `the bundle or the legend names every node that has no lane`(name: String) throws {
    var bundles = 0
    for (run, scene, call) in try pictures(of: name) where runsDown(scene) {
      let absent = run.nodeIDs.map(run.name).filter { !lanes(in: scene).contains($0) }
      guard !absent.isEmpty else { continue }
      bundles += 1
      let named = words(in: scene) { $0.kind == .legendText || $0.kind == .roleWord }
      #expect(named.count { $0.hasPrefix(absent.joined(separator: ", ") + ": ") } == 1, "\(call)")
    }
    #expect(bundles > 2)
  }

  @Test func `among a few participants are those for whose answers the coordinator has waited longest`() throws {
    for (run, scene, call) in try pictures(of: "three-phase-commit") {
      let coordinator = try #require(run.events.first { $0.kind == .send }).node
      let answers = run.events.filter { $0.kind == .receive && $0.node == coordinator }.map(\.message)
      let lasts = Dictionary(grouping: answers) { run.message($0).type }.values.compactMap(\.last)
      #expect(lasts.count == 2 && drawn(in: scene).isSuperset(of: lasts.map { Int($0.index) }), "\(call)")
    }
  }

  @Test(arguments: ["multi-paxos-steady", "raft-replication"])
  func `where a command has cells, every lane that stores it in the picture has one`(name: String) throws {
    for (_, scene, call) in try pictures(of: name) where runsDown(scene) {
      let cells = words(in: scene) { $0.kind == .pillText }.filter { $0.contains(/^[xy]/) }
      let counts = Dictionary(grouping: cells, by: \.self).mapValues(\.count)
      // The leader's own may give way to a sign, and the last follower's may come too late.
      #expect(counts.values.allSatisfy { $0 >= lanes(in: scene).count - 2 }, "\(call): \(counts)")
    }
  }

  @Test(arguments: ["raft-split-vote", "raft-lost-vote"])
  func `a request for votes has one name in a story`(name: String) throws {
    for (run, scene, call) in try pictures(of: name) where runsDown(scene) {
      let names = texts(in: scene) { $0.kind == .label && $0.message != nil }.filter {
        run.message(MessageID($0.tag.message ?? 0)).messageClass == .ask
      }.map { $0.text.string.replacing(/\st\d+$/, with: "") }
      #expect(Set(names).count == 1, "\(call): \(names)")
    }
  }
}
