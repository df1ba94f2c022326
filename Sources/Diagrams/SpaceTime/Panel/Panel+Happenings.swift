import Dialects
import Facts
import Scenes
import Telling
import Timelines

// Words at the signs of a plot, so that it is read without its numbered remarks: "A crashes", "B leads t2".

extension Panel {
  /// A sign on a lane with what it says.
  struct Happening {
    var at: Instant
    var node: String
    var rect: Rect
    /// From the longest to the shortest.
    var words: [String]
    var color: Color
    /// Whether its words belong above it, and not beside it.
    var standsAbove = false
    /// Where they would else name something else: the direction in which they have to stand.
    var side: Point?
    /// Whether its words are best read from above it onwards, over a line that has no bars.
    var startsAbove = false
  }

  /// Whether a leader's ribbon says "leads t2" itself: between bars, and where links fail again and again, words find no steady place.
  var namesTermsInRibbons: Bool { style.terms == .none && story.showsGist }

  /// What stands in a ribbon of that length.
  func word(in stretch: Lane.Stretch, of node: NodeID, _ role: Role, room: Double, _ canvas: Canvas) -> String {
    func fits(_ words: String) -> Bool { canvas.width(words, size: Metrics.roleSize, weight: .semibold) + 10 <= room }
    if stretch.isPowerless { return words(ofPowerless: stretch, of: node).first(where: fits) ?? story.wordsOfPowerless }
    if stretch.isUnproven { return stretch.words.first(where: fits) ?? stretch.words[0] }
    if stretch.isOnAndOff { return ["\(story.dialect.ribbon(role)), on and off"].first(where: fits) ?? "on and off" }
    let telling =
      role == .candidate ? words(ofCandidate: stretch, of: node) : words(ofProposer: stretch, of: node, role)
    if let fitting = telling.first(where: fits) { return fitting }
    guard role == .leader, namesTermsInRibbons || ribbonsSayWhoLeads,
      let lead = story.facts.leaderships.first(where: { $0.node == node && $0.stretch.holds(at: stretch.from) })
    else { return story.dialect.ribbon(role) }
    let term = story.dialect.short(lead.term)
    let (name, deed) = (story.timeline.name(node), deed(of: lead))
    let named = name.count <= 8 && !story.hasFlappingLinks ? ["\(Wording.called(name)) \(deed)"] : []
    let words =
      (votes(for: lead).map { votes in named.map { "\($0), won with \(votes)" } } ?? []) + named
      + (deed.hasPrefix("is ") ? [] : [deed])
      + (story.isChronicle ? ["\(story.dialect.ribbon(role)) \(term)"] : [])
    return words.first(where: fits) ?? (namesTermsInRibbons ? term : story.dialect.ribbon(role))
  }

  /// "4 of 7 votes", by which a leader of a simulated run takes over in an overview, where no enlargement has them.
  private func votes(for lead: Leadership) -> String? {
    guard style.electedUnseen.contains(lead.stretch.from),
      let tally = story.facts.quorums(of: lead.node, at: lead.stretch.from).last.flatMap(story.tally)
    else { return nil }
    return "\(tally) \(story.dialect.words[.vote].many)"
  }

  /// Among decisive messages the room beside a victory belongs to its vote, between incidents to those, and above an enlargement to the numbers of remarks.
  var ribbonsSayWhoLeads: Bool {
    (decisive != nil || style.isOverview && story.showsGist && (story.showsIncidents || style.labels == .none))
      && story.facts.needsLeader
      && story.dialect.capabilities.hasVotes
  }

  /// "leader, but cannot commit", or where there are no pills "leads t1, but cannot commit"; none in a chronicle, which has many such ribbons.
  private func words(ofPowerless stretch: Lane.Stretch, of node: NodeID) -> [String] {
    guard !story.isChronicle else { return [] }
    let lead = story.facts.leaderships.last { $0.node == node && $0.stretch.from <= stretch.from }
    let role = (namesTermsInRibbons ? lead.map(deed) : nil) ?? story.dialect.ribbon(.leader)
    return [words(ofTimeBehindCut: stretch), story.wordsOfPowerless].compactMap(\.self).flatMap {
      ["\(role), but \($0)", $0]
    }
  }

  /// "leads t2", "is primary of v2".
  private func deed(of lead: Leadership) -> String {
    let verb = story.dialect.words[.lead].one
    guard lead.term.isKnown else { return verb }
    return "\(verb)\(verb.hasPrefix("is ") ? " of" : "") \(story.dialect.short(lead.term))"
  }

  /// In a duel "proposing x", and the value alone for a ballot that is soon outbid.
  private func words(ofProposer stretch: Lane.Stretch, of node: NodeID, _ role: Role) -> [String] {
    guard role == .leader, story.showsGist, story.isDuel,
      let proposal = story.arrows.first(where: {
        $0.source == node && $0.messageClass == .append && $0.start == stretch.from
      }), (1...12).contains(proposal.detail.count)
    else { return [] }
    return ["\(story.dialect.ribbon(role)) \(proposal.detail)", proposal.detail]
  }

  /// "candidate, loses to B with 3 of 9 votes", unless on its side; in a split vote "candidate, 4 of 9 votes", and their shorter forms; none for others.
  private func words(ofCandidate stretch: Lane.Stretch, of node: NodeID) -> [String] {
    let (role, tally) = (story.dialect.ribbon(.candidate), tally(of: stretch, of: node))
    if let winner = victor(over: stretch, of: node) {
      let loses = "loses to \(Wording.called(story.timeline.name(winner)))"
      let long = axes.orientation == .down ? nil : tally.map { "\(role), \(loses) with \($0)" }
      return [long, "\(role), \(loses)", loses].compactMap(\.self)
    }
    let isSplit = story.facts.elections.contains { election in
      election.outcome == .split && election.candidacies.contains { $0.node == node && $0.start == stretch.from }
    }
    return isSplit && story.facts.hasFixedVoters ? tally.map { ["\(role), \($0)", $0] } ?? [] : []
  }

  /// Who wins where a candidate of a labelled gist does not, in the same term or with the ballot that outbids it: few of a loser's
  /// messages are drawn, or none.
  private func victor(over stretch: Lane.Stretch, of node: NodeID) -> NodeID? {
    guard story.showsGist, style.labels == .all else { return nil }
    let elections = story.facts.elections
    guard
      let last = elections.lastIndex(where: { $0.candidacies.contains { $0.node == node && $0.start < stretch.to } }),
      elections[last].candidacies.contains(where: { $0.node == node && $0.start == stretch.from })
    else { return nil }
    let outbidding = story.arrows.first { $0.messageClass == .ask && $0.target == node && $0.end == stretch.to }
    let election =
      story.dialect.capabilities.settlesSingly ? elections.first { $0.term == outbidding?.term } : elections[last]
    guard case .won(let winner, let at)? = election?.outcome, winner != node, story.contains(at) else { return nil }
    return winner
  }

  /// "3 of 9 votes", its own among them, in a gist with words or with a remark on that count.
  private func tally(of stretch: Lane.Stretch, of node: NodeID) -> String? {
    let candidacy = story.facts.elections.lazy.flatMap(\.candidacies).first {
      $0.node == node && $0.start == stretch.from
    }
    guard story.showsGist, story.facts.memberships.isEmpty, let candidacy, let end = candidacy.end else { return nil }
    // An overview may have no pill to say that the ribbon goes on in a later term.
    let isOfOneTerm = axes.time.position(stretch.to) - axes.time.position(min(end, stretch.to)) < 2 * Metrics.pillHeight
    let isTold = story.caption.callouts.contains { callout in
      story.facts.elections.contains { $0.term == callout.tallied && $0.candidacies.contains(candidacy) }
    }
    guard style.labels == .all || isOfOneTerm && isTold else { return nil }
    let votes = Set(candidacy.votes.filter { $0.isGrant && $0.received ?? .never < end }.map(\.voter)).count + 1
    return "\(votes) of \(story.timeline.nodes.count) \(story.dialect.words[.vote].many)"
  }

  /// Whether an overview says at both ends of an outage what happens there.
  private var namesOutages: Bool {
    (story.facts.isImported || axes.lanes.count > 4) && style.isOverview && !style.isOfPostMortem
      && story.facts.outages.count <= 2
  }

  /// Whether restarts are few enough to have words beside their rings; in a story, one of which no remark tells.
  private func saysReturn(at instant: Instant) -> Bool {
    namesOutages
      || story.showsKeyMessages && story.facts.outages.count <= 2
        && (axes.orientation == .right || !story.caption.callouts.contains { $0.at == instant })
  }

  /// More words than these crowd a plot.
  private static let mostHappenings = 10

  /// Where nodes go down, stand still and begin to lead, in order of time; only the first ones of many.
  func happenings(_ canvas: Canvas) -> [Happening] {
    let theme = canvas.theme
    // Among many faults the discs need the room, and their steps say the same.
    if style.isOfPostMortem, style.terms != .all, story.hasManyFaults { return wordsOfLostCanvass(theme) }
    let all = axes.lanes.compactMap { lanes[$0] }.flatMap { lane in
      lane.stretches.filter { $0.from > story.from && !axes.time.isFolded($0.from) }.compactMap {
        story.isChronicle ? chronicled($0, on: lane, canvas) : happening($0, on: lane, canvas)
      }
    }
    return overwriting(theme) + absences(theme) + resignation(theme)
      + leaseStart(theme) + reasons(theme) + strays(theme) + limits(theme) + plannedChanges(theme)
      + wordsOfLostCanvass(theme)
      + Array(all.sorted { ($0.at, $0.node) < ($1.at, $1.node) }.prefix(Self.mostHappenings))
  }

  /// "A crashes", then "crashes".
  private static func words(_ deed: String, of name: String) -> [String] {
    (name.count <= 8 ? ["\(Wording.called(name)) \(deed)"] : []) + [deed]
  }

  /// In a chronicle "A crashes" stands above its cross, and the end of an outage has no words: its line says how long it is.
  /// A lead that is too short to hold its term has that above it.
  private func chronicled(_ stretch: Lane.Stretch, on lane: Lane, _ canvas: Canvas) -> Happening? {
    let (name, across, theme) = (story.timeline.name(lane.node), axes.across(lane.node), canvas.theme)
    let extent = axes.time.position(stretch.from)...axes.time.position(stretch.to)
    guard stretch.condition == .up(.leader) else {
      guard stretch.condition.isDown || stretch.condition == .paused else { return nil }
      var happening = happening(stretch, on: lane, canvas)
      happening?.startsAbove = true
      return happening
    }
    let room = Intervals.longestGap(in: extent, without: taken(on: lane)).map { $0.upperBound - $0.lowerBound } ?? 0
    guard style.leftToEnlargement?.contains(stretch.from) != true,
      let lead = story.facts.leaderships.first(where: { $0.node == lane.node && $0.stretch.from == stretch.from }),
      room < canvas.width(story.dialect.short(lead.term), size: Metrics.roleSize, weight: .semibold) + 10
    else { return nil }
    let rect = axes.rect(
      along: extent.lowerBound, extent.upperBound, across: across - style.ribbon, across + style.ribbon)
    return Happening(
      at: stretch.from, node: name, rect: rect, words: [story.dialect.short(lead.term)], color: theme.append,
      standsAbove: true)
  }

  /// "lease: 100 ms" where the band of a story's lease begins.
  private func leaseStart(_ theme: Theme) -> [Happening] {
    guard let (band, length) = leaseBand, let (node, lease) = story.leaseOfHeadline, story.contains(lease.from) else {
      return []
    }
    let head = Rect(minX: band.minX, minY: band.minY - 14, maxX: band.maxX, maxY: band.minY - 2)
    return [
      Happening(
        at: lease.from, node: story.timeline.name(node), rect: head,
        words: ["lease from here: \(length)", "lease: \(length)", "lease"], color: theme.ink)
    ]
  }

  /// "A is down" in an enlargement of key messages that begins after the crash, where the node is down for as long as those words.
  private func absences(_ theme: Theme) -> [Happening] {
    guard isLabelledGist || story.showsChains && !style.isOverview else { return [] }
    let reach = 44.0
    return axes.lanes.filter { node in
      guard let first = lanes[node]?.stretches.first, first.from <= story.from,
        first.condition.isDown || first.condition == .paused
      else {
        return false
      }
      return axes.time.position(first.to) - axes.time.start >= 2 * reach
    }
    .map { node in
      let (name, place) = (story.timeline.name(node), Point(axes.time.start + reach, axes.across(node)))
      let (state, color) =
        lanes[node]?.stretches.first?.condition == .paused ? ("paused", theme.ink) : ("down", theme.fail)
      return Happening(
        at: story.from, node: name, rect: Rect(center: place, width: 18, height: 4),
        words: Self.words("is \(state)", of: name), color: color,
        standsAbove: true)
    }
  }

  /// "A has stepped down" in the enlargement of the election after an ``Abdication``: its lane is a bare line there.
  private func resignation(_ theme: Theme) -> [Happening] {
    guard story.framesAbdication, !style.isOverview, let lead = story.facts.leaderships.first,
      lead.stretch.to < story.from, lanes[lead.node]?.stretches.map(\.condition) == [.up(.follower)]
    else { return [] }
    let (name, place) = (story.timeline.name(lead.node), Point(axes.time.start + 80, axes.across(lead.node)))
    return [
      Happening(
        at: story.from, node: name, rect: Rect(center: place, width: 18, height: 4),
        words: Self.words("has stepped down", of: name), color: theme.ink, standsAbove: true)
    ]
  }

  /// Of two doubts on a lane, "latest 21 ms" at the end of the first and "earliest 21 ms" at the beginning of the second: whether the one
  /// comes before the other is what a node waits for.
  private func limits(_ theme: Theme) -> [Happening] {
    let doubts = style.labels == .all ? doubts.filter { $0.side != 0 } : []
    return (doubts.count == 2 ? doubts : []).compactMap { doubt in
      let (word, at) = doubt.side < 0 ? ("latest", doubt.bounds.upperBound) : ("earliest", doubt.bounds.lowerBound)
      guard story.contains(at) else { return nil }
      let (along, across) = (axes.time.position(at), axes.across(doubt.bar.center))
      return Happening(
        at: at, node: story.timeline.name(doubt.node),
        rect: axes.rect(along: along - 1, along + 1, across: across - 4, across + 4),
        words: ["\(word) \(at)", word], color: theme.client, side: axes.point(along: 0, across: doubt.side))
    }
  }

  /// "to A: cut" at the cross of a message that dies in an enlargement without a wall: its line does not get far enough to say for whom it was.
  private func strays(_ theme: Theme) -> [Happening] {
    guard isLabelledGist, walls.isEmpty else { return [] }
    return arrows.filter { $0.arrow.fate == .lost(.partition) }.prefix(1).compactMap { layout in
      guard let cross = layout.cross else { return nil }
      let target = "to \(story.name(of: layout.arrow.target, within: 12))"
      return Happening(
        at: layout.arrow.start, node: story.timeline.name(layout.arrow.source),
        rect: Rect(center: cross.at, width: 10, height: 10), words: ["\(target): cut", target], color: theme.fail)
    }
  }

  /// The refusals of an enlargement that are all that comes of a node's asking behind a cut: their reason is what is to be learnt.
  var explainedRefusals: [Arrow] {
    guard isLabelledGist, story.facts.leaderships.count == 1, !story.facts.cuts.isEmpty else { return [] }
    return arrows.map(\.arrow).filter { $0.messageClass == .no && (1...16).contains($0.detail.count) }
  }

  /// "no: hears leader A" where a refusal sets out, on the side away from its line.
  private func reasons(_ theme: Theme) -> [Happening] {
    explainedRefusals.map { refusal in
      let (place, isAbove) = (
        axes.point(refusal.start, refusal.source), axes.across(refusal.source) < axes.across(refusal.target)
      )
      return Happening(
        at: refusal.start, node: story.timeline.name(refusal.source),
        rect: Rect(center: place + Point(0, isAbove ? -10 : 10), width: 2, height: 2),
        words: ["no: \(refusal.detail)", "no"], color: theme.neutral)
    }
  }

  /// "x=3 overwrites x=2" in an enlargement, where the headline is about that.
  private func overwriting(_ theme: Theme) -> [Happening] {
    guard axes.orientation == .right, !style.isOverview, let lost = story.overwritingOfHeadline,
      axes.lanes.contains(lost.node), !axes.time.isFolded(lost.at)
    else { return [] }
    let (old, new) = (story.text(lost.old, limit: 16), story.text(lost.new, limit: 16))
    let rect = Rect(center: axes.point(lost.at, lost.node), width: 18, height: 2 * style.ribbon + 4)
    return [
      Happening(
        at: lost.at, node: story.timeline.name(lost.node), rect: rect,
        words: ["\(new) overwrites \(old)", "\(old) overwritten"], color: theme.fail, standsAbove: true)
    ]
  }

  /// Whether a message of an enlargement brings the entry that the headline is about.
  func isOverwriting(_ arrow: Arrow) -> Bool {
    guard axes.orientation == .right, !style.isOverview, let lost = story.overwritingOfHeadline else { return false }
    return arrow.target == lost.node && arrow.end == lost.at
  }

  /// Whether the ribbon of a leader is too short to name it, where ribbons do that.
  private func needsWordsBeside(_ lead: Lane.Stretch) -> Bool {
    axes.time.position(lead.to) - axes.time.position(lead.from)
      <= (style.isOfPostMortem ? 46 : ribbonsSayWhoLeads ? 62 : 70)
      && !story.hasFlappingLinks
  }

  private func ribbon(_ lead: Lane.Stretch, on lane: Lane, says deed: String, _ canvas: Canvas) -> Bool {
    let extent = axes.time.position(lead.from)...axes.time.position(lead.to)
    guard let room = Intervals.longestGap(in: extent, without: taken(on: lane)) else { return false }
    return word(in: lead, of: lane.node, .leader, room: room.upperBound - room.lowerBound, canvas).hasSuffix(deed)
  }

  private func happening(_ stretch: Lane.Stretch, on lane: Lane, _ canvas: Canvas) -> Happening? {
    let theme = canvas.theme
    // What is only inferred has no instant for words to stand at, but for the ringed cross of a node.
    let isSilence = stretch.provenance != .logged && stretch.condition == .crashed && namesOutages
    guard stretch.provenance == .logged || isSilence, !stretch.isConcluded, !stretch.isUnproven else { return nil }
    let deed: (words: String, color: Color)
    switch stretch.condition {
    // A remark in the margin stands right beside it, and no other cross looks like it.
    case .crashed
    where isToldInMargin(stretch.from)
      && (style.setsOffCrashes && !isQuick(stretch) || !arrows.contains(where: \.arrow.isLost)):
      return nil
    case .crashed: deed = (isSilence ? "falls silent" : "crashes", theme.fail)
    // The words on its handover stand there, or the discs of many steps.
    case .stopped where style.isOfPostMortem && story.seen.outages.count > 2,
      .stopped where style.isOfPostMortem && story.seen.handovers.contains { $0.node == lane.node }:
      return nil
    case .stopped: deed = ("stops", theme.ink)
    case .paused where isToldInMargin(stretch.from): return nil
    case .paused: deed = ("pauses", theme.ink)
    case .up(.leader) where style.isOverview && !lane.restarts.contains(stretch.from):
      if namesTermsInRibbons || ribbonsSayWhoLeads, !needsWordsBeside(stretch) { return nil }
      if lane.stretches.contains(where: { $0.isUnproven && $0.from == stretch.to }) { return nil }
      // One that goes on after a pause has led before.
      let leads = story.facts.leaderships
      let lead = leads[leads.partitioningIndex { $0.stretch.from >= stretch.from }...]
        .prefix { $0.stretch.from == stretch.from }.first { $0.node == lane.node }
      guard let lead, !(style.isOfPostMortem && !lead.term.isKnown), story.dialect.capabilities.hasVotes,
        !story.dialect.capabilities.has(.decree)
      else { return nil }
      if ribbon(stretch, on: lane, says: self.deed(of: lead), canvas) { return nil }
      deed = (self.deed(of: lead), theme.append)
    case .up(.follower)
    where style.abdication.map { $0.lead.node == lane.node && $0.lead.stretch.to == stretch.from } ?? false:
      deed = ("steps down", theme.ink)
    case .up(.follower) where axes.orientation == .right && !style.isOverview:
      guard let call = arrows.map(\.arrow).first(where: { $0.target == lane.node && $0.end == stretch.from }),
        story.bringsBack(call)
      else { return nil }
      deed = ("follows again", theme.ink)
    case .up where hasRing(on: lane, at: stretch.from) && (style.terms == .none || saysReturn(at: stretch.from)):
      deed = ("is back", theme.ink)
    case .up
    where story.showsKeyMessages && story.facts.outages.count <= 2
      && lane.stretches.contains { $0.condition == .paused && $0.to == stretch.from }:
      deed = ("wakes", theme.ink)
    case .up(.candidate) where style.terms == .none && style.isOverview:
      // Who wins is named as the leader; of those who lose beside it, one whose ribbon is seen, and too short for its word.
      let election = story.facts.elections.first {
        $0.candidacies.contains { $0.node == lane.node && $0.start == stretch.from }
      }
      guard let election,
        !story.facts.leaderships.contains(where: { $0.node == lane.node && $0.stretch.from == stretch.to }),
        stretch.to < story.to,
        election.start == stretch.from && [.split, .failed].contains(election.outcome) && story.severance == nil
          || !isHidden(stretch, of: lane.node) && axes.time.position(stretch.to) - axes.time.position(stretch.from) < 66
      else { return nil }
      deed = ("\(story.dialect.words[.stand].one) \(story.dialect.short(election.term)), in vain", theme.ask)
    default: return nil
    }
    let name = story.timeline.name(lane.node)
    let (along, across) = (axes.time.position(stretch.from), axes.across(lane.node))
    let rect = axes.rect(along: along - 9, along + 9, across: across - style.ribbon - 2, across + style.ribbon + 2)
    return Happening(
      at: stretch.from, node: name, rect: rect, words: Self.words(deed.words, of: name), color: deed.color)
  }
}
