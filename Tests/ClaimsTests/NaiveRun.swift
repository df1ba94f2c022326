/// A run as somebody reads it who has its file and nothing else: no code of the program, no clever order of steps. It is slow
/// on purpose, and its answers are what a person finds who goes through the lines.
final class NaiveRun {
  struct Event {
    var time: Int
    var node: String?
    var kind: String
    var fields: JSON

    func number(_ key: String) -> Int? { fields[key].number }
    func text(_ key: String) -> String? { fields[key].text }
  }

  struct Message {
    var id: Int
    var source: String
    var target: String
    var type: String
    var kind: String
    var term: Int?
    var lie: String?
    /// All that its line says, or the line that it is like.
    var fields: JSON
    var sent: Int
    var received: [Int] = []
    var dropped: [(time: Int, cause: String)] = []
  }

  struct Cut {
    var sides: [[String]]
    var isOneWay: Bool
    var from: Int
    var to: Int?

    func holds(at time: Int) -> Bool { from <= time && to.map { time < $0 } ?? true }

    func stops(_ source: String, _ target: String) -> Bool {
      guard let here = sides.firstIndex(where: { $0.contains(source) }),
        let there = sides.firstIndex(where: { $0.contains(target) })
      else { return false }
      return here != there && (!isOneWay || here == 0)
    }
  }

  /// The first line of the file.
  let header: JSON
  let nodes: [String]
  /// What is seen of the run: nothing that happens later is known, and what began earlier is seen from here on.
  let begin: Int
  let end: Int
  /// When the run ends, seen or not.
  let wholeEnd: Int
  let events: [Event]
  /// The roles, logs and members of groups, which are not among `events`.
  let grouped: [Event]
  private(set) var messages: [Int: Message] = [:]
  private(set) var cuts: [Cut] = []

  init(file: [UInt8], from begin: Int = 0, to last: Int = .max) throws {
    let lines = try file.split(separator: UInt8(ascii: "\n")).map { try JSON.reading($0) }
    header = lines[0]
    nodes = header["nodes"].texts
    let all = lines.dropFirst().map { fields in
      Event(
        time: fields["t"].number ?? 0, node: fields["node"].text, kind: fields["event"].text ?? "", fields: fields)
    }
    wholeEnd = lines[0]["end"].number ?? all.last?.time ?? 0
    let isSimulated = header["source"]["scenario"] != .null
    func isGrouped(_ event: Event) -> Bool {
      isSimulated && event.text("group") != nil && !["note", "response"].contains(event.kind)
    }
    events = all.filter { $0.time <= last && !isGrouped($0) }
    grouped = all.filter { $0.time <= last && isGrouped($0) }
    leaderStalls = isSimulated ? Self.leaderStalls(among: all, end: wholeEnd) + Self.idleEndings(among: all) : []
    deadLinks = Self.deadLinks(among: all, until: wholeEnd)
    self.begin = begin
    end = min(last, wholeEnd)
    for event in events { read(event) }
  }

  typealias Stall = (node: String?, from: Int, to: Int, successor: String?)

  /// Of the whole run: only its end tells a stall from a short wait.
  let leaderStalls: [Stall]
  let deadLinks: [DeadLink]

  /// Long writes of leaders during which a follower rises, and handovers that are given up, from their last commits on.
  private static func leaderStalls(among events: [Event], end: Int) -> [Stall] {
    func role(of node: String?, in group: String?, before place: Int) -> String? {
      events[..<place].last {
        $0.node == node && ($0.kind == "state" && $0.text("group") == group || ["crash", "stop"].contains($0.kind))
      }?.text("role")
    }
    let falls = ["crash", "stop", "pause"]
    func finish(ofWrite place: Int) -> Int? {
      events[place...].firstIndex {
        $0.node == events[place].node && ($0.text("code") == "synced" || falls.contains($0.kind))
      }
    }
    func finishOfWrites(from place: Int) -> Int {
      guard let done = finish(ofWrite: place) else { return .max }
      let turns = falls + ["commit", "state"]
      let next = events[done...].firstIndex {
        $0.node == events[place].node && ($0.text("code") == "slow-write" || turns.contains($0.kind))
      }
      guard let next, events[next].kind == "note", events[next].time - events[done].time < 50_000 else {
        return events[done].time
      }
      return finishOfWrites(from: next)
    }
    func endsHandover(_ place: Int) -> Bool {
      guard events[place].kind != "note" else { return events[place].text("code") == "transfer-abandoned" }
      let last = events[..<place].last {
        $0.node == events[place].node
          && (["transfer", "state", "crash", "stop"].contains($0.kind) || $0.text("code") == "transfer-abandoned")
      }
      return last?.kind == "transfer" && last?.text("group") == nil
        && events[place...].first { $0.text("role") == "leader" }?.node != last?.text("to")
    }
    return events.enumerated().filter { ["note", "crash", "stop"].contains($1.kind) }.compactMap {
      place, note -> Stall? in
      if endsHandover(place), note.text("group") == nil {
        let own = events[..<place].filter { $0.node == note.node && ["transfer", "commit"].contains($0.kind) }
        let since = events[..<place].reversed().prefix { $0.node != note.node || $0.kind != "transfer" }
        if since.contains(where: { $0.text("role") == "leader" || $0.node == note.node && $0.kind == "pause" }) {
          return nil
        }
        return own.last.map { (note.node, $0.time, note.time, own.last { $0.kind == "transfer" }?.text("to")) }
      }
      guard note.text("code") == "slow-write" else { return nil }
      let done = finish(ofWrite: place)
      let to = done.map { events[$0].time }
      guard (to ?? end) - note.time >= 50_000 else { return nil }
      let isMissed = (place..<(done ?? events.count)).contains { other in
        let (event, group) = (events[other], events[other].text("group"))
        return ["pre-candidate", "candidate", "leader"].contains(event.text("role"))
          && role(of: event.node, in: group, before: other) == "follower"
          && role(of: note.node, in: group, before: other) == "leader"
      }
      return isMissed ? (note.node, note.time, finishOfWrites(from: place), nil) : nil
    }
  }

  func stalls(_ node: String?, at time: Int) -> Bool {
    leaderStalls.contains { $0.node == node && $0.from <= time && time < $0.to } && family != "paxos"
  }

  /// From when on something is seen that began at `time`.
  func seen(_ time: Int) -> Int { max(time, begin) }

  private func read(_ event: Event) {
    switch event.kind {
    case "send":
      guard let id = event.number("message") else { return }
      let like = event.number("like").flatMap { messages[$0] }
      messages[id] = Message(
        id: id, source: event.node ?? "", target: event.text("to") ?? like?.target ?? "",
        type: event.text("type") ?? like?.type ?? "", kind: event.text("class") ?? like?.kind ?? "other",
        term: event.number("term") ?? like?.term, lie: event.text("lie"),
        fields: like.map { event.fields.over($0.fields) } ?? event.fields, sent: event.time)
    case "receive": event.number("message").map { messages[$0]?.received.append(event.time) }
    case "drop":
      event.number("message").map { messages[$0]?.dropped.append((event.time, event.text("cause") ?? "loss")) }
    case "partition":
      cuts.append(
        Cut(
          sides: event.fields["sides"].list.map(\.texts), isOneWay: event.fields["oneWay"].flag,
          from: event.time))
    case "heal":
      for index in cuts.indices where cuts[index].to == nil && event.number("partition").map({ $0 == index }) ?? true {
        cuts[index].to = event.time
      }
    default: break
    }
  }

  func events(_ kind: String, on node: String? = nil) -> [Event] {
    events.filter { $0.kind == kind && (node == nil || $0.node == node) }
  }

  func events(on node: String) -> [Event] { events.filter { $0.node == node } }

  var honestDecisions: [Event] { events("decide").filter { lies(of: $0.node).isEmpty } }

  /// The falsified messages that are seen to be sent.
  func lies(of node: String?) -> [Message] {
    messages.values.filter { $0.source == node && $0.lie != nil && $0.sent >= begin }
  }

  // MARK: Who runs, and who reaches whom

  private static let faultKinds = ["crash", "stop", "restart", "pause", "resume"]
  private lazy var faults = events.filter { Self.faultKinds.contains($0.kind) }
  private lazy var states = events.filter { $0.kind == "state" }

  func isUp(_ node: String, at time: Int) -> Bool {
    var (isDown, isPaused) = (false, false)
    for event in faults where event.node == node && event.time <= time {
      switch event.kind {
      case "crash", "stop": (isDown, isPaused) = (true, false)
      case "restart": isDown = false
      case "pause": isPaused = true
      case "resume": isPaused = false
      default: break
      }
    }
    return !isDown && !isPaused
  }

  /// Whether it had crashed or stopped; one that is paused is not down.
  func isDown(_ node: String, before place: Int) -> Bool {
    let last = events.prefix(place).last { $0.node == node && ["crash", "stop", "restart"].contains($0.kind) }
    return last.map { $0.kind != "restart" } ?? false
  }

  /// Whom a running node exchanges messages with in both directions, itself among them.
  func reach(of node: String, at time: Int) -> [String] {
    guard isUp(node, at: time) else { return [] }
    let standing = cuts.filter { $0.holds(at: time) }
    return nodes.filter { other in
      other == node
        || isUp(other, at: time) && !standing.contains { $0.stops(node, other) || $0.stops(other, node) }
    }
  }

  /// When anything changes that decides who reaches whom and who leads.
  func turns(from: Int, to: Int) -> [Int] {
    let kinds = Self.faultKinds + ["partition", "heal", "state", "membership"]
    let turns = events.filter { kinds.contains($0.kind) || $0.text("code") == "established" }
    let stalls: [Int] = leaderStalls.flatMap { [$0.from, $0.to] } + deadLinks.flatMap { [$0.from, $0.to] }
    return [from]
      + (turns.map(\.time) + stalls + losses.flatMap(\.oks).map(\.sent)).filter { from < $0 && $0 < to }.sorted()
  }

  // MARK: Who leads

  struct Lead {
    var node: String
    var term: Int?
    var from: Int
    var to: Int
    var isOpen: Bool
  }

  private(set) lazy var leads: [Lead] = nodes.flatMap { node -> [Lead] in
    var found: [Lead] = []
    var current: Lead?
    for event in events where event.node == node {
      let falls = event.kind == "crash" || event.kind == "stop"
      guard event.kind == "state" || falls else { continue }
      let term = event.number("term")
      let leads = event.kind == "state" && event.text("role") == "leader"
      if var lead = current, !leads || term != lead.term {
        (lead.to, lead.isOpen) = (event.time, false)
        found.append(lead)
        current = nil
      }
      if leads, current == nil { current = Lead(node: node, term: term, from: event.time, to: end, isOpen: true) }
    }
    return found + [current].compactMap { $0 }
  }

  /// Who leads at `time` and runs: a paused node leads nobody.
  func leading(at time: Int) -> [Lead] {
    // Who has won the ring stays its winner while it is paused.
    let winsForGood = header["system"].text == "chang-roberts"
    return leads.filter { $0.from <= time && (time < $0.to || $0.isOpen) && (winsForGood || isUp($0.node, at: time)) }
  }

  /// In some protocols nobody is voted for.
  var hasVotes: Bool {
    !["bully", "chang-roberts", "pbft", "viewstamped", "lease-lock"].contains(header["system"].text)
  }

  private lazy var memberships = events("membership")

  /// Those of whom a simulated node needs a majority, each, by its own last word; all nodes where it has said none.
  func voters(of node: String, at time: Int) -> [[String]] {
    guard let said = memberships.last(where: { $0.node == node && $0.time <= time }),
      header["source"]["scenario"] != .null
    else { return [nodes] }
    return [said.fields["outgoing"].texts, said.fields["voters"].texts].filter { !$0.isEmpty }
  }

  func isMajority(_ some: [String], for node: String, at time: Int) -> Bool {
    // Flexible Paxos says itself how many have to accept.
    let given = header["settings"]["acceptances"].text.flatMap { Int($0) }.map { min($0, nodes.count) }
    return voters(of: node, at: time).allSatisfy { $0.count(where: some.contains) >= given ?? quorum(of: $0.count) }
  }

  /// More than half, unless the program is broken so that half will do.
  func quorum(of voters: Int) -> Int {
    let settings = header["settings"]
    let listed = settings["flaws"].text ?? settings.list.first { $0.texts.first == "flaws" }?.texts.last
    let flaws = (listed ?? "").split(separator: ",")
    let isHalf = flaws.contains("halfQuorum") || flaws.contains("halfIsEnough") && header["system"].text != "ben-or"
    return isHalf ? max(voters / 2, 1) : voters / 2 + 1
  }

  /// Whether the places of a log are decided one by one.
  var hasSlots: Bool { ["multi-paxos", "leased-paxos", "pbft"].contains(header["system"].text) }

  /// Whether a leader has no majority, is paused, or is outlived by a newer one.
  func isStale(_ lead: Lead, at time: Int) -> Bool {
    !isUp(lead.node, at: time) || hasVotes && !isMajority(reach(of: lead.node, at: time), for: lead.node, at: time)
      || leads.contains { $0.term ?? 0 > lead.term ?? 0 && $0.from <= time }
  }

  func term(of node: String, at time: Int) -> Int {
    states.filter { $0.node == node && $0.time <= time }.compactMap { $0.number("term") }.max()
      ?? 0
  }

  private(set) lazy var diskLosses = events.filter {
    ["disk-wiped", "unsynced-lost", "corrupt-dropped"].contains($0.text("code"))
  }

  /// Where a disk has taken entries from a log, and the first ok of that node to each other one afterwards.
  private lazy var losses: [(node: String?, time: Int, oks: [Message])] = diskLosses.compactMap { note in
    guard events("truncate", on: note.node).contains(where: { $0.time == note.time }) else { return nil }
    let oks = messages.values.filter { $0.source == note.node && $0.kind == "ok" && $0.sent > note.time }
    return (
      note.node, note.time, nodes.compactMap { node in oks.filter { $0.target == node }.min { $0.sent < $1.sent } }
    )
  }

  func lacksLostEntries(_ node: String?, under lead: Lead, at time: Int) -> Bool {
    losses.contains { loss in
      loss.node == node && lead.from <= loss.time && loss.time <= time
        && !loss.oks.contains { $0.target == lead.node && $0.sent <= time }
    }
  }

  /// Who leads at `time`, runs, and exchanges messages with a majority that knows of no newer term; in Zab, once it is established.
  func writer(at time: Int) -> String? {
    leads.sorted { $0.term ?? 0 > $1.term ?? 0 }.first { lead in
      guard lead.from <= time, time < lead.to || lead.isOpen, let own = lead.term else { return false }
      if header["system"].text == "zab-ensemble",
        !events("note", on: lead.node).contains(where: {
          $0.text("code") == "established" && lead.from <= $0.time && $0.time <= time
        })
      {
        return false
      }
      if stalls(lead.node, at: time) { return false }
      return isMajority(
        reach(of: lead.node, at: time).filter {
          term(of: $0, at: time) <= own && !isLooking($0, at: time) && !lacksLostEntries($0, under: lead, at: time)
            && !isDead(between: lead.node, and: $0, at: time)
        }, for: lead.node, at: time)
    }?.node
  }

  private func isLooking(_ node: String, at time: Int) -> Bool {
    ["zab-ensemble", "viewstamped"].contains(header["system"].text)
      && states.last { $0.node == node && $0.time <= time }?.text("role") == "pre-candidate"
  }

  // MARK: What is stored and learned

  struct Entry: Equatable {
    var term: Int?
    var value: String?
  }

  private(set) lazy var logsAtEnd = logs(before: events.count)

  /// By node and index, as they were before event `place`.
  func logs(before place: Int) -> [String: [Int: Entry]] {
    var logs: [String: [Int: Entry]] = [:]
    for event in events.prefix(place) {
      guard let node = event.node, let index = event.number("index") else { continue }
      if event.kind == "append" {
        logs[node, default: [:]][index] = Entry(term: event.number("term"), value: event.text("value"))
      }
      if event.kind == "truncate" { logs[node] = logs[node]?.filter { $0.key < index } }
    }
    return logs
  }

  /// Who learned an item, or decided a value, and when first.
  func hearers(of what: String, by kind: String) -> [(node: String, time: Int)] {
    var found: [(node: String, time: Int)] = []
    for event in events(kind) where event.text(kind == "learn" ? "item" : "value") == what {
      guard let node = event.node, !found.contains(where: { $0.node == node }) else { continue }
      found.append((node, event.time))
    }
    return found
  }

  /// When the replicas of a store held different versions of some key, and of which.
  private(set) lazy var divergences: [(from: Int, to: Int, most: Int, keys: Set<String>)] = {
    var held: [String: [String: Int]] = [:]
    var found: [(from: Int, to: Int, most: Int, keys: Set<String>)] = []
    var current: (from: Int, to: Int, most: Int, keys: Set<String>)?
    var isSeen = begin == 0
    func differing() -> Set<String> {
      Set(held.values.flatMap(\.keys)).filter { key in Set(keepers(of: key).map { held[$0]?[key] }).count > 1 }
    }
    let changes = events.filter { $0.kind == "learn" || $0.text("code") == "record-lost" }
    for time in Set(changes.map(\.time) + [begin]).sorted() {
      if time >= begin, !isSeen {
        isSeen = true
        // What had been settled by then is not told.
        current?.most = differing().count
        current?.keys = differing()
      }
      var most = 0
      for event in changes where event.time == time {
        held[event.node ?? "", default: [:]][event.text("item") ?? event.text("key") ?? ""] = event.number("version")
        most = max(most, differing().count)
      }
      let now = differing()
      if current == nil, !now.isEmpty { current = (time, end, most, now) }
      let peak = max(current?.most ?? 0, most)
      current?.most = peak
      current?.keys.formUnion(now)
      if now.isEmpty, var last = current {
        last.to = time
        found.append(last)
        current = nil
      }
    }
    return found + [current].compactMap { $0 }
  }()

  private lazy var placements = events("learn").filter { $0.fields["voters"] != .null }

  func keepers(of key: String) -> [String] {
    nodes.filter((placements.first { $0.text("item") == key }?.fields["voters"].texts ?? nodes).contains)
  }

  /// The `learn` of what a node holds under a key; nil for nothing.
  func copy(of key: String, on node: String, at time: Int) -> Event? {
    let last = events.last {
      $0.time <= time && $0.node == node
        && ($0.text("item") == key || $0.text("code") == "record-lost" && $0.text("key") == key)
    }
    return last?.kind == "learn" ? last : nil
  }
}
