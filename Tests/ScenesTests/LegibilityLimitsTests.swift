import Testing

@testable import Scenes

/// Each limit of the legibility checks from both sides, on pictures of two or three items. Time runs down.
struct LegibilityLimitsTests {
  private typealias Tag = Scenes.Tag

  private func picture(_ items: [Item], _ change: (inout Scene) -> Void = { _ in }) -> InspectedScene {
    var scene = Scene(width: 400, height: 400, background: Color(0xFFFFFF))
    scene.items = items
    change(&scene)
    return InspectedScene(scene, embedWidth: 400)
  }

  /// Its box is 20 px wide and reaches from 0.96 to 7.04 px above `y`: 8 px, trimmed by 12 % at each end.
  private func text(_ words: String, _ x: Double, _ y: Double, _ tag: Tag, size: Double = 10, angle: Double = 0) -> Item
  {
    let (runs, extent) = ([TextRun(words, color: Color(0))], TextExtent(width: 20, ascent: 8, descent: 0))
    return Item(.text(Text(runs, size: size, at: Point(x, y), angle: angle, extent: extent)), tag)
  }

  private func line(_ x: Double, _ y: Double, _ toX: Double, _ toY: Double, _ tag: Tag) -> Item {
    Item(.stroke(.line(Point(x, y), Point(toX, toY)), Stroke(Color(0), width: 2)), tag)
  }

  private func square(_ x: Double, _ y: Double, _ tag: Tag) -> Item {
    Item(.fill(.rect(Rect(center: Point(x, y), width: 10, height: 10)), Color(0)), tag)
  }

  /// From A at x = 100 to the right, without a slope.
  private func arrow(_ message: Int, _ y: Double, style: String? = nil) -> Item {
    line(100, y, 200, y, Tag(.arrow, message: message, node: "A", style: style))
  }

  private func reasons(_ result: LegibilityResult) -> [String] { result.offenders.map(\.reason) }
  private func values(_ result: LegibilityResult) -> [Double] { result.measures.map(\.value) }

  @Test func `text is fine from 11 px and fails below 9`() {
    let results = [11, 10.994, 9, 8.99].map { picture([text("a", 50, 50, Tag(.note), size: $0)]).textSize() }
    #expect(results.map(\.verdict) == [.pass, .warn, .warn, .fail])
    #expect(results.flatMap(reasons) == ["10.99 px", "9 px", "8.99 px"])
  }

  @Test func `text may lean by 30°, and stand upright only in ribbons, folds and walls`() {
    let cases: [(Tag.Kind, Double, Double, [String])] = [
      (.label, -30, 30, []), (.label, 30.14, 30.14, ["tilted by 30.1°"]), (.label, 90, 90, ["tilted by 90°"]),
      (.roleWord, -90, 0, []), (.foldText, 90, 0, []), (.wallText, 90, 0, []), (.wallText, 89, 89, ["tilted by 89°"]),
    ]
    for (kind, angle, largest, expected) in cases {
      let result = picture([text("a", 50, 50, Tag(kind), angle: angle)]).labelTilt()
      #expect(reasons(result) == expected && values(result) == [largest])
    }
  }

  @Test func `a line has 75 letters, and a remark three lines that are flush and close`() {
    let lengths = [75, 76].map { picture([text(String(repeating: "a", count: $0), 50, 50, Tag(.title))]).lineLength() }
    #expect(lengths.map(reasons) == [[], ["76 letters"]])
    #expect(lengths.map(values) == [[75, 0], [76, 0]])
    let three = [30, 40, 50].map { text("a", 50, $0, Tag(.note)) }
    for (x, y, lines) in [(50, 65.9, 4), (50, 66, 3), (50, 50, 3), (50, 50.5, 4), (50.4, 60, 4), (50.5, 60, 3)]
      as [(Double, Double, Double)]
    {
      let result = picture(three + [text("a", x, y, Tag(.note))]).lineLength()
      #expect(values(result) == [1, lines])
      #expect(result.verdict == (lines == 4 ? .warn : .pass))
    }
  }

  @Test func `labels run into one when less than three tenths of their size lie between them`() {
    let first = text("a", 50, 50, Tag(.label, message: 0))
    let results = [70, 72.9, 73, 27.1, 27].map {
      picture([first, text("b", $0, 50, Tag(.label, message: 1))]).labelOverlap()
    }
    let one = ["reads as one with \"a\""]
    #expect(results.map(reasons) == [["overlaps label m0 \"a\""], one, [], one, []])
  }

  @Test func `the word of a pill may lie on it only in its middle`() {
    let pill = square(60, 46, Tag(.pill))
    let places: [(Double, Double)] = [(50, 50), (51.4, 54.9), (51.5, 50), (50, 55), (65, 50), (65.1, 50)]
    let failures = places.map { picture([pill, text("t", $0.0, $0.1, Tag(.pillText))]).labelsOverMarks().hasFailed }
    #expect(failures == [false, false, true, true, true, false])
  }

  @Test func `a label halfway between two lines belongs to neither`() {
    func result(other y: Double, style: String? = nil) -> LegibilityResult {
      picture([arrow(0, 53), arrow(1, y, style: style), text("a", 120, 50, Tag(.label, message: 0))]).labelOwnership()
    }
    #expect(values(result(other: 38.5)) == [0, 0, 1, 0.5])
    #expect(values(result(other: 39)) == [1, 1, 1, 0])
    #expect(reasons(result(other: 39.75)) == ["3.2 px from m1, 4 px from its own"])
    #expect(result(other: 39, style: "yes").verdict == .warn)
    // Less than half a pixel apart they are one fan-out.
    #expect([52.6, 52.5].map { result(other: $0).verdict } == [.pass, .fail])
  }

  @Test func `a story labels 85 % of its messages and every fan-out`() {
    func result(labelled: Int, step: Double) -> LegibilityResult {
      let arrows = (0..<20).map { arrow($0, 50 + step * Double($0)) }
      return picture(arrows + (0..<labelled).map { text("a", 50, 50, Tag(.label, message: $0)) }).labelShare()
    }
    #expect([17, 16].map { result(labelled: $0, step: 0).verdict } == [.pass, .warn])
    #expect(values(result(labelled: 15, step: 0.1)) == [75, 75, 20])
    #expect(result(labelled: 19, step: 1).verdict == .warn)
    #expect(reasons(result(labelled: 19, step: 1)) == ["no label on this fan-out"])
  }

  @Test func `messages that cross flatly are worth a look, and those that only touch do not cross`() {
    func result(_ from: Double, _ to: Double) -> LegibilityResult {
      picture([arrow(0, 50), line(100, from, 200, to, Tag(.arrow, message: 1))]).crossings()
    }
    // The tangent of 15° is 0.268, that of 14.57° is 0.26.
    #expect(result(37, 63).offenders == [.init(tag: "arrow m1", place: Point(150, 50), reason: "crosses m0 at 14.6°")])
    #expect(result(63.5, 36.5).verdict == .pass)
    #expect(values(result(0, 100)) == [1, 0.5, 45])
    for (from, to) in [(50.0, 60.0), (60, 50), (50, 50)] { #expect(values(result(from, to)) == [0, 0, 90]) }
  }

  @Test func `ends on a lane are 14 px apart, or at one instant`() {
    let results = [64, 63.75, 50.5].map { picture([arrow(0, 50), arrow(1, $0)]).eventGaps() }
    #expect(results.map(values) == [[14, 0], [13.75, 1], [0.5, 1]])
    #expect(reasons(results[1]) == ["13.8 px after arrow m0 @A on lane A"])
    #expect(picture([arrow(0, 50), arrow(1, 50.25)]).eventGaps().measures.isEmpty)
  }

  @Test func `the account of messages adds up and fits what is drawn`() {
    func result(total: Int, drawn: Int) -> LegibilityResult {
      picture([arrow(0, 50)]) {
        ($0.messages.total, $0.messages.drawn) = (total, drawn)
        ($0.messages.folded, $0.messages.texture, $0.messages.outside) = (2, 4, 8)
      }.messageAccount()
    }
    #expect(result(total: 15, drawn: 1).verdict == .pass)
    #expect(values(result(total: 15, drawn: 3)) == [15, 3, 2, 4, 8, 1])
    #expect(reasons(result(total: 15, drawn: 3)) == ["15 in the run, 17 accounted for", "3 said to be drawn, 1 are"])
    #expect(result(total: 15, drawn: 3).offenders.map(\.place) == [Point(0, 0), Point(0, 0)])
    #expect(picture([]).messageAccount().verdict == .notApplicable("no messages"))
  }

  @Test(arguments: [0, 1, -1, 1.25, -1.25])
  func `ends, crosses and commits stand within a pixel of their instants`(off: Double) {
    let items = [
      arrow(0, 50), square(150, 80, Tag(.lostCross, message: 0)),
      square(129, 90, Tag(.mark, node: "A", style: "commit")),
    ]
    let result = picture(items) {
      $0.truth.ends = [.init(message: 0, isArrival: false, place: Point(100, 50 + off))]
      $0.truth.ends.append(.init(message: 0, isArrival: false, place: Point(101, 50)))
      $0.truth.losses = [.init(message: 0, along: (80 + off)...(80 + off))]
      $0.truth.marks = [.init(node: "A", place: Point(100, 90 + off)), .init(node: "A", place: Point(159, 90))]
    }.eventPlaces()
    let all = ["its sending", "where something stopped it", "its instant"].map { "1.3 px from \($0)" }
    #expect(values(result) == [3, abs(off)])
    #expect(reasons(result) == (abs(off) > 1 ? all : []))
  }

  @Test func `a pill covers the change that it names, give or take a pixel`() {
    let results = [56, 56.5].map { y in
      picture([square(100, 50, Tag(.pill, node: "A", style: "t2"))]) {
        $0.truth.changes = [.init(node: "A", word: "t2", place: Point(100, y))]
      }.changePlaces()
    }
    #expect(results.map(reasons) == [[], ["t2 has no mark", "names what is not there"]])
  }

  @Test func `a message may reach two pixels into a wall`() {
    let results = [10, 10.5].map {
      picture([square(13, 50, Tag(.wall, style: "cut 0")), line(2, 50, $0, 50, Tag(.arrow, message: 0))]).walls()
    }
    #expect(results.map(reasons) == [[], ["arrives through a wall"]])
  }

  @Test func `a node may send in the instants in which it goes down and comes up`() {
    let down = line(100, 50, 100, 80, Tag(.lane, node: "A", style: "down"))
    #expect(
      [50, 50.5, 79.5, 80].map { picture([down, arrow(0, $0)]).silentNodes().hasFailed } == [false, true, true, false])
    let leads = [46, 46.5, 83.5, 84].map { picture([down, square(20, $0, Tag(.strip, node: "A", style: "leader"))]) }
    #expect(leads.map { $0.silentNodes().hasFailed } == [false, true, true, false])
  }

  @Test func `a message may reach a paused node only to wait there, and one that is down not at all`() {
    func fails(_ style: String, waits: Bool) -> Bool {
      let head = square(200, 65, Tag(.arrowHead, message: 0, node: "B"))
      let items = [line(200, 50, 200, 80, Tag(.lane, node: "B", style: style)), arrow(0, 65), head]
      return picture(items) {
        $0.truth.ends = [.init(message: 0, isArrival: true, place: Point(200, 65), waits: waits)]
      }
      .silentNodes().hasFailed
    }
    #expect(
      [fails("paused", waits: true), fails("paused", waits: false), fails("down", waits: true)] == [false, true, true])
  }

  @Test func `a tick stands within a twentieth of a pixel of its number`() {
    let results = [200, 200.04, 200.0625].map { (middle: Double) in
      var items = [line(60, 100, 60, 300, Tag(.axis))]
      for (number, y) in [("−1,000", 100), ("0", middle), ("1,000", 300)] {
        items += [line(60, y, 56, y, Tag(.axis, style: "tick")), text(number, 30, y + 4, Tag(.tick))]
      }
      return picture(items).timeScale()
    }
    #expect(results.map(reasons) == [[], [], ["0.06 px from where 0 belongs"]])
    #expect(values(results[0]) == [0, 3])
  }

  @Test func `a sentence may rest on the first and the last instant of the picture`() {
    let cases: [([Int64], [String])] = [
      ([5, 10], []), ([20], []), ([15, 21], ["rests on 21 µs, and the picture ends at 20 µs"]),
      ([9, 5], ["was over by 9 µs, and the picture begins at 10 µs"]),
    ]
    for (instants, expected) in cases {
      let result = picture([]) {
        $0.truth.window = 10...20
        $0.truth.sayings = [.init(text: "So.", instants: instants, isForGood: false)]
      }.sayings()
      #expect(result.offenders == expected.map { .init(tag: "saying", text: "So.", place: Point(0, 0), reason: $0) })
    }
  }
}
