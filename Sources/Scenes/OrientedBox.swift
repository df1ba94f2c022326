/// A turned rectangle, for telling whether text touches text, lines or marks.
package struct OrientedBox: Hashable, Sendable {
  /// Its corners, clockwise. They are no array, since the search for the place of one label makes thousands of boxes.
  private let first, second, third, fourth: Point
  package let bounds: Rect

  private init(_ first: Point, _ second: Point, _ third: Point, _ fourth: Point) {
    (self.first, self.second, self.third, self.fourth) = (first, second, third, fourth)
    bounds = Rect(
      minX: min(min(first.x, second.x), min(third.x, fourth.x)),
      minY: min(min(first.y, second.y), min(third.y, fourth.y)),
      maxX: max(max(first.x, second.x), max(third.x, fourth.x)),
      maxY: max(max(first.y, second.y), max(third.y, fourth.y)))
  }

  /// - Parameter corners: four, clockwise.
  package init(corners: [Point]) { self.init(corners[0], corners[1], corners[2], corners[3]) }

  /// Clockwise.
  package var corners: [Point] { [first, second, third, fourth] }

  package init(_ rect: Rect) { self.init(corners: rect.corners) }

  package init(_ text: Text) { self.init(corners: text.corners) }

  /// The box with every side moved outwards by `distance`.
  package func grown(by distance: Double) -> OrientedBox { grown(by: distance, lengthwise: distance) }

  /// The box with both long sides moved outwards by `distance`, and both ends of its text by `lengthwise`.
  package func grown(by distance: Double, lengthwise: Double) -> OrientedBox {
    let (along, across) = (unit(second - first) * lengthwise, unit(fourth - first) * distance)
    return OrientedBox(first - along - across, second + along - across, third + along + across, fourth - along + across)
  }

  private func unit(_ vector: Point) -> Point { vector.length == 0 ? Point(0, 0) : vector * (1 / vector.length) }

  package func overlaps(_ other: OrientedBox) -> Bool {
    bounds.touches(other.bounds) && !separates(other) && !other.separates(self)
  }

  /// Whether the segment passes through the box.
  package func isTouched(by segment: Segment) -> Bool {
    guard bounds.touches(segment.bounds) else { return false }
    func isApart(on axis: Point) -> Bool {
      let (own, start, end) = (shadow(on: axis), axis.dot(segment.start), axis.dot(segment.end))
      return max(start, end) < own.low || min(start, end) > own.high
    }
    if isApart(on: second - first) || isApart(on: fourth - first) { return false }
    // The segment's own normal is the remaining separating axis.
    let direction = segment.end - segment.start
    let normal = Point(-direction.y, direction.x)
    let level = normal.dot(segment.start)
    let own = shadow(on: normal)
    return own.low - level <= 0 && own.high - level >= 0
  }

  /// How far the segment passes from the box; 0 when it touches it.
  package func distance(to segment: Segment) -> Double {
    if isTouched(by: segment) { return 0 }
    func distance(from corner: Point, to next: Point) -> Double {
      let side = Segment(corner, next)
      return min(segment.distance(to: corner), side.distance(to: segment.start), side.distance(to: segment.end))
    }
    return min(
      min(distance(from: first, to: second), distance(from: second, to: third)),
      min(distance(from: third, to: fourth), distance(from: fourth, to: first)))
  }

  /// Whether one of this box's own sides separates it from the other box.
  private func separates(_ other: OrientedBox) -> Bool {
    func isApart(on axis: Point) -> Bool {
      let (own, others) = (shadow(on: axis), other.shadow(on: axis))
      return others.high < own.low || others.low > own.high
    }
    return isApart(on: second - first) || isApart(on: fourth - first)
  }

  /// Where the box begins and ends along `axis`.
  private func shadow(on axis: Point) -> (low: Double, high: Double) {
    let places = (axis.dot(first), axis.dot(second), axis.dot(third), axis.dot(fourth))
    return (
      min(min(places.0, places.1), min(places.2, places.3)), max(max(places.0, places.1), max(places.2, places.3))
    )
  }
}

/// A straight line between two points.
package struct Segment: Hashable, Sendable {
  package var start: Point
  package var end: Point

  package init(_ start: Point, _ end: Point) {
    self.start = start
    self.end = end
  }

  package var bounds: Rect {
    Rect(
      minX: min(start.x, end.x), minY: min(start.y, end.y), maxX: max(start.x, end.x), maxY: max(start.y, end.y))
  }

  package var length: Double { (end - start).length }

  package func point(at fraction: Double) -> Point { start.toward(end, by: fraction) }

  package func distance(to point: Point) -> Double {
    let direction = end - start
    let square = direction.dot(direction)
    guard square > 0 else { return (point - start).length }
    let fraction = min(max(direction.dot(point - start) / square, 0), 1)
    return (point - self.point(at: fraction)).length
  }
}

extension Segment {
  /// How much of it lies in `box`.
  package func length(inside box: Rect) -> Double {
    fractions(inside: box).map { ($0.upperBound - $0.lowerBound) * length } ?? 0
  }

  /// The part of it that lies in `box`, from 0 at its start to 1 at its end; nil where none does.
  package func fractions(inside box: Rect) -> ClosedRange<Double>? {
    var (from, to) = (0.0, 1.0)
    let step = end - start
    for (place, way, low, high) in [
      (start.x, step.x, box.minX, box.maxX), (start.y, step.y, box.minY, box.maxY),
    ] {
      guard way != 0 else {
        if place < low || place > high { return nil }
        continue
      }
      let (first, second) = ((low - place) / way, (high - place) / way)
      from = max(from, min(first, second))
      to = min(to, max(first, second))
    }
    return from < to ? from...to : nil
  }
}

extension Point {
  package func dot(_ other: Point) -> Double { x * other.x + y * other.y }
}

extension Rect {
  package func contains(_ point: Point) -> Bool {
    minX <= point.x && point.x <= maxX && minY <= point.y && point.y <= maxY
  }

  package func touches(_ other: Rect) -> Bool {
    minX <= other.maxX && other.minX <= maxX && minY <= other.maxY && other.minY <= maxY
  }
}
