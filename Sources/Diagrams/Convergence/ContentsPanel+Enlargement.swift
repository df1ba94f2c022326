import Facts
import Telling
import Timelines

// Which incident of a crowded run is drawn by itself.

extension ContentsPanel {
  /// With more tears, none of the pieces between them has room for its words.
  private static let mostFolds = 2
  /// Nor have so many writes, where a message takes fewer pixels than these.
  private static let crowd = (writes: 10, pixelsOfMessage: 1.25)
  /// Nor have the values that come of so many different conflicts.
  private static let mostConflicts = 5
  private static let leastGain = 1.4

  /// The difference of which the headline tells, with a little of the time around it; nil where all has room as it is, or that would gain little.
  func partToEnlarge(among histories: [KeyHistory]) -> ClosedRange<Instant>? {
    if let part = partOfOverfullBlocks { return part }
    let (time, writes) = (frame.time, facts.writes.map(\.at).filter(story.contains))
    let isCrowded =
      writes.count >= Self.crowd.writes
      && time.scale * Double(story.typicalLatency.microseconds) < Self.crowd.pixelsOfMessage
    // Rows that are sorted by one difference make a comb of all others.
    let isSorted = blocks?.depth ?? frame.order.count > KeyBlocks.mostInOneOrder
    let isTorn =
      time.folds.count > (!facts.isPartial && story.seen.differences(in: facts).count > 2 ? 0 : Self.mostFolds)
    let isMotley = story.nodes.count > 4 && Set(facts.conflicts.map(\.values)).count > Self.mostConflicts
    let isLossAmongMany = !words.losses.isEmpty && histories.count * story.nodes.count > 12
    guard isTorn || isMotley || isLossAmongMany || isCrowded || isSorted, !showsGrowth, !story.facts.header.isOrder,
      let focus = words.focus, focus.stretch.from < focus.stretch.to
    else { return nil }
    let part = shortened(
      surroundings(of: lifeOfLosses(in: focus.stretch, histories) ?? focus.stretch), around: focus.at)
    guard writes.contains(where: part.contains), !writes.allSatisfy(part.contains) else { return nil }
    let own = map(of: part)
    return own.scale >= Self.leastGain * time.scale || own.folds.count + Self.mostFolds <= time.folds.count ? part : nil
  }

  /// Where blocks have more changes than room for their words: as many as have that, up to the end of the chief difference.
  private var partOfOverfullBlocks: ClosedRange<Instant>? {
    guard let blocks, blocks.changesOfBusiest > KeyBlocks.mostChanges, let focus = words.focus else { return nil }
    let around = surroundings(of: focus.stretch)
    var (from, to) = (around.lowerBound, around.upperBound)
    for changes in blocks.changes {
      let last = changes.partitioningIndex { $0 > focus.at } + 3
      if last < changes.count { to = min(to, changes[last]) }
      if last >= KeyBlocks.mostChanges { from = max(from, changes[last - KeyBlocks.mostChanges]) }
    }
    return from < to ? from...to : nil
  }

  /// From when replicas part in the first key that loses a write during `apart` until they agree in the last; where that takes long, only while any of them holds such a write.
  private func lifeOfLosses(in apart: Stretch, _ histories: [KeyHistory]) -> Stretch? {
    guard !words.losses.isEmpty else { return nil }
    let lives = histories.flatMap { history in
      let differences = story.seen.differences(in: history)
      return history.changes.values.joined().filter { $0.cause == .lostWrite && apart.covers($0.at) }.map { write in
        let copies = history.contents.filter { $0.original == write.contents } + [history.contents[write.contents]]
        let held = Stretch(from: write.at, to: copies.map(\.held.to).max() ?? apart.to)
        let around = differences.first { $0.holds(at: write.at) } ?? held
        return around.length < held.length * 3 ? around : held
      }
    }
    guard let from = lives.map(\.from).min(), let to = lives.map(\.to).max() else { return nil }
    let life = Stretch(from: max(from, apart.from), to: min(to, apart.to))
    return life.from < life.to ? life : nil
  }

  /// As it would be on the width of this panel.
  private func map(of window: ClosedRange<Instant>) -> TimeMap {
    let part = story.part(from: window.lowerBound, to: window.upperBound)
    return TimeMap(part, without: [], foldWidth: 0, start: frame.time.start, length: frame.time.end - frame.time.start)
      .folded(aroundChangesOf: facts, in: part, marked: [])
  }

  /// With the beginning of the fault that it comes of, if that is near, and with some of the agreement at either side.
  private func surroundings(of apart: Stretch) -> ClosedRange<Instant> {
    let all = story.seen.differences(in: facts)
    let earliest = all.last { $0.to <= apart.from }?.to ?? story.from
    let latest = all.first { $0.from > apart.to }.map { $0.from - Elapsed(microseconds: 1) } ?? story.to
    let margin = Elapsed(microseconds: map(of: apart.from...apart.to).shownLength.microseconds / 8)
    let faults = story.cutsInWindow.map(\.stretch) + story.outagesInWindow.map(\.stretch)
    let causes = faults.filter { $0.holds(at: apart.from) && apart.from - $0.from < margin * 3 }
    let start = causes.map { $0.from - Elapsed(microseconds: margin.microseconds / 3) }.reduce(apart.from - margin, min)
    return max(start, earliest)...min(apart.to + margin, latest)
  }

  /// Of a difference that spans many incidents, the pieces between tears that lead up to an instant.
  private func shortened(_ window: ClosedRange<Instant>, around instant: Instant) -> ClosedRange<Instant> {
    let pieces = map(of: window).windows
    guard pieces.count > Self.mostFolds + 1 else { return window }
    let last = max(pieces.lastIndex { $0.from <= instant } ?? 0, Self.mostFolds)
    return pieces[last - Self.mostFolds].from...pieces[last].to
  }
}
