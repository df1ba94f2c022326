import Dialects
import Facts
import Timelines

/// "A is prepared first and tells M, the manager."
struct PreparedFirst: Remark {
  let transaction: Transaction

  func told(in words: Wording) -> Prose {
    guard let first = transaction.prepared.first else { return say("") }
    let (name, role) = (words.name(transaction.manager), words.manager.one)
    let manager = name == role ? name : "\(name), the \(role)"
    let end =
      first.lostAt != nil
      ? "; its word to \(name)\(name == role ? "" : ", the \(role),") is lost." : " and tells \(manager)."
    return say("", "\(words.name(first.node)) is \(words.prepare.done)", " first" + end)
  }
}

/// "Now all three are prepared: each waits for the decision."
struct AllPrepared: Remark {
  let transaction: Transaction

  func told(in words: Wording) -> Prose {
    let count = transaction.prepared.count
    return say(
      "Now ", "\(count == 2 ? "both" : "all \(Wording.word(count))") are \(words.prepare.done)",
      ": each waits for the decision.")
  }
}

/// "All have voted yes, so M decides “commit”."
struct ManagerDecides: Remark {
  let transaction: Transaction
  let decision: Spread

  func told(in words: Wording) -> Prose {
    say(
      "All have \(words.cast.done) \(words.answer.one), so ", "\(words.name(transaction.manager)) \(words.decide.one)",
      " “\(words.text(decision.what, limit: 24))”.")
  }
}

/// "M is back. It had not decided, so it decides “abort”."
struct DecidesAtRestart: Remark {
  let outage: Outage
  let decision: Decision

  func told(in words: Wording) -> Prose {
    say(
      "\(words.name(outage.node)) is back. It had not \(words.decide.done), so ", "it \(words.decide.one)",
      " “\(words.text(decision.value, limit: 24))”.")
  }
}

/// "Every node has decided “commit”, 43 ms after A was prepared."
struct AllHaveEnded: Remark {
  let transaction: Transaction
  let decision: Spread

  func told(in words: Wording) -> Prose {
    let since = transaction.prepared.first.map {
      ", \(decision.stretch.to - $0.at) after \(words.name($0.node)) was \(words.prepare.done)"
    }
    return say("", "Every node has \(words.decide.done)", " “\(words.text(decision.what, limit: 24))”\(since ?? "").")
  }
}

/// "M’s “abort” has not reached A by the end: it is still prepared."
struct StaysPrepared: Remark {
  let unheard: UnheardDecision

  func told(in words: Wording) -> Prose {
    let decision = unheard.decision
    return say(
      "\(words.possessive(decision.node)) “\(words.text(decision.value))” has not reached \(words.list(unheard.nodes)) \(words.byTheEnd): ",
      unheard.nodes.count == 1 ? "it is still \(words.prepare.done)" : "they are still \(words.prepare.done)", ".")
  }
}

/// "One prepared node has not heard “abort” by the end."
struct DecisionUnheard: Headline {
  let unheard: UnheardDecision
  /// Of other prepared nodes, which have not heard it either and are not counted.
  let fallen: [Outage]

  func wordings(in words: Wording) -> [String] {
    let noun = "\(fallen.isEmpty ? "" : "running, ")\(words.prepare.done) node"
    let who = Wording.capitalised(Wording.count(unheard.nodes.count, noun))
    let verb = unheard.nodes.count == 1 ? "has" : "have"
    return ["\(who) \(verb) not heard “\(words.text(unheard.decision.value))” \(words.byTheEnd)"]
  }
}

/// "A cut stops “commit”; two prepared nodes wait at least 435 ms", from when the manager has decided.
struct WaitBehindCut: Headline, Remark {
  let transaction: Transaction
  let held: HeldBackDecision

  private var length: Elapsed { held.ends[0].at - held.decision.at }

  func wordings(in words: Wording) -> [String] {
    let who = Wording.count(held.ends.count, "\(words.prepare.done) node")
    let wait = held.ends.count == 1 ? "waits \(length)" : "wait at least \(length)"
    return ["A cut stops “\(words.text(held.decision.value, limit: 24))”; \(who) \(wait)"]
  }

  func told(in words: Wording) -> Prose {
    let first = held.ends[0]
    let others = held.ends.dropFirst().map(\.node).sorted()
    return say(
      "", "\(words.name(first.node)) learns “\(words.text(first.value, limit: 24))”",
      ", \(length) after \(words.name(held.decision.node)) has \(words.decide.done) it. Until then it had to stay "
        + words.prepare.done + (others.isEmpty ? "." : ", like \(words.list(others))."))
  }
}

/// "C crashes and does not vote in time; M decides “abort”".
struct AbortsWithoutVote: Headline {
  let transaction: Transaction
  /// One for each node that has not voted.
  let absences: [Outage]
  let decision: Decision

  func wordings(in words: Wording) -> [String] {
    let (nodes, isOne) = (absences.map(\.node).sorted(), absences.count == 1)
    let fall = isOne ? "\(words.falls(absences[0])) and " : ""
    let end = "\(words.decide.one) “\(words.text(decision.value, limit: 24))”"
    let lack = isOne ? "a vote is" : "\(Wording.count(nodes.count, "vote")) are"
    return [
      "\(words.opening(nodes)) \(fall)\(isOne ? "does" : "do") not vote in time; \(words.name(decision.node)) \(end)",
      Wording.capitalised("\(lack) missing, and the \(words.manager.one) \(end)"),
    ]
  }
}

/// "M does not get C’s vote in time, and decides “abort”", "A cut keeps C’s vote from M, which decides “abort”"; "The votes of C and D
/// have not come, so M decides “abort”."
struct AbortsAfterWaiting: Headline, Remark {
  let overdue: OverdueVotes

  private var isOne: Bool { overdue.nodes.count == 1 }

  private func votes(_ words: Wording) -> String {
    isOne ? "\(words.possessive(overdue.nodes[0])) vote" : "the votes of \(words.list(overdue.nodes))"
  }

  func wordings(in words: Wording) -> [String] {
    let end = "\(words.decide.one) “\(words.text(overdue.decision.value, limit: 24))”"
    let lack = isOne ? "a vote is" : "\(Wording.count(overdue.nodes.count, "vote")) are"
    let (manager, count) = (words.name(overdue.decision.node), Wording.count(overdue.nodes.count, "vote"))
    if overdue.areCutOff {
      return [(votes(words), manager), (count, manager), (count, "the \(words.manager.one)")].map {
        "A cut keeps \($0) from \($1), which \(end)"
      }
    }
    return [
      "\(manager) does not get \(votes(words)) in time, and \(end)",
      Wording.capitalised("\(lack) missing, and the \(words.manager.one) \(end)"),
    ]
  }

  func told(in words: Wording) -> Prose {
    let lack = isOne ? "\(votes(words)) has" : Wording.capitalised("\(votes(words)) have")
    return say(
      "\(lack) not come, so ", "\(words.name(overdue.decision.node)) \(words.decide.one)",
      " “\(words.text(overdue.decision.value, limit: 24))”.")
  }
}

/// "A, B and C are prepared and can neither commit nor abort while M is down."
struct WaitsForManager: Remark {
  let wait: Wait
  /// Of other prepared nodes meanwhile, which are not counted.
  let absences: [Outage]

  func told(in words: Wording) -> Prose {
    let (plain, throughout) = wait.nodes.count == 1 ? ("is", "keeps running, is") : ("are", "keep running, are")
    // After the end of a window, they may hear from a node that is not prepared.
    let end = wait.outage.stretch.isLater ? ", unless another node knows more." : "."
    return say(
      "\(words.opening(wait.nodes)) \(absences.isEmpty ? plain : throughout) \(words.prepare.done) and ",
      "can neither \(words.commit.many) nor \(words.abort.many)",
      " while \(words.name(wait.outage.node)) is \(wait.outage.kind == .pause ? "paused" : "down")\(end)")
  }
}

/// "M crashes; three prepared nodes wait 500 ms, then abort", "M crashes, and for 500 ms three prepared nodes wait."
struct TransactionBlocked: Headline {
  let wait: Wait
  /// What all did in the end.
  let decision: Spread?

  func wordings(in words: Wording) -> [String] {
    let who = Wording.count(wait.nodes.count, "\(words.prepare.done) node")
    let verb = wait.nodes.count == 1 ? "waits" : "wait"
    let fall = wait.outage.stretch.isEarlier ? "is down" : words.falls(wait.outage)
    // As long as all of them did: some began earlier, some ended later.
    let least = wait.nodes.count > 1 ? "at least " : ""
    let length = wait.until.map { "for \(least)\($0 - wait.since) " } ?? ""
    let end = wait.until == nil && words.seenUntil == nil ? " to the end" : ""
    if let decision, wait.until != nil {
      let then = words.text(decision.what) + (wait.nodes.count == 1 ? "s" : "")
      let span = wait.until.map { " \(least)\($0 - wait.since)" } ?? ""
      return [words.name(wait.outage.node), "The \(words.manager.one)"].map { manager in
        "\(manager) \(fall); \(who) \(verb)\(span), then \(then)"
      }
    }
    return [words.name(wait.outage.node), "The \(words.manager.one)"].map { manager in
      "\(manager) \(fall), and \(length)\(who) \(verb)\(end)"
    }
  }
}

/// "Two phases: all four nodes commit in 52 ms", "C cannot commit, and all four nodes abort", "Nobody refuses, and all four nodes
/// abort."
struct TransactionEnds: Headline {
  let transaction: Transaction
  let decision: Spread
  /// The first messages that were lost before anybody decided.
  var lost: [MessageLost] = []
  /// That of the last to decide, where it is away as the first does.
  var absence: Outage?

  func wordings(in words: Wording) -> [String] {
    let all = "\(Wording.all(decision.nodes.count, "node")) \(words.text(decision.what))"
    if let refuser = transaction.refuser, transaction.inquirer == nil {
      return ["\(words.name(refuser)) cannot \(words.commit.many), and \(all)"]
    }
    let outcome = words.text(decision.what)
    if let first = lost.first, outcome != words.dialect.capabilities.goodEnd {
      guard lost.count == 1 else { return ["Messages are lost, and \(all)"] }
      return ["\(first.told(in: words).plain.dropLast()), and \(all)", "A message is lost, and \(all)"]
    }
    if let refuser = transaction.refuser, let inquirer = transaction.inquirer {
      let asks = "\(words.name(inquirer)) asks \(words.name(refuser)), which is not \(words.prepare.done) yet"
      return ["\(asks): \(all)", Wording.capitalised(all)]
    }
    if transaction.endsWithoutManager {
      return ["Prepared nodes \(outcome) without a word of \(words.name(transaction.manager))"]
    }
    if outcome != words.dialect.capabilities.goodEnd { return ["Nobody refuses, and \(all)"] }
    let first = transaction.prepared.first?.at ?? .zero
    let late = absence.map {
      let away = "\(words.name($0.node)) is \($0.isDown ? "down" : "paused") as \(words.name(decision.nodes[0]))"
      return [
        "\(away) \(words.decide.one) \(outcome), and follows \(decision.stretch.length) later",
        "A node is away, and \(all)",
      ]
    }
    return late ?? ["Two phases: \(all) in \(decision.stretch.to - first)", "Two phases: \(all)"]
  }
}
