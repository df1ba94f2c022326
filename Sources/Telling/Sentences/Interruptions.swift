import Dialects
package import Facts
import Timelines

// The sentences of a post-mortem about times without service: what they begin with, and how long they are.

/// A headline whose cause is worth a long line.
protocol CostHeadline: Headline {}

extension CostHeadline {
  func title(in words: Wording) -> String? { wordings(in: words).first { $0.count <= TitleLength.limit - 3 } }
}

/// "A crashes, then a split vote: writes stop for 350 ms", "C comes back and deposes A: writes stop again, for 3.4 s."
struct CauseAndCost: CostHeadline {
  let onset: Onset
  /// The split votes in it.
  let ties: [Election]
  let earlier: [Interruption]
  /// The elections that fail in it, where they are several and most of them lose messages: that draws it out more than its onset.
  let lossy: [Election]
  /// The loss of every majority that it begins with.
  let lapse: Standstill?

  func wordings(in words: Wording) -> [String] {
    let gap = onset.interruption
    let cost =
      "\(words.told(gap.lack))\(earlier.isEmpty ? "" : " again,") for \(Wording.length(of: gap.stretch))"
      + (gap.stretch.isOpen && !gap.stretch.isLater ? ", to the end" : "")
    let causes = onset.told(in: words).map { cause in
      (ties.isEmpty || onset.laterFaults > 0 ? [] : ["\(cause), then \(Wording.some(ties.count, words.tie))"]) + [cause]
    }
    let losses =
      lossy.isEmpty
      ? [] : [Wording.capitalised("\(Wording.count(lossy.count, words.election)) fail amid message loss")]
    return (losses + (jointCauses(in: words) ?? causes ?? [])).map { "\($0): \(cost)" } + [Wording.capitalised(cost)]
  }

  /// "C crashes with A and B out": the last fault is not blamed alone for the loss of a majority. Nil where it is the only one.
  private func jointCauses(in words: Wording) -> [String]? {
    guard let lapse, onset.interruption.trigger.isFault else { return nil }
    let last = onset.outages.isEmpty ? "A cut" : words.fall(onset.outages)
    let others = lapse.outages.filter { !onset.outages.contains($0) }
    let isAmidCut = lapse.cuts.count > (onset.outages.isEmpty ? 1 : 0)
    let all = Wording.capitalised(Wording.count(lapse.outages.count + lapse.cuts.count, "fault")) + " overlap"
    if onset.laterFaults > 0 {
      let begun = lapse.outages.map(\.stretch) + lapse.cuts.map(\.stretch)
      guard begun.contains(where: { $0.from < lapse.stretch.from }) else { return nil }
      let later = (onset.laterOutages.map(\.stretch) + onset.laterCuts.map(\.stretch)).count {
        $0.from > lapse.stretch.from
      }
      let sum = Wording.capitalised(Wording.count(begun.count + later, "fault"))
      return later == 0 ? [all] : ["\(all), then \(Wording.word(later)) more", sum]
    }
    if isAmidCut { return (others.isEmpty && lapse.cuts.count == 1 ? ["\(last) during a cut"] : []) + [all] }
    guard !others.isEmpty else { return nil }
    let absent = [
      words.list(others.map(\.node).sorted()), Wording.count(others.count, onset.outages.isEmpty ? "node" : "other"),
    ]
    return absent.map { "\(last) with \($0) \(others.allSatisfy(\.isDown) ? "down" : "out")" } + [all]
  }
}

/// "Three restarts in turn: writes stop for 3.31 s in all", "Writes stop six times, for 974 ms in all."
struct TotalCost: CostHeadline {
  let interruptions: [Interruption]
  /// Where they are all that is done to the cluster.
  let restarts: RestartsInTurn?
  /// Where each of the interruptions begins with one, and no fault begins in it; else none.
  let handovers: [Handover]
  let outages: [Outage]
  let cuts: [Cut]

  func wordings(in words: Wording) -> [String] {
    let lack = words.told(interruptions[0].lack)
    let goesOn = interruptions.last.map { $0.stretch.isOpen && !$0.stretch.isLater } ?? false
    let sum = "for \(Wording.length(inAll: interruptions.map(\.stretch))) in all"
    let total = sum + (goesOn ? ", and counting" : "")
    let turns = restarts.map { "\(Wording.count($0.outages.count, "restart")) in turn" }
    let plan = turns ?? (handovers.isEmpty ? nil : Wording.count(handovers.count, "handover"))
    let planned = plan.map { ["\($0): \(lack) \(total)"] } ?? []
    let often = Wording.times(interruptions.count)
    // "No primary with a majority twice" would be read as one who has had it twice.
    let plain = interruptions[0].lack == .ableLeader ? "\(often) \(lack), \(total)" : "\(lack) \(often), \(total)"
    let faults = Wording.counts(of: outages, cuts: cuts.count).joined(separator: ", ")
    // They are not what has stopped writes before them.
    let first = (outages.map(\.stretch.from) + cuts.map(\.stretch.from)).min() ?? .never
    let earlier = interruptions.map(\.stretch).reduce(Elapsed.zero) { $1.to <= first ? $0 + $1.length : $0 - $1.length }
    let amid = faults.isEmpty || earlier > .zero ? [] : ["\(faults); \(plain)", "\(faults); \(lack) \(total)"]
    let falls = fallsOfLeaders(in: words).map { "\($0); \(lack) \(total)" }
    // It may begin with a name.
    let causes = words.causes(interruptions.map(\.trigger)).map { "\($0) \(lack) \(total)" }
    return (planned + falls).map(Wording.capitalised) + [causes].compactMap(\.self)
      + (amid + [plain]).map(Wording.capitalised)
  }

  /// "Leaders crash six times", where most of the time is lost to that and other faults are few or short; else nothing.
  private func fallsOfLeaders(in words: Wording) -> [String] {
    func sum(_ stretches: [Stretch]) -> Elapsed { stretches.reduce(.zero) { $0 + $1.length } }
    let (falls, gaps) = (outages.filter { $0.ledTerm != nil }, interruptions.map(\.stretch))
    let caused = gaps.filter { gap in
      let fall = falls[falls.partitioningIndex { $0.stretch.from >= gap.from }...].first
      return fall.map { ($0.stretch.from - gap.from) * 4 < gap.length } ?? false
    }
    guard falls.count > 1, !falls.contains(where: { $0.kind == .stop }), falls.count * 3 >= outages.count * 2,
      sum(caused) * 5 >= sum(gaps) * 4,
      sum(cuts.map(\.stretch)) * 5 < sum(gaps)
    else { return [] }
    let deeds = Set(falls.map { words.falls($0, count: 2) }).count == 1 ? words.falls(falls[0], count: 2) : "fail"
    return ["\(words.leader.many) \(deeds) \(Wording.times(falls.count))"]
  }
}

/// "Four crashes; three elections fail: no leader in 2 s."
struct NeverStarts: CostHeadline {
  let interruption: Interruption
  let failed: [Election]
  let outages: [Outage]
  let cuts: [Cut]

  func wordings(in words: Wording) -> [String] {
    let gap = interruption.stretch
    let tries =
      failed.isEmpty ? "" : "\(Wording.count(failed.count, words.election)) \(failed.count == 1 ? "fails" : "fail"): "
    let cost = "\(tries)no \(words.leader.one) in \(gap.isLater ? "the first " : "")\(gap.length)"
    let faults = Wording.counts(of: outages, cuts: cuts.count).joined(separator: ", ")
    return ((faults.isEmpty ? [] : ["\(faults); \(cost)"]) + [cost]).map(Wording.capitalised)
  }
}

/// "Three restarts in turn: the slowest handover takes 2 ms."
struct CostOfHandovers: CostHeadline {
  let restarts: RestartsInTurn
  let slowest: Succession

  func wordings(in words: Wording) -> [String] {
    let opening = Wording.capitalised("\(Wording.count(restarts.outages.count, "restart")) in turn")
    let which = ["only", "slower", "slowest"][min(restarts.handovers.count, 3) - 1]
    return ["\(opening): the \(which) handover takes \(Wording.length(of: slowest.stretch))"]
  }
}

/// "A appears cut off: two masters for at least 6 s."
struct CutMakesRivals: Headline {
  let cut: Cut
  let overlap: Overlap

  func wordings(in words: Wording) -> [String] {
    let cost = "\(Wording.count(overlap.leaders.count, words.leader)) for \(words.length(of: [overlap]))"
    return [
      "\(words.name(overlap.leaders[0])) \(cut.provenance == .logged ? "is" : "appears") cut off: \(cost)",
      Wording.capitalised(cost),
    ]
  }
}

/// What an interruption begins with, as part of a sentence.
struct Onset: Sentence {
  let interruption: Interruption
  /// Those of its trigger, with others of their kind that begin as good as at once.
  let outages: [Outage]
  /// The leader whom the cut of its trigger leaves without a majority.
  let cutOff: Leadership?
  let returning: Return?
  let handover: Handover?
  /// The election for whose term the leader steps down, or its followers leave it.
  let election: Election?
  /// Those that begin later in it: the first is not to be blamed for all of its length.
  let laterOutages: [Outage]
  let laterCuts: [Cut]

  var laterFaults: Int { laterOutages.count + laterCuts.count }

  /// Nil where nothing is seen.
  func told(in words: Wording) -> String? {
    let link =
      (laterOutages.map(\.stretch) + laterCuts.map(\.stretch)).contains { $0.from == interruption.stretch.from }
      ? "with" : "then"
    var later = Wording.count(laterFaults, interruption.trigger.isFault ? "more fault" : "fault")
    if laterFaults > 1, laterCuts.isEmpty, laterOutages.allSatisfy({ $0.kind == .crash && $0.provenance == .logged }) {
      let more = outages.first?.kind == .crash ? "more " : ""
      later = Wording.count(laterFaults, more + "crash", plural: more + "crashes")
    }
    if laterFaults == 1, link == "then" {
      let cut = interruption.trigger.cuts.isEmpty ? "a cut" : "another cut"
      let deed = laterOutages.first.map {
        (outages.isEmpty && $0.node == cutOff?.node ? "" : words.name($0.node) + " ") + words.falls($0)
      }
      let isAgain = outages.map(\.node) == laterOutages.map(\.node) && outages.first?.kind == laterOutages.first?.kind
      later = deed.map { isAgain ? "again" : $0 } ?? cut
    }
    return beginning(in: words).map { laterFaults == 0 ? $0 : "\($0), \(link) \(later)" }
  }

  private func beginning(in words: Wording) -> String? {
    if !outages.isEmpty { return words.fall(outages) }
    if let cut = interruption.trigger.cuts.first {
      let verb = cut.provenance == .logged ? "is" : "appears"
      return cutOff.map { "\(words.name($0.node)) \(verb) cut off" } ?? "The network \(verb) cut"
    }
    if let stall = interruption.trigger.stall { return words.told(stall) }
    let higher = election.map { "\(words.possessive($0.candidacies[0].node)) higher \(words.era.one)" }
    guard let name = interruption.trigger.fallen.map({ words.name($0.node) }) else {
      return higher.map { "\($0) costs the \(words.leader.one) its \(words.majority)" }
    }
    if let handover { return "\(name) hands over to \(words.name(handover.successor))" }
    if let returning { return "\(words.name(returning.node)) comes back and deposes \(name)" }
    let isDeposed = !words.isOfLogs && interruption.trigger.fallen?.isDeposed == true
    return higher.map { "\($0) deposes \(name)" } ?? "\(name) \(isDeposed ? "is deposed" : "steps down")"
  }
}

/// "E crashes: writes stop for 189 ms, until B leads t2", of one among many.
struct Interrupts: Remark {
  let onset: Onset
  /// False where the step before tells what it begins with.
  var tellsOnset = true

  func told(in words: Wording) -> Prose {
    let gap = onset.interruption
    let cost = "\(words.told(gap.lack)) for \(Wording.length(of: gap.stretch))"
    let next = gap.next.flatMap { $0.stretch.from == gap.stretch.to ? ", until \(words.leads($0))" : nil }
    let end = (next ?? (gap.stretch.isOpen && !gap.stretch.isLater ? ", to the end" : "")) + "."
    return (tellsOnset ? onset.told(in: words) : nil).map { say("", $0, ": \(cost)\(end)") }
      ?? say("", Wording.capitalised(cost), end)
  }
}

/// "189 ms: E crashes; B leads t2", beside the bar of an interruption.
struct SurveysGap: Remark {
  let onset: Onset
  /// For which its leader has made way.
  let stop: Outage?

  func told(in words: Wording) -> Prose {
    let gap = onset.interruption
    let end = gap.next.map { words.leads($0) } ?? (gap.stretch.isOpen ? "not over by the end" : nil)
    let reason = stop.flatMap { onset.laterFaults == 0 ? " and \(words.falls($0))" : nil } ?? ""
    let parts = [onset.told(in: words).map { $0 + reason }, end].compactMap(\.self)
    return say("", Wording.length(of: gap.stretch), parts.isEmpty ? "" : ": " + parts.joined(separator: "; "))
  }
}

/// "Four shorter gaps from here on: writes stop for 700 ms in all."
struct MoreInterruptions: Remark {
  let interruptions: [Interruption]

  func told(in words: Wording) -> Prose {
    let length = Wording.length(inAll: interruptions.map(\.stretch)) + (interruptions.count > 1 ? " in all" : "")
    return say(
      "", Wording.capitalised(Wording.count(interruptions.count, "shorter gap")),
      " from here on: \(words.told(interruptions[0].lack)) for \(length).")
  }
}

/// "A crashes as leader of t1. It is away for 300 ms."
struct GoesAndComesBack: Remark {
  let down: GoesDown

  func told(in words: Wording) -> Prose {
    down.told(in: words) + say(words.end(of: down.outage))
  }
}

/// "The start-up takes 1.53 s, with two crashes and one cut. Then B leads t2."
struct StartsAmidFaults: Remark {
  let vacancy: Vacancy
  let leadership: Leadership
  /// Those that begin before it.
  let outages: [Outage]
  let cuts: [Cut]

  func told(in words: Wording) -> Prose {
    let faults = Wording.join(Wording.counts(of: outages, cuts: cuts.count))
    return say(
      "", "The start-up takes \(Wording.length(of: vacancy.stretch))",
      ", with \(faults). Then \(words.leads(leadership)).")
  }
}

/// "A is cut off as leader of t2. The cut lasts 15 ms."
struct IsBrieflyCutOff: Remark {
  let division: Division
  let leader: Leadership

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(leader.node)) is cut off",
      " as \(words.leader.one)\(words.era("of", leader.term)). The cut lasts \(Wording.length(of: division.cut.stretch))."
    )
  }
}

/// "Three cuts end at once."
struct CutsEnd: Remark {
  let cuts: [Cut]

  func told(in words: Wording) -> Prose {
    say("", Wording.capitalised("\(Wording.count(cuts.count, "cut")) end"), " at once.")
  }
}

/// "A hands over to B, which leads t3 after 2 ms."
struct PassesLead: Remark {
  let succession: Succession

  func told(in words: Wording) -> Prose {
    let (stretch, handover, next) = (succession.stretch, succession.handover, succession.new)
    let when = stretch.lengths.upperBound == .zero ? "at once" : "after \(Wording.delay(stretch))"
    return say(
      "", "\(words.name(handover.node)) hands over to \(words.name(next.node))",
      ", which \(words.lead.one)\(words.era("", next.term)) \(when).")
  }
}

/// "With B and C down, no node reaches a majority."
struct LosesMajority: Remark {
  let lapse: Standstill
  /// Under way as it begins: those nodes run, and do not count.
  var recoveries: [Recovery] = []

  func told(in words: Wording) -> Prose {
    let byState = Dictionary(grouping: lapse.outages) { words.isOfLogs ? "silent" : $0.isDown ? "down" : "paused" }
    let absent = byState.sorted { $0.key < $1.key }.map { "\(words.list(Set($1.map(\.node)).sorted())) \($0)" }
    let recovering = recoveries.isEmpty ? [] : ["\(words.list(recoveries.map(\.node).sorted())) still recovering"]
    let faults = absent + recovering + (lapse.cuts.isEmpty ? [] : ["the network cut"])
    let opening = faults.isEmpty ? "Now " : "With \(faults.joined(separator: ", and ")), "
    return say(opening, "no node reaches a \(words.majority)", ".")
  }
}

/// "B, C and D crash, C as leader."
struct GoDownTogether: Remark {
  /// Of one kind, in order of time.
  let outages: [Outage]
  /// Whether another remark tells that one more falls at that instant.
  var areOthers = false

  func told(in words: Wording) -> Prose {
    let leader = outages.first { $0.ledTerm != nil }.map { ", \(words.name($0.node)) as \(words.leader.one)" }
    let lasting = outages.filter { $0.isDown && $0.stretch.isOpen && !$0.stretch.isLater }.map(\.node).sorted()
    var who: String { lasting.count > 1 && lasting.count == outages.count ? "They" : words.opening(lasting) }
    let fate = lasting.isEmpty ? "" : " \(who) \(lasting.count == 1 ? "is" : "are") not back by the end."
    return say("", words.fall(outages, areOthers: areOthers), (leader ?? "") + "." + fate)
  }
}

/// "A, B and C stop in turn, for 3 s in all. E goes on leading."
struct PassInTurn: Remark {
  /// Of one kind, each over before the next.
  let outages: [Outage]
  let leadership: Leadership

  func told(in words: Wording) -> Prose {
    let length = Wording.length(inAll: outages.map(\.stretch))
    return say(
      "", "\(words.fall(outages)) in turn", ", for \(length) in all. \(words.name(leadership.node)) goes on leading.")
  }
}

/// "A steps down, and stops 350 ms later."
struct StepsDownAndStops: Remark {
  let leadership: Leadership
  let outage: Outage

  func told(in words: Wording) -> Prose {
    let delay = Wording.length(leadership.stretch.finish, outage.stretch.start)
    return say(
      "", "\(words.name(outage.node)) steps down",
      ", and \(words.falls(outage)) \(delay) later.\(words.end(of: outage))")
  }
}

/// "A steps down by itself: it hears no majority."
struct MissesMajority: Remark {
  let leadership: Leadership

  func told(in words: Wording) -> Prose {
    say("", "\(words.name(leadership.node)) steps down", " by itself: it hears no \(words.majority).")
  }
}

/// "28 ms after the cut has ended, C answers A’s heartbeat with t3: the higher term deposes A."
struct DeposesOnReturn: Remark {
  let returning: Return

  func told(in words: Wording) -> Prose {
    let (lead, cut) = (returning.deposed, returning.cut)
    let isTimed = cut.provenance == .logged && cut.stretch.to < lead.stretch.to
    let opening = isTimed ? "\(lead.stretch.to - cut.stretch.to) after the cut has ended, " : "After the cut, "
    return say(
      "\(opening)\(words.carrying(returning.message, ending: lead)): ",
      "the higher \(words.era.one) deposes \(words.name(lead.node))", ".")
  }
}

extension Wording {
  /// "writes stop", "no leader".
  func told(_ lack: Interruption.Lack) -> String {
    switch lack {
    case .writes: "writes stop"
    case .leader: "no \(leader.one)"
    case .ableLeader: "no \(leader.one) with a \(majority)"
    }
  }

  /// " It is away for 300 ms."; nothing where its end is not seen.
  fileprivate func end(of outage: Outage) -> String {
    outage.stretch.isOpen
      ? "" : " \(outage.kind == .pause ? "The pause lasts" : "It is away for") \(Self.length(of: outage.stretch))."
  }

  /// Logs without terms tell only a lower bound of it.
  package func length(of overlaps: [Overlap]) -> String {
    let stretches = overlaps.map(\.stretch)
    if !isOfLogs || overlaps.allSatisfy({ $0.terms.allSatisfy(\.isKnown) }) { return Self.length(inAll: stretches) }
    return "at least \(stretches.reduce(Elapsed.zero) { $0 + $1.lengths.lowerBound })"
  }

  /// "A crashes (OOM killed)", where the timeline gives a reason.
  func fall(withReason outage: Outage) -> String {
    let reason = outage.reason == .empty ? "" : text(outage.reason, limit: 60).trimmingPrefix("stopped: ")
    // Importers fill in the action where nobody gives a reason.
    let isNews =
      !reason.allSatisfy(\.isWhitespace) && !["kill", "crash", "pause", "exited", "stopped"].contains(reason)
    return "\(name(outage.node)) \(falls(outage))\(isNews ? " (\(reason))" : "")"
  }

  /// "A crashes", "A and B fall silent", of outages of one kind.
  fileprivate func fall(_ outages: [Outage], areOthers: Bool = false) -> String {
    let nodes = Set(outages.map(\.node)).sorted()
    let who = areOthers && !isNamed(nodes) ? Self.capitalised(Self.count(nodes.count, "other node")) : opening(nodes)
    return "\(who) \(falls(outages[0], count: nodes.count))"
  }
}
