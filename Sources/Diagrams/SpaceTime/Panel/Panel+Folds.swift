import Dialects
import Facts
import Scenes
import Telling
import Timelines

// Tears in time: a band with zigzag edges for quiet time, a flat band for repeats, always with what was left out.

extension Panel {
  /// - Parameter boxes: what else stands on the plot; the words stay below a disc that is above the lanes.
  func draw(_ fold: TimeMap.Fold, avoiding boxes: [Rect], on canvas: inout Canvas) {
    let (near, far) = foldBreadth
    let middle = (fold.start + fold.end) / 2
    let discs = boxes.filter {
      axes.orientation == .right && $0.maxY < (axes.positions.first ?? near) - 10 && $0.minX < middle + 7
        && middle - 7 < $0.maxX
    }
    let fill = style.paper == canvas.theme.panel ? canvas.theme.paper : canvas.theme.panel
    FoldBand(fold: fold, axes: axes, near: near, far: far, isFlat: isFlat(fold), takenUpTo: discs.map(\.maxY).max())
      .draw(fill: fill, words: wordsWithCuts(fold), on: &canvas)
  }

  /// Whether what it hides is a rhythm that goes on, and no silence.
  private func isFlat(_ fold: TimeMap.Fold) -> Bool {
    if case .repeats = fold.tear { return true }
    // Side by side in an enlargement, or in a row along a chain, two kinds of tears would be a riddle.
    guard axes.orientation == .down, !story.showsChains else { return false }
    return fold.tear == .quiet && undrawn(in: fold).contains { $0.messageClass == .append && $0.start >= fold.from }
  }

  /// The messages that are under way in what is quiet for a picture of key messages.
  private func undrawn(in fold: TimeMap.Fold) -> [Arrow] {
    story.showsKeyMessages ? story.arrows.filter { $0.start < fold.to && fold.from < $0.end } : []
  }

  /// "3 heartbeat rounds in 150 ms", "150 ms left out", "150 ms more with no leader" or "with two leaders": what is true of a fold although messages are under way in it.
  private func words(for fold: TimeMap.Fold, hiding arrows: [Arrow]) -> [String] {
    let length = (fold.to - fold.from).description
    // The windows reach a little into the pause, and a reader will hold this number against the axis.
    let hidden = axes.time.hidden(fold)
    let skipped = (hidden.to - hidden.from).description
    let leftOut = ["\(skipped) left out", skipped]
    let commands = story.commands { story.isInLull($0) && fold.from < $0 && $0 < fold.to }
    if commands > 0 { return ["\(Wording.count(commands, "command")) committed in \(length)"] + leftOut }
    let rounds = arrows.filter { $0.messageClass == .append && $0.start >= fold.from }
    if !rounds.isEmpty {
      let count = Set(rounds.map { [$0.start.microseconds, Int64($0.source.index)] }).count
      let kind = Set(rounds.map(\.kindWord)).count == 1 ? rounds[0].kindWord + " " : ""
      let senders = Set(rounds.map(\.source))
      let allLead = senders.allSatisfy { node in
        story.facts.leaderships.contains { $0.node == node && $0.stretch.from < fold.to && fold.from < $0.stretch.to }
      }
      let who = allLead ? story.dialect.noun(.leader).many : "nodes"
      let throughout = story.facts.leaderships.count { $0.stretch.from <= fold.from && fold.to <= $0.stretch.to }
      if allLead, senders.count > 1, throughout == senders.count {
        return ["\(length) more with \(Wording.count(throughout, who, plural: who))"] + leftOut
      }
      if let words = words(ofRoutineEnd: fold, rounds) { return [words] + leftOut }
      let whose = senders.count > 1 ? " of \(Wording.count(senders.count, who, plural: who))" : ""
      let isHidden = rounds.allSatisfy { hidden.from <= $0.start && $0.start <= hidden.to }
      let counted =
        count == 1
        ? "\(isHidden ? skipped : length) with one \(kind)round"
        : "\(count.formattedWithSeparators) \(kind)rounds\(whose) in \(length)"
      // "2 rounds" alone would be a riddle, and single messages among equals are no rounds.
      let areRounds = story.facts.hasRoles || count < rounds.count
      return (kind.isEmpty || !areRounds ? [] : [counted]) + leftOut
    }
    let isVacant = story.facts.leaderless.contains { $0.from <= fold.from && fold.to <= $0.to }
    let asksForLeader = story.dialect.strip.map { [.leader, .writer].contains($0.asks) } ?? false
    if isVacant, asksForLeader {
      // It must not be taken for the whole of that time, which a headline tells.
      let words = "\(skipped) more with no \(story.dialect.word(.leader))"
      let isTimed = axes.lanes.contains { node in
        story.nodeEvents[node]?.contains { $0.kind == .timer && $0.time == fold.to } ?? false
      }
      return (isTimed ? [words + ", while the timers run"] : []) + [words, skipped]
    }
    return story.showsChains ? leftOut : ["\(length) without a change", length]
  }

  /// "heartbeat rounds go on for the last 227 ms", where a run ends in the fold, and its last leader sends nothing but empty rounds in it;
  /// "the leader’s rounds …" where some carry entries, but no client is served in it.
  private func words(ofRoutineEnd fold: TimeMap.Fold, _ rounds: [Arrow]) -> String? {
    guard fold.to == story.timeline.header.end, let lead = story.facts.leaderships.last, lead.stretch.isOpen,
      lead.stretch.from <= fold.from, rounds.allSatisfy({ $0.source == lead.node }),
      !story.facts.outages.contains(where: { $0.node == lead.node && fold.from < $0.stretch.to })
    else { return nil }
    let areEmpty = rounds.allSatisfy { $0.kindWord == rounds[0].kindWord && $0.detail.isEmpty }
    guard
      areEmpty
        || story.showsIncidents && story.commands(committed: { $0 > fold.from }) == 0
          && story.facts.requests.allSatisfy({ $0.at < fold.from })
    else { return nil }
    let kind = areEmpty ? rounds[0].kindWord : "the \(story.dialect.word(.leader))’s"
    return "\(kind) rounds go on for the last \(fold.to - axes.time.hidden(fold).from)"
  }

  /// Folds reach over all lanes; down they begin at the axis.
  private var foldBreadth: (near: Double, far: Double) {
    axes.orientation == .down
      ? (area.minX - 2, breadth.far - 14)
      : (style.tearsFrom ?? breadth.near + 5, breadth.far - 5)
  }

  /// The words of a fold, which tell of a cut where it hides the beginning or the end of one.
  private func wordsWithCuts(_ fold: TimeMap.Fold) -> [String] {
    func hides(_ instant: Instant) -> Bool { fold.from < instant && instant < fold.to && axes.time.isFolded(instant) }
    let cuts = story.facts.cuts.map(\.stretch).filter { hides($0.from) || hides($0.to) }
    guard fold.tear == .quiet, !cuts.isEmpty else { return foldWords(fold) }
    let (begins, heals) = (cuts.contains { hides($0.from) }, cuts.contains { hides($0.to) })
    let change =
      !begins ? "the cut heals" : !heals ? "a cut begins" : cuts.count == 1 ? "a cut comes and goes" : "cuts change"
    let (from, to) = axes.time.hidden(fold)
    return ["\(change) within these \(to - from)", "\(to - from): \(change)"]
  }

  /// The words for repeated rounds, which say so where these stop well before the fold ends: that may be why somebody times out.
  private func withSilence(_ words: [String], in fold: TimeMap.Fold) -> [String] {
    let arrows = story.arrows
    let inside = arrows[
      arrows.partitioningIndex { $0.start >= fold.from }..<arrows.partitioningIndex { $0.start >= fold.to }]
    let starts = inside.filter { !$0.isAnswer }.map(\.start)
    guard let last = starts.last, let period = zip(starts, starts.dropFirst()).map({ $1 - $0 }).max(), period > .zero,
      fold.to - last > period * 2
    else { return words }
    return words.map { "\($0), then none for \(fold.to - last)" } + words
  }

  /// What is folded away, longest wording first.
  private func foldWords(_ fold: TimeMap.Fold) -> [String] {
    switch fold.tear {
    case .repeats(let words): return withSilence(words, in: fold)
    case .routine(let words): return words
    case .quiet: break
    }
    let running = story.toldTimeouts.filter { $0.setting.at <= fold.from && fold.to <= $0.expiry.at }
    if let timeout = running.first, running.count == 1, lanes[timeout.expiry.node] != nil {
      let (length, name) = (fold.to - fold.from, Wording.tame(timeout.name, limit: 24))
      let owner = Wording.tame(story.timeline.name(timeout.expiry.node), limit: 16)
      return ["\(length) of \(owner)’s \(name)", "\(length) of a timeout", "\(length)"]
    }
    if let manager = story.facts.transaction?.manager, !preparedBands.isEmpty,
      story.facts.outages.contains(where: {
        $0.node == manager && $0.stretch.from <= fold.from && fold.to <= $0.stretch.to
      }),
      preparedBands.contains(where: {
        axes.along(Point($0.minX, $0.minY)) < fold.start && fold.end < axes.along(Point($0.maxX, $0.maxY))
      })
    {
      let (hidden, name) = (axes.time.hidden(fold), Wording.called(story.name(of: manager, within: 16)))
      let length = hidden.to - hidden.from
      return ["\(length) of waiting for \(name)", "\(length)"]
    }
    let undrawn = undrawn(in: fold)
    if !undrawn.isEmpty { return words(for: fold, hiding: undrawn) }
    let length = (fold.to - fold.from).description
    if story.nodes.count + story.idleNodes.count < story.timeline.nodes.count, !story.showsGist {
      // Others may lead, and send to these.
      return ["nothing between these nodes for \(length)", "nothing between these for \(length)", length]
    }
    let isAllDown = story.timeline.nodeIDs.allSatisfy { node in
      story.facts.outages.contains {
        $0.node == node && $0.isDown && $0.stretch.from <= fold.from && (fold.to <= $0.stretch.to || $0.stretch.isOpen)
      }
    }
    if isAllDown { return ["every node is down for \(length)", "\(length): all down", length] }
    // Lines that say nothing of messages or roles are not drawn.
    let isSilent = !story.timeline.events.contains { fold.from < $0.time && $0.time < fold.to }
    let silence = story.facts.isImported && isSilent ? "no event" : story.noMessages
    // The fold hides where its lane ceases to be known, unless that is at its very end.
    let unproven = story.facts.leaderships.first { lead in
      axes.lanes.contains(lead.node)
        && lead.unprovenFrom.map { fold.from <= $0 && (fold.to - $0) * 10 > fold.to - fold.from } ?? false
    }
    if let name = unproven.map({ story.timeline.name($0.node) }) {
      return ["\(silence) for \(length); \(name) may be gone", "\(silence) for \(length)", length]
    }
    // One that is paused still holds itself to be the leader.
    let hasLeader = story.facts.leaderships.contains {
      axes.lanes.contains($0.node) && $0.stretch.from <= fold.from && fold.from < $0.stretch.to
    }
    let hasRoles = !story.facts.leaderships.isEmpty || !story.facts.elections.isEmpty
    let isEarly = hasRoles && !(story.facts.elections.contains { $0.start <= fold.from }) && isEndedByTimer(fold)
    if hasLeader || !hasRoles { return ["\(silence) for \(length)", length] }
    if isEarly { return ["\(length) of silence while the timers run", "\(length): timers run", length] }
    guard let asks = story.dialect.strip?.asks, [.leader, .writer].contains(asks) else {
      return ["\(silence) for \(length)", length]
    }
    if story.facts.leaderUnknown.contains(where: { $0.from < fold.to && fold.from < $0.to }) {
      return ["\(silence) for \(length)", length]
    }
    let nobody = "no \(story.dialect.word(.leader))"
    return ["\(nobody) and \(silence) for \(length)", "\(length): \(nobody)", length]
  }
}

extension Panel {
  /// Whether quiet time is the running of timers: one of them ends it.
  private func isEndedByTimer(_ fold: TimeMap.Fold) -> Bool {
    let next = story.timeline.events.first { event in
      event.time > fold.from
        && (event.isMessage || event.kind == .request || event.kind == .state || event.kind == .timer)
    }
    return next?.kind == .timer
  }
}

// MARK: - The time axis

extension Panel {
  private var timeAxis: TimeAxis {
    TimeAxis(
      story: story, axes: axes, numbersEveryWindow: !style.isOverview || story.keepsEnds, name: style.axisName,
      isAboveMilliseconds: style.isAboveMilliseconds)
  }

  func drawAxis(at across: Double, on canvas: inout Canvas) { timeAxis.draw(at: across, on: &canvas) }

  /// Where its ticks stand along the axis.
  var ticks: [Double] { timeAxis.ticks }

  /// The width of the widest number on an axis of this map.
  static func tickWidth(_ time: TimeMap, _ story: DrawnRun, _ canvas: Canvas) -> Double {
    let step = TickStep.fitting(scale: time.scale, spacing: 38, upTo: story.to).counted(story.facts.header.isOrder)
      .on(story.facts.clock).onStopwatch(upTo: story.to)
    let last = time.windows.flatMap { step.ticks(from: $0.from, to: $0.to) }.max() ?? .zero
    let label = [TextRun(step.label(last, after: nil), color: canvas.theme.muted)]
    return canvas.extent(label, size: Metrics.smallSize, tabular: true).width
  }
}

extension BinaryInteger {
  /// "11,766".
  var formattedWithSeparators: String {
    let digits = String(magnitude)
    guard digits.count > 3 else { return String(self) }
    var result = ""
    for (index, digit) in digits.enumerated() {
      if index > 0, (digits.count - index).isMultiple(of: 3) { result.append(",") }
      result.append(digit)
    }
    return (self < 0 ? "−" : "") + result
  }
}

extension DrawnRun {
  /// Logs print few of the messages that a cluster sends, and seldom a heartbeat.
  var noMessages: String { facts.isImported ? "no message logged" : "no messages" }
}
