import Diagrams
import Facts
import Scenes
import Testing

/// The distribution figure with fixed letter widths.
struct DistributionTests {
  /// `count` values from `low` on with a long tail, the same at every run.
  private func tail(_ count: Int, from low: Int64, spread: Int64) -> [Int64] {
    var state: UInt64 = 3
    return (0..<count).map { _ in
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      let share = Double(state >> 11) / Double(1 << 53)
      return low + Int64(Double(spread) * share * share * share)
    }
  }

  private func data(_ rows: [DistributionData.Row], unit: DistributionData.Unit = .time) -> DistributionData {
    DistributionData(
      title: "A claim", subtitle: "A scenario. 400 runs.", measure: "time to stable leader", unit: unit,
      parameter: rows.count > 1 ? "election timeout" : "", rows: rows)
  }

  private func scene(_ data: DistributionData, theme: Theme = .light) throws -> Scene {
    var options = FigureOptions()
    options.theme = theme
    return try DistributionFigure.scene(data, options, FixedTextMeasurer())
  }

  @Test(arguments: [1, 30, 200, 2_000])
  func `runs that never end have words, and no place on the axis`(endless: Int) throws {
    let values = tail(100, from: 200_000, spread: 300_000)
    let scene = try scene(
      data([.init(label: "", values: values, censored: Array(repeating: Statistics.never, count: endless))]))
    #expect(scene.saysWhole("never in") && scene.saysWhole("median: never") == (endless > 100))
    #expect(!scene.items.contains { $0.tag.style == "censored" } && !scene.description.contains("≥"))
    #expect(scene.lintFailures == [])
  }

  private func words(_ scene: Scene) -> [String] {
    scene.items.compactMap { if case .text(let text) = $0.shape { text.string } else { nil } }
  }

  /// How many runs the bars say that they hold.
  private func runs(in scene: Scene) -> Int {
    scene.items.compactMap { $0.hint?.split(separator: " ").first.flatMap { Int($0.filter { $0 != "," }) } }.reduce(
      0, +)
  }

  @Test(arguments: 0..<60 as Range<UInt64>)
  func `every run of any rows is in a bar, labels are whole, and the page can be read`(seed: UInt64) throws {
    var random = SplitMix(state: seed)
    let names = ["5 %", "a label of sixty letters that nobody would want to be cut off", "東京のデータセンターの三つのノード"]
    let rows = (0..<1 + random.below(10)).map { index in
      let size = (0..<random.below(seed % 2 == 0 ? 2 : 7)).reduce(Int64(20)) { size, _ in size * 7 }
      let values = tail(1 + random.below(200), from: size * Int64(random.below(3)), spread: size * 3)
      let censored = [Int64](repeating: size * Int64(1 + random.below(9)), count: random.below(3) * random.below(90))
      return DistributionData.Row(label: "\(index) \(names[random.below(3)])", values: values, censored: censored)
    }
    let scene = try scene(data(rows, unit: seed % 3 == 0 ? .count : .time), theme: Theme.all[Int(seed % 3)])
    #expect(runs(in: scene) == rows.reduce(0) { $0 + $1.values.count + $1.censored.count })
    #expect(words(scene).count { $0.contains(/runs? ≥/) } == rows.count { !$0.censored.isEmpty })
    #expect(rows.allSatisfy { scene.saysWhole($0.label) })
    #expect(scene.lintFailures == [])
    let medians = rows.filter(\.censored.isEmpty).map { $0.values[($0.values.count - 1) / 2] }
    if medians.max() ?? 0 > 5 * max(1, medians.min() ?? 0) { #expect(scene.description.contains("logarithmic")) }
  }

  @Test func `one row has its numbers beside it`() throws {
    let values = tail(400, from: 160_000, spread: 700_000)
    try expectSnapshot(scene(data([.init(label: "", values: values)])).dump(), named: "distribution-one.scene.txt")
  }

  @Test func `four rows share an axis, which is logarithmic where their medians are far apart`() throws {
    let rows = [
      DistributionData.Row(
        label: "150–155 ms", values: tail(400, from: 600_000, spread: 20_000_000),
        censored: [30_000_000, 30_000_000, 31_000_000],
        note: "3 runs have none"),
      .init(label: "150–175 ms", values: tail(400, from: 180_000, spread: 1_300_000)),
      .init(label: "150–200 ms", values: tail(400, from: 180_000, spread: 700_000)),
      .init(label: "150–300 ms", values: tail(400, from: 170_000, spread: 500_000)),
    ]
    let scene = try scene(data(rows))
    try expectSnapshot(scene.dump(), named: "distribution-four.scene.txt")
    #expect(words(scene).contains("3 runs ≥ 30 s") && words(scene).contains("3 runs have none"))
    #expect(words(scene).contains("300 ms") && words(scene).contains("10 s"))
  }

  @Test func `censored runs stand at their bounds, and count for the largest`() throws {
    let rows = [
      DistributionData.Row(label: "dear", values: tail(50, from: 40_000, spread: 10_000)),
      .init(label: "cheap", values: [2_000], censored: tail(50, from: 1_000, spread: 2_000) + [3_000]),
    ]
    let scene = try scene(data(rows, unit: .count))
    let bars = scene.items.filter { $0.tag.kind == .bar }.compactMap { item -> (isCensored: Bool, x: Double)? in
      switch item.shape {
      case .fill(let path, _), .stroke(let path, _): path.bounds.map { (item.tag.style == "censored", $0.maxX) }
      default: nil
      }
    }
    let (censored, ended) = (bars.filter(\.isCensored).map(\.x), bars.filter { !$0.isCensored }.map(\.x))
    #expect(try #require(censored.max()) < #require(ended.max()))
    #expect(scene.description.contains("the largest ≥ 3,000"))
  }

  @Test func `counts stand in the middle of their bars`() throws {
    let rows = [DistributionData.Row(label: "", values: [1, 1, 1, 2, 2, 4])]
    try expectSnapshot(scene(data(rows, unit: .count)).dump(), named: "distribution-counts.scene.txt")
  }

  @Test func `what a run has or has not is one bar, as long as its share`() throws {
    let rows = [[0, 0, 0, 0], [0, 1, 0, 0], [1, 1, 1, 1]].map { DistributionData.Row(label: "\($0)", values: $0) }
    let bars = try scene(data(rows, unit: .count)).items.compactMap { item in
      if case .fill(let path, _) = item.shape, item.tag.kind == .bar { path.bounds?.width } else { nil }
    }
    #expect(bars.count == 2 && abs(4 * bars[0] - bars[1]) < 0.1)
  }

  @Test func `themes differ in colours only`() throws {
    let rows = [DistributionData.Row(label: "", values: tail(200, from: 10, spread: 90_000))]
    func uncoloured(_ theme: Theme) throws -> [String] {
      try scene(data(rows), theme: theme).dump().split(separator: "\n").dropFirst().map {
        String($0.replacing(/#[0-9A-F]{6}/, with: "#"))
      }
    }
    #expect(try uncoloured(.light) == uncoloured(.dark))
    #expect(try uncoloured(.light) == uncoloured(.print))
  }

  /// Every value is in a bar; nothing leaves the page; every row has its numbers.
  @Test(
    arguments: [
      [[0]], [[5, 5, 5]], [[0, 0], [0]], [[1], [1_000_000_000]], [[86_400_000_000]], [[], [7]],
      [[1_000_000, 1_000_001, 1_000_002]], [[0, 86_400_000_000]], [Array(1...3000)],
      [[1, 2, 3, 900_000_000_000_000]], Array(repeating: [3, 4], count: 24),
    ] as [[[Int64]]])
  func `strange values are drawn`(values: [[Int64]]) throws {
    for unit in [DistributionData.Unit.time, .count] {
      let rows = values.enumerated().map { DistributionData.Row(label: "row \($0.offset)", values: $0.element) }
      let scene = try scene(data(rows, unit: unit))
      let all = values.joined().count
      #expect(runs(in: scene) == all, "\(values)")
      #expect(
        words(scene).count { $0.hasPrefix("median ") || $0.hasPrefix("in ") || $0 == "no values" } == values.count)
      for item in scene.items {
        guard case .text(let text) = item.shape else { continue }
        for corner in text.corners {
          #expect(corner.x >= 0 && corner.x <= 700 && corner.y <= scene.height, "\(text.string)")
        }
      }
    }
  }

  @Test func `what cannot be drawn is an error`() {
    #expect(throws: DiagramError.noValues(measure: "time to stable leader")) {
      try scene(data([.init(label: "", values: [])]))
    }
    let many = (0..<25).map { DistributionData.Row(label: "\($0)", values: [1]) }
    #expect(throws: DiagramError.tooManyRows(25, limit: 24)) { try scene(data(many)) }
  }
}
