import Dialects
public import Facts
public import Timelines

/// A page about an outage, in Markdown, that can be pasted into a post-mortem: what happened, when and by which lines of the logs,
/// what of it is concluded and from what, and what the logs do not tell.
public struct IncidentPage {
  private let facts: RunFacts
  private let words: Wording
  private let caption: Caption
  private let evidence: LogEvidence
  /// The text of a line of a log.
  private let quote: (SourceLine) -> String?

  /// A page about `facts`, which may be those of a part of a run.
  ///
  /// - Parameter quote: The text of a line of a log; nil where the logs are not at hand.
  public init(of facts: RunFacts, quoting quote: @escaping (SourceLine) -> String?) {
    self.facts = facts
    self.quote = quote
    words = Wording(facts)
    caption = Caption(of: facts)
    evidence = LogEvidence(of: facts)
  }

  /// The page; `picture` is the path of an image that shows the same, as the page calls it.
  public func text(picture: String? = nil) -> String {
    var parts = ["# \(caption.headline)", subtitle]
    if let picture { parts.append("![\(caption.alt)](\(picture))") }
    parts.append(Self.table(["", ""], facts.keyNumbers.map { [$0.value, $0.meaning] }))
    let others = facts.incidents
    if others.count > 1 { parts += ["## Incidents", IncidentList(of: facts).markdown] }
    if !caption.callouts.isEmpty {
      parts += ["## What happened", Self.table([timeTitle, "node", "event", "log"], caption.callouts.map(row))]
    }
    let conclusions = conclusions
    if !conclusions.isEmpty { parts += ["## What is concluded, and from what", list(conclusions)] }
    parts += ["## What is not known", list(unknown)]
    return parts.joined(separator: "\n\n") + "\n"
  }

  private var subtitle: String {
    guard let clock = facts.clock else { return caption.subtitle }
    return "\(caption.subtitle) \(clock.date(facts.begin)), times in \(clock.zone)."
  }

  private var timeTitle: String { facts.clock.map { "time (\($0.zone))" } ?? "time" }

  // MARK: Rows and lists

  private func row(_ callout: Callout) -> [String] {
    [
      words.instant(callout.at), callout.node.map(words.name) ?? "", strong(callout.text),
      evidence.line(for: callout).map(cite) ?? "concluded",
    ]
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
      text += ", between \(words.instant(bounds.lowerBound)) and \(words.instant(bounds.upperBound))"
    }
    text += "."
    if let last { text += " The last that it tells: \(cite(last))." }
    let later = edge.bounds.map { $0.upperBound == edge.at ? [] : evidence.entries(at: $0.upperBound) } ?? []
    let signs = evidence.entries(at: edge.at) + later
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
    let unproven = facts.leaderships.filter(\.stretch.isOpen).compactMap { lead in
      lead.stretch.ends.map {
        "Whether \(Self.escaped(words.name(lead.node))) still ran after \(words.instant($0.lowerBound)): no line shows it, and nobody has missed it."
      }
    }
    return missing + untold + unproven
      + facts.header.remarks.map { Wording.capitalised(Self.escaped(Wording.tame($0, limit: 200))) + "." }
      + [clocks(of: facts.nodeIDs.filter { !silent.contains($0) })].compactMap { $0 }
  }

  /// By how much times of different nodes may be wrong beside each other.
  private func clocks(of nodes: [NodeID]) -> String? {
    guard nodes.count > 1 else { return nil }
    guard let error = ClockAgreement(of: nodes, in: facts).error else {
      return "Whether the clocks of the nodes agreed: no messages both ways are told that would show it."
    }
    return error <= facts.tolerance
      ? nil : "How far the clocks of the nodes were apart, up to \(error): messages both ways show no more."
  }

  // MARK: Lines of logs

  /// "n3.log:324 `became leader at term 2`".
  private func cite(_ line: SourceLine) -> String {
    guard let place = evidence.place(of: line).map(Self.escaped) else { return "" }
    guard let text = quote(line) else { return place }
    let tamed = Wording.tame(text, limit: 160).replacing("`", with: "'").replacing("|", with: "\\|")
    return "\(place) `\(tamed)`"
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
