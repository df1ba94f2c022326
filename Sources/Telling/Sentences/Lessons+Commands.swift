import Dialects
import Facts
import Timelines

/// "y=2, never committed, is overwritten by z=3."
struct CommandsOverwritten: Headline {
  let entries: [Overwriting]

  func wordings(in words: Wording) -> [String] {
    let first = entries[0]
    let count = Set(entries.map(\.old)).count
    // What no log holds any more cannot be committed.
    let never =
      entries.allSatisfy(\.isGone) && words.seenUntil == nil
      ? "never \(words.commit.done)" : words.never(words.commit.done)
    if count > 1 {
      return [
        Wording.capitalised("\(Wording.count(count, "command")), \(never), are \(entries.fate)")
      ]
    }
    return [
      "\(words.value(first.old)), \(never), is \([first].fate)\(words.replacement(of: first))",
      "A command, \(never), is \([first].fate)",
    ]
  }
}

/// "“two” is on three of five nodes, and is still overwritten."
struct OverwrittenOnMajority: Headline {
  let entry: Overwriting
  let nodes: Count

  func wordings(in words: Wording) -> [String] {
    let share = "\(Wording.share(entry.holders.count, of: nodes.number)) nodes"
    return ["\(words.value(entry.old)) is on \(share), and is still \([entry].fate)"]
  }
}

/// "The new leader S repairs six logs."
struct RepairsLogs: Headline {
  let repair: LogsRepaired

  func wordings(in words: Wording) -> [String] {
    let logs = Wording.count(repair.nodes.count, "log")
    return ["The new \(words.leader.one) \(words.name(repair.leader)) repairs \(logs)"]
  }
}

/// "The client asks twice; x+=1 takes effect once."
struct ClientAsksAgain: Headline {
  let command: Command

  func wordings(in words: Wording) -> [String] {
    let deed = command.request.hasCrossedNetwork ? "A request arrives" : "The client asks"
    let opening = "\(deed) \(Wording.times(command.request.attempts.count))"
    let effect = command.tookEffectOnce ? "takes effect once" : "is \(words.commit.done)"
    return ["\(opening); \(words.value(command.request.text)) \(effect)", opening]
  }
}

/// "A crashes before it commits x2; B finishes it." A majority may hold it by then.
struct AnotherFinishes: Headline {
  let inherited: InheritedCommand

  func wordings(in words: Wording) -> [String] {
    let (command, outage) = (inherited.command, inherited.fall.outage)
    return [
      "\(words.name(outage.node)) \(words.falls(outage)) before it \(words.commit.one) "
        + "\(words.value(command.request.text)); \(words.name(command.commitment.node)) finishes it",
      "The \(words.leader.one) \(words.falls(outage)) in mid-command; the next one finishes it",
    ]
  }
}

/// "31 requests succeed, each within 325 ms; one is given up": as their clients see it.
struct ClientsServed: Headline {
  /// At least one is done.
  let fates: [CommandFate]

  func wordings(in words: Wording) -> [String] {
    let waits = fates.compactMap { fate in fate.done.map { $0 - fate.begun } }
    let open = fates.count { $0.over == nil }
    let young = fates.count(where: \.isUnderWay)
    let rest = [(fates.count - waits.count - open, "given up"), (open - young, "not answered"), (young, "under way")]
      .filter { $0.0 > 0 }
      .map { "; \(Wording.word($0)) \($0 == 1 ? "is" : "are") \($1)" }
    let done = Wording.capitalised(Wording.count(waits.count, "request succeeds", plural: "requests succeed"))
    let timed = "\(done), \(waits.count == 1 ? "" : "each ")within \(waits.max() ?? .zero)"
    return [timed + rest.joined(), done + rest.joined()]
  }
}

/// "Two commands committed, each one round trip after it arrived", "One ballot serves five commands, each in one round trip."
struct CommandsCommitted: Headline {
  let commands: [Command]
  /// What clients asked for.
  let asked: Count
  /// Whether each was committed on an answer to a message sent when it came.
  let takeOneRoundTrip: Bool

  func wordings(in words: Wording) -> [String] {
    let done = commands.count
    let share =
      done < asked.number ? "\(Wording.share(done, of: asked.number)) commands" : Wording.count(done, "command")
    let opening = Wording.capitalised("\(share) \(words.commit.done)")
    // What a leader of slots saves: it prepared once for all of them.
    let isOneEra = Set(commands.map(\.commitment.term)).count == 1
    if words.dialect.capabilities.has(.slots), takeOneRoundTrip, isOneEra, done > 2, done == asked.number {
      return ["One \(words.era.one) serves \(Wording.count(done, "command")), each in one round trip", opening]
    }
    if takeOneRoundTrip {
      return [
        "\(opening), \(done == 1 ? "" : "each ")one round trip after it \(words.arrived(commands.map(\.request)))",
        opening,
      ]
    }
    let longest = commands.map(\.length).max() ?? .zero
    // A request may have been lost, or have lain at its node.
    let bound = commands.map { $0.commitment.at - $0.request.begun }.max() ?? .zero
    if longest == .zero { return ["\(opening) at once", opening] }
    return [
      done == 1
        ? "\(opening), \(longest) after it \(words.arrival(of: commands.map(\.request)))"
        : "\(opening), each within \(bound)", opening,
    ]
  }
}

/// "1,661 messages among three nodes, 12 lost": what can be said of any run.
struct MessagesCounted: Headline {
  let messages: MessageCounts
  let nodes: Count

  func wordings(in words: Wording) -> [String] {
    let count = messages.sent + messages.unsent
    let among =
      nodes.number == 1
      ? "one node, \(Wording.count(count, "message"))"
      : "\(Wording.count(count, "message")) among \(Wording.count(nodes.number, "node"))"
    if count == 0, words.isOfLogs, nodes.number > 1 { return ["The logs tell of \(among)"] }
    let lost = messages.lostInAll
    return [Wording.capitalised(lost > 0 ? "\(among), \(Wording.word(lost)) lost" : among)]
  }
}

/// "Twelve operations": of clients, or the spans of services.
struct OperationsCounted: Headline {
  let operations: Count

  func wordings(in words: Wording) -> [String] {
    [Wording.capitalised(Wording.count(operations.number, "operation"))]
  }
}

/// "No leader from 280 ms to 640 ms."
struct NobodyLeads: Headline {
  let vacancy: Vacancy
  let run: Span

  func wordings(in words: Wording) -> [String] { ["No \(words.leader.one) \(words.extent(of: run))"] }
}

/// "Messages from 280 ms to 640 ms", "Some of the nodes": the subtitle says which.
struct MessagesOfPart: Headline {
  let run: Span
  /// Nil where only some nodes are told of.
  let messages: MessageCounts?

  func wordings(in words: Wording) -> [String] {
    let part = run.isWhole ? "" : " \(words.extent(of: run))"
    guard let messages else { return ["Some of the nodes\(part)"] }
    let none = words.isOfLogs ? "No message is logged" : "No messages"
    return [messages.sent + messages.unsent + messages.received == 0 ? none + part : "Messages\(part)"]
  }
}
