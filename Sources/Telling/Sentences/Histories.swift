import Facts
import Timelines

/// "A client reads nothing from x, though x=1 was acknowledged before": a read that misses a write which was over when it began.
struct StaleRead: Headline, Remark {
  let missed: MissedWrite

  func wordings(in words: Wording) -> [String] {
    let (read, write) = (missed.read, missed.write)
    let key = words.text(read.key ?? "", limit: 16)
    let (seen, missed) = (words.text(read.value ?? "nothing", limit: 16), words.text(write.value ?? "", limit: 16))
    let opening = "A client reads \(seen)"
    return [
      "\(opening) from \(key), though \(key)=\(missed) was acknowledged before",
      "\(opening), though \(key)=\(missed) was acknowledged", "A stale read",
    ]
  }

  func told(in words: Wording) -> Prose { say("", "A stale read:", " \(finding(in: words))") }

  /// "1 for x, after x=2 was acknowledged."
  func finding(in words: Wording) -> String {
    let (read, write) = (missed.read, missed.write)
    let (key, seen) = (words.text(read.key ?? "", limit: 16), words.text(read.value ?? "nothing", limit: 16))
    return "\(seen) for \(key), after \(key)=\(words.text(write.value ?? "", limit: 16)) was acknowledged."
  }
}

/// "Broken: a client reads 1, though x=2 was acknowledged": a stale read where the protocol has promised that there is none.
struct ForbiddenRead: Headline, Remark {
  let missed: MissedWrite
  let violation: Violation

  func wordings(in words: Wording) -> [String] {
    StaleRead(missed: missed).wordings(in: words).map { "Broken: a" + $0.dropFirst() }
  }

  func told(in words: Wording) -> Prose {
    say(
      "", "Broken: a stale read.",
      " \(words.name(violation.node)) answers \(StaleRead(missed: missed).finding(in: words))")
  }
}

/// "D acknowledges x=1, once D and E have confirmed it", "D answers “2 and 3” to “get x”", "A refuses “x=2”: no quorum", "“x=2” finds A down."
struct Answers: Remark {
  let request: ClientRequest
  let answer: ClientRequest.Attempt
  /// Whose answers count, where the answer says so.
  let quorum: Quorum?
  /// Of a read: that of the last write which was acknowledged before it began, where it reads what that has written.
  var write: Quorum?

  func told(in words: Wording) -> Prose {
    let (name, what, said) = (
      words.name(answer.node), words.text(request.text, limit: 24), words.text(request.answer, limit: 24)
    )
    if request.foundNodeDown { return say("", "“\(what)” finds \(name) down", ".") }
    guard request.succeeded else { return say("", "\(name) refuses “\(what)”", said.isEmpty ? "." : ": \(said).") }
    guard words.isRead(request) else {
      return say("", "\(name) acknowledges \(what)", "\(grounds(isRead: false, words)).\(delay)")
    }
    return say(
      "", "\(name) answers “\(said)”", " to “\(what)”\(grounds(isRead: true, words)).\(delay)\(overlap(words))")
  }

  /// " The request had lain there for 140 ms", where that is most of its time.
  private var delay: String {
    let waited = request.at - request.arrival
    return request.attempts.count == 1 && waited > answer.at - request.at
      ? " The request had lain there for \(waited)." : ""
  }

  /// ", from the copies of B and E".
  private func grounds(isRead: Bool, _ words: Wording) -> String {
    guard let members = quorum?.members else { return "" }
    if members == [answer.node] { return isRead ? ", from its own copy" : ", by itself" }
    let (names, isOne) = (words.list(members), members.count == 1)
    return isRead
      ? ", from the \(isOne ? "copy" : "copies") of \(names)" : ", once \(names) \(isOne ? "has" : "have") confirmed it"
  }

  /// " E is in the quorum of x=1 too."
  private func overlap(_ words: Wording) -> String {
    guard let quorum, let write, let key = write.access?.key else { return "" }
    let whose = "quorum of \(words.text(key, limit: 8))=\(words.text(write.value, limit: 8))"
    let shared = quorum.shared(with: write)
    if quorum.members == write.members { return " That was the \(whose) too." }
    if shared.isEmpty { return " The \(whose) has other nodes." }
    return " \(words.opening(shared)) \(shared.count == 1 ? "is" : "are") in the \(whose) too."
  }
}

/// "The read finds x=1: its quorum meets the write’s in E."
struct ReadMeetsWrite: Headline {
  let read: Quorum
  /// Whose value it reads, and with which it shares a node.
  let write: Quorum

  func wordings(in words: Wording) -> [String] {
    let key = write.access.map { words.text($0.key, limit: 8) + "=" } ?? ""
    let finds = "The read finds \(key)\(words.text(write.value, limit: 8)): its quorum meets the write’s"
    return ["\(finds) in \(words.list(read.shared(with: write)))", finds]
  }
}

/// "B refuses x=2, yet a read at A finds it": a write that misses its quorum is not undone.
struct ReadsRefused: Headline {
  let write: ClientRequest
  let refusal: ClientRequest.Attempt
  let read: ClientRequest
  let answer: ClientRequest.Attempt

  func wordings(in words: Wording) -> [String] {
    let refuses = "\(words.name(refusal.node)) refuses \(words.text(write.text, limit: 24))"
    return ["\(refuses), yet a read at \(words.name(answer.node)) finds it", "A write is refused, yet a read finds it"]
  }
}

/// "H refuses x=2, and a later read finds x=1": a store gives up a write to stay consistent.
struct RefusesWrite: Headline {
  let write: ClientRequest
  let refusal: ClientRequest.Attempt
  let read: ClientRequest

  func wordings(in words: Wording) -> [String] {
    let refuses = "\(words.name(refusal.node)) refuses \(words.text(write.text, limit: 24))"
    let key = read.key.map { words.text($0, limit: 8) + "=" } ?? ""
    return ["\(refuses), and a later read finds \(key)\(words.text(read.answer, limit: 16))", refuses]
  }
}

/// "The cut keeps x=2 from B, yet a later read finds it": quorums overlap.
struct ReadsMissedWrite: Headline {
  let write: ClientRequest
  /// The write on its way to one replica.
  let message: Message
  let loss: Loss
  let read: ClientRequest

  func wordings(in words: Wording) -> [String] {
    let text = words.text(write.text, limit: 24)
    guard loss.cause == .partition else {
      return [words.name(message.target), "A replica"].map {
        "\($0) is down and misses \(text), yet a later read finds it"
      }
        + ["A replica is down and misses a write, yet a read finds it"]
    }
    return [words.name(message.target), "a replica"].map {
      "The cut keeps \(text) from \($0), yet a later read finds it"
    } + ["The cut keeps a write from a replica, yet a read finds it"]
  }
}

/// "The cut stops no message, and all three requests are served", "H crashes, and is not missed: both requests are served".
struct FaultSparesRequests: Headline {
  let fault: OnlyFault
  let done: Count

  func wordings(in words: Wording) -> [String] {
    let all = done.number == 2 ? "both" : "all \(Wording.word(done.number))"
    guard let outage = fault.outage else { return ["The cut stops no message, and \(all) requests are served"] }
    return [words.name(outage.node), "A node"].map { "\($0) crashes, and is not missed: \(all) requests are served" }
  }
}

/// "A reads both x=1 and x=2: neither write knew of the other."
struct ReadsSiblings: Headline {
  let read: ClientRequest
  let answer: ClientRequest.Attempt
  /// The writes, in the order in which they were asked for.
  let first: ClientRequest
  let second: ClientRequest

  func wordings(in words: Wording) -> [String] {
    let both = [first, second].map { words.text($0.text, limit: 24) }.joined(separator: " and ")
    return ["\(words.name(answer.node)) reads both \(both)", "A read finds two values"].map {
      $0 + ": neither write knew of the other"
    }
  }

  func title(in words: Wording) -> String? { TakesStep.longest(of: wordings(in: words)) }
}

/// "No order explains “read 2 or 3”."
struct FitsNoOrder: Headline {
  let operation: ClientOperation

  func wordings(in words: Wording) -> [String] { ["No order explains “\(words.name(of: operation))”"] }
}

/// "Three requests done, two refused, no stale read": what a store gave up, availability or consistency.
struct RequestsServed: Headline {
  let done: Count
  let refused: Count
  let unanswered: Count
  let stale: Count
  /// Those that reach no node, and have no answer either.
  let unheard: [ClientRequest]
  /// Whether no attempt of a refused one can have taken effect, as far as its client knows.
  let areRefusalsSure: Bool

  var phrase: String {
    let refusals = refused.number == 0 ? "none" : Wording.word(refused.number)
    let reads = stale.number == 0 ? "no stale read" : Wording.count(stale.number, "stale read")
    let silences = unanswered.number + unheard.count
    let open = silences == 0 ? "" : " \(Wording.word(silences)) unanswered,"
    return
      "\(Wording.count(done.number, "request")) done, \(refusals) \(areRefusalsSure ? "refused" : "unconfirmed"),\(open) \(reads)"
  }

  func wordings(in words: Wording) -> [String] { [Wording.capitalised(phrase)] }
}

extension Wording {
  func isRead(_ request: ClientRequest) -> Bool { request.function.map { text($0) } == "read" }

  func isWrite(_ request: ClientRequest) -> Bool { request.function.map { text($0) } == "write" }

  /// Whether the answer to a read begins or ends with the value of a write, beside another one.
  func isAtEnd(ofAnswerTo read: ClientRequest, _ write: ClientRequest) -> Bool {
    guard let value = write.value.map(text) else { return false }
    return Self.betweenSiblings.contains {
      text(read.answer).hasPrefix(value + $0) || text(read.answer).hasSuffix($0 + value)
    }
  }

  /// Whether the answer to a read is the values of these two writes, in either order.
  func areSiblings(_ one: ClientRequest, _ other: ClientRequest, inAnswerTo read: ClientRequest) -> Bool {
    let values = [one, other].compactMap(\.value).map(text)
    return Self.betweenSiblings.contains {
      [values.joined(separator: $0), values.reversed().joined(separator: $0)].contains(text(read.answer))
    }
  }

  /// The second is that of older timelines.
  private static let betweenSiblings = [" and ", " or "]
}
