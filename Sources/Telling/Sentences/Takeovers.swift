import Dialects
import Facts
import Timelines

/// A node that a cut of some links parts from the leader stands for election while that still leads, and wins.
struct Takeover: Sentence {
  let cut: Cut
  let old: Leadership
  let new: Leadership
  let election: Election

  /// When the winner began to stand.
  var start: Instant { election.candidacies.first { $0.node == new.node }?.start ?? election.start }
}

/// "C is cut from A, but wins a majority and takes over."
struct TakesOverBehindCut: Headline {
  let takeover: Takeover

  func wordings(in words: Wording) -> [String] {
    let (old, new) = (words.name(takeover.old.node), words.name(takeover.new.node))
    return [
      "\(new) is cut from \(old), but wins a \(words.majority) and takes over",
      "Cut from the \(words.leader.one), a node takes over",
    ]
  }
}

/// "C, cut from A, gets no heartbeats. It times out and stands in t2."
struct StandsBehindCut: Remark {
  let takeover: Takeover

  func told(in words: Wording) -> Prose {
    let (old, new) = (words.name(takeover.old.node), words.name(takeover.new.node))
    return say(
      "\(new), cut from \(old), ", "gets no \(words.heartbeat.many)",
      ". It times out and \(words.stand.one) \(words.term(takeover.election.term)).")
  }
}

/// "Two more takeovers, t3 and t5, each by a node that is cut from the leader. t4 and t6 begin with all links up."
struct MoreTakeovers: Remark {
  let takeovers: [Takeover]
  /// All other leads since the first takeover.
  let others: [Leadership]
  /// Whether each of these begins while no link is cut.
  let areOthersUncut: Bool
  let cuts: [Cut]

  func told(in words: Wording) -> Prose {
    let (count, isOne) = (Wording.capitalised(Wording.count(takeovers.count, "more takeover")), takeovers.count == 1)
    let cause = "by a node that is cut from the \(words.leader.one)."
    guard areOthersUncut, (1...3).contains(others.count), takeovers.count <= 3 else {
      let rest = others.isEmpty ? "" : " Besides, the \(words.leader.one) changes \(Wording.times(others.count))."
      return say("", count, " \(isOne ? "follows," : "follow, each") \(cause)\(rest)")
    }
    let (own, rest) = (words.terms(takeovers.map(\.new.term)), words.terms(others.map(\.term)))
    return say(
      "", count,
      ", \(own), \(isOne ? "" : "each ")\(cause) \(rest) \(others.count == 1 ? "begins" : "begin") with all links up.")
  }
}

/// "The same links are cut two more times from here on."
struct CutRecurs: Remark {
  let cuts: [Cut]

  func told(in words: Wording) -> Prose {
    say("The same links are cut ", Wording.count(cuts.count, "more time"), " from here on.")
  }
}

/// "The first cut. {A, B} | {C}. E, the leader, is on neither side."
struct CutSparesLeader: Remark {
  let cut: Cut
  /// Which one it is.
  let place: Count
  let leader: Leadership

  func told(in words: Wording) -> Prose {
    let sides = Wording.capitalised(words.sides(cut.sides))
    return say(
      "", words.opening(of: cut, place),
      " \(sides). \(words.name(leader.node)), the \(words.leader.one), is on neither side.")
  }
}
