import Testing

@testable import Scenes

struct OrientedBoxTests {
  private let rect = Rect(minX: 10, minY: 20, maxX: 18, maxY: 24)
  private let diamond = OrientedBox(corners: [Point(10, 0), Point(20, 10), Point(10, 20), Point(0, 10)])

  @Test func `a box grows by one distance at its ends and by another at its sides`() {
    #expect(OrientedBox(rect).grown(by: 1, lengthwise: 3) == OrientedBox(Rect(minX: 7, minY: 19, maxX: 21, maxY: 25)))
    let dot = OrientedBox(Rect(center: Point(3, 4), width: 0, height: 0))
    #expect(dot.grown(by: 2) == dot)
  }

  @Test(arguments: [Point(1, 1), Point(1, -1), Point(-1, 1), Point(-1, -1)])
  func `what touches a side of a turned box meets it, and what stays short of it does not`(way: Point) {
    for (reach, meets) in [(5.0, true), (5.25, false)] {
      let near = Point(10, 10) + way * reach
      let square = OrientedBox(Rect(center: near + way, width: 2, height: 2))
      #expect(diamond.overlaps(square) == meets && square.overlaps(diamond) == meets)
      #expect(diamond.isTouched(by: Segment(near, near + way)) == meets)
      // A line that passes a corner of the square.
      let (corner, aside) = (Point(10, 10) + way * 5, Point(way.y, -way.x) * 9)
      #expect(square.isTouched(by: Segment(corner - aside, corner + aside)) == meets)
    }
  }

  @Test func `the distance of a line is that of its nearest point`() {
    let lines = [
      Segment(Point(0, 22), Point(30, 22)), Segment(Point(0, 27), Point(30, 27)), Segment(Point(14, 0), Point(14, 18)),
      Segment(Point(21, 28), Point(40, 40)), Segment(Point(6, 22), Point(6, 22)),
    ]
    #expect(lines.map { OrientedBox(rect).distance(to: $0) } == [0, 3, 2, 5, 4])
  }

  @Test func `a rectangle has its edges`() {
    for (point, out) in [
      (Point(10, 22), Point(-1, 0)), (Point(18, 22), Point(1, 0)), (Point(14, 20), Point(0, -1)),
      (Point(14, 24), Point(0, 1)),
    ] {
      #expect(rect.contains(point) && !rect.contains(point + out))
      #expect(rect.touches(Segment(point, point + out).bounds))
      #expect(!rect.touches(Segment(point + out, point + out).bounds))
    }
    let lengths = [19, 20, 24, 25].map { Segment(Point(32, $0), Point(0, $0)).length(inside: rect) }
    #expect(lengths == [0, 8, 8, 0])
    #expect(Segment(Point(11, 21), Point(11, 23)).length(inside: rect) == 2)
    #expect(Segment(Point(11, 0), Point(11, 8)).length(inside: rect) == 0)
  }
}
