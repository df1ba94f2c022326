import Dialects
import Facts
import Scenes
import Timelines

/// Draws a machine: boxes, ways and their labels.
struct MachineDrawing {
  let history: StateHistory
  let page: Page
  let ways: [MachineWay]
  /// The lines of each way's label, in the order of `ways`.
  let labels: [[[TextRun]]]
  let geometry: MachineGeometry

  init(history: StateHistory, page: Page, canvas: Canvas) {
    self.history = history
    self.page = page
    ways = MachineWay.all(of: history)
    let geometry = MachineGeometry(
      states: history.machine.states.count, hasInnerBoxes: !history.pauses.isEmpty, page: page)
    labels = ways.map { way in
      let width =
        switch way.place {
        case .loop: geometry.boxLabelWidth
        case .neighbour: geometry.gapLabelWidth
        case .bracket: max(geometry.gap, 120)
        case .fall: geometry.boxWidth - 4
        }
      return way.lines(width: width, canvas)
    }
    self.geometry = geometry
  }

  /// Draws it below `top` and returns the y below.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    let row = geometry.at(top + heightAbove + geometry.boxHeight / 2)
    for (index, state) in history.machine.states.enumerated() {
      draw(state, row.box(index), pauses: history.pauses[index], on: &canvas)
    }
    for (way, lines) in zip(ways, labels) {
      switch way.place {
      case .loop: drawLoop(way, lines, row, on: &canvas)
      case .neighbour(let gap, let right): drawNeighbour(way, lines, gap, right, row, on: &canvas)
      case .bracket, .fall: continue
      }
    }
    return drawBrackets(row, on: &canvas)
  }

  /// The room that loops, ways and labels need over the boxes.
  private var heightAbove: Double {
    zip(ways, labels).reduce(0) { height, entry in
      let text = Double(entry.1.count) * MachineWay.leading + MachineGeometry.labelGap
      switch entry.0.place {
      case .loop: return max(height, text + MachineGeometry.loop)
      case .neighbour(_, right: true):
        return max(height, text + MachineGeometry.bulge + 10 - geometry.boxHeight / 2)
      default: return height
      }
    }
  }

  private func draw(_ state: StateMachine.State, _ box: Rect, pauses: Int?, on canvas: inout Canvas) {
    state.look.draw(.roundedRect(box, radius: 9), word: state.word, on: &canvas)
    var room = box
    if let pauses {
      // A paused node keeps its state, so that this box lies within that one.
      let inner = Rect(minX: box.minX + 7, minY: box.maxY - 23, maxX: box.maxX - 7, maxY: box.maxY - 6)
      let (area, theme) = (Path.roundedRect(inner, radius: 4), canvas.theme)
      canvas.fill(.roundedRect(inner.inset(by: -2), radius: 6), theme.paper, Tag(.knockout), in: .lane)
      canvas.stroke(area, theme.rule, width: 1, dash: [4, 3], Tag(.connector, style: "paused"), in: .lane)
      canvas.text(
        "paused \(pauses.formattedWithSeparators)×", size: Metrics.smallSize, color: theme.ink,
        at: inner.center + Point(0, 3.8), anchor: .middle, Tag(.label, style: state.word))
      // The word moves up to where ways end.
      room = Rect(minX: box.minX + 3, minY: box.minY, maxX: box.maxX - 3, maxY: inner.minY - 2)
    }
    drawWord(of: state, in: room, on: &canvas)
  }

  private func drawWord(of state: StateMachine.State, in box: Rect, on canvas: inout Canvas) {
    let full = canvas.width(state.word, size: 13, weight: .semibold)
    let size = full + 12 > box.width ? 12.0 : 13.0
    let lines = canvas.lines(of: state.word, size: size, weight: .semibold, width: box.width)
    let height = 13 * Double(lines.count - 1)
    if state.look.isHatched {
      let width = (lines.map { canvas.width($0, size: size, weight: .semibold) }.max() ?? 0) + 8
      canvas.fill(
        .rect(Rect(center: box.center, width: min(width, box.width - 6), height: 20 + height)),
        state.look.fill(canvas.theme), Tag(.knockout), in: .lane)
    }
    for (number, line) in lines.enumerated() {
      canvas.text(
        line, size: size, weight: .semibold, color: state.look.ink(canvas.theme),
        at: Point(box.center.x, box.center.y + 4.5 - height / 2 + 13 * Double(number)), anchor: .middle,
        Tag(.roleWord, style: state.word))
    }
  }

  // MARK: Ways

  private func drawLoop(
    _ way: MachineWay, _ lines: [[TextRun]], _ row: MachineGeometry, on canvas: inout Canvas
  ) {
    let box = row.box(way.from)
    let top = box.minY
    let rise = MachineGeometry.loop * 4 / 3
    let (tip, tail) = (Point(box.center.x + 13, top), Point(box.center.x + 17, top - 14))
    let path = Path([
      .move(Point(box.center.x - 13, top)),
      .curve(
        Point(box.center.x - 26, top - rise), Point(box.center.x + 22, top - rise), to: way.foot(of: tip, from: tail)),
    ])
    stroke(way, path, on: &canvas)
    drawHead(way, at: tip, from: tail, on: &canvas)
    let bottom = top - MachineGeometry.loop - MachineGeometry.labelGap
    drawLabel(lines, centre: box.center.x, top: bottom - Double(lines.count) * MachineWay.leading, on: &canvas)
  }

  private func drawNeighbour(
    _ way: MachineWay, _ lines: [[TextRun]], _ gap: Int, _ right: Bool, _ row: MachineGeometry,
    on canvas: inout Canvas
  ) {
    let (near, far) = (row.box(gap).maxX, row.box(gap + 1).minX)
    let side = right ? -1.0 : 1.0
    let y = row.y + side * 10
    let (start, end) = right ? (near, far) : (far, near)
    let lift = side * MachineGeometry.bulge * 4 / 3
    let third = (end - start) / 3
    let (tip, tail) = (Point(end, y), Point(end - third, y + lift))
    let path = Path([
      .move(Point(start, y)),
      .curve(Point(start + third, y + lift), tail, to: way.foot(of: tip, from: tail)),
    ])
    stroke(way, path, on: &canvas)
    drawHead(way, at: tip, from: tail, on: &canvas)
    let height = Double(lines.count) * MachineWay.leading
    let edge = y + side * (MachineGeometry.bulge + MachineGeometry.labelGap)
    drawLabel(lines, centre: (near + far) / 2, top: right ? edge - height : edge, on: &canvas)
  }

  func stroke(_ way: MachineWay, _ path: Path, on canvas: inout Canvas) {
    let theme = canvas.theme
    let tag = Tag(.connector, style: way.isTaken ? "taken" : "not taken")
    if way.isTaken {
      canvas.stroke(path, theme.ink, width: way.width, tag, in: .message)
    } else {
      canvas.stroke(path, theme.rule, width: way.width, dash: [4, 3], tag, in: .message)
    }
  }

  /// An arrow head at `tip`, pointing away from `tail`.
  func drawHead(_ way: MachineWay, at tip: Point, from tail: Point, on canvas: inout Canvas) {
    let back = tail - tip
    let length = max(back.length, 0.001)
    let along = back * (way.head / length)
    let aside = Point(-along.y, along.x) * 0.42
    let points = [tip, tip + along + aside, tip + along - aside]
    let tag = Tag(.mark, style: way.isTaken ? "taken" : "not taken")
    canvas.fill(
      .polyline(points, closed: true), way.isTaken ? canvas.theme.ink : canvas.theme.rule, tag, in: .head)
  }

  func drawLabel(_ lines: [[TextRun]], centre: Double, top: Double, on canvas: inout Canvas) {
    for (index, runs) in lines.enumerated() {
      let baseline = top + Double(index) * MachineWay.leading + 10.5
      let line = canvas.line(
        runs, size: Metrics.smallSize, at: Point(centre, baseline), anchor: .middle, halo: canvas.theme.paper)
      canvas.add(.text(line), Tag(.label), in: .text)
    }
  }
}
