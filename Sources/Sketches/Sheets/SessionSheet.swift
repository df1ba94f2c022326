public import Scenes

/// The sheet of 25 minutes: prompt, timing bar, a panel for each phase, the finished ink with its surfaces, and room for
/// a value scale and three thumbnails. What needs more room to be read is on the plates: see ``PlateSheet``.
public struct SessionSheet {
  private let study: Study
  private let drawing: FinishedInk
  private let paper: Paper
  private var page: Page
  private let left = 26.0
  private let right = 674.0
  private let gap = 12.0
  /// From a heading's baseline to what it names.
  private let drop = 9.0
  private var y = 0.0

  private init(_ study: Study, _ paper: Paper, _ measurer: any TextMeasurer) {
    self.study = study
    drawing = FinishedInk(study)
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
    let space = isTight ? 25.0 : 31
    y = isTight ? 38 : 46
    head()
    y = page.timingBar(.session, left: left, right: right, top: y + 14) + space
    phases(height: isTight ? 138 : 152)
    y += space
    // The finished ink takes the height that the rows below it leave.
    let foot = paper.layoutHeight - (isTight ? 22 : 26)
    let thumbnails = Rect(minX: left, minY: foot - 23 - (isTight ? 99 : 114), maxX: right, maxY: foot - 23)
    let scaleTop = thumbnails.minY - drop - space - 40
    let ink = Rect.panel(left, y + drop, width: (scaleTop - 2 * drop - space - y) / Camera.aspect)
    finished(in: ink)
    surfaces(in: Rect(minX: ink.maxX + 16, minY: ink.minY, maxX: right, maxY: ink.maxY))
    valueScale(in: Rect(minX: left, minY: scaleTop, maxX: ink.maxX, maxY: scaleTop + 40))
    checks(at: Point(ink.maxX + 16, scaleTop))
    yourTurn(in: thumbnails)
    page.heading(nil, "Afterwards", study.prompt.question, at: Point(left, foot))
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
    let week = TextRun(prompt.firstWeek?.words ?? "", weight: .semibold, color: Palette.ink)
    y = page.paragraph(
      prompt.lightAndRule + [week], size: 12.5, leading: 16, width: right - left, at: Point(left, y + 22),
      Tag(.subtitle))
  }

  /// One panel for each phase of the timing bar, under its number and name.
  private mutating func phases(height: Double) {
    let width = (right - left - 2 * gap) / 3
    let panels = zip(Timing.session.phases, ["the table from above", "solids first", "cast shadows"]).enumerated().map {
      let x = left + Double($0) * (width + gap)
      page.heading($0 + 1, $1.0.name, $1.1, at: Point(x, y))
      return Rect(minX: x, minY: y + drop, maxX: x + width, maxY: y + drop + height)
    }
    page.plan(study, in: panels[0])
    page.solidsInLine(study, in: panels[1])
    page.shadows(study, in: panels[2])
    y = panels[0].maxY
  }

  private mutating func finished(in rect: Rect) {
    heading("After 25 minutes", "look at \(study.prompt.focus)", over: rect)
    page.ink(drawing, in: rect)
  }

  /// A strip of each surface, with its name and what to do below it.
  private mutating func surfaces(in rect: Rect) {
    heading("Surfaces", study.prompt.limit.isAboutMarks ? "by today’s rule" : "a hatch for each", over: rect)
    let (words, air) = (44.0, 12.0)
    let height = (rect.height - 3 * words - 2 * air) / 3
    for (index, swatch) in Swatch.all(study, width: rect.width, height: height).enumerated() {
      let top = rect.minY + Double(index) * (height + words + air)
      let box = Rect(minX: rect.minX, minY: top, maxX: rect.maxX, maxY: top + height)
      page.add(swatch.layer.items(at: Point(box.minX, top), Palette.ink, Tag(.decoration, style: "swatch")))
      page.stroke(.rect(box), Palette.hair, width: 1)
      page.text(swatch.title, size: 12, weight: .semibold, at: Point(box.minX, box.maxY + 15))
      page.paragraph(
        [TextRun(swatch.instruction, color: Palette.muted)], size: 11.5, leading: 14.5, width: box.width,
        at: Point(box.minX, box.maxY + 29.5))
    }
  }

  /// For each tone that today's rule allows, a sample and an empty box beside it.
  private mutating func valueScale(in rect: Rect) {
    let (marks, scale) = (Marks(study.prompt.limit), ValueScale(study.prompt.limit))
    heading("Value scale", "warm up: copy each tone into its box", over: rect)
    // Paper needs no practice.
    let steps = marks.hasThreeValues ? 2 : 4
    let pitch = (rect.width + gap) / Double(steps)
    for step in 1...steps {
      let x = rect.minX + Double(step - 1) * pitch
      let sample = Rect(minX: x, minY: rect.minY, maxX: x + (pitch - gap) / 2, maxY: rect.maxY)
      let strokes = scale.strokes(step: step, width: sample.width, height: sample.height, direction: marks.direction)
      page.add(strokes.items(at: Point(x, rect.minY), Palette.ink, Tag(.decoration, style: "value")))
      page.stroke(.rect(sample), Palette.rule)
      let empty = Rect(minX: sample.maxX, minY: rect.minY, maxX: x + pitch - gap, maxY: rect.maxY)
      page.stroke(.rect(empty), Palette.rule, Tag(.decoration, style: "value-box"))
    }
  }

  private mutating func checks(at corner: Point) {
    heading("Before you stop", "", over: Rect(from: corner))
    for (index, check) in Self.checks.enumerated() {
      let place = corner + Point(0, 9 + Double(index) * 15.5)
      page.checkbox(at: place)
      page.text(check, size: 11.5, at: place + Point(16, 0))
    }
  }

  /// The masses as the example of a thumbnail, and three empty ones.
  private mutating func yourTurn(in rect: Rect) {
    let width = rect.height / Camera.aspect
    let frames = (0..<4).map { Rect.panel(left + Double($0) * (rect.width - width) / 3, rect.minY, width: width) }
    heading("Thumbnail", "masses only", over: frames[0])
    page.masses(study, of: drawing, in: frames[0], labels: false)
    page.thirds(frames[0], Palette.blue.opacity(0.6), dash: [3, 2.5])
    heading("Your turn", "three of your own, \(Timing.thumbnails.seconds / 60) minutes in all", over: frames[1])
    for frame in frames.dropFirst() { page.emptyFrame(frame) }
  }

  private mutating func heading(_ title: String, _ words: String, over rect: Rect) {
    page.heading(nil, title, words, at: Point(rect.minX, rect.minY - drop))
  }

  /// What to look for before one stops.
  static let checks = ["No two edges just touch", "Shadows point one way", "Darkest at the contact"]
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

extension String {
  var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
}
