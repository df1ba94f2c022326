import Diagrams
import Dialects
import Facts
import Testing
import Timelines

@testable import Scenes

/// Scenario files as their authors write them: five to nine nodes with real names, seconds of routine, a fault or two.
struct OwnScenarioTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<10

  private func run(
    of system: String = "raft", seed: UInt64, nodes: Int? = nil, seconds: Int, loss: Int = 0, _ events: String...
  ) throws -> Timeline {
    try ownRun(of: system, seed: seed, nodes: nodes, seconds: seconds, loss: loss, events)
  }

  /// Two followers, as a rule, are cut off for long enough to stand.
  private func minorityCut(seed: UInt64) throws -> Timeline {
    try run(
      seed: seed, nodes: 5, seconds: 2, loss: 1, "at: 470ms, propose: x=1, to: leader",
      "at: 520ms, partition: [[etcd-2, etcd-3], [others]]", "at: \(720 + 10 * seed)ms, heal: all")
  }

  @Test func `the lanes of a story have whole names, in smaller letters or in two rows if need be`() throws {
    for seed in Self.seeds {
      let run = try run(seed: seed, nodes: 7, seconds: 2, "at: 900ms, crash: leader")
      let scene = try scene(run) { $0.orientation = .down }
      #expect(Set(words(in: scene) { $0.kind == .laneName }).isSubset(of: run.nodes), "seed \(seed)")
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `the deposition that a headline tells of is enlarged`() throws {
    var told = 0
    for seed in 0..<UInt64(40) {
      let run = try minorityCut(seed: seed)
      let scene = try scene(run)
      guard scene.title.contains("deposes"), !runsDown(scene) else { continue }
      told += 1
      let lead = RunFacts(of: run, in: library).leaderships[0]
      #expect(isEnlarged(lead.node, at: lead.stretch.to, of: run, in: scene), "seed \(seed)")
    }
    #expect(told >= 5)
  }

  @Test func `of the standstills that a headline adds up, the end of the longest is enlarged`() throws {
    var told = 0
    for seed in 0..<UInt64(20) {
      let run = try run(
        seed: seed, seconds: 2, "at: 500ms, partition: [[leader], [others]]", "at: 900ms, heal: all",
        "at: 1300ms, crash: leader", "at: 1700ms, propose: x=1, to: leader")
      let (scene, facts) = (try scene(run), RunFacts(of: run, in: library))
      guard scene.title.hasSuffix("in all"),
        let longest = facts.withoutWrites.dropFirst().max(by: { $0.length < $1.length })
      else { continue }
      told += 1
      let vote = run.events.first { $0.kind == .receive && $0.time == longest.to }
      #expect(vote.map { drawn(in: scene).contains(Int($0.message.index)) } == true, "seed \(seed)")
    }
    #expect(told >= 10)
  }

  @Test func `the disc of a count of votes stands at a candidate`() throws {
    for (run, scene, call) in try pictures(of: "raft-split-vote") where run.nodes.count > 6 && !runsDown(scene) {
      let ribbons = boxes(in: scene) { $0.kind == .ribbon }
      let stems = boxes(in: scene) { $0.style == "pin" || $0.style == "beak" }.map { $0.inset(by: -14) }
      for disc in texts(in: scene, where: { $0.kind == .calloutDigit }).map(\.text.position)
      where disc.y < ribbons.map(\.maxY).max() ?? 0 {
        #expect(stems.contains { $0.contains(disc) }, "\(call)")
      }
    }
  }

  @Test func `in a window of many lanes, only a loss by chance has a large cross`() throws {
    for seed in Self.seeds {
      let scene = try scene(run(of: "viewstamped", seed: seed, seconds: 2, "at: 1s, crash: leader")) {
        ($0.from, $0.to, $0.orientation, $0.gist) = (.milliseconds(900), .milliseconds(1_600), .right, false)
      }
      let crosses = boxes(in: scene) { $0.kind == .lostCross }
      #expect(!crosses.isEmpty && crosses.allSatisfy { $0.width < 6 }, "seed \(seed)")
    }
  }

  @Test func `a silence that is measured is as long as a timeout`() throws {
    var lengths: [Double] = []
    for seed in 0..<UInt64(40) {
      let measures = words(in: try scene(minorityCut(seed: seed))) { $0.style == "timeout" }
      lengths += measures.compactMap { $0.split(whereSeparator: \.isWhitespace).compactMap { Double($0) }.first }
    }
    #expect(lengths.count >= 3 && lengths.allSatisfy { $0 >= 150 })
  }

  @Test(arguments: [3, 10])
  func `no ring of a restart lies on the cross of its crash, and the legend knows the sign of both`(length: Int) throws
  {
    for seed in Self.seeds {
      let run = try run(
        seed: seed, seconds: 3, "at: 700ms, crash: etcd-1", "at: \(700 + length)ms, restart: etcd-1",
        "at: 1200ms, partition: [[leader], [others]]", "at: 2300ms, heal: all")
      let scene = try scene(run) { $0.orientation = .right }
      let crosses = boxes(in: scene) { $0.kind == .crash }
      let rings = boxes(in: scene) { $0.kind == .restart }.filter { ring in
        crosses.contains { ($0.center - ring.center).length < 9 }
      }
      #expect(rings.allSatisfy { ring in crosses.contains { $0.corners.allSatisfy(ring.contains) } }, "seed \(seed)")
      #expect(rings.isEmpty != scene.saysWhole("crash and quick restart"), "seed \(seed)")
    }
  }

  @Test func `no disc lies on the words of a tear`() throws {
    for seed in Self.seeds {
      let run = try run(
        seed: seed, nodes: 5, seconds: 6, loss: 1, "at: 1660ms, crash: etcd-1", "at: 1663ms, restart: etcd-1",
        "at: 3690ms, crash: etcd-3", "at: 4290ms, restart: etcd-3", "at: 4612ms, propose: x=1, to: leader")
      let scene = try scene(run)
      let digits = texts(in: scene) { $0.kind == .calloutDigit }.map { OrientedBox($0.text).grown(by: 4) }
      let tears = texts(in: scene) { $0.kind == .foldText }.map { OrientedBox($0.text) }
      #expect(!tears.contains { digits.contains(where: $0.overlaps) }, "seed \(seed)")
    }
  }

  @Test(arguments: [3, 8])
  func `what is sent to a node that is down is not in the colour of a loss`(seconds: Int) throws {
    for seed in Self.seeds {
      let scene = try scene(run(of: "viewstamped", seed: seed, seconds: seconds, "at: 1s, crash: leader"))
      let loud = scene.items.filter { item in
        guard ["lost", "round lost"].contains(item.tag.style), case .fill(_, let color) = item.shape else {
          return false
        }
        return color == Theme.light.fail
      }
      #expect(loud.isEmpty, "seed \(seed)")
    }
  }

  @Test func `heartbeats that all arrive leave no holes among the bars`() throws {
    var textures = 0
    for seed in 0..<UInt64(20) {
      // Beside a few commands only, the crash would have a strip of its own.
      let commands = (0..<25).map { "at: \([756, 3_000, 4_500][$0 % 3])ms, propose: x=\($0), to: leader" }
      let run = try ownRun(
        seed: seed, nodes: 5, seconds: 5, ["at: 1700ms, crash: leader", "at: 2s, restart: stopped"] + commands)
      let scene = try scene(run)
      let bars = run.nodes.map { node in boxes(in: scene) { $0.kind == .bar && $0.node == node } }
      if !bars.joined().isEmpty { textures += 1 }
      let holes = bars.map { zip($0, $0.dropFirst()).count { $1.minX - $0.maxX > 3 } }
      // The crash leaves one.
      #expect(holes.allSatisfy { $0 <= 1 }, "seed \(seed): \(holes)")
    }
    #expect(textures >= 10)
  }

  @Test func `a lead is named in its ribbon or beside it, not in both`() throws {
    for seed in 0..<UInt64(20) {
      let start = 5_000 + 15 * seed
      let run = try run(
        of: "multi-paxos", seed: seed, nodes: 7, seconds: 6, "at: \(start)ms, partition: [[leader], [others]]",
        "at: \(start + 200)ms, heal: all", "at: 1171ms, crash: etcd-1", "at: 1571ms, restart: etcd-1",
        "at: 4297ms, crash: etcd-2", "at: 4897ms, restart: etcd-2")
      let said = words(in: try scene(run)) { [.roleWord, .label].contains($0.kind) }
      let terms = said.filter { $0.contains("leads b") }.compactMap { $0.split(separator: " ").last }
      #expect(Set(terms).count == terms.count, "seed \(seed)")
    }
  }

  @Test(arguments: ["paxos-basic", "caspaxos-collision"])
  func `of two heads that lie on each other, one has a rim of paper`(name: String) throws {
    var piles = 0
    for (run, scene, call) in try pictures(of: name, seeds: 3) {
      let acknowledgements = Set(run.messages.indices.filter { run.messages[$0].messageClass == .ok })
      let above = overview(of: scene).items.count == scene.items.count ? [] : overview(of: scene).items
      let heads = scene.items.filter {
        $0.tag.kind == .arrowHead && acknowledgements.contains($0.tag.message ?? -1) && !above.contains($0)
      }
      .compactMap { $0.shape.path?.bounds?.center }
      let rims = boxes(in: scene) { $0.style == "casing" }
      for (place, head) in heads.enumerated() where heads[..<place].contains(where: { ($0 - head).length < 3 }) {
        piles += 1
        #expect(rims.contains { $0.contains(head) }, "\(call)")
      }
    }
    #expect(piles > 0)
  }

  @Test func `a late victory has its millisecond, as its axis has`() throws {
    for seed in Self.seeds {
      let run = try run(seed: seed, seconds: 3, "at: 2s, partition: [[leader], [others]]", "at: 2600ms, heal: all")
      let victory = RunFacts(of: run, in: library).leaderships[1].stretch.from
      let scene = try scene(run)
      guard scene.saysWhole("leads at 2") else { continue }
      #expect(scene.saysWhole("leads at \(Double((victory.microseconds + 500) / 1_000) / 1_000) s"), "seed \(seed)")
    }
  }
}
