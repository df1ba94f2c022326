import Scenes

/// A leaf on its stalk: a quadratic curve in space whose outer part carries the blade.
struct Leaf: Hashable, Sendable {
  var patches: [Patch]
  /// From the soil to the tip.
  var spine: [Vector3]
  /// The middle rib of the blade.
  var rib: [Vector3]

  var highest: Vector3 { spine.max { $0.z < $1.z } ?? .zero }

  /// Leaves round the vertical through `root`, each turned against the last by the golden angle; the first ones stand
  /// highest, the last ones droop.
  static func crown(at root: Vector3, _ stream: inout Stream) -> [Leaf] {
    let count = 11 + stream.below(3)
    let start = stream.between(0, 2 * .pi)
    return (0..<count).map { index in
      let part = Double(index) / Double(count - 1)
      let azimuth = start + Double(index) * 2.39996 + stream.around(0.18)
      // Inner leaves stand, outer ones lean out and droop.
      let reach = mix(0.2, 0.98, power(part, 0.85)) * stream.between(0.94, 1.08)
      let height = mix(1.36, 0.74, power(part, 1.1)) * stream.between(0.95, 1.06)
      let width = mix(0.17, 0.21, part) * stream.between(0.92, 1.1)
      let share = stream.between(0.34, 0.44)
      func leaf(toward out: Vector3) -> Leaf {
        let base = root + out * mix(0.03, 0.14, part)
        let middle = root + out * (reach * mix(0.3, 0.46, part)) + Vector3(0, 0, height * mix(0.72, 1.16, part))
        let tip = root + out * reach + Vector3(0, 0, height * mix(1.0, 0.36, power(part, 1.3)))
        return Leaf("leaf \(index + 1)", base, middle, tip, width: width, stalk: share)
      }
      // One that droops towards the viewer or away would be seen folded to a star: it swings to its side.
      let side = Vector3(cosine(azimuth) < 0 ? -1 : 1, 0, 0)
      let swings = stride(from: 0, to: 1, by: 0.1).lazy.map {
        leaf(toward: Vector3(cosine(azimuth), sine(azimuth), 0).toward(side, by: $0).unit)
      }
      return swings.first(where: \.liesOpen) ?? leaf(toward: side)
    }
  }

  /// Whether the blade is unfolded from every eye level, on either third.
  private var liesOpen: Bool {
    EyeLevel.allCases.allSatisfy { eye in
      [-1.2, 1.2].allSatisfy { x in
        patches[1].placed(Turn(0, to: Vector3(x, 1.2, 0))).foldedShare(Camera(eye: eye)) < 0.004
      }
    }
  }

  init(_ name: String, _ base: Vector3, _ middle: Vector3, _ tip: Vector3, width: Double, stalk: Double) {
    spine = Curve.bezier(base, middle, tip, count: 24)
    let first = Int((stalk * 24).rounded())
    rib = Array(spine[first...])
    let eye = Camera(eye: .sitting).position
    let facings = rib.indices.map { [spine, rib] index in
      let tangent = (spine[min(first + index + 1, 24)] - spine[max(first + index - 1, 0)]).unit
      return (tangent: tangent, across: tangent.cross((eye - rib[index]).unit).unit)
    }
    // One level direction for the whole blade, or it would twist where the rib stands upright.
    var level = (tip - base).cross(.up).unit
    if facings.reduce(0, { $0 + $1.across.dot(level) }) < 0 { level = -level }
    var rows: [[Vector3]] = []
    for (index, point) in rib.enumerated() {
      let tangent = facings[index].tangent
      // Between the level and the facing direction: else leaves that point sideways are edge-on.
      let side = (facings[index].across * 1.6 + level).unit
      let part = Double(index) / Double(rib.count - 1)
      // Fullest a little before the middle, pointed at the tip.
      let half = width * 1.72 * power(part, 0.62) * power(1 - part, 0.86) + 0.004
      let bend = side.cross(tangent).unit
      rows.append(
        (0...8).map { column in
          let across = Double(column) / 4 - 1
          return point + side * (half * across) - bend * (half * 0.24 * across * across)
        })
    }
    var blade = Patch(name, .leaf, rows: rows, edges: [.start, .end])
    blade.isThin = true
    let stem = Patch.tube(name + " stalk", .stem, spine: Array(spine[...(first + 1)]), side: Vector3(0.3, 1, 0)) {
      part in
      mix(0.022, 0.014, part)
    }
    patches = [stem, blade]
  }
}

extension Patch {
  /// The part of its area on the page that shows the other side than the rest does: 0 when it lies open, up to 0.5.
  func foldedShare(_ camera: Camera) -> Double {
    let places = points.map(camera.plane)
    var (front, back) = (0.0, 0.0)
    forEachTriangle { a, b, c in
      let area = (places[b] - places[a]).cross(places[c] - places[a])
      if area > 0 { front += area } else { back -= area }
    }
    return min(front, back) / max(front + back, 1e-12)
  }
}
