import Dialects
import Facts
import Timelines

// How long the only cut has lasted, its wall shows. What its end brings about is worth the remark.

extension Story {
  /// The same remarks without that on the heal of the only cut, where another one can say how long after it the first news from beyond
  /// ends a lead, makes a node join the one that leads, or reaches the suspect of a case.
  func withHealToldBySequel(_ drafts: [Draft]) -> [Draft] {
    guard isAboutIncidents || followedSuspect != nil, needsExplaining, !facts.isImported, let cut = facts.soleCut,
      let heal = drafts.firstIndex(where: { $0.sentence is Healed })
    else { return drafts }
    let sequels = drafts.enumerated().filter { $1.at > cut.stretch.to }.compactMap { place, draft in
      sequel(draft.sentence, toHealOf: cut).map { (place: place, sentence: $0) }
    }
    guard let first = sequels.min(by: { drafts[$0.place].at < drafts[$1.place].at }) else { return drafts }
    var told = drafts
    told[first.place].sentence = first.sentence
    told[first.place].weight = max(told[first.place].weight, told[heal].weight + 1)
    told.remove(at: heal)
    return told
  }

  private func sequel(_ remark: any Remark, toHealOf cut: Cut) -> (any Remark)? {
    if var step = remark as? TakesStep, bridges(step.milestone, cut) {
      step.heal = cut
      return step
    }
    guard let end = remark as? StepsDownOnMessage, end.leadership.stretch.from < cut.stretch.to,
      isDeposed(end.leadership, by: end.message, fromBehind: cut)
    else { return nil }
    return HealedWithNews(cut: cut, leader: end.leadership, message: end.message)
  }

  private func bridges(_ step: Milestone, _ cut: Cut) -> Bool {
    guard let peer = step.peer else { return step.node == followedSuspect }
    return cut.separates(peer, from: step.node) && episodes.leader(at: step.at)?.node == peer
  }

  /// Whether the term of the message has begun behind a cut, and its sender, or else the only node there, has left the term of a leader while
  /// that cut kept them apart.
  func isDeposed(_ lead: Leadership, by message: Message, fromBehind cut: Cut) -> Bool {
    let states = facts.events(from: cut.stretch.from, to: lead.stretch.to).filter { $0.kind == .state }
    let beyond = facts.nodeIDs.filter { cut.separates($0, from: lead.node) }
    guard let first = states.first(where: { $0.term == message.term && $0.term > lead.term })?.node,
      beyond.contains(first),
      case let back = beyond.contains(message.source) ? message.source : first,
      back == message.source || beyond.count == 1
    else { return false }
    return states.contains { $0.node == back && $0.term > lead.term && $0.time <= cut.stretch.to }
  }
}
