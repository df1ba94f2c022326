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
    if let few = (Passage.duel(in: plain.story) ?? Passage.wait(in: plain)).flatMap({ Self(only: $0, in: plain) }) {
      self = few
      return
    }
    guard let weightiest = Passage.blockade(of: gist, in: plain.story) ?? ZoomWindow.passage(of: gist, in: plain),
      let enlarged = plain.severed.flatMap({ Self(weightiest, of: gist, in: $0) })
        ?? Self(weightiest, of: gist, in: plain)
    else { return nil }
    self = enlarged
  }

  /// On the lanes that a passage has chosen itself.
  private init?(only passage: Passage, in plain: Overview) {
    let lanes = plain.untangled(for: passage.arrows).order.filter { !passage.absent.contains($0) }
    guard plain.options.nodes.isEmpty,
      let (overview, row) = plain.narrowed(to: lanes) ?? plain.narrowed(to: lanes.reversed()),
      let zoom = overview.enlargement(ofAll: passage)
    else { return nil }
    (self.overview, bystanders, zooms) = (overview, row, [zoom])
  }

  /// Nil also where a line that is needed would go through the wall of a ``Severance``.
  private init?(_ weightiest: Passage, of gist: Gist, in plain: Overview) {
    var told = plain.withoutRemarks(sparedBy: weightiest)
    let story = told.story
    var passage =
      weightiest.fromCrash(in: told) ?? weightiest.fromFirstRound(of: gist, in: story)
      ?? weightiest.untilReturn(in: story)
    // Of the election and the tries between the two rounds of a command, the overview says enough.
    if story.facts.requests.contains(where: { $0.attempts.count > 2 }) || passage.firstRound(of: gist, in: story) != nil
    {
      passage = passage.lastRound(of: gist, in: story)
      told = told.withoutRemarks(sparedBy: passage)
    }
    let needed = Set(gist.arrows.filter { $0.isLost && !$0.isDoomed }.flatMap { [$0.source, $0.target] })
    let fewer = passage.without(passage.listeners(in: told, during: story, but: needed))
    let arranged = fewer.absent.isEmpty ? nil : told.untangled(for: fewer)
    let overview = arranged?.0 ?? told.untangled(for: passage.essentials(in: story))
    let shown = arranged == nil ? passage : fewer
    let lanes = overview.order.filter { !shown.absent.contains($0) }
    let through = shown.essentials(in: story).filter { story.piercesWall($0, among: lanes) }
    guard through.allSatisfy({ story.isSpareDetour($0, among: shown.arrows) }) else { return nil }
    let pair = shown.firstRound(of: gist, in: story).flatMap {
      overview.enlargements(of: $0.thinned(on: lanes, in: overview), beside: shown)
    }
    guard let zooms = pair ?? overview.enlargement(of: shown).map({ [$0] }) else { return nil }
    (self.overview, bystanders, self.zooms) = (overview, arranged?.1, zooms)
  }
}
