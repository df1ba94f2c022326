public import Scenes

/// One step in large, with the rule of the day and, where it is a step to draw, an empty frame below it.
public enum PlateSheet {
  private static let (left, right) = (26.0, 674.0)

  /// A scene of exactly the paper's size; throws ``SketchError/noComposition(objects:attempts:last:)`` when the prompt
  /// cannot be composed.
  public static func scene(
    _ plate: Plate, of prompt: Prompt, _ paper: Paper, _ measurer: any TextMeasurer
  ) throws(SketchError) -> Scene {
    let study = try Study(prompt, resolution: 1400)
    var page = Page(measurer)
    page.text(
      "\(plate.title): \(study.prompt.objectWords)", size: 20, weight: .semibold, at: Point(left, 44), Tag(.title))
    page.text(prompt.printedSeed, size: 11.5, Palette.muted, at: Point(right, 44), anchor: .end)
    let words = "Plate \(plate.rawValue) of \(Plate.allCases.count): \(plate.words)."
    page.text(words, size: 12.5, Palette.muted, at: Point(left, 65), Tag(.subtitle))
    let line = page.paragraph(
      prompt.lightAndRule, size: 12.5, leading: 16, width: right - left, at: Point(left, 82), Tag(.subtitle))
    let room = Rect(minX: left, minY: line + 18, maxX: right, maxY: paper.layoutHeight - 27)
    let width = min(room.width, (room.height - 34) / 2 / Camera.aspect)
    let panel = Rect.panel(room.center.x - width / 2, room.minY, width: width)
    switch plate {
    case .masses: page.masses(study, of: FinishedInk(study), in: panel)
    case .construction: page.construction(study, in: panel, isFramed: true)
    case .shadows: page.shadows(study, in: panel)
    case .ink: page.ink(FinishedInk(study), in: panel)
    case .setup: setup(study, &page, in: room)
    case .layers: layers(study, &page, in: room)
    }
    if plate != .setup, plate != .layers { yourTurn(&page, below: panel.maxY, in: room) }
    var scene = page.scene(height: paper.layoutHeight, width: paper.pixels.width)
    scene.height = paper.pixels.height
    scene.title = "\(plate.title): \(study.prompt.objectWords)"
    scene.description = "Plate \(plate.rawValue): \(plate.words). " + study.prompt.sentences
    return scene
  }

  private static func yourTurn(_ page: inout Page, below top: Double, in room: Rect) {
    let width = min(room.width, (room.maxY - top - 34) / Camera.aspect)
    let empty = Rect.panel(room.center.x - width / 2, top + 34, width: width)
    page.text("Your turn", size: 12.5, weight: .semibold, at: Point(empty.minX, top + 24))
    page.emptyFrame(empty)
  }

  /// The table from above beside the solids; below them the relations, drawn and in words.
  private static func setup(_ study: Study, _ page: inout Page, in room: Rect) {
    let lower = Rect.panel(left, room.maxY - 480 * Camera.aspect, width: 480)
    let solids = Rect(minX: left + 306, minY: room.minY + 22, maxX: right, maxY: lower.minY - 38)
    let plan = Rect(minX: left, minY: solids.minY, maxX: solids.minX - 12, maxY: solids.maxY)
    page.heading(1, "From above", "arrange it like this", at: Point(plan.minX, plan.minY - 10))
    page.plan(study, in: plan)
    page.heading(
      2, "As you see it",
      study.prompt.flat == .shoe
        ? "edges of a box round the shoe meet" : "the \(study.prompt.flat.rawValue)’s edges run to the eye level",
      at: Point(solids.minX, solids.minY - 10))
    page.construction(study, in: solids)
    page.heading(3, "Relations", "hold the pen at arm’s length and check them", at: Point(left, lower.minY - 10))
    page.relations(study, in: lower)
    var y = lower.minY + 12
    for relation in study.lesson.relations {
      let x = lower.maxX + 13
      y = page.entry(relation, at: Point(x, y), size: 12.5, width: right - x) + 30
    }
  }

  private static func layers(_ study: Study, _ page: inout Page, in room: Rect) {
    let ink = FinishedInk(study)
    let width = (room.width - 12) / 2
    let pitch = width * Camera.aspect + 32
    for (index, stage) in InkStage.all(ink, study.prompt.limit).enumerated() {
      let rect = Rect.panel(
        left + Double(index % 2) * (width + 12), room.minY + 22 + Double(index / 2) * pitch, width: width)
      page.heading(index + 1, stage.title, stage.words, at: Point(rect.minX, rect.minY - 9))
      page.text("\(stage.minutes) min", size: 12, Palette.muted, at: Point(rect.maxX, rect.minY - 9), anchor: .end)
      page.stage(stage, of: ink, study, in: rect)
    }
    yourTurn(&page, below: room.minY + 2 * pitch - 10, in: room)
  }
}
