import Timelines

extension Session {
  /// Puts the times of all nodes on one clock: by what the user says of their clocks, and then by what their messages tell.
  ///
  /// Messages that can be told from all others come first, because they belong together whatever the clocks show. With them the
  /// clocks are close enough to pair the others, and these tell the rest.
  mutating func alignClocks() throws(ImportError) {
    for (name, ahead) in options.clocksAhead.sorted(by: { $0.key < $1.key }) {
      guard let node = nodes.existing(name) else { throw .noSuchNode(name, known: nodes.names) }
      correct([node: ClockCourse(ahead: ahead.microseconds, error: 0)])
      remarks.append(
        "the times of \(name) are \(Self.difference(ahead.microseconds)) than its log has them, as asked for")
    }
    let requests = findCandidates()
    guard options.alignsClocks, !isOrder else { return }
    defer { checkClocks(by: requests) }
    hasUntoldClockSamples = !requests.isEmpty || !indices(of: .clock).isEmpty
    let messages = clockSamples(ofParcels: uniquePairs() + joinedPairs()) + clockSamples(ofRequests: requests)
    let samples = ClockSample.withoutStrays(messages + news()) + testimony()
    guard let courses = ClockCourse.courses(from: samples, count: nodes.names.count) else {
      report.find(
        .warning,
        "the clocks of the nodes were set during the run, as their messages tell; all times were left as they are")
      return
    }
    guard !courses.isEmpty else { return noteClocks(samples) }
    for (node, course) in courses.sorted(by: { $0.key < $1.key }) {
      let told = options.clocksAhead[name(node)] ?? .zero
      if let zone = Self.zone(course.ahead) { throw .otherZone(node: name(node), ahead: told + zone) }
    }
    correct(courses)
    let finer = refinement(of: courses)
    correct(finer)
    noteClocks(samples, courses, finer)
    for (node, course) in courses.sorted(by: { $0.key < $1.key }) {
      let ahead = course.ahead + (finer[node]?.ahead ?? 0)
      let error = Elapsed(microseconds: max(finer[node]?.error ?? course.error, 1))
      let gain =
        course.rate == 0 ? "" : ", gaining \(Elapsed(microseconds: Int64((course.rate * 3.6e9).rounded()))) an hour,"
      let text = "the clock of \(name(node)) was \(Self.lead(ahead)) (± \(error))\(gain) and is put right"
      report.find(.note, text)
      remarks.append(text)
    }
  }

  /// For the header: how far any two clocks are apart at most, where lines that are no messages of the timeline tell that.
  var clockSettings: [Header.Parameter] {
    let logged = lives.indices.filter { lives[$0].first != .max }
    guard hasUntoldClockSamples, logged.count > 1, let clocks else { return [] }
    var most: Int64 = 0
    for node in logged {
      for other in logged where other < node {
        guard let lead = clocks.lead(of: node, over: other) else { return [] }
        most = max(most, abs(lead.ahead) + lead.error)
      }
    }
    return [Header.Parameter(key: "clocks-within-us", value: "\(most)")]
  }

  /// Keeps what the samples tell of the clocks as they are now.
  private mutating func noteClocks(_ samples: [ClockSample], _ courses: [Int: ClockCourse]...) {
    let corrected = courses.reduce(samples) { samples, courses in samples.map { $0.corrected(by: courses) } }
    for (pair, samples) in Dictionary(grouping: corrected, by: { [$0.source, $0.target] }) where samples.count > 2 {
      usualWaits[pair] = samples.map { $0.received - $0.sent }.sorted()[samples.count / 2]
    }
    clocks = ClockBounds(corrected, count: nodes.names.count, slack: 2 * ClockCourse.slack)
  }

  private static func lead(_ ahead: Int64) -> String {
    "\(Elapsed(microseconds: abs(ahead))) \(ahead < 0 ? "behind" : "ahead")"
  }

  private static func difference(_ ahead: Int64) -> String {
    "\(Elapsed(microseconds: abs(ahead))) \(ahead < 0 ? "later" : "earlier")"
  }

  /// Whole half hours, to within ten seconds: clocks are that wrong by their zone alone.
  private static func zone(_ ahead: Int64) -> Elapsed? {
    let unit: Int64 = 1_800_000_000
    let nearest = (Double(ahead) / Double(unit)).rounded()
    guard nearest != 0, abs(ahead - Int64(nearest) * unit) <= 10_000_000 else { return nil }
    return Elapsed(microseconds: Int64(nearest) * unit)
  }

  /// What is left of the differences when all messages are paired on the corrected clocks.
  private func refinement(of courses: [Int: ClockCourse]) -> [Int: ClockCourse] {
    var trial = self
    trial.pair()
    let samples = clockSamples(ofParcels: trial.joinedPairs())
    guard let bounds = ClockBounds(samples, count: nodes.names.count, slack: ClockCourse.slack) else { return [:] }
    let right = nodes.names.indices.filter { courses[$0] == nil }
    return courses.reduce(into: [:]) { finer, item in
      let leads = right.compactMap { bounds.lead(of: item.key, over: $0) }
      guard let best = leads.min(by: { $0.error < $1.error }), best.error < item.value.error else { return }
      finer[item.key] = ClockCourse(ahead: best.ahead, error: best.error)
    }
  }

  /// The messages of which both ends are known by now.
  private func joinedPairs() -> [(send: Int, receive: Int)] {
    parcels.compactMap { parcel in parcel.send.flatMap { send in parcel.receive.map { (send, $0) } } }
  }

  private func clockSamples(ofParcels pairs: [(send: Int, receive: Int)]) -> [ClockSample] {
    pairs.map { send, receive in
      ClockSample(
        source: drafts[send].node, target: drafts[receive].node, sent: drafts[send].time,
        received: drafts[receive].time,
        unit: drafts[receive].resolution)
    }
  }

  /// That a node leads is known to others only after it has been elected: as good as a message.
  private func news() -> [ClockSample] {
    struct Reign: Hashable {
      var node: Int
      var term: Int
    }
    var reigns: [Reign: Int64] = [:]
    for index in indices(of: .role) where drafts[index].values[.role] == Role.leader.word {
      let draft = drafts[index]
      guard let term = draft.term, draft.provenance == .logged else { continue }
      reigns[Reign(node: draft.node, term: term)] = min(reigns[Reign(node: draft.node, term: term)] ?? .max, draft.time)
    }
    return drafts(of: .leader).compactMap { draft in
      guard draft[.change] != "lost", let peer = draft.peer, peer != draft.node,
        let began = draft.term.flatMap({ reigns[Reign(node: peer, term: $0)] })
      else { return nil }
      return ClockSample(source: peer, target: draft.node, sent: began, received: draft.time, unit: draft.resolution)
    }
  }

  /// What nodes print of each other's clocks: they measured it over a time, and are taken to be right within a tenth of a second.
  private func testimony() -> [ClockSample] {
    drafts(of: .clock).flatMap { draft -> [ClockSample] in
      guard let peer = draft.peer, peer != draft.node, let text = draft[.ahead],
        let length = DurationReader.read(String(text.drop { $0 == "-" }))
      else { return [] }
      let (ahead, time) = (text.hasPrefix("-") ? -length : length, draft.time)
      return [
        ClockSample(source: peer, target: draft.node, sent: time - ahead, received: time, unit: 100_000),
        ClockSample(source: draft.node, target: peer, sent: time, received: time - ahead, unit: 100_000),
      ]
    }
  }

  /// Moves all that nodes say on the clocks of `courses` to the clock of the others.
  private mutating func correct(_ courses: [Int: ClockCourse]) {
    guard !courses.isEmpty else { return }
    for index in drafts.indices {
      guard let course = courses[drafts[index].node] else { continue }
      drafts[index].move(course.corrected)
    }
    for (node, course) in courses { lives[node].move(course.corrected) }
  }
}

extension Draft {
  fileprivate mutating func move(_ corrected: (Int64) -> Int64) {
    time = corrected(time)
    latest = latest.map(corrected)
    lastSeen = lastSeen.map(corrected)
    silence = silence.map { (corrected($0.start), corrected($0.end)) }
    if case .between(let from, let to) = fields[.bounds] { fields[.bounds] = .between(corrected(from), corrected(to)) }
  }
}

extension Session.Life {
  fileprivate mutating func move(_ corrected: (Int64) -> Int64) {
    guard first != .max else { return }
    var moved = Self(first: corrected(first), last: corrected(last))
    for silence in silences { moved.addSilence(from: corrected(silence.start), to: corrected(silence.end)) }
    moved.lastLines = lastLines.map { (corrected($0.time), $0.line) }
    self = moved
  }
}
