import Dialects
import Facts
import Timelines

/// "No side has a majority for 201 ms; writes stop for 374 ms", "With A and B down, no majority for 2 s."
struct MajorityLost: Headline {
  let standstill: Standstill
  /// Whether there were shorter ones.
  let isLongest: Bool
  /// The time without writes that it lies in, where that is longer: it is the one that a picture measures.
  var cost: Vacancy?

  func wordings(in words: Wording) -> [String] {
    let usual = lapses(in: words, cut: "the network cut")
    guard let length = cost.map({ Wording.length(of: $0.stretch) }) else { return usual }
    let brief = lapses(in: words, cut: "a cut")
    return ["\(usual[0]); writes stop for \(length)"]
      + brief.prefix(max(brief.count - 1, 1)).map { "\($0), no writes for \(length)" } + usual
  }

  func title(in words: Wording) -> String? { longTitle(in: words) }

  /// Whether its title has room for the time without writes.
  func tellsCost(in words: Wording) -> Bool {
    title(in: words).map { !lapses(in: words, cut: "the network cut").contains($0) } ?? false
  }

  /// The outages of which its words tell, where they are few enough to have a remark each.
  var named: [Outage] {
    standstill.outages.count <= 2 && standstill.outages.allSatisfy { $0.stretch.to >= standstill.stretch.to }
      ? standstill.outages : []
  }

  private func lapses(in words: Wording, cut noun: String) -> [String] {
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
    let cut = standstill.cuts.isEmpty ? "" : " and \(noun)"
    // Where names are too long, their number still says why.
    let fallen = [words.list(nodes)] + (nodes.count > 1 && !words.isOfLogs ? [Wording.count(nodes.count, "node")] : [])
    return fallen.map { "With \($0) \(state)\(cut), no \(words.majority) \(length)" } + [
      "No \(words.majority) \(length)"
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

/// "C pauses, and no write can commit from 1.55 s to the end", "E is deposed, and no write can commit for at least 33 ms."
struct NothingCommits: Headline {
  let standstill: Standstill
  /// The lead with whose end it begins, where a message of a newer term is why.
  let deposed: Leadership?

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
    let cause = why ?? cut ?? deposed.map { _ in "\(name) is deposed" }
    return [cause.map { "\($0), and \(open)" }, Wording.capitalised(open)].compactMap(\.self)
  }
}

/// "One crash, one cut: writes stop for 320 ms in all." Where other things stopped them, or other faults stopped none, "Writes stop
/// three times, for 320 ms in all" or "B is deposed, then A crashes; writes stop for 353 ms in all": a count would be taken for that of all faults.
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
      let told = words.causes(triggers).map { "\($0) writes stop for \(total)\(times)" }
      return [told, "Writes stop\(often) for \(total)\(times)"].compactMap(\.self)
    }
    let parts = Wording.counts(of: triggers.flatMap(\.outages), cuts: triggers.reduce(0) { $0 + $1.cuts.count })
    return ["\(Wording.capitalised(parts.joined(separator: ", "))): writes stop for \(total)\(times)"]
  }

  func title(in words: Wording) -> String? { longTitle(in: words) }
}

extension Wording {
  /// "B crashes, and", "The network is cut, then A is deposed;": of one or two simulated standstills that begin with one thing each, and
  /// are not told alike.
  func causes(_ triggers: [Trigger]) -> String? {
    guard !isOfLogs, triggers.count <= 2, triggers.allSatisfy({ $0.outages.count + $0.cuts.count <= 1 }) else {
      return nil
    }
    let causes = triggers.enumerated().compactMap { index, trigger -> String? in
      if let outage = trigger.outages.first { return "\(name(outage.node)) \(falls(outage))" }
      if !trigger.cuts.isEmpty { return "\(index == 0 ? "The" : "the") network is cut" }
      return trigger.fallen.map { "\(name($0.node)) \($0.isDeposed ? "is deposed" : "steps down")" }
    }
    guard Set(causes.map { $0.lowercased() }).count == triggers.count else { return nil }
    return causes.joined(separator: ", then ") + (causes.count > 1 ? ";" : ", and")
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
