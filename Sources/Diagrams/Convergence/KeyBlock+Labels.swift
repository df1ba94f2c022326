import Scenes

// One label for each area of a block.

extension KeyBlock {
  /// Rows that follow each other, and a stretch in which nothing stands in any of them.
  private struct Room {
    let lanes: ClosedRange<Int>
    let along: ClosedRange<Double>

    var width: Double { along.upperBound - along.lowerBound }
  }

  /// What comes or goes within so many pixels is named only where all hold it.
  private static let shortestNamedTwice = 70.0

  /// `marks` are by lane.
  func drawLabels(
    _ cells: [[Cell]], without marks: [[ClosedRange<Double>]], _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas
  ) {
    var named: Set<Holding> = []
    let areas = Self.areas(cells).filter { $0[0].holding != .nothing }
    for area in areas.filter({ !$0[0].isApart }) + areas.filter({ $0[0].isApart }) {
      let (holding, isApart) = (area[0].holding, area[0].isApart)
      let width = (area.map(\.along.upperBound).max() ?? 0) - (area.map(\.along.lowerBound).min() ?? 0)
      if isApart, width < Self.shortestNamedTwice, named.contains(holding) { continue }
      if label(area[0], in: rooms(in: area, without: marks), &drawn, on: &canvas) {
        if !isApart { named.insert(holding) }
      } else if case .value = holding, !named.contains(holding), takesWords(area[0].lane..<area[0].lane + 1) {
        drawn.unlabelled += 1
      }
    }
  }

  /// Cells that look alike and touch, from lane to lane.
  private static func areas(_ cells: [[Cell]]) -> [[Cell]] {
    cells.joined().reduce(into: []) { areas, cell in
      func touches(_ area: [Cell]) -> Bool {
        area[0].holding == cell.holding && area[0].isApart == cell.isApart
          && area.contains { $0.lane == cell.lane - 1 && $0.along.shared(with: cell.along) != nil }
      }
      let joined = areas.filter(touches).flatMap(\.self) + [cell]
      areas = areas.filter { !touches($0) } + [joined]
    }
  }

  private func rooms(in area: [Cell], without marks: [[ClosedRange<Double>]]) -> [Room] {
    var rooms: [Room] = []
    var open: [Room] = []
    for lane in order.indices {
      let free = area.filter { $0.lane == lane }.flatMap { Intervals.gaps(in: $0.along, without: marks[lane]) }
      let walls = open.isEmpty ? [] : walls(after: lane - 1)
      let grown = open.flatMap { room in
        free.compactMap(room.along.shared).flatMap { Intervals.gaps(in: $0, without: walls) }.map {
          Room(lanes: room.lanes.lowerBound...lane, along: $0)
        }
      }
      open = grown + free.map { Room(lanes: lane...lane, along: $0) }
      rooms += open
    }
    return rooms.filter { takesWords(Range($0.lanes)) }
  }

  /// At the left of the largest room that takes the words, or else what stands for them; returns whether one did.
  private func label(_ cell: Cell, in rooms: [Room], _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas)
    -> Bool
  {
    let (theme, holding) = (canvas.theme, cell.holding)
    var (wordings, style, isHatched, color) = ([String](), "absent", true, theme.ink)
    if case .absent(let isDown) = holding {
      (wordings, color) = ([isDown ? "down" : "paused"], isDown ? theme.fail : theme.muted)
    }
    if case .value(let number) = holding {
      (wordings, style, isHatched) = (
        row.wordings(of: number, isAlone: !cell.isApart), "\(title) #\(number)", row.value(number).hasSiblings
      )
    }
    for words in wordings {
      let weight: TextRun.Weight = words == wordings[0] ? .semibold : .regular
      let width = canvas.width(words, size: Metrics.smallSize, weight: weight)
      let fitting = rooms.filter { $0.width >= width + 4 }
      guard let room = fitting.max(by: { $0.width * Double($0.lanes.count) < $1.width * Double($1.lanes.count) }) else {
        continue
      }
      let isTall = y(room.lanes.upperBound + 1) - y(room.lanes.lowerBound) >= 2 * Self.lineHeight
      let size = isTall && room.width >= width * 1.2 + 12 ? Metrics.noteSize : Metrics.smallSize
      let middle = (y(room.lanes.lowerBound) + y(room.lanes.upperBound + 1)) / 2
      canvas.text(
        words, size: size, weight: weight, color: color,
        at: Point(room.along.lowerBound + min(5, (room.width - width) / 2), middle + size * 0.35),
        halo: isHatched ? theme.paper : nil, Tag(.stripText, node: name(room.lanes.lowerBound), style: style))
      if case .value = holding { drawn.note(words) }
      return true
    }
    return false
  }
}
