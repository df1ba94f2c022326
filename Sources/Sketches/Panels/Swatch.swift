import Scenes

/// A close-up of one surface of the drawing, with the one thing to do about it.
struct Swatch: Sendable {
  var title: String
  var instruction: String
  var layer: InkLayer

  /// The three surfaces of a study, drawn by today's rule in strips that begin at the origin.
  static func all(_ study: Study, width: Double, height: Double) -> [Swatch] {
    let limit = study.prompt.limit
    var marks = Marks(limit)
    // A thumbnail is as long on a swatch as on the finished panel.
    marks.longest = marks.longest.map { $0 * FinishedInk.usualWidth / width }
    return study.life.objects.reversed().map { object in
      let view = View(
        closeUp(of: object, in: study.life, strip: height / width, marks), width: Int(width * 2.5), shadowCells: 256)
      var inker = Inker(view, width: width, Density(surface: 0.85, ground: 4), pen: 1.1, marks: marks)
      inker.drawGround()
      inker.hatchSurfaces()
      inker.drawOutlines(weight: 0.9)
      let words = object.kind.swatchWords
      return Swatch(
        title: words.title, instruction: limit.instruction(for: object.kind.role) ?? words.instruction,
        layer: inker.layer.clipped(to: Rect(minX: 0, minY: 0, maxX: width, maxY: height)))
    }
  }

  /// An object alone in the light of the day, so near that its telling part fills the upper `strip` of the frame.
  private static func closeUp(of object: StillObject, in life: StillLife, strip: Double, _ marks: Marks) -> StillLife {
    var close = life
    close.objects = [object.kind == .plant ? object.oneLeaf : object]
    close.order = [0]
    var spot = object.kind.closeUp
    // From near, a flat object would leave no ground to hatch.
    if marks.drawsGaps, object.kind.role == .flat { (spot.near, spot.across) = (0.5, 3.4) }
    let center = object.foot + Vector3(0, -spot.near, spot.height)
    close.camera.scale = close.camera.depth(center) / spot.across
    close.camera.shift = close.camera.shift + Point(0.5, strip / 2) - close.camera.frame(center)
    return close
  }
}

extension InkLayer {
  func clipped(to rect: Rect) -> InkLayer {
    var layer = InkLayer()
    for stroke in strokes {
      for piece in Clip.line(stroke.points, rect) { layer.add(InkStroke(piece, width: stroke.widths[0])) }
    }
    layer.shapes = shapes.map { Clip.shape($0, rect) }.filter { $0.count > 2 }
    return layer
  }
}

extension ObjectKind {
  /// What a swatch shows, in decimetres: a point so high above the foot and so much nearer, and a width round it.
  fileprivate var closeUp: (height: Double, near: Double, across: Double) {
    switch self {
    case .plant: (1.08, 0, 1.6)
    case .bottle: (1.68, 0.1, 1.7)
    case .jug: (0.72, 0.45, 1.6)
    case .lamp: (1.8, 0.15, 2.8)
    case .book: (0.44, 0.5, 1.3)
    case .box: (0.5, 0.5, 1.5)
    case .shoe: (0.4, 0.1, 2.4)
    case .cup: (0.5, 0.35, 1.5)
    case .apple: (0.47, 0.05, 2.6)
    }
  }

  var swatchWords: (title: String, instruction: String) {
    switch self {
    case .plant: ("Living leaf", "From rib to edge. One half is darker than the other.")
    case .bottle: ("Dark glass", "Upright strokes. Leave one sharp light white.")
    case .jug: ("Glazed clay", "Arcs round the belly, closer in the shade.")
    case .lamp: ("Cloth shade", "Threads from rim to rim, closer in the shade.")
    case .book: ("Rough cover", "Dots and broken strokes; long lines for the pages.")
    case .box: ("Cardboard", "Upright on the sides, long and broken on the lid.")
    case .shoe: ("Canvas shoe", "Strokes over the bulge. Rubber and laces stay white.")
    case .cup: ("Smooth cup", "Even arcs across the form. The lit side stays white.")
    case .apple: ("Apple skin", "Curves from stalk to foot. Keep one light clean.")
    }
  }
}

extension StillObject {
  /// In place of a plant: one leaf of its kind, which lies across the view above its foot.
  fileprivate var oneLeaf: StillObject {
    let leaf = Leaf(
      "leaf", foot + Vector3(-0.72, 0, 0.98), foot + Vector3(0, 0, 1.22), foot + Vector3(0.7, 0, 1.02), width: 0.34,
      stalk: 0.12)
    return StillObject(kind: kind, patches: leaf.patches, details: [leaf.rib], top: top, foot: foot, base: [])
  }
}
