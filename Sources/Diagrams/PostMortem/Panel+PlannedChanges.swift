import Facts
import Scenes
import Timelines

extension Panel {
  /// In a post-mortem, words for a few handovers and new members that no line or sign shows.
  func plannedChanges(_ theme: Theme) -> [Happening] {
    guard style.isOfPostMortem else { return [] }
    let lines = arrows.map(\.arrow).filter { decisive?.part(of: $0) == .handing }
    let unshown = story.seen.handovers.prefix(Episodes.detailed).filter { handover in
      !lines.contains { ($0.source, $0.target) == (handover.node, handover.successor) && handover.at <= $0.start }
    }
    var changes = unshown.map { handover in
      let stops = story.seen.outages.contains {
        $0.node == handover.node && $0.kind == .stop
          && (0..<12).contains(axes.time.position($0.stretch.from) - axes.time.position(handover.at))
      }
      return (at: handover.at, node: handover.node, words: stops ? "hands over, stops" : "hands over")
    }
    for change in story.seen.membershipChanges {
      for (nodes, words) in [
        (change.joined, "joins"), (change.joinedAsLearners, "joins as a learner"), (change.promoted, "becomes a voter"),
      ] {
        changes += nodes.map { (change.at, $0, words) }
      }
    }
    let drawn = changes.filter { axes.lanes.contains($0.node) && !axes.time.isFolded($0.at) }
    return (drawn.count > 4 ? [] : drawn).map { at, node, words in
      Happening(
        at: at, node: story.timeline.name(node),
        rect: Rect(center: axes.point(at, node), width: 18, height: 2 * style.ribbon + 4),
        words: [words], color: theme.ink)
    }
  }
}
