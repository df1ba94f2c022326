import Scenes

extension Rect {
  init(from point: Point) { self.init(minX: point.x, minY: point.y, maxX: point.x, maxY: point.y) }

  /// The smallest one that holds `points`.
  init(around points: [Point]) {
    self = points.reduce(Rect(from: points.first ?? Point(0, 0))) { $0.union(Rect(from: $1)) }
  }

  /// A panel of the frame's proportions.
  static func panel(_ x: Double, _ y: Double, width: Double) -> Rect {
    Rect(minX: x, minY: y, maxX: x + width, maxY: y + width * Camera.aspect)
  }

  /// Whether it is a panel of a plate, with room for more words and a wider pen.
  var isLarge: Bool { width > 240 }

  /// Of the words in it.
  var labelSize: Double { isLarge ? 12.5 : 11.2 }

  /// Where a point of the frame lies in this panel.
  func place(_ point: Point) -> Point { Point(minX + point.x * width, minY + point.y * width) }

  /// The point of the frame that lies at a place of this panel.
  func framePoint(_ place: Point) -> Point { Point((place.x - minX) / width, (place.y - minY) / width) }

  /// Where the whole frame lies on the page when this panel shows `window` of it, as large as it fits.
  func showing(_ window: Rect) -> Rect {
    let scale = min(width / window.width, height / window.height)
    return .panel(center.x - window.center.x * scale, center.y - window.center.y * scale, width: scale)
  }

  /// The smallest part of the frame that holds this part of it and has the proportions of `panel`, which is no higher
  /// than the frame's.
  func window(for panel: Rect) -> Rect {
    let aspect = panel.height / panel.width
    let wide = min(max(width, height / aspect), 1)
    let high = wide * aspect
    let corner = Point(
      (center.x - wide / 2).clamped(0, 1 - wide), (center.y - high / 2).clamped(0, Camera.aspect - high))
    return Rect(around: [corner, corner + Point(wide, high)])
  }

  func holds(_ other: Rect) -> Bool {
    other.minX >= minX && other.maxX <= maxX && other.minY >= minY && other.maxY <= maxY
  }

  func distance(to point: Point) -> Double {
    (Point(point.x.clamped(minX, maxX), point.y.clamped(minY, maxY)) - point).length
  }
}
