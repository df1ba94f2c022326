import Facts
import Scenes
import Timelines

// The cuts between the rows of a block.

extension KeyBlock {
  /// Where a cut lies between a lane and the next one.
  func walls(after lane: Int) -> [ClosedRange<Double>] {
    guard lane + 1 < order.count else { return [] }
    // Between thin rows that alternate, walls would hide all else.
    let parted = story.cutsInWindow.filter {
      $0.parts(order, after: lane)
        || takesWords(lane..<lane + 1) && takesWords(lane + 1..<lane + 2)
          && $0.parts([order[lane], order[lane + 1]], after: 0)
    }
    return parted.map { places($0.stretch) }.filter { $0.lowerBound < $0.upperBound }
  }

  /// Those that have their crosses in the rows of their nodes, and not in a band.
  var missesInRows: [MissedCopy] { misses.filter { band(stopping: $0) == nil } }

  /// Its place in the stack; nil unless there is just one at which the write can have died.
  func band(stopping miss: MissedCopy) -> Int? {
    let standing = stack.bands.indices.filter { stack.bands[$0].cut.stretch.covers(miss.at) }
    return miss.cause == .partition && standing.count == 1 && stack.bands[standing[0]].cut.sides.count == 2
      ? standing[0] : nil
  }

  /// Bands with the writes that die at them where the stack has any, or else lines.
  func drawCuts(crossedBy lines: [Upright], _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) {
    for (place, (cut, across)) in stack.bands.enumerated() {
      let along = places(cut.stretch)
      let area = Rect(minX: along.lowerBound, minY: across.lowerBound, maxX: along.upperBound, maxY: across.upperBound)
      canvas.drawWall(area, Tag(.wall, style: "band"))
      var taken = time.torn + lines.places(at: area.center.y)
      drawn.unnamedWrites += draw(misses.filter { band(stopping: $0) == place }, in: area, taking: &taken, on: &canvas)
      drawn.hasBands = true
      let others = stack.bands.filter { $0.across == across }.map { places($0.cut.stretch) }
      if label(wall: area, without: taken, on: &canvas) || label(besideWall: area, without: taken + others, on: &canvas)
      {
        drawn.named.insert(.band)
      }
    }
    for lane in order.indices where stack.bands.isEmpty {
      for wall in walls(after: lane) {
        drawn.hasWalls = true
        let y = foot(lane) + (style.hasBars ? 1.5 : 0)
        let line = Path.line(Point(wall.lowerBound, y), Point(wall.upperBound, y))
        canvas.stroke(line, canvas.theme.paper, width: 3.8, Tag(.halo), in: .message)
        canvas.stroke(line, canvas.theme.fail, width: 2.6, Tag(.wall, style: "line"), in: .message)
      }
    }
  }

  /// One cross for the messages of a write, where the first dies; returns how many have no room for words.
  private func draw(
    _ stopped: [MissedCopy], in band: Rect, taking taken: inout [ClosedRange<Double>], on canvas: inout Canvas
  ) -> Int {
    var seen: Set<Int> = []
    let firsts = stopped.filter { seen.insert($0.attempt).inserted }
    let marks = firsts.map { (x: x($0.at), words: story.text($0.request, limit: 24)) }.sorted { $0.x < $1.x }
    // The words of the last may stand behind the only band.
    let tags = tags(
      of: marks, within: band.minX...(stack.bands.count == 1 ? max(time.end, band.maxX) : band.maxX), taking: &taken,
      canvas)
    for place in marks.map({ ($0.x - 3)...($0.x + 3) }) + tags.map(\.place) {
      guard let plate = (band.minX...band.maxX).shared(with: (place.lowerBound - 3)...(place.upperBound + 3)) else {
        continue
      }
      let area = Rect(minX: plate.lowerBound, minY: band.minY, maxX: plate.upperBound, maxY: band.maxY)
      canvas.fill(.rect(area), canvas.theme.failFill, Tag(.knockout), in: .band)
    }
    for mark in marks { canvas.drawMiss(at: Point(mark.x, band.center.y), Tag(.mark, style: "stopped")) }
    for (words, place, _) in tags {
      canvas.text(
        words, size: Metrics.smallSize, color: canvas.theme.fail, at: Point(place.lowerBound, band.center.y + 3.7),
        Tag(.stripText, style: "stopped"))
    }
    return tags.reduce(marks.count) { $0 - $1.marks }
  }

  /// Before it, or else behind it; returns whether there is room.
  private func label(besideWall wall: Rect, without taken: [ClosedRange<Double>], on canvas: inout Canvas) -> Bool {
    let width = canvas.width("network cut", size: Metrics.smallSize, weight: .semibold)
    let left = [wall.minX - 7 - width, wall.maxX + 7].first {
      $0 >= time.start && $0 + width <= time.end && !taken.contains(where: ($0...($0 + width)).overlaps)
    }
    guard let left else { return false }
    canvas.text(
      "network cut", size: Metrics.smallSize, weight: .semibold, color: canvas.theme.fail,
      at: Point(left, wall.center.y + 3.7), Tag(.label, style: "cut"))
    return true
  }

  /// Returns whether there is room.
  private func label(wall: Rect, without taken: [ClosedRange<Double>], on canvas: inout Canvas) -> Bool {
    let taken = taken.map { ($0.lowerBound - 5)...($0.upperBound + 5) }
    guard let room = Intervals.longestGap(in: wall.minX...wall.maxX, without: taken) else { return false }
    for words in ["network cut", "cut"] {
      let width = canvas.width(words, size: Metrics.smallSize, weight: .semibold) + 8
      guard width <= room.upperBound - room.lowerBound else { continue }
      let centre = Point((room.lowerBound + room.upperBound) / 2, wall.center.y)
      canvas.fill(
        .rect(Rect(center: centre, width: width, height: wall.height)), canvas.theme.failFill, Tag(.knockout), in: .band
      )
      canvas.text(
        words, size: Metrics.smallSize, weight: .semibold, color: canvas.theme.fail, at: centre + Point(0, 3.7),
        anchor: .middle,
        Tag(.stripText, style: "cut"))
      return true
    }
    return false
  }
}

extension Canvas {
  /// So short a hatch as of a few pixels would not be seen: that wall is solid.
  mutating func drawWall(_ band: Rect, _ tag: Tag) {
    fill(.rect(band), band.width < 4 ? theme.fail : theme.failFill, tag, in: .band)
    add(
      .hatch(.rect(band), theme.failHatch), Tag(tag.kind, style: "hatch"), in: .band)
  }
}

extension Cut {
  func stopsAny(of misses: [MissedCopy]) -> Bool { misses.contains { $0.cause == .partition && stretch.covers($0.at) } }
}
