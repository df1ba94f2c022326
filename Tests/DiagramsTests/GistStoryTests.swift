import Diagrams
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// In a story of five nodes and more, lines, pills and remarks keep out of each other's way.
struct GistStoryTests: SpaceTimeCases {
  private func boxes(in scene: Scene, where fits: (Scenes.Tag) -> Bool) -> [Rect] {
    scene.items.filter { fits($0.tag) }.compactMap { item in
      switch item.shape {
      case .stroke(let path, _), .fill(let path, _): path.bounds
      default: nil
      }
    }
  }

  @Test(arguments: [(5, 3_161), (7, 545), (5, 29)] as [(Int, UInt64)])
  func `the remark on a lost vote is tied to the height of its cross`(nodes: Int, seed: UInt64) throws {
    let scene = try scene(run("raft-lost-vote", seed: seed, ["nodes": "\(nodes)"]))
    let cross = try #require(boxes(in: scene) { $0.kind == .lostCross }.first).center.y
    let ties = boxes(in: scene) { $0.kind == .connector }
    #expect(ties.contains { abs($0.minY - cross) < 0.5 || abs($0.maxY - cross) < 0.5 })
  }

  @Test func `where time runs right, its disc stands above the cross`() throws {
    let scene = try scene(run("raft-lost-vote", seed: 3_161, ["nodes": "5"])) { $0.orientation = .right }
    let cross = try #require(boxes(in: scene) { $0.kind == .lostCross }.max { $0.minY < $1.minY }).center.x
    #expect(texts(in: scene) { $0.kind == .calloutDigit }.contains { abs($0.text.position.x - cross) < 1 })
  }

  @Test func `two candidates without a vote stand on either side, and are refused by their neighbours`() throws {
    let run = try run("raft-split-vote", seed: 3_237, ["nodes": "6"])
    let scene = try scene(run)
    let lanes = words(in: scene) { $0.kind == .laneName }
    let refusals = Set(scene.items.compactMap { $0.tag.kind == .arrow ? $0.tag.message : nil })
      .map { run.messages[$0] }.filter { $0.messageClass == .no }
    let ends = refusals.map { [$0.target, $0.source].compactMap { lanes.firstIndex(of: run.name($0)) } }
    #expect(Set(ends) == [[0, 1], [5, 4]])
  }

  @Test func `followers lose their pills only where the legend says so`() throws {
    var kinds: Set<Bool> = []
    for seed in 0..<10 as Range<UInt64> {
      let run = try run("raft-election", seed: seed, ["nodes": "7"])
      let scene = try scene(run) { $0.orientation = .down }
      let isOfAll = words(in: scene) { $0.kind == .legendText }.contains("term from here on")
      let nodes = Set(scene.items.compactMap { $0.tag.kind == .pill ? $0.tag.node : nil })
      #expect(isOfAll == (nodes.count == 7), "seed \(seed)")
      kinds.insert(isOfAll)
    }
    #expect(kinds == [true, false])
  }

  @Test func `a ballot of many messages is not squashed, and the answer to its client is level`() throws {
    let scene = try scene(run("paxos-basic", seed: 644, ["nodes": "6"]))
    #expect(runsDown(scene) && scene.height > 700)
    #expect(try #require(boxes(in: scene) { $0.style == "response" }.first).height < 0.01)
  }

  @Test func `a run that six bands would chop up is a strip`() throws {
    #expect(!runsDown(try scene(run("raft-client-retry", seed: 7_121, ["nodes": "7"]))))
  }
}
