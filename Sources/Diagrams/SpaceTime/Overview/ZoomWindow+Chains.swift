import Facts
import Telling
import Timelines

extension ZoomWindow {
  /// The ``CausalChains`` of the few remarks in a row that weigh most together with the messages around them; nil where no remark
  /// tells of what several messages bring about, or sets off several, or where that is not what the headline is about.
  /// What only dies at a cut gives way to the chains of other remarks, or to the rounds that the cut breaks into.
  static func ofChains(in overview: Overview) -> ZoomWindow? {
    let story = overview.story
    guard CausalChains.apply(to: story) else { return nil }
    // Where coins are tossed one round is like the other, and the last one and a half stand for all.
    let longest = story.typicalLatency * (story.coins == nil ? CausalChains.reach : 3)
    let all = story.told.filter { !story.isBesidePoint($0) }.compactMap { tale(of: $0, in: story, reach: longest) }
    // What only runs into a wall is seen well enough in the overview, and one more try of a client in any case.
    let victories = story.facts.leaderships.map(\.stretch.from)
    let heard = all.filter { !$0.diesAtCut || victories.contains($0.at) }
    let retries = story.facts.requests.flatMap { $0.attempts.dropFirst() }.map(\.at)
    var tales =
      heard.contains { $0.arrows.count > 2 } ? heard : all.filter { !$0.diesAtCut || !retries.contains($0.at) }
    let focus = story.caption.focus.flatMap { focus in
      all.contains { $0.at == focus } && !tales.contains { $0.at == focus } ? nil : focus
    }
    if tales.count < all.count, !tales.contains(where: { $0.arrows.count > 2 }) {
      tales = [story.facts.cuts.first.flatMap { tale(ofStartOf: $0, in: story) }].compactMap(\.self)
    }
    // What all tell all under a new leader would bury how that has come to lead.
    let takeovers = tales.contains(where: \.isOfRounds) ? story.facts.leaderships.dropFirst().map(\.stretch.from) : []
    var best: (score: Int, window: ZoomWindow)?
    for first in tales.indices {
      var (window, arrows, weight) = (tales[first].window, Set<Arrow>(), 0)
      for tale in tales[first...] {
        window = ZoomWindow(from: min(window.from, tale.window.from), to: max(window.to, tale.window.to))
        let buriesTakeover = takeovers.contains { window.contains($0) && $0 < tale.at }
        let fits = window.to - window.from <= longest && arrows.union(tale.arrows).count <= CausalChains.crowd
        guard arrows.isEmpty || fits && !buriesTakeover else { break }
        arrows.formUnion(tale.arrows)
        weight += tale.weight
        let score = weight + 4 * min(story.sends(during: window), 30)
        if arrows.count > 2, score > best?.score ?? 0 { best = (score, window) }
      }
    }
    guard let window = best?.window.withAir(in: story, isTight: story.coins != nil),
      focus.map(window.contains) != false
    else {
      return nil
    }
    return (1...mostMessages).contains(overview.enlargement(of: window)?.arrows.count ?? 0) ? window : nil
  }

  /// With the remarks right beside it, the changes right before it, and half a latency on either side. In less than four latencies, lines would run along the
  /// lanes that they pass.
  ///
  /// - Parameter isTight: whether what lies before it would make it too long.
  private func withAir(in story: DrawnRun, isTight: Bool) -> ZoomWindow {
    let latency = story.typicalLatency
    let near = (story.told.map(\.at) + story.changes.filter { story.from < $0 && $0 < from }).filter {
      from - latency * (isTight ? 0 : 2) < $0 && $0 < to + latency
    }
    let (first, last) = (near.reduce(from, min), near.reduce(to, max))
    let air = Elapsed(microseconds: max(latency * 4 - (last - first), latency).microseconds / 2)
    return ZoomWindow(from: max(first - air, story.from), to: min(last + air, story.to))
  }

  /// The messages before and after a remark that belong to it, and their time.
  private struct Tale {
    let at: Instant
    let window: ZoomWindow
    let arrows: [Arrow]
    let weight: Int
    /// Whether all tell all in it.
    let isOfRounds: Bool

    /// Whether a cut stops most of it.
    var diesAtCut: Bool { 2 * arrows.count { $0.fate == .lost(.partition) } > arrows.count }
  }

  /// The rounds that a cut breaks into; nil where none is under way.
  private static func tale(ofStartOf cut: Cut, in story: DrawnRun) -> Tale? {
    let (at, latency) = (cut.stretch.from, story.typicalLatency)
    let arrows = story.part(from: at - latency * 3, to: at + latency).arrows.filter { story.contains($0.start) }
    guard arrows.contains(where: { $0.fate == .lost(.partition) && !$0.isAnswer || $0.isLost && $0.start < at }),
      let last = arrows.map(\.end).max()
    else { return nil }
    let window = ZoomWindow(from: arrows[0].start, to: min(last, at + latency * 2))
    return Tale(at: at, window: window, arrows: arrows, weight: 1, isOfRounds: false)
  }

  /// Nil where it has no messages.
  private static func tale(of callout: Callout, in story: DrawnRun, reach: Elapsed) -> Tale? {
    let around = ZoomWindow(
      from: max(callout.at - reach, story.from),
      to: min(callout.at + story.typicalLatency * 3, story.to))
    guard story.sends(during: around) <= 2 * SpaceTimeFigure.mostArrows else { return nil }
    let chains = CausalChains(in: story.part(from: around.from, to: around.to))
    guard let step = chains.step(of: callout) else { return nil }
    let arrows = (chains.chain(to: step) + chains.sequel(of: step)).filter {
      around.contains($0.start) && around.contains($0.end)
    }
    guard let from = arrows.map(\.start).min(), let to = arrows.map(\.end).max() else { return nil }
    // What comes before the first fault sets the scene.
    var weight = story.weight(of: callout) / (callout.at < story.firstFault ?? .zero ? 3 : 1)
    // Of several incidents, that of the headline outweighs all remarks on another.
    if story.showsIncidents, callout.backsHeadline { weight *= 3 }
    return Tale(
      at: callout.at, window: ZoomWindow(from: from, to: max(to, callout.at)), arrows: arrows, weight: weight,
      isOfRounds: arrows.contains { !chains.round(of: $0).isEmpty })
  }
}
