package import Timelines

/// A stretch in which a node has one role and term in one group.
package struct Spell: Hashable, Sendable {
  package let group: LabelID
  package let node: NodeID
  package let role: Role
  package let term: Term
  package var stretch: Stretch
}

/// A stretch in which one node could commit for a group: it leads and runs, and exchanges messages with a majority of the group's voters
/// that have their replica and know of no newer term.
package struct GroupReign: Hashable, Sendable {
  package let group: LabelID
  package let node: NodeID
  package var stretch: Stretch
}

/// A stretch in which nobody could commit for a group, though somebody could before.
package struct Stall: Hashable, Sendable {
  package let group: LabelID
  /// Who could until then.
  package let before: NodeID
  /// Who could afterwards; nil where the group or what is seen ends first.
  package var after: NodeID?
  package var stretch: Stretch
}

/// A group that is there from the start, and for which nobody can commit at first.
package struct LateStart: Hashable, Fact {
  package let group: LabelID
  /// When somebody first can; nil where nobody ever does.
  package let at: Instant?

  package var claim: Claim { Claim("starts late", [.init("group", .text(group)), .init("at", .time(at))]) }
}

/// One group gives rise to another, or takes it in.
package struct GroupChange: Hashable, Sendable {
  package let kind: GroupNote
  package let group: LabelID
  package let other: LabelID
  package let at: Instant
}

/// Who had which role in which group, where nodes take part in several.
package struct GroupHistory: Sendable {
  /// In the order of their names, numbers by their value: r2, r2.1, r10.
  package var groups: [LabelID] = []
  /// From the first role that a node has in a group until it is frozen or taken in.
  package var lives: [LabelID: Stretch] = [:]
  /// Each in the order of its beginnings.
  package var spells: [Spell] = []
  package var reigns: [GroupReign] = []
  package var stalls: [Stall] = []
  package var changes: [GroupChange] = []
  /// By group: from its freeze until it is taken in.
  package var freezes: [LabelID: Stretch] = [:]

  /// In a whole run: whenever nobody can commit for a group that is there, its start included.
  var gaps: [Stretch] {
    let reigns = Dictionary(grouping: reigns, by: \.group)
    return groups.flatMap { group in
      lives[group].map { Stretch.gaps(between: (reigns[group] ?? []).map(\.stretch), from: $0.from, until: $0.to) }
        ?? []
    }
  }

  /// In a whole run: those of the groups which last through it that wait the longest.
  package var latestStarts: [LateStart] {
    let firsts = Dictionary(reigns.map { ($0.group, $0.stretch.from) }, uniquingKeysWith: min)
    let starts = groups.filter { lives[$0]?.from == .zero && lives[$0]?.isOpen == true }
      .map { LateStart(group: $0, at: firsts[$0]) }
    let latest = starts.map { $0.at ?? .never }.max()
    return starts.filter { $0.at ?? .never == latest }
  }
}

/// The stalls that begin in one instant, and the fault of that instant if there is just one.
package struct Blow: Hashable, Sendable {
  package let stalls: [Stall]
  package var outage: Outage?
  package var cut: Cut?
  package var disk: LeaderStall?
  /// How many groups there are then.
  package let groups: Int
  /// How many others cannot commit then either: since earlier, or not yet at all.
  package var others = 0

  package var at: Instant { stalls[0].stretch.from }
  package var longest: Elapsed { stalls.map(\.stretch.length).max() ?? .zero }
}

extension Stall: Fact {
  package var claim: Claim {
    Claim(
      "stalls",
      [.init("group", .text(group)), .init("before", .node(before)), .init("after", .node(after))] + stretch.arguments()
    )
  }
}

extension GroupReign: Fact {
  package var claim: Claim {
    Claim("group can commit", [.init("group", .text(group)), .init("node", .node(node))] + stretch.arguments())
  }
}

extension Blow: Claimable {
  package var claims: [Claim] {
    let arguments: [Claim.Argument] = [
      .init("at", .time(at)), .init("stalled", .number(stalls.count)), .init("groups", .number(groups)),
      .init("others", .number(others)),
    ]
    return [Claim("groups stall", arguments)] + stalls.claims + outage.claims + cut.claims + disk.claims
  }
}

extension RunFacts {
  /// What is seen of the groups; nil in a run without any. O(events + faults × groups × voters).
  package var groupHistory: GroupHistory? {
    guard let run = source.grouped else { return nil }
    var tracker = GroupTracker(run, dialect)
    for (index, event) in run.events.enumerated() {
      if event.time > end { break }
      tracker.absorb(event, index)
    }
    var history = tracker.finish(at: end)
    let goesOn = end < header.end
    history.spells = history.spells.clipped(\.stretch, from: begin, goesOn: goesOn)
    history.reigns = history.reigns.clipped(\.stretch, from: begin, goesOn: goesOn)
    history.stalls = history.stalls.clipped(\.stretch, from: begin, goesOn: goesOn)
    for freeze in history.changes where freeze.kind == .freeze {
      let merge = history.changes.first { $0.kind == .merge && $0.other == freeze.other }
      let stretch = Stretch(from: freeze.at, to: merge?.at ?? end, isOpen: merge == nil)
      history.freezes[freeze.other] = stretch.clipped(from: begin, goesOn: goesOn)
    }
    history.changes.removeAll { $0.kind == .freeze || $0.at < begin }
    let present = Set(history.spells.map(\.group))
    history.groups.removeAll { !present.contains($0) && history.lives[$0]?.holds(at: begin) != true }
    return history
  }

  /// In order of time.
  package func blows(in history: GroupHistory) -> [Blow] {
    let begun = Dictionary(grouping: history.stalls.filter { !$0.stretch.isEarlier }, by: \.stretch.from)
    return begun.sorted { $0.key < $1.key }.map { at, stalls in
      var blow = Blow(stalls: stalls, groups: history.lives.values.count { $0.holds(at: at) })
      blow.others = blow.groups - stalls.count - history.reigns.count { $0.stretch.holds(at: at) }
      let (fallen, parted) = (outages.filter { $0.stretch.from == at }, cuts.filter { $0.stretch.from == at })
      let waits = leaderStalls.filter { $0.stretch.from == at }
      guard fallen.count + parted.count + waits.count == 1, shown == nil else { return blow }
      blow.disk = waits.first { !$0.stretch.isEarlier }
      (blow.outage, blow.cut) = (fallen.first { !$0.stretch.isEarlier }, parted.first { !$0.stretch.isEarlier })
      return blow
    }
  }
}
