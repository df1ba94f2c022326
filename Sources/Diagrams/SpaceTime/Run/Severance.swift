import Facts
import Scenes
import Telling
import Timelines

/// The two sides of all cuts of a run, where other nodes reach both.
///
/// No order of lanes parts such sides and leaves all other links whole. So an overview has the lanes of the sides alone, with a wall between
/// them; the enlargement has those who reach both, and no wall; and a ``LinkMap`` shows who reaches whom, unless the wall says so.
struct Severance {
  let sides: [[NodeID]]

  /// Nil where the run has other cuts too, or none.
  init?(of story: DrawnRun) {
    let cuts = story.facts.cuts
    guard story.showsGist, let sides = cuts.first?.sides, sides.count == 2, cuts.count <= RowCapacity.alone / 2,
      !cuts[0].isComplete(among: story.timeline.nodes.count),
      cuts.allSatisfy({ $0.sides == sides && !$0.oneWay && $0.provenance == .logged })
    else { return nil }
    self.sides = sides
  }

  /// The sides with those who lead first at the wall, and then all others.
  func arranged(_ nodes: [NodeID], leaders: [NodeID]) -> [NodeID] {
    func rank(_ node: NodeID) -> (Int, NodeID) { (-(leaders.firstIndex(of: node) ?? leaders.count), node) }
    let ranked = sides.map { $0.filter(nodes.contains).sorted { rank($0) < rank($1) } }
    return ranked[0] + ranked[1].reversed() + nodes.filter { !sides.joined().contains($0) }
  }

  /// The place of the lane after which the wall stands; nil unless the sides meet there, and nowhere else.
  func wall(among lanes: [NodeID]) -> Int? {
    let places = sides.map { side in lanes.indices.filter { side.contains(lanes[$0]) } }
    return [(places[0], places[1]), (places[1], places[0])].lazy.compactMap { near, far in
      near.last.flatMap { $0 + 1 == far.first ? $0 : nil }
    }.first
  }
}

extension DrawnRun {
  /// Whether a wall for a cut stands after that lane.
  func hasWall(of cut: Cut, among lanes: [NodeID], after index: Int) -> Bool {
    cut.parts(lanes, after: index) || severance?.wall(among: lanes) == index
  }

  /// Whether walls between lanes show all of a cut.
  func isWalled(_ cut: Cut, among lanes: [NodeID]) -> Bool {
    cut.isWalled(among: lanes) || severance?.wall(among: lanes) != nil
  }

  /// Whether a message is on its way while a cut lasts, but not on a link of that.
  func getsAroundCut(_ arrow: Arrow) -> Bool {
    facts.cuts.contains {
      $0.stretch.from <= arrow.end && arrow.start <= $0.stretch.to && !$0.separates(arrow.source, from: arrow.target)
    }
  }

  /// Whether its line would go through the wall of the ``severance``.
  func piercesWall(_ arrow: Arrow, among lanes: [NodeID]) -> Bool {
    guard let wall = severance?.wall(among: lanes), let from = lanes.firstIndex(of: arrow.source),
      let to = lanes.firstIndex(of: arrow.target)
    else { return false }
    return (from <= wall) != (to <= wall) && getsAroundCut(arrow)
  }
}

extension Cut {
  /// "A, B are cut from C; the others reach both sides", longest first.
  func wordsOfSeverance(in timeline: Timeline) -> [String] {
    let names = sides.sorted { $0.count < $1.count }.map { $0.map(timeline.name).joined(separator: ", ") }
    let outside = timeline.nodeIDs.filter { !sides.joined().contains($0) }
    let others = outside.count == 1 ? "\(timeline.name(outside[0])) reaches" : "the others reach"
    let verb = sides.allSatisfy { $0.count == 1 } ? "is" : "are"
    let (cut, parted) = ("\(names[1]) \(verb) cut from \(names[0])", names.joined(separator: " | "))
    return ["\(cut); \(others) both sides", cut, "cut: \(parted)", parted, "cut"]
  }
}
