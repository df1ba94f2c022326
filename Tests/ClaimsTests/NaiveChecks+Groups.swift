// Nodes that take part in several groups.

extension NaiveChecks {
  static let groups: [String: Check] = [
    "stalls": { run, claim in
      guard let group = claim["group"].text, let from = claim["from_us"].number, let to = claim["to_us"].number,
        claim["before"] != .null,
        // That of a window may have begun before it.
        (from == run.begin ? run.momentsOfGroups.filter { $0 < from }.sorted(by: >) : [from - 1]).lazy
          .compactMap({ run.writer(of: group, at: $0) }).first == claim["before"].text
      else { return false }
      let moments = [from] + run.momentsOfGroups.filter { from < $0 && $0 < to }
      guard moments.allSatisfy({ run.lives(group, at: $0) && run.writer(of: group, at: $0) == nil }) else {
        return false
      }
      let goesOn = run.lives(group, at: to) && run.writer(of: group, at: to) == nil
      return run.writer(of: group, at: to) == claim["after"].text && goesOn == claim["open"].flag
        && (goesOn ? to == run.end : run.momentsOfGroups.contains(to))
    },
    "group can commit": { run, claim in
      guard let group = claim["group"].text, let from = claim["from_us"].number, let to = claim["to_us"].number
      else { return false }
      let moments = [from] + run.momentsOfGroups.filter { from < $0 && $0 < to }
      return moments.allSatisfy { run.writer(of: group, at: $0) == claim["node"].text }
    },
    "starts late": { run, claim in
      guard let group = claim["group"].text, run.lives(group, at: 0) else { return false }
      return run.momentsOfGroups.sorted().first { run.writer(of: group, at: $0) != nil } == claim["at_us"].number
    },
    "groups stall": { run, claim in
      guard let at = claim["at_us"].number else { return false }
      let living = Set(run.grouped.compactMap { $0.text("group") }).filter { run.lives($0, at: at) }
      let stalled = living.count { run.writer(of: $0, at: at - 1) != nil && run.writer(of: $0, at: at) == nil }
      let others = living.count { group in
        run.writer(of: group, at: at - 1) == nil && run.writer(of: group, at: at) == nil
      }
      return [stalled, living.count, others] == ["stalled", "groups", "others"].map { claim[$0].number }
    },
  ]
}

extension NaiveRun {
  func ofAllGroups(_ kind: String) -> [Event] { events(kind) + grouped.filter { $0.kind == kind } }

  /// Nil without groups.
  var longestStall: Int? { stallsOfGroups.map(\.longest).max() }

  var endsInLongestStall: Bool {
    let last: Int = stallsOfGroups.map { $0.last }.max() ?? 0
    return last > 0 && last == longestStall
  }

  /// The lengths of the longest of each group, and of that in which the run ends.
  private var stallsOfGroups: [(longest: Int, last: Int)] {
    let moments = Set(momentsOfGroups + [end]).sorted()
    return Set(grouped.compactMap { $0.text("group") }).map { group in
      var (longest, last, since) = (0, 0, Int?.none)
      for moment in moments {
        last = moment - (since ?? moment)
        longest = max(longest, last)
        since = writer(of: group, at: moment) == nil && lives(group, at: moment) ? since ?? moment : nil
      }
      return (longest, last)
    }
  }

  fileprivate var momentsOfGroups: [Int] {
    turns(from: 0, to: end + 1) + grouped.filter { $0.kind == "state" }.map(\.time)
  }

  private func states(in group: String, until time: Int) -> [Event] {
    grouped.filter { $0.kind == "state" && $0.time <= time && $0.text("group") == group }
  }

  fileprivate func lives(_ group: String, at time: Int) -> Bool {
    states(in: group, until: time).contains { $0.text("role") != "unknown" }
      && !events("note").contains {
        $0.time <= time && ["group-merge", "group-freeze"].contains($0.text("code")) && $0.text("key") == group
      }
  }

  /// Who leads `group` at `time`, and exchanges messages with a majority of its voters that have a role there and know of no newer term.
  fileprivate func writer(of group: String, at time: Int) -> String? {
    guard lives(group, at: time) else { return nil }
    let states = states(in: group, until: time)
    let voters =
      grouped.last { $0.kind == "membership" && $0.text("group") == group && $0.time <= time }?.fields["voters"].texts
      ?? nodes
    func state(_ node: String) -> Event? {
      guard let last = states.last(where: { $0.node == node }), last.text("role") != "unknown" else { return nil }
      let hasFallen = events("crash", on: node).contains { crash in
        // A node that crashes and restarts in one instant says its role afterwards.
        crash.time <= time && (last.time < crash.time || last.time == crash.time && last.text("code") != "restart")
      }
      return hasFallen ? nil : last
    }
    func lacksLostEntries(_ node: String, since start: Int) -> Bool {
      let losses = diskLosses.filter { $0.node == node && start <= $0.time && $0.time <= time }
      return losses.contains { loss in
        let own = grouped.filter { $0.node == node && $0.text("group") == group && $0.time <= time }
        return own.contains { $0.kind == "truncate" && $0.time == loss.time }
          && !own.contains { $0.kind == "append" && $0.time > loss.time }
      }
    }
    let leads = nodes.compactMap(state).filter { $0.text("role") == "leader" && !stalls($0.node, at: time) }
    return leads.sorted { $0.number("term") ?? 0 > $1.number("term") ?? 0 }.first { lead in
      let following = reach(of: lead.node ?? "", at: time).filter { node in
        voters.contains(node) && state(node) != nil && !stalls(node, at: time)
          && !lacksLostEntries(node, since: lead.time)
          && states.allSatisfy { $0.node != node || $0.number("term") ?? 0 <= lead.number("term") ?? 0 }
      }
      return 2 * following.count > voters.count
    }?.node
  }
}
