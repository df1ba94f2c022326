import Facts
import Timelines

/// What is said of one item below its picture.
struct SpreadRemarks: Sentence {
  let spread: SpreadFacts

  private var nodeCount: Int { spread.nodeCount }

  /// What carries the item, where other messages ask for it and carry none.
  private var message: String { spread.traffic.asks > 0 ? "telling" : "message" }

  /// The most telling first.
  func told(in words: Wording) -> [Prose] {
    // Among a handful of nodes a lie is all that matters: pace and price say nothing.
    if nodeCount <= 6, let misled = misledRemark(words) {
      return [misled] + [unreachedRemark(words)].compactMap(\.self)
    }
    let misnumbered = spread.misnumbering.map { say("", $0, ".") }
    return [
      coverageRemark, misnumbered, misledRemark(words), costRemark(words), unreachedRemark(words), lastRemark(words),
    ]
    .compactMap {
      $0
    }
  }

  /// "Half know by round 4. Before that, 20 of 26 messages land on someone new."
  private var coverageRemark: Prose? {
    guard nodeCount > 1 else { return nil }
    guard let half = spread.spread.half, half > spread.spread.stretch.from else {
      // How many are left out has a remark of its own.
      if spread.spread.half == nil, spread.isFinal, spread.seenUntil == nil, spread.misled.isEmpty, spread.reached > 1,
        let round = spread.spread.round(of: spread.spread.stretch.to)
      {
        return say("", "The news gets no farther after round \(round)", ".")
      }
      if spread.spread.half == nil, spread.reached > 0 {
        let share = Wording.capitalised("\(Wording.word(spread.reached)) of \(Wording.word(nodeCount)) nodes")
        return say("", "\(share) \(spread.reached == 1 ? "knows" : "know")", ", fewer than half.")
      }
      return nil
    }
    let when = spread.halfRound.map { "by round \($0)" } ?? spread.spread.reached(at: half)
    guard let before = spread.beforeHalf else { return say("", "Half know \(when).") }
    // Where nothing ever lands in vain, the price says it.
    if spread.traffic.ended == spread.traffic.useful { return say("", "Half know \(when).") }
    let share = "\(Wording.digits(before.useful)) of \(Wording.count(before.of, message, digits: true))"
    let verb = before.useful == before.of ? "every \(message) lands" : "\(share) land"
    return say("", "Half know \(when).", " Before that, \(verb) on someone new.")
  }

  /// "Two hear “rumor'” instead: C and G."
  private func misledRemark(_ words: Wording) -> Prose? {
    guard let first = spread.misled.first else { return nil }
    let (count, nodes) = (spread.misled.count, spread.misled.map(\.node))
    let isOne = spread.misled.allSatisfy { $0.version == first.version }
    let what = isOne ? "“\(words.text(first.version, limit: 24))” instead" : "other versions instead"
    let who = "\(Wording.word(count)) \(count == 1 ? "hears" : "hear")"
    return say("", Wording.capitalised("\(who) \(what)"), count <= 6 ? ": \(words.names(nodes))." : ".")
  }

  /// "Most messages are wasted: 199 of 248 tell nothing new." Some of those arrive at the same instant as
  /// the first.
  private func costRemark(_ words: Wording) -> Prose? {
    let traffic = spread.traffic
    guard traffic.ended > 0, !spread.isKey else { return nil }
    let first = spread.reached - spread.sources.count
    if traffic.ended == traffic.lostInAll, traffic.ended == 1 { return say("", "The only \(message) is lost", ".") }
    let count = Wording.count(traffic.ended - traffic.updates, message, digits: true)
    let hearings = Wording.count(first, "first hearing", digits: true)
    // All that was told counts, also before the part that is shown.
    let since = words.isOfPart ? " since the start" : ""
    let price = first == 0 ? "\(count)\(since), and nobody new hears" : "\(count)\(since) for \(hearings)"
    var parts: [String] = []
    if traffic.repeated > 0 {
      parts.append("\(Wording.digits(traffic.repeated)) \(traffic.repeated == 1 ? "tells" : "tell") nothing new")
    }
    if traffic.unheeded > 0 {
      let which = traffic.unheeded == 1 ? "to a node that had heard otherwise" : "to nodes that had heard otherwise"
      parts.append("\(Wording.digits(traffic.unheeded)) \(traffic.unheeded == 1 ? "goes" : "go") \(which)")
    }
    if traffic.lostInAll > 0 {
      parts.append(
        "\(Wording.digits(traffic.lostInAll)) \(traffic.lostInAll == 1 ? "is" : "are") \(lossPlaces(traffic))")
    }
    let newer =
      traffic.updates == 0
      ? ""
      : " \(Wording.capitalised(Wording.word(traffic.updates))) more \(traffic.updates == 1 ? "brings" : "bring") newer versions."
    if parts.isEmpty, newer.isEmpty, traffic.asks > 0 {
      return say("", price, "; the price is \(Wording.count(traffic.asks, "request", digits: true)) for news.")
    }
    if parts.isEmpty { return say("", price, "\(newer.isEmpty ? ", and none is wasted" : "").\(newer)") }
    let rest = "; \(parts.joined(separator: ", ")).\(newer)"
    guard traffic.repeated * 2 > traffic.ended else { return say("", price, rest) }
    let all = "\(Wording.digits(traffic.repeated)) of \(Wording.digits(traffic.ended))\(since)"
    let waste = "\(all) \(traffic.repeated == 1 ? "tells" : "tell") nothing new"
    return say("", "Most \(message)s are wasted:", " \(([waste] + parts.dropFirst()).joined(separator: ", ")).\(newer)")
  }

  /// "lost", "lost at the cut", "lost: 3 on the way, 2 at nodes that were down".
  private func lossPlaces(_ traffic: SpreadTraffic) -> String {
    let places: [(DropCause, String)] = [
      (.loss, "on the way"), (.partition, "at a cut"),
      (.down, traffic.lost[Int(DropCause.down.rawValue)] == 1 ? "at a node that was down" : "at nodes that were down"),
      (.byzantine, "withheld"),
      (.overflow, "at full queues"), (.refused, "refused"),
    ]
    let found = places.filter { traffic.lost[Int($0.0.rawValue)] > 0 }
    if found.count == 1 { return [.byzantine, .refused].contains(found[0].0) ? found[0].1 : "lost \(found[0].1)" }
    return (found.last?.0 == .refused ? "not taken in: " : "lost: ")
      + found.map { "\(Wording.digits(traffic.lost[Int($0.0.rawValue)])) \($0.1)" }.joined(separator: ", ")
  }

  private func unreachedRemark(_ words: Wording) -> Prose? {
    let missed = spread.unreached.count
    guard missed > 0, spread.reached > 0 else { return nil }
    // Who has heard another version does not know either, and is not counted here. Who has taken none may have seen the proof of the lie.
    let lacks =
      spread.misled.isEmpty
      ? "\(missed == 1 ? "does" : "do") not know" : "\(missed == 1 ? "has" : "have") taken no version"
    if let time = spread.seenUntil {
      return say(
        "", Wording.capitalised("\(Wording.word(missed)) \(lacks)"),
        " by \(words.instant(time)).")
    }
    let verb =
      spread.isFinal
      ? "never \(missed == 1 ? "hears" : "hear")" : "\(lacks) when the run ends"
    let who = Wording.capitalised("\(Wording.word(missed)) \(verb)")
    let named = missed <= 6 ? words.names(spread.unreached) : nil
    let alive = spread.unreachedAlive.count
    let down =
      alive == missed
      ? ""
      : alive == 0
        ? "; \(missed == 1 ? "it is" : "all are") down"
        : "; \(Wording.word(missed - alive)) of them \(missed - alive == 1 ? "is" : "are") down"
    let neverSent = spread.residue?.neverSent ?? 0
    let unsent =
      neverSent > 0 && spread.showsTelling && alive == missed
      ? neverSent == missed ? "; nobody told \(missed == 1 ? "it" : "them")" : "" : ""
    let isCutOff =
      spread.barrier == nil && alive == missed && spread.residue?.lostTo[Int(DropCause.partition.rawValue)] == missed
    let cut = isCutOff ? "; a cut has stopped the news on its way there" : ""
    return say("", who, "\(named.map { ": \($0)" } ?? "")\(down)\(unsent)\(cut).")
  }

  private func lastRemark(_ words: Wording) -> Prose? {
    let last = spread.last
    guard let node = last.first, spread.isComplete, last.count * 5 <= nodeCount else { return nil }
    let end = spread.spread.stretch.to
    let moment = spread.spread.round(of: end).map { "in round \($0)" } ?? words.into(end)
    if last.count == 1 {
      let from = spread.lastTeller.map { ", from \(words.name($0))" } ?? ""
      return say("", "\(words.name(node)) hears last", ", \(moment)\(from).")
    }
    return say("", "\(words.opening(last.sorted())) hear last", ", \(moment).")
  }
}
