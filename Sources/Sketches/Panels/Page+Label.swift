import Scenes

/// What words in a panel have to keep clear of.
struct LabelRoom {
  let rect: Rect
  /// Lines that a word should not lie on.
  var lines: [[Point]]
  /// Boxes that no word may touch.
  var taken: [Rect] = []
  /// How much of a box the drawing fills, from 0 to 1.
  let crowding: (Rect) -> Double

  init(_ rect: Rect, lines: [[Point]] = [], crowding: @escaping (Rect) -> Double) {
    self.rect = rect
    self.lines = lines
    self.crowding = crowding
  }

  /// The box near `target` that covers the least; it is nearer to that than to a `rival`, of which it would seem to speak.
  func best(width: Double, height: Double, near target: Point, rival: Point? = nil) -> Rect {
    let step = max(rect.width / 90, 2.5)
    let inner = rect.inset(by: 2)
    var boxes: [(distance: Double, box: Rect)] = []
    for y in stride(from: inner.minY, through: inner.maxY - height, by: step) {
      for x in stride(from: inner.minX, through: inner.maxX - width, by: step) {
        let box = Rect(minX: x, minY: y, maxX: x + width, maxY: y + height)
        guard !taken.contains(where: { $0.touches(box) }) else { continue }
        if let rival, box.distance(to: rival) < 2 * box.distance(to: target) { continue }
        boxes.append(((box.distance(to: target) + 0.2 * (box.center - target).length) / 25, box))
      }
    }
    var best = (cost: Double.infinity, box: Rect(center: target, width: width, height: height))
    for (distance, box) in boxes.sorted(by: { $0.distance < $1.distance }) where distance < best.cost {
      let shape = OrientedBox(box.inset(by: -1))
      let crossed = lines.count { zip($0, $0.dropFirst()).contains { shape.isTouched(by: Segment($0, $1)) } }
      let cost = crowding(box) * 8 + Double(crossed) * 2 + distance
      if cost < best.cost { best = (cost, box) }
    }
    return best.box
  }
}

extension Page {
  /// Puts words near `target`, where they cover the least. With a `rival` they name that very point, and are tied to it from afar.
  mutating func label(
    _ words: String, near target: Point, rival: Point? = nil, color: Color = Palette.amber, _ room: inout LabelRoom
  ) {
    let size = room.rect.labelSize
    let box = room.best(
      width: width(words, size: size, weight: .medium) + 4, height: size * 1.25, near: target, rival: rival)
    room.taken.append(box)
    if rival != nil, box.distance(to: target) > size * 0.8 {
      let end = Point(target.x.clamped(box.minX, box.maxX), target.y.clamped(box.minY, box.maxY))
      stroke(.line(target, end), color, width: 0.6, Tag(.decoration, style: "tie"))
    }
    if room.crowding(box.inset(by: -1)) > 0 {
      fill(.roundedRect(box.inset(by: 0.5), radius: 2), Palette.paper, Tag(.knockout))
    }
    text(
      words, size: size, weight: .medium, color, at: Point(box.center.x, box.maxY - size * 0.3), anchor: .middle,
      halo: true)
  }
}
