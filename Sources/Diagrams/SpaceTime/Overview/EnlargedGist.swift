import Dialects
import Facts
import Telling
import Timelines

/// The weightiest passage of a gist, enlarged, with the lanes of the strip or texture above it. Between those runs all that is lost by chance.
struct EnlargedGist {
  /// With its lanes in their order, and the remarks that are left.
  let overview: Overview
  /// Who shares a row beside the lanes.
  let bystanders: Bystanders?
  /// One, or two side by side.
  let zooms: [ZoomPanel]

  private static let mostLanesRepeated = 6

  /// An ``Abdication``, of a duel what one acceptor sees, of a blocked commit both phases, and else the exchanges of which the weightiest remarks tell. Nil where
  /// no remark tells of any, or where they cannot be enlarged.
  init?(_ gist: Gist, in plain: Overview) {
    let abdication = Abdication(in: plain.story).flatMap {
      $0.isSeenWell(in: plain.story, on: plain.time) ? nil : Self($0, in: plain)
    }
    if let lesson = abdication ?? Passage.duel(in: plain.story).flatMap({ Self(only: $0, in: plain) }) {
      self = lesson
      return
    }
    let commit = Passage.blockade(of: gist, in: plain.story) ?? Passage.transactionAtCut(of: gist, in: plain.story)
    guard let weightiest = (commit ?? ZoomWindow.passage(of: gist, in: plain))?.withCauseOfDecision(in: plain.story),
      let enlarged = Self(aroundCut: weightiest, in: plain) ?? Self(ballotInPlaceOf: weightiest, of: gist, in: plain)
        ?? Self(comebackInPlaceOf: weightiest, in: plain)
        ?? Self(weightiest, of: gist, in: plain)
    else { return nil }
    self = enlarged
  }

  /// On the lanes of those who lead, and of one node on each side of the cut at least.
  private init(_ abdication: Abdication, in plain: Overview) {
    let told = plain.with(abdication.remarks(of: plain))
    let few = plain.options.nodes.isEmpty ? told.narrowedEitherWay(to: told.busyLanes()) : nil
    let overview = few?.0 ?? told
    let lanes = overview.order.filter { few?.1.nodes.contains($0) != true }
    let zoom = ZoomPanel(
      of: abdication, in: plain.story, order: lanes, start: plain.time.start, width: plain.options.width)
    // A row for one node would take the room of its lane.
    (self.overview, bystanders, zooms) = (overview, few.flatMap { $1.nodes.count > 1 ? $1 : nil }, [zoom])
  }

  /// On the lanes that a passage has chosen itself, and those of nodes that fall: a shared row would show them running.
  private init?(only chosen: Passage, in plain: Overview) {
    var passage = chosen
    passage.absent.subtract(plain.story.facts.outages.map(\.node))
    guard plain.options.nodes.isEmpty, let (overview, row) = plain.untangled(for: passage),
      let zoom = overview.enlargement(of: passage)
    else { return nil }
    (self.overview, bystanders, zooms) = (overview, row, [zoom])
  }

  /// Below the two sides of a ``Severance``, on lanes of its own; nil where the run has none.
  private init?(aroundCut weightiest: Passage, in plain: Overview) {
    let told = plain.withoutRemarks(sparedBy: weightiest)
    guard let sides = told.severed else { return nil }
    let passage = weightiest.untilReturn(in: told.story).aroundCut(in: told)
    guard let zoom = told.onLanes(of: passage, like: sides.order).enlargement(of: passage) else { return nil }
    let others = sides.aboveAllOthers
    (overview, bystanders, zooms) = (others?.0 ?? sides, others?.1, [zoom])
  }

  /// Of one value and one cut: the whole ballot that decides it after the heal, beside the cut after a rival's, or that in which it is adopted as the
  /// headline says; with its proposer amid those who answer, below an overview of the proposers and those beside the wall. Nil of any other run,
  /// among fewer than five nodes, and where the `weightiest` passage is that ballot alone or has room for one that fails behind the wall too.
  private init?(ballotInPlaceOf weightiest: Passage, of gist: Gist, in plain: Overview) {
    let (story, facts) = (plain.story, plain.story.facts)
    let adopter = story.told.first { $0.tellsAdoption && $0.at == story.caption.focus }?.node
    guard story.mayRearrange, !story.keepsEnds, story.dialect.capabilities.has(.decree),
      let cut = facts.soleCut, let decision = facts.decided.first(where: { $0.node == adopter ?? $0.node }),
      !story.arrows.contains(where: \.isLostByChance), var passage = Passage.ballot(of: decision, in: story)
    else { return nil }
    let isAfterHeal = cut.stretch.to < passage.window.from - story.typicalLatency
    if isAfterHeal {
      guard adopter != nil || weightiest.window.contains(decision.at) && cut.stretch.to < weightiest.window.from else {
        return nil
      }
    } else {
      let rival = facts.elections.flatMap(\.candidates).first { cut.separates(decision.node, from: $0) }
      guard let rival, cut.stretch.from < passage.window.from, passage.window.to < cut.stretch.to,
        weightiest.window.from < passage.window.from - story.typicalLatency * 2, !cut.oneWay, cut.sides.count == 2
      else { return nil }
      let stopped = story.arrows.filter {
        $0.source == decision.node && $0.target == rival && passage.window.contains($0.end)
          && passage.window.contains($0.start)
      }
      passage.arrows = (passage.arrows + stopped).inOrderOfSending
      passage.absent.remove(rival)
    }
    let told = plain.withoutRemarks(sparedBy: passage).withoutRemarkOnAgreement
    let lanes = LaneOrder.evenlyUntangled(
      told.order.filter { !passage.absent.contains($0) }, for: passage.essentials(in: story),
      in: isAfterHeal ? story.withoutCuts : story)
    guard let zoom = told.ordered(as: lanes).enlargement(of: passage) else { return nil }
    // Beside a wall, both plots have one order.
    let others = told.order.filter(passage.absent.contains)
    let near = others.filter { !cut.separates($0, from: lanes[0]) }
    let sides =
      isAfterHeal
      ? told.untangled(for: gist.arrows.filter(\.isDoomed))
      : told.ordered(as: near + lanes + others.filter { !near.contains($0) })
    let few = sides.withProposers(above: zoom)
    (overview, bystanders, zooms) = (few?.0 ?? sides, few?.1, [zoom])
  }

  /// Of a leader that outlasts the only cut and is deposed from behind it: the ``Passage/comeback(in:)``, below an overview with that leader
  /// above the wall and one follower for all. Nil of any other run, and where the `weightiest` passage shows why all refuse the one that is back.
  private init?(comebackInPlaceOf weightiest: Passage, in plain: Overview) {
    guard plain.options.nodes.isEmpty, let passage = Passage.comeback(in: plain.story),
      !weightiest.tellsOfRebuff(in: plain)
    else { return nil }
    let told = plain.withoutRemarks(sparedBy: passage)
    let all = told.ordered(as: told.order.filter(passage.absent.contains) + told.onLanes(of: passage).order)
      .withLeaderAtWall
    func enlargements(on lanes: [NodeID]) -> [ZoomPanel]? {
      let below = all.ordered(as: lanes)
      return passage.halves(in: told.story).flatMap { below.enlargements(of: $0, beside: $1) }
        ?? below.enlargement(of: passage).map { [$0] }
    }
    let lanes = all.order.filter { !passage.absent.contains($0) }
    guard var zooms = enlargements(on: lanes) else { return nil }
    // The winner stands amid its voters, though the last of the wall may then stand on both sides of it.
    let winner = told.story.facts.leaderships.last.flatMap { lanes.firstIndex(of: $0.node) } ?? 0
    if case let moved = winner - lanes.count / 2, moved > 0, lanes.count > 3 {
      zooms = enlargements(on: Array(lanes.dropFirst(moved) + lanes.prefix(moved))) ?? zooms
    }
    let few = all.withOneFollowerAboveWall(of: lanes)
    (overview, bystanders, self.zooms) = (few?.0 ?? all, few?.1, zooms)
  }

  private init?(_ weightiest: Passage, of gist: Gist, in plain: Overview) {
    var told = plain.withoutRemarks(sparedBy: weightiest)
    let story = told.story
    var passage =
      weightiest.fromCrash(in: told) ?? weightiest.fromFirstRound(of: gist, in: story)
      ?? weightiest.untilReturn(in: story).withFewRefusals(in: story).withoutLatePromises(in: story)
    // Of the election and the tries between the two rounds of a command, the overview says enough.
    if story.isRetried || passage.firstRound(of: gist, in: story) != nil {
      passage = passage.lastRound(of: gist, in: story)
      told = told.withoutRemarks(sparedBy: passage)
    }
    let troubles = gist.arrows.filter { $0.isLostByChance && !story.isAside($0) || told.tellsDeposition(by: $0) }
    let needed = Set(troubles.flatMap { [$0.source, $0.target] })
    let fewer = passage.without(passage.listeners(in: told, during: story, but: needed))
    // In the steep fan of a first round, the cross of a line that passes many lanes would lie on another one.
    let missed = passage.firstRound(of: gist, in: story)?.arrows.filter(\.isLostByChance) ?? []
    var guide = fewer
    guide.arrows = missed.filter { !fewer.absent.contains($0.target) } + fewer.arrows
    let arranged = fewer.absent.isEmpty ? nil : told.untangled(for: guide)
    let overview = arranged?.0 ?? told.untangled(for: missed + passage.essentials(in: story))
    let shown = arranged == nil && !story.showsIncidents ? passage : fewer
    let pair = shown.firstRound(of: gist, in: story).flatMap { overview.enlargements(of: $0, beside: shown) }
    guard let zooms = pair ?? overview.centredEnlargement(of: shown).map({ [$0] }) else { return nil }
    let lanes = overview.order.count - (arranged == nil ? 0 : fewer.absent.count)
    // What is enlarged, or is one of many losses, is no line above.
    let lines = troubles.filter { !zooms.flatMap(\.arrows).contains($0) || told.tellsDeposition(by: $0) }
    let ticks = GistStrip.commonLosses(among: gist.arrows, in: told)
    let above = Set(lines.filter { !ticks.contains($0) }.flatMap { [$0.source, $0.target] })
    // The lanes of the enlargement are found again above it, unless these are many or other incidents need the room.
    let mayFold = lanes > Self.mostLanesRepeated || story.facts.faults.count > 1
    if let (few, row) = overview.withLanesOfClient
      ?? (story.showsOutcomes ? overview.withProposers(above: zooms[0]) : nil)
      ?? (troubles.contains(where: \.isLostByChance)
        ? nil : overview.withLeaderAtWall.withOneFollowerAboveWall(of: zooms[0].frame.order))
      ?? (mayFold ? overview.withOneFollower(of: zooms[0].frame.order, beside: above, ofLanes: lanes) : nil)
    {
      (self.overview, bystanders, self.zooms) = (few, row, zooms)
      return
    }
    // A row for one node would take the room of its lane.
    (self.overview, bystanders, self.zooms) = (overview, fewer.absent.count > 1 ? arranged?.1 : nil, zooms)
  }
}
