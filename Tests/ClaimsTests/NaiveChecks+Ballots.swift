// Proposals, transactions, and what became of commands.

extension NaiveChecks {
  static let ballots: [String: Check] = [
    "is chosen": { run, claim in
      let own = run.messages.values.filter {
        $0.term == claim["term"].number && ["accept", "accepted"].contains($0.type)
      }
      func isMajority(by time: Int) -> Bool {
        run.isMajority(own.filter { $0.sent <= time }.map(\.source), for: run.nodes[0], at: 0)
      }
      guard let at = claim["at_us"].number else { return false }
      return own.contains { $0.type == "accept" && $0.fields["value"].text == claim["value"].text }
        && isMajority(by: at) && !isMajority(by: at - 1)
    },
    "proposes": { run, claim in
      guard let node = claim["node"].text, let at = claim["at_us"].number else { return false }
      let promises = run.messages.values.filter { $0.target == node && $0.kind == "yes" }
      let sent = run.messages.values.filter { $0.source == node && $0.sent == at && $0.kind == "append" }
      let asked = run.events("request", on: node).filter { $0.time <= at }.compactMap { $0.text("text") }
      let reports = promises.filter {
        $0.term == sent.first?.term && $0.received.contains { $0 <= at }
          && $0.fields["entries"].list.contains { $0.list.last == claim["value"] }
      }
      let reporters = Set(claim["reporters"].texts)
      return sent.allSatisfy { $0.fields["value"].text == claim["value"].text }
        && (sent.isEmpty || reporters == Set(reports.map(\.source)).subtracting([node]))
        && (claim["own"] == .null || asked.contains(claim["own"].text ?? ""))
        && (claim["deciding_voter"].text.map { voter in
          promises.contains { $0.source == voter && $0.received.contains(at) }
        } ?? true)
        && (!reporters.isEmpty || claim["own"] == .null || claim["value"] == .null || claim["own"] == claim["value"]
          || claim["earlier"].number != nil)
    },
    "refuse": { run, claim in
      let heard = claim["nodes"].texts.map { node in
        run.messages.values.filter {
          $0.source == node && $0.target == claim["proposer"].text && $0.kind == "no"
            && $0.term == claim["term"].number
        }.filter { !$0.received.isEmpty }.min { $0.received[0] < $1.received[0] }?.sent
      }
      return !heard.isEmpty && !heard.contains(nil) && heard.compactMap(\.self).max() == claim["at_us"].number
    },
    "prepares": { run, claim in
      let ready = run.messages.values.filter { $0.type == "prepared" }.sorted { ($0.sent, $0.id) < ($1.sent, $1.id) }
      let nodes = ready.map(\.source).reduce(into: [String]()) { if !$0.contains($1) { $0.append($1) } }
      let refuser = run.messages.values.filter { $0.kind == "no" }.min { $0.id < $1.id }?.source
      let refusal = run.messages.values.filter { $0.kind == "no" }.min { $0.id < $1.id }
      // Of several that it takes up in one instant, the first.
      let inquiry = run.events("receive", on: refuser).filter { $0.time == refusal?.sent }
        .compactMap { $0.number("message").flatMap { run.messages[$0] } }.first { $0.type == "inquiry" }
      return claim["inquirer"].text == inquiry?.source && claim["manager"].text == ready.first?.target
        && claim["prepared"].texts == nodes
        && claim["first_us"].number == ready.first?.sent && claim["refuser"].text == refuser
        && claim["lost"].flag == (ready.first?.dropped.isEmpty == false)
        && claim["alone"].flag == isEndedAlone(in: run, by: nodes, manager: ready.first?.target)
    },
    "lacks votes": { run, claim in
      guard let manager = claim["manager"].text, let at = claim["at_us"].number else { return false }
      let before = run.events.prefix { $0.kind != "decide" }
      func messages(_ kind: String) -> [NaiveRun.Message] {
        before.filter { $0.kind == kind && $0.node == manager }.compactMap { $0.number("message") }
          .compactMap { run.messages[$0] }
      }
      let asked = run.messages.values.filter { $0.source == manager && $0.sent < at && $0.kind == "ask" }.map(\.target)
      let voters = messages("receive").filter { $0.type != "inquiry" }.map(\.source)
      let silent = run.nodes.filter { asked.contains($0) && !voters.contains($0) }
      let stopped = before.filter { $0.kind == "drop" && $0.text("cause") == "partition" }
        .compactMap { $0.number("message") }.compactMap { run.messages[$0] }
      let areCutOff = silent.allSatisfy { node in
        stopped.contains { Set([$0.source, $0.target]) == [node, manager] && $0.type != "inquiry" }
          && !run.events.contains { ["crash", "stop", "pause"].contains($0.kind) && $0.node == node && $0.time <= at }
      }
      return at == run.events("decide", on: manager).first?.time && claim["nodes"].texts == silent
        && claim["cut_off"].flag == areCutOff
        && !before.contains { ["crash", "pause"].contains($0.kind) && $0.node == manager }
        && run.events("receive", on: manager).allSatisfy { $0.time <= at || $0.time - ($0.number("waited") ?? 0) >= at }
    },
    "still wait": { run, claim in
      let faults = ["crash", "stop", "restart"]
      let waiting = run.nodes.filter { node in
        let isReady = run.messages.values.contains { $0.source == node && $0.type == "prepared" }
        let last = run.events.last { $0.node == node && faults.contains($0.kind) }?.kind
        return isReady && run.events("decide", on: node).isEmpty && !["crash", "stop"].contains(last)
      }
      return claim["nodes"].texts == waiting
    },
    "waits": { run, claim in
      let faults = ["crashes", "stops", "pauses"].compactMap(claim.previous)
      guard let fall = faults.first?["at_us"].number, let back = faults.first?["until_us"].number else { return false }
      func ready(_ node: String) -> Int? {
        run.messages.values.filter { $0.source == node && $0.type == "prepared" }.map(\.sent).min()
      }
      func end(_ node: String) -> Int? { run.events("decide", on: node).last?.time }
      let waiting = run.nodes.filter { node in
        guard let since = ready(node).map({ max($0, fall) }) else { return false }
        // Who is down or paused meanwhile does not wait.
        let isOut =
          !run.isUp(node, at: since)
          || run.events(on: node).contains {
            ["crash", "stop", "pause"].contains($0.kind) && since <= $0.time && $0.time < back
          }
        return since < back && !isOut && end(node).map { $0 >= back } ?? true
      }
      return claim["nodes"].texts == waiting && claim["until_us"].number == waiting.compactMap(end).min()
        && claim["since_us"].number == waiting.compactMap(ready).max().map { max($0, fall) }
    },
    "takes effect": { run, claim in
      guard let text = claim.previous("is committed")?["value"].text else { return false }
      // Whoever commits an entry commits all before it, as its own log has them.
      let commits = run.events.indices.filter { run.events[$0].kind == "commit" }
      let copies = Set(
        commits.flatMap { place in
          let (node, last) = (run.events[place].node ?? "", run.events[place].number("index") ?? 0)
          return run.logs(before: place)[node, default: [:]].filter { $0.value.value == text && $0.key <= last }.keys
        })
      let askedAs = Set(run.events("request").filter { $0.text("text") == text }.compactMap { $0.number("number") })
      let count = claim["copies"].number ?? 0
      // Who asks for the same twice means it twice.
      if askedAs.count > 1 { return (1...max(1, copies.count)).contains(count) && !claim["once"].flag }
      return count == copies.count && (count > 1 || claim["once"].flag)
    },
    "is gone": { run, claim in
      let acknowledged = run.events("request", on: claim["node"].text).contains { request in
        let key = request.text("key") ?? ""
        let text =
          request.text("function") == "delete" ? "the deletion of \(key)" : "\(key)=\(request.text("value") ?? "")"
        return request.time == claim["at_us"].number && [text, request.text("text")].contains(claim["text"].text)
          && run.events("response").contains {
            $0.number("number") == request.number("number") && $0.fields["succeeded"].flag
          }
      }
      return acknowledged && claim["loser"].text != nil
        && run.events("note", on: claim["loser"].text).contains {
          $0.time == claim["given_up_us"].number && $0.fields["kept"].texts.joined() == claim["winner"].text ?? ""
        }
    },
    "is committed at": { run, claim in
      let asked = claim.previous("is asked for")?["text"].text
      let indices = Set(run.events("append").filter { $0.text("value") == asked }.compactMap { $0.number("index") })
      return indices.contains { index in
        // In a log all that stands before it is committed with it; slots are settled one by one.
        let commits = run.events("commit").filter { $0.number("index") ?? 0 >= index }
        return [commits.first, commits.first { $0.number("index") == index }].contains {
          $0?.time == claim["at_us"].number && claim["at_us"].number != nil
        }
      }
    },
  ]

  /// Whether one of the nodes that were prepared ended the transaction before its manager did.
  private static func isEndedAlone(in run: NaiveRun, by nodes: [String], manager: String?) -> Bool {
    let end = run.events("decide", on: manager).map(\.time).max() ?? .max
    return nodes.contains { node in run.events("decide", on: node).last.map { $0.time < end } ?? false }
  }
}
