import Diagrams
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// The convergence of a store whose keys lie on some of its nodes.
struct CopiesFigureTests {
  private func run(nodes: Int, seconds: Int = 1, seed: UInt64) throws -> Timeline {
    let text = """
      protocol: quorum-store
      nodes: \(nodes)
      duration: \(seconds)s
      clients: [{name: web, asks: ["x={n}", get x, "y={n}", get y], after: 60ms}]
      events:
        - {at: 200ms, crash: B}
        - {at: 300ms, partition: [[A, C], [others]]}
        - {at: 600ms, heal: all}
        - {at: 700ms, restart: B}
      """
    let overrides = ["sloppy=\(seed % 2 == 0 ? "on" : "off")", "seed=\(seed)"]
    return try Scenario(reading: text, file: "s.yaml", name: "s").run(
      overrides: overrides.map { try Override(parsing: $0) })
  }

  private func scene(_ timeline: Timeline, enlarges: Bool) throws -> Scene {
    var options = FigureOptions()
    options.enlargements = enlarges
    return try Figure.named("convergence").scene(RunFacts(of: timeline, in: library), options, FixedTextMeasurer())
  }

  @Test(arguments: 5...9, 0..<4 as Range<UInt64>)
  func `a key has rows for the nodes of which its quorums are needed, and for no others`(nodes: Int, seed: UInt64)
    throws
  {
    let timeline = try run(nodes: nodes, seed: seed)
    var owners: [LabelID?: [NodeID]] = [:]
    for index in timeline.events.indices where timeline.key(ofEvent: index) != nil {
      if let answers = timeline.countedAnswers(ofEvent: index) { owners[timeline.key(ofEvent: index)] = answers.voters }
    }
    let scene = try scene(timeline, enlarges: false)
    let rows = scene.items.filter { $0.tag.kind == .laneName && $0.tag.style == nil }.compactMap(\.tag.node)
    #expect(rows.count == 6 && rows.sorted() == owners.values.joined().map(timeline.name).sorted())
    #expect(scene.lintFailures == [])
  }

  @Test(arguments: 5...9, 0..<4 as Range<UInt64>)
  func `a write is marked where its value is first held, whoever was asked`(nodes: Int, seed: UInt64) throws {
    let timeline = try run(nodes: nodes, seed: seed)
    for history in KeyHistory.all(in: RunFacts(of: timeline, in: library)) {
      var held: Set<LabelID> = []
      for change in history.changes.values.joined().sorted(by: { $0.at < $1.at }) {
        let values = history.contents[change.contents].values
        let writes = values.map { "\(timeline.text(history.key))=\(timeline.text($0))" }
        #expect(change.request.map { writes.contains(timeline.text($0)) } ?? held.isSuperset(of: values))
        held.formUnion(values)
      }
    }
  }

  @Test(arguments: 5...9, [0, 2] as [UInt64])
  func `a stand-in has a row, and holds a write whenever it offers one, until all are taken`(nodes: Int, seed: UInt64)
    throws
  {
    let timeline = try run(nodes: nodes, seed: seed)
    let hints = HeldHints.all(in: RunFacts(of: timeline, in: library))
    let offers = timeline.events.filter {
      $0.kind == .send && timeline.text(timeline.message($0.message).type) == "handoff"
    }
    for offer in offers { #expect(hints.contains { $0.node == offer.node && $0.stretch.holds(at: offer.time) }) }
    #expect(!hints.contains { $0.stretch.isOpen })
    let items = try scene(timeline, enlarges: false).items
    func changed(by types: String...) -> Set<String> {
      let steps = zip(timeline.events, timeline.events.dropFirst()).filter { $0.kind == .receive && $1.kind == .learn }
      return Set(
        steps.filter { types.contains(timeline.text(timeline.message($0.0.message).type)) }.map {
          timeline.name($1.node)
        })
    }
    // A stand-in that is asked to read may repair a copy with what it holds.
    let arrows = Set(items.filter { $0.tag.style == "handoff" }.compactMap(\.tag.node))
    #expect(arrows.isSuperset(of: changed(by: "handoff")) && arrows.isSubset(of: changed(by: "handoff", "repair")))
    let rows = items.filter { $0.tag.style == "stand-in" }
    #expect(Set(rows.compactMap(\.tag.node)) == Set(offers.map { timeline.name($0.node) }))
  }

  @Test(arguments: 5...9, [1, 3] as [UInt64])
  func `every write that is dropped has a cross or is counted, whoever was asked`(nodes: Int, seed: UInt64) throws {
    let timeline = try run(nodes: nodes, seed: seed)
    let drops = timeline.events.count {
      $0.kind == .drop && timeline.text(timeline.message($0.message).type) == "write"
    }
    let scene = try scene(timeline, enlarges: false)
    let crosses = scene.items.count { $0.tag.kind == .mark && $0.tag.style == "missed" }
    // One in a band stands for the messages to up to three copies.
    let stopped = scene.items.count { $0.tag.kind == .mark && $0.tag.style == "stopped" }
    #expect(
      (stopped...3 * stopped).contains(drops - crosses) || scene.dump().contains("\(drops) missed writes not marked"))
  }

  @Test(arguments: 5...9, 0..<4 as Range<UInt64>)
  func `a band lies between two rows exactly if the cut parts their nodes, stand-ins too`(nodes: Int, seed: UInt64)
    throws
  {
    var random = SplitMix(state: seed)
    var far = "ABCDEFGHI".prefix(nodes).map(String.init)
    let near = (0..<nodes / 2).map { _ in far.remove(at: random.below(far.count)) }
    let text = """
      protocol: quorum-store
      nodes: \(nodes)
      duration: 1s
      events:
        - {at: 100ms, partition: [\(near), [others]]}
        - {at: 150ms, propose: x=1, to: \(near[0])}
        - {at: 350ms, propose: x=2, to: \(far[0])}
        - {at: 600ms, heal: all}
      """
    let timeline = try Scenario(reading: text, file: "s.yaml", name: "s").run(
      seed: seed, overrides: [Override("sloppy", "on")])
    let scene = try scene(timeline, enlarges: false)
    let bands = scene.items.compactMap { item -> Double? in
      guard item.tag.style == "band", case .fill(let path, _) = item.shape else { return nil }
      return path.bounds?.center.y
    }
    try #require(bands.count == 1)
    let sides = scene.items.compactMap { item -> Bool? in
      guard item.tag.kind == .laneName, case .text(let name) = item.shape else { return nil }
      return near.contains(name.string) == (name.position.y < bands[0])
    }
    #expect(sides.count > 3 && Set(sides).count == 1 && scene.lintFailures == [])
    #expect(scene.items.count { $0.tag.style == "request" } == 2)
  }

  @Test func `of thousands of writes the longest difference is enlarged, and one plot for all is refused`() throws {
    let timeline = try run(nodes: 7, seconds: 400, seed: 1)
    let scene = try scene(timeline, enlarges: true)
    #expect(scene.title.hasPrefix("Copies of") && scene.lintFailures == [])
    #expect((1...150).contains(scene.items.count { $0.tag.style == "apart" }))
    #expect(throws: DiagramError.self) { try self.scene(timeline, enlarges: false) }
  }
}
