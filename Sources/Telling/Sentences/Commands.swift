import Dialects
import Facts
import Timelines

/// "x=1 is committed 48 ms after the client asked: A and B hold it", "B finishes x=2, 300 ms after A was asked: …", "E’s answer gives A three of
/// five. x=1 is committed 19 ms after the client asked."
struct CommandCommitted: RemarkOnMessage {
  let command: Command
  let isInherited: Bool
  let nodes: Count
  /// Where more hold the entry than its leader has heard of, the count that matters is the leader's.
  var answer: DecidingAnswer?
  /// The joint configuration that its entry holds, where that is only the first step to the voters that are asked for.
  var joint: MembershipChange?
  var tellsHolders = true

  func toldBriefly(in words: Wording) -> Prose {
    CommandCommitted(command: command, isInherited: isInherited, nodes: nodes, joint: joint, tellsHolders: tellsHolders)
      .told(in: words)
  }

  func told(in words: Wording) -> Prose {
    let (request, commitment) = (command.request, command.commitment)
    let what = words.value(request.text)
    let asked =
      words.mayHaveWaited([request])
      ? "it \(words.arrival(of: [request]))"
      : isInherited ? "\(words.name(request.attempts[0].node)) was asked" : "the client asked"
    let opening =
      isInherited
      ? "\(words.name(commitment.node)) finishes \(what)"
      : "\(joint == nil ? what : "The joint configuration") is \(words.commit.done)"
    let comma = isInherited ? "," : ""
    let when = command.length == .zero ? " at once" : "\(comma) \(command.length) after \(asked)"
    let down = commitment.downHolders
    let late = down.isEmpty ? "" : ", though \(words.list(down)) \(down.count == 1 ? "is" : "are") down"
    // Who was asked is gone, and nobody else knows the client.
    let client = "\(words.possessive(request.attempts[0].node)) client"
    let silence = isInherited && request.answered == nil ? " \(client) has no answer." : ""
    if let answer {
      let share = Wording.share(answer.quorum.members.count, of: nodes.number)
      let gift = "\(words.possessive(answer.voter)) answer \(Wording.gives(words.name(commitment.node), share)). "
      return say(gift, opening, "\(isInherited ? "" : when).\(silence)")
    }
    return say("", opening, "\(when)\(holding(commitment.holders, words))\(late).\(silence)")
  }

  /// ": A and B hold it".
  private func holding(_ holders: [NodeID], _ words: Wording) -> String {
    if holders.isEmpty || !tellsHolders { return "" }
    let hold = holders.count == 1 ? "holds" : "hold"
    // After a colon it would be read as the reason, also where some of them do not count or fewer are enough.
    guard holders.count == nodes.number, holders.count > 2 else {
      return "\(words.areAllVoters ? ":" : "; by then") \(words.list(holders)) \(hold) it"
    }
    return "; by then \(Wording.all(nodes.number, "node")) hold it"
  }
}

/// "The client sends x=1 to A. To commit it, three of five need to hold it", "The client sends x1 to A, which need not prepare again: ballot 1 holds for all slots."
struct CommandArrives: Remark {
  let command: Command
  let majority: Majority
  /// The lead whose one ballot serves all slots; nil for a log.
  var ballot: Leadership?

  func told(in words: Wording) -> Prose {
    let asked = "The client sends \(words.value(command.request.text)) to \(words.name(command.commitment.node))"
    if let ballot {
      return say(
        "", asked, ", which need not \(words.stand.many) again: \(words.term(ballot.term)) holds for all slots.")
    }
    return say("", asked, ". To \(words.commit.many) it, \(words.share(majority)) need to hold it.")
  }
}

/// "C’s promise reports x1: for all B knows, it may be chosen."
struct ReportsCommand: Remark {
  let promise: Message

  func told(in words: Wording) -> Prose {
    say(
      "\(words.possessive(promise.source)) \(words.answer.one) ", "reports \(words.value(promise.detail))",
      ": for all \(words.name(promise.target)) knows, it may be chosen.")
  }
}

/// "Four more commands are committed, each 40 ms to 52 ms after it arrived."
struct MoreCommitted: Remark {
  let commands: [Command]
  /// Whether others are committed that were asked for more than once.
  let omitsRetried: Bool

  func told(in words: Wording) -> Prose {
    let lengths = commands.map(\.length)
    let (shortest, longest) = ("\(lengths.min() ?? .zero)", "\(lengths.max() ?? .zero)")
    let count = Wording.capitalised(Wording.count(commands.count, "more command"))
    let later = shortest == longest ? longest : "\(shortest) to \(longest)"
    let isAtOnce = lengths.allSatisfy { $0 == .zero }
    return say(
      "", "\(count) are \(words.commit.done)",
      (omitsRetried ? " at the first try" : "")
        + (isAtOnce ? ", each at once." : ", each \(later) after it \(words.arrived(commands.map(\.request)))."))
  }
}

/// "A request succeeds again, the first for 412 ms."
struct ServesAgain: Remark {
  let gap: ServiceGap

  func told(in words: Wording) -> Prose { say("", "A request succeeds again", ", the first for \(gap.length).") }
}

/// "The client retries x+=1, this time at B", "The client retries x+=1 at B, then at C", "The client retries x+=1 five times, the
/// last time at C"; where the network may have doubled it, "The request for x+=1 arrives again."
struct AskedAgain: Remark {
  let request: ClientRequest
  /// Whom the client asked after the first time, and when.
  let retries: [Retry]
  /// Of the node that is asked last, if that is down.
  var outage: Outage?
  /// Of the node that is asked before that one, if that is down too.
  var outageBefore: Outage?
  /// False where any of them is down.
  var areAllUp = true

  func told(in words: Wording) -> Prose {
    let asked = retries.map(\.node)
    let what = words.value(request.text)
    let last = words.name(asked[asked.count - 1])
    let isElsewhere = Set(request.attempts.map(\.node)).count > 1
    let place =
      switch asked.count {
      case 1: isElsewhere ? ", this time at \(last)" : ""
      case 2 where isElsewhere: " at \(words.name(asked[0])), then at \(last)"
      default: " \(Wording.times(asked.count))\(isElsewhere ? ", the last time at \(last)" : "")"
      }
    let areBoth = asked.count == 2 && isElsewhere && outageBefore != nil && asked[0] != asked[1]
    let end = outage == nil ? "." : ", but \(areBoth ? "both are" : "\(last) is") down."
    guard request.hasCrossedNetwork else { return say("", "The client retries", " \(what)\(place)\(end)") }
    return say("", "The request for \(what) \(outage == nil && areAllUp ? "arrives" : "comes") again", place + end)
  }
}

/// "“two” is on S1, S2 and S3, three of five, and not committed."
struct OnMajority: Remark {
  let entry: HeldByMajority
  let majority: Majority

  func told(in words: Wording) -> Prose {
    let share = Wording.share(entry.nodes.count, of: majority.nodeCount)
    return say(
      "\(words.value(entry.value)) ", "is on \(words.list(entry.nodes))", ", \(share), and not \(words.commit.done).")
  }
}

/// "A majority now holds x1, and it is not committed." It has no count: a picture may lack some of those lanes.
struct StoredByMajority: Remark {
  let entry: HeldByMajority
  /// Claimed with it, since its holders are said to be that many.
  let majority: Majority

  func told(in words: Wording) -> Prose {
    say("", "A \(words.majority) now holds \(words.value(entry.value))", ", and it is not \(words.commit.done).")
  }
}

/// "Six logs differ from S’s when it is elected; all agree by the end."
struct FindsOtherLogs: Remark {
  let repaired: LogsRepaired

  func told(in words: Wording) -> Prose {
    let count = repaired.nodes.count
    let logs = Wording.capitalised(Wording.count(count, "log"))
    return say(
      "", "\(logs) \(count == 1 ? "differs" : "differ") from \(words.possessive(repaired.leader))",
      " when it is elected; \(count == 1 ? "it agrees" : "all agree") \(words.byTheEnd).")
  }
}

/// "B answers x=1: x+=1 takes effect once, though it is in the log twice."
struct TakesEffectOnce: Remark {
  let command: Command
  let answer: ClientRequest.Attempt

  func told(in words: Wording) -> Prose {
    // Entries are known to be copies by the attempts that made them.
    let areOfOneRequest = command.request.attempts.count { $0.entry != nil } >= command.copies
    let number = areOfOneRequest ? ", under one request number" : ""
    let log = command.copies == 1 ? "" : ", though it is in the log \(Wording.times(command.copies))\(number)"
    let late = command.request.wait?.givenUp.map { $0 < answer.at } == true ? ", when the client has given up" : ""
    return say(
      "\(words.name(answer.node)) answers \(words.value(command.request.answer))\(late): ",
      "\(words.value(command.request.text)) takes effect once", "\(log).")
  }
}

/// "y=2 reaches no majority: only A appends it, and it is not committed by the end."
struct ReachesNoMajority: Remark {
  /// All held by the same nodes.
  let entries: [UncommittedEntry]
  /// Whether a majority is what it takes; otherwise that is called a quorum.
  let isMajority: Bool
  /// What "never" rests on: the overwritings after which no log holds them any more; none where one of them is still held.
  var ends: [Overwriting] = []

  func told(in words: Wording) -> Prose {
    let (first, isOne) = (entries[0], entries.count == 1)
    let what =
      "\(words.value(first.value))\(words.more(than: entries)) \(isOne ? "reaches" : "reach") no \(isMajority ? "majority" : "quorum"):"
    let verb = first.holders.count == 1 ? "appends" : "append"
    let open = ends.isEmpty ? words.never(words.commit.done) : "never \(words.commit.done)"
    let fate = isOne ? "it, and it is \(open)" : "them, and they are \(open)"
    return say("", what, " only \(words.list(first.holders)) \(verb) \(fate).")
  }
}

/// "y=2 is overwritten by z=3 on A, 38 ms after the heal."
struct EntryOverwritten: Remark {
  /// All given up by one node at one instant.
  let entries: [Overwriting]
  /// The last cut between the node and the leader that had healed by then.
  let cut: Cut?

  func told(in words: Wording) -> Prose {
    let lost = entries[0]
    let after = cut.map { ", \(lost.at - $0.stretch.to) after \(words.heal(of: $0, before: lost.at))" } ?? ""
    // A change of members is no write.
    let rest = entries.count == 2 ? " and \(words.value(entries[1].old))" : words.more(than: entries)
    let what = "\(words.value(lost.old))\(rest) \(entries.count == 1 ? "is" : "are") \(entries.fate)"
    let by = entries.count == 1 ? words.replacement(of: lost) : ""
    return say("", what, "\(by) on \(words.name(lost.node))\(after).")
  }
}

extension [Overwriting] {
  /// "overwritten" where a node puts something in the place of what it gives up, each time; else "discarded".
  var fate: String {
    Dictionary(grouping: self, by: \.at).values.allSatisfy { $0.contains { $0.new != .empty } }
      ? "overwritten" : "discarded"
  }
}

extension Wording {
  /// " by z=3"; empty where nothing takes its place.
  func replacement(of lost: Overwriting) -> String { lost.new == .empty ? "" : " by \(value(lost.new))" }
}

/// "n2 discards entry 12 of t2 and all behind it."
struct Discards: Remark {
  let discard: Discard

  func told(in words: Wording) -> Prose {
    let entry = "\(words.dialect.words[.entry].one) \(discard.index)"
    return say(
      "", "\(words.name(discard.node)) discards \(entry)", "\(words.era("of", discard.term)) and all behind it.")
  }
}

extension Discards: Description {
  func told(in words: Wording) -> String {
    let remark: Prose = told(in: words)
    return "At \(words.instant(discard.at)) \(remark.plain.dropLast())"
  }
}

/// "Four commands answered, the longest after 412 ms", "One of four commands not answered by the end."
struct CommandsAnswered: Headline {
  let fates: [CommandFate]
  /// Those that are too young to be counted.
  var underWay: [CommandFate] = []

  func wordings(in words: Wording) -> [String] {
    let plain = outcome(in: words)
    return (underWay.isEmpty ? [] : plain.map { "\($0); \(Wording.word(underWay.count)) more under way" }) + plain
  }

  private func outcome(in words: Wording) -> [String] {
    let waits = fates.compactMap { fate in fate.done.map { $0 - fate.begun } }
    let all = Wording.count(fates.count, "command")
    guard waits.count == fates.count, let longest = waits.max() else {
      let open = fates.count - waits.count
      let share = fates.count == 1 ? all : "\(Wording.share(open, of: fates.count)) commands"
      let isSilent = fates.allSatisfy { $0.done != nil || !$0.request.isRefused && !$0.request.succeeded }
      // What a client is in doubt of may have been done.
      let lack = isSilent ? "answered" : fates.allSatisfy { $0.done != nil || $0.isRefused } ? "done" : "confirmed"
      return [Wording.capitalised("\(share) not \(lack) \(words.byTheEnd)")]
    }
    if fates.contains(where: \.isTakenOnWaking) { return [Wording.capitalised("\(all) answered, despite a pause")] }
    if longest == .zero { return [Wording.capitalised("\(all) answered at once")] }
    let after = fates.count == 1 ? "after \(longest)" : "the longest after \(longest)"
    return [Wording.capitalised("\(all) answered, \(after)")]
  }
}

/// How long a client waited, and how often it asked: "52 ms, asked twice", "52 ms, arrived twice", "no answer".
struct WaitOfClient: Sentence {
  let fate: CommandFate
  let isImported: Bool

  func told(in words: Wording) -> String {
    let attempts = fate.request.attempts.count
    let again =
      (fate.isTakenOnWaking ? " since its node woke" : "")
      + (attempts > 1 ? ", \(words.repeats(of: fate.request))" : "")
    if let done = fate.done { return "\(done - fate.begun)\(again)" }
    if fate.isUnderWay { return "under way" }
    if attempts == 0 { return "reached no node" }
    if fate.isRefused { return Wording.refused(isImported: isImported) + again }
    // The answer may be lost or late, or one of too few.
    if fate.request.succeeded { return "done, not confirmed" + again }
    guard fate.request.isRefused else { return "no answer" + again }
    return (fate.over == nil ? "still asking" : "given up") + again
  }
}
