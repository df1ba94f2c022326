import Dialects
package import Facts
package import Timelines

/// Chooses the sentences of a table of quorums.
package struct QuorumTelling {
  private let words: Wording
  /// What is said of the run as a whole.
  private let summary: String
  package let rows: [Quorum]
  private let overlap: QuorumOverlap
  private let accesses: ReadsAndWrites?
  /// The rows of reads that miss a write.
  private let stale: Set<Int>
  /// The two rows that tell most, the earlier first, and what they share; nil where no two have to meet.
  package let pair: (first: Int, second: Int, shared: [NodeID])?
  /// By row: the earlier one that it is held against. That is the row above; of a read, the last write of its key.
  package let partners: [Int?]
  /// Whether two quorums share no node, and that is a fault.
  package let isBreach: Bool
  /// Who lies: a quorum counts their answers like any other.
  package let liars: [NodeID]
  /// Who has said no to a transaction.
  package let refuser: NodeID?
  /// The first row after each of the first few faults.
  package let rowsAfterFaults: [Int]
  /// By node: when it is known to be down. Only looked up.
  private let outages: [NodeID: [Outage]]
  /// By row: the late ones that a cut or their pause has kept from being asked. Only looked up.
  private let unasked: [Quorum: Set<NodeID>]
  private let nodes: Count
  /// How many quorums are of before the window.
  private let earlier: Int
  private let lesson: any Headline
  private let notes: [any Remark]

  /// - Parameter untold: decisions of which the log does not tell who was heard.
  /// - Parameter whole: the run of which the `facts` are a part, where rows may be of before that.
  package init(_ rows: [Quorum], untold: Int, _ facts: RunFacts, of whole: RunFacts? = nil) {
    words = Wording(facts)
    summary = Caption(of: facts).subtitle
    self.rows = rows
    liars = Set(facts.liars.map(\.node)).sorted()
    refuser = facts.veto?.refuser
    rowsAfterFaults = facts.faults.map(\.from).sorted().prefix(3).compactMap { fault in
      rows.firstIndex { $0.at > fault }
    }
    outages = Dictionary(
      grouping: (whole ?? facts).outages.filter { $0.isDown && $0.provenance == .logged }, by: \.node)
    unasked = Dictionary(rows.map { ($0, (whole ?? facts).unasked(for: $0)) }) { first, _ in first }
    stale = facts.stale(among: rows)
    let accesses = ReadsAndWrites(rows, stale: stale)
    self.accesses = accesses
    let overlap = QuorumOverlap(accesses == nil ? rows : [])
    let inVain = facts.elections.count { $0.outcome == .split || $0.outcome == .failed }
    self.overlap = overlap
    nodes = Count("nodes", facts.nodes.count)
    earlier = rows.filter { $0.until < facts.begin }.reduce(0) { $0 + $1.count }
    if let accesses {
      let writes = Dictionary(uniqueKeysWithValues: accesses.meetings.map { ($0.read, $0.write) })
      partners = rows.indices.map { writes[$0] }
      isBreach = accesses.apart > 0
      let forgotten = isBreach ? nil : Self.meetingInVain(among: accesses.meetings, rows, (whole ?? facts).diskFaults)
      pair = (forgotten?.meeting ?? accesses.closest).map { ($0.write, $0.read, $0.shared) }
      let meeting: (any Headline & Remark)? =
        forgotten?.lesson
        ?? accesses.closest.map { ReadsMeetWrites(all: accesses, write: rows[$0.write], read: rows[$0.read]) }
      lesson = meeting.map { $0 as any Headline } ?? NoReadAfterWrite(all: accesses)
      let failed = Count(
        "failed requests", facts.requests.count { !$0.succeeded && $0.answered.map { $0.at >= facts.begin } == true })
      notes =
        (meeting.map { [$0 as any Remark] } ?? []) + [CountedInQuorums(quorums: rows)]
        + (failed.number > 0 ? [RequestsWithoutQuorum(requests: failed, goesOn: facts.end < facts.header.end)] : [])
      return
    }
    partners = rows.indices.map { $0 > 0 ? $0 - 1 : nil }
    pair = overlap.pair.map { ($0.first, $0.second, overlap.shared) }
    let apart = Self.excuse(rows, overlap, nodes, facts)
    // Of rounds nothing says that they have to meet.
    let mustMeet = apart == nil && !rows.contains { $0.kind == .round }
    isBreach = overlap.pair != nil && overlap.shared.isEmpty && (mustMeet || !facts.violations.isEmpty)
    lesson = (isBreach ? nil : apart) ?? Self.lesson(rows, overlap, nodes, facts)
    let least: any Remark = apart ?? LeastOverlap(overlap: overlap)
    let veto: [any Remark] = facts.veto.map { [Vetoed(transaction: $0)] } ?? []
    // A step may say which size of quorum is at work, as a collision does.
    let turn = rows.allSatisfy { $0.kind == .witness } ? Story(facts).milestone() as? TakesStep : nil
    let reasons: [any Remark] = veto + (turn.map { [$0] } ?? [])
    notes =
      reasons + (overlap.pair != nil && (overlap.least == 0 || overlap.distinct > 1) ? [least] : [])
      + [CountedInQuorums(quorums: rows)]
      + (untold > 0 ? [QuorumsUntold(decisions: Count("decisions not told", untold))] : [])
      + (inVain > 0 ? [TermsWithoutQuorum(elections: Count("elections in vain", inVain))] : [])
  }

  /// The first in which every node that read and write share has lost writes between them.
  private static func meetingInVain(among meetings: [ReadsAndWrites.Meeting], _ rows: [Quorum], _ disks: [DiskFault])
    -> (meeting: ReadsAndWrites.Meeting, lesson: MeetInForgetful)?
  {
    let losses = disks.filter(\.kind.losesWrites)
    for meeting in meetings where !losses.isEmpty {
      let (write, read) = (rows[meeting.write], rows[meeting.read])
      let between = losses.filter { write.at <= $0.at && $0.at <= read.access?.since ?? read.at }
      let own = meeting.shared.compactMap { node in between.first { $0.node == node } }
      if own.count == meeting.shared.count { return (meeting, MeetInForgetful(write: write, read: read, disks: own)) }
    }
    return nil
  }

  /// Why two quorums that share no node are no two majorities of the same nodes; nil where they should have been.
  private static func excuse(_ rows: [Quorum], _ overlap: QuorumOverlap, _ nodes: Count, _ facts: RunFacts)
    -> QuorumsNeedNotMeet?
  {
    guard let pair = overlap.pair, overlap.shared.isEmpty else { return nil }
    let (first, second) = (rows[pair.first], rows[pair.second])
    let isOfOnePhase = first.kind == second.kind && facts.dialect.hasQuorumsByPhase
    return first.voters != second.voters || isOfOnePhase
      ? QuorumsNeedNotMeet(first: first, second: second, nodes: nodes, overlap: overlap) : nil
  }

  private static func lesson(
    _ rows: [Quorum], _ overlap: QuorumOverlap, _ nodes: Count, _ facts: RunFacts
  ) -> any Headline {
    guard let pair = overlap.pair else {
      let outage = facts.outages.first { $0.node == rows[0].decider && $0.isDown && $0.stretch.to == rows[0].at }
      return rows[0].count == 1
        ? OneDecision(quorum: rows[0], nodes: nodes, outage: outage, veto: facts.veto) : OneQuorumForAll(quorums: rows)
    }
    let (first, second) = (rows[pair.first], rows[pair.second])
    if overlap.shared.isEmpty { return QuorumsShareNobody(first: first, second: second, nodes: nodes) }
    if overlap.distinct == 1 { return OneQuorumForAll(quorums: rows) }
    // Only who is asked before anything is proposed remembers, and only as long as its disk does.
    let forgets = facts.diskFaults.contains {
      $0.kind.losesWrites && overlap.shared.contains($0.node) && $0.at <= second.at
    }
    if facts.violations.isEmpty, !forgets, first.term < second.term, [.election, .promises].contains(second.kind) {
      return WitnessRemembers(first: first, second: second, overlap: overlap, liars: facts.liars)
    }
    return AllQuorumsShare(overlap: overlap, violations: facts.violations, first: first)
  }

  package var nodeCount: Int { nodes.number }

  /// The rows that must be seen.
  package var pairPlaces: [Int] { pair.map { [$0.first, $0.second] } ?? [] }

  /// The first few reads that the headline counts beside the ``pair``.
  package var readsApart: [Int] {
    Array((accesses?.meetings ?? []).filter { $0.shared.isEmpty && $0.read != pair?.second }.map(\.read).prefix(3))
  }

  /// Whether the ``pair`` is chosen for the disks of the nodes that it shares, and not for how few they are.
  package var isPairForgetful: Bool { lesson is MeetInForgetful }

  package func isStale(row: Int) -> Bool { stale.contains(row) }

  /// The one of the nodes that the ``pair`` shares which the headline names.
  package var witness: NodeID? { (lesson as? WitnessRemembers)?.witness }

  // MARK: Rows

  /// Whether a node is down when a quorum is complete; of a row that stands for several, from the first to the last.
  package func isDown(_ node: NodeID, for quorum: Quorum) -> Bool {
    outages[node]?.contains { $0.stretch.from < quorum.at && $0.stretch.holds(at: quorum.until) } == true
  }

  /// Whether a cut or a pause has kept the question from a node: a yes that it gives after that is not one that came late.
  package func isUnasked(_ node: NodeID, for quorum: Quorum) -> Bool { unasked[quorum]?.contains(node) == true }

  /// "began before 9 ended", of a read that need not meet that write of its key.
  package func concurrency(ofRow row: Int) -> String? {
    guard rows[row].kind == .read, let read = rows[row].access else { return nil }
    return rows[..<row].lastIndex { $0.kind == .write && $0.access?.key == read.key && $0.at >= read.since }
      .map { "began before \($0 + 1) ended" }
  }

  /// "answered again: row 10", of a read or a write whose request has arrived twice: its client takes one of the answers at most.
  package func repetition(ofRow row: Int) -> String? {
    guard let request = rows[row].access?.request else { return nil }
    return rows[(row + 1)...].firstIndex { $0.access?.request == request }.map { "answered again: row \($0 + 1)" }
  }

  private func row(_ quorum: Quorum) -> QuorumRow { QuorumRow(quorum: quorum, nodes: nodes) }

  package func label(of quorum: Quorum) -> String { row(quorum).label(in: words) }
  package func times(of quorum: Quorum) -> [String] { row(quorum).times(in: words) }
  package func size(of quorum: Quorum) -> String { row(quorum).size }

  /// "shares A, C with 3", for a row and the one above it.
  package func sharing(_ shared: [NodeID], with row: Int) -> String {
    QuorumRow.sharing(shared, with: row, in: words)
  }

  package func fold(of range: Range<Int>) -> String {
    let quorums = rows[range].reduce(0) { $0 + $1.count }
    let together = quorums > range.count ? ", some in one row" : ""
    return "rows \(range.lowerBound + 1) to \(range.upperBound): \(quorums) more quorums\(together)"
  }

  /// Whether all that there is to show is a count that goes on.
  package var isOpen: Bool { rows.allSatisfy(\.isOpen) }

  package var isOfReadsAndWrites: Bool { accesses != nil }

  package var deciderNoun: String {
    if isOfReadsAndWrites { return "asked by the client, counts itself" }
    if rows.allSatisfy({ $0.kind == .transaction }) { return "\(words.manager.one), counts itself" }
    if rows.allSatisfy({ $0.kind == .witness }) { return "\(words.decide.one), counts itself" }
    if rows.contains(where: { $0.kind == .round }) { return "goes on, counts itself" }
    return rows.contains { $0.kind == .promises || $0.kind == .acceptance }
      ? "proposer, counts itself" : "\(words.leader.one), counts itself"
  }

  // MARK: The whole

  package var headline: String {
    words.opened(lesson.title(in: words) ?? lesson.wordings(in: words).last ?? "")
  }

  private var total: String { Wording.count(rows.reduce(0) { $0 + $1.count }, "quorum") }

  package var subtitle: String {
    if rows.count == 1, rows[0].count == 1 { return summary }
    let table = rows.contains { $0.count > 1 } ? " in \(Wording.count(rows.count, "row"))" : ""
    let before = earlier == 0 ? "" : "; \(Wording.word(earlier)) \(earlier == 1 ? "is" : "are") from before the window"
    return "\(summary) \(Wording.capitalised(total))\(table), in order of time\(before)."
  }

  package var remarks: [Prose] { notes.map { words.opened($0.told(in: words)) } }

  /// "C and F are liars."; empty where nobody is.
  package var lying: String {
    liars.isEmpty ? "" : "\(words.opening(liars)) \(liars.count == 1 ? "is a liar" : "are liars")."
  }

  /// Those of the ``remarks`` that tell what has no row.
  package var omissions: [String] {
    notes.filter { $0 is QuorumsUntold || $0 is TermsWithoutQuorum || $0 is RequestsWithoutQuorum }.map {
      $0.told(in: words).plain
    }
  }

  /// For readers who cannot see the picture.
  package var description: String {
    let list = rows.prefix(6).map { "\(label(of: $0)) \($0.isOpen ? "with" : "by") \(words.names($0.members))" }.joined(
      separator: "; ")
    let more = rows.count > 6 ? "; and \(rows.count - 6) more rows" : ""
    if isOpen { return "A disc for each node that is counted so far: \(list). \(headline)." }
    return "A table of \(total) in order of time, a disc for each node in it: \(list)\(more). \(headline)."
  }

  /// The headline of several tables beside each other, whose runs are called `labels`.
  package static func headline(of tables: [QuorumTelling], called labels: [String]) -> String {
    QuorumsOfRuns(
      overlaps: tables.map(\.overlap), accesses: tables.compactMap(\.accesses), runs: Count("runs", tables.count)
    ).told(apart: zip(labels, tables).filter(\.1.isBreach).map(\.0))
  }

  /// All that is said beside the table.
  package var sentences: [any Sentence] { [lesson] + notes + rows.map(row) }
}
