import Facts
import Scenes
import Telling
import Timelines

// What a row says: what its run came to, where that is beyond the axis, where it first differs.

extension RowsLayout {
  private typealias Shared = Diagrams.Metrics

  /// Draws the words of a row: at the end of its lanes what fits there, the rest below; returns the y below.
  mutating func drawWords(_ row: ComparisonData.Row, _ run: CompactRun?, middle: Double, from top: Double) -> Double {
    var y = top
    if let outcome = row.outcome, !axis.cuts(row) || axis.holds(outcome.at) {
      if !drawAtEnd(outcome, row, run, middle: middle), !drawUnderLane(outcome, row, run) {
        y = drawBelow(outcome, row, run, from: y)
      }
    } else if axis.cuts(row) {
      y = draw(beyond(row), from: y, isTriangle: false, near: axis.end)
    }
    if axis.window(of: row) == nil {
      y = draw("nothing of this run lies on the axis", from: y, isTriangle: false)
    }
    // Beside a curve, the first message that differs says nothing; what values leave out does.
    let isSilent = run == nil && plots.isEmpty || labels(sharing: row.remark).count > 1
    return isSilent
      ? y : draw(laneNames.adopted(in: row.remark, about: row.facts), from: y, isTriangle: divergence(of: row) != nil)
  }

  /// The labels of the rows whose values leave out the same, which the foot then says once.
  private func labels(sharing remark: String) -> [String] {
    plots.isEmpty || remark.isEmpty ? [] : data.rows.filter { $0.remark == remark && $0.divergence == nil }.map(\.label)
  }

  /// Between the lane that the outcome is about and the next one, where nothing else is.
  private mutating func drawUnderLane(_ outcome: Outcome, _ row: ComparisonData.Row, _ run: CompactRun?) -> Bool {
    guard let run, axis.holds(outcome.at), let lane = outcome.node.flatMap(run.nodes.firstIndex) else { return false }
    let x = axis.position(outcome.at) + 2
    let whole = below(outcome, row)
    // Above the lanes, elections have their numbers.
    for words in [whole]
      + (yardstick == .elections && !name(run.nodes[lane], row).contains(",")
        ? [String(whole.prefix { $0 != "," })] : [])
    {
      let along = x...x + canvas.width(words, size: Metrics.remarkSize)
      guard along.upperBound <= axis.end, run.isFree(along, below: lane) else { continue }
      let top = run.positions[lane] + run.ribbon
      if yardstick == .elections || yardstick == .ballots {
        // Their hairlines pass behind the words.
        let patch = Rect(minX: x, minY: top + 2, maxX: along.upperBound + 2, maxY: top + 16)
        canvas.fill(.rect(patch), canvas.theme.paper, Tag(.knockout), in: .band)
      }
      canvas.text(
        words, size: Metrics.remarkSize, color: canvas.theme.ink, at: Point(x, top + 13), Tag(.note, style: "outcome"))
      return true
    }
    return false
  }

  /// Right of the end of the lane that the outcome is about, when the run ends early enough.
  private mutating func drawAtEnd(_ outcome: Outcome, _ row: ComparisonData.Row, _ run: CompactRun?, middle: Double)
    -> Bool
  {
    guard let time = axis.window(of: row)?.time, !axis.cuts(row) else { return false }
    let x = time.end + 8
    guard x + canvas.width(outcome.words, size: Metrics.remarkSize) <= axis.end + 2 else { return false }
    let y = run.flatMap { run in outcome.node.flatMap(run.nodes.firstIndex).map { run.positions[$0] } } ?? middle
    canvas.text(
      outcome.words, size: Metrics.remarkSize, color: canvas.theme.ink, at: Point(x, y + 4),
      Tag(.note, style: "outcome"))
    return true
  }

  /// Below the lanes, tied to its instant by an angle where the words have room on one side of that, and no ribbon of another node is above.
  private mutating func drawBelow(_ outcome: Outcome, _ row: ComparisonData.Row, _ run: CompactRun?, from top: Double)
    -> Double
  {
    let last = run.flatMap { run in run.nodes.last.flatMap { run.lanes[$0] } }
    let at = row.run.zero + outcome.at
    let isMisleading =
      last?.node != outcome.node
      && last?.stretches.contains { $0.condition.isRibbon && $0.from <= at && at <= $0.to } ?? false
    let (words, x) = (below(outcome, row), axis.position(outcome.at))
    let width = canvas.width(words, size: Metrics.remarkSize)
    let way: Double = x + 10 + width <= axis.end + 12 ? 1 : -1
    guard outcome.node != nil, !isMisleading, axis.holds(outcome.at), width <= Metrics.remarkWidth,
      way > 0 || x - 10 - width >= axis.start
    else {
      return draw(words, from: top, isTriangle: false, near: x)
    }
    let angle = [Point(x, top - 4), Point(x, top + 5), Point(x + 6 * way, top + 5)]
    canvas.stroke(.polyline(angle), canvas.theme.ink, width: 1, Tag(.connector, style: "outcome"), in: .lane)
    canvas.text(
      words, size: Metrics.remarkSize, color: canvas.theme.ink, at: Point(x + 10 * way, top + 9),
      anchor: way > 0 ? .start : .end, Tag(.note, style: "outcome"))
    return top + 6 + Metrics.remarkLeading
  }

  /// Below the label of a row; returns the y below.
  mutating func drawLesson(of row: ComparisonData.Row, from top: Double) -> Double {
    var y = top
    for runs in page.lines(of: Prose(row.lesson), width: page.right - page.left, canvas: canvas) {
      y += Shared.noteLeading
      page.draw(note: [runs], at: Point(page.left, y - 1), on: &canvas)
    }
    return y + (y > top ? 6 : 0)
  }

  private func below(_ outcome: Outcome, _ row: ComparisonData.Row) -> String {
    guard let node = outcome.node else { return outcome.words }
    return "\(name(node, row)) \(outcome.words)"
  }

  /// What lies behind the tears of rows that do not say so themselves; empty without any.
  private var wordsOnTears: String {
    let torn = data.rows.filter { axis.cuts($0) && $0.outcome.map { axis.holds($0.at) } == true }
    guard let end = torn.map(\.run.end).max() else { return "" }
    let faults = torn.flatMap { row in row.facts.faults.filter { ($0.from - row.run.zero).microseconds > axis.high } }
    let more = faults.isEmpty ? "" : ", with \(Wording.count(faults.count, "more fault"))"
    return "\(torn.count == 1 ? "A torn row goes on to" : "Torn rows go on, up to") \(end)\(more)."
  }

  /// "A leads at 4.58 s, election 30: off this axis".
  private func beyond(_ row: ComparisonData.Row) -> String {
    guard let outcome = row.outcome else { return "goes on to \(row.run.end), off this axis" }
    return "\(below(outcome, row)): off this axis"
  }

  private func name(_ node: NodeID, _ row: ComparisonData.Row) -> String {
    let name = row.run.timeline.name(node)
    return name.tamed(to: 120) + (laneNames.isNumbered && laneNames[name].hasPrefix("#") ? " (\(laneNames[name]))" : "")
  }

  /// Words begin at `x`, or as far before it as they need.
  private mutating func draw(_ words: String, from top: Double, isTriangle: Bool, near x: Double = 0) -> Double {
    guard !words.isEmpty else { return top }
    var y = top + 5
    let start = axis.start + (isTriangle ? 12 : 0)
    if isTriangle { sheet.drawTriangle(at: Point(axis.start + 4, y + 4), on: &canvas) }
    let width = min(axis.end - start, Metrics.remarkWidth)
    let lines = sheet.wrapped(words, size: Metrics.remarkSize, width: width, color: canvas.theme.ink, on: canvas)
    let widest = lines.map { canvas.extent($0, size: Metrics.remarkSize).width }.max() ?? 0
    let left = max(start, min(x, axis.end - widest))
    for runs in lines {
      canvas.add(.text(canvas.line(runs, size: Metrics.remarkSize, at: Point(left, y + 4))), Tag(.note), in: .text)
      y += Metrics.remarkLeading
    }
    return y + 1
  }

  /// How to read the sheet, and what it leaves out.
  func key(_ runs: [CompactRun]) -> String {
    var sentences = ValuePlot.key(to: plots)
    for row in data.rows {
      let labels = labels(sharing: row.remark)
      guard labels.count > 1, labels[0] == row.label else { continue }
      sentences.append("In each of the rows \(Wording.join(labels)), \(row.remark).")
    }
    if let gap = runs.map(\.gap).min() {
      if Metrics.nameStep(gap) > 1 { sentences.append("Where lanes are close, not all are named.") }
      if data.rows.contains(where: { !$0.remark.isEmpty }) { sentences.append(data.method) }
      let stops = data.rows.contains { $0.stop != nil && !axis.cuts($0) }
      sentences += [
        laneNames.key,
        sheet.leftOut(
          runs,
          and: stops ? [data.isOfLeading ? "the ends of runs" : "the quiet ends of runs"] : []),
      ]
    } else {
      let hasCuts = data.rows.contains { !$0.facts.cuts.isEmpty }
      if hasCuts { sentences.append("Hatched above a curve: the network is cut.") }
      if !data.tears.isEmpty { sentences.append("Not drawn: \(data.wordsOnSkips.joined()).") }
    }
    sentences.append(wordsOnTears)
    if let names = column?.leftOut, !names.isEmpty {
      sentences.append(Wording.alsoDifferent(names))
    }
    return sentences.filter { !$0.isEmpty }.joined(separator: " ")
  }
}

extension CompactRun {
  /// Whether a line of words has room between a lane and the next one, clear of messages, walls, ribbons and marks.
  fileprivate func isFree(_ along: ClosedRange<Double>, below lane: Int) -> Bool {
    guard let time, hasHeads, markedEvents.isEmpty, lane + 1 < nodes.count, walled?.contains(lane) != true else {
      return false
    }
    func isInTheWay(_ from: Instant, _ to: Instant) -> Bool {
      time.position(from) < along.upperBound + 4 && time.position(to) > along.lowerBound - 2
    }
    func passes(_ arrow: Arrow) -> Bool {
      guard let source = nodes.firstIndex(of: arrow.source), let target = nodes.firstIndex(of: arrow.target) else {
        return false
      }
      let isStopped = arrow.fate == .lost(.partition) && (walled ?? []).contains { (source <= $0) != (lane <= $0) }
      return !isStopped && (source <= lane) != (target <= lane)
    }
    let isTicked = ticks.arrows.contains {
      $0.target == nodes[lane + ($0.isLost ? 0 : 1)] && isInTheWay($0.end, $0.end)
    }
    if isTicked { return false }
    let parting = row.divergence.map { row.run.zero + $0 }
    let isMarked = row.divergingNode == nodes[lane + 1] && parting.map { isInTheWay($0, $0) } ?? false
    let next = lanes[nodes[lane + 1]]?.stretches ?? []
    // The lanes of a run that ends have a stroke across them.
    let isAtEnd = row.stop == nil && isInTheWay(row.run.zero + row.end, row.run.zero + row.end) && !axis.cuts(row)
    return !isMarked && !isAtEnd && !time.torn.contains(where: along.overlaps)
      && !arrows.contains { passes($0) && isInTheWay($0.start, $0.end) }
      && next.allSatisfy { $0.condition == .up(.follower) || !isInTheWay($0.from, $0.to) }
  }
}
