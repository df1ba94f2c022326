import Timelines

/// For how long two nodes could not reach each other, as far as either could tell.
private struct Breach {
  var low: Int
  var high: Int
  var start: Int64
  var end: Int64
  /// When each of the two first had reason to hold the other for gone.
  var lowSince: Int64?
  var highSince: Int64?
}

/// Something that says a link is broken (from the side of `observer`) or whole.
private struct Sign {
  var time: Int64
  var observer: Int
  var peer: Int
  var isBroken: Bool
  /// For a receipt: when it was sent. An old message that arrives proves nothing about a cut that began after it left.
  var sent: Int64?
  /// For a peer that is given up after a silence: when that was said. The cut may have begun a heartbeat after the silence.
  var told: Int64?
  /// When that peer was last heard, where the line says so.
  var heard: Int64?
}

/// A node gives up waiting for its leader, which has been out of its reach for `silence` at least.
private struct Timeout {
  let node: Int
  let time: Int64
  let silence: Int64

  init(_ draft: Draft) { (node, time, silence) = (draft.node, draft.time, draft.silenceOfLeader) }
}

extension Session {
  private static let minimumLength: Int64 = 1_000_000
  /// How long all sides have to hold the others for gone. A process that was halted and wakes up does so for a moment.
  private static let minimumAgreement: Int64 = 500_000
  /// The longest time between two signs of life, in the systems that are known.
  private static let slowestHeartbeat: Int64 = 2_000_000
  /// Of a message between continents.
  private static let slowestFlight: Int64 = 150_000
  private static let lateness: Int64 = 1_000_000
  /// How long nodes may take to report a link that is cut: Erlang's ticks take a minute.
  private static let slowestNotice: Int64 = 60_000_000
  /// For how long a link may stay broken after the network is whole again.
  private static let redialling: Int64 = 4_000_000

  /// Concludes partitions from what both sides of a cut report: broken links, and requests that arrive very late or never.
  ///
  /// One broken link proves nothing (idle links get closed, and a dead peer looks the same), so a cut needs reports from
  /// every side, between nodes that were alive, for a second at least. It is put at the earliest of its signs, which come
  /// seconds after the cut itself, or at the first write of a client that had to cross it and was not done: it began after the last
  /// contact before that, and was over after the last sign of it.
  mutating func inferPartitions() {
    guard options.infersPartitions, !hasFaultFile, nodes.names.count > 1 else { return }
    let outages = outages()
    let signs = signs(outages)
    let breaches = breaches(signs)
    let times = Set(breaches.flatMap { [$0.start, $0.end, $0.lowSince, $0.highSince].compactMap { $0 } }).sorted()
    var cuts: [Cut] = []
    var (waiting, active) = (breaches.sorted { $0.start < $1.start }[...], [Breach]())
    for (place, time) in times.enumerated() {
      while let next = waiting.first, next.start <= time { active.append(waiting.removeFirst()) }
      active.removeAll { $0.end <= time }
      let until = place + 1 < times.count ? times[place + 1] : latest()
      guard let split = split(at: time, active, outages), until > time else { continue }
      // Who is about to stop loses all others, and then says nothing any more.
      let downs = split.sides.joined().compactMap { outages[$0].start(after: time) }
      let agreement = min(until, downs.min() ?? until) - time
      if let open = cuts.last, open.sides == split.sides, time <= open.end + Self.minimumLength {
        cuts[cuts.count - 1].end = until
        cuts[cuts.count - 1].agreement += agreement
      } else if let open = cuts.last, let sides = open.sides(joinedWith: split.sides),
        firstContact(across: open, signs, until: time) == nil
      {
        // A node has fallen or has come, or its log has begun: that heals nothing.
        cuts[cuts.count - 1] = Cut(sides: sides, start: open.start, end: until, agreement: open.agreement + agreement)
      } else {
        let start = max(split.start, cuts.last?.end ?? .min)
        cuts.append(Cut(sides: split.sides, start: start, end: until, agreement: agreement))
      }
    }
    cuts.removeAll { $0.end - $0.start < Self.minimumLength || $0.agreement < Self.minimumAgreement }
    guard !cuts.isEmpty else { return }
    let writes = clientWrites()
    let timeouts = indices(of: .timeout).map { Timeout(drafts[$0]) }.filter { $0.silence > 0 }.sorted {
      $0.time < $1.time
    }
    let longest = timeouts.map(\.silence).max() ?? 0
    let unheard = unheardElections(outages)
    for (place, cut) in cuts.enumerated() {
      let next = place + 1 < cuts.count ? cuts[place + 1].start : latest()
      let near = timeouts[timeouts.partitioningIndex { $0.time >= cut.start - Self.redialling }...]
        .prefix { $0.time - longest < cut.start }
      let elections = unheard[unheard.partitioningIndex { $0.time >= cut.start - Self.slowestNotice }...]
        .prefix { $0.time < cut.start }.filter(cut.separates)
      add(
        cut, signs, writes, missed: lossesOfLeader(across: cut, Array(near), outages) + elections.map(\.time),
        overBy: firstContact(across: cut, signs, until: next) ?? next)
    }
  }

  /// When something first crossed a cut from its end on.
  private func firstContact(across cut: Cut, _ signs: [Sign], until last: Int64) -> Int64? {
    signs[signs.partitioningIndex { $0.time >= cut.end }...].lazy.prefix { $0.time <= last }
      .first { !$0.isBroken && cut.separates($0) }?.time
  }

  private struct Cut {
    var sides: [[Int]]
    var start: Int64
    var end: Int64
    /// For how long all sides reported it at once.
    var agreement: Int64

    func separates(_ sign: Sign) -> Bool {
      let (one, other) = (
        sides.firstIndex { $0.contains(sign.observer) }, sides.firstIndex { $0.contains(sign.peer) }
      )
      return one != nil && other != nil && one != other
    }

    /// Its sides with those who are on them in `others`; nil unless each of those has nodes of just one of its own, and each of another.
    func sides(joinedWith others: [[Int]]) -> [[Int]]? {
      let partners = sides.map { side in others.indices.filter { !Set(side).isDisjoint(with: others[$0]) } }
      guard partners.allSatisfy({ $0.count == 1 }), partners.joined().sorted() == Array(others.indices) else {
        return nil
      }
      return zip(sides, partners).map { Set($0 + others[$1[0]]).sorted() }.sorted {
        ($0.count, $0[0]) < ($1.count, $1[0])
      }
    }
  }

  /// `missed` is by when leaders beyond it were out of reach, and `overBy` by when it was over at the latest.
  private mutating func add(_ cut: Cut, _ signs: [Sign], _ all: ClientWrites, missed: [Int64], overBy: Int64) {
    let (first, end) = (
      signs.partitioningIndex { $0.time >= cut.start }, signs.partitioningIndex { $0.time >= cut.end }
    )
    let writes = writes(of: all, across: cut.sides, before: cut.start)
    let heard =
      signs[..<first].last { !$0.isBroken && cut.separates($0) }.map { $0.sent ?? $0.time }
      ?? beginning(ofCutAt: cut.start)
    let reported = signs[first...].prefix { $0.time <= cut.start + Self.slowestHeartbeat }.filter(cut.separates)
      .compactMap(\.heard).min().flatMap { $0 < missed.reduce(cut.start, min) ? $0 : nil }
    let contact = max(heard, writes.lastDone ?? .min, reported ?? .min)
    let before = faults.last { $0.kind == .heal }?.time ?? .min
    let stuck = writes.firstStuck.flatMap { $0.lowerBound > max(contact, before) ? $0 : nil }
    let missed = missed.filter { $0 > max(contact, before) }.min() ?? .max
    let start = min(stuck?.lowerBound ?? cut.start, missed)
    // No sign is told before its time, so that those after the first one and a heartbeat are not the first to be.
    let opening = signs[first...].first { $0.isBroken && cut.separates($0) }?.time ?? cut.start
    let told = signs[first...].prefix { $0.time <= opening + Self.slowestHeartbeat }
      .filter { $0.isBroken && cut.separates($0) }.map { min($0.told ?? $0.time, $0.time + Self.slowestHeartbeat) }
    faults.append(
      Fault(
        kind: .partition, time: start,
        bounds: contact...min(stuck?.upperBound ?? max(start, told.min() ?? start), missed),
        reason: stuck == nil ? "both sides report it" : "both sides report it; a write was not done",
        provenance: .inferred, sides: cut.sides))
    guard cut.end < latest() else { return }
    // Connections are dialled anew after a second, two and four (RFC 6298): what fails may do so because of an earlier loss.
    let last = max(
      cut.start, (signs[..<end].last { $0.isBroken && cut.separates($0) }?.time ?? cut.start) - Self.redialling)
    faults.append(
      Fault(
        kind: .heal, time: cut.end, bounds: last...max(cut.end, overBy), reason: "first contact", provenance: .inferred)
    )
  }

  /// Since when there can have been a cut that nothing is seen to cross before it: since all nodes run, or else since before the logs.
  private func beginning(ofCutAt start: Int64) -> Int64 {
    areComplete() ? lives.map(\.first).filter { $0 < start }.max() ?? earliest() : earliest()
  }

  /// By when the cut was there, for each node that timed out on a running leader beyond it just before the first other sign.
  private func lossesOfLeader(across cut: Cut, _ timeouts: [Timeout], _ outages: [[(start: Int64, end: Int64)]])
    -> [Int64]
  {
    timeouts.compactMap { timeout in
      let since = timeout.time - timeout.silence
      guard since < cut.start, cut.start - timeout.time <= Self.redialling,
        let view = lastView(of: timeout.node, before: timeout.time), view[.change] != "lost", let leader = view.peer,
        cut.separates(Sign(time: since, observer: timeout.node, peer: leader, isBroken: true)),
        !outages[leader].meets(from: since, to: timeout.time)
      else { return nil }
      return since
    }
  }

  /// When a node set out to lead, and the leader of an older term ran and did not hear of it for a second; in order of time.
  private func unheardElections(_ outages: [[(start: Int64, end: Int64)]]) -> [Sign] {
    let leads = sequences.indices.flatMap { node -> [(node: Int, term: Int, from: Int64, to: Int64)] in
      let changes = indices(of: .role, .start, on: node).map { drafts[$0] }
      return changes.indices.compactMap { place in
        guard changes[place][.role] == Role.leader.word, let term = changes[place].term else { return nil }
        // Its requests have left before it leads, whether or not a line says so.
        let first =
          place > 0 && changes[place - 1].term == term && changes[place - 1][.role] == Role.candidate.word
          ? place - 1 : place
        let end = place + 1 < changes.count ? changes[place + 1].time : lives[node].last
        return (node, term, (changes[first].latest ?? changes[first].time) - 1, end)
      }
    }.sorted { ($0.from, $0.node) < ($1.from, $1.node) }
    return zip(leads, leads.dropFirst()).compactMap { old, new in
      let late = new.from + Self.lateness
      guard old.term < new.term, late < min(old.to, new.to), !outages[old.node].meets(from: new.from, to: late) else {
        return nil
      }
      return Sign(time: new.from, observer: new.node, peer: old.node, isBroken: true)
    }
  }

  /// By when the last message had left of which a report of a broken link tells. Nil where its node has taken a role
  /// about then: a new leader counts from its election, whether it has heard the peer or not.
  private func lastContact(toldBy report: Draft) -> Int64? {
    guard let silence = report[.heard].flatMap({ DurationReader.read($0, bareUnit: 0.001) }) else { return nil }
    let (sent, own) = (report.time - silence - Self.slowestFlight, sequences[report.node])
    let since = own[own.partitioningIndex { drafts[$0].time >= sent }...].prefix {
      drafts[$0].time < min(report.time, sent + 2 * Self.slowestFlight)
    }
    return since.contains { drafts[$0].kind == .role } ? nil : sent
  }

  /// The signs in time order.
  private func signs(_ outages: [[(start: Int64, end: Int64)]]) -> [Sign] {
    func isOut(_ node: Int, _ time: Int64, margin: Int64 = 0) -> Bool {
      outages[node].meets(from: time - margin, to: time)
    }
    var signs: [Sign] = []
    let links = indices(of: .link)
    signs.reserveLargePages(for: links.count + 2 * parcels.count)
    for index in links {
      let draft = drafts[index]
      guard let peer = draft.peer, peer != draft.node else { continue }
      let isBroken = draft[.state] == "down"
      if isBroken, isOut(peer, draft.time) || isOut(draft.node, draft.time) { continue }
      // A peer that is given up has been silent for a while.
      signs.append(
        Sign(
          time: isBroken ? draft.since : draft.time, observer: draft.node, peer: peer, isBroken: isBroken,
          told: draft.time, heard: isBroken ? lastContact(toldBy: draft) : nil))
    }
    for index in parcels.indices where parcels[index].source != parcels[index].target {
      let (source, target) = (parcels[index].source, parcels[index].target)
      let sent = parcels[index].send.map { (time: drafts[$0].time, provenance: drafts[$0].provenance) }
      let received = parcels[index].receive.map { drafts[$0].time }
      if let received {
        signs.append(
          Sign(time: received, observer: target, peer: source, isBroken: false, sent: sent?.time))
      }
      guard let sent, sent.provenance == .logged, !isOut(target, sent.time, margin: 1_000_000),
        !isOut(source, sent.time, margin: 1_000_000),
        received.map({ $0 - sent.time > Self.lateness })
          // What comes after the end of a log is not printed in it.
          ?? (parcels[index].messageClass == .ask && lives[target].last > sent.time)
      else { continue }
      signs.append(Sign(time: sent.time, observer: source, peer: target, isBroken: true))
    }
    signs.sort { ($0.time, $0.isBroken ? 0 : 1, $0.observer) < ($1.time, $1.isBroken ? 0 : 1, $1.observer) }
    return signs
  }

  private func breaches(_ signs: [Sign]) -> [Breach] {
    var open: [Int: Breach] = [:]
    var closed: [Breach] = []
    let count = nodes.names.count
    for sign in signs {
      let (low, high) = (min(sign.observer, sign.peer), max(sign.observer, sign.peer))
      let key = low * count + high
      if sign.isBroken {
        var breach = open[key] ?? Breach(low: low, high: high, start: sign.time, end: .max)
        if sign.observer == low { breach.lowSince = breach.lowSince ?? sign.time }
        if sign.observer == high { breach.highSince = breach.highSince ?? sign.time }
        open[key] = breach
      } else if var breach = open[key] {
        if let sent = sign.sent, sent < breach.start, sign.time - breach.start < Self.lateness { continue }
        breach.end = sign.time
        open[key] = nil
        closed.append(breach)
      }
    }
    for key in open.keys.sorted() {
      guard var breach = open[key] else { continue }
      breach.end = latest()
      closed.append(breach)
    }
    return closed
  }

  /// How the living nodes fall apart at `time` by the breaches that last then, and since when; nil when they hold together or only one side says so.
  private func split(
    at time: Int64, _ active: [Breach], _ outages: [[(start: Int64, end: Int64)]]
  ) -> (sides: [[Int]], start: Int64)? {
    guard !active.isEmpty else { return nil }
    let alive = nodes.names.indices.filter { node in
      lives[node].first != .max && !outages[node].covers(time)
    }
    var side: [Int: Int] = [:]
    var sides: [[Int]] = []
    for node in alive where side[node] == nil {
      var members = [node]
      side[node] = sides.count
      var place = 0
      while place < members.count {
        let member = members[place]
        for other in alive where side[other] == nil {
          let isCut = active.contains { ($0.low, $0.high) == (min(member, other), max(member, other)) }
          if isCut { continue }
          side[other] = sides.count
          members.append(other)
        }
        place += 1
      }
      sides.append(members.sorted())
    }
    guard sides.count > 1 else { return nil }
    var reporting = Set<Int>()
    var start = Int64.max
    for breach in active {
      guard let low = side[breach.low], let high = side[breach.high], low != high else { continue }
      if let since = breach.lowSince, since <= time { reporting.insert(low) }
      if let since = breach.highSince, since <= time { reporting.insert(high) }
      start = min(start, breach.start)
    }
    guard reporting.count == sides.count else { return nil }
    return (sides.sorted { ($0.count, $0[0]) < ($1.count, $1[0]) }, start)
  }
}
