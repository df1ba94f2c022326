import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// The convergence figure of long runs, many replicas and many values.
struct LargeStoresTests: SpaceTimeCases {
  private func convergence(
    nodes: Int, seconds: Int, _ events: [String], theme: Theme = .light, more: String = "", enlarges: Bool = true
  )
    throws -> Scene
  {
    let text = """
      protocol: store
      nodes: [\((1...nodes).map { "n\($0)" }.joined(separator: ", "))]
      duration: \(seconds)s
      \(more)
      events: [\(events.map { "{\($0)}" }.joined(separator: ", "))]
      """
    var options = FigureOptions()
    (options.theme, options.enlargements) = (theme, enlarges)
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
      nodes: nodes, seconds: 20 * (incidents + 1), (1...incidents).flatMap { conflict(at: 20 * $0) }, enlarges: false)
    let differences = boxes(in: scene) { $0.style == "differ" }
    #expect(differences.count == incidents && differences.allSatisfy { $0.width > 50 })
    // The wait for a heal, which takes less than a second, may be skipped too.
    #expect(words(in: scene) { $0.kind == .foldText }.count { !$0.contains("ms") } == incidents - 1)
    #expect(scene.saysWhole("not drawn: the first") && scene.saysWhole("and the last"))
    #expect(scene.title.contains("the heal at") == (incidents > 1))
    let changes = differences + boxes(in: scene) { $0.kind == .mark }
    #expect(!boxes(in: scene) { $0.kind == .fold }.contains { changes.contains(where: $0.touches) })
  }

  @Test(arguments: [3, 5, 9, 14, 64], [Theme.light, .dark, .print])
  func `of many incidents the longest is enlarged, and the overview says on what all agree after each`(
    nodes: Int, theme: Theme
  ) throws {
    let writes = (1...5).map { "at: \(4 * $0)s, propose: x=v\($0), to: n1" } + ["at: 1s, propose: y=calm, to: n2"]
    let scene = try convergence(
      nodes: nodes, seconds: 25, writes + ["at: 12s, crash: n3", "at: 13.5s, restart: n3"], theme: theme)
    let agreed = words(in: scene) { $0.style == "agreed" }.filter { $0 != "agree" }.map {
      $0.replacing("agree on ", with: "")
    }
    #expect(agreed == ["calm", "v1", "v2", "v3", "v4", "v5"])
    #expect(Set(scene.items.compactMap(\.hint).map { $0.suffix(2) }) == ["v2", "v3"])
    #expect(scene.title.hasSuffix("after n3 is back") && scene.saysWhole("all agree on y meanwhile"))
    #expect(words(in: scene) { $0.kind == .foldText }.count <= 1)
  }

  @Test(arguments: 5...9)
  func `writes that are lost in other incidents are marked and told, and the heal is not blamed for them`(nodes: Int)
    throws
  {
    let races = [20, 30].flatMap { second in [1, 2].map { "at: \(second)s, propose: x=\(second + $0), to: n\($0)" } }
    let scene = try convergence(
      nodes: nodes, seconds: 40, conflict(at: 10) + races + ["at: 35s, note: the end is near"],
      more: "settings: {conflicts: lastWriterWins}")
    #expect(scene.title == "Three acknowledged writes are lost to concurrent ones")
    #expect(scene.saysWhole("enlarged") && scene.saysWhole("the end is near"))
    // A ring and a triangle each.
    #expect(scene.items.count { $0.tag.kind == .mark && $0.tag.style == "lostWrite" && $0.tag.node == nil } == 2 * 3)
    // The author's note takes the place of none of them.
    #expect(scene.items.count { $0.tag.kind == .calloutDigit } == 2 * 4)
  }

  @Test(arguments: [3, 5, 9])
  func `what happens at the first or the last instant is behind a tear, and not cut off`(nodes: Int) throws {
    let early = ["at: 0ms, partition: [[n1], [others]]", "at: 0ms, propose: x=1, to: n1", "at: 30s, heal: all"]
    let late = ["at: 20s, propose: x=1, to: n1", "at: 60s, propose: x=2, to: n2"]
    for (events, end) in [(early, "the first"), (late, "the last")] {
      let scene = try convergence(nodes: nodes, seconds: 60, events)
      #expect(words(in: scene) { $0.kind == .foldText }.count == 1)
      #expect(!words(in: scene) { _ in true }.contains { $0.hasPrefix("no change") && $0.contains(end) })
    }
  }

  @Test(arguments: 5...9)
  func `a replica that is down beyond the heal is what all wait for`(nodes: Int) throws {
    let events = conflict(at: 1) + ["at: 1s, crash: n4", "at: 6s, restart: n4"]
    let scene = try convergence(nodes: nodes, seconds: 9, events)
    let measured = try #require(words(in: scene) { $0.style == "recovery" }.first)
    #expect(measured.hasSuffix("ms after n4 is back") && scene.title == "All agree again \(measured)")
    #expect(scene.saysWhole("n4 is the last"))
    let lossy = try convergence(nodes: nodes, seconds: 9, events, more: "settings: {conflicts: lastWriterWins}")
    #expect(lossy.title == "An acknowledged write is lost to a concurrent one")
  }

  @Test func `the write that is blamed is of the key that still differs`() throws {
    let events = [
      "at: 10ms, propose: x=1, to: n1", "at: 11ms, propose: y=2, to: n2", "at: 5ms, crash: n5", "at: 1s, restart: n5",
      "at: 990ms, propose: z=3, to: n3", "at: 990ms, partition: [[n3], [others]]",
    ]
    #expect(try convergence(nodes: 5, seconds: 3, events).saysWhole("n3 takes z=3"))
  }

  @Test(arguments: [5, 9, 30], [Theme.light, .dark, .print])
  func `a lost write is named at its mark, and the winner is one value whatever its clock`(nodes: Int, theme: Theme)
    throws
  {
    let scene = try convergence(
      nodes: nodes, seconds: 3, conflict(at: 1), theme: theme, more: "settings: {conflicts: lastWriterWins}")
    let lost = try #require(scene.items.first { $0.tag.kind == .mark && $0.tag.style == "lostWrite" }).tag.node
    #expect(words(in: scene) { $0.style == "request" && $0.node == lost }.contains { $0.hasPrefix("x=") })
    #expect(Set(scene.items.compactMap(\.hint).filter { $0.hasPrefix("x #") }).count == 2)
  }

  @Test(arguments: [13, 24, 60])
  func `among many replicas a value spreads as one front, and each name stands at its own row`(nodes: Int) throws {
    let scene = try convergence(nodes: nodes, seconds: 2, ["at: 100ms, propose: x=1, to: n7"])
    let cells = boxes(in: scene) { $0.style == "apart" }.sorted { $0.minY < $1.minY }
    #expect(cells.count == nodes - 1 && cells.map(\.minX) == cells.map(\.minX).sorted())
    #expect(words(in: scene) { $0.kind == .laneName }.first == "n7")
  }

  @Test(arguments: [61, 90, 200], [Theme.light, .dark, .print])
  func `of more than sixty replicas, a value is as high as its holders are many`(nodes: Int, theme: Theme) throws {
    let minority = (1...20).map { "n\($0)" }.joined(separator: ", ")
    let events = [
      "at: 1ms, partition: [[\(minority)], [others]]", "at: 9ms, propose: x=few, to: n1",
      "at: 9ms, propose: x=many, to: n50",
    ]
    let scene = try convergence(nodes: nodes, seconds: 12, events, theme: theme)
    let heights = ["few", "many"].map { value in
      let points = scene.items.filter { $0.hint == value }.flatMap { item -> [Point] in
        guard case .fill(let path, _) = item.shape else { return [] }
        return path.elements.compactMap { if case .line(let point) = $0 { point } else { nil } }
      }
      let last = points.filter { $0.x == points.map(\.x).max() }.map(\.y)
      return (last.max() ?? 0) - (last.min() ?? 0)
    }
    #expect(abs(heights[0] / heights[1] - 20 / Double(nodes - 20)) < 0.001)
    #expect(Set(words(in: scene) { $0.style == "value" }) == ["few", "many"])
  }

  @Test func `the only copy of a write is waited for, and not a cut that has healed long before`() throws {
    let cut = ["at: 100ms, partition: [[n3], [others]]", "at: 200ms, heal: all"]
    let scene = try convergence(
      nodes: 5, seconds: 5, cut + ["at: 1ms, propose: x=1, to: n1", "at: 2ms, crash: n1", "at: 3s, restart: n1"])
    #expect(scene.title.contains("ms after n1 is back"))
  }

  @Test(arguments: 5...7)
  func `writes that read the same on two sides of a cut stay two`(nodes: Int) throws {
    let writes = [1, 2, 2].enumerated().map { "at: \(10 + $0)ms, propose: x=\($1), to: n\($0 + 1)" }
    let scene = try convergence(
      nodes: nodes, seconds: 3, ["at: 1ms, partition: [[n1, n2], [others]]"] + writes,
      more: "settings: {conflicts: lastWriterWins}")
    let held = ["n1", "n3"].map { node in Set(scene.items.filter { $0.tag.node == node }.compactMap(\.hint)) }
    #expect(held[0].count == 2 && held[0].isDisjoint(with: held[1]))
  }

  @Test func `at the end of a long run there is room to say that only those agree which run`() throws {
    let scene = try convergence(nodes: 6, seconds: 60, conflict(at: 20) + ["at: 20s, crash: n5"])
    #expect(
      scene.saysWhole(", without change") && ["all that run agree", "the rest agree"].contains(where: scene.saysWhole))
  }

  @Test func `a conflict that is settled while replicas still differ is not settled again`() throws {
    let writes = ["at: 20ms, propose: x=1, to: n1", "at: 21ms, propose: x=2, to: n2", "at: 3s, propose: x=4, to: n1"]
    let outage = ["at: 10ms, crash: n5", "at: 2s, restart: n5"]
    #expect(try convergence(nodes: 5, seconds: 4, writes + outage).saysWhole("x=4, having seen"))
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
    // Both sides write x, and it is found in conflict; the last replica may then catch up on any key.
    let lines = pointers.filter { $0.width == 0 }
    #expect(lines.count <= 3 && 2 <= lines.count { cells.contains(where: $0.inset(by: -1).touches) })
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

  @Test(arguments: [24, 41, 60])
  func `among thin rows, a replica that is cut off alone has its name in every block`(nodes: Int) throws {
    let writes = ["x", "y"].map { "at: 20ms, propose: \($0)=1, to: n9" }
    let scene = try convergence(nodes: nodes, seconds: 2, ["at: 1ms, partition: [[n1], [others]]"] + writes)
    #expect(words(in: scene) { $0.kind == .laneName }.count { $0 == "n1" } == 2)
  }

  @Test(arguments: [24, 41])
  func `among thin rows, every key that a dead replica lacks is marked at the end`(nodes: Int) throws {
    let writes = ["x", "y"].map { "at: 20ms, propose: \($0)=1, to: n9" }
    let scene = try convergence(nodes: nodes, seconds: 3, ["at: 1ms, crash: n1"] + writes)
    #expect(words(in: scene) { $0.style == "differs at the end" }.count { $0 == "1 node: no value" } == 2)
    #expect(
      Set(words(in: scene) { $0.kind == .legendText }).isSuperset(of: ["differ at the end", "all that run agree"]))
  }

  @Test func `a short outage within a long one is not drawn as long`() throws {
    let events = [
      "at: 1ms, crash: n2", "at: 9ms, propose: x=1, to: n1", "at: 200ms, crash: n3", "at: 250ms, restart: n3",
    ]
    let scene = try convergence(nodes: 64, seconds: 2, events)
    #expect(words(in: scene) { $0.style == "absent" }.first == "n2")
    #expect(scene.items.count { $0.tag.kind == .strip && $0.tag.style == "absent" } == 2)
  }

  @Test func `where many replicas end apart, they are counted by what they hold`() throws {
    let scene = try convergence(nodes: 44, seconds: 3, conflict(at: 1).filter { !$0.contains("heal") })
    #expect(
      Set(words(in: scene) { $0.style == "differs at the end" }.prefix(2)) == ["43 nodes: right", "1 node: left"])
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
