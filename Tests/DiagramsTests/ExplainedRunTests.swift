import Diagrams
import Dialects
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// A picture of many nodes says who is who, what messages are for and what is waited for, and each is true of the run.
struct ExplainedRunTests: SpaceTimeCases {
  /// Of five to nine nodes.
  private func fivePictures(of name: String, orientation: FigureOptions.Orientation? = nil) throws -> [(
    run: Timeline, scene: Scene, call: String
  )] {
    try (5...9).map { nodes in
      let seed = RandomRunLegibilityTests.seed(3 * nodes + name.count) % 100_000
      let run = try run(name, seed: seed, ["nodes": "\(nodes)"])
      return (run, try scene(run) { $0.orientation = orientation }, "\(name) --set nodes=\(nodes) --seed \(seed)")
    }
  }

  @Test(arguments: [
    ("generals-four", "order", "commander"), ("three-phase-commit", "canCommit", "coordinator"),
    ("paxos-commit", "prepare", "leader"), ("kubernetes-lease", "record", "store"),
  ])
  func `a node has under its name the part that its messages show`(name: String, type: String, part: String) throws {
    for (run, scene, call) in try fivePictures(of: name) {
      let senders = Set(run.messages.filter { run.text($0.type) == type }.map { run.name($0.source) })
      let called = texts(in: scene) { $0.style == "part" }.filter { $0.text.string == part }.compactMap(\.tag.node)
      #expect(senders.count == 1 && Set(called) == senders, "\(call)")
    }
  }

  @Test(arguments: ["pbft", "reliable-broadcast", "paxos-commit", "fast-paxos", "swim-crash", "caspaxos-collision"])
  func `a remark on what messages are for is printed where one of them is drawn`(name: String) throws {
    var printed = 0
    for (run, scene, call) in try fivePictures(of: name) {
      let facts = RunFacts(of: run, in: library)
      for remark in Caption(of: facts).callouts where remark.tellsSending {
        let sent = run.events.filter { $0.kind == .send && $0.time == remark.at && $0.node == remark.node }
        let deeds = sent.compactMap { facts.dialect.deed(ofType: run.text(run.message($0.message).type)) }
        #expect(deeds.contains { remark.text.plain.hasSuffix(" \($0).") }, "\(call): \(remark.text.plain)")
        guard scene.saysWhole(remark.text.plain) else { continue }
        printed += 1
        #expect(sent.contains { drawn(in: scene).contains(Int($0.message.index)) }, "\(call): \(remark.text.plain)")
      }
    }
    #expect(printed >= 3)
  }

  @Test(arguments: ["three-phase-commit-crash", "paxos-commit-crash", "quorum-store-refuses"])
  func `bursts of messages far apart stand on two plots with the same lanes`(name: String) throws {
    let parted = try fivePictures(of: name, orientation: .right).filter { $0.scene.saysWhole("on in the second plot") }
    #expect(!parted.isEmpty)
    for (run, scene, call) in parted {
      let lanes = texts(in: scene) { $0.kind == .laneName }.sorted { $0.text.position.y < $1.text.position.y }
      #expect(lanes.prefix(lanes.count / 2).map(\.tag.node) == lanes.suffix(lanes.count / 2).map(\.tag.node), "\(call)")
      for remark in Caption(of: RunFacts(of: run, in: library)).callouts where !remark.tellsSending {
        #expect(scene.saysWhole(remark.text.spans.first { !$0.text.isEmpty }?.text ?? ""), "\(call)")
      }
      expectTruth(of: scene, call)
    }
  }

  @Test(arguments: ["raft-leader-crash", "raft-leader-isolated"])
  func `the silence before a takeover is measured from the last message of the old leader`(name: String) throws {
    var measured = 0
    for (run, scene, call) in try fivePictures(of: name, orientation: .right) {
      for (tag, text) in texts(in: scene, where: { $0.kind == .label && $0.style == "timeout" }) {
        let own = run.events.filter { $0.node != .network && run.name($0.node) == tag.node }
        let victory = try #require(own.last { $0.kind == .state && $0.role == .leader }, "\(call)")
        let heard = own.filter {
          $0.kind == .receive && $0.time < victory.time && run.message($0.message).messageClass == .append
        }
        let last = try #require(heard.last, "\(call)")
        let expiry = try #require(own.first { $0.kind == .timer && $0.time > last.time }, "\(call)")
        #expect(text.string.hasSuffix("\(expiry.time - last.time)"), "\(call): \(text.string)")
        measured += 1
      }
    }
    #expect(measured >= 2)
  }

  @Test func `the second tale of a liar has a colour that no other line has`() throws {
    for (_, scene, call) in try fivePictures(of: "reliable-broadcast-liar") where !runsDown(scene) {
      let tinted = Set(scene.items.filter { $0.tag.style == "second value" }.compactMap(\.tag.message))
      let red = scene.items.filter { item in
        if case .stroke(_, let pen) = item.shape {
          item.tag.kind == .arrow && pen.color == Theme.light.fail
        } else {
          false
        }
      }
      #expect(!tinted.isEmpty && Set(red.compactMap(\.tag.message)) == tinted, "\(call)")
    }
  }

  @Test
  func `a story tints the lane of a node whose timer runs through a fold, and has words at the step that follows`()
    throws
  {
    let stories = try fivePictures(of: "swim-crash").filter { runsDown($0.scene) }
    #expect(stories.count >= 3)
    for (_, scene, call) in stories {
      let (bands, folds) = (boxes(in: scene) { $0.style == "timer runs" }, boxes(in: scene) { $0.kind == .fold })
      #expect(!bands.isEmpty && bands.allSatisfy { band in folds.contains(where: band.touches) }, "\(call)")
      #expect(words(in: scene) { $0.kind == .label }.contains { $0.hasPrefix("declares") }, "\(call)")
    }
  }

  @Test func `no candidate is said to count its votes after it has crashed`() throws {
    for seed in 3_500..<3_560 as Range<UInt64> {
      guard let run = try? run("zab-ensemble-swarm", seed: seed) else { continue }
      for remark in Caption(of: RunFacts(of: run, in: library)).callouts where remark.text.plain.contains(" counts ") {
        let last = run.events.last {
          $0.node == remark.node && $0.time < remark.at && [.crash, .restart].contains($0.kind)
        }
        #expect(last?.kind != .crash, "--seed \(seed): \(remark.text.plain)")
      }
    }
  }
}
