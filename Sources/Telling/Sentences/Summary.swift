import Dialects
import Facts
import Timelines

/// What was done to a run: liars, crashes, stops, pauses, cuts and lost messages, as parts of a sentence.
struct Troubles: Sentence {
  let liars: [LiarCount]
  /// Who would have lied, and had no occasion.
  let idle: [IdleLiar]
  var outages: [Outage]
  var cuts: [Cut]
  let clocks: [ClockFault]
  let messages: MessageCounts
  var isColdStart: Bool
  /// Where somebody lies and nothing is signed.
  let unsigned: Unsigned?
  let adversary: Adversary?
  /// Crashes, stops and pauses of nodes that are left out; nil for none.
  let leftOut: Count?
  /// Whether it says when a node that has crashed is back.
  var tellsReturn = true

  /// Those that began in view.
  private func outages(_ kind: Outage.Kind) -> [Outage] { outages.filter { $0.kind == kind && !$0.stretch.isEarlier } }
  /// Who was out when the part that is told begins.
  private var earlier: [Outage] { outages.filter(\.stretch.isEarlier) }

  /// Whether the phrase begins with the name of a node, which keeps its spelling.
  var openWithName: Bool {
    // In the order in which they are told: of each kind one is named, and several are counted.
    if unsigned != nil || adversary != nil { return false }
    if !liars.isEmpty { return liars.count == 1 }
    if !idle.isEmpty { return idle.count <= 3 }
    let kinds = [Outage.Kind.crash, .stop, .pause].map(outages) + [earlier]
    if let first = kinds.first(where: { !$0.isEmpty }) { return first.count == 1 }
    return cuts.isEmpty && clocks.count == 1
  }

  /// Every trouble described; empty when there is none.
  func phrases(in words: Wording) -> [String] {
    var phrases = [words.lies(of: liars)].compactMap { $0 }
    if unsigned != nil { phrases.insert("nothing is signed", at: 0) }
    if let adversary { phrases.insert(words.told(adversary), at: 0) }
    if !idle.isEmpty { phrases.append("\(words.list(idle.map(\.node))) would lie, and had no occasion") }
    for kind in [Outage.Kind.crash, .stop, .pause] {
      let outages = outages(kind)
      if outages.count == 1 { phrases.append(phrase(for: outages[0], words)) }
      if outages.count > 1 { phrases.append(count(of: outages, kind)) }
    }
    if earlier.count == 1 { phrases.append(phrase(for: earlier[0], words)) }
    if earlier.count > 1 { phrases.append(earlierCount) }
    if cuts.count == 1 { phrases.append(phrase(for: cuts[0], words)) }
    if cuts.count > 1 { phrases.append(cutCount) }
    if clocks.count == 1 { phrases.append(words.goesWrong(clocks[0])) }
    if clocks.count > 1 { phrases.append(clockCount) }
    phrases += leftOutCount
    if messages.lost(to: .loss) > 0 {
      let lost = strays
      // Some that a part of a run loses were sent before it.
      let which =
        words.isOfPart
        ? Wording.count(lost, "message")
        : messages.sent == 1 ? "the only message" : "\(Wording.share(lost, of: messages.sent)) messages"
      phrases.append("\(which) \(lost == 1 ? "is" : "are") \(fateOfStrays)")
    }
    if messages.duplicated > 0 {
      phrases.append(
        "\(Wording.count(messages.duplicated, "message")) \(messages.duplicated == 1 ? "arrives" : "arrive") again")
    }
    return phrases
  }

  /// The messages that die at a cut, or at a node that is down. That is no trouble of its own.
  private var doomed: Int { messages.lost(to: .partition) + messages.lost(to: .down) }
  /// The other lost ones, which the legend of a picture calls so.
  private var strays: Int { messages.lostInAll - messages.lost(to: .refused) - doomed }

  /// "lost"; beside those that faults stop, "lost besides" after words on these faults, and else "lost, and 83 more at a cut" or "lost on
  /// the way".
  private var fateOfStrays: String {
    let lost = "lost" + (messages.lost(to: .byzantine) > 0 ? " or withheld" : "")
    guard doomed > 0 else { return lost }
    guard isOnTheWay else { return lost + " besides" }
    let stopped = messages.lost(to: .partition)
    return lost + (stopped > 0 ? ", and \(Wording.word(stopped)) more at a cut" : " on the way")
  }

  /// Whether nothing was done to nodes or the network but to single messages.
  var isOnTheWay: Bool {
    liars.isEmpty && idle.isEmpty && outages.isEmpty && cuts.isEmpty && clocks.isEmpty && adversary == nil
      && leftOut == nil
  }

  /// What was done to nodes, clocks and the network, counted.
  var faultCounts: [String] {
    var counts = [Outage.Kind.crash, .stop, .pause].compactMap { kind -> String? in
      let outages = outages(kind)
      return outages.isEmpty ? nil : count(of: outages, kind)
    }
    if !earlier.isEmpty { counts.append(earlierCount) }
    if !cuts.isEmpty { counts.append(cutCount) }
    if !clocks.isEmpty { counts.append(clockCount) }
    return counts + leftOutCount
  }

  /// Every trouble counted, where descriptions would take too much room.
  var counts: [String] {
    var counts = faultCounts.map { $0 == cutCount ? measuredCut ?? $0 : $0 }
    if let adversary { counts.append("\(Wording.count(adversary.count, "message")) held back") }
    let lost = strays == 0 && counts.isEmpty ? doomed : strays
    if lost > 0 { counts.append("\(Wording.count(lost, "message")) \(strays > 0 ? fateOfStrays : "lost")") }
    if messages.duplicated > 0 {
      counts.append(
        (lost > 0 ? Wording.word(messages.duplicated) : Wording.count(messages.duplicated, "message")) + " duplicated")
    }
    return counts
  }

  private var leftOutCount: [String] { leftOut.map { ["\(Wording.count($0.number, "outage")) elsewhere"] } ?? [] }

  private var earlierCount: String {
    let state = earlier.contains { $0.kind == .pause } ? "out" : "down"
    let doubt = earlier.contains { $0.stretch.begins != nil } ? "perhaps " : ""
    return Wording.count(earlier.count, "node") + " \(doubt)\(state) already"
  }

  private var clockCount: String {
    let nodes = Set(clocks.map(\.node)).count
    // How far is too far, only the protocol knows.
    let offsets = clocks.compactMap { $0.offset.map { Elapsed(microseconds: abs($0.microseconds)) } }
    if offsets.count == clocks.count, let most = offsets.max() {
      return "\(Wording.count(nodes, "clock")) \(nodes == 1 ? "is" : "are") up to \(most) off"
    }
    let verb = clocks.allSatisfy(\.stretch.isEarlier) ? (nodes == 1 ? "is" : "are") : nodes == 1 ? "goes" : "go"
    return "\(Wording.count(nodes, "clock")) \(verb) wrong"
  }

  private var cutCount: String {
    let inferred = cuts.allSatisfy { $0.provenance != .logged } ? "apparent " : ""
    return Wording.count(cuts.count, "\(inferred)network cut")
  }

  /// "one cut of 440 ms"; nil where there are several, or its length is not known.
  private var measuredCut: String? {
    guard cuts.count == 1, cuts[0].provenance == .logged, case let stretch = cuts[0].stretch, !stretch.isOpen,
      !stretch.isEarlier, !stretch.isLater, stretch.begins ?? stretch.ends == nil
    else { return nil }
    return "one cut of \(Wording.length(of: stretch))"
  }

  private func count(of outages: [Outage], _ kind: Outage.Kind) -> String {
    if outages.contains(where: \.stretch.mayBeginLater) {
      let all =
        kind == .crash
        ? Wording.count(outages.count, "crash", plural: "crashes") : Wording.count(outages.count, kind.rawValue)
      return outages.count == 1 ? "perhaps \(all)" : "\(all), perhaps fewer"
    }
    guard kind == .crash else { return Wording.count(outages.count, kind.rawValue) }
    if outages.allSatisfy({ $0.provenance != .logged }) {
      let nodes = Set(outages.map(\.node)).count
      let silences =
        nodes < outages.count
        ? Wording.count(outages.count, "silence")
        : Wording.count(nodes, "node") + (nodes == 1 ? " falls" : " fall") + " silent"
      return "\(silences) (probably \(outages.count == 1 ? "a crash" : "crashes"))"
    }
    return Wording.count(outages.count, "crash", plural: "crashes")
  }

  private func phrase(for outage: Outage, _ words: Wording) -> String {
    let name = words.name(outage.node)
    let length = Wording.length(of: outage.stretch)
    let isLogged = outage.provenance == .logged
    if outage.stretch.isEarlier {
      let state = words.state(in: outage)
      return "\(name) \(state) already" + (outage.stretch.isOpen ? "" : ", until \(words.instant(outage.stretch.to))")
    }
    // How it ended is not seen.
    if outage.stretch.isLater {
      return outage.isFromStart
        ? "\(name) is down from the start" : "\(name) \(words.falls(outage)) \(words.into(outage.stretch.from))"
    }
    let later = outage.stretch.length == .zero ? "at once" : "\(length) later"
    switch outage.kind {
    case .crash where outage.isFromStart, .stop where outage.isFromStart:
      return "\(name) is down " + (outage.stretch.isOpen ? "throughout" : "from the start and is back after \(length)")
    case .crash:
      let opening = "\(name) \(isLogged ? "crashes" : "falls silent") \(words.into(outage.stretch.from))"
      if outage.stretch.isOpen { return opening + (isLogged ? " and stays down" : " and does not print again") }
      guard tellsReturn else { return opening }
      return opening
        + (isLogged
          ? " and is back \(later)"
          : " and \(outage.stretch.ends == nil ? "starts" : "is heard") again \(later)")
    case .stop:
      let opening = "\(name) \(words.falls(outage)) \(words.into(outage.stretch.from)) and "
      return opening + (!outage.stretch.isOpen ? "is back \(later)" : isLogged ? "stays down" : "is not seen again")
    case .pause:
      let verb = isLogged ? "is paused" : "appears to pause"
      if let begins = outage.stretch.begins, !outage.stretch.isOpen,
        (begins.upperBound - begins.lowerBound).microseconds * 4 > outage.stretch.length.microseconds
      {
        // The bound that is nearer to where it is drawn.
        let isEarly = outage.stretch.from - begins.lowerBound < begins.upperBound - outage.stretch.from
        let bound = isEarly ? "after \(words.instant(begins.lowerBound))" : "by \(words.instant(begins.upperBound))"
        return "\(name) \(verb) \(bound), for \(length)"
      }
      let opening = "\(name) \(verb) \(words.into(outage.stretch.from))"
      return opening + (outage.stretch.isOpen ? ", to the end" : ", for \(length)")
    }
  }

  private func phrase(for cut: Cut, _ words: Wording) -> String {
    let verb = cut.provenance == .logged ? "is cut" : "appears cut"
    let way = cut.oneWay ? " one way" : ""
    // Logs show a cut only once something fails to cross it.
    let since = cut.provenance == .logged || cut.stretch.from == .zero ? "on" : "at the latest"
    let throughout = cut.stretch.begins ?? cut.stretch.ends == nil ? "throughout" : "perhaps throughout"
    let length =
      cut.stretch.isEarlier
      ? (cut.stretch.isOpen ? throughout : "until \(words.instant(cut.stretch.to))")
      : cut.stretch.isOpen ? "from \(words.start(of: cut.stretch)) \(since)" : "for \(Wording.length(of: cut.stretch))"
    guard words.leavesOutNodes(cut.sides) else {
      return "the network \(verb)\(way) \(words.sides(cut.sides)) \(length)"
    }
    if cut.sides.map(\.count) == [1, 1], !cut.oneWay {
      return "the link between \(words.list(cut.sides.joined().sorted())) \(verb) \(length)"
    }
    return "the links \(words.sides(cut.sides)) \(cut.provenance == .logged ? "are" : "appear") cut\(way) \(length)"
  }
}

/// "Raft, three nodes, cold start": system, size and troubles.
struct Summary: Sentence {
  let nodes: Count
  /// Where it explains how long everything takes.
  let distance: Distance?
  var settings: [SettingInForce]
  let run: Span
  var troubles: Troubles
  /// Whether it says how long a run without troubles is; beside a headline with a length of its own that would be a riddle.
  var tellsLength = true

  /// Whether words on how to read a picture share its line.
  var isBrief = false

  /// Troubles are counted, not described, where the sentence would not fit in one line.
  private var limit: Int { isBrief ? 72 : 100 }

  func told(in words: Wording) -> String { told(in: words, of: words.system) }

  /// The same of runs of several systems: "Raft and Multi-Paxos, three nodes, cold start."
  func told(in words: Wording, of system: String) -> String {
    let (opening, faults, isCounted) = clauses(in: words, of: system)
    let sentence = [opening.joined(separator: ", "), faults.joined(separator: isCounted ? ", " : "; ")]
      .filter { !$0.isEmpty }.joined(separator: "; ")
    return (words.dialect.keepsSpelling ? sentence : Wording.capitalised(sentence)) + "."
  }

  /// What holds of this run, each for itself: of several runs only what they share is told.
  func clauses(in words: Wording) -> [String] {
    let (opening, faults, _) = clauses(in: words, of: words.system)
    return opening + faults
  }

  /// Its ``clauses(in:)`` before those of faults.
  func opening(in words: Wording) -> [String] { clauses(in: words, of: words.system).opening }

  private func clauses(in words: Wording, of system: String) -> (opening: [String], faults: [String], isCounted: Bool) {
    let apart = nodes.number > 1 ? distance.map { " \(Wording.span($0.latency)) apart" } : nil
    var opening = [Wording.count(nodes.number, "node") + (apart ?? "")]
    if !system.isEmpty { opening.insert(system, at: 0) }
    let told = settings.compactMap(words.told)
    let count = troubles.messages.sent + troubles.messages.unsent
    if count > 400, !isBrief { opening.append(Wording.count(count, "message")) }
    if !run.isWhole { opening.append(words.part(run)) }
    let faults = troubles.phrases(in: words)
    if troubles.isColdStart, troubles.isOnTheWay, run.isWhole {
      opening.append("cold start")
    } else if faults.isEmpty, run.isWhole, tellsLength {
      // Behind a setting, a bare length would be read as its value.
      opening.append(Wording.span(run.length) + (told.isEmpty ? "" : " in all"))
    }
    let length = (opening + faults).map { $0.count + 2 }.reduce(0, +) - 2
    opening.insert(contentsOf: told, at: system.isEmpty ? 1 : 2)
    if length > limit { return (opening, troubles.counts, true) }
    // A share of the messages has their number in it.
    if troubles.messages.lost(to: .loss) > 0, !words.isOfPart, count == troubles.messages.sent {
      opening.removeAll { $0 == Wording.count(count, "message") }
    }
    return (opening, faults, false)
  }
}

/// The author's own words.
struct AuthorSays: Headline {
  let lesson: GivenLesson

  func wordings(in words: Wording) -> [String] { [Wording.tame(lesson.text, limit: 200)] }
}
