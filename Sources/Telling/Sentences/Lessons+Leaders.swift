import Dialects
import Facts
import Timelines

/// "A crashes; 341 ms and a split vote later, B leads", "A crashes, and nobody leads by the end."
struct LeaderFalls: Headline {
  let fall: Fall

  func wordings(in words: Wording) -> [String] {
    let name = words.name(fall.outage.node)
    let verb = words.falls(fall.outage)
    guard let next = fall.next else {
      if let end = words.seenUntil {
        let yet = "no \(words.leader.one) yet at \(words.instant(end))"
        return ["\(name) \(verb); \(yet)", "The \(words.leader.one) \(verb); \(yet)"]
      }
      if words.isLeaderUntold { return ["\(name) \(verb); who \(words.lead.one) after it is not known"] }
      return [
        "\(name) \(verb), and nobody \(words.lead.one) by the end",
        "The \(words.leader.one) \(verb), and nobody \(words.lead.one) by the end",
      ]
    }
    let gap = Wording.length(fall.outage.stretch.start, next.stretch.start)
    let price = words.price(of: fall, until: next)
    let leader =
      next.node == fall.outage.node ? "it \(words.lead.one) again" : "\(words.name(next.node)) \(words.lead.one)"
    return [
      "\(name) \(verb); \(price) \(leader)", "\(name) \(verb); \(gap) later \(leader)",
      "The \(words.leader.one) \(verb); \(price) another \(words.lead.one)",
      "The \(words.leader.one) \(verb); \(gap) later another \(words.lead.one)",
    ]
  }
}

extension Wording {
  /// "179 ms later", "341 ms and a split vote later,".
  func price(of fall: Fall, until next: Leadership) -> String {
    let gap = Self.length(fall.outage.stretch.start, next.stretch.start)
    if fall.split > 0 { return "\(gap) and \(Self.some(fall.split, tie)) later," }
    return fall.failed > 0 ? "\(gap) and \(Self.some(fall.failed, election, kind: "failed")) later," : "\(gap) later"
  }
}

/// "Three restarts, one after the other; the lead is handed over": planned work, which is no disaster.
struct RestartsInTurn: Headline {
  /// Stops of different nodes, each over before the next begins.
  let outages: [Outage]
  let handovers: [Handover]

  func wordings(in words: Wording) -> [String] {
    let opening = Wording.capitalised("\(Wording.count(outages.count, "restart")), one after the other")
    return handovers.isEmpty ? [opening] : ["\(opening); the lead is handed over", opening]
  }
}

/// "C comes back with a higher term and deposes A."
struct NodeReturns: Headline {
  let returning: Return
  /// Whether it led before the cut, and the leader that it deposes took its place.
  let wasReplaced: Bool

  func wordings(in words: Wording) -> [String] {
    let name = words.name(returning.node)
    let deposed = words.name(returning.deposed.node)
    let isLogged = returning.cut.provenance == .logged
    if wasReplaced {
      return [
        isLogged
          ? "\(name) is cut off, replaced, and deposes \(deposed) on its return"
          : "\(name) appears cut off, is replaced, then deposes \(deposed)",
        "The old \(words.leader.one) comes back with a higher \(words.era.one)",
      ]
    }
    return [
      "\(name) comes back with a higher \(words.era.one) and deposes \(deposed)",
      returning.cut.sides.contains([returning.node])
        && isLogged
        ? "The node that was cut off comes back with a higher \(words.era.one)"
        : "A node comes back with a higher \(words.era.one)",
    ]
  }
}

/// "A, cut off, still believes it leads while B is elected", "A is cut off; 341 ms later B leads."
struct RivalElected: Headline {
  let old: Leadership
  let new: Leadership
  let cut: Cut
  /// Whether the old one still reaches a node that is on no side of the cut.
  let isPartial: Bool
  /// The time without writes from the cut on, where the new leader cannot commit at once: that is the length that the strip has.
  let stop: Vacancy?

  func wordings(in words: Wording) -> [String] {
    let (one, other) = (words.name(old.node), words.name(new.node))
    let isLogged = cut.provenance == .logged
    let parted = isPartial ? "partly cut off" : "cut off"
    if old.stretch.to > new.stretch.from, !isLogged || cut.stretch.to >= new.stretch.from {
      let cut = isLogged ? parted : "apparently cut off"
      return [
        "\(one), \(cut), still believes it \(words.lead.one) while \(other) is elected",
        "\(one) \(isLogged ? "is" : "appears") \(parted); \(other) takes over",
        "\(Wording.capitalised(words.leader.withArticle)), \(cut), \(words.lead.one) on while another is elected",
      ]
    }
    guard isLogged else { return ["\(one) appears cut off; \(other) takes over\(words.era("in", new.term))"] }
    if let length = stop.map({ Wording.length(of: $0.stretch) }) {
      return [
        "\(one) is \(parted); no writes for \(length), until \(other) can commit",
        "\(one) is \(parted); \(other) can commit \(length) later",
        "The \(words.leader.one) is \(parted); writes stop for \(length)",
      ]
    }
    let gap = Wording.length(cut.stretch.start, new.stretch.start)
    return [
      "\(one) is \(parted); \(gap) later \(other) \(words.lead.one)",
      "The \(words.leader.one) is \(parted); \(gap) later another \(words.lead.one)",
    ]
  }
}

/// "A still leads when B is elected in t2"; where that was before what is told, or one of them wakes from a pause, "A and B lead at once".
struct StillLeads: Headline {
  let overlap: Overlap
  /// The lead with whose beginning there are two.
  let elected: Leadership?

  func wordings(in words: Wording) -> [String] {
    let (old, new) = (overlap.leaders[0], overlap.leaders[overlap.leaders.count - 1])
    let term = overlap.terms.last ?? .unknown
    if elected == nil { return ["\(words.name(old)) and \(words.name(new)) \(words.lead.many) at once"] }
    return [
      "\(words.name(old)) still \(words.lead.one) when \(words.name(new)) is elected\(words.era("in", term))",
      "The old \(words.leader.one) still \(words.lead.one) when another is elected",
    ]
  }
}

/// "Three leaders at once: A, B and C."
struct LeadAtOnce: Headline {
  let overlap: Overlap

  func wordings(in words: Wording) -> [String] {
    let opening = Wording.capitalised("\(Wording.count(overlap.leaders.count, words.leader)) at once")
    return ["\(opening): \(words.list(overlap.leaders))", opening]
  }
}

/// "E crashes; 185 ms later D coordinates, until E is back": nodes that take over and hand over by rank.
struct OfficeReclaimed: Headline {
  let fall: Fall
  /// The lead that the fallen node takes again.
  let again: Leadership

  func wordings(in words: Wording) -> [String] {
    guard let next = fall.next else { return [] }
    let (name, gap) = (words.name(fall.outage.node), Wording.length(fall.outage.stretch.start, next.stretch.start))
    let opening = "\(name) \(words.falls(fall.outage)); \(gap) later \(words.name(next.node)) \(words.lead.one)"
    return ["\(opening), until \(name) is back", opening]
  }
}

/// "With PreVote, C comes back and deposes nobody."
struct DeposesNobody: Headline {
  let candidacy: PreCandidacy
  let cut: Cut

  func wordings(in words: Wording) -> [String] {
    // Who still reaches some of the others has never been away.
    let deed = cut.isComplete(among: words.nodeCount) ? "comes back and" : "times out, but"
    return ["With \(words.dialect.words[.preVote].one), \(words.name(candidacy.node)) \(deed) deposes nobody"]
  }
}

/// "A keeps its majority and leads through the cut", "A leads on without a majority"; of a part "C is cut off; A keeps its majority and leads on."
struct LeadsThroughCuts: Headline {
  let division: Division
  let leader: Leadership
  let majority: Majority
  let cuts: Count
  let nodes: Count

  func wordings(in words: Wording) -> [String] {
    let name = words.name(leader.node)
    if division.reachesMajority {
      // Of a part it is not known what the cut began or ended with.
      if words.isOfPart {
        let keeps = "\(name) keeps its \(words.majority) and \(words.lead.one) on"
        let whom = cuts.number == 1 ? words.partedOff(by: division.cut, from: leader.node, among: nodes.number) : nil
        return [whom.map { "\($0); \(keeps)" }, keeps].compactMap(\.self)
      }
      let through = cuts.number == 1 ? "the cut" : Wording.count(cuts.number, "cut")
      return [
        "\(name) keeps its \(words.majority) and \(words.lead.one) through \(through)",
        "The \(words.leader.one) keeps its \(words.majority)",
      ]
    }
    return [
      "\(name) \(words.lead.one) on without a \(words.majority)",
      "\(Wording.capitalised(words.leader.withArticle)) \(words.lead.one) on without a \(words.majority)",
    ]
  }
}

/// "Three lost heartbeats cost A the lead", "C’s higher term deposes A", "C comes back with a higher view and deposes A."
struct LeaderDeposed: Headline {
  let leadership: Leadership
  /// The election that brought the higher term into the world, where the sender only passed it on.
  let election: Election?
  /// What carried the higher term.
  let message: Message
  /// Heartbeats that its sender had missed before it stood; nil where that is not why.
  let missed: Count?
  /// That behind which its sender has raised its term, or else the only node there.
  var cut: Cut?

  func wordings(in words: Wording) -> [String] {
    let name = words.name(leadership.node)
    if let cut {
      let beyond = cut.sides.joined().filter { cut.separates($0, from: leadership.node) }
      let back = beyond.contains(message.source) ? message.source : beyond[0]
      return [
        "\(words.name(back)) comes back with a higher \(words.era.one) and deposes \(name)",
        "A node comes back with a higher \(words.era.one) and deposes the \(words.leader.one)",
      ]
    }
    if let missed = missed?.number {
      let heartbeats = Wording.capitalised(Wording.count(missed, words.heartbeat, kind: "lost"))
      return ["\(heartbeats) \(missed == 1 ? "costs" : "cost") \(name) the lead"]
    }
    let owner = election?.candidacies.first?.node ?? message.source
    let term = "\(words.possessive(owner)) higher \(words.era.one)"
    return (owner == message.source ? [] : ["\(term) deposes \(name), by way of \(words.name(message.source))"]) + [
      "\(term) deposes \(name)",
      "A higher \(words.era.one) deposes the \(words.leader.one)",
    ]
  }
}

/// "Four leaders in 20 seconds: lost heartbeats, new elections"; "four leaderships" where one node led twice.
struct ManyLeaders: Headline {
  let leaderships: [Leadership]
  let run: Span
  /// Elections that were won by a node that had missed heartbeats.
  let deaf: Count
  /// Leaders that stood while a cut of some links kept them from the one before, which still led; nil for fewer than two.
  var usurpers: Count?

  func wordings(in words: Wording) -> [String] {
    let count = leaderships.count
    // "Two leaders" would be read as rivals.
    let isEachAnother = count > 2 && Set(leaderships.map(\.node)).count == count
    let what = isEachAnother ? words.leader : words.dialect.words[.leadership]
    let opening = Wording.capitalised("\(Wording.count(count, what)) in \(Wording.span(run.length))")
    if deaf.number > 1 { return ["\(opening): lost \(words.heartbeat.many), new \(words.election.many)", opening] }
    if let usurpers {
      let times = Wording.times(usurpers.number)
      // A reader would count all changes, and look for those that are meant.
      if usurpers.number < count - 1 { return ["\(opening), as links to the \(words.leader.one) fail", opening] }
      return ["Cut from the \(words.leader.one), a node takes over: \(times) in \(Wording.span(run.length))", opening]
    }
    if Set(leaderships.map(\.node)).count == 1 {
      return ["\(words.name(leaderships[0].node)) is elected \(Wording.count(count, "time"))", opening]
    }
    return [opening]
  }
}

/// "A leads throughout, for 20 seconds."
struct LeadsThroughout: Headline {
  let leadership: Leadership
  let run: Span
  /// Where a coarse stamp leaves open whether it has begun with the part.
  var begins: ClosedRange<Instant>?

  func wordings(in words: Wording) -> [String] {
    let (name, leads) = (words.name(leadership.node), words.lead.one == "leads")
    if let begins {
      let when = "between \(words.instant(begins.lowerBound)) and \(words.instant(begins.upperBound))"
      return [name, "A node"].map { "\($0) becomes \(words.leader.one) \(when)" }
    }
    if !run.isWhole, let proof = leadership.unprovenFrom, (run.end - proof) * 10 > run.length {
      let proven = "proven until \(words.instant(proof))"
      return ["\(name) is the last known \(words.leader.one), \(proven)", "One \(words.leader.one), \(proven)"]
    }
    // The lead itself is longer than the part.
    if !run.isWhole {
      let part = words.extent(of: run)
      return [
        leads ? "\(name) leads all the time \(part)" : "\(name) is the \(words.leader.one) all the time \(part)",
        "One \(words.leader.one) \(part)",
      ]
    }
    let span = Wording.span(run.length)
    return [
      "\(name) \(leads ? "leads" : "is the \(words.leader.one)") throughout, for \(span)",
      "One \(words.leader.one) throughout, for \(span)",
    ]
  }
}

/// "B crashes; A goes on leading", "B pauses and C crashes; A goes on leading", "Three nodes crash or pause; A goes on leading."
struct LeadsOn: Headline {
  let leadership: Leadership
  /// Of other nodes.
  let outages: [Outage]
  /// At most one for each of them.
  let disks: [DiskFault]

  func wordings(in words: Wording) -> [String] {
    let (leadsOn, nodes) = (words.leadsOn(leadership), Set(outages.map(\.node)))
    let isInTurn = zip(outages, outages.dropFirst()).allSatisfy { $0.stretch.to <= $1.stretch.from }
    let order = isInTurn && nodes.count > 1 ? " in turn" : ""
    if disks.count == outages.count {
      let who = "\(words.opening(nodes.sorted())) \(nodes.count == 1 ? "crashes" : "crash")\(order)"
      return ["\(who), with disk faults; \(leadsOn)", "Disks fail; the \(words.leader.one) goes on"]
    }
    if nodes.count == 1 {
      return [
        "\(words.name(outages[0].node)) \(words.falls(outages[0])); \(leadsOn)",
        "A node fails; the \(words.leader.one) goes on",
      ]
    }
    let kinds = [Outage.Kind.crash, .stop, .pause].filter { kind in outages.contains { $0.kind == kind } }
    let verb = kinds.map(\.rawValue).joined(separator: " or ")
    let failing = Wording.capitalised(Wording.count(nodes.count, "node"))
    if outages.contains(where: { $0.provenance != .logged }) {
      let doubt = outages.contains(where: \.stretch.mayBeginLater) ? " may" : ""
      return ["\(failing)\(doubt) fall silent; \(leadsOn)"]
    }
    let each = outages.map { "\(words.name($0.node)) \(words.falls($0))" }.joined(
      separator: isInTurn ? ", then " : " and ")
    return (outages.count == 2 && kinds.count == 2 ? ["\(each); \(leadsOn)"] : []) + [
      "\(failing) \(verb)\(order); \(leadsOn)", "\(failing) \(verb); the \(words.leader.one) goes on",
    ]
  }
}

/// "20 seconds: two crashes, one cut, four elections, one split": a run with several kinds of episodes is summed up.
struct SeveralTroubles: Headline {
  let run: Span
  let crashes: Count
  let stops: Count
  let cuts: [Cut]
  let elections: [Election]
  /// Those of them in which rivals kept each other from a majority.
  let splits: [Election]

  func wordings(in words: Wording) -> [String] {
    let span = Wording.capitalised(Wording.span(run.length))
    let won = elections.filter(\.isWon).count
    let split = splits.count
    let tried = Wording.count(elections.count, words.election)
    var parts: [String] = []
    if crashes.number > 0 { parts.append(Wording.count(crashes.number, "crash", plural: "crashes")) }
    if stops.number > 0 { parts.append(Wording.count(stops.number, "stop")) }
    if !cuts.isEmpty { parts.append(Wording.count(cuts.count, "cut")) }
    parts.append(tried)
    if split > 0 { parts.append("\(Wording.word(split)) split") }
    if cuts.count > 1, crashes.number + stops.number == 0, Set(cuts.map(\.sides)).count == 1 {
      // The first one began with the run, and those long after the last heal have other causes.
      let (first, last) = (cuts[0].stretch.from, cuts.map(\.stretch.to).max() ?? run.end)
      let later = elections.count { $0.start >= first && $0.start <= last + (last - first) }
      let cost = Wording.capitalised("\(Wording.count(cuts.count, "cut")) cost \(Wording.count(later, words.election))")
      return [later > 0 ? cost : "The same cut \(Wording.count(cuts.count, "time"))", "\(span), \(tried)"]
    }
    let short = split > 0 ? "\(span), \(tried), \(Wording.word(split)) split" : "\(span), \(tried)"
    return ["\(span): \(parts.joined(separator: ", "))", short, "\(span), \(Wording.count(won, words.leader))"]
  }
}

/// "n2 takes over from n1 as the leader", where nothing tells why.
struct LeadPasses: Headline {
  let old: Leadership
  let new: Leadership

  func wordings(in words: Wording) -> [String] {
    ["\(words.name(new.node)) takes over from \(words.name(old.node)) as the \(words.leader.one)"]
  }
}
