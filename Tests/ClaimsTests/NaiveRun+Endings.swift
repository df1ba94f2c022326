// The last parts of leads, found backwards from their ends.

extension NaiveRun {
  /// From the last commit of a handover that succeeds, and from the oldest entry for which a leader waits as it gives up by itself.
  static func idleEndings(among events: [Event]) -> [Stall] {
    let turns = events.indices.filter {
      events[$0].kind == "state" && events[$0].text("group") == nil || ["crash", "stop"].contains(events[$0].kind)
    }
    return Dictionary(grouping: turns) { events[$0].node }.values.flatMap { zip($0, $0.dropFirst()) }.flatMap {
      first, last -> [Stall] in
      let (lead, end) = (events[first], events[last])
      guard lead.text("role") == "leader", end.kind == "state" else { return [] }
      let own = (first..<last).filter { events[$0].node == lead.node }
      let commit = own.last { events[$0].kind == "commit" }
      let turn = own.last {
        ["transfer", "pause"].contains(events[$0].kind) || events[$0].text("code") == "transfer-abandoned"
      }
      let handover = turn.flatMap { events[$0].kind == "transfer" ? max($0, commit ?? 0) : nil }

      let faults = (first..<last).filter {
        ["crash", "stop", "pause", "partition"].contains(events[$0].kind)
          || events[$0].kind == "drop" && events[$0].text("code") == "dead-link"
      }
      let appends = own.filter { events[$0].kind == "append" }
      let firstCommit = own.first { events[$0].kind == "commit" && $0 > appends.first ?? .max }
      let before = events[..<first].last { $0.kind == "state" && $0.node == lead.node && $0.text("group") == nil }
      let candidacy = before.map { $0.text("role") == "candidate" ? lead.time - $0.time : 0 } ?? 0
      let patience = max(50_000, 2 * (firstCommit.map { events[$0].time - events[appends[0]].time } ?? candidacy))
      let committed = commit.flatMap { events[$0].number("index") } ?? 0
      let hasRest = appends.contains { $0 < commit ?? 0 && events[$0].number("index") ?? 0 > committed }
      var since = hasRest ? commit : appends.first { $0 > commit ?? 0 }
      while let start = since, let fault = faults.first(where: { $0 > start }),
        events[fault].time - events[start].time < patience
      {
        since = appends.first { $0 > fault }
      }
      let givesUp = end.text("code") == "heard-no-majority"
      let wait = since.flatMap { givesUp && end.time - events[$0].time >= 50_000 ? $0 : nil }
      return [handover, wait].compactMap(\.self).map { (lead.node, events[$0].time, end.time, nil) }
    }
  }
}
