import Dialects
import Facts
import Telling
import Timelines

// A bare lane says nothing of why its node does what it does. Its stages do, as roles do in an election.

extension DrawnRun {
  /// For each node, on average; more would be stripes.
  private static let mostStages = 8
  /// Among more requests, no one read is what a picture is about.
  private static let mostRequestsAroundRead = 4

  /// The same with the stages of its honest nodes; without any where a disk may have lost one, and in a long run unless they are ``opinions``.
  var withStages: DrawnRun {
    guard arrows.count <= 10 * SpaceTimeFigure.mostArrows || dialect.hasStagesOfPeers, facts.diskFaults.isEmpty else {
      return self
    }
    var story = self
    // Where clocks are read, their readings need the room beside the lanes.
    let hasReadings = facts.milestones.contains { dialect.milestones[$0.rank].isReading && isMarked($0) }
    // A node with a flaw may forget what it has heard.
    let mayForget = !facts.flaws.isEmpty && !facts.spreads.isEmpty && facts.liars.isEmpty && !facts.outages.isEmpty
    let own =
      mixesCommands || hasReadings || mayForget
      ? [] : Stage.all(in: facts, about: caption.suspect, upTo: Self.mostStages * timeline.nodes.count)
    story.stages = (own + quorumsOfRead + learners + (own.isEmpty ? [] : firstCamp)).filter { !isLiar($0.node) }
    return story
  }

  /// The same with no other stages than those of learners, which would else be taken for followers.
  var withLearners: DrawnRun {
    var story = self
    story.stages = learners
    return story
  }

  /// Whether two commands are on their way into a log at once, so that every node is in two stages.
  private var mixesCommands: Bool {
    (dialect.capabilities.has(.slots) || dialect.capabilities.has(.log))
      && zip(facts.requests, facts.requests.dropFirst()).contains { $1.at < $0.answered?.at ?? .never }
  }

  /// Where nodes disagree: those that have decided the first value well before another is, since a plot of the later decision may not have their signs.
  private var firstCamp: [Stage] {
    guard let first = facts.decided.first, Set(facts.decided.map(\.node)).count == facts.decided.count,
      !dialect.capabilities.has(.registers), facts.liars.isEmpty,
      let other = facts.decided.first(where: { $0.value != first.value }), other.at - first.at > typicalLatency * 3
    else { return [] }
    let words = ["\(dialect.words[.decide].done) \(text(first.value, limit: 16))"]
    return facts.decided.filter { $0.value == first.value }.map {
      Stage(of: $0.node, from: $0.at, to: to, .done, words)
    }
  }

  /// From the change that makes a node a learner to that which gives it a vote or removes it.
  private var learners: [Stage] {
    facts.memberships.indices.flatMap { index -> [Stage] in
      let change = facts.memberships[index]
      // A promotion that is overwritten makes it one again.
      let before =
        index == 0
        ? change.learners.filter { !change.joinedAsLearners.contains($0) } : facts.memberships[index - 1].learners
      return change.learners.filter { !before.contains($0) }.compactMap { node in
        let start = endOfOwnVote(of: node, from: change.at)
        let end = facts.memberships[index...].first { !$0.learners.contains(node) }?.at ?? facts.end
        let words = ["learner: no \(dialect.words[.vote].one)", "learner"]
        return start < end ? Stage(of: node, from: start, to: end, .probing, words) : nil
      }
    }
  }

  /// The first instant from `start` on at which a simulated node has no vote by its own log: behind a cut it may not know. O(events).
  private func endOfOwnVote(of node: NodeID, from start: Instant) -> Instant {
    var votes = false
    for (index, event) in timeline.events.enumerated() where !facts.isImported && event.kind == .membership {
      guard event.node == node else { continue }
      if event.time > start, !votes { break }
      votes = timeline.membership(ofEvent: index).halves.joined().contains(node)
      if event.time > start, !votes { return event.time }
    }
    return votes ? .never : start
  }

  /// Of the read that the headline is about, or else that which shares least with its write: the nodes whose answers that write has counted,
  /// from when they hold it until the read is over. Those that the read counts too are set off.
  private var quorumsOfRead: [Stage] {
    guard showsHoldings, facts.requests.count <= Self.mostRequestsAroundRead else { return [] }
    let quorums = Quorums(of: timeline, in: dialect).all
    guard let all = ReadsAndWrites(quorums),
      let meeting = all.meetings.first(where: { quorums[$0.read].at == caption.focus }) ?? all.closest
    else { return [] }
    let (write, read) = (quorums[meeting.write], quorums[meeting.read])
    let reads = quorums.count { $0.kind == .read && write.at < $0.at && $0.access?.since ?? .zero <= read.at }
    // Beside another write or read it would not be clear whose quorum is meant.
    guard let since = write.access?.since, contains(write.at), contains(read.at),
      quorums.count(where: { $0.kind == .write }) == 1, reads <= 1
    else { return [] }
    // A read that misses them all is often answered at once.
    let end = meeting.shared.isEmpty ? facts.requests.first { $0.at > read.at }?.at ?? to : read.at
    return write.members.map { node in
      let from = states[node]?.first { since <= $0.at && $0.at <= write.at }?.at ?? write.at
      return meeting.shared.contains(node)
        ? Stage(of: node, from: from, to: end, .done, ["in both quorums", "in both"])
        : Stage(of: node, from: from, to: end, .probing, ["in the write’s quorum", "write quorum"])
    }
  }
}

// Of the stages of one word a plot has all or none: a bare lane beside them says that its node is in none.

extension DrawnRun {
  /// In pixels, in a plot without words: shorter ones would be a crowd that nobody looks up.
  private static let usualStage = 36.0

  /// Those that a plot draws; without words, those that are long as a rule.
  func stages(on time: TimeMap, _ style: Panel.Style, beside lines: [Arrow]) -> [Stage] {
    guard !stages.isEmpty, !style.hasBars else { return [] }
    if showsOpinions { return opinions }
    guard style.labels == .none, !doStagesExplain else {
      return showsChains ? stages(among: lines) : stages { _ in true }
    }
    return stages { alike in
      let lengths = alike.map { time.position($0.to) - time.position($0.from) }.sorted()
      return lengths[lengths.count / 2] >= Self.usualStage
    }
  }

  /// Whether they are outcomes; or a rule is broken, and how far each node has come is why; or a bare lane says that its node has not heard: then all are drawn.
  private var doStagesExplain: Bool {
    showsOutcomes || !facts.violations.isEmpty && facts.liars.isEmpty || spreadsOneItem
  }

  /// Those that belong to these key messages: one begins before the plot, or with a line and not after the last remark.
  func stages(among lines: [Arrow]) -> [Stage] {
    if doStagesExplain { return stages { _ in true } }
    let (ends, last) = (Set(lines.flatMap { [$0.departure, $0.arrival] }), told.map(\.at).max() ?? to)
    let own = stages { alike in
      alike.contains { $0.from <= from || $0.from <= last && ends.contains(NodeStep(node: $0.node, at: $0.from)) }
    }
    // Among liars, a lane that went bare after its stage would seem to have given up.
    let overs = Set((facts.liars.isEmpty ? [] : own).map { NodeStep(node: $0.node, at: $0.to) })
    return stages { alike in
      own.contains { $0.words == alike[0].words }
        || alike.contains { overs.contains(NodeStep(node: $0.node, at: $0.from)) }
    }
  }

  private func stages(ofWords areDrawn: ([Stage]) -> Bool) -> [Stage] {
    let seen = stages.filter { nodes.contains($0.node) && $0.from < to && from < $0.to }
    let kept = Dictionary(grouping: seen, by: \.words).filter { areDrawn($0.value) }
    return seen.filter { kept[$0.words] != nil }
  }
}

extension Lane {
  /// In pixels: less would be a speck.
  private static let shortestStage = 6.0

  /// The same with a ribbon wherever it is a plain line and its node is in one of `stages`; of two at once the first.
  func staged(_ stages: [Stage], on time: TimeMap) -> Lane {
    var lane = self
    for stage in stages where stage.node == node {
      lane.stretches = lane.stretches.flatMap { whole -> [Stretch] in
        var (before, part, after) = (whole, whole, whole)
        (part.from, part.to) = (max(stage.from, whole.from), min(stage.to, whole.to))
        guard case .up = whole.condition, !whole.condition.isRibbon,
          time.position(part.to) - time.position(part.from) >= Self.shortestStage
        else { return [whole] }
        (part.condition, part.words, part.detail) = (.staged(stage.look), stage.words, stage.detail)
        part.isOpinion = !stage.peers.isEmpty
        (before.to, after.from) = (part.from, part.to)
        return [before, part, after].filter { $0.from < $0.to }
      }
    }
    return lane
  }
}
