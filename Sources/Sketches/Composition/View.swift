import Scenes

/// A still life as one sees it, at a number of pixels across: what is visible where, what lies in shade.
struct View: Sendable {
  let life: StillLife
  let surfaces: [(object: Int, patch: Patch)]
  let buffer: DepthBuffer
  let shadows: ShadowMap
  /// By object: where its shadow falls on the table.
  let groundShadows: [Mask]
  /// The table's visible pixels.
  let table: Mask
  /// The visible shadows on the table, all objects together, without scraps.
  let castOnTable: Mask
  private let blocks: [Block]

  var camera: Camera { life.camera }
  var width: Int { buffer.width }

  /// `shadowCells` is the side of the map by which objects shade each other.
  init(_ life: StillLife, width: Int, shadowCells: Int = 640) {
    self.life = life
    blocks = life.objects.flatMap(\.blocks)
    let surfaces = life.surfaces
    self.surfaces = surfaces
    let direction = life.light.direction
    var buffer = DepthBuffer(width: width)
    for (index, surface) in surfaces.enumerated() {
      let lit = surface.patch.lit(by: direction, seenFrom: life.camera.position)
      buffer.add(surface.patch, surface: index, life.camera, values: lit)
    }
    self.buffer = buffer
    shadows = ShadowMap(life.objects.map(\.patches), life.light, size: shadowCells)
    var table = Mask(width: buffer.width, height: buffer.height)
    let edge = Int((life.tableEdge * Double(width)).rounded(.up)).clamped(0, buffer.height)
    for index in (edge * width)..<table.values.count where buffer.surfaces[index] == 0 { table.values[index] = 255 }
    self.table = table
    groundShadows = life.objects.map { Self.groundShadow(of: $0, life, on: table) }
    var union = groundShadows[0]
    for mask in groundShadows.dropFirst() { union.formUnion(mask) }
    castOnTable = union.intersection(table).withoutScraps()
  }

  /// Leaves throw a shadow as one sees it with half-closed eyes: a shape where they are dense, and no crumbs. Where
  /// that of their pot is out of sight they throw none: it would be taken for the shadow of what hides the pot's.
  private static func groundShadow(of object: StillObject, _ life: StillLife, on table: Mask) -> Mask {
    let empty = Mask(width: table.width, height: table.height)
    var solid = shadow(of: object.patches.filter { !$0.material.isGreen }, life, empty) { _ in true }.closed()
    let green = object.patches.filter(\.material.isGreen)
    guard !green.isEmpty, solid.intersection(table).withoutScraps().bounds != nil else { return solid }
    // The stalks join it to that of the pot, which would else seem to be the end of it.
    var whole = shadow(of: green, life, empty) { _ in true }
    whole.formUnion(solid)
    let leaves = whole.closed().smoothed(reach: 0.012, oneIn: 4).smoothed(reach: 0.009)
    solid.formUnion(leaves.intersection(table).withoutScraps(under: 5 * Mask.scrap))
    return solid
  }

  /// Whether the shadow of an object is seen to begin at it.
  func isJoinedToShadow(_ object: Int) -> Bool {
    groundShadows[object].intersection(table).withoutScraps().intersection(visible(object).dilated()).bounds != nil
  }

  /// Whether a point on an edge can be seen. The depth buffer needs `slack`, more than a lid or a board is thick: blocks
  /// are asked exactly.
  func isSeen(_ point: Vector3, slack: Double = 0.045) -> Bool {
    buffer.isOpen(point, camera, slack: slack) && !blocks.contains { $0.hides(point, from: camera.position) }
  }

  /// The index of the object that covers this point of the frame.
  func object(at point: Point) -> Int? {
    buffer.surface(Int(point.x * Double(width)), Int(point.y * Double(width))).map { surfaces[$0].object }
  }

  /// Whether a nearer object comes within the width of a dot of a point of `object`.
  func isGrazed(_ point: Vector3, of object: Int) -> Bool {
    [Point(1, 0), Point(-1, 0), Point(0, 1), Point(0, -1)].contains { way in
      let place = camera.frame(point) + way * 0.008
      guard let other = self.object(at: place), other != object else { return false }
      let pixel = Int(place.y * Double(width)) * width + Int(place.x * Double(width))
      return Double(buffer.depths[pixel]) < camera.depth(point)
    }
  }

  func isCovered(_ point: Point) -> Bool { object(at: point) != nil }

  /// The shadow on the table of the triangles that `isWanted`, painted over `mask`.
  static func shadow(
    of patches: [Patch], _ life: StillLife, _ mask: Mask, where isWanted: (Double) -> Bool
  ) -> Mask {
    var mask = mask
    let scale = Double(mask.width)
    for patch in patches {
      let places = patch.points.map { life.camera.frame(life.light.shadow(of: $0)) * scale }
      patch.forEachTriangle { a, b, c in
        let top = max(patch.points[a].z, patch.points[b].z, patch.points[c].z)
        guard isWanted(top) else { return }
        mask.fill(places[a], places[b], places[c])
        // The light that falls through a lamp's shade would be taken for a slip of the pen.
        if patch.material == .cloth { mask.fill(places[a - a % patch.columns], places[a], places[b]) }
      }
    }
    return mask
  }

  /// The surface point that a pixel shows; nil for table and wall.
  func point(_ x: Int, _ y: Int) -> Vector3? {
    guard buffer.surface(x, y) != nil else { return nil }
    let frame = Point((Double(x) + 0.5) / Double(width), (Double(y) + 0.5) / Double(width))
    return camera.position + camera.ray(frame) * Double(buffer.depths[y * width + x])
  }

  /// Pixels of objects turned away from the light.
  func formShade(below limit: Float = 0.08) -> Mask {
    var mask = Mask(width: buffer.width, height: buffer.height)
    for index in mask.values.indices where buffer.surfaces[index] > 0 && buffer.values[index] < limit {
      mask.values[index] = 255
    }
    return mask
  }

  /// Pixels of objects on which another object's shadow falls, or one of its own.
  func castOnObjects() -> Mask {
    var mask = Mask(width: buffer.width, height: buffer.height)
    for y in 0..<buffer.height {
      for x in 0..<width {
        let index = y * width + x
        guard let surface = buffer.surface(x, y), buffer.values[index] > 0.12, let point = point(x, y) else { continue }
        if shadows.isShaded(point, of: surfaces[surface].object) { mask.values[index] = 255 }
      }
    }
    return mask.opened()
  }

  /// The visible pixels of an object, or of one of its masses.
  func visible(_ object: Int, mass: String? = nil) -> Mask {
    buffer.mask { surface in
      surfaces[surface].object == object && (mass == nil || surfaces[surface].patch.mass == mass)
    }
  }
}

extension Int {
  func clamped(_ low: Int, _ high: Int) -> Int { Swift.min(Swift.max(self, low), high) }
}

extension Mask {
  /// Without specks and hairs thinner than three pixels: eroded, then dilated.
  func opened() -> Mask { eroded().dilated() }

  func eroded() -> Mask { combined { $0 && $1 } }
  func dilated() -> Mask { combined { $0 || $1 } }

  private func combined(_ join: (Bool, Bool) -> Bool) -> Mask {
    var result = self
    for y in 0..<height {
      for x in 0..<width {
        let cross = [self[x - 1, y], self[x + 1, y], self[x, y - 1], self[x, y + 1]]
        let isIn = cross.reduce(self[x, y] > 127) { join($0, $1 > 127) }
        result.values[y * width + x] = isIn ? 255 : 0
      }
    }
    return result
  }
}
