public import Timelines

extension Stretch {
  /// The two ends, under names of their own, and whether it still went on when the observation ended.
  func arguments(_ from: String = "from", _ to: String = "to") -> [Claim.Argument] {
    [.init(from, .time(self.from)), .init(to, .time(self.to))] + (isOpen ? [.init("open", .flag(true))] : [])
      + (isEarlier ? [.init("earlier", .flag(true))] : []) + boundArguments(from, to)
  }
}

extension Stretch {
  /// Between which instants each end lies; nothing where it is exact.
  private func boundArguments(_ from: String, _ to: String) -> [Claim.Argument] {
    [(from, begins), (to, ends)].flatMap { name, bounds -> [Claim.Argument] in
      guard let bounds else { return [] }
      return [
        .init("\(name)_earliest", .time(bounds.lowerBound)), .init("\(name)_latest", .time(bounds.upperBound)),
      ]
    }
  }
}

extension Leadership: Fact {
  /// The claim `leads`: it has `stale_from` only where the leader was stale until its end.
  public var claim: Claim {
    Claim(
      "leads",
      [.init("term", .term(term)), .init("node", .node(node))] + stretch.arguments()
        + (staleFrom.map { [.init("stale_from", .time($0))] } ?? []))
  }
}

/// A stretch in which nobody led, or in which no write could commit, whoever led.
public struct Vacancy: Hashable, Fact {
  /// As long as it lasted. The time before the first leader is one, too.
  public var stretch: Stretch
  /// Whether it says that no write could commit; otherwise it says that nobody led.
  public var isOfWrites: Bool

  /// Says that nobody led, unless it is of writes.
  public init(_ stretch: Stretch, isOfWrites: Bool = false) {
    self.stretch = stretch
    self.isOfWrites = isOfWrites
  }

  /// The claim `no write can commit` or `nobody leads`.
  public var claim: Claim {
    isOfWrites ? Claim("no write can commit", stretch.arguments()) : Claim("nobody leads", stretch.arguments())
  }
}

/// A stretch in which nobody is seen to lead, and somebody could have.
public struct UntoldLead: Hashable, Fact {
  /// As long as neither a leader nor the lack of one is known.
  public var stretch: Stretch

  /// Says nothing of who led.
  public init(_ stretch: Stretch) { self.stretch = stretch }

  /// The claim `nothing tells who leads`.
  public var claim: Claim { Claim("nothing tells who leads", stretch.arguments()) }
}

extension Overlap: Fact {
  /// The claim `lead at once`: `leaders` and `terms` stand in one order, that in which they began to lead.
  public var claim: Claim {
    Claim("lead at once", [.init("leaders", .nodes(leaders)), .init("terms", .terms(terms))] + stretch.arguments())
  }
}

extension Election.Outcome {
  /// "won", "split", "failed", "open".
  public var word: String {
    switch self {
    case .won: "won"
    case .split: "split"
    case .failed: "failed"
    case .open: "open"
    }
  }
}

extension Election.Candidacy {
  var claim: Claim {
    Claim(
      "stands",
      [
        .init("node", .node(node)), .init("start", .time(start)), .init("granted", .nodes(granted)),
        .init("refused", .nodes(refused)), .init("granted_not_received", .nodes(grantsNotReceived)),
      ])
  }
}

extension Election: Fact {
  /// The claim `is elected`, made of every election: `winner` and `at` are null where nobody won.
  public var claim: Claim {
    var (winner, at): (NodeID?, Instant?) = (nil, nil)
    if case .won(let node, let instant) = outcome { (winner, at) = (node, instant) }
    return Claim(
      "is elected",
      [
        .init("term", .term(term)), .init("start", .time(start)), .init("outcome", .word(outcome.word)),
        .init("winner", .node(winner)), .init("at", .time(at)),
        .init("candidates", .parts(candidacies.map(\.claim))),
      ])
  }
}

extension PreCandidacy: Fact {
  /// The claim `asks before it stands`: `term` is the node's own, which a pre-vote does not raise.
  public var claim: Claim {
    Claim(
      "asks before it stands", [.init("term", .term(term)), .init("node", .node(node)), .init("start", .time(start))])
  }
}

extension Majority: Fact {
  /// The claim `elect`: `known` is false where it is not certain that so many decide.
  public var claim: Claim {
    Claim(
      "elect",
      [
        .init("majority", .number(isKnown ? size : nil)), .init("of", .number(nodeCount)),
        .init("known", .flag(isKnown)),
      ] + (counter.map { [.init("for", .nodes([$0.node])), .init("at", .time($0.at))] } ?? []) + named)
  }

  private var named: [Claim.Argument] {
    (voters.isEmpty ? [] : [.init("voters", .sides([voters]))]) + (isJoint ? [.init("joint", .flag(true))] : [])
  }
}

extension DecisiveLoss: Claimable {
  package var claims: [Claim] {
    [
      Claim(
        "lacks lost votes",
        [
          .init("node", .node(candidate)), .init("term", .term(election.term)),
          .init("voters", .nodes(votes.map(\.voter))), .init("repeated", .flag(wasRepeated)),
        ])
    ]
  }
}

extension DoubleVote: Claimable {
  package var claims: [Claim] {
    [
      Claim(
        "votes twice",
        [
          .init("node", .node(voter)), .init("choices", .nodes(choices)), .init("term", .term(term)),
          .init("at", .time(at)),
        ])
    ]
  }
}

extension Victory: Claimable {
  package var claims: [Claim] {
    var claims = [
      Claim(
        "wins",
        [
          .init("node", .node(winner)), .init("term", .term(term)), .init("at", .time(at)),
          .init("deciding_voter", .node(decidingVoter)), .init("late_voter", .node(lateVoter)),
        ])
    ]
    if let gap { claims += Vacancy(gap).claims }
    switch cause {
    case .higherTerm(let returning): claims += returning.claims
    case .fall(let fall): claims += fall.outage.claims
    case nil: break
    }
    return claims
  }
}

extension LostGrants: Claimable {
  package var claims: [Claim] {
    [
      Claim(
        "lost votes",
        [
          .init("node", .node(candidate)), .init("term", .term(term)), .init("voters", .nodes(voters)),
          .init("cause", .word(cause.word)), .init("sent", .time(sent)),
        ])
    ]
  }
}

/// How many there are of something: "elections", "more cuts".
public struct Count: Hashable, Fact {
  /// What is counted, in the plural. Sentences take their words from the dialect, not from here.
  public var what: String
  /// 0 where a sentence says that there are none.
  public var number: Int
  /// Out of how many; nil where that is not said.
  public var whole: Int?

  /// `number` is part of `whole`, where that is given.
  public init(_ what: String, _ number: Int, of whole: Int? = nil) {
    self.what = what
    self.number = number
    self.whole = whole
  }

  /// The claim `counts`.
  public var claim: Claim {
    Claim("counts", [.init("what", .word(what)), .init("number", .number(number)), .init("of", .number(whole))])
  }
}

/// Every node begins the run as a follower in one term.
public struct Start: Hashable, Fact {
  /// The term that every node enters at instant zero.
  public var term: Term

  /// `term` is what all nodes enter at zero; a run in which they differ has no such fact.
  public init(term: Term) { self.term = term }

  /// The claim `all start`.
  public var claim: Claim { Claim("all start", [.init("term", .term(term))]) }
}

extension DoublyLedTerm: Fact {
  /// The claim `is led twice`: `leaders` stand in the order in which they began to lead.
  public var claim: Claim {
    Claim("is led twice", [.init("term", .term(term)), .init("leaders", .nodes(leaders))])
  }
}
