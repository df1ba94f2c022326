import Dialects
import Facts
import Telling
import Timelines

// What a space-time diagram may leave out.

extension DrawnRun {
  /// The same for a picture that may do with its key messages, and choose its lanes unless `options` name them.
  func sparing(_ options: FigureOptions) -> DrawnRun {
    var story = self
    if !facts.isImported, !facts.header.isOrder {
      // That a node hears nothing is news where a rumor goes round.
      if options.nodes.isEmpty, !spreadsOneItem { story = story.withoutIdleNodes }
      // Among few nodes, any message may be the evidence of a broken rule; among many, all of them hide it.
      story.sparesCrowds = facts.violations.isEmpty || story.nodes.count > 5
      // The members of a group stay together.
      story.mayRearrange = options.nodes.isEmpty && story.nodes.count > 4 && !facts.hasGroups
    }
    story.allowsGist = story.hasGist
    // Even three nodes make a tangle in a storm, against an adversary, or among many rounds; and what timers bring about lies in none of their messages.
    story.showsGist =
      story.allowsGist
      && (story.nodes.count > 3 || story.isStormy || story.isLongAmongThree || Passage.holdUp(in: story) != nil
        || story.caption.focus != nil && Abdication(in: story) != nil)
    story.isChronicle = story.caption.isChronicle && options.orientation != .down
    if story.isChronicle { story.showsGist = true }
    story.isGistOfThree = story.showsGist && story.hasFewIncidentsOfThree
    return story.showsGist ? story.withFirstCommits() : story
  }

  /// O(messages).
  private var hasFewIncidentsOfThree: Bool {
    sparesCrowds && timeline.nodes.count == 3 && caption.isAboutIncidents && !isStormy
  }

  /// Across a page, more rounds of a leader stand as close as a fence.
  private static let mostRoundsInFull: Int64 = 25

  /// Whether a few incidents of three nodes lie among so many rounds that these would take the page.
  var isLongAmongThree: Bool {
    guard hasFewIncidentsOfThree, let period = heartbeatPeriod else { return false }
    return facts.end - .zero > period * Self.mostRoundsInFull
  }

  /// In usual latencies: across a page, the lines of a longer time stand too upright for words.
  private static let longestCloseUp: Int64 = 20

  /// Whether it is no close look at a moment, but a survey of some incident among five nodes and more, and of many rounds of their leader.
  private var isLongWindow: Bool {
    nodes.count > 4 && facts.hasRoles && to - from > typicalLatency * Self.longestCloseUp
      && arrows.count > 2 * StoryPlan.few && told.contains { $0.at > from }
  }

  /// Of a window on all nodes of a simulated run: whether it is long, or the lines around its remarks cannot be followed. Who asks for
  /// a window wants to see more, so that it has all messages as long as they can.
  var isTangle: Bool {
    guard !facts.isImported, !facts.header.isOrder, nodes.count == timeline.nodes.count, (4...12).contains(nodes.count)
    else { return false }
    // In so short a time every line is a fragment. What an adversary holds back, or brings other voters, may be no key message.
    guard to - from >= typicalLatency * 2, facts.adversary == nil, seen.membershipChanges.isEmpty else { return false }
    if isLongWindow { return true }
    let knots = Knots(on: LaneOrder.arranged(nodes, cuts: facts.cuts.map(\.sides)), of: self)
    let reach = typicalLatency * 3
    return told.contains { remark in
      guard remark.at > from else { return false }
      let near = part(from: remark.at - reach, to: remark.at + reach).arrows
      // A fault alone leaves few key messages, which only a thicket makes the better picture. A leader that wakes and is deposed has some.
      if isFault(at: remark.at), !facts.leaderships.contains(where: { $0.isDeposed && $0.stretch.to == remark.at }) {
        return near.count > SpaceTimeFigure.mostStoryArrows && knots.areMany(among: near, each: 2)
      }
      return arrows.count > SpaceTimeFigure.mostArrows || near.count > SpaceTimeFigure.mostStoryArrows
        || knots.areMany(among: near, each: dialect.capabilities.hasVotes ? 0 : 0.75)
    }
  }
}
