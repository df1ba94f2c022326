import Diagrams
import Scenes
import Testing
import Timelines

/// Room and words go to what a run is about.
struct EconomyTests: SpaceTimeCases {
  @Test(arguments: 0..<4 as Range<UInt64>)
  func `a suspicion that all share is not written at every lane`(seed: UInt64) throws {
    let labels = try words(in: scene(run("omega-paxos-crash", seed: seed, ["nodes": "9"]))) { $0.kind == .label }
    #expect((1...3).contains(labels.count { $0 == "suspects A" }))
  }

  @Test(arguments: 0..<4 as Range<UInt64>)
  func `remarks on equal steps give their reason once`(seed: UInt64) throws {
    let said = try words(in: scene(run("plumtree", seed: seed))) { $0.kind == .note }.joined(separator: " ")
    #expect(said.ranges(of: "announces").count == 2 && said.ranges(of: "pruned").count == 1, "\(said)")
  }

  @Test(arguments: [(2_500, true), (500, false)])
  func `a long silence before the first message is torn`(start: Int, isTorn: Bool) throws {
    let events = stride(from: start, to: 4_000, by: 200).map { "  - {at: \($0)ms, propose: x+=1, to: A}\n" }
    let scene = try scene(run(written: "protocol: caspaxos\nnodes: 4\nduration: 4s\nevents:\n" + events.joined()))
    #expect(words(in: scene) { $0.kind == .subtitle }.joined().contains("torn") == isTorn)
    expectTruth(of: scene, "from \(start) ms")
  }

  @Test func `a crowd of messages after a silence has most of the axis`() throws {
    let broken = try run("omega-paxos-swarm", seed: 95, ["flaws": "forgetsPromises", "until": "violation"])
    let lines = boxes(in: try scene(broken)) { $0.kind == .arrow }
    #expect((lines.map(\.maxX).max() ?? 0) - (lines.map(\.minX).min() ?? 0) > 350)
  }

  @Test(arguments: [("paxos", "halfIsEnough", 42), ("pbft", "smallQuorum", 165)])
  func `the shortest run that breaks a rule has room for its signs`(system: String, flaw: String, seed: UInt64) throws {
    let scene = try scene(run("\(system)-swarm", seed: seed, ["flaws": flaw, "until": "violation"]))
    let axis = boxes(in: scene) { $0.kind == .axis }
    #expect((axis.map(\.maxY).max() ?? 0) - (axis.map(\.minY).min() ?? 0) > 125)
  }

  @Test func `every piece of a torn enlargement has a number on its axis`() throws {
    for nodes in 8...9 {
      let scene = try scene(run("phi-accrual", seed: 3_919, ["nodes": "\(nodes)"])) { $0.orientation = .right }
      let ticks = boxes(in: scene) { $0.style == "tick" }
      let pieces = boxes(in: scene) { $0.kind == .axis && $0.style != "tick" }
      let last = pieces.filter { $0.minY == pieces.map(\.minY).max() && $0.width > 50 }
      #expect(!last.isEmpty && last.allSatisfy { piece in ticks.contains(where: piece.inset(by: -1).touches) })
    }
  }

  @Test func `a restart right after a crash does not hide its cross`() throws {
    let events = "events: [{at: 900ms, crash: follower 1}, {at: 901ms, restart: stopped}]"
    let scene = try scene(run(written: "protocol: raft\nnodes: 3\nduration: 1500ms\n" + events)) {
      ($0.orientation, $0.enlargements) = (.right, false)
    }
    let signs = scene.items.map(\.tag.kind).filter { $0 == .crash || $0 == .restart }
    #expect(signs.first == .restart && signs.last == .crash)
  }
}
