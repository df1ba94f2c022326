import Facts
import Telling
import Timelines

// What a space-time diagram may leave out.

extension DrawnRun {
  /// The same for a picture that may do with its key messages, and choose its lanes unless `options` name them.
  func sparing(_ options: FigureOptions) -> DrawnRun {
    var story = self
    if !facts.isImported, !facts.header.isOrder {
      if options.nodes.isEmpty { story = story.withoutIdleNodes }
      // Among few nodes, any message may be the evidence of a broken rule; among many, all of them hide it.
      story.sparesCrowds = facts.violations.isEmpty || story.nodes.count > 5
      // The members of a group stay together.
      story.mayRearrange = options.nodes.isEmpty && story.nodes.count > 4 && !facts.hasGroups
    }
    story.allowsGist = story.hasGist
    // Even three nodes make a tangle in a storm, or against an adversary; and what timers bring about lies in none of their messages.
    story.showsGist =
      story.allowsGist
      && (story.nodes.count > 3 || story.isStormy || Passage.holdUp(in: story) != nil
        || story.caption.focus != nil && Abdication(in: story) != nil)
    story.isChronicle = story.caption.isChronicle && options.orientation != .down
    if story.isChronicle { story.showsGist = true }
    return story.showsGist ? story.withFirstCommits() : story
  }
}
