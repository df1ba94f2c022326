import Facts
import Scenes
import Telling
import Timelines

/// A cut that no wall can show, since messages pass it one way or its sides do not stand together: a box round the lanes of
/// its smaller side, for as long as it lasts.
struct Enclosure {
  let cut: Cut
  /// Its smaller side.
  let nodes: [NodeID]

  /// Beside its box, for its words; in pixels.
  static let roomForWords = 18.0
  /// From the bars to the box.
  private static let air = 3.0

  /// Nil for a cut of more than two sides, unless it is of one direction: then all others hear each other.
  init?(_ cut: Cut) {
    guard cut.oneWay || cut.sides.count == 2 else { return nil }
    let (first, others) = (cut.sides[0], Array(cut.sides.dropFirst().joined()))
    (self.cut, nodes) = (cut, first.count < others.count ? first : others)
  }

  /// From the longest to the shortest.
  ///
  /// - Parameter names: of its nodes, where it has to be told from another box.
  func words(naming names: String?) -> [String] {
    guard cut.oneWay else { return (names.map { ["\($0) cut off"] } ?? ["cut off from the others"]) + ["cut off"] }
    let way = nodes == cut.sides[0] ? "nothing gets out" : "nothing gets in"
    // Inside the box messages go on arriving.
    let whole =
      nodes == cut.sides[0] || nodes.count == 1
      ? [] : ["\(names ?? "one-way cut"): \(way) from outside"] + (names == nil ? ["\(way) from outside"] : [])
    return whole + ["\(names ?? "one-way cut"): \(way)", way, "one-way cut", "one-way"]
  }

  func overlaps(_ other: Enclosure) -> Bool {
    cut != other.cut && cut.stretch.from < other.cut.stretch.to && other.cut.stretch.from < cut.stretch.to
  }

  /// Whether the wall of another cut would run through its box.
  fileprivate func surrounds(_ wall: Cut) -> Bool {
    wall.stretch.from < cut.stretch.to && cut.stretch.from < wall.stretch.to
      && wall.sides.count { $0.contains(where: nodes.contains) } > 1
  }

  /// The places of its lanes that stand together, from the top.
  func runs(among lanes: [NodeID]) -> [Range<Int>] { lanes.indices.split { !nodes.contains(lanes[$0]) } }

  /// The lane at which its words stand. At the bottom of a plot they stand below, where no line leaves the box.
  func placeOfWords(among lanes: [NodeID]) -> (node: NodeID, isBelow: Bool)? {
    if let last = lanes.last, nodes.contains(last) { return (last, true) }
    return lanes.first(where: nodes.contains).map { ($0, false) }
  }

  /// One for each run of its lanes.
  func boxes(on axes: Axes, in story: DrawnRun) -> [Rect] {
    let from = axes.time.position(max(cut.stretch.from, story.from))
    let to = max(axes.time.position(min(cut.stretch.to, story.to)), from + 2)
    let reach = story.isChronicle ? TrafficBars.reachInGist : (before: 10, behind: 10)
    return runs(among: axes.lanes).map { run in
      let (first, last) = (run.lowerBound, run.upperBound - 1)
      return axes.rect(
        along: from, to, across: axes.positions[first] - reach.before - Self.air,
        axes.positions[last] + reach.behind + Self.air)
    }
  }

  /// The edges of one of its boxes. It has none across an end of the plot beyond which the cut goes on.
  fileprivate func outline(of box: Rect, on axes: Axes, in story: DrawnRun) -> Path {
    let (begins, ends) = (story.from < cut.stretch.from, cut.stretch.to < story.to)
    if begins && ends { return .roundedRect(box, radius: 3) }
    let (first, last) = (Point(box.minX, box.minY), Point(box.maxX, box.maxY))
    let sides = [first, last].map { side in
      [first, last].map { axes.point(along: axes.along($0), across: axes.across(side)) }
    }
    if begins { return .polyline(sides[0].reversed() + sides[1]) }
    if ends { return .polyline(sides[0] + sides[1].reversed()) }
    return Path(sides.flatMap { Path.polyline($0).elements })
  }

  fileprivate static func draw(
    _ boxes: [(area: Rect, outline: Path)], on paper: Color, _ tag: Tag, _ canvas: inout Canvas
  ) {
    // The words of requests are still legible on it.
    let tint = canvas.theme.failFill.opacity(0.42).over(paper)
    // Where two overlap, both outlines are seen.
    for box in boxes { canvas.fill(.roundedRect(box.area, radius: 3), tint, tag, in: .ground) }
    for box in boxes { canvas.stroke(box.outline, canvas.theme.fail, width: 1.2, dash: [4, 2.5], tag, in: .ground) }
  }
}

extension LaneOrder {
  /// More groups are not tried in every order.
  private static let mostGroups = 6

  /// For a chronicle: `given`, or an order in which its cuts need fewer boxes. Nodes that all cuts treat alike stay together.
  static func enclosing(_ cuts: [Cut], _ given: [NodeID]) -> [NodeID] {
    let enclosures = cuts.compactMap(Enclosure.init)
    func boxes(_ order: [NodeID]) -> Int {
      enclosures.filter { !$0.cut.isWalled(among: order) }.reduce(0) { $0 + $1.runs(among: order).count }
    }
    let byCuts = Dictionary(grouping: given) { node in cuts.map { $0.sides.firstIndex { $0.contains(node) } } }
    let groups = given.compactMap { node in byCuts.values.first { $0.first == node } }
    func orders(of groups: [[NodeID]]) -> [[NodeID]] {
      guard groups.count > 1 else { return groups }
      return groups.flatMap { first in orders(of: groups.filter { $0 != first }).map { first + $0 } }
    }
    return ([given] + (groups.count > mostGroups ? [] : orders(of: groups))).min { boxes($0) < boxes($1) } ?? given
  }
}

extension DrawnRun {
  /// Those of the cuts in its time that have no wall among lanes in this order; none unless it is a chronicle, or the gist of incidents
  /// whose cuts part all nodes. Of incidents with all their messages, those that do so one way. A panel whose time runs down has its own rule.
  func enclosures(among lanes: [NodeID]) -> [Enclosure] {
    let isGist = showsGist && showsIncidents
    guard isChronicle || caption.isAboutIncidents else { return [] }
    let cuts = facts.cuts.filter { cut in
      cut.stretch.from < to && from < cut.stretch.to
        && (isChronicle
          || (isGist || cut.oneWay) && cut.isComplete(among: timeline.nodes.count)
            && Enclosure(cut)?.nodes.allSatisfy(lanes.contains) == true)
    }
    if cuts.isEmpty { return [] }
    let walls = facts.cuts.filter { isWalled($0, among: lanes) }
    return cuts.filter { !walls.contains($0) }.compactMap(Enclosure.init).filter {
      isChronicle || !$0.cut.oneWay || !walls.contains(where: $0.surrounds)
    }
  }
}

extension Panel {
  /// Where time runs down there is no row above the lanes for the cuts that have no wall.
  private var enclosures: [Enclosure] {
    guard axes.orientation == .down else { return story.enclosures(among: axes.lanes) }
    let cuts = story.cuts(on: axes.time).singles.filter { cut in
      cut.provenance == .logged && cut.isComplete(among: story.timeline.nodes.count)
        && !story.isWalled(cut, among: axes.lanes)
    }
    return cuts.compactMap(Enclosure.init).filter { $0.nodes.contains(where: axes.lanes.contains) }
  }

  /// The upper corner of the first box of the cut that begins or ends at an instant.
  func cornerOfEnclosure(at instant: Instant) -> Point? {
    let edged = enclosures.filter { $0.cut.stretch.beginsOrEnds(at: instant) }
    let enclosure = edged.first { $0.cut.stretch.from == instant } ?? edged.first
    return enclosure?.boxes(on: axes, in: story).first.map {
      axes.point(along: axes.time.position(instant), across: axes.across(Point($0.minX, $0.minY)))
    }
  }

  /// The edges of the boxes, which words and discs keep off.
  var edgesOfEnclosures: [Rect] {
    enclosures.flatMap { $0.boxes(on: axes, in: story) }.flatMap { box in
      [box.minY, box.maxY].map { Rect(minX: box.minX, minY: $0, maxX: box.maxX, maxY: $0) }
        + [box.minX, box.maxX].map { Rect(minX: $0, minY: box.minY, maxX: $0, maxY: box.maxY) }
    }
  }

  func drawEnclosures(on canvas: inout Canvas) {
    let boxes = enclosures.flatMap { enclosure in
      enclosure.boxes(on: axes, in: story).map { ($0, enclosure.outline(of: $0, on: axes, in: story)) }
    }
    // Over the grey of an enlargement the tint would be too dark for words.
    Enclosure.draw(
      boxes, on: style.labels == .all ? canvas.theme.paper : style.paper, Tag(.panel, style: "enclosure"), &canvas)
  }

  /// For a gist in which some box has found no room for its words on `canvas`, and where time runs down: there none has words.
  static func entryOfEnclosures(in panels: [Panel], drawnOn canvas: Canvas) -> Page.LegendEntry? {
    guard let first = panels.first else { return nil }
    let enclosures = first.axes.orientation == .down ? panels.flatMap(\.enclosures) : first.enclosures
    let named = canvas.items.count { item in
      guard case .text(let text) = item.shape, item.tag.style == "happening" else { return false }
      return text.string.contains("cut off") || text.string.contains("nothing gets")
    }
    guard !first.story.isChronicle || first.axes.orientation == .down, named < enclosures.count else { return nil }
    let kinds = Set(enclosures.map { $0.words(naming: nil)[0] })
    let words = kinds.count == 1 ? kinds.joined() : "cut off, at least one way"
    return Page.LegendEntry(words: words, swatchWidth: 20) { canvas, point in
      let box = Rect(center: point + Point(10, 0), width: 20, height: 12)
      Enclosure.draw([(box, .roundedRect(box, radius: 3))], on: canvas.theme.paper, Tag(.legend), &canvas)
    }
  }

  /// The longest words that find room at the middle of a box: beside it they would be taken for those of something else.
  func drawWordsOfEnclosures(with placer: inout LabelPlacer, on canvas: inout Canvas) {
    for enclosure in enclosures where axes.orientation == .right {
      let boxes = enclosure.boxes(on: axes, in: story)
      guard let (node, isBelow) = enclosure.placeOfWords(among: axes.lanes),
        let box = isBelow ? boxes.last : boxes.first
      else { continue }
      let names = enclosure.nodes.map(story.timeline.name).joined(separator: ", ")
      for words in enclosure.words(
        naming: enclosures.contains(where: enclosure.overlaps) && names.count <= 16 ? names : nil)
      {
        guard let text = placer.place(above: box, [words], color: canvas.theme.fail, isBelow: isBelow, on: canvas)
        else { continue }
        canvas.add(.text(text), Tag(.label, node: story.timeline.name(node), style: "happening"), in: .text)
        break
      }
    }
  }
}
