import Scenes

/// Things on a page, filed by the squares of a grid that their bounds touch: what is near a place is found without a look at the rest.
struct GridIndex<Element> {
  private struct Square: Hashable {
    var column: Int
    var row: Int
  }

  private var elements: [Element] = []
  private var bounds: [Rect] = []
  /// Places in `elements`, rising; empty while those are few.
  private var squares: [Square: [Int]] = [:]

  /// In pixels: about a label.
  private static var side: Double { 64 }
  /// So many are gone through more quickly than they are looked up.
  private static var few: Int { 96 }

  mutating func insert(_ element: Element, within area: Rect) {
    elements.append(element)
    bounds.append(area)
    guard elements.count > Self.few else { return }
    for place in (elements.count == Self.few + 1 ? 0 : elements.count - 1)..<elements.count {
      for square in Self.squares(of: bounds[place]) { squares[square, default: []].append(place) }
    }
  }

  /// All whose bounds touch `area`, and perhaps others, each once and in the order of their insertion.
  func near(_ area: Rect) -> [Element] {
    guard elements.count > Self.few else { return elements }
    let places = Self.squares(of: area).flatMap { squares[$0] ?? [] }.filter { bounds[$0].touches(area) }.sorted()
    return places.indices.filter { $0 == 0 || places[$0] != places[$0 - 1] }.map { elements[places[$0]] }
  }

  /// What lies far off the page shares the squares at the edge of the grid.
  private static func squares(of area: Rect) -> [Square] {
    func number(_ place: Double) -> Int { Int(min(max(place / side, 0), 200)) }
    return (number(area.minX)...number(max(area.minX, area.maxX))).flatMap { column in
      (number(area.minY)...number(max(area.minY, area.maxY))).map { Square(column: column, row: $0) }
    }
  }
}

extension GridIndex<OrientedBox> {
  mutating func insert(_ box: OrientedBox) { insert(box, within: box.bounds) }

  mutating func insert(_ areas: [Rect]) { for area in areas { insert(OrientedBox(area)) } }

  /// How many of them overlap `box`.
  func count(overlapping box: OrientedBox) -> Int {
    // Nearly all are far off, and this is asked for every place of every label: a call into another module would be most of the work.
    let own = box.bounds
    return near(own).count { other in
      let far = other.bounds
      return far.minY <= own.maxY && own.minY <= far.maxY && far.minX <= own.maxX && own.minX <= far.maxX
        && box.overlaps(other)
    }
  }
}
