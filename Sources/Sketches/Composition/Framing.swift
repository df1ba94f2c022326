import Scenes

/// One way to use the 3 % by which focal points may miss the thirds.
struct Framing {
  static let leeway = 0.028

  /// How high the group should be, in parts of the frame's width.
  var height: Double
  /// From -1, as far left as the thirds allow, to 1.
  var aside: Double

  /// In the order of trying: the first is the one that is meant.
  static let all = [(0.6, 0.0), (0.6, -1), (0.6, 1), (0.55, 0), (0.635, 0), (0.55, -1), (0.55, 1), (0.49, 0)].map {
    Framing(height: $0.0, aside: $0.1)
  }
}

extension StillLife {
  /// Sets the frame by thirds: the axes of the tall and the round object on the upright thirds, the top of the flat one
  /// on the lower third. As far as that allows, the group has as much room above as below.
  mutating func frameByThirds(_ framing: Framing) {
    let leeway = Framing.leeway
    let (tallX, roundX) = (camera.plane(tall.foot).x, camera.plane(round.foot).x)
    let points = objects.flatMap { $0.footprint + $0.construction.rings.joined() + [$0.top] }
    let apart = max((roundX - tallX).magnitude, 0.08)
    camera.scale = (framing.height / Rect(around: points.map(camera.plane)).height)
      .clamped((1.0 / 3 - 2 * leeway) / apart, (1.0 / 3 + 2 * leeway) / apart)
    let left = leeway - (camera.scale * apart - 1.0 / 3).magnitude / 2
    camera.shift.x = 0.5 - camera.scale * (tallX + roundX) / 2 + framing.aside * left
    let centred = Camera.aspect / 2 - Rect(around: points.map(camera.frame)).center.y
    let (top, third) = (flatTop, Camera.aspect * 2 / 3)
    camera.shift.y += centred.clamped(third - top.maxY - leeway, third - top.minY + leeway)
  }

  /// Takes the first framing that breaks no rule, under the `others` lights neither; the last fault when there is none.
  mutating func findFrame(under others: [Light]) -> CompositionFault? {
    // How outlines meet hardly depends on the frame.
    var last = CompositionCheck(self).outlines().first
    guard last == nil else { return last }
    for framing in Framing.all {
      frameByThirds(framing)
      last = CompositionCheck(self).faults(quick: true).first
      for light in others where last == nil { last = CompositionCheck(lit(by: light)).shadowEnds().first }
      if last == nil { break }
    }
    return last
  }

  /// The box of the flat object's top in the frame: a face, or the ridge of a shoe.
  var flatTop: Rect {
    Rect(around: (flat.blocks.isEmpty ? flat.construction.curves : flat.topEdges).joined().map(camera.frame))
  }
}
