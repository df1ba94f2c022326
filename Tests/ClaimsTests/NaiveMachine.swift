/// The states of nodes as somebody follows them who reads the lines, with the machine of each protocol in mind.
struct NaiveMachine {
  struct Step: Hashable {
    var node: String
    /// Nil where nothing was known before.
    var from: String?
    var to: String
  }

  /// Those that are seen.
  private(set) var steps: [Step] = []

  /// Whether the state is on stable storage and there is one from the start.
  private static let first = [
    "two-phase-commit": "working", "gossip": "ignorant", "attested-gossip": "trusting", "store": "as at first",
    "reliable-broadcast": "waiting", "ben-or": "undecided", "three-phase-commit": "working", "plumtree": "ignorant",
    "crdt": "as at first", "pbft": "backup", "byzantine-generals": "waiting", "caspaxos": "idle", "fast-paxos": "free",
    "chandy-lamport": "running", "swim": "trusting", "total-order": "idle", "quorum-store": "idle",
    "hyparview": "new", "nakamoto": "following", "paxos-commit": "working", "direct-mail": "ignorant",
  ]

  /// - Parameter hasItems: whether anybody learns anything in the whole run.
  init(_ run: NaiveRun, of family: String, hasItems: Bool) {
    let isMail = family == "gossip" && run.header["settings"]["strategy"].text == "direct-mail"
    let name = isMail ? "direct-mail" : family == "plumtree" && !hasItems ? "hyparview" : family
    for (node, group) in Self.replicas(in: run) {
      var state = Self.first[name]
      var hasDecided = false
      var held: [String: String] = [:]
      var past: [NaiveRun.Event] = []
      let ofGroup = run.events.filter { $0.kind == "restart" } + run.grouped.filter { $0.text("group") == group }
      for event in group == nil ? run.events : ofGroup.sorted(by: { $0.time < $1.time }) where event.node == node {
        if event.kind == "state", event.text("role") == "unknown" {
          state = nil
          continue
        }
        if event.kind == "restart" { past = [] }
        past.append(event)
        if event.kind == "request", past.contains(where: { ["crash", "stop"].contains($0.kind) }) { continue }
        if event.kind == "restart", Self.first[name] == nil { state = nil }
        if event.kind == "state", event.text("code") == "start" { state = nil }
        if event.kind == "learn" { held[event.text("item") ?? ""] = event.text("value") }
        // Values written concurrently stand beside each other until somebody chooses. A set of the same key is none of them.
        let isOpen = held.values.contains { $0.split(separator: " and ").count { !$0.hasPrefix("{") } > 1 }
        guard let next = Self.next(name, event, state, hasDecided, isOpen) ?? Self.next(name, after: past, state, run)
        else { continue }
        hasDecided = hasDecided || next == "decided"
        if event.time >= run.begin {
          steps.append(Step(node: node + (group ?? ""), from: event.kind == "restart" ? nil : state, to: next))
        }
        state = next
      }
    }
  }

  /// Each node once for every group in which it has a role; without groups, once.
  static func replicas(in run: NaiveRun) -> [(node: String, group: String?)] {
    let hosted = run.nodes.flatMap { node in
      Set(run.grouped.filter { $0.node == node && $0.kind == "state" }.compactMap { $0.text("group") }).map {
        (node, Optional($0))
      }
    }
    return hosted.isEmpty ? run.nodes.map { ($0, nil) } : hosted
  }

  /// Where it takes all that a node has done since its start.
  private static func next(_ name: String, after past: [NaiveRun.Event], _ state: String?, _ run: NaiveRun) -> String? {
    let event = past[past.count - 1]
    let type = event.number("message").flatMap { run.messages[$0]?.type }
    var next = state
    switch name {
    case "swim" where ["note", "detect", "restart"].contains(event.kind):
      let words = run.nodes.compactMap { peer in
        past.last { $0.text("key") ?? $0.text("suspect") == peer }?.text("code")
      }
      let suspects = words.contains("silence") || words.contains("hears-suspected")
      next = words.contains { $0.hasSuffix("-dead") } ? "excluding" : suspects ? "suspecting" : "trusting"
    case "quorum-store" where ["request", "response", "restart"].contains(event.kind):
      let lines = Dictionary(grouping: past.filter { ["request", "response"].contains($0.kind) }) {
        $0.number("number")
      }
      let open = Set(lines.values.compactMap { $0.last?.text("function") })
      next = open.isEmpty ? "idle" : open == ["read"] ? "reading" : "writing"
    case "plumtree":
      if event.text("code") == "grafts" { return "grafting" }
      if event.kind == "timer", event.text("phase") == "set", state != "grafting" { next = "waiting" }
      next = ["learn": "informed", "restart": "ignorant"][event.kind] ?? next
    case "hyparview":
      if event.kind == "restart" { next = "new" }
      if event.kind == "send", type == "JOIN", state == "new" { next = "joining" }
      if event.kind != "drop", type == "CONNECT", state != "repairing" { next = "joined" }
      next = ["drops": "repairing", "replaces": "joined"][event.text("code")] ?? next
    case "total-order":
      if event.kind == "request" || event.kind == "receive" && type == "command" || event.text("code") == "holds-back" {
        next = "holding back"
      }
      if event.kind == "restart" || ["delivers", "reorders"].contains(event.text("code")) { next = "idle" }
    case "nakamoto" where event.kind == "append":
      // A block is named after its miner.
      let times = run.events("append").filter { $0.text("value") == event.text("value") }.map(\.time)
      if event.text("value")?.hasPrefix(event.node ?? "") == true, times.first == event.time {
        return "on its own block"
      }
      return past.dropLast().last?.kind == "receive" ? "following" : nil
    default: break
    }
    return next == state ? nil : next
  }

  /// Of PBFT.
  private static func replica(_ event: NaiveRun.Event, _ state: String?) -> String? {
    switch (event.kind, event.text("code") ?? event.text("type")) {
    case ("state", "start"), ("state", "new-view"): event.text("role") == "leader" ? "primary" : "backup"
    case ("state", "gives-up-the-view"): state == "primary" ? "changing view" : nil
    case ("note", "asks-for-view"), ("note", "gives-up"): "changing view"
    case ("send", "view-change"): state == "backup" ? "changing view" : nil
    default: nil
    }
  }

  /// Of CASPaxos.
  private static func proposer(_ event: NaiveRun.Event, _ state: String?) -> String? {
    switch (event.kind, event.text("code") ?? event.text("type")) {
    case ("decide", _): state == "idle" ? nil : "idle"
    case ("note", "outbid"): "idle"
    case ("note", "retries"): state == "idle" ? nil : "preparing"
    case ("send", "prepare"): state == "idle" ? "preparing" : nil
    case ("send", "accept"): state == "preparing" ? "proposing" : nil
    default: nil
    }
  }

  /// Of Fast Paxos.
  private static func acceptor(_ event: NaiveRun.Event, _ state: String?) -> String? {
    if event.kind == "decide" { return "decided" }
    guard event.kind == "send", state != "decided" else { return nil }
    let next = ["prepare": "promised", "promise": "promised", "accepted": "accepted"][event.text("type") ?? ""]
    return next == state ? nil : next
  }

  private static func next(
    _ name: String, _ event: NaiveRun.Event, _ state: String?, _ hasDecided: Bool, _ isOpen: Bool
  ) -> String? {
    switch (name, event.kind) {
    case ("raft", "state"), ("multi-paxos", "state"), ("multi-raft", "state"), ("spanner", "state"): event.text("role")
    // Whoever asks for pre-votes again says nothing of its role.
    case ("raft", "timer"), ("multi-raft", "timer"): state == "pre-candidate" ? state : nil
    case ("pbft", _): replica(event, state)
    case ("caspaxos", "restart"), ("byzantine-generals", "restart"), ("chandy-lamport", "restart"):
      state == first[name] ? nil : first[name]
    case ("caspaxos", _): proposer(event, state)
    case ("fast-paxos", _): acceptor(event, state)
    case ("chandy-lamport", "note"): ["records": "recording", "total": "done"][event.text("code")]
    case ("chandy-lamport", "send"): event.text("type") == "report" ? "done" : nil
    case ("reliable-broadcast", "send"):
      switch event.text("type") {
      case "echo": state == "waiting" ? "echoed" : nil
      case "ready": state == "waiting" || state == "echoed" ? "ready" : nil
      default: nil
      }
    case ("reliable-broadcast", "decide"): "delivered"
    // Every round that begins counts.
    case ("ben-or", "state"): state == "undecided" ? "undecided" : nil
    case ("ben-or", "decide"): "decided"
    case ("byzantine-generals", "decide"): event.text("value") == "attack" ? "attacking" : "retreating"
    case ("bully", "state"): event.text("role") == "leader" ? "coordinator" : event.text("role")
    case ("chang-roberts", "state"):
      switch event.text("role") {
      case "leader": "winner"
      case "follower": "member"
      case let role: role
      }
    case ("paxos", "state"):
      switch event.text("role") {
      case "candidate": "preparing"
      case "leader": "proposing"
      default: event.text("code") == "decided" ? nil : hasDecided ? "decided" : "idle"
      }
    case ("paxos", "decide"): hasDecided ? nil : "decided"
    case ("two-phase-commit", "send"), ("paxos-commit", "send"):
      event.text("type") == "prepared" && state == "working" ? "prepared" : nil
    case ("paxos-commit", "note"): event.text("code") == "takes-over" ? "taking over" : nil
    case ("paxos-commit", "restart"): state == "taking over" ? "working" : nil
    case ("nakamoto", "truncate"): "following"
    case ("failure-detector", "detect"): "suspecting"
    case ("failure-detector", "note"): event.text("code") == "trusts" ? "trusting" : nil
    case ("failure-detector", "send"), ("failure-detector", "timer"):
      state != nil ? nil : event.node == "A" ? "beating" : "trusting"
    case ("two-phase-commit", "decide"), ("paxos-commit", "decide"):
      event.text("value") == "commit" ? "committed" : "aborted"
    case ("zab-ensemble", "state"):
      ["pre-candidate": "looking", "follower": "following", "candidate": "discovering", "leader": "leading"][
        event.text("role")]
    case ("viewstamped", "state"):
      ["pre-candidate": "recovering", "follower": "backup", "candidate": "changing view", "leader": "primary"][
        event.text("role")]
    case ("lease-lock", "state"): event.text("role") == "leader" ? "leading" : "waiting"
    case ("three-phase-commit", "send"):
      switch (state, event.text("type")) {
      case ("working", "yes"), ("working", "canCommit"): "uncertain"
      case ("uncertain", "ack"), ("uncertain", "preCommit"): "precommitted"
      default: nil
      }
    case ("three-phase-commit", "decide"): event.text("value") == "commit" ? "committed" : "aborted"
    case ("gossip", "learn"): state == "infective" ? nil : "infective"
    case ("direct-mail", "learn"): state == "informed" ? nil : "informed"
    case ("gossip", "retire"): "removed"
    case ("attested-gossip", "note"): state == "trusting" ? "warned" : nil
    case ("attested-gossip", "detect"): state == "convinced" ? nil : "convinced"
    case ("store", "learn"), ("crdt", "learn"):
      (state == "in conflict") == isOpen && state != "as at first" ? nil : isOpen ? "in conflict" : "updated"
    default: nil
    }
  }
}
