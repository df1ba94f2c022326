import Testing

@testable import Scenes

/// What the legibility checks see of a scene: outlines, arrows, kinds, and what lies beneath a place.
struct InspectedSceneTests {
  private let black = Color(0)

  private func inspected(_ items: [Item]) -> InspectedScene {
    var scene = Scene(width: 100, height: 200, background: Color(0xFFFFFF))
    scene.items = items
    return InspectedScene(scene, embedWidth: 100)
  }

  private func line(_ from: Point, _ to: Point, _ tag: Scenes.Tag = .init(.arrow, message: 0)) -> Item {
    Item(.stroke(.line(from, to), Stroke(black, width: 2)), tag)
  }

  private func square(_ center: Point, side: Double = 10, _ tag: Scenes.Tag = .init(.panel)) -> Item {
    Item(.fill(.rect(Rect(center: center, width: side, height: side)), black), tag)
  }

  @Test func `a fill covers its inside and its top and left edges, whichever way it is drawn`() {
    let corners = Rect(minX: 10, minY: 20, maxX: 30, maxY: 50).corners
    for points in [corners, corners.reversed()] {
      let outline = Outline(.polyline(points, closed: true))
      #expect([9, 10, 29.99, 30, 31].map { outline.contains(Point($0, 30)) } == [false, true, true, false, false])
      #expect([19, 20, 49.99, 50, 51].map { outline.contains(Point(20, $0)) } == [false, true, true, false, false])
    }
  }

  @Test func `an arc that ends before its start goes round clockwise, in steps of 15° at most`() throws {
    let outline = Outline(Path([.arc(center: Point(5, 7), radius: 10, from: 1.5, to: 0)]))
    let points = try #require(outline.parts.first)
    // 274° are 19 steps.
    #expect(points.count == 20)
    #expect((points[points.count - 1] - Point(15, 7)).length < 1e-9)
    #expect(outline.contains(Point(0, 2)) && !outline.contains(Point(11, 13)))
    #expect(Outline(Path([.arc(center: Point(5, 7), radius: 10, from: 1, to: 1)])).segments.count == 2)
  }

  @Test func `a curve is eight lines, and samples lie at fractions of the whole length`() {
    let curve = Outline(Path([.move(Point(8, 8)), .curve(Point(8, 16), Point(16, 16), to: Point(16, 8))]))
    #expect(curve.segments.count == 8)
    #expect(curve.parts[0][4] == Point(12, 14))
    let samples = Outline(.polyline([Point(1, 1), Point(1, 1), Point(5, 1), Point(5, 5)])).samples(at: [
      0, 0.5, 0.75, 1,
    ])
    #expect(samples.map(\.point) == [Point(1, 1), Point(5, 1), Point(5, 3), Point(5, 5)])
    #expect(samples.map(\.direction) == [Point(1, 0), Point(1, 0), Point(0, 1), Point(0, 1)])
  }

  @Test(arguments: [Point(13, 100), Point(87, 100), Point(50, 13), Point(50, 187)])
  func `an item may touch the margin on each side, and not cross it`(center: Point) {
    let touching = inspected([square(center)]).margins()
    #expect(touching == LegibilityResult(.margins, [.init("outside", 0), .init("closest to the edge px", 8)], .pass))
    let crossing = inspected([square(center, side: 10.5)]).margins()
    #expect(crossing.hasFailed && crossing.measure("closest to the edge px") == 7.75)
    #expect(crossing.offenders == [.init(tag: "panel", place: center, reason: "0.3 px beyond the margin")])
  }

  @Test func `an offender stands where it is said to, else in its middle, else in the corner`() {
    let scene = inspected([square(Point(30, 40)), Item(.fill(Path(), black), .init(.panel))])
    #expect(scene.offender(item: 0, at: Point(3, 4), "").place == Point(3, 4))
    #expect(scene.offender(item: 0, "").place == Point(30, 40))
    #expect(scene.offender(item: 1, "").place == Point(0, 0))
  }

  @Test func `a piece continues an arrow when it lies ahead and less than a pixel aside`() {
    let first = line(Point(10, 20), Point(50, 20))
    let starts: [(Point, Int)] = [
      (Point(50, 20), 1), (Point(70, 20.5), 1), (Point(70, 21), 2), (Point(70, 19), 2), (Point(49.5, 20), 1),
      (Point(49, 20), 2), (Point(10, 20), 2),
    ]
    for (start, count) in starts { #expect(inspected([first, line(start, Point(90, 20))]).arrows.count == count) }
    #expect(inspected([line(Point(10, 20), Point(13, 24)), line(Point(16, 28), Point(19, 32))]).arrows.count == 1)
    // A piece without a length has no direction to keep.
    #expect(inspected([line(Point(5, 5), Point(5, 5)), first]).arrows.count == 1)
  }

  @Test func `a cross belongs to an arrow that ends less than four pixels from it`() {
    let arrow = line(Point(10, 20), Point(50, 20))
    let crosses = [53.5, 54].map {
      inspected([arrow, square(Point($0, 20), .init(.lostCross, message: 0))]).arrows[0].cross
    }
    #expect(crosses == [1, nil])
  }

  @Test func `the tip of a hollow head is that of its ink`() throws {
    let path = Path.polyline([Point(50, 20), Point(38, 25), Point(38, 15)], closed: true)
    let shapes: [(Shape, DrawnKind.Head, Double)] = [
      (.fill(path, black), .filled, 50), (.stroke(path, Stroke(black, width: 2)), .hollow, 52.6),
    ]
    for (shape, form, tip) in shapes {
      let items = [line(Point(10, 20), Point(40, 20)), Item(shape, .init(.arrowHead, message: 0))]
      let head = try #require(inspected(items).arrows.first?.head)
      #expect(head.form == form && head.length == 13)
      #expect((head.tip - Point(tip, 20)).length < 1e-9)
    }
  }

  @Test func `each kind is listed once, and fills have no width`() {
    let (from, to) = (Point(10, 10), Point(20, 20))
    let kinds = inspected([
      square(to, .init(.bar, style: "up")), square(from, .init(.bar, style: "up")), line(from, to, .init(.crash)),
      square(to, .init(.ribbon, style: "leader")), square(to, .init(.ribbon, style: "other")),
      Item(.hatch(.line(from, to), Hatch(black, width: 1, gap: 5)), .init(.ribbon, node: "A")),
      line(from, to, .init(.ribbon, node: "A", style: "edge")), line(from, to),
    ]).kinds()
    #expect(kinds.map(\.name) == ["message arrow", "leader ribbon", "hatched ribbon", "bar up", "crash"])
    #expect(kinds.map(\.width) == [2, 0, 2, 0, 2])
    #expect(kinds.map(\.form.pattern) == [[], [], [45, 5], [], []])
  }

  @Test func `kinds of one form are told apart by 1.4 times the width, or by words of their own`() {
    func kind(_ width: Double, _ words: Set<String> = []) -> DrawnKind {
      let form = DrawnKind.Form(shape: "arrow", dash: [], head: .none, pattern: [])
      return DrawnKind(name: "", color: black, form: form, width: width, words: words)
    }
    let others = [kind(1.4), kind(1.39), kind(0), kind(1, ["no"]), kind(1, ["no", "yes"])]
    #expect(others.map { kind(1, ["yes"]).differsInForm(from: $0) } == [true, false, false, true, false])
  }

  @Test func `what lies beneath is known up to 64 pixels around the page`() {
    let underlay = inspected([square(Point(0, 0), side: 1_000)]).underlay
    let near = [Point(-64, 0), Point(0, -64), Point(164, 0), Point(0, 264)]
    let far = [Point(-64.5, 0), Point(0, -64.5), Point(200, 0), Point(0, 300)]
    #expect(underlay.colors(at: near, below: 1).allSatisfy { $0 == OpaqueColor(black) })
    #expect(underlay.colors(at: far, below: 1).allSatisfy { $0 == OpaqueColor(Color(0xFFFFFF)) })
    #expect(underlay.colors(at: [Point(5, 5)], below: 0) == [OpaqueColor(Color(0xFFFFFF))])
    for (x, y) in [(1.0, 0.0), (0, 1)] {
      let hidden = [64.0, 64.5].map { beyond in
        let corner = Point(x * (100 + beyond), y * (200 + beyond))
        return inspected([square(corner + Point(5, 5))]).underlay.isHidden(corner + Point(1, 1), after: -1, before: 1)
      }
      #expect(hidden == [true, false])
    }
  }
}
