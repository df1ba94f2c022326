import Facts
import Scenes
import Telling
import Timelines

/// The rows of discs, their labels and what they share.
struct QuorumTable {
  @Boxed private(set) var timeline: Timeline
  let words: QuorumTelling
  let nodes: [NodeID]
  let heads: QuorumHeads
  /// The nodes whose thread joins the two rows that tell most. Among small discs many would hide all else: there only that of the headline has one.
  let threads: [NodeID]
  private let places: [QuorumRows.Place]
  /// The middles of the columns, parallel to `nodes`.
  let columns: [Double]
  /// Of a disc.
  let radius: Double
  /// Nil where nodes are discs.
  let barWidth: Double?
  private let left: Double
  /// Where the words behind the discs begin; nil in a narrow table, which has its words before them alone.
  let right: Double?
  private let end: Double

  /// Discs that stand closer cannot be told apart, and become bars; these need a pixel of a picture at twice its size.
  private static let leastGap = (discs: 6.5, bars: 0.5)
  private static let foldHeight = 28.0
  private static let labelLeading = 15.0

  /// - Parameter chosen: the nodes that have a column; empty for all or, where those are too many, all that are in a quorum.
  init(
    _ timeline: Timeline, _ words: QuorumTelling, nodes chosen: [NodeID], from left: Double, to end: Double,
    _ canvas: Canvas
  ) throws(DiagramError) {
    self.timeline = timeline
    self.words = words
    self.left = left
    self.end = end
    let isNarrow = end - left < 400
    // Many columns take from the words at both sides.
    let count = chosen.isEmpty ? timeline.nodes.count : chosen.count
    let isCrowd = count > 12
    let labelsWidth = isNarrow ? min(112, (end - left) * 0.56) : count > 40 ? 134 : isCrowd ? 166 : 186
    let stop = isNarrow ? end : end - (isCrowd ? 140 : 168)
    right = isNarrow ? nil : stop + (isCrowd ? 18 : 30)
    let room = stop - left - labelsWidth
    let most = Int(room / Self.leastGap.bars)
    let involved = Set(words.rows.flatMap { $0.members + [$0.decider] + ($0.access?.holders ?? []) }).sorted()
    // Those in no quorum are left out where that lets the others be discs, or be drawn at all.
    let sparesIdle = [Int(room / Self.leastGap.discs), most].contains { involved.count <= $0 && $0 < count }
    let nodes = !chosen.isEmpty ? chosen : sparesIdle ? involved : timeline.nodeIDs
    guard nodes.count <= most else { throw .tooManyLanes(nodes.count, limit: most) }
    self.nodes = nodes
    let gap = min(room / Double(nodes.count), 76)
    // Few columns keep together, in the middle of their room.
    let start = stop - (room + gap * Double(nodes.count)) / 2
    columns = nodes.indices.map { start + gap * (Double($0) + 0.5) }
    radius = min(QuorumDisc.radius, gap > 14 ? gap * 0.36 : gap * 0.41)
    barWidth = gap < Self.leastGap.discs ? gap * (gap > 2 ? 0.75 : 1) : nil
    let shared = words.pair?.shared ?? []
    threads = radius >= 5 || shared.count <= 3 ? shared : [words.witness].compactMap(\.self)
    let notable = (threads + (involved.count <= 12 ? involved : [])).compactMap(nodes.firstIndex)
    heads = QuorumHeads(nodes.map { timeline.name($0) }, first: notable, gap: gap, mayTilt: !isNarrow, canvas)
    places = QuorumRows.arranged(
      words.rows.count, keeping: words.pairPlaces + words.readsApart + words.rowsAfterFaults,
      partners: words.isOfReadsAndWrites ? words.partners : [], most: QuorumsFigure.mostRows)
  }

  var drawnRows: [Quorum] { places.compactMap { if case .row(let row) = $0 { words.rows[row] } else { nil } } }

  /// What the heads of the columns leave open; may be empty.
  var key: String {
    let some = "Only \(nodes.count) of \(timeline.nodes.count) nodes have a column."
    return [nodes.count < timeline.nodes.count ? some : "", heads.key, words.lying].filter { !$0.isEmpty }.joined(
      separator: " ")
  }

  /// Returns the y below the last row.
  func draw(from top: Double, on canvas: inout Canvas) -> Double {
    var y = heads.draw(at: columns, from: top, liars: Set(words.liars.map { timeline.name($0) }), on: &canvas)
    var middles: [Int: Double] = [:]
    for place in places {
      switch place {
      case .row(let row):
        middles[row] = y
        y = draw(row, y: y, on: &canvas) + 27
      case .fold(let rows):
        drawFold(rows, y: y - 7, on: &canvas)
        y += Self.foldHeight
      }
    }
    drawShared(middles, on: &canvas)
    drawPair(middles, on: &canvas)
    return y - 21
  }

  /// A line for each node that a row shares with its partner. It passes beside the rows that have no part in that.
  private func drawShared(_ middles: [Int: Double], on canvas: inout Canvas) {
    // By column: the partner and the last row of each line so far that passes on the right.
    var passing: [NodeID: [(partner: Int, row: Int)]] = [:]
    for (row, partner) in words.partners.enumerated() {
      guard let partner, let top = middles[partner], let bottom = middles[row] else { continue }
      let shared = words.rows[row].shared(with: words.rows[partner])
      for (x, node) in zip(columns, nodes) where shared.contains(node) {
        let isStraight = (partner + 1..<row).allSatisfy {
          middles[$0] == nil || words.partners[$0] == partner && words.rows[$0].members.contains(node)
        }
        var bends: [Point] = []
        if !isStraight, barWidth == nil {
          let isTaken = passing[node]?.contains { $0.partner != partner && $0.row > partner } ?? false
          if !isTaken { passing[node, default: []].append((partner, row)) }
          let reach = min(radius * 2, columns.count > 1 ? (columns[1] - columns[0]) / 2 : .infinity)
          bends = [top + reach * 1.5, bottom - reach * 1.5].map { Point(x + (isTaken ? -reach : reach), $0) }
        }
        canvas.stroke(
          .polyline([Point(x, top)] + bends + [Point(x, bottom)]), canvas.theme.append,
          width: max(radius * (bends.isEmpty ? 0.4 : 0.25), 0.3),
          Tag(.connector, node: timeline.name(node), style: "shared"), in: .lane)
      }
    }
  }

  private func columns(of some: [NodeID]) -> [(x: Double, name: String)] {
    zip(columns, nodes).filter { some.contains($1) }.map { ($0, timeline.name($1)) }
  }

  // MARK: Rows

  private func draw(_ sign: QuorumDisc, at centre: Point, name: String, on canvas: inout Canvas) {
    guard let barWidth else { return sign.draw(at: centre, radius: radius, name: name, on: &canvas) }
    sign.drawBar(at: centre, width: barWidth, name: name, on: &canvas)
  }

  /// Returns the baseline of its lowest words.
  private func draw(_ row: Int, y: Double, on canvas: inout Canvas) -> Double {
    let (quorum, theme) = (words.rows[row], canvas.theme)
    for (x, node) in zip(columns, nodes) {
      draw(
        QuorumDisc.of(node, in: quorum, words), at: Point(x, y), name: timeline.name(node), on: &canvas
      )
    }
    let (x, size) = right == nil ? (left, Metrics.labelSize) : (left + 24, 13)
    let room = columns[0] - radius - 9 - x
    let label = canvas.lines(
      of: words.label(of: quorum).replacing("node ", with: "node\u{A0}"), size: size, weight: .semibold, width: room)
    canvas.text(
      lines: label, size: size, leading: Self.labelLeading, weight: .semibold, color: theme.ink, at: Point(x, y + 1),
      Tag(.label))
    let below = y + Self.labelLeading * Double(max(label.count, 1))
    let choices = right == nil ? [words.size(of: quorum)] : words.times(of: quorum)
    let fitting = choices.first { canvas.width($0, size: Metrics.smallSize) <= room } ?? choices[choices.count - 1]
    let small = canvas.lines(of: fitting, size: Metrics.smallSize, width: room)
    canvas.text(
      lines: small, size: Metrics.smallSize, leading: 14, color: theme.muted, at: Point(x, below), Tag(.label))
    let bottom = below + 14 * Double(small.count - 1)
    guard let right else { return bottom }
    canvas.text(
      "\(row + 1)", size: Metrics.smallSize, color: theme.muted, at: Point(left + 16, y + 1), anchor: .end,
      tabular: true, Tag(.tick))
    canvas.text(
      words.size(of: quorum), size: 13, weight: .semibold, color: theme.ink, at: Point(right, y + 1), Tag(.label))
    return max(bottom, drawSharing(of: row, below: Point(right, y + 1), on: &canvas))
  }

  /// What a row has to do with earlier ones; returns the last baseline.
  private func drawSharing(of row: Int, below place: Point, on canvas: inout Canvas) -> Double {
    var last = place
    func say(_ text: String, _ weight: TextRun.Weight, _ color: Color) {
      for line in canvas.lines(of: text, size: Metrics.smallSize, weight: weight, width: end + 8 - place.x) {
        last.y += 14
        canvas.text(line, size: Metrics.smallSize, weight: weight, color: color, at: last, Tag(.label))
      }
    }
    if let partner = words.partners[row] {
      let shared = words.rows[row].shared(with: words.rows[partner])
      say(
        words.sharing(shared, with: partner + 1).replacing("with row ", with: "with\u{A0}row\u{A0}"),
        shared.isEmpty ? .semibold : .regular, shared.isEmpty && words.isBreach ? canvas.theme.fail : canvas.theme.muted
      )
    }
    if words.isStale(row: row) { say("and is stale", .semibold, canvas.theme.fail) }
    if let concurrency = words.concurrency(ofRow: row) { say(concurrency, .regular, canvas.theme.muted) }
    if let repetition = words.repetition(ofRow: row) { say(repetition, .regular, canvas.theme.muted) }
    return last.y
  }

  private func drawFold(_ rows: Range<Int>, y: Double, on canvas: inout Canvas) {
    let theme = canvas.theme
    let area = Rect(
      minX: right == nil ? left : left + 24, minY: y - 9, maxX: right.map { $0 - 14 } ?? end, maxY: y + 11)
    canvas.fill(.rect(area), theme.panel, Tag(.fold), in: .band)
    // Left of the columns, where no thread passes.
    let told = canvas.width(words.fold(of: rows), size: Metrics.smallSize) + 12 < columns[0] - area.minX
    canvas.text(
      told ? words.fold(of: rows) : "\(rows.count) more rows", size: Metrics.smallSize, color: theme.muted,
      at: Point(area.minX + 6, y + 5), Tag(.foldText))
  }

  // MARK: The pair that tells most

  /// Rings round what the two share, and between them each such node's thread through time.
  private func drawPair(_ middles: [Int: Double], on canvas: inout Canvas) {
    guard let pair = words.pair, let first = middles[pair.first], let second = middles[pair.second] else { return }
    if words.isBreach { return drawBreach(first, second, on: &canvas) }
    let theme = canvas.theme
    let ring = max(radius * 1.45, 3.5)
    for (x, name) in columns(of: threads) {
      let thread = Path.roundedRect(
        Rect(minX: x - ring, minY: first - ring, maxX: x + ring, maxY: second + ring), radius: ring)
      canvas.fill(thread, theme.panel, Tag(.panel, node: name, style: "thread"), in: .ground)
      canvas.stroke(thread, theme.rule, width: 1, Tag(.connector, node: name, style: "thread"), in: .lane)
      for y in [first, second] {
        canvas.stroke(
          .circle(Point(x, y), radius: ring), theme.ink, width: max(1, radius * 0.22),
          Tag(.mark, node: name, style: "least"), in: .front)
      }
    }
  }

  /// Hatched rows, and a broken line between them.
  private func drawBreach(_ first: Double, _ second: Double, on canvas: inout Canvas) {
    let theme = canvas.theme
    let (from, to) = (columns[0] - radius - 5, columns[columns.count - 1] + radius + 3)
    for y in [first, second] {
      let band = Path.rect(Rect(minX: from, minY: y - 15, maxX: to, maxY: y + 15))
      canvas.fill(band, theme.failFill, Tag(.knockout), in: .ground)
      canvas.add(
        .hatch(band, theme.failHatch), Tag(.mark, style: "breach"), in: .ground)
    }
    let x = to + (right == nil ? 5 : 9)
    // Beside a row between them the cross would seem to be of that.
    let centre = Point(x, second - 21)
    for (end, middle) in [(first, centre.y - 9), (second, centre.y + 9)] {
      canvas.stroke(
        .polyline([Point(to + 1, end), Point(x, end), Point(x, middle)]), theme.fail, width: 1.6,
        Tag(.mark, style: "breach"), in: .mark)
    }
    for slope in [-1.0, 1] {
      canvas.stroke(
        .line(centre - Point(4.5, 4.5 * slope), centre + Point(4.5, 4.5 * slope)), theme.fail, width: 2.2,
        Tag(.mark, style: "breach"), in: .mark)
    }
  }
}
