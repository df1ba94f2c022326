import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// Where a run of many nodes turns, lines, signs and words keep out of each other's way, and say what they carry.
struct TurningPointTests: SpaceTimeCases {
  private func strokes(in scene: Scene, where fits: (Scenes.Tag) -> Bool) -> [(
    tag: Scenes.Tag, path: Path, color: Color
  )] {
    scene.items.compactMap {
      if case .stroke(let path, let stroke) = $0.shape, fits($0.tag) { ($0.tag, path, stroke.color) } else { nil }
    }
  }

  @Test(arguments: ["caspaxos-own-state", "three-phase-commit-partition"])
  func `no message ends at the sign of a broken rule that stands beside its lane`(name: String) throws {
    var signs = 0
    for (_, scene, call) in try pictures(of: name) where !runsDown(scene) {
      let lanes = boxes(in: scene) { $0.kind == .lane }.map(\.center.y)
      let lines = strokes(in: scene) { $0.kind == .arrow }.compactMap(\.path.bounds)
      for sign in boxes(in: scene, where: { $0.kind == .mark && $0.style == "violation" }) {
        signs += 1
        guard let lane = lanes.min(by: { abs($0 - sign.center.y) < abs($1 - sign.center.y) }),
          abs(lane - sign.center.y) > 1
        else { continue }
        let rim = lane < sign.center.y ? sign.maxY : sign.minY
        let isAtRim = lines.contains { line in
          [line.minX, line.maxX].contains { abs($0 - sign.center.x) < 1 }
            && [line.minY, line.maxY].contains { abs($0 - rim) < 2 }
        }
        #expect(!isAtRim, "\(call)")
      }
    }
    #expect(signs >= 5)
  }

  @Test(arguments: [360.0, 420, 700])
  func `the sign of a broken rule does not make way to before the election that breaks it`(width: Double) throws {
    let scene = try scene(run("raft-membership-bug", seed: 7)) { $0.width = width }
    let sign = try #require(boxes(in: scene) { $0.kind == .mark && $0.style == "violation" }.min { $0.minY < $1.minY })
    let pills = texts(in: scene) { $0.kind == .pillText && $0.node == "A" }.map(\.text)
    let term = try #require(pills.first { $0.string.hasSuffix("t3") && abs($0.position.y - sign.center.y) < 30 })
    #expect(sign.center.x >= term.position.x - 1)
  }

  @Test(arguments: ["raft-replication", "multi-paxos-steady", "paxos-basic"])
  func `in a story an answer to a client leaves on the side on which no message arrives`(name: String) throws {
    var answers = 0
    for (_, scene, call) in try pictures(of: name, seeds: 4) where runsDown(scene) {
      let names = texts(in: scene) { $0.kind == .laneName }
      for answer in strokes(in: scene, where: { $0.kind == .mark && $0.style == "response" }) {
        let (node, box) = (answer.tag.node, try #require(answer.path.bounds))
        let lane = try #require(names.first { $0.tag.node == node }).text.position.x
        let heads = boxes(in: scene) { $0.kind == .arrowHead && $0.node == node }
        let sides = Set(heads.filter { abs($0.maxY - box.minY) < 18 }.map { $0.center.x < lane })
        guard sides.count == 1, heads.contains(where: { abs($0.maxY - box.minY) < 5 }) else { continue }
        answers += 1
        #expect(sides != [box.center.x < lane], "\(call)")
      }
    }
    #expect(answers >= 3)
  }

  @Test(arguments: ["reliable-broadcast-liar", "generals-signed"])
  func `where a liar sends out two values each has one colour`(name: String) throws {
    // A yes has the head of an order, and needs its colour.
    let keyed = try pictures(of: name).filter { run, scene, _ in
      scene.saysWhole("carries") && !drawn(in: scene).contains { run.messages[$0].messageClass == .yes }
    }
    #expect(keyed.count >= 5)
    for (run, scene, call) in keyed {
      let lines = strokes(in: scene) { $0.kind == .arrow }
      let colours = Dictionary(grouping: lines) { run.text(run.messages[$0.tag.message ?? 0].detail) }
      #expect(colours.count == 2 && colours.values.allSatisfy { Set($0.map(\.color)).count == 1 }, "\(call)")
      #expect(Set(lines.map(\.color)).count == 2, "\(call)")
      #expect(words(in: scene) { $0.kind == .legendText }.count { $0.hasPrefix("carries") } == 2, "\(call)")
    }
  }

  @Test func `no words of a message lie on a pale line`() throws {
    // Here the count of the quorum once did.
    let found = try run("fast-paxos", seed: 98_367, ["nodes": "9"])
    let cases =
      try [(run: found, scene: sceneWithoutStages(found, .right), call: "seed 98367")]
      + pictures(of: "pbft", seeds: 4, hasStages: false, orientation: .right)
    var pales = 0
    for (_, scene, call) in try cases + pictures(of: "fast-paxos", hasStages: false, orientation: .right) {
      let lines = strokes(in: scene) { $0.style == "backdrop" }.compactMap { line -> Segment? in
        guard line.path.elements.count == 2, case .move(let start) = line.path.elements[0],
          case .line(let end) = line.path.elements[1]
        else { return nil }
        return Segment(start, end)
      }
      pales += lines.count
      for label in texts(in: scene, where: { $0.kind == .label && $0.message != nil }) {
        #expect(lines.allSatisfy { OrientedBox(label.text).distance(to: $0) > 0 }, "\(call): \(label.text.string)")
      }
    }
    #expect(pales > 20)
  }

  @Test func `where no pill says which ballot is the higher, the requests of a story do`() throws {
    let stories = try pictures(of: "caspaxos-collision", seeds: 4).filter { runsDown($0.scene) }
    #expect(!stories.isEmpty)
    for (run, scene, call) in stories {
      let labels = texts(in: scene) { $0.kind == .label }.filter { label in
        label.tag.message.map { run.messages[$0].messageClass == .ask } ?? false
      }
      #expect(!labels.isEmpty && labels.allSatisfy { $0.text.string.contains(/b[0-9]+$/) }, "\(call)")
    }
  }

  @Test func `a story leaves out comparisons of trees that find nothing, and counts them`() throws {
    var spared = 0
    for (run, scene, call) in try pictures(of: "quorum-store-anti-entropy", seeds: 4) {
      // More lanes make no story, and then only the chain of the headline is drawn.
      guard runsDown(scene), run.nodes.count < 8 else { continue }
      let others = run.messages.indices.filter { run.messages[$0].messageClass == .other }
      guard others.count > 3, others.allSatisfy({ run.text(run.messages[$0].type) == "tree" }),
        drawn(in: scene).isDisjoint(with: others)
      else { continue }
      spared += 1
      #expect(drawn(in: scene).count == run.messages.count - others.count, "\(call)")
      let busy = run.messages.filter { $0.messageClass != .other }.flatMap { [$0.source, $0.target] }
      let idle = Set(run.messages.flatMap { [$0.source, $0.target] }).subtracting(busy).sorted().map(run.name)
      let lanes =
        idle.isEmpty ? "" : "\(idle.count) lane\(idle.count > 1 ? "s" : "") (\(idle.joined(separator: ", "))) and "
      #expect(scene.saysWhole("not drawn: \(lanes)\(others.count) messages"), "\(call)")
      expectTruth(of: scene, call)
    }
    #expect(spared >= 2)
  }

  @Test(arguments: ["dynamodb", "spanner-group"])
  func `under a headline about the successor of a lease, the lease is a row and the election is enlarged`(name: String)
    throws
  {
    for (run, scene, call) in try pictures(of: name, seeds: 1) {
      let winner = try #require(RunFacts(of: run, in: library).leaderships.last).node
      let votes = drawn(in: scene).map { run.messages[$0] }.filter { $0.messageClass == .yes && $0.target == winner }
      #expect(votes.count + 1 > run.nodes.count / 2, "\(call)")
      #expect(words(in: scene) { $0.style == "lease" }.contains { $0.contains(" from the last ") }, "\(call)")
      expectTruth(of: scene, call)
    }
  }

  @Test(arguments: [320.0, 360, 420])
  func `a legend that is longer than its page is wide goes on below`(width: Double) throws {
    let run = try run(
      written: """
        protocol: raft
        nodes: 5
        duration: 20s
        events:
          - {at: 13000ms, crash: A}
          - {at: 13500ms, partition: [[D, C, E, B], [A]], oneWay: true}
          - {at: 14000ms, heal: all}
          - {at: 16000ms, restart: A}
        """, seed: 78)
    let scene = try scene(run) { $0.width = width }
    let lines = texts(in: scene) { $0.kind == .legendText }.map(\.text)
    #expect(lines.contains { $0.string.hasPrefix("not drawn: the first") })
    #expect(lines.allSatisfy { !$0.string.hasSuffix("…") && $0.position.y < scene.height })
    #expect(!scene.lintFailures.contains { $0.contains("not drawn") })
  }

  @Test func `columns of remarks are of about one height`() throws {
    for (_, scene, call) in try pictures(of: "pbft") + pictures(of: "three-phase-commit-partition") {
      let lines = texts(in: scene) { $0.kind == .note }.map(\.text).filter { $0.size > 12 && $0.anchor == .start }
      let discs = boxes(in: scene) { $0.kind == .callout }.map(\.center)
      let columns = Dictionary(grouping: lines, by: \.position.x).filter { x, _ in
        discs.contains { abs(x - $0.x - 15.5) < 0.1 }
      }
      let counts = columns.values.map(\.count)
      // No remark of these has more than eight lines.
      #expect((counts.max() ?? 0) - (counts.min() ?? 0) <= 8, "\(call): \(counts)")
    }
  }
}
