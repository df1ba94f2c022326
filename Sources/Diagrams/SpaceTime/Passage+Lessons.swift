import Dialects
import Facts
import Telling
import Timelines

// Some runs are about something that no single exchange shows. Their passages are not chosen by the weight of remarks.

extension DrawnRun {
  /// Whether it is the gist of two proposers of one value who outbid each other twice at least.
  var isDuel: Bool {
    showsGist && dialect.capabilities.has(.decree) && facts.elections.count > 2
      && Set(facts.elections.flatMap(\.candidates)).count == 2
  }
}

extension Passage {
  /// A duel as one acceptor sees it, whose consent decides if possible; the others do much the same. Where it is too long for its messages
  /// to slant, only up to its first refusal.
  static func duel(in story: DrawnRun) -> Passage? {
    guard story.isDuel else { return nil }
    let (rivals, start) = (story.facts.elections.flatMap(\.candidates), story.facts.elections[0].start)
    let (decision, last) = (story.facts.decided.first?.at ?? .never, story.facts.decided.last?.at ?? .never)
    let isWhole = last <= min(start + story.typicalLatency * longestDuel, story.to)
    let tales = story.nodes.filter { !rivals.contains($0) }.compactMap { witness -> [Arrow]? in
      let own = story.arrows.filter { $0.fate == .received && ($0.source == witness || $0.target == witness) }
      guard let refusal = own.first(where: { $0.messageClass == .no }) else { return nil }
      let answers = own.filter { $0.isAnswer && $0.end <= (isWhole ? decision : refusal.end) }
      return own.filter { arrow in
        answers.contains { $0 == arrow || $0.start == arrow.end }
          || isWhole && arrow.start == decision && !arrow.isAnswer
      }
    }
    func worth(_ tale: [Arrow]) -> Int { tale.count + (tale.contains { $0.end == decision } ? 2 : 0) }
    guard let tale = tales.max(by: { worth($0) < worth($1) }), let end = isWhole ? last : tale.map(\.end).max() else {
      return nil
    }
    let air = Elapsed(microseconds: story.typicalLatency.microseconds / 2)
    var passage = Passage(
      window: ZoomWindow(from: max(start - air, story.from), to: min(end + air, story.to)), arrows: tale)
    passage.absent = Set(story.nodes).subtracting(rivals + tale.map(\.source))
    return passage
  }

  /// In latencies.
  private static let longestDuel: Int64 = 14

  /// The time for which a client waits for a refusal of which a remark tells, where that is too long for messages to be seen in it:
  /// on the lanes of leaders and clients, with what the waiting node sends in vain to those.
  static func wait(in overview: Overview) -> Passage? {
    let story = overview.story
    let refused = story.facts.requests.first { request in
      !request.succeeded && overview.callouts.contains { $0.at == request.answered?.at }
    }
    guard let refusal = refused?.answered?.at, let asked = refused?.attempts.last,
      refusal - asked.at > story.typicalLatency * 40,
      (refusal - asked.at) * 3 < story.to - story.from
    else { return nil }
    let air = Elapsed(microseconds: (refusal - asked.at).microseconds / 8)
    // Whoever asks next is another tale.
    let next = story.facts.requests.flatMap(\.attempts).first { $0.node == asked.node && $0.at > refusal }?.at ?? .never
    let answers = story.facts.requests.compactMap(\.answered?.at).filter { $0 < min(refusal + air * 3, next) }
    let end = min(answers.reduce(refusal + air, max) + air, next - .microseconds(1), story.to)
    let window = ZoomWindow(from: max(asked.at - air * 2, story.from), to: end)
    let lanes = story.lanes(among: overview.order, with: Set(overview.callouts.compactMap(\.node)))
    let lost = story.arrows.filter {
      $0.source == asked.node && $0.fate == .lost(.partition) && abs(lanes.way(of: $0)) == 1
        && lanes.contains($0.target)
        && window.contains($0.start) && window.contains($0.end)
    }
    // Lines that leave almost together would be one.
    let apart = zip([nil] + lost, lost).filter { before, arrow in
      before.map { (arrow.start - $0.start) * 6 > air } ?? true
    }
    var passage = Passage(window: window, arrows: apart.map(\.1))
    passage.absent = Set(story.nodes).subtracting(lanes)
    return passage
  }

  /// Both phases of a transaction whose manager is down between them, without what the others ask each other meanwhile.
  static func blockade(of gist: Gist, in story: DrawnRun) -> Passage? {
    guard story.hasTwoPhases, let transaction = story.facts.transaction, story.facts.cuts.isEmpty,
      story.facts.outages.map(\.node) == [transaction.manager], let start = transaction.prepared.first?.at,
      let prepared = transaction.prepared.last?.at, let decided = story.facts.decided.first?.at, prepared < decided
    else { return nil }
    let arrows = gist.exchanges.filter { $0.from <= prepared || $0.to >= decided }.flatMap(\.arrows)
    guard let end = arrows.map(\.end).max(), end > decided else { return nil }
    return Passage(window: ZoomWindow(from: start, to: end), arrows: arrows)
  }
}
