import Dialects
import Facts
import Telling
import Timelines

// Two ways in which messages of any protocol hide each other, and what a strip spares of them.

extension DrawnRun {
  /// So many senders make a round in which all tell all, and so many messages.
  private static let leastAllToAll = (senders: 4, messages: 20)

  /// Of the rounds in which all nodes tell all others the same, the messages that a picture can do without. What stays is what one node
  /// hears until that is enough for it, what visibly changes any other, and what is lost by chance or lied. O(messages × lanes²).
  var surplusOfAllToAll: Set<Int> {
    guard sparesCrowds, nodes.count > Self.leastAllToAll.senders else { return [] }
    let causality = Causality(self)
    func isEnough(_ arrow: Arrow) -> Bool {
      causality.changesReceiver(arrow) || causality.sent[arrow.arrival]?.contains { $0.type != arrow.type } ?? false
    }
    let fans: [[Arrow]] = causality.sent.values.flatMap { Dictionary(grouping: $0, by: \.type).values }
    let broadcast: [Arrow] = fans.filter { $0.count >= nodes.count - 2 }.flatMap(\.self)
    let rounds = Dictionary(grouping: broadcast, by: \.type).values.flatMap(rounds)
      .filter { $0.count >= Self.leastAllToAll.messages && Set($0.map(\.source)).count >= Self.leastAllToAll.senders }
    let surplus = rounds.flatMap { round -> [Arrow] in
      let arrivals = round.filter { $0.fate == .received }.sorted { ($0.end, $0.message) < ($1.end, $1.message) }
      // The node that a remark is about, or else the first for which it is enough, as it is for the last time.
      let told = arrivals.last { arrow in isEnough(arrow) && caption.callouts.contains { $0.at == arrow.end } }
      let witness = (told ?? arrivals.first(where: isEnough) ?? arrivals.first)?.target
      let last = arrivals.last { $0.target == witness && isEnough($0) }?.end ?? .never
      return round.filter { arrow in
        if arrow.lie != nil || arrow.isTelling || arrow.isLostByChance { return false }
        return arrow.fate != .received
          || !causality.changesReceiver(arrow) && (arrow.target != witness || arrow.end > last)
      }
    }
    return Set(surplus.map(\.message))
  }

  /// The run up to shortly after the last thing that happens in it, where many lanes can use the room; nil where that gains less than
  /// a twelfth, where how long nobody leads may be the story, and of a gist unless all have decided or Paxos has chosen.
  ///
  /// - Parameter air: what is left of the silence; without it, a tenth of all before it.
  func withoutSilentEnd(air: Elapsed? = nil) -> DrawnRun? {
    // A value that is chosen stays so, whoever has not heard of it; a node that is prepared goes on waiting.
    let isSettled =
      facts.decisions.count == 1
      && (facts.decisions[0].nodes.count == facts.nodes.count || dialect.capabilities.has(.decree))
    let isOver = showsGist ? isSettled : !(facts.hasRoles && facts.leaderless.contains(where: \.isOpen))
    guard sparesCrowds, isOver, (4...12).contains(timeline.nodes.count), !arrows.isEmpty,
      arrows.allSatisfy({ $0.fate != .onItsWay }), !facts.cuts.contains(where: \.stretch.isOpen)
    else { return nil }
    let events = localEvents.filter { $0.event.kind != .timer }.map(\.event.time)
    let last = (events + drawnInstants + caption.callouts.map(\.at) + arrows.map(\.end)).max() ?? to
    let end = last + (air ?? Elapsed(microseconds: (last - from).microseconds / 10))
    return from < end && (to - end) * 12 > to - from ? part(from: from, to: end) : nil
  }

  /// A run of many nodes up to shortly after the last thing that happens on a lane, where only the heal of its one cut is still to come, and
  /// the silence before that would take a fifth of the plot; else nil.
  var beforeIdleHeal: DrawnRun? {
    guard sparesCrowds, (4...12).contains(timeline.nodes.count), !facts.hasRoles || facts.leaderships.isEmpty,
      facts.faults.count == 1, let cut = facts.cuts.first?.stretch, !cut.isOpen, !arrows.isEmpty,
      arrows.allSatisfy({ $0.fate != .onItsWay })
    else { return nil }
    let events = localEvents.filter { ![.timer, .heal].contains($0.event.kind) }.map(\.event.time)
    let told = caption.callouts.filter { $0.at != cut.to || $0.isAuthors }.map(\.at)
    let last = (events + told + arrows.map(\.end)).reduce(cut.from, max)
    let end = last + Elapsed(microseconds: typicalLatency.microseconds / 2)
    return (cut.to - end) * 4 > end - from ? part(from: from, to: end) : nil
  }

  /// Shortly before its first request, where nothing at all comes before that and many lanes would stand empty; else nil.
  var endOfSilence: Instant? {
    guard sparesCrowds, !keepsEnds, (4...12).contains(timeline.nodes.count), let first = facts.requests.first?.at else {
      return nil
    }
    let air = Elapsed(microseconds: typicalLatency.microseconds / 3)
    let start = first - air
    let isSilent =
      arrows.allSatisfy { $0.start >= first } && caption.callouts.allSatisfy { $0.at >= first }
      && firstFault ?? .never >= first && doubts.allSatisfy { $0.from > start }
      && localEvents.allSatisfy { $1.time >= first || $1.kind == .timer || $1.kind == .state && $1.time == from }
    return isSilent && start - from > air && first < to ? start : nil
  }

  /// A whole run without leaders up to shortly after the last thing that happens on a lane, where messages that bring nothing about go on
  /// for five times as long, or for a third as long after the suspicions that a cut has caused; else nil.
  var withoutRoutineEnd: DrawnRun? {
    guard sparesCrowds, !facts.hasRoles, nodes.count <= 12, !facts.cuts.contains(where: \.stretch.isOpen) else {
      return nil
    }
    let events =
      suspectOfRibbons == nil
      ? localEvents.filter { $0.event.kind != .timer }.map(\.event.time)
      : changes + stages.map(\.to) + facts.notes.map(\.at) + facts.requests.map(\.at)
    guard let last = (events + caption.callouts.map(\.at)).max(), last > from else { return nil }
    // What leaves with the last of it still arrives.
    let sent = arrows.prefix { $0.start <= last }.map(\.end).filter { $0 - last < typicalLatency * 4 }
    // Where nodes suspect each other across a cut, their ribbons and signs need all room that there is.
    let isOfSuspicions = nodes.count > 4 && !facts.cuts.isEmpty && Set(facts.detections.map(\.suspect)).count > 1
    // A short verdict at the very edge would be overlooked.
    let air =
      isOfSuspicions ? (last - from).microseconds / (suspectOfRibbons == nil ? 25 : 9) : typicalLatency.microseconds / 2
    let end = sent.reduce(last, max) + Elapsed(microseconds: air)
    let least = isOfSuspicions ? Elapsed(microseconds: (end - from).microseconds / 3) : (end - from) * 5
    let isLong = to - end > max(least, typicalLatency * (isOfSuspicions ? 20 : 60))
    return isLong && !sent.isEmpty && arrows.contains { $0.start > end } ? part(from: from, to: end) : nil
  }

  /// The same for a story without the upkeep of a run without leaders: messages of a type of which all leave by a timer and bring nothing
  /// about, not even an answer; and without the lanes that have nothing else. Nil where they are few, or all that there is.
  var withoutUpkeep: DrawnRun? {
    guard mayRearrange, CausalChains.apply(to: self), !facts.hasRoles, facts.faults.isEmpty,
      arrows.count <= SpaceTimeFigure.mostStoryArrows
    else { return nil }
    let causality = Causality(self)
    let busy = arrows.filter {
      $0.messageClass != .other || $0.isLost || $0.lie != nil || causality.cause(of: $0) != nil
        || causality.changes.contains($0.departure) || causality.changesReceiver($0)
        || causality.sent[$0.arrival] != nil
    }
    let types = Set(busy.map(\.type))
    let kept = arrows.filter { types.contains($0.type) }
    guard kept.count > 3, arrows.count - kept.count > 3 else { return nil }
    let signed =
      Signs(self, isOverview: false, hasClients: true).marked.map(\.node) + caption.callouts.compactMap(\.node)
    let needed = kept.flatMap { [$0.source, $0.target] } + signed
    var story = narrowed(to: nodes.filter { needed.contains($0) || !hasBareLane($0) })
    (story.showsChains, story.chosen) = (true, kept)
    return story
  }

  /// The run from when its first election has died down, where nodes without votes have sent a crowd of messages in that, and it is only
  /// the prelude to a fault; else nil.
  var afterCrowdedStart: DrawnRun? {
    guard CausalChains.apply(to: self), endOfPrelude != nil, let fault = firstFault,
      facts.requests.allSatisfy({ $0.at >= fault })
    else { return nil }
    let storm = arrows.filter { $0.start < fault && $0.messageClass != .append && $0.messageClass != .ok }
    guard storm.count > CausalChains.crowd, let last = storm.map(\.end).max() else { return nil }
    let start = min(last + .microseconds(1), fault - typicalLatency * 4)
    return from < start && told.allSatisfy { $0.at > start } ? part(from: start, to: to) : nil
  }

  /// Broadcasts of one type, parted where none leaves for two latencies or a node sends a second one.
  private func rounds(of arrows: [Arrow]) -> [[Arrow]] {
    arrows.sorted { ($0.start, $0.message) < ($1.start, $1.message) }.reduce(into: []) { rounds, arrow in
      if let round = rounds.last, let last = round.last, arrow.start - last.start <= typicalLatency * 2,
        round.first(where: { $0.source == arrow.source })?.start ?? arrow.start == arrow.start
      {
        rounds[rounds.count - 1].append(arrow)
      } else {
        rounds.append([arrow])
      }
    }
  }
}

extension TimeMap {
  /// In pixels: lines that begin within this are seen as one mass, if they are many.
  private static let breadthOfBlot = 24.0

  /// Where along the axis at least `least` of `lines` begin close together.
  ///
  /// - Parameter lines: by start.
  func blots(of lines: [Arrow], least: Int = 8) -> [ClosedRange<Double>] {
    let places = lines.map { position($0.start) }
    return zip(places, places.dropFirst(least - 1)).filter { $1 - $0 < Self.breadthOfBlot }
      .reduce(into: []) { blots, run in
        if let last = blots.last, run.0 <= last.upperBound {
          blots[blots.count - 1] = last.lowerBound...run.1
        } else {
          blots.append(run.0...run.1)
        }
      }
  }
}
