import Diagrams
import Dialects
import Facts
import Testing
import Timelines

@testable import Scenes

/// A window on many nodes has all its messages as long as they can be followed, and else its key messages.
struct CrowdedWindowTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<6

  /// The leader of seven to nine nodes crashes after a second; a cut comes much later.
  private func failover(of system: String, seed: UInt64) throws -> (run: Timeline, next: Leadership) {
    let events = ["at: 1s, crash: leader", "at: 2500ms, partition: [[etcd-2, etcd-5], [others]]"]
    let run = try ownRun(of: system, seed: seed, nodes: 7 + Int(seed % 3), seconds: 3, events)
    return (run, try #require(RunFacts(of: run, in: library).leaderships.first { $0.stretch.from > .seconds(1) }))
  }

  private func scene(_ run: Timeline, from: Instant, to: Instant, gist: Bool = true) throws -> Scene {
    try scene(run) { ($0.from, $0.to, $0.gist) = (from, to, gist) }
  }

  private func isThinned(_ scene: Scene) -> Bool {
    words(in: scene) { _ in true }.joined(separator: " ").lowercased().contains("key messages")
  }

  /// The consents that a leader takes between an instant and its victory.
  private func votes(for lead: Leadership, since: Instant, in run: Timeline) -> Set<Int> {
    let taken = run.events.filter {
      $0.kind == .receive && $0.node == lead.node && (since...lead.stretch.from).contains($0.time)
    }
    return Set(
      taken.map(\.message).filter { run.message($0).messageClass == .yes && run.message($0).term == lead.term }.map {
        Int($0.index)
      })
  }

  @Test(arguments: ["raft", "multi-paxos", "viewstamped"])
  func `a takeover has far fewer lines, all counted votes, and the axis that was asked for`(system: String) throws {
    var (few, all) = (0, 0)
    for seed in Self.seeds {
      let (run, next) = try failover(of: system, seed: seed)
      let (from, to) = (Instant.milliseconds(900), next.stretch.from + .milliseconds(150))
      let (scene, plain) = (try scene(run, from: from, to: to), try scene(run, from: from, to: to, gist: false))
      (few, all) = (few + drawn(in: scene).count, all + drawn(in: plain).count)
      #expect(!isThinned(plain), "seed \(seed)")
      #expect(votes(for: next, since: from, in: run).isSubset(of: drawn(in: scene)), "seed \(seed)")
      #expect(scene.truth.axis == from.microseconds...to.microseconds, "seed \(seed)")
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
    }
    #expect(few * 2 < all)
  }

  @Test func `votes that are under way as it begins are drawn`() throws {
    var thinned = 0
    for seed in Self.seeds {
      let (run, next) = try failover(of: "raft", seed: seed)
      let from = next.stretch.from - Elapsed.milliseconds(8)
      let scene = try scene(run, from: from, to: from + .milliseconds(70))
      if isThinned(scene) { thinned += 1 }
      #expect(votes(for: next, since: from + .milliseconds(2), in: run).isSubset(of: drawn(in: scene)), "seed \(seed)")
    }
    #expect(thinned > 3)
  }

  @Test func `a vote that arrives after it completes no majority`() throws {
    for seed in Self.seeds {
      let (run, next) = try failover(of: "raft", seed: seed)
      let scene = try scene(run, from: .milliseconds(950), to: next.stretch.from - Elapsed.microseconds(200))
      #expect(!words(in: scene) { $0.kind == .label }.contains { $0.hasPrefix("yes: ") }, "seed \(seed)")
      #expect(scene.title.contains("for at least"), "seed \(seed): \(scene.title)")
    }
  }

  @Test func `mere routine, a moment and some of the nodes keep all their messages`() throws {
    for seed in Self.seeds {
      let (run, next) = try failover(of: "raft", seed: seed)
      let victory = next.stretch.from
      let some = try scene(run) { ($0.from, $0.nodes) = (.seconds(1), Array(run.nodeIDs.dropLast())) }
      let routine = try scene(run, from: .milliseconds(700), to: .milliseconds(900))
      let moment = try scene(run, from: victory - Elapsed.milliseconds(8), to: victory + .milliseconds(4))
      #expect(![some, routine, moment].contains(where: isThinned), "seed \(seed)")
    }
  }

  @Test func `who has lied before it is a liar in it`() throws {
    for seed in Self.seeds {
      let run = try run("reliable-broadcast-liar", seed: seed, ["nodes": "8"])
      let scene = try scene(run, from: .milliseconds(18), to: .milliseconds(78))
      #expect(scene.items.contains { $0.tag.kind == .lane && $0.tag.style == "liar" }, "seed \(seed)")
    }
  }

  @Test func `a follower that joins its leader late is seen to vote`() throws {
    let run = try run("zookeeper", seed: 105, ["nodes": "9"])
    let next = RunFacts(of: run, in: library).leaderships[1]
    let from = next.stretch.from - Elapsed.milliseconds(9)
    let (scene, votes) = (
      try scene(run, from: from, to: from + .milliseconds(1_020)), votes(for: next, since: from, in: run)
    )
    #expect(isThinned(scene) && votes.count == 4 && votes.isSubset(of: drawn(in: scene)))
  }

  @Test func `an overwritten entry is enlarged with its message, although clients ask for the same again later`() throws
  {
    for (nodes, seed) in [(7, 7 as UInt64), (6, 125)] {
      let run = try run("raft-clients", seed: seed, ["nodes": "\(nodes)", "duration": "20s"])
      let lost = try #require(RunFacts(of: run, in: library).overwritings.first)
      let scene = try scene(run, from: .milliseconds(500), to: .seconds(20))
      #expect(isEnlarged(lost.node, at: lost.at, of: run, in: scene), "seed \(seed)")
    }
  }

  @Test func `the neighbourhood of a commit has its request, and is about that although a node is down`() throws {
    for seed in Self.seeds {
      let run = try ownRun(
        seed: seed, seconds: 2, ["at: 600ms, crash: follower 1", "at: 1s, propose: x=1, to: leader"])
      let window = try #require(RunFacts(of: run, in: library).window(around: .commit))
      #expect(window.from == .milliseconds(980), "seed \(seed)")
      #expect(try scene(run, from: window.from, to: window.to).title.hasPrefix("One command committed"), "seed \(seed)")
    }
  }
}
