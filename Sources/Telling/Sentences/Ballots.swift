import Dialects
import Facts
import Timelines

/// "A is asked for x and prepares ballot 1."
struct PreparesBallot: Remark {
  let ballot: Ballot

  func told(in words: Wording) -> Prose {
    let opening = ballot.asked.map { " is asked for \(words.value($0)) and" } ?? ""
    return say("\(words.name(ballot.proposer))\(opening) ", "\(words.stand.one) \(words.term(ballot.term))", ".")
  }
}

/// "B is asked for y. B outbids A with ballot 2."
struct Outbids: Remark {
  let old: Ballot
  let new: Ballot

  func told(in words: Wording) -> Prose {
    let name = words.name(new.proposer)
    let opening = new.asked.map { "\(name) is asked for \(words.value($0)). " } ?? ""
    return say(opening, "\(name) outbids \(words.name(old.proposer))", " with \(words.term(new.term)).")
  }
}

/// "B and C refuse ballot 1."
struct RefuseBallot: Remark {
  let refusal: BallotRefusal

  func told(in words: Wording) -> Prose {
    let verb = refusal.nodes.count == 1 ? "refuses" : "refuse"
    return say("", "\(words.opening(refusal.nodes)) \(verb)", " \(words.term(refusal.term)).")
  }
}

/// "A and B outbid each other from here on, with ballots 4 to 9."
struct OutbidEachOther: Remark {
  let ballots: [Ballot]

  func told(in words: Wording) -> Prose {
    let proposers = Array(Set(ballots.map(\.proposer))).sorted()
    let terms = words.terms(ballots.map(\.term))
    return say("", "\(words.opening(proposers)) outbid each other", " from here on, with \(terms).")
  }
}

/// "“x” is decided already, since 1.13 s": no ballot of a later part of the run is the one that decides.
struct DecidedAlready: Headline {
  let decision: Spread

  func wordings(in words: Wording) -> [String] {
    [
      "“\(words.text(decision.what, limit: 20))” is \(words.decide.done) already, since \(words.instant(decision.stretch.from))"
    ]
  }
}

/// "Four more ballots from here on, up to ballot 7."
struct MoreBallots: Remark {
  let ballots: [Ballot]
  /// Whether others follow the decision, which are not counted.
  let areFollowed: Bool

  func told(in words: Wording) -> Prose {
    let more = Wording.capitalised(Wording.count(ballots.count, words.era, kind: "more"))
    let when = areFollowed ? "before the decision" : "from here on"
    return say("", more, " \(when), up to \(words.term(ballots.map(\.term).max() ?? .unknown)).")
  }
}

/// "A’s promise gives B two of three. B proposes x, which A has accepted, not y."
struct Proposes: RemarkOnMessage {
  let proposal: Proposal
  let majority: Majority

  func told(in words: Wording) -> Prose {
    let name = words.name(proposal.node)
    let opening =
      proposal.decidingVoter.map {
        "\(words.possessive($0)) \(words.answer.one) \(Wording.gives(name, words.share(majority)))"
      } ?? ""
    guard let value = proposal.value else { return say("", opening, ".") }
    return say(
      opening.isEmpty ? "" : opening + ". ", "\(name) proposes \(words.value(value))", ending(value, words))
  }

  func toldBriefly(in words: Wording) -> Prose {
    var proposal = proposal
    if proposal.value != nil { proposal.decidingVoter = nil }
    return Proposes(proposal: proposal, majority: majority).told(in: words)
  }

  /// Why it is not what the proposer was asked for.
  private func ending(_ value: LabelID, _ words: Wording) -> String {
    guard let own = proposal.own, own != value else { return "." }
    if !proposal.reporters.isEmpty {
      let holders = (proposal.earlier == nil ? [] : [proposal.node]) + proposal.reporters.sorted()
      let who =
        holders.count == 1
        ? "\(words.list(holders)) has"
        : words.isNamed(holders) ? "\(words.list(holders)) have" : "\(Wording.word(holders.count)) of its quorum have"
      return ", not \(words.value(own)): \(who) accepted \(words.value(value))."
    }
    let why = proposal.earlier.map { ": it had accepted \(words.value(value)) itself\(words.era("in", $0))" } ?? ""
    return ", not \(words.value(own))\(why)."
  }
}

/// "x is chosen: a quorum has accepted it in ballot 1. Nobody knows that yet."
struct ChosenUnawares: Remark {
  let chosen: Chosen

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.value(chosen.value)) is chosen",
      ": a quorum has accepted it\(words.era("in", chosen.term)). Nobody knows that yet.")
  }
}

/// "A’s acceptance gives B two of three. B decides x, 31 ms after it was asked."
struct DecidesFirst: RemarkOnMessage {
  let first: FirstDecision
  let majority: Majority

  func told(in words: Wording) -> Prose {
    let (node, at) = (first.decision.node, first.decision.at)
    let name = words.name(node)
    let opening =
      first.decidingVoter.map { "\(words.possessive($0)) acceptance \(Wording.gives(name, words.share(majority))). " }
      ?? ""
    let ending =
      first.request.map { request in
        let asked =
          words.mayHaveWaited([request])
          ? "it \(words.arrival(of: [request]))"
          : request.attempts[0].node == node
            ? "it was asked" : "\(words.name(request.attempts[0].node)) was asked for it"
        return at == request.at ? " as soon as \(asked)." : ", \(at - request.at) after \(asked)."
      } ?? "."
    return say(opening, "\(name) \(words.decide.one) \(words.value(first.decision.value))", ending)
  }

  func toldBriefly(in words: Wording) -> Prose {
    var first = first
    first.decidingVoter = nil
    return DecidesFirst(first: first, majority: majority).told(in: words)
  }
}

/// "Every node has decided x."
struct AllDecided: Remark {
  let decision: Spread

  func told(in words: Wording) -> Prose {
    say("", "Every node has \(words.decide.done) \(words.value(decision.what))", ".")
  }
}

/// "B has not decided by the end."
struct LeftUndecided: Remark {
  /// With all who have decided.
  let decision: Spread
  let nodes: Count

  func told(in words: Wording) -> Prose {
    let others = (0..<nodes.number).map { NodeID($0) }.filter { !decision.nodes.contains($0) }
    return say(
      "", "\(words.opening(others)) \(others.count == 1 ? "has" : "have") not \(words.decide.done)",
      " \(words.byTheEnd).")
  }
}

/// "B prepares ballot 3: it has not heard yet that x is decided."
struct StandsInVain: Remark {
  let ballot: Ballot
  let decision: Decision

  func told(in words: Wording) -> Prose {
    say(
      "\(words.name(ballot.proposer)) \(words.stand.one) ", words.term(ballot.term),
      ": it has not heard yet that \(words.value(decision.value)) is \(words.decide.done).")
  }
}

// MARK: Above the picture

/// "Two values are decided: x and y."
struct SeveralDecided: Headline {
  let decisions: [Spread]

  func wordings(in words: Wording) -> [String] {
    let count = Wording.capitalised(Wording.count(decisions.count, "value"))
    let plain = "\(count) are \(words.decide.done)"
    return decisions.count > 3
      ? [plain] : ["\(plain): \(Wording.join(decisions.map { words.value($0.what) }))", plain]
  }
}

extension Proposal {
  /// Who has reported the value to a proposer that had not accepted it itself.
  fileprivate var informant: NodeID? { earlier == nil ? reporters.first : nil }
}

/// "A decides x; E, asked for y, adopts x from B’s promise."
struct LaterBallotAdopts: Headline {
  let decision: Decision
  let proposal: Proposal

  func wordings(in words: Wording) -> [String] {
    let (value, name) = (words.value(decision.value), words.name(proposal.node))
    let own = proposal.own.map { ", asked for \(words.value($0))," } ?? ""
    let opening = "\(words.name(decision.node)) \(words.decide.one) \(value); \(name)\(own)"
    let heard = proposal.informant.map {
      ["\(opening) adopts \(value) from \(words.possessive($0)) \(words.answer.one)"]
    }
    return (heard ?? []) + ["\(opening) proposes \(value) as well"]
  }
}

/// "E is asked for y, but decides x, from C’s promise".
struct DecidesAnotherValue: Headline {
  let decision: Decision
  let proposal: Proposal

  func wordings(in words: Wording) -> [String] {
    guard let own = proposal.own, !proposal.reporters.isEmpty, own != decision.value else { return [] }
    let asked = "\(words.name(decision.node)) is asked for \(words.value(own))"
    let why = proposal.informant.map { "from \(words.possessive($0)) \(words.answer.one)" } ?? "which it had accepted"
    return ["\(asked), but \(words.decide.one) \(words.value(decision.value)), \(why)"]
  }
}

/// "One ballot decides x in 40 ms", "Four ballots duel, and the last decides x", "Two ballots, and nothing is decided."
///
/// A majority may have accepted the value earlier: a node decides when it knows that.
struct BallotsDecide: Headline {
  let ballots: [Ballot]
  let isDuel: Bool
  let decision: Decision?
  let adversary: Adversary?
  /// By the node that decides: the last before its ballot, or else the first.
  var suspicion: Detection?
  /// Requests for several values, where there was no duel all the same.
  var rivals: [ClientRequest] = []
  /// Those of other ballots, which are under way where what is told begins.
  var earlier: [Leadership] = []
  /// Whether more ballots begin after the decision.
  var isFollowed = false
  /// Where there is no decision.
  var chosen: Chosen?

  func wordings(in words: Wording) -> [String] { circumstance(in: words) + plain(in: words) }

  func sequels(in words: Wording) -> [String] {
    guard decision == nil else { return wordings(in: words).map(words.continuing) }
    guard let chosen else { return ["nothing is \(words.decide.done) in \(Wording.count(ballots.count, words.era))"] }
    return ["\(words.value(chosen.value)) is chosen\(words.era("in", chosen.term)), but nobody knows it"]
  }

  private func circumstance(in words: Wording) -> [String] {
    let count = Wording.count(ballots.count, words.era)
    if let chosen {
      let what = "\(words.value(chosen.value)) is chosen\(words.era("in", chosen.term))"
      return ["\(Wording.capitalised(count)): \(what), but nobody knows it", "A value is chosen, but nobody knows it"]
    }
    guard let decision else { return adversary == nil ? [] : ["Against an adversary, \(count) and no decision"] }
    let (name, what) = (words.name(decision.node), words.value(decision.value))
    if let adversary, ballots.count > 1 {
      if decision.at >= adversary.stop ?? .never {
        return ["Against an adversary, nothing is \(words.decide.done) until it stops"]
      }
      return ["Against an adversary, \(count) until \(name) \(words.decide.one) \(what)"]
    }
    if let suspicion {
      return [
        "\(name) \(words.verb(of: suspicion).one) \(words.name(suspicion.suspect)), and \(words.decide.one) \(what)\(words.era("in", decision.term))"
      ]
    }
    let values = Wording.capitalised(Wording.count(Set(rivals.map(\.text)).count, "value"))
    return rivals.isEmpty ? [] : ["\(values) asked for, and no duel: one \(words.era.one) \(words.decide.one) \(what)"]
  }

  private func plain(in words: Wording) -> [String] {
    let count = Wording.capitalised(Wording.count(ballots.count, words.era))
    guard let decision else { return ["\(count)\(isDuel ? " duel" : ""), and nothing is \(words.decide.done)"] }
    let what = words.value(decision.value)
    if !earlier.isEmpty { return [Wording.capitalised("\(words.term(decision.term)) \(words.decide.one) \(what)")] }
    let one = "One \(words.era.one) \(words.decide.one)"
    let length = decision.at - (ballots.first?.start ?? .zero)
    if ballots.count == 1 { return ["\(one) \(what) in \(length)", "\(one) in \(length)"] }
    // A ballot that begins after the deciding one was not needed.
    if !isDuel, decision.term.isKnown, ballots.first?.term == decision.term {
      return [what, "a value"].map { "\(count) begin, and the first \(words.decide.one) \($0)" }
    }
    let until = "until \(words.name(decision.node)) \(words.decide.one)"
    let isLast = ballots.last?.term == decision.term && !isFollowed
    let link = !isDuel ? until : isLast ? "duel, and the last \(words.decide.one)" : "duel \(until)"
    return ["\(what)", "a value"].map { "\(count) \(link) \($0)" }
  }
}
