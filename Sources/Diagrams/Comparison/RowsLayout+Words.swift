import Dialects
import Facts
import Scenes
import Telling
import Timelines

// What a row says: what its run came to, where that is beyond the axis, where it first differs.

extension RowsLayout {
  private typealias Shared = Diagrams.Metrics

  /// That these differ is seen in the ribbons of leaders and candidates.
  private static let shownByLanes = [
    "time to first leader", "time to stable leader", "longest without leader", "max term", "failed elections",
  ]

  /// Draws the words of a row: at the end of its lanes what fits there, the rest below; returns the y below.
  mutating func drawWords(_ row: ComparisonData.Row, _ run: CompactRun?, middle: Double, from top: Double) -> Double {
    var y = top
    if let outcome = row.outcome, !axis.cuts(row) || axis.holds(outcome.at) {
      if let below = drawAtEnd(outcome, row, run, middle: middle) {
        y = max(y, below)
      } else if !drawUnderLane(outcome, row, run) {
        y = drawBelow(outcome, row, run, from: y)
      }
    } else if axis.cuts(row) {
      y = draw(beyond(row), from: y, isTriangle: false, near: axis.end)
    }
    if axis.window(of: row) == nil {
      y = draw("nothing of this run lies on the axis", from: y, isTriangle: false)
    }
    // Beside a curve, the first message that differs says nothing; what values leave out stands below those.
    let isSilent = run == nil || !plots.isEmpty
    return isSilent
      ? y : draw(laneNames.adopted(in: row.remark, about: row.facts), from: y, isTriangle: divergence(of: row) != nil)
  }

  /// The labels of the rows whose values leave out the same, which the foot then says once.
  func labels(sharing remark: String) -> [String] {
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

  /// Right of the end of the lane that the outcome is about, when the run ends early enough; returns the y below them, or nil.
  private mutating func drawAtEnd(_ outcome: Outcome, _ row: ComparisonData.Row, _ run: CompactRun?, middle: Double)
    -> Double?
  {
    guard let time = axis.window(of: row)?.time, !axis.cuts(row) else { return nil }
    let x = time.end + 8
    let lines = [[outcome.words], outcome.lines].first { lines in
      lines.allSatisfy { x + canvas.width($0, size: Metrics.remarkSize) <= axis.end + 2 }
    }
    guard let lines else { return nil }
    let lane = run.flatMap { run in outcome.node.flatMap(run.nodes.firstIndex) }
    // These words do not say who, so the lane has to.
    if let run, outcome.node != nil, lane?.isMultiple(of: Metrics.nameStep(run.gap)) != true { return nil }
    let y = lane.flatMap { run?.positions[$0] } ?? middle
    canvas.text(
      lines: lines, size: Metrics.remarkSize, leading: 14, color: canvas.theme.ink, at: Point(x, y + 4),
      Tag(.note, style: "outcome"))
    return y + 14 * Double(lines.count)
  }

  /// Under the `last` lane, "split vote" or "no majority" where each election begins that has no winner, or their number where not all
  /// have room; returns the y below.
  mutating func drawFailedElections(of run: CompactRun, below last: Double) -> Double {
    guard run.row.hasElections, !run.row.facts.isImported, let time = run.time, let story = run.story else {
      return last
    }
    let elections = run.row.facts.elections.filter { story.contains($0.start) && !time.isTornOut($0.start) }
    guard elections.count <= CompactElections.most else { return last }
    let starts = elections.map { time.position($0.start) }
    // Rivals with numbers of their own stand together: one of them wins, or the first speaks for all.
    let together = 12.0
    let failed = zip(elections, starts).filter { election, x in
      let rivals = zip(elections, starts).filter { abs($1 - x) < together }.map(\.0)
      return election.outcome == .split
        || election.outcome == .failed && rivals.first == election && !rivals.contains(where: \.isWon)
    }
    guard let first = failed.first?.1 else { return last }
    let (episodes, y) = (Episodes(of: run.row.facts), last + run.ribbon + (run.ticks.losses.isEmpty ? 15 : 18))
    func width(_ text: String) -> Double { canvas.width(text, size: Shared.smallSize) }
    let each = failed.compactMap { election, x -> (text: String, x: Double)? in
      let end =
        starts.filter { $0 > x + (election.outcome == .failed ? together : 0) }.min().map { $0 - 6 } ?? axis.end
        + Metrics.columnGap
      let wordings = episodes.isSplit(election) ? ["split vote", "split"] : ["no majority", "failed"]
      return wordings.first { x + width($0) <= end }.map { ($0, x) }
    }
    // Also those in which a node behind a cut has stood earlier, as the number of the one that is won counts them.
    let unwon = run.row.facts.elections.count { election in
      [.split, .failed].contains(election.outcome)
        && election.candidacies.contains { story.contains($0.start) && !time.isTornOut($0.start) }
    }
    let all = "\(Wording.count(unwon, "election", digits: true)) without a winner\(axis.cuts(run.row) ? " so far" : "")"
    for (text, x) in each.count == failed.count ? each : [(all, min(first, axis.end - width(all)))] {
      canvas.text(
        text, size: Shared.smallSize, color: canvas.theme.ask, at: Point(x, y), Tag(.label, style: "no winner"))
    }
    return y - 5
  }

  /// Behind the lane of each node that stays ``ComparisonData/Row/undecided``, where there is room.
  mutating func drawUndecided(in run: CompactRun) {
    let (undecided, words) = (run.row.undecided, "undecided")
    guard let time = run.time, !axis.cuts(run.row), Metrics.nameStep(run.gap) == 1,
      time.end + 8 + canvas.width(words, size: Shared.smallSize) <= axis.end + 18
    else { return }
    for (node, y) in zip(run.nodes, run.positions) where undecided.contains(node) {
      canvas.text(
        words, size: Shared.smallSize, weight: .medium, color: canvas.theme.fail, at: Point(time.end + 8, y + 4),
        Tag(.label, node: run.row.run.timeline.name(node), style: "undecided"))
    }
  }

  /// Above the lanes; returns the y below.
  mutating func drawAccount(of row: ComparisonData.Row, from top: Double) -> Double {
    guard row.lesson.isEmpty, !row.account.isEmpty else { return top }
    return draw(laneNames.adopted(in: row.account, about: row.facts), from: top + 10, isTriangle: false) - 9
  }

  /// Under the name of its lane, where that is the last; returns the y below, or 0.
  mutating func drawManager(of run: CompactRun) -> Double {
    guard let node = run.row.facts.transaction?.manager, node == run.nodes.last, Metrics.nameStep(run.gap) == 1,
      let y = run.positions.last
    else {
      return 0
    }
    canvas.text(
      run.row.facts.dialect.words[.manager].one, size: Shared.smallSize, color: canvas.theme.muted,
      at: Point(names, y + 16), anchor: .end, Tag(.roleWord, node: run.row.run.timeline.name(node), style: "manager"))
    return y + 23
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
    return Wording.called(name.tamed(to: 120))
      + (laneNames.isNumbered && laneNames[name].hasPrefix("#") ? " (\(laneNames[name]))" : "")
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
    var sentences = ValuePlot.briefKey(to: plots)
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
    let isWhole =
      sheet.options.from == nil && sheet.options.nodes.isEmpty && data.tears.isEmpty
      && !data.rows.contains(where: axis.cuts)
    let echoes = yardstick != nil && isWhole && data.rows.allSatisfy(\.hasUpkeep) ? Self.shownByLanes : []
    if let names = column?.leftOut.filter({ !echoes.contains($0) }), !names.isEmpty {
      sentences.append(Wording.alsoDifferent(names))
    }
    return sentences.filter { !$0.isEmpty }.joined(separator: " ")
  }
}

extension ComparisonData.Row {
  /// The nodes that run at the end of a run of ballots without knowing its decision, where all are to learn it.
  var undecided: [NodeID] {
    guard hasBallots, !facts.decided.isEmpty, !facts.isImported,
      !facts.header.settings.contains(where: { $0.key == "learners" && $0.value != "all" })
    else { return [] }
    let others = Set(facts.decided.map(\.node) + facts.outages.filter(\.stretch.isOpen).map(\.node))
    return facts.nodeIDs.filter { !others.contains($0) && facts.isHonest($0) }
  }
}

extension Outcome {
  /// Its words, broken after their first comma.
  var lines: [String] {
    guard let comma = words.firstRange(of: ", ") else { return [words] }
    return [words[..<comma.lowerBound] + ",", String(words[comma.upperBound...])]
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
