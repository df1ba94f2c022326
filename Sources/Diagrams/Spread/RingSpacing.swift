#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// How far out the rings of a tree lie.
enum RingSpacing {
  /// By a power of the time: below 1 inner rings move outwards and get more room.
  case bent(Double)
  /// Rings at which many hear get the room of those at which few do. Knots rise in both, from (0, 0) to (1, 1).
  case byDemand([(place: Double, share: Double)])

  /// The most even first, for nodes at these places, which rise.
  static func all(for places: [Double]) -> [RingSpacing] {
    let last = places.indices.filter { places[$0] > 0 && ($0 == places.count - 1 || places[$0 + 1] > places[$0]) }
    let demands = [0.45, 0.2].map { even in
      // A ring encloses an area for each node that has heard by then; a part stays even, so that no two rings meet.
      let knots = last.map { index in
        (places[index], even * places[index] + (1 - even) * (Double(index) / Double(places.count - 1)).squareRoot())
      }
      return RingSpacing.byDemand([(0, 0)] + knots + [(1, 1)])
    }
    return [1, 0.85, 0.7, 0.55].map(RingSpacing.bent) + (places.count > 1 ? demands : [])
  }

  /// The share of the radius at a place between 0 and 1.
  func share(at place: Double) -> Double {
    switch self {
    case .bent(let power): return pow(place, power)
    case .byDemand(let knots):
      guard let next = knots.firstIndex(where: { $0.place >= place }), next > 0 else { return 0 }
      let (low, high) = (knots[next - 1], knots[next])
      return low.share + (high.share - low.share) * (place - low.place) / (high.place - low.place)
    }
  }
}
