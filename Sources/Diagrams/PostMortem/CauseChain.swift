import Facts
import Scenes
import Telling
import Timelines

/// The steps of a post-mortem as a table: when and what, and under these the place and the words of the line that says so.
struct CauseChain {
  private let finding: PostMortemTelling.Finding?
  /// The rows under each number.
  private let entries: [[Row]]
  /// One for each entry, but for the first ones if they lie before the axis.
  let discs: [Discs.Disc]

  private struct Row {
    var time: String
    var text: Prose
    /// "n3.log:121"; nil for what was concluded.
    var place: String?
    /// What stands beside that, longest first.
    var quotes: [String] = []
    /// Between which instants it lies, and why that is all that is known.
    var inference: String?
    var principle: String?
  }

  /// - Parameter quote: What a line of the logs says; nil for one that is not at hand.
  init(
    _ callouts: [Callout], under finding: PostMortemTelling.Finding?, _ facts: RunFacts, _ time: TimeMap,
    quoting quote: (SourceLine) -> String?
  ) {
    let (evidence, words) = (LogEvidence(of: facts), Wording(facts))
    let earlier = callouts.prefix { $0.at < time.windows.first?.from ?? .zero }
    let groups = Self.groups(of: Array(callouts.dropFirst(earlier.count)), on: time)
    self.finding = finding
    discs = Discs.each(
      of: groups.map { group in
        group[0].tellsHandover ? group[0] : group.filter { $0.node != nil }.max { $0.weight < $1.weight } ?? group[0]
      })
    let unit = TickStep.fitting(scale: time.scale, spacing: TimeAxis.spacing, upTo: time.windows.last?.to ?? .zero).unit
    var cited: Set<SourceLine> = []
    entries = (earlier.map { [$0] } + groups).map { group in
      var said: Set<String> = []
      return group.map { callout in
        let inference = evidence.inference(behind: callout)
        var row = Row(
          time: (inference == nil ? "" : "≈ ") + words.instant(callout.at, inMilliseconds: unit != "s"),
          text: callout.text, inference: inference,
          principle: callout.principle)
        if let inference, !said.insert(inference).inserted { row.inference = nil }
        // Of remarks that rest on one line, the weightiest cites it.
        guard let line = evidence.line(for: callout),
          !group.contains(where: { $0.weight > callout.weight && evidence.line(for: $0) == line }),
          cited.insert(line).inserted
        else { return row }
        row.place = evidence.place(of: line)
        row.quotes =
          evidence.beginsProcess(line, at: callout.at)
          ? ["This log shows a new start."] : quote(line).map { Quotation($0).forms.map { "“\($0)”" } } ?? []
        return row
      }
    }
  }

  /// Remarks on one node, or on a handover, whose discs would have one place share a number. An author's words stand alone.
  private static func groups(of callouts: [Callout], on time: TimeMap) -> [[Callout]] {
    callouts.reduce(into: []) { groups, callout in
      let group = (groups.last ?? []) + [callout]
      guard (2...4).contains(group.count), !group.contains(where: { $0.isAuthors || $0.tellsLoss }),
        group[0].tellsHandover || Set(group.compactMap(\.node)).count <= 1,
        abs(time.position(callout.at) - time.position(group[0].at)) < 2 * Metrics.calloutRadius
      else { return groups.append([callout]) }
      groups[groups.count - 1] = group
    }
  }

  // MARK: Drawing

  /// In pixels: from the disc to the time, from that to the words, between entries, and between small lines.
  private static let (indent, gutter, air, leading) = (26.0, 12.0, 7.0, 16.0)
  /// A wider place has a line of its own; in pixels.
  private static let widestPlace = 100.0
  /// In letters, as any line of a remark.
  private static let longestQuote = 75

  /// Returns the y below it.
  func draw(
    from y: Double, left: Double, right: Double, inTwoColumns: Bool = false, _ page: Page, on canvas: inout Canvas
  ) -> Double {
    guard !entries.isEmpty || finding != nil else { return y }
    let top = drawFinding(from: y + 8, left: left, right: right, page, on: &canvas)
    guard inTwoColumns else { return draw(entries.indices, from: top, left: left, right: right, page, on: &canvas) }
    let middle = (left + right) / 2
    var trial = canvas
    let heights = entries.indices.map {
      draw($0..<$0 + 1, from: 2 * Self.air, left: left, right: middle - Self.gutter, page, on: &trial)
    }
    let split =
      heights.indices.first { heights[..<$0].reduce(0, +) > heights[($0 + 1)...].reduce(0, +) } ?? heights.count
    return max(
      draw(0..<split, from: top, left: left, right: middle - Self.gutter, page, on: &canvas),
      draw(split..<entries.count, from: top, left: middle + Self.gutter, right: right, page, on: &canvas))
  }

  /// Some of the entries in a column; returns the y below it.
  private func draw(
    _ part: Range<Int>, from top: Double, left: Double, right: Double, _ page: Page, on canvas: inout Canvas
  ) -> Double {
    var baseline = top
    let widths = entries.joined().map { row in
      let place = canvas.width(row.place ?? "", size: Metrics.labelSize)
      return max(canvas.width(row.time, size: Metrics.labelSize), place <= Self.widestPlace ? place : 0)
    }
    let start = left + Self.indent + (widths.max() ?? 0) + Self.gutter
    for (index, rows) in zip(part, entries[part]) {
      if case let number = index + 1 - (entries.count - discs.count), number > 0 {
        page.drawDisc(number, at: Point(left + Metrics.calloutRadius, baseline - 4), on: &canvas)
      }
      for (row, before) in zip(rows, [nil] + rows.map(\.time)) {
        if row.time != before { drawAside(row.time, canvas.theme.muted, before: Point(start, baseline), on: &canvas) }
        baseline = draw(row, at: Point(start, baseline), width: right - start, page, on: &canvas) + 2
      }
      baseline += Self.air
    }
    return baseline - 2 * Self.air
  }

  /// The question, the parts of its answer as a sum, and the heading of the steps; returns the baseline of the first row.
  private func drawFinding(from baseline: Double, left: Double, right: Double, _ page: Page, on canvas: inout Canvas)
    -> Double
  {
    guard let finding else { return baseline }
    let size = Metrics.laneNameSize
    let question = canvas.wrap(.strong(finding.question), size: size, width: right - left, color: canvas.theme.ink)
    var place = Point(left, draw(question, at: Point(left, baseline), size: size, leading: 20, on: &canvas))
    for (index, part) in finding.parts.enumerated() {
      let lines = page.lines(of: index == 0 ? part : "+ " + part, width: right - left, canvas: canvas)
      let width = lines.joined().reduce(0) { $0 + canvas.width($1.string, size: Metrics.noteSize, weight: $1.weight) }
      if index > 0, place.x + width > right { place = Point(left, place.y + Metrics.noteLeading) }
      let next = draw(lines, at: place, size: Metrics.noteSize, leading: Metrics.noteLeading, on: &canvas)
      place = Point(place.x + width + 4, next - Metrics.noteLeading)
    }
    let below = place.y + Metrics.noteLeading + 2 * Self.air
    guard !entries.isEmpty else { return below }
    // The steps are no part of that answer.
    canvas.text(
      "What happened", size: size, weight: .semibold, color: canvas.theme.ink, at: Point(left, below), Tag(.note))
    return below + Metrics.noteLeading + Self.air
  }

  /// All but its time; returns the next baseline.
  private func draw(_ row: Row, at start: Point, width: Double, _ page: Page, on canvas: inout Canvas) -> Double {
    let (size, theme) = (Metrics.labelSize, canvas.theme)
    let text = page.lines(of: row.text, width: width, canvas: canvas)
    let below = Point(start.x, draw(text, at: start, size: Metrics.noteSize, leading: Metrics.noteLeading, on: &canvas))
    var small = quote(of: row, width: width, canvas).map { [[TextRun($0, color: theme.muted)]] } ?? []
    if let place = row.place, small.isEmpty || canvas.width(place, size: size) > Self.widestPlace {
      small.insert(
        [TextRun(canvas.clippedBefore(place, size: size, weight: .regular, width: width), color: theme.append)], at: 0)
    } else if let place = row.place {
      drawAside(place, theme.append, before: below, on: &canvas)
    }
    for case (let words?, let color) in [(row.inference, theme.muted), (row.principle, theme.ink)] {
      small += canvas.paragraph(Prose(words), size: size, width: width, color: color)
    }
    return draw(small, at: below, size: size, leading: Self.leading, on: &canvas)
  }

  /// The longest form that one line holds; else as many words of the shortest.
  private func quote(of row: Row, width: Double, _ canvas: Canvas) -> String? {
    func fits(_ text: String) -> Bool {
      text.count <= Self.longestQuote && canvas.width(text, size: Metrics.labelSize) <= width
    }
    guard let shortest = row.quotes.last else { return nil }
    if let whole = row.quotes.first(where: fits) { return whole }
    let heads = (1...Self.longestQuote).reversed().map { shortest.prefix($0) }
    let atWords = heads.filter { ($0.last == " " || $0.last == "(") && $0.count > Self.longestQuote / 3 }
    return (atWords + heads).lazy.map { "\($0)…”" }.first(where: fits)
  }

  private func drawAside(_ words: String, _ color: Color, before start: Point, on canvas: inout Canvas) {
    canvas.text(
      words, size: Metrics.labelSize, color: color, at: start - Point(Self.gutter, 0), anchor: .end, Tag(.note))
  }

  /// Returns the next baseline.
  private func draw(_ lines: [[TextRun]], at start: Point, size: Double, leading: Double, on canvas: inout Canvas)
    -> Double
  {
    for (index, runs) in lines.enumerated() {
      canvas.add(
        .text(canvas.line(runs, size: size, at: start + Point(0, Double(index) * leading))), Tag(.note), in: .text)
    }
    return start.y + Double(lines.count) * leading
  }
}
