import Scenes

extension LabelPlacer {
  /// Places horizontal words beside a mark, at the cheapest of its sides; drops them when all places cover something, as `limit` says
  /// how much.
  ///
  /// - Parameter isLeading: whether they belong before the mark rather than after it.
  /// - Parameter side: the only direction from the mark in which they may stand.
  /// - Parameter rivals: other marks of which they would be taken to speak, standing right at one of those.
  mutating func place(
    beside rect: Rect, _ words: [String], weight: TextRun.Weight, color: Color, limit: Double = 34,
    isLeading: Bool = false, towards side: Point? = nil, rivals: [Rect] = [], on canvas: Canvas
  ) -> Text? {
    var best: (cost: Double, text: Text)?
    for (rank, string) in words.enumerated() {
      let run = TextRun(string, weight: weight, color: color)
      let extent = canvas.extent([run], size: Metrics.labelSize)
      let middle = (extent.ascent - extent.descent) / 2
      let places: [(Point, Text.Anchor)] = [
        (Point(rect.maxX + 4, rect.center.y + middle), .start), (Point(rect.minX - 4, rect.center.y + middle), .end),
        (Point(rect.center.x, rect.minY - 3), .middle), (Point(rect.center.x, rect.maxY + extent.ascent), .middle),
        (Point(rect.maxX + 2, rect.minY - 2), .start), (Point(rect.maxX + 2, rect.maxY + extent.ascent - 1), .start),
        (Point(rect.minX - 2, rect.minY - 2), .end), (Point(rect.minX - 2, rect.maxY + extent.ascent - 1), .end),
        // Above and below again, clear of a ribbon at the right.
        (Point(rect.maxX - 4, rect.minY - 3), .end), (Point(rect.maxX - 4, rect.maxY + extent.ascent), .end),
      ]
      for (order, place) in places.enumerated() {
        let text = Text(
          [run], size: Metrics.labelSize, at: place.0, anchor: place.1, halo: Text.Halo(color: halo, width: 2.2),
          extent: extent)
        let offset = OrientedBox(text).bounds.center - rect.center
        if let side, offset.x * side.x + offset.y * side.y < 6 { continue }
        // Words in its colour beside the cross of a lost message are taken to be about that.
        let isAtLoss =
          color == canvas.theme.fail && obstacles.losses.contains { OrientedBox(text).bounds.distance(to: $0.0) < 22 }
        let box = OrientedBox(text).bounds
        let isAtRival = rivals.contains {
          box.inset(by: -6).touches($0) && box.minX < $0.center.x && $0.center.x < box.maxX
            && abs(box.center.x - $0.center.x) < abs(offset.x)
        }
        let cost =
          coverage(of: text) + (isAtLoss || isAtRival ? 40 : 0) + Double(isLeading && order < 2 ? 1 - order : order)
          + 10 * Double(rank) + (coversFaintLine(OrientedBox(text)) ? Self.costOfFaintLine : 0)
        if cost < (best?.cost ?? .infinity) { best = (cost, text) }
      }
    }
    guard let best, best.cost < limit else { return nil }
    take(best.text)
    return best.text
  }

  /// Places strong words beside a mark, or up to a line above or below it where something is in the way, such as bars.
  mutating func place(near rect: Rect, _ words: [String], color: Color, rivals: [Rect] = [], on canvas: Canvas) -> Text?
  {
    for depth in [0.0, 5, -5, 9, -9, 13] {
      let reach = Rect(
        minX: rect.minX, minY: rect.minY + min(depth, 0), maxX: rect.maxX, maxY: rect.maxY + max(depth, 0))
      if let text = place(beside: reach, words, weight: .semibold, color: color, rivals: rivals, on: canvas) {
        return text
      }
    }
    return nil
  }

  /// Places strong words above a mark, beginning there or a little later; nil where they would cover something.
  mutating func place(fromAbove rect: Rect, _ words: String, color: Color, on canvas: Canvas) -> Text? {
    let run = TextRun(words, weight: .semibold, color: color)
    let extent = canvas.extent([run], size: Metrics.labelSize)
    let texts = [-3.0, 1].flatMap { rise in [4.0, 9, 14, 20, 27].map { Point($0, rise) } }.map { shift in
      Text(
        [run], size: Metrics.labelSize, at: Point(rect.center.x, rect.minY) + shift, anchor: .start,
        halo: Text.Halo(color: halo, width: 2.2), extent: extent)
    }
    guard let text = texts.first(where: { coverage(of: $0) == 0 }) else { return nil }
    take(text)
    return text
  }

  /// Places strong words on two lines, on the right of a mark or on its left; none where they are one word, or cover something on both sides.
  mutating func place(stacked words: String, beside rect: Rect, color: Color, on canvas: Canvas) -> [Text] {
    let ways = words.indices.filter { words[$0] == " " }.map { [words[..<$0], words[$0...].dropFirst()] }
    guard let lines = ways.min(by: { max($0[0].count, $0[1].count) < max($1[0].count, $1[1].count) }) else { return [] }
    let sides: [(x: Double, anchor: Text.Anchor)] = [(rect.maxX + 4, .start), (rect.minX - 4, .end)]
    let stacks = [-2.0, -9, 5].flatMap { rise in
      sides.map { side in
        lines.enumerated().map { index, line in
          let run = TextRun(String(line), weight: .semibold, color: color)
          return Text(
            [run], size: Metrics.labelSize, at: Point(side.x, rect.center.y + rise + Double(index) * 13),
            anchor: side.anchor,
            halo: Text.Halo(color: halo, width: 2.2), extent: canvas.extent([run], size: Metrics.labelSize))
        }
      }
    }
    let free = stacks.first { $0.allSatisfy { coverage(of: $0) == 0 } } ?? []
    for text in free { take(text) }
    return free
  }

  /// Places words right below others, in their manner; below those that lie along a line, beyond that. Nil where they would cover something.
  mutating func place(_ words: String, asSecondLineOf first: Text, on canvas: Canvas) -> Text? {
    guard let text = room(for: words, below: first, on: canvas) else { return nil }
    take(text)
    return text
  }

  /// Where they would stand.
  func room(for words: String, below first: Text, on canvas: Canvas) -> Text? {
    let run = TextRun(words, weight: first.runs[0].weight, color: first.runs[0].color)
    let extent = canvas.extent([run], size: Metrics.labelSize)
    let toMiddle = first.anchor == .middle ? 0 : first.extent.width / (first.anchor == .start ? 2 : -2)
    let slack = (extent.width - first.extent.width) / 2
    let offsets = (first.angle == 0 ? [13.0] : [13, 19]).flatMap { fall in
      [0, slack, -slack].map { Point(toMiddle + $0, fall).rotated(degrees: first.angle) }
    }
    let texts = offsets.map {
      Text(
        [run], size: Metrics.labelSize, at: first.position + $0, anchor: .middle, angle: first.angle,
        halo: Text.Halo(color: halo, width: 2.2), extent: extent)
    }
    let free = texts.lazy.filter { coverage(of: $0) == 0 }
    return free.first { !coversFaintLine(OrientedBox($0)) } ?? free.first
  }

  /// Places the first of `words` above the middle of a bar, or near it; nil where they would cover something there.
  ///
  /// - Parameter isBelow: whether they stand below it instead.
  mutating func place(above rect: Rect, _ words: [String], color: Color, isBelow: Bool = false, on canvas: Canvas)
    -> Text?
  {
    let run = TextRun(words.first ?? "", weight: .semibold, color: color)
    let extent = canvas.extent([run], size: Metrics.labelSize)
    let baseline = isBelow ? rect.maxY + extent.ascent : rect.minY - 4.5
    let texts = [0.0, 8, -8, 16, -16, 24, -24].map { shift in
      Text(
        [run], size: Metrics.labelSize, at: Point(rect.center.x + shift, baseline), anchor: .middle,
        halo: Text.Halo(color: halo, width: 2.2), extent: extent)
    }
    guard let text = texts.first(where: { coverage(of: $0) == 0 }) else { return nil }
    take(text)
    return text
  }

  /// Places words on one `side` of a line that runs along a lane, as near its middle as is free, and keeps other words off that line.
  /// Nil where the line itself would run through words, or along a message.
  mutating func place(_ words: String, along line: Segment, side: Double, _ axes: Axes, color: Color, on canvas: Canvas)
    -> Text?
  {
    let (isDown, run) = (axes.orientation == .down, TextRun(words, weight: .medium, color: color))
    guard obstacles.texts.count(overlapping: OrientedBox(line.bounds.inset(by: -1))) == 0 else { return nil }
    let lane = line.bounds.inset(by: -3)
    guard !obstacles.messages.near(lane).contains(where: { $0.segment.length(inside: lane) > 24 }) else { return nil }
    let extent = canvas.extent([run], size: Metrics.smallSize)
    let middle = line.point(at: 0.5) + (isDown ? Point(6 * side, 4) : Point(0, side > 0 ? 13 : -5))
    // Words may reach a little beyond the ends.
    let slack = (line.length - (isDown ? Metrics.smallSize : extent.width)) / 2 + 8
    for shift in stride(from: 0, through: slack, by: 4).flatMap({ [$0, -$0] }) {
      let text = Text(
        [run], size: Metrics.smallSize, at: middle + axes.point(along: shift, across: 0),
        anchor: !isDown ? .middle : side > 0 ? .start : .end, halo: Text.Halo(color: halo, width: 2.2), extent: extent)
      let air = OrientedBox(text).grown(by: 0, lengthwise: 4)
      guard coverage(of: text) == 0,
        isDown || !obstacles.messages.near(air.bounds).contains(where: { air.isTouched(by: $0.segment) })
      else { continue }
      take(text)
      obstacles.crosses.insert([line.bounds.inset(by: -1)])
      return text
    }
    return nil
  }

  /// Places a logical clock beside its point of a lane, on either side, and no farther from its instant than `reach`.
  mutating func place(
    stamp: String, beside rect: Rect, reach: ClosedRange<Double>, _ axes: Axes, color: Color, on canvas: Canvas
  ) -> Text? {
    let run = TextRun(stamp, weight: .semibold, color: color)
    let extent = canvas.extent([run], size: Metrics.labelSize)
    let middle = (extent.ascent - extent.descent) / 2
    let places: [(Point, Text.Anchor)] =
      axes.orientation == .down
      ? [0.0, -4, 4, -9, 9, -13, 13, 18].filter(reach.contains).flatMap { shift -> [(Point, Text.Anchor)] in
        let y = rect.center.y + middle + shift
        return [(Point(rect.minX - 4, y), .end), (Point(rect.maxX + 4, y), .start)]
      }
      : [(0.0, Text.Anchor.middle), (-3, .end), (3, .start), (-8, .end), (8, .start), (-13, .end), (13, .start)].filter(
        { reach.contains($0.0) }).flatMap {
          shift, anchor -> [(Point, Text.Anchor)] in
          let x = rect.center.x + shift
          return [(Point(x, rect.minY - 5), anchor), (Point(x, rect.maxY + extent.ascent + 1), anchor)]
        }
    let texts = places.map { place, anchor in
      Text(
        [run], size: Metrics.labelSize, at: place, anchor: anchor, halo: Text.Halo(color: halo, width: 2.2),
        extent: extent)
    }
    guard let text = texts.first(where: { coverage(of: $0) == 0 }) else { return nil }
    take(text)
    return text
  }

  /// What the text would cover.
  private func coverage(of text: Text) -> Double {
    let box = OrientedBox(text)
    guard box.bounds.minX >= area.minX, box.bounds.maxX <= area.maxX, box.bounds.minY >= area.minY,
      box.bounds.maxY <= area.maxY
    else { return .infinity }
    let grown = box.grown(by: 1.2)
    let boxes =
      100 * obstacles.texts.count(overlapping: box.grown(by: 1.2, lengthwise: Metrics.labelSize / 2)) + 60
      * obstacles.solids.count(overlapping: grown)
      + 80 * obstacles.crosses.count(overlapping: grown)
    let reach = grown.bounds.inset(by: -4)
    let lines = obstacles.messages.near(reach).count { line in
      reach.touches(line.segment.bounds)
        && (line.half > 1 ? box.grown(by: line.half + 0.2) : grown).isTouched(by: line.segment)
    }
    let heads = obstacles.heads.near(grown.bounds).count { grown.isTouched(by: $0.segment) }
    let faint = !obstacles.mayCoverFaintLines && coversFaintLine(box) ? 1 : 0
    return Double(boxes + 40 * (lines + heads + faint + (text.string.count > 2 && stutters(text) ? 1 : 0)))
  }
}
