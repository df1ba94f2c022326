import Dialects
import Facts
import Timelines

/// "x is written on both sides: A takes x=2, C x=3."
struct WrittenOnBothSides: Remark {
  let first: Replication.ClientWrite
  let second: Replication.ClientWrite
  let hasMoreSides: Bool

  func told(in words: Wording) -> Prose {
    let (one, other) = (words.request(first), words.request(second))
    let takes =
      first.text == second.text
      ? "\(words.name(first.node)) and \(words.name(second.node)) each take \(one)"
      : "\(words.name(first.node)) takes \(one), \(words.name(second.node)) \(other)"
    return say(
      "", "\(words.text(second.key, limit: 16)) is written on \(hasMoreSides ? "different" : "both") sides:",
      " \(takes).")
  }
}

/// "All three replicas agree, 192 ms after the heal: three differing keys crossed."
struct AgreeAfterHeal: Remark {
  let cut: Cut
  let divergence: Replication.Divergence
  /// The keys that crossed, where they are exactly those that differed.
  let crossed: Count?
  let replicas: Count

  func told(in words: Wording) -> Prose {
    let cost = crossed.map { ": \(Wording.count($0.number, "differing key")) crossed." } ?? "."
    let end = divergence.stretch.to
    return say(
      "", "\(Wording.capitalised(Wording.replicas(replicas))) agree",
      ", \(end - cut.stretch.to) after \(words.heal(of: cut, before: end))\(cost)")
  }
}

/// "visits merges to 2 and cart to {tea}, without a conflict."
struct MergeAlone: Remark {
  /// At least one.
  let merged: [Merged]

  func told(in words: Wording) -> Prose {
    let parts = merged.enumerated().map { index, one in
      "\(words.text(one.key, limit: 16)) \(index == 0 ? "merges " : "")to \(words.text(one.value, limit: 24))"
    }
    return say("", Wording.join(parts), ", without a conflict.")
  }
}

/// "B finds x in conflict, 1 | 2, and keeps both", "B finds x written concurrently, 1 | 2: kept 2."
struct FindsConflict: Remark {
  let conflict: Replication.WriteConflict

  func told(in words: Wording) -> Prose {
    let key = words.text(conflict.key, limit: 16)
    let name = words.name(conflict.node)
    let values = words.text(conflict.values, limit: 40)
    return conflict.leavesSiblings
      ? say(
        "", "\(name) finds \(key) in conflict",
        ", \(values), and \(conflict.verdict.replacing("kept", with: "keeps", maxReplacements: 1)).")
      : say(
        "", "\(name) finds \(key) written concurrently", ", \(values): \(words.text(conflict.verdict, limit: 32)).")
  }
}

/// "B takes x=2, having seen all values of x, and so replaces them." Another write may not know of this one.
struct ConflictDecided: Remark {
  let write: Replication.ClientWrite
  let conflict: Replication.WriteConflict

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(write.node)) takes \(words.request(write))",
      ", having seen all values of \(words.text(conflict.key, limit: 16)), and so replaces them.")
  }
}

/// "All three replicas agree again."
struct AgreeAgain: Remark {
  let divergence: Replication.Divergence
  let replicas: Count

  func told(in words: Wording) -> Prose {
    say("", "\(Wording.capitalised(Wording.replicas(replicas))) agree", " again.")
  }
}

/// "The key cart differs at the end: A and C hold {milk}; B nothing."
struct HeldApart: Remark {
  let holdings: [Holding]

  func told(in words: Wording) -> Prose {
    let parts = holdings.enumerated().map { place, holding in
      let verb = place > 0 && holding.value == nil ? "" : holding.nodes.count == 1 ? "holds " : "hold "
      let siblings = holding.siblings.map { values in
        values.count == 2
          ? "both " + Wording.join(values.map { words.text($0, limit: 12) }) : Wording.count(values.count, "value")
      }
      let held = siblings ?? holding.value.map { words.text($0, limit: 24) }
      return "\(words.list(holding.nodes)) \(verb)\(held ?? "nothing")"
    }
    let key = words.text(holdings[0].key, limit: 16)
    return say("The key ", "\(key) differs \(words.atTheEnd)", ": \(parts.joined(separator: "; ")).")
  }
}

/// "A and B compare trees of 16 leaves: 13 hashes compared, three keys sent."
struct CompareTrees: Remark {
  let exchange: Exchange

  func told(in words: Wording) -> Prose {
    let (one, other) = (words.name(exchange.initiator), words.name(exchange.peer))
    let hashes = Wording.count(exchange.hashesCompared, "hash", plural: "hashes")
    let found = "\(hashes) compared, \(Wording.count(exchange.keys.count, "key")) sent"
    return say(
      "", "\(one) and \(other) compare trees", " of \(Wording.digits(exchange.leafCount)) leaves: \(found).")
  }
}

// MARK: Above the picture

/// "The cut lasts, and two keys differ at the end."
struct StillDiffer: Headline {
  let divergence: Replication.Divergence
  /// In how many keys they differ at the end.
  let keys: Count
  let isCut: Bool

  func wordings(in words: Wording) -> [String] {
    let keys = Wording.count(keys.number, "key")
    let cut = "The cut lasts, and \(keys) \(self.keys.number == 1 ? "differs" : "differ") \(words.atTheEnd)"
    return (isCut ? [cut] : []) + ["The replicas differ in \(keys) \(words.atTheEnd)"]
  }
}

/// "All four replicas that run agree; C is down, and holds something else", of which nobody can tell it.
struct OnlyDownDiffer: Headline {
  /// Of replicas that are still down.
  let outages: [Outage]
  let divergence: Replication.Divergence
  let agreeing: Count

  func wordings(in words: Wording) -> [String] {
    let running = "\(Wording.replicas(agreeing)) that run agree"
    let nodes = outages.map(\.node).sorted()
    let down = "\(words.list(nodes)) \(nodes.count == 1 ? "is" : "are") down"
    return [Wording.capitalised("\(running); \(down)"), Wording.capitalised(running)]
  }
}

/// "B discards x=2, which A had acknowledged, and keeps 3." It need never have held the value: that may just have arrived.
struct GivesUpWrite: Remark {
  let loss: LostWrite

  func told(in words: Wording) -> Prose {
    let who = loss.loser == loss.node ? "which it had acknowledged" : "which \(words.name(loss.node)) had acknowledged"
    guard !loss.winner.isEmpty else {
      let gone = "the last copy of \(words.text(loss.text, limit: 24))"
      return say("\(loss.isWiped ? "With its disk " : "")\(words.name(loss.loser)) loses ", gone, ", \(who).")
    }
    return say(
      "\(words.name(loss.loser)) ", "discards \(words.text(loss.text, limit: 24))",
      ", \(who), and keeps \(words.text(loss.winner, limit: 24)).")
  }
}

/// "All agree 192 ms after the heal, and an acknowledged write is gone."
struct WritesLost: Headline {
  /// At least one.
  let losses: [LostWrite]
  /// The only cut that heals, if all are lost while it keeps the replicas apart, and these agree in the end.
  let reunion: Reunion?

  func wordings(in words: Wording) -> [String] {
    let gone =
      losses.count == 1
      ? "an acknowledged write is gone" : "\(Wording.count(losses.count, "acknowledged write")) are gone"
    guard let reunion, let divergence = reunion.divergence else { return [Wording.capitalised(gone)] }
    return ["All agree \(divergence.stretch.to - reunion.cut.stretch.to) after the heal, and \(gone)"]
  }
}

/// "Both sides take writes; 192 ms after the heal all agree", "…, with x in conflict" where somebody still has to decide.
struct SidesReunite: Headline {
  let reunion: Reunion
  /// The first conflict that was open when all agreed.
  let conflict: Replication.WriteConflict?
  /// What all have waited for in the end, where that was written after the heal.
  let laterWrite: Replication.ClientWrite?

  func wordings(in words: Wording) -> [String] {
    let count = reunion.sides.count
    let sides = count == 2 ? "Both sides" : Wording.capitalised(Wording.count(count, "side"))
    guard let divergence = reunion.divergence else { return ["\(sides) take writes, and agree when the cut heals"] }
    let which = reunion.isOnlyHeal ? "" : " at \(words.instant(reunion.cut.stretch.to))"
    let after = "\(divergence.stretch.to - reunion.cut.stretch.to) after the heal\(which)"
    let open = conflict.map { ", with \(words.text($0.key, limit: 12)) in conflict" } ?? ""
    if let laterWrite {
      let delay = divergence.stretch.to - laterWrite.at
      return [
        "All agree \(after), \(delay) after a later write\(open)", "All agree \(delay) after a late write\(open)",
      ]
    }
    let writes = "\(sides) \(count == 1 ? "takes" : "take") writes"
    return ["\(writes); \(after) all agree\(open)", "All agree \(after)\(open)", "All agree again \(after)"]
  }
}

/// "Thirteen hashes find three keys that differ", "One hash shows that A and B hold the same".
struct HashesFind: Headline {
  let exchange: Exchange
  /// Whether there are keys that not all nodes keep.
  var isPartial = false
  /// Whether only one of the two sends records, so that keys may differ that do not cross.
  let isOneWay: Bool

  func wordings(in words: Wording) -> [String] {
    if exchange.endsAtRoot {
      let pair = "\(words.name(exchange.initiator)) and \(words.name(exchange.peer))"
      return ["One hash shows that \(pair) \(isPartial ? "differ in no key that both keep" : "hold the same")"]
    }
    let hashes = Wording.capitalised(Wording.count(exchange.hashesCompared, "hash", plural: "hashes"))
    // What did not arrive may have been the news.
    if !exchange.isComplete {
      let leaves = Wording.count(exchange.differingLeaves, "leaf differs", plural: "leaves differ")
      return ["\(hashes) compared\(exchange.differingLeaves > 0 ? ", \(leaves)" : ""); the exchange is cut short"]
    }
    if exchange.keys.isEmpty { return ["\(hashes) compared, and no key crosses"] }
    let keys = Wording.count(exchange.keys.count, "key")
    // What was no news to its receiver need not have differed.
    let news = Set(exchange.crossed.filter(\.isNews).map(\.key)).count
    guard news == exchange.keys.count else {
      let cross =
        exchange.keys.count == 1 ? "crosses, and is no news" : "cross, \(Wording.word(ofThem: news)) of them news"
      return ["\(hashes) compared; \(keys) \(cross)"]
    }
    let digests = exchange.digestsCompared
    let finds =
      digests > 0
      ? " and \(Wording.count(digests, "digest", digits: hashes.first?.isNumber == true)) find"
      : exchange.hashesCompared == 1 ? " finds" : " find"
    if isOneWay || exchange.keys.count < exchange.differingLeaves { return ["\(hashes)\(finds) \(keys) to send"] }
    return ["\(hashes)\(finds) \(keys) that \(exchange.keys.count == 1 ? "differs" : "differ")"]
  }
}

/// "Three keys written, and all agree again within 80 ms."
struct AgreeWithin: Headline {
  let divergences: [Replication.Divergence]

  func wordings(in words: Wording) -> [String] {
    // What was written before a window, and when, is not seen in it.
    if divergences.contains(where: \.stretch.isEarlier), let last = divergences.last {
      return ["All agree again at \(words.instant(last.stretch.to))"]
    }
    let apart = divergences.map(\.stretch.length).max() ?? .zero
    let keys = Wording.count(Set(divergences.flatMap(\.keys)).count, "key")
    return [
      "\(Wording.capitalised(keys)) written, and all agree again within \(apart)", "All agree again within \(apart)",
    ]
  }
}
