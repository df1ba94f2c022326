import Dialects
import Facts
import Timelines

/// One decision and who made it: "A and B elect A in t2", "C alone commits x=1".
struct OneDecision: Headline {
  let quorum: Quorum
  let nodes: Count
  /// Of the decider, if it decides as it comes back: then it has forgotten whom it had heard.
  var outage: Outage?
  /// Where a node has said no.
  var veto: Transaction?

  func wordings(in words: Wording) -> [String] {
    let deed = words.deed(quorum, of: nodes)
    let opensWithName = (quorum.members + [quorum.decider]).contains { deed.hasPrefix(words.name($0)) }
    guard quorum.kind == .transaction else { return [opensWithName ? deed : Wording.capitalised(deed)] }
    let share = Wording.capitalised(Wording.share(quorum.members.count, of: nodes.number))
    if quorum.isOpen { return ["\(deed), having counted \(share.lowercased())", deed] }
    if outage != nil { return ["\(deed) as it restarts; it had counted \(share.lowercased())", deed] }
    if quorum.members.count == nodes.number { return ["The quorum is everybody: \(deed)", deed] }
    let isGood = words.text(quorum.value, limit: 24) == words.dialect.capabilities.goodEnd
    if !isGood, let refuser = veto?.refuser {
      return ["One no is enough: \(words.name(refuser)) refuses, and \(deed)", deed]
    }
    let few = "\(share) \(quorum.members.count == 1 ? "is" : "are") no quorum"
    return [isGood ? "\(few), and yet \(deed)" : "\(few): \(deed)", deed]
  }
}

/// "Two quorums share no node: A and B elect A in t2, C alone commits x=1".
struct QuorumsShareNobody: Headline {
  let first: Quorum
  let second: Quorum
  let nodes: Count

  func wordings(in words: Wording) -> [String] {
    let deeds = [first, second].map { $0.kind == .round ? words.decision($0) : words.deed($0, of: nodes) }
    return ["Two quorums share no node: \(deeds[0]), \(deeds[1])"]
  }
}

/// "Quorums of one phase need not meet: A and B accept x, D and E accept x", "Other voters, other quorums: …".
struct QuorumsNeedNotMeet: Headline, Remark {
  let first: Quorum
  let second: Quorum
  let nodes: Count
  let overlap: QuorumOverlap

  func wordings(in words: Wording) -> [String] {
    let why = first.voters == second.voters ? "Quorums of one phase need not meet" : "Other voters, other quorums"
    return ["\(why): \(words.deed(first, of: nodes)), \(words.deed(second, of: nodes))", why]
  }

  func told(in words: Wording) -> Prose {
    guard let pair = overlap.pair else { return Prose([]) }
    let why =
      first.voters == second.voters ? "only quorums of different phases have to meet" : "they are of different voters"
    return Prose("Rows \(pair.first + 1) and \(pair.second + 1) share no node: \(why).")
  }
}

/// "Two decisions, one quorum: A and B". A promise decides nothing.
struct OneQuorumForAll: Headline {
  let quorums: [Quorum]

  func wordings(in words: Wording) -> [String] {
    let total = quorums.reduce(0) { $0 + $1.count }
    let kinds = Set(quorums.map(\.kind))
    let what =
      if kinds == [.promises, .acceptance] {
        "One quorum \(words.grant.one) and accepts"
      } else if kinds == [.round] {
        "\(Wording.capitalised(Wording.word(total))) rounds, one quorum"
      } else if kinds == [.promises] {
        "\(Wording.capitalised(Wording.count(total, words.era))), one quorum"
      } else {
        "\(Wording.capitalised(Wording.word(total))) decisions, one quorum"
      }
    return ["\(what): \(words.names(quorums.first?.members ?? []))"]
  }
}

/// "Any two quorums share a node: in t3 B remembers the entry of t2", "…: B is in that of t2 and of t3".
struct WitnessRemembers: Headline {
  let first: Quorum
  let second: Quorum
  let overlap: QuorumOverlap
  /// Their word proves nothing.
  let liars: [LiarCount]

  /// An honest one; one that did not count is the better one.
  var witness: NodeID? {
    let honest = overlap.shared.filter { node in !liars.contains { $0.node == node } }
    return honest.first { $0 != first.decider && $0 != second.decider } ?? honest.first ?? overlap.shared.first
  }

  func wordings(in words: Wording) -> [String] {
    let (then, now) = (words.dialect.short(first.term), words.dialect.short(second.term))
    let all = "\(words.dialect.hasQuorumsByPhase ? "In this run any" : "Any") two quorums share a node"
    let name = witness.map(words.name) ?? ""
    // A vote is forgotten with its term. Whether a promise tells of what was accepted is not looked up, and it may have been given first.
    guard first.kind == .commit, !words.dialect.capabilities.settlesSingly else {
      return ["\(all): \(name) is in that of \(then) and of \(now)"]
    }
    return ["\(all): in \(now) \(name) remembers the \(words.dialect.words[.entry].one) of \(then)"]
  }
}

/// "Every two quorums share a node: B is in all of them"; where a rule is broken all the same, that it has another cause.
struct AllQuorumsShare: Headline {
  let overlap: QuorumOverlap
  let violations: [Violation]
  /// Of a round nothing says that it needs a majority.
  let first: Quorum

  func wordings(in words: Wording) -> [String] {
    let all =
      "\(words.dialect.hasQuorumsByPhase || first.kind == .round ? "In this run every" : "Every") two quorums share a node"
    if !violations.isEmpty { return ["\(all); the broken rule has another cause"] }
    guard (1...3).contains(overlap.common.count) else { return [all] }
    let verb = overlap.common.count == 1 ? "is" : "are"
    return ["\(all): \(words.names(overlap.common)) \(verb) in all of them"]
  }
}

/// What stands in the row of a decision.
struct QuorumRow: Sentence {
  let quorum: Quorum
  let nodes: Count

  /// "t1 elects A", "commit x=1 in t2", "5 commits in t2", "b3 accepts y".
  func label(in words: Wording) -> String {
    let term = words.dialect.short(quorum.term)
    switch quorum.kind {
    case .election where !words.dialect.capabilities.hasVotes: return "\(words.name(quorum.decider)) begins \(term)"
    case .election: return "\(term) elects \(words.name(quorum.decider))"
    case .promises: return "\(term) \(words.grant.done) to \(words.name(quorum.decider))"
    case .acceptance: return "\(term) accepts \(words.text(quorum.value, limit: 24))"
    case .witness, .transaction, .round: return words.decision(quorum)
    case .read, .write: return words.access(quorum)
    case .commit:
      if quorum.count > 1 { return "\(quorum.count) \(words.commit.one) in \(term)" }
      return "\(words.commit.many) \(words.committed(quorum)) in \(term)"
    }
  }

  /// "at 312 ms", "312 ms to 500 ms", "at 312 ms, with 2 entries before", "at 312 ms, voters A B C + A D E"; then shorter ones.
  func times(in words: Wording) -> [String] {
    let voters = quorum.voters.map { $0.map(words.name).joined(separator: " ") }.joined(separator: " + ")
    let plain = instants(in: words)
    if quorum.answers != .empty {
      return plain.map { "\($0), counts \(words.text(quorum.answers, limit: 24))" } + plain
    }
    if quorum.access != nil { return plain.map { "\($0), via \(words.name(quorum.decider))" } + plain }
    return (voters.isEmpty ? [] : plain.flatMap { ["\($0), voters \(voters)", "\($0), of \(voters)"] }) + plain
  }

  private func instants(in words: Wording) -> [String] {
    let (at, until) = (words.instant(quorum.at), words.instant(quorum.until))
    let time = quorum.count > 1 ? "\(at) to \(until)" : "\(quorum.isOpen ? "by" : "at") \(at)"
    if quorum.before == 0 { return [time] }
    return [
      time + ", with \(quorum.before) \(words.dialect.words[.entry].form(quorum.before)) before",
      time + ", with \(quorum.before) before", time,
    ]
  }

  /// "2 of 3"; in a joint configuration "2+2 of 3+3"; of a read "R = 2 of 3".
  var size: String {
    if let access = quorum.access {
      return "\(quorum.kind == .read ? "R" : "W") = \(quorum.members.count) of \(access.holders.count)"
    }
    guard !quorum.voters.isEmpty else { return "\(quorum.members.count) of \(nodes.number)" }
    let counts = quorum.voters.map { ("\($0.count(where: quorum.members.contains))", "\($0.count)") }
    return "\(counts.map(\.0).joined(separator: "+")) of \(counts.map(\.1).joined(separator: "+"))"
  }

  /// "shares A, C with row 3", for a row and the one above it.
  static func sharing(_ shared: [NodeID], with row: Int, in words: Wording) -> String {
    if shared.isEmpty { return "shares no node with row \(row)" }
    let names = shared.count > 3 ? "\(shared.count) nodes" : shared.map(words.name).joined(separator: ", ")
    let counted = shared.count > 9 ? "\(shared.count)" : "\(shared.count) \(shared.count == 1 ? "node" : "nodes")"
    return "shares \(names.count <= 9 ? names : counted) with row \(row)"
  }
}

/// "Any two of these share at least one node; rows 2 and 5 have B in common and nobody else."
struct LeastOverlap: Remark {
  let overlap: QuorumOverlap

  func told(in words: Wording) -> Prose {
    guard let pair = overlap.pair, let least = overlap.least else { return Prose([]) }
    let which = "\(pair.first + 1) and \(pair.second + 1)"
    if least == 0 {
      return Prose(
        "Rows \(which) share no node, so that nobody had to know of both. Two majorities would have shared one.")
    }
    let shared = overlap.shared
    let what = shared.count > 4 ? Wording.count(shared.count, "node") : words.names(shared)
    return Prose(
      "Any two of these share at least \(Wording.count(least, "node")); rows \(which) have \(what) in common and "
        + "\(shared.count == 1 ? "nobody else" : "no others").")
  }
}

/// Who is counted in a quorum of this kind: "Counted are nodes whose vote had reached the candidate before it led."
struct CountedInQuorums: Remark {
  let quorums: [Quorum]

  func told(in words: Wording) -> Prose {
    let kinds = Set(quorums.map(\.kind))
    let (granted, leader) = (words.grant.done, words.leader.one)
    if kinds == [.transaction] {
      return Prose(
        "Counted are the \(words.manager.one) and the nodes that it had heard to be \(words.prepare.done). Only all are enough."
      )
    }
    if kinds.isSubset(of: [.read, .write]) {
      return Prose(
        "Counted are those whom a node had heard when it answered the client. Only a read and a write have to meet.")
    }
    if kinds.contains(.round) {
      let voters = Set(quorums.map(\.voters)).count == 1 ? quorums[0].voters.first : nil
      let only = voters.map {
        words.isNamed($0) ? " Only \(words.list($0)) can be." : " Only \(Wording.count($0.count, "node")) can be."
      }
      return Prose("Counted are nodes whose answers had been taken in by then." + (only ?? ""))
    }
    if kinds == [.witness] {
      return Prose("Counted are nodes from which it had heard the same before it \(words.decide.done).")
    }
    if kinds.contains(.promises) || kinds.contains(.acceptance) {
      return Prose(
        "Counted are nodes that had \(granted) or accepted, as far as the proposer had heard when it went on.")
    }
    if kinds.contains(.election), !words.dialect.capabilities.hasVotes {
      // Where every node counts for itself, one may commit what its leader does not.
      let others = words.dialect.capabilities.has(.slots) ? " Other nodes’ quorums have no rows." : ""
      return Prose(
        "Counted are nodes that the \(leader) had heard when it began its \(words.era.one) or \(words.commit.done)."
          + others)
    }
    if words.dialect.capabilities.settlesSingly {
      return Prose(
        "Counted are nodes that had \(granted), or accepted that slot, as far as the \(leader) had heard by then.")
    }
    let commits =
      "whose ok for the \(words.dialect.words[.entry].one) had reached the \(leader) before it \(words.commit.done)"
    let votes = "whose \(words.answer.one) had reached the \(words.candidate.one) before it \(words.lead.done)"
    let ways = [kinds.contains(.election) ? votes : nil, kinds.contains(.commit) ? commits : nil].compactMap { $0 }
    return Prose("Counted are nodes \(ways.joined(separator: ", or ")).")
  }
}

/// "Left out: two decisions of which the log does not tell whose answers had arrived."
struct QuorumsUntold: Remark {
  let decisions: Count

  func told(in words: Wording) -> Prose {
    Prose(
      "Left out: \(Wording.count(decisions.number, "decision")) of which the log does not tell whose answers had arrived."
    )
  }
}

extension Dialect {
  /// Whether promises and acceptances have quorums of their own sizes, so that two of one phase need not meet.
  var hasQuorumsByPhase: Bool { quorums[.election] != quorums[.commit] && capabilities.has(.decree) }
}

extension Wording {
  /// "A and B elect A in t2", "C alone commits x=1".
  fileprivate func deed(_ quorum: Quorum, of nodes: Count) -> String {
    let (members, decider) = (quorum.members, name(quorum.decider))
    let isOne = members.count == 1 && (quorum.access != nil || members == [quorum.decider])
    let who =
      isOne
      ? "\(decider) alone"
      : members.count <= 3
        ? names(members)
        : quorum.voters.isEmpty ? Self.share(members.count, of: nodes.number) : Self.count(members.count, "node")
    let (s, form, term) = (members.count == 1 ? "s" : "", members.count, dialect.short(quorum.term))
    switch quorum.kind {
    case .election where !dialect.capabilities.hasVotes: return "\(who) let\(s) \(decider) begin \(term)"
    case .election: return isOne ? "\(decider) elects itself in \(term)" : "\(who) elect\(s) \(decider) in \(term)"
    case .promises: return "\(who) \(grant.form(form)) \(term)"
    case .commit:
      let what = quorum.count > 1 ? "\(quorum.count) \(dialect.words[.entry].many)" : committed(quorum)
      return "\(who) \(commit.form(form)) \(what)"
    case .acceptance: return "\(who) accept\(s) \(text(quorum.value, limit: 24))"
    case .witness:
      let value = text(quorum.value, limit: 24)
      return isOne ? "\(decider) \(decide.one) \(value) by itself" : "\(who) let\(s) \(decider) \(decide.many) \(value)"
    case .transaction: return decision(quorum)
    case .round:
      let answers = quorum.answers == .empty ? "word" : text(quorum.answers, limit: 24)
      return decision(quorum) + (isOne ? ", counting only itself" : ", counting the \(answers) of \(who)")
    case .read, .write: return "\(who) answer\(s) \(access(quorum))"
    }
  }

  /// "D decides commit", "D has not decided"; of a round "A precommits".
  fileprivate func decision(_ quorum: Quorum) -> String {
    let (decider, value) = (name(quorum.decider), text(quorum.value, limit: 24))
    if quorum.isOpen { return "\(decider) has not \(decide.done)" }
    return quorum.kind == .round ? "\(decider) \(value)" : "\(decider) \(decide.one) \(value)"
  }

  /// "write x=1", "read x: 1", "read x: nothing".
  fileprivate func access(_ quorum: Quorum) -> String {
    let (key, value) = (text(quorum.access?.key ?? .empty, limit: 24), text(quorum.value, limit: 24))
    if quorum.kind == .read { return "read \(key): \(value.isEmpty ? "nothing" : value)" }
    return value.isEmpty ? "write \(key)" : "write \(key)=\(value)"
  }

  /// "x=1", or "entry 3" where the log does not say.
  fileprivate func committed(_ quorum: Quorum) -> String {
    let value = text(quorum.value, limit: 24)
    return value.isEmpty ? "\(dialect.words[.entry].one) \(quorum.index)" : Prose.quotedIfWord(value)
  }
}

/// "41 more ballots came to no quorum."
struct TermsWithoutQuorum: Remark {
  let elections: Count

  func told(in words: Wording) -> Prose {
    let count = Wording.capitalised(Wording.count(elections.number, words.election, kind: "more"))
    return say("", count, " came to no quorum.")
  }
}

/// "Two more requests failed, and have no row."
struct RequestsWithoutQuorum: Remark {
  let requests: Count
  /// Whether the run goes on, so that a client may yet succeed by asking again.
  let goesOn: Bool

  func told(in words: Wording) -> Prose {
    let count = Wording.capitalised(Wording.count(requests.number, "more request"))
    let has = requests.number == 1 ? "has" : "have"
    let fate = goesOn ? "\(has) met only refusals \(words.byTheEnd)" : "failed"
    return say("", count, " \(fate), and \(has) no row.")
  }
}

/// "C said no: it cannot commit."
struct Vetoed: Remark {
  let transaction: Transaction

  func told(in words: Wording) -> Prose {
    guard let refuser = transaction.refuser else { return Prose([]) }
    return say("", "\(words.name(refuser)) said no", ": it cannot \(words.commit.many).")
  }
}

/// "Two sides of a cut each acknowledge a write of x"; as a remark "D acknowledges “write x=6”, as A has “write x=5” beyond the cut: their quorums share no node."
struct WritesApart: Headline, Remark {
  let cut: Cut
  let first: Quorum
  let second: Quorum

  func wordings(in words: Wording) -> [String] {
    [words.text(first.access?.key ?? .empty, limit: 24), "one key"].map {
      "Two sides of a cut each acknowledge a write of \($0)"
    }
  }

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(second.decider)) acknowledges “\(words.access(second))”",
      ", as \(words.name(first.decider)) has “\(words.access(first))” beyond the cut: their quorums share no node.")
  }
}
