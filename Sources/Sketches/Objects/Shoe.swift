extension StillObject {
  /// A canvas shoe, its toe to the viewer's left: a rubber sole and toe cap, a laced front, and a wall round the heel.
  static func shoe() -> StillObject {
    let last = ShoeLast()
    let outline = last.outline(at: 0)
    let walls = last.walls
    let collar = walls[0].edgeLines[0]
    return StillObject(
      kind: .shoe, patches: (last.front + walls + last.laces).inMass("upper") + last.sole.inMass("sole"),
      details: [last.outline(at: ShoeLast.welt * 0.55)] + last.seams,
      construction: Construction(
        edges: boxLines(Vector3(-1.02, -0.38, 0), Vector3(1.02, 0.38, 0.8)).edges,
        curves: [collar, last.ridge, outline]),
      top: Vector3(0, 0, 0.7), base: outline)
  }
}

/// The form over which the shoe is made, as cross sections from the heel to the toe.
private struct ShoeLast {
  /// Where the upper stands on the sole.
  static let welt = 0.15

  /// Of each section: its place along the shoe as x, half its width as y, its height as z.
  private let sections = Curve.through(
    [
      Vector3(1.0, 0.0, 0.78), Vector3(0.96, 0.16, 0.77), Vector3(0.82, 0.28, 0.71), Vector3(0.58, 0.31, 0.6),
      Vector3(0.34, 0.31, 0.65), Vector3(0.14, 0.32, 0.78), Vector3(-0.1, 0.34, 0.67), Vector3(-0.36, 0.36, 0.52),
      Vector3(-0.6, 0.36, 0.43), Vector3(-0.82, 0.29, 0.38), Vector3(-0.96, 0.15, 0.29), Vector3(-1.0, 0.01, 0.17),
    ], steps: 4)
  /// The sections at which the tongue and the toe cap begin.
  private let tongue = 20
  private let cap = 32

  /// The top of the front, from the tongue to the toe.
  var ridge: [Vector3] { (tongue..<sections.count).map { arch($0, 0) } }

  /// Round the sole, from the heel along the near side to the toe, and back.
  func outline(at height: Double) -> [Vector3] {
    let near = sections.map { Vector3($0.x * 1.025, -$0.y * 1.08, height) }
    return near + near.reversed().map { Vector3($0.x, -$0.y, height) } + near.prefix(1)
  }

  var sole: [Patch] {
    let above = outline(at: Self.welt)
    return [
      Patch("sole side", .rubber, rows: [outline(at: 0), above], isClosed: true, edges: [.first, .last], flip: true),
      Patch("inside", .canvas, rows: [above, above.map { Vector3($0.x * 0.6, 0, $0.z) }], isClosed: true, flip: true),
    ]
  }

  /// The canvas over the instep and the cap over the toes.
  var front: [Patch] {
    func rows(_ range: Range<Int>) -> [[Vector3]] {
      range.map { section in (-12...12).map { arch(section, Double($0) / 12) } }
    }
    var vamp = Patch("upper", .canvas, rows: rows(tongue..<cap + 1))
    vamp.isThin = true
    return [vamp, Patch("toe cap", .rubber, rows: rows(cap..<sections.count), edges: [.first])]
  }

  /// The wall from the tongue round the heel and back, whose upper edge is the collar, and its lining.
  var walls: [Patch] {
    func rows(inset: Double) -> [[Vector3]] {
      (-tongue...tongue).map { place in
        (0...8).map { step in
          let point = arch(abs(place), (place < 0 ? -1 : 1) * mix(1, 0.3, Double(step) / 8))
          return Vector3(point.x * (1 - inset), point.y * (1 - 3 * inset), point.z)
        }
      }
    }
    return [
      Patch("collar", .canvas, rows: rows(inset: 0), edges: [.end], flip: true),
      Patch("wall inside", .canvas, rows: rows(inset: 0.035), edges: [.end]),
    ]
  }

  /// Four white bars across the instep.
  var laces: [Patch] {
    stride(from: tongue + 2, to: cap - 2, by: 2).map { section in
      let spine = (-5...5).map { arch(section, Double($0) * 0.1) + Vector3(0, 0, 0.004) }
      var lace = Patch.tube("lace \(section)", .rubber, spine: spine, side: Vector3(1, 0, 0)) { _ in 0.03 }
      lace.isQuiet = true
      return lace
    }
  }

  /// The edge of the tongue, and on either side the seam below the laces.
  var seams: [[Vector3]] {
    [(-6...6).map { arch(tongue, Double($0) * 0.05) }]
      + [-0.55, 0.55].map { side in (tongue...cap).map { arch($0, side) } }
  }

  /// A point of a section, `side` from -1, on the sole near the viewer, over the top to 1: steep sides, a round top.
  private func arch(_ section: Int, _ side: Double) -> Vector3 {
    let (size, angle) = (sections[section], side * .pi / 2)
    let up = power(max(cosine(angle), 0), 0.8)
    // Round the heel the sides stay apart, for the foot.
    let open = size.x.smoothstep(0.14, 0.4) * 0.7
    let across = mix(sine(angle), side < 0 ? -1 : 1, open)
    return Vector3(size.x, size.y * across, mix(Self.welt, size.z, up))
  }
}
