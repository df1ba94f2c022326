public import Facts
import Timelines

/// The incidents of a run as rows: when each began, how long it lasted, what it was, who was hit, and what it cost.
public struct IncidentList {
  private static let titles = [
    "#", "began", "lasted", "what", "nodes", "no leader", "not known", "failed requests",
  ]
  private let rows: [[String]]

  /// Lists the incidents of `facts` in order of time, numbered from 1.
  public init(of facts: RunFacts) {
    let words = Wording(facts)
    rows = facts.incidents.enumerated().map { index, incident in
      [
        "\(index + 1)", words.instant(incident.stretch.from),
        incident.stretch.isOpen ? "to the end" : Wording.length(of: incident.stretch), Self.kinds(of: incident, words),
        Wording.join(incident.nodes.map(words.name)),
        incident.leaderless.isEmpty ? "" : Wording.length(inAll: incident.leaderless),
        incident.unknown.isEmpty ? "" : Wording.length(inAll: incident.unknown),
        incident.requests == 0 ? "" : "\(incident.failed.count) of \(incident.requests)",
      ]
    }
  }

  /// Aligned columns, or a line that says that there is none.
  public var text: String { rows.isEmpty ? "no incident\n" : RunFacts.align([Self.titles] + rows) }

  /// A table in Markdown.
  var markdown: String { IncidentPage.table(Self.titles, rows.map { $0.map(IncidentPage.escaped) }) }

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
    if incident.stalls.contains(where: { $0.cause == .disk }) { parts.append("slow disk") }
    if incident.stalls.contains(where: { $0.cause != .disk }) { parts.append("failed handover") }
    return parts.isEmpty ? words.noLeader : parts.joined(separator: ", ")
  }
}
