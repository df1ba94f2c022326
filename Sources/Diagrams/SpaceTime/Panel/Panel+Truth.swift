import Dialects
import Facts
import Scenes
import Timelines

extension Panel {
  /// Where events belong on this panel, by its axis of time alone.
  var truth: SceneTruth {
    var truth = SceneTruth()
    func isSeen(_ instant: Instant) -> Bool {
      let (first, last) = (axes.time.windows.first?.from ?? .zero, axes.time.windows.last?.to ?? .zero)
      return first <= instant && instant <= last
    }
    let nudges = Nudges(of: arrows.map(\.arrow), in: story, on: axes)
    for arrow in arrows.map(\.arrow) {
      func place(_ stamp: Instant, _ node: NodeID) -> Point {
        axes.point(stamp, node) + axes.point(along: nudges[arrow, at: stamp], across: 0)
      }
      if arrow.fate != .unsent, isSeen(arrow.start) {
        truth.ends.append(
          .init(message: arrow.message, isArrival: false, place: place(arrow.start, arrow.source)))
      }
      if arrow.fate == .received || arrow.fate == .unsent, isSeen(arrow.landing) {
        let arrival = place(arrow.landing, arrow.target)
        truth.ends.append(.init(message: arrow.message, isArrival: true, place: arrival, waits: arrow.wait > .zero))
      }
    }
    truth.losses = arrows.compactMap(loss)
    truth.guesses = guesses
    truth.marks = marks.filter { $0.kind == .commit || $0.kind == .decision }.map {
      .init(node: story.timeline.name($0.node), place: axes.point($0.at, $0.node))
    }
    for node in axes.lanes {
      for change in lanes[node]?.terms ?? [] {
        truth.changes.append(
          .init(
            node: story.timeline.name(node), word: change.words(in: story.dialect),
            place: axes.point(change.at, node), isBefore: change.isBefore))
      }
    }
    return truth
  }

  /// Where a message can have died; nil when nothing is known of what stopped it.
  private func loss(of layout: ArrowLayout) -> SceneTruth.Loss? {
    guard let loss = layout.arrow.loss(story.facts.cuts, lanes[layout.arrow.target]) else { return nil }
    let (first, last) = (axes.time.extrapolated(loss.lowerBound), axes.time.extrapolated(loss.upperBound))
    // One that died before the page begins and was missed on it has its cross at the beginning.
    let latest = max(last, axes.time.start + 8)
    return SceneTruth.Loss(message: layout.arrow.message, along: min(first, latest)...latest)
  }

  /// What the logs do not say themselves.
  private var guesses: [SceneTruth.Guess] {
    let messages = arrows.map(\.arrow).filter { $0.provenance != .logged }.map { SceneTruth.Guess.message($0.message) }
    let outages = axes.lanes.filter { node in
      lanes[node]?.stretches.contains {
        $0.condition.isDown && $0.provenance != .logged && $0.from > story.from && !axes.time.isFolded($0.from)
      } ?? false
    }
    let hasCut = walls.contains(where: \.isInferred)
    return messages + outages.map { .outage(node: story.timeline.name($0)) } + (hasCut ? [.cut] : [])
  }
}
