import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Ways between states that are no neighbours run under the row, the short ones first, each on a level of its own. Those to
/// and from being down run straight through these levels.
extension MachineDrawing {
  private struct Bracket {
    var index: Int
    var way: MachineWay
    var startX = 0.0
    var endX = 0.0
    var isFall: Bool { if case .fall = way.place { true } else { false } }
    var low: Double { min(startX, endX) }
    var high: Double { max(startX, endX) }
  }

  /// Draws them and returns the y below the whole machine.
  func drawBrackets(_ row: MachineGeometry, on canvas: inout Canvas) -> Double {
    var y = bottomOfNeighbours(row)
    let all = placed(row)
    let (brackets, falls) = (all.filter { !$0.isFall }, all.filter(\.isFall))
    for (level, bracket) in brackets.enumerated() {
      y += 12
      draw(bracket, at: y, row, on: &canvas)
      // Later brackets pass this one's label on their way down.
      let passing: [Double] = (brackets.dropFirst(level + 1) + falls).flatMap { [$0.startX, $0.endX] }
      let blocked = passing.map { ($0 - 6)...($0 + 6) }
      let span = (bracket.low + 8)...max(bracket.low + 8, bracket.high - 8)
      let free = Intervals.longestGap(in: span, without: blocked) ?? span
      let lines = bracket.way.lines(width: free.upperBound - free.lowerBound, canvas)
      drawLabel(lines, centre: (free.lowerBound + free.upperBound) / 2, top: y + 4, on: &canvas)
      y += 4 + Double(lines.count) * MachineWay.leading
    }
    return drawDown(falls, at: y + (brackets.isEmpty ? 22 : 18), row, on: &canvas) + 26
  }

  /// Being down is one box under all states from which nodes fell or into which they came back. The words of these ways
  /// stand in it, under their arrows; it has none where a node is down throughout. Returns the y below.
  private func drawDown(_ falls: [Bracket], at top: Double, _ row: MachineGeometry, on canvas: inout Canvas) -> Double {
    let states = Set(falls.map { max($0.way.from, $0.way.to) }).sorted()
    guard !states.isEmpty || history.stays.contains(where: { $0.crashed > .zero }) else { return top - 20 }
    let (first, last) = (states.first ?? 0, states.last ?? 0)
    var bottom = top
    for state in states {
      let own = falls.filter { max($0.way.from, $0.way.to) == state }.sorted { $0.index < $1.index }
      let lines = own.flatMap { labels[$0.index] }
      drawLabel(lines, centre: row.x(state), top: top + 5, on: &canvas)
      bottom = max(bottom, top + 5 + Double(lines.count) * MachineWay.leading)
    }
    for fall in falls {
      let ends = [Point(fall.startX, row.box(first).maxY), Point(fall.startX, top)]
      let (tail, tip) = fall.way.to == MachineWay.down ? (ends[0], ends[1]) : (ends[1], ends[0])
      stroke(fall.way, .line(tail, fall.way.foot(of: tip, from: tail)), on: &canvas)
      drawHead(fall.way, at: tip, from: tail, on: &canvas)
    }
    let box = Rect(minX: row.box(first).minX, minY: top, maxX: row.box(last).maxX, maxY: bottom + 26)
    canvas.stroke(
      .roundedRect(box, radius: 9), canvas.theme.fail, width: 1.4, dash: [1.5, 2.5], Tag(.connector, style: "down"),
      in: .lane)
    canvas.text(
      history.wordForDown, size: 13, weight: .semibold, color: canvas.theme.fail,
      at: Point(box.center.x, bottom + 16), anchor: .middle, Tag(.roleWord, style: "down"))
    return box.maxY
  }

  private func bottomOfNeighbours(_ row: MachineGeometry) -> Double {
    zip(ways, labels).reduce(row.y + geometry.boxHeight / 2 + 10) { bottom, entry in
      guard case .neighbour(_, right: false) = entry.0.place else { return bottom }
      let text = Double(entry.1.count) * MachineWay.leading
      return max(bottom, row.y + 10 + MachineGeometry.bulge + MachineGeometry.labelGap + text)
    }
  }

  /// Short ones first, so that long ones pass under them, and of one length those that begin further left.
  private func placed(_ row: MachineGeometry) -> [Bracket] {
    var brackets = ways.indices.compactMap { index -> Bracket? in
      switch ways[index].place {
      case .bracket, .fall: Bracket(index: index, way: ways[index])
      case .loop, .neighbour: nil
      }
    }
    brackets.sort { left, right in
      let (a, b) = (abs(left.way.from - left.way.to), abs(right.way.from - right.way.to))
      return a != b
        ? a < b : (min(left.way.from, left.way.to), left.index) < (min(right.way.from, right.way.to), right.index)
    }
    for state in history.machine.states.indices { attach(&brackets, to: state, row) }
    return brackets
  }

  /// Gives every bracket its place under the box: those to the left left, and of one side the inner ones nearer to it.
  private func attach(_ brackets: inout [Bracket], to state: Int, _ row: MachineGeometry) {
    func other(_ way: MachineWay) -> Int { way.from == state ? way.to : way.from }
    let own = brackets.indices.filter { brackets[$0].way.from == state || brackets[$0].way.to == state }
    // From the left: those that go left, inner ones first; those that go down; those that go right, outer ones first.
    let left = own.filter { !brackets[$0].isFall && other(brackets[$0].way) < state }
    let right = own.filter { other(brackets[$0].way) > state }.reversed()
    let order = left + own.filter { brackets[$0].isFall } + right
    let step = row.boxWidth / Double(order.count + 1)
    for (place, index) in order.enumerated() {
      let x = row.box(state).minX + step * Double(place + 1)
      if brackets[index].way.from == state || brackets[index].isFall { brackets[index].startX = x }
      if brackets[index].way.to == state || brackets[index].isFall { brackets[index].endX = x }
    }
  }

  private func draw(_ bracket: Bracket, at y: Double, _ row: MachineGeometry, on canvas: inout Canvas) {
    let top = row.y + geometry.boxHeight / 2
    let (start, end) = (bracket.startX, bracket.endX)
    let turn = start < end ? 10.0 : -10.0
    let path = Path([
      .move(Point(start, top)), .line(Point(start, y - 10)),
      .curve(Point(start, y - 4), Point(start + turn * 0.4, y), to: Point(start + turn, y)),
      .line(Point(end - turn, y)),
      .curve(Point(end - turn * 0.4, y), Point(end, y - 4), to: Point(end, y - 10)),
      .line(bracket.way.foot(of: Point(end, top), from: Point(end, top + 20))),
    ])
    stroke(bracket.way, path, on: &canvas)
    drawHead(bracket.way, at: Point(end, top), from: Point(end, top + 20), on: &canvas)
  }
}
