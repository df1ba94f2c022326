import Diagrams
import Scenes
import Testing
import Timelines

/// What a reader would stumble over in the picture of a usual run.
struct FinishTests: SpaceTimeCases {
  @Test(arguments: ["raft-minority-partition", "raft-leader-isolated", "raft-split-vote", "paxos-basic"], 0..<3)
  func `in a gist the halo of a label takes nothing from its own line`(name: String, seed: Int) throws {
    let scene = try scene(try run(name, seed: UInt64(seed), ["nodes": "\(5 + seed)"]))
    for (tag, text) in texts(in: scene, where: { $0.kind == .label && $0.message != nil }) {
      for item in scene.items where item.tag.kind == .arrow && item.tag.message == tag.message {
        guard case .stroke(let path, let stroke) = item.shape, case .move(let start)? = path.elements.first,
          case .line(let end)? = path.elements.last
        else { continue }
        let room = OrientedBox(text).distance(to: Segment(start, end)) - stroke.width / 2
        #expect(room > (text.halo?.width ?? 0) - 0.2, "\(text.string)")
      }
    }
  }

  @Test func `a node that is down gives a client no answer`() throws {
    let run = try run("raft-client-retry", seed: 56_598, ["nodes": "7"])
    let scene = try scene(run)
    #expect(run.events.contains { $0.kind == .response && run.name($0.node) == "A" })
    #expect(words(in: scene) { $0.style == "try" }.contains { $0.hasSuffix("down") })
    let story = try self.scene(run) { $0.orientation = .down }
    let marks = story.items.filter { $0.tag.kind == .mark && $0.tag.node == "A" }.map(\.tag.style)
    #expect(marks.contains("miss") && !marks.contains("response"))
    #expect(words(in: story) { $0.kind == .legendText }.contains("client: finds it down"))
  }

  @Test(arguments: [65_379, 1, 2, 3, 4, 5] as [UInt64])
  func `an overwritten entry is enlarged, however often its leader has sent it in vain`(seed: UInt64) throws {
    let scene = try scene(try run("raft-overwritten-entry", seed: seed, ["nodes": "5"]))
    #expect(scene.items.contains { $0.tag.style == "enlarged" })
  }

  @Test(arguments: [24_827, 1, 2, 3] as [UInt64])
  func `where a lead ends in an enlargement, the message that ends it is drawn`(seed: UInt64) throws {
    let run = try run("raft-flapping-link", seed: seed, ["nodes": "7", "heartbeat": "20ms"])
    let states = run.events.filter { $0.kind == .state }
    let lead = try #require(states.first { $0.role == .leader })
    let end = try #require(states.first { $0.node == lead.node && $0.time > lead.time })
    let cause = try #require(run.events.first { $0.kind == .receive && $0.time == end.time && $0.node == end.node })
    let scene = try scene(run)
    let isWhole = scene.items.contains { $0.tag.kind == .arrowHead && $0.tag.message == Int(cause.message.index) }
    let from = "from \(run.name(run.message(cause.message).source))"
    #expect(isWhole || words(in: scene) { $0.style == "happening" }.contains { $0.hasPrefix(from) })
  }

  @Test(arguments: [2_071, 1, 2, 3, 4] as [UInt64])
  func `every try of a client is drawn`(seed: UInt64) throws {
    let run = try run("raft-client-retry", seed: seed, ["nodes": "5"])
    let scene = try scene(run)
    // Each has a line and a head, or comes from the lane of the client in pieces between the other lanes.
    let arrows = boxes(in: scene) { $0.kind == .mark && $0.style == "request" }
    let below = boxes(in: scene) { $0.style == "enlarged" }.first?.minY ?? .infinity
    let upright = Set(boxes(in: scene) { $0.kind == .mark && $0.style == "try" }.map(\.center.x))
    #expect(arrows.count { $0.maxY < below } + 2 * upright.count == 2 * run.events.count { $0.kind == .request })
  }

  @Test(arguments: 0..<3 as Range<UInt64>)
  func `a blocked transaction of many nodes ends with its decision, and its remarks open with capitals`(seed: UInt64)
    throws
  {
    let run = try run("two-phase-commit-blocked", seed: seed, ["nodes": "\(5 + seed)"])
    let scene = try scene(run)
    let decisions = run.events.filter { $0.kind == .decide }
    let drawn = Set(scene.items.filter { $0.tag.kind == .arrowHead }.compactMap(\.tag.message))
    let late = run.events.filter {
      $0.kind == .receive && $0.time > decisions[0].time && drawn.contains(Int($0.message.index))
    }
    #expect(!late.isEmpty && late.allSatisfy { arrival in decisions.contains { $0.time == arrival.time } })
    #expect(boxes(in: scene) { $0.style == "prepared" }.count == run.nodes.count - 1)
    #expect(scene.truth.told.make().allSatisfy { $0.text.first?.isLowercase == false })
  }

  @Test func `a read that waits is tied to its refusal, and one that is answered at once is not`() throws {
    let scene = try scene(try run("etcd", seed: 61_659, ["nodes": "7", "heartbeat": "20ms"]))
    let waits = boxes(in: scene) { $0.style == "wait" }
    // Once in the overview, and once in its enlargement.
    #expect(waits.count == 2 && waits[0].center.y != waits[1].center.y && waits.allSatisfy { $0.width > 80 })
  }

  @Test func `crosses at a wall stand apart, or are one`() throws {
    let crosses = boxes(in: try scene(try run("raft-minority-partition", seed: 7))) { $0.kind == .blockedCross }
    let distances = crosses.flatMap { one in crosses.map { ($0.center - one.center).length } }
    #expect(crosses.count > 4 && distances.allSatisfy { $0 < 0.01 || $0 > 3 })
  }

  @Test(arguments: 0..<3 as Range<UInt64>)
  func `four nodes that split their votes have a gist too`(seed: UInt64) throws {
    let scene = try scene(try run("raft-split-vote", seed: seed, ["nodes": "4"]))
    #expect(words(in: scene) { $0.kind == .subtitle }.joined(separator: " ").contains("Key messages only"))
  }
}
