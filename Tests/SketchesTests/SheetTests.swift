import Scenes
import Testing

@testable import Sketches

/// Sheets as scenes: page sizes, one scene behind all panels, the words of the prompt.
struct SheetTests {
  private let measurer = FixedTextMeasurer()

  private func prompt(_ seed: String = "2026-11-23") throws -> Prompt { try Prompt(StudySeed(parsing: seed)) }

  private func words(_ scene: Scene) -> [String] {
    scene.items.compactMap { if case .text(let text) = $0.shape { text.string } else { nil } }
  }

  @Test func `the plate of the construction has the frame to copy it by`() throws {
    #expect(words(try PlateSheet.scene(.construction, of: prompt(), .a4, measurer)).contains("your frame"))
  }

  @Test(arguments: ["2027-04-04", "2027-04-08", "2028-02-21", "2028-02-29"])
  func `the edge of the table passes behind all things, and its name lies on none of their lines`(seed: String) throws {
    let items = try PlateSheet.scene(.construction, of: prompt(seed), .a4, measurer).items
    let (edges, solids) = (
      items.filter { $0.tag.style == "table edge" }, items.filter { $0.tag.style == "construction" }
    )
    try #require(edges.count > 1)
    let name = try #require(
      items.lazy.compactMap { item -> Text? in
        if case .text(let text) = item.shape, text.string.hasPrefix("table") { text } else { nil }
      }.first)
    for case .stroke(let path, _) in solids.map(\.shape) {
      let points = path.elements.compactMap { if case .line(let point) = $0 { point } else { Point?.none } }
      #expect(!zip(points, points.dropFirst()).contains { OrientedBox(name).isTouched(by: Segment($0, $1)) })
    }
  }

  @Test(arguments: Paper.allCases)
  func `a sheet has exactly the size of its paper`(paper: Paper) throws {
    let scene = try SessionSheet.scene(prompt(), paper, measurer)
    #expect((scene.width * 0.75 - paper.points.width).magnitude < 1e-6)
    #expect((scene.height * 0.75 - paper.points.height).magnitude < 1e-6)
    for item in scene.items {
      guard case .text(let text) = item.shape else { continue }
      #expect(text.size * 700 / scene.width >= 11, "\(text.string)")
    }
  }

  @Test func `the sheet names objects, rule, seed, phases and checks`() throws {
    let prompt = try prompt()
    let scene = try SessionSheet.scene(prompt, .a4, measurer)
    let all = words(scene).joined(separator: " ")
    for word in ["Ink study: \(prompt.objectWords)", "Seed 2026-11-23", "1 Setup", "2 Construction", "3 Integration"] {
      #expect(all.contains(word), "\(word)")
    }
    for check in SessionSheet.checks { #expect(all.contains(check)) }
    #expect(all.contains("Today’s rule:"))
    for label in ["light", "in line", "plumb", "shadow"] { #expect(words(scene).contains(label), "\(label)") }
    #expect(all.contains(prompt.focus) && all.contains(prompt.question))
    let boxes = scene.items.filter { $0.tag.style == "value-box" }.compactMap(bounds)
    let hatching = scene.items.filter { $0.tag.style == "value" }.compactMap(bounds)
    #expect(boxes.count >= 2 && !boxes.contains { box in hatching.contains { $0.touches(box) } })
    // Room to breathe: the finished ink is the largest thing on the page, and the words are few.
    let widest = scene.items.filter { $0.tag.style == "frame" }.compactMap(bounds).map(\.width).max() ?? 0
    #expect(widest > 0.62 * scene.width && all.split(separator: " ").count < 200)
  }

  private func bounds(_ item: Item) -> Rect? { if case .stroke(let path, _) = item.shape { path.bounds } else { nil } }

  @Test func `every part of the timing bar has its name below itself`() {
    var page = Page(measurer)
    _ = page.timingBar(.session, left: 0, right: 650, top: 0)
    let texts = page.scene(height: 100).items.compactMap { if case .text(let text) = $0.shape { text } else { nil } }
    var x = 0.0
    for part in Timing.session.phases.flatMap(\.parts) {
      let cell = x...(x + Double(part.seconds) / 1500 * 650)
      let below = texts.filter { $0.position.y > 30 && $0.corners.allSatisfy { cell.contains($0.x) } }
      #expect(below.map(\.string).joined(separator: " ") == part.caption)
      x = cell.upperBound
    }
  }

  @Test func `equal prompts give equal scenes, other seeds other ones`() throws {
    let first = try SessionSheet.scene(prompt(), .a4, measurer)
    #expect(try first == SessionSheet.scene(prompt(), .a4, measurer))
    #expect(try first != SessionSheet.scene(prompt("2026-11-24"), .a4, measurer))
  }

  @Test func `strokes are few items with long paths`() throws {
    let scene = try SessionSheet.scene(prompt(), .a4, measurer)
    #expect(scene.items.count < 1500)
  }

  @Test func `the reset card has four panels and its times`() throws {
    let scene = try ResetCard.scene(prompt(), on: nil, measurer)
    #expect(scene.width == 700 && scene.height < 340)
    for word in ["0:30", "1:00", "2:00", "1:30"] { #expect(words(scene).contains(word)) }
    #expect(scene.items.filter { $0.tag.style == "frame" }.count == 4)
  }

  @Test(arguments: Plate.allCases)
  func `every plate is drawn in large and names the rule of the day`(plate: Plate) throws {
    let scene = try PlateSheet.scene(plate, of: prompt(), .letter, measurer)
    #expect(scene.items.filter { $0.tag.style == "frame" }.count == [.setup: 3, .layers: 5][plate] ?? 2)
    #expect(try words(scene).joined(separator: " ").contains("Today’s rule: \(prompt().rule)"))
    guard plate == .setup else { return }
    let all = words(scene).joined(separator: " ")
    for word in try Study(prompt()).lesson.relations.map(\.words) + ["your eye level"] { #expect(all.contains(word)) }
  }

  @Test(arguments: 0..<12)
  func `the word shadow stands at the end of the ray, not at its beginning`(day: Int) throws {
    let study = try Study(Prompt(StudySeed(CalendarDate(dayNumber: 21_031 + day))), resolution: 500)
    var page = Page(measurer)
    page.shadows(study, in: .panel(0, 0, width: 208))
    let scene = page.scene(height: 200, width: 700)
    let discs = scene.items.compactMap { item -> Point? in
      if case .fill(let path, _) = item.shape, item.tag.style == "ray" { path.bounds?.center } else { nil }
    }
    guard let rim = discs.last, let ray = study.lesson.ray else { return }
    func distance(of word: String) throws -> Double {
      let texts = scene.items.compactMap { if case .text(let text) = $0.shape { text } else { nil } }
      return Rect(around: try #require(texts.first { $0.string == word }).corners).distance(to: rim)
    }
    #expect(try distance(of: ray.name) < distance(of: "shadow"))
    // A line of words has room below the end of the ray.
    let lowest = scene.items.compactMap { item -> Double? in
      if case .stroke(let path, _) = item.shape, item.tag.style == "ray" { path.bounds?.maxY } else { nil }
    }
    let panel = Rect.panel(0, 0, width: 208)
    #expect(lowest.allSatisfy { $0 + 1.25 * panel.labelSize + 4 < panel.maxY })
  }

  @Test func `24 following days make 24 drawings, no two alike`() throws {
    var drawings: Set<InkLayer> = []
    for day in 0..<24 {
      let prompt = try Prompt(StudySeed(CalendarDate(dayNumber: 20_780 + day)))
      drawings.insert(FinishedInk(try Study(prompt, resolution: 400), width: 200, pen: 0.72).layer)
    }
    #expect(drawings.count == 24)
  }

  @Test func `salt is printed beside the seed, as far as there is room`() throws {
    #expect(try Prompt(StudySeed(parsing: "2026-11-23", salt: "ann")).printedSeed == "Seed 2026-11-23, salt ann")
    let long = String(repeating: "salt ", count: 20)
    #expect(try Prompt(StudySeed(parsing: "2026-11-23", salt: long)).printedSeed == "Seed 2026-11-23, salted")
  }

  @Test func `the prompt prints as Markdown`() throws {
    let text = try prompt().markdown
    for word in ["# Ink study:", "**Light**", "**Eye level**", "**Today’s rule**", "**Question for afterwards**"] {
      #expect(text.contains(word))
    }
  }

  @Test func `swatches follow the objects of the day`() throws {
    let study = try Study(prompt("2026-11-25"))
    let swatches = Swatch.all(study, width: 166, height: 64)
    #expect(swatches.map(\.title) == study.prompt.objects.reversed().map(\.swatchWords.title))
    for swatch in swatches { #expect(swatch.layer.strokes.count > 5, "\(swatch.title)") }
  }
}
