import Scenes

extension Page {
  /// All three objects in one line that never lifts: in from the left, round each outline, out at the right.
  mutating func oneLine(_ study: Study, in rect: Rect) {
    let order = study.life.objects.indices.sorted {
      study.life.camera.frame(study.life.objects[$0].foot).x < study.life.camera.frame(study.life.objects[$1].foot).x
    }
    let foot = Rect(around: study.life.objects[order[0]].base.map(study.life.camera.frame))
    var line = [Point(0.02, foot.maxY), Point(foot.minX - 0.03, foot.center.y)]
    let exit = Point(0.985, study.life.camera.frame(study.life.objects[order[2]].foot).y)
    let rings = order.map { Self.loosened(study.whole($0)) }.filter { !$0.isEmpty }
    for (ring, next) in zip(rings, rings.dropFirst() + [[exit]]) {
      line += Self.round(ring, from: line[line.count - 1], to: next)
    }
    line.append(exit)
    var stream = Stream(study.life.seed, "one line")
    let smooth = Polyline.smoothed(Polyline.resampled(line, step: 0.016), times: 2, closed: false)
    let steps = Polyline.resampled(smooth.map { rect.place($0) }, step: 2)
    let drawn = Inker.swayed(steps, sway: 0.5, knot: 24, step: 2, &stream)
    let path = Path.polyline(Polyline.simplified(drawn, tolerance: 0.08).map(\.rounded))
    add(
      Item(
        .stroke(path, Stroke(Palette.ink, width: rect.width / 150, roundCaps: true)), Tag(.decoration, style: "line")))
    frame(rect)
  }

  /// Once round a ring from its point nearest to the pen, and on by the shorter way to where it comes nearest to `next`,
  /// so that the pen never cuts across a thing.
  private static func round(_ ring: [Point], from pen: Point, to next: [Point]) -> [Point] {
    func nearest(to others: [Point]) -> Int {
      let distances = ring.map { point in others.reduce(Double.infinity) { min($0, ($1 - point).length) } }
      return distances.indices.min { distances[$0] < distances[$1] } ?? 0
    }
    let (start, count) = (nearest(to: [pen]), ring.count)
    let ahead = (nearest(to: next) - start + count) % count
    let way = ahead <= count / 2 ? 1 : -1
    return (0...(count + min(ahead, count - ahead))).map { ring[(start + way * $0 + 2 * count) % count] }
  }

  /// An outline with its small corners lost, as a quick hand draws it.
  private static func loosened(_ ring: [Point]) -> [Point] {
    let even = Polyline.resampled(ring + ring.prefix(1), step: 0.012).dropLast()
    guard even.count > 6 else { return [] }
    let points = Array(even)
    return points.indices.map { index in
      let near = (-1...1).map { points[(index + $0 + points.count) % points.count] }
      return near.reduce(Point(0, 0), +) * (1.0 / 3)
    }
  }

  /// Shadows in black, all else paper.
  mutating func blackShadows(_ study: Study, in rect: Rect) {
    let shapes = ShadeShapes(study.view)
    let path = Path(shapes: (shapes.onTable + shapes.shade).map { $0.map(rect.place) })
    add(Item(.fill(path, Palette.ink), Tag(.decoration, style: "shadow")))
    var inker = Inker(study.view, width: rect.width, pen: 0.55)
    inker.drawOutlines(weight: 0.8)
    add(inker.layer.items(at: Point(rect.minX, rect.minY), Palette.ink, Tag(.decoration, style: "ink")))
    frame(rect)
  }

  /// One object finished, the others as pale masses.
  mutating func oneTexture(_ study: Study, in rect: Rect) {
    add(study.tableLine(in: rect, Palette.hair))
    add(study.massItems(in: rect, tones: MassTones(study, .free).paled))
    let index = 2
    let white = Path(shapes: study.view.visible(index).outlines().map { $0.map(rect.place) })
    fill(white, Palette.paper, Tag(.decoration))
    var inker = Inker(study.view, width: rect.width, Density(surface: 1.4, shadow: 1.6), pen: 0.65)
    inker.drawCastShadows { $0 == index }
    inker.hatchSurfaces { $0 == index }
    inker.drawOutlines(where: { $0 == index }, weight: 0.85)
    add(inker.layer.items(at: Point(rect.minX, rect.minY), Palette.ink, Tag(.decoration, style: "ink")))
    frame(rect)
  }
}

extension Study {
  /// The outline of a whole object, as if nothing stood before it.
  func whole(_ index: Int) -> [Point] {
    var mask = Mask(width: 436, height: 327)
    for patch in life.objects[index].patches {
      let places = patch.points.map { life.camera.frame($0) * 436 }
      patch.forEachTriangle { a, b, c in mask.fill(places[a], places[b], places[c]) }
    }
    return mask.outlines(tolerance: 1).max { $0.count < $1.count } ?? []
  }
}
