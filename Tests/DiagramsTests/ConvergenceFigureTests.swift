import Facts
import Scenarios
import Scenes
import Testing

@testable import Diagrams
@testable import Timelines

struct ConvergenceFigureTests {
  private func scene(_ timeline: Timeline, _ options: FigureOptions = FigureOptions()) throws -> Scene {
    try Figure.named("convergence").scene(RunFacts(of: timeline, in: library), options, FixedTextMeasurer())
  }

  private func texts(_ scene: Scene) -> [String] {
    scene.items.compactMap { item in if case .text(let text) = item.shape { text.string } else { nil } }
  }

  private func heal(_ settings: String...) throws -> Timeline {
    try ScenarioCatalog.scenario(named: "gossip-partition-heal").run(
      overrides: settings.map { try Override(parsing: $0) })
  }

  private func marks(_ scene: Scene, _ style: String) -> Set<String?> {
    Set(scene.items.filter { $0.tag.kind == .mark && $0.tag.style == style }.map(\.tag.node))
  }

  @Test func `values, siblings, deletions and lost writes stand in the rows`() throws {
    let scene = try scene(heal())
    try expectSnapshot(scene.dump(), named: "convergence.scene.txt")
    #expect(
      Set(texts(scene)).isSuperset(of: ["x", "cart", "visits", "2 | 3", "tea", "replicas differ, in value or origin"]))
    #expect(scene.items.count { $0.tag.kind == .calloutDigit } == 2 * 3)
    #expect(marks(scene, "deletion") == ["C"] && marks(scene, "lostWrite") == [])
    #expect(try marks(self.scene(heal("conflicts=lastWriterWins")), "lostWrite") == ["A"])
  }

  /// What every replica has learned last of a key by an instant, from the events alone.
  private func held(_ key: String, at time: Instant, in timeline: Timeline) -> [(version: Int, value: String)?] {
    timeline.nodeIDs.map { node in
      timeline.events.lastIndex {
        $0.kind == .learn && $0.node == node && $0.time <= time && timeline.text($0.label) == key
      }.map { (timeline.events[$0].number, timeline.value(ofEvent: $0).map(timeline.text) ?? "") }
    }
  }

  @Test(arguments: ["store-swarm", "crdt-swarm"], 0..<10 as Range<UInt64>)
  func `rows hold what was learned, and twins are known where all read the same and differ`(name: String, seed: UInt64)
    throws
  {
    let timeline = try ScenarioCatalog.scenario(named: name).run(seed: seed)
    for history in KeyHistory.all(in: RunFacts(of: timeline, in: library)) {
      let row = ContentRow(history, timeline)
      var hasTwins = false
      for time in Set(history.changes.values.joined().map(\.at)) {
        let truth = held(row.title, at: time, in: timeline)
        let shown = timeline.nodes.indices.map { row.value(row.changes[$0]?.last { $0.at <= time }?.contents ?? 0) }
        let versions = Set(truth.map { $0?.version })
        hasTwins = hasTwins || Set(shown.map(\.words)).count == 1 && versions.count > 1
        guard time < timeline.header.end else { continue }
        #expect(row.apart.contains { $0.from <= time && time < $0.to } == (versions.count > 1))
        for (value, truth) in zip(shown, truth) {
          let words = value.words.replacing(" | ", with: " or ")
          #expect([words, "{\(words)}"].contains(truth?.value ?? ""))
          #expect(value.hasSiblings == truth?.value.contains(" or ") ?? false)
        }
      }
      #expect(row.hasTwins(among: timeline.nodes.count) == hasTwins, "\(row.title)")
    }
    let scene = try scene(timeline)
    #expect(scene.lint(embedWidth: scene.width).failures.map(\.check.id) == [])
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `more than sixty replicas are counted`(seed: UInt64) throws {
    var random = SplitMix(state: seed)
    let timeline = Self.store(&random, (0..<61 + random.below(9)).map { "n\($0)" }, steps: 300)
    let store = try #require(RunFacts(of: timeline, in: library).replication)
    #expect(!store.camps.isEmpty)
    for camps in store.camps {
      let sizes = Dictionary(grouping: store.states) { $0.last { $0.at <= camps.at }?.state }.values.map(\.count)
      #expect(camps.count == sizes.count && camps.dissenters == store.states.count - (sizes.max() ?? 0))
    }
    let scene = try scene(timeline)
    expectInside(scene)
    #expect(texts(scene).contains("unlike most") && !scene.items.contains { $0.tag.kind == .laneName })
  }

  @Test(arguments: 0..<60 as Range<UInt64>)
  func `a random store is drawn whole`(seed: UInt64) throws {
    var random = SplitMix(state: seed)
    let names = ["A", "B", String(repeating: "long", count: 900), "👩‍👩‍👧‍👦", "שלום"]
    let timeline = Self.store(&random, Array(names.prefix(1 + random.below(5))))
    var options = FigureOptions()
    options.width = [420, 700, 1_400][random.below(3)]
    expectInside(try scene(timeline, options), "seed \(seed)")
  }

  @Test func `thirty replicas and two thousand writes fit, and what has no room is counted`() throws {
    var random = SplitMix(state: 1)
    let timeline = Self.store(&random, (0..<30).map { "n\($0)" }, steps: 2_000)
    let scene = try scene(timeline)
    expectInside(scene)
    #expect(texts(scene).contains { $0.contains("held too briefly for words") })
  }

  @Test func `a run of something else is refused with the reason`() throws {
    #expect(throws: DiagramError.self) { try scene(Timeline(nodes: ["A"])) }
    let raft = try ScenarioCatalog.scenario(named: "raft-lost-vote").run()
    #expect(throws: DiagramError.self) { try scene(raft) }
  }

  /// Replicas that write, learn, crash and are cut at random.
  private static func store(_ random: inout SplitMix, _ names: [String], steps: Int = 60) -> Timeline {
    var timeline = Timeline(nodes: names)
    timeline.header.system = "store"
    var now = Instant.zero
    var cut: Int?
    for step in 0..<steps {
      now = now + .milliseconds(Int64(random.below(30)))
      let node = NodeID(random.below(names.count))
      let key = ["x", "y", String(repeating: "k", count: 60)][random.below(3)]
      switch random.below(9) {
      case 0: timeline.recordFault(.crash, at: now, node: node)
      case 1: timeline.recordFault(.restart, at: now, node: node)
      case 2 where cut == nil && names.count > 1:
        cut = timeline.recordPartition(
          Partition(sides: [[NodeID(0)], (1..<names.count).map { NodeID($0) }]), at: now)
      case 3:
        if let open = cut { timeline.recordHeal(open, at: now) }
        cut = nil
      case 4:
        timeline.recordNote("concurrent \(key): 1 | 2, kept both", at: now, node: node)
      case 5, 6:
        timeline.recordRequest("\(key)=\(step)", number: step + 1, at: now, node: node)
        let label = timeline.intern(key)
        timeline.recordLearn(label, version: 1 + random.below(5), at: now, node: node)
      default:
        let label = timeline.intern(key)
        timeline.recordLearn(label, version: 1 + random.below(5), at: now, node: node)
      }
    }
    return FormatUpgrade.upgraded(timeline)
  }
}
