import Dialects
import Facts
import Timelines

/// A sentence about what the nodes of a run did in their state machine.
protocol StateSentence: Sentence {
  func told(in dialect: Dialect) -> String
}

/// "Both candidacies win", "Four candidacies, one of them won", "Nobody stands for election".
struct CandidaciesEnd: StateSentence {
  let stood: StateEntries
  let led: StateEntries
  /// Of a node without a log, only the lead is known.
  let wins: StateChange
  /// Whether a candidacy from before the window ends in it: a victory may then be of none that is counted.
  let hasEarlier: Bool

  func told(in dialect: Dialect) -> String {
    let (candidacy, leader) = (dialect.words[.candidacy], dialect.noun(.leader))
    if hasEarlier {
      let counts = [(stood.times, candidacy), (led.times, leader)].map { times, noun in
        times == 0 ? "no new \(noun.one)" : Wording.count(times, "new \(noun.one)", plural: "new \(noun.many)")
      }
      return Wording.capitalised(counts.joined(separator: ", "))
    }
    if stood.times == 0 {
      return led.times == 0
        ? "Nobody stands for \(dialect.words[.election].one)"
        : "\(Wording.capitalised(Wording.count(led.times, leader))) without \(candidacy.withArticle)"
    }
    let tries = Wording.capitalised(Wording.count(stood.times, candidacy))
    if wins.times > stood.times { return "\(tries), \(Wording.count(led.times, leader))" }
    if wins.times < led.times {
      let others = Wording.count(led.times - wins.times, leader)
      return "\(tries), \(Wording.word(ofThem: wins.times)) won; \(others) without a known \(candidacy.one)"
    }
    if wins.times == stood.times {
      switch stood.times {
      case 1: return "One \(candidacy.one), and it wins"
      case 2: return "Both \(candidacy.many) win"
      default: return "All \(Wording.word(stood.times)) \(candidacy.many) win"
      }
    }
    return "\(tries), \(Wording.word(ofThem: wins.times)) of them won"
  }
}

/// "Two ballots stood in, one of them proposed; all three nodes decide".
struct BallotsEnd: StateSentence {
  let prepared: StateEntries
  let proposed: StateEntries
  let decided: StateEntries
  let nodes: Count

  func told(in dialect: Dialect) -> String {
    let opening = Wording.capitalised(Wording.count(prepared.times, dialect.words[.era]))
    let decide = dialect.words[.decide]
    let ends =
      decided.nodes == 0 ? "nobody \(decide.one)" : "\(nodes.nodes(decided.nodes)) \(decide.form(decided.nodes))"
    return "\(opening) \(dialect.words[.stand].done), \(Wording.word(ofThem: proposed.times)) proposed; \(ends)"
  }
}

/// "Three nodes prepared, all three commit".
struct ParticipantsEnd: StateSentence {
  let prepared: StateEntries
  let committed: StateEntries
  let aborted: StateEntries
  let nodes: Count

  func told(in dialect: Dialect) -> String {
    let ready =
      Wording.capitalised(Wording.count(prepared.nodes, "node")) + " \(dialect.words[.prepare].form(prepared.nodes))"
    let (commit, abort) = (dialect.words[.commit].form(committed.nodes), dialect.words[.abort].form(aborted.nodes))
    switch (committed.nodes, aborted.nodes) {
    case (0, 0) where prepared.nodes == 0: return "Nobody reaches an end"
    case (0, 0): return "\(ready), and nobody reaches an end"
    // They may have prepared before the part that is told.
    case (let count, 0) where prepared.nodes == 0: return Wording.capitalised("\(nodes.nodes(count)) \(commit)")
    case (0, let count) where prepared.nodes == 0: return Wording.capitalised("\(nodes.nodes(count)) \(abort)")
    case (let count, 0): return "\(ready), \(nodes.share(count)) \(commit)"
    case (0, let count): return "\(ready), \(nodes.share(count)) \(abort)"
    case (let one, let other):
      return "\(Wording.capitalised(Wording.count(one, "node"))) \(commit) and \(Wording.word(other)) \(abort)"
    }
  }
}

/// "All five nodes become infective".
struct NewsTakesHold: StateSentence {
  let heard: StateEntries
  let nodes: Count

  func told(in dialect: Dialect) -> String {
    let who =
      heard.nodes == nodes.number
      ? Wording.all(heard.nodes, "node") : "\(Wording.share(heard.nodes, of: nodes.number)) nodes"
    return "\(Wording.capitalised(who)) become \(heard.state)"
  }
}

/// "All four nodes reach “delivered”", "Two of three nodes reach “attacking”, and one “retreating”", "…, five times in all".
struct NodesReach: StateSentence {
  /// One or two.
  let states: [StateEntries]
  let nodes: Count

  func told(in dialect: Dialect) -> String {
    let first = states[0]
    let told = "\(Wording.capitalised(nodes.nodes(first.nodes))) reach\(first.nodes == 1 ? "es" : "") “\(first.state)”"
    if let second = states.dropFirst().first { return "\(told), and \(Wording.word(second.nodes)) “\(second.state)”" }
    return first.times > first.nodes ? "\(told), \(Wording.times(first.times)) in all" : told
  }
}

/// "Four changes of state, two of them from “waiting” to “holding”": of a machine of which nothing else is known.
struct StatesChange: StateSentence {
  let changes: Count
  let most: StateChange?
  let hasFalls: Bool

  func told(in dialect: Dialect) -> String {
    guard let most, let from = most.from else {
      return "No node changes its state" + (hasFalls ? " while it runs" : "")
    }
    let opening =
      Wording.capitalised(Wording.count(changes.number, "change")) + " of state" + (hasFalls ? " while running" : "")
    let way = "from “\(from)” to “\(most.to)”"
    if changes.number == 1 { return "\(opening), \(way)" }
    return "\(opening), \(most.times == changes.number ? "all" : "\(Wording.word(most.times)) of them") \(way)"
  }
}

/// "Into and out of the machine: starts as follower 3×, crashes as leader 1×."
struct ComingsAndGoings: StateSentence {
  let starts: [StateChange]
  let falls: [StateFall]
  let returns: [StateReturn]
  let wordsAreNouns: Bool

  func told(in dialect: Dialect) -> String {
    let began = starts.map { start in
      "\(start.cause ?? "begins") \(wordsAreNouns ? "as " : "")\(start.to)\(Self.times(start.times))"
    }
    let ended = falls.map { fall in
      let place = fall.state.map { "\(wordsAreNouns ? "as" : "while") \($0)" } ?? "in a state not known"
      return "\(fall.verb) \(place)\(Self.times(fall.times))"
    }
    let back = returns.map { "comes back \(wordsAreNouns ? "as " : "")\($0.state)\(Self.times($0.times))" }
    return "Into and out of the machine: \((began + ended + back).joined(separator: ", "))."
  }

  /// " 3×", on one line with the word before it.
  private static func times(_ count: Int) -> String { "\u{A0}\(Wording.digits(count))×" }
}

/// "Paused: once in “leader”, twice in “follower”."
struct PausesTaken: StateSentence {
  let pauses: [StatePause]

  func told(in dialect: Dialect) -> String {
    "Paused: \(pauses.map { "\(Wording.times($0.times)) in “\($0.state)”" }.joined(separator: ", "))."
  }
}

/// "Ways taken: follower to candidate twice (times out), candidate to leader twice (votes of a majority)."
struct WaysTaken: StateSentence {
  /// More than these are counted.
  static let most = 12
  let ways: [StateChange]

  func told(in dialect: Dialect) -> String {
    if ways.isEmpty { return "No node changes its state." }
    let told = ways.prefix(Self.most).map { way in
      "\(way.from ?? "") to \(way.to) \(Wording.times(way.times)) (\(way.cause ?? ""))"
    }
    let left = ways.count > Self.most ? " \(Wording.digits(ways.count - Self.most)) more." : ""
    return "Ways taken: \(told.joined(separator: ", ")).\(left)"
  }
}

extension Count {
  /// "two of four nodes", "the only node".
  fileprivate func nodes(_ part: Int) -> String { number == 1 ? "the only node" : "\(share(part)) nodes" }

  /// "all four", "both", "two of four".
  fileprivate func share(_ part: Int) -> String {
    if part == number, number > 1 { return number == 2 ? "both" : "all \(Wording.word(number))" }
    return Wording.share(part, of: number)
  }
}
