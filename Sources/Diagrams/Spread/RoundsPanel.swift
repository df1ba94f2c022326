import Scenes
import Timelines

/// The tree of who told whom first with a column for each round, for runs whose rounds are too many or too full for rings.
struct RoundsPanel: TellingPanel {
  let data: SpreadData
  let names: NodeNames
  let left: Double
  let right: Double
  private let tree: RoundTree
  private var size: Double
  /// In place of numbers, where names fit no disc and most have room beside small ones.
  private var beside: NamesBeside?
  private let delayed: Set<NodeID>

  /// Nil without rounds, and where not all nodes have room with their names.
  init?(_ data: SpreadData, left: Double, right: Double, squeezes: Bool, canvas: Canvas) {
    guard data.axis.isInRounds, data.lastPlace >= 2, data.told.count > 1, data.nodes.count <= SpreadMetrics.mostNumbers
    else { return nil }
    let names = NodeNames(data, canvas: canvas)
    let nodes = zip(data.told, data.tellers).map { RoundTree.Node(parent: $1, round: Int(data.axis.place($0.time))) }
    let extra = data.hasMisled ? names.largest * (NodeDisc.diamond - 1) : 0
    let sizes =
      data.nodes.count <= SpreadMetrics.mostWithLargeDiscs ? [names.largest + 2, names.largest] : [names.largest]
    let trees = sizes.lazy.compactMap { size in
      RoundTree(nodes, size: size + extra, width: right - left, squeezes: squeezes).map { (tree: $0, size: size) }
    }
    guard let found = trees.first else { return nil }
    (self.data, self.names, self.left, self.right) = (data, names, left, right)
    (tree, size, delayed) = (found.tree, found.size, data.delayed)
    guard names.isNumbered, data.unreached.isEmpty else { return }
    size = Self.discBesideName
    beside = namesBeside(canvas)
    if beside == nil { size = found.size }
  }

  private static let discBesideName = 5.0

  private func namesBeside(_ canvas: Canvas) -> NamesBeside? {
    let origin = Point(0, 0)
    let discs = discs(movedBy: origin)
    let crosses = discs.filter { delayed.contains($0.node) }.map(cross).map {
      [$0 - Point(3, 3), $0 + Point(3, -3), $0 + Point(3, 3)]
    }
    // A little above as well: the halo of a descender would cut a line.
    let lines = [origin, Point(0, -2.5)].flatMap { offset in
      tree.groups.compactMap { tree.edge(to: $0, movedBy: offset)?.waypoints }
    }
    let placed = NamesBeside(
      discs, data, widest: 130, in: Rect(minX: -8, minY: -6, maxX: right - left + 6, maxY: tree.height + 6),
      avoiding: lines + crosses,
      side: { _ in Point(1, 0) }, canvas)
    let hasBlocks = tree.groups.contains { $0.members.count > 1 }
    return placed.isWhole && !hasBlocks && 4 * placed.key.count <= discs.count ? placed : nil
  }

  private func discs(movedBy offset: Point) -> [NodeDisc] {
    zip(data.told, tree.points).map { hearer, point in
      NodeDisc(hearer.node, hearer, data, at: point + offset, size: hearer.isMisled ? size * NodeDisc.diamond : size)
    }
  }

  /// Where a node is marked that a message has missed.
  private func cross(at disc: NodeDisc) -> Point { disc.centre + Point(1, -1) * (0.71 * size + 3) }

  /// A block has one line.
  var messages: Int { tree.groups.count { $0.parent != nil } }
  var key: [KeyEntry] { beside?.key ?? key(to: data.told.map(\.node)) }
  var unnamed: Int { 0 }

  func legend(_ theme: Theme) -> [Page.LegendEntry] {
    let loss = Page.LegendEntry(words: "missed at first: a message to it is lost", swatchWidth: 6) { canvas, point in
      canvas.drawLossCross(at: point + Point(3, 0), Tag(.legend))
    }
    let block = SpreadLegend.entry("told by one node in one round", theme.append) {
      .roundedRect(Rect(center: $0, width: 14, height: 14), radius: 4)
    }
    return (delayed.isEmpty ? [] : [loss]) + (tree.groups.contains { $0.members.count > 1 } ? [block] : [])
  }

  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    drawHeading(at: top, on: &canvas)
    let offset = Point(left, top + 20)
    let bottom = drawColumns(from: offset.y - 6, to: offset.y + tree.height + 6, on: &canvas)
    for group in tree.groups {
      guard let edge = tree.edge(to: group, movedBy: offset) else { continue }
      canvas.drawTelling(edge, to: data.told[group.members[0]], data, width: 1.3, in: .message)
      guard let frame = tree.frame(of: group) else { continue }
      canvas.stroke(
        .roundedRect(Rect(center: frame.center + offset, width: frame.width, height: frame.height), radius: size + 3),
        canvas.theme.append, width: 1.3, Tag(.connector, style: "block"), in: .message)
    }
    for var disc in discs(movedBy: offset) {
      if beside == nil { disc.words = names.words(for: disc.node) }
      disc.draw(on: &canvas)
      guard delayed.contains(disc.node) else { continue }
      canvas.drawLossCross(at: cross(at: disc), Tag(.mark, node: data.timeline.name(disc.node), style: "delayed"))
    }
    beside?.draw(movedBy: offset, on: &canvas)
    return drawUnreached(from: bottom + 6, on: &canvas)
  }

  /// Every second column has a tint, and each its round below it where that has room; returns the y below.
  private func drawColumns(from top: Double, to bottom: Double, on canvas: inout Canvas) -> Double {
    let theme = canvas.theme
    for (round, column) in tree.columns.enumerated() {
      let area = Rect(minX: left + column.lowerBound, minY: top, maxX: left + column.upperBound, maxY: bottom)
      if !round.isMultiple(of: 2) { canvas.fill(.rect(area), theme.panel, Tag(.panel, style: "round"), in: .ground) }
      guard canvas.width("\(round)", size: Metrics.smallSize) + 4 <= area.width else { continue }
      canvas.text(
        "\(round)", size: Metrics.smallSize, color: theme.muted, at: Point(area.center.x, bottom + 15), anchor: .middle,
        Tag(.tick, style: "column"))
    }
    canvas.text(
      "round of first hearing", size: Metrics.smallSize, color: theme.muted, at: Point((left + right) / 2, bottom + 30),
      anchor: .middle, Tag(.tick, style: "unit"))
    return bottom + 32
  }
}

extension Canvas {
  /// A small cross on a rim of paper.
  mutating func drawLossCross(at centre: Point, _ tag: Tag) {
    let arms = Path([2.7, -2.7].flatMap { Path.line(centre + Point(-2.7, -$0), centre + Point(2.7, $0)).elements })
    stroke(arms, theme.paper, width: 4, roundCaps: true, Tag(.halo), in: .mark)
    stroke(arms, theme.fail, width: 1.7, tag, in: .mark)
  }
}
