import Facts
import Scenes
import Telling
import Timelines

/// The two sides of all cuts of a run, where other nodes reach both.
///
/// No order of lanes parts such sides and leaves all other links whole. A gist with an enlargement draws few enough lines for a wall all
/// the same: the sides stand next to it, those who reach both beyond the side that talks to them, and no line goes through.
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

  /// Whether a picture can do without a message that would go through its wall: one that has no answer among `others`, or by whose answer
  /// a lead ends. The last stretch of that answer is drawn as a ``Panel/detour``.
  func isSpareDetour(_ arrow: Arrow, among others: [Arrow]) -> Bool {
    let answer = others.first { $0.isAnswer && $0.source == arrow.target && $0.start == arrow.end }
    return deposes(arrow) || !arrow.isAnswer && answer.map(deposes) ?? true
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
  /// "A, B do not reach C; the others reach both sides", longest first.
  func wordsOfSeverance(in timeline: Timeline) -> [String] {
    let names = sides.sorted { $0.count < $1.count }.map { $0.map(timeline.name).joined(separator: ", ") }
    let outside = timeline.nodeIDs.filter { !sides.joined().contains($0) }
    let others = outside.count == 1 ? "\(timeline.name(outside[0])) reaches" : "the others reach"
    let verb = sides.allSatisfy { $0.count == 1 } ? "does" : "do"
    let (cut, parted) = ("\(names[1]) \(verb) not reach \(names[0])", names.joined(separator: " | "))
    return ["\(cut); \(others) both sides", cut, "cut: \(parted)", parted, "cut"]
  }
}

// MARK: - The message that gets around the wall

extension Panel {
  /// Of a message that ends a lead from beyond the wall, the last stretch of its way: it comes from the other side of its target's lane.
  var detour: (arrow: Arrow, line: Segment)? {
    guard isLabelledGist, let wall = story.severance?.wall(among: axes.lanes),
      let arrow = story.arrows.first(where: {
        $0.fate == .received && story.contains($0.end) && !axes.time.isFolded($0.end) && story.deposes($0)
          && story.piercesWall($0, among: axes.lanes)
      })
    else { return nil }
    let way = axes.across(arrow.target) <= axes.positions[wall] ? -1.0 : 1
    let tip = axes.point(arrow.end, arrow.target) + Point(0, way * (style.ribbon + 2))
    // Below the last lane the axis is near.
    return (arrow, Segment(tip + Point(-18, min(way * 24, area.maxY - 3 - tip.y)), tip))
  }

  /// "from E: “no: stale term”" at its tail.
  func wordsOfDetour(_ theme: Theme) -> Happening? {
    guard let (arrow, line) = detour else { return nil }
    let from = "from \(story.timeline.name(arrow.source).tamed(to: 12))"
    let said = arrow.words(target: story.timeline.name(arrow.target), withTerm: true).map { "\(from): “\($0)”" }
    return Happening(
      at: arrow.end, node: story.timeline.name(arrow.target), rect: Rect(center: line.start, width: 4, height: 4),
      words: said + [from], color: Pen(arrow, penWeight, theme: theme).color)
  }

  func drawDetour(on canvas: inout Canvas) {
    guard let (arrow, line) = detour else { return }
    let pen = Pen(arrow, penWeight, theme: canvas.theme)
    let tag = Tag(.mark, node: story.timeline.name(arrow.target), style: "detour")
    let unit = (line.end - line.start) * (1 / line.length)
    canvas.stroke(
      .line(line.start, line.end - unit * pen.lineEnd), pen.color, width: pen.width, dash: pen.dash, tag, in: .message)
    pen.drawHead(at: line.end, along: unit, paper: style.paper, tag, on: &canvas)
  }
}
