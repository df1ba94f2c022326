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
      case .forge: ("forges \(messages)", " in the name of others")
      case .replay: ("repeats \(messages)", " from before")
      case .withhold: ("withholds \(messages)", "")
      case .flood: ("sends \(Wording.count(count, "copy", plural: "copies"))", " of its messages")
      case .delay: ("holds back \(messages)", " for a while")
      case .version: ("misnumbers \(messages)", "")
      }
    return say("", "\(words.name(lie.node)) \(deed)", "\(rest)\(count == 1 ? "." : ", from here on.")")
  }
}

/// "C tells A x=1 and B x=2: an equivocation."
struct Equivocates: Remark {
  let tales: TwoTales
  /// Whether it is the first of the run, which is explained.
  let isFirst: Bool

  func told(in words: Wording) -> Prose {
    guard tales.equivocation.isHeard else {
      let heard = tales.equivocation.pair.filter(tales.equivocation.arrived.contains).count
      return say(
        "", words.wouldTell(tales),
        heard == 0 ? "; neither message arrives." : "; one of the two messages does not arrive.")
    }
    return say("", words.told(tales), isFirst ? ": an equivocation." : ".")
  }
}

/// "A convicts C: “x=1” from C itself and “C: x=2” from B", "D convicts C by B’s proof."
struct Accuses: Remark {
  let detection: Detection
  /// The evidence.
  let messages: [Message]

  func told(in words: Wording) -> Prose {
    let subject = "\(words.name(detection.node)) \(words.accuse.one) \(words.name(detection.suspect))"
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
    // What a message tells in bulk is no quotation; the node says itself what it found in it.
    let isBulk = messages.contains { words.text($0.detail, limit: 24).contains(/^[0-9]+ [a-z]/) }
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

  func told(in words: Wording) -> Prose {
    let count = quarantines.reduce(0) { $0 + $1.count }
    let suspect = words.name(quarantines[0].suspect)
    let whose =
      count == 1
      ? "a message from \(suspect) is refused"
      : "\(Wording.word(count)) messages from \(isOnlyLiar ? suspect : "liars") are refused, the first of them here"
    return say("", "Quarantine:", " \(whose).")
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

  func wordings(in words: Wording) -> [String] {
    let nodes = conviction.nodes
    // From which of several lies it was found out is not known.
    let start = tales?.equivocation.at ?? (liar?.total == 1 ? liar?.first : nil)
    let who = nodes.count == 2 ? "both" : nodes.count > 3 ? Wording.count(nodes.count, "node") : words.list(nodes)
    let verb = words.accuse.form(nodes.count)
    let within = start.map { " within \(conviction.at - $0)" } ?? ""
    let tally = tales.map { ["\(words.told($0)); \(who) \(verb) it\(within)"] } ?? []
    let name = words.name(conviction.suspect)
    return tally + [
      "\(name) lies; \(words.list(nodes)) \(verb) it\(within)", "\(name) lies and is \(words.accuse.done)\(within)",
      "A liar is \(words.accuse.done)",
    ]
  }
}

/// "C tells A x=1 and B x=2, and nobody can tell who lied."
struct LiarUnaccused: Headline {
  let tales: TwoTales
  let isNoticed: Bool
  /// What all honest nodes decide all the same.
  let agreed: Spread?
  /// The one entry that is committed all the same.
  let committed: Commitment?

  func wordings(in words: Wording) -> [String] {
    let ending =
      agreed.map { "yet all honest nodes decide \(words.text($0.what, limit: 16))" }
      ?? committed.map { "yet only \(words.text($0.value, limit: 16)) is \(words.commit.done)" }
      ?? (isNoticed ? "and nobody can tell who lied" : "and nobody notices")
    return [
      "\(words.told(tales)), \(ending)", "\(words.name(tales.equivocation.liar)) equivocates, \(ending)",
      "A node equivocates, \(ending)",
    ]
  }
}

/// "C sends four falsified messages; nobody is accused", "B withholds two messages; nobody is accused."
struct FalsifiedUnaccused: Headline {
  let liars: [LiarCount]

  func wordings(in words: Wording) -> [String] {
    let count = liars.reduce(0) { $0 + $1.total }
    let who = liars.count == 1 ? words.name(liars[0].node) : Wording.count(liars.count, "node")
    let (isOne, fate) = (liars.count == 1, Wording.fate(of: liars))
    let kinds = Set(liars.flatMap(\.kinds).map(\.lie))
    // What is true and old, late or told again is not falsified.
    let messages = Wording.count(count, "message")
    let harmless: [(Lie, one: String, many: String)] = [
      (.withhold, "withholds", "withhold"), (.delay, "delays", "delay"), (.replay, "repeats", "repeat"),
      (.flood, "repeats", "repeat"),
    ]
    if kinds.isSubset(of: harmless.map(\.0)) {
      let verbs = harmless.filter { kinds.contains($0.0) }.map { isOne ? $0.one : $0.many }
      let deeds = verbs.enumerated().filter { verbs.firstIndex(of: $0.element) == $0.offset }.map(\.element)
      return [Wording.capitalised("\(who) \(Wording.join(deeds)) \(messages); \(fate)")]
    }
    if !kinds.isDisjoint(with: harmless.map(\.0)) {
      return [Wording.capitalised("\(who) \(isOne ? "tampers" : "tamper") with \(messages); \(fate)")]
    }
    let sent = "falsified \(count == 1 ? "message" : "messages")"
    return [
      Wording.capitalised("\(who) \(isOne ? "sends" : "send") \(Wording.word(count)) \(sent); \(fate)"),
      "\(Wording.capitalised(Wording.word(count))) \(sent), and \(fate)",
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
