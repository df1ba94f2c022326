import Dialects
package import Facts
package import Timelines

/// Chooses the sentences of a log grid.
package struct LogGridTelling {
  private let words: Wording
  private let logs: ReplicatedLogs
  private let nodes: [NodeID]
  /// By node: what it was at the instant of the logs.
  private let roles: [LogHolder]
  private let paused: Set<NodeID>
  private let lesson: any Headline
  private let committed: CommittedOn
  private let sharedName: SharedName?

  /// Tells `logs` of the run of `facts`, as far as `nodes` hold them.
  package init(_ logs: ReplicatedLogs, of nodes: [NodeID], _ facts: RunFacts) {
    words = Wording(facts).abbreviated(to: 16)
    sharedName = facts.sharedName
    self.logs = logs
    self.nodes = nodes
    roles = facts.holders(of: logs)
    paused = Set(facts.outages.filter { $0.kind == .pause && $0.stretch.holds(at: logs.at) }.map(\.node))
    lesson = Self.lesson(logs, nodes, countsHolders: !facts.dialect.capabilities.settlesSingly && facts.hasFixedVoters)
    // Where the node that has committed most has lost its log, nothing is known of who holds that.
    committed = CommittedOn(
      part: logs.committedPart(among: nodes), nodes: Count("logs", nodes.count),
      isOfSome: nodes.count < facts.nodes.count && facts.nodeIDs.contains(where: logs.holdsCommitted))
  }

  private static func lesson(_ logs: ReplicatedLogs, _ nodes: [NodeID], countsHolders: Bool) -> any Headline {
    if let missing = logs.missingCommits { return LeaderLacksCommits(missing: missing) }
    // Where slots are settled one by one, a leader takes up what a majority has accepted; where voters change, no count of
    // holders is a majority.
    if countsHolders, let entry = logs.strandedEntry { return LeadsWithout(entry: entry) }
    let others = nodes.filter { $0 != logs.reference }.map(logs.standing)
    let count = Count("logs", nodes.count)
    return others.allSatisfy(\.difference.isSame)
      ? LogsAgree(moment: logs.moment, nodes: count) : LogsDiffer(standings: others, nodes: count)
  }

  package func role(of node: NodeID) -> String {
    let leader = words.leader.one
    if paused.contains(node) { return logs.leader == node ? "paused \(leader)" : "paused" }
    if logs.leader == node { return leader }
    switch roles[Int(node.index)] {
    case .down: return "down"
    case .learner: return "learner"
    case .outsider: return "outside"
    case .role(let role) where role == .candidate || role == .preCandidate: return words.dialect.ribbon(role)
    case .role(let role):
      let word = words.dialect.word(role)
      // Another one has led since, even if it is gone by now.
      return word == leader ? "stale \(leader)" : word
    case .unknown: return logs.leader == nil ? "" : words.follower.one
    }
  }

  package var headline: String {
    words.opened(lesson.title(in: words) ?? lesson.wordings(in: words).last ?? "")
  }

  private var at: LogsAt {
    let leader = words.leader.one
    let hasStaleLeader = roles.contains {
      if case .role(let role) = $0 { words.dialect.word(role) == leader } else { false }
    }
    return LogsAt(moment: logs.moment, hasStaleLeader: hasStaleLeader)
  }

  package var subtitle: String {
    let cell = "Number in a cell = \(words.era.one) of the \(words.dialect.words[.entry].one)"
    let key = " \(cell)\(logs.hasCommands ? "; below it, the command." : ".")"
    return at.told(in: words) + (words.dialect.capabilities.has(.chain) ? "" : key)
      + (sharedName.map { " " + words.told($0) } ?? "")
  }

  /// What differs on a node; the brief form leaves out that it speaks of entries.
  package func note(on node: NodeID, isBrief: Bool = false) -> Prose {
    LogBeside(standing: logs.standing(of: node)).told(in: words, isBrief: isBrief)
  }

  /// "committed: 5 entries on A, B and D".
  package var commit: String { committed.told(in: words) }

  /// For readers who cannot see the picture.
  package var description: String {
    let states = nodes.map { "\(words.name($0)): \(note(on: $0).plain)" }
    return "\(headline). \(subtitle) \(states.joined(separator: "; "))."
  }

  /// All that is said beside the logs.
  package var sentences: [any Sentence] {
    [lesson, at, committed] + nodes.map { LogBeside(standing: logs.standing(of: $0)) }
  }
}
