import Dialects
import Facts
import Timelines

// The sentences of a post-mortem about elections: each from its beginning to its end, and with why it fails.

/// "C stands in t7 and t8 in vain: A and B refuse (log behind)."
struct IsSetBack: Remark {
  let setback: Setback

  func told(in words: Wording) -> Prose {
    let (obstacles, terms) = (setback.obstacles, setback.elections.map(\.term))
    let deed = terms.count > 3 ? "tries \(Wording.times(terms.count))" : "\(words.stand.one) \(words.terms(terms))"
    let losses = [
      obstacles.isStopped ? "too many requests die at a cut" : nil,
      words.losses(in: [setback]),
      setback.stopped == 0 ? nil : "\(words.votes(setback.stopped)) \(words.fate(.partition, of: setback.stopped))",
      setback.late == 0
        ? nil : "\(Wording.count(setback.late, words.vote)) \(setback.late == 1 ? "comes" : "come") too late",
    ]
    let answers = [words.refusal(by: setback.refusers, obstacles.reason), words.disregard(setback.ignored, of: "it")]
    let outdated = obstacles.isOutdated && answers == [nil, nil] ? "a higher \(words.era.one) has begun" : nil
    let reasons =
      ((obstacles.lacksMajority
      ? ["it reaches no \(words.majority)"]
      : answers + [outdated] + losses + [obstacles.outage == nil ? words.absence(setback.absences) : nil])
      + [obstacles.outage.map { "\(answers == [nil, nil] ? "it" : words.name($0.node)) \(words.falls($0))" }])
      .compactMap(\.self)
    return say(
      "", "\(words.name(setback.node)) \(deed) in vain",
      reasons.isEmpty ? "." : ": \(reasons.joined(separator: "; ")).")
  }
}

/// "C, cut off from A, times out and stands in t2."
struct StandsUnheard: Remark {
  let election: Election
  let leader: Leadership
  let cut: Cut

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(election.candidacies[0].node)), cut off from \(words.name(leader.node)), times out",
      " and \(words.stand.one) \(words.term(election.term)).")
  }
}

/// "E and H try in vain, with ballots 5 and 8."
struct BidLower: Remark {
  let elections: [Election]

  func told(in words: Wording) -> Prose {
    let nodes = Set(elections.flatMap(\.candidates)).sorted()
    let deed = "\(words.opening(nodes)) \(nodes.count == 1 ? "tries" : "try") in vain"
    return say("", deed, ", with \(words.terms(elections.map(\.term).sorted())).")
  }
}

/// "A and B try in vain, in five elections: neither reaches a majority."
struct FailWithoutMajority: Remark {
  /// Of several nodes, each of which lacks one.
  let setbacks: [Setback]

  func told(in words: Wording) -> Prose {
    let (nodes, terms) = (Set(setbacks.map(\.node)).sorted(), Set(setbacks.flatMap(\.elections).map(\.term)))
    return say(
      "", "\(words.opening(nodes)) try in vain",
      ", in \(Wording.count(terms.count, words.election)): \(nodes.count == 2 ? "neither" : "none") reaches a \(words.majority)."
    )
  }
}

/// "Five more attempts fail; in them, three requests and one vote are lost."
struct MoreFail: Remark {
  /// That of each candidacy.
  let elections: [Election]
  /// One for each; none of very many.
  let setbacks: [Setback]

  func told(in words: Wording) -> Prose {
    let attempts = Wording.capitalised(Wording.count(elections.count, "more attempt"))
    return say(
      "", "\(attempts) \(elections.count == 1 ? "fails" : "fail")",
      words.losses(in: setbacks).map { "; in them, \($0)." } ?? ".")
  }
}

/// "A split vote in t2: A and B stand 3 ms apart; neither gets more than two of the three votes needed."
struct RivalsFail: Remark {
  let election: Election
  let majority: Majority
  /// Whether they have kept each other from a majority that was there to be had.
  let isTie: Bool
  /// Of the first of two by the second.
  let rebuff: Rebuff?
  /// Of each rival.
  let setbacks: [Setback]

  func told(in words: Wording) -> Prose {
    let rivals = election.rivals
    let outcome = isTie ? Wording.capitalised(words.tie.withArticle) : "No winner"
    let (most, nobody) = (rivals.map(\.votesInTime).max() ?? 1, rivals.count == 2 ? "neither" : "none")
    // How close to each other they stand has then nothing to do with it.
    if !words.isOfLogs, setbacks.allSatisfy(\.obstacles.lacksMajority) {
      let reason = "\(words.list(rivals.map(\.node))) try, and \(nobody) reaches a \(words.majority)"
      return say("", outcome + words.era("in", election.term), ": \(reason).")
    }
    // Logs need not tell of every vote.
    let tally =
      majority.isKnown && !words.isOfLogs && most > 0 && most < majority.size
      ? "gets more than \(Wording.word(most)) of the \(words.votes(majority.size)) needed" : "wins"
    let absences = setbacks[0].absences.filter { outage in
      !election.candidates.contains(outage.node) && setbacks.allSatisfy { $0.absences.contains(outage) }
    }
    let causes = [words.losses(in: setbacks, withRequests: !isUnaware), words.absence(absences)].compactMap(\.self)
    let parts = [course(in: words)] + (causes.isEmpty && !isUnaware ? ["\(nobody) \(tally)"] : causes)
    return say("", outcome + words.era("in", election.term), ": \(parts.joined(separator: "; ")).")
  }

  private var isUnaware: Bool { election.missedRequest.map { setbacks[0].unasked.contains($0.voter) } ?? false }

  /// How they come to stand against each other.
  private func course(in words: Wording) -> String {
    let rivals = election.rivals
    let (request, later) = ("\(words.possessive(rivals[0].node)) request", rivals[1].start - rivals[0].start)
    let sequel = "stands itself \(later) after \(words.name(rivals[0].node))"
    let second = words.name(rivals[1].node)
    if isUnaware { return "\(request) to \(second) is lost, and \(second) stands too" }
    // Who stands behind a cut takes no vote from the others.
    let hopeful = zip(rivals, setbacks).filter { !$1.obstacles.lacksMajority }.map(\.0)
    let named = isTie && hopeful.count > 1 ? hopeful : rivals
    return rebuff.flatMap { words.disregard([$0], of: request) }.map { "\($0), and \(sequel)" }
      ?? "\(words.list(named.map(\.node))) \(words.standTogether(named))"
  }
}

/// "Three split votes follow: t4, t5 and t6."
struct MoreTies: Remark {
  let elections: [Election]

  func told(in words: Wording) -> Prose {
    let ties = Wording.capitalised(Wording.count(elections.count, words.tie))
    return say("", "\(ties) \(elections.count == 1 ? "follows" : "follow")", ": \(words.terms(elections.map(\.term))).")
  }
}

/// "A and B ask for a pre-vote in vain: C refuses (we have a leader)."
struct PreVotesFail: Remark {
  let failed: FailedPreVotes

  func told(in words: Wording) -> Prose {
    let nodes = Set(failed.candidacies.map(\.node)).sorted()
    // Who refuses at first and asks a little later would seem to refuse itself.
    let refusers = Set(failed.refusals.map(\.source))
    let why = words.refusal(
      by: (refusers.isSubset(of: nodes) ? refusers : refusers.subtracting(nodes)).sorted(), failed.reason)
    let deed = "\(nodes.count == 1 ? "asks" : "ask") for \(words.dialect.words[.preVote].withArticle) in vain"
    let later = failed.last.flatMap { words.refusal(by: [$0.source], $0.detail) }.map { "; later \($0)" } ?? ""
    return say("", "\(words.opening(nodes)) \(deed)", ": \(why ?? "no \(words.majority) is in reach")\(later).")
  }
}

/// "D leads t3, with the votes of A, C and itself: three of five."
struct IsElected: Remark {
  let leadership: Leadership
  let election: Election
  let majority: Majority

  func told(in words: Wording) -> Prose {
    let doubt = words.doubt(within: leadership.stretch.begins)
    let votes = election.candidacies.filter { $0.node == leadership.node }.flatMap(\.votes)
    let counted = votes.filter { $0.isGrant && $0.received ?? .never <= leadership.stretch.from }
    let voters = Set(counted.map(\.voter)).subtracting([leadership.node]).sorted()
    guard majority.isKnown, !voters.isEmpty, voters.count + 1 == majority.size else {
      return say(
        "", words.leads(leadership),
        words.isOfLogs && !votes.contains(where: \.isGrant) && majority.size > 1
          ? "; its voters are not known.\(doubt)" : ".\(doubt)")
    }
    let names = voters.map(words.name)
    let others = names.joined().count <= 40 && names.count <= 4 ? names : [Wording.count(names.count, "other")]
    return say(
      "", words.leads(leadership),
      ", with the \(words.vote.many) of \(Wording.join(others + ["itself"])): \(words.share(majority)).\(doubt)")
  }
}

extension Wording {
  /// "A and B refuse (log behind)"; nil for nobody.
  fileprivate func refusal(by nodes: [NodeID], _ reason: LabelID?) -> String? {
    guard let reason, !nodes.isEmpty else { return nil }
    let why = reason == .empty || !votesAreSpent ? "" : " (\(text(reason, limit: 48)))"
    return "\(list(nodes)) \(nodes.count == 1 ? "refuses" : "refuse")\(why)"
  }

  /// "C’s vote and a request to B are lost", of several attempts "three requests are lost"; nil for none.
  fileprivate func losses(in setbacks: [Setback], withRequests: Bool = true) -> String? {
    let (unasked, unheard) = (withRequests ? setbacks.flatMap(\.unasked) : [], setbacks.flatMap(\.unheard))
    let candidacies = setbacks.flatMap { own in own.elections.flatMap(\.candidacies).filter { $0.node == own.node } }
    let whom = candidacies.flatMap(\.lostAsks).count > unasked.count ? " to running nodes" : ""
    let parts = [
      unheard.first.map { unheard.count == 1 ? "\(possessive($0)) \(vote.one)" : votes(unheard.count) },
      unasked.first.map {
        unasked.count == 1 ? "a request to \(name($0))" : Self.count(unasked.count, "request") + whom
      },
    ].compactMap(\.self)
    return parts.isEmpty ? nil : "\(Self.join(parts)) \(fate(.loss, of: unasked.count + unheard.count))"
  }

  /// "B is down", "B and C are out"; nil for none.
  fileprivate func absence(_ outages: [Outage]) -> String? {
    let state = outages.allSatisfy(\.isDown) ? "down" : outages.contains(where: \.isDown) ? "out" : "paused"
    return outages.isEmpty ? nil : "\(list(outages.map(\.node).sorted())) \(outages.count == 1 ? "is" : "are") \(state)"
  }

  /// "A ignores it (lease not expired)", of rebuffs that are alike; nil for none.
  fileprivate func disregard(_ rebuffs: [Rebuff], of request: String) -> String? {
    guard let first = rebuffs.first else { return nil }
    let nodes = Set(rebuffs.map(\.request.target)).sorted()
    let verb = (first.isIgnored ? "ignore" : "refuse") + (nodes.count == 1 ? "s" : "")
    return "\(list(nodes)) \(verb) \(request) (\(Self.tame(first.reason, limit: 48)))"
  }

  /// "time out 3 ms apart", "stand within 5 ms".
  func standTogether(_ rivals: [Election.Candidacy]) -> String {
    let apart = rivals[rivals.count - 1].start - rivals[0].start
    let spaced = apart == .zero ? "at once" : rivals.count == 2 ? "\(apart) apart" : "within \(apart)"
    return "\(rivals.allSatisfy(\.timedOut) ? "time out" : "stand") \(spaced)"
  }
}
