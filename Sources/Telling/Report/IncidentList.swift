public import Facts
import Timelines

/// The incidents of a run as rows: when each began, how long it lasted, what it was, who was hit, and what it cost.
public struct IncidentList {
  private let titles: [String]
  private let rows: [[String]]

  /// Lists the incidents of `facts` in order of time, numbered from 1.
  public init(of facts: RunFacts) {
    let words = Wording(facts)
    let incidents = facts.incidents
    let standstills = Self.standstills(in: incidents, of: facts, words)
    titles =
      ["#", "began", "lasted", "what", "nodes", "no leader", standstills?.title, "not known", "failed requests"]
      .compactMap(\.self)
    rows = incidents.enumerated().map { index, incident in
      let cells: [String?] = [
        "\(index + 1)", Self.beginning(of: incident.stretch, words),
        incident.stretch.isOpen ? "to the end" : Wording.length(of: incident.stretch), Self.kinds(of: incident, words),
        Wording.join(incident.nodes.map(words.name)),
        Self.length(of: incident.leaderless), standstills?.cells[index], Self.length(of: incident.unknown),
        incident.requests == 0 ? "" : "\(incident.failed.count) of \(incident.requests)",
      ]
      return cells.compactMap(\.self)
    }
  }

  /// "by 7.38 s", where most of the longest that it can have lasted lies before that.
  private static func beginning(of span: Stretch, _ words: Wording) -> String {
    let isLatest = span.begins.map { $0.upperBound == span.from && span.from - $0.lowerBound > span.length } ?? false
    return (isLatest ? "by " : "") + words.instant(span.from)
  }

  private static func length(of stretches: [Stretch]) -> String {
    stretches.isEmpty ? "" : Wording.length(inAll: stretches)
  }

  /// A leader may be in office and of no use. Nil where that adds nothing to the times without any, or logs are missing.
  private static func standstills(
    in incidents: [Incident], of facts: RunFacts, _ words: Wording
  ) -> (title: String, cells: [String])? {
    let gaps = facts.needsLeader ? facts.interruptions : []
    guard let lack = gaps.first?.lack, lack != .leader, LogEvidence(of: facts).suffices(for: gaps) else { return nil }
    // One that lasts into the next incident is counted once.
    var rest = gaps.map(\.stretch)[...]
    let cells = incidents.map { incident in
      let begun = rest.prefix { $0.from <= incident.stretch.to }
      rest.removeFirst(begun.count)
      return length(of: begun.filter { $0.to > incident.stretch.from })
    }
    guard cells != incidents.map({ length(of: $0.leaderless) }) else { return nil }
    return (lack == .writes ? "no writes" : "none with a \(words.majority)", cells)
  }

  /// Aligned columns, or a line that says that there is none.
  public var text: String { rows.isEmpty ? "no incident\n" : RunFacts.align([titles] + rows) }

  /// A table in Markdown.
  var markdown: String { IncidentPage.table(titles, rows.map { $0.map(IncidentPage.escaped) }) }

  /// "crash", "two stops, cut", "no leader".
  private static func kinds(of incident: Incident, _ words: Wording) -> String {
    let kinds: [(Outage.Kind, String)] = [(.crash, "crashes"), (.stop, "stops"), (.pause, "pauses")]
    var parts = kinds.compactMap { kind, many -> String? in
      let count = incident.outages.count { $0.kind == kind }
      return count == 0 ? nil : count == 1 ? kind.rawValue : Wording.count(count, kind.rawValue, plural: many)
    }
    if !incident.cuts.isEmpty {
      parts.append(incident.cuts.count == 1 ? "cut" : Wording.count(incident.cuts.count, "cut"))
    }
    let stalls = incident.stalls.map { stall in
      switch stall.cause {
      case .disk: "slow disk"
      case .handover: "failed handover"
      case .losses: "lost messages"
      case .answers: "missing answers"
      }
    }
    for stall in stalls where !parts.contains(stall) { parts.append(stall) }
    return parts.isEmpty ? words.noLeader : parts.joined(separator: ", ")
  }
}
