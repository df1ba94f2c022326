import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// A timer that has run out, from when it was last set. No message brings about what follows, so that nothing else would show why it comes then.
struct Timeout: Hashable {
  var name: String
  var setting: NodeStep
  var expiry: NodeStep

  var length: Elapsed { expiry.at - setting.at }
}

extension DrawnRun {
  /// So many timers in a row are followed back.
  private static let mostTimeoutsInRow = 3

  /// The timer that runs out in a step, that in whose expiry this was set, and so on; none where the run does not say when timers are set.
  func timeouts(before step: NodeStep) -> [Timeout] {
    Array(
      sequence(state: step) { step in
        let last = timeout(ending: step)
        step = last?.setting ?? step
        return last
      }.prefix(Self.mostTimeoutsInRow))
  }

  private func timeout(ending step: NodeStep) -> Timeout? {
    let events = nodeEvents[step.node] ?? []
    let ofStep = events[events.partitioningIndex { $0.time >= step.at }...].prefix { $0.time == step.at }
    guard let expiry = ofStep.firstIndex(where: { $0.kind == .timer && $0.phase == .fired }) else { return nil }
    let name = events[expiry].label
    // One that is seen to as its node wakes has run out some time before.
    if ofStep.contains(where: { $0.kind == .resume }) { return nil }
    // No timer outlives a crash.
    guard let last = events[..<expiry].last(where: { $0.kind == .timer && $0.label == name || $0.kind == .restart }),
      last.kind == .timer, last.phase == .set, last.time < step.at
    else { return nil }
    return Timeout(name: timeline.text(name), setting: NodeStep(node: step.node, at: last.time), expiry: step)
  }

  /// In a gist whose timers are not recorded: from the last message of its leader to when a node times out and takes over, once or twice.
  fileprivate var silencesBeforeTakeovers: [Timeout] {
    let takeovers = facts.elections.filter { $0.isWon && contains($0.start) }
    guard showsGist, takeovers.count <= 2, !dialect.capabilities.has(.decree) else { return [] }
    return takeovers.compactMap { election in
      // Another may have stood in that term long before.
      guard case .won(let winner, _) = election.outcome,
        let start = election.candidacies.first(where: { $0.node == winner })?.start,
        let call = arrows.filter({
          $0.target == winner && $0.messageClass == .append && $0.fate == .received && $0.end < start
        }).map(\.end).max(),
        // Who has led since has waited for another takeover.
        !facts.leaderships.contains(where: { $0.node == winner && call < $0.stretch.from && $0.stretch.from < start }),
        // One of an old term, which it refuses, is heard and sets no timer.
        !arrows.contains(where: { $0.source == winner && $0.start == call && $0.messageClass == .no }),
        let expiry = nodeEvents[winner]?.first(where: { $0.time > call && [.state, .crash, .pause].contains($0.kind) }),
        expiry.kind == .state, [.candidate, .preCandidate].contains(expiry.role),
        nodeEvents[winner]?.contains(where: { $0.time == expiry.time && $0.kind == .timer && $0.phase == .fired })
          == true
      else { return nil }
      return Timeout(
        name: "no \(dialect.words[.heartbeat].one)", setting: NodeStep(node: winner, at: call), expiry: expiry.step)
    }
  }

  /// Those that lead to what a remark tells, each once.
  var toldTimeouts: [Timeout] {
    var seen: Set<Timeout> = []
    return told.compactMap { callout in callout.node.map { NodeStep(node: $0, at: callout.at) } }.flatMap(
      timeouts(before:)
    )
    .filter { seen.insert($0).inserted }
  }
}

extension Panel {
  /// In pixels: less has no room for its length.
  private static let shortestMeasure = 40.0
  /// Half of the stroke at either end of a dimension line.
  private static let serif = 3.0
  /// How much farther from its lane one may stand: not at all, or beyond the words of the sign at its end.
  private static let removes = [0.0, 12]

  /// Those that lie whole and to scale on the panel, but for those that an enlargement of it has. Of the others, tears tell.
  var measuredTimeouts: [Timeout] {
    guard !style.hasBars else { return [] }
    let silences = style.isOverview && story.toldTimeouts.isEmpty ? story.silencesBeforeTakeovers : []
    // Behind a cut one wait is like the next.
    let told = story.toldTimeouts.prefix(style.isOverview && story.cutOfLoneLeader != nil ? 1 : .max)
    return (told + silences).filter { timeout in
      let (from, to) = (timeout.setting.at, timeout.expiry.at)
      let isTorn = axes.time.folds.contains { from < $0.to && $0.from < to }
      return lanes[timeout.expiry.node] != nil && !axes.time.isFolded(from) && !axes.time.isFolded(to)
        && !style.measuredBelow.contains(timeout) && !isTorn
        && axes.time.position(to) - axes.time.position(from) >= Self.shortestMeasure
    }
  }

  /// Each as a dimension line beside its lane, and only with its words: without them it would be one more line.
  func drawTimeouts(with placer: inout LabelPlacer, on canvas: inout Canvas) {
    let (color, serif) = (canvas.theme.muted, axes.point(along: 0, across: Self.serif))
    for timeout in measuredTimeouts {
      let wordings = [
        "\(Wording.tame(timeout.name, limit: 24)): \(timeout.length)", "waits \(timeout.length)",
      ]
      let name = story.timeline.name(timeout.expiry.node)
      // A bare length could be that of anything, and beside those of standstills would seem to contradict them.
      let bare = story.showsIncidents && story.showsGist ? [] : ["\(timeout.length)"]
      let trials: [(String, Double, Double)] = [wordings, bare].flatMap { wordings in
        Self.removes.flatMap { remove in wordings.flatMap { [($0, 1.0, remove), ($0, -1.0, remove)] } }
      }
      for (words, side, remove) in trials {
        guard let line = dimensionLine(of: timeout, side: side, remove: remove) else { continue }
        guard let text = placer.place(words, along: line, side: side, axes, color: color, on: canvas) else { continue }
        for path in [Path.line(line.start, line.end)] + [line.start, line.end].map({ .line($0 - serif, $0 + serif) }) {
          canvas.stroke(path, color, width: 1, Tag(.decoration, node: name, style: "timeout"), in: .band)
        }
        canvas.add(.text(text), Tag(.label, node: name, style: "timeout"), in: .text)
        break
      }
    }
  }

  /// - Parameter side: 1 towards the next lane, −1 towards the one before.
  /// - Returns: nil where `remove` would bring it nearer to another lane than to its own.
  private func dimensionLine(of timeout: Timeout, side: Double, remove: Double) -> Segment? {
    let (node, from, to) = (timeout.expiry.node, timeout.setting.at, timeout.expiry.at)
    let isOnRibbon = lanes[node]?.stretches.contains { $0.condition.isRibbon && $0.from < to && from < $0.to } ?? false
    let across = axes.across(node) + side * ((isOnRibbon ? style.ribbon + 6 : 12) + remove)
    let nearest = axes.lanes.min { abs(axes.across($0) - across) < abs(axes.across($1) - across) }
    guard remove == 0 || nearest == node else { return nil }
    let ends = [from, to].map { axes.point(along: axes.time.position($0), across: across) }
    return Segment(ends[0], ends[1])
  }
}
