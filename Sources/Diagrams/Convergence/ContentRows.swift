import Facts
import Scenes
import Timelines

/// For each replica a row for each key: the value that it holds, whether all others do, and the writes that it took.
///
/// Tint and hatch tell how a value stands to the others, never which it is.
struct ContentRows {
  @Boxed private(set) var story: DrawnRun
  let rows: [ContentRow]
  /// Keys without a row of their own.
  let keysLeftOut: Int
  /// Of the replicas from top to bottom, and of the rows.
  let names: (replicas: ShownNames, keys: ShownNames, key: [KeyEntry])
  private let page: Page
  private let rowHeight: Double
  private let nameSize: Double

  /// What a picture has, for its legend.
  struct Drawn {
    enum Sign { case miss, absence, band, agreement }

    /// Those beside which the plot itself says what they are.
    var named: Set<Sign> = []
    var looks: Set<ContentLook> = []
    var causes: Set<KeyHistory.Cause> = []
    /// The tints of values, each once; none in rows by replica.
    private(set) var tints: [ContentLook: [Color]] = [:]
    var lacksTints = false
    /// From top to bottom of each line of words or discs between the rows.
    var headings: [ClosedRange<Double>] = []
    var hasOutages = false
    var hasPauses = false
    var hasReds = false
    /// Whether one mark of an overview stands for several writes.
    var hasSharedMarks = false
    var hasWalls = false
    var hasBands = false
    /// Whether what all will agree on has a tint of its own.
    var hasOutcomes = false
    /// Whether a difference has no end, so that its outcome is only what most hold.
    var staysApart = false
    /// Whether a replica stays down, so that the others agree without it.
    var hasLastingFalls = false
    /// Whether a band of what the others agree on lacks such a replica.
    var agreeWithoutFallen = false
    var hasHints = false
    var hasDeliveries = false
    var hasMisses = false
    /// Whether a write is marked at its first copy, which need not be on the node that is asked.
    var hasCopies = false
    var hasMergedClocks = false
    /// Whether a line runs along the rows that hold one of several values at the end.
    var hasEndLines = false
    /// When values are marked that differ at the edge of the plot: "at the end".
    var endsApart: String?
    private(set) var hasNumbers = false
    private(set) var hasPrimes = false
    /// Values that have no room for any words.
    var unlabelled = 0
    /// The words of those that are named nowhere in their block.
    var unnamedValues: [String] = []
    /// "2 values of owner: ann | bob": siblings at the end whose cells have room for their count only.
    var countedSiblings: [String] = []
    /// Writes above bars and in bands that have no room for words.
    var unnamedWrites = 0

    mutating func note(_ look: ContentLook, in tint: Color) {
      looks.insert(look)
      if tints[look]?.contains(tint) != true { tints[look, default: []].append(tint) }
    }

    /// Takes note of the signs in the label of a value.
    mutating func note(_ label: String) {
      hasNumbers = hasNumbers || label.split(separator: " ").last?.first == "#"
      hasPrimes = hasPrimes || ContentRow.primes.dropFirst().contains(where: label.hasSuffix)
    }
  }

  private static let rowGap = 2.5

  init(
    _ story: DrawnRun, _ facts: Replication, _ histories: [KeyHistory], order: [NodeID], page: Page, _ canvas: Canvas
  ) {
    self.story = story
    self.page = page
    (rows, keysLeftOut) = ContentRow.rows(story, facts, histories, replicas: order.count)
    rowHeight = rows.count * order.count <= 6 ? 28 : rows.count * order.count <= 24 ? 20 : 16
    nameSize = order.count <= 12 ? Metrics.laneNameSize : 12
    let width = page.right - page.left
    let replicas = ShownNames(of: order, in: story.timeline, size: nameSize, width: width * 0.2, canvas)
    let keys = ShownNames(
      rows.map(\.title), size: Metrics.labelSize, weight: .regular, width: width * 0.15, sign: "key ",
      short: story.seen.longValues.evenlyAbridged, canvas)
    names = (replicas, keys, replicas.key + keys.key)
  }

  /// Where the plot may begin, right of the names.
  var start: Double { (page.left + max(names.replicas.width, 20) + 12 + names.keys.width + 9).rounded(.up) }

  /// Of the rows of one replica.
  var height: Double { Double(rows.count) * (rowHeight + Self.rowGap) - Self.rowGap }

  func draw(_ axes: Axes, _ drawn: inout Drawn, on canvas: inout Canvas) {
    let capacity = RowCapacity.each(of: rows.count * axes.lanes.count / 2)
    let differences = rows.map { row in
      let seen = row.apart.filter { $0.from < story.to && ($0.isOpen || $0.to > story.from) }
      return Crowding(seen, most: capacity, in: story.window, place: axes.time.position) {
        Stretch(from: $0.from, to: $0.isOpen ? story.to : $0.to)
      }
    }
    for (lane, node) in axes.lanes.enumerated() {
      let middle = axes.across(node)
      drawName(names.replicas.labels[lane], of: node, at: middle, on: &canvas)
      let absences = drawOutages(node, axes, &drawn, on: &canvas)
      for (index, row) in rows.enumerated() {
        let top = middle - height / 2 + Double(index) * (rowHeight + Self.rowGap)
        canvas.text(
          names.keys.labels[index], size: Metrics.labelSize, color: canvas.theme.muted,
          at: Point(axes.time.start - 9, top + rowHeight / 2 + 4), anchor: .end, Tag(.label, style: "key"))
        let stripe = ContentStripe(
          story: story, row: row, title: names.keys.labels[index], node: node, time: axes.time,
          across: top...(top + rowHeight), absences: absences, differences: differences[index], capacity: capacity)
        stripe.draw(&drawn, on: &canvas)
      }
    }
  }

  private func drawName(_ label: String, of node: NodeID, at middle: Double, on canvas: inout Canvas) {
    let name = story.timeline.name(node)
    let place = Point(page.left, middle + nameSize * 0.36 - (story.isLiar(node) ? 5 : 0))
    canvas.text(
      label, size: nameSize, weight: .semibold, color: canvas.theme.ink, at: place, Tag(.laneName, node: name))
    if story.isLiar(node) { canvas.markLiar(name, at: place + Point(0, 12)) }
  }

  // MARK: Outages

  /// Blanks the rows of a node while it is down or paused; returns where, with the room that the signs of that take.
  private func drawOutages(
    _ node: NodeID, _ axes: Axes, _ drawn: inout Drawn, on canvas: inout Canvas
  ) -> [ClosedRange<Double>] {
    let theme = canvas.theme
    let name = story.timeline.name(node)
    var places: [ClosedRange<Double>] = []
    let own = story.facts.outages.filter { $0.node == node && $0.stretch.from < story.to && $0.stretch.to > story.from }
    let outages = Crowding(
      own, most: RowCapacity.each(of: 2 * axes.lanes.count), in: story.window, place: axes.time.position,
      stretch: \.stretch)
    for crowd in outages.crowds {
      let (start, end) = (axes.time.position(crowd.stretch.from), axes.time.position(crowd.stretch.to))
      let band = Rect(
        center: Point((start + end) / 2, axes.across(node)), width: max(end - start, 1), height: height + 2)
      canvas.drawCrowd(
        band, words: crowd.words(counting: "outages", isTimed: true), room: axes.time.unfolded(band), node: name,
        in: .ghost)
      places.append(start...end)
    }
    for outage in outages.singles {
      let (from, to) = (max(outage.stretch.from, story.from), min(outage.stretch.to, story.to))
      guard from < to else { continue }
      if outage.isDown { drawn.hasOutages = true } else { drawn.hasPauses = true }
      let (start, end, y) = (axes.time.position(from), axes.time.position(to), axes.across(node))
      let area = Rect(minX: start, minY: y - height / 2 - 1, maxX: max(end + 0.5, start + 1), maxY: y + height / 2 + 1)
      canvas.fill(.rect(area), theme.paper, Tag(.knockout, node: name), in: .ghost)
      canvas.stroke(
        .line(Point(start, y), Point(end, y)), theme.rule, width: 1.4,
        dash: outage.isDown ? [1.5, 4] : [7, 4],
        roundCaps: outage.isDown, Tag(.lane, node: name, style: "down"), in: .message)
      // What was so already has no beginning here.
      if outage.stretch.from > story.from { drawSign(of: outage, at: Point(start, y), on: &canvas) }
      places.append((start - 7)...max(end, start + 7))
    }
    return places
  }

  /// A cross where a node goes down, two bars where it is paused.
  private func drawSign(of outage: Outage, at place: Point, on canvas: inout Canvas) {
    let (color, arms) =
      outage.isDown
      ? (canvas.theme.fail, [(-5.0, -5.0, 5.0, 5.0), (-5, 5, 5, -5)])
      : (canvas.theme.ink, [(-2.5, -5.5, -2.5, 5.5), (2.5, -5.5, 2.5, 5.5)])
    let lines = arms.map {
      Path.line(Point(place.x + $0.0, place.y + $0.1), Point(place.x + $0.2, place.y + $0.3))
    }
    canvas.fill(.circle(place, radius: 8), canvas.theme.paper, Tag(.halo), in: .message)
    canvas.stroke(
      Path(lines.flatMap(\.elements)), color, width: 2.2,
      Tag(outage.isDown ? .crash : .pause, node: story.timeline.name(outage.node), style: outage.kind.rawValue),
      in: .mark)
  }
}
