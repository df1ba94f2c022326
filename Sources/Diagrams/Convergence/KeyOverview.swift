import Facts
import Scenes
import Telling
import Timelines

/// All of a run to scale, above the enlargement of one incident: its faults, and for each key one row with its writes, when the replicas
/// differ in it, and on what they agree in between.
struct KeyOverview {
  @Boxed private(set) var story: DrawnRun
  private let page: Page
  private let rows: [ContentRow]
  /// Where the plot may begin, right of the titles.
  private let start: Double
  /// The keys in which replicas differ in the enlargement; where it is of lost writes, only theirs.
  let enlarged: [KeyHistory]
  /// Why the others are not enlarged: "all agree on x and y meanwhile"; nil without any.
  private let spared: String?

  /// More keys than these have one row together, and so have keys with names of more pixels.
  private static let most = (keys: 7, name: 110.0)
  /// From row to row.
  private static let pitch = Metrics.stripHeight + 7

  init(
    _ story: DrawnRun, _ store: Replication, _ histories: [KeyHistory], enlarging part: ClosedRange<Instant>,
    losses: [LostWrite], page: Page,
    _ canvas: Canvas
  ) {
    func width(_ row: ContentRow) -> Double { canvas.width(Self.title(of: row), size: Metrics.smallSize) }
    func differs(_ history: KeyHistory) -> Bool { story.seen.differences(in: history).contains { $0.meets(part) } }
    let (differing, losing) = (histories.filter(differs), Set(losses.filter { part.contains($0.at) }.map(\.key)))
    (self.story, self.page) = (story, page)
    enlarged = differing.filter { losing.isEmpty || losing.contains(story.timeline.text($0.key)) }
    let each = histories.prefix(Self.most.keys).map { ContentRow($0, story.seen) }
    let areNamed = each.count == histories.count && each.allSatisfy { width($0) <= Self.most.name }
    rows = areNamed ? each : [ContentRow(store, histories, story.seen)]
    start = page.left + rows.map(width).reduce(32, max) + 8
    let agreed = histories.filter { !differs($0) }
    let others = agreed.map { story.timeline.text($0.key).tamed(to: 160) }
    let keys = areNamed && others.joined().count <= 12 ? Wording.join(others) : Wording.count(others.count, "key")
    let isOfRunning = agreed.contains { $0.apart.contains { $0.meets(part) } }
    spared =
      enlarged.count < differing.count
      ? "only \(enlarged.count == 1 ? "the key that loses" : "the keys that lose") a write here"
      : others.isEmpty ? nil : "all \(isOfRunning ? "that run " : "")agree on \(keys) meanwhile"
  }

  private static func title(of row: ContentRow) -> String {
    row.values.isEmpty ? row.title : "key \(row.title.tamed(to: 160))"
  }

  /// Draws itself, the discs and `notes` that the `panel` has no place for, and the funnel to it; returns the y at which the panel begins.
  func draw(
    above panel: ContentsPanel, notes: [Annotation], from head: Double, _ drawn: inout ContentRows.Drawn,
    on canvas: inout Canvas
  )
    -> Double
  {
    let detail = panel.frame.time
    let left = max(start, detail.start)
    let time = TimeMap(story, without: [], foldWidth: 0, start: left, length: detail.end - left)
    let frame = RightFrame(story, order: [], time: time, gap: 0)
    let discs = Dictionary(grouping: Discs.each(of: panel.callouts).filter { !panel.story.contains($0.at) }) { disc in
      rows.firstIndex { $0.title == panel.words.key(of: panel.callouts[disc.first - 1]) } ?? 0
    }
    let annotations = AnnotationRow(notes.filter { !panel.story.contains($0.at) }, story, time, canvas)
    let top = head + annotations.height
    let cuts = CutRow(story: story, order: [], time: time)
    var y = cuts.isEmpty ? top - 4 : cuts.draw(from: top, isUnderStrip: false, on: &canvas) - LeaderStrip.air - 2
    y = AbsenceStrip(story: story, time: time).draw(from: y, &drawn, on: &canvas) + 9
    for (index, row) in rows.enumerated() {
      if let own = discs[index] {
        _ = frame.drawDiscs(own, y: y + 7, reach: 12, page, on: &canvas)
        y += 23
      }
      draw(row, time, from: y, &drawn, on: &canvas)
      y += Self.pitch
    }
    annotations.draw(from: head, to: y, on: &canvas)
    let axes = Axes(orientation: .right, time: time, lanes: [], positions: [])
    TimeAxis(story: story, axes: axes, numbersEveryWindow: false).draw(at: y, on: &canvas)
    return Funnel(overview: time, detail: detail, remark: spared).draw(across: (top - 4)...y, on: &canvas)
  }

  // MARK: Rows

  private func draw(
    _ row: ContentRow, _ time: TimeMap, from top: Double, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas
  ) {
    let (theme, baseline) = (canvas.theme, top + Metrics.stripHeight / 2 + 4)
    canvas.text(
      Self.title(of: row), size: Metrics.smallSize, color: theme.ink, at: Point(time.start - 8, baseline), anchor: .end,
      Tag(.label))
    let marks = drawWrites(of: row, time, at: top + 1, &drawn, on: &canvas)
    func rect(_ stretch: Stretch) -> Rect {
      let (from, to) = (time.position(stretch.from), time.position(stretch.to))
      return Rect(minX: from, minY: top, maxX: max(to, from + 1.5), maxY: top + Metrics.stripHeight)
    }
    func label(_ stretch: Stretch, _ wordings: [String], _ style: String) {
      guard let room = Intervals.longestGap(in: rect(stretch).minX...rect(stretch).maxX, without: marks),
        let words = wordings.first(where: {
          canvas.width($0, size: Metrics.smallSize) + 7 <= room.upperBound - room.lowerBound
        })
      else { return }
      drawn.note(words)
      canvas.text(
        words, size: Metrics.smallSize, color: theme.ink, at: Point((room.lowerBound + room.upperBound) / 2, baseline),
        anchor: .middle,
        Tag(.stripText, style: style))
    }
    let differences = Crowding(
      row.apart.filter { $0.meets(story.window) }, most: RowCapacity.alone / 2, in: story.window, place: time.position,
      stretch: \.self)
    let apart = (differences.singles + differences.crowds.map(\.stretch)).sorted { $0.from < $1.from }
    for same in Stretch.gaps(between: apart, from: story.from, until: story.to) {
      canvas.fill(.rect(rect(same)), theme.yesFill, Tag(.strip, style: "same"), in: .band)
      label(same, agreement(in: row, during: same), "agreed")
    }
    for stretch in differences.singles {
      ContentLook.apart.draw(rect(stretch), Tag(.strip, style: "differ"), on: &canvas)
      label(
        stretch, (stretch.isOpen || stretch.from < story.from ? [] : ["differ for \(stretch.length)"]) + ["differ"],
        "differing")
    }
    for crowd in differences.crowds {
      canvas.drawCrowd(rect(crowd.stretch), words: [])
    }
  }

  /// "agree on 4", and its shorter forms. Replicas that stay down may hold something else.
  private func agreement(in row: ContentRow, during same: Stretch) -> [String] {
    let held = row.keepers.map { node in
      (node: node, contents: row.contents(of: node, at: max(same.from, same.to - Elapsed(microseconds: 1))))
    }
    let down = story.seen.lastingFalls.map(\.node)
    if held.isEmpty { return down.isEmpty ? ["agree"] : ["all that run agree", "the rest agree"] }
    let contents = (held.first { !down.contains($0.node) } ?? held[0]).contents
    let values = contents > 0 && !row.values.isEmpty ? row.wordings(of: contents, marksTwins: false) : []
    // "Agree on nothing" would say the opposite.
    func upon(_ value: String) -> String { ["nothing", "deleted"].contains(value) ? ": \(value)" : " on \(value)" }
    guard held.allSatisfy({ $0.contents == contents }) else {
      return values.flatMap { ["all that run agree\(upon($0))", "the rest agree\(upon($0))"] } + [
        "all that run agree", "the rest agree",
      ]
    }
    return values.isEmpty ? ["agree"] : values.flatMap { ["agree\(upon($0))", $0] }
  }

  /// Writes that would hide each other have one mark, that of a lost one if there is any. Returns the room that the marks take.
  private func drawWrites(
    of row: ContentRow, _ time: TimeMap, at y: Double, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas
  ) -> [ClosedRange<Double>] {
    let writes = story.timeline.nodeIDs.flatMap { row.writes(of: $0, in: story) }.sorted { $0.at < $1.at }
    var marks: [ClosedRange<Double>] = []
    for write in writes.filter({ $0.cause == .lostWrite }) + writes.filter({ $0.cause != .lostWrite }) {
      let (x, reach) = (time.position(write.at), write.cause.reach)
      guard !marks.contains(where: ((x - reach + 2)...(x + reach - 2)).overlaps) else {
        drawn.hasSharedMarks = true
        continue
      }
      drawn.causes.insert(write.cause)
      write.cause.draw(at: Point(x, y + (reach - 4) / 2), kind: .mark, node: nil, on: &canvas)
      marks.append((x - reach)...(x + reach))
    }
    return marks
  }
}
