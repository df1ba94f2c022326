import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// A headline says what happens in its picture, also where the lead stays where it is.
struct WindowHeadlineTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<6
  private static let systems = ["raft", "multi-paxos", "viewstamped"]

  private func caption(_ run: Timeline, _ from: Int64, _ to: Int64) -> Caption {
    Caption(of: RunFacts(of: run, in: library).seen(from: .milliseconds(from), to: .milliseconds(to)))
  }

  private func remarks(_ caption: Caption) -> [String] { caption.callouts.map(\.text.plain) }

  private func leaders(of run: Timeline) -> [String] {
    RunFacts(of: run, in: library).leaderships.map { run.name($0.node) }
  }

  private func namesOnlyTime(_ headline: String) -> Bool {
    ["Messages from", "No messages", " all the time ", "lead at once"].contains(where: headline.contains)
  }

  @Test(arguments: systems)
  func `a window around the end of any fault says more than the time`(system: String) throws {
    let faults = [
      ("crash: follower 1", "restart: stopped"), ("pause: follower 2", "resume: stopped"),
      ("pause: leader", "resume: stopped"), ("partition: [[leader], [others]]", "heal: all"),
      ("partition: [[follower 1], [others]], oneWay: true", "heal: all"),
    ]
    for seed in Self.seeds {
      for (begin, end) in faults {
        let run = try ownRun(of: system, seed: seed, seconds: 2, ["at: 600ms, \(begin)", "at: 1500ms, \(end)"])
        for (from, to) in [(500, 700), (1_400, 1_700)] as [(Int64, Int64)] {
          let headline = caption(run, from, to).headline
          #expect(!namesOnlyTime(headline), "seed \(seed), \(begin), from \(from): \(headline)")
        }
      }
    }
  }

  @Test(arguments: ["quorum-store-refuses", "paxos-duelling", "chandy-lamport", "three-phase-commit-crash", "caspaxos"])
  func `of any protocol, a window with a remark on what happens has a headline on that`(name: String) throws {
    let facts = RunFacts(of: try run(name, seed: 3), in: library)
    let instants = Caption(of: facts).callouts.map(\.at).filter { $0 > .milliseconds(4) && $0 < facts.end }
    var told = 0
    for at in instants {
      let caption = Caption(of: facts.seen(from: at - Elapsed.milliseconds(3), to: at + .milliseconds(3)))
      guard caption.callouts.contains(where: { $0.at == at }) else { continue }
      told += 1
      #expect(!namesOnlyTime(caption.headline) && !caption.headline.contains(". "), "\(at): \(caption.headline)")
    }
    #expect(told > 0)
  }

  @Test(arguments: ["raft", "multi-paxos"])
  func `a leader that wakes is known to have led, and one remark tells how that ends`(system: String) throws {
    for seed in Self.seeds {
      let run = try ownRun(
        of: system, seed: seed, seconds: 2, ["at: 600ms, pause: leader", "at: 1500ms, resume: stopped"])
      let (caption, old) = (caption(run, 1_400, 1_700), leaders(of: run).dropLast().last ?? "")
      #expect(caption.headline.hasPrefix("\(old) wakes as leader"), "seed \(seed): \(caption.headline)")
      #expect(remarks(caption).count == 2 && remarks(caption)[0].hasPrefix("\(old) is paused already, as leader of"))
    }
  }

  @Test func `an old leader behind a cut is told from the one in power`() throws {
    for seed in Self.seeds {
      let run = try ownRun(
        seed: seed, seconds: 2, ["at: 600ms, partition: [[leader], [others]]", "at: 1500ms, heal: all"])
      let names = leaders(of: run).suffix(2)
      let (old, new) = (names.first ?? "", names.last ?? "")
      #expect(
        caption(run, 1_300, 1_450).headline.hasPrefix("\(old), cut off, still believes it leads, but \(new) leads"))
      #expect(caption(run, 1_400, 1_700).headline.hasPrefix("After the heal the old leader \(old) steps down"))
    }
  }

  @Test(arguments: systems)
  func `no remark is said twice side by side`(system: String) throws {
    for seed in Self.seeds {
      let events = [
        "at: 500ms, crash: follower 1", "at: 550ms, crash: follower 1",
        "at: 800ms, partition: [[follower 1], [others]], oneWay: true",
        "at: 850ms, partition: [[follower 2], [others]], oneWay: true", "at: 900ms, heal: all",
      ]
      let told = remarks(caption(try ownRun(of: system, seed: seed, nodes: 9, seconds: 1, events), 700, 1_000))
      #expect(told.count { $0.contains("down already") } == 1, "seed \(seed): \(told)")
      #expect(told.filter { $0.hasPrefix("Healed") } == ["Healed. The two cuts lasted 100 ms and 50 ms."])
    }
  }

  @Test func `a cut that costs nothing is the lesson, and not the first election`() throws {
    for seed in Self.seeds {
      let events = ["at: 900ms, partition: [[follower 1], [others]], oneWay: true", "at: 1400ms, heal: all"]
      let headline = Caption(of: RunFacts(of: try ownRun(seed: seed, seconds: 2, events), in: library)).headline
      #expect(headline.hasSuffix("goes on leading"), "seed \(seed): \(headline)")
    }
  }

  @Test func `what a window cuts off of a time without a primary in power is not measured as whole`() throws {
    for seed in Self.seeds {
      let events = ["at: 500ms, partition: [[leader], [others]]", "at: 501ms, partition: [[etcd-2, etcd-3], [others]]"]
      let run = try ownRun(of: "viewstamped", seed: seed, nodes: 5, seconds: 2, events + ["at: 1200ms, heal: all"])
      let headline = caption(run, 900, 1_900).headline
      #expect(headline.hasPrefix("No primary has a majority for at least"), "seed \(seed): \(headline)")
    }
  }
}
