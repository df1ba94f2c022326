import Facts
import Scenarios
import Testing
import Timelines

@testable import Diagrams
@testable import Scenes

/// The parts of the spread figure by themselves: the axis, the curve of coverage, discs, the ways of links.
struct SpreadPartsTests: SpaceTimeCases {
  private let blank = Canvas(theme: .light, measurer: FixedTextMeasurer())

  private func data(_ run: Timeline) throws -> SpreadData {
    try SpreadData(run, RunFacts(of: run, in: library), FigureOptions(), mostRows: 40, width: 700)
  }

  private func widths(of tag: Scenes.Tag, on canvas: Canvas) -> [Double] {
    canvas.items.filter { $0.tag.kind == tag.kind && $0.tag.style == tag.style }.compactMap {
      $0.shape.path?.bounds?.width
    }
  }

  @Test(arguments: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000])
  func `rounds are numbered in the least step of 1, 2 or 5 that leaves room`(step: Int) {
    let axis = SpreadAxis.rounds(1, 3 * step, length: .milliseconds(100))
    #expect(axis.ticks(width: 300, spacing: 99).map { Int($0.place) } == [0, step, 2 * step, 3 * step])
  }

  @Test func `an arrival at the end of a round belongs to that round`() {
    let axis = SpreadAxis.rounds(3, 5, length: .milliseconds(100))
    #expect(axis.start == .milliseconds(200) && axis.end == .milliseconds(500))
    let times: [Int64] = [200_000, 200_001, 300_000, 300_001, 500_000, 500_001]
    let columns: [Int?] = [nil, 0, 0, 1, 2, nil]
    #expect(times.map { axis.column(of: Instant(microseconds: $0)) } == columns)
    #expect(axis.place(.milliseconds(250)) == 3 && axis.exactPlace(.milliseconds(250)) == 2.5)
    #expect(axis.ticks(width: 300, spacing: 150).map(\.text) == ["2", "4"])
  }

  @Test func `columns of time begin at a multiple of their length, and the last holds its end`() {
    let axis = SpreadAxis.time(from: .milliseconds(15), to: .milliseconds(95), width: 120)
    #expect(axis.start == .milliseconds(10) && axis.end == .milliseconds(100) && axis.columnWords == "10 ms")
    let times: [Int64] = [9_999, 10_000, 19_999, 20_000, 100_000, 100_001]
    let columns: [Int?] = [nil, 0, 0, 1, 8, nil]
    #expect(times.map { axis.column(of: Instant(microseconds: $0)) } == columns)
  }

  @Test(arguments: [(4.0, 2.8), (8, 4), (12, 6), (40, 6.6)])
  func `a point of coverage is half as wide as a round, within limits`(round: Double, point: Double) throws {
    var canvas = blank
    let data = try data(GossipRun(nodes: 9).timeline())
    let right = 28 + round * Double(data.coverage.count - 1)
    let plots = SpreadPlots(data, .none(because: ""), [.coverage], left: 0, right: right, canvas: canvas)
    _ = plots.drawCoverage(from: 0, height: 100, on: &canvas)
    let points = widths(of: Scenes.Tag(.mark, style: "coverage"), on: canvas)
    #expect(points.count == data.coverage.count && points.allSatisfy { abs($0 - point) < 0.01 })
  }

  @Test(arguments: [[], [1], [1, 3]] as [[Double]])
  func `an expected curve is drawn and named from two points on`(numbers: [Double]) throws {
    var canvas = blank
    let data = try data(GossipRun(nodes: 9).timeline())
    let plots = SpreadPlots(data, .curve(numbers), [.coverage], left: 0, right: 500, canvas: canvas)
    _ = plots.drawCoverage(from: 0, height: 200, on: &canvas)
    let isNamed = canvas.items.contains {
      if case .text(let text) = $0.shape { text.string.hasSuffix("expected") } else { false }
    }
    #expect(isNamed == (numbers.count == 2))
    #expect(widths(of: Scenes.Tag(.lane, style: "expected"), on: canvas).isEmpty == (numbers.count < 2))
  }

  @Test func `in columns of rounds a diamond is wide enough to hold what a disc holds`() throws {
    var canvas = blank
    let lied = try run("gossip-push", seed: 0, ["nodes": "16", "topology": "grid", "lies": "B:corrupt", "checks": ""])
    let panel = try #require(RoundsPanel(try data(lied), left: 0, right: 1_400, squeezes: true, canvas: blank))
    _ = panel.draw(from: 0, on: &canvas)
    let disc = try #require(widths(of: Scenes.Tag(.pill, style: "told"), on: canvas).first)
    let diamond = try #require(widths(of: Scenes.Tag(.pill, style: "misled"), on: canvas).first)
    #expect(abs(diamond / disc - 2.0.squareRoot()) < 0.01)
  }

  @Test func `a link on a grid is straight unless a node is in its way`() throws {
    let facts = RunFacts(of: try run("gossip-push", seed: 0, ["nodes": "9", "topology": "grid"]), in: library)
    let ground = try #require(Ground(of: facts.spreads[0], facts))
    let map = try #require(MapLayout(ground, nodes: 9, width: 232, names: 0))
    #expect(map.pitch == 100 && map.height == 238)
    #expect(map.way(from: 0, to: 1, size: 10) == [Point(16, 22), Point(116, 22)])
    #expect(map.way(from: 0, to: 4, size: 10) == [Point(16, 22), Point(116, 122)])
    // Three quarters of the way to control points that stand 2.6 radii aside.
    let bow = try #require(map.way(from: 0, to: 2, size: 10).map(\.y).max())
    #expect(abs(bow - 22 - 19.5) < 0.3)
  }
}
