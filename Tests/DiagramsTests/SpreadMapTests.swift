import Facts
import Scenarios
import Telling
import Testing
import Timelines

@testable import Diagrams
@testable import Scenes

/// A spread on the network that it ran on, and names in the figures of gossip and of stores.
struct SpreadMapTests {
  private func drawn(
    _ name: String, seed: UInt64 = 7, _ settings: [String], figure: String = "spread", width: Double = 700
  ) throws -> (scene: Scene, facts: RunFacts) {
    let timeline = try ScenarioCatalog.scenario(named: name).run(
      seed: seed, overrides: settings.map { try Override(parsing: $0) })
    let facts = RunFacts(of: timeline, in: library)
    var options = FigureOptions()
    (options.width, options.theme) = (width, Theme.all[Int(seed % 3)])
    let scene = try Figure.named(figure).scene(facts, options, FixedTextMeasurer())
    for failure in scene.lint(embedWidth: width).failures {
      Issue.record("\(name) \(seed) \(settings): \(failure.check.id) \(failure.offenders.prefix(3).map(\.description))")
    }
    return (scene, facts)
  }

  private func texts(_ scene: Scene, _ matches: (Scenes.Tag) -> Bool = { _ in true }) -> [(
    node: String?, words: String
  )] {
    scene.items.compactMap { item in
      if case .text(let text) = item.shape, matches(item.tag) { (item.tag.node, text.string) } else { nil }
    }
  }

  private func words(_ scene: Scene) -> String { texts(scene).map(\.words).joined(separator: " ") }

  @Test(arguments: ["grid", "ring", "small-world"], 1...3 as ClosedRange<UInt64>)
  func `the marks of those that never hear lie apart`(topology: String, seed: UInt64) throws {
    let scene = try drawn("gossip-rumor", seed: seed, ["nodes=49", "topology=\(topology)", "duration=10s"]).scene
    let marks = scene.items.filter { $0.tag.kind == .mark && $0.tag.style == "never" }.compactMap(\.shape.path?.bounds)
    #expect(marks.count > 1 && zip(marks, marks.dropFirst()).allSatisfy { $0.maxX < $1.minX })
  }

  @Test(arguments: [("ring", 4...9, 2), ("grid", 0...3, 4), ("grid", 5...5, 4), ("grid", 0...7, 4)])
  func `the links that a cut stops have a bar, and no others`(shape: String, side: ClosedRange<Int>, bars: Int) throws {
    let text = """
      protocol: gossip
      nodes: [\((0..<16).map { "n\($0)" }.joined(separator: ", "))]
      duration: 4s
      settings: {strategy: push-pull, topology: \(shape)}
      events: [{at: 0ms, partition: [[\(side.map { "n\($0)" }.joined(separator: ", "))], [others]]}, {at: 1s, heal: all}]
      """
    let facts = RunFacts(of: try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: 3), in: library)
    let scene = try Figure.named("spread").scene(facts, FigureOptions(), FixedTextMeasurer())
    #expect(scene.items.count { $0.tag.kind == .decoration && $0.tag.style == "cut" } == bars)
    #expect(words(scene).contains("link cut for a time") && scene.lintFailures.isEmpty)
  }

  @Test(arguments: ["grid", "ring", "small-world", "edges"], 0..<8 as Range<UInt64>)
  func `a disc has its round, and an arrow comes from its teller`(shape: String, seed: UInt64) throws {
    let count = 5 + 5 * Int(seed)
    let edges = (1..<count).flatMap { ["n\($0)--n\(($0 * 7 + Int(seed)) / 3 % $0)", "n\($0)--n\($0 / 2)"] }
    let (scene, facts) = try drawn(
      ["gossip-push-pull", "gossip-rumor"][Int(seed / 2 % 2)], seed: seed,
      [
        "nodes=" + (0..<count).map { "n\($0)" }.joined(separator: ","), "loss=\(seed % 3 * 10)%",
        shape == "edges" ? "edges=" + edges.joined(separator: ",") : "topology=\(shape)",
      ], width: [700, 700, 420, 1_000][Int(seed % 4)])
    let spread = try #require(facts.widestSpread)
    let rounds = zip(spread.nodes, spread.hearings).map { "\(facts.name($0)) \(spread.round(of: $1) ?? -1)" }
    #expect(Set(texts(scene) { $0.kind == .pillText }.map { "\($0.node ?? "") \($0.words)" }) == Set(rounds))
    func disc(_ node: NodeID) -> Rect? {
      scene.items.first { $0.tag.kind == .pill && $0.tag.node == facts.name(node) }?.shape.path?.bounds?.inset(by: -2)
    }
    for message in spread.tellings.compactMap({ $0 }) {
      let parts = scene.items.filter {
        [.arrow, .arrowHead].contains($0.tag.kind) && $0.tag.message == Int(message.index)
      }
      let starts = parts.compactMap { part -> Point? in
        if case .move(let point) = part.shape.path?.elements.first { point } else { nil }
      }
      // A head begins with its tip.
      let ends = [facts.message(message).source, facts.message(message).target].compactMap(disc)
      #expect(starts.count == 2 && zip(ends, starts).allSatisfy { $0.corners.surround($1) })
    }
    #expect(words(scene).contains("neighbour") && words(scene).contains("against distance"))
    #expect(scene.items.contains { $0.tag == Scenes.Tag(.lane, style: "limit") })
  }

  @Test(arguments: ["complete", "grid"], 0..<6 as Range<UInt64>)
  func `a lie has its own hue and lines, however far it gets`(shape: String, seed: UInt64) throws {
    let (scene, facts) = try drawn(
      "gossip-push", seed: seed,
      [
        "nodes=30", "topology=\(shape)", "lies=1:corrupt", "checks=", "mode=\(seed % 2 == 0 ? "rounds" : "events")",
        "duration=1s",
      ])
    let misled = facts.misled(about: facts.spreads[0])
    let diamonds = scene.items.filter { $0.tag.kind == .pill && $0.tag.style == "misled" }.compactMap(\.tag.node)
    #expect(Set(diamonds) == Set(misled.map { facts.name($0.node) }))
    #expect(Set(scene.items.filter { $0.tag.style == "lie" }.compactMap(\.tag.message)).count == misled.count)
    if shape == "grid" { #expect(!misled.isEmpty) }
  }

  @Test(arguments: ["gossip-pull", "gossip-rumor", "gossip-anti-entropy"], 0..<6 as Range<UInt64>)
  func `in columns a node stands over its round, clear of all others and of lines not its own`(
    name: String, seed: UInt64
  ) throws {
    let (scene, facts) = try drawn(name, seed: seed, ["nodes=\(25 + 5 * seed)", "loss=25%"])
    guard words(scene).contains("round of first hearing") else { return #expect(words(scene).contains("round ")) }
    let spread = try #require(facts.widestSpread)
    var (discs, columns): ([String: Point], [String: Double]) = ([:], [:])
    for item in scene.items {
      if item.tag.kind == .pill, item.tag.style == "told" {
        discs[item.tag.node ?? ""] = item.shape.path?.bounds?.center
      }
      if item.tag.style == "column", case .text(let text) = item.shape { columns[text.string] = text.position.x }
    }
    for (node, time) in zip(spread.nodes, spread.hearings) {
      let centre = try #require(discs[facts.name(node)])
      let nearest = columns.min { abs($0.value - centre.x) < abs($1.value - centre.x) }
      #expect(nearest?.key == "\(spread.round(of: time) ?? -1)")
      #expect(discs.values.count { ($0 - centre).length < 20 } == 1)
    }
    for item in scene.items where item.tag.kind == .arrow {
      let message = facts.message(MessageID(item.tag.message ?? 0))
      let passed = discs.filter { item.shape.path?.waypoints.passes($0.value, within: 10) == true }.keys
      #expect(Set(passed).isSubset(of: [message.source, message.target].map(facts.name)))
    }
    let lost = facts.timeline.events.filter { $0.kind == .drop && facts.message($0.message).messageClass != .ask }
    let missed = zip(spread.nodes, spread.hearings).filter { node, time in
      lost.contains { $0.node == node && spread.round(of: $0.time) ?? 0 < spread.round(of: time) ?? 0 }
    }
    #expect(
      Set(scene.items.filter { $0.tag.style == "delayed" }.map(\.tag.node)) == Set(missed.map { facts.name($0.0) }))
  }

  @Test func `rings give way to columns where they would be tight`() throws {
    #expect(try words(drawn("gossip-push", []).scene).contains("round 6"))
    #expect(try words(drawn("gossip-push", ["fanout=1"]).scene).contains("round of first hearing"))
    #expect(try words(drawn("gossip-push-pull", seed: 514_256, ["nodes=71"]).scene).contains("round of first hearing"))
  }

  @Test(arguments: [46, 49, 57, 64], ["gossip-push", "gossip-rumor"])
  func `a crowded ring keeps its numbers and its arrows, and has the plot inside`(nodes: Int, name: String) throws {
    let (scene, facts) = try drawn(name, seed: UInt64(nodes), ["topology=ring", "nodes=\(nodes)"])
    #expect(texts(scene) { $0.kind == .pillText }.count == facts.widestSpread?.nodes.count)
    let boxes = scene.items.filter { $0.tag.kind == .pill }.compactMap { $0.shape.path?.bounds }
    for (one, other) in zip(boxes, boxes.dropFirst()) where one.center != other.center {
      #expect((one.center - other.center).length - one.width > 9)
    }
    let dots = scene.items.filter { $0.tag.kind == .mark && $0.tag.style == "told" }.compactMap(\.shape.path?.bounds)
    #expect(!dots.isEmpty && dots.allSatisfy { abs($0.center.x - 350) < 150 })
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `a lie among three has lanes, with the messages that convict`(seed: UInt64) throws {
    let (scene, facts) = try drawn("gossip-byzantine", seed: seed, [])
    let drawn = Set(scene.items.filter { $0.tag.kind == .arrow }.compactMap(\.tag.message))
    #expect(drawn == Set(facts.detections.flatMap(\.evidence).map { Int($0.index) }))
    #expect(texts(scene).count { $0.words.hasPrefix("convicts") } == 2 && words(scene).contains("believes"))
  }

  @Test(arguments: 0..<8 as Range<UInt64>)
  func `a small world stands on two circles, and its headline counts the shortcuts that are drawn`(seed: UInt64) throws
  {
    let (count, degree) = (30 + 4 * Int(seed), seed < 6 ? 4 : 6)
    let (scene, facts) = try drawn(
      "gossip-push", seed: seed, ["topology=small-world", "nodes=\(count)", "degree=\(degree)"])
    let centres = scene.items.filter { $0.tag.kind == .pill }.compactMap(\.shape.path?.bounds?.center)
    let middle = centres.reduce(Point(0, 0), +) * (1 / Double(centres.count))
    #expect(Set(centres.map { (($0 - middle).length / 20).rounded() }).count == 2)
    let arrows = scene.items.filter { $0.tag.kind == .arrow }
    for item in arrows {
      let message = facts.message(MessageID(item.tag.message ?? 0))
      let steps = abs(Int(message.source.index) - Int(message.target.index))
      #expect((item.tag.style == "shortcut") == (min(steps, count - steps) > degree / 2))
    }
    let shortcuts = arrows.count { $0.tag.style == "shortcut" }
    #expect(shortcuts > 0 && scene.title.lowercased().hasPrefix(Wording.count(shortcuts, "shortcut")))
  }

  @Test(arguments: [24, 36, 49, 64, 80, 100])
  func `no shortcut runs under the disc of a third node`(count: Int) throws {
    let seed = RandomRunLegibilityTests.seed(count) % 100_000
    let scene = try drawn("gossip-push", seed: seed, ["topology=small-world", "nodes=\(count)"]).scene
    let discs = scene.items.filter { $0.tag.kind == .pill }.compactMap(\.shape.path?.bounds)
    for item in scene.items where item.tag.kind == .arrow && item.tag.style == "shortcut" {
      let points = try #require(item.shape.path).elements.compactMap { element -> Point? in
        if case .line(let point) = element { point } else { nil }
      }
      let covered = points.filter { point in discs.contains { ($0.center - point).length < $0.width / 2 - 0.5 } }
      #expect(points.count > 3 && covered.isEmpty, "seed \(seed), from \(item.tag.node ?? "")")
    }
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `all names of a small world of few nodes stand outside its circle`(seed: UInt64) throws {
    let count = 14 + Int(seed)
    let items = try drawn("gossip-push", seed: seed, ["topology=small-world", "nodes=\(count)"]).scene.items
    let discs = items.filter { $0.tag.kind == .pill }.compactMap { $0.shape.path?.bounds?.center }
    let middle = discs.reduce(Point(0, 0), +) * (1 / Double(discs.count))
    let names = items.compactMap { item -> Point? in
      if case .text(let text) = item.shape, item.tag.style == "name" { text.position } else { nil }
    }
    #expect(names.count == count && names.allSatisfy { ($0 - middle).length > (discs[0] - middle).length + 10 })
  }

  @Test func `nodes that are only numbered have no second number beside their disc`() throws {
    let names = texts(try drawn("gossip-push", ["topology=grid"]).scene) { $0.style == "name" }.map(\.words)
    #expect(names.contains("node 0") && names.count <= 2)
  }

  @Test func `a run that is stopped before all have heard says so`() throws {
    #expect(try words(drawn("gossip-push", ["rounds=3"]).scene).contains("more might still hear"))
    #expect(try !words(drawn("gossip-rumor", []).scene).contains("more might still hear"))
  }

  @Test(arguments: 0..<12 as Range<UInt64>)
  func `fifty nodes that take many rounds have their names in the tree`(seed: UInt64) throws {
    let (scene, facts) = try drawn("gossip-push", seed: seed, ["fanout=1", "loss=30%"])
    #expect(texts(scene) { $0.kind == .pillText }.count * 10 >= facts.nodes.count * 9)
  }

  @Test(
    arguments: [
      ["node-1", "node-2", "node-3"], ["東京データセンター第一のサーバー", "خادم-القاهرة", "🔥🚀", "oslo"],
      ["eu", "us", "asia"].map { "\($0)-a-replica-with-a-very-long-name-in-\($0)" },
    ], ["spread", "map", "convergence", "state-machine"])
  func `a name is whole in the picture or in its key`(names: [String], figure: String) throws {
    let nodes = "nodes=" + (["A", "B", "C"] + names).joined(separator: ",")
    let (scene, _) =
      ["spread", "map"].contains(figure)
      ? try drawn("gossip-push", [nodes, "topology=\(figure == "map" ? "ring" : "complete")"])
      : try drawn("gossip-partition-heal", [nodes], figure: figure)
    let shown = texts(scene) { [.laneName, .label, .pillText, .legendText].contains($0.kind) }.map(\.words)
    for name in names { #expect(shown.contains { $0.contains(name) }, "\(name)") }
  }
}

extension [Point] {
  /// Whether a point lies in the box of these.
  fileprivate func surround(_ point: Point) -> Bool {
    contains { $0.x <= point.x && $0.y <= point.y } && contains { $0.x >= point.x && $0.y >= point.y }
  }
}
