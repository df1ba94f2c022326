import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// The convergence figure of long runs, many replicas and many values.
struct LargeStoresTests: SpaceTimeCases {
  private func convergence(nodes: Int, seconds: Int, _ events: [String], theme: Theme = .light) throws -> Scene {
    let text = """
      protocol: store
      nodes: [\((1...nodes).map { "n\($0)" }.joined(separator: ", "))]
      duration: \(seconds)s
      events: [\(events.map { "{\($0)}" }.joined(separator: ", "))]
      """
    var options = FigureOptions()
    options.theme = theme
    let facts = RunFacts(of: try run(written: text, seed: UInt64(nodes + seconds)), in: library)
    let scene = try Figure.named("convergence").scene(facts, options, FixedTextMeasurer())
    #expect(scene.lintFailures == [])
    return scene
  }

  /// Both sides of a cut write x, and one writes y and z.
  private func conflict(at second: Int) -> [String] {
    ["at: \(second)s, partition: [[n2], [others]]", "at: \(second + 1)s, heal: all"]
      + [("x=left", 2), ("x=right", 3), ("y=tea", 1), ("z=milk", 3)].map {
        "at: \(second).1s, propose: \($0), to: n\($1)"
      }
  }

  @Test(arguments: [3, 5, 9, 64], 1...3)
  func `in a long run every difference has room, and tears hide no write`(nodes: Int, incidents: Int) throws {
    let scene = try convergence(
      nodes: nodes, seconds: 20 * (incidents + 1), (1...incidents).flatMap { conflict(at: 20 * $0) })
    let differences = boxes(in: scene) { $0.style == "differ" }
    #expect(differences.count == incidents && differences.allSatisfy { $0.width > 50 })
    #expect(words(in: scene) { $0.kind == .foldText }.count == incidents - 1)
    #expect(scene.saysWhole("no change in the first") && scene.saysWhole("and the last"))
    #expect(scene.title.contains("the heal at") == (incidents > 1))
    let changes = differences + boxes(in: scene) { $0.kind == .mark }
    #expect(!boxes(in: scene) { $0.kind == .fold }.contains { changes.contains(where: $0.touches) })
  }

  @Test func `at the end of a long run there is room to say that only those agree which run`() throws {
    let scene = try convergence(nodes: 6, seconds: 60, conflict(at: 20) + ["at: 20s, crash: n5"])
    #expect(
      scene.saysWhole("no change in") && ["all that run agree", "the rest agree"].contains(where: scene.saysWhole))
  }

  @Test func `a conflict that is settled while replicas still differ is not settled again`() throws {
    let writes = ["at: 20ms, propose: x=1, to: n1", "at: 21ms, propose: x=2, to: n2", "at: 3s, propose: x=4, to: n1"]
    let outage = ["at: 10ms, crash: n5", "at: 2s, restart: n5"]
    #expect(try convergence(nodes: 5, seconds: 4, writes + outage).saysWhole("settles"))
    let early = try convergence(nodes: 5, seconds: 4, writes + outage + ["at: 1.5s, propose: x=3, to: n1"])
    #expect(!early.saysWhole("x=4, having seen"))
  }

  @Test(arguments: 5...9)
  func `a remark points into the block of its key, though other keys change with it`(nodes: Int) throws {
    let other = ["at: 1.01s, propose: a=1, to: n2", "at: 1.02s, propose: b=1, to: n3"]
    let scene = try convergence(nodes: nodes, seconds: 3, other + conflict(at: 1))
    var ofX = scene
    ofX.items.removeAll { $0.hint?.hasPrefix("x #") != true }
    let (cells, pointers) = (boxes(in: ofX) { _ in true }, boxes(in: scene) { $0.style == "pointer" })
    #expect(pointers.count >= 2 && pointers.allSatisfy { cells.contains(where: $0.inset(by: -1).touches) })
  }

  @Test(arguments: [19, 30, 41, 60])
  func `up to sixty replicas have a row for each of three keys, and all values are named`(nodes: Int) throws {
    let scene = try convergence(nodes: nodes, seconds: 4, conflict(at: 1))
    #expect(Set(words(in: scene) { $0.kind == .stripText }).isSuperset(of: ["left", "right", "tea", "milk"]))
    for key in ["x", "y", "z"] {
      #expect(Set(scene.items.filter { $0.hint?.hasPrefix("\(key) #") == true }.map(\.tag.node)).count == nodes)
    }
    #expect(scene.height < 1_100)
  }

  @Test func `where many replicas end apart, they are counted by what they hold`() throws {
    let scene = try convergence(nodes: 44, seconds: 3, conflict(at: 1).filter { !$0.contains("heal") })
    #expect(words(in: scene) { $0.style == "differs at the end" }.prefix(2) == ["43 have right", "1 has left"])
  }

  @Test(arguments: [5, 8, 10], [Theme.light, .dark, .print])
  func `no two values that are held at once share a tint`(nodes: Int, theme: Theme) throws {
    let cut = "at: 1ms, partition: [\((1...nodes).map { "[n\($0)]" }.joined(separator: ", "))]"
    let writes =
      (1...nodes).map { "at: \(20 * $0)ms, propose: x=\($0), to: n\($0)" } + ["at: 500ms, propose: y=1, to: n1"]
    let scene = try convergence(nodes: nodes, seconds: 1, [cut] + writes, theme: theme)
    let tints = scene.items.compactMap { item -> Color? in
      guard item.hint?.hasPrefix("x #") == true, case .fill(_, let tint) = item.shape else { return nil }
      return tint == theme.hair ? nil : tint
    }
    #expect(tints.count == min(nodes, 8) && Set(tints).count == tints.count)
    #expect(scene.saysWhole("more values at once") == (nodes > 8) && !scene.saysWhole("both sides"))
  }
}
