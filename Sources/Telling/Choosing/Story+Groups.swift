import Facts
import Timelines

// Where nodes take part in several groups.

extension Story {
  private func cost(_ blow: Blow) -> Elapsed { blow.stalls.reduce(.zero) { $0 + $1.stretch.length } }

  /// The one that costs most time first.
  private var blows: [Blow] {
    facts.groupHistory.map(facts.blows)?.sorted { (cost($1), $0.at) < (cost($0), $1.at) } ?? []
  }

  /// Without any fault, a short stall is what a transfer costs, and no lesson.
  func stalledGroups() -> (any Headline)? {
    let blows = blows
    // A relapse is told with what has begun it.
    let worst = blows.first.map { worst in
      blows.first { $0.stalls[0].group == worst.stalls[0].group && [relapse(after: $0)] == worst.stalls } ?? worst
    }
    if let late = lateStarts(longerThan: worst.map(cost) ?? .zero) { return GroupsStartLate(starts: late) }
    guard let worst else { return earlierStalls }
    let isGrave =
      worst.outage != nil || worst.cut != nil || worst.disk != nil
      || worst.longest.microseconds * 10 > run.length.microseconds
    // A crash costs an election however short it is; a cut that is soon over does not account for what another fault prolongs.
    let half = worst.at + Elapsed(microseconds: worst.longest.microseconds / 2)
    let isProlonged =
      worst.cut?.stretch.to ?? .never < half
      && facts.faults.contains { worst.at < $0.from && $0.from < half }
    let own = [worst.outage?.stretch, worst.cut?.stretch]
    let awaitsOther = facts.faults.contains {
      !own.contains($0) && !$0.isOpen && $0.from < half && half < $0.to && $0.to <= worst.at + worst.longest
    }
    let hasCause = own.contains { $0 != nil }
    guard isGrave else { return earlierStalls }
    // A count of those that stall as it begins would be read as one of all, and its longest stall as the longest.
    let around = (facts.groupHistory?.stalls ?? []).filter {
      $0.stretch.from < worst.at + worst.longest && worst.at < $0.stretch.to
    }
    let count = Set(around.map(\.group)).count
    let isOutdone = count > worst.stalls.count && around.contains { $0.stretch.length > worst.longest }
    if worst.others > 0 || isOutdone, worst.stalls.count > 1, facts.faults.count > 1,
      count >= worst.stalls.count + worst.others,
      count <= worst.groups,
      around.allSatisfy({ !$0.stretch.isOpen && !$0.stretch.isEarlier })
    {
      return GroupsStallInTurn(blow: worst, stalls: around)
    }
    return GroupsStall(
      blow: worst, namesCause: !isProlonged, awaitsOtherFault: awaitsOther && hasCause, relapse: relapse(after: worst))
  }

  /// Where one group stalls: its next stall, if that comes of no fault and the time between them is not worth a mention.
  private func relapse(after blow: Blow) -> Stall? {
    guard blow.stalls.count == 1, let first = blow.stalls.first, !first.stretch.isOpen,
      let next = facts.groupHistory?.stalls.first(where: { $0.group == first.group && $0.stretch.from > blow.at }),
      (next.stretch.from - first.stretch.to) * 10 < min(first.stretch.length, next.stretch.length),
      !facts.faults.contains(where: { $0.from == next.stretch.from })
    else { return nil }
    return next
  }

  /// Of a window in which every group can commit at one node from end to end.
  var groupsWithoutStall: GroupsGoOn? {
    guard !run.isWhole, facts.shown == nil, let history = facts.groupHistory, !history.groups.isEmpty else {
      return nil
    }
    let reigns = history.reigns.filter { $0.stretch.isEarlier && $0.stretch.isOpen }
    return reigns.count == history.groups.count ? GroupsGoOn(reigns: reigns, run: run) : nil
  }

  /// Those that reach farthest into a window.
  private var earlierStalls: GroupsStillStall? {
    let earlier = facts.groupHistory?.stalls.filter(\.stretch.isEarlier) ?? []
    guard let last = earlier.map(\.stretch).max(by: { $0.to < $1.to }) else { return nil }
    return GroupsStillStall(stalls: earlier.filter { ($0.stretch.to, $0.stretch.isOpen) == (last.to, last.isOpen) })
  }

  /// Every group begins with an election: it is news only where it takes a third of a run, and something has gone wrong.
  private func lateStarts(longerThan stall: Elapsed) -> [LateStart]? {
    guard run.isWhole, let starts = facts.groupHistory?.latestStarts, let start = starts.first else { return nil }
    let end = start.at ?? facts.end
    let isHindered = facts.faults.contains { $0.from < end } || facts.messages.lost(to: .loss) > 0
    return isHindered && end - .zero > stall && (end - .zero) * 3 > run.length ? starts : nil
  }

  func groupRemarks() -> [Draft] {
    let reigns = facts.groupHistory?.reigns ?? []
    return blows.enumerated().flatMap { index, blow -> [Draft] in
      let stall = Draft(GroupsStall(blow: blow), at: blow.at, Weight.stall(index))
      let recoveries = Self.together(blow.stalls.filter { $0.after != nil }, reigns).map { ended in
        Draft(
          GroupsRecover(stalls: ended), at: ended.map(\.stretch.to).max() ?? blow.at,
          node: Set(ended.map(\.after)).count == 1 ? ended[0].after : nil, Weight.stall(index) - 1)
      }
      return blow.stalls.count == 1 && !recoveries.isEmpty ? recoveries : [stall] + recoveries
    }
  }

  /// Stalls whose ends can be told at the last of them, since all their groups can still commit then, under the same nodes.
  private static func together(_ stalls: [Stall], _ reigns: [GroupReign]) -> [[Stall]] {
    guard let last = stalls.map(\.stretch.to).max() else { return [] }
    func lasts(_ stall: Stall) -> Bool {
      stall.stretch.to == last
        || reigns.contains {
          $0.group == stall.group && $0.stretch.from == stall.stretch.to && $0.stretch.holds(at: last)
        }
    }
    return together(stalls.filter { !lasts($0) }, reigns) + [stalls.filter(lasts)]
  }
}
