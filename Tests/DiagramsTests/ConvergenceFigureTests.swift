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
      Set(texts(scene)).isSuperset(of: ["x", "cart", "visits", "2 | 3", "tea", "1", "1′"]))
    #expect(scene.items.count { $0.tag.kind == .calloutDigit } == 2 * 3)
    #expect(marks(scene, "deletion") == ["C"] && marks(scene, "lostWrite") == [])
    #expect(try marks(self.scene(heal("conflicts=lastWriterWins")), "lostWrite") == ["A"])
  }

  @Test(arguments: [5, 12, 64], 0..<3 as Range<UInt64>)
  func `a replica that stays down does not keep the others from agreeing`(nodes: Int, seed: UInt64) throws {
    let (first, dead) = nodes > 26 ? ("0", "3") : ("A", "D")
    let events = "[{at: 10ms, crash: '\(dead)'}, {at: 20ms, propose: x=1, to: '\(first)'}]"
    let text = "protocol: store\nnodes: \(nodes)\nduration: 3s\nevents: \(events)"
    let timeline = try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed)
    let last = try #require(timeline.events.last { $0.kind == .learn }).time
    let words = try texts(scene(timeline))
    #expect(
      words.contains("all that run agree") && words.contains("differ for \(last - Instant.milliseconds(20))"),
      "\(words)")
  }

  /// What every replica has learned last of a key by an instant, from the events alone.
  private func held(_ key: String, at time: Instant, in timeline: Timeline) -> [(version: Int, value: String)?] {
    timeline.nodeIDs.map { node in
      timeline.events.lastIndex {
        $0.kind == .learn && $0.node == node && $0.time <= time && timeline.text($0.label) == key
      }.map { (timeline.events[$0].number, timeline.value(ofEvent: $0).map(timeline.text) ?? "") }
    }
  }

  /// Whether from an instant on every replica either is down for good, or holds what those that run hold in the end.
  private func onlyTheDeadDiffer(in key: String, from time: Instant, in timeline: Timeline) -> Bool {
    let deaths = timeline.nodeIDs.map { node in
      timeline.events.last { $0.node == node && [.crash, .restart].contains($0.kind) }.flatMap {
        $0.kind == .crash ? $0.time : nil
      }
    }
    let (now, last) = (held(key, at: time, in: timeline), held(key, at: .never, in: timeline))
    let running = deaths.indices.filter { deaths[$0] == nil }.map { last[$0]?.version }
    return running.count > 1
      && deaths.indices.allSatisfy {
        deaths[$0] ?? .never <= time || now[$0]?.version == running[0] && last[$0]?.version == running[0]
      }
  }

  @Test(arguments: ["store-swarm", "crdt-swarm"], 0..<10 as Range<UInt64>)
  func `rows hold what was learned, and labels are equal only where contents are`(name: String, seed: UInt64)
    throws
  {
    let timeline = try ScenarioCatalog.scenario(named: name).run(seed: seed)
    for history in KeyHistory.all(in: RunFacts(of: timeline, in: library)) {
      let row = ContentRow(history, RunFacts(of: timeline, in: library))
      for time in Set(history.changes.values.joined().map(\.at)) {
        let truth = held(row.title, at: time, in: timeline)
        let shown = timeline.nodes.indices.map { row.value(row.changes[$0]?.last { $0.at <= time }?.contents ?? 0) }
        let versions = Set(truth.map { $0?.version })
        guard time < timeline.header.end else { continue }
        let isApart = versions.count > 1 && !onlyTheDeadDiffer(in: row.title, from: time, in: timeline)
        #expect(row.apart.contains { $0.from <= time && time < $0.to } == isApart)
        let numbers = timeline.nodes.indices.map { row.changes[$0]?.last { $0.at <= time }?.contents ?? 0 }
        #expect(Set(numbers.map { row.wordings(of: $0)[0] }).count == versions.count)
        for (value, truth) in zip(shown, truth) {
          let words = value.words.replacing(" | ", with: " and ")
          let siblings = (truth?.value ?? "").split(separator: " and ").sorted { ($0.count, $0) < ($1.count, $1) }
          #expect([words, "{\(words)}"].contains(siblings.joined(separator: " and ")))
          #expect(value.hasSiblings == truth?.value.contains(" and ") ?? false)
        }
      }
    }
    let scene = try scene(timeline)
    #expect(scene.lint(embedWidth: scene.width).failures.map(\.check.id) == [])
  }

  @Test(arguments: ["store-swarm", "crdt-swarm"], 10..<22 as Range<UInt64>)
  func `blocks by key say what is held at the end, and mark the keys that differ then`(name: String, seed: UInt64)
    throws
  {
    let timeline = try ScenarioCatalog.scenario(named: name).run(seed: seed)
    let keys = KeyHistory.all(in: RunFacts(of: timeline, in: library)).map { timeline.text($0.key) }
    var options = FigureOptions()
    options.enlargements = false
    let scene = try scene(timeline, options)
    #expect(scene.lintFailures == [])
    #expect(try self.scene(timeline).lintFailures == [])
    let agreed = keys.count { Set(held($0, at: timeline.header.end, in: timeline).map { $0?.version }).count == 1 }
    guard texts(scene).contains("at the end") else {
      return #expect(agreed == keys.count || keys.count * timeline.nodes.count <= 9 || keys.count > 6)
    }
    // One for a block, or for each of its bars.
    #expect([agreed, agreed * timeline.nodes.count].contains(scene.items.count { $0.tag.style == "at the end" }))
    #expect(scene.items.count { $0.tag.style == "differs at the end" } >= 2 * (keys.count - agreed))
    #expect(scene.items.count { $0.tag.kind == .laneName } == keys.count * timeline.nodes.count)
    // The longest difference has its length, however short its block.
    #expect(
      texts(scene).contains { $0.hasPrefix("differ for") || $0 == "differ to the end" }
        || scene.items.contains { $0.tag.kind == .stripText && texts(of: $0)?.contains(/^[0-9.]+.m?s$/) == true })
  }

  @Test func `what ten replicas all hold is written once`() throws {
    let scene = try scene(heal("nodes=10"))
    #expect(scene.items.count { $0.tag.kind == .stripText && texts(of: $0) == "tea" } < 4)
    #expect(scene.items.count { $0.tag.kind == .calloutDigit } == 2 * 3 && scene.lintFailures == [])
  }

  /// Those of x, while the replicas differ.
  private func cells(_ scene: Scene) -> [(value: String, box: Rect, tint: Color)] {
    scene.items.compactMap { item in
      guard item.tag.style == "apart", let value = item.hint, value.hasPrefix("x "),
        case .fill(let path, let tint) = item.shape, let box = path.bounds
      else { return nil }
      return (value, box, tint)
    }
  }

  @Test(arguments: 5...9, 1...3)
  func `in bars, just the value that all hold next has the second tint, and rivals have their own`(
    nodes: Int, seed: Int
  ) throws {
    let scene = try scene(heal("nodes=\(nodes)", "seed=\(seed)"))
    let agreed = scene.items.compactMap { item -> (from: Double, value: String)? in
      guard item.tag.style == "same", let value = item.hint, value.hasPrefix("x "), case .fill(let path, _) = item.shape
      else { return nil }
      return path.bounds.map { ($0.minX, value) }
    }
    #expect(scene.lintFailures == [])
    for cell in cells(scene) {
      let beside = cells(scene).filter { $0.box.minX < cell.box.maxX && cell.box.minX < $0.box.maxX }
      #expect(beside.allSatisfy { ($0.value == cell.value) == ($0.tint == cell.tint) })
      let next = agreed.filter { $0.from > cell.box.center.x }.min { $0.from < $1.from }
      #expect((cell.tint == Theme.light.outcomeTint) == (cell.value == next?.value))
    }
  }

  @Test(arguments: 10...12)
  func `in areas, values that are held at once have different tints, and each has one`(nodes: Int) throws {
    let cells = try cells(scene(heal("nodes=\(nodes)")))
    #expect(Set(cells.map(\.value)).count > 3)
    for one in cells {
      let others = cells.filter { $0.value == one.value || $0.box.minX < one.box.maxX && one.box.minX < $0.box.maxX }
      #expect(others.allSatisfy { ($0.value == one.value) == ($0.tint == one.tint) })
    }
  }

  private func texts(of item: Item) -> String? { if case .text(let text) = item.shape { text.string } else { nil } }

  @Test(arguments: 0..<5 as Range<UInt64>)
  func `a set that grows is counted, with the most that a replica lacks`(seed: UInt64) throws {
    let timeline = try ScenarioCatalog.scenario(named: "crdt-growing-set").run(seed: seed)
    let lacks = timeline.events.filter { $0.kind == .learn }.flatMap { event in
      let written = timeline.events.count { $0.kind == .request && $0.time <= event.time }
      return held("s", at: event.time, in: timeline).map { written - ($0?.value.split(separator: ",").count ?? 0) }
    }
    let scene = try scene(timeline)
    let levels = scene.items.filter { $0.tag.style == "level" }.compactMap(texts(of:))
    #expect(Set(levels) == ["0", "60", "\(lacks.max() ?? 0)"])
    #expect(scene.title.hasPrefix("60 writes in") && scene.lintFailures == [])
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
    #expect(texts(scene).contains { $0.contains("no room to name") })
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
