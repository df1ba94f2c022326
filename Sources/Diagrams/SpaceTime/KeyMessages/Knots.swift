import Timelines

/// Counts the places at which a reader may lose a line, on evenly spaced lanes: where two cross, and where one runs behind a ribbon.
/// The number is the same at every scale of time.
struct Knots {
  private let places: [NodeID: Int]
  /// By place, in microseconds.
  private let ribbons: [[ClosedRange<Double>]]

  /// So many any picture can bear.
  private static let few = 12

  init(on lanes: [NodeID], of story: DrawnRun) {
    places = Dictionary(uniqueKeysWithValues: zip(lanes, 0...))
    ribbons = lanes.map { node in
      Lane(node, in: story).stretches.filter(\.condition.isRibbon).map {
        Double($0.from.microseconds)...Double($0.to.microseconds)
      }
    }
  }

  /// Whether lines have more than a dozen, and more than `each` for every one of them. O(arrows²).
  func areMany(among arrows: [Arrow], each: Double = 0.5) -> Bool {
    var left = max(Self.few, Int(each * Double(arrows.count)))
    return arrows.indices.contains { index in
      left -= count(of: arrows[index], beside: arrows[..<index])
      return left < 0
    }
  }

  /// How many `arrows` add to those of `drawn`.
  func count(of arrows: [Arrow], beside drawn: [Arrow] = []) -> Int {
    let all = drawn + arrows
    return all.indices.dropFirst(drawn.count).reduce(0) { $0 + count(of: all[$1], beside: all[..<$1]) }
  }

  private func count(of arrow: Arrow, beside others: ArraySlice<Arrow>) -> Int {
    others.count { cross($0, arrow) } + ribbons(passedBy: arrow)
  }

  /// Whether a line would run along one of `drawn` that leaves with it, so that the two are seen as one.
  func merges(_ arrow: Arrow, with drawn: [Arrow]) -> Bool {
    drawn.contains { other in
      let last = min(arrow.landing, other.landing)
      return other.departure == arrow.departure && arrow.start < last
        && abs(place(of: arrow, at: last) - place(of: other, at: last)) < 0.5
    }
  }

  private func cross(_ one: Arrow, _ other: Arrow) -> Bool {
    let (first, last) = (max(one.start, other.start), min(one.landing, other.landing))
    func distance(at instant: Instant) -> Double { place(of: one, at: instant) - place(of: other, at: instant) }
    return first < last && distance(at: first) * distance(at: last) < -1e-9
  }

  private func place(of arrow: Arrow, at instant: Instant) -> Double {
    let (from, to) = (Double(places[arrow.source] ?? 0), Double(places[arrow.target] ?? 0))
    let share = Double((instant - arrow.start).microseconds) / Double((arrow.landing - arrow.start).microseconds)
    return from + (to - from) * share
  }

  private func ribbons(passedBy arrow: Arrow) -> Int {
    guard let from = places[arrow.source], let to = places[arrow.target], from != to else { return 0 }
    let perLane = Double((arrow.landing - arrow.start).microseconds) / Double(to - from)
    return (min(from, to) + 1..<max(from, to)).count { lane in
      let at = Double(arrow.start.microseconds) + perLane * Double(lane - from)
      return ribbons[lane].contains { $0.contains(at) }
    }
  }
}
