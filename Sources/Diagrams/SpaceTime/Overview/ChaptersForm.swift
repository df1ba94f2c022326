import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// A run of many nodes as two plots one below the other: an attempt that fails and a later one that succeeds, or the two ``Rows`` of a run
/// without a gist.
///
/// Those who ask in the first attempt answer in the second: on one order of lanes the lines of either would run behind ribbons. Each has its own.
struct ChaptersForm {
  private struct Plot {
    /// On its lanes, and for its time.
    let overview: Overview
    let zoom: ZoomPanel
    let heading: Prose
  }

  private let overview: Overview
  private let plots: [Plot]
  @Boxed private var whole: DrawnRun

  /// Between plots, in pixels.
  private static let air = 22.0

  /// Nil where the run has no such ``Chapter``s, a fault or a note, or loses a message by chance outside them.
  init?(_ plain: Overview, in whole: DrawnRun) {
    let story = plain.story
    guard plain.options.nodes.isEmpty, plain.options.enlargements, story.firstFault == nil, story.facts.notes.isEmpty,
      let chapters = Chapter.ofBallots(in: plain) ?? Chapter.ofTwoElections(in: plain)
    else { return nil }
    let told = plain.withoutRemarks(sparedBy: chapters[1].passage)
    plots = chapters.compactMap { chapter in
      let arranged = told.onLanes(of: chapter.passage)
      guard let zoom = arranged.enlargement(of: chapter.passage), zoom.frame.time.folds.isEmpty,
        let limited = arranged.limited(to: zoom.part, on: zoom.frame.time)
      else { return nil }
      return Plot(overview: limited.telling(of: zoom.arrows), zoom: zoom, heading: chapter.heading(in: story))
    }
    let drawn = plots.flatMap(\.zoom.arrows)
    guard plots.count == 2, plots[0].zoom.shown.to < plots[1].zoom.shown.from,
      story.dialect.capabilities.has(.decree) || plots.flatMap(\.overview.callouts).count == told.callouts.count,
      whole.arrows.allSatisfy({ !$0.isLost || drawn.contains($0) })
    else { return nil }
    // The row of all ballots shows where a proposer turns to another value.
    let pause = plots[0].zoom.part.to...max(plots[1].zoom.part.from, plots[0].zoom.part.to)
    let turns = told.telling(of: []).callouts.filter { turn in
      turn.tellsAdoption && pause.lowerBound < turn.at && turn.at < pause.upperBound
    }
    (overview, self.whole) = (told.with(plots[0].overview.callouts + turns + plots[1].overview.callouts), whole)
  }

  /// Of a run without a gist; nil where it has no ``Rows``, or a remark lies on neither.
  init?(rowsOf plain: Overview, in whole: DrawnRun) {
    guard let rows = Rows(of: plain), let zooms = rows.panels, zooms[0].shown.to < zooms[1].shown.from else {
      return nil
    }
    let told = rows.overview.explaining(only: zooms.flatMap(\.arrows))
    let pause = zooms[1].shown.from - zooms[0].shown.to
    let titles = ["At first", pause < whole.typicalLatency ? "Then" : "\(pause) later"]
    plots = zip(zooms, titles).compactMap { zoom, title in
      let heading = Prose([
        .init(title, strong: true), .init(zoom.witness.map { ", " + whole.viewpoint(of: $0) } ?? ""),
      ])
      return told.limited(to: zoom.part, on: zoom.frame.time).map { Plot(overview: $0, zoom: zoom, heading: heading) }
    }
    guard plots.count == 2, plots.flatMap(\.overview.callouts).count == told.callouts.count else { return nil }
    (self.overview, self.whole) = (told, whole)
  }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let (page, options) = (overview.page, overview.options)
    let isComplete = plots.map(\.zoom.arrows.count).reduce(0, +) == whole.arrows.count
    let hasSummary = overview.story.showsGist && overview.story.dialect.capabilities.has(.decree)
    let way =
      (isComplete ? "" : SpaceTimeFigure.gistReading)
      + (hasSummary ? "Time runs right." : "Time runs right, and on in the second plot.")
    let subtitle = SpaceTimeFigure.subtitle(overview.story, options, direction: way)
    var y = page.drawHeader(SpaceTimeFigure.headline(overview.story, options), subtitle, on: &canvas)
    var (panels, discs) = ([Panel](), Discs.each(of: overview.remarks)[...])
    if hasSummary {
      let between = discs.filter { disc in !plots.contains { $0.zoom.part.contains(disc.at) } }
      discs.removeAll { disc in between.contains { $0.first == disc.first } }
      let (panel, bottom) = drawBallots(with: Array(between), from: y, on: &canvas)
      (panels, y) = ([panel], bottom + Self.air)
    }
    for (index, plot) in plots.enumerated() {
      let top = draw(heading: plot.heading, from: y, on: &canvas)
      // That nobody can write during an election that fails, its heading says.
      let rows = index == 0 && overview.story.showsGist ? top : plot.overview.drawRows(from: top, on: &canvas)
      var style = plot.overview.style(ribbon: Metrics.rightZoomRibbon, labels: .all, hasBars: false, below: top)
      (style.isOverview, style.terms, style.axisName) = (false, plot.zoom.terms, index == 0 ? nil : "second plot")
      (style.witness, style.backdrop) = (plot.zoom.witness, plot.zoom.backdrop)
      style.oddValue = whole.facts.liars.isEmpty ? panels.last?.rivals.first?.arrow.detail : nil
      style.setsOffCrashes = whole.hasCrossesLikeCrashes(among: plots.flatMap(\.zoom.arrows))
      // In a gist, an answer without its request would be a riddle.
      if overview.story.showsGist, !plot.zoom.part.localEvents.contains(where: { $0.event.kind == .request }) {
        style.hasClients = false
      }
      let own = Array(discs.prefix { plot.zoom.part.contains($0.at) })
      discs = discs.dropFirst(own.count)
      let (panel, bottom) = plot.zoom.frame.drawPanel(style, plot.zoom.arrows, own, from: rows, page, on: &canvas)
      panels.append(panel)
      y = bottom + (index == 0 ? Self.air : 0)
    }
    let part = whole.part(from: plots[0].zoom.shown.from, to: plots[1].zoom.shown.to)
    let drawn = Set(panels.flatMap { $0.arrows + $0.backdrop }.map(\.arrow.message))
    let leftOut = Legend.entry(
      counting: whole.arrows.filter { !drawn.contains($0.message) }, of: whole.facts,
      besides: part.endsLeftOut(of: whole),
      opening: "not drawn")
    let height = overview.drawFoot(panels, votes: nil, own: ([], leftOut), from: y, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, part, options, height: height, account: part.account(of: panels, with: plots.flatMap(\.zoom.arrows)),
      panels: panels, of: whole)
  }

  /// Returns the y below it.
  private func draw(heading: Prose, from y: Double, on canvas: inout Canvas) -> Double {
    let page = overview.page
    let lines = page.lines(of: heading, width: page.right - page.left, canvas: canvas)
    page.draw(note: lines, at: Point(page.left, y + 10), on: &canvas)
    return y + 5 + Double(lines.count) * Metrics.noteLeading
  }

  /// All ballots on the lanes of their proposers, without messages.
  private func drawBallots(with discs: [Discs.Disc], from y: Double, on canvas: inout Canvas) -> (Panel, Double) {
    let story = overview.story
    let (proposers, first) = (story.facts.elections.flatMap(\.candidates), plots[0].zoom.frame.order)
    let rivals = (first + overview.order.filter { !first.contains($0) }).filter(proposers.contains)
    let heading = Prose([
      .init(story.isDuel ? "The whole duel" : "All \(story.dialect.words[.era].many)", strong: true),
      .init(", without \(story.isDuel ? "its" : "their") messages; what is shaded is enlarged below"),
    ])
    let top = draw(heading: heading, from: y, on: &canvas)
    let window = ZoomWindow(from: plots[0].zoom.shown.from, to: plots[1].zoom.shown.to)
    let frame = ZoomPanel(
      changesIn: window, of: story, order: rivals, start: overview.time.start, width: overview.options.width
    ).frame
    var style = overview.style(ribbon: Metrics.rightRibbon, labels: .none, hasBars: false, below: top)
    (style.terms, style.hasClients, style.axisName) = (.own, false, "whole duel")
    return frame.drawPanel(style, [], discs, from: top, shades: plots.map(\.zoom.shown), overview.page, on: &canvas)
  }
}
