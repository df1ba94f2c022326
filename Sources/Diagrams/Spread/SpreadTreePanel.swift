import Facts
import Scenes
import Telling
import Timelines

/// The tree of who told whom first: rings for rounds or times, discs for nodes, and the nodes that never heard below.
struct SpreadTreePanel: TellingPanel {
  let data: SpreadData
  let tree: SpreadTree
  /// Whether every node has its name or its number.
  let isNamed: Bool
  let left: Double
  let right: Double
  let names: NodeNames
  /// Names too long for discs, beside them, as seen from the middle; nil where they have numbers instead.
  private var beside: NamesBeside?

  private typealias Shared = Diagrams.Metrics

  /// Nil when there is nothing to tell, or more than fits.
  init?(_ data: SpreadData, left: Double, right: Double, canvas: Canvas) {
    guard data.nodes.count > 1, data.nodes.count <= SpreadMetrics.mostInTree, !data.hearers.isEmpty else { return nil }
    self.data = data
    self.left = left
    self.right = right
    let names = NodeNames(data, canvas: canvas)
    self.names = names
    let wishes = data.told.map { names.size($0.node) * ($0.isMisled ? NodeDisc.diamond : 1) }
    let marked = Self.markedPlaces(data)
    let radius = (right - left) / 2 - max(wishes.max() ?? 0, names.largest) - 1
    let rounds = data.axis.isInRounds ? data.lastPlace : 0
    guard radius >= SpreadMetrics.closestRings * rounds else { return nil }
    let mayName = data.nodes.count <= SpreadMetrics.mostNumbers
    // Few nodes have larger discs than their names need.
    let extras = data.nodes.count <= SpreadMetrics.mostWithLargeDiscs && !names.isNumbered ? [4.0, 2, 0] : [0]
    let named = extras.lazy.compactMap { extra in
      SpreadTree(Self.nodes(data, sizes: wishes.map { $0 + extra }), radius: radius - extra)
    }
    if mayName, let tree = named.first(where: { _ in true }) {
      self.tree = tree
      isNamed = true
      if names.isNumbered { beside = namesBeside(canvas) }
      return
    }
    let trees = SpreadMetrics.smallDiscs.lazy.map { size in
      SpreadTree(
        Self.nodes(data, sizes: wishes.indices.map { marked.contains($0) ? wishes[$0] : size }), radius: radius)
    }
    guard var tree = trees.first(where: { $0 != nil }) ?? nil else { return nil }
    if mayName { tree.grow(to: wishes, ring: rounds > 0 ? radius / rounds : 0) }
    self.tree = tree
    isNamed = false
  }

  /// The source, the last to hear, and nodes that crashed: named even where others are not.
  private static func markedPlaces(_ data: SpreadData) -> Set<Int> {
    var places: Set<Int> = [0, data.told.count - 1]
    let crashed = data.told.indices.filter { data.crashed.contains(data.told[$0].node) }
    if crashed.count <= 12 { places.formUnion(crashed) }
    return places
  }

  private static func nodes(_ data: SpreadData, sizes: [Double]) -> [SpreadTree.Node] {
    let tellers = data.tellers
    var nodes: [SpreadTree.Node] = []
    for (index, hearer) in data.told.enumerated() {
      nodes.append(SpreadTree.Node(parent: tellers[index], place: data.lateness(hearer.time), size: sizes[index]))
      if let parent = tellers[index] { nodes[parent].children.append(index) }
    }
    return nodes
  }

  var messages: Int { tree.nodes.count { $0.parent != nil } }

  /// Whether all have their names, and a line is seen between discs on any two rings that follow each other.
  var isRoomy: Bool {
    let rounds = data.axis.isInRounds ? Int(data.lastPlace) : 0
    let need = 2 * names.largest + 8
    return isNamed
      && (beside != nil
        || (0..<rounds).allSatisfy { round in
          tree.distance(Double(round + 1) / data.lastPlace) - tree.distance(Double(round) / data.lastPlace) >= need
        })
  }

  // MARK: Names

  /// From the middle to the edge of the outermost disc.
  private var reach: Double { tree.radius + (tree.nodes.map(\.size).max() ?? 0) }

  /// Nil unless all have room there whole.
  private func namesBeside(_ canvas: Canvas) -> NamesBeside? {
    let origin = Point(0, 0)
    let area = Rect(center: origin, width: right - left, height: 2 * reach + 20)
    let placed = NamesBeside(
      discs(around: origin), data, widest: 130, in: area, avoiding: edges(around: origin), canvas)
    return placed.isWhole && placed.key.isEmpty ? placed : nil
  }

  private func edges(around centre: Point) -> [[Point]] {
    tree.nodes.indices.map { tree.edgePoints(to: $0, ring: ringDistance, around: centre) }
  }

  private func discs(around centre: Point) -> [NodeDisc] {
    data.told.enumerated().map { index, hearer in
      var disc = NodeDisc(
        hearer.node, hearer, data, at: tree.point(index, around: centre), size: tree.nodes[index].size)
      if beside == nil, disc.size >= names.size(hearer.node) { disc.words = names.words(for: hearer.node) }
      return disc
    }
  }

  var key: [KeyEntry] { key(to: discs(around: Point(0, 0)).filter { !$0.words.isEmpty }.map(\.node)) }

  var unnamed: Int { isNamed || !namesUnreached ? 0 : discs(around: Point(0, 0)).count(where: \.words.isEmpty) }

  func legend(_ theme: Theme) -> [Page.LegendEntry] { [] }

  // MARK: Drawing

  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    drawHeading(at: top, on: &canvas)
    let centre = Point((left + right) / 2, top + 18 + reach)
    drawRings(centre, on: &canvas)
    drawEdges(centre, on: &canvas)
    let discs = discs(around: centre)
    for disc in discs { disc.drawHalo(on: &canvas) }
    for (index, disc) in discs.enumerated() {
      drawArrival(index, centre, on: &canvas)
      disc.draw(on: &canvas)
    }
    beside?.draw(movedBy: centre, on: &canvas)
    return drawUnreached(from: centre.y + reach + 14, on: &canvas)
  }

  private func drawRings(_ centre: Point, on canvas: inout Canvas) {
    let theme = canvas.theme
    let (first, outermost) = (data.firstPlace, data.lastPlace)
    let span = outermost - first
    func distance(_ place: Double) -> Double { tree.distance((place - first) / span) }
    let scale = tree.radius / span
    let rings: [(place: Double, text: String)]
    if data.axis.isInRounds {
      let step = [1, 2, 5, 10, 20, 50, 100].first { Double($0) * scale >= 19 } ?? 100
      rings = (1...Int(outermost)).filter { $0 % step == 0 || $0 == Int(outermost) }.map { (Double($0), "\($0)") }
    } else {
      let step = TickStep.fitting(scale: scale, spacing: 22, upTo: Instant(microseconds: Int64(outermost)))
      let from = Instant(microseconds: Int64(first))
      rings = step.ticks(from: from, to: Instant(microseconds: Int64(outermost))).filter { $0 > from }.map {
        (Double($0.microseconds), step.label($0) + " " + step.unit)
      }
    }
    var labels = PlotLabels(area: Rect(minX: left, minY: 0, maxX: right, maxY: .infinity))
    for index in tree.nodes.indices {
      let size = 2 * tree.nodes[index].size + 2
      labels.avoid(Rect(center: tree.point(index, around: centre), width: size, height: size))
      labels.avoid(tree.edgePoints(to: index, ring: ringDistance, around: centre))
    }
    for box in beside?.boxes(movedBy: centre) ?? [] { labels.avoid(box) }
    for (index, ring) in rings.enumerated().reversed() {
      let radius = distance(ring.place)
      canvas.stroke(
        .circle(centre, radius: radius), theme.hair, width: 1, Tag(.grid, style: "ring"), in: .ground)
      let words = index == rings.count - 1 && data.axis.isInRounds ? "round \(ring.text)" : ring.text
      let width = canvas.width(words, size: Shared.smallSize)
      // A number stands in its ring's wedge where that is wide enough.
      let place = Point(centre.x, centre.y + radius)
      guard labels.place(width: width + 2, height: 10, margin: 1.2, at: [place]) != nil else { continue }
      canvas.fill(
        .rect(Rect(center: Point(centre.x, centre.y + radius), width: width + 6, height: 12)), theme.paper,
        Tag(.knockout), in: .band)
      canvas.text(
        words, size: Shared.smallSize, color: theme.muted, at: Point(centre.x, centre.y + radius + 4), anchor: .middle,
        Tag(.tick, style: "ring"))
    }
  }

  /// The distance between neighbouring rings; 0 where time runs without rounds.
  private var ringDistance: Double { data.axis.isInRounds ? tree.radius / max(data.lastPlace, 1) : 0 }

  private func drawEdges(_ centre: Point, on canvas: inout Canvas) {
    for index in tree.nodes.indices {
      guard let path = tree.edge(to: index, ring: ringDistance, around: centre) else { continue }
      canvas.drawTelling(path, to: data.told[index], data, width: lineWidth, in: .message)
    }
  }

  /// The last stretch of the line to a node, over the paper that keeps other lines off its disc.
  private func drawArrival(_ index: Int, _ centre: Point, on canvas: inout Canvas) {
    let end = tree.point(index, around: centre)
    let points = tree.edgePoints(to: index, ring: ringDistance, around: centre)
    guard let before = points.dropLast().last(where: { ($0 - end).length > tree.nodes[index].size + 2.5 }) else {
      return
    }
    let length = (before - end).length
    let from = end.toward(before, by: min(1, (tree.nodes[index].size + 2.5) / length))
    canvas.drawTelling(.line(from, end), to: data.told[index], data, width: lineWidth, in: .head)
  }

  private var lineWidth: Double { tree.nodes.count <= SpreadMetrics.mostNumbers ? 1.3 : 1 }
}
