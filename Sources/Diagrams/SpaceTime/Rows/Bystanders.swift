import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The nodes that never lead and have no part in the enlargement, as one row below or above the lanes of an overview; or in a story, as one column before them.
struct Bystanders {
  let nodes: [NodeID]
  private(set) var isAbove = false

  /// What the row adds to a plot, in pixels.
  static let height = 28.0
  /// What the column takes from the lanes of a story, in pixels.
  static let width = 44.0
  /// Of the words in the row; a longer line is hard to read.
  private static let mostLetters = 75
  private static let styleOfWords = "who the bystanders are"

  /// Nil where there are none, or a cut parts one of them from the last of `lanes`, below which they stand.
  init?(_ nodes: Set<NodeID>, below lanes: [NodeID], of story: DrawnRun) {
    guard !nodes.isEmpty, let last = lanes.last,
      story.facts.cuts.allSatisfy({ cut in
        nodes.isDisjoint(with: cut.sides.joined()) || cut.sides.contains { Set($0).isSuperset(of: nodes.union([last])) }
      })
    else { return nil }
    self.nodes = nodes.sorted()
  }

  /// Nil where there are none, or a cut parts one of them from the first of `lanes`.
  init?(_ nodes: Set<NodeID>, above lanes: [NodeID], of story: DrawnRun) {
    self.init(nodes, below: lanes.reversed(), of: story)
    isAbove = true
  }

  /// "followers throughout", or what else is true of all of them.
  private func role(in story: DrawnRun) -> String {
    let (dialect, cuts, isOne) = (story.dialect, story.facts.cuts, nodes.count == 1)
    func noun(_ role: Role) -> String { isOne ? dialect.noun(role).one : dialect.noun(role).many }
    if !cuts.isEmpty, cuts.allSatisfy({ Set($0.sides.joined()).isDisjoint(with: nodes) }) {
      return "\(isOne ? "reaches" : "reach") both sides throughout"
    }
    let ends = story.facts.decided.filter { nodes.contains($0.node) && $0.at <= story.to }
    if story.showsOutcomes, ends.count == nodes.count, Set(ends.map(\.value)).count == 1 {
      return "they \(dialect.words[.decide].many) \(story.text(ends[0].value, limit: 16)) too"
    }
    if nodes.allSatisfy(story.staysSilent) { return "none of them votes either" }
    if let suspect = story.suspectOfRibbons {
      let shared = story.stages.map(\.words[0]).first { word in
        nodes.allSatisfy { node in
          story.stages.contains { $0.node == node && $0.words[0] == word && $0.from < story.to }
        }
      }
      if let shared { return "each \(Stage.wording(shared, about: story.name(of: suspect, within: 16))) too" }
    }
    if !story.facts.hasRoles {
      let reached = Set(story.timeline.events.lazy.filter { $0.kind == .receive }.map(\.node))
      guard reached.isDisjoint(with: nodes) else { return "what they receive is not drawn" }
      return "nothing reaches them\(reached.count + nodes.count < story.timeline.nodes.count ? " either" : "")"
    }
    if dialect.capabilities.has(.decree), nodes.allSatisfy(story.onlyFollows), !isOne {
      return "none of them \(dialect.words[.stand].one)"
    }
    if nodes.allSatisfy(story.onlyFollows) { return "\(noun(.follower)) throughout" }
    if isOne { return "at no time \(noun(.leader))" }
    let stands = !story.isChronicle && nodes.allSatisfy { story.roles(of: $0).contains(.candidate) }
    let meanwhile =
      dialect.capabilities.hasVotes ? "\(noun(.candidate)) at times" : "in the \(dialect.ribbon(.candidate)) too"
    return "\(stands ? "\(meanwhile); " : "")none of them \(dialect.words[.lead].one)"
  }

  /// Draws a bundle of lines with the names in it, and returns the room that it takes.
  func draw(at y: Double, _ time: TimeMap, _ story: DrawnRun, on canvas: inout Canvas) -> Rect {
    let row = Rect(minX: time.start, minY: y - 7, maxX: time.end, maxY: y + 7)
    let room = time.unfolded(row)
    let role = role(in: story)
    let names = nodes.map { story.timeline.name($0) }.joined(separator: ", ")
    // Of a role in two clauses the first will do.
    let told = "\(names): \(role)".count > Self.mostLetters ? role.split(separator: "; ").prefix(1).joined() : role
    let words = ["\(names): \(told)", role, names].first {
      $0.count <= Self.mostLetters && canvas.width($0, size: Metrics.smallSize) + 40 <= room.width
    }
    let gap = (from: room.minX + 14, to: room.minX + 26 + canvas.width(words ?? "", size: Metrics.smallSize))
    drawLines(time, without: words == nil ? nil : gap, on: &canvas) { Point($0, y + $1) }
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

  /// The same where time runs down. Its title stands on the `baseline` of the names if these leave room, and who they are in its longest part.
  func draw(atX x: Double, baseline: Double, _ time: TimeMap, _ story: DrawnRun, on canvas: inout Canvas) -> Rect {
    let (words, longest) = (words(in: story), time.windows.max { $0.end - $0.start < $1.end - $1.start })
    let half = canvas.width(words, size: Metrics.smallSize) / 2 + 6
    let middle = longest.flatMap { $0.end - $0.start > 2 * half + 24 ? ($0.start + $0.end) / 2 : nil }
    drawLines(time, without: middle.map { ($0 - half, $0 + half) }, on: &canvas) { Point(x + $1, $0) }
    if let middle {
      canvas.text(
        words, size: Metrics.smallSize, color: canvas.theme.muted, at: Point(x + 4, middle), anchor: .middle,
        angle: -90, Tag(.roleWord, style: Self.styleOfWords))
    }
    let names = canvas.items.compactMap { item -> Double? in
      if case .text(let name) = item.shape, item.tag.kind == .laneName { OrientedBox(name).bounds.minX } else { nil }
    }
    let (title, edge) = ("\(nodes.count) more", (names.min() ?? .infinity) - 14)
    let end = min(x + canvas.width(title, size: Metrics.smallSize) / 2, edge)
    if end >= x {
      canvas.text(
        title, size: Metrics.smallSize, color: canvas.theme.muted, at: Point(end, baseline), anchor: .end,
        Tag(.note, style: "bystanders"))
    }
    return Rect(minX: x - 7, minY: time.start, maxX: x + 7, maxY: time.end)
  }

  /// "C, G: followers, without their messages".
  private func words(in story: DrawnRun) -> String {
    let names = nodes.map(story.timeline.name).joined(separator: ", ")
    let who = names.count <= 24 ? names + ":" : Wording.word(nodes.count)
    return story.hub == nil
      ? "\(who) \(story.dialect.noun(.follower).many), without their messages"
      : "\(who) participants that \(story.dialect.words[.decide].many) the same"
  }

  /// Of the column; nil where `canvas` has its words in it.
  func legend(in story: DrawnRun, on canvas: Canvas) -> Page.LegendEntry? {
    if canvas.items.contains(where: { $0.tag.style == Self.styleOfWords }) { return nil }
    return Page.LegendEntry(words: words(in: story), swatchWidth: 8) { canvas, point in
      for offset in offsets {
        let line = Path.line(point + Point(4 + offset, -8), point + Point(4 + offset, 8))
        canvas.stroke(line, canvas.theme.rule, width: 0.8, Tag(.legend), in: .mark)
      }
    }
  }

  /// Of its lines from their middle, in pixels.
  private var offsets: [Double] { nodes.count == 1 ? [0] : nodes.count == 2 ? [-2, 2] : [-3, 0, 3] }

  /// - Parameter point: for a place along the axis and an offset across it.
  private func drawLines(
    _ time: TimeMap, without gap: (from: Double, to: Double)?, on canvas: inout Canvas, point: (Double, Double) -> Point
  ) {
    for window in time.windows {
      let parts = gap.flatMap {
        window.start < $0.from && $0.to < window.end ? [(window.start, $0.from), ($0.to, window.end)] : nil
      }
      for (from, to) in parts ?? [(window.start, window.end)] {
        for offset in offsets {
          canvas.stroke(
            .line(point(from, offset), point(to, offset)), canvas.theme.rule, width: 0.8,
            Tag(.connector, style: "bystanders"), in: .lane)
        }
      }
    }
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
    // Four lanes are not reordered.
    withoutIdleNodes(ifAtLeast: nodes.count == 5 ? 2 : 1)
  }

  /// Like ``withoutIdleNodes``, where so many are idle and none is left out yet.
  func withoutIdleNodes(ifAtLeast least: Int) -> DrawnRun {
    guard (5...12).contains(nodes.count), !arrows.isEmpty, idleNodes.isEmpty else { return self }
    var idle = Set(nodes).subtracting(caption.callouts.compactMap(\.node))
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

  /// The gist of seven nodes or more without the followers that only hear broadcasts in it, and of which no remark speaks: their answers are
  /// not needed, and their lanes would seem to give none. Nil where there are not two such.
  var withoutListeners: DrawnRun? {
    guard showsGist, mayRearrange, nodes.count >= SpaceTimeFigure.mostStoryLanes, facts.hasRoles, facts.cuts.isEmpty
    else {
      return nil
    }
    let lines = Gist(of: self, refusal: .omitted, sparesGreetings: true).arrows
    let remarks = caption.callouts.filter { contains($0.at) }
    let named = nodes.filter { node in remarks.contains { $0.node == node || $0.text.names(timeline.name(node)) } }
    let standing = nodes.filter { !onlyFollows($0) }
    let needed = lines.map(\.source) + lines.filter(\.isLostByChance).map(\.target) + named + standing
    let lanes = lanes(among: nodes, with: Set(needed))
    return (4..<nodes.count - 1).contains(lanes.count) ? narrowed(to: lanes) : nil
  }

  /// Whether its world line is the same thin line from end to end.
  func hasBareLane(_ node: NodeID) -> Bool {
    let lane = Lane(node, in: self)
    return lane.stretches.count < 2 && lane.terms.count < 2 && !lane.stretches.contains(where: \.condition.isRibbon)
      && !isLiar(node)
  }

  func onlyFollows(_ node: NodeID) -> Bool { roles(of: node).allSatisfy { $0 == .follower } }

  fileprivate func roles(of node: NodeID) -> [Role] {
    let states = (nodeEvents[node] ?? []).filter { $0.kind == .state && $0.time <= to }
    return (states.filter { $0.time < from }.suffix(1) + states.filter { $0.time >= from }).map(\.role)
  }

  /// Whether it is a note on a step of an election, or on one that all backups take alike among incidents: it has a sign only as a milestone that is marked.
  private func isStepOfTakeover(_ event: Event) -> Bool {
    event.kind == .note
      && (showsIncidents && facts.hasFaultsAmongPrimaries || dialect.capabilities.hasVotes && !facts.isImported)
      && facts.milestones.contains { $0.node == event.node && $0.at == event.time && $0.text == event.label }
  }

  private func hasSigns(_ node: NodeID, hasClients: Bool) -> Bool {
    facts.outages.contains { $0.node == node && $0.stretch.from <= to && from <= $0.stretch.to }
      || facts.milestones.contains { $0.node == node && contains($0.at) && isMarked($0) }
      || facts.overwritings.contains { $0.node == node && contains($0.at) }
      || localEvents.contains { index, event in
        event.node == node && timeline.hintNote(ofEvent: index) == nil && !isStepOfTakeover(event)
          && (event.kind != .note || !isChronicle && timeline.diskNote(ofEvent: index)?.isFault != false)
          && ((hasClients ? [.request, .response] : []) + [.commit, .decide, .detect, .note]).contains(event.kind)
      }
  }
}
