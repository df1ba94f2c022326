public import Facts
import Timelines

/// How a measure is spoken of. One without a row in the table is spoken of by its name.
struct MeasureWords: Sendable {
  /// What is said of runs without a value: "have no leader to the end".
  var missing = "have no such value"
  /// What a change does that makes the numbers smaller, and what one that makes them larger: "ends elections sooner".
  var less: String
  var more: String
  /// `#` stands for the value.
  private var most: String
  private var same: String
  private var short: String
  /// See ``lessOf``; for what is not counted by a noun.
  private var advantage = ""
  /// What is counted, where the phrases take its plural.
  private var noun: (one: String, many: String)?
  /// What one run and several do that have any of it; nil where they "have" it.
  private var deed: (one: String, many: String)?
  /// Whether it is a time in which something is missing, so that long ones are waits.
  private(set) var hasTail = false

  /// "one has no leader to the end", "three have no leader to the end": what is said of `count` runs without a value.
  func missing(in count: Int) -> String {
    guard count == 1, let verb = missing.split(separator: " ").first else { return missing }
    return (verb == "have" ? "has" : "\(verb)s") + missing.dropFirst(verb.count)
  }

  /// Whether any of it is bad, so that what matters is in how many runs there is some.
  var isHarm: Bool { deed != nil }

  /// What a run has that has less of it: "fewer rounds", "a leader sooner".
  var lessOf: String { noun.map { "fewer \($0.many)" } ?? advantage }

  /// What a change does that shortens (or lengthens) only the long tail.
  var lessTail: String { "shortens the longest waits" }
  var moreTail: String { "lengthens the longest waits" }

  /// What is true of runs up to a value: "have a stable leader within 423 ms".
  func atMost(_ number: String) -> String { told(most, number) }

  /// What is true of runs with exactly that value: "have a stable leader after 423 ms".
  func exactly(_ number: String) -> String { told(same, number) }

  /// What one run is said to have: "three elections", "187 ms without a leader".
  func brief(_ number: String) -> String {
    guard let noun else { return short.replacing("#", with: number) }
    return "\(number) \(["1", "one"].contains(number) ? noun.one : noun.many)"
  }

  /// "176–185 ms without a leader", "2–3 elections". The unit is told once where both have the same.
  func brief(from low: String, to high: String) -> String {
    guard low != high else { return brief(high) }
    let (first, last) = (low.split(separator: " "), high.split(separator: " "))
    return brief(first.dropFirst() == last.dropFirst() ? "\(first.first ?? "")–\(high)" : "\(low) to \(high)")
  }

  /// "Fewer rounds with push-pull than with push: 4, not 6", and the same in fewer words.
  func lessons(least: (label: String, value: String), most: (label: String, value: String)) -> [String] {
    let opening = "\(Wording.capitalised(lessOf)) \(Wording.with(least.label))"
    let (other, price) = (" than \(Wording.with(most.label))", ": \(least.value), not \(most.value)")
    return [opening + other + price, opening + other, opening + price]
  }

  /// What is true of so many runs that have any of what is counted: "break a rule"; nil where nothing is.
  func having(_ count: Int) -> String? {
    if let deed { return count == 1 ? deed.one : deed.many }
    return noun.map { "\(count == 1 ? "has" : "have") \($0.many)" }
  }

  private func told(_ phrase: String, _ number: String) -> String {
    guard let noun else { return phrase.replacing("#", with: number) }
    return number == "0" ? "have no \(noun.many)" : phrase.replacing("#", with: brief(number))
  }

  // MARK: The measures

  /// - Parameter brief: what is missing in that time; empty where nothing is.
  private static func time(
    _ most: String, _ same: String, brief: String = "", less: String, more: String,
    missing: String = "have no such value"
  ) -> MeasureWords {
    MeasureWords(
      missing: missing, less: less, more: more, most: "\(most) #", same: "\(same) #",
      short: brief.isEmpty ? "#" : "# \(brief)", hasTail: !brief.isEmpty)
  }

  private static func count(
    _ one: String, _ many: String, deed: (one: String, many: String)? = nil
  ) -> MeasureWords {
    MeasureWords(
      less: "means fewer \(many)", more: "means more \(many)", most: "have at most #", same: "have #", short: "#",
      noun: (one, many), deed: deed)
  }

  private static let known: [String: MeasureWords] = [
    "time-to-first-leader": time(
      "have a leader within", "have a leader after", brief: "to the first leader",
      less: "brings the first leader sooner",
      more: "brings the first leader later", missing: "have no leader to the end"),
    "time-to-stable-leader": time(
      "have a stable leader within", "have a stable leader after", brief: "to the stable leader",
      less: "ends elections sooner",
      more: "ends elections later", missing: "have no stable leader to the end"),
    "time-without-leader": time(
      "are without a leader for at most", "are without a leader for", brief: "without a leader",
      less: "shortens the time without a leader", more: "lengthens the time without a leader"),
    "longest-without-leader": time(
      "are at no time without a leader for more than", "are without a leader for up to",
      brief: "without a leader at a time", less: "shortens the longest time without a leader",
      more: "lengthens the longest time without a leader"),
    "time-without-writes": time(
      "can commit nothing for at most", "can commit nothing for", brief: "without writes",
      less: "shortens the time without writes", more: "lengthens the time without writes"),
    "downtime": time(
      "are down for at most", "are down for", brief: "of downtime", less: "shortens the downtime",
      more: "lengthens the downtime"),
    "longest-without-service": time(
      "are at no time without service for more than", "are without service for up to",
      brief: "without service", less: "shortens the longest time without service",
      more: "lengthens the longest time without service", missing: "have no request after a fault"),
    "unserved": count("unserved run", "unserved runs", deed: ("ends while clients wait", "end while clients wait")),
    "longest-stall": time(
      "have no group that stalls for more than", "have a group that stalls for", brief: "for the longest stall",
      less: "shortens the longest stall", more: "lengthens the longest stall"),
    "elections": count("election", "elections"),
    "ballots": count("ballot", "ballots"),
    "split-votes": count("split vote", "split votes"),
    "failed-elections": count("failed election", "failed elections"),
    "max-term": count("term", "terms"),
    "messages-sent": count("message", "messages"),
    "messages-lost": count("lost message", "lost messages"),
    "commits": count("commit", "commits"),
    "terms-led-twice": count("term with two leaders", "terms with two leaders"),
    "violations": count("violation", "violations", deed: ("breaks a rule", "break a rule")),
    "end": time("end within", "end after", less: "ends runs sooner", more: "ends runs later"),
    "acknowledged": count("answer", "answers"),
    "decisions": count("value decided", "values decided"),
    "nodes-that-decide": count("deciding node", "deciding nodes"),
    "time-to-decide": time(
      "decide within", "decide after", brief: "to the last decision", less: "brings decisions sooner",
      more: "brings decisions later", missing: "leave nodes undecided"),
    "time-to-answer": time(
      "answer every request within", "answer the slowest request after", brief: "for the slowest request",
      less: "answers requests sooner", more: "answers requests later", missing: "take no request or refuse one"),
    "time-to-suspect": time(
      "notice a crash within", "notice a crash after", brief: "to notice a crash",
      less: "shows a crash sooner", more: "shows a crash later", missing: "have no new suspicion after a crash"),
    "undone-requests": count(
      "request not done", "requests not done", deed: ("leaves a request undone", "leave a request undone")),
    "lost-blocks": count("lost block", "lost blocks"),
    "deepest-reorganisation": count("block undone at once", "blocks undone at once"),
    "stale-reads": count("stale read", "stale reads"),
    "refused-requests": count("refused request", "refused requests"),
    "lost-writes": count("lost write", "lost writes", deed: ("loses data", "lose data")),
    "unfinished": count("unfinished run", "unfinished runs", deed: ("ends unfinished", "end unfinished")),
    "still-leaderless": count(
      "leaderless run", "leaderless runs", deed: ("ends without a leader", "end without a leader")),
    "still-spreading": count(
      "spreading run", "spreading runs", deed: ("ends while news spreads", "end while news spreads")),
    "at-rest": count("run at rest", "runs at rest", deed: ("comes to rest", "come to rest")),
    "aborts": count("abort", "aborts", deed: ("aborts", "abort")),
    "false-deaths": count(
      "false death", "false deaths", deed: ("declares a live node dead", "declare a live node dead")),
    "false-suspicions": count(
      "false suspicion", "false suspicions", deed: ("suspects a running node", "suspect a running node")),
    "rival-leaders": count(
      "rival leader at the end", "rival leaders at the end", deed: ("ends with rival leaders", "end with rival leaders")
    ),
    "detections": count("detection", "detections"),
    "time-apart": time(
      "are apart for at most", "are apart for", brief: "apart", less: "shortens the time apart",
      more: "lengthens the time apart"),
    "nodes-left-out": MeasureWords(
      less: "leaves out fewer nodes", more: "leaves out more nodes", most: "leave out at most # nodes",
      same: "leave out # nodes", short: "# left out"),
    "updates-sent": MeasureWords(
      less: "means fewer updates", more: "means more updates", most: "cost at most # updates", same: "cost # updates",
      short: "# updates"),
    "time-to-all": time(
      "reach all within", "reach all after", brief: "to reach all", less: "reaches all sooner",
      more: "reaches all later",
      missing: "end before all have heard"),
    "last-arrival": time(
      "reach the last within", "reach the last after", less: "ends spreading sooner", more: "ends spreading later"),
    "mean-arrival": time(
      "reach nodes on average within", "reach nodes on average after", less: "reaches nodes sooner",
      more: "reaches nodes later"),
    "mean-arrival-of-updates": time(
      "bring updates on average within", "bring updates on average after", less: "brings updates sooner",
      more: "brings updates later"),
    "coverage": count("node reached", "nodes reached"),
    "last-node": time(
      "reach the last node within", "reach the last node after", brief: "to the last node",
      less: "reaches the last node sooner", more: "reaches the last node later",
      missing: "end before all have heard"),
    "rounds": count("round", "rounds"),
    "bytes-sent": count("byte", "bytes"),
    "hashes-compared": count("hash compared", "hashes compared"),
    "waste": count("wasted message", "wasted messages"),
    "lost-at-random": count("lost message", "lost messages"),
    "lost-at-a-cut": count("lost message", "lost messages"),
    "lost-to-nodes-down": count("lost message", "lost messages"),
    "refused": count("refused message", "refused messages"),
    "withheld": count("withheld message", "withheld messages"),
  ]

  /// Where "less" and the name of the measure would not do.
  private static let advantages = [
    "time-to-first-leader": "a leader sooner", "time-to-stable-leader": "a stable leader sooner",
    "time-without-leader": "less time leaderless", "longest-without-leader": "a shorter gap between leaders",
    "end": "an earlier end", "time-to-decide": "a decision sooner", "nodes-left-out": "fewer nodes left out",
    "updates-sent": "fewer updates", "time-to-all": "all know sooner", "last-arrival": "the last hears sooner",
    "last-node": "the last hears sooner", "mean-arrival": "nodes hear sooner",
    "mean-arrival-of-updates": "updates come sooner", "time-to-answer": "faster answers",
    "longest-stall": "shorter stalls", "longest-without-service": "a shorter outage",
    "time-to-suspect": "a crash noticed sooner", "deepest-reorganisation": "fewer blocks undone at once",
  ]

  /// The measures that are cut short where a run ends in its longest time with replicas apart.
  static let ofReplicas = ["time-apart", "bytes-sent", "hashes-compared"]

  /// What is said of runs in which the end cuts a measure short.
  private static let endings = [
    "downtime": "end in a downtime", "time-without-writes": "end unable to commit",
    "time-without-leader": "end without a leader",
    "longest-without-leader": "end in the longest time without a leader", "longest-stall": "end in the longest stall",
    "longest-without-service": "end while clients wait", "time-to-all": "end before all have heard",
    "time-to-answer": "leave a request undone",
  ].merging(ofReplicas.map { ($0, "end in the longest time with replicas apart") }) { $1 }

  /// Of `count` runs without a value: those that end too soon, and apart from them those that have nothing to be measured.
  static func absences(_ count: Int, in statistics: Statistics, of measure: Measure) -> [(runs: Int, why: String)] {
    let censored = measure.mayBeCutShort ? statistics.censored.count : 0
    return [(censored, true), (count - censored, false)].filter { $0.0 > 0 }.map {
      ($0, MeasureWords(measure, isCensored: $1).missing(in: $0))
    }
  }

  /// Those that have words of their own.
  static var names: Set<String> { Set(known.keys) }

  /// - Parameter isCensored: whether runs without a value have ended too soon for one.
  init(_ measure: Measure, isCensored: Bool = false) {
    let name = measure.name.replacing("-", with: " ")
    self =
      Self.known[measure.name]
      ?? MeasureWords(
        less: "lowers “\(name)”", more: "raises “\(name)”", most: "have “\(name)” up to #", same: "have “\(name)” #",
        short: "# “\(name)”")
    advantage = Self.advantages[measure.name] ?? "less \(name)"
    if isCensored, measure.mayBeCutShort { missing = Self.endings[measure.name] ?? "end while the news spreads" }
  }

  private init(
    missing: String = "have no such value", less: String, more: String, most: String,
    same: String,
    short: String, noun: (one: String, many: String)? = nil, deed: (one: String, many: String)? = nil,
    hasTail: Bool = false
  ) {
    (self.missing, self.less, self.more) = (missing, less, more)
    (self.most, self.same, self.short, self.hasTail) = (most, same, short, hasTail)
    (self.noun, self.deed) = (noun, deed)
  }
}

extension Measure {
  /// "time without leader".
  public var title: String { name.replacing("-", with: " ") }

  /// A value as it is printed: "423 ms", "12,345".
  public func text(_ value: Int64) -> String {
    unit == .time ? Elapsed(microseconds: value).description : Wording.digits(Int(value))
  }

  /// A mean as it is printed, from a thousandfold of it: "423 ms", "1.53".
  public func text(thousandths value: Int64) -> String {
    if unit == .time { return text((value + 500) / 1_000) }
    let hundredths = (value + 5) / 10
    let (whole, rest) = hundredths.quotientAndRemainder(dividingBy: 100)
    if rest == 0 { return text(whole) }
    let digits = rest < 10 ? "0\(rest)" : rest % 10 == 0 ? "\(rest / 10)" : "\(rest)"
    return "\(text(whole)).\(digits)"
  }
}
