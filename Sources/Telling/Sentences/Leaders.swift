import Dialects
import Facts
import Timelines

/// "No write can commit for 512 ms after the network is cut: the longest of four such times."
struct LongestVacancy: Remark {
  let longest: Vacancy
  let all: Count
  /// Whether none of the others goes on beyond what is seen: then nobody knows which is the longest.
  let isLongest: Bool
  let trigger: Trigger

  func told(in words: Wording) -> Prose {
    let rank = all.number == 2 ? "longer of two" : "longest of \(Wording.word(all.number))"
    let others =
      all.number == 1
      ? "."
      : isLongest ? ": the \(rank) such times." : ", one of \(Wording.word(all.number)) such times."
    return say("", words.told([longest]), beginning(in: words) + others)
  }

  private func beginning(in words: Wording) -> String {
    if let outage = trigger.outages.first {
      return " after \(words.name(outage.node)) \(words.falls(outage))"
    }
    if let cut = trigger.cuts.first {
      return " after the network \(cut.provenance == .logged ? "is" : "appears") cut"
    }
    if let stall = trigger.stall { return " after \(words.told(stall))" }
    // One that hands over has taken no writes for a while by then.
    return trigger.fallen.map {
      " \($0.stretch.to > longest.stretch.from ? "as" : "after") \(words.name($0.node)) steps down"
    } ?? ""
  }
}

/// "A steps down: C answers its heartbeat with t3."
struct StepsDownOnMessage: Remark {
  let leadership: Leadership
  let message: Message
  /// The pause from which it wakes to that message, where no other remark tells of that.
  var pause: Outage?
  /// Whether its lead is so short beside its election that no picture has a ribbon for it.
  var isBrief = false

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(leadership.node)) \(pause == nil ? "" : "wakes and ")steps down",
      "\(isBrief ? " after only \(leadership.stretch.length)" : ""): \(words.carrying(message, ending: leadership, isNamed: true))."
    )
  }
}

/// "Without a majority, A steps down by itself, 150 ms into the cut", "A steps down 2 s into the apparent cut",
/// "A steps down, now in t3."
struct GivesUp: Remark {
  let leadership: Leadership
  /// The cut that had left it without a majority.
  let cut: Cut?
  /// The change of members by which it is no voter.
  var removal: MembershipChange?
  /// What it takes just then from another that leads, where no term tells which of them has to give way.
  var news: Message?

  var isByItselfBehindCut: Bool {
    if case .steppedDown(let term, _) = leadership.ending { term == leadership.term && cut != nil } else { false }
  }

  func told(in words: Wording) -> Prose {
    let name = words.name(leadership.node)
    guard case .steppedDown(let term, _) = leadership.ending else { return say("") }
    guard term == leadership.term else {
      return say("", "\(name) steps down", term.isKnown ? ", now\(words.era("in", term))." : ".")
    }
    if removal != nil, cut == nil { return say("", "\(name) steps down", ": it is no longer a voter.") }
    if let news {
      return say("", "\(name) steps down", ": it hears from \(words.name(news.source)), which \(words.lead.one) too.")
    }
    let since = cut.map { cut in
      " \(Wording.length(cut.stretch.start, leadership.stretch.finish)) into \(cut.provenance == .logged ? "the cut" : "the apparent cut")."
    }
    if let since, !words.isOfLogs, words.dialect.capabilities.hasVotes {
      return say("Without a majority, ", "\(name) steps down", " by itself,\(since)")
    }
    // Where nothing is voted for or logged, a number may be the node's own, and no time that it is in.
    let capabilities = words.dialect.capabilities
    let isEra = term.isKnown && (capabilities.hasVotes || capabilities.has(.log) || words.isOfLogs)
    return say("", "\(name) steps down", since ?? (isEra ? ", still\(words.era("in", term))." : "."))
  }
}

/// "A hands over to B", and as a remark with what that means.
struct HandsOver: Remark, Headline {
  let handover: Handover
  /// That which the successor wins before any timer has run out; nil where it is otherwise, or not known.
  var election: Election?

  func told(in words: Wording) -> Prose {
    let means = words.isOfLogs ? "" : ": it wants \(words.name(handover.successor)) to stand at once"
    return say("", sentence(in: words), means + ".")
  }

  func wordings(in words: Wording) -> [String] {
    (election == nil ? [] : ["\(sentence(in: words)), and nobody waits for a timeout"]) + [sentence(in: words)]
  }

  private func sentence(in words: Wording) -> String {
    "\(words.name(handover.node)) hands over to \(words.name(handover.successor))"
  }
}

/// "C, cut off, asks for a pre-vote in vain; its term stays t1", "C, cut off from A, …".
struct AsksFirst: Remark {
  let candidacy: PreCandidacy
  let cut: Cut
  /// Whom it does not hear, where it reaches a majority all the same.
  let leader: Leadership?

  func told(in words: Wording) -> Prose {
    let sure = cut.provenance == .logged ? "" : "apparently "
    let extent =
      leader.map { " from \(words.name($0.node))" }
      ?? (cut.sides.contains([candidacy.node]) ? "" : " from a majority")
    return say(
      "", "\(words.name(candidacy.node)), \(sure)cut off\(extent),",
      " asks for a \(words.dialect.words[.preVote].one)\(words.isOfLogs ? "" : " in vain"); its \(words.era.one) stays \(words.term(candidacy.term))."
    )
  }
}

/// "Healed. C is still in t1, so A has no reason to step down."
struct HealedQuietly: Remark {
  let cut: Cut
  let candidacy: PreCandidacy
  let leader: Leadership

  func told(in words: Wording) -> Prose {
    say(
      "", words.healed(cut),
      " \(words.name(candidacy.node)) is still\(words.era("in", candidacy.term)), "
        + "so \(words.name(leader.node)) has no reason to step down.")
  }
}

/// "Two leaders for 200 ms: A still in t1, B in t2", "Three leaders for 40 ms: A still in t1, B still in t2, C in t3."
struct SeveralLead: Remark {
  let overlap: Overlap

  func told(in words: Wording) -> Prose {
    let count = Wording.capitalised(Wording.count(overlap.leaders.count, words.leader))
    let opening = "\(count) for \(Wording.length(of: overlap.stretch)):"
    guard overlap.terms.allSatisfy(\.isKnown) else { return say("", opening, " \(words.list(overlap.leaders)).") }
    // Who wakes from a pause is the last to join, and has the oldest term.
    let parts = zip(overlap.leaders, overlap.terms).sorted { $0.1 < $1.1 }.map { node, term in
      "\(words.name(node))\(term == overlap.terms.max() ? "" : " still")\(words.era("in", term))"
    }
    return say("", opening, " \(parts.joined(separator: ", ")).")
  }
}

/// "C hears nothing for 244 ms, from 553 ms on."
struct HearsNothing: Description {
  let silence: Silence

  func told(in words: Wording) -> String {
    let stretch = silence.stretch
    let when =
      stretch.isOpen
      ? "from \(words.start(of: stretch)) \(words.end(of: stretch))"
      : stretch.isEarlier ? "until \(words.instant(stretch.to))" : "from \(words.start(of: stretch)) on"
    return "\(words.name(silence.node)) hears nothing for \(Wording.length(of: stretch)), \(when)"
  }
}

/// "All start as followers in t1."
struct AllStart: Remark {
  let start: Start

  func told(in words: Wording) -> Prose {
    let opening = "All start as \(words.follower.many)"
    return words.votesAreSpent
      ? start.term.isKnown ? say("\(opening) in ", "\(words.term(start.term))", ".") : say("\(opening).")
      : say("\(opening) and have ", "\(words.grant.done) no \(words.era.one)", ".")
  }
}

/// "A tries to hand over to E, and takes no new write while it does."
struct HandsOverInVain: Remark {
  let handover: Handover

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(handover.node)) tries to hand over to \(words.name(handover.successor))",
      ", and takes no new write while it does.")
  }
}
