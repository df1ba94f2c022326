import Timelines

extension Session {
  /// Within what time nodes notice one after the other what they all notice.
  static let moment: Int64 = 50_000

  /// Tells what nodes were while their own lines do not say it, from what the others hold for their leader.
  ///
  /// A node that others follow leads. One that so many do not follow that no majority is left to elect it does not. Of any other one
  /// nothing is known. A node may have held on to its lead for longer than others followed it.
  mutating func inferLeaders() {
    guard options.infersLeaders, !isOrder, !indices(of: .role).isEmpty else { return }
    let isComplete = areComplete()
    var views = nodes.names.indices.flatMap { self.views(of: $0, isComplete: isComplete) }
    for node in nodes.names.indices where lives[node].first != .max || !links[node].isEmpty {
      views += isolations(of: node, in: links[node])
    }
    // What a node is that is back without a line of its own has to be said anew.
    for fault in faults where fault.kind == .restart && fault.node.map({ fault.time < lives[$0].first }) ?? false {
      views.append(View(time: fault.time, earliest: fault.time, observer: nil, belief: .unseen))
    }
    // A node's views of one time stay in order.
    views = views.sorted { $0.time < $1.time }
    let hasCandidates = indices(of: .role, .timeout).contains {
      drafts[$0].kind == .timeout || [Role.candidate.word, Role.preCandidate.word].contains(drafts[$0][.role])
    }
    var court = Court(nodes: nodes.names.count, needsMajority: hasCandidates, hasVotes: mapping.hasVotes)
    var untold = nodes.names.indices.map { Untold(of: $0, in: self, isComplete: isComplete) }
    let (down, downtimes) = (outages(), nodes.names.indices.map { Downtime(of: $0, in: self) })
    /// For each node the draft of its last standing.
    var told: [Int: Int] = [:]
    let firstNew = drafts.count
    var signs: [Int: [Int64]] = [:]
    let begin = earliest()
    if views.first?.time != begin {
      views.insert(View(time: begin, earliest: begin, observer: nil, belief: .unseen), at: 0)
    }
    var place = 0
    while place < views.count {
      let time = views[place].time
      while place < views.count, views[place].time == time {
        court.hear(views[place])
        place += 1
      }
      let leading = untold.indices.filter { node in
        if case .leads = court.standing(of: node) { true } else { untold[node].leadsOn(at: time, isDown: down[node]) }
      }
      for node in untold.indices {
        if time < untold[node].first, downtimes[node].covers(time) {
          untold[node].forget()
          told[node] = nil
          continue
        }
        let isLed = leading.contains { $0 != node }
        guard let standing = untold[node].change(at: time, court.standing(of: node), isLed: isLed, isDown: down[node])
        else {
          continue
        }
        var earliest = min(court.earliest, time)
        // Who led by its own last word may have fallen right after it.
        if told[node] == nil, leading.contains(node), standing == .follows { earliest = min(time, lives[node].last) }
        // Peers that find it gone, and do not say how their connections ended, may have tried before.
        // Nor does a lock show that its holder lives.
        if let last = told[node], drafts[last][.role] == Role.leader.word,
          court.isAlone[node] && ending(at: earliest, links[node]) == nil
            || !mapping.hasVotes && lives[node].last < time
        {
          let own = signs[node] ?? signsOfLife(of: node)
          signs[node] = own
          let proof = own[..<own.partitioningIndex { $0 >= time }].last ?? .min
          earliest = min(earliest, max(proof, drafts[last].time))
        }
        if let last = told[node], drafts[last][.role] == Role.leader.word {
          earliest = max(earliest, lastAppend(of: node, from: earliest, before: time) ?? earliest)
        }
        // Others notice one after the other: what nothing told for a moment, the next line does.
        var latest = time
        if let last = told[node], drafts[last][.role] == Role.unknown.word, time - drafts[last].time <= Self.moment {
          drafts[last].isDropped = true
          earliest = min(earliest, drafts[last].time)
          // The first heartbeat that is printed is no takeover.
          if drafts[last].time == begin, case .leads = standing { latest = begin }
        }
        told[node] = add(standing, of: node, from: earliest, to: latest)
      }
    }
    for (node, last) in told.sorted(by: { $0.key < $1.key }) where drafts[last][.role] == Role.leader.word {
      // Others may have followed it for longer than it led: its first own line ends that at the latest.
      guard let end = untold[node].end, end > drafts[last].time else { continue }
      let proof = lastAppend(of: node, from: drafts[last].time, before: end) ?? drafts[last].time
      _ = add(.follows, of: node, from: proof, to: end - 1)
    }
    for index in firstNew..<drafts.count { sequences[drafts[index].node].append(index) }
    sortSequences()
    endUnseenReigns()
    sortSequences()
    orderHandovers()
    boundLastLeads()
  }

  /// Others tell of a new leader with the stamp of a whole second, in which the old one says that it gives up: that was first.
  private mutating func orderHandovers() {
    let roles = indices(of: .role)
    guard roles.contains(where: { drafts[$0].source == .none }) else { return }
    let logged = roles.map { drafts[$0] }.filter { $0.source != .none }
    let printed = Dictionary(grouping: logged, by: \.node).mapValues { $0.sorted { $0.time < $1.time } }
    for index in roles where drafts[index].source == .none && drafts[index][.role] == Role.leader.word {
      let (node, time) = (drafts[index].node, drafts[index].time)
      let ends = printed.compactMap { other, own -> Int64? in
        let next = own.partitioningIndex { $0.time >= time }
        guard other != node, (1..<own.count).contains(next), own[next - 1][.role] == Role.leader.word,
          own[next][.role] != Role.leader.word, own[next].time - time < own[next].resolution
        else { return nil }
        return own[next].time + 1
      }
      guard let end = ends.max() else { continue }
      drafts[index].time = end
      drafts[index].fields[.bounds] = .between(time, end)
    }
    sortSequences()
  }

  /// Whether nobody was there before the logs begin: every process starts in its own, and no other tells of one that was there before.
  func areComplete() -> Bool {
    // Where nodes do not say whom they follow, one that starts long after most logs begin may have led them unmentioned.
    let most = lives.map(\.first).sorted().dropFirst(lives.count / 2).first ?? .max
    return lives.indices.allSatisfy { node in
      guard lives[node].first != .max else { return true }
      let first = sequences[node].first { !drafts[$0].isDropped && [.start, .role].contains(drafts[$0].kind) }
      guard let first, drafts[first].kind == .start else { return false }
      if !mapping.tellsOfLeaders, most != .max, drafts[first].time - most > Self.minimumSilence { return false }
      return firstTold(of: node) == nil
    }
  }

  /// When others first told of a process that its own log does not have, because it begins later: that they reach it, hear from it or
  /// follow it.
  func firstTold(of node: Int) -> Int64? { signsOfLife(of: node, before: lives[node].first - Life.silence).first }

  /// The times in a stretch at which others reach a node, hear from it or follow it, in order. O(drafts in the stretch).
  func signsOfLife(of node: Int, after start: Int64 = .min, before end: Int64 = .max) -> [Int64] {
    let mentions = sequences.flatMap { own in
      let first = own.partitioningIndex { drafts[$0].time > start }
      let stretch = own[first..<own[first...].partitioningIndex { drafts[$0].time >= end }]
      return drafts.select([.receive, .leader, .link], among: stretch).filter { drafts[$0].peer == node }
    }
    return mentions.lazy.map { drafts[$0] }.filter { draft in
      guard draft.node != node else { return false }
      switch draft.kind {
      case .receive: return true
      case .leader: return draft[.change] != "lost" && !isRepeated(draft)
      case .link: return draft[.state] != "down" && draft[.stale] != "true"
      default: return false
      }
    }.map(\.time).sorted()
  }

  /// Whether a node only says again whom it follows: it does so until the lock of a dead leader has run out.
  private func isRepeated(_ view: Draft) -> Bool {
    guard let last = lastView(of: view.node, before: view.time) else {
      // It may have said so before its log begins.
      return view.term == nil && view[.change] == "changed" && !hasStarted(view.node, by: view.time)
    }
    return last.peer == view.peer && last.term == view.term && last[.change] != "lost"
  }

  private func hasStarted(_ node: Int, by time: Int64) -> Bool {
    sequences[node].lazy.prefix { drafts[$0].time <= time }.contains { drafts.kind(at: $0) == .start }
  }

  /// The last line before `time` in which the running process of a node says whom it follows, or that it has lost it.
  func lastView(of node: Int, before time: Int64) -> Draft? {
    let earlier = sequences[node][..<sequences[node].partitioningIndex { drafts[$0].time >= time }]
    let last = earlier.last { drafts[$0].kind == .leader || drafts[$0].kind == .start }
    return last.flatMap { drafts[$0].kind == .leader ? drafts[$0] : nil }
  }

  /// Puts it at the end of the stretch in which it came to be: others notice late. It is in no sequence yet, for these are searched
  /// meanwhile.
  private mutating func add(_ standing: Standing, of node: Int, from earliest: Int64, to time: Int64) -> Int {
    var draft = Draft(kind: .role, node: node, time: time, source: .none)
    draft.provenance = .inferred
    if earliest < time { draft.fields[.bounds] = .between(earliest, time) }
    switch standing {
    case .leads(let term):
      draft.values = [.role: Role.leader.word, .reason: "others say so"]
      draft.term = term
    case .follows: draft.values = [.role: Role.follower.word, .reason: "no majority follows it"]
    case .unknown: draft.values = [.role: Role.unknown.word, .reason: "no line tells what it is"]
    }
    drafts.append(draft)
    return drafts.count - 1
  }

  /// When in a stretch a node's own lines last show that it tells others what to append, and so holds itself for the leader. O(drafts in it).
  private func lastAppend(of node: Int, from start: Int64, before end: Int64) -> Int64? {
    let earlier = sequences[node][..<sequences[node].partitioningIndex { drafts[$0].time >= end }].reversed()
    let stretch = earlier.lazy.map { drafts[$0] }.prefix { $0.time >= start }
    return stretch.first { $0.kind == .send && leader(by: $0) == node }?.time
  }

  /// A leader whose log ends before another one is elected may lead on, or be gone: nothing says so. The same is true of one that leads by
  /// what others say, while its own lines say nothing.
  private mutating func endUnseenReigns() {
    let roles = indices(of: .role)
    let reigns = roles.filter { drafts[$0].values[.role] == Role.leader.word }.map { drafts[$0] }
    let byTime = reigns.map { (time: $0.time, node: $0.node, term: $0.term ?? 0) }.sorted { $0.time < $1.time }
    var times = [[Int64]](repeating: [], count: nodes.names.count)
    for index in roles { times[drafts[index].node].append(drafts[index].time) }
    for node in times.indices { times[node].sort() }
    let stops = drafts(of: .stop, .stopping)
    var ends: [Draft] = []
    for reign in reigns where lives[reign.node].first != .max {
      guard reign.term != nil || reign.provenance == .inferred,
        let next = byTime[byTime.partitioningIndex { $0.time > reign.time }...]
          .first(where: { $0.node != reign.node && $0.term > reign.term ?? 0 })?.time,
        lives[reign.node].last < next || reign.provenance == .inferred,
        case let end = times[reign.node].first(atLeast: reign.time + 1) ?? .max, end > next,
        lastAppend(of: reign.node, from: next, before: end) == nil,
        !faults.contains(where: { $0.node == reign.node && $0.time >= reign.time && $0.time <= next }),
        !stops.contains(where: { $0.node == reign.node && $0.time >= reign.time && $0.time <= next })
      else { continue }
      var draft = Draft(kind: .role, node: reign.node, time: next, source: .none)
      draft.values = [.role: Role.follower.word, .reason: "others follow another by now"]
      draft.provenance = .inferred
      draft.fields[.bounds] = .between(reign.time, next)
      ends.append(draft)
    }
    for draft in ends { _ = append(draft) }
  }
}

// MARK: What nodes hold for their leader

extension Session {
  /// Whom a node follows.
  enum Belief: Hashable {
    /// No line says it.
    case unseen
    /// Another one or nobody, but not itself.
    case notItself
    case nobody
    case leader(Int, term: Int?)
  }

  /// From when on a node holds something for true.
  struct View {
    var time: Int64
    /// Since when it may have been true.
    var earliest: Int64
    /// Nil where nobody speaks.
    var observer: Int?
    var belief: Belief
    /// Whether all others have lost the observer, or found it again.
    var isAlone: Bool?
    /// Whether its log ends here.
    var hasEnded = false
    /// Whether it has just received a message of the one that it follows.
    var isFirstHand = false
  }

  /// What the lines of a node tell of its leader, from its first to its last.
  private func views(of node: Int, isComplete: Bool) -> [View] {
    guard lives[node].first != .max else { return [] }
    var views = [
      View(time: earliest(), earliest: earliest(), observer: node, belief: isComplete ? .nobody : .unseen)
    ]
    var last = lives[node].first
    var receipt: (peer: Int?, time: Int64)?
    /// When its process started, until it has a role.
    var start: Int64?
    let idle: Belief = mapping.tellsOfLeaders ? .nobody : .unseen
    /// What a line says of the time before it is true since the node spoke last, and of the time before its first line nothing is known.
    func conclude(_ belief: Belief) {
      let (view, first) = (views[views.count - 1], lives[node].first)
      guard view.belief == .unseen else { return }
      if view.time < first {
        views.append(View(time: first, earliest: first, observer: node, belief: belief))
      } else {
        views[views.count - 1].belief = belief
      }
    }
    for index in sequences[node] where !drafts[index].isDropped {
      defer { last = drafts[index].time }
      // These tell nothing of leaders, and may be millions.
      if [.client, .link, .note, .membership, .reason].contains(drafts.kind(at: index)) { continue }
      let draft = drafts[index]
      if draft.kind == .receive { receipt = (draft.peer, draft.time) }
      var belief: Belief?
      switch draft.kind {
      case .start: (belief, start) = (idle, draft.time)
      case .stop: belief = .nobody
      case .timeout:
        // Whoever waits for an election hears nobody.
        conclude(.notItself)
        belief = .nobody
      case .leader where draft[.change] == "lost":
        // It followed another one until it timed out, which may have been gone for long.
        conclude(.notItself)
        belief = .nobody
      case .role:
        defer { start = nil }
        let held = views[views.count - 1].belief
        switch draft[.role] {
        case Role.leader.word: belief = .leader(node, term: draft.term)
        case Role.candidate.word, Role.preCandidate.word:
          // Who stands as soon as it has started has followed nobody.
          conclude(start.map { draft.time - $0 < Self.minimumSilence } == true ? .nobody : .notItself)
          belief = .nobody
        default:
          // Whom it follows now is said in another line, if at all.
          if case .leader(let leader, _) = held, leader != node { break }
          belief = idle
        }
      default: belief = leader(by: draft).map { .leader($0, term: draft.term) }
      }
      // Another process or another role begins, of which what is said later does not hold for the one before it.
      if let belief, belief != views[views.count - 1].belief || belief == .unseen || draft.kind == .start {
        // It follows a new leader since its last line, and may have lost the old one long ago. Who held itself for the leader has
        // missed the election, whenever that was.
        let hasLed = if case .leader(node, _) = views[views.count - 1].belief { true } else { false }
        let earliest = if case .leader = belief, !hasLed { last } else { views[views.count - 1].time }
        let isFirstHand =
          receipt.map { $0.peer != nil && $0.peer == leader(by: draft) && draft.time - $0.time <= Self.moment } ?? false
        views.append(
          View(time: draft.time, earliest: earliest, observer: node, belief: belief, isFirstHand: isFirstHand))
      }
    }
    // When its log has ended, it may lead by now, whomever it followed.
    if lives[node].last < latest() {
      let belief = views[views.count - 1].belief
      views.append(
        View(time: lives[node].last + 1, earliest: lives[node].last, observer: node, belief: belief, hasEnded: true))
    }
    for fault in faults where fault.node == node && (fault.kind == .crash || fault.kind == .stop) {
      views.append(View(time: fault.time, earliest: fault.time, observer: node, belief: .nobody))
    }
    return views
  }

  /// Whom a line makes out to lead: whoever is said to, and whoever tells others what to append (Raft §5.3).
  private func leader(by draft: Draft) -> Int? {
    switch draft.kind {
    case .leader: return draft.peer
    case .send, .receive:
      guard let type = draft[.type], messageClass(type, draft.verdict) == .append else { return nil }
      return draft.kind == .send ? draft.node : draft.peer
    default: return nil
    }
  }

  /// When all others that print had lost a node at once, and when one of them found it again.
  func isolations(of node: Int, in reports: [LinkReport]) -> [View] {
    var lost: [Int: Int64] = [:]
    let witnesses = lives.indices.count { $0 != node && lives[$0].first != .max }
    var views: [View] = []
    for report in reports {
      lost[report.observer] = report.isBroken ? lost[report.observer] ?? report.time : nil
      let isAlone = lost.count == witnesses
      if isAlone != views.last?.isAlone ?? false {
        let earliest = lost.values.min() ?? report.time
        views.append(View(time: report.time, earliest: earliest, observer: node, belief: .unseen, isAlone: isAlone))
      }
    }
    return views
  }
}
