import Dialects
public import Facts
public import Timelines

/// A page about an outage, in Markdown, that can be pasted into a post-mortem: what happened, when and by which lines of the logs,
/// what of it is concluded and from what, and what the logs do not tell.
public struct IncidentPage {
  @Boxed private var facts: RunFacts
  private let words: Wording
  private let telling: PostMortemTelling
  private var caption: Caption { telling.caption }
  private let evidence: LogEvidence
  /// How many faults of the run lie outside the part that is told.
  package var otherFaults = 0
  /// The text of a line of a log.
  private let quote: (SourceLine) -> String?

  /// A page about a run, or about a part of one.
  ///
  /// - Parameter facts: What the page tells.
  /// - Parameter quote: The text of a line of a log; nil where the logs are not at hand.
  public init(of facts: RunFacts, quoting quote: @escaping (SourceLine) -> String?) {
    self.facts = facts
    self.quote = quote
    words = Wording(facts)
    telling = PostMortemTelling(of: facts)
    evidence = LogEvidence(of: facts)
  }

  /// The page; `picture` is the path of an image that shows the same, as the page calls it, and `title` what its author calls
  /// the run: it stands above the headline.
  public func text(picture: String? = nil, title: String = "") -> String {
    let headings =
      title.isEmpty
      ? ["# \(caption.headline)"] : ["# \(Self.escaped(title.tamed(to: 1_000)))", "**\(caption.headline)**"]
    var parts = headings + [subtitle] + nameKey
    if let picture { parts.append("![\(caption.alt)](\(picture))") }
    parts.append(Self.table(["", ""], facts.keyNumbers.map { [$0.value, $0.meaning] }))
    if let finding = telling.finding { parts += ["## \(finding.question)", list(finding.parts.map(strong))] }
    let others = facts.incidents
    if others.count > 1 { parts += ["## Incidents", IncidentList(of: facts).markdown] }
    if !caption.callouts.isEmpty {
      // A run that comes from no logs has no lines to cite, and nothing of it is concluded.
      let titles = [timeTitle, "node", "event"] + (facts.isImported ? ["log"] : [])
      parts += ["## What happened", Self.table(titles, happenings.map { Array($0.prefix(titles.count)) })]
    }
    let outside = otherFaults > 0 ? "\(Wording.count(otherFaults, "fault", digits: true)) outside this time" : nil
    let leftOut = [telling.leftOut, outside].compactMap(\.self)
    if !leftOut.isEmpty { parts.append("Left out: \(Wording.join(leftOut)).") }
    let conclusions = conclusions
    if !conclusions.isEmpty { parts += ["## What is concluded, and from what", list(conclusions)] }
    let unknown = unknown
    if !unknown.isEmpty { parts += ["## What is not known", list(unknown)] }
    return parts.joined(separator: "\n\n") + "\n"
  }

  private var subtitle: String {
    guard let clock = facts.clock else { return caption.subtitle }
    return "\(caption.subtitle) \(clock.date(facts.begin)), times in \(clock.zone)."
  }

  /// The whole names of the nodes that sentences call by a part of theirs.
  private var nameKey: [String] {
    let cut = facts.nodeIDs.filter { words.name($0).contains("…") }
    let pairs = cut.map { Self.escaped("\(words.name($0)) is \(facts.name($0).tamed(to: 120))") }
    return cut.isEmpty ? [] : [list(pairs)]
  }

  private var timeTitle: String { facts.clock.map { "time (\($0.zone))" } ?? "time" }

  // MARK: Rows and lists

  /// The remarks of the picture, and between them what it has no room for and a post-mortem is asked: the first requests that failed.
  private var happenings: [[String]] {
    var rows = facts.withWholeNotes(caption.callouts).map {
      row($0.at, $0.node, strong($0.text + Prose($0.principle.map { " " + $0 } ?? "")), evidence.line(for: $0))
    }
    func line(_ kind: EventKind, at time: Instant, on node: NodeID) -> SourceLine? {
      evidence.entries(at: time).first { $0.kind == kind && $0.node == node }?.line
    }
    for request in facts.requests.filter({ facts.isImported && !$0.succeeded }).prefix(3) {
      guard let asked = request.attempts.first else { continue }
      let fate = request.answered.map { "fails after \($0.at - asked.at)" } ?? "gets no answer"
      let told = "The request “\(Self.escaped(words.text(request.text, limit: 60)))” **\(fate)**."
      let other = row(asked.at, asked.node, told, line(.request, at: asked.at, on: asked.node))
      rows.insert(other, at: rows.firstIndex { $0.at > other.at } ?? rows.count)
    }
    return rows.map(\.cells)
  }

  private func row(_ at: Instant, _ node: NodeID?, _ event: String, _ line: SourceLine?) -> (
    at: Instant, cells: [String]
  ) {
    (at, [words.instant(at), node.map(words.name) ?? "", event, line.map(cite) ?? "concluded"])
  }

  private func strong(_ text: Prose) -> String {
    text.spans.map(marked).joined()
  }

  /// Stars have to touch the words between them.
  private func marked(_ span: Prose.Span) -> String {
    let text = Self.escaped(span.text)
    guard span.isStrong, let first = text.firstIndex(where: { $0 != " " }),
      let last = text.lastIndex(where: { $0 != " " })
    else { return text }
    return "\(text[..<first])**\(text[first...last])**\(text[text.index(after: last)...])"
  }

  /// What was concluded, between when, and the lines that stand at both ends.
  private var conclusions: [String] {
    let falls = facts.outages.filter { $0.provenance != .logged && !$0.stretch.isEarlier }.map { outage in
      let last = evidence.lastLine(of: outage.node, until: outage.stretch.from)
      let latest = outage.stretch.begins?.upperBound ?? outage.stretch.from
      let doubt =
        outage.ledTerm == nil ? nil : evidence.firstDoubt(in: outage.node, from: latest, to: outage.stretch.to)
      return conclude("\(words.name(outage.node)) \(words.falls(outage))", outage.stretch.start, last, missed: doubt)
    }
    let cuts = facts.cuts.filter { $0.provenance != .logged && !$0.stretch.isEarlier }.flatMap { cut in
      [conclude("the network is cut \(words.sides(cut.sides))", cut.stretch.start, nil)]
        + (cut.stretch.isOpen ? [] : [conclude("the cut is over", cut.stretch.finish, nil)])
    }
    return falls + cuts
  }

  /// `missed` is cited where no line stands at the edge itself, which lies a timeout before it.
  private func conclude(_ what: String, _ edge: Edge, _ last: SourceLine?, missed: SourceLine? = nil) -> String {
    var text = "\(words.instant(edge.at)): \(Self.escaped(what))"
    if let bounds = edge.bounds, bounds.lowerBound < bounds.upperBound {
      text += ", \(words.sometime(in: bounds, isAfterOwnLine: last != nil))"
    }
    text += "."
    if let last { text += " The last line of it that was used: \(cite(last))." }
    let later = edge.bounds.map { $0.upperBound == edge.at ? [] : evidence.entries(at: $0.upperBound) } ?? []
    var cited = Set([last])
    let signs = (evidence.entries(at: edge.at) + later).filter { $0.kind != .restart && cited.insert($0.line).inserted }
    if !signs.isEmpty { text += " First signs: \(signs.prefix(3).map { cite($0.line) }.joined(separator: "; "))." }
    if signs.isEmpty, let missed { text += " It is missed a timeout later: \(cite(missed))." }
    return text
  }

  private var unknown: [String] {
    let silent = evidence.silentNodes
    let untold = facts.leaderUnknown.map { stretch in
      "Who led from \(words.start(of: stretch)) \(stretch.isOpen ? words.end(of: stretch) : "to \(words.instant(stretch.to))"): no log tells."
    }
    let missing =
      silent.isEmpty
      ? [] : ["No log of \(Wording.join(silent.map(words.name))) was read: what is said of it comes from the others."]
    let unproven = facts.leaderships.compactMap { lead in
      lead.unprovenFrom.map {
        "Whether \(Self.escaped(words.name(lead.node))) still ran after \(words.instant($0)): no line shows it, and nobody has missed it."
      }
    }
    let unlogged =
      facts.isImported && !facts.requests.isEmpty
      ? ["How many requests failed in all: only those are counted that a node has logged."] : []
    return missing + untold + unproven + unlogged
      + facts.header.remarks.map { Self.escaped(words.sentence(Wording.tame($0, limit: 200))) }
      + [clocks(of: facts.nodeIDs.filter { !silent.contains($0) })].compactMap { $0 }
  }

  /// By how much times of different nodes may be wrong beside each other.
  private func clocks(of nodes: [NodeID]) -> String? {
    // A simulation stamps all events by one clock.
    if case .simulated = facts.header.source { return nil }
    guard nodes.count > 1 else { return nil }
    guard let error = ClockAgreement(of: nodes, in: facts).error else {
      return
        "Whether the clocks of the nodes agreed: between some of them, no messages both ways are told that would show it."
    }
    return error <= facts.tolerance
      ? nil : "How far the clocks of the nodes were apart, up to \(error): messages both ways show no more."
  }

  // MARK: Lines of logs

  /// "n3.log:324 `became leader at term 2`".
  private func cite(_ line: SourceLine) -> String {
    guard let place = evidence.place(of: line).map(Self.escaped) else { return "" }
    guard let text = quote(line) else { return place }
    let tamed = Self.shortened(text).replacing("`", with: "'").replacing("|", with: "\\|")
    return "\(place) `\(tamed)`"
  }

  /// A long line without its middle: the last field tells most, such as an error.
  private static func shortened(_ line: String) -> String {
    let parts = line.split(separator: "; ")
    guard line.count > 160, parts.count > 2, let first = parts.first, let last = parts.last else {
      return Wording.tame(line, limit: 160)
    }
    var kept = Wording.tame(String(first), limit: 160)
    let end = Wording.tame(String(last), limit: 80)
    for part in parts.dropFirst().dropLast() {
      guard kept.count + part.count + end.count <= 150 else { return "\(kept); …; \(end)" }
      kept += "; \(Wording.tame(String(part), limit: 160))"
    }
    return "\(kept); \(end)"
  }

  // MARK: Markdown

  private func list(_ items: [String]) -> String { items.map { "- \($0)" }.joined(separator: "\n") }

  static func table(_ titles: [String], _ rows: [[String]]) -> String {
    ([titles, titles.map { _ in "---" }] + rows).map { "| \($0.joined(separator: " | ")) |" }.joined(separator: "\n")
  }

  /// Text in which nothing is taken for a mark of Markdown or HTML.
  static func escaped(_ text: String) -> String {
    String(text.flatMap { "\\`*_[]<>|#".contains($0) ? "\\\($0)" : "\($0)" })
  }
}
