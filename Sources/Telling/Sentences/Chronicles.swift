import Dialects
import Facts
import Timelines

// A long run, fault by fault.

/// "Three crashes, one cut: writes stop once, for 1.51 s", "Two crashes: no primary for 438 ms in all."
struct FaultsCost: Headline {
  /// All of the run, whether they cost anything or not.
  let outages: [Outage]
  let cuts: [Cut]
  /// At least one.
  let standstills: [Vacancy]

  func wordings(in words: Wording) -> [String] {
    let (faults, length) = (Wording.opening(counting: outages, cuts), Wording.duration(of: standstills.map(\.stretch)))
    guard standstills[0].isOfWrites else { return ["\(faults): no \(words.leader.one) \(length)"] }
    let often = "\(faults): writes stop \(Wording.times(standstills.count)), \(length)"
    return (standstills.count == outages.count + cuts.count ? [] : [often]) + ["\(faults): writes stop \(length)"]
  }
}

/// "A leads on through three crashes and one cut."
struct FaultsCostNothing: Headline {
  let outages: [Outage]
  let cuts: [Cut]
  /// The only one of the run.
  let leadership: Leadership

  func wordings(in words: Wording) -> [String] {
    let faults = Wording.join(Wording.counts(of: outages, cuts: cuts.count))
    return [
      "\(words.name(leadership.node)) stays \(words.leader.one) through \(faults)",
      "One \(words.leader.one) lasts through \(Wording.count(outages.count + cuts.count, "fault"))",
    ]
  }
}

/// "One crash, one cut: no primary has a majority for 3.8 s."
struct FaultsWeakenLeaders: CostHeadline {
  let outages: [Outage]
  let cuts: [Cut]
  let weakness: Weakness

  func wordings(in words: Wording) -> [String] {
    let faults = Wording.opening(counting: outages, cuts)
    let cost = "no \(words.leader.one) has a \(words.majority) \(Wording.duration(of: weakness.stretches))"
    let whole = cost + (weakness.stretches.last.map { $0.isOpen && !$0.isLater } == true ? ", and counting" : "")
    // A crash before a window is none that it shows.
    let areSeen = !(outages.map(\.stretch) + cuts.map(\.stretch)).contains(where: \.isEarlier)
    return (areSeen ? ["\(faults): \(whole)"] : []) + [Wording.capitalised(whole)]
  }
}

/// "B and D are back, but recovering for up to 507 ms. Meanwhile they count for no majority."
struct BackButRecovering: Remark {
  /// All open, or none.
  let recoveries: [Recovery]

  func told(in words: Wording) -> Prose {
    let (isOne, longest) = (recoveries.count == 1, recoveries.map(\.stretch.length).max() ?? .zero)
    let state = words.dialect.ribbon(.preCandidate)
    return say(
      "\(words.opening(recoveries.map(\.node).sorted())) \(isOne ? "is" : "are") back, but ",
      recoveries[0].stretch.isOpen
        ? "still \(state) \(words.byTheEnd)" : "\(state) for \(isOne ? "" : "up to ")\(longest)",
      ". Meanwhile \(isOne ? "it counts" : "they count") for no \(words.majority).")
  }
}

/// "One-way cut. C, the leader, is left with B and D: three of seven."
struct LeaderIsLeft: Remark {
  /// With a leader, and those with which it can exchange messages as the cut begins.
  let division: Division
  /// Among several cuts.
  let place: Count?
  let nodes: Count

  func told(in words: Wording) -> Prose {
    guard let leader = division.leader else { return say("") }
    let others = division.reach.filter { $0 != leader.node }
    let share = Wording.share(division.reach.count, of: nodes.number)
    let left = others.isEmpty ? "alone" : "with \(words.list(others)): \(share)"
    return say(
      "", words.opening(of: division.cut, place),
      " \(words.name(leader.node)), the \(words.leader.one), is left \(left)."
    )
  }
}

/// "C crashes as leader of t1; 179 ms later E leads t2", "…; 356 ms and a split vote later, E leads t3."
struct IsSucceeded: Remark {
  /// With a next leader.
  let fall: Fall

  func told(in words: Wording) -> Prose {
    guard let next = fall.next else { return say("") }
    return say(
      "", words.fall(withReason: fall.outage),
      " as \(words.leader.one)\(words.era("of", fall.term)); \(words.price(of: fall, until: next)) ",
      words.leads(next), ".")
  }
}

/// "H crashes, and is back after 2.1 s."
struct OutagePasses: Remark {
  let outage: Outage

  func told(in words: Wording) -> Prose {
    let back = "\(outage.kind == .pause ? "wakes" : "is back") \(words.time(after: outage.stretch))"
    let end = outage.stretch.isOpen ? "is still \(outage.kind == .pause ? "paused" : "down") at the end" : back
    return say("", words.fall(withReason: outage), ", and \(end).")
  }
}

/// What is said of a fault, and then "A still reaches six of eight, a majority"; where nobody counts one, "…, and stays primary."
struct DoesNoHarm: Remark {
  let fault: any Remark
  /// From before the fault to its end.
  let leadership: Leadership
  /// Of that leader, for as long.
  let writer: Writable?
  /// Of that leader, as the fault begins.
  let company: Company
  let nodes: Count

  func told(in words: Wording) -> Prose {
    let share = Wording.share(company.nodes.count, of: nodes.number)
    let end = writer == nil ? "and stays \(words.leader.one)" : "a \(words.majority)"
    return fault.told(in: words) + say(" \(words.name(leadership.node)) still reaches \(share), \(end).")
  }
}

/// "C crashes. No write can commit for 200 ms."
struct OutageStopsWrites: Remark {
  let outage: Outage
  let vacancy: Vacancy

  func told(in words: Wording) -> Prose {
    say("", words.fall(withReason: outage), ". ", words.told([vacancy]), ".")
  }
}

/// What is said of a fault, and then "No node reaches a majority for 1.47 s."
struct TakesMajority: Remark {
  let fault: any Remark
  /// It begins with the fault.
  let lapse: Standstill

  func told(in words: Wording) -> Prose {
    let length =
      lapse.stretch.isOpen && !lapse.stretch.isLater ? " from here on" : " for \(Wording.length(of: lapse.stretch))"
    // The successor comes after the lapse.
    guard let fall = (fault as? IsSucceeded)?.fall, let next = fall.next else {
      return fault.told(in: words) + say(" ", "No node reaches a \(words.majority)", length + ".")
    }
    let falls = words.fall(withReason: fall.outage)
    return say(
      "", falls, " as \(words.leader.one)\(words.era("of", fall.term)), and ", "no node reaches a \(words.majority)",
      length + ". Later ", words.leads(next), ".")
  }
}

/// "With E back, there is a majority again", "Healed. There is a majority again; then B leads t9."
struct MajorityIsBack: Remark {
  /// One of the two ends with the lapse.
  var outage: Outage?
  var cut: Cut?
  let lapse: Standstill
  /// The leader that comes of it, where no other remark names it.
  var next: Leadership?

  func told(in words: Wording) -> Prose {
    let back = outage.map { "With \(words.name($0.node)) \($0.kind == .pause ? "awake" : "back"), there is " }
    let opening = cut.map { say("", words.healed($0), " There is ") } ?? say(back ?? "")
    guard let next else { return opening + say("", "a \(words.majority) again", ".") }
    return opening + say("", "a \(words.majority) again", "; then ", words.leads(next), ".")
  }
}

/// "Healed. Then G leads ballot 106."
struct LeadsAfterHeal: Remark {
  let cut: Cut
  /// The first that begins after it.
  let next: Leadership

  func told(in words: Wording) -> Prose {
    say("", words.healed(cut), " Then ", words.leads(next), ".")
  }
}

/// "One-way cut. Nothing from A reaches B or C. No write can commit for 1.51 s."
struct CutStopsWrites: Remark {
  /// What is said of the cut itself.
  let cut: any Remark
  /// Those that begin while it lasts; at least one.
  let vacancies: [Vacancy]
  /// The leader that ends the only one of them, where no other remark names it.
  var next: Leadership?

  func told(in words: Wording) -> Prose {
    let end = next.map { say(". Then ", words.leads($0), ".") } ?? say(".")
    return cut.told(in: words) + say(" ", words.told(vacancies)) + end
  }
}

/// "10.5 ms after the heal, E learns of a newer term, and steps down", "Healed. D refuses E, which steps down", "Healed. A higher term from behind the cut deposes G; then E leads t14."
struct HealEndsLead: Remark {
  let awakening: Awakening

  func told(in words: Wording) -> Prose {
    let (heal, rest) = parts(in: words)
    guard let next = awakening.next else { return say("", heal, " \(rest).") }
    let leads = next.node == awakening.old.node ? "it" : words.name(next.node)
    return say(
      "", heal, " \(rest); then ", "\(leads) \(words.lead.one)\(words.era("", next.term))", ".")
  }

  /// The remark stands where the lead ends, which may be long after the heal.
  private func parts(in words: Wording) -> (heal: String, rest: String) {
    let (cut, end, news) = (awakening.cut, awakening.old.stretch, news(in: words))
    let since = Stretch(cut.stretch.finish, end.finish)
    if since.length == .zero { return (words.healed(cut), awakening.isByMinority ? Wording.capitalised(news) : news) }
    let delay = Wording.capitalised(Wording.delay(since))
    // That other cuts go on needs a sentence of its own.
    guard words.cuts(outlasting: cut).isEmpty else { return (words.healed(cut), "\(delay) later \(news)") }
    return ("\(delay) after \(words.heal(of: cut, before: end.to)),", news)
  }

  private func news(in words: Wording) -> String {
    let name = words.name(awakening.old.node)
    if awakening.isByMinority { return "a higher \(words.era.one) from behind the cut deposes \(name)" }
    let who = awakening.refusal.map { "\(words.name($0.source)) refuses \(name), which" } ?? name
    return "\(who) \(awakening.learnsTerm ? "learns of a newer \(words.era.one), and " : "")steps down"
  }
}

/// "Deaf to the leader but still heard, C and F depose three leaders with higher and higher terms."
struct DeafDepose: Remark {
  let disruption: Disruption

  func told(in words: Wording) -> Prose {
    let (nodes, deposed) = (Set(disruption.messages.map(\.source)).sorted(), disruption.deposed)
    let whom = deposed.count == 1 ? words.name(deposed[0].node) : Wording.count(deposed.count, words.leader)
    let means = deposed.count == 1 ? "a higher \(words.era.one)" : "higher and higher \(words.era.many)"
    return say(
      "Deaf to the \(words.leader.one) but still heard, \(words.list(nodes)) ",
      "\(nodes.count == 1 ? "deposes" : "depose") \(whom)", " with \(means).")
  }
}

/// "Cut off from a majority, E and F make twelve attempts to lead, in vain: t2 to t13."
struct StandInVain: Remark {
  let isolation: Isolation

  func told(in words: Wording) -> Prose {
    let (nodes, count) = (isolation.nodes, isolation.candidacies.count)
    let attempts = Wording.count(count, "attempt")
    // Where two stand in one term, a list of terms is none of attempts.
    let link = count == isolation.elections.count ? ":" : ", in"
    return say(
      "Cut off from a \(words.majority), \(words.list(nodes)) \(nodes.count == 1 ? "makes" : "make") ",
      "\(attempts) to \(words.lead.many), in vain",
      "\(link) \(words.terms(isolation.elections.map(\.term).sorted())).")
  }
}

extension Wording {
  /// "E leads t2".
  func leads(_ leadership: Leadership) -> String {
    "\(name(leadership.node)) \(lead.one)\(era("", leadership.term))"
  }

  /// "two crashes", "one pause", "one cut", of those that there are.
  static func counts(of outages: [Outage], cuts: Int) -> [String] {
    let kinds = [(Outage.Kind.crash, "crashes"), (.stop, "stops"), (.pause, "pauses")]
    let numbers = kinds.map { kind, plural in (outages.count { $0.kind == kind }, kind.rawValue, plural) }
    return (numbers + [(cuts, "cut", "cuts")]).filter { $0.0 > 0 }.map { count($0, $1, plural: $2) }
  }

  /// "Two crashes, one cut"; of three kinds "Four faults".
  fileprivate static func opening(counting outages: [Outage], _ cuts: [Cut]) -> String {
    let kinds = counts(of: outages, cuts: cuts.count)
    return capitalised(kinds.count > 2 ? count(outages.count + cuts.count, "fault") : kinds.joined(separator: ", "))
  }

  /// "No write can commit for 512 ms", "No leader for 512 ms in all", of one or more of a kind.
  func told(_ vacancies: [Vacancy]) -> String {
    let stretches = vacancies.map(\.stretch)
    let lack = vacancies[0].isOfWrites ? noWrite(in: stretches) : "no \(leader.one)"
    return Self.capitalised("\(lack) \(Self.duration(of: stretches))")
  }

  /// "for 512 ms", "for 512 ms in all".
  fileprivate static func duration(of stretches: [Stretch]) -> String {
    "for \(sum(of: stretches))\(stretches.count > 1 ? " in all" : "")"
  }
}
