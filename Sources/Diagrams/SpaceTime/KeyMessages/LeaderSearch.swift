import Facts
import Telling
import Timelines

/// What a ``Gist`` keeps of an election as Zab has it: nodes tell each other whom they favour, pass on any better choice, and join the one
/// that a majority names. The way of any one vote then runs across all lanes, and the one that is found would be lost among them.
struct LeaderSearch {
  @Boxed private var story: DrawnRun
  private let causality: Causality
  /// The steps in which a node begins to look.
  private let starts: Set<NodeStep>
  /// When remarks tell something.
  private let told: Set<Instant>

  /// Nil where none begins to look with a word that is no request for a vote.
  init?(in story: DrawnRun, _ causality: Causality) {
    let steps = story.localEvents.lazy.map(\.event).filter { $0.kind == .state && $0.role == .preCandidate }.map(\.step)
    starts = Set(steps.filter { causality.sent[$0]?.first?.messageClass == .other })
    guard !starts.isEmpty else { return nil }
    (self.story, self.causality, told) = (story, causality, Set(story.caption.callouts.map(\.at)))
  }

  /// For each leader, the first messages to it that say what it has said as it began to look; as many as make a majority with it.
  var endorsements: [Arrow] {
    story.facts.leaderships.flatMap { lead -> [Arrow] in
      guard let step = starts.filter({ $0.node == lead.node && $0.at < lead.stretch.from }).max(by: { $0.at < $1.at }),
        let word = causality.sent[step]?.first, !word.detail.isEmpty
      else { return [] }
      let meanwhile = story.arrows[story.arrows.partitioningIndex { $0.start > step.at }...].prefix {
        $0.start < lead.stretch.from
      }
      let same = meanwhile.filter {
        ($0.target, $0.type, $0.detail, $0.fate) == (lead.node, word.type, word.detail, .received)
          && $0.end < lead.stretch.from
      }
      var senders: Set<NodeID> = []
      let firsts = same.sorted { ($0.end, $0.message) < ($1.end, $1.message) }.filter {
        senders.insert($0.source).inserted
      }
      return Array(firsts.prefix(story.timeline.nodes.count / 2))
    }
  }

  /// How nodes that look find a leader that is in office already, each in one chain: its word to that one, the answer on which it joins, its
  /// report, and the history that it gets for that. They may have begun to look before a window.
  static func inquiries(in story: DrawnRun, _ causality: Causality) -> [[Arrow]] {
    story.arrows.compactMap { answer in
      guard answer.messageClass == .other, causality.changesReceiver(answer), story.isOfLeaderInPower(answer),
        let word = causality.cause(of: answer), word.source == answer.target, word.type == answer.type,
        story.nodeEvents[word.source]?.last(where: { $0.kind == .state && $0.time < answer.end })?.role == .preCandidate
      else { return nil }
      let chain = sequence(first: answer) { last in causality.sent[last.arrival]?.first { $0.target == last.source } }
      return [word] + chain.prefix(3)
    }
  }

  /// The messages of the type with which nodes look: all but the first word of those who ever lead, the ``inquiries(in:_:)``, losses by chance, and what a remark tells of.
  var canvass: [Arrow] {
    let (types, leaders) = (
      Set(starts.compactMap { causality.sent[$0]?.first?.type }), story.facts.leaderships.map(\.node)
    )
    let inquiries = Set(Self.inquiries(in: story, causality).joined())
    return story.arrows.filter {
      types.contains($0.type) && !inquiries.contains($0) && !told.contains($0.end) && !$0.isLostByChance
        && !story.endsLead($0)
        && !(leaders.contains($0.source) && starts.contains($0.departure))
    }
  }

  /// How nodes join a candidate that has begun without them: their word, the request that they get for it, and their answer. Not where
  /// that, or an acknowledgement of theirs among the `kept` messages, is counted.
  func stragglers(beside kept: Set<Int>) -> [Arrow] {
    let acknowledgements = story.arrows.filter { $0.messageClass == .ok && kept.contains($0.message) }
    let requests = story.arrows.filter { $0.messageClass == .ask && !causality.changes.contains($0.departure) }
    return requests.flatMap { request -> [Arrow] in
      guard let word = causality.cause(of: request), word.messageClass == .other, word.source == request.target,
        let lead = story.facts.leaderships.first(where: { ($0.node, $0.term) == (request.source, request.term) })
      else { return [] }
      let answers = causality.sent[request.arrival] ?? []
      let lines = [word, request] + answers
      let isCounted =
        answers.contains { !$0.isLost && $0.end <= lead.stretch.from }
        || acknowledgements.contains { ($0.source, $0.term) == (word.source, request.term) }
      let isTold = lines.contains { $0.isLostByChance || told.contains($0.start) || told.contains($0.end) }
      return isCounted || isTold ? [] : lines
    }
  }
}
