import Scenes

/// One prompt, composed and drawn: what all panels and sheets are cut from.
struct Study: Sendable {
  let prompt: Prompt
  let composed: Composed
  let view: View
  let masses: MassPlan

  var life: StillLife { composed.life }
  var lesson: Lesson { composed.lesson }

  /// Composes the prompt and looks at it at `resolution` pixels across.
  init(_ prompt: Prompt, resolution: Int = 872) throws(SketchError) {
    self.init(prompt, try prompt.staging.composed(), resolution: resolution)
  }

  init(_ prompt: Prompt, _ composed: Composed, resolution: Int = 872) {
    var prompt = prompt
    // When another kind of arrangement was needed, that is what the sheet says.
    prompt.arrangement = composed.staging.arrangement
    self.prompt = prompt
    self.composed = composed
    view = View(composed.life, width: resolution)
    masses = MassPlan(view)
  }

  /// How much of a part of the frame objects and shadows cover, from 0 to 1; a shadow counts as `shadow` of an object.
  func crowding(_ rect: Rect, shadow: Double = 1) -> Double {
    let scale = Double(view.width)
    var (full, count) = (0.0, 0)
    var y = rect.minY
    while y < rect.maxY {
      var x = rect.minX
      while x < rect.maxX {
        let (column, row) = (Int(x * scale), Int(y * scale))
        full += view.buffer.surface(column, row) != nil ? 1 : masses.isShadow(column, row) ? shadow : 0
        count += 1
        x += 0.01
      }
      y += 0.01
    }
    return count > 0 ? full / Double(count) : 0
  }

  /// The same for a box on the page, where the frame lies at `frame`. Words may lie on a shadow sooner than on a thing.
  func crowding(_ box: Rect, in frame: Rect, shadow: Double = 0.05) -> Double {
    crowding(Rect(around: box.corners.map(frame.framePoint)), shadow: shadow)
  }

  /// Every rule that the still life, its lesson, its panels or its finished ink break.
  var faults: [CompositionFault] {
    let ink = FinishedInk(self)
    return CompositionCheck(life).faults() + lesson.faults + masses.faults + ShadeShapes(view).faults
      + LampMark(self).faults(life.light.side) + TablePlan(life, in: .panel(0, 0, width: 200)).faults
      + ink.faults + masses.graded(by: ink.raster, of: view).faults
  }
}
