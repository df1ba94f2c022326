import Facts
import Scenes
import Timelines

/// The bars of a texture: on each lane what it receives above, and below what does not reach it, or in a chronicle does not get out of its box.
struct TrafficBars {
  /// The counts of one lane, by bar.
  private struct Counts {
    var received: [Int]
    var lost: [Int]
  }

  private let bins: TimeBins
  /// From top to bottom.
  private var lanes: [Counts]
  /// Of the messages that are not drawn one by one, each once however often it arrives: those of the bars, those of folds, and those
  /// that a gist spares.
  private var binned = 0
  private var folded = 0
  /// Of those in bars, the ones that are sent before a window, where the bars have more than its subtitle counts.
  private var earlier = 0
  private var spared = (all: 0, byChance: 0, atCuts: 0, offLanes: 0, inOutages: 0, held: 0)
  /// Whether any is known to be lost.
  private var hasLosses = false
  /// The largest counts.
  private var most = (received: 0, lost: 0)
  /// Height of one message: the same above and below, but in a gist, where what a cut stops is drawn quietly.
  private var unit = (received: 0.0, lost: 0.0)
  /// In pixels. Beside the dashed box of a chronicle, flatter bars would be taken for its edge.
  private let leastFall: Double

  /// From a lane to its bars: beside a ribbon, and on a plain line.
  private static let clearance = (ribbon: 8.6, plain: 2.5)
  /// The most that bars may rise, among few lanes, and hang down.
  private static let limits = (usual: (rise: 34.0, fall: 12.0), gist: (rise: 14.0, fall: 7.0))
  /// How far the bars of a gist reach at most, beside a ribbon or below a plain lane.
  static let reachInGist = (before: clearance.plain + limits.gist.rise, behind: clearance.ribbon + limits.gist.fall)
  private static let fewLanes = 9
  private static let mostByChance = 60

  /// Counts messages by the instant at which they were due. O(messages).
  ///
  /// A gist has bars for what leaders send, as followers hear it or cuts stop it. Replies would say the same again, and dwarf it; that a node is down,
  /// its lane says; and beside a cut, a steady loss by chance would be specks all over.
  init(_ story: DrawnRun, on order: [NodeID], _ time: TimeMap, besides drawn: [Arrow]) {
    // Where all tell all, one message or two in a bar would be noise.
    let isSparse =
      story.sparesCrowds && !story.facts.hasRoles
      && Double(story.arrows.count / order.count) < 0.3 * (time.end - time.start)
    bins = TimeBins(story, time, rhythm: story.heartbeatPeriod, width: isSparse ? 9 : story.isChronicle ? 4 : 5)
    leastFall = story.isChronicle ? 3.5 : 2
    let zeros = Array(repeating: 0, count: bins.count)
    lanes = order.map { _ in Counts(received: zeros, lost: zeros) }
    let rows = story.timeline.nodeIDs.map { order.firstIndex(of: $0) }
    // Messages of other classes may be millions, and need not be looked up.
    let (rare, drawn) = (drawn.reduce(0) { $0 | 1 << Int($1.messageClass.rawValue) }, Set(drawn.map(\.message)))
    let sparesReplies = story.showsGist && story.hasRoutineReplies
    let sparesChance =
      sparesReplies && story.arrows.contains { $0.fate == .lost(.partition) }
      && story.arrows.count { $0.isLostByChance } > Self.mostByChance
    let isCovered = story.churn?.covering(order, in: story)
    for arrow in story.arrows where rare >> Int(arrow.messageClass.rawValue) & 1 == 0 || !drawn.contains(arrow.message)
    {
      let once = arrow.isDuplicate ? 0 : 1
      // What waits for a paused node until the picture ends is in no bar.
      let isHeld = arrow.end > story.to ? arrow.wait > .zero : arrow.fate == .onItsWay
      guard let bar = bins.bar(of: arrow.end), !(isHeld && time.isFolded(arrow.start)) else {
        folded += once
        continue
      }
      let isByChance = sparesChance && arrow.isLostByChance
      let isInOutage = story.isLostInOutage(arrow)
      let isSpared = isHeld || isByChance || isInOutage || sparesReplies && !story.hasBar(for: arrow)
      let node = story.laneOfBar(for: arrow)
      guard !isSpared, isCovered?(node, arrow.end) != true, let row = rows[Int(node.index)] else {
        spared.all += once
        if rows[Int(node.index)] == nil { spared.offLanes += once }
        if isHeld { spared.held += once }
        if isByChance { spared.byChance += once }
        if arrow.fate == .lost(.partition), arrow.messageClass == .ask { spared.atCuts += once }
        if isInOutage, !story.isChronicle { spared.inOutages += once }
        continue
      }
      binned += once
      if arrow.start < story.facts.begin { earlier += once }
      guard arrow.end <= story.to else { continue }
      switch arrow.fate {
      case .received, .unsent: lanes[row].received[bar] += 1
      case .lost, .unseen:
        lanes[row].lost[bar] += 1
        if arrow.isLost { hasLosses = true }
      case .onItsWay: break
      }
    }
    for message in story.selfMessages {
      guard let bar = bins.bar(of: message.at), let row = rows[Int(message.node.index)] else {
        folded += 1
        continue
      }
      binned += 1
      lanes[row].received[bar] += 1
    }
    if binned <= story.facts.messages.sent { earlier = 0 }
    most = (lanes.flatMap(\.received).max() ?? 0, lanes.flatMap(\.lost).max() ?? 0)
    let limits = sparesReplies ? Self.limits.gist : Self.limits.usual
    let isLow = !sparesReplies && (order.count > Self.fewLanes || isSparse && order.count > 5)
    let tallest = limits.rise * (isLow ? 0.5 : story.isChronicle ? 0.82 : 1)
    let (above, below) = (tallest / Double(max(most.received, 1)), limits.fall / Double(max(most.lost, 1)))
    unit = (sparesReplies ? above : min(above, below), min(above, below))
  }

  /// How many messages are neither drawn nor in a bar.
  var uncounted: Int { folded + spared.all }

  /// How many a gist spares; nil where some of them are lost by chance, which has to be said.
  var sparedByRule: Int? { spared.byChance == 0 && spared.all > 1 ? spared.all : nil }

  /// Whether each stands for one message, and is no wider than a line.
  var areTicks: Bool { bins.areTicks && most.received <= 1 && most.lost <= 1 }

  /// Heights of bars; few messages are seen as well.
  private func rise(_ received: Int) -> Double { received == 0 ? 0 : max(Double(received) * unit.received, 1) }
  private func fall(_ lost: Int) -> Double { lost == 0 ? 0 : max(Double(lost) * unit.lost, leastFall) }

  /// How far the bars of each lane reach above and below it.
  var reaches: [(before: Double, behind: Double)] {
    lanes.map {
      (Self.clearance.ribbon + rise($0.received.max() ?? 0), Self.clearance.ribbon + fall($0.lost.max() ?? 0))
    }
  }

  /// How high the bars of a lane rise, and where along the axis.
  func skyline(of lane: Int) -> [(along: ClosedRange<Double>, height: Double)] {
    zip(bins.places, lanes[lane].received).compactMap { place, count in
      place.flatMap { count > 0 ? ($0, Self.clearance.ribbon + rise(count)) : nil }
    }
  }

  /// Returns where the bars stand.
  func draw(on panel: Panel, _ canvas: inout Canvas) -> [Rect] {
    let (axes, places, theme) = (panel.axes, bins.places, canvas.theme)
    var boxes: [Rect] = []
    func drawBar(_ place: ClosedRange<Double>, _ top: Double, _ bottom: Double, _ color: Color, _ tag: Tag) {
      boxes.append(Rect(minX: place.lowerBound, minY: top, maxX: place.upperBound, maxY: bottom))
      canvas.fill(.rect(boxes[boxes.count - 1]), color, tag, in: .band)
    }
    for ((node, y), counts) in zip(zip(axes.lanes, axes.positions), lanes) {
      let name = panel.story.timeline.name(node)
      func extents(where fits: (Lane.Condition) -> Bool) -> [ClosedRange<Double>] {
        (panel.lanes[node]?.stretches ?? []).filter { fits($0.condition) }.compactMap { stretch in
          let (from, to) = (axes.time.position(stretch.from), axes.time.position(stretch.to))
          guard to - from < Panel.leastHatched else { return from...to }
          return stretch.condition == .up(.leader) ? from...to : nil
        }
      }
      let (broad, ribbons) = (extents { $0 != .up(.follower) }, extents(where: \.isRibbon))
      /// Without pills, bars stand right on a plain lane; at the end of a ribbon, on the plain part of their place.
      func stand(_ place: ClosedRange<Double>) -> (place: ClosedRange<Double>, clearance: Double) {
        guard panel.style.terms == .none else { return (place, Self.clearance.ribbon) }
        let plain = Intervals.longestGap(
          in: place, without: broad.map { ($0.lowerBound - 2)...($0.upperBound + 2) })
        let reach = panel.story.isChronicle ? (place.lowerBound - 1)...(place.upperBound + 1) : place
        guard let plain, plain.upperBound - plain.lowerBound >= min(1.5, place.upperBound - place.lowerBound) else {
          return (place, ribbons.contains(where: reach.overlaps) ? Self.clearance.ribbon : Self.clearance.plain)
        }
        return (plain, Self.clearance.plain)
      }
      for case (let place?, let count) in zip(places, counts.received) where count > 0 {
        let (place, clearance) = stand(place)
        let tag = Tag(.bar, node: name, style: "received")
        drawBar(place, y - clearance - rise(count), y - clearance, Self.color(theme), tag)
      }
      // In a chronicle the losses of one cut hang from one line; so do all ticks of a lane, between which most places are empty.
      for row in zip(places, counts.lost).split(whereSeparator: { $1 == 0 && !bins.areTicks }) {
        let stands = row.filter { $1 > 0 }.compactMap { place, count in place.map { (stand($0), count) } }
        let common = panel.story.isChronicle ? stands.map(\.0.clearance).max() : nil
        for ((place, own), count) in stands {
          let top = y + (common ?? own)
          drawBar(place, top, top + fall(count), theme.fail, Tag(.bar, node: name, style: "lost"))
        }
      }
    }
    return boxes
  }

  private static func color(_ theme: Theme) -> Color { theme.append.opacity(0.72) }

  var isEmpty: Bool { most == (0, 0) }

  func legend(_ theme: Theme) -> [Page.LegendEntry] {
    if isEmpty {
      return binned == 0
        ? []
        : [.note("on their way at the end: \(binned.formattedWithSeparators) \(binned == 1 ? "message" : "messages")")]
    }
    let (all, tallest) = (binned.formattedWithSeparators, most.received.formattedWithSeparators)
    let before = earlier == 0 ? "" : ", \(earlier.formattedWithSeparators) of them sent earlier"
    let received = "\(all) messages in bars\(before): received per \(bins.length) (tallest = \(tallest))"
    let fate = !hasLosses ? "no receipt seen" : spared.byChance > 0 ? "stopped by a cut" : "lost"
    if areTicks {
      return [.ticks("\(all) messages, a tick each: received", Self.color(theme), isRising: true)]
        + (most.lost > 0 ? [.ticks(fate, theme.fail, isRising: false)] : [])
    }
    let lost = "\(fate) (deepest = \(most.lost.formattedWithSeparators))"
    return [.bars(received, Self.color(theme), isRising: true)]
      + (most.lost > 0 ? [.bars(lost, theme.fail, isRising: false)] : [])
  }

  /// "not in bars: 5,210 replies and others, 412 of them lost by chance".
  var leftOut: [Page.LegendEntry] {
    guard spared.all > 0 else { return [] }
    let chance = spared.byChance > 0 ? ", \(spared.byChance.formattedWithSeparators) of them lost by chance" : ""
    // Where nobody leads there are no bars, and it would seem that nothing is lost.
    let asks =
      spared.atCuts * 20 > spared.all
      ? ", \(spared.atCuts.formattedWithSeparators) of them requests that cuts stop" : ""
    let what =
      switch spared.all {
      case 1: "message"
      case spared.offLanes: "to or from nodes without a lane"
      case spared.held: "that still wait at the end"
      case spared.inOutages: "to nodes that are down"
      default: "replies and others"
      }
    return [
      Page.LegendEntry(
        words: "not in bars: \(spared.all.formattedWithSeparators) \(what)\(chance.isEmpty ? asks : chance)",
        swatchWidth: -7
      ) {
        _, _ in
      }
    ]
  }
}

extension DrawnRun {
  /// That of its target; but a reply that does not get out of a box is lost in that box.
  fileprivate func laneOfBar(for arrow: Arrow) -> NodeID {
    guard isChronicle, let box = oneWayCut(stopping: arrow).flatMap(Enclosure.init) else { return arrow.target }
    return box.nodes.contains(arrow.source) ? arrow.source : arrow.target
  }

  /// Nil for all but replies.
  private func oneWayCut(stopping arrow: Arrow) -> Cut? {
    guard arrow.fate == .lost(.partition), arrow.messageClass == .ok else { return nil }
    return facts.cuts.first {
      $0.oneWay && $0.stretch.covers(arrow.end) && $0.separates(arrow.source, from: arrow.target)
    }
  }

  /// In a chronicle, where the line of an outage has words in it; and among many lanes, where the bars of the dead would be the loudest.
  fileprivate func isLostInOutage(_ arrow: Arrow) -> Bool {
    guard isChronicle else {
      return arrow.fate == .lost(.down) && !arrow.isUnread && sparesCrowds && facts.hasRoles && nodes.count > 4
    }
    guard arrow.isLost else { return false }
    let node = laneOfBar(for: arrow)
    return facts.outages.contains { $0.node == node && $0.stretch.holds(at: arrow.end) }
  }

  /// In a gist.
  fileprivate func hasBar(for arrow: Arrow) -> Bool {
    // A cut of one direction may stop nothing but replies.
    if isChronicle, oneWayCut(stopping: arrow) != nil { return true }
    // What has waited for a paused node comes all at once, and would dwarf every other bar.
    // So would the bursts in which nodes look for a leader.
    if isKeptWaiting(arrow) || isChronicle && arrow.messageClass != .append { return false }
    return !(arrow.isAnswer || arrow.messageClass == .ask || arrow.fate == .lost(.down) || reachesLeader(arrow))
  }
}
