import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Time runs right, to scale from end to end; every message is drawn; the busiest part is enlarged below.
struct StripForm {
  private let story: DrawnRun
  private let options: FigureOptions
  private let order: [NodeID]
  /// Replies of routine traffic, left out of the overview when there is much of it.
  private let hiddenReplies: Set<Int>
  private let zoomed: ZoomPanel?
  /// Where the plots begin.
  private let start: Double

  init(_ story: DrawnRun, _ options: FigureOptions, _ canvas: Canvas) {
    self.story = story
    self.options = options
    order = LaneOrder.arranged(story.nodes, cuts: story.facts.cuts.map(\.sides))
    // Where one value is decided, every acceptance counts; without votes for a leader, they are a phase of their own.
    let isPhase = story.dialect.capabilities.has(.slots) && !story.dialect.capabilities.hasVotes
    hiddenReplies =
      story.arrows.count > 60 && !story.dialect.capabilities.has(.decree) && !isPhase
      ? Set(story.arrows.filter { $0.messageClass == .ok && $0.isRoutine }.map(\.message)) : []
    start = RightFrame.plotStart(story, canvas)
    let busiest =
      options.enlargements
      ? ZoomWindow.busiest(in: story, width: options.width - start - Metrics.rightEnd) : nil
    zoomed = busiest.flatMap { [order, start] in
      ZoomPanel($0, of: story, order: order, start: start, width: options.width)
    }
  }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let page = Page(width: options.width)
    var y = page.drawHeader(
      SpaceTimeFigure.headline(story, options),
      SpaceTimeFigure.subtitle(story, options, direction: "Time runs right."), on: &canvas)
    let callouts = SpaceTimeFigure.callouts(story, options, most: 9)
    let discs = Discs(callouts, enlarged: [zoomed?.shown].compactMap { $0 })

    let overview = RightFrame(
      story, order: order, from: story.from, to: story.to, start: start, width: options.width,
      gap: RightFrame.overviewGap(order.count))
    let annotations = AnnotationRow(options.annotations, story, overview.time, canvas)
    let top = y
    y += annotations.height
    let strip = LeaderStrip(story: story, time: overview.time)
    strip.draw(from: y, on: &canvas)
    y = MemberRow(story, overview.time).draw(from: y + strip.height, on: &canvas)
    let cuts = CutRow(story: story, order: order, time: overview.time)
    y = cuts.draw(from: y, isUnderStrip: strip.rows > 0, on: &canvas)
    let arrows = story.arrows.filter { !hiddenReplies.contains($0.message) && !isCutOffRoutine($0) }
    let style = Panel.Style(
      paper: canvas.theme.paper, ribbon: Metrics.rightRibbon, isOverview: true,
      labels: zoomed == nil ? .rare : .none, labelsWithTerm: true)
    var panels: [Panel] = []
    let (panel, bottom) = overview.drawPanel(
      style, arrows, discs.above, from: y, shade: zoomed?.shown, page, on: &canvas)
    panels.append(panel)
    y = bottom
    annotations.draw(from: top, to: bottom - 26, on: &canvas)
    if let zoomed {
      let (panel, bottom) = zoomed.draw(under: overview, discs.inside.joined(), from: y, page, on: &canvas)
      panels.append(panel)
      y = bottom
    }
    y = page.drawNotes(callouts.map(\.text), from: y + 14, on: &canvas)
    var legend = Legend.entries(panels, on: canvas)
    if let entry = strip.unprovenEntry(canvas.theme) { legend.append(entry) }
    if let note = leftOut { legend.append(note) }
    y = page.drawLegend(legend, from: y + 10, on: &canvas)
    return SpaceTimeFigure.finish(canvas, story, options, height: y, account: account(panels), panels: panels)
  }

  /// A reply that the overview leaves out is drawn all the same when the enlargement shows it.
  private func account(_ panels: [Panel]) -> Scene.MessageAccount {
    var account = Scene.MessageAccount()
    account.total = story.total
    let missing = Set(story.arrows.map(\.message)).subtracting(panels.flatMap(\.arrows).map(\.arrow.message))
    let hidden = hiddenReplies.union(story.arrows.filter(isCutOffRoutine).map(\.message))
    account.folded = missing.intersection(hidden).count
    // What leaves at the very end has no room on the page.
    account.outside = story.outside + missing.subtracting(hidden).count
    account.drawn = account.total - account.outside - account.folded
    return account
  }

  /// What the overview does not draw, as an entry of the legend.
  private var leftOut: Page.LegendEntry? {
    let left = story.arrows.filter { hiddenReplies.contains($0.message) || isCutOffRoutine($0) }
    let count = Set(left.map(\.message)).count
    guard count > 0 else { return nil }
    let what = "routine \(left.allSatisfy { $0.messageClass == .ok } ? count == 1 ? "reply" : "replies" : "messages")"
    let place = zoomed == nil ? "" : " in the overview"
    let words = "\(count.formattedWithSeparators) \(what) \(count == 1 ? "is" : "are") not drawn\(place)"
    return Page.LegendEntry(words: words, swatchWidth: -7) { _, _ in }
  }

  /// A routine message that the end of the run cuts off would be a fragment without a meaning.
  private func isCutOffRoutine(_ arrow: Arrow) -> Bool {
    story.arrows.count > 60 && arrow.fate == .onItsWay && (arrow.messageClass == .ok || arrow.messageClass == .append)
  }
}
