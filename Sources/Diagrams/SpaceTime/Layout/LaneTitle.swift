import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// What stands under the name of a lane: that its node lies or has no log, or what part it has in the protocol.
struct LaneTitle {
  let word: String
  /// "liar", "manager" or "part", for its tag.
  private let kind: String
  var isWarning: Bool { kind == "liar" }

  /// Who has which part shows in so many first messages of a run.
  private static let mostMessages = 5_000

  /// By node: that it has no log or is the attacker, or else its group or its part.
  static func words(in timeline: Timeline, _ facts: RunFacts) -> [NodeID: String] {
    var words = groups(in: facts) ?? parts(in: timeline, facts.dialect)
    if let attacker = facts.attacker { words[attacker] = "attacker" }
    return LogEvidence(of: facts).missingLogs.reduce(into: words) { $0[$1] = "no log" }
  }

  /// By node, where each is of one group and sentences name groups that stall; else nil.
  private static func groups(in facts: RunFacts) -> [NodeID: String]? {
    guard let history = facts.groupHistory, history.groups.count > 1, !history.stalls.isEmpty else { return nil }
    let spells = Dictionary(grouping: history.spells, by: \.node)
    guard spells.values.allSatisfy({ Set($0.map(\.group)).count == 1 }) else { return nil }
    return spells.mapValues { "in \(facts.text($0[0].group).tamed(to: 8))" }
  }

  /// By node, the first word that the dialect has for the senders or receivers of a type; none where all are called the same.
  private static func parts(in timeline: Timeline, _ dialect: Dialect) -> [NodeID: String] {
    var parts: [NodeID: String] = [:]
    for row in dialect.messages where (row.sender ?? row.receiver ?? row.firstReceiver) != nil {
      let honest = timeline.messages.prefix(mostMessages).filter { $0.lie == nil }
      let types = Set(honest.map(\.type)).filter { row.name.matches(timeline.text($0)) }
      if let first = honest.first(where: { types.contains($0.type) })?.target {
        parts[first] = parts[first] ?? row.firstReceiver
      }
      for message in honest where types.contains(message.type) {
        parts[message.source] = parts[message.source] ?? row.sender
        parts[message.target] = parts[message.target] ?? row.receiver
      }
    }
    return parts.count == timeline.nodes.count && Set(parts.values).count == 1 ? [:] : parts
  }

  /// Nil for a node like the others.
  init?(of node: NodeID, in story: DrawnRun) {
    let isManager = node == story.facts.transaction?.manager && (story.showsGist || story.hasTwoPhases)
    let part = isManager ? story.dialect.words[.manager].one : story.titles[node]
    guard let word = story.isLiar(node) ? "liar" : part else { return nil }
    (self.word, kind) = (word, story.isLiar(node) ? "liar" : isManager ? "manager" : "part")
  }

  func draw(of name: String, at point: Point, anchor: Text.Anchor, on canvas: inout Canvas) {
    canvas.text(
      word, size: Metrics.smallSize, weight: isWarning ? .semibold : .regular,
      color: isWarning ? canvas.theme.fail : canvas.theme.muted, at: point, anchor: anchor,
      Tag(.roleWord, node: name, style: kind))
  }
}
