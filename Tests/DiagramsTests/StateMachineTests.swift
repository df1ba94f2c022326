import Diagrams
import Dialects
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

struct StateMachineTests {
  private func scene(_ timeline: Timeline, _ options: FigureOptions = FigureOptions()) throws -> Scene {
    try Figure.named("state-machine").scene(RunFacts(of: timeline, in: library), options, FixedTextMeasurer())
  }

  private func run(_ name: String, _ overrides: [Override] = []) throws -> Timeline {
    try ScenarioCatalog.scenario(named: name).run(overrides: overrides)
  }

  private func texts(_ scene: Scene) -> [String] {
    scene.items.compactMap { item in if case .text(let text) = item.shape { text.string } else { nil } }
  }

  private func history(_ timeline: Timeline) throws -> StateHistory {
    let dialect = library.dialect(of: timeline.header)
    let machine = try #require(dialect.machine(of: timeline))
    return StateHistory(
      of: timeline, in: dialect, machine: machine, nodes: timeline.nodeIDs,
      window: Stretch(from: .zero, to: timeline.header.end))
  }

  // MARK: Pictures

  @Test(arguments: ["raft-leader-crash", "raft-pre-vote", "paxos-duelling", "two-phase-commit-blocked"])
  func `each protocol has its own machine, at its own places`(name: String) throws {
    try expectSnapshot(scene(run(name)).dump(), named: "state-machine-\(name).scene.txt")
  }

  @Test(arguments: 0..<UInt64(10))
  func `pauses are counted in a box within the state in which they find a node`(seed: UInt64) throws {
    let text = """
      protocol: raft
      nodes: \(5 + seed % 5)
      duration: 4s
      events:
        - {at: 1s, pause: follower 1}
        - {at: 1020ms, resume: stopped}
        - {at: 2s, pause: leader}
        - {at: 2020ms, resume: stopped}
        - {at: 3s, pause: follower 1}
      """
    let run = try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed)
    func pauses(from: Instant?) throws -> [String] {
      var options = FigureOptions()
      options.from = from
      let scene = try scene(run, options)
      #expect(scene.lintFailures.isEmpty)
      return scene.items.compactMap { item in
        guard case .text(let text) = item.shape, text.string.hasPrefix("paused "), let state = item.tag.style
        else { return nil }
        return "\(state): \(text.string)"
      }
    }
    #expect(try pauses(from: nil) == ["follower: paused 2×", "leader: paused 1×"])
    #expect(try pauses(from: .milliseconds(2_500)) == ["follower: paused 1×"])
  }

  @Test func `what was taken is thick and counted, what was not is dashed and named`() throws {
    let scene = try scene(run("raft-leader-crash"))
    #expect(scene.title == "Both candidacies win")
    let words = texts(scene)
    #expect(words.contains("times out\u{A0}2×") && words.contains("votes of a majority\u{A0}2×"))
    #expect(words.contains("higher term\u{A0}4×"))
    #expect(words.contains("hears of a newer term"))
    #expect(words.contains { $0.contains("crashes as leader\u{A0}1×") })
    for item in scene.items {
      guard item.tag.kind == .connector, case .stroke(_, let stroke) = item.shape else { continue }
      if item.tag.style == "taken" { #expect(stroke.width > 1.9 && stroke.dash.isEmpty) }
      if item.tag.style == "not taken" { #expect(!stroke.dash.isEmpty) }
    }
  }

  @Test(arguments: ["raft", "two-phase-commit", "store"], 0..<8 as Range<UInt64>)
  func `down is a state, widths go by counts, and the strip is the run's own time`(name: String, seed: UInt64) throws {
    let timeline = try ScenarioCatalog.scenario(named: "\(name)-swarm").run(seed: seed)
    guard library.dialect(of: timeline.header).machine(of: timeline) != nil else { return }
    let (history, scene) = try (history(timeline), scene(timeline))
    let words = texts(scene)
    func sum(_ verb: String) -> Int {
      words.compactMap { $0.wholeMatch(of: /(.+)\u{A0}(\d+)×/) }.filter { $0.1 == verb }.reduce(0) {
        $0 + (Int($1.2) ?? 0)
      }
    }
    let downs = RunFacts(of: timeline, in: library).outages.filter(\.isDown)
    #expect(sum("crashes") + sum("stops") == downs.count)
    #expect(sum("comes back") == downs.count { !$0.stretch.isOpen })
    #expect(scene.items.contains { $0.tag == Scenes.Tag(.roleWord, style: "down") } == !downs.isEmpty)
    // As many widths as there are different counts.
    let states = history.machine.states.indices
    let falls = Dictionary(grouping: history.falls, by: \.state).values.map { $0.reduce(0) { $0 + $1.times } }
    let counts = states.flatMap { from in states.map { history.count(from: from, to: $0) } } + history.returns + falls
    let widths = scene.items.compactMap { item -> Double? in
      if case .stroke(_, let stroke) = item.shape, item.tag.style == "taken" { stroke.width } else { nil }
    }
    #expect(Set(widths).count == Set(counts).subtracting([0]).count)
    for stay in history.stays {
      #expect([.zero] + stay.spells.map(\.to) == stay.spells.map(\.from) + [timeline.header.end])
      let down = stay.spells.filter { $0.share == states.count }.map(\.from)
      #expect(down == downs.filter { $0.node == stay.node && $0.stretch.length > .zero }.map(\.stretch.from))
    }
    #expect(words.contains("Who was what, and when"))
    #expect(scene.lint(embedWidth: scene.width).failures.map(\.check.id) == [])
  }

  // MARK: Counts

  @Test func `every state event of a run is counted once`() throws {
    for name in ["raft-leader-crash", "raft-flapping-link", "multi-paxos-leader-crash", "raft-pre-vote"] {
      let timeline = try run(name)
      let total = try history(timeline).transitions.reduce(0) { $0 + $1.count }
      // Whoever asks for pre-votes again says nothing of its role.
      var isAsking: Set<NodeID> = []
      let changes = timeline.events.count { event in
        if event.kind == .timer { return isAsking.contains(event.node) }
        guard event.kind == .state else { return false }
        if event.role == .preCandidate { isAsking.insert(event.node) } else { isAsking.remove(event.node) }
        return true
      }
      #expect(total == changes, "\(name)")
    }
  }

  @Test(arguments: 0..<100 as Range<UInt64>)
  func `stays add up to the run, and shares to a hundred`(seed: UInt64) throws {
    var random = SplitMix(state: seed)
    let timeline = RandomRun.timeline(&random, names: ["A", "B", "C", "D", "E"])
    guard timeline.header.end > .zero, library.dialect(of: timeline.header).machine(of: timeline) != nil else { return }
    for stay in try history(timeline).stays {
      #expect(stay.total == timeline.header.end - .zero, "seed \(seed)")
      let shares = try #require(StateShares(of: [stay]))
      #expect(shares.percents.reduce(0, +) == 100, "seed \(seed)")
      #expect(zip(shares.percents, shares.fractions).allSatisfy { abs(Double($0) - 100 * $1) < 1 }, "seed \(seed)")
    }
  }

  @Test func `reasons that differ in the node they name are one cause, and rare ones are counted together`() throws {
    var timeline = Timeline(nodes: ["A", "B"])
    let reasons: [(words: String, code: String, peer: NodeID?)] =
      [("higher term from A", "higher-term", NodeID(0)), ("higher term from B", "higher-term", NodeID(1))]
      + ["cold", "hungry", "tired", "bored", "sad"].map { ($0, "", nil) }
    for (index, reason) in reasons.enumerated() {
      timeline.recordState(.candidate, term: Term(index), at: .milliseconds(Int64(2 * index)), node: NodeID(0))
      timeline.recordState(
        .follower, term: Term(index), at: .milliseconds(Int64(2 * index + 1)), node: NodeID(0), reason: reason.words,
        code: reason.code, peer: reason.peer)
    }
    timeline.header.end = .milliseconds(20)
    let words = try texts(scene(timeline))
    #expect(words.contains("higher term\u{A0}2×"))
    #expect(words.contains("2 other causes\u{A0}2×"))
  }

  @Test func `a log that names no reasons is told by what happened`() throws {
    var timeline = Timeline(nodes: ["n1"])
    for (index, role) in [Role.follower, .candidate, .candidate, .leader, .follower].enumerated() {
      timeline.recordState(
        role, term: Term([0, 1, 2, 2, 3][index]), at: .milliseconds(Int64(index)), node: NodeID(0))
    }
    timeline.recordFault(.crash, at: .milliseconds(5), node: NodeID(0), provenance: .inferred)
    timeline.header.end = .milliseconds(9)
    let causes = try history(timeline).transitions.map { "\($0.cause) \($0.count)" }
    #expect(causes == ["starts 1", "stands for election 1", "stands for election 1", "is elected 1", "newer term 1"])
    let words = try texts(scene(timeline))
    #expect(words.joined(separator: " ").contains("falls silent as follower") && words.contains("silent"))
  }

  @Test func `gossip has the machine of rumors`() throws {
    var timeline = Timeline(nodes: ["A", "B", "C"])
    let item = timeline.intern("news")
    timeline.recordLearn(item, version: 1, at: .zero, node: NodeID(0))
    let push = timeline.recordSend(at: .zero, from: NodeID(0), to: NodeID(1), type: "push", class: .gossip)
    timeline.recordReceive(push, at: .milliseconds(5))
    timeline.recordLearn(item, version: 1, at: .milliseconds(5), node: NodeID(1))
    timeline.header.end = .milliseconds(10)
    let scene = try scene(timeline)
    #expect(scene.title == "Two of three nodes become infective")
    #expect(texts(scene).contains("hears the rumor\u{A0}1×") && texts(scene).contains("has the news\u{A0}1×"))
    let shares = try history(timeline).stays.compactMap { StateShares(of: [$0])?.percents }
    #expect(shares == [[0, 100, 0, 0, 0], [50, 50, 0, 0, 0], [100, 0, 0, 0, 0]])
  }

  @Test func `the crashed time of a node is in none of its states`() throws {
    let timeline = try run("two-phase-commit-blocked")
    let manager = try #require(history(timeline).stays.last)
    let down = try #require(RunFacts(of: timeline, in: library).outages.first).stretch.length
    #expect(manager.crashed == down)
    #expect(manager.lengths[0] + manager.lengths[3] + down == timeline.header.end - .zero)
  }

  // MARK: Hostile timelines

  @Test func `a timeline without states is refused with the way out`() throws {
    #expect(
      throws: DiagramError.nothingToShow(
        figure: "state-machine",
        reason: "the timeline has no state events; record them, or draw it with --figure space-time")
    ) { try scene(Timeline(nodes: ["A"]).ending(at: .milliseconds(1))) }
    #expect(throws: DiagramError.self) { try scene(Timeline(nodes: ["A"])) }
    #expect(throws: DiagramError.noNodes) { try scene(Timeline(nodes: [])) }
  }

  @Test func `of two hundred nodes the quiet ones share a row`() throws {
    var timeline = Timeline(nodes: (0..<200).map { "n\($0)" })
    for node in timeline.nodeIDs { timeline.recordState(.follower, term: Term(0), at: .zero, node: node) }
    timeline.recordState(.candidate, term: Term(1), at: .milliseconds(5), node: NodeID(150))
    timeline.header.end = .milliseconds(10)
    let scene = try scene(timeline)
    let words = texts(scene)
    #expect(words.contains("199 nodes") && words.contains("n150"))
    #expect(scene.height < 1_200)
  }

  @Test(arguments: 0..<30 as Range<UInt64>)
  func `every text stays on the page, whatever the names`(seed: UInt64) throws {
    var random = SplitMix(state: seed)
    let names = ["<b>", "שלום עולם", String(repeating: "x", count: 10_000), "👩‍👩‍👧‍👦🔥", "", "a\u{0}\nb"]
    let timeline = RandomRun.timeline(&random, names: names)
    guard timeline.header.end > .zero, library.dialect(of: timeline.header).machine(of: timeline) != nil else { return }
    for width in [680.0, 700, 1_400] {
      var options = FigureOptions()
      options.width = width
      let scene = try scene(timeline, options)
      for item in scene.items {
        guard case .text(let text) = item.shape else { continue }
        let isInside = text.corners.allSatisfy { (0...scene.width).contains($0.x) && (0...scene.height).contains($0.y) }
        #expect(isInside, "seed \(seed) width \(width): \(text.string.prefix(40))")
      }
    }
  }
}

extension Timeline {
  fileprivate func ending(at end: Instant) -> Timeline {
    var timeline = self
    timeline.header.end = end
    return timeline
  }
}
