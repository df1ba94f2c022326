import Facts
import Telling
import Timelines

// The panels that enlarge parts of an overview.

extension Overview {
  /// Where ``CausalChains`` apply, and among three nodes without a gist: of those alone if all messages would be a tangle, and without two lanes or more on which nothing is drawn.
  func enlargement(of window: ZoomWindow) -> ZoomPanel? {
    let isOfThree = story.sparesCrowds && !story.allowsGist && order.count == 3
    guard CausalChains.apply(to: story) || isOfThree, story.sends(during: window) <= 2 * SpaceTimeFigure.mostArrows
    else {
      return ZoomPanel(window, of: story, order: order, start: time.start, width: options.width)
    }
    let part = story.part(from: window.from, to: window.to)
    // Of the two tales of a liar neither is missing, though it waits at a paused node.
    let whole = part.arrows.filter { window.contains($0.start) && window.contains($0.isTelling ? $0.landing : $0.end) }
    let chains = CausalChains(in: part)
    // Only a wide one has room to say who is left out.
    let maySpareLanes = options.nodes.isEmpty && options.width - time.start > ZoomPanel.widestCaption
    var chosen = chains.untangling(whole, on: order) ?? (order.count > 4 ? chains.withoutBystanding(whole) : nil)
    let needed = lanes(neededFor: chosen ?? part.arrows, in: part)
    var lanes = maySpareLanes && needed.count > 1 && needed.count + 1 < order.count ? needed : order
    if maySpareLanes, chosen != nil, let cast = chains.cast(among: lanes) {
      let among = whole.filter { cast.contains($0.source) && cast.contains($0.target) }
      (lanes, chosen) = (cast, chains.untangling(among, on: cast) ?? among)
    }
    var narrowed = story.narrowed(to: lanes)
    narrowed.showsChains = chosen != nil
    guard let chosen = chosen?.filter({ lanes.contains($0.target) }) else {
      return ZoomPanel(window, of: narrowed, order: lanes, start: time.start, width: options.width)
    }
    return ZoomPanel(
      window.withoutSilentEnds(in: narrowed.with(only: chosen)), of: narrowed, only: chosen, order: lanes,
      start: time.start, width: options.width)?.seen(by: chains)
  }

  /// Those with a ribbon, a sign, a remark or an end of one of `arrows`. Where somebody leads, one is enough of those for whom a
  /// broadcast that dies at a cut was meant.
  private func lanes(neededFor arrows: [Arrow], in part: DrawnRun) -> [NodeID] {
    // Where nobody leads, a remark may count those who are asked in vain.
    let stopped = arrows.filter { $0.fate == .lost(.partition) && part.facts.hasRoles }
    let ends = arrows.map(\.source) + arrows.filter { !stopped.contains($0) }.map(\.target)
    let busy = part.lanes(among: order, with: Set(ends + part.told.compactMap(\.node)))
    let behind = Dictionary(grouping: stopped, by: \.departure).values.compactMap { fan in
      fan.contains { busy.contains($0.target) }
        ? nil : fan.min { abs(order.way(of: $0)) < abs(order.way(of: $1)) }?.target
    }
    return order.filter { busy.contains($0) || behind.contains($0) }
  }

  /// Of a real cluster: its longest standstill, where several elections crowd in that; or else the election
  /// that ends it, where its stamps tell the messages apart.
  var enlargementOfTakeover: ZoomPanel? {
    func panel(from: Instant, to: Instant) -> ZoomPanel {
      ZoomPanel(
        loggedIn: ZoomWindow(from: from, to: to).framed(in: story), of: story, order: order, start: time.start,
        width: options.width)
    }
    let elections = story.seen.elections.filter { story.contains($0.start) }
    let gap = story.longestStandstill
    let tries = gap.map { gap in elections.filter { gap.covers($0.start) } } ?? elections.suffix(1)
    if let gap, (2...12).contains(tries.count), time.position(gap.to) - time.position(gap.from) < Self.crowdedGap {
      let all = panel(from: gap.from, to: gap.to)
      if all.arrows.count <= SpaceTimeFigure.mostArrows { return all.withoutOverprinting }
    }
    guard let last = tries.last, case .won(let winner, let at) = last.outcome,
      let stood = last.candidacies.first(where: { $0.node == winner })?.start
    else { return nil }
    let asked = story.facts.preCandidacies.last {
      $0.node == winner && $0.start <= stood && stood - $0.start <= story.typicalLatency * 5
    }
    let election = panel(from: asked?.start ?? stood, to: at + story.typicalLatency)
    let isLegible =
      election.isSlanted && election.arrows.count <= ZoomWindow.mostMessages
      && election.frame.time.scale > 2 * time.scale
    return isLegible ? election.withoutOverprinting : nil
  }

  /// In pixels of the overview.
  private static let crowdedGap = 160.0

  func enlargement(of passage: Passage) -> ZoomPanel? {
    guard let zoom = enlargement(of: passage, start: time.start, width: options.width) else { return nil }
    let idle = idleLanes(of: zoom) + deadLanes(of: zoom)
    return idle.isEmpty
      ? zoom
      : enlargement(of: passage.without(passage.absent.union(idle)), start: time.start, width: options.width) ?? zoom
  }

  /// Of all its messages, on all its lanes; after the last one there is room for the words of a ribbon.
  func wholeEnlargement(of passage: Passage) -> ZoomPanel? {
    let lanes = order.filter { !passage.absent.contains($0) }
    let air = Elapsed(microseconds: story.typicalLatency.microseconds / 2)
    let window = ZoomWindow(
      from: max(passage.window.from - air, story.from), to: min(passage.window.to + air * 2, story.to))
    return ZoomPanel(
      window, of: story.narrowed(to: lanes), only: passage.arrows, order: lanes,
      start: time.start, width: options.width)
  }

  /// The same; but where the only cut is over by then, and has kept the winner of the election in it at the edge of five lanes or more, that
  /// one stands amid its voters. The others keep their order.
  func centredEnlargement(of passage: Passage) -> ZoomPanel? {
    guard let zoom = enlargement(of: passage) else { return nil }
    let lanes = zoom.frame.order
    let winners = story.facts.leaderships.filter {
      $0.stretch.from > zoom.part.from && zoom.part.contains($0.stretch.from)
    }
    guard story.mayRearrange, story.facts.cuts.count == 1, story.facts.cuts[0].stretch.to < zoom.part.from,
      lanes.count > 4,
      winners.count == 1, case let winner = winners[0].node, winner == lanes.first || winner == lanes.last
    else { return zoom }
    var moved = lanes.filter { $0 != winner }
    moved.insert(winner, at: moved.count / 2)
    return ordered(as: moved + order.filter { !lanes.contains($0) }).enlargement(of: passage) ?? zoom
  }

  /// The nodes that are down or paused from before an enlargement to its end, and have no line in it: the overview shows them.
  private func deadLanes(of zoom: ZoomPanel) -> [NodeID] {
    let ends = Set(zoom.arrows.flatMap(story.ends))
    guard options.nodes.isEmpty, ends.count > (story.isGistOfThree ? 1 : 2), story.facts.transaction == nil else {
      return []
    }
    let cuts = story.facts.cuts.filter { $0.stretch.from <= zoom.part.to && zoom.part.from <= $0.stretch.to }
    // A wall needs a lane on either side.
    let alone = cuts.flatMap(\.sides).filter(ends.isDisjoint).joined()
    return zoom.frame.order.filter { node in
      !ends.contains(node) && !alone.contains(node)
        && Lane(node, in: zoom.part).stretches.allSatisfy { $0.condition.isDown || $0.condition == .paused }
        && !(zoom.part.nodeEvents[node] ?? []).contains { zoom.part.contains($0.time) }
    }
  }

  /// Below incidents, transactions and outcomes: the followers that have no line and no sign in an enlargement, and are not all there is to a side of a cut.
  private func idleLanes(of zoom: ZoomPanel) -> [NodeID] {
    guard story.showsIncidents || story.hasOnlyVotes || story.showsOutcomes, options.nodes.isEmpty else { return [] }
    let (part, lanes) = (zoom.part, zoom.frame.order)
    let signed = part.localEvents.map(\.event).filter { [.request, .response, .note].contains($0.kind) }.map(\.node)
    let told = callouts.filter { part.contains($0.at) }.compactMap(\.node)
    // Who has an entry from before counts for its majority.
    let laden = zoom.arrows.filter { $0.messageClass == .append && !$0.detail.isEmpty && !$0.isLost }
    let holders = lanes.filter { node in laden.contains { part.holdsThroughout(node, whatIsStoredAt: $0.arrival) } }
    // A node has its part in a transaction until it has ended it.
    let undecided = story.facts.transaction.map { all in
      lanes.filter { $0 == all.manager || all.ends[Int($0.index)] ?? .never >= part.from }
    }
    let needed = Set(zoom.arrows.flatMap(story.ends) + signed + told + holders + (undecided ?? []))
    // Who only looks for a leader, or asks whether it might stand, has no part in what others decide.
    let plain: [Lane.Condition] = undecided == nil ? [.up(.follower), .up(.preCandidate)] : [.up(.member)]
    let busy = lanes.filter { node in
      needed.contains(node) || Lane(node, in: part).stretches.contains { !plain.contains($0.condition) }
    }
    let sides = story.facts.cuts.filter { $0.stretch.from < part.to && part.from < $0.stretch.to }.flatMap(\.sides)
    let alone = sides.filter { !$0.contains(where: busy.contains) }.joined()
    return busy.count < 2 ? [] : lanes.filter { !busy.contains($0) && !alone.contains($0) }
  }

  /// The same with one row for the acceptors on the larger side of its one cut that decide, and have no client and no remark above `zoom`, but for the two
  /// nearest to the wall; nil where those are fewer than two.
  func withProposers(above zoom: ZoomPanel) -> (Overview, Bystanders)? {
    guard let larger = story.facts.cuts.first?.sides.max(by: { $0.count < $1.count }) else { return nil }
    let side = order.filter(larger.contains)
    var needed = Set(order.first == side.first ? side.suffix(2) : side.prefix(2))
    needed.formUnion(Set(side).subtracting(story.facts.decided.map(\.node)))
    needed.formUnion(story.facts.elections.flatMap(\.candidates) + story.facts.notes.compactMap(\.node))
    needed.formUnion(story.facts.outages.map(\.node))
    needed.formUnion(story.facts.requests.flatMap(\.attempts).map(\.node))
    needed.formUnion(callouts.filter { !zoom.part.contains($0.at) }.compactMap(\.node))
    let lanes = order.filter { needed.contains($0) || !side.contains($0) }
    return lanes.count + 2 <= order.count ? narrowedKeepingOrder(to: lanes) : nil
  }

  /// A short passage, and a wider one beside it; nil where the page is too narrow.
  func enlargements(of first: Passage, beside second: Passage) -> [ZoomPanel]? {
    guard let (left, right) = halves else { return nil }
    let panels = [
      enlargement(of: first, start: left.start, width: left.width),
      enlargement(of: second, start: right.start, width: right.width),
    ].compactMap(\.self)
    return panels.count == 2 ? panels : nil
  }

  private func enlargement(of passage: Passage, start: Double, width: Double) -> ZoomPanel? {
    let lanes = order.filter { !passage.absent.contains($0) }
    let passage = passage.laid(on: lanes, in: self)
    let window = passage.windowWithAir(in: self, isHalf: width - start < options.width * 0.6)
    guard passage.arrows.contains(where: { $0.start <= window.to && window.from <= $0.landing }) else { return nil }
    return ZoomPanel(
      window, of: story.narrowed(to: lanes), only: passage.arrows, order: lanes, start: start, width: width,
      isBesideAnother: start > time.start || width < options.width)
  }

  /// Where the plots of a narrower enlargement and of a wider one beside it start, and their right edges; nil where the page is too narrow.
  var halves: (left: (start: Double, width: Double), right: (start: Double, width: Double))? {
    guard halfWidth - time.start >= Self.narrowestEnlargement else { return nil }
    let left = (options.width * 0.42).rounded()
    return ((time.start, left + 20), (left + time.start, options.width))
  }

  private var halfWidth: Double { options.width / 2 - 10 }

  /// Two enlargements side by side, in order of time; nil where half a page is too narrow for one of them.
  func enlargements(of first: ZoomWindow, beside second: ZoomWindow) -> [ZoomPanel]? {
    let half = halfWidth
    guard order.count <= 5, half - time.start >= Self.narrowestEnlargement else { return nil }
    let panels = [first, second].sorted { $0.from < $1.from }.enumerated().compactMap { index, window in
      let left = Double(index) * half
      return ZoomPanel(window, of: story, order: order, start: left + time.start, width: left + half + 20)
    }
    return panels.count == 2 && panels.allSatisfy { $0.arrows.count <= Self.mostArrowsInHalf } ? panels : nil
  }

  private static let narrowestEnlargement = 250.0
  private static let mostArrowsInHalf = 20
}

extension DrawnRun {
  /// The nodes that need a lane for a line. One of a round in vain may be that to whichever lane stands behind the wall.
  fileprivate func ends(of arrow: Arrow) -> [NodeID] {
    isInVain(arrow) ? [arrow.source] : [arrow.source, arrow.target]
  }
}
