import Facts
import Timelines

extension Story {
  /// What a run without leaders came to.
  func spread() -> (any Headline)? {
    if !facts.untoldLiars.isEmpty, !facts.decisions.isEmpty { return honestDeciders }
    if let decision = facts.decisions.first, facts.decisions.count == 1 {
      // What was over before the part that is told is no news.
      guard decision.stretch.to >= facts.begin, facts.nodes.count > 1 else { return nil }
      let tosses = run.isWhole ? facts.tosses.count { $0.at <= decision.stretch.to } : 0
      let fallen = facts.outages.filter { $0.isDown && $0.stretch.isOpen && !decision.nodes.contains($0.node) }
      return DecideBy(
        decision: decision, nodes: Count("nodes", facts.nodes.count),
        tosses: tosses == 0 ? nil : Count("tosses until the last decision", tosses),
        areSomeEarlier: decision.hearings.contains { $0 < facts.begin },
        fallen: fallen.count + decision.nodes.count == facts.nodes.count ? fallen : [])
    }
    if facts.decisions.count > 1, facts.begin == .zero { return DecideApart(decisions: facts.decisions) }
    if facts.tellsOfDecisions, facts.decisions.isEmpty, run.isWhole, facts.shown == nil, facts.messages.sent > 0 {
      return NoneDecides(decisions: Count("decisions", 0), messages: facts.messages)
    }
    guard let item = facts.spreads.first, !facts.hasRoles else { return nil }
    // That every replica has heard of a key does not mean that they hold the same.
    if facts.replication?.divergences.isEmpty == false { return nil }
    if facts.spreads.count > 1 { return itemsEverywhere }
    if let oldNews { return oldNews }
    if facts.replication != nil, item.stretch.to < facts.begin { return nil }
    // Only what the mail missed is no count of the spread itself.
    let method = SpreadMethod(of: item, in: facts.timeline, told: facts.dialect)
    return SpreadLesson(
      spread: SpreadFacts(item, facts), method: method?.mailsFirst == true ? method : nil,
      hasAccusers: !facts.detections.isEmpty)
  }

  /// Of a window that begins after the only item was last heard for the first time.
  var oldNews: NewsIsOld? {
    guard facts.spreads.count == 1, facts.nodes.count > 1, facts.liars.isEmpty, facts.replication == nil,
      facts.spreads[0].stretch.to < facts.begin
    else { return nil }
    return NewsIsOld(spread: facts.spreads[0], nodes: Count("nodes", facts.nodes.count), run: run)
  }

  var itemsEverywhere: ItemsReach {
    let everywhere = facts.spreads.count { $0.nodes.count == facts.nodes.count }
    return ItemsReach(everywhere: Count("items that reach every node", everywhere, of: facts.spreads.count))
  }

  func spreadRemarks() -> [Draft] {
    // Where somebody lies, that is the story, and what comes of it.
    guard facts.liars.isEmpty, facts.untoldLiars.isEmpty else { return honestAgreementRemarks() }
    return newsRemarks() + (remarksOnSmoothTransaction() ?? decisionRemarks()) + tossRemarks()
  }

  private func tossRemarks() -> [Draft] {
    guard !facts.hasRoles, facts.tellsOfDecisions else { return [] }
    let tosses = facts.tosses
    let more = tosses.count > 1 ? Count("more tosses", tosses.count - 1) : nil
    return tosses.prefix(1).map { Draft(Tosses(toss: $0, more: more), at: $0.at, node: $0.node, Weight.tosses) }
  }

  private func newsRemarks() -> [Draft] {
    guard let item = facts.spreads.first, !facts.hasRoles, let source = item.nodes.first, let last = item.nodes.last
    else { return [] }
    let count = facts.nodes.count
    var drafts = [Draft(HasNews(spread: item), at: item.stretch.from, node: source, Weight.hasNews)]
    if let half = item.half, half > item.stretch.from, item.nodes.count * 2 >= count {
      drafts.append(Draft(HalfHaveHeard(spread: item), at: half, Weight.halfHaveHeard))
    }
    if item.nodes.count == count, count > 1 {
      drafts.append(Draft(HearsLast(spread: item), at: item.stretch.to, node: last, Weight.hearsLast))
    }
    // A headline about a step of the protocol does not say how far the news get.
    if run.isWhole, facts.shown == nil, milestone() != nil,
      let stuck = facts.spreads.first(where: { $0.nodes.count < count && (facts.end - $0.stretch.to) * 2 > run.length })
    {
      let remark = GetsNoFurther(spread: stuck, nodes: Count("nodes", count))
      drafts.append(Draft(remark, at: stuck.stretch.to, Weight.stranded))
    }
    return drafts
  }

  private func decisionRemarks() -> [Draft] {
    guard let decision = facts.decisions.first, let first = decision.nodes.first, let last = decision.nodes.last else {
      return []
    }
    let count = facts.nodes.count
    var drafts = [
      Draft(DecidesValue(decision: decision, isAll: false), at: decision.stretch.from, node: first, Weight.decides)
    ]
    if decision.nodes.count == count, count > 1 {
      drafts.append(
        Draft(DecidesValue(decision: decision, isAll: true), at: decision.stretch.to, node: last, Weight.allDecide))
    }
    return drafts
  }
}
