import Scenes

/// The finished ink as it is after some of its passes: the very strokes, so that each stage adds to the one before.
struct InkStage {
  var title: String
  var words: String
  var minutes: Int
  var layer: InkLayer

  /// The textures in the order that today's rule asks for, in four stages.
  static func all(_ ink: FinishedInk, _ limit: Limit) -> [InkStage] {
    let tones: [[InkPass]] = [[.first], [.second], [.accents]]
    // The largest dark is the shadow on the table.
    let steps = limit == .darkFirst ? [[.first, .shadows]] + tones.dropFirst() + [[.outline]] : [[.outline]] + tones
    // Hatching all the ground takes the time that the pale things leave.
    let minutes = limit == .gaps ? [5, 1, 1, 1] : steps.map { $0.reduce(0) { $0 + $1.minutes } }
    return steps.indices.map { index in
      let passes = steps[index]
      let added = ink.layer.after(passes)
      let (title, words) = caption(passes, limit)
      return InkStage(
        title: title, words: added.strokes.isEmpty && added.shapes.isEmpty ? "none today: look instead" : words,
        minutes: minutes[index], layer: ink.layer.after(steps[...index].joined()))
    }
  }

  private static func caption(_ passes: [InkPass], _ limit: Limit) -> (title: String, words: String) {
    switch passes[0] {
    case .outline where limit == .gaps: ("The gaps", "outlines, then the ground")
    case .outline: ("Outline", limit == .darkFirst ? "last, to hold the tones" : "heavier away from the light")
    case .first where limit == .noOutline: ("Layer 1", "up to edges that have no line")
    case .first where limit == .gaps: ("Layer 1", "only the shade, lightly")
    case .first: ("Layer 1", limit == .darkFirst ? "the largest dark first" : "all but the lights")
    case .second: ("Layer 2", "only where it is darker")
    case .accents, .shadows: ("Accents", "contact, core of the shade")
    }
  }
}

extension Page {
  /// A stage of the ink, cut to the objects.
  mutating func stage(_ stage: InkStage, of ink: FinishedInk, _ study: Study, in rect: Rect) {
    let window = study.life.groupBox.inset(by: -0.025).window(for: rect)
    let whole = rect.showing(window)
    let layer = stage.layer.clipped(to: Rect(around: window.corners.map { $0 * ink.width }))
    let origin = Point(whole.minX, whole.minY)
    add(layer.items(at: origin, scale: whole.width / ink.width, Palette.ink, Tag(.decoration, style: "stage")))
    frame(rect)
  }
}
