import Dialects
import Facts
import Timelines

/// "Entries 3 and 4 are committed, and leader A lacks them".
struct LeaderLacksCommits: Headline {
  let missing: MissingCommits

  func wordings(in words: Wording) -> [String] {
    let isOne = missing.indices.count == 1
    let what = words.entries(missing.indices)
    let who = "\(words.leader.one) \(words.name(missing.node)) lacks \(isOne ? "it" : "them")"
    return [Wording.capitalised("\(what) \(isOne ? "is" : "are") \(words.commit.done), and \(who)")]
  }
}

/// "“two” is on two of three nodes, and C leads without it", "Entry 2 is on …" where the log does not say for what it is.
struct LeadsWithout: Headline {
  let entry: StrandedEntry

  func wordings(in words: Wording) -> [String] {
    let value = words.text(entry.cell.value, limit: 16)
    let what =
      value.isEmpty
      ? Wording.capitalised("\(words.dialect.words[.entry].one) \(entry.index)") : Prose.quotedIfWord(value)
    let share = Wording.share(entry.holders, of: entry.nodeCount)
    return ["\(what) is on \(share) nodes, and \(words.name(entry.leader)) \(words.lead.one) without it"]
  }
}

/// "All five logs agree", "One log of three entries".
struct LogsAgree: Headline {
  let moment: LogMoment
  let nodes: Count

  func wordings(in words: Wording) -> [String] {
    nodes.number == 1
      ? ["One log of \(words.entries(moment.length))"]
      : ["\(Wording.capitalised(Wording.all(nodes.number, "log"))) agree"]
  }
}

/// "C has four entries that B lacks; E lacks four"; where that takes too much room, "Two of five logs differ, one is short".
struct LogsDiffer: Headline {
  /// Of all nodes but the one that they will follow.
  let standings: [LogStanding]
  let nodes: Count

  func wordings(in words: Wording) -> [String] {
    let discarding = standings.filter { $0.difference.discards > 0 }
    let fetching = standings.filter { $0.difference.discards == 0 && $0.fetches > 0 }
    // All of them; else of two that differ the one that has more to do, as the remarks tell of the other.
    let full = [false, true].compactMap { onlyWorst -> String? in
      let discards = onlyWorst ? Self.worst(of: discarding, \.difference.discards) : discarding
      let fetches = onlyWorst ? Self.worst(of: fetching, \.fetches) : fetching
      guard discards.isEmpty == discarding.isEmpty, fetches.isEmpty == fetching.isEmpty else { return nil }
      // Nobody reads which of many numbers belongs to which of many nodes.
      guard Self.canBeListed(discards.map(\.difference.discards)), Self.canBeListed(fetches.map(\.fetches)) else {
        return nil
      }
      return [
        extra(discards, words), lacking(fetches, isAfterAnother: !discards.isEmpty, words),
      ].compactMap { $0 }.joined(separator: "; ")
    }
    var short: [String] = []
    if !discarding.isEmpty {
      short.append(
        "\(Wording.share(discarding.count, of: nodes.number)) logs \(discarding.count == 1 ? "differs" : "differ")")
    }
    if !fetching.isEmpty {
      let who =
        discarding.isEmpty
        ? "\(Wording.share(fetching.count, of: nodes.number)) logs" : Wording.word(fetching.count)
      short.append("\(who) \(fetching.count == 1 ? "is" : "are") short")
    }
    return full + [Wording.capitalised(short.joined(separator: ", "))]
  }

  private static func canBeListed(_ counts: [Int]) -> Bool { counts.count <= 3 || Set(counts).count == 1 }

  /// The one of two nodes that has more to do, or all that have equally much; none of several that differ.
  private static func worst(of nodes: [LogStanding], _ count: (LogStanding) -> Int) -> [LogStanding] {
    let most = nodes.map(count).max()
    let worst = nodes.filter { count($0) == most }
    return worst.count == nodes.count || nodes.count == 2 ? worst : []
  }

  /// "C has four entries that A lacks".
  private func extra(_ nodes: [LogStanding], _ words: Wording) -> String? {
    guard let reference = nodes.first?.moment.reference else { return nil }
    let counted = Self.counted(nodes.map(\.difference.discards), words, isAfterAnother: false)
    return "\(words.names(nodes.map(\.node))) \(nodes.count == 1 ? "has" : "have") \(counted) that "
      + "\(words.name(reference)) lacks"
  }

  /// "C lacks four entries"; after another clause that ends in a number of entries a bare number will do: "E lacks four".
  private func lacking(_ nodes: [LogStanding], isAfterAnother: Bool, _ words: Wording) -> String? {
    if nodes.isEmpty { return nil }
    let counted = Self.counted(nodes.map(\.fetches), words, isAfterAnother: isAfterAnother)
    return "\(words.names(nodes.map(\.node))) \(nodes.count == 1 ? "lacks" : "lack") \(counted)"
  }

  /// Nodes with the same number share it, "four entries each"; unequal numbers are listed.
  private static func counted(_ counts: [Int], _ words: Wording, isAfterAnother: Bool) -> String {
    guard Set(counts).count == 1 else {
      return "\(Wording.join(counts.map(Wording.digits))) \(words.dialect.words[.entry].many)"
    }
    return (isAfterAnother ? Wording.word(counts[0]) : words.entries(counts[0])) + (counts.count > 1 ? " each" : "")
  }
}

/// "Logs at 1.2 s, while A leads t3."
struct LogsAt: Sentence {
  let moment: LogMoment
  /// Whether somebody still leads an older term.
  let hasStaleLeader: Bool

  func told(in words: Wording) -> String {
    if words.dialect.capabilities.has(.chain) {
      return "Chains at \(moment.at), compared with \(words.name(moment.reference))."
    }
    if let leader = moment.leader {
      return "Logs at \(moment.at), while \(words.name(leader)) \(words.lead.one) \(words.dialect.short(moment.term))."
    }
    return
      "Logs at \(moment.at), without \(hasStaleLeader ? "a current \(words.leader.one)" : words.leader.withArticle); compared with \(words.name(moment.reference))."
  }
}

/// What differs on a node: "entries 3 and 4 differ, lacks 5", "same as A".
struct LogBeside: Sentence {
  let standing: LogStanding

  /// - Parameter isBrief: leaves out that it speaks of entries.
  func told(in words: Wording, isBrief: Bool) -> Prose {
    let (moment, difference) = (standing.moment, standing.difference)
    if standing.node == moment.reference {
      let leads = moment.leader == nil ? "" : ", \(words.lead.one) \(words.dialect.short(moment.term))"
      return Prose("\(words.entryFigures(moment.length))\(leads)")
    }
    let held = RangeSet(1..<moment.length + 1)
    let (differing, extra) = (difference.conflicting.intersection(held), difference.conflicting.subtracting(held))
    var parts: [String] = []
    // A bare number would be read as a count, at least where nothing else says what it is.
    func add(_ indices: RangeSet<Int>, _ tell: (_ entries: String, _ isOne: Bool) -> String) {
      if indices.isEmpty { return }
      parts.append(tell(words.entries(indices, isBare: isBrief || !parts.isEmpty), indices.count == 1))
    }
    add(differing) { "\($0) \($1 ? "differs" : "differ")" }
    add(extra) { parts.isEmpty ? "\($0) \($1 ? "is" : "are") extra" : "\($0)\u{A0}\($1 ? "is" : "are")\u{A0}extra" }
    if parts.isEmpty {
      // A slot may hold the same value under an older ballot.
      let same = words.dialect.capabilities.settlesSingly ? "same values" : "same"
      return difference.missing.isEmpty
        ? Prose("\(same) as \(words.name(moment.reference))") : Prose("lacks \(words.entries(difference.missing))")
    }
    add(difference.missing) { entries, _ in "lacks \(entries)" }
    return .strong(parts.joined(separator: ", "))
  }
}

/// "committed: 5 entries, held by A, B and D".
struct CommittedOn: Sentence {
  let part: CommittedPart
  let nodes: Count
  /// Whether other nodes are not shown, which may hold it too.
  let isOfSome: Bool

  func told(in words: Wording) -> String {
    let (count, holders) = (part.holders.count, part.holders)
    let plain = "\(words.commit.done): \(words.entryFigures(part.length))"
    if count == 0, !isOfSome { return plain }
    let who = count == 0 ? "none" : count == nodes.number ? "all" : words.names(holders)
    return "\(plain), held by \(who)\(isOfSome ? " of those shown" : "")"
  }
}

extension Wording {
  /// "entry 3", "entries 3 and 4", "entries 2, 4 and 6 to 8"; where that takes too long "12 entries".
  /// - Parameter isBare: numbers alone.
  fileprivate func entries(_ indices: RangeSet<Int>, isBare: Bool = false) -> String {
    let ranges = indices.ranges.map { ($0.lowerBound, $0.upperBound - 1) }
    if ranges.count > 3 { return entryFigures(indices.count) }
    // Two that follow each other are no range.
    let places = ranges.flatMap {
      $1 == $0 + 1 && ranges.count == 1 ? ["\($0)", "\($1)"] : [$0 == $1 ? "\($0)" : "\($0) to \($1)"]
    }
    return (isBare ? "" : dialect.words[.entry].form(indices.count) + " ") + Self.join(places)
  }

  /// "four entries".
  fileprivate func entries(_ count: Int) -> String { Self.count(count, dialect.words[.entry]) }

  /// "4 entries".
  fileprivate func entryFigures(_ count: Int) -> String { "\(count) \(dialect.words[.entry].form(count))" }
}
