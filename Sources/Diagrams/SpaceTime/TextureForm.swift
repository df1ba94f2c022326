import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Time runs right; routine traffic becomes bars on each lane, received above and lost below; the rare is drawn, and the
/// moments at which most changes are enlarged below, message by message.
struct TextureForm {
  private let overview: Overview
  @Boxed private var story: DrawnRun
  private let order: [NodeID]
  private let frame: RightFrame
  private let bins: TimeBins
  /// Messages that are drawn one by one.
  private let rare: [Arrow]
  private let zooms: [ZoomPanel]
  private let votes: VoteMatrix?

  private static let mostRare = 60
  /// Up to so many have words at their marks in place of pills.
  private static let mostElections = 10
  private static let mostElectionsWithArrows = 4
  private static let mostTakeoversWithArrows = 7
  /// Room for the words on a ribbon; bars begin a little beyond it.
  private static let ribbon = 6.6
  private static let clearance = 8.6
  /// The most that bars may rise, among few lanes, and hang down.
  private static let tallest = 34.0
  private static let deepest = 12.0
  /// Above the bars, for the arrows of clients.
  private static let roomForClients = 16.0
  /// Between lanes that only follow, beside links that fail.
  private static let idleGap = 22.0
  private static let mostEnlargedLanes = 9

  init(_ plain: Overview) {
    let story = plain.story
    let isFlapping = story.hasFlappingLinks
    let mayEnlarge = plain.options.enlargements && plain.order.count <= Self.mostEnlargedLanes
    // The gist of a long run is when nodes fell and who was elected, unless its headline is about one moment, or its elections are
    // too many to be told in words.
    let isEnlarged =
      mayEnlarge
      && (!story.showsGist || story.caption.focus != nil
        || !isFlapping && story.facts.elections.count > Self.mostElections)
    // Why links that fail unseat a leader is seen only in the messages of one election; and in a short run one would be a smear.
    let isShort = Double(story.typicalLatency.microseconds) * plain.time.scale > 2
    let hasPassage = mayEnlarge && story.showsGist && (isFlapping && !isEnlarged || isShort)
    let passage = hasPassage ? ZoomWindow.passage(of: Gist(of: story), in: plain) : nil
    let arranged = passage.map { plain.withoutRemarks(sparedBy: $0).untangled(for: $0.essentials(in: story)) }
    let election = passage.flatMap { arranged?.enlargement(of: $0) }
    let overview = election == nil ? plain : arranged ?? plain
    (self.overview, self.story, order) = (overview, story, overview.order)
    let usual = max(story.showsGist ? 30 : 36, 52 - (story.showsGist ? 7 : 4) * Double(max(0, order.count - 5)))
    frame = overview.frame(gap: isFlapping ? Self.idleGap : usual)
    bins = TimeBins(story, overview.time, rhythm: story.heartbeatPeriod)
    // Where one election is enlarged, the requests of the others would only cut the bars to pieces.
    rare = election == nil ? Self.rare(in: overview) : []
    let windows = isEnlarged && election == nil ? ZoomWindow.busiestInLongRun(overview) : []
    let zooms =
      election.map { [$0] }
      ?? (windows.count == 2 ? overview.enlargements(of: windows[0], beside: windows[1]) : nil)
      ?? Array(windows.compactMap(overview.enlargement).prefix(1))
    // Of elections that were won at once, an enlargement says enough.
    let votes = VoteMatrix(of: overview, enlarged: zooms.map(\.shown)).flatMap {
      zooms.isEmpty || $0.isContested ? $0 : nil
    }
    (self.zooms, self.votes) = (zooms.map { $0.sparing(votes) }, votes)
  }

  /// Requests of kinds that make up less than 5 % of the traffic; none when they are too many to be told apart.
  private static func rare(in overview: Overview) -> [Arrow] {
    guard overview.story.countsByClass[Int(MessageClass.ask.rawValue)] > 0 else { return [] }
    let asks = overview.arrows.filter { $0.messageClass == .ask }
    if overview.story.showsGist { return requestsOfElections(among: asks, overview.story) }
    var counts: [String: Int] = [:]
    for arrow in asks { counts[arrow.type, default: 0] += 1 }
    let rare = asks.filter { counts[$0.type, default: 0] <= overview.arrows.count / 20 }
    return rare.count <= mostRare ? rare : []
  }

  /// The requests that arrive of one candidate in each election after the prelude: the winner, or else the first. None of many elections.
  private static func requestsOfElections(among asks: [Arrow], _ story: DrawnRun) -> [Arrow] {
    let prelude = story.endOfPrelude ?? .zero
    let stands = story.facts.elections.filter { $0.start >= prelude }.compactMap { election in
      election.candidacies.first { if case .won(let winner, _) = election.outcome { $0.node == winner } else { true } }
    }
    // Where cuts stop only some of them, they are worth their room only if those are the story.
    let isWhole = story.facts.cuts.allSatisfy { Set($0.sides.joined()).count == story.nodes.count }
    let most = story.hasFlappingLinks ? mostTakeoversWithArrows : isWhole ? mostElectionsWithArrows : 0
    guard stands.count <= most else { return [] }
    return asks.filter { ask in !ask.isLost && stands.contains { $0.node == ask.source && $0.start == ask.start } }
  }

  func scene(_ canvas: Canvas) -> Scene {
    var canvas = canvas
    let (top, y) = overview.drawHead(
      reading: rare.isEmpty ? "Messages are counted in bars. " : "Routine messages are bars; rare ones are arrows. ",
      on: &canvas)
    let callouts = overview.callouts
    let discs = Discs(callouts, enlarged: zooms.map { $0.parts(under: frame.time) })
    let counted = count()
    let bars = Bars(counted.lanes, tallest: order.count <= Self.mostEnlargedLanes ? Self.tallest : Self.tallest / 2)
    var style = overview.style(ribbon: Self.ribbon, labels: .none, hasBars: true, below: top)
    if style.hasClients { style.skyline = skyline(of: bars) }
    let reaches = order.indices.map { index in
      let (reach, node) = (bars.reach(of: index), order[index])
      return (
        before: reach.before + (style.skyline[node] == nil ? 0 : Self.roomForClients),
        behind: reach.behind + wordRoom(node)
      )
    }
    let first = max(callouts.isEmpty ? 36 : 66, (reaches.first?.before ?? 0) + (callouts.isEmpty ? 4 : 34))
    let axes = frame.axes(firstLane: y + first, bars: reaches)
    let bottom = (axes.positions.last ?? y) + max(30, (reaches.last?.behind ?? 0) + 6)
    drawShades(from: y + 2, to: bottom, on: &canvas)
    if story.showsGist { style.terms = story.facts.elections.count <= Self.mostElections ? .none : .ofCandidates }
    let area = Rect(minX: axes.time.start, minY: y, maxX: axes.time.end, maxY: bottom - 2)
    let panel = Panel(story, axes: axes, style: style, arrows: rare, area: area, canvas: canvas)
    let boxes = draw(bars, on: panel, &canvas) + frame.drawDiscs(discs.above, y: y + 12, overview.page, on: &canvas)
    frame.drawNames(axes, on: &canvas)
    panel.draw(on: &canvas, avoiding: boxes)
    if style.terms == .none { drawOrigins(axes, on: &canvas) }
    panel.drawAxis(at: bottom, on: &canvas)
    overview.drawAnnotations(from: top, to: bottom, on: &canvas)
    let (enlarged, end) = ZoomPanel.draw(
      zooms, under: frame, discs.inside, from: bottom + 26, overview.page, on: &canvas)
    let panels = [panel] + enlarged
    let height = overview.drawFoot(
      panels, votes: votes,
      own: (barEntries(bars, counted, canvas.theme), []), from: end, on: &canvas)
    return SpaceTimeFigure.finish(
      canvas, story, overview.options, height: height, account: account(panels, counted), panels: panels)
  }

  /// The bars of the lanes to which clients come.
  private func skyline(of bars: Bars) -> [NodeID: [(along: ClosedRange<Double>, height: Double)]] {
    let asked = Set(story.localEvents.filter { $0.event.kind == .request }.map(\.event.node))
    return zip(order, bars.lanes).filter { asked.contains($0.0) }.reduce(into: [:]) { skyline, lane in
      skyline[lane.0] = zip(bins.places, lane.1.received).compactMap { place, count in
        place.flatMap { count > 0 ? ($0, Self.clearance + bars.rise(count)) : nil }
      }
    }
  }

  /// A dot where requests set out, since their candidate's ribbon is too short to be seen.
  private func drawOrigins(_ axes: Axes, on canvas: inout Canvas) {
    var origins: Set<Point> = []
    for place in rare.map({ axes.point($0.start, $0.source) }) where origins.insert(place).inserted {
      canvas.fill(.circle(place, radius: 5.2), canvas.theme.paper, Tag(.halo), in: .mark)
      canvas.fill(.circle(place, radius: 4.2), canvas.theme.ask, Tag(.mark, style: "origin"), in: .mark)
    }
  }

  /// Room below the bars of a lane for "B leads t2", where leaders are few.
  private func wordRoom(_ node: NodeID) -> Double {
    let leads = story.seen.leaderships
    guard story.dialect.capabilities.hasVotes, leads.count <= 6, !story.hasFlappingLinks else { return 0 }
    return leads.contains { $0.node == node && $0.stretch.from > story.from } ? 14 : 0
  }

  /// A message that an enlargement draws is also counted in a bar; here it counts as drawn.
  private func account(_ panels: [Panel], _ counted: Counts) -> Scene.MessageAccount {
    var account = Scene.MessageAccount()
    account.total = story.total
    account.outside = story.outside
    account.drawn = Set(panels.flatMap(\.arrows).map(\.arrow.message)).count
    let rest = account.total - account.outside - account.drawn
    account.folded = min(counted.folded, rest)
    account.texture = rest - account.folded
    return account
  }

  // MARK: Enlargements

  /// Marks what is enlarged: at least three pixels.
  private func drawShades(from top: Double, to bottom: Double, on canvas: inout Canvas) {
    for part in zooms.flatMap({ $0.parts(under: frame.time) }) {
      let (start, end) = (frame.time.position(part.from), frame.time.position(part.to))
      let area = Rect(
        center: Point((start + end) / 2, (top + bottom) / 2), width: max(end - start, 3), height: bottom - top)
      canvas.fill(.rect(area), canvas.theme.panel, Tag(.panel, style: "enlarged below"), in: .ground)
    }
  }

  // MARK: Bars

  private struct Bins {
    var received: [Int]
    var lost: [Int]
  }

  /// The bars of all lanes, from top to bottom, to one scale.
  private struct Bars {
    let lanes: [Bins]
    /// The largest counts.
    let mostReceived: Int
    let mostLost: Int
    /// Height of one message.
    let unit: Double

    init(_ lanes: [Bins], tallest: Double) {
      self.lanes = lanes
      mostReceived = lanes.flatMap(\.received).max() ?? 0
      mostLost = lanes.flatMap(\.lost).max() ?? 0
      unit = min(tallest / Double(max(mostReceived, 1)), TextureForm.deepest / Double(max(mostLost, 1)))
    }

    /// How far a lane's bars reach above and below it.
    func reach(of lane: Int) -> (before: Double, behind: Double) {
      let (received, lost) = (lanes[lane].received.max() ?? 0, lanes[lane].lost.max() ?? 0)
      return (TextureForm.clearance + rise(received), TextureForm.clearance + fall(lost))
    }

    /// Heights of bars; few messages are seen as well.
    func rise(_ received: Int) -> Double { received == 0 ? 0 : max(Double(received) * unit, 1) }
    func fall(_ lost: Int) -> Double { lost == 0 ? 0 : max(Double(lost) * unit, 2) }
  }

  /// What the bars hold.
  private struct Counts {
    /// From top to bottom, each with the bars of all windows.
    var lanes: [Bins]
    /// Messages that are not drawn one by one, each once however often it arrives: those of the bars, and those of folds.
    var binned = 0
    var folded = 0
    /// Whether any is known to be lost.
    var hasLosses = false
  }

  /// Messages received, and messages that never arrived, by the instant at which they were due.
  private func count() -> Counts {
    let zeros = Array(repeating: 0, count: bins.count)
    var counts = Counts(lanes: order.map { _ in Bins(received: zeros, lost: zeros) })
    let rows = Dictionary(uniqueKeysWithValues: order.enumerated().map { ($1, $0) })
    let rowOfNode = story.timeline.nodeIDs.map { rows[$0] ?? 0 }
    let drawn = Set(rare.map(\.message))
    for arrow in story.arrows where arrow.messageClass != .ask || !drawn.contains(arrow.message) {
      guard let index = bins.bar(of: arrow.end) else {
        if !arrow.isDuplicate { counts.folded += 1 }
        continue
      }
      if !arrow.isDuplicate { counts.binned += 1 }
      guard arrow.end <= story.to else { continue }
      switch arrow.fate {
      case .received, .unsent: counts.lanes[rowOfNode[Int(arrow.target.index)]].received[index] += 1
      case .lost, .unseen:
        counts.lanes[rowOfNode[Int(arrow.target.index)]].lost[index] += 1
        if arrow.isLost { counts.hasLosses = true }
      case .onItsWay: break
      }
    }
    for message in story.selfMessages {
      guard let index = bins.bar(of: message.at) else {
        counts.folded += 1
        continue
      }
      counts.binned += 1
      counts.lanes[rowOfNode[Int(message.node.index)]].received[index] += 1
    }
    return counts
  }

  /// Returns where the bars stand.
  private func draw(_ bars: Bars, on panel: Panel, _ canvas: inout Canvas) -> [Rect] {
    let axes = panel.axes
    var boxes: [Rect] = []
    func drawBar(_ place: ClosedRange<Double>, _ top: Double, _ bottom: Double, _ color: Color, _ tag: Tag) {
      boxes.append(Rect(minX: place.lowerBound, minY: top, maxX: place.upperBound, maxY: bottom))
      canvas.fill(.rect(boxes[boxes.count - 1]), color, tag, in: .band)
    }
    let places = bins.places
    for ((node, y), counts) in zip(zip(axes.lanes, axes.positions), bars.lanes) {
      let name = story.timeline.name(node)
      let broad = (panel.lanes[node]?.stretches ?? []).filter { $0.condition != .up(.follower) }
        .map { axes.time.position($0.from)...axes.time.position($0.to) }
      /// Without pills, bars stand right on a plain lane.
      func clearance(_ place: ClosedRange<Double>) -> Double {
        let isPlain =
          panel.style.terms == .none
          && !broad.contains { $0.lowerBound - 1 < place.upperBound && place.lowerBound < $0.upperBound + 1 }
        return isPlain ? 2.5 : Self.clearance
      }
      for case (let place?, let count) in zip(places, counts.received) where count > 0 {
        let (color, above) = (canvas.theme.append.opacity(0.72), y - clearance(place))
        drawBar(place, above - bars.rise(count), above, color, Tag(.bar, node: name, style: "received"))
      }
      for case (let place?, let count) in zip(places, counts.lost) where count > 0 {
        let below = y + clearance(place)
        drawBar(place, below, below + bars.fall(count), canvas.theme.fail, Tag(.bar, node: name, style: "lost"))
      }
    }
    return boxes
  }

  private func barEntries(_ bars: Bars, _ counted: Counts, _ theme: Theme) -> [Page.LegendEntry] {
    let shown = counted.binned.formattedWithSeparators
    let words =
      "\(shown) messages in bars: received per \(bins.length) (tallest = \(bars.mostReceived.formattedWithSeparators))"
    let losses =
      "\(counted.hasLosses ? "lost" : "no receipt seen") (deepest = \(bars.mostLost.formattedWithSeparators))"
    return [.bars(words, theme.append.opacity(0.72), isRising: true)]
      + (bars.mostLost > 0 ? [.bars(losses, theme.fail, isRising: false)] : [])
  }
}
