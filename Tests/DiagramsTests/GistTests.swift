import Diagrams
import Facts
import Foundation
import Scenarios
import Scenes
import Telling
import Testing
import Timelines

/// Pictures of five nodes and more draw the messages that decide their runs, and count the others.
struct GistTests: SpaceTimeCases {
  private static let scenarios = [
    "raft-election", "raft-split-vote", "raft-leader-crash", "raft-failover", "raft-replication", "raft-transfer",
    "paxos-basic", "multi-paxos-failover",
  ]

  private func lanes(of scene: Scene) -> [String] { words(in: scene) { $0.kind == .laneName } }

  @Test(arguments: 0..<16 as Range<UInt64>)
  func `a story draws what elects its last leader and what is lost by chance, and counts all that it leaves out`(
    seed: UInt64
  ) throws {
    let run = try run(
      Self.scenarios[Int(seed % 8)], seed: seed, ["nodes": "\(5 + seed % 3)", "loss": seed < 8 ? "0" : "3%"])
    let scene = try scene(run) { $0.orientation = .down }
    let (drawn, facts) = (drawn(in: scene), RunFacts(of: run, in: library))
    let counted = words(in: scene) { $0.kind == .legendText }.filter { $0.hasPrefix("not drawn") }
      .flatMap { $0.split { !$0.isNumber } }.compactMap { Int($0) }.reduce(0, +)
    let own = run.messages.count { $0.source == $0.target }
    #expect((counted > 0) == scene.saysWhole("Key messages only"))
    #expect(drawn.count + pale(in: scene).count + counted + own == run.messages.count)
    let lead = try #require(facts.leaderships.last)
    // A first election that only sets the scene is left out whole.
    let isPrelude = facts.leaderships.count == 1 && !facts.requests.isEmpty && facts.decisions.isEmpty
    for event in run.events where event.isMessage && !isPrelude {
      let message = run.message(event.message)
      guard message.messageClass == .yes, message.term == lead.term, message.target == lead.node,
        message.source != lead.node
      else { continue }
      let hasCounted = event.kind == .receive && event.time <= lead.stretch.from
      if hasCounted || event.kind == .drop && event.cause == .loss { #expect(drawn.contains(Int(event.message.index))) }
    }
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `a story has bands for its prelude and epilogue, and every fault between them or in them`(seed: UInt64) throws {
    let run = try run("raft-leader-crash", seed: seed, ["nodes": "\(5 + seed % 3)"])
    let scene = try scene(run) { $0.orientation = .down }
    let (axis, bands) = (try #require(scene.truth.axis), words(in: scene) { $0.style == "left out" })
    #expect(bands.first?.hasPrefix("the first \(Elapsed(microseconds: axis.lowerBound)): ") == true, "\(bands)")
    #expect(bands.count == 2 && bands[1].contains("the last "), "\(bands)")
    for event in run.events where [.crash, .restart].contains(event.kind) && !axis.contains(event.time.microseconds) {
      #expect(
        event.kind == .restart && bands.last?.contains(": \(run.name(event.node)) is back") == true, "\(bands)")
    }
  }

  @Test(arguments: 0..<4 as Range<UInt64>)
  func `without the gist, in a whole run and in a part, every vote is drawn`(seed: UInt64) throws {
    let run = try run("raft-election", seed: seed, ["nodes": "7"])
    let votes = Set(run.messages.indices.filter { run.messages[$0].messageClass == .yes })
    #expect(!votes.isSubset(of: drawn(in: try scene(run) { $0.orientation = .down })))
    #expect(votes.isSubset(of: drawn(in: try scene(run) { ($0.orientation, $0.gist) = (.down, false) })))
    #expect(
      votes.isSubset(
        of: drawn(in: try scene(run) { ($0.orientation, $0.gist, $0.from) = (.down, false, .milliseconds(1)) })))
  }

  @Test func `a fold says that there are no messages only where there are none, drawn or not`() throws {
    var folds = 0
    for seed in 0..<12 as Range<UInt64> {
      let run = try run("raft-failover", seed: seed, ["nodes": "5"])
      let instants = run.events.filter(\.isMessage).map(\.time)
      let silences = zip(instants, instants.dropFirst()).map { "\($1 - $0)" }
      for words in words(in: try scene(run), where: { $0.kind == .foldText }) {
        folds += 1
        guard let length = words.firstMatch(of: /no messages for (.*)/)?.1 else { continue }
        let crash = try #require(run.events.first { $0.kind == .crash }).time
        let afterCrash = instants.first { $0 > crash }.map { "\($0 - crash)" }
        #expect(silences.contains(String(length)) || afterCrash == String(length), "seed \(seed): \(words)")
      }
    }
    #expect(folds >= 12)
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `who broadcasts stands between the others, unless an order is asked for; and phases are named`(seed: UInt64)
    throws
  {
    let run = try run("two-phase-commit", seed: seed, ["nodes": "\(6 + seed % 4)"])
    let (scene, names) = (try scene(run), run.nodeIDs.map(run.name))
    let place = try #require(lanes(of: scene).firstIndex(of: names[names.count - 1]))
    #expect((1..<names.count - 1).contains(place))
    #expect(lanes(of: try self.scene(run) { $0.nodes = run.nodeIDs }) == names)
    let phases = words(in: scene) { $0.style == "phase" }
    #expect(phases.count == 2 && phases[0] == "phase 1: prepare" && phases[1].hasSuffix("2: commit"), "\(phases)")
  }

  @Test(arguments: 0..<4 as Range<UInt64>)
  func `a cut of some links stands above the lanes, for messages pass between them, in a texture without pills`(
    seed: UInt64
  ) throws {
    let scene = try scene(run("raft-flapping-link", seed: seed, ["nodes": "\(6 + seed)"])) { $0.enlargements = false }
    let top = try #require(texts(in: scene) { $0.kind == .laneName }.map(\.text.position.y).min())
    let hatched = scene.items.compactMap { item -> Rect? in
      if item.tag.kind == .strip, case .hatch(let path, _) = item.shape { path.bounds } else { nil }
    }
    #expect(hatched.count >= 3 && hatched.allSatisfy { $0.maxY < top })
    #expect(!scene.items.contains { $0.tag.kind == .pill || $0.tag.style == "enlarged" })
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test(arguments: [(6, 7_912), (7, 9_460), (5, 2_668)] as [(Int, UInt64)])
  func `of links that fail again and again one takeover is told and enlarged, and the others are counted`(
    nodes: Int, seed: UInt64
  ) throws {
    let run = try run("raft-flapping-link", seed: seed, ["nodes": "\(nodes)"])
    let (scene, facts) = (try scene(run), RunFacts(of: run, in: library))
    #expect(facts.leaderships.count == 6)
    #expect(scene.saysWhole("C, cut from A, gets no heartbeats") && scene.saysWhole("Four more takeovers"))
    #expect(!scene.saysWhole("The second cut"))
    #expect(scene.items.contains { $0.tag.kind == .arrow && $0.tag.style == MessageClass.yes.word })
    #expect(words(in: scene) { $0.kind == .roleWord }.contains("leads t1"))
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test(arguments: [(6, 1_049), (7, 9_567), (5, 5_946)] as [(Int, UInt64)])
  func `links that fail have a wall each time, and a map, and nothing arrives through it`(
    nodes: Int, seed: UInt64
  ) throws {
    let scene = try scene(run("raft-flapping-link", seed: seed, ["nodes": "\(nodes)"]))
    #expect(scene.items.count { $0.tag.kind == .wall && $0.tag.style == "hatch" } == 3)
    #expect(words(in: scene) { $0.style == "links" }.contains("Links during each cut"))
    expectTruth(of: scene, "seed \(seed)")
  }

  @Test func `the leads that follow a heal are counted beside the takeovers`() throws {
    let run = try run("raft-flapping-link", seed: 602_477, ["nodes": "6"])
    let facts = RunFacts(of: run, in: library)
    let uncut = facts.leaderships.dropFirst().filter { lead in
      !facts.cuts.contains { $0.stretch.holds(at: lead.stretch.from) }
    }
    #expect(uncut.map(\.term.number) == [4, 6])
    #expect(try scene(run).saysWhole("t4 and t6 begin with all links up"))
  }

  @Test func `a split vote among takeovers is not the headline of a picture that tells of the takeovers`() throws {
    let run = try run("raft-flapping-link", seed: 2_104, ["nodes": "5"])
    #expect(RunFacts(of: run, in: library).elections.contains { $0.outcome == .split })
    #expect(try scene(run).title.hasSuffix("as links to the leader fail"))
  }

  @Test func `the log shows the entry that is overwritten, and the copy that has no effect`() throws {
    var (overwritten, copies) = (0, 0)
    for seed in 0..<6 as Range<UInt64> {
      for name in ["raft-overwritten-entry", "raft-client-retry"] {
        let run = try run(name, seed: seed, ["nodes": "\(5 + seed % 5)"])
        let (cells, facts) = (words(in: try scene(run)) { $0.style == "entry" }, RunFacts(of: run, in: library))
        func value(above words: String) -> String? { cells.firstIndex(of: words).map { cells[$0 - 1] } }
        if let old = value(above: "overwritten") {
          overwritten += 1
          let new = value(above: "in its place")
          #expect(facts.overwritings.contains { run.text($0.old) == old && run.text($0.new) == new })
        }
        if let copy = value(above: "same request: skipped") {
          copies += 1
          #expect(copy == value(above: "takes effect"))
          #expect(
            facts.commitments.count { run.text($0.value) == copy } == 1 + cells.count { $0 == "same request: skipped" })
        }
      }
    }
    #expect(overwritten >= 4 && copies >= 4, "\(overwritten), \(copies)")
  }

  @Test func `a crowded enlargement shows its gist among three nodes too`() throws {
    let run = try run("raft-swarm", seed: 3_333)
    func caption(_ scene: Scene) -> String {
      words(in: scene) { $0.kind == .note }.first { $0.hasPrefix("enlarged") } ?? ""
    }
    #expect(caption(try scene(run)).contains("key messages only"))
    #expect(caption(try scene(run) { $0.gist = false }).contains("what reaches a paused node later"))
  }
}
