import Dialects
import Facts
import Timelines

// Logs tell only within bounds when a lead begins, and when a fault ends it. A solid ribbon there would say more than they do.

extension Lane {
  private typealias Doubt = (time: ClosedRange<Instant>, words: [String])

  /// In pixels: a shorter doubt lies under the sign or the pill beside it.
  private static let leastDoubt = 20.0

  /// The lane with those parts of its leads set off that are not proven.
  ///
  /// - Parameter ofFaults: whether also those in which a fault may have struck. That is for plots in which a lead is hollow once it has.
  func withDoubts(in story: DrawnRun, on time: TimeMap, ofFaults: Bool) -> Lane {
    var lane = self
    let leads = story.facts.leaderships.filter {
      $0.node == node && story.from < $0.stretch.to && $0.stretch.from < story.to
    }
    let role = story.dialect.ribbon(.leader)
    if ofFaults, let last = stretches.indices.last, stretches[last].condition == .unknown,
      leads.last?.unprovenFrom ?? .never < story.to
    {
      (lane.stretches[last].condition, lane.stretches[last].isUnproven) = (.up(.leader), true)
      lane.stretches[last].words = ["\(role); no later line proves it", "\(role)?"]
    }
    let doubts = leads.prefix(Episodes.detailed).flatMap { lead in
      (ofFaults ? self.doubts(about: lead, called: role, in: story.facts) : [])
        + Self.doubts(afterLogOf: lead, called: role)
    }
    for doubt in doubts {
      lane.stretches = lane.stretches.flatMap { whole -> [Stretch] in
        let (from, to) = (max(doubt.time.lowerBound, whole.from), min(doubt.time.upperBound, whole.to))
        guard whole.isSolid, time.position(to) - time.position(from) >= Self.leastDoubt else { return [whole] }
        var (before, within, after) = (whole, whole, whole)
        (before.to, within.from, within.to, after.from) = (from, from, to, to)
        (within.isUnproven, within.words) = (true, doubt.words)
        return [before, within, after].filter { $0.from < $0.to }
      }
    }
    return lane
  }

  /// From its last line until others are seen not to follow it.
  private static func doubts(afterLogOf lead: Leadership, called role: String) -> [Doubt] {
    guard lead.ending == .unseen, let time = lead.stretch.ends else { return [] }
    return [(time, ["\(role); no line proves it", "\(role)?"])]
  }

  private func doubts(about lead: Leadership, called role: String, in facts: RunFacts) -> [Doubt] {
    let outages = facts.outages.filter { $0.node == node && lead.stretch.covers($0.stretch.from) }
    let faults =
      outages.map { ($0.stretch.begins, $0.kind == .pause ? "paused" : "down") }
      + facts.cuts.filter { lead.term.isKnown && $0.stretch.from == lead.staleFrom }.map {
        ($0.stretch.begins, "cut off")
      }
    let ends: [Doubt] = faults.compactMap { time, state in
      time.map { ($0, ["\(role), may be \(state) already", "may be \(state)", "\(state)?"]) }
    }
    return ends + (lead.stretch.begins.map { [($0, ["\(role) from some time in here", "\(role)?"])] } ?? [])
  }
}
