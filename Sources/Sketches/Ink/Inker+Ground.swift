import Scenes

extension Inker {
  /// The far edge of the table, behind everything.
  mutating func drawTableEdge() {
    layer.pass = .outline
    var stream = stream("table edge")
    let y = view.life.tableEdge * width
    let scale = Double(view.width) / width
    let margin = width * 0.012
    var run: [Point] = []
    var x = margin
    func finish(_ inker: inout Inker) {
      defer { run = [] }
      guard run.count > 3 else { return }
      for piece in inker.shortened(run, &stream) {
        let drawn = Self.swayed(piece, sway: 0.5, knot: 30, step: 2.4, &stream)
        inker.layer.addOutline(drawn, widths: drawn.map { _ in inker.pen * 0.95 })
      }
    }
    while x < width - margin {
      let isFree = view.buffer.surface(Int(x * scale), Int(y * scale)) == nil
      if isFree { run.append(Point(x, y)) } else { finish(&self) }
      x += 2.4
    }
    finish(&self)
  }

  /// Hatches wall and table up to the outlines of all things, when the gaps are what is drawn. On other
  /// days the ground is paper: a tone that no light makes would teach nothing.
  mutating func drawGround() {
    guard marks.drawsGaps else { return }
    layer.pass = .outline
    let (view, width) = (self.view, self.width)
    var stream = stream("gaps")
    let things = view.buffer.mask { _ in true }
    let distances = things.distanceOutside()
    let scale = Double(view.width) / width
    let free = Mask.everything(view.buffer.width, view.buffer.height) { view.buffer.surfaces[$0] == 0 }
    let edge = view.life.tableEdge * width
    let seed = Double(view.life.seed % 100)
    let ground = density.ground
    func isNear(_ at: Point, _ reach: Double) -> Bool {
      let column = Int(at.x * scale).clamped(0, view.width - 1)
      let row = Int(at.y * scale).clamped(0, view.buffer.height - 1)
      let distance = Double(distances[row * view.width + column]) / 3 / scale
      let wave = 1 + 0.12 * sine(at.y * 0.03 + seed) + 0.12 * sine(at.x * 0.025 + at.y * 0.015)
      return distance > 0.8 && distance < reach * ground * width * wave
    }
    let hand = Pen(sway: 0.3, width: 0.62 * pen)
    let inner = Rect.panel(0, 0, width: width).inset(by: width * 0.02)
    for (angle, isWall, reach) in [(-58.0, true, 0.1), (0, false, 0.06)] {
      hatch(free, angle: angle, spacing: 2.7, hand, &stream, ragged: 1) {
        ($0.y < edge) == isWall && inner.holds(Rect(from: $0)) && isNear($0, reach)
      }
    }
  }

  /// Everything, from back to front.
  mutating func drawAll() {
    drawTableEdge()
    drawGround()
    drawCastShadows()
    hatchSurfaces()
    drawOutlines()
  }
}

extension Mask {
  static func everything(_ width: Int, _ height: Int, where isWanted: (Int) -> Bool) -> Mask {
    var mask = Mask(width: width, height: height)
    for index in mask.values.indices where isWanted(index) { mask.values[index] = 255 }
    return mask
  }
}
