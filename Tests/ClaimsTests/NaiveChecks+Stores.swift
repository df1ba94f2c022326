// What the replicas of a store told each other, and how news went.

extension NaiveChecks {
  static let stores: [String: Check] = [
    "is kept beside": { run, claim in
      guard let key = claim["key"].text, let node = claim["node"].text, let at = claim["at_us"].number else {
        return false
      }
      func values(at time: Int) -> [String] {
        run.copy(of: key, on: node, at: time)?.text("value")?.split(separator: " and ").map(String.init).sorted() ?? []
      }
      return values(at: at - 1) == (claim["kept"].texts + claim["replaced"].texts).sorted()
        && values(at: at) == (claim["kept"].texts + [claim["value"].text ?? ""]).sorted()
        && run.events("request").contains {
          $0.time <= at && $0.text("key") == key && $0.text("value") == claim["value"].text
        }
    },
    "the store exchanges": { run, claim in
      // A comparison that lasts into what is seen is told whole.
      let exchanges = Dictionary(grouping: run.messages.values.filter { $0.fields["exchange"].number != nil }) {
        $0.fields["exchange"].number ?? 0
      }.values.filter { exchange in
        exchange.compactMap { $0.received.min() }.max() ?? exchange.map(\.sent).min() ?? 0 >= run.begin
      }
      let messages = exchanges.flatMap { $0 }
      let arrived = messages.filter { !$0.received.isEmpty }
      func sum(_ count: (NaiveRun.Message) -> Int) -> Int { arrived.reduce(0) { $0 + count($1) } }
      return claim["exchanges"].number == Set(messages.compactMap { $0.fields["exchange"].number }).count
        && claim["hashes_compared"].number == sum { $0.fields["hashes"].number ?? 0 }
        && claim["records_sent"].number == sum { $0.fields["items"].list.count }
        && claim["all_records_sent"].number
          == arrived.count { $0.fields["all"].flag && $0.fields["digests"] == .null && $0.kind == "gossip" }
        && claim["converged_us"].number
          == run.divergences.last { $0.to > run.begin }.flatMap { $0.to == run.end ? nil : $0.to }
        && claim["rounds_after_heal"].number == roundsAfterHeal(in: run)
    },
    "is compared": { run, claim in
      let messages = run.messages.values.filter { $0.fields["exchange"].number == claim["number"].number }
        .sorted { $0.id < $1.id }
      let arrived = messages.filter { !$0.received.isEmpty }
      return messages.first?.source == claim["initiator"].text && messages.first?.target == claim["peer"].text
        && messages.first?.sent == claim["from_us"].number
        && claim["bytes"].number == messages.reduce(0) { $0 + ($1.fields["bytes"].number ?? 0) }
        && claim["hashes_compared"].number == arrived.reduce(0) { $0 + ($1.fields["hashes"].number ?? 0) }
        && claim["digests_compared"].number == arrived.reduce(0) { $0 + ($1.fields["digests"].number ?? 0) }
        && claim["leaves"].number == messages.compactMap { $0.fields["leaves"].number }.max() ?? 0
        && claim["differing_leaves"].number
          == messages.first { $0.fields["digests"] != .null && $0.fields["under"] != .null }?.fields["under"].list.count
          ?? 0
        && claim["to_us"].number == arrived.compactMap { $0.received.min() }.max() ?? messages.first?.sent
        && claim["comparison"].text == comparison(by: messages)
        && claim["messages"].number == messages.count
        && claim["records"].number == arrived.reduce(0) { $0 + $1.fields["items"].list.count }
        && claim["news"].number == arrived.reduce(0) { $0 + news(of: $1, in: run) }
        && claim["missing"].number == messages.count - arrived.count
        && claim["complete"].flag == (messages.count == arrived.count)
        && claim["refused"].number == messages.count { $0.dropped.first?.cause == "refused" }
        && claim["lost"].number
          == messages.count { $0.received.isEmpty && $0.dropped.contains { $0.cause != "refused" } }
        && Set(claim["keys"].texts)
          == Set(arrived.flatMap { $0.fields["items"].list.compactMap { $0.list.first?.text } })
    },
    "costs": { run, claim in
      let messages = run.messages.values.filter { $0.fields["exchange"].number == claim["number"].number }
      func bytes(_ messages: [NaiveRun.Message]) -> Int { messages.reduce(0) { $0 + ($1.fields["bytes"].number ?? 0) } }
      func holds(_ name: String, _ field: String) -> Bool {
        let own = messages.filter { $0.fields[field] != .null }
        return claim[name + "_bytes"].number == bytes(own)
          && claim[name].number == own.reduce(0) { $0 + ($1.fields[field].number ?? $1.fields[field].list.count) }
      }
      guard let first = messages.min(by: { $0.id < $1.id }) else { return false }
      let all = everything(from: first, until: messages.compactMap { $0.received.min() }.max() ?? first.sent, in: run)
      return holds("hashes", "hashes") && holds("digests", "digests") && holds("records", "items")
        && claim["bytes"].number == bytes(messages) && claim["all_records"].number == all?.count
        && claim["all_records_bytes"].number == all?.reduce(0, +)
        && claim["estimate"].flag
          == (all != nil && run.header["settings"]["preload"].text != "0"
            && run.header["settings"]["preloadBytes"] == .null)
    },
    "spreads over": { run, claim in
      let settings = run.header["settings"]
      let shape = settings["edges"].text == "" ? settings["topology"].text : "edges"
      let columns = (1...).first { $0 * $0 >= run.nodes.count } ?? 1
      let given = (settings["edges"].text ?? "").split(separator: ",").map {
        Set($0.split(separator: "--").map(String.init))
      }
      let drawn = Set((settings["links"].text ?? "").split(separator: ",").map(String.init))
      let places = run.nodes.indices
      let links = places.flatMap { one in places[(one + 1)...].map { (one, $0) } }.filter { one, other in
        switch shape {
        case "grid": abs(one / columns - other / columns) + abs(one % columns - other % columns) == 1
        case "ring": other - one == 1 || other - one == places.count - 1
        case "small-world": drawn.contains("\(one)--\(other)")
        default: given.contains([run.nodes[one], run.nodes[other]])
        }
      }
      let source = run.events("learn").first?.node ?? ""
      var (near, steps) = (Set(places.filter { run.nodes[$0] == source }), 0)
      while near.count < places.count, steps <= places.count {
        near.formUnion(links.filter { near.contains($0.0) || near.contains($0.1) }.flatMap { [$0.0, $0.1] })
        steps += 1
      }
      let hearings = run.nodes.compactMap { node in run.events.firstIndex { $0.kind == "learn" && $0.node == node } }
      let tellings = hearings.compactMap { place in
        run.events[..<place].last { $0.kind == "receive" && $0.node == run.events[place].node }?.number("message")
      }
      let jumps = tellings.compactMap { run.messages[$0] }.count { message in
        let ends = [message.source, message.target].compactMap(run.nodes.firstIndex)
        let ways = [abs(ends[0] - ends[1]), places.count - abs(ends[0] - ends[1])]
        return ways.allSatisfy { $0 > max((Int(settings["degree"].text ?? "") ?? 0) / 2, 1) }
      }
      return claim["jumps"].number == (shape == "small-world" ? jumps : nil) && claim["shape"].text == shape
        && claim["columns"].number == (shape == "grid" ? columns : nil)
        && claim["sources"].texts == [source] && claim["links"].number == (links.isEmpty ? nil : links.count)
        && claim["farthest"].number == (near.count == places.count ? steps : nil)
    },
    "falsifies an exchange": { run, claim in
      run.messages.values.count {
        $0.fields["exchange"].number == claim["number"].number && $0.source == claim["node"].text
          && $0.lie == claim["by"].text
      } == claim["count"].number
    },
    "merges": { run, claim in
      /// Whether every node holds the value by then.
      func isHeld(at time: Int) -> Bool {
        let learned = run.events("learn").filter { $0.text("item") == claim["key"].text && $0.time <= time }
        let held = Dictionary(grouping: learned, by: \.node).values.map { $0.last?.text("value") }
        return held.count == run.nodes.count && held.allSatisfy { $0 == claim["value"].text }
      }
      guard let time = claim["at_us"].number else { return false }
      return isHeld(at: time) && !isHeld(at: time - 1)
    },
    "is unsigned": { run, _ in run.header["settings"]["signatures"].text == "off" },
    "has the seed": { run, claim in claim["seed"].text == run.header["source"]["seed"].number.map(String.init) },
    "goes by": { run, claim in
      let types = Set(run.messages.values.map(\.type))
      let method =
        switch (types.contains("Push"), types.contains("Pull")) {
        case (true, true): "push-pull"
        case (true, false): "push"
        case (false, true): "pull"
        case (false, false): types.contains("Mail") ? "mail" : "other"
        }
      let mailed = run.messages.values.filter { $0.type == "Mail" }
      // A run may be over before anybody has had to ask.
      return [method, run.header["settings"]["strategy"].text].contains(claim["method"].text)
        && claim["mails_first"].flag == (!mailed.isEmpty && (types.count > 1 || claim["method"].text != "mail"))
        && !(claim["stops"].flag && run.header["settings"]["stop"].text == "never")
    },
    "messages take": { run, claim in
      let ends = (run.header["settings"]["latency"].text ?? "").split(separator: ".").compactMap {
        microseconds(String($0))
      }
      let flights = run.messages.values.compactMap { message in message.received.min().map { $0 - message.sent } }
      return claim["shortest_us"].number == ends.first && claim["longest_us"].number == ends.last
        && flights.allSatisfy { $0 >= ends.first ?? 0 }
    },
    "is set": { run, claim in
      func range(_ key: String) -> [Int] {
        (run.header["settings"][key].text ?? "").split(separator: ".").compactMap { microseconds(String($0)) }
      }
      let way = (range("latency").last ?? 0) - (range("latency").first ?? 0)
      return claim["heartbeat_us"].number == range("heartbeat").last
        && claim["longest_gap_us"].number == range("heartbeat").last.map { $0 + way }
        && claim["shortest_timeout_us"].number == range("electionTimeout").first
        && claim["longest_timeout_us"].number == range("electionTimeout").last
        && claim["longest_latency_us"].number == range("latency").last
    },
  ]

  /// The size of each record that those hold who may send in the exchange which `first` begins.
  private static func everything(from first: NaiveRun.Message, until end: Int, in run: NaiveRun) -> [Int]? {
    func size(_ line: NaiveRun.Event) -> Int { (line.number("bytes") ?? 0) + 2 + (line.text("item") ?? "").utf8.count }
    guard let smallest = run.events("learn").map(size).min() else { return nil }
    let settings = run.header["settings"]
    let senders = ["push": [first.source], "pull": [first.target]][settings["flow"].text ?? ""]
    return (senders ?? [first.source, first.target]).flatMap { node -> [Int] in
      let events = run.events(on: node)
      let own = events.indices.filter { events[$0].kind == "learn" && events[$0].time <= end }.filter { place in
        let cause = events[..<place].last { $0.kind == "receive" && $0.time == events[place].time }?.number("message")
        return run.messages[cause ?? -1]?.fields["exchange"] != first.fields["exchange"]
      }
      let learned = Dictionary(grouping: own.map { events[$0] }) {
        $0.text("item")
      }
      let last = settings["preload"].text ?? "0"
      let untold = (0..<(Int(last) ?? 0)).count { learned["k" + "0000000\($0 + 1)".suffix(last.count)] == nil }
      return learned.values.compactMap { $0.last.map(size) }
        + Array(repeating: settings["preloadBytes"].text.flatMap { Int($0) } ?? smallest, count: max(0, untold))
    }
  }

  /// The most comparisons that one replica began between the last heal and the agreement that followed it.
  private static func roundsAfterHeal(in run: NaiveRun) -> Int {
    guard let last = run.divergences.last, last.to < run.end, let heal = run.cuts.last?.to, heal > run.begin,
      last.from <= heal,
      heal <= last.to
    else { return 0 }
    let first = Dictionary(grouping: run.messages.values.filter { $0.fields["exchange"].number != nil }) {
      $0.fields["exchange"].number ?? 0
    }.compactMapValues { $0.min { $0.id < $1.id } }
    let begun = first.values.filter { heal <= $0.sent && $0.sent < last.to }
    return Dictionary(grouping: begun, by: \.source).values.map(\.count).max() ?? 0
  }

  private static func comparison(by messages: [NaiveRun.Message]) -> String {
    if messages.contains(where: { $0.fields["root"] != .null }) { return "merkle" }
    return messages.contains { $0.fields["digests"] != .null } ? "digests" : "full"
  }

  /// How many records of a message its target learned when it came.
  private static func news(of message: NaiveRun.Message, in run: NaiveRun) -> Int {
    let after = run.events.drop { $0.kind != "receive" || $0.number("message") != message.id }.dropFirst()
    let learned = after.prefix { $0.kind == "learn" || $0.kind == "note" }.filter { $0.kind == "learn" }
    let keys = Set(message.fields["items"].list.compactMap { $0.list.first?.text })
    return keys.count { key in learned.contains { $0.text("item") == key } }
  }

  /// "150ms" in microseconds.
  static func microseconds(_ text: String) -> Int? {
    let digits = text.prefix(while: \.isNumber)
    let units = ["us": 1, "ms": 1_000, "s": 1_000_000]
    return Int(digits).flatMap { number in units[String(text.dropFirst(digits.count))].map { number * $0 } }
  }
}
