import Scenes

/// The rules of composition that need no ink: where things stand and how their outlines meet.
struct CompositionCheck {
  static let overlaps = 0.08...0.35
  /// The least distance of outlines that do not cross, in parts of the frame's width.
  static let clearance = 0.02
  static let thirdsReach = 0.03
  static let margin = 0.05
  /// The least part of the frame's height that the group fills.
  static let leastHeight = 0.62
  /// The least room between two objects on the table, in decimetres.
  static let footing = 0.04

  let life: StillLife
  private let boxes: [Rect]

  init(_ life: StillLife) {
    self.life = life
    boxes = life.objects.map(life.box)
  }

  /// The cheap rules first. When `isQuick`, the first broken one ends the check, and the table's edge is left to
  /// ``StillLife/placeTableEdge()``.
  func faults(quick isQuick: Bool = false) -> [CompositionFault] {
    var faults: [CompositionFault] = []
    for check in [
      margins, size, thirds, footings, verticals, leaves, shadowEnds, ellipses, shadowDirections, outlines,
    ] {
      faults += check()
      if isQuick, !faults.isEmpty { return faults }
    }
    return isQuick ? faults : faults + tableEdge() + shadowsOnTable()
  }

  func name(_ index: Int) -> String { life.objects[index].kind.rawValue }

  private func margins() -> [CompositionFault] {
    life.objects.indices.flatMap { index -> [CompositionFault] in
      let box = boxes[index]
      let sides = [
        ("left", box.minX), ("right", 1 - box.maxX), ("top", box.minY), ("bottom", Camera.aspect - box.maxY),
      ]
      return sides.filter { $0.1 < Self.margin }.map {
        CompositionFault(.margin, "\(name(index)) is \($0.1.percent) from the \($0.0) of the frame")
      }
    }
  }

  func size() -> [CompositionFault] {
    let group = boxes.dropFirst().reduce(boxes[0]) { $0.union($1) }
    let share = group.height / Camera.aspect
    return share >= Self.leastHeight
      ? [] : [CompositionFault(.size, "the group fills \(share.percent) of the frame's height")]
  }

  private func thirds() -> [CompositionFault] {
    var faults: [CompositionFault] = []
    for index in [0, 2] {
      let object = life.objects[index]
      let axis = life.camera.frame(object.foot + Vector3(0, 0, (object.top.z - object.foot.z) / 2)).x
      let distance = min((axis - 1.0 / 3).magnitude, (axis - 2.0 / 3).magnitude)
      if distance > Self.thirdsReach {
        faults.append(CompositionFault(.thirds, "the axis of the \(name(index)) is \(distance.percent) from a third"))
      }
    }
    let distance = (life.flatTop - Camera.aspect * 2 / 3).magnitude
    if distance > Self.thirdsReach {
      faults.append(CompositionFault(.thirds, "the top of the \(name(1)) is \(distance.percent) from the lower third"))
    }
    return faults
  }

  /// The same ring seen from the three eye levels opens more and more.
  private func ellipses() -> [CompositionFault] {
    life.objects.compactMap { object in
      guard let ring = object.rims.first else { return nil }
      let ratios = EyeLevel.allCases.map { Self.ratio(of: ring, Camera(eye: $0)) }
      let rises = zip(ratios, ratios.dropFirst()).allSatisfy { $0 < $1 }
      return rises ? nil : CompositionFault(.ellipse, "the rim of the \(object.kind.rawValue) does not open: \(ratios)")
    }
  }

  /// Height by width of a ring on the page.
  static func ratio(of ring: [Vector3], _ camera: Camera) -> Double {
    let box = Path.polyline(ring.map(camera.plane)).bounds ?? Rect(minX: 0, minY: 0, maxX: 1, maxY: 0)
    return box.height / max(box.width, 1e-9)
  }

  /// Measured on the page: the shadow of each object's top is brought back to the table and its bearing compared.
  private func shadowDirections() -> [CompositionFault] {
    let bearings = life.objects.map { object -> Double in
      let tip = life.camera.frame(life.light.shadow(of: object.top))
      let base = life.camera.frame(Vector3(object.top.x, object.top.y, 0))
      let way = onTable(tip) - onTable(base)
      return angle(way.y, way.x) * 180 / .pi
    }
    let spread = Self.bearingSpread(bearings)
    return spread <= 1 ? [] : [CompositionFault(.shadowDirection, "shadows differ by \(spread)°")]
  }

  /// The largest angle between the first direction and another, in degrees.
  static func bearingSpread(_ bearings: [Double]) -> Double {
    bearings.map { bearing -> Double in
      let turn = (bearing - bearings[0]).magnitude
      return min(turn, 360 - turn)
    }.max() ?? 0
  }

  /// The point of the table that a point of the frame shows.
  private func onTable(_ point: Point) -> Vector3 {
    let ray = life.camera.ray(point)
    return life.camera.position + ray * (life.camera.position.z / -ray.z)
  }

  func outlines() -> [CompositionFault] {
    let shapes = Silhouettes(life)
    return overlaps(shapes) + pairs(shapes) + crown() + standsInShoe(shapes)
  }

  /// A bottle that rises behind a shoe without showing its foot seems to stand in it; other things are too wide for that.
  private func standsInShoe(_ shapes: Silhouettes) -> [CompositionFault] {
    // Three tenths of the way round its foot are a fifth of its width.
    guard life.objects[0].kind == .bottle, life.flat.kind == .shoe, shapes.seenOfFoot(0) < 0.3 else { return [] }
    return [CompositionFault(.footing, "the bottle seems to stand in the shoe")]
  }

  /// How many wishes are open that no rule demands: that the group fills 70 % of the frame's height, and even 77 %; that
  /// the round object's shadow ends inside the frame; that a fifth of the tall and of the round object's foot shows. What
  /// has no foot seems to stand on the thing that hides it. And that no side of a book or a box is seen on edge.
  var wishes: Int {
    let (shapes, share) = (Silhouettes(life), life.groupBox.height / Camera.aspect)
    return [
      share > 0.7, share > 0.77, Rect.panel(0, 0, width: 1).holds(life.shadowBox(life.round)),
      shapes.seenOfFoot(0) > 0.2, shapes.seenOfFoot(2) > 0.2,
      life.flat.blocks.isEmpty || !VanishingEdges(life).isOnEdge,
    ].count { !$0 }
  }

  private func overlaps(_ shapes: Silhouettes) -> [CompositionFault] {
    zip(life.order, life.order.dropFirst()).compactMap { front, back in
      // In a triangle the flat one in front overlaps both others.
      let front = life.order[0] == 1 ? 1 : front
      let overlap = shapes.overlap(front, back)
      let isFront = life.camera.depth(life.objects[front].foot) < life.camera.depth(life.objects[back].foot)
      guard isFront else {
        return CompositionFault(.overlap, "\(name(front)) stands behind \(name(back))")
      }
      guard !Self.overlaps.contains(overlap) else { return nil }
      return CompositionFault(.overlap, "\(name(front)) overlaps \(name(back)) by \(overlap.percent)")
    }
  }

  // MARK: Tangencies

  private func pairs(_ shapes: Silhouettes) -> [CompositionFault] {
    [(0, 1), (0, 2), (1, 2)].compactMap { first, second in
      let depth = shapes.depth(first, second)
      if depth > 0 {
        guard depth < Self.clearance else { return nil }
        return CompositionFault(.tangency, "\(name(first)) and \(name(second)) overlap by a hair, \(depth.percent)")
      }
      let gap = shapes.gap(first, second)
      guard gap < Self.clearance else { return nil }
      return CompositionFault(.tangency, "\(name(first)) and \(name(second)) just miss each other, \(gap.percent)")
    }
  }

  /// The top of a round object in front keeps away from the edges of the book or the lid behind it.
  private func crown() -> [CompositionFault] {
    guard life.order[0] == 2, !life.flat.blocks.isEmpty else { return [] }
    let body = life.round.patches[0].points.map(life.camera.frame)
    let top = Point(life.camera.frame(life.round.top).x, Rect(around: body).minY)
    let gaps = life.flat.topEdges.map { edge in
      // The eye draws an edge on behind what hides it.
      let (from, to) = (life.camera.frame(edge[0]), life.camera.frame(edge[1]))
      let over = (to - from).unit * 0.05
      return Segment(from - over, to + over).distance(to: top)
    }
    guard let gap = gaps.min(), gap < Self.clearance else { return [] }
    return [CompositionFault(.tangency, "the top of the \(name(2)) is \(gap.percent) from an edge of the \(name(1))")]
  }

  /// The table's edge keeps away from tops, from feet and from the highest and lowest points of rims.
  func tableEdge() -> [CompositionFault] {
    let edge = life.tableEdge
    guard edge > Self.clearance, edge < Camera.aspect - Self.clearance else {
      return [CompositionFault(.tangency, "the table's edge lies on the frame")]
    }
    return life.objects.indices.flatMap { index -> [CompositionFault] in
      let box = boxes[index]
      var levels = [("top", box.minY), ("foot", box.maxY)]
      // The stalk is too slight to hide that the table's edge runs into the top of the fruit.
      if life.objects[index].kind == .apple {
        levels += [
          ("shoulder", life.objects[index].patches[0].points.map { life.camera.frame($0).y }.min() ?? box.minY)
        ]
      }
      for ring in life.objects[index].rims {
        let rim = Path.polyline(ring.map(life.camera.frame)).bounds ?? box
        levels += [("rim", rim.minY), ("rim", rim.maxY)]
      }
      return levels.filter { ($0.1 - edge).magnitude < Self.clearance }.map {
        CompositionFault(
          .tangency,
          "the table's edge is \(($0.1 - edge).magnitude.percent) from the \($0.0) of the \(name(index))")
      }
    }
  }
}
