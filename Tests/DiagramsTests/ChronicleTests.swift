import Diagrams
import Dialects
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// A long run with a few faults is told and drawn fault by fault. Each property is held against the events of random runs.
struct ChronicleTests: SpaceTimeCases {
  private typealias Picture = (run: Timeline, facts: RunFacts, scene: Scene, call: String)

  /// Of four protocols and five to nine nodes, with two faults and more.
  private static let pictures = Result { () throws -> [Picture] in
    let cases = ChronicleTests()
    return try (0..<48).map { index in
      let (system, seconds) = (["raft", "multi-paxos", "viewstamped", "raft"][index % 4], [12, 20, 40][index % 3])
      let seed = RandomRunLegibilityTests.seed(index) % 100_000
      let faults = "{crashes: 1..2, partitions: 1..2, pauses: 0..1, between: 1s..\(seconds - 5)s, mend: 1s..4s}"
      let text = "protocol: \(system)\nnodes: \(5 + index % 5)\nduration: \(seconds)s\nfaults: \(faults)\n"
      let run = try cases.run(written: text, seed: seed)
      return (run, RunFacts(of: run, in: library), try cases.scene(run), "\(text)seed: \(seed)")
    }
  }

  /// Not those in which something else has to be told, such as a cluster that does not recover.
  private func chronicles() throws -> [Picture] {
    let chronicles = try Self.pictures.get().filter {
      $0.scene.title.contains(/(crash|cut|fault|pause)e?s?: |stays \w+ through|lasts through/)
    }
    #expect(chronicles.count >= 42)
    return chronicles
  }

  private func lanes(of scene: Scene) -> [(name: String, y: Double)] {
    texts(in: scene) { $0.kind == .laneName }.map { ($0.text.string, OrientedBox($0.text).bounds.center.y) }
  }

  @Test func `every fault has a remark at its instant, and all remarks are printed`() throws {
    for (run, facts, scene, call) in try chronicles() {
      let callouts = Caption(of: facts).callouts
      for event in run.events where [.crash, .pause, .partition].contains(event.kind) {
        #expect(callouts.contains { $0.at == event.time }, "\(call): nothing of the \(event.kind) at \(event.time)")
      }
      for callout in callouts { #expect(scene.saysWhole(callout.text.plain), "\(call): \(callout.text.plain)") }
    }
  }

  @Test func `it passes the lint without a pill or an enlargement`() throws {
    for (_, _, scene, call) in try Self.pictures.get() { expectTruth(of: scene, call) }
    for (_, _, scene, call) in try chronicles() {
      #expect(scene.lintFailures == [], "\(call)")
      #expect(!scene.items.contains { $0.tag.kind == .pill || $0.tag.style == "enlarged" }, "\(call)")
    }
  }

  @Test func `a headline about writes has all the time in which none can commit`() throws {
    var seen = 0
    for (_, facts, scene, call) in try chronicles() where facts.dialect.capabilities.hasVotes {
      let writable = facts.writable.reduce(Elapsed.zero) { $0 + $1.stretch.length }
      let lost = facts.end - (try #require(facts.writable.first).stretch.from) - writable
      #expect(scene.title.contains(lost == .zero ? "through" : "for \(lost)"), "\(call): \(scene.title), \(lost)")
      seen += 1
    }
    #expect(seen > 25)
  }

  @Test func `a cut of one direction is a box round the lanes of one of its sides`() throws {
    var seen = 0
    for (run, facts, scene, call) in try chronicles() {
      let boxes = Set(boxes(in: scene) { $0.style == "enclosure" })
      let enclosed = Dictionary(grouping: boxes, by: \.minX).values.map { boxes in
        Set(lanes(of: scene).filter { lane in boxes.contains { $0.minY < lane.y && lane.y < $0.maxY } }.map(\.name))
      }
      let sides = facts.cuts.map { $0.sides.map { Set($0.map(run.name)) } }
      #expect(enclosed.allSatisfy(sides.joined().contains), "\(call): \(enclosed)")
      for (cut, sides) in zip(facts.cuts, sides) where cut.oneWay {
        #expect(sides.contains(where: enclosed.contains), "\(call): \(sides)")
        seen += 1
      }
    }
    #expect(seen > 8)
  }

  @Test func `a leader that is cut from its majority for a second has a hollow ribbon, and no other has`() throws {
    var seen = 0
    for (run, facts, scene, call) in try chronicles() where facts.outages.allSatisfy({ $0.kind != .pause }) {
      func isWeak(_ lead: Leadership, at instant: Instant) -> Bool {
        lead.stretch.holds(at: instant) && 2 * facts.reach(of: lead.node, at: instant).count <= run.nodes.count
      }
      let ribbons = scene.items.filter { $0.tag.kind == .ribbon && $0.tag.style == "leader" }
      let hollow = Set(
        ribbons.compactMap { if case .stroke = $0.shape { $0.tag.node } else { nil } })
      let begins = facts.cuts.map(\.stretch.from) + facts.outages.map(\.stretch.from)
      for lead in facts.leaderships {
        let steps = (0...10).map { Elapsed.milliseconds(100 * $0) }
        guard begins.contains(where: { begin in steps.allSatisfy { isWeak(lead, at: begin + $0) } }) else { continue }
        #expect(hollow.contains(run.name(lead.node)), "\(call): \(run.name(lead.node))")
        seen += 1
      }
      let instants = begins + facts.leaderships.map(\.stretch.from)
      let doubtful = facts.leaderships.filter { lead in
        lead.stretch.to < facts.end || instants.contains { isWeak(lead, at: $0) }
      }
      #expect(hollow.isSubset(of: doubtful.map { run.name($0.node) }), "\(call)")
    }
    #expect(seen > 4)
  }

  @Test func `what has waited for a paused node does not flatten the bars`() throws {
    var seen = 0
    for (_, facts, scene, call) in try Self.pictures.get() where facts.outages.contains(where: { $0.kind == .pause }) {
      let heights = boxes(in: scene) { $0.kind == .bar && $0.style == "received" }.map(\.height).sorted()
      #expect(heights.isEmpty || heights[heights.count / 2] >= 4, "\(call)")
      seen += heights.isEmpty ? 0 : 1
    }
    #expect(seen > 8)
  }

  @Test func `no candidacy is a speck`() throws {
    for (_, _, scene, call) in try chronicles() {
      #expect(!scene.items.contains { $0.tag.kind == .lane && $0.tag.style == "candidate" }, "\(call)")
      let ribbons = scene.items.filter { $0.tag.kind == .ribbon && $0.tag.style == "candidate" }
      for (node, own) in Dictionary(grouping: ribbons, by: \.tag.node) {
        // Behind each of two cuts, and perhaps parted by an outage.
        #expect(own.count <= 5, "\(call): \(node ?? "")")
      }
    }
  }
}
