/// The greys of a thumbnail, in L*. It plans the finished ink, and so follows a rule that is about tones.
struct MassTones {
  /// The three values.
  static let (paper, middle, dark) = (100.0, 72.0, 42.0)

  /// In the order of ``MassPlan/masses``.
  private(set) var masses: [Double]
  private(set) var shadow: Double
  /// Of wall and table; nil where they stay paper.
  private(set) var ground: Double?

  /// Without `ink`, of a sheet that has no finished drawing, by the light alone.
  init(_ study: Study, _ marks: Marks, ink: FinishedInk? = nil) {
    let plan = ink.map { study.masses.graded(by: $0.raster, of: study.view) } ?? study.masses
    (masses, shadow) = (plan.masses.map(\.lightness), plan.shadowLightness)
    if marks.drawsGaps {
      (masses, shadow, ground) = (masses.map { _ in Self.paper }, Self.dark, 84)
    } else if let steps = marks.steps {
      let tones = ToneMap(study.view, Toner(study.view))
      masses = plan.masses.map {
        Self.layers(on: $0, in: study.view, tones, [steps.first, steps.second]) > 0.45 ? Self.middle : Self.paper
      }
      shadow = Self.dark
    }
  }

  /// How many layers it has on average, of those that begin at `steps`; leaves have one in any light.
  private static func layers(on mass: MassPlan.Mass, in view: View, _ tones: ToneMap, _ steps: [Double]) -> Double {
    var (layers, places) = (0, 0)
    for y in stride(from: 0, to: view.buffer.height, by: 4) {
      for x in stride(from: 0, to: view.width, by: 4) {
        guard let surface = view.buffer.surface(x, y).map({ view.surfaces[$0] }), surface.object == mass.object,
          surface.patch.mass == mass.name, let tone = tones.tone(x, y)
        else { continue }
        layers += surface.patch.material.isGreen ? 1 : steps.count { tone > $0 }
        places += 1
      }
    }
    return Double(layers) / Double(max(places, 1))
  }

  /// So pale that one finished object stands out before them.
  var paled: MassTones {
    func pale(_ lightness: Double) -> Double { mix(Self.paper, lightness, 0.22) }
    var tones = self
    (tones.masses, tones.shadow) = (masses.map(pale), pale(shadow))
    return tones
  }
}
