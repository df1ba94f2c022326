extension StillObject {
  /// A small table lamp, switched off: a bellied metal foot under a cloth shade.
  static func lamp() -> StillObject {
    let (low, high, wide, narrow) = (1.36, 2.14, 0.7, 0.42)
    let foot = Curve.profile([(0.33, 0), (0.33, 0.06), (0.26, 0.1), (0.22, 0.14)], steps: 4)
    let belly = Curve.profile([(0.22, 0.14), (0.37, 0.34), (0.43, 0.58), (0.34, 0.84), (0.14, 1.02), (0.1, 1.12)])
    // The neck runs on into the shade: a step just below it would part the two for an eye from above.
    let stem: [(radius: Double, height: Double)] = (0...19).map { (step: Int) in
      (max(0.1 - 0.005 * Double(step), 0.07), 1.12 + 0.02 * Double(step))
    }
    let shade: [(radius: Double, height: Double)] = (0...12).map { step in
      let part = Double(step) / 12
      return (mix(wide, narrow, part) - 0.05 * sine(.pi * part), mix(low, high, part))
    }
    let inside: [(radius: Double, height: Double)] = shade.reversed().map { ($0.radius - 0.012, $0.height) }
    let bands = [0.07, 0.94].map { part in
      ring(mix(wide, narrow, part) - 0.05 * sine(.pi * part) + 0.004, mix(low, high, part))
    }
    return StillObject(
      kind: .lamp,
      patches: [
        .turned("foot", .metal, foot, edges: [.first]), .turned("belly", .metal, belly, edges: [.first]),
        .turned("stem", .metal, stem),
      ].inMass("foot")
        + [
          .turned("shade", .cloth, shade, edges: [.first, .last]), .turned("inside", .cloth, inside),
        ].inMass("shade"),
      details: bands,
      construction: Construction(
        rings: [ring(0.33, 0.03), ring(0.43, 0.58), ring(wide, low), ring(narrow, high)],
        axes: [[Vector3(0, 0, -0.15), Vector3(0, 0, 2.35)]],
        edges: [
          [Vector3(-wide, 0, low), Vector3(-narrow, 0, high)], [Vector3(wide, 0, low), Vector3(narrow, 0, high)],
        ]),
      rims: [ring(wide, low), ring(narrow, high)], top: Vector3(0, 0, high), base: ring(0.33, 0))
  }
}
