import Telling

extension [Callout] {
  /// More principles than these would be a lecture beside the story.
  private static let mostPrinciples = 4

  /// The principles to print, by the places of their remarks: those of the weightiest, each once, and as early as it has room.
  ///
  /// - Parameter fit: whether a picture has room for all of these.
  func principles(where fit: ([Int: String]) -> Bool = { _ in true }) -> [Int: String] {
    var chosen: [Int: String] = [:]
    for principle in sorted(by: { $0.weight > $1.weight }).compactMap(\.principle)
    where chosen.count < Self.mostPrinciples && !chosen.values.contains(principle) {
      let trials = indices.lazy.filter { self[$0].principle == principle }.map { [chosen] in
        chosen.merging([$0: principle]) { $1 }
      }
      chosen = trials.first(where: fit) ?? chosen
    }
    return chosen
  }
}

extension Callout {
  /// Goes on with the words of a later remark, and keeps the principle of the weightier one.
  mutating func append(_ other: Callout) {
    text = text + " " + other.text
    if principle == nil || other.principle != nil && other.weight > weight { principle = other.principle }
    weight = Swift.max(weight, other.weight)
  }
}
