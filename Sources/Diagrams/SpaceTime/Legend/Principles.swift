import Facts
import Telling
import Timelines

/// What a picture explains of its protocol, beside what it tells of its run.
enum Principles {
  /// More would be a lecture beside the story.
  private static let most = 4

  /// Those to print, by the places of their remarks: those of the weightiest, each once, and as early as it has room.
  ///
  /// - Parameter fit: whether a picture has room for all of these.
  static func chosen(for remarks: [Callout], where fit: ([Int: String]) -> Bool) -> [Int: String] {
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
  /// Draws the remarks of a story below its plots, with their ``Principles``; returns the y below them.
  func drawRemarks(_ remarks: [Callout], of story: DrawnRun, from y: Double, on canvas: inout Canvas) -> Double {
    // The more there is to tell of incidents, the less of a lecture it bears.
    let principles = Principles.chosen(for: remarks) { !story.showsIncidents || $0.count <= max(8 - remarks.count, 2) }
    return drawNotes(remarks.map(\.text), principles: principles, from: y, on: &canvas)
  }
}

extension DrawnRun {
  /// Among three nodes only a gist has principles: else the lines say as much, or leave no room. What a flaw is, is told in any case.
  var withoutNeedlessPrinciples: DrawnRun {
    guard timeline.nodes.count == 3, !isGistOfThree, facts.flaws.isEmpty else { return self }
    var story = self
    for index in caption.callouts.indices { story.caption.callouts[index].principle = nil }
    return story
  }
}

extension Callout {
  /// Goes on with the words of a later remark, and with its principle if it has one: that is read as of the last sentence.
  mutating func append(_ other: Callout) {
    text = text + " " + other.text
    principle = other.principle ?? principle
    weight = Swift.max(weight, other.weight)
  }
}
