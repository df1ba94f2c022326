import Dialects
import Facts
import Scenarios
import Scenes
import Telling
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
    func initials(_ words: String) -> Substring { words.prefix(1) + words.drop { $0 != " " } }
    let named = Set(scene.texts(.label).map { initials($0.string) })
    let facts = RunFacts(of: run, in: library)
    #expect(named == Set(facts.operations.map { initials(Wording(facts).name(of: $0)) }))
    #expect(scene.lint().failures.map(\.check) == [])
    #expect(scene.lint()[.timeScale].verdict == .pass)
  }

  @Test(arguments: 0..<12 as Range<UInt64>)
  func `along the row of the register every read has the value of the write before it`(seed: UInt64) throws {
    let run = try ScenarioCatalog.scenario(named: "raft-clients").run(seed: seed)
    let scene = try Self.scene(run)
    let steps = scene.boxes { $0.kind == .mark && ["read", "written"].contains($0.style) }
      .sorted { ($0.box.center.y.rounded(), $0.box.minX) < ($1.box.center.y.rounded(), $1.box.minX) }
    #expect(steps.count >= run.operations.count { $0.outcome == .done })
    // Where steps crowd, some have no value below them.
    var (held, compared): (String?, Int) = (nil, 0)
    for (tag, box) in steps {
      let value = scene.texts(.stripText).first { ($0.position - box.center - Point(0, 17)).length < 0.5 }?.string
      if tag.style == "written" {
        held = value
      } else if let held, let value {
        compared += 1
        #expect(value == held)
      }
    }
    #expect(compared > 5)
  }

  @Test(arguments: 0..<40 as Range<UInt64>)
  func `the instants of the order lie in their operations, one after the other`(seed: UInt64) throws {
    let run = try ScenarioCatalog.scenario(named: "raft-clients").run(seed: seed)
    let facts = RunFacts(of: run, in: library)
    let history = ClientHistory(facts, in: .zero...facts.end)
    let times = history.instants(gap: Double(seed) * 1_000)
    #expect(times == times.sorted() && times.count > 10)
    for (effect, time) in zip(history.effects, times) {
      let (from, to) = (effect.operation.invoked, effect.operation.completed ?? facts.end)
      #expect((Double(from.microseconds)...Double(to.microseconds)).contains(time))
    }
  }

  @Test func `a few operations stand in one line, and an order that explains only some is called so`() throws {
    let scene = try Self.scene(ScenarioCatalog.scenario(named: "quorum-store-accepts").run(seed: 7))
    #expect(scene.items.count { $0.tag.style == "register" } == 1)
    #expect(scene.saysWhole("has the longest order"))
  }

  @Test func `too many operations for their words stand on one axis`() throws {
    let steps = (0..<300).flatMap { [(OperationPhase.invoke, "0", "write", "\($0)"), (.ok, "0", "write", "\($0)")] }
    let scene = try Self.scene(Self.timeline(steps))
    #expect(!scene.items.contains { $0.tag.style == "plumb" })
  }

  @Test func `a run without operations has no such picture`() {
    #expect(throws: DiagramError.self) { try Self.scene(Timeline(nodes: ["A"])) }
  }
}

extension Scene {
  fileprivate func texts(_ kind: Scenes.Tag.Kind) -> [Text] {
    items.compactMap { if case .text(let text) = $0.shape, $0.tag.kind == kind { text } else { nil } }
  }

  fileprivate func boxes(where fits: (Scenes.Tag) -> Bool) -> [(tag: Scenes.Tag, box: Rect)] {
    items.filter { fits($0.tag) }.compactMap { item in
      switch item.shape {
      case .fill(let path, _), .stroke(let path, _): path.bounds.map { (item.tag, $0) }
      default: nil
      }
    }
  }
}
