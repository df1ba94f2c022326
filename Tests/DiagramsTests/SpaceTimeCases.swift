import Diagrams
import Dialects
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// A suite that makes runs, draws their space-time pictures, and reads what stands in them.
protocol SpaceTimeCases {}

extension SpaceTimeCases {
  func scene(_ run: Timeline, _ change: (inout FigureOptions) -> Void = { _ in }) throws -> Scene {
    var options = FigureOptions()
    change(&options)
    return try Figure.named("space-time").scene(RunFacts(of: run, in: library), options, FixedTextMeasurer())
  }

  func run(_ name: String, seed: UInt64, _ settings: KeyValuePairs<String, String> = [:]) throws -> Timeline {
    try ScenarioCatalog.scenario(named: name).run(seed: seed, overrides: settings.map { Override($0.key, $0.value) })
  }

  func run(written text: String, seed: UInt64 = 7) throws -> Timeline {
    try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed)
  }

  /// A scenario file as its author writes it: five to nine nodes with real names, unless `nodes` says how many.
  func ownRun(
    of system: String = "raft", seed: UInt64, nodes: Int? = nil, seconds: Int, loss: Int = 0, _ events: [String]
  ) throws -> Timeline {
    let text = """
      protocol: \(system)
      nodes: [\((1...(nodes ?? 5 + Int(seed % 5))).map { "etcd-\($0)" }.joined(separator: ", "))]
      duration: \(seconds)s
      network: {latency: 5ms..15ms, loss: \(loss)%}
      events: [\(events.map { "{\($0)}" }.joined(separator: ", "))]
      """
    return try run(written: text, seed: seed)
  }

  /// Of five to nine nodes.
  ///
  /// - Parameter hasStages: false for the picture of a protocol whose dialect names none.
  /// - Parameter orientation: `.right` for the strip of a run that is a story by itself.
  func pictures(of name: String, seeds: Int = 2, hasStages: Bool = true, orientation: FigureOptions.Orientation? = nil)
    throws -> [(
      run: Timeline, scene: Scene, call: String
    )]
  {
    try (0..<5 * seeds).map { number in
      let (seed, nodes) = (RandomRunLegibilityTests.seed(number + name.count) % 100_000, 5 + number % 5)
      let run = try run(name, seed: seed, ["nodes": "\(nodes)"])
      let scene = try hasStages ? scene(run) { $0.orientation = orientation } : sceneWithoutStages(run, orientation)
      return (run, scene, "\(name) --set nodes=\(nodes) --seed \(seed)")
    }
  }

  func sceneWithoutStages(_ run: Timeline, _ orientation: FigureOptions.Orientation? = nil) throws -> Scene {
    var (facts, options) = (RunFacts(of: run, in: library), FigureOptions())
    (facts.dialect.stages, options.orientation) = ([], orientation)
    return try Figure.named("space-time").scene(facts, options, FixedTextMeasurer())
  }

  func texts(in scene: Scene, where fits: (Scenes.Tag) -> Bool) -> [(tag: Scenes.Tag, text: Text)] {
    scene.items.compactMap { if case .text(let text) = $0.shape, fits($0.tag) { ($0.tag, text) } else { nil } }
  }

  func words(in scene: Scene, where fits: (Scenes.Tag) -> Bool) -> [String] {
    texts(in: scene, where: fits).map(\.text.string)
  }

  /// All lines of a kind, one after the other.
  func text(_ kind: Scenes.Tag.Kind, in scene: Scene) -> String {
    words(in: scene) { $0.kind == kind }.joined(separator: " ").replacing("\u{A0}", with: " ")
  }

  func boxes(in scene: Scene, where fits: (Scenes.Tag) -> Bool) -> [Rect] {
    scene.items.filter { fits($0.tag) }.compactMap { item in
      switch item.shape {
      case .stroke(let path, _), .fill(let path, _): path.bounds
      default: nil
      }
    }
  }

  /// The strokes from one point to another, without heads and crosses.
  func straightLines(in scene: Scene, where fits: (Scenes.Tag) -> Bool) -> [(tag: Scenes.Tag, line: Segment)] {
    scene.items.compactMap { item in
      guard fits(item.tag), case .stroke(let path, _) = item.shape, path.elements.count == 2,
        case .move(let start) = path.elements[0], case .line(let end) = path.elements[1]
      else { return nil }
      return (item.tag, Segment(start, end))
    }
  }

  /// The numbers of the messages that are lines.
  func drawn(in scene: Scene) -> Set<Int> {
    Set(scene.items.filter { $0.tag.kind == .arrow }.compactMap(\.tag.message))
  }

  /// The numbers of those that are pale lines behind them.
  func pale(in scene: Scene) -> Set<Int> {
    Set(scene.items.filter { $0.tag.style == "backdrop" }.compactMap(\.tag.message))
  }

  /// The numbers of those that are hairlines in a mesh.
  func meshed(in scene: Scene) -> Set<Int> {
    Set(scene.items.filter { $0.tag.style == "mesh" }.compactMap(\.tag.message))
  }

  /// What is drawn above its enlargement.
  func overview(of scene: Scene) -> Scene {
    guard let top = boxes(in: scene, where: { $0.style == "funnel" }).map(\.minY).min() else { return scene }
    var overview = scene
    overview.items.removeAll { item in
      switch item.shape {
      case .stroke(let path, _), .fill(let path, _): path.bounds?.minY ?? 0 >= top
      case .text(let text): text.position.y >= top
      default: false
      }
    }
    return overview
  }

  /// Whether the message that a node takes at an instant is a line of the enlargement.
  func isEnlarged(_ node: NodeID, at instant: Instant, of run: Timeline, in scene: Scene) -> Bool {
    let cause = run.events.first { $0.kind == .receive && $0.node == node && $0.time == instant }
    func lines(in scene: Scene) -> Int {
      scene.items.count { $0.tag.kind == .arrow && $0.tag.message == cause.map { Int($0.message.index) } }
    }
    return lines(in: scene) > lines(in: overview(of: scene))
  }

  func runsDown(_ scene: Scene) -> Bool {
    words(in: scene) { $0.kind == .subtitle }.joined(separator: " ").contains("Time runs down")
  }

  func expectTruth(of scene: Scene, _ call: String) {
    for result in scene.lint().results where result.check.rawValue > 15 && result.check != .lineLength {
      #expect(!result.hasFailed, "\(call): \(result.check.id) \(result.offenders.prefix(2))")
    }
  }
}
