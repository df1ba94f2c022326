import Facts
import Scenes
import Telling
import Timelines

/// A spread on the network that it ran on: in every disc when its node first heard, an arrow from who told it, and the
/// other links in grey.
struct SpreadMap {
  let data: SpreadData
  let ground: Ground
  let left: Double
  let right: Double
  private let layout: MapLayout
  /// Of a disc.
  private let size: Double
  let hasNumbers: Bool
  /// From the edge of the teller's disc to that of the hearer's. All places are those of the layout.
  private var tellings: [(hearer: SpreadData.Hearer, way: [Point])] = []
  private var idleLinks: [[Point]] = []
  /// The ways of those links, idle or not, that a cut stops for some of the time that is shown.
  private var cutLinks: [[Point]] = []
  private var names: NamesBeside?
  /// What has no room, to follow "Not drawn:".
  private(set) var leftOut: [String] = []

  /// More grey links for each node hide the arrows.
  private static let mostLinks = 5
  /// More shortcuts are a web however they are laid.
  private static let mostChords = 16
  private static let widestName = 110.0
  /// Of more nodes the names would be all that is seen.
  private static let mostNames = 64
  private static let headOfShortcut = 11.0
  private static let placesOfDial = 12

  /// Nil where no node is the source, and where no map fits.
  init?(_ data: SpreadData, _ ground: Ground, left: Double, right: Double, canvas: Canvas) {
    guard !ground.sources.isEmpty, !data.told.isEmpty else { return nil }
    let widths = data.timeline.nodes.prefix(SpreadMetrics.mostNumbers).map {
      canvas.width($0.tamed(to: 40), size: Metrics.smallSize)
    }
    let names = widths.map { $0 <= Self.widestName ? $0 : 20 }.max() ?? 0
    guard let layout = MapLayout(ground, nodes: data.nodes.count, width: right - left, names: names) else { return nil }
    (self.data, self.ground, self.left, self.right, self.layout) = (data, ground, left, right, layout)
    let needed = Set(data.told.map { data.number(of: $0.time) }).map { NodeDisc.size(for: $0, canvas) }.max() ?? 0
    hasNumbers = layout.pitch >= 2 * needed + 6.5
    size = hasNumbers ? max(needed, min(13, layout.pitch * 0.24)) : layout.pitch * 0.27
    route()
    placeNames(canvas)
  }

  /// Whether discs have their numbers, and the arrows between them a shaft.
  var isRoomy: Bool { hasNumbers && layout.pitch >= 2 * size + 13 }

  /// The middle of a ring that is drawn from `top` on.
  func middle(from top: Double) -> Point? { layout.middle.map { $0 + offset(from: top) } }

  private func offset(from top: Double) -> Point { Point(left, top + 14) }

  var messages: Int { tellings.count }
  var key: [KeyEntry] { names?.key ?? [] }

  private func discs(movedBy offset: Point) -> [NodeDisc] {
    let hearers = Dictionary(data.told.map { ($0.node, $0) }) { first, _ in first }
    return data.nodes.map { node in
      let hearer = hearers[node]
      let size =
        hearer?.isMisled == true && !data.crashed.contains(node) ? min(size * NodeDisc.diamond, size + 2.4) : size
      var disc = NodeDisc(node, hearer, data, at: layout.points[Int(node.index)] + offset, size: size)
      if hasNumbers, let hearer { disc.words = data.number(of: hearer.time) }
      return disc
    }
  }

  private mutating func route() {
    let discs = discs(movedBy: Point(0, 0))
    var idle = Set(ground.links)
    let (chords, isCut) = (chords(), data.cutOfLinks)
    for hearer in data.told {
      guard let teller = hearer.message.map({ Int(data.timeline.message($0).source.index) }), teller < discs.count
      else { continue }
      let node = Int(hearer.node.index)
      let way = chords[node] ?? layout.way(from: teller, to: node, size: size)
      // Between rings of liars there may be no room: the line then goes under them.
      let cuts = [(discs[teller].reach, discs[node].reach), (size / 2, size / 2)].map { from, to in
        Array(Array(way.leaving(from).reversed()).leaving(to).reversed())
      }
      guard let seen = cuts.first(where: { $0.count > 1 }) else { continue }
      idle.remove(Ground.Link(teller, node))
      if isCut(Ground.Link(teller, node)) { cutLinks.append(seen) }
      tellings.append((hearer, seen))
    }
    if !ground.hasAllLinks { leftOut.append("any link that carried no message") }
    if idle.count > Self.mostLinks * data.nodes.count {
      return leftOut.append("\(Wording.count(idle.count, "link", digits: true)) that told nobody first")
    }
    let unused = idle.intersection(ground.shortcuts)
    if unused.count + (ground.jumps ?? 0) > 2 * SpreadMetrics.fewShortcuts, !unused.isEmpty {
      idle.subtract(unused)
      let known = ground.hasAllLinks ? "" : " in use"
      leftOut.append("\(Wording.count(unused.count, "shortcut", digits: true))\(known) that told nobody first")
    }
    let taken = chords.sorted { $0.key < $1.key }.map(\.value)
    idleLinks = idle.sorted().map { layout.way(from: $0.first, to: $0.second, size: size, beside: taken) }
    cutLinks += zip(idle.sorted(), idleLinks).filter { isCut($0.0) }.map(\.1)
  }

  /// By hearer, the ways of the first tellings that take a shortcut, each laid twice beside all others; none where they are too many.
  private func chords() -> [Int: [Point]] {
    let ends = data.told.filter(isShortcut).compactMap { hearer in
      hearer.message.map { (from: Int(data.timeline.message($0).source.index), to: Int(hearer.node.index)) }
    }
    var ways: [Int: [Point]] = [:]
    for (from, to) in ends.count <= Self.mostChords ? ends + ends : [] {
      ways[to] = layout.way(from: from, to: to, size: size, beside: ends.compactMap { $0.to == to ? nil : ways[$0.to] })
    }
    return ways
  }

  /// All names where they are few and nearly all have room, and otherwise those that the words beside the picture may speak of.
  /// Nodes that are only numbered have no names to speak of: beside the number in the disc a second one would confuse.
  private mutating func placeNames(_ canvas: Canvas) {
    let discs = discs(movedBy: Point(0, 0))
    let area = Rect(minX: -8, minY: -6, maxX: right - left + 6, maxY: layout.height + 6)
    let layout = layout
    // The head of a shortcut is far wider than its line.
    let heads = tellings.filter { isShortcut($0.hearer) }.compactMap { telling -> [Point]? in
      guard let tip = telling.way.last, let base = Array(telling.way.reversed()).leaving(Self.headOfShortcut).first
      else { return nil }
      return Self.corners(ofHeadAt: tip, from: base) + [tip]
    }
    let lines = tellings.map(\.way) + heads + (ground.shape == .smallWorld ? idleLinks : [])
    let areNumbered = data.timeline.nodes.allSatisfy { Int($0) != nil }
    func placed(_ nodes: [NodeID]) -> NamesBeside {
      NamesBeside(
        discs, only: nodes, data, sign: areNumbered ? "node " : "",
        widest: max(min(Self.widestName, 1.6 * layout.pitch - 36), layout.middle == nil && !areNumbered ? 40 : 64),
        in: area, avoiding: lines, side: layout.side, standoff: layout.standoff, canvas)
    }
    let odd = discs.filter { $0.isCrashed || $0.isLiar }.map(\.node) + (data.unreached.count <= 6 ? data.unreached : [])
    // Where all goes well no remark tells of the last, and its number would pass for a round.
    let last = areNumbered && odd.isEmpty && data.unreached.isEmpty ? [] : data.hearers.suffix(1).map(\.node)
    let ends = data.seenSpread.sources.prefix(3) + odd.prefix(12) + last
    let first = ends.reduce(into: [NodeID]()) { if !$0.contains($1) { $0.append($1) } }
    let all = data.nodes.count <= Self.mostNames && !areNumbered ? placed(data.nodes) : nil
    // Among many, names that just find room stand between discs.
    let share = data.nodes.count > SpreadMetrics.mostWithLargeDiscs ? 12 : 4
    let few = all.map { $0.missing * share > data.nodes.count } ?? true
    names = few ? placed(first) : all
    let missing = (names?.missing ?? 0) + (few ? data.nodes.count - first.count : 0)
    if missing > 0, !areNumbered {
      leftOut.append("the \(missing == 1 ? "name" : "names") of \(Wording.count(missing, "node", digits: true))")
    }
  }

  // MARK: Drawing

  /// Draws from `top` on; returns the y below.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    let place = ground.shape == .given ? "by distance from the source" : "where it stands"
    canvas.drawHeading(
      ["when each node heard, \(place)", "when each node heard"], at: Point(left, top), width: right - left)
    let offset = offset(from: top)
    if let middle = layout.middle, let radii = layout.radii {
      // Two circles of discs are seen as one ring.
      let breadth = radii.upperBound - radii.lowerBound
      canvas.stroke(
        .circle(middle + offset, radius: radii.lowerBound + breadth / 2), canvas.theme.panel,
        width: breadth + 2 * size + 8, Tag(.panel, style: "ring"), in: .ground)
    }
    for link in idleLinks {
      canvas.stroke(
        .polyline(link.map { $0 + offset }), Self.grey(canvas.theme), width: 1, Tag(.grid, style: "link"), in: .ground)
    }
    let discs = discs(movedBy: offset)
    for disc in discs where !idleLinks.isEmpty && layout.radii == nil { disc.drawHalo(in: .ghost, on: &canvas) }
    for (hearer, way) in tellings {
      if isShortcut(hearer) { drawBridge(under: way, movedBy: offset, on: &canvas) }
      drawArrow(way.map { $0 + offset }, to: hearer, on: &canvas)
    }
    for way in cutLinks { drawBar(across: way.map { $0 + offset }, on: &canvas) }
    for disc in discs { disc.draw(on: &canvas) }
    names?.draw(movedBy: offset, on: &canvas)
    drawDial(movedBy: offset, on: &canvas)
    return offset.y + layout.height + 4
  }

  /// Inside a ring whose discs are too small for numbers: the source, and when the news passes some places on either way from it.
  private func drawDial(movedBy offset: Point, on canvas: inout Canvas) {
    guard ground.shape == .ring, !hasNumbers, let middle = layout.middle, let source = data.told.first else { return }
    var taken = names?.boxes(movedBy: offset) ?? []
    for step in 0..<Self.placesOfDial {
      let index =
        (Int(source.node.index) + (step * layout.points.count + Self.placesOfDial / 2) / Self.placesOfDial)
        % layout.points.count
      guard let hearer = data.told.first(where: { $0.node == NodeID(index) }) else { continue }
      let (spoke, number) = (layout.points[index] - middle, data.number(of: hearer.time))
      let words =
        hearer.message == nil
        ? "source" : data.axis.isInRounds ? "round \(number)" : "\(number) \(data.numberUnit.word)"
      let (way, width) = (spoke * (1 / spoke.length), canvas.width(words, size: Metrics.smallSize))
      let foot = middle + offset + way * ((layout.radii?.lowerBound ?? spoke.length) - size - 3)
      let box = Rect(center: foot - way * 12 - Point(way.x * width / 2, way.y * 6), width: width, height: 11)
      guard !taken.contains(where: box.inset(by: -12).touches) else { continue }
      taken.append(box)
      canvas.stroke(.line(foot, foot - way * 6), canvas.theme.rule, width: 1, Tag(.connector), in: .lane)
      canvas.text(
        words, size: Metrics.smallSize, color: canvas.theme.ink, at: box.center + Point(0, 4), anchor: .middle,
        Tag(.label, style: "dial"))
    }
  }

  /// Inside the ring, a shortcut passes over those before it.
  private func drawBridge(under way: [Point], movedBy offset: Point, on canvas: inout Canvas) {
    guard let middle = layout.middle, let inner = layout.radii?.lowerBound else { return }
    let inside = way.filter { ($0 - middle).length < inner - size - 8 }.map { $0 + offset }
    guard inside.count > 1 else { return }
    canvas.stroke(.polyline(inside), canvas.theme.paper, width: lineWidth + 5, Tag(.halo), in: .message)
  }

  private func drawBar(across way: [Point], on canvas: inout Canvas) {
    guard let (middle, direction) = way.halfway else { return }
    let arm = Point(-direction.y, direction.x) * min(7, layout.pitch * 0.3)
    canvas.stroke(
      .line(middle - arm, middle + arm), canvas.theme.fail, width: 1.3 * lineWidth, Tag(.decoration, style: "cut"),
      in: .mark)
  }

  private static func grey(_ theme: Theme) -> Color { theme.rule.opacity(0.42) }

  private var lineWidth: Double { size >= 11 ? 1.8 : size >= 5 ? 1.4 : 1 }

  private func drawArrow(_ way: [Point], to hearer: SpreadData.Hearer, on canvas: inout Canvas) {
    let tip = way[way.count - 1]
    let length = min(isShortcut(hearer) ? Self.headOfShortcut : size >= 11 ? 8 : 6.5, (tip - way[0]).length * 0.75)
    let line = Array(Array(way.reversed()).leaving(length * 0.9).reversed())
    guard length >= 3, let foot = line.last else {
      return canvas.drawTelling(.polyline(way), to: hearer, data, width: lineWidth, in: .message)
    }
    let head = Self.head(at: tip, from: tip.toward(foot, by: 1 / 0.9))
    canvas.drawTelling(
      .polyline(line), head: head, to: hearer, data, width: lineWidth, isShortcut: isShortcut(hearer), in: .message)
  }

  /// Whether a node of a small world heard across the ring, and not from one of the nearest on it.
  private func isShortcut(_ hearer: SpreadData.Hearer) -> Bool {
    guard !hearer.isMisled, let teller = hearer.message.map({ data.timeline.message($0).source }) else { return false }
    return ground.shortcuts.contains(Ground.Link(Int(teller.index), Int(hearer.node.index)))
  }

  static func head(at tip: Point, from base: Point) -> Path {
    .polyline(corners(ofHeadAt: tip, from: base), closed: true)
  }

  private static func corners(ofHeadAt tip: Point, from base: Point) -> [Point] {
    let aside = Point(base.y - tip.y, tip.x - base.x) * 0.44
    return [tip, base + aside, base - aside]
  }

  func legend(_ theme: Theme) -> [Page.LegendEntry] {
    let when = data.axis.isInRounds ? "round" : "time in \(data.numberUnit.word)"
    var entries = [hasNumbers ? .note("number and shade: \(when) of first hearing") : SpreadLegend.shades(data, theme)]
    if tellings.contains(where: { !$0.hearer.isMisled }) {
      entries.append(SpreadLegend.arrow("who told it", theme.append))
    }
    if tellings.contains(where: { isShortcut($0.hearer) }) {
      entries.append(SpreadLegend.arrow("by a shortcut", theme.client, width: 1.2))
    }
    if !idleLinks.isEmpty {
      entries.append(
        SpreadLegend.entry(ground.hasAllLinks ? "other link" : "other link in use", Self.grey(theme)) {
          .line($0 - Point(7, 0), $0 + Point(7, 0))
        })
    }
    if !cutLinks.isEmpty {
      entries.append(
        Page.LegendEntry(words: data.wordsForCutLink, swatchWidth: 14) {
          canvas, point in
          canvas.stroke(.line(point, point + Point(14, 0)), Self.grey(theme), width: 1, Tag(.legend), in: .lane)
          canvas.stroke(
            .line(point + Point(7, -7), point + Point(7, 7)), theme.fail, width: 2.3, Tag(.legend), in: .mark)
        })
    }
    if data.unreached.contains(where: { !data.crashed.contains($0) }) {
      entries.append(SpreadLegend.entry(data.wordsForUnreached, theme.rule, isDashed: true) { .circle($0, radius: 6) })
    }
    return entries + SpreadLegend.entries(data, theme)
  }
}

extension SpreadData {
  fileprivate var wordsForCutLink: String {
    // Another cut may stop the way back.
    func mutes(_ cut: Cut, targetsOf other: Cut) -> Bool {
      !Set(cut.sides[0]).isDisjoint(with: other.sides.dropFirst().joined())
    }
    let isOneWay = seen.cuts.allSatisfy { cut in
      cut.oneWay && !seen.cuts.contains { mutes(cut, targetsOf: $0) && mutes($0, targetsOf: cut) }
    }
    let way = isOneWay ? " one way" : ""
    if seen.cuts.contains(where: { !$0.stretch.isOpen }) { return "link cut\(way) for a time" }
    if seen.cuts.contains(where: { $0.stretch.from > spread.stretch.from }) {
      return "link cut\(way) from some time on"
    }
    return way.isEmpty ? "cut link" : "link cut\(way)"
  }

  /// Whether a cut parts the ends of a link, one way or both, at some time between the start of the news and the end of the axis.
  fileprivate var cutOfLinks: (Ground.Link) -> Bool {
    let cuts = seen.cuts.filter { axis.place($0.stretch.from) < axis.high && $0.stretch.to > spread.stretch.from }
    let sides = cuts.map { cut in
      (
        isOneWay: cut.oneWay,
        of: Dictionary(cut.sides.enumerated().flatMap { side, nodes in nodes.map { (Int($0.index), side) } }) {
          first, _ in first
        }
      )
    }
    return { link in
      sides.contains { cut in
        guard let one = cut.of[link.first], let other = cut.of[link.second] else { return false }
        return one != other && (!cut.isOneWay || min(one, other) == 0)
      }
    }
  }

  /// What numbers of times count, so that none has more than three digits; in microseconds.
  var numberUnit: (word: String, length: Double) {
    let units: [(word: String, length: Double)] = [("µs", 1), ("ms", 1e3), ("s", 1e6), ("min", 6e7), ("h", 3.6e9)]
    return units.first { lastPlace / $0.length < 999.5 } ?? ("d", 8.64e10)
  }

  /// The round of an instant, or its time in ``numberUnit``, with a tenth where all are below ten.
  func number(of time: Instant) -> String {
    let place = axis.place(time)
    if axis.isInRounds { return "\(Int(place))" }
    guard place > 0, lastPlace / numberUnit.length < 9.95 else {
      return "\(Int((place / numberUnit.length).rounded()))"
    }
    let tenths = Int((10 * place / numberUnit.length).rounded())
    return "\(tenths / 10).\(tenths % 10)"
  }
}
