import Facts
import Scenes
import Telling
import Timelines

/// An enlarged part of a run, drawn below its overview: quiet time and repeated rounds are folded, routine that would be in
/// the way is left out, and what is left is labelled.
struct ZoomPanel {
  @Boxed private(set) var part: DrawnRun
  let frame: RightFrame
  private(set) var arrows: [Arrow]
  /// What is not drawn: "routine replies".
  private var omitted: [String]
  private(set) var abdication: Abdication?
  /// What it shows, where no remark need stand in it: "D takes over".
  var subject: String?
  /// The node from whose place its key messages are seen.
  var witness: NodeID?
  /// The messages that are drawn pale behind those.
  var backdrop: [Arrow] = []
  /// Whether what clients ask for is left to their row above the overview, since no remark here tells of it; of a ``Duel`` it would be answers alone.
  private var sparesClients = false

  private static let mostSigns = 250
  private static let mostVotes = 20
  /// Of more messages beside the routine only the gist is shown, among however few lanes.
  private static let mostRare = 30
  /// So many pixels a message should advance.
  private static let goodSlant = 70.0
  private static let leastStampsToScale: Int64 = 5

  /// Nil where so little moves that the enlargement would be tears and nothing between them, or so much that it is as crowded as the whole.
  ///
  /// - Parameter chosen: the messages that it shows, where they are chosen from a gist.
  /// - Parameter width: of the page, or of its part up to the right edge of the panel.
  init?(
    _ window: ZoomWindow, of story: DrawnRun, only chosen: [Arrow]? = nil, order: [NodeID], start: Double,
    width: Double, isBesideAnother: Bool = false
  ) {
    let window = chosen == nil ? window.withoutSilentEnds(in: story) : window
    var part = story.part(from: window.from, to: window.to)
    if part.hasMoreSigns(than: Self.mostSigns, hasClients: !part.hasBurstOfRequests) { return nil }
    if story.allowsGist, part.arrows.count(where: { !$0.isRoutine }) > Self.mostRare { part.showsGist = true }
    let chosen = chosen ?? (part.showsGist ? Gist(of: part).arrows : nil)
    let repeats = chosen == nil ? Rounds.repeats(in: part, minimum: 2) : []
    let hidden = Set(repeats.flatMap(\.arrows))
    let unfolded = chosen ?? part.arrows.enumerated().filter { !hidden.contains($0.offset) }.map(\.element)
    let idle = story.hasRoutineReplies && chosen == nil ? part.idleReplies.union(part.clippedRounds) : []
    let undrawn = unfolded.allSatisfy(idle.contains) ? [] : unfolded.filter(idle.contains)
    self.part = part
    let waiting =
      unfolded.allSatisfy(part.waitsForPause) ? [] : unfolded.filter { part.waitsForPause($0) && !undrawn.contains($0) }
    // A round may begin before the window, and end after it.
    let reach = story.typicalLatency * 3
    let around = story.part(from: max(window.from - reach, story.from), to: min(window.to + reach, story.to))
    let allToAll = chosen == nil ? around.surplusOfAllToAll : []
    let shown = unfolded.filter { !undrawn.contains($0) && !waiting.contains($0) }
    let surplus =
      shown.allSatisfy { allToAll.contains($0.message) } ? [] : shown.filter { allToAll.contains($0.message) }
    // Cut off by the edge, an answer would seem to end on whatever lane is there.
    let late =
      story.sparesCrowds && chosen == nil
      ? shown.filter { $0.isAnswer && $0.fate == .received && $0.landing > window.to && !surplus.contains($0) } : []
    let (aimed, laneless) = (shown.filter { order.contains($0.target) }, shown.filter { !order.contains($0.target) })
    let walled =
      laneless + (story.sparesCrowds && chosen == nil ? StoppedLines(among: aimed, on: order, of: story).brooms : [])
    arrows = shown.filter { !surplus.contains($0) && !late.contains($0) && !walled.contains($0) }
    omitted =
      undrawn.isEmpty
      ? [] : [undrawn.allSatisfy { $0.messageClass == .ok } ? "routine replies" : "some routine messages"]
    if !late.isEmpty { omitted.append("later answers") }
    if !walled.isEmpty { omitted.append("most of what the cut stops") }
    if !waiting.isEmpty { omitted.append("what reaches a paused node later") }
    if !surplus.isEmpty { omitted.append("most of what all send to all") }
    let clients = part.localEvents.map(\.event).filter { $0.kind == .request || $0.kind == .response }
    let told = Set(story.told.map(\.at))
    sparesClients =
      !clients.isEmpty
      && (story.followsAcceptor
        || story.sparesCrowds && story.hasBurstOfRequests && !part.hasBurstOfRequests
          && !clients.contains { told.contains($0.time) })
    // One of two beside each other has no room for it, and the row above says the same.
    if story.showsGist || story.sparesCrowds, width - start > Self.widestCaption || !isBesideAnother {
      omitted += Self.nodes(of: story, without: order)
    }
    if sparesClients { omitted.append("clients") }
    let gap = Self.gap(between: order, of: part)
    let torn = RightFrame(
      part, order: order, from: window.from, to: window.to,
      folding: (arrows, undrawn + waiting + surplus + late + walled, repeats),
      start: start,
      width: width, gap: gap)
    // Tears may leave so little that it would show the rounding of stamps.
    let isTooFine = torn.time.shownLength < (story.stampUnit ?? .zero) * Self.leastStampsToScale
    guard !isTooFine || repeats.isEmpty else { return nil }
    frame =
      isTooFine
      ? RightFrame(part, order: order, from: window.from, to: window.to, start: start, width: width, gap: gap) : torn
    // It has no row for crowds of cuts.
    guard part.cuts(on: frame.time).crowds.isEmpty else { return nil }
    guard 2 * (frame.time.end - frame.time.start) >= width - Metrics.rightEnd - start else { return nil }
  }

  /// "B, G" or "two nodes": those that have no lane among `lanes`, if there are any.
  private static func nodes(of story: DrawnRun, without lanes: [NodeID]) -> [String] {
    let absent = story.timeline.nodeIDs.filter { !(lanes + story.idleNodes).contains($0) }.map(story.timeline.name)
    if absent.isEmpty { return [] }
    return [
      absent.allSatisfy { $0.count <= 8 }
        ? absent.joined(separator: ", ") : Wording.count(absent.count, "node", digits: true)
    ]
  }

  /// From lane to lane, in pixels. Where most lanes are ribbons, lines need more room to be seen between them.
  private static func gap(between lanes: [NodeID], of part: DrawnRun) -> Double {
    let ribbons = lanes.count { Lane($0, in: part).stretches.contains(where: \.condition.isRibbon) }
    let usual = part.isDuel && lanes.count == 3 ? 78.0 : part.showsGist && lanes.count < 10 ? 50 : 42
    return max(usual, 2 * ribbons > lanes.count ? 56 : 0, Metrics.rightZoomGap - 11 * Double(max(lanes.count - 3, 0)))
  }

  /// A moment at which much changes, all to scale, on the lanes on which it does and without messages: those are too quick for it.
  init(changesIn window: ZoomWindow, of story: DrawnRun, order: [NodeID], start: Double, width: Double) {
    let part = story.narrowed(to: order).part(from: window.from, to: window.to)
    (self.part, arrows, omitted) = (part, [], ["messages", "the other nodes"])
    frame = RightFrame(part, order: order, from: window.from, to: window.to, start: start, width: width, gap: 44)
  }

  /// A part of a real cluster's run, all to scale, with the messages of which both ends are logged in it.
  init(loggedIn window: ZoomWindow, of story: DrawnRun, order: [NodeID], start: Double, width: Double) {
    let part = story.part(from: window.from, to: window.to)
    self.part = part
    arrows = part.arrows.filter { $0.fate == .received && window.contains($0.start) && window.contains($0.end) }
    omitted = []
    frame = RightFrame(
      part, order: order, from: window.from, to: window.to, start: start, width: width,
      gap: Self.gap(between: order, of: part))
  }

  /// A part of a chronicle, drawn like the whole but without bars.
  ///
  /// - Parameter lanes: those of the overview.
  init(turmoilIn frame: RightFrame, _ arrows: [Arrow], of lanes: [NodeID]) {
    (part, self.frame, self.arrows) = (frame.story, frame, arrows)
    omitted = ["the routine"] + (lanes == frame.order ? [] : Self.nodes(of: frame.story, without: frame.order))
  }

  /// A chain of messages and timeouts; all but its own `instants` and the faults may be torn out.
  init(
    chain: [Arrow], at instants: [Instant], in window: ZoomWindow, of story: DrawnRun, order: [NodeID], start: Double,
    width: Double
  ) {
    var part = story.narrowed(to: order).part(from: window.from, to: window.to)
    part.showsChains = true
    (self.part, arrows, omitted) = (part, chain, Self.nodes(of: story, without: order))
    let anchors = (instants + part.changes).sorted()
    let breaths = zip(anchors, anchors.dropFirst()).filter { $1 - $0 < story.typicalLatency * 2 }
    var plan = TimeMap.Plan(
      from: window.from, to: window.to, anchors: anchors,
      flights: chain.map { ($0.start, $0.end) } + breaths.map { (from: $0, to: $1) }, repeats: [], margin: 46,
      foldLength: Metrics.rightFold, threshold: 0, maximumFolds: 3, shortestTail: window.to - window.from)
    let length = width - Metrics.rightEnd - start
    var whole = plan
    whole.maximumFolds = 0
    // A wait is better seen whole, as long as messages are still slanted.
    let untorn = TimeMap(whole, start: start, length: length, largestShare: 1)
    let isSlanted = Double(story.typicalLatency.microseconds) * untorn.scale >= 22
    var time = isSlanted ? untorn : TimeMap(plan, start: start, length: length, largestShare: 0.15)
    let halved = part.drawnInstants.filter(time.isAtTear)
    if !halved.isEmpty {
      plan.anchors = (anchors + halved).sorted()
      time = TimeMap(plan, start: start, length: length, largestShare: 0.15)
    }
    frame = RightFrame(part, order: order, time: time, gap: max(Self.gap(between: order, of: part), 54))
  }

  /// All to scale, with the rounds of the leader.
  init(of abdication: Abdication, in story: DrawnRun, order: [NodeID], start: Double, width: Double) {
    let window = abdication.window
    let part = story.narrowed(to: order).part(from: window.from, to: window.to)
    (self.part, self.abdication) = (part, abdication)
    let absent = story.nodes.count - order.count
    omitted = ["replies"] + (absent == 0 ? [] : [absent == 1 ? "the other node" : "the other nodes"])
    frame = RightFrame(part, order: order, from: window.from, to: window.to, start: start, width: width, gap: 70)
    arrows = abdication.rounds(on: order, in: story, frame.time)
  }

  /// The same with the witness of its key messages, and what brings about all else that is seen.
  func seen(by chains: CausalChains) -> ZoomPanel {
    var panel = self
    panel.witness = chains.witness(of: arrows)
    panel.backdrop = chains.backdrop(behind: arrows, on: frame.order, frame.time)
    return panel
  }

  /// Without the refusals that stand in the table, where votes are so many that they hide each other.
  func sparing(_ votes: VoteMatrix?) -> ZoomPanel {
    let tabled = votes?.messages ?? []
    let refusals = arrows.filter { tabled.contains($0.message) && $0.messageClass == .no && $0.fate == .received }
    guard !refusals.isEmpty, arrows.count(where: { tabled.contains($0.message) }) > Self.mostVotes else { return self }
    var panel = self
    panel.arrows.removeAll(where: refusals.contains)
    panel.omitted.append("the table’s refusals")
    return panel
  }

  /// Whether a third of its messages, and two at least, are seen to take time.
  var isSlanted: Bool {
    let whole = arrows.filter { $0.fate == .received && part.contains($0.start) && part.contains($0.landing) }
    let slanted = whole.count { frame.time.position($0.landing) - frame.time.position($0.start) >= DecisiveArrows.hair }
    return slanted >= 2 && slanted * 3 >= whole.count
  }

  /// The same without the lines that others would hide; where all stand upright, with the decisive ones alone.
  var withoutOverprinting: ZoomPanel {
    let decisive = DecisiveArrows(in: part)
    var panel = self
    panel.arrows =
      isSlanted
      ? decisive.apart(arrows, on: frame.order, frame.time)
      : decisive.chosen(among: arrows, on: frame.order, frame.time)
    let count = part.arrows.count - panel.arrows.count
    if count > 0 { panel.omitted.append(Wording.count(count, "other message", digits: true)) }
    return panel
  }

  var isInMilliseconds: Bool {
    TickStep.fitting(scale: frame.time.scale, spacing: TimeAxis.spacing, upTo: part.to).unit == "ms"
  }

  private var hasClients: Bool { !part.hasBurstOfRequests && !sparesClients }

  /// What the panel really shows: the window without the quiet at its ends.
  var shown: (from: Instant, to: Instant) {
    (frame.time.windows.first?.from ?? part.from, frame.time.windows.last?.to ?? part.to)
  }

  /// What it has on all lanes of an overview and untorn, where that takes less than `pixels` there: too few for signs.
  func window(under overview: RightFrame, narrowerThan pixels: Double) -> ZoomWindow? {
    guard frame.order == overview.order, frame.time.folds.isEmpty,
      overview.time.position(shown.to) - overview.time.position(shown.from) < pixels
    else { return nil }
    return ZoomWindow(from: shown.from, to: shown.to)
  }

  /// Whether all of it is there, and to scale.
  func has(_ timeout: Timeout) -> Bool {
    frame.order.contains(timeout.expiry.node)
      && frame.time.windows.contains { $0.from <= timeout.setting.at && timeout.expiry.at <= $0.to }
  }

  /// What it shows, in the parts that an overview tells apart: a gist may tear out more than it keeps.
  func parts(under overview: TimeMap) -> [(from: Instant, to: Instant)] {
    guard part.showsGist || part.showsOutcomes || part.suspectOfRibbons != nil else { return [shown] }
    return frame.time.windows.reduce(into: []) { parts, window in
      if let last = parts.last, overview.position(window.from) - overview.position(last.to) < Self.leastGapBetweenParts
      {
        parts[parts.count - 1].to = window.to
      } else {
        parts.append((window.from, window.to))
      }
    }
  }

  /// In pixels of the overview.
  private static let leastGapBetweenParts = 190.0

  /// Among many lanes, lines may run behind the pills of the followers that they pass; its frame adds them where none does.
  var terms: Panel.Style.Terms {
    if part.isDuel { return .own }
    return part.showsGist && part.timeline.nodes.count > 4 && frame.order.count > 3 ? .ofCandidates : .all
  }

  /// From 0 to 1: how well its messages are slanted, since what stands upright is seen no better than in the overview. 1 where stamps
  /// are too coarse for slopes to mean much.
  var clarity: Double {
    let latency = part.typicalLatency.microseconds
    guard latency >= 4 * (part.stampUnit ?? .zero).microseconds else { return 1 }
    return min(Double(latency) * frame.time.scale / Self.goodSlant, 1)
  }

  /// Draws panels side by side with their lanes at the same heights, each with a funnel from the overview; returns them and the y below
  /// their axes.
  ///
  /// - Parameter discs: by panel.
  static func draw(
    _ zooms: [ZoomPanel], under overview: RightFrame, _ discs: [[Discs.Disc]], setsOffCrashes: Bool = false,
    from y: Double, _ page: Page,
    on canvas: inout Canvas
  ) -> (panels: [Panel], bottom: Double) {
    let captions = zooms.map { $0.caption(overview, canvas) }
    let top = y + funnelHeight + 7 + captionLeading * Double(captions.map(\.count).max() ?? 0)
    var (panels, bottom) = ([Panel](), y)
    for (index, zoom) in zooms.enumerated() {
      zoom.drawFunnel(under: overview, captions[index], from: y, to: top, on: &canvas)
      let rows = zooms.count == 1 ? zoom.drawRows(from: top, on: &canvas) : top
      var style = Panel.Style(
        paper: canvas.theme.panel, ribbon: Metrics.rightZoomRibbon, isOverview: false, labels: .all,
        labelsWithTerm: zoom.part.showsGist || !zoom.part.showsOutcomes,
        hasClients: zoom.hasClients, tearsFrom: rows > top ? top : nil,
        leavesRoomForClients: zooms.contains { $0.hasClients && $0.frame.hasClientsAtTop },
        witness: zoom.witness, backdrop: zoom.backdrop,
        sharesLanes: zooms.count > 1, axisName: index == 0 ? nil : "enlargement \(index + 1)",
        setsOffCrashes: setsOffCrashes, terms: zoom.terms, abdication: zoom.abdication)
      style.roomBelow = zip(zooms, discs).map { $0.frame.roomBelow(for: $1) }.max()
      if zoom.part.isChronicle {
        (style.ribbon, style.isOverview, style.labels, style.terms) = (TextureForm.ribbon, true, .none, .none)
      }
      let drawn = zoom.frame.drawPanel(style, zoom.arrows, discs[index], from: rows, page, on: &canvas)
      panels.append(drawn.0)
      bottom = drawn.1
    }
    return (panels, bottom)
  }

  /// Draws the cuts of a simulated run that have no wall, the strip of a chronicle, and a lease; returns where they end.
  private func drawRows(from y: Double, on canvas: inout Canvas) -> Double {
    let row = CutRow(story: part, order: frame.order, time: frame.time)
    var end =
      (part.showsGist || !part.facts.isImported) && !row.isEmpty
      ? row.draw(from: y + 3, isUnderStrip: false, on: &canvas) : y
    if part.isChronicle {
      let strip = LeaderStrip(story: part, time: frame.time)
      strip.drawLengths(above: end + 20, on: &canvas)
      strip.draw(from: end + 20, on: &canvas)
      end += 20 + strip.height
    }
    end = abdication?.lease?.draw(on: frame.time, from: end, on: &canvas) ?? end
    guard end > y else { return y }
    let ground = Rect(minX: frame.time.start, minY: y - 1, maxX: frame.time.end, maxY: end)
    canvas.fill(.rect(ground), canvas.theme.panel, Tag(.panel, style: "funnel"), in: .ground)
    return end
  }

  private static let funnelHeight = 22.0
  private static let captionLeading = 13.0
  /// About 75 letters.
  static let widestCaption = 390.0

  private func drawFunnel(
    under overview: RightFrame, _ caption: [String], from y: Double, to top: Double, on canvas: inout Canvas
  ) {
    let (left, right, mouth) = (frame.time.start, frame.time.end, y + Self.funnelHeight)
    let parts = parts(under: overview.time)
    for (index, part) in parts.enumerated() {
      let edges = [
        (part.from, index == 0 ? left : frame.time.position(part.from)),
        (part.to, index == parts.count - 1 ? right : frame.time.position(part.to)),
      ]
      let sides = edges.map { [Point(overview.time.position($0), y), Point($1, mouth)] }
      let funnel = sides[0] + edges.map { Point($1, top) } + sides[1].reversed()
      canvas.fill(.polyline(funnel, closed: true), canvas.theme.panel, Tag(.panel, style: "funnel"), in: .ground)
      for side in sides { canvas.stroke(.polyline(side), canvas.theme.rule, width: 0.9, Tag(.connector), in: .ground) }
    }
    if parts.count > 1 {
      let band = Rect(minX: left, minY: mouth, maxX: right, maxY: top)
      canvas.fill(.rect(band), canvas.theme.panel, Tag(.panel, style: "funnel"), in: .ground)
    }
    for (index, line) in caption.enumerated() {
      canvas.text(
        line, size: Metrics.smallSize, color: canvas.theme.muted,
        at: Point((left + right) / 2, mouth + Self.captionLeading * Double(index + 1)), anchor: .middle, Tag(.note))
    }
  }

  private func caption(_ overview: RightFrame, _ canvas: Canvas) -> [String] {
    canvas.wrap(
      Prose(words(overview)), size: Metrics.smallSize,
      width: min(frame.time.end - frame.time.start - 4, Self.widestCaption),
      color: canvas.theme.muted
    ).map { $0.map(\.string).joined() }
  }

  /// Whether its caption has room for more than how much it is enlarged.
  private var isWide: Bool { frame.time.end - frame.time.start > 210 }

  /// "enlarged 15 times", what is left out, and how exact the stamps are where the slopes of arrows depend on it.
  private func words(_ overview: RightFrame) -> String {
    // One of two side by side says who is left out only where the row above does not.
    let isUnsaid = part.showsGist && omitted.isEmpty && overview.order != frame.order && isWide
    let omitted = isUnsaid ? Self.nodes(of: part, without: frame.order) : omitted
    let words =
      (subject.map { $0 + ": " } ?? "") + frame.time.enlargement(of: overview.time)
      + (part.showsKeyMessages && !arrows.isEmpty && abdication == nil && !part.isChronicle
        && isWide
        ? ", key messages only" : "")
      + (witness.map { ", " + part.viewpoint(of: $0) } ?? "")
      + (omitted.isEmpty ? "" : ", without " + Wording.join(omitted))
    guard let unit = frame.story.stampUnit, Double(unit.microseconds) * frame.time.scale > 8 else { return words }
    return "\(words); stamps: \(unit)"
  }
}

extension TimeMap {
  /// "enlarged 15 times": two digits are enough for a factor.
  func enlargement(of overview: TimeMap) -> String {
    let factor = scale / overview.scale
    guard factor >= 1.95, factor < 1e9 else { return "enlarged" }
    var number = Int(factor.rounded())
    var unit = 1
    while number / unit >= 100 { unit *= 10 }
    number = (number + unit / 2) / unit * unit
    return "enlarged \(unit > 1 ? "about " : "")\(number.formattedWithSeparators) times"
  }
}
