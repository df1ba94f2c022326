extension MeasureCatalog {
  /// What matters more than any time, wherever cases differ in it.
  private static let gravest = ["violations", "lost-writes", "stale-reads", "aborts", "false-deaths", "detections"]

  /// Each kind of system has its own: the first of these of which any run has a value.
  private static let usual = [
    "time-to-decide", "time-apart", "time-without-leader", "time-to-all", "nodes-left-out", "lost-blocks",
    "time-to-suspect", "longest-stall",
  ]

  /// What runs are measured by when nobody says: the gravest in which their cases differ, or what such systems are measured by.
  ///
  /// - Parameter statistics: of a measure, one for each case; none where it says nothing of these runs.
  public static func principal(by statistics: (Measure) -> [Statistics]) -> Measure {
    func named(_ name: String) -> Measure { measures.first { $0.name == name } ?? measures[0] }
    func rows(_ name: String) -> [Statistics] { statistics(named(name)) }
    func hasValues(_ name: String) -> Bool { rows(name).contains { $0.count > 0 } }
    /// Whether one median is more than so many `fifths` of another.
    func areFarApart(_ name: String, fifths: Int64 = 10) -> Bool {
      let medians = rows(name).compactMap(\.median)
      return (medians.max() ?? 0) * 5 > fifths * (medians.min() ?? 0)
    }
    func differs(_ name: String) -> Bool {
      let rows = rows(name).filter { $0.count > 0 }
      return Set(rows.map(\.median)).count > 1 || Set(rows.map(\.aboveZero)).count > 1
    }
    let neverMissed = ["time-without-leader", "longest-stall"].filter {
      rows($0).allSatisfy { $0.aboveZero == 0 && !$0.isCensored }
    }
    // A store with quorums is there to serve its clients while copies differ.
    let hasQuorums = hasValues("stale-reads") && !hasValues("lost-writes")
    let idle = neverMissed + (hasQuorums ? ["time-apart"] : [])
    // That every run ends apart, or stalled, is a result too.
    let unfinished = ["time-apart", "longest-stall"].filter { rows($0).contains(where: \.isCensored) }
    let own = usual.first { (hasValues($0) || unfinished.contains($0)) && !idle.contains($0) }
    // Where many runs leave requests undone, the others are the lucky ones; and what a node answers by itself takes no time.
    let answers = rows("time-to-answer")
    let isTimed =
      answers.allSatisfy { 10 * $0.missing <= $0.count } && answers.contains { $0.aboveZero > 0 }
      && rows("undone-requests").allSatisfy { 11 * $0.aboveZero <= $0.count }
    let ofClients = isTimed ? "time-to-answer" : ["undone-requests"].first(where: differs)
    // What steady clients see has no cold start in it, and is the same thing in every protocol.
    let service = rows("longest-without-service")
    let isOfService =
      !service.isEmpty && service.allSatisfy { ($0.count > 0 || $0.isCensored) && $0.missing == $0.bounds.count }
      && (own.map { $0 == "time-without-leader" } ?? !isTimed)
    switch gravest.first(where: differs) ?? (isOfService ? "longest-without-service" : own) ?? ofClients
      ?? "messages-sent"
    {
    // Replicas that agree about as soon differ in what it costs them.
    case "time-apart" where !areFarApart("time-apart") && areFarApart("bytes-sent"): return named("bytes-sent")
    // A leader that is deposed by its successor leaves no time without one.
    case "time-without-leader"
    where !areFarApart("time-without-leader", fifths: 6) && areFarApart("elections", fifths: 9):
      return named("elections")
    // News that mostly die out are measured by their residue, unless that is mostly one and the same, as a node that is down makes it.
    case "time-to-all" where rows("time-to-all").contains { $0.missing > $0.count }:
      // Who has not heard when a run is cut off is no residue.
      let cutOff = zip(rows("time-to-all"), rows("still-spreading")).enumerated()
        .filter { 2 * $1.1.aboveZero > $1.0.missing + $1.0.count }.map(\.offset)
      let residues = rows("nodes-left-out").enumerated().filter { !cutOff.contains($0.offset) }.map(\.element)
      let isFixed = Set(residues.flatMap { [$0.median, $0.max] }).count == 1
      if !cutOff.isEmpty { return named(isFixed && residues[0].aboveZero > 0 ? "last-arrival" : "time-to-all") }
      return named(isFixed && differs("last-arrival") ? "last-arrival" : "nodes-left-out")
    case "time-to-all" where hasValues("rounds") && rows("time-to-all").allSatisfy { $0.missing == 0 }:
      return named("rounds")
    case let name: return named(name)
    }
  }
}
