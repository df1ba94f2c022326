import Facts
import Timelines

/// The weightiest passage of a gist, enlarged, with the lanes of the strip or texture above it. Between those runs all that is lost by chance.
struct EnlargedGist {
  /// With its lanes in their order, and the remarks that are left.
  let overview: Overview
  /// Who shares a row below the lanes.
  let bystanders: Bystanders?
  /// One, or two side by side.
  let zooms: [ZoomPanel]

  /// Nil where no remark tells of an exchange, or where that cannot be enlarged.
  init?(_ gist: Gist, in plain: Overview) {
    guard let weightiest = ZoomWindow.passage(of: gist, in: plain) else { return nil }
    let told = plain.withoutRemarks(sparedBy: weightiest)
    var passage = weightiest.fromCrash(in: told) ?? weightiest.untilReturn(in: told.story)
    // Of the election and the tries between the two rounds of a command, the overview says enough.
    let isRetried = told.story.facts.requests.contains { $0.attempts.count > 2 }
    if isRetried || passage.firstRound(of: gist, in: told.story) != nil {
      passage = passage.lastRound(of: gist, in: told.story)
    }
    if let (overview, row) = told.walledOff, let zoom = told.enlargement(onOwnLanes: passage) {
      (self.overview, bystanders, zooms) = (overview, row, [zoom])
      return
    }
    let needed = Set(gist.arrows.filter { $0.isLost && !$0.isDoomed }.flatMap { [$0.source, $0.target] })
    let fewer = passage.without(passage.listeners(in: told, during: told.story, but: needed))
    let arranged = fewer.absent.count > 1 && !told.story.hasFlappingLinks ? told.untangled(for: fewer) : nil
    let overview = arranged?.0 ?? told.untangled(for: passage.essentials(in: told.story))
    var shown = arranged == nil ? passage : fewer
    if told.story.hasFlappingLinks { shown = passage.withoutIdle(among: overview.order, in: told.story) }
    // From an outer lane to more than six others, the first round would be a bundle.
    let pair = shown.firstRound(of: gist, in: told.story).flatMap {
      $0.arrows.count <= 6 ? overview.enlargements(of: $0, beside: shown) : nil
    }
    guard let zooms = pair ?? overview.enlargement(of: shown).map({ [$0] }) else { return nil }
    (self.overview, bystanders, self.zooms) = (overview, arranged?.1, zooms)
  }
}
