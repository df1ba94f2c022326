public import Scenes

/// The sheet of 25 minutes: prompt, timing bar, the steps in the order of the work, the finished ink, swatches, and room
/// for a value scale and three thumbnails.
public struct SessionSheet {
  private let study: Study
  private let paper: Paper
  private var page: Page
  private let left = 26.0
  private let right = 674.0
  private let gap = 9.0
  private var y = 0.0

  private init(_ study: Study, _ paper: Paper, _ measurer: any TextMeasurer) {
    self.study = study
    self.paper = paper
    page = Page(measurer)
  }

  /// The whole sheet as a scene of exactly the paper's size.
  public static func scene(_ prompt: Prompt, _ paper: Paper, _ measurer: any TextMeasurer) throws(SketchError) -> Scene
  {
    var sheet = SessionSheet(try Study(prompt), paper, measurer)
    return sheet.laidOut()
  }

  private mutating func laidOut() -> Scene {
    let isTight = paper == .letter
    let space = isTight ? 20.5 : 24
    let ink = FinishedInk(study)
    y = isTight ? 38 : 44
    head()
    y = page.timingBar(.session, left: left, right: right, top: y + 11) + space
    setupAndConstruction(height: isTight ? 118 : 126)
    y += space
    texturesAndShadows(ink)
    y += space
    let last = paper.layoutHeight - (isTight ? 22 : 27) - 98
    finished(ink, bottom: last - space + 2)
    y = last
    thumbnailsAndChecks()
    var scene = page.scene(height: paper.layoutHeight, width: paper.pixels.width)
    scene.height = paper.pixels.height
    scene.title = "Ink study: \(study.prompt.objectWords)"
    scene.description = study.prompt.sentences
    return scene
  }

  // MARK: Parts

  private mutating func head() {
    let prompt = study.prompt
    page.text(
      "Ink study: \(prompt.objectWords)", size: 20, weight: .semibold, at: Point(left, y), Tag(.title))
    page.text(
      prompt.printedSeed, size: 11.5, Palette.muted, at: Point(right, y), anchor: .end, Tag(.legendText))
    y += 5
    let focus = [
      TextRun("Look at", weight: .semibold, color: Palette.ink), TextRun(prompt.focus + ".", color: Palette.muted),
      TextRun(prompt.firstWeek?.words ?? "", weight: .semibold, color: Palette.ink),
    ]
    // Two lines where each fits on its own.
    let parts = [prompt.lightAndRule, focus]
    let isShort = parts.allSatisfy { page.lines($0, size: 12.5, width: right - left).count == 1 }
    for part in isShort ? parts : [parts.flatMap { $0 }] {
      y = page.paragraph(part, size: 12.5, leading: 16, width: right - left, at: Point(left, y + 16), Tag(.subtitle))
    }
  }

  /// The table from above, the masses, the solids, the relations; below them the relations in words.
  private mutating func setupAndConstruction(height: Double) {
    let framed = height / Camera.aspect
    let free = (right - left - 2 * framed - 3 * gap) / 2
    var x = left
    func next(_ width: Double, _ number: Int?, _ title: String, _ words: String) -> Rect {
      defer { x += width + gap }
      page.heading(number, title, words, at: Point(x, y), size: 12.5)
      return Rect(minX: x, minY: y + 8, maxX: x + width, maxY: y + 8 + height)
    }
    let panels = [
      next(free, 1, "Arrange", "from above"), next(framed, nil, "Masses", "on the thirds"),
      next(free, 2, "Solids", "in perspective"), next(framed, nil, "Relations", "check them:"),
    ]
    page.plan(study, in: panels[0])
    page.masses(study, in: panels[1])
    page.construction(study, in: panels[2])
    page.relations(study, in: panels[3])
    y = panels[0].maxY + 17
    let column = (right - left) / 2
    for (index, relation) in study.lesson.relations.enumerated() {
      let place = Point(left + Double(index % 2) * (column + 8), y + Double(index / 2) * 15.5)
      page.entry(relation, at: place, size: 11.2, width: .infinity)
    }
    y += 15.5
  }

  /// The textures in three stages, the last two of a plate's four in one; then how a shadow is found.
  private mutating func texturesAndShadows(_ ink: FinishedInk) {
    let width = (right - left - 3 * gap) / 4
    let panels = (0..<4).map { Rect.panel(left + Double($0) * (width + gap), y + 8, width: width) }
    let stages = InkStage.all(ink, study.prompt.limit, count: 3)
    for (stage, rect) in zip(stages, panels) {
      page.heading(nil, stage.title, "\(stage.minutes) min", at: Point(rect.minX, y), size: 12.5)
      page.stage(stage, of: ink, study, in: rect)
    }
    page.heading(3, "Cast shadows", "", at: Point(panels[3].minX, y), size: 12.5)
    page.shadows(study, in: panels[3])
    y = panels[0].maxY + 13.5
    for (words, rect) in zip(stages.map(\.words) + ["follow one ray to the table"], panels) {
      page.text(words, size: 11.2, Palette.muted, at: Point(rect.minX, y))
    }
  }

  private mutating func finished(_ ink: FinishedInk, bottom: Double) {
    let limit = study.prompt.limit
    let rect = Rect.panel(left, y + 8, width: (bottom - y - 8) / Camera.aspect)
    let x = rect.maxX + 13
    page.heading(nil, "After 25 minutes", limit.inkWords, at: Point(left, y), size: 12.5)
    page.heading(nil, "Surfaces", limit.isAboutMarks ? "by the same rule" : "one by one", at: Point(x, y), size: 12.5)
    page.ink(ink, in: rect)
    let pitch = (rect.height - 58) / 4
    let width = (pitch - 5) / Camera.aspect
    let words = x + width + 8
    for (index, swatch) in Swatch.all(study, width: width).enumerated() {
      let box = Rect.panel(x, rect.minY + Double(index) * pitch, width: width)
      page.add(swatch.layer.items(at: Point(box.minX, box.minY), Palette.ink, Tag(.decoration, style: "swatch")))
      page.stroke(.rect(box), Palette.hair, width: 1)
      page.text(swatch.title, size: 12, weight: .semibold, at: Point(words, box.minY + 9.5))
      page.paragraph(
        [TextRun(swatch.instruction, color: Palette.muted)], size: 11.1, leading: 12.7, width: right - words,
        at: Point(words, box.minY + 23))
    }
    valueScale(in: Rect(minX: x, minY: rect.maxY - 58, maxX: right, maxY: rect.maxY))
  }

  /// Five empty boxes, each below a narrow sample of the tone to reach.
  private mutating func valueScale(in rect: Rect) {
    page.heading(nil, "Value scale", "warm up: a layer more each", at: Point(rect.minX, rect.minY + 12), size: 12.5)
    let width = (rect.width - 4 * 5) / 5
    for step in 0...4 {
      let x = rect.minX + Double(step) * (width + 5)
      let sample = Rect(minX: x, minY: rect.minY + 19, maxX: x + width, maxY: rect.minY + 29)
      page.add(
        ValueScale.strokes(step: step, width: width, height: sample.height).items(
          at: Point(x, sample.minY), Palette.ink, Tag(.decoration, style: "value")))
      page.stroke(.rect(sample), Palette.hair)
      let empty = Rect(minX: x, minY: sample.maxY + 2, maxX: x + width, maxY: rect.maxY)
      page.stroke(.rect(empty), Palette.rule, Tag(.decoration, style: "value-box"))
    }
  }

  private mutating func thumbnailsAndChecks() {
    let words = "three thumbnails before the big one, \(Timing.thumbnails.seconds / 60) minutes in all"
    page.heading(nil, "Your turn", words, at: Point(left, y), size: 12.5)
    let width = 120.0
    for index in 0..<3 { page.emptyFrame(.panel(left + Double(index) * (width + gap), y + 8, width: width)) }
    let x = left + 3 * (width + gap) + 4
    page.heading(nil, "Before you stop", "", at: Point(x, y), size: 12.5)
    for check in study.prompt.checks {
      y += 15.5
      page.checkbox(at: Point(x, y))
      page.text(check, size: 11.5, at: Point(x + 17, y))
    }
    page.paragraph(
      [TextRun("Then:", weight: .semibold, color: Palette.ink), TextRun(study.prompt.question, color: Palette.muted)],
      size: 11.5, leading: 14, width: right - x, at: Point(x, y + 20))
  }
}

extension Prompt {
  /// What stands below the title of a sheet and of every plate.
  var lightAndRule: [TextRun] {
    [
      TextRun(lightWords, color: Palette.muted), TextRun("Today’s rule:", weight: .semibold, color: Palette.ink),
      TextRun(rule, color: Palette.muted),
    ]
  }
}

extension Prompt {
  /// "Seed 2026-11-23", with the salt and the day of the first week when there are such.
  var printedSeed: String {
    let label = seed.label.count > 40 ? String(seed.label.prefix(39)) + "…" : seed.label
    let week = firstWeek.map { ", day \($0.day + 1) of \(FirstWeek.days)" } ?? ""
    guard !seed.salt.isEmpty else { return "Seed \(label)\(week)" }
    let whole = "Seed \(label), salt \(seed.salt)\(week)"
    return whole.count <= 48 ? whole : "Seed \(label), salted\(week)"
  }
}

extension Prompt {
  /// What to look for before one stops.
  var checks: [String] {
    let order = arrangement == .triangle ? [flat, round, tall] : [round, flat, tall]
    let overlaps =
      arrangement == .triangle
      ? "\(order[0].rawValue.capitalizedFirst) overlaps \(order[1].rawValue) and \(order[2].rawValue)"
      : "\(order[0].rawValue.capitalizedFirst) overlaps \(order[1].rawValue) overlaps \(order[2].rawValue)"
    return [overlaps, "No two edges just touch", "All cast shadows point one way", "Darkest dark where things touch"]
  }
}

extension String {
  var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
}
