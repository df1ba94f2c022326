import Dialects
import Facts
import Timelines

/// "The cut. C is parted from A and B", "One-way cut. Nothing from A reaches B and C."
struct NetworkCut: Remark {
  let cut: Cut
  /// Which one it is; nil where there is no other.
  let place: Count?
  /// Whether nobody led, in a run that has leaders.
  let isLeaderless: Bool
  /// Whether no node is left out of what is told, so that any may be spoken of.
  var isOfAll = true
  /// The time without any majority that begins with it.
  var lapse: Standstill?
  /// Of the only node that proposes.
  var predicament: Predicament?

  func told(in words: Wording) -> Prose {
    let targets = cut.sides.dropFirst().flatMap { $0 }
    let sources = cut.sides.first ?? []
    /// "the other five", where the nodes `beside` them are named and there are no more.
    func others(_ nodes: [NodeID], beside: [NodeID]) -> String? {
      let areAll = isOfAll && !words.isNamed(nodes) && words.isNamed(beside) && !words.leavesOutNodes(cut.sides)
      return areAll ? "the other \(Wording.word(nodes.count))" : nil
    }
    if cut.oneWay, let few = smallerSide(words) {
      let (named, rest) = (
        words.names(few, "or"), Wording.word(cut.sides.joined().count - few.count)
      )
      let ends = few == sources.sorted() ? (named, "the other \(rest)") : ("the other \(rest)", named)
      return say("", words.opening(of: cut, place), " Nothing from \(ends.0) reaches \(ends.1).\(consequence(words))")
    }
    let who = others(sources, beside: targets) ?? words.list(sources, "or")
    let whom =
      others(targets, beside: sources)
      ?? (words.isNamed(targets) ? words.list(targets, "or") : Wording.count(targets.count, "other"))
    let text =
      cut.oneWay
      ? " Nothing from \(who) reaches \(whom)."
      : " \(parting(words))\(predicament.map { ", " + $0.told(in: words) } ?? "")\(isLeaderless && lapse == nil ? ", with no \(words.leader.one)" : "")."
    return say("", words.opening(of: cut, place), text + consequence(words))
  }

  private func consequence(_ words: Wording) -> String {
    lapse == nil ? "" : " No node reaches a \(words.majority) now."
  }

  /// Of two sides that have all nodes, and too many or too long names for a list: a picture may have no wall to tell who is where.
  private func smallerSide(_ words: Wording) -> [NodeID]? {
    guard isOfAll, cut.sides.count == 2, !words.leavesOutNodes(cut.sides), !cut.sides.contains(where: words.isNamed),
      let few = cut.sides.min(by: { $0.count < $1.count })?.sorted(), few.count <= 4
    else { return nil }
    return ((words.isOfLogs || cut.oneWay ? 25 : 0)...80).contains(words.members(few).count) ? few : nil
  }

  /// "A and C are parted from four others"; three sides and more in braces.
  private func parting(_ words: Wording) -> String {
    let sides = cut.sides.map { $0.sorted() }.sorted { $0.count < $1.count }
    if let few = smallerSide(words) {
      return "\(words.names(few)) are parted from the other \(Wording.word(sides[1].count))"
    }
    guard isOfAll, sides.count == 2, words.isNamed(sides[0]), words.isNamed(sides[1]) || !words.leavesOutNodes(sides)
    else {
      return Wording.capitalised(words.sides(cut.sides))
    }
    let others = words.isNamed(sides[1]) ? words.list(sides[1]) : "the other \(Wording.word(sides[1].count))"
    return "\(words.opening(sides[0])) \(sides[0].count == 1 ? "is" : "are") parted from \(others)"
  }
}

/// "The cut. A still reaches B, two of three, so A keeps leading", "The cut. A, leader of t1, is alone: no majority."
struct LeaderCut: Remark {
  let division: Division
  /// Which cut it is; nil where there is no other.
  let place: Count?
  let leader: Leadership
  let majority: Majority
  /// Those in force: the leader’s messages may then arrive where no answers come from.
  var oneWayCuts: [Cut] = []

  func told(in words: Wording) -> Prose {
    let opening = words.opening(of: division.cut, place)
    let name = words.name(leader.node)
    let others = division.reach.filter { $0 != leader.node }
    let share = majority.isKnown ? ", \(words.share(division.reach.count, of: majority))" : ""
    if division.reachesMajority {
      let keeps = division.keepsMajority && majority.isKnown ? ", so \(name) keeps leading" : ""
      if others.isEmpty { return say("", opening, " \(name) is a quorum by itself\(share)\(keeps).") }
      let whom = words.isNamed(others) ? words.list(others) : Wording.count(others.count, "other")
      let share = words.isNamed(others) || share.isEmpty ? share : ", together\(share.dropFirst())"
      return say("", opening, " \(name) still reaches \(whom)\(share)\(keeps).")
    }
    let isAlone = division.cut.sides.contains([leader.node])
    let (nobody, among) = division.reachesNonVoters ? ("no other voter", " among the voters") : ("nobody", "")
    let verb = oneWayCuts.isEmpty ? "reaches" : "gets answers from"
    let reach =
      others.isEmpty ? isAlone ? "is alone" : "\(verb) \(nobody)" : "\(verb) only \(words.list(others))\(among)\(share)"
    // Whoever proposes leads nobody.
    let office = words.dialect.capabilities.has(.decree) ? "proposer" : words.leader.one
    return say(
      "", opening,
      " \(name), \(office)\(words.era("of", leader.term)), \(reach)\(majority.isKnown ? ": no majority" : "").")
  }
}

/// "A steps down 28 ms after the heal: C answers its heartbeat with t3", "Healed. C answers …, and A steps down."
struct HealedWithNews: Remark {
  let cut: Cut
  let leader: Leadership
  let message: Message
  /// Whether another cut began as this one ended: then nothing was healed.
  var isReplaced = false
  /// The pause from which the leader wakes to the news: then the heal does not say when it steps down.
  var pause: Outage?

  func told(in words: Wording) -> Prose {
    let since = Stretch(cut.stretch.finish, leader.stretch.finish)
    let news = words.carrying(message, ending: leader)
    let name = words.name(leader.node)
    if isReplaced { return say("The cut has given way to another. ", news, ", and \(name) steps down.") }
    let cause = words.carrying(message, ending: leader, isNamed: true)
    if pause != nil { return say("", "\(name) wakes and steps down", ": \(cause).") }
    if since.length == .zero { return say("", words.healed(cut), " \(news), and \(name) steps down.") }
    let heal = words.heal(of: cut, before: leader.stretch.to)
    return say("", "\(name) steps down", " \(Wording.delay(since)) after \(heal): \(cause).")
  }
}

/// "Healed. The cut lasted 400 ms", "Healed. The second cut lasted 400 ms."
struct Healed: Remark {
  let cut: Cut
  /// Which one it is; nil where there is no other.
  let place: Count?
  /// Whether another cut began as this one ended: then nothing was healed.
  var isReplaced = false

  /// Whether the network is known to be whole after it.
  func isComplete(in words: Wording) -> Bool {
    !isReplaced && cut.provenance == .logged && words.cuts(outlasting: cut).isEmpty
  }

  func told(in words: Wording) -> Prose {
    let end = isReplaced ? "One cut gives way to another." : words.healed(cut)
    let subject =
      isReplaced || words.cuts(outlasting: cut).isEmpty || cut.provenance != .logged
      ? "The \(words.ordinal(place))cut" : "It"
    if cut.stretch.mayBeginBeforeLogs, cut.stretch.lengths.lowerBound == .zero { return say("", end, "") }
    return say("", end, " \(subject) lasted \(Wording.length(of: cut.stretch)).")
  }
}

/// "Healed. The two cuts lasted 224 ms and 69 ms."
struct HealTogether: Remark {
  /// In the order of their beginnings.
  let cuts: [Cut]

  func told(in words: Wording) -> Prose {
    let lengths = cuts.map { Wording.length(of: $0.stretch) }
    let lasted = Set(lengths).count == 1 ? "each lasted \(lengths[0])" : "lasted \(Wording.join(lengths))"
    return say("", words.healed(cuts[0]), " The \(Wording.count(cuts.count, "cut")) \(lasted).")
  }
}

/// "A’s clock runs at 155 % from here on", "A’s clock runs at 90 % for 300 ms", "A’s clock is 30 ms behind already."
struct ClockGoesWrong: Remark {
  let clock: ClockFault

  func told(in words: Wording) -> Prose {
    let stretch = clock.stretch
    if stretch.isEarlier {
      let end = stretch.isOpen ? "" : ", until \(words.instant(stretch.to))"
      return say("", words.goesWrong(clock), " already\(end).")
    }
    let span = stretch.isOpen ? "from here on" : "for \(Wording.length(of: stretch))"
    return say("", words.goesWrong(clock), " \(span).")
  }
}

/// "Two more cuts from here on."
struct MoreCuts: Remark {
  let cuts: Count

  func told(in words: Wording) -> Prose {
    say("", Wording.capitalised(Wording.count(cuts.number, "more cut")), " from here on.")
  }
}

/// "A crashes as leader of t1. It stays down."
struct GoesDown: Remark {
  let outage: Outage
  /// Whether it takes part no more, so that nobody expects it back.
  let hasLeft: Bool
  /// Where the crash names that as its reason.
  var fullDisk: DiskFault?
  /// Whether it says that the node stays down, where it does.
  var tellsFate = true
  /// What it holds itself to lead, where it is paused since before what is told.
  var lead: Leadership?

  func told(in words: Wording) -> Prose {
    let name = words.name(outage.node)
    // Whoever proposes leads nobody.
    let office = words.dialect.capabilities.has(.decree) ? "" : " as \(words.leader.one)"
    let led = outage.ledTerm.map { office + words.era(office.isEmpty ? "in" : "of", $0) } ?? ""
    // Without its own log, nothing may tell that it is back.
    let lasting = outage.provenance == .logged ? " It is still down at the end." : " No line shows it back."
    let fate = outage.stretch.isOpen && !outage.stretch.isLater && !hasLeft ? lasting : ""
    switch (outage.kind, outage.provenance) {
    case _ where outage.stretch.isEarlier:
      let believes = lead.map { ",\(office)\(words.era("of", $0.term))" }
      return say("", "\(name) \(words.state(in: outage))", " already\(office.isEmpty ? "" : believes ?? "").")
    case _ where outage.isFromStart:
      return say("", "\(name) is down", fate.isEmpty ? " from the start." : " throughout.")
    case (.crash, .logged), (.stop, _):
      return say(
        "", words.fall(withReason: outage),
        "\(led)\(fullDisk == nil ? "" : ": its disk is full").\(tellsFate ? fate : "")")
    case (.crash, _):
      if outage.stretch.isLater { return say("", "\(name) \(words.falls(outage))", "\(led).") }
      let after = outage.stretch.isOpen ? ": its log says no more" : ""
      return say("", "\(name) falls silent", "\(led)\(after).")
    case (.pause, _): return say("", words.fall(withReason: outage), "\(led).")
    }
  }
}

/// "C and D are down already."
struct OutAlready: Remark {
  /// Of one state, dated before what is told.
  let outages: [Outage]

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.opening(outages.map(\.node).sorted())) \(words.state(in: outages[0], count: outages.count))",
      " already.")
  }
}

extension Wording {
  /// "after 500 ms" or "at once": when a node is back from an outage. Logs may have both ends within one stamp.
  func time(after outage: Stretch) -> String {
    outage.length == .zero && !outage.isEarlier && !isOfLogs ? "at once" : "after \(Self.length(of: outage))"
  }
}

/// "A is back after 500 ms", "A wakes after 500 ms", "A is heard again after 500 ms", where only logs tell.
struct ComesBack: Remark {
  let outage: Outage

  func told(in words: Wording) -> Prose {
    let verb = outage.kind == .pause ? "wakes" : outage.provenance == .logged ? "is back" : "is heard again"
    return say("", "\(words.name(outage.node)) \(verb)", " \(words.time(after: outage.stretch)).")
  }
}

/// "B, C and D are back after 4 s", "B and C wake after 200 ms and 300 ms", "B, C and D wake after 200 to 300 ms."
struct ComeBackTogether: Remark {
  /// Two at least; all pauses or none.
  let outages: [Outage]

  func told(in words: Wording) -> Prose {
    let areLogged = outages.allSatisfy { $0.provenance == .logged }
    let verb = outages[0].kind == .pause ? "wake" : areLogged ? "are back" : "are heard again"
    let (stretches, lengths) = (outages.map(\.stretch), outages.map(\.stretch.length).sorted())
    let areExact = !words.isOfLogs && !stretches.contains(where: \.isEarlier) && lengths[0] > .zero
    let isPair = lengths.count == 2 && lengths[0].description != lengths[1].description
    let span = isPair ? "\(lengths[0]) and \(lengths[1])" : Wording.span(lengths[0]...lengths[lengths.count - 1])
    let length = Set(stretches).count == 1 ? " \(words.time(after: stretches[0]))" : areExact ? " after \(span)" : ""
    // Names come in the order of the lengths that are told.
    let nodes = outages.sorted {
      areExact ? ($0.stretch.length, $0.node) < ($1.stretch.length, $1.node) : $0.node < $1.node
    }
    return say("", "\(words.opening(nodes.map(\.node))) \(verb)", "\(length).")
  }
}

/// "A wakes as leader of t1, but B leads t2 by now."
struct WakesOutlived: Remark {
  let outage: Outage
  let leader: Leadership

  func told(in words: Wording) -> Prose {
    let now = "\(words.name(leader.node)) \(words.lead.one)\(words.era("", leader.term))"
    let news = leader.stretch.from < outage.stretch.from ? "and \(now) too" : "but \(now) by now"
    return say(
      "", "\(words.name(outage.node)) wakes",
      " as \(words.leader.one)\(words.era("of", outage.ledTerm ?? .unknown)), \(news).")
  }
}

/// "Two more outages from here on, of B and C."
struct MoreOutages: Remark {
  let outages: [Outage]

  func told(in words: Wording) -> Prose {
    let more = Wording.capitalised(Wording.count(outages.count, "more outage"))
    return say("", more, " from here on, of \(words.list(Array(Set(outages.map(\.node))).sorted())).")
  }
}

/// "C’s “vote” to A is lost", "C’s “vote” to A is refused", in a run about which little else can be said.
struct MessageLost: Remark {
  let message: Message
  let loss: Loss
  /// Later ones of the same sender and type that die at a cut as it does, each to another node.
  var likes: [MessageLost] = []

  func told(in words: Wording) -> Prose {
    let type = words.type(of: message, limit: 24)
    let what = "\(words.possessive(message.source)) \(type.isEmpty ? "message" : "“\(type)”")"
    let others =
      likes.isEmpty
      ? ""
      : ", as \(likes.count == 1 ? "does that" : "do those") to \(words.names(likes.map(\.message.target).sorted()))"
    return say("\(what) to \(words.name(message.target)) ", words.fate(loss.cause, of: 1), "\(others).")
  }
}
