import Dialects
import Facts
import Timelines

/// A sentence for readers who cannot see the picture, without its full stop.
protocol Description: Sentence {
  func told(in words: Wording) -> String
}

extension Wording {
  /// Sentences, one after the other.
  func text(of account: [any Description]) -> String {
    let told = account.map { $0.told(in: self) }.filter { !$0.isEmpty }
    return opened(told.map { $0 + "." }.joined(separator: " "))
  }
}

/// "Three nodes over 2 s: A leads t1 from 187 ms to the end."
struct WhoLed: Description {
  let nodes: Count
  let run: Span
  /// Nil in a run without roles.
  let leaderships: [Leadership]?
  /// Who is paused believes that it leads, and leads nobody.
  let pauses: [Outage]

  func told(in words: Wording) -> String {
    let opening = Wording.capitalised("\(Wording.count(nodes.number, "node")) over \(Wording.span(run.length))")
    guard let leaderships else { return opening }
    if leaderships.isEmpty { return "\(opening), and \(words.noLeader)" }
    if leaderships.count > 3, let longest = leaderships.max(by: { $0.stretch.length < $1.stretch.length }) {
      return
        "\(opening) with \(Wording.count(leaderships.count, words.dialect.words[.leadership])); the longest, "
        + "\(words.possessive(longest.node))\(words.era("in", longest.term)), lasts \(Wording.length(of: longest.stretch))"
        + pause(in: longest, words)
    }
    let parts = leaderships.map { leadership in
      let from = "from \(words.start(of: leadership.stretch))"
      let doubt = leadership.stretch.ends?.upperBound ?? .zero > words.seenUntil ?? .never ? "perhaps " : ""
      let to =
        leadership.stretch.isOpen
        ? words.end(of: leadership.stretch) : "to \(doubt)\(words.instant(leadership.stretch.to))"
      let led = "\(words.name(leadership.node)) \(words.lead.one)\(words.era("", leadership.term))"
      return "\(led) \(from) \(to)\(pause(in: leadership, words))"
    }
    return "\(opening): \(Wording.join(parts))"
  }

  private func pause(in lead: Leadership, _ words: Wording) -> String {
    let own = pauses.filter {
      $0.node == lead.node && $0.stretch.from < lead.stretch.to && $0.stretch.to > lead.stretch.from
    }
    guard let first = own.first else { return "" }
    if own.count == 1, first.stretch.mayBeginLater { return " (but may be paused)" }
    if own.count > 1 { return " (but for \(Wording.count(own.count, "pause")))" }
    if first.stretch.to >= lead.stretch.to {
      return first.stretch.isEarlier
        ? " (paused all that time)" : " (paused from \(words.instant(first.stretch.from)) on)"
    }
    return " (but for a pause \(first.stretch.isEarlier ? "at first" : "from \(words.instant(first.stretch.from))"))"
  }
}

/// "Three nodes over 200 ms: A decides x at 40 ms, and all three nodes have by 47.9 ms."
struct WhoDecided: Description {
  let nodes: Count
  let run: Span
  let decisions: [Spread]

  func told(in words: Wording) -> String {
    let opening = Wording.capitalised("\(Wording.count(nodes.number, "node")) over \(Wording.span(run.length))")
    if decisions.isEmpty { return "\(opening): nothing is \(words.decide.done)" }
    let parts = decisions.prefix(2).map { decision in
      let count = decision.nodes.count
      let all =
        count == nodes.number ? Wording.all(count, "node") : Wording.share(count, of: nodes.number)
      let first =
        "\(words.name(decision.nodes[0])) \(words.decide.one) \(words.value(decision.what)) at \(words.instant(decision.stretch.from))"
      return count == 1 ? first : "\(first), and \(all) have by \(words.instant(decision.stretch.to))"
    }
    return "\(opening): \(Wording.join(parts))"
  }
}

/// "Two elections: t1 is split between A and B, t2 is won by A."
struct ElectionsHeld: Description {
  let elections: [Election]
  /// Those in which rivals stand of whom none reaches a majority: these votes are not lost for being split, and are not called so.
  var hopeless: [Election] = []
  /// Leads that were won in elections of which no log tells.
  var unexplained: [Leadership] = []
  /// Leads in a term that another node has won, which breaks a rule.
  var seconds: [Leadership] = []

  func told(in words: Wording) -> String {
    guard !unexplained.isEmpty else { return outcomes(in: words) }
    let which =
      unexplained.count > 3 ? Wording.count(unexplained.count, words.era) : words.terms(unexplained.map(\.term))
    return "\(outcomes(in: words)); no log tells how \(which) \(unexplained.count == 1 ? "is" : "are") won"
  }

  private func outcomes(in words: Wording) -> String {
    let split = elections.count { $0.outcome == .split } - hopeless.count
    let count = Wording.count(elections.count, words.election) + (unexplained.isEmpty ? "" : " seen")
    if elections.count > 3 {
      let outcomes: [(one: String, many: String, count: Int)] = [
        ("is won", "are won", elections.count(where: \.isWon)),
        ("is split", "are split", split),
        ("fails", "fail", elections.count { $0.outcome == .failed || $0.outcome == .split } - split),
        ("is still open", "are still open", elections.count { $0.outcome == .open }),
      ].filter { $0.count > 0 }
      if outcomes.count == 1 { return "All \(count) \(outcomes[0].many)" }
      let parts = outcomes.map { "\(Wording.word($0.count)) \($0.count == 1 ? $0.one : $0.many)" }
      return "Of \(count), \(Wording.join(parts))"
    }
    let parts = elections.map { election in
      let others = Set(seconds.filter { $0.term == election.term }.map(\.node)).sorted()
      return switch election.outcome {
      case .won(let winner, _):
        "\(words.term(election.term)) is won by \(words.name(winner))"
          + (others.isEmpty ? "" : " and by \(words.list(others))")
      case .split where !hopeless.contains(where: { $0.term == election.term }):
        "\(words.term(election.term)) is split between \(words.list(election.rivals.map(\.node)))"
      case .split, .failed:
        "\(words.term(election.term)) ends without a majority for \(words.list(election.candidates))"
      case .open: "\(words.term(election.term)) is undecided \(words.atTheEnd)"
      }
    }
    return Wording.capitalised("\(count): \(parts.joined(separator: ", "))")
  }
}

/// "Two ballots, prepared by A and B."
struct BallotsHeld: Description {
  let elections: [Election]

  func told(in words: Wording) -> String {
    let proposers = Array(Set(elections.flatMap(\.candidates))).sorted()
    return Wording.capitalised(
      "\(Wording.count(elections.count, words.era)), \(words.stand.done) by \(words.list(proposers))")
  }
}

/// "C sends damaged and conflicting messages; A convicts C at 80.7 ms and B convicts C at 84.1 ms."
struct LiesAndAccusers: Description {
  let liars: [LiarCount]
  /// The first of each suspect by each honest node.
  let detections: [Detection]
  let doubts: [Notice]

  func told(in words: Wording) -> String {
    let phrase = words.lies(of: liars).map { liars.count > 1 ? Wording.capitalised($0) : $0 } ?? ""
    if detections.isEmpty {
      let doubters = Set(doubts.map(\.node)).count
      let who = "\(Wording.count(doubters, "honest node")) \(doubters == 1 ? "notices" : "notice")"
      return doubts.isEmpty
        ? "\(phrase); \(Wording.fate(of: liars))" : "\(phrase); \(who) it and nobody can tell who lies"
    }
    let parts = detections.prefix(4).map {
      "\(words.name($0.node)) \(words.verb(of: $0).one) \(words.name($0.suspect)) at \(words.instant($0.at))"
    }
    let more = detections.count > 4 ? "; \(Wording.word(detections.count - 4)) more" : ""
    return "\(phrase)\(phrase.isEmpty ? "" : "; ")\(Wording.join(parts))\(more)"
  }
}

/// "A is down from 400 ms to the end; the network is cut {A, B} | {C} from 1 s until 1.4 s."
struct FaultsListed: Description {
  let violations: Count
  let outages: [Outage]
  let cuts: [Cut]

  func told(in words: Wording) -> String {
    var parts: [String] = []
    if violations.number > 0 { parts.append("rules are broken \(Wording.times(violations.number))") }
    let unsure = outages.count(where: \.stretch.mayBeginLater)
    let doubt = unsure == 0 ? "" : ", of which \(Wording.word(unsure)) may begin only later"
    parts +=
      outages.count > 2 ? [Wording.count(outages.count, "outage") + doubt] : outages.map { phrase(for: $0, words) }
    parts += cuts.count > 2 ? [Wording.count(cuts.count, "network cut")] : cuts.map { phrase(for: $0, words) }
    // A sentence that opens with a node's name keeps the name as it is spelt.
    let opensWithName = violations.number == 0 && (1...2).contains(outages.count)
    if !opensWithName, let first = parts.first { parts[0] = Wording.capitalised(first) }
    return parts.joined(separator: "; ")
  }

  private func phrase(for outage: Outage, _ words: Wording) -> String {
    let isLogged = outage.provenance == .logged
    let state =
      switch outage.kind {
      case .crash: isLogged ? "is down" : "appears to be down"
      case .stop: isLogged ? "is stopped" : "appears stopped"
      case .pause: isLogged ? "is paused" : "appears paused"
      }
    let from = words.start(of: outage.stretch)
    return "\(words.name(outage.node)) \(state) from \(from) \(words.end(of: outage.stretch))"
  }

  private func phrase(for cut: Cut, _ words: Wording) -> String {
    let verb = cut.provenance == .logged ? "is cut" : "appears cut"
    let from = cut.stretch.isEarlier ? words.start(of: cut.stretch) : words.instant(cut.stretch.from)
    return "the network \(verb)\(cut.oneWay ? " one way" : "") \(words.sides(cut.sides)) from \(from) "
      + words.end(of: cut.stretch)
  }

}

/// "Two commands committed: x=1 at 201 ms and y=2 at 249 ms; one other is overwritten and never committed."
struct CommandsListed: Description {
  let commands: [Command]
  let overwritten: [Overwriting]

  func told(in words: Wording) -> String {
    let lost = Set(overwritten.map(\.old)).count
    let others = "\(Wording.word(lost)) \(lost == 1 ? "other is" : "others are")"
    let after = lost > 0 ? "; \(others) \(overwritten.fate) and \(words.never(words.commit.done))" : ""
    let count = Wording.capitalised(Wording.count(commands.count, "command"))
    if commands.count > 3 { return "\(count) \(words.commit.done)\(after)" }
    let parts = commands.map { "\(words.value($0.request.text)) at \($0.commitment.at)" }
    return "\(count) \(words.commit.done): \(Wording.join(parts))\(after)"
  }
}

/// "1,661 messages, four lost at a cut; of 126 no receipt was seen."
struct MessagesSummed: Description {
  let messages: MessageCounts
  let isImported: Bool

  func told(in words: Wording) -> String {
    var sentence = Wording.capitalised(Wording.count(messages.sent + messages.unsent, "message"))
    let places: [(DropCause, String)] = [
      (.loss, "on the way"), (.partition, "at a cut"), (.down, "at a node that was down"),
      (.byzantine, "withheld"), (.overflow, "at a full queue"),
    ]
    let refused = messages.lost(to: .refused)
    let lost = places.filter { messages.lost(to: $0.0) > 0 }
    if messages.lostInAll > refused {
      sentence += ", \(Wording.word(messages.lostInAll - refused))\(lost.map(\.0) == [.byzantine] ? "" : " lost")"
      let parts = lost.map { "\(Wording.word(messages.lost(to: $0.0))) \($0.1)" }
      sentence += lost.count == 1 ? " \(lost[0].1)" : ": \(Wording.join(parts))"
    }
    if refused > 0 { sentence += ", \(Wording.word(refused)) refused by the receiver" }
    if messages.unreceived > 0, isImported {
      sentence += "; of \(Wording.word(messages.unreceived)) no receipt was seen"
    }
    if messages.unsent > 0 { sentence += "; of \(Wording.word(messages.unsent)) no send was seen" }
    return sentence
  }
}

/// "The replicas differ from 650 ms to 1.39 s, in up to three keys, and agree at the end, 192 ms and two rounds of exchanges
/// after the heal; 24 exchanges, 61 hashes compared, five records sent."
struct ReplicasDiffer: Description {
  let store: StoreAccount

  func told(in words: Wording) -> String {
    let hashes =
      store.hashes == 0 ? "" : ", \(Wording.count(store.hashes, "hash", plural: "hashes")) compared"
    var sent: [String] = []
    if store.records > 0 || store.wholes == 0 { sent.append("\(Wording.count(store.records, "record")) sent") }
    if store.wholes > 0 { sent.append("all records sent \(Wording.times(store.wholes))") }
    let cost = "\(Wording.count(store.exchanges, "exchange"))\(hashes), \(sent.joined(separator: ", "))"
    if store.divergences.isEmpty { return "The replicas hold the same throughout; \(cost)" }
    let most = Wording.count(store.divergences.map(\.mostKeys).max() ?? 0, "key")
    let end = store.converged == nil ? "and still do \(words.atTheEnd)" : "and agree \(words.atTheEnd)"
    let when: String
    if let only = store.divergences.first, store.divergences.count == 1 {
      when =
        "from \(words.instant(only.stretch.from))"
        + (only.stretch.isOpen ? " on" : " to \(words.instant(only.stretch.to))")
    } else {
      when = Wording.times(store.divergences.count)
    }
    let after =
      store.afterHeal.map { ", \($0) and \(Wording.count(store.roundsAfterHeal, "round")) of exchanges after the heal" }
    return "The replicas differ \(when), in up to \(most), \(end)\(after ?? ""); \(cost)"
  }
}
