import Dialects
package import Facts
import Timelines

/// One number of every run of a comparison.
public struct ComparedNumber: Sendable {
  let compared: ComparedValues
  /// By run, in words; "–" where the run has no such number, "≥ 990 ms" where its end cuts it short, "not by the end" of a wait in vain.
  public let words: [String]
  /// By run: whether its value is only a lower bound, because it ends too soon.
  let isCutShort: [Bool]
  /// By run: "2.02 to 2.99 s" where its logs leave a time open; otherwise nil.
  let ranges: [String?]
  /// By run: whether it tells of what is measured at all.
  private let isTold: [Bool]
  /// "time without leader".
  public var name: String { compared.measure.title }
  /// By run.
  public var values: [Int64?] { compared.values }

  /// Whether logs leave one of the ``values`` so far open that their order may be another.
  package var isRough: Bool { ranges.contains { $0 != nil } }

  /// From the least of its values to the greatest.
  var spread: Int64 { (values.compactMap(\.self).max() ?? 0) - (values.compactMap(\.self).min() ?? 0) }

  /// Its ``words`` without the signs of bounds.
  private var digits: [String] { values.map { $0.map { compared.measure.text($0) } ?? "–" } }

  /// Whether some run has a value, and those that are cut short have waited longer than that: other bounds prove no difference.
  private var areBoundsBeyondValues: Bool {
    let whole = zip(values, isCutShort).compactMap { $1 ? nil : $0 }
    return whole.max().map { most in zip(values, isCutShort).allSatisfy { !$1 || $0 ?? 0 > most } } ?? false
  }

  /// Whether every run tells of what is measured.
  var isOfAll: Bool { !isTold.contains(false) }

  /// Whether two runs have different values, or a run waits for something to its end that happens in another.
  var isLesson: Bool {
    let known = values.compactMap(\.self)
    return Set(known).count > 1
      || !known.isEmpty && known.count < isTold.count { $0 } && compared.measure.isWait
  }

  /// Whether any difference in it matters more than times and costs.
  var isGrave: Bool { Self.grave.contains(compared.measure.name) }

  /// Whether it is a time without a leader.
  var isVacancy: Bool { ["time-without-leader", "longest-without-leader"].contains(compared.measure.name) }

  /// Whether it is a time without a leader or without writes, in which some runs end and others do not.
  var tellsWhoIsStuck: Bool {
    (isVacancy || ["time-without-writes", "downtime"].contains(compared.measure.name)) && Set(isCutShort).count > 1
  }

  /// Whether it counts a leader without its quorum like any other.
  var isOfOffice: Bool { Self.vacancies.contains(compared.measure.name) }

  /// Whether it is what such systems are judged by, and differs by a fifth at least or is waited for in vain.
  var isMarked: Bool {
    let known = values.compactMap(\.self)
    return Self.marked.contains(compared.measure.name)
      && (known.count < values.count || 5 * (known.max() ?? 0) >= 6 * (known.min() ?? 0))
  }

  /// The numbers in which runs differ, the most telling first. `facts` are those since the zero of each of the `whole` runs.
  ///
  /// - Parameter asked: the name of a measure that is taken even if it is not what such runs are about.
  static func differing(_ facts: [RunFacts], of whole: [RunFacts], labels: [String], asked: String?) -> [ComparedNumber]
  {
    var told: [(number: ComparedNumber, measure: Measure)] = []
    let isOfOneSize = Set(facts.map(\.nodes.count)).count == 1
    // Whoever is observed for longer sends, loses and answers more.
    let lengths = facts.map { $0.end.microseconds }
    let areOfOneLength = (lengths.max() ?? 0) * 10 <= (lengths.min() ?? 0) * 11
    // Numbers of ballots belong to nodes, so that they say nothing beside terms; and terms are not counted from a zero.
    let areOfOneSystem = Set(facts.map(\.header.system)).count == 1
    // Logs leave out what is routine.
    let imports = facts.count { if case .imported = $0.header.source { true } else { false } }
    let areOfOneOrigin = imports == 0 || imports == facts.count
    let vacant = ComparedNumber(MeasureCatalog.withoutLeader, facts, labels).digits
    let reachAll = facts.map { run in run.spreads.first.map { run.nodesDownAtEnd.isSuperset(of: run.unreached(by: $0)) }
    }
    // Gossip stops when all know; where only nodes that are down do not, it goes on sending to the end.
    let tellsTheDead = zip(facts, reachAll).contains { run, hasAll in
      hasAll == true && !run.header.isQuiet && run.spreads[0].nodes.count < run.nodes.count
    }
    let unfair = areOfOneSystem ? [] : unfairTimes(facts, of: whole)
    let haveVotes = facts.allSatisfy(\.dialect.capabilities.hasVotes)
    for measure in measures where !unfair.contains(measure.name) {
      // Whether a node has heard just before it went down for good says nothing of how news spread.
      if reachAll.allSatisfy({ $0 == true }), facts.contains(where: { !$0.nodesDownAtEnd.isEmpty }),
        ["coverage", "nodes-left-out", "last-node"].contains(measure.name)
      {
        continue
      }
      if !areOfOneLength || !areOfOneOrigin, growing.contains(measure.name) { continue }
      // These are of the first item, and would be taken for those of the one that fails.
      if facts.contains(where: { $0.failingItem != nil }), ["coverage", "last-node"].contains(measure.name),
        measure.name != asked
      {
        continue
      }
      if tellsTheDead, measure.name == "time-to-all", reachAll.allSatisfy({ $0 == true }) { continue }
      if !areOfOneLength, tellsTheDead, ["updates-sent", "waste"].contains(measure.name) { continue }
      if !areOfOneSystem || facts.contains(where: { $0.zero > .zero }), measure.name == "max-term" { continue }
      // How many nodes something reached says nothing where there are more of them.
      if !isOfOneSize, ["coverage", "nodes-that-decide"].contains(measure.name) { continue }
      // News that die out early are not fast.
      if measure.name == "rounds", Set(reachAll).count > 1 { continue }
      // Single runs of a store with quorums are told by what their clients see.
      if measure.name == "time-apart", facts.allSatisfy(\.hasQuorumsOfCopies) { continue }
      // Where one is elected by nobody, the downtime takes the place of this time.
      if measure.name == (haveVotes ? "downtime" : "time-without-writes") { continue }
      if measure.name == "downtime", areOfOneSystem, !facts[0].keepsLog { continue }
      guard facts.allSatisfy({ $0.dialect.measures.contains(measure.name) }) else { continue }
      let isImposed = measure.name == asked && !facts.contains(where: measure.isTold)
      let number = ComparedNumber(measure, facts, labels, isImposed: isImposed)
      if measure.name == "time-to-answer", !number.areBoundsBeyondValues { continue }
      // What only one run tells of is no difference.
      if number.isTold.count(where: { $0 }) < min(2, facts.count) { continue }
      if ["time-to-answer", "time-to-suspect", "downtime"].contains(measure.name), number.values.contains(nil) {
        continue
      }
      if ["time-without-writes", "downtime"].contains(measure.name), number.digits == vacant,
        !unfair.contains("time-without-leader")
      {
        continue
      }
      // What prints the same is the same to a reader: in all runs, or as an earlier line of the table.
      let isTold = told.contains { known in
        known.number.digits == number.digits
          && (measure.unit == .time && known.measure.unit == .time || measure.name.hasPrefix("lost-")
            || measure.name == "messages-lost" && known.measure.name == "refused"
            || measure.name == "terms-led-twice" && known.measure.name == "violations")
      }
      let tellers = zip(number.digits, number.isTold).filter(\.1).map(\.0)
      if Set(tellers).count > 1, !isTold || measure.name == asked { told.append((number, measure)) }
    }
    return told.map(\.number)
  }

  /// The harms that every run has. A table of differences would not tell of them, or only of how much more one run has.
  static func shared(by facts: [RunFacts], labels: [String]) -> [ComparedValues] {
    let harms = ["violations", "lost-writes", "stale-reads", "false-deaths", "rival-leaders"]
    return measures.filter { harms.contains($0.name) && facts.allSatisfy($0.isTold) }.compactMap { measure in
      let values = facts.map(measure.value)
      return values.allSatisfy { $0 ?? 0 > 0 } ? ComparedValues(measure, labels, values) : nil
    }
  }

  /// The time without writes, where it is the same in all runs while a leader without its quorum makes one of them look better.
  static func sharedStandstill(of facts: [RunFacts], labels: [String]) -> ComparedValues? {
    guard facts.contains(where: isFlatteredByOffice),
      let measure = measures.first(where: { $0.name == "time-without-writes" })
    else { return nil }
    let number = ComparedNumber(measure, facts, labels)
    return Set(number.digits).count == 1 && !number.values.contains(nil) && !number.isCutShort.contains(true)
      ? number.compared : nil
  }

  /// What the cases of which these are runs are compared by in place of `measure`, which may flatter some of their systems.
  ///
  /// - Parameter facts: since the zero of each of the `whole` runs.
  package static func fair(for measure: Measure, _ facts: [RunFacts], of whole: [RunFacts]) -> Measure {
    let isUnfair =
      Set(facts.map(\.header.system)).count > 1 && unfairTimes(facts, of: whole).contains(measure.name)
      || (vacancies + ["messages-sent"]).contains(measure.name) && facts.contains(where: isFlatteredByOffice)
    guard isUnfair, let downtime = measures.first(where: { $0.name == "downtime" }), facts.allSatisfy(downtime.isTold),
      facts.contains(where: { downtime.value($0) ?? 0 > 0 })
    else { return measure }
    return downtime
  }

  /// Whether a run is down for much longer than it is without a leader: one stays in office without its quorum.
  static func isFlatteredByOffice(_ facts: RunFacts) -> Bool {
    guard !facts.isImported, !facts.faults.isEmpty, let downtime = facts.downtime else { return false }
    let (down, vacant) = (downtime.map(\.length), facts.leaderless.filter { !$0.isStartUp }.map(\.length))
    return down.reduce(.zero, +) > vacant.reduce(.zero, +) * 2 && down.reduce(.zero, +) * 10 > facts.end - facts.zero
  }

  /// The times of leaders by which runs of different systems cannot be held against each other.
  private static func unfairTimes(_ facts: [RunFacts], of whole: [RunFacts]) -> [String] {
    // Beside a leader that steps down without a majority, one that does not would look better.
    let flattersStale =
      !facts.allSatisfy(\.dialect.capabilities.hasVotes)
      && zip(facts, whole).contains {
        !$0.cuts.isEmpty && !$0.overlaps.isEmpty || $1.weakness?.stretches.last?.to ?? .zero > $0.zero
      }
    // A leader that is appointed before the run begins has not been found fast.
    let areAppointed = facts.map { $0.zero == .zero && !$0.isImported && $0.leaderships.first?.stretch.from == .zero }
    let hasHeadStart = Set(areAppointed).count > 1
    let isLongestCold = facts.contains {
      $0.leaderless.max { $0.length < $1.length }.map { $0.isStartUp && !$0.isOpen } == true
    }
    let isStuck = facts.contains { $0.leaderless.last?.isOpen == true }
    // The start of a simulation counts as a time without a leader, that of a real cluster does not.
    if facts.contains(where: \.isImported), facts.contains(where: { !$0.isImported && $0.zero == .zero }) {
      return vacancies + ["time-without-writes"] + (hasHeadStart ? ["time-to-first-leader"] : [])
    }
    return (hasHeadStart ? ["time-to-first-leader"] : [])
      + (flattersStale || hasHeadStart ? ["time-without-leader", "time-to-stable-leader"] : [])
      + (flattersStale || hasHeadStart && isLongestCold && !isStuck ? ["longest-without-leader"] : [])
  }

  private static let vacancies = ["time-without-leader", "longest-without-leader", "time-to-stable-leader"]

  private static let growing: Set = [
    "messages-sent", "messages-lost", "lost-at-random", "lost-at-a-cut", "lost-to-nodes-down", "withheld",
    "acknowledged", "commits", "lost-blocks",
  ]

  /// Whether there is anything of which two runs tell that not every run has.
  static func areComparable(_ facts: [RunFacts]) -> Bool {
    Set(facts.map(\.header.system)).count == 1 && facts.allSatisfy(\.leaderUnknown.isEmpty)
      || measures.contains { measure in
        measure.isOfSome && facts.count(where: measure.isTold) > 1 && facts.count { measure.value($0) != nil } > 1
      }
  }

  private init(_ measure: Measure, _ facts: [RunFacts], _ labels: [String], isImposed: Bool = false) {
    isTold = facts.map { isImposed || measure.isTold(by: $0) }
    compared = ComparedValues(measure, labels, zip(facts, isTold).map { $1 ? measure.value($0) : nil })
    isCutShort = zip(facts, isTold).map { $1 && measure.isCutShort(in: $0) }
    ranges = zip(facts, isCutShort).map {
      $1 || !measure.isTold(by: $0) ? nil : Self.range(of: measure, in: $0)
    }
    let exact = zip(compared.values, isCutShort).map { value, isBound in
      value.map { (isBound ? "≥ " : "") + measure.text($0) }
    }
    let absences = isTold.map { $0 && measure.isWait ? "not by the end" : "–" }
    words = zip(zip(ranges, exact), absences).map { $0.0 ?? $0.1 ?? $1 }
  }

  /// Nil where logs leave no more than a tenth of it open.
  private static func range(of measure: Measure, in facts: RunFacts) -> String? {
    guard measure.name == "longest-without-leader",
      let longest = facts.measuredVacancies.max(by: { $0.length < $1.length })
    else { return Wording.roughLength(inAll: stretches(of: measure, in: facts)) }
    // Another one may have been longer than that which seems the longest.
    let bounds = facts.measuredVacancies.map(\.lengths)
    let (least, most) = (bounds.map(\.lowerBound).max() ?? .zero, bounds.map(\.upperBound).max() ?? .zero)
    guard most > longest.lengths.upperBound else { return Wording.roughLength(inAll: [longest]) }
    return (most - least) * 10 > longest.length ? Wording.length(longest.length, within: least...most) : nil
  }

  /// Those of which a measure is the sum; none for other measures.
  private static func stretches(of measure: Measure, in facts: RunFacts) -> [Stretch] {
    switch measure.name {
    case "time-without-leader": facts.measuredVacancies
    case "time-without-writes": facts.withoutWrites
    default: []
    }
  }

  /// The names of all numbers that a comparison can have.
  public static var names: [String] { measures.map(\.name) }

  private static let grave = [
    "violations", "terms-led-twice", "lost-writes", "stale-reads", "false-deaths", "detections", "false-suspicions",
    "refused",
  ]
  private static let marked = [
    "longest-without-service", "elections", "split-votes", "ballots", "time-without-writes", "downtime",
    "time-without-leader",
    "longest-stall", "refused-requests",
    "commits", "decisions", "nodes-that-decide", "coverage", "rounds", "last-node", "bytes-sent", "time-apart",
    "hashes-compared", "time-to-decide", "deepest-reorganisation", "lost-blocks", "time-to-suspect", "time-to-answer",
  ]

  /// From the gravest to the plainest. Where the observation ended is no result.
  static let measures: [Measure] = {
    let order = grave + marked
    // A mean over updates belongs to the experiments that print it, an abort is told as what was decided, requests by those that are done, and an early end as a bound.
    let left: Set = [
      "end", "mean-arrival-of-updates", "aborts", "unfinished", "still-spreading", "unserved", "at-rest",
      "still-leaderless",
      "undone-requests",
    ]
    let all = (MeasureCatalog.measures + MeasureCatalog.ofComparisons).filter { !left.contains($0.name) }
    let first = order.compactMap { name in all.first { $0.name == name } }
    return first + all.filter { !order.contains($0.name) }
  }()
}
