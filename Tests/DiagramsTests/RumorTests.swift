import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// The space-time picture of gossip shows who knows from when on, and who has told it.
struct RumorTests: SpaceTimeCases {
  private static let strategies = ["push", "pull", "push-pull"]

  private func rumor(_ strategy: String, seed: UInt64, settings: String = "", events: String = "") throws -> Timeline {
    let text = """
      protocol: gossip
      nodes: \(9 + 3 * seed)
      duration: 4s
      settings: {strategy: \(strategy)\(settings)}
      events: [\(events)]
      """
    return try run(written: text, seed: seed)
  }

  private func firstTellings(in run: Timeline) -> Set<Int> {
    Set(RunFacts(of: run, in: library).spreads[0].tellings.compactMap { $0.map { Int($0.index) } })
  }

  private func ribbons(of look: String, in scene: Scene) -> Set<String> {
    Set(scene.items.filter { $0.tag.kind == .ribbon && $0.tag.style == "stage \(look)" }.compactMap(\.tag.node))
  }

  @Test(arguments: strategies)
  func `every first telling is a line, no other telling is, and all who know have a ribbon`(strategy: String) throws {
    for seed in 0..<6 as Range<UInt64> {
      let run = try rumor(strategy, seed: seed)
      let scene = try scene(run)
      let tellings = drawn(in: scene).filter { run.message(MessageID($0)).messageClass == .gossip }
      #expect(tellings == firstTellings(in: run), "seed \(seed)")
      #expect(ribbons(of: "probing", in: scene).count == run.nodes.count, "seed \(seed)")
      #expect(scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `pushes all go down the page, past nodes that do not know yet`() throws {
    for seed in 0..<6 as Range<UInt64> {
      let run = try rumor("push", seed: seed)
      let (scene, spread) = (try scene(run), RunFacts(of: run, in: library).spreads[0])
      let lanes = texts(in: scene) { $0.kind == .laneName }.sorted { $0.text.position.y < $1.text.position.y }
      let heard = Dictionary(uniqueKeysWithValues: zip(spread.nodes.map(run.name), spread.hearings))
      let order = lanes.compactMap(\.tag.node)
      for telling in firstTellings(in: run).map({ run.message(MessageID($0)) }) {
        let from = try #require(order.firstIndex(of: run.name(telling.source)))
        let to = try #require(order.firstIndex(of: run.name(telling.target)))
        try #require(from < to, "seed \(seed)")
        #expect(order[(from + 1)...to].allSatisfy { heard[$0] ?? .zero >= heard[order[to]] ?? .never }, "seed \(seed)")
      }
    }
  }

  @Test func `the rows count the rounds, and those who know after each`() throws {
    let run = try rumor("push", seed: 2)
    let hearings = run.events.filter { $0.kind == .learn }.map(\.time.microseconds)
    let numbers = words(in: try scene(run)) { $0.kind == .stripText }.compactMap { Int($0) }
    let rounds = numbers.count / 2
    try #require(rounds > 2)
    #expect(Array(numbers[..<rounds]) == Array(1...rounds))
    #expect(Array(numbers[rounds...]) == (1...rounds).map { round in hearings.count { $0 <= round * 100_000 } })
  }

  @Test(arguments: strategies)
  func `behind a cut, what would have told is seen to die`(strategy: String) throws {
    for seed in 0..<4 as Range<UInt64> {
      let events =
        "{at: 0ms, partition: [[\(["D, E, F, G", "D, E"][Int(seed % 2)])], [others]]}, {at: 900ms, heal: all}"
      let run = try rumor(strategy, seed: seed, events: events)
      let scene = try scene(run)
      let lost = Set(run.events.filter { $0.kind == .drop }.map { Int($0.message.index) })
      #expect(!lost.isDisjoint(with: drawn(in: scene)), "seed \(seed)")
      #expect(firstTellings(in: run).isSubset(of: drawn(in: scene)) && scene.lintFailures.isEmpty, "seed \(seed)")
    }
  }

  @Test func `who has lost interest still knows, and who never hears has a bare lane`() throws {
    for seed in 0..<6 as Range<UInt64> {
      let run = try run("gossip-rumor", seed: seed, ["nodes": "14"])
      let (scene, informed) = (try scene(run), run.events.filter { $0.kind == .learn }.map { run.name($0.node) })
      #expect(ribbons(of: "done", in: scene) == Set(informed), "seed \(seed)")
      #expect(words(in: scene) { $0.kind == .laneName }.count == 14, "seed \(seed)")
    }
  }

  @Test func `copies and losses leave the tree whole, and every lost push is seen`() throws {
    for seed in 0..<6 as Range<UInt64> {
      let run = try run("gossip-push", seed: seed, ["nodes": "12", "loss": "30%", "duplication": "30%"])
      let scene = try scene(run)
      #expect(firstTellings(in: run).isSubset(of: drawn(in: scene)) && scene.lintFailures.isEmpty, "seed \(seed)")
      #expect(scene.items.contains { $0.tag.style == "round lost" }, "seed \(seed)")
    }
  }

  @Test func `a node that may have forgotten is not said to know`() throws {
    let events = "{at: 120ms, crash: A}, {at: 240ms, restart: A}"
    let scene = try scene(rumor("push", seed: 0, settings: ", flaws: forgetsItems", events: events))
    #expect(ribbons(of: "probing", in: scene).isEmpty)
  }

  @Test func `a node that hears seconds after the others does not take their room`() throws {
    let events = "{at: 0ms, crash: D}, {at: 3500ms, restart: D}"
    let scene = try scene(rumor("push", seed: 0, events: events))
    #expect(scene.items.contains { $0.tag.kind == .fold } && scene.lintFailures.isEmpty)
  }

  @Test func `all messages are there for whoever asks`() throws {
    let run = try rumor("push", seed: 0)
    #expect(drawn(in: try scene(run) { $0.gist = false }).count > firstTellings(in: run).count)
  }
}
