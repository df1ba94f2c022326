// Who had been heard when something was decided.

extension NaiveChecks {
  static let quorums: [String: Check] = [
    "decides with a quorum": { run, claim in
      let places = places(of: claim, in: run)
      guard let first = places.first, let last = places.last, places.count == claim["count"].number else {
        return false
      }
      let found = places.map { quorum(of: claim, at: $0, in: run) }
      let isLog = claim["decision"].text == "commit"
      let isElection = claim["decision"].text == "promises" || claim["decision"].text == "election"
      return found.allSatisfy { $0.members == Set(claim["members"].texts) }
        && claim["voters"].list.map(\.texts)
          == (voters(at: first, in: run) == [run.nodes] ? [] : voters(at: first, in: run))
        && claim["members"].texts.count == found[0].members.count
        && found.reduce(Set()) { $0.union($1.late) } == Set(claim["late"].texts)
        && found.reduce(0) { $0 + $1.before } == claim["before"].number
        && run.events[first].time == claim["at_us"].number && run.events[last].time == claim["until_us"].number
        && (isElection ? "" : run.events[first].text("value") ?? "") == claim["value"].text ?? ""
        && (isLog ? run.events[first].number("index") : 0) == claim["index"].number
    },
    "ends a round": { run, claim in
      let types = [
        "votes": ["yes", "no", "prepared", "refused"], "acks": ["ack"], "states": ["state"], "promises": ["phase 1b"],
        "acceptances": ["phase 2b"],
      ]
      return run.events("note").contains { note in
        let voters = note.fields["voters"].texts
        return note.time == claim["at_us"].number && note.node == claim["node"].text
          && note.text("text") == claim["deed"].text
          && note.text("key") == claim["answers"].text && note.fields["counted"].texts == claim["members"].texts
          && claim["voters"].list.map(\.texts) == ([0, run.nodes.count].contains(voters.count) ? [] : [voters])
          // Whoever is counted has answered by then.
          && claim["members"].texts.allSatisfy { member in
            member == note.node
              || run.messages.values.contains { answer in
                answer.source == member && answer.target == note.node && answer.received.contains { $0 <= note.time }
                  && types[note.text("key") ?? ""]?.contains(answer.type) == true
              }
          }
      }
    },
    "has not decided": { run, claim in
      let (node, until) = (claim["node"].text ?? "", claim["until_us"].number ?? -1)
      let words = run.messages.values.filter {
        $0.type == "prepared" && $0.target == node && $0.sent <= until && $0.lie != "withhold"
      }
      let members = Set(words.filter { $0.received.contains { $0 <= until } }.map(\.source) + [node])
      return until == run.end && !run.events("decide").contains { $0.node == node && $0.time <= until }
        && run.messages.values.contains { ["prepared", "refused"].contains($0.type) && $0.target == node }
        && claim["members"].texts.sorted() == members.sorted()
        && claim["late"].texts.sorted() == Set(words.map(\.source)).subtracting(members).sorted()
    },
    "commits on an answer": { run, claim in
      let node = claim["node"].text
      guard
        let place = run.events.firstIndex(where: {
          $0.kind == "commit" && $0.node == node && $0.time == claim["at_us"].number
            && $0.number("index") == claim["index"].number
        }), let receipt = run.events[..<place].last(where: { $0.kind == "receive" && $0.node == node }),
        let answer = receipt.number("message").flatMap({ run.messages[$0] })
      else { return false }
      return receipt.time == claim["at_us"].number && answer.kind == "ok" && answer.source == claim["voter"].text
        && quorum(of: claim, at: place, in: run).members == Set(claim["members"].texts)
    },
    "answers with a quorum": { run, claim in
      accesses(in: run).contains { request, response in
        let isRead = request.text("function") == "read"
        return claim["function"].text == (isRead ? "read" : "write") && claim["since_us"].number == request.time
          && claim["at_us"].number == response.time && claim["node"].text == response.node
          && claim["key"].text == request.text("key")
          && claim["value"].text ?? "" == (isRead ? response : request).text("value") ?? ""
          && claim["members"].texts.sorted() == response.fields["counted"].texts.sorted()
          && claim["holders"].texts.sorted() == response.fields["voters"].texts.sorted()
          // Whoever is counted has answered by then.
          && claim["members"].texts.allSatisfy { member in
            member == response.node
              || run.messages.values.contains { answer in
                answer.source == member && answer.target == response.node
                  && answer.type == (isRead ? "value" : "written")
                  && answer.received.contains { (request.time...response.time).contains($0) }
              }
          }
      }
    },
    "reads meet writes": { run, claim in
      let all = accesses(in: run)
      let pairs = all.filter { $0.request.text("function") == "read" }.compactMap { read in
        let before = all.filter { write in
          write.request.text("function") != "read" && write.request.text("key") == read.request.text("key")
            && write.response.time < read.request.time
        }
        return before.reversed().filter { $0.response.time >= before.last?.request.time ?? 0 }.map { write in
          (
            write: write.response.time, read: read.response.time,
            shared: read.response.fields["counted"].texts.filter(write.response.fields["counted"].texts.contains)
          )
        }.min { $0.shared.count < $1.shared.count }
      }
      let closest = pairs.filter { $0.shared.count == pairs.map(\.shared.count).min() }
      let least = closest.first { $0.read == claim["read_us"].number } ?? closest.first
      return claim["reads"].number == pairs.count && claim["apart"].number == pairs.count(where: \.shared.isEmpty)
        && claim["write_us"].number == least?.write && claim["read_us"].number == least?.read
        && claim["shared"].texts.sorted() == least?.shared.sorted() ?? []
    },
    "quorums overlap": { run, claim in
      let quorums = claim["quorums"].list.map { Set($0.texts) }
      let pairs = quorums.indices.flatMap { second in (0..<second).map { ($0, second) } }
      let shares = pairs.map { quorums[$0].intersection(quorums[$1]) }
      let told = (claim["first"].number ?? 0, claim["second"].number ?? 0)
      let pair = pairs.firstIndex { $0 + 1 == told.0 && $1 + 1 == told.1 }
      return !quorums.contains { !$0.isSubset(of: run.nodes) || $0.isEmpty }
        && claim["least"].number == shares.map(\.count).min() && claim["different"].number == Set(quorums).count
        && Set(claim["common"].texts) == quorums.dropFirst().reduce(quorums.first ?? []) { $0.intersection($1) }
        && (pair.map { shares[$0] } ?? []) == Set(claim["shared"].texts) && (pair == nil) == pairs.isEmpty
        && pair.map { shares[$0].count == claim["least"].number } ?? true
    },
  ]

  /// The answers to clients that name a quorum, each with the line in which it was first asked for.
  private static func accesses(in run: NaiveRun) -> [(request: NaiveRun.Event, response: NaiveRun.Event)] {
    run.events("response").filter { $0.time >= run.begin && !$0.fields["counted"].texts.isEmpty }.compactMap {
      response in
      run.events("request").first { $0.number("number") == response.number("number") }.map { ($0, response) }
    }
  }

  /// The lines that say that it was decided: one, or as many commits in a row as are told together.
  private static func places(of claim: NaiveClaim, in run: NaiveRun) -> [Int] {
    let node = claim["node"].text
    let first = run.events.firstIndex { event in
      guard event.time == claim["at_us"].number, event.node == node else { return false }
      return switch claim["decision"].text {
      case "election", "promises":
        event.kind == "state" && event.text("role") == "leader" && event.number("term") == claim["term"].number
      case "commit": event.kind == "commit" && event.number("index") == claim["index"].number
      case "acceptance": event.kind == "decide" && event.number("term") == claim["term"].number
      case "witness", "transaction": event.kind == "decide"
      default: false
      }
    }
    guard let first else { return [] }
    if claim["decision"].text != "commit" { return [first] }
    let commits = run.events.indices[first...].filter { run.events[$0].kind == "commit" && run.events[$0].node == node }
    return Array(commits.prefix(max(0, claim["count"].number ?? 0)))
  }

  /// By the last word of the node before that line.
  private static func voters(at place: Int, in run: NaiveRun) -> [[String]] {
    let said = run.events[..<place].last { $0.kind == "membership" && $0.node == run.events[place].node }
    return said.map { [$0.fields["outgoing"].texts, $0.fields["voters"].texts].filter { !$0.isEmpty } } ?? [run.nodes]
  }

  private static func quorum(
    of claim: NaiveClaim, at place: Int, in run: NaiveRun
  ) -> (members: Set<String>, late: Set<String>, before: Int) {
    let index = run.events[place].number("index")
    let voters = voters(at: place, in: run).joined()
    let answers = answers(to: claim, index, run.events[place].text("value"), in: run).filter {
      voters.contains($0.source) && $0.lie != "withhold"
    }
    let heard = answers.filter { answer in
      run.events[..<place].contains { $0.kind == "receive" && $0.number("message") == answer.id }
    }
    let own = run.messages.values.filter {
      $0.source == claim["node"].text && ["ready", "accepted"].contains($0.type) && $0.term == claim["term"].number
        && $0.fields["value"].text == claim["value"].text
    }.map(\.id)
    // Where nobody tells all what it has accepted, the decider is the proposer.
    let countsItself =
      claim["decision"].text != "witness" || !run.messages.values.contains { ["ready", "propose"].contains($0.type) }
      || run.events.contains {
        $0.kind == "send" && $0.number("t") ?? 0 <= run.events[place].number("t") ?? 0
          && own.contains($0.number("message") ?? -1)
      }
    let members = Set(heard.map(\.source) + (countsItself ? [claim["node"].text ?? ""] : [])).intersection(voters)
    let highest = run.events[..<place].filter { $0.kind == "commit" }.compactMap { $0.number("index") }.max() ?? 0
    let before = !run.hasSlots ? max(0, (index ?? 0) - highest - 1) : 0
    return (members, Set(answers.map(\.source)).subtracting(members), before)
  }

  /// The yeses that could count, heard or not.
  private static func answers(to claim: NaiveClaim, _ index: Int?, _ decided: String?, in run: NaiveRun) -> [NaiveRun
    .Message]
  {
    run.messages.values.filter { message in
      if claim["decision"].text == "witness" {
        return message.target == claim["node"].text && ["ready", "accepted"].contains(message.type)
          && message.term == claim["term"].number
          && message.fields["value"].text == claim["value"].text
      }
      if claim["decision"].text == "transaction" {
        return message.target == claim["node"].text && message.type == "prepared"
      }
      guard message.target == claim["node"].text, message.term == claim["term"].number else { return false }
      if message.kind == "ok", run.hasSlots || claim["decision"].text == "acceptance",
        let value = value(acceptedBy: message, in: run), value != decided
      {
        return false
      }
      return switch claim["decision"].text {
      case "election", "promises": message.kind == "yes" && !message.type.hasPrefix("PreVote")
      case "acceptance": message.kind == "ok"
      default:
        // Who asks for the next chunk of a snapshot holds nothing yet.
        message.kind == "ok" && message.type != "InstallSnapshot reply"
          && (message.fields["match"].number.map { $0 >= index ?? 0 } ?? (message.fields["index"].number == index))
      }
    }
  }

  /// What an ok names, or else the proposal that its sender had received last.
  private static func value(acceptedBy ok: NaiveRun.Message, in run: NaiveRun) -> String? {
    guard run.messages.values.contains(where: { $0.lie != nil }) else { return nil }
    if ok.fields["index"].number != nil { return ok.fields["value"].text }
    let proposals = run.messages.values.filter {
      $0.kind == "append" && $0.source == ok.target && $0.target == ok.source
    }
    return proposals.first { $0.received.contains(ok.sent) }?.fields["value"].text
  }
}
