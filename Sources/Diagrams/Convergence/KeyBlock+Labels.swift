import Facts
import Scenes
import Timelines

// One label for each area of a block, and for each write that no such label explains.

extension KeyBlock {
  /// Rows that follow each other, and a stretch in which nothing stands in any of them.
  private struct Room {
    let lanes: ClosedRange<Int>
    let along: ClosedRange<Double>

    var width: Double { along.upperBound - along.lowerBound }
    var size: Double { width * Double(lanes.count) }
  }

  /// Where the words for something stand.
  struct Label {
    let holding: Holding
    let box: Rect
    /// Whether they are shorter than the whole: of siblings, their count.
    var isCount = false
  }

  /// What comes or goes within so many pixels, or twice as many in a bar, is named only where all hold it.
  private static let shortestNamedTwice = 40.0

  /// `marks` are by lane. No value stands in the cell in which its request does, among the `requests`.
  func drawLabels(
    _ cells: [[Cell]], without marks: [[ClosedRange<Double>]], beside requests: [Label], ground: (Cell) -> Color,
    _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas
  ) -> [Label] {
    var labels: [Label] = []
    var named: Set<Holding> = []
    let areas = areas(cells).filter { $0[0].holding != .nothing }
    for area in areas.filter({ !$0[0].isApart }) + areas.filter({ $0[0].isApart }) {
      let (holding, isApart) = (area[0].holding, area[0].isApart)
      let width = (area.map(\.along.upperBound).max() ?? 0) - (area.map(\.along.lowerBound).min() ?? 0)
      // A bar is read by itself, and needs the words in the cell beside this one.
      let isNamed =
        style.hasBars
        ? isNamed(beside: area[0], in: cells[area[0].lane], by: labels + requests) : named.contains(holding)
      if isApart, width < Self.shortestNamedTwice * (style.hasBars ? 2 : 1), isNamed { continue }
      let bare = area.filter { !has($0, oneOf: requests) }
      if bare.isEmpty { continue }
      let rooms = rooms(in: bare, without: marks)
      if let label = self.label(area[0], in: rooms, ground: ground(area[0]), &drawn, on: &canvas) {
        labels.append(label)
        if !isApart { named.insert(holding) }
      } else if case .value = holding, !named.contains(holding), takesWords(area[0].lane..<area[0].lane + 1) {
        drawn.unlabelled += 1
      }
    }
    drawn.unnamedValues += unnamed(among: areas.map { $0[0].holding }, beside: labels + requests)
    drawn.countedSiblings += countedSiblings(beside: labels)
    return labels
  }

  /// For the legend: the siblings at the end that are only counted, or have no words at all.
  private func countedSiblings(beside labels: [Label]) -> [String] {
    let ends = Set(order.map { row.original(of: row.contents(of: $0, at: story.to)) }).filter {
      row.value($0).hasSiblings
    }
    guard ends.count == 1, let end = ends.first,
      labels.allSatisfy({ $0.holding != .value(end) || $0.isCount }),
      labels.contains(where: { $0.holding == .value(end) }) || row.value(end).words.count > Self.mostLettersAtEnd
    else { return [] }
    return ["\(row.value(end).short) of \(title) at the end: \(row.value(end).words)".tamed(to: 74)]
  }

  /// More have no room in the column at the end of the rows.
  private static let mostLettersAtEnd = 12

  /// The values of which nothing else tells: no label, no flag of a write that is kept, nor what is held at the end.
  private func unnamed(among holdings: [Holding], beside labels: [Label]) -> [String] {
    let known = order.flatMap { node in
      let flagged = style.hasFlags ? row.writes(of: node, in: story).filter { $0.cause != .lostWrite } : []
      return flagged.map(\.contents) + [row.contents(of: node, at: story.to)]
    }
    let told = Set(known.map { Holding.value(row.original(of: $0)) } + labels.map(\.holding))
    let numbers = Set(
      holdings.compactMap { if case .value(let number) = $0, !told.contains($0) { number } else { nil } })
    // Siblings are made of values that are named.
    return numbers.sorted().map(row.value).filter { !$0.words.isEmpty && !$0.hasSiblings && $0.items == nil }.map(
      \.words)
  }

  private func has(_ cell: Cell, oneOf labels: [Label]) -> Bool {
    labels.contains {
      $0.holding == cell.holding && stack[order[cell.lane]].contains($0.box.center.y)
        && cell.lies(in: [$0.box.minX...$0.box.maxX])
    }
  }

  private func isNamed(beside cell: Cell, in bar: [Cell], by labels: [Label]) -> Bool {
    bar.contains { $0.holding == cell.holding && $0.along.overlaps(cell.along) && has($0, oneOf: labels) }
  }

  /// "misses x=2" behind each cross, where the cell has room for that and for its value.
  func labelMisses(
    _ cells: [[Cell]], taking marks: inout [[ClosedRange<Double>]], ground: (Cell) -> Color,
    _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas
  ) {
    for miss in missesInRows {
      let (words, start) = ("misses \(story.text(miss.request, limit: 24))", x(miss.at) + 7)
      let place = start...(start + canvas.width(words, size: Metrics.smallSize) + 3)
      guard let lane = order.firstIndex(of: miss.node), takesWords(lane..<lane + 1),
        !marks[lane].contains(where: place.overlaps),
        let cell = cells[lane].first(where: { $0.along.shared(with: place) == place }),
        cell.along.upperBound - cell.along.lowerBound > place.upperBound - start + room(for: cell.holding, canvas)
      else { continue }
      marks[lane].append(place)
      if !style.hasFlags { drawn.named.insert(.miss) }
      canvas.clearHatch(
        behind: Rect(minX: start, minY: middle(lane) - 5, maxX: place.upperBound - 3, maxY: middle(lane) + 5),
        to: ground(cell))
      let color = ground(cell).contrast(with: canvas.theme.fail) >= 4.6 ? canvas.theme.fail : canvas.theme.ink
      canvas.text(
        words, size: Metrics.smallSize, color: color, at: Point(start, middle(lane) + 3.7), halo: ground(cell),
        Tag(.stripText, node: name(lane), style: "missed"))
    }
  }

  /// For its words, and a cross.
  private func room(for holding: Holding, _ canvas: Canvas) -> Double {
    guard case .value(let number) = holding else { return holding == .nothing ? 0 : 56 }
    return canvas.width(row.wordings(of: number)[0], size: Metrics.noteSize, weight: .semibold) + 18
  }

  /// Says what a blank is, where one is large: in each that is tinted, or else once.
  func labelBlank(_ cells: [[Cell]], without marks: [[ClosedRange<Double>]], on canvas: inout Canvas) {
    let words = story.wordsOfBlank(in: row)
    let width = canvas.width(words, size: Metrics.smallSize)
    func largestRoom(in blanks: [Cell]) -> Room? {
      rooms(in: blanks, without: marks).filter { $0.width >= width + 20 }.max { $0.size < $1.size }
    }
    let blanks = cells.joined().filter { $0.holding == .nothing }
    let tinted = blanks.filter(\.isApart).compactMap { largestRoom(in: [$0]) }
    for room in tinted.isEmpty ? [largestRoom(in: blanks)].compactMap(\.self) : tinted {
      let lane = (room.lanes.lowerBound + room.lanes.upperBound) / 2
      let middle =
        takesWords(lane..<lane + 1) ? middle(lane) : (y(room.lanes.lowerBound) + foot(room.lanes.upperBound)) / 2
      canvas.text(
        words, size: Metrics.smallSize, color: tinted.isEmpty ? canvas.theme.muted : canvas.theme.ink,
        at: Point(room.along.lowerBound + 5, middle + 3.7), halo: tinted.isEmpty ? canvas.theme.paper : nil,
        Tag(.label, style: "nothing"))
    }
  }

  /// Whether "x=2" says all that a bar holds from then on.
  func standsForItsValue(_ write: KeyHistory.Change) -> Bool {
    style.hasBars && write.cause == .write
      && write.request.map(story.timeline.text) == "\(row.title)=\(row.wordings(of: write.contents)[0])"
  }

  /// "x=2" behind the mark of a write where its value lasts so long, or else on the blank before it, unless the value stands close behind it.
  ///
  /// - Parameter grounds: the colours of a part of a lane.
  /// - Returns: those that tell the whole value.
  func drawRequests(
    where isMeant: (KeyHistory.Change) -> Bool, beside labels: [Label], taking marks: inout [[ClosedRange<Double>]],
    grounds: (Int, ClosedRange<Double>) -> [Color], on canvas: inout Canvas
  ) -> [Label] {
    var requests: [Label] = []
    let (theme, size) = (canvas.theme, Metrics.smallSize)
    for lane in order.indices where !style.hasFlags && takesWords(lane..<lane + 1) {
      let near = labels.filter { abs($0.box.center.y - middle(lane)) < Self.lineHeight }
      marks[lane] += near.map { ($0.box.minX - 3)...($0.box.maxX + 3) }
      for write in writes(lane) where isMeant(write) {
        let along = x(write.at)
        // Among siblings, the value does not say which of them is written.
        let close =
          row.value(write.contents).hasSiblings || write.cause != .write
          ? near : labels.filter { abs($0.box.center.y - middle(lane)) < 32 }
        guard
          !close.contains(where: { $0.holding == .value(write.contents) && (0...60).contains($0.box.minX - along) }),
          let request = row.request(of: write, to: order[lane], in: story)
        else { continue }
        // Behind marks that run into each other, one request would seem to be that of all.
        if writes(lane).contains(where: { areFused(write, $0) }) { continue }
        let fused = writes(lane).reversed().reduce(into: [write]) { if areFused($1, $0[0]) { $0.insert($1, at: 0) } }
          .dropLast()
        let words = (fused.compactMap { row.request(of: $0, to: order[lane], in: story) } + [request]).joined(
          separator: ", ")
        let width = canvas.width(words, size: size, weight: .semibold)
        let first = x(fused.first?.at ?? write.at)
        let sides =
          write.cause.places(ofWords: width, at: first, in: time).filter { $0.upperBound < first }
          + write.cause.places(ofWords: width, at: along, in: time).filter { $0.lowerBound > along }
        let next = changes(lane).first { $0.at > write.at && row.original(of: $0.contents) != write.contents }
        // Right before a cross, it would be read as what is missed.
        let cross = misses.first { $0.node == order[lane] && $0.at > write.at }.map { x($0.at) } ?? .infinity
        let own = sides.filter { $0.lowerBound > along && $0.upperBound <= min(x(next?.at ?? story.to), cross - 16) }
        // Only what is lost is worth hiding a whole cell. Others stand on the value before them once that has its words, in a bar.
        let isLastResort = style.hasBars && !labels.isEmpty
        let places =
          own
          + sides.filter {
            write.cause == .lostWrite
              || $0.upperBound < along && misses.isEmpty
                && (grounds(lane, $0) == [theme.paper] || isLastResort && grounds(lane, $0).count == 1)
          }
        guard let place = places.first(where: { !marks[lane].contains(where: $0.overlaps) }) else { continue }
        marks[lane].append((place.lowerBound - 4)...(place.upperBound + 4))
        let (hue, centre) = (write.cause.hue(theme), (place.lowerBound + place.upperBound) / 2)
        // On a hatch, a hue has less contrast than on its ground.
        let isLegible = grounds(lane, place).allSatisfy { $0.contrast(with: hue) >= 5 }
        canvas.text(
          words, size: size, weight: .semibold, color: isLegible ? hue : theme.ink,
          at: Point(place.lowerBound, middle(lane) + size * 0.35),
          halo: grounds(lane, place).count > 2 ? theme.paper : grounds(lane, centre...centre).first,
          Tag(.stripText, node: name(lane), style: "request"))
        if row.value(write.contents).hasSiblings || row.value(write.contents).items != nil { continue }
        requests.append(
          Label(
            holding: .value(write.contents), box: Rect(center: Point(centre, middle(lane)), width: width, height: size))
        )
      }
    }
    return requests
  }

  /// Whether the marks of two writes run into each other in a bar.
  private func areFused(_ earlier: KeyHistory.Change, _ later: KeyHistory.Change) -> Bool {
    style.hasBars && [earlier.cause, later.cause] == [.write, .write] && earlier.at < later.at
      && x(later.at) - x(earlier.at) < 12
  }

  /// Cells that look alike and touch, from lane to lane.
  private func areas(_ cells: [[Cell]]) -> [[Cell]] {
    cells.joined().reduce(into: []) { areas, cell in
      func touches(_ area: [Cell]) -> Bool {
        adjoins(cell.lane) && area[0].holding == cell.holding && area[0].isApart == cell.isApart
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
      let grown = (adjoins(lane) ? open : []).flatMap { room in
        free.compactMap(room.along.shared).flatMap { Intervals.gaps(in: $0, without: walls) }.map {
          Room(lanes: room.lanes.lowerBound...lane, along: $0)
        }
      }
      open = grown + free.map { Room(lanes: lane...lane, along: $0) }
      rooms += open
    }
    return rooms.filter { takesWords(Range($0.lanes)) }
  }

  /// At the left of the largest room that takes the words (where all agree, of the first large one; in a bar, of the first),
  /// or else what stands for them; returns where, if one did.
  private func label(
    _ cell: Cell, in rooms: [Room], ground: Color, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas
  ) -> Label? {
    let (theme, holding) = (canvas.theme, cell.holding)
    var (wordings, style, isHatched, color) = ([String](), "absent", true, theme.ink)
    if case .absent(let isDown) = holding {
      (wordings, color) = ([isDown ? "down" : "paused"], isDown ? theme.fail : theme.muted)
    }
    if case .value(let number) = holding {
      (wordings, style, isHatched) = (
        row.wordings(of: number), "\(title) #\(number)", row.value(number).hasSiblings
      )
    }
    for words in wordings {
      let weight: TextRun.Weight = words == wordings[0] ? .semibold : .regular
      let width = canvas.width(words, size: Metrics.smallSize, weight: weight)
      let fitting = rooms.filter { $0.width >= width + 4 }
      let least = self.style.hasBars ? 0 : (fitting.map(\.size).max() ?? 0) / (cell.isApart ? 1 : 3)
      guard
        let room = fitting.filter({ $0.size >= least }).min(by: {
          ($0.along.lowerBound, $1.size) < ($1.along.lowerBound, $0.size)
        })
      else { continue }
      let isTall =
        foot(room.lanes.upperBound) - y(room.lanes.lowerBound) >= (self.style.hasBars ? 20 : 2 * Self.lineHeight)
      let size = isTall && room.width >= width * 1.2 + 12 ? Metrics.noteSize : Metrics.smallSize
      let middle = (y(room.lanes.lowerBound) + foot(room.lanes.upperBound)) / 2
      // Right behind a cross or its words, a value would be read as what is missed, and "down" as a crash.
      let followsMiss = missesInRows.contains {
        order[room.lanes].contains($0.node) && (0...90).contains(room.along.lowerBound - x($0.at))
      }
      let left = room.along.lowerBound + min(followsMiss ? 40 : 5, (room.width - width) / 2)
      let box = Rect(
        minX: left, minY: middle - size / 2, maxX: left + width * size / Metrics.smallSize, maxY: middle + size / 2)
      if isHatched { canvas.clearHatch(behind: box, to: ground) }
      canvas.text(
        words, size: size, weight: weight, color: color,
        at: Point(left, middle + size * 0.35),
        halo: isHatched && !self.style.hasBars ? ground : nil,
        Tag(.stripText, node: name(room.lanes.lowerBound), style: style))
      if case .value = holding {
        drawn.note(words)
      } else if story.outagesInWindow.allSatisfy(\.isDown) {
        drawn.named.insert(.absence)
      }
      return Label(holding: holding, box: box, isCount: words != wordings[0])
    }
    return nil
  }
}
