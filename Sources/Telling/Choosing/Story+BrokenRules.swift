import Dialects
import Facts
import Timelines

extension Story {
  func brokenRule() -> (any Headline)? {
    if let doubled = facts.doublyLedTerms.first {
      return TwoLeadersInTerm(term: doubled, votes: episodes.doubleVotes(in: doubled.term))
    }
    guard let first = shownViolations.first else { return nil }
    if facts.violations.count == 1, let read = forbiddenRead(first) { return read }
    return rivalChanges(before: first) ?? RulesBroken(first: first, all: Count("broken rules", facts.violations.count))
  }

  /// Those of nodes that are left out must not hide the others.
  private var shownViolations: [Violation] { facts.violations.filter { $0.node == .network || isShown($0.node) } }

  /// The stale read that its node answers as it breaks a rule: that names values, where the rule names places in a log.
  func forbiddenRead(_ violation: Violation) -> ForbiddenRead? {
    guard words.dialect.capabilities.has(.registers), !facts.isImported, violation.node != .network else { return nil }
    let missed = facts.staleReads.first { $0.read.completed == violation.at && $0.read.node == violation.node }
    return missed.map { ForbiddenRead(missed: $0, violation: violation) }
  }

  /// Two leaders have each changed one voter, and the second did not have the change of the first.
  private func rivalChanges(before violation: Violation) -> (any Headline)? {
    let changes = facts.membershipChanges.filter { $0.at <= violation.at }
    let made = changes.filter { !$0.comesWithLeader }
    let leaders = made.compactMap { episodes.leader(at: $0.at) }
    guard made.count == 2, changes[1].comesWithLeader, !changes[0].comesWithLeader, Set(leaders.map(\.node)).count == 2,
      made.allSatisfy({ $0.halves.isEmpty && ($0.joined + $0.promoted + $0.left).count == 1 }), !violation.rule.isEmpty,
      Set(made.map(\.voters) + [changes[1].voters]).count == 3
    else { return nil }
    let lesson = RuleBrokenAfterChanges(changes: made, leaders: leaders, violation: violation)
    return isOfShown(lesson) && lesson.title(in: words) != nil ? lesson : nil
  }

  func violationRemarks() -> [Draft] {
    // One rule that is broken again and again is told once.
    let rules = Set(facts.violations.map(\.rule))
    let told = facts.violations.count > 2 && rules.count == 1 && !rules.contains(where: \.isEmpty) ? 1 : 3
    var drafts = shownViolations.prefix(told).map { violation in
      Draft(
        forbiddenRead(violation) ?? RuleBroken(violation: violation), at: violation.at,
        node: violation.node == .network ? nil : violation.node,
        Weight.brokenRule)
    }
    if facts.violations.count > told, facts.violations.prefix(told) == shownViolations.prefix(told) {
      let rest = facts.violations.count - told
      let more = MoreRulesBroken(
        violations: told == 1 ? Count("broken rules after the first", rest) : Count("more broken rules", rest))
      drafts.append(Draft(more, at: facts.violations[told].at, Weight.moreBrokenRules))
    }
    guard let doubled = facts.doublyLedTerms.first else { return drafts }
    drafts += episodes.doubleVotes(in: doubled.term).prefix(2).map {
      Draft(VotesTwice(vote: $0), at: $0.at, node: $0.voter, Weight.doubleVote)
    }
    let second = facts.leaderships.first { $0.term == doubled.term && $0.node != doubled.leaders.first }
    if let second, !facts.violations.contains(where: { $0.at == second.stretch.from }) {
      drafts.append(
        Draft(SecondLeader(term: doubled), at: second.stretch.from, node: second.node, Weight.secondLeader))
    }
    return drafts
  }
}
