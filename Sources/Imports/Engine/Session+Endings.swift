import Timelines

extension Session {
  /// How a process ended, by what became of its connections.
  ///
  /// The raw values are the codes of notes on links in the timeline of one host.
  enum Ending: String {
    /// They broke off in the middle.
    case died = "connection-broken"
    /// It closed them in good order.
    case stopped = "connection-closed"
  }

  /// Gives the first report of each loss its ending as a code, where a single log is imported: merged with others later, it is evidence.
  mutating func keepEndings() {
    let logged = lives.indices.filter { lives[$0].first != .max }
    guard logged.count == 1 else { return }
    var lost: Set<Int> = []
    for index in indices(of: .link, .start, on: logged[0]) {
      let draft = drafts[index]
      if draft.kind == .start { lost = [] }
      guard let peer = draft.peer, draft[.stale] != "true" else { continue }
      if draft[.state] != "down" {
        lost.remove(peer)
      } else if draft.fields[.code] == nil, let ending = ending(at: draft.time, links[peer]),
        lost.insert(peer).inserted
      {
        drafts[index].fields[.code] = .text(ending.rawValue)
      }
    }
  }

  /// How the connections of a node ended that its peers lost from `time` on; nil where no line says, or where lines differ.
  func ending(at time: Int64, _ reports: [LinkReport]) -> Ending? {
    let endings = Set(Self.reports(reports, inBreathAfter: time).compactMap(\.ending))
    return endings.count == 1 ? endings.first : nil
  }

  private static func reports(_ reports: [LinkReport], inBreathAfter time: Int64) -> ArraySlice<LinkReport> {
    reports[reports.partitioningIndex { $0.time >= time }...].prefix { $0.time <= time + breath }
  }

  /// Concludes crashes and stops of which the node's own lines say nothing, because its log is missing, begins later or ended before.
  ///
  /// Timeouts look the same after a cut, a pause and a death. So it takes peers that say how their connections ended: two at least, and
  /// all that run, at once; and none of them finds it again within a second.
  mutating func inferUnloggedFalls() {
    guard options.infersCrashes, !hasFaultFile else { return }
    for (node, reports) in links.enumerated() {
      let life = lives[node]
      guard reports.contains(where: { $0.ending != nil }) else { continue }
      lazy var downtime = Downtime(of: node, in: self)
      lazy var outages = self.outages()
      lazy var signs = signsOfLife(of: node)
      var past = Int64.min
      for report in reports where report.ending != nil && report.time > past {
        let time = report.time
        guard life.first == .max || time < life.first - Self.absence || time > life.last + Self.breath else { continue }
        past = time + Self.breath
        guard !downtime.covers(past), let fall = unloggedFall(of: node, at: time, reports, outages) else { continue }
        let seen = signs.first(atLeast: past + 1) ?? .max
        let back = min(seen, time < life.first ? life.first : .max)
        guard min(back, latest()) - time >= Self.absence else { continue }
        faults.append(fall)
        past = back
        guard back != .max, !downtime.hasStart(from: time, to: back) else { continue }
        faults.append(
          Fault(
            kind: .restart, time: back, bounds: time...back, node: node,
            reason: back == seen ? "its peers reach it again" : "first line after", provenance: .inferred))
      }
    }
  }

  /// A connection that broke while its process lives is made anew sooner.
  private static let absence: Int64 = 1_000_000

  /// Nil where the peers do not agree.
  private func unloggedFall(
    of node: Int, at time: Int64, _ reports: [LinkReport], _ outages: [[(start: Int64, end: Int64)]]
  ) -> Fault? {
    let told = Self.reports(reports, inBreathAfter: time).filter { $0.ending != nil }
    let (speakers, last) = (Set(told.map(\.observer)), told.last?.time ?? time)
    guard speakers.count > 1, let ending = ending(at: time, reports) else { return nil }
    let witnesses = lives.indices.filter { other in
      // The first outage is the time before its log; the others follow each other.
      let later = outages[other].dropFirst()
      let near = outages[other].prefix(1) + later[later.partitioningIndex { $0.end >= time }...].prefix(1)
      return other != node && lives[other].last > last
        && !near.contains { $0.start <= time + Self.breath && time <= $0.end }
    }
    guard speakers.isSuperset(of: witnesses) else { return nil }
    // One that stops closes its connections first.
    let bounds = time - Self.breath...last + (ending == .stopped ? Self.farewell : 0)
    return Fault(
      kind: ending == .died ? .crash : .stop, time: time, bounds: bounds, node: node,
      reason: ending == .died ? "no line of its own; its connections broke at once" : "", provenance: .inferred)
  }

  /// Whether any peer says that it reaches a node after `time`, be it in a report that may be stale.
  func isReached(_ node: Int, after time: Int64) -> Bool {
    indices(of: .link).contains { drafts[$0].peer == node && drafts[$0].time > time && drafts[$0][.state] != "down" }
  }
}
