import Scenes
import Testing

@testable import Sketches

extension Scene {
  fileprivate var texts: [Text] { items.compactMap { if case .text(let text) = $0.shape { text } else { nil } } }

  /// The boxes of the lines of a style.
  fileprivate func boxes(_ style: String) -> [Rect] {
    items.filter { $0.tag.style == style }.compactMap {
      if case .stroke(let path, _) = $0.shape { path.bounds } else { nil }
    }
  }
}

/// Where words, panels and lines stand on a page.
struct PageTests {
  private let measurer = FixedTextMeasurer()

  private func isNear(_ found: [Double], _ expected: [Double], within reach: Double = 1e-6) -> Bool {
    found.count == expected.count && zip(found, expected).allSatisfy { ($0 - $1).magnitude <= reach }
  }

  private func sides(_ boxes: [Rect]) -> [Double] { boxes.flatMap { [$0.minX, $0.minY, $0.maxX, $0.maxY] } }

  @Test func `a page is enlarged from its corner, and its words lie above the rest`() {
    var page = Page(measurer)
    page.text("a", size: 10, at: Point(5, 7))
    page.frame(Rect(minX: 1, minY: 2, maxX: 3, maxY: 4))
    let scene = page.scene(height: 100, width: 1400)
    #expect(scene.height == 200 && sides(scene.boxes("frame")) == [2, 4, 6, 8] && scene.items[0].tag.style == "frame")
    #expect(scene.texts.map(\.position) == [Point(10, 14)] && scene.texts.map(\.size) == [20])
  }

  @Test func `lines are full, unless that leaves one word alone`() {
    // A letter is 11 wide.
    func lines(_ words: String, _ width: Double) -> [String] {
      Page(measurer).lines([TextRun(words, color: Palette.ink)], size: 20, width: width).map { $0[0].string }
    }
    #expect(lines("aa bb cc dd ee", 89) == ["aa bb cc", "dd ee"])
    #expect(lines("aa bb cc dd", 89) == ["aa bb", "cc dd"])
    #expect(lines("aaaaaaaaaa b", 89) == ["aaaaaaaaaa", "b"] && lines("", 89) == [])
  }

  @Test func `a label goes as near as it can, where it covers least`() {
    let rect = Rect(minX: 0, minY: 0, maxX: 204, maxY: 14)
    func middle(lines: [[Point]] = [], crowding: Double = 0, until: Double = 0) -> Double {
      LabelRoom(rect, lines: lines) { $0.center.x < until ? crowding : 0 }
        .best(width: 10, height: 10, near: Point(7, 7)).center.x
    }
    #expect(middle() == 7)
    // Going 50 aside costs (45 + 10) / 25 = 2.2; a box that is full costs 8.
    #expect(middle(crowding: 0.27, until: 57) == 7 && middle(crowding: 0.28, until: 57) == 57)
    // A line costs 2: more than going 45 aside, less than going 47.5.
    #expect(middle(lines: [[Point(0, 7), Point(45, 7)]]) == 52 && middle(lines: [[Point(0, 7), Point(47, 7)]]) == 7)
  }

  @Test func `a panel shows a window of the frame`() {
    let panel = Rect.panel(10, 20, width: 200)
    #expect(panel.place(Point(0.5, 0.25)) == Point(110, 70) && panel.framePoint(Point(110, 70)) == Point(0.5, 0.25))
    let part = Rect(minX: 0.5, minY: 0.25, maxX: 1, maxY: 0.5)
    #expect(sides([panel.showing(part)]) == [-190, -55, 210, 245])
    #expect(sides([part.window(for: panel)]) == [0.5, 0.1875, 1, 0.5625])
    #expect(panel.holds(panel) && !panel.holds(panel.inset(by: -1)) && panel.distance(to: Point(7, 16)) == 5)
    #expect([240, 241].map { Rect.panel(0, 0, width: $0).labelSize } == [11.2, 12.5])
  }

  @Test(arguments: Paper.allCases)
  func `the reset card on paper has four panels in a row and the largest frame that fits`(paper: Paper) throws {
    // The taller the words under the panels, the less is left.
    struct Wide: TextMeasurer {
      func extent(of runs: [TextRun], size: Double, tabular: Bool) -> TextExtent {
        FixedTextMeasurer().extent(of: runs, size: size * 5, tabular: tabular)
      }
    }
    for measurer in [measurer, Wide()] as [any TextMeasurer] {
      let scene = try ResetCard.scene(Study.taught.get().prompt, on: paper, measurer)
      let scale = 700 / scene.width
      let frames = scene.boxes("frame").map { Rect(around: $0.corners.map { $0 * scale }) }
      let (panels, empty) = (frames.prefix(4), try #require(frames.last))
      #expect(isNear(panels.flatMap { [$0.minX, $0.width] }, [26, 153, 191, 153, 356, 153, 521, 153]))
      let heading = try #require(scene.texts.first { $0.string == "Your turn" }).position * scale
      let bottom = min(empty.minY + 648 * 0.75, paper.layoutHeight - 30)
      #expect(isNear([empty.center.x, empty.minY, empty.maxY], [350, heading.y + 10, bottom]))
    }
  }

  @Test func `the layers stand two by two between the margins, each under its heading`() throws {
    let scene = try PlateSheet.scene(.layers, of: Study.taught.get().prompt, .a4, measurer)
    let scale = 700 / scene.width
    let frames = scene.boxes("frame").map { Rect(around: $0.corners.map { $0 * scale }) }
    try #require(frames.count == 5)
    let (upper, lower) = (frames[0].minY, frames[0].maxY + 32)
    let panels = [(26, upper), (356, upper), (26, lower), (356, lower)].map { Rect.panel($0, $1, width: 318) }
    #expect(isNear(sides(frames.dropLast()), sides(panels)))
    let minutes = scene.texts.filter { $0.string.hasSuffix(" min") }.map { $0.position * scale }
    #expect(isNear(minutes.flatMap { [$0.x, $0.y] }, panels.flatMap { [$0.maxX, $0.minY - 9] }))
    #expect(isNear([frames[4].center.x, frames[4].maxY], [350, Paper.a4.layoutHeight - 27]))
  }

  /// The panel of one relation, 1000 wide.
  private func panel(_ kind: Relation.Kind, _ points: [Point]) throws -> Scene {
    let taught = try Study.taught.get()
    var composed = taught.composed
    composed.lesson.relations = [Relation(kind: kind, points: points, words: "")]
    // The still life moves out of the frame, and leaves all room to the words.
    composed.life.camera.shift.x += 3
    var page = Page(measurer)
    page.relations(Study(taught.prompt, composed, resolution: 100), in: .panel(0, 0, width: 1000))
    return page.scene(height: 750)
  }

  @Test func `a gap, the width that it equals and the way down to its edge have bars at their ends`() throws {
    let scene = try panel(.gap, [Point(0.1, 0.2), Point(0.3, 0.2), Point(0.6, 0.5), Point(0.8, 0.5), Point(0.3, 0.4)])
    #expect(
      isNear(sides(scene.boxes("gap")), [100, 195.8, 300, 204.2, 600, 495.8, 800, 504.2, 300, 195.8, 300, 404.2]))
    #expect(isNear(scene.texts.flatMap { [$0.position.x, $0.position.y] }, [200, 200], within: 25))
  }

  @Test func `line and plumb run past their points and are named at an end, a triangle halfway`() throws {
    let plumb = try panel(.plumb, [Point(0.49, 0.2), Point(0.51, 0.5)])
    #expect(isNear(sides(plumb.boxes("plumb")), [500, 160, 500, 540]))
    #expect(isNear(plumb.texts.flatMap { [$0.position.x, $0.position.y] }, [500, 160], within: 25))
    let line = try panel(.line, [Point(0.2, 0.3), Point(0.4, 0.3), Point(0.7, 0.3)])
    #expect(isNear(sides(line.boxes("line")), [160, 300, 740, 300]) && line.texts.map(\.string) == ["in line"])
    let triangle = try panel(.triangle, [Point(0.2, 0.1), Point(0.8, 0.1), Point(0.2, 0.7)])
    #expect(isNear(triangle.texts.flatMap { [$0.position.x, $0.position.y] }, [200, 400], within: 35))
  }

  @Test func `a line whose first end is crowded is named at the other`() throws {
    let taught = try Study.taught.get()
    var composed = taught.composed
    let start = taught.life.box(taught.life.flat).center
    composed.lesson.relations = [Relation(kind: .plumb, points: [start, Point(start.x, -0.2)], words: "")]
    var page = Page(measurer)
    page.relations(Study(taught.prompt, composed, resolution: 100), in: .panel(0, 0, width: 400))
    #expect(try #require(page.scene(height: 300).texts.first).position.y < 60)
  }

  @Test func `the plan draws the flat object first and the tall one last`() throws {
    let study = try Study.taught.get()
    let rect = Rect.panel(0, 0, width: 300)
    var page = Page(measurer)
    page.plan(study, in: rect)
    let (scene, plan) = (page.scene(height: 300), TablePlan(study.life, in: rect))
    let outlines = [study.life.flat, study.life.round, study.life.tall].flatMap(plan.outlines)
    #expect(isNear(sides(scene.boxes("plan")), sides(outlines.map { Rect(around: $0) }), within: 0.5))
    #expect(scene.texts.map(\.string).suffix(5).dropLast() == ["book", "plant", "cup", "you"])
  }

  @Test(arguments: [225.0, 450])
  func `the plan says inside its frame where the eye is`(height: Double) throws {
    let rect = Rect(minX: 0, minY: 0, maxX: 300, maxY: height)
    var page = Page(measurer)
    page.plan(try Study.taught.get(), in: rect)
    let words = try #require(page.scene(height: height).texts.last)
    #expect(words.string.hasPrefix("90 cm away, 33 cm up"))
    #expect(words.corners.allSatisfy { rect.minX < $0.x && $0.x < rect.maxX })
  }
}
