import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// How long clients waited: a row for everything that was asked for, from the first request to the answer, over the times in
/// which nobody led.
enum CommandsFigure {
  /// Of more commands, half as many have a row: those that fail, and then the slowest.
  static let mostRows = 40
  static let narrowest = 480.0

  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    guard options.width >= narrowest else { throw .tooNarrow(width: options.width, minimum: narrowest) }
    let waits = Episodes(of: facts).commandFates().flatMap { [$0.begun, $0.over ?? facts.end] }
    let seen = options.narrowed(to: waits, of: facts).window(of: facts)
    guard seen.begin < seen.end else { throw .emptyWindow(from: seen.begin, to: seen.end, end: facts.end) }
    let fates = Episodes(of: seen).commandFates()
    guard !fates.isEmpty else {
      let reason =
        !facts.requests.isEmpty
        ? "no client waits for anything in this window; widen it"
        : facts.isImported
          ? "no line was read as a client's request; a mapping has 'client' for that"
          : "no client asks for anything; a scenario has 'propose' for that"
      throw .nothingToShow(figure: "commands", reason: reason)
    }
    let canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    return CommandsPicture(fates, seen, options, canvas).scene(canvas)
  }
}

/// Lays one picture out.
private struct CommandsPicture {
  let fates: [CommandFate]
  @Boxed private(set) var facts: RunFacts
  let options: FigureOptions
  private let telling: CommandsTelling
  /// Of the widest note, so that none runs out of the page.
  private let notes: Double
  private let undrawn: [CommandFate]
  private let vacancies: [Stretch]

  private static let rowHeight = 26.0
  private static let barHeight = 9.0
  private static let labels = 108.0
  private static let gap = 12.0

  init(_ fates: [CommandFate], _ facts: RunFacts, _ options: FigureOptions, _ canvas: Canvas) {
    let telling = CommandsTelling(fates, facts)
    func rank(_ fate: CommandFate) -> (Int, Elapsed) { (fate.isAmiss ? 1 : 0, (fate.over ?? facts.end) - fate.begun) }
    let most = CommandsFigure.mostRows / (fates.count > CommandsFigure.mostRows ? 2 : 1)
    let ranked = fates.indices.sorted { rank(fates[$0]) > rank(fates[$1]) }
    undrawn = ranked.dropFirst(most).map { fates[$0] }
    let drawn = ranked.prefix(most).sorted().map { fates[$0] }
    (self.fates, self.facts, self.options, self.telling) = (drawn, facts, options, telling)
    notes = drawn.map { canvas.width(telling.note(on: $0), size: Metrics.labelSize) }.max() ?? 0
    // Whoever proposes a single value leads nobody.
    vacancies = facts.dialect.capabilities.has(.decree) ? [] : facts.withoutCurrentLeader
  }

  private var plot: (start: Double, end: Double) {
    (Metrics.margin + Self.labels, options.width - Metrics.margin - notes - Self.gap)
  }
  private var scale: Double { (plot.end - plot.start) / Double(max(1, (facts.end - facts.begin).microseconds)) }

  private func x(_ time: Instant) -> Double {
    plot.start + scale * Double((min(max(time, facts.begin), facts.end) - facts.begin).microseconds)
  }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let page = Page(options)
    let headline = options.headline ?? telling.headline
    let top = page.drawHeader(headline, options.subtitle ?? telling.subtitle, on: &canvas) - 8
    let bottom = top + Double(fates.count) * Self.rowHeight
    drawVacancies(from: top, to: bottom, on: &canvas)
    for (row, fate) in fates.enumerated() {
      draw(fate, y: top + (Double(row) + 0.5) * Self.rowHeight, on: &canvas)
    }
    canvas.drawTimeAxis(
      of: facts, facts.begin...facts.end, across: plot.start...max(plot.start, plot.end), scale: scale, y: bottom + 4)
    let end = page.drawLegend(legend(canvas.theme), from: bottom + 40, on: &canvas)
    var scene = Scene(width: options.width, height: end.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = headline
    scene.description = telling.description
    scene.messages.total = facts.timeline.messages.count
    scene.messages.outside = scene.messages.total
    return scene
  }

  // MARK: Rows

  private func draw(_ fate: CommandFate, y: Double, on canvas: inout Canvas) {
    let theme = canvas.theme
    let (forms, room) = ([20, 16, 12].map { telling.label(of: fate, limit: $0) }, Self.labels - 14)
    let label =
      forms.first { canvas.width($0, size: Metrics.labelSize) <= room }
      ?? canvas.clipped(forms[2], size: Metrics.labelSize, width: room)
    canvas.text(
      label, size: Metrics.labelSize, color: theme.ink, at: Point(plot.start - Self.gap, y + 4), anchor: .end,
      Tag(.label))
    let start = x(fate.begun)
    let end = max(x(fate.over ?? facts.end), start + 2)
    let bar = Path.rect(Rect(minX: start, minY: y - Self.barHeight / 2, maxX: end, maxY: y + Self.barHeight / 2))
    canvas.fill(
      bar, fate.isAmiss ? theme.failFill : theme.clientFill, Tag(.panel, style: fate.isAmiss ? "open" : "done"),
      in: .band)
    if fate.isAmiss {
      canvas.add(.hatch(bar, Hatch(theme.fail.opacity(0.5), width: 1, gap: 6)), Tag(.mark, style: "open"), in: .band)
    }
    canvas.stroke(bar, fate.isAmiss ? theme.fail : theme.client, width: 1, Tag(.bar, style: "edge"), in: .lane)
    let attempts = Crowding(
      fate.request.attempts.map { ClientRequest.Attempt(at: $0.at - $0.waited, node: $0.node) }.sorted { $0.at < $1.at }
        .filter { (facts.begin...facts.end).contains($0.at) },
      most: RowCapacity.each(of: fates.count), in: facts.begin...facts.end, place: x
    ) { Stretch(from: $0.at, to: $0.at) }
    for crowd in attempts.crowds {
      let band = Rect(minX: x(crowd.stretch.from) - 1, minY: y - 7, maxX: x(crowd.stretch.to) + 1, maxY: y + 7)
      canvas.drawCrowd(band, words: crowd.words(counting: "requests"), in: .head)
    }
    for attempt in attempts.singles.filter(findsNodeDown) {
      canvas.drawMiss(at: Point(x(attempt.at), y), Tag(.mark, style: "asked in vain"))
    }
    for attempt in attempts.singles where !findsNodeDown(attempt) {
      canvas.fill(
        .circle(Point(x(attempt.at), y), radius: 3.2), theme.ink, Tag(.mark, style: "asked"), in: .mark,
        hint: "asked of \(facts.name(attempt.node)) at \(attempt.at)")
    }
    if let committed = fate.committed, committed <= facts.end {
      let place = x(committed)
      canvas.stroke(
        .line(Point(place, y - 8), Point(place, y + 8)), theme.yes, width: 2.2, Tag(.mark, style: "committed"),
        in: .mark, hint: "\(facts.dialect.words[.commit].done) at \(committed)")
    }
    canvas.text(
      telling.note(on: fate), size: Metrics.labelSize, color: fate.isAmiss ? theme.fail : theme.muted,
      at: Point(plot.end + Self.gap, y + 4), Tag(.note))
  }

  // MARK: Time

  private func drawVacancies(from top: Double, to bottom: Double, on canvas: inout Canvas) {
    func area(_ stretch: Stretch) -> Rect {
      Rect(minX: x(stretch.from), minY: top, maxX: max(x(stretch.to), x(stretch.from) + 1), maxY: bottom)
    }
    let all = Crowding(vacancies, most: RowCapacity.alone, in: facts.begin...facts.end, place: x) { $0 }
    for crowd in all.crowds { canvas.drawCrowd(area(crowd.stretch), words: [], in: .ground) }
    for stretch in all.singles {
      canvas.fill(.rect(area(stretch)), canvas.theme.panel, Tag(.panel, style: "no leader"), in: .ground)
    }
  }

  private func findsNodeDown(_ attempt: ClientRequest.Attempt) -> Bool {
    facts.outages.contains {
      $0.isDown && $0.provenance == .logged && $0.node == attempt.node && $0.stretch.from < attempt.at
        && $0.stretch.holds(at: attempt.at)
    }
  }

  private func legend(_ theme: Theme) -> [Page.LegendEntry] {
    let attempts = fates.flatMap(\.request.attempts).filter { (facts.begin...facts.end).contains($0.at) }
    var entries: [Page.LegendEntry] = []
    if !attempts.allSatisfy(findsNodeDown) {
      let words = fates.contains(where: \.request.hasCrossedNetwork) ? "reaches a node" : "asked"
      entries.append(
        Page.LegendEntry(words: words, swatchWidth: 8) { canvas, point in
          canvas.fill(.circle(Point(point.x + 4, point.y), radius: 3.2), theme.ink, Tag(.legend), in: .mark)
        })
    }
    if attempts.contains(where: findsNodeDown) {
      entries.append(
        Page.LegendEntry(words: "finds its node down", swatchWidth: 8) {
          $0.drawMiss(at: $1 + Point(4, 0), Tag(.legend))
        })
    }
    if fates.contains(where: { $0.committed != nil }) {
      entries.append(
        Page.LegendEntry(words: facts.dialect.words[.commit].done, swatchWidth: 4) { canvas, point in
          canvas.stroke(
            .line(Point(point.x + 2, point.y - 8), Point(point.x + 2, point.y + 8)), theme.yes, width: 2.2,
            Tag(.legend), in: .mark)
        })
    }
    if fates.contains(where: { $0.done != nil }) {
      entries.append(swatch("until the answer", theme.clientFill, theme.client))
    }
    if fates.contains(where: \.isAmiss) {
      entries.append(
        swatch(
          "\(Wording.refused(isImported: facts.isImported)) or not answered", theme.failFill, theme.fail,
          isHatched: true))
    }
    if !vacancies.isEmpty {
      entries.append(
        swatch(
          "no \(vacancies == facts.leaderless ? "" : "current ")\(facts.dialect.word(.leader))", theme.panel,
          theme.panel))
    }
    return entries + (undrawn.isEmpty ? [] : [.note(telling.note(onUndrawn: undrawn))])
  }

  private func swatch(
    _ words: String, _ fill: Color, _ edge: Color, isHatched: Bool = false
  ) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 18) { canvas, point in
      let area = Path.rect(Rect(minX: point.x, minY: point.y - 5, maxX: point.x + 18, maxY: point.y + 5))
      canvas.fill(area, fill, Tag(.legend), in: .mark)
      if isHatched { canvas.add(.hatch(area, Hatch(edge.opacity(0.5), width: 1, gap: 6)), Tag(.legend), in: .mark) }
      canvas.stroke(area, edge, width: 1, Tag(.legend), in: .mark)
    }
  }
}
