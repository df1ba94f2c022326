import Dialects
public import Timelines

extension RunFacts {
  /// The facts of what can be seen between two instants, both included: what was going on at the first, what happened until
  /// the last, and nothing that was known only later.
  ///
  /// What began before has the first instant as its beginning and is marked as earlier; majorities stay majorities of all
  /// voters. O(events until the last instant): whether a leader was cut off or an election decided at an instant cannot be told
  /// from how they ended, so that facts are found again and not cut to size.
  public func seen(from: Instant, to: Instant) -> RunFacts {
    if from <= .zero, to >= header.end { return self }
    let window = Stretch(from: max(from, .zero), to: min(to, header.end))
    var seen = RunFacts(seeing: window, of: source, in: dialect).told(on: clock)
    (seen.sharedName, seen.laneNames, seen.isOfSteadyRun) = (sharedName, laneNames, hasSteadyClients)
    return seen
  }

  /// The same facts, told of `nodes` alone: nothing is said of what the others do. Empty means all of them.
  ///
  /// Who could reach whom, and what a majority is, stays a matter of all nodes.
  public func told(of nodes: [NodeID]) -> RunFacts {
    let shown = Set(nodes)
    guard !shown.isEmpty, shown.count < self.nodes.count else { return self }
    var facts = self
    facts.shown = shown
    facts.outages.removeAll { !shown.contains($0.node) }
    facts.untoldOutages += outages.filter { !shown.contains($0.node) }
    facts.diskFaults.removeAll { !shown.contains($0.node) }
    facts.leaderStalls.removeAll { !shown.contains($0.node) }
    facts.lostFollowers.removeAll { !shown.isSuperset(of: [$0.node, $0.leader]) }
    facts.milestones.removeAll { !shown.contains($0.node) }
    facts.notes.removeAll { !($0.node.map(shown.contains) ?? true) }
    facts.liars.removeAll { !shown.contains($0.node) }
    facts.clocks.removeAll { !shown.contains($0.node) }
    facts.messages = messageCounts(among: shown)
    return facts
  }

  init(seeing window: Stretch, of source: FactSource, in dialect: Dialect) {
    self.init()
    self.dialect = dialect
    self.source = source
    let timeline = source.timeline
    self.window = window
    FactPasses.note()
    var trackers = Trackers(source, dialect, .all, seeing: window)
    for (index, event) in timeline.events.enumerated() {
      if event.time > window.to { break }
      trackers.absorb(event, index, in: timeline, into: &self)
    }
    trackers.finish(into: &self)
    doubtWhatMayBeOver()
    leaveOutWhatIsUnseen()
  }

  /// Logs date an end that they only infer within bounds. What goes on when a window ends within those is not proven to. O(events).
  private mutating func doubtWhatMayBeOver() {
    let (timeline, end) = (source.timeline, end)
    guard isImported, !timeline.boundedEvents.isEmpty else { return }
    let later = timeline.events.indices.dropFirst(timeline.events.partitioningIndex { $0.time > end })
    let doubts = later.compactMap { index in
      timeline.bounds(ofEvent: index).map { (event: timeline.events[index], from: $0.lowerBound) }
    }.filter { $0.from < end }
    func doubt(_ stretch: inout Stretch, endedBy isEnd: (Event) -> Bool) {
      guard stretch.isOpen, let from = doubts.filter({ isEnd($0.event) }).map(\.from).min() else { return }
      stretch.ends = max(min(from, stretch.ends?.lowerBound ?? from), stretch.from)...stretch.to
    }
    func endsLead(_ event: Event) -> Bool { [.crash, .stop, .pause, .resume, .state].contains(event.kind) }
    for (index, lead) in leaderships.enumerated() {
      doubt(&leaderships[index].stretch) { $0.node == lead.node && endsLead($0) }
    }
    for (index, overlap) in overlaps.enumerated() {
      doubt(&overlaps[index].stretch) { overlap.leaders.contains($0.node) && endsLead($0) }
    }
    for (index, outage) in outages.enumerated() {
      doubt(&outages[index].stretch) { $0.node == outage.node && [.restart, .resume].contains($0.kind) }
    }
    for index in cuts.indices { doubt(&cuts[index].stretch) { $0.kind == .heal } }
    for index in leaderless.indices { doubt(&leaderless[index]) { $0.kind == .state && $0.role == .leader } }
  }

  /// Of a stretch; nil for one that is over before anything is seen.
  var seenPart: (Stretch) -> Stretch? {
    { [begin, goesOn = end < header.end] in $0.clipped(from: begin, goesOn: goesOn) }
  }

  /// Drops what was over before `begin`, and lets what went on begin there; the same for what went on at the end.
  private mutating func leaveOutWhatIsUnseen() {
    let (begin, goesOn, seen) = (begin, end < header.end, seenPart)
    leaderships = leaderships.compactMap { leadership in seen(leadership.stretch).map(leadership.during) }
    leaderless = leaderless.compactMap(seen)
    untold = untold.compactMap(seen)
    wasWritable = writable.contains { $0.stretch.from < begin }
    writable = writable.compactMap { part in
      seen(part.stretch).map { Writable(node: part.node, term: part.term, stretch: $0) }
    }
    overlaps = overlaps.compactMap { overlap in
      seen(overlap.stretch).map { Overlap(leaders: overlap.leaders, terms: overlap.terms, stretch: $0) }
    }
    // One that began before may hide a longer one since.
    longestSilence = longestSilence.flatMap { silence in
      silence.stretch.from < begin ? nil : seen(silence.stretch).map { Silence(node: silence.node, stretch: $0) }
    }
    elections.removeAll { $0.isOver(by: begin) }
    preCandidacies.removeAll { $0.start < begin }
    earlierOutages = outages.filter { $0.stretch.from < begin }
    earlierCuts = cuts.filter { $0.stretch.from < begin }
    outages = outages.compactMap { outage in
      seen(outage.stretch).map { stretch in
        var outage = outage
        outage.stretch = stretch
        // Whom it deposed is no news.
        if stretch.isEarlier { outage.ledTerm = nil }
        return outage
      }
    }
    cuts = cuts.clipped(\.stretch, from: begin, goesOn: goesOn)
    clocks = clocks.clipped(\.stretch, from: begin, goesOn: goesOn)
    hindrances = hindrances.clipped(\.stretch, from: begin, goesOn: goesOn)
    leaderStalls = leaderStalls.clipped(\.stretch, from: begin, goesOn: goesOn)
    handovers.removeAll { $0.at < begin }
    // The last before it is what it begins with.
    memberships.removeFirst(max(0, memberships.prefix { $0.at <= begin }.count - 1))
    violations.removeAll { $0.at < begin }
    decided.removeAll { $0.at < begin }
    commitments.removeAll { $0.at < begin }
    // One that was refused may be asked for again, and a client waits on for an answer that is lost.
    requests.removeAll {
      ($0.succeeded || $0.isRefused) && $0.answered?.at ?? .never < begin
        && $0.wait.map { $0.until ?? $0.givenUp ?? .never < begin } ?? true
    }
    unheardRequests.removeAll { $0.wait?.givenUp ?? .never < begin }
    overwritings.removeAll { $0.at < begin }
    uncommitted.removeAll { $0.at < begin }
    detections.removeAll { $0.at < begin }
    notices.removeAll { $0.at < begin }
    if transaction?.isOver(before: begin) ?? false { (transaction, veto) = (nil, nil) }
    replication?.leaveOut(before: begin, seen)
  }
}

extension Replication {
  /// What is held stays: it is what the replicas begin with.
  mutating func leaveOut(before begin: Instant, _ seen: (Stretch) -> Stretch?) {
    divergences = divergences.compactMap { divergence in
      seen(divergence.stretch).map { Divergence(stretch: $0, mostKeys: divergence.mostKeys, keys: divergence.keys) }
    }
    writes.removeAll { $0.at < begin }
    conflicts.removeAll { $0.at < begin }
    exchanges.removeAll { $0.stretch.to < begin }
  }
}

extension Stretch {
  /// Whether it began with the run, or before what is seen of it.
  public var isFromStart: Bool { from == .zero || isEarlier }

  /// Whether logs leave open that it begins only after what is seen.
  package var mayBeginLater: Bool { isLater && begins?.upperBound ?? to > to }

  /// What lasts of it from `begin` on; nil when it was over by then. `goesOn`: whether the run does after what is seen of it.
  func clipped(from begin: Instant, goesOn: Bool) -> Stretch? {
    guard from >= begin || to > begin || isOpen else { return nil }
    var clipped = self
    clipped.isLater = isOpen && goesOn
    if from < begin {
      (clipped.from, clipped.isEarlier, clipped.hasBegunWithRun) = (begin, true, isStartUp)
      clipped.begins = begins.flatMap { $0.upperBound > begin ? begin...$0.upperBound : nil }
    }
    return clipped
  }
}

extension Array {
  /// Those whose `stretch` lasts until `begin` or longer, with what is left of it.
  func clipped(_ stretch: WritableKeyPath<Element, Stretch>, from begin: Instant, goesOn: Bool) -> [Element] {
    compactMap { part in
      guard let clipped = part[keyPath: stretch].clipped(from: begin, goesOn: goesOn) else { return nil }
      var part = part
      part[keyPath: stretch] = clipped
      return part
    }
  }
}

extension Leadership {
  fileprivate func during(_ stretch: Stretch) -> Leadership {
    var seen = self
    seen.stretch = stretch
    seen.staleFrom = staleFrom.map { max($0, stretch.from) }
    return seen
  }
}

extension Election {
  /// Whether it was decided before `time`, or given up by all who stood.
  fileprivate func isOver(by time: Instant) -> Bool {
    if case .won(_, let at) = outcome { return at < time }
    return candidacies.allSatisfy { $0.end.map { $0 < time } ?? false }
  }
}
