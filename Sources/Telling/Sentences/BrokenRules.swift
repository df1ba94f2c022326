import Dialects
import Facts
import Timelines

/// "Broken: A and B both lead t2."
struct RuleBroken: Remark {
  let violation: Violation

  func told(in words: Wording) -> Prose {
    let text = Wording.tame(violation.text, limit: 100)
    let isSentence = text.last.map { ".!?…".contains($0) } ?? false
    let end = isSentence ? "" : "."
    if !violation.rule.isEmpty, text.hasPrefix("\(violation.rule): ") {
      let rest = String(text.dropFirst(violation.rule.count + 2))
      return say("", "Broken: \(violation.rule).", " \(words.opening(rest))\(end)")
    }
    return say("", "Broken:", " " + (text.isEmpty ? "a rule of the protocol." : text + end))
  }
}

/// "Rules are broken four more times from here on."
struct MoreRulesBroken: Remark {
  let violations: Count

  func told(in words: Wording) -> Prose {
    let times = violations.number == 1 ? "once more" : "\(Wording.word(violations.number)) more times"
    return say("", "Rules are broken \(times)", " from here on.")
  }
}

/// "B votes twice in t2: for A and C."
struct VotesTwice: Remark {
  let vote: DoubleVote

  func told(in words: Wording) -> Prose {
    say(
      "", "\(words.name(vote.voter)) \(words.cast.one) twice",
      "\(words.era("in", vote.term)): for \(words.list(vote.choices)).")
  }
}

/// "A second leader in t2: A and C both won it. A term has one leader at most."
struct SecondLeader: Remark {
  let term: DoublyLedTerm

  func told(in words: Wording) -> Prose {
    say(
      "", "A second \(words.leader.one)\(words.era("in", term.term)):",
      " \(words.list(term.leaders)) both won it. \(Wording.capitalised(words.era.withArticle)) has one "
        + "\(words.leader.one) at most.")
  }
}

// MARK: Above the picture

/// "B votes twice, and t2 has two leaders."
struct TwoLeadersInTerm: Headline {
  let term: DoublyLedTerm
  let votes: [DoubleVote]

  func wordings(in words: Wording) -> [String] {
    let plain = [
      "Two \(words.leader.many)\(words.era("in", term.term)): \(words.list(term.leaders))",
      "Two \(words.leader.many) in one \(words.era.one)",
    ]
    guard let first = votes.first else { return plain }
    let opening = votes.count == 1 ? words.name(first.voter) : Wording.capitalised(Wording.count(votes.count, "node"))
    return [
      "\(opening) \(words.cast.form(votes.count)) twice, and \(words.term(term.term)) has two \(words.leader.many)"
    ] + plain
  }
}

/// "Two leaders each change one voter; Leader Completeness is broken."
struct RuleBrokenAfterChanges: Headline {
  let changes: [MembershipChange]
  /// Who made them.
  let leaders: [Leadership]
  let violation: Violation

  func wordings(in words: Wording) -> [String] {
    ["Two \(words.leader.many) each change one voter; \(Wording.tame(violation.rule, limit: 40)) is broken"]
  }
}

/// "A and B hold different entries at 3: Log Matching is broken", "Broken at 1.2 s: Log Matching; three breaches in all."
struct RulesBroken: Headline {
  let first: Violation
  let all: Count

  /// What happened, without the name of the rule before it.
  private var finding: String {
    let (rule, text) = (Wording.tame(first.rule, limit: 200), Wording.tame(first.text, limit: 200))
    return rule.isEmpty || !text.hasPrefix(rule + ": ") ? "" : String(text.dropFirst(rule.count + 2))
  }

  func wordings(in words: Wording) -> [String] {
    let found = finding.isEmpty ? [] : ["\(words.opening(finding)): \(first.rule) is broken", "Broken: \(finding)"]
    return found + plain(words)
  }

  private func plain(_ words: Wording) -> [String] {
    let tamed = Wording.tame(first.rule.isEmpty ? first.text : first.rule, limit: 40)
    let others = all.number > 1 ? "; \(Wording.word(all.number)) breaches in all" : ""
    let plain = "A rule is broken \(words.into(first.at))"
    return tamed.isEmpty
      ? [plain] : ["Broken at \(words.instant(first.at)): \(tamed)\(others)", "Broken: \(tamed)", plain]
  }
}

extension Wording {
  /// A finding at the head of a sentence. It may begin with a name or a key, which keeps its spelling.
  fileprivate func opening(_ finding: String) -> String {
    let hasArticle = ["a ", "an ", "the "].contains(where: finding.hasPrefix) && !isName(finding.prefix { $0 != " " })
    return hasArticle ? Self.capitalised(finding) : finding
  }
}
