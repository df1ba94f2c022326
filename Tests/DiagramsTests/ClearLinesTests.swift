import Diagrams
import Dialects
import Facts
import Testing
import Timelines

@testable import Scenes

/// Lines, signs and numbers of random runs among many nodes cannot be taken for each other.
struct ClearLinesTests: SpaceTimeCases {
  private typealias Case = (run: Timeline, scene: Scene, call: String)

  private func cases(
    _ name: String, nodes: ClosedRange<Int> = 5...9, seeds: Int = 1, _ change: (inout FigureOptions) -> Void = { _ in }
  ) throws -> [Case] {
    try nodes.flatMap { count in
      try (0..<seeds).map { index in
        let seed = RandomRunLegibilityTests.seed(31 * count + index + name.count) % 100_000
        let run = try run(name, seed: seed, ["nodes": "\(count)"])
        return (run, try scene(run, change), "\(name) --set nodes=\(count) --seed \(seed)")
      }
    }
  }

  /// By message, its pieces in the order in which they are drawn.
  private func lines(in scene: Scene) -> [Int: [Segment]] {
    scene.items.filter { $0.tag.kind == .arrow }.reduce(into: [:]) { lines, item in
      guard let elements = item.shape.path?.elements, case .move(let start) = elements[0],
        case .line(let end) = elements[1], let message = item.tag.message
      else { return }
      lines[message, default: []].append(Segment(start, end))
    }
  }

  /// The places at which a line passes a lane right where another one begins, or has its tip: the node seems to pass it on.
  private func falseRelays(in scene: Scene) -> Int {
    let lines = lines(in: scene)
    let tips = boxes(in: scene) { $0.kind == .arrowHead }.map(\.center)
    let spots = tips + lines.values.map { $0[0].start }
    return lines.values.flatMap { zip($0, $0.dropFirst()) }.count { before, after in
      spots.contains { Segment(before.end, after.start).distance(to: $0) < 3 && $0 != before.start }
    }
  }

  @Test func `hardly a line of a story runs through the end of another`() throws {
    let stories = try ["quorum-store", "viewstamped-restart", "paxos-commit", "three-phase-commit"].flatMap {
      try cases($0, nodes: 5...7, seeds: 6)
    }.filter { runsDown($0.scene) }
    let relays = stories.map { falseRelays(in: $0.scene) }.reduce(0, +)
    #expect(stories.count > 50 && relays * 8 < stories.count, "\(relays) in \(stories.count)")
  }

  @Test(arguments: ["lamport-clocks", "total-order", "caspaxos-collision", "paxos-duelling", "ben-or"])
  func `no picture is a web`(name: String) throws {
    for (_, scene, call) in try cases(name, nodes: 6...9, seeds: 4) {
      let pieces = lines(in: scene).flatMap { message, pieces in pieces.map { (message, $0) } }
      func side(_ point: Point, of line: Segment) -> Double {
        (line.end.x - line.start.x) * (point.y - line.start.y) - (line.end.y - line.start.y) * (point.x - line.start.x)
      }
      let crossings = pieces.reduce(0) { sum, one in
        sum
          + pieces.count { message, other in
            message < one.0 && side(other.start, of: one.1) * side(other.end, of: one.1) < -1
              && side(one.1.start, of: other) * side(one.1.end, of: other) < -1
          }
      }
      #expect(crossings <= 24, "\(call)")
    }
  }

  @Test func `the number of a crash is at its cross in a story and in a texture`() throws {
    let stories = try cases("viewstamped-restart", nodes: 7...7, seeds: 4) { $0.orientation = .down }
    var numbered = 0
    for (_, scene, call) in try stories + cases("raft-twenty-seconds", nodes: 5...6) {
      let discs = texts(in: scene) { $0.kind == .calloutDigit }.map(\.text.position)
      let cross = try #require(boxes(in: scene) { $0.kind == .crash }.last).center
      numbered += discs.isEmpty ? 0 : 1
      #expect(discs.isEmpty || discs.contains { ($0 - cross).length < 44 }, "\(call)")
    }
    #expect(numbered > 3)
  }

  @Test func `steps of different words have different shapes, each with its own entry in the legend`() throws {
    for (_, scene, call) in try cases("plumtree-repair", nodes: 5...6, seeds: 2) {
      let signs = scene.items.filter { $0.tag.style == "milestone" }.compactMap { $0.shape.path?.elements.count }
      let legend = words(in: scene) { $0.kind == .legendText }
      #expect(Set(signs).count > 2 && legend.contains("prunes") && legend.contains("announces"), "\(call)")
    }
  }

  @Test(arguments: ["gossip-equivocation-signed", "gossip-equivocation-unsigned", "raft-read-index"])
  func `a tear leaves out as much time as the axis skips`(name: String) throws {
    var checked = 0
    for (_, scene, call) in try cases(name, seeds: 2) {
      let folds = boxes(in: scene) { $0.kind == .fold && $0.style == "quiet" }
      for (_, text) in texts(in: scene, where: { $0.kind == .foldText }) where text.string.hasSuffix(" ms left out") {
        let band = try #require(folds.first { $0.contains(text.position) }).inset(by: 2.6)
        let ticks = texts(in: scene) { $0.kind == .tick }.filter { (0..<50).contains($0.text.position.y - band.maxY) }
          .compactMap { tick in Double(tick.text.string).map { (x: tick.text.position.x, time: $0) } }
        let first = folds.filter { $0.maxX < band.minX && $0.maxY > band.minY }.map(\.maxX).max() ?? 0
        let last = folds.filter { $0.minX > band.maxX && $0.maxY > band.minY }.map(\.minX).min() ?? scene.width - 30
        let before = ticks.filter { first < $0.x && $0.x < band.minX }
        guard before.count > 1, let after = ticks.first(where: { band.maxX < $0.x && $0.x < last }) else { continue }
        let scale = (before[1].time - before[0].time) / (before[1].x - before[0].x)
        let skipped = after.time - before[0].time - (after.x - before[0].x - band.width) * scale
        let said = try #require(Double(text.string.prefix { $0 != " " }))
        #expect(abs(said - skipped) < 0.01 * said + 0.1, "\(call)")
        checked += 1
      }
    }
    #expect(checked > 0)
  }

  @Test func `of the answers that all replicas give a client one is drawn, and the legend counts the others`() throws {
    for (run, scene, call) in try cases("pbft") {
      let answers = run.events.count { $0.kind == .response }
      // A line and a head.
      #expect(boxes(in: scene) { $0.style == "response" }.count == 2, "\(call)")
      #expect(scene.saysWhole("client (\(answers - 1) more answers not drawn)"), "\(call)")
    }
  }

  @Test func `where coins are tossed, the pill of a round has the value that its node reports in it`() throws {
    var values = 0
    for (run, scene, call) in try cases("ben-or", nodes: 3...9, seeds: 2) {
      let facts = RunFacts(of: run, in: library)
      // Dozens of rounds are ticks under a bracket.
      guard facts.tosses.count < 100 else { continue }
      #expect(scene.saysWhole("oval: begun with a coin toss") == !facts.tosses.isEmpty, "\(call)")
      let reports = run.messages.filter { run.text($0.type) == "report" }
      let said = Set(reports.map { "\(run.name($0.source)) \(facts.dialect.short($0.term)): \(run.text($0.detail))" })
      for (tag, text) in texts(in: scene, where: { $0.kind == .pillText }) where text.string.contains(":") {
        guard let node = tag.node else { continue }
        #expect(said.contains("\(node) \(text.string)"), "\(call): \(node) \(text.string)")
        values += 1
      }
      // Those of the value that is decided are plain.
      let tinted = scene.items.indices.filter { index in
        guard case .fill(_, let color) = scene.items[index].shape else { return false }
        return scene.items[index].tag.kind == .pill && color == Theme.light.clientFill
      }
      for case .text(let text) in tinted.map({ scene.items[$0 + 2].shape }) {
        #expect(!text.string.hasSuffix(run.text(try #require(facts.decided.first).value)), "\(call)")
      }
    }
    #expect(values > 200)
  }

  @Test func `the node that stands for the others is the one that the remarks follow`() throws {
    var seen = 0
    // In this one the last node to decide hears of it from another.
    let found = try run("ben-or", seed: 700_651, ["nodes": "8"])
    let all =
      try cases("ben-or", nodes: 6...9, seeds: 4) + [(found, scene(found), "ben-or --set nodes=8 --seed 700651")]
    for (run, scene, call) in all where scene.saysWhole("mainly what") {
      guard let followed = RunFacts(of: run, in: library).gatherings.last?.node else { continue }
      #expect(scene.saysWhole("\(run.name(followed)) hears"), "\(call)")
      seen += 1
    }
    #expect(seen > 8)
  }

  @Test func `an election that all call is enlarged on a few lanes, and that at the start is left out`() throws {
    for (_, scene, call) in try cases("bully-crash", nodes: 8...9, seeds: 3) {
      let names = words(in: scene) { $0.kind == .laneName }
      #expect(names.count - Set(names).count <= 6 && scene.saysWhole("not in the overview: the first"), "\(call)")
      #expect(
        Array(names.prefix(Set(names).count)) == Set(names).sorted(), "\(call): lanes are not in the order of rank")
    }
  }

  @Test func `a new view is one fan, and its run is no texture of specks`() throws {
    for (run, scene, call) in try cases("pbft-primary-crash", nodes: 8...9, seeds: 3) {
      let types = drawn(in: scene).map { run.text(run.messages[$0].type) }
      #expect(types.contains("new-view") && !scene.saysWhole("in bars"), "\(call)")
      #expect(types.count { $0 == "pre-prepare" } < 3, "\(call)")
    }
  }

  @Test func `the faint rest of a lost message does not end before a lane for which it was not meant`() throws {
    for (_, scene, call) in try cases("plumtree-repair", nodes: 3...3, seeds: 12) {
      let lane = try #require(boxes(in: scene) { $0.kind == .lane && $0.node == "B" }.first).center.x
      let end = try #require(boxes(in: scene) { $0.kind == .ghost }.map(\.maxX).max())
      #expect(!(lane - 16...lane).contains(end), "\(call)")
      #expect(scene.saysWhole("is lost") && scene.saysWhole("prunes its link"), "\(call)")
    }
  }

  @Test func `the read that the headline is about arrives in the enlargement that has its answer`() throws {
    var seen = 0
    for (_, scene, call) in try cases("raft-read-index", seeds: 8) where scene.saysWhole("refused: not confirmed") {
      guard
        let top = texts(in: scene, where: { $0.kind == .note }).first(where: { $0.text.string.hasPrefix("enlarged") }),
        scene.saysWhole("x=2 committed")
      else { continue }
      let reads = texts(in: scene) { $0.kind == .label }.filter { $0.text.string == "get x" }
      #expect(reads.contains { $0.text.position.y > top.text.position.y }, "\(call)")
      seen += 1
    }
    #expect(seen > 2)
  }

  @Test func `of many suspicions, that is told upon which a node acts`() throws {
    for (run, scene, call) in try cases("omega-paxos-crash", nodes: 8...9, seeds: 3) {
      let proposer = run.name(try #require(RunFacts(of: run, in: library).decided.first).node)
      #expect(scene.saysWhole("\(proposer) suspects A: it has been silent"), "\(call)")
    }
  }

  @Test(arguments: ["swim-crash", "consul-memberlist"])
  func `a chain of timeouts is a story that has its remarks and names the nodes without a lane`(name: String) throws {
    let stories = try cases(name, nodes: 6...9, seeds: 2).filter { runsDown($0.scene) }
    #expect(stories.count > 4)
    for (run, scene, call) in stories {
      let lanes = words(in: scene) { $0.kind == .laneName }
      let absent = run.nodes.filter { !lanes.contains($0) }.joined(separator: ", ")
      #expect(absent.isEmpty || scene.saysWhole("lane (\(absent))") || scene.saysWhole("lanes (\(absent))"), "\(call)")
      #expect(scene.saysWhole("crashes") && scene.saysWhole("suspects") && scene.saysWhole("timeout"), "\(call)")
      expectTruth(of: scene, call)
    }
  }

  @Test(arguments: ["spanner-group", "dynamodb"])
  func `a lease of Multi-Paxos is drawn, and ends as its leader steps down`(name: String) throws {
    for (run, scene, call) in try cases(name, nodes: 3...9) {
      let facts = RunFacts(of: run, in: library)
      let lease = facts.lease(of: NodeID(0), at: Instant(microseconds: 6_000_000))
      #expect(lease?.to == facts.leaderships[0].stretch.to, "\(call)")
      #expect(run.nodes.count == 3 || boxes(in: scene) { $0.style == "lease" }.count == 1, "\(call)")
    }
  }

  @Test func `the two doubts of a commit wait lie on either side of the lane, and meet at the stamp`() throws {
    let scene = try scene(run("spanner", seed: 7))
    let lane = try #require(texts(in: scene) { $0.kind == .laneName && $0.node == "A" }.first).text.position.x
    let bars = Set(boxes(in: scene) { $0.style == "doubt" }).filter { abs($0.center.x - lane) < 10 }
      .sorted { $0.minY < $1.minY }
    try #require(bars.count == 2)
    #expect(bars[0].maxX < lane && lane < bars[1].minX && abs(bars[0].maxY - bars[1].minY) < 1)
    #expect(scene.saysWhole("latest") && scene.saysWhole("earliest"))
  }

  @Test func `a story ends in a band, and not in a tear with nothing behind it`() throws {
    for (_, scene, call) in try cases("quorum-store") + cases("chang-roberts", nodes: 5...6) where runsDown(scene) {
      let last = try #require(boxes(in: scene) { $0.kind == .arrow }.map(\.maxY).max())
      #expect(boxes(in: scene) { $0.kind == .fold }.allSatisfy { $0.maxY < last }, "\(call)")
      #expect(scene.saysWhole("no messages in the last"), "\(call)")
    }
  }

  @Test(arguments: ["chandy-lamport", "reliable-broadcast", "ben-or", "fast-paxos-collision"])
  func `the node whose hearing a picture is said to show gets most of its lines`(name: String) throws {
    for (run, scene, call) in try cases(name, seeds: 3) {
      let witness = run.nodes.first { scene.saysWhole("mainly what \($0) hears") }
      let heads = scene.items.filter { $0.tag.kind == .arrowHead }.compactMap(\.tag.node)
      #expect(
        (witness != nil || scene.saysWhole("node I hears")) == !boxes(in: scene) { $0.style == "witness" }.isEmpty,
        "\(call)")
      guard let witness, !scene.saysWhole("enlarged") else { continue }
      #expect(run.nodes.allSatisfy { node in heads.count { $0 == node } <= heads.count { $0 == witness } }, "\(call)")
    }
  }

  @Test func `messages that are refused are not called lost`() throws {
    for (_, scene, call) in try cases("gossip-byzantine", nodes: 7...9) {
      #expect(!words(in: scene) { $0.kind == .legendText }.contains { $0.contains("lost") }, "\(call)")
    }
  }
}
