import Dialects
public import Timelines

/// A time in which something was wrong with a cluster: faults that overlap, and what came of them.
public struct Incident: Hashable, Sendable {
  /// From the first fault, or the first moment without a leader, until all of it was over.
  public var stretch: Stretch
  /// Crashes, stops and pauses that began in it.
  public var outages: [Outage] = []
  /// Cuts of the network that began in it.
  public var cuts: [Cut] = []
  /// Times without a leader in it.
  public var leaderless: [Stretch] = []
  /// Times in it of which nothing tells whether anybody led.
  public var unknown: [Stretch] = []
  /// What clients waited for in it and did not get: refused, or not answered in time.
  public var failed: [ClientRequest] = []
  /// What clients waited for in it at all.
  public var requests = 0
  /// Leaders that began to stall in it.
  package var stalls: [LeaderStall] = []
  /// As it began.
  var voters: [NodeID] = []

  /// Who fell, or stood on another side of a cut than that with most voters, in node order; all that a cut parted where no side had most.
  public var nodes: [NodeID] {
    let cutOff = cuts.flatMap { cut in
      let sizes = cut.sides.map { $0.count(where: voters.contains) }
      let lesser = zip(cut.sides, sizes).filter { $1 != sizes.max() }.map(\.0)
      return (lesser.count + 1 == sizes.count ? lesser : cut.sides).joined()
    }
    return Set(outages.map(\.node) + stalls.map(\.node) + cutOff).sorted()
  }
}

extension RunFacts {
  /// How long all has to be well between two incidents.
  private static let calm = Elapsed.seconds(1)

  /// Whether something is wrong while nobody leads; not where a proposer leads only until one value is decided.
  package var needsLeader: Bool { hasRoles && !dialect.capabilities.has(.decree) }

  /// None where a request only sets something off, such as a snapshot or a rumour, and wants no answer.
  package var awaitedRequests: [ClientRequest] {
    hasRoles || requests.contains { $0.answered != nil || $0.wait != nil } ? requests : []
  }

  /// Every incident, in order. The time before the first leader is none.
  public var incidents: [Incident] {
    let vacancies = needsLeader ? leaderless.filter { !$0.isStartUp } : []
    // Who was removed is not missed.
    let leavers = Set(membershipChanges.flatMap(\.left))
    let outages = outages.filter { !($0.kind == .stop && $0.stretch.isOpen && leavers.contains($0.node)) }
    let standstills = vacancies + unseenFalls + leaderStalls.map(\.stretch) + (timesOfWeakLeaders ?? [])
    let troubles = (outages.map(\.stretch) + cuts.map(\.stretch) + standstills).sorted { $0.from < $1.from }
    var spans: [Stretch] = []
    for trouble in troubles {
      if let last = spans.last, trouble.from <= last.to || trouble.from - last.to < Self.calm {
        if trouble.to > last.to {
          spans[spans.count - 1] = Stretch(last.start, trouble.finish)
          spans[spans.count - 1].isOpen = trouble.isOpen
        }
      } else {
        spans.append(trouble)
      }
    }
    let awaited = awaitedRequests
    return spans.map { span in
      func begins(_ stretch: Stretch) -> Bool { span.from <= stretch.from && stretch.from <= span.to }
      var incident = Incident(stretch: withDoubtOfFall(span))
      incident.outages = outages.filter { begins($0.stretch) }
      incident.cuts = cuts.filter { begins($0.stretch) }
      (incident.stalls, incident.voters) = (leaderStalls.filter { begins($0.stretch) }, voters(at: span.from))
      incident.leaderless = vacancies.filter(begins)
      incident.unknown = leaderUnknown.filter { $0.from < span.to && span.from < $0.to }
      // Who was waiting when it began waited for its end.
      let asked = awaited.filter { $0.at <= span.to && span.from <= $0.answered?.at ?? end }
      incident.requests = asked.count
      incident.failed = asked.filter { $0.confirmed == nil }
      return incident
    }
  }

  /// Where a leader without a log is replaced, and has not handed over: something has happened to it, though no line says what.
  private var unseenFalls: [Stretch] {
    zip(leaderships, leaderships.dropFirst()).compactMap { old, new in
      guard old.ending == .unseen, old.node != new.node, !new.stretch.isEarlier,
        !handovers.contains(where: { $0.successor == new.node && old.stretch.covers($0.at) })
      else { return nil }
      return Stretch(from: min(old.stretch.to, new.stretch.from), to: new.stretch.from)
    }
  }

  /// Where a `span` begins as a leader without a log is replaced: the same with the time in which that may have fallen.
  private func withDoubtOfFall(_ span: Stretch) -> Stretch {
    guard isImported,
      span.length == .zero || span.begins == nil && unseenFalls.contains(where: { $0.from == span.from }),
      let old = leaderships.last(where: { $0.ending == .unseen && $0.stretch.covers(span.from) }),
      // Where its peers have seen it go, that has bounds of its own.
      !outages.contains(where: { $0.node == old.node && span.covers($0.stretch.from) })
    else { return span }
    let doubt = writable.last { $0.node == old.node && $0.term == old.term }?.stretch.ends ?? old.stretch.ends
    var fall = span
    fall.begins = doubt.flatMap { $0.lowerBound < fall.from ? $0.lowerBound...fall.from : nil }
    return fall
  }

  /// The part of the run from before its first incident until after the last, with the author's notes that lie near; nil without any incident.
  public var troubled: Stretch? {
    let incidents = incidents
    guard let first = incidents.first, let last = incidents.last else { return nil }
    // Where one value is to be decided, nothing is over before it is.
    let decision = dialect.capabilities.has(.decree) ? decided.last.map { min(end, $0.at + Self.calm) } ?? end : begin
    let (from, to) = (window(around: first).from, max(window(around: first).to, window(around: last).to, decision))
    let (reach, margin) = (max(.seconds(10), to - from), Elapsed(microseconds: (to - from).microseconds / 50))
    let near = notes.map(\.at).filter { from - $0 <= reach && $0 - to <= reach }
    return Stretch(
      from: near.reduce(from) { min($0, max(begin, $1 - margin)) },
      to: near.reduce(to) { max($0, min(end, $1 + margin)) })
  }

  /// An incident with what led to it and what came after, for a picture: a fifth as much again on either side, at least
  /// half a second.
  public func window(around incident: Incident) -> Stretch {
    let margin = max(.milliseconds(500), Elapsed(microseconds: incident.stretch.length.microseconds / 5))
    // What may have caused it lies in the picture, too, if that is not far.
    let reach = max(.seconds(10), incident.stretch.length)
    let earliest = max(incident.stretch.begins?.lowerBound ?? incident.stretch.from, incident.stretch.from - reach)
    return Stretch(
      from: max(begin, earliest - margin), to: min(end, incident.stretch.to + margin))
  }
}
