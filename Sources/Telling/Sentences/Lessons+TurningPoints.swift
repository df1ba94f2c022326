import Dialects
import Facts
import Timelines

/// "C wakes as leader of t1 and steps down: F leads t2", "After the heal the old leader D steps down: C leads t2."
struct OldLeaderYields: Headline {
  let old: Leadership
  let new: Leadership
  /// From which it wakes to the news.
  let pause: Outage?
  /// That which has kept the new leader from it.
  let cut: Cut?

  func wordings(in words: Wording) -> [String] {
    let (name, leader) = (words.name(old.node), words.leader.one)
    let plain = "The old \(leader) \(name) steps down"
    let opening =
      pause != nil
      ? "\(name) wakes as \(leader)\(words.era("of", old.term)) and steps down"
      : cut != nil ? "After the heal the old \(leader) \(name) steps down" : plain
    return ["\(opening): \(words.leads(new))", opening, plain, "The old \(leader) steps down"]
  }

  func title(in words: Wording) -> String? { longTitle(in: words) }
}

/// "A, cut off, still believes it leads, but E leads t4."
struct LeadsBehindCut: Headline {
  let old: Leadership
  let new: Leadership
  let cut: Cut

  func wordings(in words: Wording) -> [String] {
    let belief = "cut off, still believes it \(words.lead.one)"
    return ["\(words.name(old.node)), \(belief), but \(words.leads(new))", "The old \(words.leader.one), \(belief)"]
  }

  func title(in words: Wording) -> String? { longTitle(in: words) }
}

/// "C is cut off; A goes on leading", "Nothing from C reaches the others; A goes on leading", "Two cuts; A goes on leading."
struct LeadsOnBesideCuts: Headline {
  let leadership: Leadership
  /// Those that begin under it.
  let cuts: [Cut]
  let nodes: Count

  func wordings(in words: Wording) -> [String] {
    let plain = cuts.count > 1 ? Wording.capitalised(Wording.count(cuts.count, "cut")) : "The network is cut"
    let whom = cuts.count == 1 ? words.partedOff(by: cuts[0], from: leadership.node, among: nodes.number) : nil
    return [whom, plain].compactMap(\.self).map { "\($0); \(words.leadsOn(leadership))" }
  }
}

/// "D is back; C goes on leading", "D and E wake; C goes on leading."
struct LeadsOnBesideReturns: Headline {
  let leadership: Leadership
  /// Of different nodes.
  let outages: [Outage]

  func wordings(in words: Wording) -> [String] {
    let nodes = outages.map(\.node).sorted()
    let (wake, back) = nodes.count == 1 ? ("wakes", "is back") : ("wake", "are back")
    let verb = outages.allSatisfy { $0.kind == .pause } ? wake : back
    return [words.opening(nodes), Wording.capitalised(Wording.count(nodes.count, "node"))].map {
      "\($0) \(verb); \(words.leadsOn(leadership))"
    }
  }
}

/// "The cut heals; A goes on leading."
struct LeadsOnAfterHeal: Headline {
  let leadership: Leadership
  let cuts: [Cut]

  func wordings(in words: Wording) -> [String] {
    ["\(cuts.count == 1 ? "The cut heals" : "The cuts heal"); \(words.leadsOn(leadership))"]
  }
}

extension Wording {
  /// "A goes on leading"; "A is still the primary", in a dialect that says "is primary" for "leads".
  func leadsOn(_ leadership: Leadership) -> String {
    "\(name(leadership.node)) \(lead.one.hasPrefix("is ") ? "is still the \(leader.one)" : "goes on leading")"
  }

  /// "C and D are cut off", "Nothing from C reaches the others": of the smaller of two sides that have all `count` nodes, where `node` is on
  /// the other one. Nil for any other cut, and where they are too many to be named.
  func partedOff(by cut: Cut, from node: NodeID, among count: Int) -> String? {
    guard cut.provenance == .logged, cut.sides.count == 2, cut.isComplete(among: count),
      let far = cut.sides.first(where: { !$0.contains(node) })?.sorted(), far.count * 2 < count, isNamed(far)
    else { return nil }
    guard cut.oneWay else { return "\(opening(far)) \(far.count == 1 ? "is" : "are") cut off" }
    let any = list(far, "or")
    return cut.sides[0].contains(node)
      ? "Nothing from the others reaches \(any)" : "Nothing from \(any) reaches the others"
  }
}

/// "A acknowledges x=1, once A and C have confirmed it": a remark from the sentence on that has its strong words.
struct RemarkHeads: Headline {
  let remark: any Remark

  func wordings(in words: Wording) -> [String] {
    if remark is Healed || remark is HealTogether { return [remark is Healed ? "The cut heals" : "The cuts heal"] }
    // It is taken apart between its spans only: a name or a command may have a full stop in it.
    let spans = remark.told(in: words).spans
    let core = spans.firstIndex(where: \.isStrong) ?? 0
    let (before, after) = (spans[..<core].map(\.text).joined(), spans.dropFirst(core + 1).map(\.text).joined())
    // "The cut." only announces what follows.
    if remark is NetworkCut || remark is LeaderCut {
      let rest = String(after.dropFirst().dropLast())
      if rest.hasPrefix("{") { return ["The network is cut: \(rest)", "The network is cut"] }
      return rest.count > TitleLength.limit && remark is NetworkCut ? ["The network is cut"] : [rest]
    }
    let clause = (before.hasSuffix(". ") ? "" : before) + spans.dropFirst(core).prefix(1).map(\.text).joined()
    let whole = String((clause + after).dropLast())
    return after.hasPrefix(".") ? [clause] : after.hasPrefix(": ") ? [whole, clause] : [whole]
  }

  func title(in words: Wording) -> String? { longTitle(in: words) }
}
