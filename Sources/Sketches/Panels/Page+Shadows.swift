import Scenes

extension Page {
  /// Shade and cast shadows as flat shapes, and the ray that finds one point of them. A small panel is cut to the
  /// objects and the ray.
  mutating func shadows(_ study: Study, in rect: Rect) {
    let ray = study.lesson.ray
    let corners = ray?.corners(study.life.camera) ?? []
    // With room for a word below the end of the ray.
    let shown = Rect(around: study.life.groupBox.corners + corners + corners.suffix(1).map { $0 + Point(0, 0.09) })
    var whole = rect.isLarge ? rect : rect.showing(shown.inset(by: -0.045).window(for: rect))
    let shapes = ShadeShapes(study.view)
    // Where the shadows end above the foot of the frame, the bare table may go on below it.
    if !rect.isLarge, let lowest = shapes.onTable.joined().map({ whole.place($0).y }).max(), lowest < whole.maxY - 2 {
      let top = max(whole.place(Point(0, shown.minY)).y, rect.minY)
      let side = study.life.light.side.isFromLeft ? rect.maxX : rect.minX
      whole = rect.withLineFree(below: top...max(top + 1, min(lowest, rect.maxY)), of: whole, keeping: side)
    }
    flat(shapes, study, in: rect, whole: whole)
    if let ray { draw(ray, study, in: rect, whole: whole) }
    frame(rect)
  }

  /// The flat tones and the outlines, as far as `rect` shows of the frame, which lies at `whole`.
  private mutating func flat(_ shapes: ShadeShapes, _ study: Study, in rect: Rect, whole: Rect) {
    func cut(_ outlines: [[Point]], scale: Double = 1) -> Path {
      Path(shapes: outlines.map { Clip.shape($0.map { whole.place($0 * scale) }, rect) }.filter { $0.count > 2 })
    }
    tableEdge(study, in: rect, whole: whole)
    for (outlines, lightness) in [(shapes.onTable, 66.0), (shapes.shade, 87), (shapes.onObjects, 75)] {
      let path = cut(outlines)
      if !path.elements.isEmpty { fill(path, Palette.grey(lightness), Tag(.decoration, style: "shade")) }
    }
    var inker = Inker(study.view, width: whole.width, pen: whole.width > 400 ? 0.85 : 0.6)
    inker.drawOutlines()
    fill(cut(inker.layer.shapes, scale: 1 / whole.width), Palette.ink, Tag(.decoration, style: "outline"))
  }

  /// The ray from a point to its shadow, and as far as nothing hides them the plumb line below the point and the
  /// line along the table.
  private mutating func draw(_ ray: RayTriangle, _ study: Study, in rect: Rect, whole: Rect) {
    let corners = ray.corners(study.life.camera).map(whole.place)
    let tag = Tag(.decoration, style: "ray")
    for piece in ray.legs(study.view).split(whereSeparator: \.isHidden) {
      let path = Path.polyline(Polyline.simplified(piece.map { whole.place($0.place) }, tolerance: 0.1))
      stroke(path, Palette.paper.opacity(0.75), width: 2.6, Tag(.halo))
      stroke(path, Palette.amber, dash: [1.8, 1.8], tag)
    }
    arrow(from: corners[0], to: corners[2])
    fill(.circle(corners[0], radius: 2.6), Palette.amber, tag)
    var room = LabelRoom(rect, lines: [[corners[0], corners[2]], corners] + linesOfSolids(study, in: whole)) {
      // Here the shadows are what is to be seen.
      study.crowding($0, in: whole, shadow: 0.3)
    }
    room.taken = [corners[0], corners[2]].map { Rect(center: $0, width: 8, height: 8) }
    room.taken += (1..<8).map { Rect(center: corners[0].toward(corners[2], by: Double($0) / 8), width: 3, height: 3) }
    label("shadow", near: corners[2], rival: corners[0], &room)
    label(ray.name, near: corners[0], rival: corners[2], &room)
  }
}

extension Rect {
  /// Where a `frame` has to lie for a line of words to fit in this panel below the heights that are `drawn`: higher and, where that is
  /// not enough, smaller. What is at the x of `side` stays there, so that shadows still leave the panel.
  fileprivate func withLineFree(below drawn: ClosedRange<Double>, of frame: Rect, keeping side: Double) -> Rect {
    let foot = maxY - 1.25 * labelSize - 9
    guard drawn.upperBound > foot else { return frame }
    let scale = Swift.min((foot - minY - 5) / (drawn.upperBound - drawn.lowerBound), 1)
    return Rect(around: frame.corners.map { Point(side, foot) + ($0 - Point(side, drawn.upperBound)) * scale })
  }
}
