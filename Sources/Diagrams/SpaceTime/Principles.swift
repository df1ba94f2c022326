import Facts
import Telling

/// How much a picture explains of its protocol, beside what it tells of its run.
struct Principles {
  /// More would be a lecture beside the story.
  private let most: Int
  /// Whether the remarks of the picture say themselves why things happen, as those on elections and commits do. A principle then must not
  /// make a paragraph of one.
  let areAside: Bool

  init(of story: DrawnRun) {
    areAside = story.showsGist && story.facts.transaction == nil && !story.isChronicle
    most = areAside ? 2 : 4
  }

  /// Those to print, by the places of their remarks: those of the weightiest, each once, and as early as it has room.
  ///
  /// - Parameters:
  ///   - isShort: whether the remark at a place is still short with a principle; where none is, one is printed all the same.
  ///   - fit: whether a picture has room for all of these.
  func chosen(
    for remarks: [Callout], isShort: (Int, String) -> Bool, where fit: ([Int: String]) -> Bool = { _ in true }
  ) -> [Int: String] {
    let short = chosen(for: remarks, most: most) { (!areAside || $0.allSatisfy(isShort)) && fit($0) }
    return short.isEmpty && areAside ? chosen(for: remarks, most: 1, where: fit) : short
  }

  private func chosen(for remarks: [Callout], most: Int, where fit: ([Int: String]) -> Bool) -> [Int: String] {
    var chosen: [Int: String] = [:]
    for principle in remarks.sorted(by: { $0.weight > $1.weight }).compactMap(\.principle)
    where chosen.count < most && !chosen.values.contains(principle) {
      let trials = remarks.indices.filter { remarks[$0].principle == principle }.map { [chosen] in
        chosen.merging([$0: principle]) { $1 }
      }
      chosen = trials.first(where: fit) ?? chosen
    }
    return chosen
  }
}

extension Page {
  /// In one of two columns, a remark and its principle are short up to so many lines.
  private static let mostLinesOfRemark = 5

  /// Draws the remarks of a story below its plots, with their ``Principles``; returns the y below them.
  func drawRemarks(_ remarks: [Callout], of story: DrawnRun, from y: Double, on canvas: inout Canvas) -> Double {
    let width = widthOfNotes(inColumns: 2)
    let principles = Principles(of: story).chosen(for: remarks) { [canvas] index, principle in
      lines(of: remarks[index].text, width: width, canvas: canvas).count
        + lines(ofPrinciple: principle, width: width, canvas: canvas).count <= Self.mostLinesOfRemark
    } where: {
      // The more there is to tell of incidents, the less of a lecture it bears.
      !story.showsIncidents || $0.count <= max(8 - remarks.count, 2)
    }
    return drawNotes(remarks.map(\.text), principles: principles, from: y, on: &canvas)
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
