/// The measures of a run as somebody counts them who goes through its lines. Times are microseconds.
enum NaiveMeasures {
  typealias Count = @Sendable (NaiveRun) -> Int?

  static let byName: [String: Count] = ofOneGroup.reduce(into: ["longest-stall": { $0.longestStall }]) { all, one in
    let isVoid = ["elections", "split-votes", "failed-elections", "max-term", "commits"].contains(one.key)
    all[one.key] = { run in isVoid && !run.grouped.isEmpty ? nil : one.value(run) }
  }

  private static let ofOneGroup: [String: Count] = elections.merging(messages) { $1 }.merging(agreement) { $1 }.merging(
    news
  ) { $1 }

  /// Has a test of its own: values tell writes apart only where none is written twice.
  static let unjudged: Set<String> = ["lost-writes"]

  /// Acknowledged writes that somebody gave up for another, that nobody holds at the end, and that nobody wrote over who held
  /// them. Nil where a value was written twice under one key, so that it does not say which write it is of.
  static func lostWrites(in run: NaiveRun) -> Int? {
    func value(_ request: NaiveRun.Event) -> String? {
      request.text("function") == "delete" ? "deleted" : request.text("value")
    }
    let writes = run.events.indices.filter {
      run.events[$0].kind == "request" && ["write", "delete"].contains(run.events[$0].text("function"))
    }
    guard Set(writes.map { [run.events[$0].text("key"), value(run.events[$0])] }).count == writes.count else {
      return nil
    }
    func held(_ key: String?, by node: String?, before place: Int) -> String? {
      run.events[..<place].last { $0.kind == "learn" && $0.node == node && $0.text("item") == key }?.text("value")
    }
    return writes.count { place in
      let (write, own) = (run.events[place], value(run.events[place]))
      let key = write.text("key")
      let isAcknowledged = run.events("response").contains {
        $0.number("number") == write.number("number") && $0.fields["succeeded"].flag
      }
      let isGivenUp = run.events("note").contains { note in
        note.text("code") == "kept" && note.text("key") == key && !note.fields["kept"].texts.contains(own ?? "")
          && (note.fields["here"].texts + note.fields["arrived"].texts).contains(own ?? "")
      }
      return isAcknowledged && isGivenUp
        && !run.nodes.contains { held(key, by: $0, before: run.events.endIndex) == own }
        && !writes.contains {
          $0 > place && run.events[$0].text("key") == key && held(key, by: run.events[$0].node, before: $0) == own
        }
    }
  }

  // MARK: Leaders

  private static let elections: [String: Count] = [
    "time-to-first-leader": { run in run.leads.map(\.from).min() },
    "time-without-leader": { run in hasRoles(run) ? leaderless(in: run).reduce(0, +) : nil },
    "time-without-writes": { run in
      guard hasRoles(run), run.hasVotes else { return nil }
      let turns = run.turns(from: 0, to: run.end) + [run.end]
      return zip(turns, turns.dropFirst()).reduce(0) { $0 + (run.writer(at: $1.0) == nil ? $1.1 - $1.0 : 0) }
    },
    "downtime": { run in
      guard hasRoles(run) else { return nil }
      let turns = (run.turns(from: 0, to: run.end).drop { !serves(run, at: $0) }) + [run.end]
      return turns.count == 1
        ? run.end : zip(turns, turns.dropFirst()).reduce(0) { $0 + (serves(run, at: $1.0) ? 0 : $1.1 - $1.0) }
    },
    "rival-leaders": { run in run.grouped.isEmpty ? max(0, run.leading(at: run.end).count - 1) : nil },
    "still-down": { run in hasRoles(run) && !serves(run, at: run.end - 1) ? 1 : 0 },
    "still-without-writes": { run in run.writer(at: run.end - 1) == nil ? 1 : 0 },
    "ballots": { run in
      let begun = run.events("state").filter { ["candidate", "leader"].contains($0.text("role")) }
      return run.family == "paxos"
        ? Set(begun.map { $0.number("term") }).count : nil
    },
    "longest-without-leader": { run in hasRoles(run) ? leaderless(in: run).max() ?? 0 : nil },
    "elections": { run in
      !run.hasVotes
        ? unvoted(in: run)
        : Set(
          run.events("state").filter { ["candidate", "leader"].contains($0.text("role")) }.map { $0.number("term") }
        )
        .count
    },
    "terms-led-twice": { run in
      Dictionary(grouping: run.leads.filter { $0.term != nil }, by: \.term).values.count {
        Set($0.map(\.node)).count > 1
      }
    },
    "split-votes": { run in !run.hasVotes ? unvoted(in: run) : outcomes(in: run).count { !$0.isDecided && $0.hadRivals }
    },
    "failed-elections": { run in
      !run.hasVotes ? unvoted(in: run) : outcomes(in: run).count { !$0.isDecided && !$0.hadRivals }
    },
    "time-to-stable-leader": { run in
      let lead = run.leads.filter { $0.isOpen && !run.isStale($0, at: run.end) }.sorted { $0.from < $1.from }
        .max { $0.term ?? 0 < $1.term ?? 0 }
      guard let lead, lead.term == nil else { return lead?.from }
      return (run.turns(from: lead.from, to: run.end) + [run.end]).reversed().prefix {
        run.leading(at: $0).map(\.node) == [lead.node]
      }.last
    },
    "max-term": { run in run.events("state").compactMap { $0.number("term") }.max() ?? 0 },
    "violations": { $0.events("violation").count },
    "end": { $0.end },
  ]

  /// Whether a write can commit without the nodes that are recovering; where nothing is written, whether somebody leads.
  private static func serves(_ run: NaiveRun, at time: Int) -> Bool {
    guard run.hasVotes || ["pbft", "viewstamped"].contains(run.header["system"].text) else {
      return !run.leading(at: time).isEmpty
    }
    guard let writer = run.writer(at: time) else { return false }
    let able = run.reach(of: writer, at: time).filter { node in
      run.hasVotes
        || ["follower", "candidate", "leader", nil].contains(
          run.events("state", on: node).last { $0.time <= time }?.text("role"))
    }
    guard run.header["system"].text == "pbft" else { return run.isMajority(able, for: writer, at: time) }
    let inView = able.count { run.term(of: $0, at: time) <= run.term(of: writer, at: time) }
    return 2 * inView > run.nodes.count + (run.nodes.count - 1) / 3
  }

  /// For each term in which somebody stood, whether it was won or is still open, and whether two stood at one time, not all without hope.
  private static func outcomes(in run: NaiveRun) -> [(isDecided: Bool, hadRivals: Bool)] {
    guard run.hasVotes else { return [] }
    let stood = run.events("state").filter { $0.text("role") == "candidate" && $0.number("term") != nil }
    return Set(stood.map { $0.number("term") }).map { term in
      let stretches = Set(stood.filter { $0.number("term") == term }.map(\.node)).map { node in
        let own = run.events.filter { $0.node == node && ["state", "crash", "stop", "restart"].contains($0.kind) }
        func stands(_ event: NaiveRun.Event) -> Bool {
          event.text("role") == "candidate" && event.number("term") == term
        }
        let ends = own.indices.filter { stands(own[$0]) }.map { place in
          own[place...].first { !stands($0) }?.time ?? Int.max
        }
        return (from: own.first(where: stands)?.time ?? 0, to: ends.max() ?? 0)
      }
      return (
        isDecided: run.leads.contains { $0.term == term } || stretches.contains { $0.to == .max },
        hadRivals: stretches.indices.contains { one in
          stretches.indices.contains { other in
            one != other && stretches[one].from <= stretches[other].from && stretches[other].from < stretches[one].to
          }
        } && stood.contains { $0.number("term") == term && hasHope($0, in: run) }
          && stood.contains { $0.number("term") == term && !isRemoved($0, in: run) }
      )
    }
  }

  /// Whether a candidate has no vote by the members that are in force.
  private static func isRemoved(_ stand: NaiveRun.Event, in run: NaiveRun) -> Bool {
    let line = run.changesOfMembers.last { $0.at <= stand.time }?.new ?? run.events("membership").first
    return line?.fields["voters"].texts.contains(stand.node ?? "") == false
  }

  /// Whether a candidate reaches a majority as it stands, without those of whom a loss keeps it from hearing, or who refuse it and vote for nobody.
  private static func hasHope(_ stand: NaiveRun.Event, in run: NaiveRun) -> Bool {
    let node = stand.node ?? ""
    let own = run.messages.values.filter { $0.term == stand.number("term") && !$0.type.hasPrefix("PreVote") }
    let stands = run.events("state", on: node).filter { $0.text("role") == "candidate" }
    // A refusal may bear a newer term than was asked for: it counts in that one if the node has stood in it by then.
    func term(of answer: NaiveRun.Message) -> Int? {
      stands.contains { $0.number("term") == answer.term && $0.time <= answer.sent }
        ? answer.term : answer.fields["asked"].number
    }
    let heard = run.reach(of: node, at: stand.time).filter { voter in
      let asks = own.filter { $0.kind == "ask" && $0.source == node && $0.target == voter }
      let answers = run.messages.values.filter {
        $0.source == voter && $0.target == node && ["yes", "no"].contains($0.kind)
          && term(of: $0) == stand.number("term") && !$0.type.hasPrefix("PreVote")
      }
      let hasVoted =
        own.contains { $0.source == voter && $0.kind == "yes" }
        || run.events("state", on: voter).contains {
          $0.text("role") == "candidate" && $0.number("term") == stand.number("term")
        }
      if !hasVoted, answers.contains(where: { !$0.received.isEmpty }) { return false }
      return answers.contains { !$0.received.isEmpty }
        || !(asks + answers).flatMap(\.dropped).contains { $0.cause == "loss" }
    }
    return run.isMajority(heard, for: node, at: stand.time)
  }

  /// How many elections there are where nobody votes: it cannot be said where somebody leads, and none where nobody does.
  private static func unvoted(in run: NaiveRun) -> Int? { hasRoles(run) ? nil : 0 }

  private static func hasRoles(_ run: NaiveRun) -> Bool {
    run.events("state").contains { $0.text("role") != "member" }
  }

  private static func leaderless(in run: NaiveRun) -> [Int] {
    let turns = run.turns(from: 0, to: run.end) + [run.end]
    var lengths: [Int] = []
    var since: Int?
    for turn in turns {
      if !run.leading(at: turn).isEmpty || turn == run.end {
        if let since { lengths.append(turn - since) }
        since = nil
      } else {
        since = since ?? turn
      }
    }
    return lengths
  }

  // MARK: Messages

  private static let messages: [String: Count] = [
    "messages-sent": { run in run.messages.count },
    "messages-lost": { run in lost(in: run) },
    "lost-at-random": { run in lost(in: run, to: ["loss"]) },
    "lost-at-a-cut": { run in lost(in: run, to: ["partition"]) },
    "lost-to-nodes-down": { run in lost(in: run, to: ["down"]) },
    "refused": { run in lost(in: run, to: ["refused"]) },
    "withheld": { run in lost(in: run, to: ["byzantine"]) },
    "updates-sent": { run in run.events("learn").isEmpty ? nil : run.messages.values.count { $0.kind == "gossip" } },
  ]

  private static func lost(in run: NaiveRun, to causes: [String]? = nil) -> Int {
    run.messages.values.count { message in
      guard message.received.isEmpty, let drop = message.dropped.first else { return false }
      return causes.map { $0.contains(drop.cause) } ?? true
    }
  }

  // MARK: What clients and nodes were told

  private static let agreement: [String: Count] = [
    "commits": { run in run.events("commit").compactMap { $0.number("index") }.max() ?? 0 },
    "acknowledged": { run in
      let asked = Set(run.events("request").compactMap { $0.number("number") })
      return asked.count { number in
        run.events("response").contains { $0.number("number") == number && $0.fields["succeeded"].flag }
      }
    },
    "time-to-answer": { run in
      let done = run.events("response").filter(\.fields["succeeded"].flag)
      let waits = Dictionary(grouping: run.events("request")) { $0.number("number") }.map { number, asked in
        (done.first { $0.number("number") == number }?.time ?? run.end) - (asked.map(\.arrival).min() ?? 0)
      }
      let isRefused = Dictionary(grouping: run.events("request")) { $0.number("number") }.contains { number, asked in
        let answers = run.events("response").filter { $0.number("number") == number }
        return !done.contains { $0.number("number") == number } && answers.contains { $0.time >= asked.last?.time ?? 0 }
      }
      return isRefused ? nil : waits.max()
    },
    "longest-without-service": { longestWithoutService($0)?.length },
    "unserved": { longestWithoutService($0)?.isOpen == true ? 1 : 0 },
    "stale-reads": { run in
      run.hasRegisters ? run.staleReads.count : nil
    },
    "refused-requests": { $0.refusedRequests },
    "nodes-that-decide": { run in Set(run.events("decide").compactMap(\.node)).count },
    "decisions": { run in Set(run.honestDecisions.compactMap { $0.text("value") }).count },
    "time-to-decide": { run in
      let acceptors =
        run.header["settings"]["acceptors"].text
        ?? run.header["settings"].list.first { $0.texts.first == "acceptors" }?.texts.last
      let untold = stride(from: 1, through: Int(acceptors ?? "") ?? 0, by: 2).filter { $0 < run.nodes.count }.max() ?? 0
      let awaited = run.nodes.dropLast(untold).filter { run.lies(of: $0).isEmpty }
      let firsts = awaited.compactMap { run.events("decide", on: $0).first?.time }
      let waits = awaited.contains {
        running(in: run).contains($0) && run.events("decide", on: $0).isEmpty
      }
      return waits ? nil : firsts.max()
    },
    "undone-requests": { run in
      let done = run.events("response").filter(\.fields["succeeded"].flag).map { $0.number("number") }
      return Set(run.events("request").map { $0.number("number") }).subtracting(done).count
    },
    "time-to-suspect": { run in
      run.events.filter { ["crash", "stop"].contains($0.kind) }.compactMap { crash in
        let back = run.events("restart", on: crash.node).first { $0.time >= crash.time }?.time ?? run.end
        let own = run.events("detect").filter { $0.text("suspect") == crash.node }
        return own.first { crash.time <= $0.time && $0.time <= back }.map { $0.time - crash.time }
      }.max()
    },
    "false-suspicions": { run in
      guard run.header["system"].text != "attested-gossip" else { return nil }
      return run.events("detect").count { suspicion in
        [suspicion.time - 1, suspicion.time].allSatisfy { run.isUp(suspicion.text("suspect") ?? "", at: $0) }
      }
    },
    "false-deaths": { run in
      guard run.header["system"].text == "swim" else { return nil }
      return run.events("note").count { note in
        note.text("code") == "declares-dead"
          && !run.events(on: note.text("key") ?? "").contains {
            ["crash", "stop"].contains($0.kind) && $0.time <= note.time
          }
      }
    },
    "lost-blocks": { run in
      guard run.header["system"].text == "nakamoto" else { return nil }
      let (all, _, alive, _) = run.blocks
      return all.count - alive.count
    },
    "deepest-reorganisation": { run in
      run.header["system"].text == "nakamoto" ? run.reorganisations.map(\.depth).max() ?? 0 : nil
    },
    "detections": { run in Set(run.events("detect").map { [$0.node, $0.text("suspect")] }).count },
    "time-apart": { run in
      tellsContents(run) ? run.divergences.reduce(0) { $0 + $1.to - $1.from } : nil
    },
    "unfinished": { run in run.endsInLongestStall || isUnfinished(run) ? 1 : 0 },
    "still-leaderless": { run in
      wantsLeader(run) && run.leading(at: run.end).isEmpty && !leaderless(in: run).isEmpty ? 1 : 0
    },
    "still-spreading": { run in isStillSpreading(run) ? 1 : 0 },
    "at-rest": { run in run.header["quiet"].flag ? 1 : 0 },
    "aborts": { run in run.events("decide").contains { $0.text("value") == "abort" } ? 1 : 0 },
    "hashes-compared": { run in
      let arrived = run.messages.values.filter { !$0.received.isEmpty }
      return isStore(run)
        ? arrived.reduce(0) { $0 + ($1.fields["hashes"].number ?? 0) + ($1.fields["digests"].number ?? 0) } : nil
    },
    "bytes-sent": { run in
      isStore(run) ? run.messages.values.reduce(0) { $0 + ($1.fields["bytes"].number ?? 0) } : nil
    },
  ]

  private static func longestWithoutService(_ run: NaiveRun) -> (length: Int, isOpen: Bool)? {
    let steps = run.events("operation")
    let fault = run.events.first { ["crash", "stop", "pause", "partition"].contains($0.kind) }?.time ?? .max
    var (longest, open, since) = (0, 0, Int?.none)
    for step in steps {
      open += step.text("phase") == "invoke" ? 1 : -1
      since = since ?? step.time
      guard step.text("phase") == "ok" else { continue }
      if fault < step.time { longest = max(longest, step.time - (since ?? 0)) }
      since = open > 0 ? step.time : nil
    }
    let end = open > 0 ? run.end : steps.last?.time ?? 0
    let rest = end > fault ? end - (since ?? end) : 0
    return max(longest, rest) > 0 ? (max(longest, rest), rest > longest) : nil
  }

  private static func isStore(_ run: NaiveRun) -> Bool { ["store", "crdt"].contains(run.header["system"].text) }

  private static func tellsContents(_ run: NaiveRun) -> Bool {
    isStore(run) || run.header["system"].text == "quorum-store" && !run.events("learn").isEmpty
  }

  private static func wantsLeader(_ run: NaiveRun) -> Bool {
    hasRoles(run) && (run.family != "paxos" || run.events("decide").isEmpty)
  }

  private static func isUnfinished(_ run: NaiveRun) -> Bool {
    if tellsContents(run) {
      let lengths = run.divergences.map { $0.to - $0.from }
      let isOfDown = Set(run.events("learn").compactMap { $0.text("item") }).allSatisfy { key in
        let (all, up) = (run.keepers(of: key), run.keepers(of: key).filter(running(in: run).contains))
        return Set((up.count > 1 ? up : all).map { run.copy(of: key, on: $0, at: run.end)?.number("version") }).count
          == 1
      }
      let matters = lengths.last == lengths.max() || 10 * (lengths.last ?? 0) >= lengths.reduce(0, +)
      return run.divergences.last?.to == run.end && matters && !isOfDown
    }
    guard wantsLeader(run) else { return false }
    let lengths = leaderless(in: run)
    return run.leading(at: run.end).isEmpty && !lengths.isEmpty && lengths.last == lengths.max()
  }

  private static func isStillSpreading(_ run: NaiveRun) -> Bool {
    if ["quorum-store", "caspaxos"].contains(run.header["system"].text) { return false }
    let isAny = isStore(run) || run.messages.values.contains { $0.lie != nil }
    return Set(run.events("learn").map { $0.text("item") }).contains { item in
      let last = running(in: run).map {
        run.events(on: $0).last { ["learn", "retire"].contains($0.kind) && (isAny || $0.text("item") == item) }?.kind
      }
      return !run.header["quiet"].flag && last.contains(nil) && last.contains("learn")
    }
  }

  private static func running(in run: NaiveRun) -> [String] {
    run.nodes.filter { !run.isDown($0, before: run.events.endIndex) }
  }

  // MARK: News

  private static let news: [String: Count] = [
    "nodes-left-out": { run in run.events("learn").isEmpty ? nil : run.nodes.count - hearers(in: run).count },
    "time-to-all": { run in hearers(in: run).count == run.nodes.count ? hearers(in: run).values.max() : nil },
    "last-arrival": { run in hearers(in: run).values.max() },
    "rounds": { run in
      guard let round = run.header["round"].number, let last = hearers(in: run).values.max() else { return nil }
      return (0...).first { $0 * round >= last }
    },
    "mean-arrival": { run in
      let times = hearers(in: run).values
      return times.count > 1 ? times.sorted().dropFirst().reduce(0, +) / (times.count - 1) : nil
    },
    "mean-arrival-of-updates": { run in
      let known = hearers(in: run)
      guard let round = run.header["round"].number, known.count > 1 else { return nil }
      let sum = run.messages.values.filter { $0.kind == "gossip" }.reduce(0) { sum, message in
        guard let first = known[message.target], first > 0 else { return sum }
        return sum + message.received.filter { first >= $0 / round * round }.reduce(0, +)
      }
      return sum / (known.count - 1)
    },
    "coverage": { run in isStore(run) ? nil : first(in: run)?.count },
    "last-node": { run in
      guard !isStore(run), let times = first(in: run)?.map(\.time), let start = times.min(),
        times.count == run.nodes.count
      else { return nil }
      return times.max().map { $0 - start }
    },
    "waste": { run in
      guard !run.events("learn").isEmpty else { return nil }
      // What tells something new stands directly before the line that says what was learned; copies of it in a row are one.
      return run.nodes.reduce(0) { sum, node in
        let events = run.events(on: node).filter { $0.kind != "note" }
        return sum
          + events.indices.count { place in
            events[place].kind == "receive" && run.messages[events[place].number("message") ?? -1]?.kind == "gossip"
              && events[place...].first { $0.number("message") != events[place].number("message") }?.kind != "learn"
          }
      }
    },
  ]

  /// When each node had learned every item; in a store or among liars, anything.
  private static func hearers(in run: NaiveRun) -> [String: Int] {
    let any = Dictionary(run.events("learn").map { ($0.node ?? "", $0.time) }) { first, _ in first }
    if isStore(run) || run.messages.values.contains(where: { $0.lie != nil }) { return any }
    let items = Set(run.events("learn").compactMap { $0.text("item") })
    let all = Dictionary(grouping: items.flatMap { run.hearers(of: $0, by: "learn") }, by: \.node)
    return all.compactMapValues { $0.count == items.count ? $0.map(\.time).max() : nil }
  }

  /// Who heard of the first item.
  private static func first(in run: NaiveRun) -> [(node: String, time: Int)]? {
    run.events("learn").first?.text("item").map { run.hearers(of: $0, by: "learn") }
  }
}
