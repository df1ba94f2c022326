import Facts
import Scenes
import Timelines

/// The rounds of a leader that only repeat those before, as ticks on the lanes of an overview: above for each heartbeat that
/// arrives, below for each that does not. As lines over many lanes they would be a curtain before all that happens.
struct RoundTicks {
  /// Empty where repeats are few enough for lines.
  private(set) var arrows: [Arrow]

  /// Those that have no tick because a pill stands where they arrive; they may be lines.
  private var atPills: [Arrow] = []

  /// Whether what a cut stops is a cross, as at a wall.
  private var hasCrosses = false

  /// Whether those that arrive are tellings to nodes that know already.
  private var areOldNews = false

  private static let mostLines = 30
  /// So many of equal rounds in a row are drawn before the ticks begin.
  private static let drawnRounds = 2
  private static let height = 6.0
  /// In pixels, from round to round.
  private static let leastBetweenLines = 16.0

  /// None.
  init() { arrows = [] }

  /// Of a ``Rumor``: the tellings that are no lines.
  init(ofOldNews tellings: [Arrow]) { (arrows, areOldNews) = (tellings, true) }

  init(_ overview: Overview) {
    let story = overview.story
    guard overview.order.count > 3, story.hasRoutineReplies else {
      arrows = []
      return
    }
    let effects = Set(story.drawnInstants)
    let sent = Dictionary(
      grouping: overview.arrows.filter { $0.messageClass == .append && $0.end <= story.to }, by: \.source)
    let repeats = overview.order.flatMap { Self.repeats(among: sent[$0] ?? [], effects: effects) }
    arrows = repeats.count > Self.mostLines ? repeats : []
  }

  /// Ticks for those of `arrows` by which followers hear from a leader, whatever they repeat; but none where a pill stands, if
  /// followers have pills.
  init(among arrows: [Arrow], in overview: Overview, terms: Panel.Style.Terms) {
    let (story, time) = (overview.story, overview.time)
    hasCrosses = true
    let pills = Dictionary(
      uniqueKeysWithValues: (terms == .all ? overview.order : []).map { node in
        (node, Lane(node, in: story).terms.map { time.position($0.at) })
      })
    func isAtPill(_ arrow: Arrow) -> Bool {
      pills[arrow.target]?.contains { abs($0 - time.position(arrow.landing)) < Metrics.pillMinimumWidth / 2 + 3 }
        == true
    }
    let heard = arrows.filter { arrow in
      arrow.messageClass == .append && arrow.fate == .received && !arrow.isDuplicate && story.contains(arrow.landing)
        && !story.reachesLeader(arrow) && !(story.showsIncidents && story.findsPaused(arrow))
    }
    (self.arrows, atPills) = (heard.filter { !isAtPill($0) }, heard.filter(isAtPill))
  }

  /// The same with a tick for each of these messages too, whatever they are.
  func adding(_ others: [Arrow]) -> RoundTicks {
    var ticks = self
    ticks.arrows += others
    return ticks
  }

  func removing(_ others: [Arrow]) -> RoundTicks {
    var ticks = self
    ticks.arrows.removeAll(where: Set(others).contains)
    return ticks
  }

  /// Its messages as lines, which say who sends: where lanes are three, or each joins two that stand side by side, and rounds stand apart. Without those that have
  /// left before the plot begins; nil where they are better ticks.
  func lines(on lanes: [NodeID], of overview: Overview) -> [Arrow]? {
    let lines = arrows.filter { overview.story.contains($0.start) }
    let areApart = Dictionary(grouping: lines) { [$0.source, $0.target] }.values.allSatisfy { link in
      let places = link.map { overview.time.position($0.start) }.sorted()
      return zip(places, places.dropFirst()).count { $1 - $0 < Self.leastBetweenLines } * 4 < places.count
    }
    let areNear = lines.allSatisfy {
      (lanes.count <= 3 || abs(lanes.way(of: $0)) == 1) && $0.fate == .received && $0.wait == .zero
        && !overview.story.piercesWall($0, among: lanes)
    }
    // Among the arrows of clients they would leave no room for their words.
    guard !lines.contains(where: { overview.runsAmongClients($0, on: lanes) }) else { return nil }
    // A pill that a round brings has its line too.
    let bringing = atPills.filter { arrow in
      overview.story.contains(arrow.start) && arrow.wait == .zero && overview.story.changesLane(arrow.arrival)
        && lanes.contains(arrow.source) && !overview.story.piercesWall(arrow, among: lanes)
    }
    return areApart && areNear && !lines.isEmpty ? lines + bringing : nil
  }

  /// - Parameter sent: by one node, in order of time.
  /// - Parameter effects: instants at which something happens on a lane; a round that arrives at one is drawn.
  private static func repeats(among sent: [Arrow], effects: Set<Instant>) -> [Arrow] {
    var (repeats, equals) = ([Arrow](), 0)
    let areCopiesCommon = sent.count(where: \.isDuplicate) > 12
    var before: [NodeID: Arrow.Fate] = [:]
    for (_, round) in Dictionary(grouping: sent, by: \.start).sorted(by: { $0.key < $1.key }) {
      let fates = Dictionary(round.map { ($0.target, $0.fate) }) { first, _ in first }
      let isPlain = round.allSatisfy {
        ($0.isRoutine || $0.isDoomed || $0.isDuplicate && areCopiesCommon) && $0.detail.isEmpty
          && $0.provenance == .logged && !effects.contains($0.end)
      }
      equals = fates == before ? equals + 1 : 0
      before = fates
      // The round of a leader that reaches nobody ends at once, and is what a reader has to see.
      if isPlain, equals >= drawnRounds, round.contains(where: \.isRoutine) { repeats += round }
    }
    return repeats
  }

  /// Returns where the ticks stand.
  func draw(on panel: Panel, _ canvas: inout Canvas) -> [Rect] {
    arrows.map { arrow in
      let ribbon = panel.lanes[arrow.target]?.stretches.last {
        $0.condition.isRibbon && $0.from <= arrow.landing && arrow.landing <= $0.to
      }
      // What ends a ribbon stands right after it, in line with the ticks that follow.
      let endsRibbon = hasCrosses && ribbon?.to == arrow.landing && arrow.end < panel.story.to
      let place = panel.axes.point(arrow.landing, arrow.target) + Point(endsRibbon ? 1 : 0, 0)
      let isOnPill = panel.pills.contains { $0.rect?.inset(by: -2).contains(place) ?? false }
      var clearance = ribbon != nil && !endsRibbon || isOnPill ? panel.style.ribbon + 1.5 : 2
      // The sign of a broken rule is broader than a ribbon; beside the lane, it leaves only the place below it.
      let signs = panel.marks.filter { $0.kind == .violation }.map(\.rect)
      let usual = Self.tick(at: place, clearance: clearance, isLost: arrow.isLost).center
      if let sign = signs.first(where: { $0.inset(by: -2).contains(place) }) {
        clearance = sign.height / 2 + 2.5
      } else if signs.contains(where: { $0.contains(usual) }) {
        clearance = 2
      }
      let rect = Self.tick(at: place, clearance: clearance, isLost: arrow.isLost)
      let tag = Tag(.mark, node: panel.story.timeline.name(arrow.target), style: arrow.isLost ? "round lost" : "round")
      return Self.draw(rect, as: look(of: arrow), tag, on: &canvas)
    }
  }

  /// - Parameter lines: the messages that are drawn beside the ticks; a count does not have their losses in it.
  func legend(_ theme: Theme, beside lines: [Arrow]) -> [Page.LegendEntry] {
    Look.allCases.compactMap { look in
      let ticked = arrows.filter { self.look(of: $0) == look }
      guard !ticked.isEmpty else { return nil }
      // Several names would be a line of their own, and "no received" would not be read as one.
      let what =
        ticked.contains(where: \.isAnswer) || Set(ticked.map(\.type)).count > 1 ? "message" : Legend.words(of: ticked)
      let refused = ticked.count { $0.fate == .lost(.refused) }
      // One that waits is received later than its tick stands.
      let plain =
        areOldNews && look == .received
        ? "to a node that knows already" : ticked.contains { $0.wait > .zero } ? "arrived" : look.rawValue
      let fate = refused == 0 ? plain : refused == ticked.count ? "refused" : "lost or refused"
      let hasLike = lines.contains { $0.isLost && (self.look(of: $0) == .futile) == (look == .futile) }
      let more = look != .received && hasLike ? " more" : ""
      return Page.LegendEntry(
        words: "\(refused == 0 ? what : "message") \(fate) (\(ticked.count)\(more))", swatchWidth: 14
      ) {
        canvas, point in
        // The side of the lane tells them apart.
        let lane = point + Point(0, look == .received ? 4 : -4)
        canvas.stroke(.line(lane - Point(1, 0), lane + Point(15, 0)), theme.rule, width: 1.6, Tag(.legend), in: .mark)
        for x in look == .stopped ? [7] : [1.0, 7, 13] {
          let rect = Self.tick(at: lane + Point(x, 0), clearance: 2, isLost: look != .received)
          Self.draw(rect, as: look, Tag(.legend), on: &canvas)
        }
      }
    }
  }

  /// With its words in the legend.
  private enum Look: String, CaseIterable {
    case received, lost
    case stopped = "stopped by the cut"
    case futile = "sent to a node that is down"
  }

  private func look(of arrow: Arrow) -> Look {
    switch arrow.fate {
    case .lost(.partition) where hasCrosses: .stopped
    case .lost(.down) where !arrow.isUnread: .futile
    default: arrow.isLost ? .lost : .received
    }
  }

  /// Returns what it covers.
  @discardableResult
  private static func draw(_ tick: Rect, as look: Look, _ tag: Tag, on canvas: inout Canvas) -> Rect {
    let layer: Canvas.Layer = tag.kind == .legend ? .mark : .band
    // The lane has said that already: short and grey.
    if look == .futile {
      let short = Rect(minX: tick.minX + 0.3, minY: tick.minY + 1, maxX: tick.maxX - 0.3, maxY: tick.maxY - 1.5)
      canvas.fill(.rect(short), canvas.theme.rule, tag, in: layer)
      return short
    }
    guard look == .stopped else {
      canvas.fill(.rect(tick), look == .lost ? canvas.theme.fail : canvas.theme.append.opacity(0.75), tag, in: layer)
      return tick
    }
    let box = Rect(center: tick.center + Point(0, 0.5), width: 5, height: 5)
    canvas.stroke(.cross(in: box), canvas.theme.fail, width: 1.5, tag, in: layer)
    return box
  }

  private static func tick(at place: Point, clearance: Double, isLost: Bool) -> Rect {
    Rect(center: place + Point(0, (isLost ? 1 : -1) * (clearance + height / 2)), width: 2, height: height)
  }
}
