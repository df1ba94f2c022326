import Dialects
import Facts
import Timelines

/// "No side has a majority for 800 ms", "With A and B down, no majority for 2 s."
struct MajorityLost: Headline {
  let standstill: Standstill
  /// Whether there were shorter ones.
  let isLongest: Bool

  func wordings(in words: Wording) -> [String] {
    let stretch = standstill.stretch
    let length =
      stretch.isOpen
      ? "from \(words.instant(stretch.from)) \(words.end(of: stretch))"
      : "for \(isLongest ? "up to " : "")\(isLongest ? "\(stretch.length)" : Wording.length(of: stretch))"
    // Who was down at its beginning may have come back while others fell.
    guard standstill.outages.allSatisfy({ $0.stretch.to >= stretch.to }) else {
      return ["No \(words.majority) \(length)"]
    }
    if standstill.outages.isEmpty {
      let apparent = standstill.cuts.allSatisfy { $0.provenance == .logged } ? "" : "Apparently "
      return [Wording.capitalised("\(apparent)no side has a \(words.majority) \(length)")]
    }
    let nodes = Array(Set(standstill.outages.map(\.node))).sorted()
    let state = standstill.outages.contains { $0.kind == .pause } ? "out" : "down"
    let cut = standstill.cuts.isEmpty ? "" : " and the network cut"
    return [
      "With \(words.list(nodes)) \(state)\(cut), no \(words.majority) \(length)", "No \(words.majority) \(length)",
    ]
  }
}

/// "From 8.8 s to the end nothing tells who leads."
struct LeaderUntold: Headline {
  let lead: UntoldLead

  func wordings(in words: Wording) -> [String] {
    let until = lead.stretch.isOpen ? words.end(of: lead.stretch) : "to \(words.instant(lead.stretch.to))"
    return ["From \(words.start(of: lead.stretch)) \(until) nothing tells who \(words.lead.one)"]
  }
}

/// "By 6 s the leader A may be down: the logs leave it open."
struct MayHaveFallen: Headline {
  /// Of the only leader; it may begin only after what is seen.
  let outage: Outage

  func wordings(in words: Wording) -> [String] {
    let opening = "\(Wording.capitalised(words.byTheEnd)) the \(words.leader.one)"
    let named = "\(opening) \(words.name(outage.node)) \(words.state(in: outage))"
    return [named + ": the logs leave it open", named, "\(opening) \(words.state(in: outage))"]
  }
}

/// "No write can commit in all that is shown, from 650 ms to 1.1 s."
struct NoWrites: Headline {
  /// All that is seen of the run.
  let time: Vacancy

  func wordings(in words: Wording) -> [String] {
    let edges = "from \(words.instant(time.stretch.from)) to \(words.instant(time.stretch.to))"
    // The edges of a window are not those of the standstill.
    let lack = Wording.capitalised("\(words.noWrite(in: [time.stretch])) in all that is shown")
    return ["\(lack), \(edges)", lack]
  }
}

/// "C pauses, and no write can commit from 1.55 s to the end."
struct NothingCommits: Headline {
  let standstill: Standstill

  func wordings(in words: Wording) -> [String] {
    let stretch = standstill.stretch
    // At the edge of a window, "from then on" would sound final.
    let time =
      stretch.isLater && !words.isOfLogs
      ? "for \(Wording.length(of: stretch))" : "from \(words.instant(stretch.from)) \(words.end(of: stretch))"
    let open = "\(words.noWrite(in: [stretch])) \(time)"
    guard case .leader(let leader) = standstill.cause else { return [Wording.capitalised(open)] }
    let name = words.name(leader)
    let outage = standstill.outages.last { $0.node == leader && $0.stretch.from == stretch.from }
    let why = outage.map { "\(name) \(words.falls($0))" }
    let cut = standstill.cuts.first { $0.stretch.from == stretch.from }.map {
      "\(name) \($0.provenance == .logged ? "is" : "appears") cut off"
    }
    return [(why ?? cut).map { "\($0), and \(open)" } ?? Wording.capitalised(open), Wording.capitalised(open)]
  }
}

/// "One crash, one cut: writes stop for 320 ms in all." Where other things stopped them, or other faults stopped none, "Writes stop
/// three times, for 320 ms in all": a count would be taken for that of all faults.
struct TimeWithoutWrites: Headline {
  /// Without that before the first leader, which no fault explains; where it counts the faults, without those between two first leaders.
  let standstills: [Vacancy]
  /// What each of them began with.
  let triggers: [Trigger]
  /// Whether no other fault is in view.
  let areAllFaults: Bool

  var countsFaults: Bool { areAllFaults && triggers.allSatisfy(\.isFault) }

  func wordings(in words: Wording) -> [String] {
    let total = Wording.sum(of: standstills.map(\.stretch))
    let times = standstills.count > 1 ? " in all" : ""
    guard countsFaults else {
      let often = standstills.count == 1 ? "" : " \(Wording.times(standstills.count)),"
      return ["Writes stop\(often) for \(total)\(times)"]
    }
    let parts = Wording.counts(of: triggers.flatMap(\.outages), cuts: triggers.reduce(0) { $0 + $1.cuts.count })
    return ["\(Wording.capitalised(parts.joined(separator: ", "))): writes stop for \(total)\(times)"]
  }
}

/// "None of six commands is committed by the end."
struct NothingCommitted: Headline {
  let requests: Count

  func wordings(in words: Wording) -> [String] {
    requests.number == 1
      ? ["The only command is not \(words.commit.done) by the end"]
      : ["\(Wording.capitalised(Wording.none(of: requests.number, "command"))) is \(words.commit.done) by the end"]
  }
}

/// "A leads, but no request succeeds after 1.3 s."
struct ServesNoMore: Headline {
  let leadership: Leadership
  let last: LastService

  func wordings(in words: Wording) -> [String] {
    let lack = "no request succeeds after \(words.instant(last.at))"
    return ["\(words.name(leadership.node)) \(words.lead.one), but \(lack)", Wording.capitalised(lack)]
  }
}

/// "No request succeeds for 412 ms; two are given up."
struct ServesNobody: Headline {
  let gap: ServiceGap
  /// The requests that wait in that time, and are given up; at least one.
  let failed: [CommandFate]

  func wordings(in words: Wording) -> [String] {
    let lack = "No request succeeds for \(gap.length)"
    return ["\(lack); \(Wording.word(failed.count)) \(failed.count == 1 ? "is" : "are") given up", lack]
  }
}
