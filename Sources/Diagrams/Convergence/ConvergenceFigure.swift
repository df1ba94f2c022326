import Facts
import Scenes
import Telling
import Timelines

/// What the replicas of a store hold over time: a row for each key and replica with its value, and the walls of cuts
/// between the replicas. Of more replicas than have room for a row each, how many hold what (``HolderCharts``).
///
/// Few rows stand by replica, many by key (``KeyBlocks``); one set that grows by many writes is counted (``GrowthChart``). Of a run with
/// more incidents than have room side by side, one is enlarged below a ``KeyOverview``.
enum ConvergenceFigure {
  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    let timeline = facts.timeline
    guard !timeline.nodes.isEmpty else { throw .noNodes }
    guard options.width >= 420 else { throw .tooNarrow(width: options.width, minimum: 420) }
    let story = try DrawnRun(timeline, facts, options: options)
    guard let replication = story.seen.contentsOfReplicas() else {
      throw .nothingToShow(
        figure: "convergence",
        reason:
          "no replica tells what it holds; take a run of a store in which a write arrives"
      )
    }
    let canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    let words = ConvergenceTelling(replication, of: story.seen, story.caption)
    let histories = KeyHistory.all(in: story.seen)
    if replication.isPartial, !histories.contains(where: { $0.keepers.contains(where: story.nodes.contains) }) {
      throw .nothingToShow(
        figure: "convergence", reason: "none of these nodes keeps a key by then; choose other --nodes or a later --to")
    }
    let whole = ContentsPanel(story, replication, histories, words, options, canvas)
    guard options.enlargements, let part = whole.partToEnlarge(among: histories) else {
      guard whole.fits else {
        throw .nothingToShow(
          figure: "convergence", reason: "the copies change too often for one plot; choose a part with --from and --to")
      }
      return scene(of: whole, below: nil, options, canvas)
    }
    let overview = KeyOverview(
      story, replication, histories, enlarging: part, losses: words.losses, page: Page(options), canvas)
    let enlarged = ContentsPanel(
      story, part: part, replication, overview.enlarged,
      ConvergenceTelling(replication, of: story.seen, story.caption, enlarging: part), options, canvas)
    return scene(of: enlarged, below: overview, options, canvas)
  }

  private static func scene(
    of panel: ContentsPanel, below overview: KeyOverview?, _ options: FigureOptions, _ canvas: Canvas
  ) -> Scene {
    var (canvas, drawn) = (canvas, ContentRows.Drawn())
    let (page, headline) = (Page(options), options.headline ?? panel.words.headline)
    var y = page.drawHeader(headline, options.subtitle ?? panel.words.subtitle, on: &canvas)
    y = overview?.draw(above: panel, notes: options.annotations, from: y, &drawn, on: &canvas) ?? y
    y = panel.draw(from: y, &drawn, on: &canvas)
    let legend =
      ConvergenceLegend.entries(drawn, canvas.theme) + Slits(time: panel.frame.time).legend
      + (panel.omissions + (overview == nil ? panel.quietEnds : [])).map(Page.LegendEntry.note)
    y = page.drawLegend(legend, from: y + 30, on: &canvas)
    y = page.drawKey(panel.key, from: y, on: &canvas)
    y = page.drawNotes(panel.callouts.map(\.text), from: y + (panel.callouts.isEmpty ? 0 : 6), on: &canvas) + 6
    var scene = Scene(width: options.width, height: y.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = headline
    scene.description = (overview?.story ?? panel.story).alt(with: options.annotations)
    scene.messages.total = panel.story.total
    scene.messages.outside = panel.story.total
    return scene
  }
}
