import Dialects
import Facts
import Timelines

/// "A and B time out 3 ms apart. Both enter t1, vote for themselves and ask the others." Among five nodes and more it does
/// not speak of their requests, of which a picture has only a few.
struct SeveralStand: Remark {
  let election: Election

  func told(in words: Wording) -> Prose {
    let rivals = election.rivals
    let who = words.opening(rivals.map(\.node))
    let all = rivals.count == 2 ? "Both" : "All"
    return say(
      "\(who) \(words.standTogether(rivals)). \(all) enter ", "\(words.term(election.term))",
      words.nodeCount > 4
        ? " and \(words.cast.many) for themselves." : ", \(words.cast.many) for themselves and ask the others.")
  }
}

/// "H, C and B time out within 7 ms and prepare ballots 8, 11 and 10."
struct StandAtOnce: Remark {
  /// Each has one candidate; in the order of their starts.
  let elections: [Election]

  func told(in words: Wording) -> Prose {
    let rivals = elections.map { $0.candidacies[0] }
    return say(
      "\(words.opening(rivals.map(\.node))) \(words.standTogether(rivals)) and \(words.stand.many) ",
      words.terms(elections.map(\.term)), ".")
  }
}

/// "H and B get no majority: C’s ballot 11 is higher."
struct AreOutranked: Remark {
  let elections: [Election]
  let by: Election

  func told(in words: Wording) -> Prose {
    let (losers, rival) = (elections.map { $0.candidacies[0].node }, by.candidacies[0].node)
    return say(
      "\(words.opening(losers)) \(losers.count == 1 ? "gets" : "get") ", "no \(words.majority)",
      ": \(words.possessive(rival)) \(words.term(by.term)) is higher.")
  }
}

/// "A and B hear from the new leader and become followers."
struct RivalsYield: Remark {
  /// One for each rival: that which ends its candidacy.
  let messages: [Message]

  func told(in words: Wording) -> Prose {
    let (isOne, follower) = (messages.count == 1, words.dialect.noun(.follower))
    return say(
      "\(words.opening(messages.map(\.target).sorted())) \(isOne ? "hears" : "hear") from the new \(words.leader.one) and ",
      isOne ? "becomes \(follower.withArticle)" : "become \(follower.many)", ".")
  }
}

/// "C misses two heartbeats of A, times out and stands in t2."
struct MissesHeartbeats: Remark {
  let election: Election
  let leader: Leadership

  func told(in words: Wording) -> Prose {
    let first = election.candidacies[0]
    return say(
      "", "\(words.name(first.node)) misses \(Wording.some(first.missed, words.heartbeat))",
      " of \(words.possessive(leader.node)), times out and \(words.stand.one) \(words.term(election.term)).")
  }
}

/// "C waits 170 ms for A’s next heartbeat, times out and stands in t2."
struct LosesPatience: Remark {
  let election: Election
  let impatience: Impatience

  func told(in words: Wording) -> Prose {
    let (name, leader) = (words.name(impatience.candidate), words.possessive(impatience.leader))
    return say(
      "", "\(name) waits \(impatience.wait.length)",
      " for \(leader) next \(words.heartbeat.one), times out and \(words.stand.one) \(words.term(election.term)).")
  }
}

/// "B’s timer runs out first. t2 frees A and C to vote again", where A and C gave their votes in the term before and hear of this one.
struct StandsAgain: Remark {
  let election: Election
  let previous: Election
  /// Who is down or paused by then, and votes for nobody.
  let down: [Outage]
  /// False where somebody has stood for a lower term since the previous election.
  var isFirst = true

  func told(in words: Wording) -> Prose {
    let node = election.candidacies[0].node
    let spent = Set(previous.candidates + previous.candidacies.flatMap { $0.granted + $0.grantsNotReceived })
    let reached = election.candidates + election.candidacies.flatMap(\.votes).map(\.voter)
    let freed = spent.intersection(reached).subtracting([node] + down.map(\.node)).sorted()
    if !words.votesAreSpent {
      return say("\(words.name(node)) tries again with ", words.term(election.term), ".")
    }
    if freed.isEmpty { return say("", "\(words.name(node)) asks again", ",\(words.era("in", election.term)).") }
    // A log that is missing may have an earlier one.
    return say(
      "\(words.possessive(node)) timer runs out\(words.isOfLogs || !isFirst ? "" : " first"). ",
      "\(words.term(election.term))",
      " frees \(words.list(freed)) to \(words.cast.many) again.")
  }
}

/// "A times out, enters t1 and asks the others."
struct Stands: Remark {
  let election: Election
  /// Whether some node is not asked, since it has no vote.
  var asksVotersOnly = false

  func told(in words: Wording) -> Prose {
    let first = election.candidacies[0]
    let name = words.name(first.node)
    guard first.timedOut else { return say("\(name) \(words.stand.one) ", "\(words.term(election.term))", ".") }
    // Logs may not tell that a winner is the only voter.
    let needsNobody =
      first.asks == 0 && first.votes.isEmpty && election.isWon && (first.end == first.start || words.isOfLogs)
    if words.isAboutOneNode || needsNobody {
      return say("\(name) times out and enters ", words.term(election.term), ".")
    }
    // Among so many a picture may have only the requests that win.
    let whom = words.nodeCount > 5 ? "for \(words.vote.many)" : words.others
    return words.votesAreSpent
      ? say(
        "\(name) times out, enters ", "\(words.term(election.term))",
        " and asks \(asksVotersOnly ? "the voters" : whom).")
      : say("\(name) times out and \(words.stand.one) ", words.term(election.term), ".")
  }
}

/// "B does not wait for its timer. It enters t2 and asks for votes."
struct StandsAsTold: Remark {
  let election: Election
  let handover: Handover

  func told(in words: Wording) -> Prose {
    say(
      "\(words.name(handover.successor)) does not wait for its timer. It enters ", words.term(election.term),
      " and asks for \(words.vote.many).")
  }
}

/// "C says yes to A, but the reply is lost."
struct VotesLost: Remark {
  let grants: LostGrants

  func told(in words: Wording) -> Prose {
    let count = grants.voters.count
    let replies = count == 1 ? "the reply" : count == 2 ? "both replies" : "the replies"
    return say(
      "\(words.opening(grants.voters)) \(words.grant.form(count)) \(words.name(grants.candidate)), but ",
      "\(replies) \(words.fate(grants.cause, of: count))", ".")
  }
}

/// "A’s request to C is lost. C’s vote is still free, and would give A a majority."
struct RequestsLost: Remark {
  let requests: LostRequests

  func told(in words: Wording) -> Prose {
    let (candidate, voters) = (requests.candidate, requests.voters)
    let isOne = voters.count == 1
    let votes = isOne ? "\(words.possessive(voters[0])) \(words.vote.one) is" : "Their \(words.vote.many) are"
    return say(
      "",
      "\(words.possessive(candidate)) \(isOne ? "request" : "requests") to \(words.list(voters)) \(isOne ? "is" : "are") lost",
      ". \(votes) still free, and would give \(words.name(candidate)) a \(words.majority).")
  }
}

/// "A and B count 2 votes each. Three of five are needed: a split vote."
struct VotesSplit: Remark {
  let election: Election
  let majority: Majority
  /// What would have made a majority, had it arrived: then the votes were not split.
  let loss: DecisiveLoss?
  /// Whether one of them reaches a majority: else none would have won without its rivals either.
  let couldBeWon: Bool

  func told(in words: Wording) -> Prose {
    let rivals = election.rivals
    let counts = rivals.map(\.votesInTime)
    let names = rivals.map { words.name($0.node) }
    let opening: String
    if names.count > 3 || names.joined().count > 30 {
      let nobody = Wording.none(of: names.count, words.candidate.one, plural: words.candidate.many)
      opening = Wording.capitalised("\(nobody) wins.")
    } else if Set(counts).count == 1 {
      opening = "\(words.list(rivals.map(\.node))) count \(words.votes(counts[0])) each."
    } else {
      // Those with most first: "B counts two votes, A and C one each".
      let groups = Dictionary(grouping: rivals.indices) { counts[$0] }.sorted { $0.key > $1.key }
      let parts = groups.enumerated().map { place, group in
        let who = words.list(group.value.map { rivals[$0].node })
        let isOne = group.value.count == 1
        let count = place == 0 ? words.votes(group.key) : group.key == 0 ? "none" : Wording.word(group.key)
        return
          "\(who)\(place == 0 ? isOne ? " counts" : " count" : "") \(count)\(isOne || group.key == 0 ? "" : " each")"
      }
      opening = parts.joined(separator: ", ") + "."
    }
    let end = "\(words.era("in", election.term))."
    return say(opening + words.needed(majority), loss == nil && couldBeWon ? words.tie.withArticle : "no majority", end)
  }
}

/// "B refuses (log is behind): C wins no vote but its own", or "A counts 2 votes. Three of five are needed: no majority."
struct NoMajority: Remark {
  let election: Election
  let majority: Majority
  /// Of those who stood in it one after the other, whose votes are counted.
  let place: Int

  func told(in words: Wording) -> Prose {
    let candidacy = election.candidacies[place]
    let (name, count) = (words.name(candidacy.node), candidacy.votesInTime)
    let refusals = candidacy.refusalsInTime
    let isAlone = count == 1 && candidacy.hasVote
    guard isAlone, !refusals.isEmpty else {
      let end = "\(words.era("in", election.term))."
      let whose = isAlone ? ", its own" : ""
      return say("\(name) counts \(words.votes(count))\(whose).\(words.needed(majority))", "no majority", end)
    }
    let refused = Set(refusals.map(\.voter)).sorted()
    return say(
      "", "\(words.opening(refused)) \(refused.count == 1 ? "refuses" : "refuse")",
      "\(reason(refusals, words)): \(name) wins no \(words.vote.one) but its own.")
  }

  /// " (log is behind)" when every refusal gives the same reason.
  private func reason(_ refusals: [Election.Vote], _ words: Wording) -> String {
    let reasons = Set(refusals.map(\.reason))
    guard words.votesAreSpent, reasons.count == 1, let only = reasons.first, only != .empty else { return "" }
    return " (\(words.text(only, limit: 32)))"
  }
}

/// "C’s yes gives A two of three. A leads t2, 341 ms after B’s crash."
struct Wins: RemarkOnMessage {
  let victory: Victory
  let majority: Majority
  /// The time without writes that it ends, where that is told in place of the time without a leader.
  var standstill: Vacancy?
  /// Whether it says that the winner's own vote is among those counted: a reader finds one line fewer.
  var countsOwn = false

  func told(in words: Wording) -> Prose {
    let name = words.name(victory.winner)
    let opening =
      victory.decidingVoter.map { voter in
        let (answer, share) = ("\(words.possessive(voter)) \(words.answer.one)", words.share(majority))
        return countsOwn && name.count <= 8
          ? "With \(answer), \(name) has \(share), counting itself. " : "\(answer) \(Wording.gives(name, share)). "
      } ?? ""
    if let gap = victory.gap {
      return say(
        opening, "\(name) \(words.lead.one)\(words.era("", victory.term))",
        price(of: gap, words) + words.doubt(within: gap.ends))
    }
    if let standstill {
      return say(opening, "\(name) \(words.lead.one)\(words.era("", victory.term))", price(of: standstill))
    }
    let ending = victory.lateVoter.map { ", before \(words.possessive($0)) \(words.vote.one) lands." } ?? "."
    // A time of day is long, and stands beside the remark or on the axis.
    let when = words.clock == nil ? " at \(words.exactInstant(victory.at))" : words.era("", victory.term)
    return say(opening, "\(name) \(words.lead.one)\(when)", ending)
  }

  func toldBriefly(in words: Wording) -> Prose {
    var victory = victory
    (victory.decidingVoter, victory.lateVoter) = (nil, nil)
    return Wins(victory: victory, majority: majority, standstill: standstill).told(in: words)
  }

  /// What the time without a leader before an election was due to, as far as it is known.
  private func price(of gap: Stretch, _ words: Wording) -> String {
    let without = "\(Wording.length(of: gap)) without \(words.leader.withArticle)"
    switch victory.cause {
    case .higherTerm(let returning):
      return ". \(words.possessive(returning.node)) high \(words.era.one) cost \(without)."
    case .fall(let fall):
      let isSilence = fall.outage.kind == .crash && fall.outage.provenance != .logged
      if isSilence { return ", \(Wording.length(of: gap)) after \(words.name(fall.outage.node)) fell silent." }
      return ", \(Wording.length(of: gap)) after \(words.possessive(fall.outage.node)) \(fall.outage.kind.rawValue)."
    case nil: return standstill.map(price) ?? ", after \(without)."
    }
  }

  private func price(of standstill: Vacancy) -> String {
    let length = Wording.length(of: standstill.stretch)
    return standstill.stretch.to > victory.at
      ? ". Writes resume later, after a stop of \(length)." : ", after \(length) without writes."
  }
}

/// "Three attempts from here on, t3 to t5, and no majority."
struct MoreAttempts: Remark {
  let elections: [Election]
  /// The next one, where the run ends amid it: a reader counts its pills too.
  var open: Election?

  func told(in words: Wording) -> Prose {
    let attempts = Wording.capitalised(Wording.count(elections.count, "attempt"))
    let rest = open.map { "; \(words.term($0.term)) is still open at the end" } ?? ""
    return say("", attempts, " from here on, \(words.terms(elections.map(\.term))), and no majority\(rest).")
  }
}

/// "Seven more elections from here on, t7 to t13: five won."
struct MoreElections: Remark {
  let elections: [Election]

  func told(in words: Wording) -> Prose {
    let count = Wording.capitalised(Wording.count(elections.count, words.election, kind: "more"))
    let won = elections.filter(\.isWon).count
    let terms = words.terms(elections.map(\.term))
    return say("", count, " from here on, \(terms): \(Wording.word(ofThem: won)) won.")
  }
}

/// "C hears no leader and stands in t2, then t3 and t4. Its requests die at the cut."
struct StandsCutOff: Remark {
  /// The last of them nobody else stood in.
  let elections: [Election]
  let cut: Cut

  private var node: NodeID? { elections.last?.rivals.first?.node }
  /// Those of the node that is cut off.
  var attempts: [Election.Candidacy] { elections.flatMap(\.candidacies).filter { $0.node == node } }
  /// Whether every request for a vote died at the cut.
  var isInVain: Bool { attempts.allSatisfy { $0.asks > 0 && $0.asks == $0.asksStopped } }

  func told(in words: Wording) -> Prose {
    guard let node else { return say("") }
    let terms = elections.map(\.term)
    let isAlone = cut.sides.contains([node])
    let isSure = cut.provenance == .logged
    let times = terms.count > 4 ? ", \(Wording.count(terms.count, "time"))" : ""
    let later = terms.count > 1 ? ", then \(words.terms(Array(terms.dropFirst())))" : ""
    let attempts = words.term(terms[0]) + later + times
    let opening =
      isAlone && isSure
      ? "\(words.name(node)) hears no \(words.leader.one)"
      : "\(words.name(node)), \(isSure ? "" : "apparently ")cut off\(isAlone ? "" : " from a majority"),"
    let glue = isAlone && isSure ? " and" : ""
    let end = isInVain ? " Its requests die at the cut." : ""
    return say("", opening, "\(glue) \(words.stand.one) \(attempts).\(end)")
  }
}
