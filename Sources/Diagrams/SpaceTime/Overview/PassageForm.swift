import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// A strip whose enlargement holds all that is told of the run. The overview would only say where that is, and is left out.
struct PassageForm {
  private let overview: Overview
  private let zoom: ZoomPanel
  private let bystanders: Bystanders?
  @Boxed private var whole: DrawnRun

  /// Nil where a cut does more than abort a transaction or outlast all messages of a decision, or where a remark, an outage, a client, an election or a loss by chance lies outside the enlargement,
  /// but for an aftermath or the end of such a cut; or a client in a tear; or where nobody can write to the end, long after it.
  init?(_ zoom: ZoomPanel, under overview: Overview, in whole: DrawnRun) {
    let (facts, shown) = (whole.facts, zoom.shown.from...zoom.shown.to)
    let changes = (facts.elections.map(\.start) + facts.leaderships.map(\.stretch.from)).filter(overview.story.contains)
    let heals = facts.cuts.map(\.stretch.to).filter { $0 > shown.upperBound }
    let told = overview.callouts.filter { !$0.isAftermath && !heals.contains($0.at) }
    let sequels =
      facts.outages.filter { !$0.stretch.isOpen }.map(\.stretch.to) + facts.requests.flatMap(\.attempts).map(\.at)
    let isDecided = whole.isDecidedBesideCut(during: shown)
    // What follows when all that the headline says has happened need not be seen.
    let isOver = overview.story.caption.callouts.last?.isAftermath == true
    let instants =
      told.map(\.at) + changes + facts.outages.map(\.stretch.from) + facts.notes.map(\.at)
      + facts.unwritable.filter { $0.isOpen && !isDecided }.map { $0.to - whole.typicalLatency * 4 }
      + sequels.filter { !isOver || $0 <= shown.upperBound }
    guard !whole.keepsEnds, facts.cuts.isEmpty || isDecided || whole.isAbortedByCut(during: shown),
      instants.allSatisfy(shown.contains),
      !facts.requests.flatMap(\.attempts).contains(where: { shown.contains($0.at) && zoom.frame.time.isFolded($0.at) }),
      whole.arrows.allSatisfy({ !$0.isLost || $0.isDoomed || zoom.arrows.contains($0) }),
      let limited = overview.limited(to: zoom.part, on: zoom.frame.time)
    else { return nil }
    let absent = Set(overview.order).subtracting(zoom.frame.order)
    // A row for one node would take the room of its lane.
    bystanders = absent.count > 1 ? Bystanders(absent, below: zoom.frame.order, of: overview.story) : nil
    (self.overview, self.zoom, self.whole) = (limited, zoom, whole)
  }

  /// Those with neither a lane nor a place in the row below: the overview would have had them.
  private func nodesLeftOut(of panel: Panel) -> [String] {
    let absent = whole.nodes.filter { panel.lanes[$0] == nil && bystanders?.nodes.contains($0) != true }
    guard absent.count == 1 else { return absent.isEmpty ? [] : ["\(absent.count) nodes"] }
    let name = whole.timeline.name(absent[0])
    return [name.count <= 12 ? "node \(name)" : "one node"]
  }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let isComplete = zoom.arrows.count == whole.arrows.count
    let (top, rows) = overview.drawHead(reading: isComplete ? "" : SpaceTimeFigure.gistReading, on: &canvas)
    var style = overview.style(ribbon: Metrics.rightZoomRibbon, labels: .all, hasBars: false, below: top)
    (style.isOverview, style.terms) = (false, zoom.terms)
    style.setsOffCrashes = whole.hasCrossesLikeCrashes(among: zoom.arrows)
    var frame = zoom.frame
    frame.bystanders = bystanders
    let discs = Discs.each(of: overview.remarks)
    let (panel, bottom) = frame.drawPanel(style, zoom.arrows, discs, from: rows, overview.page, on: &canvas)
    let drawn = Set((panel.arrows + panel.backdrop).map(\.arrow.message))
    let leftOut = Legend.entry(
      counting: whole.arrows.filter { !drawn.contains($0.message) }, of: whole.facts,
      besides: whole.part(from: zoom.shown.from, to: zoom.shown.to).endsLeftOut(of: whole) + nodesLeftOut(of: panel),
      opening: "not drawn")
    let height = overview.drawFoot([panel], votes: nil, own: ([], leftOut), from: bottom, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, zoom.part, overview.options, height: height, account: zoom.part.account(of: [panel], with: zoom.arrows),
      panels: [panel], of: whole)
  }
}

extension DrawnRun {
  /// Whether its only fault is a cut that lasts beyond that time, in which its one value is decided and all its messages leave: an overview
  /// would be a wall between empty lanes.
  fileprivate func isDecidedBesideCut(during time: ClosedRange<Instant>) -> Bool {
    dialect.capabilities.has(.decree) && facts.faults.count == 1
      && facts.cuts.first?.stretch.to ?? .zero > time.upperBound
      && !facts.decided.isEmpty && time.contains(facts.decided[0].at)
      && arrows.map(\.start).allSatisfy(time.contains)
  }

  /// Whether its only cut begins in that time, and its transaction is aborted then with no prepared node left waiting: how long one waits,
  /// only an overview shows to scale.
  fileprivate func isAbortedByCut(during time: ClosedRange<Instant>) -> Bool {
    guard hasTwoPhases, isAborted, let transaction = facts.transaction, facts.cuts.count == 1,
      time.contains(facts.cuts[0].stretch.from), let decision = facts.decided.first?.at
    else { return false }
    let soon = decision + typicalLatency * 3
    return transaction.prepared.allSatisfy { (transaction.ends[Int($0.node.index)] ?? .never) <= soon }
  }
}
