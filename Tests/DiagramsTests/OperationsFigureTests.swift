import Dialects
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

@testable import Diagrams

@Suite struct OperationsFigures {
  /// What clients do, as phase, client, function and value.
  static func timeline(_ steps: [(OperationPhase, String, String, String?)], isOrder: Bool = true) -> Timeline {
    var timeline = Timeline(nodes: ["store"])
    timeline.header.isOrder = isOrder
    var open: [String: Int] = [:]
    for (place, step) in steps.enumerated() {
      let number = step.0 == .invoke ? place : open[step.1] ?? 0
      open[step.1] = number
      timeline.recordOperation(
        Operation(
          step.0, number: number, function: timeline.intern(step.2), value: step.3.map { timeline.intern($0) },
          process: timeline.intern(step.1)), at: Instant(microseconds: Int64(place)))
    }
    return timeline
  }

  static func scene(_ timeline: Timeline) throws -> Scene {
    try Figure.named("operations").scene(RunFacts(of: timeline, in: library), FigureOptions(), FixedTextMeasurer())
  }

  @Test func `what no order explains is named and framed`() throws {
    let scene = try Self.scene(
      Self.timeline([
        (.invoke, "0", "write", "1"), (.ok, "0", "write", "1"), (.invoke, "1", "read", nil), (.ok, "1", "read", "2"),
      ]))
    #expect(scene.title == "No order explains “read 2” of client 1")
    #expect(scene.items.contains { $0.tag.kind == .bar && $0.tag.style == "obstacle" })
  }

  @Test func `what an order explains has its instants, and an operation without an end stays open`() throws {
    let scene = try Self.scene(
      Self.timeline([
        (.invoke, "0", "write", "1"), (.invoke, "1", "read", nil), (.ok, "1", "read", "1"),
        (.unknown, "0", "write", nil),
      ]))
    #expect(scene.title == "One order explains all that clients saw")
    #expect(scene.items.filter { $0.tag.kind == .mark && $0.tag.style == "happened" }.count == 2)
    #expect(scene.description.contains("Order, not time"))
  }

  @Test(arguments: 0..<6 as Range<UInt64>)
  func `every operation of busy clients is named`(seed: UInt64) throws {
    let run = try ScenarioCatalog.scenario(named: "raft-clients").run(seed: seed)
    let scene = try Self.scene(run)
    let labels = scene.items.count { $0.tag.kind == .label }
    #expect(labels == RunFacts(of: run, in: library).operations.count)
  }

  @Test func `a run without operations has no such picture`() {
    #expect(throws: DiagramError.self) { try Self.scene(Timeline(nodes: ["A"])) }
  }
}
