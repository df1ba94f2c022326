import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// Lines and words point at what they are about, and at nothing else.
struct PointingTests: SpaceTimeCases {
  private func paths(in scene: Scene, where fits: (Scenes.Tag) -> Bool) -> [(tag: Scenes.Tag, points: [Point])] {
    scene.items.compactMap { item in
      guard fits(item.tag), case .stroke(let path, _) = item.shape else { return nil }
      let points = path.elements.compactMap { element -> Point? in
        switch element {
        case .move(let point), .line(let point): point
        default: nil
        }
      }
      return (item.tag, points)
    }
  }

  @Test(arguments: ["two-phase-commit", "two-phase-commit-blocked"])
  func `no line begins or ends within the band of a prepared node`(name: String) throws {
    for (_, scene, call) in try pictures(of: name).filter({ runsDown($0.scene) }) {
      let bands = boxes(in: scene) { $0.style == "prepared" && $0.kind != .legend }.filter { $0.width > 6 }
      try #require(!bands.isEmpty)
      let ends = paths(in: scene) { $0.kind == .arrow }.flatMap(\.points)
      #expect(ends.filter { end in bands.contains { $0.inset(by: 1).contains(end) } } == [], "\(call)")
    }
  }

  @Test func `a node behind a cut is no late voter`() throws {
    for seed in 0..<8 as Range<UInt64> {
      let events = [
        "at: 600ms, partition: [[follower 1], [others]]", "at: 650ms, propose: x=1, to: leader", "at: 740ms, heal: all",
      ]
      let run = try ownRun(seed: seed, nodes: 3, seconds: 1, events)
      let facts = RunFacts(of: run, in: library)
      let scene = try Figure.named("quorums").scene(facts, FigureOptions(), FixedTextMeasurer())
      let rows = Set(boxes(in: scene) { $0.kind == .mark && $0.style == "outside" }.map(\.center.y))
      #expect(!rows.isEmpty, "seed \(seed)")
    }
  }

  @Test(arguments: ["gossip-direct-mail-with-loss", "gossip-rumor"])
  func `among many nodes those that never hear are no part of an average`(name: String) throws {
    for seed in 0..<6 as Range<UInt64> {
      let run = try run(name, seed: seed)
      let facts = RunFacts(of: run, in: library)
      let hearers = Set(run.events.filter { $0.kind == .learn || $0.kind == .crash }.map(\.node))
      let scene = try Figure.named("state-machine").scene(facts, FigureOptions(), FixedTextMeasurer())
      let missed = run.nodes.count - hearers.count
      #expect(missed < 4 || words(in: scene) { $0.kind == .laneName }.contains("\(missed) nodes"), "seed \(seed)")
    }
  }

  @Test func `the verdict that a headline calls wrong has a remark`() throws {
    var tried = 0
    for seed in 0..<40 as Range<UInt64> {
      let events = [
        "at: 300ms, crash: etcd-2", "at: 1500ms, partition: [[etcd-1, etcd-3], [others]]", "at: 3s, heal: all",
      ]
      let caption = Caption(of: RunFacts(of: try ownRun(of: "swim", seed: seed, seconds: 4, events), in: library))
      guard let deed = caption.headline.firstMatch(of: /^(.* dead), although/)?.1 else { continue }
      tried += 1
      #expect(caption.callouts.contains { $0.text.plain.hasPrefix(deed) }, "seed \(seed): \(caption.headline)")
    }
    #expect(tried > 20)
  }

  @Test func `the crash and the suspicion of which a headline tells have remarks`() throws {
    var tried = 0
    for seed in 0..<40 as Range<UInt64> {
      let pauses = (2...5).flatMap {
        ["at: \($0 * 300)ms, pause: etcd-\($0)", "at: \($0 * 300 + 400)ms, resume: etcd-\($0)"]
      }
      let run = try ownRun(of: "failure-detector", seed: seed, seconds: 4, loss: 10, pauses + ["at: 3s, crash: etcd-1"])
      let caption = Caption(of: RunFacts(of: run, in: library))
      guard caption.headline.hasPrefix("etcd-1 crashes") else { continue }
      tried += 1
      let late = caption.callouts.filter { $0.at >= .milliseconds(3_000) }.map(\.text.plain)
      let suspecters = caption.headline.matches(of: /etcd-[2-9]/).map { "\($0.0) suspects" }
      for words in ["etcd-1 crashes"] + suspecters {
        #expect(late.contains { $0.hasPrefix(words) }, "seed \(seed): \(caption.headline)")
      }
    }
    #expect(tried > 20)
  }
}
