// Chains of blocks, and what a run was up against: settings, an adversary, chance.

extension NaiveChecks {
  static let chains: [String: Check] = [
    "forks": { run, claim in
      let (all, _, alive, open) = run.blocks
      return [all.count, all.count - alive.count, open.count] == ["blocks", "lost", "open"].map { claim[$0].number }
    },
    "attacks": { run, claim in
      let (all, kept, _, _) = run.blocks
      let node = claim["node"].text
      let own = all.filter { $0.node == node }.map { $0.text("value") }
      let replaced = run.reorganisations.filter { $0.winner == node && $0.node != node }.map(\.depth).max() ?? 0
      return own.count == claim["found"].number && own.count(where: kept.contains) == claim["kept"].number
        && replaced == claim["replaced"].number
    },
    "finds a rival block": { run, claim in
      let finds = ["rival", "block"].compactMap { key in
        run.events.firstIndex { $0.kind == "append" && $0.text("value") == claim[key].text }
      }
      guard finds.count == 2, finds[0] < finds[1] else { return false }
      let parents = finds.map {
        run.logs(before: $0)[run.events[$0].node ?? ""]?[(run.events[$0].number("index") ?? 0) - 1]
      }
      return parents[0] == parents[1] && run.events[finds[1]].node == claim["node"].text
        && run.events[finds[1]].time == claim["at_us"].number
    },
    "leaves blocks": { run, claim in
      run.reorganisations.contains {
        $0.node == claim["node"].text && $0.time == claim["at_us"].number && $0.depth == claim["depth"].number
          && $0.block == claim["block"].text
      }
    },
  ]

  static let circumstances: [String: Check] = [
    "has the setting": { run, claim in
      // Where a key stands twice, they are pairs in a list.
      let settings = run.header["settings"]
      return claim["value"] != .null && settings[claim["key"].text ?? ""] == claim["value"]
        || settings.list.contains(.list([claim["key"], claim["value"]]))
    },
    "discards": { run, claim in
      run.events("truncate", on: claim["node"].text).contains {
        $0.time == claim["at_us"].number && $0.number("index") == claim["index"].number
          && $0.number("term") == claim["term"].number
      }
    },
    "tosses": { run, claim in
      run.tosses.contains { $0.node == claim["node"].text && $0.time == claim["at_us"].number }
    },
    "gathers": { run, claim in
      guard case .list(let numbers) = claim["messages"], let at = claim["at_us"].number else { return false }
      let cited = numbers.compactMap { $0.number.flatMap { run.messages[$0] } }
      let (type, term) = (claim["type"].text, cited.first?.term)
      let alike = run.messages.values.filter {
        $0.target == claim["node"].text && $0.source != $0.target && (type == nil || $0.type == type && $0.term == term)
      }
      let (before, byThen) = (
        alike.filter { $0.received.contains { $0 < at } }, alike.filter { $0.received.contains { $0 <= at } }
      )
      let senders = Set(cited.map(\.source))
      let sent = run.messages.values.filter { $0.source == claim["node"].text && $0.sent == at }
      let leads = run.events("state").filter { $0.text("role") == "leader" }
      let ends = (run.events("decide") + run.events("commit") + leads).filter {
        $0.node == claim["node"].text && $0.time == at
      }
      let hasOwn = run.messages.values.contains {
        $0.source == claim["node"].text && $0.type == type && $0.term == term && $0.sent < at
          && $0.fields["detail"].text == cited.last?.fields["detail"].text
      }
      return claim["own"].flag == hasOwn && senders.count == numbers.count
        && senders.isSuperset(of: before.map(\.source))
        && Set(byThen.map(\.id)).isSuperset(of: cited.map(\.id))
        && cited.map { $0.fields["detail"].text ?? "" } == claim["details"].texts
        && (claim["next"].text.map(sent.map(\.type).contains) ?? !ends.isEmpty)
    },
    "goes unheard": { run, claim in
      guard let node = claim["node"].text, let at = claim["at_us"].number else { return false }
      return run.messages.values.allSatisfy { $0.source != node || $0.sent < at || $0.received.isEmpty }
    },
    "recovers": { run, claim in
      guard let node = claim["node"].text, let from = claim["from_us"].number, let to = claim["to_us"].number else {
        return false
      }
      let states = run.events("state", on: node).filter { from <= $0.time }
      let done = states.first { ["follower", "candidate", "leader"].contains($0.text("role")) }?.time
      return run.events("restart", on: node).contains { $0.time == from } && states.contains { $0.time < to }
        && to == done ?? run.end
    },
    "last request succeeds": { run, claim in run.confirmations.last == claim["at_us"].number },
    "no request succeeds": { run, claim in
      let answers = run.confirmations
      return zip(answers, answers.dropFirst()).contains { $0 == claim["from_us"].number && $1 == claim["to_us"].number }
    },
    "stalls on its disk": { run, claim in run.hasStall(claim) },
    "waits for answers": { run, claim in
      run.leaderStalls.contains { stall in
        stall.node == claim["node"].text && run.seen(stall.from) == claim["at_us"].number
          && !run.events("commit", on: stall.node).contains { stall.from < $0.time && $0.time < stall.to }
          && (stall.to > run.end || run.events("state", on: stall.node).contains { $0.time == stall.to })
      }
    },
    "is cut off by losses": { run, claim in
      guard let node = claim["node"].text, let at = claim["at_us"].number else { return false }
      let reached = run.reach(of: node, at: at)
      return run.leading(at: at).contains { $0.node == node } && run.isMajority(reached, for: node, at: at)
        && run.writer(at: at) == nil && reached.contains { run.isDead(between: node, and: $0, at: at) }
    },
    "hands over in vain": { run, claim in claim["successor"] != .null && run.hasStall(claim) },
    "waits for its disk": { run, claim in
      let step = run.events.filter { $0.node == claim["node"].text && $0.time == claim["at_us"].number }
      return step.contains { $0.text("code") == "synced" }
        && step.contains { event in
          event.number("message").flatMap { run.messages[$0]?.kind } == "ask"
            && event.number("waited").map { event.time - $0 } == claim["since_us"].number
        }
    },
    "sends": { run, claim in
      let own = run.messages.values.filter { $0.source == claim["node"].text }
      return own.contains { message in
        let isAgain = own.contains {
          $0.sent < message.sent && $0.type == message.type && $0.term == message.term
            && $0.fields["detail"] == message.fields["detail"]
        }
        return message.sent == claim["at_us"].number && message.type == claim["type"].text
          && message.source != message.target && claim["again"] == .flag(isAgain)
      }
    },
    "holds back": { run, claim in
      let arrivals = run.events("receive").filter { $0.time >= run.begin }
      func type(_ arrival: NaiveRun.Event) -> String? { arrival.number("message").flatMap { run.messages[$0]?.type } }
      let count = arrivals.indices.count { place in
        type(arrivals[place]) == claim["type"].text
          && arrivals[..<place].contains {
            $0.node == arrivals[place].node && $0.time == arrivals[place].time && type($0) == claim["until"].text
          }
      }
      return count > 0 && count == claim["count"].number
    },
  ]
}

extension NaiveRun {
  var tosses: [Event] { events("state").filter { $0.text("code") == "tosses" && $0.time >= begin } }
}

extension NaiveRun {
  /// Whatever rule has found it, its node commits nothing in it; and it sends nothing until its write is done.
  fileprivate func hasStall(_ claim: NaiveClaim) -> Bool {
    leaderStalls.contains { stall in
      let synced =
        events("note", on: stall.node).first { $0.text("code") == "synced" && $0.time > stall.from }?.time ?? .max
      let deeds = ofAllGroups("commit") + ofAllGroups("send").filter { stall.successor == nil && $0.time < synced }
      return (stall.node, stall.successor) == (claim["node"].text, claim["successor"].text)
        && seen(stall.from) == claim["at_us"].number && begin <= stall.to
        && !deeds.contains { $0.node == stall.node && stall.from < $0.time && $0.time < stall.to }
    }
  }

  /// When clients are told that something is done, in order.
  fileprivate var confirmations: [Int] {
    let operations = events("operation")
    let direct = events("response").filter { answer in
      answer.fields["succeeded"].flag && !operations.contains { $0.number("number") == answer.number("number") }
    }
    return (operations.filter { $0.text("phase") == "ok" } + direct).map(\.time).sorted()
  }
}
