import Timelines

extension Session {
  /// Others have to print for so long after a node fell silent for good, before that is held for its end.
  static let minimumSilence: Int64 = 2_000_000
  /// How long before its last word a process that stops may begin to close its connections.
  static let farewell: Int64 = 500_000
  /// For how long a process that stops may still talk to others.
  private static let handover: Int64 = 5_000_000
  /// Within what time all peers of a process notice its death, where its connections break.
  static let breath: Int64 = 50_000

  /// Concludes that nodes went down from starts without a stop before them, and from silences to the end that their peers
  /// noticed.
  ///
  /// A node was alive at its last line, and gone when the last of its peers had lost it; it is put where the first of them did,
  /// for a process that dies takes its connections with it.
  mutating func inferCrashes() {
    guard options.infersCrashes, !hasFaultFile else { return }
    var doubts = Doubts(in: self)
    for node in sequences.indices {
      var (isStopped, isStopping, isLeading) = (false, false, false)
      var (stopping, hasRole, hasStart) = (Int64.min, false, false)
      for index in indices(of: .stopping, .stop, .start, .role, .send, .receive, on: node) {
        // Nothing but whether it stops is asked of messages, which are most.
        if !isStopping, [.send, .receive].contains(drafts.kind(at: index)) { continue }
        if drafts.kind(at: index) == .start, !hasStart, drafts[index].lastSeen == nil {
          drafts[index].lastSeen = endOfMuteProcess(of: node, before: drafts[index].time)
        }
        let draft = drafts[index]
        switch draft.kind {
        case .stopping: (isStopping, stopping) = (true, draft.time)
        case .stop: isStopped = true
        case .start:
          let isFirst = draft.lastSeen == nil && !isStopped && lives[node].first >= draft.time - Life.silence
          if isFirst, let fault = fallBeforeLog(of: node, start: draft.time, links[node]) { faults.append(fault) }
          if let lastSeen = draft.lastSeen, !isStopped {
            let lost = losses(links[node], from: lastSeen, to: draft.time)
            // The line that says so may lie before its log begins, and so may the one that says that it leads.
            let ending = lost.first.flatMap { self.ending(at: $0, links[node]) }
            let isStop = isStopping || ending == .stopped
            let hasLed = isLeading || !hasRole && isMissed(node, from: lastSeen, to: draft.time)
            if !hasStart, !isStop, !isLeading, ending == nil, mayHaveBeenStopping(node, until: lastSeen) {
              noteUntoldEnd(of: node, before: draft.time)
            } else {
              var fault = fall(
                of: node, from: lastSeen, to: draft.time, lost, isStop: isStop, doubts: hasLed ? doubts : nil)
              fault.back = draft.latest ?? draft.time
              faults.append(fault)
            }
          }
          (isStopped, isStopping, isLeading, hasStart) = (false, false, false, true)
        case .role:
          hasRole = true
          (isStopping, isLeading) =
            (isStopping && draft.time - stopping < Self.handover, draft[.role] == Role.leader.word)
        // Whoever stops may hand the lead over first.
        case .send, .receive: isStopping = isStopping && draft.time - stopping < Self.handover
        default: break
        }
      }
      let (last, end) = (lives[node].last, latest())
      guard last != .min else { continue }
      if isStopped || isStopping && end - last >= Self.minimumSilence {
        let back = signsOfLife(of: node, after: last + Self.farewell * 2).first ?? end
        let lost = losses(links[node], from: last, to: back)
        // A process may stop a part of itself and go on, in a log that is cut short.
        if !isStopped, lost.isEmpty { continue }
        if !isStopped {
          faults.append(fall(of: node, from: last, to: back, lost, isStop: true, doubts: isLeading ? doubts : nil))
        }
        restart(node, after: last)
        continue
      }
      // Its peers may have found it again, whose log ends with its death.
      let meetings = isolations(of: node, in: links[node]).filter { $0.time > last }
      let gone = meetings.first { $0.isAlone == true }?.time ?? .max
      let back = meetings.first { $0.time > gone && $0.isAlone == false }?.time
      let lost = losses(withoutRepeats(links[node], until: last), from: last, to: back ?? .max)
      // A single broken link proves nothing, nor does a short silence, unless another leads by then.
      // Who fell silent before the others missed it had no time to.
      let missed = max(last, lost.first ?? last)
      let witnesses = lives.indices.count { $0 != node && lives[$0].first != .max && lives[$0].last > missed }
      guard let noticed = lost.last, lost.count >= witnesses, !hasLostPeers(node, before: last) else { continue }
      // A new process would have printed, and so would one that stops: this log is cut short, and its silence is no evidence. Only
      // connections that break at once are.
      let ending = ending(at: missed, links[node])
      if ending == .stopped, !isStopping { continue }
      if !hasStart, !isStopping, !isLeading, ending == nil, mayHaveBeenStopping(node, until: last) { continue }
      let hasDied = ending == .died && lost.count > 1 && noticed - missed <= Self.breath
      let isAlive = !isStopping && !hasDied && (back != nil || isReached(node, after: noticed))
      guard !isAlive, end - noticed >= Self.minimumSilence || isLeading && isLed(after: noticed) else {
        // Too little is seen to say that it fell, and nothing says that it leads on.
        if isLeading, let first = lost.first {
          loseSight(of: node, between: last, and: first, reason: "all others have lost it")
          doubts = Doubts(in: self)
        }
        continue
      }
      let hasLed = isLeading || !hasRole && isMissed(node, from: last, to: end)
      faults.append(fall(of: node, from: last, to: end, lost, isStop: isStopping, doubts: hasLed ? doubts : nil))
      if let back {
        faults.append(
          Fault(
            kind: .restart, time: back, bounds: gone...back, node: node, reason: "its peers reach it again",
            provenance: .inferred))
      } else {
        restart(node, after: noticed)
      }
    }
  }

  /// The last line of a process of which a log has only a few that tell nothing. They might be the first of the one that starts after a
  /// silence, but its peers have seen connections end in that.
  private func endOfMuteProcess(of node: Int, before start: Int64) -> Int64? {
    guard let silence = lives[node].lastSilence(by: start), start - silence.end < Self.minimumSilence,
      let lost = losses(links[node], from: silence.start, to: silence.end).first
    else { return nil }
    return ending(at: lost, links[node]).map { _ in silence.start }
  }

  /// Whether the log of a node begins so shortly before `last` that the line may be cut off in which it says that it stops.
  private func mayHaveBeenStopping(_ node: Int, until last: Int64) -> Bool {
    last - lives[node].first < Self.handover && mapping.rules.contains { $0.emits.contains { $0.kind == .stopping } }
  }

  /// A process has ended, and nothing tells a crash from a stop: neither is put into the timeline.
  private mutating func noteUntoldEnd(of node: Int, before start: Int64) {
    untoldEnds[node] = start
    let text = "\(name(node)) was down before its first start; its log begins too late to tell a crash from a stop"
    report.find(.note, text)
    remarks.append(text)
  }

  /// Whether another node says in a stretch that it has lost this one as its leader.
  private func isMissed(_ node: Int, from start: Int64, to end: Int64) -> Bool {
    drafts(of: .leader).contains { $0.peer == node && $0[.change] == "lost" && start < $0.time && $0.time <= end }
  }

  /// A node that is gone by `time`, and whose log says no more, is back when another one reaches it, hears from it or follows it.
  private mutating func restart(_ node: Int, after time: Int64) {
    guard let heard = signsOfLife(of: node, after: time + Self.farewell * 2).first else { return }
    faults.append(
      Fault(
        kind: .restart, time: heard, bounds: time...heard, node: node, reason: "its peers reach it again",
        provenance: .inferred))
  }

  /// Without the reports of peers that had lost the node before `last`, when it still printed: they only say so again.
  private func withoutRepeats(_ reports: [LinkReport], until last: Int64) -> [LinkReport] {
    var isLost: [Int: Bool] = [:]
    return reports.filter { report in
      if !report.isBroken { isLost[report.observer] = false }
      if report.isBroken, report.time < last - Self.farewell, report.time > last - 20 * Self.farewell {
        isLost[report.observer] = true
      }
      return isLost[report.observer] != true
    }
  }

  /// From `time` on nothing tells what a node is; it said so last at `last`.
  mutating func loseSight(of node: Int, between last: Int64, and time: Int64, reason: String) {
    var draft = Draft(kind: .role, node: node, time: time, source: .none)
    draft.provenance = .inferred
    draft.values = [.role: Role.unknown.word, .reason: reason]
    draft.fields[.bounds] = .between(last, time)
    _ = insert(draft)
  }

  /// How a process ended that was there before the log of its node begins; nil when others do not tell of any, or not how.
  private mutating func fallBeforeLog(of node: Int, start: Int64, _ reports: [LinkReport]) -> Fault? {
    // What a process said of its links ended with it.
    let peers = lives.indices.map { Downtime(of: $0, in: self) }
    let current = reports.filter { !peers[$0.observer].hasStart(from: $0.time + 1, to: start - Life.silence) }
    let lost = losses(current, from: .min, to: start - Life.silence)
    let witnesses = lives.indices.count { $0 != node && lives[$0].first < start - Life.silence }
    guard let first = lost.first, lost.count == witnesses, let seen = firstTold(of: node), seen < first else {
      return nil
    }
    let last = lost.last ?? first
    guard let ending = ending(at: first, reports) else {
      noteUntoldEnd(of: node, before: start)
      return nil
    }
    let earliest = last - first <= Self.breath ? first - Self.breath : seen
    return Fault(
      kind: ending == .stopped ? .stop : .crash, time: first, bounds: min(earliest, first)...last, node: node,
      reason: ending == .stopped ? "" : "missed by its peers", provenance: .inferred)
  }

  /// `lost` is when its peers lost it, in order; perhaps nobody did. `doubts` are given where it led.
  private func fall(
    of node: Int, from lastSeen: Int64, to end: Int64, _ lost: [Int64], isStop: Bool, doubts: Doubts?
  ) -> Fault {
    // Others stand when they have missed a leader for a while, whether or not they have reported its loss.
    let successor = doubts?.first(in: node, from: lastSeen, to: end)
    var time = lost.first ?? lastSeen
    let gone = doubts?.latestLoss(of: node, from: lastSeen, to: end)
    var bounds = lastSeen...max(lastSeen, min(lost.last ?? end, gone ?? end, nextLine(of: node, after: lastSeen)))
    if isStop {
      // A process that stops says so to the end, and its peers may miss it later.
      time = lastSeen
    } else if let successor, lost.first.map({ successor < $0 }) ?? true {
      time = min(doubts?.likelyLoss(of: node, from: lastSeen, to: end) ?? successor, bounds.upperBound)
    } else if let first = lost.first, let last = lost.last, last - first <= Self.breath {
      // All connections of a process that dies break at once.
      bounds = max(lastSeen, first - Self.breath)...last
    }
    let back = end == latest() ? "no line after" : "last line before a new start"
    let missed = lost.first.map { "; missed by its peers \(Elapsed(microseconds: $0 - lastSeen)) later" } ?? ""
    return Fault(
      kind: isStop ? .stop : .crash, time: time, bounds: bounds, node: node,
      reason: isStop ? "" : back + missed, provenance: .inferred,
      source: isStop ? .none : lives[node].lastLine(at: lastSeen) ?? .none)
  }

  /// Whether any node came to lead after `time`.
  private func isLed(after time: Int64) -> Bool {
    drafts(of: .role).contains { $0.time > time && $0[.role] == Role.leader.word }
  }

  /// By when a node would have printed again, had it lived: one that has never been silent for long does not begin to be.
  private func nextLine(of node: Int, after last: Int64) -> Int64 {
    let longest = lives[node].longestSilence(by: last) ?? Life.silence
    return last - lives[node].first >= longest * 10 ? last + longest : .max
  }

  /// What a peer said of its link to a node.
  struct LinkReport {
    var time: Int64
    var observer: Int
    var isBroken: Bool
    /// Nil where it does not say how its connection ended.
    var ending: Ending?
  }

  /// Finds the ``links``, once peers and times are what they will be.
  mutating func collectLinks() {
    var reports = [[LinkReport]](repeating: [], count: nodes.names.count)
    for index in indices(of: .link) {
      let (time, observer, texts) = (drafts[index].time, drafts[index].node, drafts[index].values)
      guard let peer = drafts[index].peer, peer != observer, texts[.stale] != "true" else { continue }
      let isBroken = texts[.state] == "down"
      let ending: Ending? =
        !isBroken ? nil : texts[.clean] == "true" ? .stopped : texts[.clean] == "false" ? .died : nil
      reports[peer].append(LinkReport(time: time, observer: observer, isBroken: isBroken, ending: ending))
    }
    links = reports.map { $0.sorted { ($0.time, $0.observer) < ($1.time, $1.observer) } }
  }

  /// When each peer lost a node in a stretch and did not find it again, in order.
  private func losses(_ reports: [LinkReport], from start: Int64, to end: Int64) -> [Int64] {
    var since: [Int: Int64] = [:]
    for report in reports[reports.partitioningIndex { $0.time >= start }...].prefix(while: { $0.time < end }) {
      since[report.observer] = report.isBroken ? since[report.observer] ?? report.time : nil
    }
    return since.values.sorted()
  }

  /// Whether a node said itself that it had lost others, shortly before its last line, which lived on: then it was cut off.
  private func hasLostPeers(_ node: Int, before last: Int64) -> Bool {
    sequences[node].reversed().prefix { drafts[$0].time > last - Self.minimumSilence }.contains { index in
      guard drafts[index].kind == .link, drafts[index][.state] == "down", let peer = drafts[index].peer else {
        return false
      }
      return lives[peer].first == .max || lives[peer].last > last + Self.minimumSilence
    }
  }

  /// Concludes pauses from silences that end with the report of a late heartbeat.
  mutating func inferPauses() {
    guard options.infersPauses, !hasFaultFile else { return }
    lazy var victories = drafts(of: .role).filter { $0[.role] == Role.leader.word }.sorted { $0.time < $1.time }
    for node in sequences.indices {
      var last: Int64 = .min
      for index in indices(of: .late, on: node) {
        let draft = drafts[index]
        guard let late = draft[.by].flatMap({ DurationReader.read($0) }), late >= 500_000,
          let silence = draft.silence, silence.end > last, (silence.end - silence.start) * 10 >= late * 7
        else { continue }
        // The heartbeat was due half of what was expected between two, after the last one that was sent.
        let expected = draft[.expected].flatMap { DurationReader.read($0) } ?? 0
        let start = max(silence.start, min(draft.time - late - expected / 2, silence.end))
        // A leader that ran would not have been replaced without a word.
        let next = victories[victories.partitioningIndex { $0.time > start }...].first
        let replaced = next.flatMap { $0.node != node && max($0.latest ?? .min, $0.time) < silence.end ? $0 : nil }
        faults.append(
          Fault(
            kind: .pause, time: start,
            bounds: silence.start...(replaced.map { max($0.latest ?? .min, $0.time) } ?? silence.end),
            node: node,
            reason: "silent, then a late heartbeat", provenance: .inferred))
        faults.append(
          Fault(
            kind: .resume, time: silence.end, bounds: (replaced?.time ?? start)...silence.end, node: node,
            reason: "first line after",
            provenance: .inferred))
        last = silence.end
      }
    }
  }

  /// Concludes that a leader stood still from its silence while another one was elected, where leaders say that they have lost their majority:
  /// one that ran would have, whether it was cut off or not.
  mutating func inferHaltedLeaders() {
    guard options.infersPauses, !hasFaultFile, mapping.tellsOfLostQuorum else { return }
    lazy var doubts = Doubts(in: self)
    lazy var leads = drafts(of: .role, .leader)
    for node in lives.indices {
      var reign: (term: Int, until: Int64)?
      for index in indices(of: .role, .start, on: node) {
        let draft = drafts[index]
        defer { reign = draft[.role] == Role.leader.word ? draft.term.map { ($0, draft.time) } : nil }
        guard let reign, draft.kind == .role,
          let silence = lives[node].lastSilence(by: draft.time), silence.end >= reign.until,
          silence.end - silence.start >= Self.minimumSilence, draft.time - silence.end < 1_000_000,
          let successor = doubts.first(in: node, from: silence.start, to: silence.end)
            ?? leads.first(where: { $0.kind == .leader && $0.isLead(besides: node) && $0.time > silence.start })?.time,
          successor < silence.end,
          let next = leads.first(where: {
            $0.node != node && $0.isLead(besides: node) && $0.term ?? 0 > reign.term
              && silence.start < $0.time && $0.latest ?? $0.time < silence.end
          }),
          // One that ran says that it has lost its majority before others can elect another, and not long after.
          silence.end - next.time >= Self.minimumSilence
            || draft.fields[.code]?.text != Self.lostQuorum && !hasLostQuorum(node, before: draft.time),
          !faults.contains(where: { $0.node == node && silence.start <= $0.time && $0.time <= silence.end })
        else { continue }
        let gone = doubts.latestLoss(of: node, from: silence.start, to: silence.end) ?? successor
        let likely = doubts.likelyLoss(of: node, from: silence.start, to: silence.end) ?? gone
        faults.append(
          Fault(
            kind: .pause, time: min(likely, gone), bounds: silence.start...gone, node: node,
            reason: "silent while another was elected", provenance: .inferred))
        faults.append(
          Fault(
            // It hears of the new term, or misses its majority, soon after it wakes.
            kind: .resume, time: silence.end, bounds: max(successor, silence.end - 1_000_000)...silence.end, node: node,
            reason: "first line after",
            provenance: .inferred))
      }
    }
  }

  private static let lostQuorum = "heard-no-majority"

  /// Whether its last words before a role were that it has lost its majority.
  private func hasLostQuorum(_ node: Int, before time: Int64) -> Bool {
    sequences[node][sequences[node].partitioningIndex { drafts[$0].time > time - 1_000_000 }...]
      .prefix { drafts[$0].time < time + 1_000_000 }
      .contains { drafts[$0].kind == .reason && drafts[$0].fields[.code]?.text == Self.lostQuorum }
  }

  /// When each node was known to be down or halted: nobody can be cut off from it then.
  func outages() -> [[(start: Int64, end: Int64)]] {
    var result = [[(start: Int64, end: Int64)]](repeating: [], count: nodes.names.count)
    for node in nodes.names.indices {
      var down: Int64? = lives[node].first == .max ? .min : nil
      if lives[node].first != .max { result[node].append((.min, untoldEnds[node] ?? lives[node].first)) }
      let marks =
        faults.filter { $0.node == node }.map { ($0.time, [.crash, .stop, .pause].contains($0.kind)) }
        // A process that stops closes its connections first, whether it says so or not.
        + indices(of: .start, .stopping, .stop, on: node)
        .map { index in
          let isStop = drafts[index].kind == .stop
          return (drafts[index].time - (isStop ? Self.farewell : 0), drafts[index].kind != .start)
        }
      for (time, goesDown) in marks.sorted(by: { ($0.0, $0.1 ? 0 : 1) < ($1.0, $1.1 ? 0 : 1) }) {
        if goesDown {
          down = down ?? time
        } else if let start = down {
          result[node].append((start, time))
          down = nil
        }
      }
      if let start = down { result[node].append((start, .max)) }
    }
    return result
  }
}

extension Draft {
  /// Whether it says that another than `node` leads: the one that prints it, or one that it follows.
  fileprivate func isLead(besides other: Int) -> Bool {
    kind == .role ? self[.role] == Role.leader.word : self[.change] != "lost" && peer != nil && peer != other
  }
}
