import Facts
import Testing
import Timelines

@testable import Diagrams
@testable import Scenes

/// Parts of a comparison: the numbers beside and below its rows, the names of curves, lanes that are not known.
struct ComparisonPartsTests {
  private typealias Number = ComparisonData.Number

  private let blank = Canvas(theme: .light, measurer: FixedTextMeasurer())

  private func number(_ name: String, _ values: [Int64?]) -> Number {
    Number(name: name, words: values.map { $0.map { "\($0)" } ?? "none" }, values: values)
  }

  private func texts(_ style: String, on canvas: Canvas) -> [Text] {
    canvas.items.compactMap { if case .text(let text) = $0.shape, $0.tag.style == style { text } else { nil } }
  }

  private func table(_ numbers: [Number], runs: Int, width: Double) -> (canvas: Canvas, bottom: Double) {
    var (data, options, canvas) = (
      Trial.data((0..<runs).map { _ in Trial.gossip(5, every: 10) }), FigureOptions(), blank
    )
    (data.numbers, options.width) = (numbers, width)
    let bottom = NumbersTable(ComparisonSheet(data, options, canvas)).draw(from: 100, on: &canvas)
    return (canvas, bottom)
  }

  @Test func `a bar is as long as its share of the largest, at least a pixel, and nothing has none`() throws {
    let column = try #require(NumbersColumn([number("votes", [1_000, 500, 1, 0, nil])], upTo: 600, blank))
    let bars = (0..<5).map { row in
      var canvas = blank
      _ = column.draw(row: row, top: 0, middle: 50, on: &canvas)
      return canvas.items.first { $0.tag.kind == .bar }?.shape.path?.bounds?.width
    }
    let longest = 116 - 8 - blank.width("1000", size: ComparisonMetrics.labelSize, weight: .semibold)
    #expect(bars.map { $0?.rounded() } == [longest.rounded(), (longest / 2).rounded(), 1, nil, nil])
  }

  @Test(arguments: 5...9)
  func `words behind runs take a third of their axis at most`(nodes: Int) throws {
    var data = Trial.data(
      try ["0", "10%", "25%"].map { try Trial.run("raft-leader-crash", ["nodes": "\(nodes)", "loss": $0]) })
    for row in data.rows.indices { data.rows[row].values = [1, 2, 3] }
    let layout = RowsLayout(data, FigureOptions(), blank)
    let longest = try #require(layout.data.rows.map(\.end.microseconds).max())
    #expect(2 * layout.axis.high <= 3 * longest)
  }

  @Test func `two more numbers get a line, if every run has them and they differ by a twentieth`() throws {
    let numbers = [
      number("first", [1, 2]), number("close", [100, 104]), number("partial", [1, nil]), number("apart", [100, 105]),
      Number(name: "words", words: ["A", "B"]), number("third", [1, 9]),
    ]
    let column = try #require(NumbersColumn(numbers, upTo: 600, blank))
    #expect(column.heading == "first" && column.leftOut == ["close", "partial", "third"])
    var canvas = blank
    #expect(column.draw(row: 1, top: 0, middle: 50, on: &canvas) == 80)
    #expect(texts("number", on: canvas).map(\.string) == ["2", "apart: 105", "words: B"])
    #expect(texts("number", on: canvas).map(\.position.y) == [39, 57, 72])
  }

  @Test(arguments: [(5, ["run 0", "run 1", "run 2", "run 3", "run 4"]), (6, ["votes"])])
  func `up to five runs have a column each, and more a line each`(runs: Int, heads: [String]) {
    let (canvas, _) = table([number("votes", Array(repeating: 1, count: runs))], runs: runs, width: 700)
    #expect(texts("head", on: canvas).map(\.string) == ["what differs"] + heads)
  }

  @Test func `columns that find no room go on in a table below`() {
    let numbers = ["a", "b", "c", "d", "e"].map { number($0, [1, 2, 3, 4, 5, 6]) }
    let (canvas, bottom) = table(numbers, runs: 6, width: 340)
    // A head of 21 pixels and six lines of 17, and 10 between the tables.
    #expect(texts("head", on: canvas).filter { $0.string == "what differs" }.map(\.position.y) == [100, 233])
    #expect(texts("number", on: canvas).count == 30 && bottom == 358)
  }

  @Test func `the name of a curve goes up rather than across the line that leads to another name`() throws {
    let scene = try Trial.scene(Trial.data([73, 90, 100].map { Trial.gossip(5, every: $0) }), .rows, of: .spread)
    let names = scene.items.compactMap { item -> Text? in
      if case .text(let text) = item.shape, text.string.contains(": all at") { text } else { nil }
    }
    try #require(names.count == 3)
    // The last would have room beside the first, were it not for the line of the second.
    #expect(names[0].position.y > names[1].position.y && names[1].position.y > names[2].position.y)
  }

  @Test func `a lane is thin and dotted until its node is first heard of`() throws {
    var run = Timeline(nodes: ["A", "B"])
    run.recordState(.follower, term: Term(1), at: .zero, node: NodeID(0))
    run.recordState(.follower, term: Term(1), at: .milliseconds(5_000), node: NodeID(1))
    run.header.end = .milliseconds(10_000)
    let scene = try Trial.scene(Trial.data([AlignedRun(run), AlignedRun(run)]), .rows)
    let unknown = scene.items.filter { $0.tag.kind == .lane && $0.tag.style == "unknown" }
    #expect(unknown.map(\.tag.node) == ["B", "B"])
    for item in unknown {
      let pen = if case .stroke(_, let stroke) = item.shape { [stroke.width] + stroke.dash } else { [Double]() }
      #expect(pen == [1, 1, 5])
    }
  }
}
