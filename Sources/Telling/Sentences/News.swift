import Dialects
import Facts
import Timelines

/// "A has news."
struct HasNews: Remark {
  let spread: Spread

  func told(in words: Wording) -> Prose { say("", "\(words.name(spread.nodes[0])) has news", ".") }
}

/// "Half of the nodes have heard, in round 4."
struct HalfHaveHeard: Remark {
  let spread: Spread

  func told(in words: Wording) -> Prose {
    let half = spread.half ?? .zero
    let when =
      spread.round(of: half).map { "in round \($0)" }
      ?? "\(half - spread.stretch.from) after \(words.name(spread.nodes[0]))"
    return say("", "Half of the nodes", " have heard, \(when).")
  }
}

/// "D hears last. All fifty nodes know now", "C and D hear last. …"
struct HearsLast: Remark {
  let spread: Spread

  func told(in words: Wording) -> Prose {
    let count = spread.nodes.count
    let last = zip(spread.nodes, spread.hearings).filter { $1 == spread.stretch.to }.map(\.0)
    return say(
      "", last.count > 1 ? "\(words.opening(last)) hear last." : "\(words.name(spread.nodes[count - 1])) hears last.",
      " \(Wording.capitalised(Wording.all(count, "node"))) know now.")
  }
}

/// "A decides “commit”", "Every node has decided “commit”."
struct DecidesValue: Remark {
  let decision: Spread
  /// Whether all nodes are told of, not the first alone.
  let isAll: Bool

  func told(in words: Wording) -> Prose {
    let who = isAll ? "Every node has \(words.decide.done)" : "\(words.name(decision.nodes[0])) \(words.decide.one)"
    return say("", who, " “\(words.text(decision.what, limit: 24))”.")
  }
}

/// "B tosses a coin. Four more are tossed from here on."
struct Tosses: Remark {
  let toss: Toss
  /// Nil where it is the only one.
  let more: Count?

  func told(in words: Wording) -> Prose {
    let rest = more.map {
      " \(Wording.capitalised(Wording.word($0.number))) more \($0.number == 1 ? "is" : "are") tossed from here on."
    }
    return say("", "\(words.name(toss.node)) tosses a coin", "." + (rest ?? ""))
  }
}

// MARK: Above the picture

/// "All four nodes decide “commit” by 52 ms", "Four of five decide “commit” by 45 ms; C is down."
struct DecideBy: Headline {
  let decision: Spread
  let nodes: Count
  /// Nil where nobody left anything to chance.
  let tosses: Count?
  /// Whether some have decided before what is told.
  let areSomeEarlier: Bool
  /// Of all that have not decided, where all of those are down at the end; else none.
  let fallen: [Outage]

  func wordings(in words: Wording) -> [String] {
    let count = decision.nodes.count
    let who =
      count == nodes.number ? Wording.all(nodes.number, "node") : Wording.share(count, of: nodes.number)
    let what = "“\(words.text(decision.what, limit: 16))”"
    let verb = areSomeEarlier && count > 1 ? "have \(words.decide.done)" : words.decide.form(count)
    let (decide, when) = ("\(who) \(verb)", "by \(words.instant(decision.stretch.to))")
    let coins = tosses.map {
      ["after \(Wording.count($0.number, "coin toss", plural: "coin tosses")), \(decide) \(what)"]
    }
    let others = [words.list(fallen.map(\.node).sorted()), fallen.count == 1 ? "the other" : "the others"]
    let excused = (fallen.isEmpty ? [] : others).map {
      "\(decide) \(what) \(when); \($0) \(fallen.count == 1 ? "is" : "are") down"
    }
    return ((coins ?? []) + excused + ["\(decide) \(what) \(when)", "\(decide) \(when)"]).map(Wording.capitalised)
  }
}

/// "A, B and D decide “attack”, C decides “retreat”."
struct DecideApart: Headline {
  let decisions: [Spread]

  func wordings(in words: Wording) -> [String] {
    let parts = decisions.enumerated().map { index, decision in
      let who = index == 0 ? words.opening(decision.nodes.sorted()) : words.list(decision.nodes.sorted())
      return "\(who) \(words.decide.form(decision.nodes.count)) “\(words.text(decision.what, limit: 16))”"
    }
    return [parts.joined(separator: ", ")] + SeveralDecided(decisions: decisions).wordings(in: words)
  }
}

/// "No node decides by the end; four of ten messages are lost."
struct NoneDecides: Headline {
  let decisions: Count
  let messages: MessageCounts

  func wordings(in words: Wording) -> [String] {
    let (plain, lost) = ("No node \(words.decide.one) \(words.byTheEnd)", messages.lostInAll)
    let fate = messages.lost(to: .byzantine) == lost ? "withheld" : "lost"
    return lost == 0 ? [plain] : ["\(plain); \(Wording.count(lost, "message")) \(fate)", plain]
  }

  /// The fault says more than the count of losses.
  func sequels(in words: Wording) -> [String] { wordings(in: words).suffix(1).map(words.continuing) }
}

/// "None of four items reaches every node", "All three items reach every node."
struct ItemsReach: Headline {
  /// Items that reached every node, of all.
  let everywhere: Count

  func wordings(in words: Wording) -> [String] {
    let (reached, all) = (everywhere.number, everywhere.whole ?? 0)
    if reached == 0, all > 1 { return [Wording.capitalised("\(Wording.none(of: all, "item")) reaches every node")] }
    let items =
      reached < all
      ? "\(Wording.share(reached, of: all)) items" : all == 2 ? "both items" : "all \(Wording.word(all)) items"
    return [Wording.capitalised("\(items) \(reached < 2 ? "reaches" : "reach") every node")]
  }
}

/// "Five of six nodes have heard; no other does from 333 ms to 400 ms."
struct NewsIsOld: Headline, Description {
  let spread: Spread
  let nodes: Count
  let run: Span

  func wordings(in words: Wording) -> [String] {
    let (reached, extent) = (spread.nodes.count, words.extent(of: run))
    if reached == nodes.number { return ["\(Wording.capitalised(Wording.all(reached, "node"))) have heard already"] }
    let heard =
      "\(Wording.capitalised(Wording.share(reached, of: nodes.number))) \(reached == 1 ? "has" : "have") heard"
    return ["\(heard); no other does \(extent)", heard + " already"]
  }

  func told(in words: Wording) -> String { wordings(in: words)[0] }
}

/// "m1 gets no further: four of six nodes have heard it by the end."
struct GetsNoFurther: Remark {
  let spread: Spread
  let nodes: Count

  func told(in words: Wording) -> Prose {
    let reached =
      "\(Wording.share(spread.nodes.count, of: nodes.number)) nodes \(spread.nodes.count == 1 ? "has" : "have")"
    return say("", "\(words.value(spread.what)) gets no further", ": \(reached) heard it \(words.byTheEnd).")
  }
}
