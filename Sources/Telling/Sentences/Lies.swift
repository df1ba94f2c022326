import Dialects
import Facts
import Timelines

/// "C forges two messages in the name of others, from here on."
struct LieBegins: Remark {
  let lie: LieCount

  func told(in words: Wording) -> Prose {
    let count = lie.count
    let messages = Wording.count(count, "message")
    let (deed, rest) =
      switch lie.lie {
      case .corrupt: ("damages \(messages)", "")
      case .equivocate: ("falsifies \(messages)", "")
      case .forge: ("forges \(messages)", " in the name of somebody else")
      case .replay: ("repeats \(messages)", " from before")
      case .withhold: ("withholds \(messages)", "")
      case .flood: ("sends \(Wording.count(count, "copy", plural: "copies"))", " of its messages")
      case .delay: ("holds back \(messages)", " for a while")
      case .version: ("misnumbers \(messages)", "")
      }
    return say("", "\(words.name(lie.node)) \(deed)", "\(rest)\(count == 1 ? "." : ", the first of them here.")")
  }
}

/// "C tells A x=1 and B x=2: an equivocation."
struct Equivocates: Remark {
  let tales: TwoTales
  /// Whether it is the first of the run, which is explained.
  let isFirst: Bool
  /// Whether the same nodes were told the same before, by other messages.
  let isRepeated: Bool

  func told(in words: Wording) -> Prose {
    guard tales.equivocation.isHeard else {
      let heard = tales.equivocation.pair.filter(tales.equivocation.arrived.contains).count
      return say(
        "", words.wouldTell(tales),
        heard == 0 ? "; neither message arrives." : "; one of the two messages does not arrive.")
    }
    let types = Set(tales.messages.map { words.type(of: $0, limit: 16) })
    let again = isRepeated && types.count == 1 ? types.first.map { " again, in its “\($0)”." } : nil
    return say("", words.told(tales), isFirst ? ": an equivocation." : again ?? ".")
  }
}

/// "A convicts C: “x=1” from C itself and “C: x=2” from B", "D convicts C by B’s proof."
struct Accuses: Remark {
  let detection: Detection
  /// The evidence.
  let messages: [Message]

  func told(in words: Wording) -> Prose {
    let subject = "\(words.name(detection.node)) \(words.verb(of: detection).one) \(words.name(detection.suspect))"
    return say("", subject, grounds(words))
  }

  private func grounds(_ words: Wording) -> String {
    if messages.isEmpty {
      let reason = words.text(detection.reason, limit: 60)
      return reason.isEmpty ? "." : ": \(reason)."
    }
    if messages.count == 1, messages[0].source != detection.suspect {
      return " by \(words.possessive(messages[0].source)) \(words.type(of: messages[0], limit: 16))."
    }
    // The node says itself what it found in a message that is no quotation.
    let isBulk = messages.contains(where: words.isBulk)
    let reason = words.text(detection.reason, limit: 60)
    if isBulk, !reason.isEmpty { return ": \(reason)." }
    return ": \(Wording.join(messages.prefix(3).map { words.quotation($0, origin: detection.suspect) }))."
  }
}

/// "A cannot tell who lies: “x=1” from C and “C: x=2” from B."
struct CannotTell: Remark {
  let doubt: Notice
  let messages: [Message]

  func told(in words: Wording) -> Prose {
    let heard = Wording.join(messages.prefix(3).map { words.quotation($0, origin: nil) })
    return say("", "\(words.name(doubt.node)) cannot tell who lies", ": \(heard).")
  }
}

/// "A and B reject four messages from C, the first of them here: the checksum does not match."
struct RefuseMessages: Remark {
  let refusals: Refusals

  func told(in words: Wording) -> Prose {
    let verb = refusals.nodes.count == 1 ? "rejects" : "reject"
    let isEach = refusals.nodes.count > 1 && refusals.count == refusals.nodes.count
    let reason = words.text(refusals.reason, limit: 40)
    let article = reason.hasSuffix("does not match") && !reason.hasPrefix("the ") ? "the " : ""
    let count = refusals.count == 1 || isEach ? "a message" : Wording.count(refusals.count, "message")
    return say(
      "",
      "\(words.opening(refusals.nodes)) \(isEach ? "each " : "")\(verb) \(count) from \(words.list(refusals.sources))",
      "\(refusals.count == 1 ? "" : ", the first of them here"): \(article)\(reason).")
  }
}

/// "Quarantine: four messages of C are refused, the first of them here."
struct Quarantined: Remark {
  let quarantines: [Quarantine]
  /// Whether honest nodes have detected nobody else.
  let isOnlyLiar: Bool
  /// Whether liars refuse messages too, which are not counted.
  let sparesLiars: Bool

  func told(in words: Wording) -> Prose {
    let count = quarantines.reduce(0) { $0 + $1.count }
    let suspect = words.name(quarantines[0].suspect)
    let whose =
      count == 1
      ? "a message from \(suspect) is refused"
      : "\(Wording.word(count)) messages from \(isOnlyLiar ? suspect : "liars") are refused, the first of them here"
    return say("", sparesLiars ? "Quarantine among the honest:" : "Quarantine:", " \(whose).")
  }
}

// MARK: Above the picture

/// "B accuses A, which is honest."
struct AccusesHonest: Headline {
  let detection: Detection

  func wordings(in words: Wording) -> [String] {
    ["\(words.name(detection.node)) accuses \(words.name(detection.suspect)), which is honest"]
  }
}

/// "C tells A x=1 and B x=2; both convict it within 24 ms."
struct LiarAccused: Headline {
  let conviction: Conviction
  let tales: TwoTales?
  /// Its first lie, where nobody saw two tales.
  let liar: LiarCount?
  /// Whether another liar accuses it too, and is not counted.
  var sparesLiars = false

  func wordings(in words: Wording) -> [String] {
    let nodes = conviction.nodes
    // From which of several lies it was found out is not known.
    let start = tales?.equivocation.at ?? (liar?.total == 1 ? liar?.first : nil)
    let counted = Wording.count(nodes.count, sparesLiars ? "honest node" : "node")
    let who = nodes.count == 2 ? "both" : nodes.count > 3 ? counted : words.list(nodes)
    let verb = words.accuse.form(nodes.count)
    let within = start.flatMap { $0 <= conviction.at ? " within \(conviction.at - $0)" : nil } ?? ""
    let tally = tales.map { ["\(words.told($0)); \(who) \(verb) it\(within)"] } ?? []
    let name = words.name(conviction.suspect)
    return tally + [
      "\(name) lies; \(sparesLiars ? counted : words.list(nodes)) \(verb) it\(within)",
      "\(name) lies and is \(words.accuse.done)\(within)",
      "A liar is \(words.accuse.done)",
    ]
  }
}

/// "C tells A x=1 and B x=2, and nobody can tell who lied."
struct LiarUnaccused: Headline {
  let tales: TwoTales
  let isNoticed: Bool
  let outcome: HonestOutcome?

  func wordings(in words: Wording) -> [String] {
    let ending = outcome?.told(in: words) ?? (isNoticed ? "and nobody can tell who lied" : "and nobody notices")
    return [
      "\(words.told(tales)), \(ending)", "\(words.name(tales.equivocation.liar)) equivocates, \(ending)",
      "A node equivocates, \(ending)",
    ]
  }
}

/// "C sends four falsified messages; nobody is accused", "B withholds two messages; nobody is accused."
struct FalsifiedUnaccused: Headline {
  let liars: [LiarCount]
  let outcome: HonestOutcome?
  /// Whether any is taken by its receiver, or is a true one that is kept back.
  let isFelt: Bool

  func wordings(in words: Wording) -> [String] {
    let count = liars.reduce(0) { $0 + $1.total }
    let who = liars.count == 1 ? words.name(liars[0].node) : Wording.count(liars.count, "node")
    let (isOne, kinds) = (liars.count == 1, Set(liars.flatMap(\.kinds).map(\.lie)))
    let (messages, refused) = (Wording.count(count, "message"), liars.reduce(0) { $0 + $1.refused })
    let fate = !isFelt && 0 < refused && refused < count ? "each that arrives is refused" : Wording.fate(of: liars)
    let ending = outcome.map { ", \($0.told(in: words))" } ?? "; \(fate)"
    // What is true and old, late or told again is not falsified.
    let harmless: [(Lie, one: String, many: String)] = [
      (.withhold, "withholds", "withhold"), (.delay, "delays", "delay"), (.replay, "repeats", "repeat"),
      (.flood, "repeats", "repeat"),
    ]
    let sent = "\(Wording.word(count)) falsified \(count == 1 ? "message" : "messages")"
    var deed = "\(isOne ? "sends" : "send") \(sent)"
    if kinds.isSubset(of: harmless.map(\.0)) {
      let verbs = harmless.filter { kinds.contains($0.0) }.map { isOne ? $0.one : $0.many }
      let deeds = verbs.enumerated().filter { verbs.firstIndex(of: $0.element) == $0.offset }.map(\.element)
      deed = "\(Wording.join(deeds)) \(messages)"
    } else if !kinds.isDisjoint(with: harmless.map(\.0)) {
      deed = "\(isOne ? "tampers" : "tamper") with \(messages)"
    }
    let subject = isOne ? who : Wording.capitalised(who)
    return [
      "\(subject) \(deed)\(ending)", "\(subject) \(deed)\(ending.replacing(", and ", with: "; "))",
      "\(subject) \(isOne ? "lies" : "lie")\(ending)", "Somebody lies\(ending)",
    ]
  }
}

/// "A and B detect C", in a run of which nobody knows who lied.
struct Suspected: Headline {
  let suspect: Detection
  /// The first ones of that suspect.
  let detections: [Detection]

  func wordings(in words: Wording) -> [String] {
    let nodes = detections.map(\.node)
    return ["\(words.opening(nodes)) \(nodes.count == 1 ? "detects" : "detect") \(words.name(suspect.suspect))"]
  }
}

/// What came of a run with liars in which nobody is there to be found out: the point of such a protocol is to get on in spite of them.
enum HonestOutcome: Claimable {
  /// All honest nodes decide alike.
  case agreed(Spread)
  /// So many of the honest nodes decide.
  case decided(Count)
  case onlyCommitment(Commitment)
  case commitments(Count)

  var claims: [Claim] {
    switch self {
    case .agreed(let spread): spread.claims
    case .decided(let count), .commitments(let count): count.claims
    case .onlyCommitment(let commitment): commitment.claims
    }
  }

  func told(in words: Wording) -> String {
    switch self {
    case .agreed(let spread): "yet all honest nodes \(words.decide.many) \(words.text(spread.what, limit: 16))"
    case .decided(let count) where count.number == 0: "and no honest node \(words.decide.one)"
    case .decided(let count):
      "and \(Wording.share(count.number, of: count.whole ?? 0)) honest nodes \(words.decide.form(count.number))"
    case .onlyCommitment(let only): "yet only \(words.text(only.value, limit: 16)) is \(words.commit.done)"
    case .commitments(let count) where count.number == 0: "and nothing is \(words.commit.done)"
    case .commitments(let count):
      "yet \(Wording.count(count.number, words.dialect.words[.entry])) \(count.number == 1 ? "is" : "are") \(words.commit.done)"
    }
  }
}

/// "A crashes, and 44 ms later B suspects it", "A crashes; B suspects it after 44 ms, C only after 143 ms."
struct SuspectsTheFallen: Headline {
  let detection: Detection
  let outage: Outage
  let slowest: Detection?

  func wordings(in words: Wording) -> [String] {
    let (fall, later) = ("\(words.name(outage.node)) \(words.falls(outage))", detection.at - outage.stretch.from)
    let suspects = "\(words.name(detection.node)) \(words.verb(of: detection).one) it"
    let both = slowest.map {
      "\(fall); \(suspects) after \(later), \(words.name($0.node)) only after \($0.at - outage.stretch.from)"
    }
    return [both, "\(fall), and \(later) later \(suspects)"].compactMap(\.self)
  }
}

/// "All honest nodes have decided “attack”."
struct HonestAgree: Remark {
  let decision: Spread
  let liars: [LiarCount]

  func told(in words: Wording) -> Prose {
    say("", "All honest nodes have \(words.decide.done)", " “\(words.text(decision.what, limit: 24))”.")
  }
}

/// "No node is suspected by the end, in spite of two outages."
struct NobodySuspected: Headline {
  let suspicions: Count
  let outages: [Outage]
  /// Whether there is one, of a node that takes messages and never sends any.
  let isOfListener: Bool

  func wordings(in words: Wording) -> [String] {
    let despite = outages.isEmpty ? "" : ", in spite of \(Wording.count(outages.count, "outage"))"
    let unnoticed = outages.prefix(isOfListener ? 1 : 0).map {
      "\(words.name($0.node)) \(words.falls($0)) unnoticed: it only listens"
    }
    return unnoticed + ["No node is suspected \(words.byTheEnd)\(despite)"]
  }
}

extension Wording {
  /// With "at most two liars" for `{liars}`.
  static func principle(_ words: String, liars: Int?) -> String {
    words.replacing(
      "{liars}", with: liars.map { $0 > 0 ? "at most \(count($0, "liar"))" : "no liar" } ?? "at most f liars")
  }
}
