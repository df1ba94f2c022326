import Dialects
import Facts
import Timelines

/// "Heartbeats every 400 ms, timeouts from 150 ms: three leaders fall", "Heartbeats may come 250 ms apart, …" where it is
/// the way of the messages that parts them.
struct SlowHeartbeats: Headline {
  let pace: Pace
  let fallen: Count

  func wordings(in words: Wording) -> [String] {
    let heartbeats = Wording.capitalised(words.heartbeat.many)
    let fall = fallen.number == 1 ? "falls" : "fall"
    let rate =
      pace.heartbeat < pace.timeout.lowerBound ? "may come \(pace.longestGap) apart" : "every \(pace.heartbeat)"
    let opening = "\(heartbeats) \(rate), timeouts from \(pace.timeout.lowerBound)"
    return ["\(opening): \(Wording.count(fallen.number, words.leader)) \(fall)"]
  }
}

/// "Messages take up to 300 ms, timeouts begin at 150 ms: 45 split votes."
struct SlowMessages: Headline {
  let pace: Pace
  let split: Count

  func wordings(in words: Wording) -> [String] {
    let opening = "Messages take up to \(pace.latency.upperBound), timeouts begin at \(pace.timeout.lowerBound)"
    return ["\(opening): \(Wording.count(split.number, words.tie))"]
  }
}

/// "One lost vote, one extra election."
struct LostVotesDecide: Headline {
  let losses: [DecisiveLoss]
  /// Those until the next one was won.
  let extra: [Election]

  func wordings(in words: Wording) -> [String] {
    let votes = losses.reduce(0) { $0 + $1.votes.count }
    let extra = Wording.count(extra.count, words.election, kind: "extra")
    return [Wording.capitalised("\(Wording.word(votes)) lost \(words.vote.form(votes)), \(extra)")]
  }
}

/// "Two split votes, then A leads, 400 ms after the first try."
struct SplitVotes: Headline {
  /// From the first split election up to the next one that was won.
  let lost: [Election]
  let won: Election?
  /// Whether its winner was the first leader of the run.
  let isFirstLeader: Bool
  /// Who led before.
  let previous: Leadership?
  /// Of the first.
  let cause: LostRequests?

  func wordings(in words: Wording) -> [String] {
    let split = lost.filter { $0.outcome == .split }.count
    let count = Wording.count(split, words.tie)
    let caused = cause.flatMap { split == 1 ? "\(Wording.count($0.voters.count, "lost request")), \(count)" : nil }
    return [caused, count].compactMap(\.self).flatMap { wordings(opening: Wording.capitalised($0), in: words) }
  }

  private func wordings(opening: String, in words: Wording) -> [String] {
    guard let won, case .won(let winner, let at) = won.outcome else {
      return ["\(opening), and \(words.noLeader)"]
    }
    let then = "\(words.name(winner)) \(words.lead.one)"
    let plain = ["\(opening), then \(then)", "\(opening), then \(words.leader.withArticle)"]
    if let previous, previous.node != winner {
      return [
        "\(opening) between \(words.possessive(previous.node)) lead and \(words.possessive(winner))",
        "\(opening) between two \(words.leader.many)",
      ]
    }
    if isFirstLeader { return ["\(opening); \(then) \(words.after(at))"] + plain }
    return ["\(opening), then \(then), \(at - lost[0].start) after the first try"] + plain
  }
}

/// "Seven elections in 20 seconds, no leader."
struct NobodyElected: Headline {
  let elections: Count
  let run: Span

  func wordings(in words: Wording) -> [String] {
    let tried = Wording.count(elections.number, words.election)
    return [Wording.capitalised("\(tried) in \(Wording.span(run.length)), \(words.noLeader)")]
  }
}

/// "C is down; A leads after 187 ms."
struct ElectedWithoutOne: Headline {
  let outage: Outage
  let election: Election

  func wordings(in words: Wording) -> [String] {
    guard case .won(let winner, let at) = election.outcome else { return [] }
    let leads = "\(words.name(winner)) \(words.lead.one) \(words.after(at))"
    return ["\(words.name(outage.node)) is down; \(leads)", leads]
  }
}

/// "A leads after 187 ms, though three messages were lost"; where others found nobody up, "… between running nodes were lost".
struct ElectedDespiteLosses: Headline {
  let election: Election
  let losses: Count

  func wordings(in words: Wording) -> [String] {
    guard case .won(let winner, let at) = election.outcome else { return [] }
    let running = losses.whole.map { $0 > losses.number ? " between running nodes" : "" } ?? ""
    let lost = "\(Wording.count(losses.number, "message"))\(running) \(losses.number == 1 ? "was" : "were") lost"
    let leads = "\(words.name(winner)) \(words.lead.one) \(words.after(at))"
    return ["\(leads), though \(lost)", leads]
  }
}

/// "A clean election: A leads after 187 ms", "Two candidates, one winner: A leads after 187 ms."
struct OneElection: Headline {
  let election: Election
  /// To disks, for which answers waited; nil for none.
  let writes: Count?

  func wordings(in words: Wording) -> [String] {
    guard case .won(let winner, let at) = election.outcome else { return [] }
    let isClean =
      election.candidacies.count == 1
      && election.candidacies.allSatisfy { candidacy in
        candidacy.refused.isEmpty && candidacy.votes.allSatisfy { $0.lost == nil }
      }
    let rivals = election.rivals.count
    let many = Wording.capitalised(Wording.count(rivals, words.candidate))
    let opening =
      isClean
      ? "A clean \(words.election.one): " : rivals > 1 ? "\(many), one winner: " : "One \(words.election.one): "
    let leads = "\(words.name(winner)) \(words.lead.one) \(words.after(at))"
    let waits = writes.map { _ in ["\(Wording.capitalised(words.vote.many)) wait for the disk: \(leads)"] } ?? []
    return waits + ["\(opening)\(leads)", leads, "One \(words.leader.one), \(words.after(at))"]
  }
}

/// "A leads t2 after 187 ms", where somebody else led before.
struct NewLeader: Headline {
  let election: Election

  func wordings(in words: Wording) -> [String] {
    guard case .won(let winner, let at) = election.outcome else { return [] }
    // The time since a log began would be taken for that without a leader.
    let when = words.isOfLogs ? "at \(words.instant(at))" : words.after(at)
    return [
      "\(words.name(winner)) \(words.lead.one)\(words.era("", election.term)) \(when)",
      "One \(words.election.one)",
    ]
  }
}

/// "Two failed elections, then A leads after 700 ms."
struct ElectedAtLast: Headline {
  let failed: Count
  let election: Election
  /// Whether some of them were split votes.
  let hasSplits: Bool

  func wordings(in words: Wording) -> [String] {
    guard case .won(let winner, let at) = election.outcome else { return [] }
    let opening =
      hasSplits
      ? Wording.capitalised(Wording.count(failed.number, words.election)) + " in vain"
      : Wording.capitalised(Wording.count(failed.number, words.election, kind: "failed"))
    return [
      "\(opening), then \(words.name(winner)) \(words.lead.one) \(words.after(at))",
      "\(opening), then \(words.leader.withArticle)",
    ]
  }
}

/// "A takes over from B after two failed elections."
struct TakesOver: Headline {
  let election: Election
  let previous: Leadership
  let failed: Count

  func wordings(in words: Wording) -> [String] {
    guard case .won(let winner, _) = election.outcome else { return [] }
    let who =
      winner == previous.node
      ? "\(words.name(winner)) \(words.lead.one) again"
      : "\(words.name(winner)) takes over from \(words.name(previous.node))"
    return ["\(who) after \(Wording.count(failed.number, words.election, kind: "failed"))", who]
  }
}

/// "Two seconds, four elections."
struct ElectionsCounted: Headline {
  let run: Span
  let elections: Count

  func wordings(in words: Wording) -> [String] {
    ["\(Wording.capitalised(Wording.span(run.length))), \(Wording.count(elections.number, words.election))"]
  }
}

/// "70 of 74 elections have no winner."
struct ElectionsInVain: Headline {
  let elections: Count

  func wordings(in words: Wording) -> [String] {
    let all = Wording.count(elections.whole ?? 0, words.election)
    return ["\(Wording.digits(elections.number)) of \(all) have no winner"]
  }
}
