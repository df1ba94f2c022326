import Dialects
import Facts
import Telling
import Timelines

/// An order for the lanes of a story, and the key messages that go with it.
struct Arrangement {
  let order: [NodeID]
  /// What it is worse than the best order.
  let excess: Double
  let lines: [Arrow]

  /// The bold lines of an election are what a reader follows.
  private static let voteCosts = LaneOrder.VoteCosts(crossing: 2, passing: 0.5, merging: 5)
  private static let few = StoryPlan.few

  /// The best few for the story of a gist or of a witness; none for any other.
  static func all(for story: DrawnRun, _ given: [NodeID], isFixed: Bool) -> [Arrangement] {
    if story.showsGist { return ofGist(story, given, isFixed: isFixed) }
    guard story.isDistilled, let lines = story.chosen else { return [] }
    return LaneOrder.choices(for: story, given, arrows: lines, votes: voteCosts).map {
      Arrangement(order: $0, excess: $1, lines: lines)
    }
  }

  private static func ofGist(_ story: DrawnRun, _ given: [NodeID], isFixed: Bool) -> [Arrangement] {
    let isLossy = story.timeline.nodes.count > 4 && story.arrows.count(where: \.isLostByChance) > 5
    func gist(_ refusal: Gist.Refusal) -> [Arrow] {
      let gist = Gist(of: story, refusal: refusal, sparesGreetings: true)
      // A heartbeat that nobody misses is not worth two tears.
      let harmless = gist.exchanges.filter {
        (story.showsIncidents || isLossy) && story.withoutHarmlessLosses($0) == nil
      }
      let spared = Set(harmless.flatMap(\.arrows))
      return gist.arrows.filter { !spared.contains($0) && given.contains($0.source) && given.contains($0.target) }
    }
    let arrows = gist(.omitted)
    func orders(without spared: Set<Arrow>) -> [(order: [NodeID], excess: Double)] {
      let arrows = arrows.filter { !spared.contains($0) }
      return isFixed ? [(given, 0)] : LaneOrder.choices(for: story, given, arrows: arrows, votes: voteCosts)
    }
    let idle = idleRequests(among: arrows, in: story)
    let listened = linesToListeners(among: arrows, in: story)
    // Few lines may be steep, and have room for their words.
    let count = given.count > 6 ? gist(.first).count : 0
    let isCrowded = count > few
    let untold = story.timeline.nodes.count > 4 ? untoldRequests(among: arrows, in: story) : []
    var spared = Set(untold).union(isCrowded ? idle : [])
    let mayShorten = isCrowded && count - spared.count > few
    if mayShorten { spared.formUnion(uncountedEntries(among: arrows, in: story)) }
    var choices = orders(without: mayShorten ? spared.union(listened) : spared)
    // Of a single ballot, a reader holds the two broadcasts against each other.
    let isOneBallot = story.dialect.capabilities.has(.decree) && story.facts.elections.count == 1
    let maySpare = story.nodes.count > 5 && !isOneBallot || arrows.count > 2 * few
    let knots = isCrowded || !maySpare || idle.isEmpty ? 0 : LaneOrder.knots(of: arrows, in: story, choices[0].order)
    if knots > 0 {
      // A node whose request is spared seems not to be asked: that has to be worth more than one crossing.
      let fewer = orders(without: idle.union(untold))
      let left = LaneOrder.knots(of: arrows.filter { !idle.contains($0) }, in: story, fewer[0].order)
      if knots > left + 1 { (spared, choices) = (idle.union(untold), fewer) }
    }
    let hasLateVote = arrows.contains { vote in
      vote.messageClass == .yes
        && story.facts.leaderships.contains { $0.node == vote.target && $0.stretch.from < vote.end }
    }
    // Among six nodes and more an empty first round would cut a late vote.
    let shortened =
      mayShorten
      ? listened
      : story.nodes.count > 5 && hasLateVote ? listened.filter { story.isGreeting($0) && $0.detail.isEmpty } : []
    // Among three lanes, a steeper fall is not worth a broadcast from the edge.
    if story.isGistOfThree { choices.removeAll { $0.excess >= 1 } }
    return choices.prefix(arrows.count - spared.count <= few ? choices.count : 5).map { order, excess in
      let lines = gist(.nearest(among: order)).filter {
        !spared.contains($0) && !(shortened.contains($0) && abs(order.way(of: $0)) > 1)
      }
      return Arrangement(order: order, excess: excess, lines: lines)
    }
  }

  /// The requests for votes, or to accept a single value, that have no answer among `arrows` and end no ribbon, of broadcasts that have some.
  private static func idleRequests(among arrows: [Arrow], in story: DrawnRun) -> Set<Arrow> {
    let hasOneValue = story.dialect.capabilities.has(.decree)
    let asks = arrows.filter {
      ($0.messageClass == .ask || hasOneValue && $0.messageClass == .append) && $0.fate == .received
    }
    let answered = asks.filter { ask in arrows.contains { $0.source == ask.target && $0.start == ask.end } }
    // In a long duel, the first to arrive speaks for a broadcast that comes to nothing.
    let isLong = arrows.count > 2 * few && story.facts.transaction == nil
    return Set(asks).subtracting(answered).filter { ask in
      (answered.contains { $0.departure == ask.departure } && story.facts.transaction == nil
        || isLong && asks.contains { $0.departure == ask.departure && $0.end < ask.end })
        && !story.endsLead(ask) && !story.endsCandidacy(ask)
    }
  }

  /// Where nothing goes wrong, the entries whose acknowledgements are not among `arrows`, of broadcasts that have some.
  private static func uncountedEntries(among arrows: [Arrow], in story: DrawnRun) -> [Arrow] {
    guard story.firstFault == nil else { return [] }
    let entries = arrows.filter { $0.messageClass == .append && !$0.detail.isEmpty && $0.fate == .received }
    let answered = entries.filter { entry in arrows.contains { $0.departure == entry.arrival } }
    return entries.filter { entry in
      !answered.contains(entry) && answered.contains { $0.departure == entry.departure } && !story.endsLead(entry)
        && !story.endsCandidacy(entry) && !story.caption.callouts.contains { $0.at == entry.end }
    }
  }

  /// The broadcasts by which nodes of a transaction ask each other in vain, but for those of which a remark tells; between eight lanes and more, not even they have room for words.
  private static func untoldRequests(among arrows: [Arrow], in story: DrawnRun) -> [Arrow] {
    let isNarrow = story.nodes.count > SpaceTimeFigure.mostStoryLanes
    return inquiries(among: arrows, in: story).filter { ask in
      isNarrow || !story.caption.callouts.contains { $0.at == ask.start }
    }
  }

  private static func inquiries(among arrows: [Arrow], in story: DrawnRun) -> [Arrow] {
    guard let manager = story.facts.transaction?.manager else { return [] }
    let asks = arrows.filter { $0.messageClass == .ask && $0.source != manager }
    return Dictionary(grouping: asks, by: \.departure).values.filter { fan in
      !fan.contains { ask in ask.isLostByChance || arrows.contains { $0.departure == ask.arrival } }
    }.flatMap(\.self)
  }

  /// The lines of a leader's empty first round, and of a question in vain, that have no answer among `arrows` and end no ribbon: those to the lanes beside their
  /// sender will do for all.
  private static func linesToListeners(among arrows: [Arrow], in story: DrawnRun) -> Set<Arrow> {
    let greetings = arrows.filter { arrow in
      arrow.detail.isEmpty && story.isGreeting(arrow) && !story.endsCandidacy(arrow)
        && !arrows.contains { $0.departure == arrow.arrival }
    }
    return Set(greetings + inquiries(among: arrows, in: story).filter { !$0.isLost })
  }
}
