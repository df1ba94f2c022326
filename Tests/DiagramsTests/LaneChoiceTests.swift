import Diagrams
import Scenes
import Testing
import Timelines

/// Which nodes have a lane among five to nine, and in which order.
struct LaneChoiceTests: SpaceTimeCases {
  @Test(arguments: [
    "raft-lost-vote", "raft-split-vote", "raft-election", "raft-leader-crash", "raft-flapping-link", "paxos-basic",
    "paxos-duelling", "multi-paxos-leader-crash",
  ])
  func `a node without a lane is named as left out`(name: String) throws {
    for seed in 4_712..<4_724 as Range<UInt64> {
      let run = try run(name, seed: seed, ["nodes": "\(7 + seed % 3)"])
      let lines = texts(in: try scene(run)) { _ in true }.filter { tag, text in
        tag.kind == .laneName || tag.kind == .legendText || ["bystanders", "links"].contains(tag.style)
          || text.string.contains("without") || text.string.hasSuffix("not drawn")
      }
      let named = Set(lines.flatMap { $0.text.string.split { !$0.isLetter } }.map(String.init))
      let isCounted = lines.contains { $0.tag.style == "bystanders" }
      #expect(isCounted || named.isSuperset(of: run.nodeIDs.map { run.name($0) }), "seed \(seed)")
    }
  }

  /// How many lanes a line passes on average: on other lanes, other key messages are drawn.
  private func passings(in run: Timeline, _ change: (inout FigureOptions) -> Void = { _ in }) throws -> Double {
    let scene = try scene(run, change)
    expectTruth(of: scene, run.header.title)
    let lanes = texts(in: scene) { $0.kind == .laneName }.map(\.text).sorted {
      ($0.position.y, $0.position.x) < ($1.position.y, $1.position.x)
    }
    func place(_ node: NodeID) -> Int { lanes.firstIndex { $0.string == run.name(node) } ?? 0 }
    let lines = drawn(in: scene).map { run.message(MessageID($0)) }
    let passed: [Int] = lines.map { max(abs(place($0.source) - place($0.target)) - 1, 0) }
    return Double(passed.reduce(0, +)) / Double(lines.count)
  }

  @Test(arguments: ["caspaxos-collision", "caspaxos-own-state", "quorum-store-stale"], 0..<4 as Range<UInt64>)
  func `without a gist too, nodes that talk stand near each other`(name: String, seed: UInt64) throws {
    let run = try run(name, seed: seed, ["nodes": "9"])
    #expect(try 4 * passings(in: run) <= 3 * passings(in: run) { $0.nodes = Array(run.nodeIDs) })
  }

  @Test(arguments: 0..<4 as Range<UInt64>)
  func `nodes without a message have no lanes, and the legend names them`(seed: UInt64) throws {
    let run = try run("quorum-store-stale", seed: seed, ["nodes": "\(8 + seed % 2)"])
    let busy = Set(run.messages.flatMap { [$0.source, $0.target] })
    let idle = run.nodeIDs.filter { !busy.contains($0) }.map { run.name($0) }.joined(separator: ", ")
    let scene = try scene(run)
    #expect(words(in: scene) { $0.kind == .legendText }.contains("no messages, so no lanes: \(idle)"))
    #expect(Set(words(in: scene) { $0.kind == .laneName }) == Set(busy.map { run.name($0) }))
  }

  @Test func `a ring keeps its order`() throws {
    let run = try run("chang-roberts", seed: 1, ["nodes": "8"])
    #expect(try words(in: scene(run)) { $0.kind == .laneName }.prefix(8).joined() == "ABCDEFGH")
  }
}
