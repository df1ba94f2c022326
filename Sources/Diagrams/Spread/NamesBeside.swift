import Scenes
import Timelines

/// Names that stand beside discs, clear of all discs, of lines and of each other.
struct NamesBeside {
  private var placed: [(node: String, words: String, box: Rect)] = []
  /// For those among them that have a number for their name.
  private(set) var key: [KeyEntry] = []
  /// How many have no room.
  private(set) var missing = 0

  var isWhole: Bool { missing == 0 }

  /// - Parameters:
  ///   - only: the nodes to name, the most important first; nil names all.
  ///   - sign: stands before every name.
  ///   - widest: a longer name has a number, and so has one that finds no room.
  ///   - side: the way in which names should stand off a disc.
  ///   - standoff: how far from its middle they begin at least.
  init(
    _ discs: [NodeDisc], only: [NodeID]? = nil, _ data: SpreadData, sign: String = "", widest: Double, in area: Rect,
    avoiding lines: [[Point]], side: (Point) -> Point = { $0 }, standoff: Double = 0, _ canvas: Canvas
  ) {
    var labels = PlotLabels(area: area)
    for line in lines { labels.avoid(line) }
    for disc in discs { labels.avoid(disc: disc.centre, radius: disc.reach * (disc.isCrashed ? 1.2 : 1)) }
    let named = only?.compactMap { node in discs.first { $0.node == node } } ?? discs
    let whole = named.map { data.timeline.name($0.node) }
    let names = ShownNames(whole.map { sign + $0 }, size: Metrics.smallSize, weight: .regular, width: widest, canvas)
    func place(_ words: String, beside disc: NodeDisc) -> Rect? {
      let width = canvas.width(words, size: Metrics.smallSize)
      // A name belongs to the disc that is nearest to it.
      let places = Self.places(round: disc, width: width, toward: side(disc.centre), standoff).filter { place in
        let box = Rect(center: place, width: width, height: Self.height)
        let own = box.distance(to: disc.centre) - disc.reach
        return discs.allSatisfy { $0.node == disc.node || box.distance(to: $0.centre) - $0.reach > own + 1.5 }
      }
      return labels.place(width: width, height: Self.height, margin: 1.6, at: places).map {
        Rect(center: $0, width: width, height: Self.height)
      }
    }
    for (index, disc) in named.enumerated() {
      let number = KeyEntry(label: "#\(index + 1)", words: whole[index])
      if let box = place(names.labels[index], beside: disc) {
        placed.append((whole[index], names.labels[index], box))
        key += [names.entries[index]].compactMap(\.self)
      } else if sign.isEmpty, whole[index].count > 3, let box = place(number.label, beside: disc) {
        placed.append((whole[index], number.label, box))
        key.append(number)
      } else {
        missing += 1
      }
    }
  }

  private static let height = 10.0

  /// Centres of a box that just keeps off the disc, towards `side` and then in sixteen directions, the nearest to it first.
  private static func places(round disc: NodeDisc, width: Double, toward side: Point, _ standoff: Double) -> [Point] {
    let ways =
      (side.length > 0 ? [side * (1 / side.length)] : []) + (0..<16).map { MapLayout.direction(turns: Double($0) / 16) }
    func agreement(_ way: Point) -> Double { ((way.x * side.x + way.y * side.y) * 1_000).rounded() }
    let reach = max(disc.reach * (disc.isCrashed ? 1.2 : 1) + 2.4, standoff)
    // Right above or below a disc, a name cannot be taken for that of its neighbour.
    let upright = abs(side.y) > 2 * abs(side.x) ? [Point(0, (side.y < 0 ? -1 : 1) * (reach + height / 2))] : []
    return upright.map { disc.centre + $0 }
      + ways.sorted { agreement($0) > agreement($1) }.map { way in
        func share(_ part: Double) -> Double { min(max(part * 3, -1), 1) }
        return disc.centre + way * reach + Point(share(way.x) * width / 2, share(way.y) * height / 2)
      }
  }

  func boxes(movedBy offset: Point) -> [Rect] {
    placed.map { Rect(center: $0.box.center + offset, width: $0.box.width, height: $0.box.height) }
  }

  func draw(movedBy offset: Point, on canvas: inout Canvas) {
    for name in placed {
      canvas.text(
        name.words, size: Metrics.smallSize, color: canvas.theme.muted, at: name.box.center + offset + Point(0, 4),
        anchor: .middle, halo: canvas.theme.paper, Tag(.label, node: name.node, style: "name"))
    }
  }
}
