import Facts
import Telling
import Timelines

// Long runs on one axis: what is routine in all of them at once is torn out. Instants are distances from the zero of each run.

extension ComparisonData {
  /// By so much what is left has to be shorter than an untorn axis.
  private static let leastGain: Int64 = 4

  /// The same with ``tears``, where the incidents of its runs would else be a blot. O(events log events).
  ///
  /// - Parameters:
  ///   - reach: where an untorn axis would end.
  ///   - kept: what else has to stay to scale.
  func torn(_ options: FigureOptions, insteadOf reach: Int64, keeping kept: [Stretch] = []) -> ComparisonData {
    guard let latency = rows.compactMap(\.medianLatency).max(), !rows.contains(where: \.facts.header.isOrder) else {
      return self
    }
    let (from, ends) = (options.from ?? .zero, rows.map { Instant.zero + $0.run.end }.sorted())
    let incidents = incidents(latency: latency) + kept
    guard incidents.contains(where: { from < $0.from && $0.from < options.to ?? .never }),
      let last = incidents.map(\.to).max()
    else { return self }
    let to = min(options.to ?? ends.first { $0 >= last } ?? .never, ends[ends.count - 1])
    let anchors =
      incidents.flatMap { [$0.from, $0.to] } + ends + rows.map { Instant.zero + (Instant.zero - $0.run.zero) }
    let pauses = TimeMap.pauses(
      from: from, to: to, between: anchors.sorted(), flights: incidents.map { ($0.from, $0.to) }
    )
    .sorted(by: TimeMap.Pause.isLonger).prefix(hasValues || options.width < 640 ? 3 : 5)
    let lengths = pauses.map { ($0.to - $0.from).microseconds }
    func rest(after last: Int) -> Int64 { max(lengths[...last].reduce((to - from).microseconds, -), 12) }
    let untorn = min(outcomes.reduce(Instant(microseconds: reach), max), to) - from
    guard let shortest = lengths.indices.last(where: { lengths[$0] >= rest(after: $0) }),
      rest(after: shortest) <= untorn.microseconds / Self.leastGain
    else { return self }
    let context = Elapsed(microseconds: rest(after: shortest) / 12)
    var data = self
    data.tears = pauses[...shortest].map { (from: $0.from + context, to: $0.to - context) }.sorted { $0.from < $1.from }
    data.endOfTornAxis = to
    return data
  }

  private var outcomes: [Instant] { rows.compactMap { $0.outcome.map { Instant.zero + $0.at } } }

  /// What no tear may hide, in no order.
  private func incidents(latency: Elapsed) -> [Stretch] {
    let measured = Yardstick(self).map { rows.flatMap($0.stretches) } ?? []
    let marked = outcomes + rows.compactMap { $0.divergence.map { Instant.zero + $0 } }
    var all = rows.flatMap { $0.incidents(latency: latency) } + measured + marked.map { Stretch(from: $0, to: $0) }
    // How much later one run answers the same fault than another is read off the axis.
    let faults = Set(rows.map { row in row.facts.faults.map { $0.from - row.run.zero }.min() })
    if faults.count == 1, let first = outcomes.min(), let last = outcomes.max() {
      all.append(Stretch(from: first, to: last))
    }
    return all
  }

  /// "4 min 53 s and 39 s in the tears"; none without any.
  var wordsOnSkips: [String] {
    tears.isEmpty
      ? [] : [Wording.join(tears.map { "\($0.to - $0.from)" }) + (tears.count == 1 ? " in the tear" : " in the tears")]
  }
}

extension ComparisonData.Row {
  /// All that happens but steady work, with the messages round it; each time without a leader or without writes that has an end; and the
  /// faults that are not far longer than those.
  fileprivate func incidents(latency: Elapsed) -> [Stretch] {
    let work = facts.requests.count > DrawnRun.mostIncidental.events ? DrawnRun.workOfClients : []
    let instants =
      run.timeline.events.filter { $0.isHappening && !work.contains($0.kind) }.map(\.time) + facts.milestones.map(\.at)
      + facts.notes.map(\.at)
    let gaps = (facts.leaderless + facts.unwritable).filter { !$0.isOpen }
    let longest = gaps.map(\.length).reduce(latency * 20, max)
    let faults = facts.faults.filter { !$0.isOpen && $0.length.microseconds / 10 <= longest.microseconds }
    let all = instants.map { Stretch(from: $0 - latency * 3, to: $0 + latency * 3) } + gaps + faults
    return all.map { Stretch(from: .zero + ($0.from - run.zero), to: .zero + ($0.to - run.zero)) }
  }
}
