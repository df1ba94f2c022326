import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The nodes that never lead and have no part in the enlargement, as one row below the lanes of an overview.
struct Bystanders {
  let nodes: [NodeID]

  /// What the row adds to a plot, in pixels.
  static let height = 28.0

  /// Nil where there are none, or a cut parts one of them from the last of `lanes`, below which they stand.
  init?(_ nodes: Set<NodeID>, below lanes: [NodeID], of story: DrawnRun) {
    guard !nodes.isEmpty, let last = lanes.last,
      story.facts.cuts.allSatisfy({ cut in
        nodes.isDisjoint(with: cut.sides.joined()) || cut.sides.contains { Set($0).isSuperset(of: nodes.union([last])) }
      })
    else { return nil }
    self.nodes = nodes.sorted()
  }

  /// "followers throughout", or what else is true of all of them.
  private func role(in story: DrawnRun) -> String {
    let (dialect, cuts, isOne) = (story.dialect, story.facts.cuts, nodes.count == 1)
    func noun(_ role: Role) -> String { isOne ? dialect.noun(role).one : dialect.noun(role).many }
    if !cuts.isEmpty, cuts.allSatisfy({ Set($0.sides.joined()).isDisjoint(with: nodes) }) {
      return "\(isOne ? "reaches" : "reach") both sides throughout"
    }
    if !story.facts.hasRoles { return "what they receive is not drawn" }
    if story.isDuel, nodes.allSatisfy(story.onlyFollows), !isOne { return "none of them \(dialect.words[.stand].one)" }
    if nodes.allSatisfy(story.onlyFollows) { return "\(noun(.follower)) throughout" }
    if isOne { return "at no time \(noun(.leader))" }
    let stands = !story.isChronicle && nodes.allSatisfy { story.roles(of: $0).contains(.candidate) }
    return "\(stands ? "\(noun(.candidate)) at times; " : "")none of them \(dialect.words[.lead].one)"
  }

  /// Draws a bundle of lines with the names in it, and returns the room that it takes.
  func draw(at y: Double, _ time: TimeMap, _ story: DrawnRun, on canvas: inout Canvas) -> Rect {
    let row = Rect(minX: time.start, minY: y - 7, maxX: time.end, maxY: y + 7)
    let room = time.unfolded(row)
    let role = role(in: story)
    let names = nodes.map { story.timeline.name($0) }.joined(separator: ", ")
    let words = ["\(names): \(role)", role].first { canvas.width($0, size: Metrics.smallSize) + 40 <= room.width }
    let gap = (from: room.minX + 14, to: room.minX + 26 + canvas.width(words ?? "", size: Metrics.smallSize))
    let lines = nodes.count == 1 ? [y] : nodes.count == 2 ? [y - 2, y + 2] : [y - 3, y, y + 3]
    for window in time.windows {
      let isParted = words != nil && window.start < gap.from && gap.to < window.end
      for (from, to) in isParted ? [(window.start, gap.from), (gap.to, window.end)] : [(window.start, window.end)] {
        for line in lines {
          canvas.stroke(
            .line(Point(from, line), Point(to, line)), canvas.theme.rule, width: 0.8,
            Tag(.connector, style: "bystanders"), in: .lane)
        }
      }
    }
    canvas.text(
      "\(nodes.count) more", size: Metrics.smallSize, color: canvas.theme.muted, at: Point(time.start - 10, y + 4),
      anchor: .end, Tag(.note, style: "bystanders"))
    if let words {
      canvas.text(
        words, size: Metrics.smallSize, color: canvas.theme.muted, at: Point(gap.from + 6, y + 4),
        Tag(.note, style: "bystanders"))
    }
    return row
  }
}

extension DrawnRun {
  /// Those of `order` that are `needed`, lead, or have a sign on their lane; one of each side of a wall, and all whose links alone are cut.
  /// All of them where members change, or where a cut of all nodes is no wall.
  ///
  /// - Parameter hasClients: whether what clients ask for stands on the lanes.
  func lanes(among order: [NodeID], with needed: Set<NodeID>, hasClients: Bool = true) -> [NodeID] {
    let (whole, partial) = (
      facts.cuts.filter { Set($0.sides.joined()).isSuperset(of: order) },
      facts.cuts.filter { !Set($0.sides.joined()).isSuperset(of: order) }
    )
    let enclosures = enclosures(among: order)
    let areWalls = whole.allSatisfy { cut in
      order.indices.dropLast().contains { cut.parts(order, after: $0) } || enclosures.contains { $0.cut == cut }
    }
    guard areWalls, facts.membershipChanges.isEmpty, !dialect.milestones.contains(where: \.isJoined),
      facts.transaction == nil
    else {
      return order
    }
    var kept = needed.union(order.filter { roles(of: $0).contains(.leader) || hasSigns($0, hasClients: hasClients) })
      .union(partial.flatMap { $0.sides.joined() } + enclosures.flatMap(\.nodes))
    for side in whole.flatMap(\.sides) where kept.isDisjoint(with: side) {
      kept.formUnion(side.filter(order.contains).prefix(1))
    }
    return kept.isEmpty ? order : order.filter(kept.contains)
  }

  /// The same without the nodes, but for a single one among five, that neither send nor are sent anything, and on whose lanes nothing would stand. Each side of a
  /// cut keeps a lane, and so does who has a remark.
  var withoutIdleNodes: DrawnRun {
    guard (5...12).contains(nodes.count), !arrows.isEmpty else { return self }
    var idle = Set(nodes).subtracting(caption.callouts.compactMap(\.node))
    // Four lanes are not reordered.
    let least = nodes.count == 5 ? 2 : 1
    for message in timeline.messages {
      idle.subtract([message.source, message.target])
      if idle.count < least { return self }
    }
    idle.subtract(Signs(self, isOverview: false, hasClients: true).marked.map(\.node) + facts.outages.map(\.node))
    idle = idle.filter(hasBareLane)
    for side in facts.cuts.flatMap(\.sides) where idle.isSuperset(of: side) { idle.subtract(side.prefix(1)) }
    guard idle.count >= least else { return self }
    var story = narrowed(to: nodes.filter { !idle.contains($0) })
    story.idleNodes = idle.sorted()
    return story
  }

  /// Whether its world line is the same thin line from end to end.
  func hasBareLane(_ node: NodeID) -> Bool {
    let lane = Lane(node, in: self)
    return lane.stretches.count < 2 && lane.terms.count < 2 && !lane.stretches.contains(where: \.condition.isRibbon)
      && !isLiar(node)
  }

  fileprivate func onlyFollows(_ node: NodeID) -> Bool { roles(of: node).allSatisfy { $0 == .follower } }

  fileprivate func roles(of node: NodeID) -> [Role] {
    let states = (nodeEvents[node] ?? []).filter { $0.kind == .state && $0.time <= to }
    return (states.filter { $0.time < from }.suffix(1) + states.filter { $0.time >= from }).map(\.role)
  }

  private func hasSigns(_ node: NodeID, hasClients: Bool) -> Bool {
    facts.outages.contains { $0.node == node && $0.stretch.from <= to && from <= $0.stretch.to }
      || facts.milestones.contains { $0.node == node && contains($0.at) && isMarked($0) }
      || facts.overwritings.contains { $0.node == node && contains($0.at) }
      || localEvents.contains { index, event in
        event.node == node && timeline.hintNote(ofEvent: index) == nil
          && (event.kind != .note || !isChronicle && timeline.diskNote(ofEvent: index)?.isFault != false)
          && ((hasClients ? [.request, .response] : []) + [.commit, .decide, .detect, .note]).contains(event.kind)
      }
  }
}
