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
    var sentences = [placed(methodSentence(words)), outcome]
    if items.number > 1 {
      sentences.append("Item “\(words.text(spread.spread.what, limit: 24))” of \(Wording.word(items.number)).")
    }
    if spread.showsTelling, !spread.sources.isEmpty {
      sentences.append("\(words.opening(spread.sources)) \(spread.sources.count == 1 ? "starts" : "start").")
    }
    let faults = troubles.phrases(in: words).joined(separator: "; ")
    if !faults.isEmpty { sentences.append((troubles.openWithName ? faults : Wording.capitalised(faults)) + ".") }
    if run.isWhole, !spread.isFinal, !spread.unreachedAlive.isEmpty, spread.barrier?.cut.stretch.isOpen != true {
      // After so long a time, nothing says that it is only the end of the run which keeps it from them.
      let silence = run.end - spread.spread.stretch.to
      let open =
        silence > spread.spread.stretch.length * 9 && silence * 2 > run.length
        ? "Nobody else hears in the last \(silence)." : "The run ends while more might still hear."
      sentences.append(
        spread.isWalledIn
          ? "No way over running nodes leads to the others."
          : spread.hasDiedOut ? "All that know have stopped telling." : open)
    }
    if !run.isWhole { sentences.append("\(Wording.capitalised(words.part(run))).") }
    if let seed { sentences.append("Seed \(seed.number).") }
    return sentences.filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// The sentence with the network after its subject: "Push gossip on a ring: …".
  private func placed(_ sentence: String) -> String {
    guard let ground else { return sentence }
    let place =
      switch ground.shape {
      case .grid: "on a grid"
      case .ring: "on a ring"
      case .smallWorld: "in a small world"
      case .regular: "on random links"
      case .given: ground.hasAllLinks ? "over \(Wording.count(ground.links.count, "given link"))" : "over given links"
      }
    let end = sentence.firstIndex(of: ":") ?? sentence.dropLast().endIndex
    return "\(sentence[..<end]) \(place)\(sentence[end...])"
  }

  /// Whom a node turns to in a round: "two others", "one neighbour"; nil where the run does not show how many.
  private var contacts: String? {
    method?.fanout.map { count in
      if ground != nil { return Wording.count(count, "neighbour") }
      return count == 1 ? "one other node" : "\(Wording.word(count)) others"
    }
  }

  /// The same in any case.
  private var anyContacts: String { contacts ?? (ground == nil ? "others" : "neighbours") }

  private var each: String { spread.spread.roundLength == nil ? "again and again" : "each round" }

  /// What came of a rumor, which the method alone does not tell: residue and traffic (s and m of Demers et al. 1987). Empty
  /// for other spreads, whose headline says it.
  private var outcome: String {
    // Of a part of the run other numbers are told below the picture.
    guard method?.stop != nil, spread.traffic.sent > 0, run.isWhole else { return "" }
    let missed = spread.unreached.count
    let fate = spread.isFinal || spread.hasDiedOut ? "are left out" : "have not heard"
    let reach = missed == 0 ? "All know" : "\(Wording.percent(missed, of: nodeCount)) \(fate)"
    return "\(reach), at \(Wording.decimal(spread.traffic.sent, by: nodeCount)) tellings a node."
  }

  /// How a rumor ends: "stops after one telling in vain".
  private func stopPhrase(_ stop: SpreadMethod.Stop) -> String {
    switch stop {
    case .inVain(1): "stops when it tells one that knew"
    case .inVain(let count): "stops after \(Wording.word(count)) in a row that knew"
    case .tellings(let count): "stops after \(Wording.count(count, "telling"))"
    case .chance(let odds, let isBlind):
      "stops with a chance of one in \(Wording.word(odds)) at each telling\(isBlind ? "" : " in vain")"
    case .unanswered: "some that know no longer answer"
    // What was seen of a few is not the rule that they follow.
    case .between: "stops after a while"
    }
  }

  private func methodSentence(_ words: Wording) -> String {
    if let method, let stop = method.stop {
      let others = anyContacts
      let name = method.mailsFirst ? "\(mailing), then rumor mongering" : "Rumor mongering"
      if method.kind == .pull {
        return "\(name) by pull: \(each), every node asks \(others), and \(stopPhrase(stop))."
      }
      if method.kind == .pushPull {
        return "\(name) by push-pull: \(each), nodes tell or ask \(others); a teller \(stopPhrase(stop))."
      }
      return "\(name) by push: \(each), a node that knows tells \(others), and \(stopPhrase(stop))."
    }
    if let method, method.mailsFirst { return mendingSentence(method) }
    let others = contacts
    let spreading = words.dialect.words[.spreading].one
    switch method?.kind {
    case .directMail:
      return "Direct mail: the source sends to every \(ground == nil ? "other node" : "neighbour") itself."
    case .push:
      // Whom they tell may follow a plan of the system's own, such as a tree.
      let isNamed = !words.system.isEmpty && !words.system.lowercased().contains(spreading)
      let name = isNamed ? Wording.capitalised(words.system) : "Push \(spreading)"
      guard let others else { return "\(name): nodes that know tell \(anyContacts)." }
      return "Push \(spreading): each round, every node that knows tells \(others)."
    case .pull:
      guard let others else { return "Pull \(spreading): nodes ask \(anyContacts) for news." }
      let who = method?.everyoneAsks ?? true ? "nodes" : "nodes that do not know"
      return "Pull \(spreading): each round, \(who) ask \(others) for news."
    case .pushPull:
      guard let others else { return "Push-pull \(spreading): nodes tell \(anyContacts) and ask them for news." }
      return "Push-pull \(spreading): each round, nodes tell or ask \(others)."
    case .other, nil:
      let system = words.system
      let size = Wording.count(nodeCount, "node")
      return Wording.capitalised(system.isEmpty ? size : "\(system), \(size)") + "."
    }
  }

  private var mailing: String { ground == nil ? "Mail to all" : "Mail to the neighbours" }

  /// Direct mail, and what mends it.
  private func mendingSentence(_ method: SpreadMethod) -> String {
    let others = anyContacts
    let deed =
      switch method.kind {
      case .push: "nodes that know tell \(others)"
      case .pull: "nodes\(spread.spread.roundLength == nil ? "" : " that do not know") ask \(others)"
      default: "nodes tell or ask \(others)"
      }
    return "\(mailing), and anti-entropy: \(each), \(deed)."
  }
}
