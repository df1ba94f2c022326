// Who stood, who came back with a newer term, and who led beside whom.

extension NaiveChecks {
  static let elections: [String: Check] = [
    "all start": { run, claim in
      run.nodes.allSatisfy { node in
        let first = run.events("state", on: node).first
        return first?.time == 0 && first?.number("term") == claim["term"].number && first?.text("role") == "follower"
      }
    },
    "asks before it stands": { run, claim in
      run.messages.values.contains {
        $0.source == claim["node"].text && $0.sent == claim["start_us"].number && $0.term == claim["term"].number
          && $0.type == "PreVote"
      }
        // Who is alone has nobody to ask.
        || run.events("state", on: claim["node"].text).contains {
          $0.text("role") == "pre-candidate" && $0.time == claim["start_us"].number
            && $0.number("term") == claim["term"].number
            && Set(run.voters(of: $0.node ?? "", at: $0.time).joined()) == [$0.node ?? ""]
        }
    },
    "lacks lost votes": { run, claim in
      let states = run.events("state", on: claim["node"].text)
      let stood = states.firstIndex { $0.text("role") == "candidate" && $0.number("term") == claim["term"].number }
      guard let stood else { return false }
      // Whatever comes later decides nothing.
      let end = states[(stood + 1)...].first?.time ?? run.end
      let answers = run.messages.values.filter {
        $0.target == claim["node"].text && $0.term == claim["term"].number && $0.kind == "yes"
          && !$0.type.hasPrefix("PreVote")
      }
      let heard = Set(answers.filter { $0.received.contains { $0 <= end } }.map(\.source))
      let lost = Set(
        answers.filter { $0.dropped.first.map { $0.cause == "loss" && $0.time <= end } ?? false }.map(\.source)
      )
      .subtracting(heard)
      let stoodLater = run.events("state").contains {
        $0.text("role") == "candidate" && $0.time > states[stood].time && $0.number("term") != claim["term"].number
      }
      func wins(_ voters: Set<String>) -> Bool {
        run.isMajority(
          Array(voters) + [states[stood].node ?? ""], for: states[stood].node ?? "", at: states[stood].time)
      }
      // A vote of which a second copy came too late need not be named.
      let (named, late) = (Set(claim["voters"].texts), answers.filter { !$0.received.isEmpty }.map(\.source))
      return named.isSubset(of: lost) && lost.subtracting(named).isSubset(of: late)
        && !wins(heard) && wins(heard.union(named))
        && stoodLater == claim["repeated"].flag
    },
    "lacks lost requests": { run, claim in
      guard let node = claim["node"].text, let term = claim["term"].number else { return false }
      let states = run.events("state", on: node)
      let stood = states.firstIndex { $0.text("role") == "candidate" && $0.number("term") == term }
      guard let stood else { return false }
      let (start, end) = (states[stood].time, states[(stood + 1)...].first?.time ?? run.end)
      func last(of node: String, at time: Int) -> [Int] {
        let log = run.logs(before: run.events.firstIndex { $0.time > time } ?? run.events.count)[node] ?? [:]
        return log.keys.max().map { [log[$0]?.term ?? 0, $0] } ?? [0, 0]
      }
      let missed = claim["voters"].texts.compactMap { voter in
        let asks = run.messages.values.filter {
          $0.source == node && $0.target == voter && $0.kind == "ask" && $0.term == term && $0.type != "PreVote"
        }
        return asks.flatMap(\.dropped).filter { drop in
          drop.cause == "loss" && drop.time <= end && run.isUp(voter, at: drop.time)
            && !run.events("state", on: voter).contains { $0.time <= drop.time && $0.number("term") ?? 0 >= term }
            && !last(of: node, at: start).lexicographicallyPrecedes(last(of: voter, at: drop.time))
        }.map(\.time).min()
      }
      let heard = run.messages.values.filter {
        $0.target == node && $0.term == term && $0.kind == "yes" && !$0.type.hasPrefix("PreVote")
          && $0.received.contains { $0 <= end }
      }.map(\.source)
      func wins(_ voters: [String]) -> Bool { run.isMajority(Array(Set(voters + [node])), for: node, at: start) }
      return missed.count == claim["voters"].texts.count && missed.max() == claim["at_us"].number && !wins(heard)
        && wins(heard + claim["voters"].texts)
    },
    "votes twice": { run, claim in
      claim["choices"].texts.count == 2
        && claim["choices"].texts.allSatisfy { choice in
          choice == claim["node"].text
            ? run.events("state", on: choice).contains { $0.number("term") == claim["term"].number }
            : run.messages.values.contains {
              $0.source == claim["node"].text && $0.target == choice && $0.kind == "yes"
                && $0.term == claim["term"].number
            }
        }
    },
    "is the highest": { run, claim in
      run.events("state").compactMap { $0.number("term") }.max() == claim["term"].number
    },
    "is held": { run, claim in
      guard let at = claim["at_us"].number, let index = claim["index"].number else { return false }
      let logs = run.logs(before: run.events.firstIndex { $0.time > at } ?? run.events.count)
      let holders = run.nodes.filter { logs[$0]?[index]?.value == claim["text"].text }
      return claim["by"].texts == holders
        && run.events("append").contains { $0.time == at && $0.text("value") == claim["text"].text }
    },
    "is led twice": { run, claim in
      let leaders = run.leads.filter { $0.term == claim["term"].number }.sorted { $0.from < $1.from }.map(\.node)
      return claim["leaders"].texts.count > 1
        && claim["leaders"].texts == leaders.reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    },
    "lead at once": { run, claim in
      guard let from = claim["from_us"].number, let to = claim["to_us"].number, from < to else { return false }
      let leaders = zip(claim["leaders"].texts, claim["terms"].list.map(\.number)).map { Led(node: $0, term: $1) }
      func leading(_ time: Int) -> Set<Led> {
        Set(run.leading(at: time).map { Led(node: $0.node, term: $0.term) })
      }
      return leaders.count > 1 && leaders.count == claim["leaders"].texts.count
        && leaders.count == claim["terms"].list.count
        && run.turns(from: from, to: to).allSatisfy { leading($0) == Set(leaders) }
        && (from == run.begin || leading(from - 1) != Set(leaders))
        && (to == run.end ? claim["open"].flag == (leading(to) == Set(leaders)) : leading(to) != Set(leaders))
    },
    "lead together": { run, claim in
      guard let from = claim["from_us"].number, let to = claim["to_us"].number, from < to else { return false }
      func allLead(_ time: Int) -> Bool {
        Set(claim["leaders"].texts).isSubset(of: run.leading(at: time).map(\.node))
      }
      return claim["leaders"].texts.count > 1 && run.turns(from: from, to: to).allSatisfy(allLead)
        && (from == run.begin || !allLead(from - 1))
        && (to == run.end ? claim["open"].flag == allLead(to) : !allLead(to))
    },
    "can commit": { run, claim in
      guard let from = claim["from_us"].number, let to = claim["to_us"].number, from <= to else { return false }
      return run.turns(from: from, to: to).allSatisfy { run.writer(at: $0) == claim["node"].text }
        && run.leads.contains { $0.node == claim["node"].text && $0.term == claim["term"].number && $0.from <= from }
    },
    "lacks lost entries": { run, claim in
      guard let at = claim["at_us"].number,
        let lead = run.leading(at: at).first(where: { $0.node == claim["leader"].text })
      else { return false }
      func holds(at time: Int) -> Bool {
        run.writer(at: time) == nil && run.lacksLostEntries(claim["node"].text, under: lead, at: time)
          && run.isMajority(run.reach(of: lead.node, at: time), for: lead.node, at: time)
      }
      return holds(at: at) && !holds(at: at - 1)
    },
    "deposes": { run, claim in
      guard let lead = claim.next("leads"), let cut = claim.next("is cut") else { return false }
      return lead["node"].text == claim["leader"].text && cut["to_us"].number ?? .max <= lead["to_us"].number ?? 0
        && run.messages.values.contains {
          $0.source == claim["node"].text && $0.target == claim["leader"].text
            && $0.received.contains(lead["to_us"].number ?? -1)
            && $0.fields["promised"].number ?? $0.term ?? 0 > lead["term"].number ?? 0
        }
    },
    "elections without a winner": { run, claim in
      let stood = run.events("state").filter { $0.text("role") == "candidate" }
      let start = Dictionary(grouping: stood) { $0.number("term") ?? 0 }.compactMapValues(\.first?.time)
      guard run.hasVotes, let next = claim.previous("leads"), let term = next["term"].number,
        let fall = ["crashes", "stops", "pauses"].lazy.compactMap(claim.previous).first?["at_us"].number
      else { return claim["split"].number == 0 && claim["failed"].number == 0 }
      // What began later delayed nobody.
      let before = start[term] ?? next["from_us"].number ?? 0
      let winner = next["node"].text
      // Nor did what the winner had not heard of, where ballots have numbers of their own.
      func hasHeard(of ballot: Int) -> Bool {
        !["multi-paxos", "leased-paxos"].contains(run.header["system"].text)
          || stood.contains { $0.node == winner && $0.number("term") == ballot }
          || run.messages.values.contains { answer in
            answer.source == winner && answer.sent <= before && ["yes", "no"].contains(answer.kind)
              && answer.term == ballot
          }
      }
      let inVain = start.filter { other, time in
        fall <= time && time < before && other != term && !run.leads.contains { $0.term == other }
          && !isOpen(other, in: run) && hasHeard(of: other)
      }
      return inVain.count == (claim["split"].number ?? 0) + (claim["failed"].number ?? 0)
    },
    "hears nothing": { run, claim in
      guard let node = claim["node"].text, let from = claim["from_us"].number, let to = claim["to_us"].number else {
        return false
      }
      let heard = run.events("receive", on: node).map(\.time)
      let faults = ["crash", "stop", "pause", "resume"]
      func turns(_ time: Int) -> Bool {
        heard.contains(time) || time == run.begin || time == run.end
          || run.events.contains { $0.node == node && $0.time == time && (faults + ["state"]).contains($0.kind) }
      }
      return !heard.contains { from < $0 && $0 < to } && turns(from) && turns(to)
        && !run.events.contains { $0.node == node && from < $0.time && $0.time < to && faults.contains($0.kind) }
        && (!claim["open"].flag || to == run.end)
    },
    "loses patience": { run, claim in
      guard let node = claim["node"].text, let from = claim["from_us"].number, let to = claim["to_us"].number else {
        return false
      }
      let orders = run.messages.values.filter { $0.target == node && $0.kind == "append" }
      return orders.contains { $0.source == claim["leader"].text && $0.received.contains(from) }
        && !orders.contains {
          $0.received.contains { from < $0 && $0 < to } || $0.dropped.contains { from < $0.time && $0.time < to }
        }
        && run.leading(at: to).contains { $0.node == claim["leader"].text }
        && run.events("state", on: node).contains { $0.time == to && $0.text("role") == "candidate" }
    },
    "repairs": { run, claim in
      guard let at = claim["at_us"].number, let leader = claim["node"].text else { return false }
      let place = run.events.firstIndex { $0.time >= at } ?? run.events.count
      let (then, atEnd) = (run.logs(before: place), run.logs(before: run.events.count))
      let repaired = run.nodes.filter { $0 != leader && then[$0] != then[leader] && atEnd[$0] == atEnd[leader] }
      return run.leads.contains { $0.node == leader && $0.from == at } && repaired == claim["nodes"].texts
    },
  ]

  /// Whether somebody who stands in a term still does when the observation ends.
  static func isOpen(_ term: Int, in run: NaiveRun) -> Bool {
    run.nodes.contains { node in
      let last = run.events("state", on: node).last
      return last?.text("role") == "candidate" && last?.number("term") == term
        && !run.isDown(node, before: run.events.count)
    }
  }

  /// Whether the first candidate of some later term stood while `lead` went on, and before another heartbeat of it was due.
  static func isDeposedWithoutNeed(_ lead: NaiveRun.Lead, in run: NaiveRun) -> Bool {
    func range(_ key: String) -> [Int] {
      (run.header["settings"][key].text ?? "").split(separator: ".").compactMap { microseconds(String($0)) }
    }
    guard let heartbeat = range("heartbeat").last, let way = range("latency").last, let least = range("latency").first
    else { return false }
    if let timeout = range("electionTimeout").last, heartbeat - (way - least) >= timeout { return true }
    let end = run.events("state", on: lead.node).last { $0.time == lead.to }?.number("term") ?? .max
    let stood = run.events("state").filter { $0.text("role") == "candidate" }
    return Dictionary(grouping: stood) { $0.number("term") ?? 0 }.contains { term, candidates in
      guard let first = candidates.first, let node = first.node, term > lead.term ?? 0, term <= end,
        lead.from < first.time, first.time <= lead.to
      else { return false }
      let orders = run.messages.values.filter { $0.target == node && $0.kind == "append" }
      guard let heard = orders.flatMap(\.received).filter({ $0 <= first.time }).max() else { return false }
      return orders.contains { $0.source == lead.node && $0.received.contains(heard) }
        && !orders.contains { $0.dropped.contains { heard < $0.time && $0.time < first.time } }
        && first.time - heard <= heartbeat + way - least
    }
  }

  private struct Led: Hashable {
    var node: String
    var term: Int?
  }
}
