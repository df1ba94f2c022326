import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// A node that falls beside the only cut costs a picture neither its form nor its lesson.
struct CutAndOutageTests: SpaceTimeCases {
  private static let seeds = 0..<10 as Range<UInt64>

  /// The last node but one crashes while etcd-2 is cut off; with every other seed it comes back.
  private func run(of system: String, seed: UInt64, cutAt start: Int, for length: Int, _ requests: [String] = []) throws
    -> (run: Timeline, fallen: String)
  {
    let (fallen, fall) = ("etcd-\(4 + seed % 5)", start + length * (1 + Int(seed % 3)) / 4)
    let faults = [
      "at: \(start)ms, partition: [[etcd-2], [others]]", "at: \(fall)ms, crash: \(fallen)",
      "at: \(start + length)ms, heal: all",
    ]
    let restart = seed.isMultiple(of: 2) ? [] : ["at: \(fall + 150)ms, restart: \(fallen)"]
    return (try ownRun(of: system, seed: seed, seconds: 2, requests + faults + restart), fallen)
  }

  private func hasRowOfOutcomes(_ scene: Scene) -> Bool { !words(in: scene) { $0.style == "outcome" }.isEmpty }

  @Test(arguments: ["three-phase-commit", "paxos-commit", "paxos", "swim"])
  func `the row of outcomes stays, and the fallen node has a lane of its own`(system: String) throws {
    var rows = 0
    for seed in Self.seeds {
      let (run, fallen) =
        try system == "swim"
        ? run(of: system, seed: seed, cutAt: 200, for: 900)
        : run(of: system, seed: seed, cutAt: 16 + 3 * Int(seed), for: 300, ["at: 10ms, propose: x, to: etcd-1"])
      let scene = try scene(run)
      expectTruth(of: scene, "seed \(seed)")
      #expect(words(in: overview(of: scene)) { $0.kind == .laneName }.contains(fallen), "seed \(seed)")
      rows += hasRowOfOutcomes(scene) ? 1 : 0
    }
    #expect(rows >= 7)
  }

  @Test func `the case that is followed is never that of the node which is down`() throws {
    var cases = 0
    for seed in Self.seeds {
      let (run, fallen) = try run(of: "swim", seed: seed, cutAt: 200, for: 900)
      let row = words(in: try scene(run)) { $0.style == "outcome" }
      #expect(!row.contains { $0.contains(fallen) }, "seed \(seed)")
      cases += row.contains { $0.contains("etcd-2") } ? 1 : 0
    }
    #expect(cases >= 7)
  }

  @Test func `a subtitle that only counts the faults has the length of the cut`() throws {
    for seed in Self.seeds {
      let length = 300 + 7 * Int(seed)
      let (run, _) = try run(of: "paxos", seed: seed, cutAt: 20, for: length, ["at: 10ms, propose: x, to: etcd-1"])
      #expect(Caption(of: RunFacts(of: run, in: library)).subtitle.contains(" \(length) ms"), "seed \(seed)")
    }
  }

  @Test func `a proposer that the cut alone keeps from a quorum is said to wait for the heal`() throws {
    for seed in Self.seeds {
      let (run, _) = try run(of: "paxos", seed: seed, cutAt: 5, for: 300, ["at: 10ms, propose: x, to: etcd-2"])
      let headline = Caption(of: RunFacts(of: run, in: library)).headline
      #expect(headline == "Cut off from a quorum, etcd-2 decides x only after the heal", "seed \(seed)")
    }
  }

  @Test func `a store says whether the node that is down has missed the write`() throws {
    var (missed, spared) = (0, 0)
    for seed in 0..<25 as Range<UInt64> {
      let fallen = "etcd-\(2 + seed / 5 % 4)"
      let events = [
        "at: 10ms, propose: x=1, to: etcd-1", "at: 80ms, crash: \(fallen)", "at: 160ms, propose: x=2, to: etcd-1",
        "at: 450ms, propose: get x, to: etcd-1",
      ]
      let run = try ownRun(of: "quorum-store", seed: seed, seconds: 1, events)
      let headline = Caption(of: RunFacts(of: run, in: library)).headline
      let isReplica = run.events.contains { $0.kind == .learn && run.name($0.node) == fallen }
      if headline.hasPrefix("\(fallen) is down and misses x=2") {
        #expect(isReplica, "seed \(seed)")
        missed += 1
      } else if headline.hasPrefix("\(fallen) crashes, and is not missed") {
        #expect(!isReplica, "seed \(seed)")
        spared += 1
      }
    }
    #expect(missed >= 3 && spared >= 3)
  }

  @Test func `a node that is down refuses nothing, and is cut off from nobody`() throws {
    let store = [
      "at: 10ms, propose: x=1, to: etcd-2", "at: 60ms, crash: etcd-1", "at: 100ms, propose: x=2, to: etcd-1",
      "at: 400ms, propose: get x, to: etcd-2",
    ]
    let paxos = [
      "at: 10ms, propose: x, to: etcd-1", "at: 12ms, crash: etcd-1", "at: 60ms, partition: [[etcd-1], [others]]",
      "at: 100ms, propose: y, to: etcd-3", "at: 400ms, heal: all",
    ]
    for seed in Self.seeds {
      for (system, events) in [("quorum-store", store), ("paxos", paxos)] {
        let run = try ownRun(of: system, seed: seed, seconds: 1, events)
        let headline = Caption(of: RunFacts(of: run, in: library)).headline
        #expect(!headline.contains(/etcd-1 (refuses|is cut off)/), "seed \(seed): \(headline)")
      }
    }
  }

  @Test func `an abort of Paxos Commit names the acceptor by whose word it goes, and shows the call that is lost`()
    throws
  {
    for seed in Self.seeds {
      let events = ["at: 10ms, propose: transfer, to: etcd-1", "at: 12ms, crash: etcd-2"]
      let run = try ownRun(of: "paxos-commit", seed: seed, seconds: 1, events)
      let end = try #require(RunFacts(of: run, in: library).milestones.first { run.text($0.text).hasPrefix("aborts") })
      let word = run.events.first {
        $0.kind == .receive && $0.node == end.node && run.text(run.message($0.message).type) == "phase 1b"
      }
      let informant = run.message(try #require(word).message).source
      #expect(run.text(end.text).contains("it and \(run.name(informant)) lacked 1 of"), "seed \(seed)")
      let call = try #require(run.events.first { $0.kind == .drop })
      #expect(drawn(in: try scene(run)).contains(Int(call.message.index)), "seed \(seed)")
    }
  }
}
