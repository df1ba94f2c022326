import Scenes

/// One way to use the 3 % by which focal points may miss the thirds.
struct Framing {
  static let leeway = 0.028

  /// How large the group is, as a part of the largest that fits.
  var size: Double
  /// From -1, as far left as the thirds allow, to 1.
  var aside: Double

  /// In the order of trying: the first is the one that is meant.
  static let all = [1, 0.94, 0.88].flatMap { size in [0, -1, 1].map { Framing(size: size, aside: $0) } }
}

extension StillLife {
  /// Sets the frame by thirds: the axes of the tall and the round object on the upright thirds, the middle of the flat
  /// one's top on the lower third. As far as that allows, the group fills the frame and has as much room above as below.
  mutating func frameByThirds(_ framing: Framing) {
    let (leeway, third, margin) = (Framing.leeway, Camera.aspect * 2 / 3, CompositionCheck.margin + 0.004)
    let (box, top) = (groupBox, flatTop)
    let (above, below) = ((top - box.minY) / camera.scale, (box.maxY - top) / camera.scale)
    let largest = min(
      (third + leeway - margin) / above, (Camera.aspect - margin - third + leeway) / below,
      (Camera.aspect - 2 * margin - 0.02) / (above + below))
    let (tallX, roundX) = (camera.plane(tall.foot).x, camera.plane(round.foot).x)
    let apart = max((roundX - tallX).magnitude, 0.08)
    camera.scale = (largest * framing.size).clamped((1.0 / 3 - 2 * leeway) / apart, (1.0 / 3 + 2 * leeway) / apart)
    let left = leeway - (camera.scale * apart - 1.0 / 3).magnitude / 2
    camera.shift.x = 0.5 - camera.scale * (tallX + roundX) / 2 + framing.aside * left
    let centred = (Camera.aspect + (above - below) * camera.scale) / 2
    camera.shift.y += centred.clamped(third - leeway, third + leeway) - flatTop
  }

  /// Takes the first framing that breaks no rule, under the `others` lights neither; the last fault when there is none.
  mutating func findFrame(under others: [Light]) -> CompositionFault? {
    // No other framing is larger, and how outlines meet hardly depends on the frame.
    let meant = CompositionCheck(self)
    var last = meant.size().first ?? meant.outlines().first
    guard last == nil else { return last }
    for framing in Framing.all {
      frameByThirds(framing)
      last = CompositionCheck(self).faults(quick: true).first
      for light in others where last == nil { last = CompositionCheck(lit(by: light)).shadowEnds().first }
      if last == nil { break }
    }
    return last
  }

  /// How far down in the frame the middle of the flat object's top lies.
  var flatTop: Double { camera.frame(flat.top).y }
}
