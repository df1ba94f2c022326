import Diagrams
import Scenarios
import Scenes
import Testing
import Timelines

/// What the labels and remarks of a story say agrees with what it draws, and stands where it is looked for.
struct StoryWordsTests: SpaceTimeCases {
  private func story(_ name: String, nodes: Int, seed: UInt64) throws -> (run: Timeline, scene: Scene) {
    let run = try run(name, seed: seed, ["nodes": "\(nodes)"])
    let scene = try scene(run)
    try #require(runsDown(scene))
    return (run, scene)
  }

  private func boxes(of kind: Scenes.Tag.Kind, in scene: Scene) -> [(message: Int?, box: Rect)] {
    scene.items.filter { $0.tag.kind == kind && $0.tag.style != "bystanders" }.compactMap { item in
      switch item.shape {
      case .stroke(let path, _), .fill(let path, _): path.bounds.map { (item.tag.message, $0) }
      default: nil
      }
    }
  }

  private func drawn(_ messageClass: MessageClass, of run: Timeline, in scene: Scene) -> [Message] {
    Set(boxes(of: .arrow, in: scene).compactMap(\.message)).map { run.messages[$0] }
      .filter { $0.messageClass == messageClass }
  }

  @Test(arguments: [(3, 1), (3, 7), (5, 882), (7, 7_003)] as [(Int, UInt64)])
  func `no label stands at the cross of another message`(nodes: Int, seed: UInt64) throws {
    let scene = try story("raft-lost-vote", nodes: nodes, seed: seed).scene
    let cross = try #require(boxes(of: .lostCross, in: scene).first)
    for label in texts(in: scene, where: { $0.kind == .label && $0.message != cross.message }) {
      let distance = OrientedBox(label.text).distance(to: Segment(cross.box.center, cross.box.center))
      #expect(distance > 17, "\(label.text.string)")
    }
  }

  @Test(
    arguments: [("raft-election", 7, 7_095), ("multi-paxos-failover", 5, 5_722), ("raft-split-vote", 5, 5_905)]
      as [(String, Int, UInt64)])
  func `the ties of crowded remarks are straight and apart`(name: String, nodes: Int, seed: UInt64) throws {
    let ties = boxes(of: .connector, in: try story(name, nodes: nodes, seed: seed).scene).map(\.box)
    #expect(ties.count > 2 && ties.allSatisfy { $0.height == 0 })
    #expect(zip(ties, ties.dropFirst()).allSatisfy { $1.minY - $0.minY > 12 })
  }

  @Test func `where votes would be knotted, the winner has only the requests whose answers count`() throws {
    let (run, scene) = try story("raft-election", nodes: 7, seed: 7_095)
    let asked = drawn(.ask, of: run, in: scene).filter { run.name($0.source) == "F" }.map(\.target)
    #expect(asked.count == 3 && Set(asked) == Set(drawn(.yes, of: run, in: scene).map(\.source)))
  }

  @Test func `a rival is said to lose, and its one request has its refusal`() throws {
    let (run, scene) = try story("raft-election", nodes: 7, seed: 7_095)
    let longer = try story("raft-failover", nodes: 7, seed: 1_234).scene
    #expect(words(in: longer) { $0.kind == .roleWord }.contains("candidate, loses to F"))
    #expect(scene.saysWhole("Both enter t1 and vote for themselves."))
    #expect(drawn(.ask, of: run, in: scene).count { run.name($0.source) == "G" } == 1)
    #expect(drawn(.no, of: run, in: scene).map { run.name($0.target) } == ["G"])
  }

  @Test func `a tally without a message says whose vote it is`() throws {
    let run = try run(written: "{protocol: multi-paxos, nodes: 5, duration: 600ms, network: {loss: 25%}}", seed: 5)
    #expect(try scene(run).saysWhole("A counts one promise, its own."))
  }

  @Test func `a rival whose promises are not drawn is told to get no majority`() throws {
    let (run, scene) = try story("multi-paxos-failover", nodes: 5, seed: 5_722)
    #expect(scene.saysWhole("A gets no majority"))
    #expect(!drawn(.yes, of: run, in: scene).contains { run.name($0.target) == "A" })
  }

  @Test func `no head lies under a pill, and the subtitle promises no restart that is not drawn`() throws {
    let (run, scene) = try story("raft-leader-crash", nodes: 5, seed: 1_015)
    let pills = boxes(of: .pill, in: scene).map(\.box)
    #expect(!boxes(of: .arrowHead, in: scene).contains { head in pills.contains { $0.contains(head.box.center) } })
    #expect(scene.saysWhole("C crashes 307 ms in. Key"))
    #expect(try self.scene(run) { $0.orientation = .right }.saysWhole("and is back 289 ms later"))
  }
}
