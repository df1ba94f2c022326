import Facts
import Scenes
import Telling
import Timelines

/// What every form of a comparison has: the axis, the lanes of each run, remarks, numbers, the key, and the account of
/// messages.
struct ComparisonSheet {
  private(set) var data: ComparisonData
  let options: FigureOptions
  let page: Page
  /// The lanes that are drawn, in their order.
  let shownLanes: [Int]

  init(_ data: ComparisonData, _ options: FigureOptions, _ canvas: Canvas) {
    // Labels stand in them, and may be one long word.
    func fitted(_ words: String, _ size: Double) -> String {
      canvas.breakable(
        Canvas.withUnits(words), size: size, weight: .semibold, width: options.width - 2 * Metrics.margin)
    }
    self.data = data
    for row in data.rows.indices { self.data.rows[row].label = data.rows[row].label.tamed(to: 400) }
    let signs = DecisionSign.signs(for: data)
    let latencies = data.rows.compactMap(\.medianLatency).sorted()
    // Among many nodes, the lines of one slow run are not worth smears in the others.
    let isCrowded = latencies.count > 2 && data.rows.allSatisfy { $0.run.timeline.nodes.count > 5 }
    let latency = isCrowded ? latencies[latencies.count / 2] : latencies.last
    let period = data.shortestPeriod
    let isThicket =
      Set(data.rows.map(\.facts.header.system)).count == 1 && !data.rows.contains(where: \.needsAllLines)
      && data.rows.contains(where: \.hasTangledLines)
    for row in data.rows.indices {
      (self.data.rows[row].signs, self.data.rows[row].latency) = (signs, latency)
      (self.data.rows[row].shortestPeriod, self.data.rows[row].isThicket) = (period, isThicket)
    }
    for row in data.rows.indices where !data.showsCourses {
      if data.rows[row].divergence != nil { self.data.rows[row].remark = "" }
      (self.data.rows[row].divergence, self.data.rows[row].shared) = (nil, [])
    }
    self.data.title = fitted(data.title, Metrics.titleSize)
    self.data.subtitle = fitted(data.subtitle, Metrics.subtitleSize)
    self.options = options
    shownLanes = Self.lanes(of: data, options)
    page = Page(options)
  }

  /// From where to where the shared axis goes, in microseconds from the zero of each run.
  var span: (low: Int64, high: Int64) {
    let reach = (data.endOfTornAxis ?? options.to)?.microseconds ?? reach
    // Without a wish the axis begins at zero: an aligned run has its past before it.
    let low = options.from?.microseconds ?? 0
    return (min(low, reach - 1), max(reach, low + 1))
  }

  /// Over its ``span``, between two places on the page.
  func axis(from start: Double, to end: Double) -> SharedAxis {
    SharedAxis(low: span.low, high: span.high, without: data.tears, start: start, end: end)
  }

  /// Where an axis that runs right may end: after a tear, its last number and the unit must have room.
  var rightmost: Double { page.right - (data.tears.isEmpty ? 0 : 22) }

  /// The end of most runs; what a run that is torn there comes to is shown all the same unless it is far off.
  private var reach: Int64 {
    let reach = SharedAxis.reach(of: data.rows)
    guard !data.hasValues else { return reach }
    let outcomes = data.rows.compactMap(\.outcome?.at.microseconds).filter { $0 <= reach * SharedAxis.mostStretch }
    return max(reach, (outcomes.max() ?? 0) * 6 / 5)
  }

  /// The lanes that are drawn for a run: by lane its node, and whether there is one.
  func nodes(of row: Int) -> [(lane: Int, node: NodeID)] {
    shownLanes.enumerated().compactMap { place, lane in
      data.matching.lanes[lane][row].map { (place, $0) }
    }
  }

  /// All lanes, or those of the nodes that were asked for, which are nodes of the first run.
  private static func lanes(of data: ComparisonData, _ options: FigureOptions) -> [Int] {
    let all = Array(data.matching.lanes.indices)
    guard !options.nodes.isEmpty else { return all.count > ComparisonMetrics.mostLanes ? all : arranged(all, data) }
    return options.nodes.compactMap { node in data.matching.lanes.firstIndex { $0[0] == node } }
  }

  /// Lanes in an order in which the sides of the cuts of all runs stand together, as far as one order can do that.
  private static func arranged(_ lanes: [Int], _ data: ComparisonData) -> [Int] {
    let cuts = data.rows.enumerated().flatMap { row, run in
      run.facts.cuts.map { cut in
        cut.sides.map { side in
          lanes.filter { data.matching.lanes[$0][row].map(side.contains) ?? false }.map { NodeID($0) }
        }
      }
    }
    return LaneOrder.arranged(lanes.map { NodeID($0) }, cuts: cuts).map { Int($0.index) }
  }

  /// The small triangle that marks where a run first differs, its tip at `point`.
  func drawTriangle(at point: Point, on canvas: inout Canvas) {
    canvas.fill(
      .polyline([point, point + Point(-4, -7), point + Point(4, -7)], closed: true), canvas.theme.ink,
      Tag(.mark, style: "divergence"), in: .mark)
  }

  /// Draws the ticks of an axis that runs right, with its words to the left of `limit`. It does not go on under the words behind all runs.
  func drawTicks(_ axis: SharedAxis, at y: Double, upTo limit: Double? = nil, on canvas: inout Canvas) {
    let last = data.rows.map { axis.position($0.end) }.max() ?? axis.end
    let end = options.to == nil ? axis.ticks.first { $0.along >= last }?.along ?? axis.end : axis.end
    let pieces = axis.pieces.filter { $0.lowerBound < end }.map { $0.lowerBound...min($0.upperBound, end) }
    canvas.drawAxis(
      axis.ticks.filter { $0.along <= end }, unit: axis.unit, along: pieces, y: y, limit: limit ?? page.right + 10)
  }

  // MARK: Words

  /// Words in lines no wider than `width`.
  func wrapped(_ words: String, size: Double, width: Double, color: Color, on canvas: Canvas) -> [[TextRun]] {
    let words = canvas.breakable(Canvas.withUnits(words), size: size, width: width)
    return canvas.paragraph(Prose(words), size: size, width: width, color: color)
  }

  /// The whole label of a row, in lines no wider than `width`.
  func label(of row: Int, width: Double, on canvas: Canvas) -> [String] {
    canvas.lines(of: data.rows[row].label, size: ComparisonMetrics.labelSize, weight: .semibold, width: width)
  }

  /// Draws the lines of a label from the baseline `position` down; returns the baseline of the last one.
  @discardableResult
  func draw(label: [String], at position: Point, anchor: Text.Anchor = .start, on canvas: inout Canvas) -> Double {
    canvas.text(
      lines: label, size: ComparisonMetrics.labelSize, leading: ComparisonMetrics.labelLeading, weight: .semibold,
      color: canvas.theme.ink, at: position, anchor: anchor, Tag(.label, style: "setting"))
    return position.y + ComparisonMetrics.labelLeading * Double(max(label.count - 1, 0))
  }

  /// The names of all lanes that are drawn, so that a node is called the same in every run; numbers follow the order of the run, not that of the lanes.
  func names(size: Double, weight: TextRun.Weight, width: Double, _ canvas: Canvas) -> KeyedNames {
    let names = data.rows.indices.flatMap { row in
      nodes(of: row).map(\.node).sorted().map(data.rows[row].run.timeline.name)
    }
    return KeyedNames(names, size: size, weight: weight, width: width, canvas)
  }

  /// The lanes that nobody asked for: "node E".
  private var hiddenLanes: [String] {
    let hidden = data.matching.lanes.indices.filter { !shownLanes.contains($0) }
    guard !hidden.isEmpty else { return [] }
    let names = hidden.prefix(6).compactMap { lane in
      data.matching.lanes[lane].enumerated().lazy.compactMap { row, node in
        node.map { data.rows[row].run.timeline.name($0) }
      }.first
    }.map { $0.tamed(to: 120) }
    let more = hidden.count > 6 ? " and \(hidden.count - 6) more" : ""
    return ["\(hidden.count == 1 ? "node" : "nodes") \(names.joined(separator: ", "))\(more)"]
  }

  /// The coarsest sieve that one of the runs needs; nil when all can be drawn whole.
  func commonSieve(_ orientation: FigureOptions.Orientation, _ axis: SharedAxis, areCutsTold: Bool = false) -> Int? {
    data.rows.indices.compactMap { index in
      let members = nodes(of: index)
      return CompactRun(
        data.rows[index], orientation, axis, nodes: members.map(\.node), positions: members.map { _ in 0 }, gap: 0,
        walled: areCutsTold ? [] : nil, firstMessage: 0
      ).coarsest
    }.max()
  }

  /// What is left out of all runs together, in one sentence; empty when nothing is. `more` is told last.
  func leftOut(_ runs: [CompactRun], and more: [String] = []) -> String {
    let hidden = runs.reduce(0) { $0 + $1.hidden }
    // A coarser sieve takes all that the finer ones take.
    let kind = runs.filter { $0.hidden > 0 }.max { $0.hiddenSieve < $1.hiddenSieve }?.hiddenKind
    let messages = kind.map { "\(hidden.formattedWithSeparators) \(hidden == 1 ? $0.one : $0.many)" }
    let untraced = runs.reduce(0) { $0 + $1.untraced }
    let isSifted = runs.contains { $0.row.isThicket && !$0.row.hasElections && !$0.row.hasBallots }
    let why =
      runs.contains(where: \.isPlain)
      ? "to a node that is down, or too close to follow"
      : isSifted ? "that only add to a count or are too close to follow" : "too close to follow"
    let others = untraced > 0 ? "\(Wording.count(untraced, "message", digits: true)) \(why)" : nil
    let parts = hiddenLanes + data.wordsOnSkips + [messages, others].compactMap(\.self) + more
    return parts.isEmpty ? "" : "Not drawn: \(parts.joined(separator: "; "))."
  }

  // MARK: Scene

  func finish(_ canvas: Canvas, height: Double, _ runs: [CompactRun]) -> Scene {
    var canvas = canvas
    let height = drawAuthorsWords(from: height, on: &canvas)
    var scene = Scene(width: options.width, height: height.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = data.title
    scene.description = options.titled(([data.description] + data.authorsWords.map { $0 + "." }).joined(separator: " "))
    scene.messages = account(scene, runs)
    return scene
  }

  /// Messages outside the axis, and those of which too little lies on it, are outside.
  private func account(_ scene: Scene, _ runs: [CompactRun]) -> Scene.MessageAccount {
    var account = Scene.MessageAccount()
    account.total = data.rows.reduce(0) { $0 + $1.run.timeline.messages.count }
    account.drawn = Set(scene.items.compactMap { $0.tag.kind == .arrow ? $0.tag.message : nil }).count
    account.folded = runs.reduce(0) { $0 + $1.hidden + $1.untraced }
    account.texture = runs.reduce(0) { $0 + $1.ticks.arrows.count }
    account.outside = account.total - account.drawn - account.folded - account.texture
    return account
  }

  /// By row: the number of the first message of its run, when messages of all runs are numbered through.
  var firstMessages: [Int] {
    data.rows.reduce(into: [0]) { $0.append(($0.last ?? 0) + $1.run.timeline.messages.count) }
  }
}
