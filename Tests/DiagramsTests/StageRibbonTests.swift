import Diagrams
import Dialects
import Facts
import Scenes
import Testing
import Timelines

/// What a node is in the middle of stands in its lane.
struct StageRibbonTests: SpaceTimeCases {
  private func labels(in scene: Scene) -> [(node: String, words: String)] {
    texts(in: scene) { $0.kind == .roleWord && $0.style == "stage" }.map { ($0.tag.node ?? "", $0.text.string) }
  }

  private func ribbons(in scene: Scene, of node: String? = nil) -> [Rect] {
    boxes(in: scene) { $0.kind == .ribbon && $0.style?.hasPrefix("stage") == true && node ?? $0.node == $0.node }
  }

  @Test(arguments: [
    ("three-phase-commit-partition", "precommitted"), ("paxos-commit-crash", "prepared"),
    ("caspaxos-collision", "preparing"),
    ("fast-paxos-collision", "accepted"), ("pbft", "pre-prepared"), ("reliable-broadcast-liar", "echoed"),
    ("generals-signed", "told"), ("gossip-equivocation-signed", "told"), ("total-order", "holds back"),
    ("chandy-lamport", "recorded"), ("quorum-store", "waits"), ("raft-learner", "learner"),
  ])
  func `the stage is named, each word is of its node and lies on a ribbon, and the lint passes`(
    name: String, word: String
  ) throws {
    for (run, scene, call) in try pictures(of: name, seeds: 1) {
      let facts = RunFacts(of: run, in: library)
      #expect(
        (labels(in: scene).map(\.words) + words(in: scene) { $0.kind == .legendText }).contains { $0.hasPrefix(word) },
        "\(call)")
      for (tag, text) in texts(in: scene, where: { $0.kind == .roleWord && $0.style == "stage" }) {
        #expect(ribbons(in: scene, of: tag.node).contains { $0.contains(text.position) }, "\(call): \(text.string)")
      }
      let stages = Stage.all(in: facts, upTo: .max)
      for (node, words) in labels(in: scene)
      where !words.contains(/quorum|in both|learner|decided|^commit$|^abort|no vote/) {
        let own = stages.filter { run.name($0.node) == node }
        #expect(own.contains { "\($0.words[0]) \($0.detail)".contains(words) }, "\(call): \(node) \(words)")
      }
      #expect(facts.liars.allSatisfy { ribbons(in: scene, of: run.name($0.node)).isEmpty }, "\(call)")
      #expect(!scene.items.contains { $0.tag.style == "stub" }, "\(call)")
      #expect(scene.lintFailures == [], "\(call)")
    }
  }

  @Test func `the words of a stage keep off the head of a flat line`() throws {
    #expect(try scene(run("generals-signed", seed: 3160, ["nodes": "8"])).lintFailures == [])
    let part = try scene(run("chandy-lamport", seed: 76838, ["nodes": "8"])) {
      ($0.from, $0.to) = (.zero + .milliseconds(30), .zero + .milliseconds(59))
    }
    #expect(part.lintFailures == [])
  }

  @Test func `a ribbon or a band reaches from the message that begins its stage to the decision`() throws {
    func ribbons(in scene: Scene, of node: String) -> [Rect] {
      self.ribbons(in: scene, of: node)
        + boxes(in: scene) { $0.kind == .panel && $0.style == "stage" && $0.node == node }
    }
    for (run, scene, call) in try pictures(of: "three-phase-commit") {
      func along(_ point: Point) -> Double { runsDown(scene) ? point.y : point.x }
      for mark in scene.truth.marks {
        let end = try #require(
          ribbons(in: scene, of: mark.node).map { along(Point($0.maxX, $0.maxY)) }.max(), "\(call)")
        #expect(abs(end - along(mark.place)) < 0.5, "\(call)")
      }
      for end in scene.truth.ends where end.isArrival && run.text(run.messages[end.message].type) == "canCommit" {
        let first = try #require(ribbons(in: scene, of: run.name(run.messages[end.message].target)).first, "\(call)")
        #expect(abs(along(Point(first.minX, first.minY)) - along(end.place)) < 0.5, "\(call)")
      }
    }
  }

  @Test func `the nodes in which a read meets the write are in both quorums, and no others`() throws {
    var seen = 0
    for (run, scene, call) in try pictures(of: "quorum-store", seeds: 3) {
      let quorums = Quorums(of: run, in: RunFacts(of: run, in: library).dialect).all
      let both = Set(
        scene.items.filter { $0.tag.kind == .ribbon && $0.tag.style == "stage done" }.compactMap(\.tag.node))
      #expect(both == Set(quorums[0].shared(with: quorums[1]).map(run.name)), "\(call)")
      seen += both.count
    }
    #expect(seen > 10)
  }

  @Test func `two commands at once leave the lanes of a log bare, and a read between leaves quorums unnamed`() throws {
    func picture(_ system: String, _ events: String) throws -> Scene {
      try scene(run(written: "protocol: \(system)\nnodes: 4\nduration: 200ms\nevents: [\(events)]\n"))
    }
    let first = #"{at: 10ms, propose: "x=1", to: A}"#
    #expect(try !ribbons(in: picture("pbft", first)).isEmpty)
    #expect(try ribbons(in: picture("pbft", first + #", {at: 15ms, propose: "y=2", to: A}"#)).isEmpty)
    let read = #"{at: 120ms, propose: "get x", to: B}"#
    #expect(try picture("quorum-store", "\(first), \(read)").saysWhole("in both"))
    #expect(
      try !picture("quorum-store", #"\#(first), {at: 60ms, propose: "get y", to: C}, \#(read)"#).saysWhole("in both"))
  }

  @Test func `the side that has committed says so until the other aborts`() throws {
    for (run, scene, call) in try pictures(of: "three-phase-commit-partition", seeds: 1) {
      let committed = run.events.filter { $0.kind == .decide && run.text($0.label) == "commit" }.map {
        run.name($0.node)
      }
      #expect(Set(labels(in: scene).filter { $0.words == "decided commit" }.map(\.node)) == Set(committed), "\(call)")
    }
  }

  @Test func `the pills of CASPaxos show that a node which keeps its own state wipes that of the others`() throws {
    for (_, scene, call) in try pictures(of: "caspaxos-own-state", seeds: 1) {
      #expect(Set(words(in: scene) { $0.kind == .pillText }) == ["x=1", "x=nothing"], "\(call)")
    }
  }

  @Test func `the ribbon of a story says until when its lease lasts`() throws {
    let stories = try pictures(of: "raft-lease-read").filter { runsDown($0.scene) }
    let told = stories.compactMap {
      words(in: $0.scene) { $0.kind == .roleWord }.joined().firstMatch(of: /lease until (\d+)/)?.1
    }
    // The read is at 175 ms, and a lease lasts 100 ms.
    #expect(told.count > 2 && told.allSatisfy { (176..<275).contains(Int($0) ?? 0) })
  }
}
