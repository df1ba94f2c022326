import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Where a majority forms, a reader counts lanes, lines and cells: all of them are seen, and none seems to be missing.
struct DecisiveMomentTests: SpaceTimeCases {
  private func labels(of scene: Scene) -> [(message: MessageID, words: String)] {
    texts(in: scene) { $0.kind == .label }.compactMap { tag, text in tag.message.map { (MessageID($0), text.string) } }
  }

  private func lanes(of scene: Scene) -> [String] {
    texts(in: scene) { $0.kind == .laneName }.compactMap(\.tag.node)
  }

  @Test(arguments: ["raft-election", "raft-failover", "paxos-basic"])
  func `no head lies under the pill at which it ends`(name: String) throws {
    var count = 0
    for (_, scene, call) in try pictures(of: name) {
      for item in scene.items where item.tag.kind == .arrowHead && item.tag.style == "ask" {
        guard case .stroke(let head, _) = item.shape else { continue }
        let pills = boxes(in: scene) { $0.kind == .pill && $0.node == item.tag.node }
        #expect(!pills.contains { $0.inset(by: 0.2).touches(head.bounds ?? $0) && isAhead($0, of: head) }, "\(call)")
        count += 1
      }
    }
    #expect(count > 30)
  }

  /// Whether a corner of the head is in the pill, away from its round corners.
  private func isAhead(_ pill: Rect, of head: Path) -> Bool {
    let cores = [
      Rect(center: pill.center, width: pill.width - 8, height: pill.height),
      Rect(center: pill.center, width: pill.width, height: pill.height - 8),
    ]
    return head.elements.contains { element in
      switch element {
      case .move(let corner), .line(let corner): cores.contains { $0.contains(corner) }
      default: false
      }
    }
  }

  @Test func `a refusal names whom its sender has voted for`() throws {
    var count = 0
    for (run, scene, call) in try pictures(of: "raft-split-vote", seeds: 4) {
      for (number, words) in labels(of: scene) where words.hasPrefix("no: voted for") {
        let message = run.message(number)
        let name = words.hasSuffix("itself") ? run.name(message.source) : String(words.suffix(1))
        #expect(run.text(message.detail).hasPrefix("already voted for \(name) "), "\(call)")
        count += 1
      }
    }
    #expect(count > 2)
  }

  @Test func `the only line of a candidate in a story says that it asks all, as a rule`() throws {
    var (lone, said) = (0, 0)
    for (run, scene, _) in try pictures(of: "raft-split-vote", seeds: 4) where runsDown(scene) {
      let asks = drawn(in: scene).map(MessageID.init).filter { run.message($0).messageClass == .ask }
      let rounds = Dictionary(grouping: asks) { "\(run.message($0).source) \(run.message($0).term)" }
      for round in rounds.values where round.count == 1 {
        lone += 1
        let label = texts(in: scene) { $0.kind == .label && $0.message == Int(round[0].index) }.first?.text
        let seconds = texts(in: scene) { $0.style == "to all" }.map(\.text.position)
        said += label.map { label in seconds.contains { ($0 - label.position).length < 30 } } == true ? 1 : 0
      }
    }
    #expect(lone > 5 && 2 * said > lone, "\(said) of \(lone)")
  }

  @Test(arguments: ["raft-election", "raft-leader-crash", "raft-replication", "multi-paxos-failover"])
  func `a story of seven nodes bundles those that are not needed, and counts every node`(name: String) throws {
    var bundles = 0
    for seed in (0..<8).map({ RandomRunLegibilityTests.seed($0 + name.count) }) {
      let run = try run(name, seed: seed, ["nodes": "7"])
      let (scene, call) = (try scene(run), "\(name) --set nodes=7 --seed \(seed)")
      guard runsDown(scene) else { continue }
      let bundled = words(in: scene) { $0.style == "bystanders" }.compactMap { Int($0.prefix(1)) }.first ?? 0
      #expect(lanes(of: scene).count + bundled == 7 && bundled != 1, "\(call)")
      let answers = drawn(in: scene).map { run.message(MessageID($0)) }.filter {
        [.yes, .ok].contains($0.messageClass)
      }
      #expect(Set(answers.map(\.source)).count >= 3, "\(call)")
      expectTruth(of: scene, call)
      bundles += bundled.signum()
      #expect(lanes(of: try self.scene(run) { $0.enlargements = false }).count == 7, "\(call)")
    }
    // The one round of a takeover is as clear on all lanes.
    #expect(bundles > 0 || ["raft-leader-crash", "multi-paxos-failover"].contains(name))
  }

  @Test func `a leader has a cell for its own entry, but not under the cross of its crash`() throws {
    for (_, scene, call) in try pictures(of: "raft-replication") {
      let cells = texts(in: scene) { $0.style == "entry" }.compactMap(\.tag.node)
      #expect(cells.isEmpty || cells.contains("A"), "\(call)")
    }
    for (_, scene, call) in try pictures(of: "zab-leader-crash") {
      let cells = boxes(in: scene) { $0.style == "entry" }
      #expect(!boxes(in: scene) { $0.kind == .crash }.contains { cells.contains(where: $0.touches) }, "\(call)")
    }
  }

  @Test func `in Paxos every acceptor of a plot has its cell, or none has`() throws {
    var count = 0
    for (run, scene, call) in try pictures(of: "paxos-basic") {
      let cells = Set(texts(in: scene) { $0.style == "entry" }.compactMap(\.tag.node))
      let acceptors = Set(run.messages.filter { $0.messageClass == .ok }.map { run.name($0.source) })
      #expect(cells.isEmpty || cells == acceptors.intersection(lanes(of: scene)).subtracting(["A"]), "\(call)")
      count += cells.count
    }
    #expect(count > 10)
  }

  @Test func `a tally on a second line is that of a majority`() throws {
    var count = 0
    for name in ["paxos-basic", "raft-replication", "multi-paxos-failover"] {
      for (run, scene, call) in try pictures(of: name) {
        let tallies = words(in: scene) { $0.style?.hasPrefix("tally") == true }
        #expect(tallies.allSatisfy { $0 == "\(run.nodes.count / 2 + 1) of \(run.nodes.count)" }, "\(call)")
        count += tallies.count
      }
    }
    #expect(count > 2)
  }

  @Test func `the tally of a promise does not pass for that of the bold acceptance`() throws {
    var count = 0
    for (_, scene, call) in try pictures(of: "paxos-basic", seeds: 6) {
      let styles = Set(scene.items.compactMap(\.tag.style))
      guard styles.contains("tally of yes") else { continue }
      let hasOwn = styles.contains("tally of ok") || labels(of: scene).contains { $0.words.contains(": ") }
      #expect(hasOwn || scene.saysWhole("completes the quorum"), "\(call)")
      count += 1
    }
    #expect(count > 0)
  }

  @Test func `a change of view is enlarged on the lanes of its majority, below three lanes and a bundle`() throws {
    for (run, scene, call) in try pictures(of: "viewstamped-view-change") where !runsDown(scene) {
      let above = lanes(of: overview(of: scene))
      let below = lanes(of: scene).dropFirst(above.count)
      #expect(above.count == 3 && !below.isEmpty && !below.contains("A"), "\(call)")
      let offers = drawn(in: scene).map { run.message(MessageID($0)) }.filter { $0.messageClass == .yes }
      #expect(Set(offers.map(\.source)).count == run.nodes.count / 2, "\(call)")
      #expect(!scene.items.contains { ["stub", "backdrop"].contains($0.tag.style) }, "\(call)")
      expectTruth(of: scene, call)
    }
  }

  @Test func `a node that is down all through an enlargement has no lane in it`() throws {
    var count = 0
    for seed in (0..<10).map(RandomRunLegibilityTests.seed) {
      let run = try ownRun(
        seed: seed, nodes: 8, seconds: 2, ["at: 500ms, crash: leader", "at: 1500ms, note: the pager goes off"])
      let scene = try scene(run) { $0.orientation = .right }
      count += boxes(in: scene) { $0.style == "funnel" }.count.signum()
      #expect(!words(in: scene) { $0.style == "happening" }.contains { $0.hasSuffix("is down") }, "seed \(seed)")
    }
    #expect(count > 2)
  }

  @Test func `a leader that is asked right before its crash is seen to lead then`() throws {
    var count = 0
    for (_, whole, call) in try pictures(of: "zab-leader-crash") where !runsDown(whole) {
      let scene = overview(of: whole)
      guard let cross = boxes(in: scene, where: { $0.kind == .crash }).first else { continue }
      let blanks = scene.items.filter { $0.tag.kind == .halo }.compactMap { item -> Rect? in
        if case .fill(let path, _) = item.shape { path.bounds } else { nil }
      }
      #expect(!blanks.contains { $0.contains(cross.center - Point(5, 0)) }, "\(call)")
      count += 1
    }
    #expect(count > 2)
  }

  @Test func `the wait for a first election is no alarm`() throws {
    for (_, scene, call) in try pictures(of: "raft-election") where !runsDown(scene) {
      let isClean = text(.title, in: scene).hasPrefix("A clean election")
      #expect(!isClean || text(.stripText, in: scene).contains("start-up"), "\(call)")
    }
  }

  @Test func `the ribbon of a leader that crashes at the top of a story has its word`() throws {
    for (_, scene, call) in try pictures(of: "raft-leader-crash") where runsDown(scene) {
      let fallen = scene.items.first { $0.tag.kind == .crash }?.tag.node
      #expect(words(in: scene) { $0.kind == .roleWord && $0.node == fallen } == ["leader"], "\(call)")
    }
  }
}
