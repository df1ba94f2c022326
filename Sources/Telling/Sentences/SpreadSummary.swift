import Dialects
import Facts
import Timelines

/// How an item spreads, where it starts, troubles, seed.
struct SpreadSummary: Sentence {
  let spread: SpreadFacts
  let method: SpreadMethod?
  /// Nil where everybody may tell everybody.
  let ground: Ground?
  /// Items of the run.
  let items: Count
  let troubles: Troubles
  let run: Span
  /// Nil in a run that was not simulated.
  let seed: Seed?

  private var nodeCount: Int { spread.nodeCount }

  func told(in words: Wording) -> String {
    var sentences = [methodSentence(words), groundSentence, outcome]
    if items.number > 1 {
      sentences.append("Item “\(words.text(spread.spread.what, limit: 24))” of \(Wording.word(items.number)).")
    }
    if spread.showsTelling, !spread.sources.isEmpty {
      sentences.append("\(words.opening(spread.sources)) \(spread.sources.count == 1 ? "starts" : "start").")
    }
    let faults = troubles.phrases(in: words).joined(separator: "; ")
    if !faults.isEmpty { sentences.append((troubles.openWithName ? faults : Wording.capitalised(faults)) + ".") }
    if run.isWhole, !spread.isFinal, !spread.unreachedAlive.isEmpty, spread.barrier?.cut.stretch.isOpen != true {
      sentences.append("The run ends while more might still hear.")
    }
    if !run.isWhole { sentences.append("\(Wording.capitalised(words.part(run))).") }
    if let seed { sentences.append("Seed \(seed.number).") }
    return sentences.filter { !$0.isEmpty }.joined(separator: " ")
  }

  private var groundSentence: String {
    guard let ground else { return "" }
    let place =
      switch ground.shape {
      case .grid(let columns): "On a grid of \(Wording.count(columns, "column"))"
      case .ring: "On a ring"
      case .smallWorld: "In a small world"
      case .regular: "In a random regular network"
      case .given: ground.hasAllLinks ? "Over \(Wording.count(ground.links.count, "given link"))" : "Over given links"
      }
    return "\(place), nodes reach only their neighbours."
  }

  /// What came of a rumor or of mending, which the method alone does not tell: residue, traffic and waste (s and m of
  /// Demers et al. 1987), and how long it took. Empty for other spreads, whose headline says it.
  private var outcome: String {
    // Of a part of the run other numbers are told below the picture.
    guard let method, method.mailsFirst || method.stop != nil, spread.traffic.sent > 0, run.isWhole else { return "" }
    let traffic = spread.traffic
    let missed = spread.unreached.count
    let lasting =
      spread.spread.roundLength == nil
      ? "by \(spread.spread.stretch.to)"
      : "after "
        + Wording.count(missed == 0 ? spread.lastRound ?? 0 : spread.spread.lastActiveRound, "round", digits: true)
    // A message of which one copy tells something is not in vain.
    let vain = traffic.sent - traffic.unreceived - traffic.useful - traffic.updates
    let reach =
      missed == 0
      ? "All know \(lasting)" : "Residue \(Wording.percent(missed, of: nodeCount)) \(lasting)"
    let rate = Wording.decimal(traffic.sent, by: nodeCount)
    let count = Wording.count(traffic.sent, "message", digits: true)
    return "\(reach); \(count) carry the news (\(rate) a node), \(Wording.digits(vain)) in vain."
  }

  /// How a rumor ends: "stops after one telling in vain".
  private func stopPhrase(_ stop: SpreadMethod.Stop) -> String {
    switch stop {
    case .inVain(1): "stops when it tells one that knew"
    case .inVain(let count): "stops after \(Wording.word(count)) in a row that knew"
    case .tellings(let count): "stops after \(Wording.count(count, "telling"))"
    case .unanswered: "some that know no longer answer"
    // What was seen of a few is not the rule that they follow.
    case .between(let fewest, let most) where fewest == most: "stops after \(Wording.count(most, "telling"))"
    case .between: "stops after a while"
    }
  }

  private func methodSentence(_ words: Wording) -> String {
    if let method, let stop = method.stop {
      let others = method.fanout.map { $0 == 1 ? "one other node" : "\(Wording.word($0)) others" } ?? "others"
      if method.kind == .pull {
        return "Rumor mongering by pull: each round, every node asks \(others), and \(stopPhrase(stop))."
      }
      if method.kind == .pushPull {
        return "Rumor mongering by push-pull: each round, nodes tell or ask \(others); a teller \(stopPhrase(stop))."
      }
      return "Rumor mongering by push: each round, a node that knows tells \(others), and \(stopPhrase(stop))."
    }
    if let method, method.mailsFirst { return mendingSentence(method) }
    let others = method?.fanout.map { $0 == 1 ? "one other node" : "\(Wording.word($0)) others" }
    let spreading = words.dialect.words[.spreading].one
    switch method?.kind {
    case .directMail:
      return "Direct mail: the source sends to every \(ground == nil ? "other node" : "neighbour") itself."
    case .push:
      guard let others else { return "Push \(spreading): nodes that know tell others." }
      return "Push \(spreading): each round, every node that knows tells \(others)."
    case .pull:
      guard let others else { return "Pull \(spreading): nodes ask others for news." }
      let who = method?.everyoneAsks ?? true ? "nodes" : "nodes that do not know"
      return "Pull \(spreading): each round, \(who) ask \(others) for news."
    case .pushPull:
      guard let others else { return "Push-pull \(spreading): nodes tell others and ask them for news." }
      return "Push-pull \(spreading): each round, nodes tell or ask \(others)."
    case .other, nil:
      let system = words.system
      let size = Wording.count(nodeCount, "node")
      return Wording.capitalised(system.isEmpty ? size : "\(system), \(size)") + "."
    }
  }

  /// Direct mail, and what mends it.
  private func mendingSentence(_ method: SpreadMethod) -> String {
    let others = method.fanout.map { $0 == 1 ? "one other node" : "\(Wording.word($0)) others" } ?? "others"
    let deed =
      switch method.kind {
      case .push: "nodes that know tell \(others)"
      case .pull: "nodes\(spread.spread.roundLength == nil ? "" : " that do not know") ask \(others)"
      default: "nodes tell or ask \(others)"
      }
    let each = spread.spread.roundLength == nil ? "again and again" : "each round"
    return "Mail to all, and anti-entropy: \(each), \(deed)."
  }
}
