import Dialects
import Facts
import Scenes
import Timelines

/// The states over time, to scale: a row for each of few nodes, and of many how many were in each.
struct StateStrip {
  let shares: ShareRows
  @Boxed private(set) var facts: RunFacts

  private static let mostRows = 12
  private static let stackHeight = 110.0

  private var history: StateHistory { shares.history }
  private var start: Double { shares.barLeft }
  private var end: Double { shares.page.right - 10 }
  private var scale: Double { (end - start) / Double(max(history.window.length.microseconds, 1)) }

  private func x(_ time: Instant) -> Double { start + Double((time - history.window.from).microseconds) * scale }

  /// Draws heading, strip and axis; returns the y below.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    let hasRows = history.stays.count <= Self.mostRows
    shares.drawTitle(hasRows ? "Who was what, and when" : "How many were what, and when", at: top, on: &canvas)
    let y = hasRows ? drawRows(from: top + 20, on: &canvas) : drawStack(from: top + 22, on: &canvas)
    canvas.drawTimeAxis(
      of: facts, history.window.from...history.window.to, across: start...max(start, end), scale: scale, y: y + 2)
    return y + 24
  }

  private func drawRows(from top: Double, on canvas: inout Canvas) -> Double {
    var y = top
    for (row, stay) in zip(shares.rows.indices, history.stays) {
      shares.drawName(row, at: y + 12, on: &canvas)
      func area(_ from: Instant, _ to: Instant) -> Rect { Rect(minX: x(from), minY: y, maxX: x(to), maxY: y + 15) }
      let spells = Crowding(
        stay.spells, most: RowCapacity.each(of: history.stays.count), in: history.window.from...history.window.to,
        place: x
      ) { Stretch(from: $0.from, to: $0.to) }
      for crowd in spells.crowds {
        canvas.drawCrowd(area(crowd.stretch.from, crowd.stretch.to), words: crowd.words(counting: "states"))
      }
      // By share, where its last piece ends: a second one within that pixel would not be seen.
      var drawn: [Int: Double] = [:]
      for spell in spells.singles where x(spell.to) >= drawn[spell.share, default: -.infinity] + 1 {
        drawn[spell.share] = x(spell.to)
        shares.drawPiece(spell.share, area(spell.from, spell.to), on: &canvas)
      }
      y += 20
    }
    return y
  }

  /// By share and pixel, how many nodes were that in the middle of the pixel.
  private func counts(pixels: Int) -> [[Int]] {
    var steps = Array(repeating: [Int](repeating: 0, count: pixels + 1), count: history.machine.states.count + 3)
    func pixel(_ time: Instant) -> Int {
      min(Int(((x(time) - start) / (end - start) * Double(pixels)).rounded()), pixels)
    }
    for spell in history.stays.lazy.flatMap(\.spells) {
      steps[spell.share][pixel(spell.from)] += 1
      steps[spell.share][pixel(spell.to)] -= 1
    }
    return steps.map { $0.dropLast().reduce(into: []) { sums, step in sums.append((sums.last ?? 0) + step) } }
  }

  private func drawStack(from top: Double, on canvas: inout Canvas) -> Double {
    let (theme, nodes, states) = (canvas.theme, history.stays.count, history.machine.states)
    let pixels = max(Int(end - start), 1)
    let bottom = top + Self.stackHeight
    func point(_ pixel: Int, _ level: Int) -> Point {
      Point(
        start + (end - start) * Double(pixel) / Double(pixels),
        bottom - Self.stackHeight * Double(level) / Double(nodes))
    }
    func outline(_ levels: [Int], over range: Range<Int>) -> [Point] {
      let corners = range.dropFirst().filter { levels[$0] != levels[$0 - 1] }
      return [point(range.lowerBound, levels[range.lowerBound])]
        + corners.flatMap { [point($0, levels[$0 - 1]), point($0, levels[$0])] }
        + [point(range.upperBound, levels[range.upperBound - 1])]
    }
    var floor = [Int](repeating: 0, count: pixels)
    // The first state lies on top, so that those which nodes go on to grow from the ground.
    for (share, counts) in counts(pixels: pixels).enumerated().reversed() {
      let ceiling = zip(floor, counts).map { $0 + $1 }
      defer { floor = ceiling }
      let tag = Tag(.strip, style: shares.word(share))
      for range in counts.indices(where: { $0 > 0 }).ranges {
        let area = Path.polyline(outline(ceiling, over: range) + outline(floor, over: range).reversed(), closed: true)
        if states.indices.contains(share) {
          canvas.fill(area, states[share].look.fill(theme), tag, in: .band)
          if let hatch = states[share].look.hatch(theme) { canvas.add(.hatch(area, hatch), tag, in: .band) }
        }
        let dash: [Double] = share < states.count ? [] : share == states.count ? [1.5, 2.5] : [4, 3]
        canvas.stroke(area, shares.edge(share, theme), width: 1, dash: dash, tag, in: .lane)
      }
    }
    for (level, words) in [(nodes, nodes.formattedWithSeparators), (0, "none")] {
      canvas.text(
        words, size: Metrics.smallSize, color: theme.muted, at: point(0, level) + Point(-7, level == 0 ? 0 : 8),
        anchor: .end, Tag(.tick, style: "level"))
    }
    return bottom + 3
  }
}
