import Simulator
import Timelines

extension Raft {
  static let electionTimeout = SettingKey(
    "electionTimeout", "how long a follower waits for a leader, drawn anew at every reset",
    standard: .elapsedRange(.milliseconds(150) ... .milliseconds(300)))
  static let heartbeat = SettingKey(
    "heartbeat", "how often a leader sends heartbeats", standard: .elapsed(.milliseconds(50)))
  static let firstTimeouts = SettingKey(
    "firstTimeouts", "the first election timeout of some nodes", standard: .elapsedRangeOfNodes([]))
  static let logs = SettingKey(
    "logs", "the terms of the entries that nodes hold at the start; all begin in the highest of them",
    standard: .logsOfNodes([]))
  static let clientRetry = SettingKey(
    "clientRetry", "how long a client waits for a yes before it asks another node", standard: .optionalElapsedRange(nil)
  )
  static let backoff = SettingKey(
    "backoff", "how far a leader goes back in its log when a follower's differs: by an entry or by a term",
    standard: .choice("one"), words: Settings.Backoff.allCases.map(\.rawValue))
  static let preVote = SettingKey.toggle("preVote", "a node asks whether it could win before it stands")
  static let checkQuorum = SettingKey.toggle("checkQuorum", "a leader that hears no majority steps down")
  static let noOp = SettingKey.toggle("noOp", "a new leader appends an entry without effect")
  static let flaws = SettingKey.flaws([
    "forgetsVotes": "votes are not on stable storage: after a crash a node votes again in the same term",
    "votesTwice": "a node grants every vote it is asked for",
    "ignoresLog": "votes do not depend on the logs (Raft §5.4.1 left out)",
    "commitsOldTerms": "entries of old terms commit by counting (Raft §5.4.2 left out: figure 8)",
    "forgetsEntries": "entries are acknowledged before they are on stable storage",
    "halfQuorum": "half of the nodes count as a majority",
  ])

  static let settingKeys = [
    electionTimeout, heartbeat, firstTimeouts, logs, clientRetry, backoff, preVote, checkQuorum, noOp,
    .lies(of: Raft.self),
    flaws,
  ]

  /// Runs `plan` with the five invariants checked after every step.
  @Sendable
  static func run(_ plan: RunPlan) -> Timeline {
    plan.run(
      Raft.self, named: "raft", Settings(plan), invariants: invariants(), clientRetry: plan.optionalRange(clientRetry))
  }
}

extension Raft.Settings {
  init(_ plan: RunPlan) {
    self.init()
    electionTimeout = plan.range(Raft.electionTimeout)
    heartbeat = plan.elapsed(Raft.heartbeat)
    if case .elapsedRangeOfNodes(let ranges) = plan.value(of: Raft.firstTimeouts) {
      firstTimeouts = plan.nodes.map { node in ranges.last { $0.node == node }?.range }
    }
    if case .logsOfNodes(let logs) = plan.value(of: Raft.logs) { initial = Self.initial(logs, of: plan.nodes) }
    if case .choice(let word) = plan.value(of: Raft.backoff) { backoff = Backoff(rawValue: word) ?? .one }
    preVote = plan.isOn(Raft.preVote)
    checkQuorum = plan.isOn(Raft.checkQuorum)
    noOp = plan.isOn(Raft.noOp)
    for (word, flaw) in Raft.Flaws.words where plan.words(Raft.flaws).contains(word) { flaws.insert(flaw) }
  }

  /// A story that begins in the middle, such as Figure 7: entries without a command, which are known by index and term.
  /// Nobody has voted in the highest term of all, so that the next candidate stands in the one after it.
  private static func initial(_ logs: [SettingValue.NodeLog], of nodes: [String]) -> [Raft.Persistent] {
    guard !logs.isEmpty else { return [] }
    let term = Term(logs.flatMap(\.terms).max() ?? 0)
    return nodes.map { node in
      let terms = logs.last { $0.node == node }?.terms ?? []
      return Raft.Persistent(
        currentTerm: term, log: SharedList(terms.map { Raft.Entry(term: Term($0), command: "", request: nil) }))
    }
  }
}
