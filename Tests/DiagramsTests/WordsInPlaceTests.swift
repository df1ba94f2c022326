import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// What the plots of a strip say themselves, and what is left to its legend.
struct WordsInPlaceTests: SpaceTimeCases {
  private func strips(of name: String, nodes: ClosedRange<Int> = 6...9) throws -> [(
    run: Timeline, scene: Scene, call: String
  )] {
    try nodes.map { nodes in
      let seed = RandomRunLegibilityTests.seed(3 * nodes + name.count) % 100_000
      let run = try run(name, seed: seed, ["nodes": "\(nodes)"])
      return (run, try scene(run) { $0.orientation = .right }, "\(name) --set nodes=\(nodes) --seed \(seed)")
    }
  }

  private func legend(of scene: Scene) -> [String] { words(in: scene) { $0.kind == .legendText } }

  @Test(arguments: ["raft-leader-crash", "raft-witness", "bully-crash", "two-phase-commit-blocked", "swim-crash"])
  func `a crash and a restart are explained at their signs or in the legend, and not in both`(name: String) throws {
    for (_, scene, call) in try strips(of: name) {
      let labels = words(in: scene) { $0.style == "happening" }
      let comesBack = !boxes(in: scene) { $0.kind == .restart }.isEmpty
      let isSaid =
        labels.contains { $0.hasSuffix("crashes") } && (!comesBack || labels.contains { $0.hasSuffix("is back") })
      #expect(isSaid != legend(of: scene).contains { $0.hasPrefix("down") }, "\(call)")
    }
  }

  @Test func `a ribbon does not say its word twice in a row`() throws {
    let said = texts(in: try scene(run("viewstamped-forgotten-view", seed: 498_155, ["nodes": "8"]))) {
      $0.kind == .roleWord && $0.style == "candidate"
    }.map(\.text.position)
    #expect(said.count > 4 && zip(said, said.dropFirst()).allSatisfy { $0.y != $1.y || $1.x - $0.x > 150 })
  }

  @Test func `forged messages are tinted, and no others`() throws {
    for (run, scene, call) in try strips(of: "generals-three", nodes: 5...7) {
      let tinted = Set(scene.items.filter { $0.tag.kind == .halo && $0.tag.style != nil }.compactMap(\.tag.message))
      let forged = drawn(in: scene).filter { run.message(MessageID($0)).lie != nil }
      #expect(!forged.isEmpty && tinted == forged && legend(of: scene).contains("a lie"), "\(call)")
    }
  }

  @Test(arguments: ["total-order", "fast-paxos-collision", "generals-three"])
  func `the label of a key message has its value`(name: String) throws {
    var count = 0
    for (run, scene, call) in try strips(of: name, nodes: 6...7) {
      for (tag, text) in texts(in: scene, where: { $0.kind == .label }) {
        guard let message = tag.message.map({ run.message(MessageID($0)) }), message.detail != .empty else { continue }
        #expect(text.string.contains(run.text(message.detail)), "\(call): \(text.string)")
        count += 1
      }
    }
    #expect(count > 2)
  }

  @Test func `the sign of a step has the value of its note`() throws {
    for (run, _, call) in try strips(of: "chandy-lamport", nodes: 5...7) {
      // A stage would say it instead.
      let scene = try sceneWithoutStages(run)
      let labels = texts(in: scene) { $0.kind == .label }.filter { $0.text.string.hasPrefix("records ") }
      #expect(labels.count > 1, "\(call)")
      for (tag, text) in labels {
        let notes = run.events.filter { $0.kind == .note && run.name($0.node) == tag.node }.map { run.text($0.label) }
        #expect(
          notes.contains { $0 == "\(text.string) and sends markers" || $0.hasPrefix("\(text.string): ") },
          "\(call): \(text.string)")
      }
    }
  }

  @Test func `readings of clocks that are left out with their messages are counted`() throws {
    for (run, scene, call) in try strips(of: "vector-clocks") {
      let steps = RunFacts(of: run, in: library).milestones.count
      let signs = boxes(in: scene) { $0.kind == .mark && $0.style == "milestone" }.count
      let entry = try #require(legend(of: scene).first { $0.hasSuffix("more not drawn)") }, "\(call)")
      let spared = try #require(entry.split { !$0.isNumber }.last.flatMap { Int($0) })
      // Steps of one instant share a sign.
      #expect(spared > 0 && signs + spared <= steps && signs + spared > steps / 2, "\(call)")
    }
  }

  @Test(arguments: ["raft-minority-partition", "raft-flapping-link", "kubernetes-lease"])
  func `nodes without a lane in the overview have a row there`(name: String) throws {
    for (run, scene, call) in try strips(of: name, nodes: 7...9) {
      let top = try #require(boxes(in: scene) { $0.kind == .axis }.map(\.minY).min())
      let lanes = texts(in: scene) { $0.kind == .laneName }.count { $0.text.position.y < top }
      let row = words(in: scene) { $0.style == "bystanders" }.compactMap { Int($0.prefix { $0.isNumber }) }
      // Where links flap, a leader speaks for the other node of its side.
      #expect(row.count == 1 && run.nodes.count - lanes - row[0] <= (name == "raft-flapping-link" ? 1 : 0), "\(call)")
    }
  }

  @Test func `long waits are torn where remarks would crowd each other, and not elsewhere`() throws {
    func isTorn(_ scene: Scene) -> Bool { scene.saysWhole("and is torn where nothing changes") }
    #expect(try strips(of: "raft-witness").count { isTorn($0.scene) } > 1)
    #expect(try !strips(of: "raft-leader-crash").contains { isTorn($0.scene) })
  }

  @Test(arguments: [FigureOptions.Orientation.down, .right])
  func `without remarks, the notes of the author stay`(way: FigureOptions.Orientation) throws {
    let run = try run(
      written: "protocol: raft\nnodes: 3\nduration: 400ms\nevents: [{at: 90ms, note: the pager goes off}]")
    let scene = try scene(run) { ($0.callouts, $0.orientation) = (false, way) }
    #expect(words(in: scene) { $0.kind == .note }.joined(separator: " ").contains("the pager goes off"))
    #expect(!scene.saysWhole("leads at"))
  }
}
