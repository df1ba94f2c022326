import Diagrams
import Facts
import Testing
import Timelines

@testable import Scenes

/// Below the quorum of a transaction, each node's time from its yes to its decision.
struct TransactionThreadsTests: SpaceTimeCases {
  private func transaction(seed: UInt64, _ more: String = "", events: [String] = []) throws -> Timeline {
    let names = ["A", "B", "C", "D", "E", "F", "G", "H"].prefix(4 + Int(seed % 5)) + ["TM"]
    let text = """
      protocol: two-phase-commit
      nodes: [\(names.joined(separator: ", "))]
      duration: 1s
      events: [\((["at: 10ms, propose: transfer, to: A"] + events).map { "{\($0)}" }.joined(separator: ", "))]
      \(more)
      """
    return try run(written: text, seed: seed)
  }

  private func quorums(of run: Timeline, nodes: [NodeID] = []) throws -> Scene {
    var options = FigureOptions()
    options.nodes = nodes
    let scene = try Figure.named("quorums").scene(RunFacts(of: run, in: library), options, FixedTextMeasurer())
    #expect(scene.lintFailures.isEmpty)
    return scene
  }

  @Test(arguments: 0..<UInt64(10))
  func `threads are as long as the waits, to one scale`(seed: UInt64) throws {
    let run = try transaction(seed: seed)
    let scene = try quorums(of: run)
    let scales = try run.nodeIDs.dropLast().map { node in
      let own = run.events.filter { $0.node == node }
      let yes = try #require(own.first { $0.kind == .send && run.text(run.message($0.message).type) == "prepared" })
      let decision = try #require(own.first { $0.kind == .decide })
      let thread = try #require(boxes(in: scene) { $0.style == "thread" && $0.node == run.name(node) }.first)
      return thread.height / Double((decision.time - yes.time).microseconds)
    }
    #expect(scales.allSatisfy { abs($0 / scales[0] - 1) < 1e-6 })
  }

  @Test(arguments: 0..<UInt64(5))
  func `a node that decides otherwise is marked`(seed: UInt64) throws {
    let flawed = "settings: {flaws: [decidesAlone]}\nnetwork: {rules: [drop every commit to B]}"
    let scene = try quorums(of: transaction(seed: seed, flawed))
    #expect(Set(scene.items.filter { $0.tag.style == "dissents" }.compactMap(\.tag.node)) == ["B"])
    #expect(text(.legendText, in: scene).contains("decides otherwise"))
  }

  @Test(arguments: 0..<UInt64(5))
  func `a node that has lost its disk waits no more`(seed: UInt64) throws {
    let events = ["when: prepared from B is sent, after: 1ms, crash: B", "at: 100ms, wipe: B", "at: 200ms, restart: B"]
    let scene = try quorums(of: transaction(seed: seed, events: events))
    #expect(text(.legendText, in: scene).contains("loses that with its disk"))
    #expect(!text(.legendText, in: scene).contains("still waits") && !text(.label, in: scene).contains("≥"))
  }

  @Test(arguments: 0..<UInt64(5))
  func `where the manager never decides, the threads go on to the end`(seed: UInt64) throws {
    let run = try transaction(seed: seed, events: ["when: prepare from TM is sent, after: 1ms, crash: TM"])
    let scene = try quorums(of: run)
    #expect(scene.title.hasPrefix("TM has not decided, having counted two of"))
    #expect(boxes(in: scene) { $0.style == "thread" }.count == run.nodes.count - 1)
    #expect(
      text(.legendText, in: scene).contains("still waits") && !scene.items.contains { $0.tag.style == "decision" })
  }

  @Test(arguments: 0..<UInt64(5))
  func `who refuses is named, though nobody has said yes`(seed: UInt64) throws {
    let scene = try quorums(of: transaction(seed: seed, "settings: {unwilling: [A]}"))
    #expect(scene.title.hasPrefix("One no is enough: A refuses"))
    #expect(Set(scene.items.filter { $0.tag.style == "refuser" }.compactMap(\.tag.node)) == ["A"])
  }

  @Test func `a wait ends with the first decision, whatever befalls the node later`() throws {
    let events = [
      "at: 300ms, crash: B", "at: 310ms, wipe: B", "at: 400ms, restart: B", "at: 500ms, propose: transfer, to: B",
    ]
    let scene = try quorums(of: transaction(seed: 0, events: events))
    #expect(!text(.legendText, in: scene).contains("disk") && !text(.label, in: scene).contains("310 ms"))
  }

  @Test func `of some of the nodes it does not say when the first or the last waits`() throws {
    let run = try transaction(seed: 1)
    #expect(try text(.label, in: quorums(of: run)).contains("first yes at 10 ms"))
    let labels = try text(.label, in: quorums(of: run, nodes: [NodeID(1), NodeID(2)]))
    #expect(labels.contains("drawn from") && !labels.contains("first yes") && !labels.contains("waits end"))
  }
}
