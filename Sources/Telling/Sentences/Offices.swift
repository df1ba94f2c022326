import Dialects
import Facts
import Timelines

/// "No winner from 482 ms to the end", "No holder for 75.8 ms."
struct OfficeEmpty: Headline {
  let vacancy: Vacancy
  /// Where nobody ever led.
  var messages: MessageCounts?
  /// Whether there were shorter ones.
  var isLongest = false

  func wordings(in words: Wording) -> [String] {
    let stretch = vacancy.stretch
    if stretch.isOpen, stretch.isStartUp {
      let (plain, lost) = ("No \(words.leader.one) \(words.byTheEnd)", messages?.lostInAll ?? 0)
      return lost == 0
        ? [plain]
        : [
          "\(Wording.capitalised(Wording.count(lost, "message"))) lost, and no \(words.leader.one) \(words.byTheEnd)",
          plain,
        ]
    }
    if stretch.isOpen, stretch.isEarlier { return ["No \(words.leader.one) in all that is shown"] }
    let when =
      stretch.isOpen
      ? "from \(words.start(of: stretch)) \(words.end(of: stretch))" : "for \(Wording.length(of: stretch))"
    return [
      "No \(words.leader.one) \(when)\(isLongest && !stretch.isOpen ? ", the longest of several gaps" : "")",
      "No \(words.leader.one) \(when)",
    ]
  }

  /// The fault says more than the count of losses, and less than that there are other gaps.
  func sequels(in words: Wording) -> [String] {
    let all = wordings(in: words)
    return (messages == nil ? all.prefix(1) : all.suffix(1)).map(words.continuing)
  }
}

/// "B is primary of view 2, after at least 92 ms without one."
struct OfficeFilled: Headline {
  let leadership: Leadership
  /// Which has begun before what is told.
  let vacancy: Vacancy

  func wordings(in words: Wording) -> [String] {
    let length = Wording.length(of: vacancy.stretch)
    let any = words.lead.one.hasPrefix("is ") ? "one" : words.leader.withArticle
    return [
      "\(words.leads(leadership)), after \(length) without \(any)",
      "No \(words.leader.one) for \(length)",
    ]
  }
}

/// "H and I coordinate at once for 69 ms."
struct OfficeShared: Headline {
  let shared: SharedLead
  /// Of the most nodes, where those are more.
  let peak: SharedLead?

  func wordings(in words: Wording) -> [String] {
    let more = peak.map { ", \(Wording.count($0.leaders.count, "node")) for \(Wording.length(of: $0.stretch))" }
    let length = Self.length(of: shared.stretch, words) + (more ?? "")
    // Without names, the time of some would be read as all the time in which so many lead.
    let most = peak ?? shared
    return [
      "\(words.opening(shared.leaders)) \(words.lead.many) at once for \(length)",
      "\(Wording.capitalised(Wording.count(most.leaders.count, words.leader))) at once for \(Self.length(of: most.stretch, words))",
    ]
  }

  /// "the last 800 ms", of what only the end of a simulation ends.
  private static func length(of stretch: Stretch, _ words: Wording) -> String {
    let isLast = stretch.isOpen && !stretch.isEarlier && !stretch.isLater && !words.isOfLogs
    return (isLast ? "the last " : "") + Wording.length(of: stretch)
  }
}

/// "D wins with #5, the highest number, at 28.5 ms."
struct OfficeTaken: Headline {
  let leadership: Leadership
  /// Nil where another node has a higher one, and where there are no numbers.
  let highest: HighestTerm?

  func wordings(in words: Wording) -> [String] {
    let rank = highest == nil ? "" : ", the highest \(words.era.one),"
    let term = leadership.term.isKnown ? " with \(words.term(leadership.term))\(rank)" : ""
    return ["\(words.name(leadership.node)) \(words.lead.one)\(term) at \(words.instant(leadership.stretch.from))"]
  }
}

/// "A crashes; 165 ms later B begins a new view: it is next in turn", "A steps down; 4.19 s later B takes the lock."
struct OfficePassed: Headline {
  let old: Leadership
  /// Nil where it has stepped down.
  let outage: Outage?
  let vacancy: Vacancy
  let step: Milestone

  func wordings(in words: Wording) -> [String] {
    let opening = "\(words.name(old.node)) \(outage.map { words.falls($0) } ?? "steps down")"
    return TakesStep(milestone: step).wordings(in: words).map {
      "\(opening); \(Wording.length(of: vacancy.stretch)) later \($0)"
    }
  }

  func title(in words: Wording) -> String? { TakesStep.longest(of: wordings(in: words)) }
}

/// "G becomes coordinator beside I."
struct TakesOffice: Remark {
  let leadership: Leadership
  var overlap: Overlap?
  /// Where it only goes on with what it was before it fell.
  let outage: Outage?
  /// Where the node says itself how it begins.
  let step: Milestone?

  /// Whether a headline says that this node takes over from another, or adds up standstills of which it ends the longest.
  func isSuccession(of headline: any Sentence) -> Bool {
    let costs =
      (headline as? FaultsCost)?.standstills.map(\.stretch) ?? (headline as? FaultsWeakenLeaders)?.weakness.stretches
    if let costs, costs.count > 1 { return costs.max { $0.length < $1.length }?.to == leadership.stretch.from }
    let fall = (headline as? LeaderFalls)?.fall ?? (headline as? OfficeReclaimed)?.fall
    return fall?.next == leadership || step != nil && (headline as? OfficePassed)?.step == step
  }

  func told(in words: Wording) -> Prose {
    let others = overlap?.leaders.filter { $0 != leadership.node } ?? []
    if let step {
      let own = TakesStep(milestone: step).told(in: words)
      if case .steppedDown(let term, _) = leadership.ending, leadership.stretch.length == .zero, term.isKnown,
        term > leadership.term
      {
        return own + say(" It steps down at once: others are\(words.era("in", term)) by now.")
      }
      if others.isEmpty { return own }
      return own + say(" \(words.list(others)) \(others.count == 1 ? words.lead.one : words.lead.many) too.")
    }
    let also = others.isEmpty ? "" : " beside \(words.list(others))"
    if outage != nil {
      let office = "\(words.leader.one)\(words.era("of", leadership.term))"
      return say("", "\(words.name(leadership.node)) comes back as \(office)", also + ".")
    }
    if case .steppedDown = leadership.ending, leadership.stretch.lengths.upperBound == .zero, !words.isOfLogs {
      let office = "\(words.leader.one)\(words.era("of", leadership.term))"
      return say("\(words.name(leadership.node)) becomes \(office), and ", "steps down at once", ".")
    }
    return say(
      "", "\(words.name(leadership.node)) becomes \(others.isEmpty ? "the " : "")\(words.leader.one)", also + ".")
  }
}

/// "A is the primary, but has no majority: B and C still recover".
struct LeadsTheRecovering: Headline {
  let leadership: Leadership
  let recoveries: [Recovery]

  func wordings(in words: Wording) -> [String] {
    let nodes = Set(recoveries.map(\.node)).sorted()
    let (lack, verb) = ("has no \(words.majority)", nodes.count == 1 ? "still recovers" : "still recover")
    return [
      "\(words.name(leadership.node)) is the \(words.leader.one), but \(lack): \(words.list(nodes)) \(verb)",
      "The \(words.leader.one) \(lack): \(Wording.count(nodes.count, "node")) \(verb)",
    ]
  }
}

/// "A is the primary, but has no majority", "A is the primary, but lacks a majority for 120 ms of 600 ms".
struct LeadsTooFew: Headline {
  let leadership: Leadership
  let weakness: Weakness
  let run: Span

  func wordings(in words: Wording) -> [String] {
    let length = weakness.stretches.map(\.length).reduce(Elapsed.zero, +)
    let lack =
      length == run.length ? "has no \(words.majority)" : "lacks a \(words.majority) for \(length) of \(run.length)"
    return [
      "\(words.name(leadership.node)) is the \(words.leader.one), but \(lack)", "The \(words.leader.one) \(lack)",
    ]
  }
}

/// "No holder for 3.35 s, until just after S is back".
struct OfficeAwaitsReturn: Headline {
  let vacancy: Vacancy
  let outage: Outage

  func wordings(in words: Wording) -> [String] {
    let lack = "No \(words.leader.one) for \(Wording.length(of: vacancy.stretch)), until just after"
    return ["\(lack) \(words.name(outage.node)) is back", "\(lack) a restart"]
  }
}
