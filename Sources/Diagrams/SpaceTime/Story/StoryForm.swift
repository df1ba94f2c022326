import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Time runs down; every message is drawn, or every key message, and fan-outs are labelled; quiet time and repeats are folded; remarks stand beside.
struct StoryForm {
  @Boxed private var story: DrawnRun
  /// The same with its prelude and epilogue.
  @Boxed private var whole: DrawnRun
  private let options: FigureOptions
  private let plan: StoryPlan
  private let callouts: [Callout]

  /// Runs with more messages are no stories, however much of them repeats.
  private static let mostBeforeFolding = 4_000
  /// Nor are runs in which so much else happens.
  private static let mostSigns = (usual: 250, forced: 1_000)
  /// Of so many of a hundred fan-outs a message has to bear words; more where lanes have moved closer for the remarks, fewer
  /// in a gist, where most are answers that look like the one beside them.
  private static let leastLabelled = (usual: 75, narrow: 85, gist: 66)
  /// Two rounds from all to all among four nodes have more messages, and some line is near the end of another in any case.
  private static let mostEasedAmongFour = 16
  /// Pixels between two lanes that the name of a message cannot have: ribbons, heads and air.
  private static let besideName = 36.0

  /// Nil when the run is no story: it has too many messages, lanes or folds, or a cut (walls read better when time runs right); it
  /// is too long for a page at a scale at which arrows are slanted, or too crowded for words. `isForced` waives all but the impossible.
  /// A ``LongChain`` may be a story where its run is none.
  static func scene(_ whole: DrawnRun, _ options: FigureOptions, _ canvas: Canvas, isForced: Bool) -> Scene? {
    let brief = options.enlargements && !whole.keepsEnds ? whole.withoutRoutineEnd : nil
    guard (brief ?? whole).arrows.count <= mostBeforeFolding,
      !whole.hasMoreSigns(than: isForced ? mostSigns.forced : mostSigns.usual, hasClients: true)
    else { return nil }
    if whole.keepsEnds {
      return bundled(whole, in: whole, options, canvas)
        ?? layout(of: whole, in: whole, options, canvas, isForced: isForced)?.scene
    }
    // In a strip the client has a lane for its tries.
    if whole.isRetried, whole.nodes.count > 4, options.enlargements, !isForced { return nil }
    let air = Elapsed(microseconds: whole.typicalLatency.microseconds / 2)
    let story =
      whole.showsGist
      ? whole.withoutPrelude.withoutEpilogue.withoutLulls : brief ?? whole.withoutSilentEnd(air: air) ?? whole
    func thinned(_ run: DrawnRun?) -> Scene? {
      run.flatMap { layout(of: $0, in: whole, options, canvas, isForced: false)?.scene }
    }
    func chain() -> Scene? { options.enlargements && options.nodes.isEmpty ? thinned(whole.alongLongChain) : nil }
    if options.enlargements, let busy = story.withoutUpkeep, let scene = thinned(busy) ?? chain() { return scene }
    if let scene = bundled(story, in: whole, options, canvas) { return scene }
    if options.enlargements, let scene = thinned(story.asWitnessed) { return scene }
    let few = options.enlargements ? story.withFewParticipants : nil
    // A gist has been thinned already.
    if !story.showsGist, let scene = thinned(few) { return scene }
    return layout(of: story, in: whole, options, canvas, isForced: isForced)?.scene
      ?? (story.showsGist ? thinned(few) : nil)
      ?? chain()
  }

  /// The story with its listeners in a bundle, or on all lanes where they are two and that is nearly as clear: a bundle of two takes nearly
  /// the room of their lanes. Nil where there are no listeners, or it is no story even without them.
  private static func bundled(_ story: DrawnRun, in whole: DrawnRun, _ options: FigureOptions, _ canvas: Canvas)
    -> Scene?
  {
    guard options.enlargements, let speakers = story.withoutListeners,
      let bundled = layout(of: speakers, in: whole, options, canvas, isForced: false)
    else { return nil }
    let isPair = speakers.nodes.count + 2 == story.nodes.count
    let all = isPair ? layout(of: story, in: whole, options, canvas, isForced: false) : nil
    return all.flatMap { $0.cost < bundled.cost + StoryFlaws.costOfBundle ? $0.scene : nil } ?? bundled.scene
  }

  /// The best way to lay `part` out, with what its ``StoryFlaws`` cost; that is infinite where it is only the first that will do.
  private static func layout(
    of part: DrawnRun, in whole: DrawnRun, _ options: FigureOptions, _ canvas: Canvas, isForced: Bool
  ) -> (scene: Scene, cost: Double)? {
    let begun = (part.from == whole.from ? whole.endOfSilence : nil).map { part.part(from: $0, to: part.to) } ?? part
    let story = (options.enlargements ? begun.withoutShreddedEnd : nil) ?? begun
    if !isForced {
      let isCut = story.facts.cuts.contains { $0.stretch.from < story.to && $0.stretch.to > story.from }
      let most =
        story.isDistilled ? SpaceTimeFigure.mostDistilledLanes : SpaceTimeFigure.mostStoryLanes
      guard story.nodes.count <= most, !isCut, !story.hasBurstOfRequests else { return nil }
    }
    let callouts = SpaceTimeFigure.callouts(story, options).inOrderOfCrosses(in: story)
    var first: Scene?
    var best: (form: StoryForm, scene: Scene, panels: [Panel], cost: Double)?
    for way in StoryPlan.ways(for: story, options, hasRemarks: !callouts.isEmpty, isForced: isForced) {
      if let best, best.cost <= way.handicap + StoryFlaws.negligible { break }
      guard let plan = way.plan() else { continue }
      let told = callouts.filter { !plan.hides($0) }
      // Among many lanes, how the run begins has no place for a disc to point at.
      let worthADisc = told.filter { !$0.setsScene || story.nodes.count <= 3 }
      let form = StoryForm(
        story: story, whole: whole, options: options, plan: plan,
        callouts: plan.grid.hasMargin ? told.withoutEchoes : story.numbered(worthADisc))
      guard let (scene, panels) = form.scene(canvas, budget: best.map { $0.cost - way.handicap } ?? .infinity) else {
        continue
      }
      // Where time runs right, names have room to be whole.
      let isWide = plan.order.count > SpaceTimeFigure.mostStoryLanes || story.witness != nil
      if isWide, !isForced, !form.hasWholeNames(scene) { continue }
      guard form.isLabelled(scene, panels) else {
        if !plan.grid.hasMargin || story.nodes.count <= 3 { first = first ?? scene }
        continue
      }
      guard way.handicap.isFinite else { return (form.mended(scene, panels, canvas), .infinity) }
      let cost = way.handicap + StoryFlaws.cost(of: panels, in: scene)
      if cost < best?.cost ?? .infinity { best = (form, scene, panels, cost) }
    }
    return best.map { ($0.form.mended($0.scene, $0.panels, canvas), $0.cost) }
      ?? first.flatMap { isForced ? ($0, .infinity) : nil }
  }

  /// Its scene; where that is not sound, the story at a slightly smaller scale at which it is, if there is one.
  private func mended(_ scene: Scene, _ panels: [Panel], _ canvas: Canvas) -> Scene {
    if StoryFlaws.isSound(panels, in: scene) { return scene }
    for share in [0.93, 0.86, 0.79] {
      let form = StoryForm(
        story: story, whole: whole, options: options, plan: plan.flattened(to: share), callouts: callouts)
      guard let (flatter, panels) = form.scene(canvas) else { continue }
      if StoryFlaws.isSound(panels, in: flatter), form.isLabelled(flatter, panels) { return flatter }
    }
    return scene
  }

  /// Whether the name of each lane stands above it, in however many lines.
  private func hasWholeNames(_ scene: Scene) -> Bool {
    plan.order.map(story.timeline.name).allSatisfy { name in
      let lines = scene.items.compactMap { item -> String? in
        if case .text(let text) = item.shape, item.tag.kind == .laneName, item.tag.node == name {
          text.string
        } else {
          nil
        }
      }
      return lines.joined().filter { !$0.isWhitespace } == name.filter { !$0.isWhitespace }
    }
  }

  /// Whether enough messages have found room for their words.
  private func isLabelled(_ scene: Scene, _ panels: [Panel]) -> Bool {
    let fans = panels.map { $0.fanOuts(labelledIn: scene.items) }
    let (labelled, all) = (fans.reduce(0) { $0 + $1.labelled }, fans.reduce(0) { $0 + $1.all })
    if plan.grid.hasMargin, story.nodes.count > 3 {
      // Of many answers that look alike, one with words speaks for the others.
      let isNamed = panels.allSatisfy {
        $0.namesEveryType(in: scene.items) && $0.broadcasts(unlabelledIn: scene.items) == 0
      }
      if plan.order.count > SpaceTimeFigure.mostStoryLanes
        || isNamed && story.isDistilled && story.timeline.nodes.count > 4
      {
        return isNamed
      }
      let least = story.isDistilled ? Self.leastLabelled.gist : Self.leastLabelled.narrow
      return labelled * 100 >= all * least && panels.allSatisfy { $0.namesEveryType(in: scene.items) }
    }
    // Time that runs right has no more room for the words of a few messages.
    return labelled * 100 >= all * Self.leastLabelled.usual || all <= 12 && story.nodes.count <= 5
  }

  // MARK: Layout

  /// Nil where the flaws of its lines alone cost the `budget`: most of the work is in placing the words.
  ///
  /// - Parameter isComplete: whether pale lines are known to make up for all that is spared.
  private func scene(_ blank: Canvas, budget: Double = .infinity, isComplete: Bool = false) -> (Scene, [Panel])? {
    var canvas = blank
    let page = Page(options)
    let drawn = Set(plan.columns.flatMap(\.arrows).map(\.message))
    let mesh =
      plan.columns.count == 1
      ? Mesh(of: story, beside: drawn, on: TimeMap(plan.columns[0].time, scale: plan.scale, start: 0)) : nil
    let woven = drawn.union(mesh?.arrows.map(\.message) ?? [])
    let spared = story.showsKeyMessages ? whole.arrows.filter { !woven.contains($0.message) } : []
    let reading =
      mesh.map { "Arrows: \(story.viewpoint(of: $0.witness)). " }
      ?? (spared.isEmpty || isComplete ? "" : story.reading(from: story.witness))
    let way =
      reading + (plan.columns.count > 1 ? "Time runs down, and on in the second column." : "Time runs down.")
    let subtitle = SpaceTimeFigure.subtitle(story, options, direction: way)
    let top = page.drawHeader(SpaceTimeFigure.headline(story, options), subtitle, on: &canvas)
    var panels: [Panel] = []
    var bottom = top
    for index in plan.columns.indices {
      guard let (panel, end) = drawColumn(index, from: top, page, budget: budget, on: &canvas) else { return nil }
      panels.append(panel)
      bottom = max(bottom, end)
    }
    mesh?.draw(behind: panels[0], on: &canvas)
    let pale = Set(panels.flatMap(\.backdrop).map(\.arrow.message))
    let undrawn = spared.filter { !pale.contains($0.message) }
    // Its subtitle has said that some are left out.
    if undrawn.isEmpty, !spared.isEmpty, !isComplete { return self.scene(blank, budget: budget, isComplete: true) }
    bottom = LogExcerpt(of: story, width: options.width)?.draw(from: bottom + 18, page, on: &canvas) ?? bottom
    if !plan.grid.hasMargin, !callouts.isEmpty {
      bottom = page.drawRemarks(callouts, of: story, from: bottom + 26, on: &canvas)
    }
    let leftOut = Legend.entry(
      counting: undrawn, of: story.facts,
      besides: story.chosen == nil || story.isDistilled ? [] : leftOut(besideChainIn: panels), opening: "not drawn",
      lacksAnswers: panels.contains(where: \.hasSilentNode))
    let others = [mesh?.legend(on: panels[0]), listeners?.legend(in: story, on: canvas)].compactMap(\.self)
    let backlog = story.showsKeyMessages ? 0 : story.repliesToBacklog.count { !drawn.contains($0.message) }
    let replies = Wording.count(backlog, "more reply", plural: "more replies", digits: true)
    let waited: [Page.LegendEntry] = backlog == 0 ? [] : [.note("not drawn: \(replies) to what had waited")]
    bottom = page.drawLegend(
      Legend.entries(panels, on: canvas) + others + leftOut + waited + Legend.entry(ofIdleNodesIn: story),
      from: bottom + 20,
      on: &canvas)
    let account = story.account(of: panels, with: plan.columns.flatMap(\.arrows), texture: mesh?.arrows.count ?? 0)
    // The picture is of the whole run, with bands for its ends; its axis is that of the story.
    let scene = SpaceTimeFigure.finish(
      canvas, story, options, height: bottom, account: account, panels: panels, of: whole)
    return (scene, panels)
  }

  /// Those for which a gist has no lanes, although they have messages.
  private var listeners: Bystanders? {
    story.showsGist || story.hub != nil
      ? Bystanders(Set(whole.nodes).subtracting(plan.order), below: plan.order, of: story) : nil
  }

  /// The nodes and the signs that the story of a ``LongChain`` leaves out.
  private func leftOut(besideChainIn panels: [Panel]) -> [String] {
    let absent = whole.nodes.filter { !story.nodes.contains($0) }
    let signs = Signs(whole, isOverview: false, hasClients: true).marked.count - panels.flatMap(\.marks).count
    let names = absent.prefix(12).map { story.name(of: $0, within: 12) }.joined(separator: ", ")
    let lanes = Wording.count(absent.count, "lane", digits: true) + (names.count > 24 ? "" : " (\(names))")
    return (absent.isEmpty ? [] : [lanes]) + (signs > 0 ? [Wording.count(signs, "event", digits: true)] : [])
  }

  /// Draws names, lanes, axis, and the remarks or their discs; returns the y below them.
  private func drawColumn(_ index: Int, from top: Double, _ page: Page, budget: Double, on canvas: inout Canvas)
    -> (Panel, Double)?
  {
    let (column, grid) = (plan.columns[index], plan.grid)
    let (run, width) = (column.run, options.width / Double(grid.columns))
    // The words under the names stand clear of the first pill.
    let voters = plan.columns.flatMap { column in
      story.nodes.map { LaneVoters(of: $0, in: column.run).lines(width: grid.laneGap - 12, canvas).count }
    }
    let ends = StoryEnds(of: story, in: whole)
    let start =
      top + ends.roomAbove + (story.nodes.contains { LaneTitle(of: $0, in: story) != nil } ? 51 : 38) + Double(
        voters.max() ?? 0)
      * LaneVoters.leading
    let order = plan.order
    let time = TimeMap(column.time, scale: plan.scale, start: start)
    // Long numbers on the axis push the lanes aside.
    let shifts = plan.columns.map {
      let numbers = Panel.tickWidth(TimeMap($0.time, scale: plan.scale, start: start), $0.run, canvas)
      return max(0, numbers - (Metrics.downAxis - 8 - 12))
    }
    let shift = shifts[index]
    let left = shift + Double(index) * (width - 10)
    // Where two lanes leave room, what clients ask for gets it.
    let hasClients = story.localEvents.contains { $0.event.kind == .request && $0.event.node == order.first }
    let room =
      (story.showsGist || story.hasTwoPhases || order.count > 3 ? roomForClients(canvas) : 0)
      + (listeners == nil ? 0 : Bystanders.width)
    let firstLane = grid.firstLane + left + room + (grid.hasMargin && order.count == 2 && hasClients ? 40 : 0)
    let gap = grid.laneGap - (room + (grid.hasMargin ? 0 : shift)) / Double(max(order.count - 1, 1))
    let even = Axes(
      orientation: .down, time: time, lanes: order, positions: places(from: firstLane, gap: gap, canvas))
    var style = Panel.Style(
      paper: canvas.theme.paper, ribbon: Metrics.downRibbon, isOverview: false, labels: .all,
      labelsWithTerm: story.passesNumbersOn, quotesNotes: !grid.hasMargin)
    style.witness = story.witness
    style.setsOffCrashes = story.hasCrossesLikeCrashes(among: plan.columns.flatMap(\.arrows))
    let lastLane = even.positions.last ?? firstLane
    let margin = story.stamps == nil ? 34 : Metrics.downNotesGap - 2
    let area = Rect(minX: Metrics.downAxis + left + 2, minY: start - 8, maxX: lastLane + margin, maxY: time.end + 6)
    // Words under the names need their room.
    let mayEase = voters.allSatisfy { $0 == 0 } && order.count > (column.arrows.count > Self.mostEasedAmongFour ? 4 : 3)
    let found = panel(on: even, style, mayEase: mayEase, budget: budget, canvas) { [canvas] in
      Panel(run, axes: $0, style: $1, arrows: column.arrows, area: area, canvas: canvas)
    }
    guard let panel = found else { return nil }
    let axes = panel.axes
    // Names are cut alike in all columns: for the one whose lanes are closest.
    let slack = grid.hasMargin ? 0 : (shifts.reduce(0, max) - shift) / Double(max(order.count - 1, 1))
    panel.shadeWitness(from: top, on: &canvas)
    drawNames(of: run, axes, top, slack: slack, on: &canvas)
    let own = Discs.each(of: grid.hasMargin ? [] : callouts).filter {
      $0.at >= run.from && ($0.at < run.to || run.to == story.to)
    }
    let x = grid.columns == 1 ? options.width - 28 : lastLane + 28
    let notes = SideNotes(
      grid.hasMargin ? callouts : [], of: story, beside: panel, page, x: lastLane + Metrics.downNotesGap, canvas)
    let phases = Phases(of: run)?.draw(from: Metrics.downAxis + left + 4, time, .down, on: &canvas) ?? []
    // A disc may stand a little beyond the end of the plot, but not on a band.
    let band = own.isEmpty ? [] : [ends.band(below: panel)].compactMap(\.self)
    let inset = phases.isEmpty ? 30 : Phases.breadth + 26
    let bundle = listeners?.draw(atX: Metrics.downAxis + left + inset, baseline: top + 16, time, story, on: &canvas)
    var lowest = 0.0
    panel.draw(
      on: &canvas, avoiding: phases + band + [bundle].compactMap(\.self) + notes.ties, with: own, page
    ) { [panel] discs, canvas in
      let boxes = drawDiscs(discs, at: x, beside: panel, page, on: &canvas)
      lowest = boxes.map(\.center.y).max() ?? 0
      return boxes
    }
    panel.drawAxis(at: Metrics.downAxis + left, on: &canvas)
    notes.draw(page, on: &canvas)
    let end = ends.draw(at: panel, isFirst: index == 0, isLast: index == plan.columns.count - 1, on: &canvas)
    // Several discs at the end of the run reach below its last instant.
    return (panel, max(end, notes.bottom, lowest - 2))
  }

  /// The panel on `axes` or on eased ones, without cells and pills that mislead; nil where its lines cost the `budget` on either.
  private func panel(
    on axes: Axes, _ style: Panel.Style, mayEase: Bool, budget: Double, _ canvas: Canvas,
    laying lay: (Axes, Panel.Style) -> Panel
  ) -> Panel? {
    func plain(_ first: Panel) -> Panel {
      var (panel, style) = (first, style)
      if panel.hasMisleadingCell {
        style.hasCells = false
        panel = lay(panel.axes, style)
      }
      guard story.showsGist, plan.columns.count == 1, panel.hasMisleadingPill else { return panel }
      style.terms = .ofCandidates
      // Without pills on the voters, only its words say which of two rivals asks with the higher number.
      let asked = Set(plan.columns[0].arrows.filter { $0.messageClass == .ask }.map(\.term))
      if asked.count > 1, !story.dialect.capabilities.votesOnce { style.labelsWithTerm = true }
      return lay(panel.axes, style)
    }
    let even = lay(axes, style)
    let eased = mayEase && plan.columns.count == 1 && even.walls.isEmpty ? LaneSpacing(of: even).eased : nil
    let other = eased.map { lay($0, style) }
    let panels = ([even] + [other].compactMap(\.self)).map(plain)
    guard budget.isInfinite || panels.contains(where: { StoryFlaws.cost(ofLinesIn: $0) < budget }) else { return nil }
    // Some lanes have moved closer, which must not cost many words.
    let isEased = other.map { $0.letters(on: canvas) * 6 >= even.letters(on: canvas) * 5 } ?? false
    return panels[isEased ? 1 : 0].withClearBackdrop(on: canvas)
  }

  /// What the first of many lanes, or that of a transaction, moves to the right, so that the words of its clients have room beside the axis.
  private func roomForClients(_ canvas: Canvas) -> Double {
    let asked = story.localEvents.map(\.event).filter { $0.kind == .request && $0.node == plan.order.first }
    let widths = asked.map { canvas.width(story.timeline.text($0.label), size: Metrics.labelSize, weight: .semibold) }
    // Beside a plain line words have room on either side.
    let most = story.facts.hasRoles ? 46.0 : 16
    return widths.max().map { min(max($0 - 12, 20), most) } ?? 0
  }

  /// Where the lanes stand. In a gist two neighbours move apart for the name of the only message of its type, and the others closer.
  private func places(from first: Double, gap: Double, _ canvas: Canvas) -> [Double] {
    var gaps = StoryPlan.gaps(between: plan.order, in: story, mean: gap)
    let types = Dictionary(grouping: plan.columns.flatMap(\.arrows), by: \.type)
    for arrow in plan.columns.flatMap(\.arrows) where story.showsGist && types[arrow.type]?.count == 1 {
      let ends = [arrow.source, arrow.target].compactMap(plan.order.firstIndex).sorted()
      guard arrow.messageClass == .other, ends[1] == ends[0] + 1 else { continue }
      let more = min(
        canvas.width(arrow.type, size: Metrics.labelSize, weight: .semibold) + Self.besideName - gaps[ends[0]],
        gap * 0.6)
      guard more > 0 else { continue }
      gaps = gaps.indices.map { gaps[$0] + ($0 == ends[0] ? more : -more / Double(gaps.count - 1)) }
      break
    }
    return gaps.reduce(into: [first]) { $0.append($0[$0.count - 1] + $1) }
  }

  private func drawNames(of run: DrawnRun, _ axes: Axes, _ top: Double, slack: Double, on canvas: inout Canvas) {
    let names = axes.lanes.map { story.timeline.name($0) }
    // From the last lane of the last column to the edge of the page.
    let further =
      Double(plan.columns.count { $0.run.from > run.from }) * (options.width / Double(plan.grid.columns) - 10)
    let edge = min(axes.positions[0], options.width - further - axes.positions[axes.positions.count - 1])
    let closest = zip(axes.positions, axes.positions.dropFirst()).map { $1 - $0 }.min()
    let room = min(closest.map { $0 - slack - 12 } ?? 200, 2 * (edge - 8))
    let heads = LaneHeads(of: axes, in: story.timeline, room: room, most: 2 * (edge - 8), baseline: top + 16, canvas)
    heads.draw(on: &canvas)
    for (index, (node, x)) in zip(axes.lanes, axes.positions).enumerated() {
      let name = names[index]
      let title = LaneTitle(of: node, in: story)
      title?.draw(of: name, at: Point(x, top + 30), anchor: .middle, on: &canvas)
      let voters = LaneVoters(of: node, in: run)
      let first = Point(x, top + (title == nil ? 30 : 43))
      voters.draw(voters.lines(width: room, canvas), at: first, anchor: .middle, on: &canvas)
    }
  }

  // MARK: Remarks

  /// Discs in a column, each at its instant, or below the one before and tied to its instant. Returns what labels keep off.
  private func drawDiscs(
    _ discs: [Discs.Disc], at x: Double, beside panel: Panel, _ page: Page, on canvas: inout Canvas
  ) -> [Rect] {
    var (boxes, y) = ([Rect](), -Double.infinity)
    for disc in discs {
      let anchor = panel.place(of: callouts[disc.first - 1])
      y = max(anchor, y + 21)
      if y > anchor + 0.5 {
        let tie = Segment(Point(x - 20, anchor), Point(x - Metrics.calloutRadius, y))
        canvas.stroke(.line(tie.start, tie.end), canvas.theme.rule, width: 1, Tag(.connector), in: .lane)
        boxes.append(tie.bounds.inset(by: -1))
      }
      page.drawDisc(disc.first, at: Point(x, y), on: &canvas)
      boxes.append(Rect(center: Point(x, y), width: 2 * Metrics.calloutRadius, height: 2 * Metrics.calloutRadius))
    }
    return boxes
  }
}

extension Panel {
  /// How many letters of labels find room.
  fileprivate func letters(on canvas: Canvas) -> Int {
    var trial = canvas
    _ = drawLabels(on: &trial, avoiding: [])
    return trial.items.reduce(0) { sum, item in
      if case .text(let text) = item.shape, item.tag.kind == .label { sum + text.string.count } else { sum }
    }
  }
}
