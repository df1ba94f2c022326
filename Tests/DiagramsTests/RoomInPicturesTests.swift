import Diagrams
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// What repeats itself gives up its room to what does not.
struct RoomInPicturesTests: SpaceTimeCases {
  @Test(arguments: 0..<4 as Range<UInt64>)
  func `of many commands that go alike a story has two, after the election, and counts the others`(seed: UInt64) throws
  {
    let run = try run("multi-paxos-steady", seed: seed, ["nodes": "\(5 + seed % 2)"])
    let scene = try scene(run) { $0.orientation = .down }
    let axis = try #require(scene.truth.axis)
    let requests = run.events.filter { $0.kind == .request }.map(\.time.microseconds)
    #expect(requests.map(axis.contains) == [true, true, false, false, false] && axis.contains(0))
    #expect(words(in: scene) { $0.style == "left out" }.last?.contains(": three more commands are committed") == true)
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test(arguments: [("20s", false), ("60s", true), ("90s", true)])
  func `routine that takes the last two thirds of a run is left out`(duration: String, isLeftOut: Bool) throws {
    let scene = try scene(try run("raft-twenty-seconds", seed: 3, ["duration": duration]))
    #expect(words(in: scene) { $0.kind == .legendText }.contains { $0.contains("the last ") } == isLeftOut)
  }

  @Test(arguments: 0..<3 as Range<UInt64>)
  func `the arrows of clients stand on the bars of a texture, and not in them`(seed: UInt64) throws {
    let scene = try scene(try run("etcd", seed: seed, ["nodes": "\(5 + seed)", "heartbeat": "20ms"]))
    let bars = boxes(in: scene) { $0.kind == .bar }
    let clients = boxes(in: scene) { $0.kind == .mark && ["request", "response"].contains($0.style) }
    #expect(!bars.isEmpty && !clients.isEmpty)
    #expect(!clients.contains { client in bars.contains { $0.touches(client.inset(by: 1.5)) } })
  }

  @Test(arguments: 0..<4 as Range<UInt64>)
  func `a stale read among many nodes is enlarged, behind the write that it misses`(seed: UInt64) throws {
    let scene = try scene(try run("raft-stale-read", seed: seed, ["nodes": "\(5 + seed)"]))
    #expect(words(in: scene) { $0.kind == .subtitle }.joined(separator: " ").contains("Key messages only"))
    let enlargement = try #require(boxes(in: scene) { $0.style == "enlarged" }.first)
    #expect(boxes(in: scene) { $0.style == "violation" }.count { enlargement.contains($0.center) } == 1)
    #expect(boxes(in: scene) { $0.style == "commit" }.contains { enlargement.contains($0.center) })
    #expect(scene.title == "Broken: a client reads 1, though x=2 was acknowledged")
    #expect(scene.truth.told.make().count { $0.text.lowercased().contains("stale read") } == 1)
    expectTruth(of: scene, "seed \(seed)")
  }
}
