import Timelines

/// The last pass: brings the events of all nodes into one order and writes the timeline.
///
/// The order keeps that of every node and puts no receipt before its send. Stamps are cut to their unit, so a receipt can
/// be stamped up to one unit before its send; such events move later, never earlier.
struct Assembly {
  enum Action {
    case draft(Int)
    case fault(Int)
    case drop(Int)
  }

  struct Item {
    var time: Int64
    var action: Action
  }

  let session: Session
  var report: ImportReport
  var timeline: Timeline
  private(set) var origin: Int64 = 0
  private var queues: [[Item]] = []
  private var heads: [Int] = []
  private var clocks: [Int64] = []
  /// When each parcel was sent, once its send is written, and its number in the timeline.
  var sentAt: [Int64?]
  var messageIDs: [MessageID?]
  var trackers: [NodeTracker]
  var leaders: [Int: Int] = [:]
  /// The unit of the coarsest stamps, in microseconds; 1 where all tell at least milliseconds.
  private(set) var coarsest: Int64 = 1
  /// By when the last of those with coarse stamps has happened.
  private var latestOfCoarse = Int64.min
  /// For each request of the import its number in the timeline, once it is written, and how many are.
  var requests: [Int?]
  var requestCount = 0
  var operations = OperationNumbers()
  var openPartitions: [Int] = []
  /// The longest time by which a receipt had to be moved, by receiver and sender.
  private var skews: [[Int]: Int64] = [:]

  /// What has been written about a node so far.
  struct NodeTracker {
    /// In the word of the timeline file.
    var role: String?
    /// Whether that is only what others say of it.
    var isHearsay = false
    var term: Term?
    var isDown = false
    var isPaused = false
    var hasStarted = false
    /// What the lines before it say of the node's next state.
    var grounds = Grounds()
    var membership: Membership?
    var links: [Int: Bool] = [:]
    /// Whom it follows, and since which term.
    var leader: (name: String, term: Int?)?
  }

  /// Why a node enters a state.
  struct Grounds {
    var reason = ""
    var code = ""
    var peer: NodeID?
    var because: MessageID?

    /// Adds what a line says. A reason in words takes the place of what was known, one without adds what was not.
    mutating func add(_ draft: Draft, _ message: MessageID?) {
      var other = Grounds(reason: draft[.text] ?? "", code: draft.fields[.code]?.text ?? "")
      other.peer = draft.fields[.peer]?.nodes.first
      other.because = message
      if draft[.text] != nil { self = other } else { fill(from: other) }
    }

    /// Takes the grounds of `other` when there are none here: they belong together.
    mutating func fill(from other: Grounds) {
      guard code.isEmpty, peer == nil, because == nil else { return }
      (code, peer, because) = (other.code, other.peer, other.because)
    }
  }

  init(_ session: Session) {
    self.session = session
    report = session.report
    timeline = Timeline(nodes: session.nodes.names)
    sentAt = Array(repeating: nil, count: session.parcels.count)
    messageIDs = Array(repeating: nil, count: session.parcels.count)
    trackers = Array(repeating: NodeTracker(), count: session.nodes.names.count)
    requests = Array(repeating: nil, count: session.requestCount)
    timeline.reserveCapacity(events: session.drafts.count + session.faults.count, messages: session.parcels.count)
  }

  /// The timeline of `session` and its report.
  static func assemble(_ session: Session) -> (Timeline, ImportReport) {
    var assembly = Assembly(session)
    assembly.fill()
    assembly.merge()
    assembly.finish()
    return (assembly.timeline, assembly.report)
  }

  /// One queue for each node and one for the network.
  private mutating func fill() {
    var unit: Int64 = 1
    for sequence in session.sequences {
      var queue: [Item] = []
      queue.reserveLargePages(for: sequence.count)
      for index in sequence {
        unit = max(unit, session.drafts[index].resolution)
        if session.drafts[index].isDropped { continue }
        latestOfCoarse = max(latestOfCoarse, session.drafts[index].latest ?? .min)
        queue.append(Item(time: session.drafts[index].time, action: .draft(index)))
      }
      queues.append(queue)
    }
    coarsest = unit > 1_000 ? unit : 1
    queues.append([])
    var others = [[Item]](repeating: [], count: queues.count)
    for (index, fault) in session.faults.enumerated() {
      others[fault.node ?? queues.count - 1].append(Item(time: fault.time, action: .fault(index)))
    }
    for index in session.parcels.indices where session.parcels[index].lost {
      guard let send = session.parcels[index].send else { continue }
      others[queues.count - 1].append(Item(time: session.drafts[send].time + 1_000, action: .drop(index)))
    }
    for queue in queues.indices where !others[queue].isEmpty { queues[queue] = merged(queues[queue], others[queue]) }
    origin = queues.compactMap { $0.first?.time }.min() ?? 0
    origin = min(origin, session.earliest())
    heads = Array(repeating: 0, count: queues.count)
    clocks = Array(repeating: .min, count: queues.count)
  }

  /// What ends a silence stands before the first line after it; what begins one, after the last line before it.
  private func isEarly(_ item: Item) -> Bool {
    guard case .fault(let index) = item.action else { return false }
    return session.faults[index].kind == .restart || session.faults[index].kind == .resume
  }

  /// `queue`, which is in order, with `others` at their times. Of those of one time each early one stands before all that came before it.
  private func merged(_ queue: [Item], _ others: [Item]) -> [Item] {
    let ranked = others.enumerated().map { (item: $1, rank: isEarly($1) ? -1 - $0 : $0) }
    var (merged, rest) = ([Item](), queue[...])
    merged.reserveLargePages(for: queue.count + others.count)
    for (item, rank) in ranked.sorted(by: { ($0.item.time, $0.rank) < ($1.item.time, $1.rank) }) {
      let place = rest.partitioningIndex { rank < 0 ? $0.time >= item.time : $0.time > item.time }
      merged += rest[..<place]
      merged.append(item)
      rest = rest[place...]
    }
    merged += rest
    return merged
  }

  private mutating func merge() {
    while true {
      var best: (queue: Int, time: Int64)?
      var blocked: (queue: Int, time: Int64)?
      for queue in queues.indices where heads[queue] < queues[queue].count {
        let item = queues[queue][heads[queue]]
        // Nothing is ready before its time, and what waits counts only if it is earlier than the best.
        if let best, best.time <= item.time { continue }
        if let ready = readyTime(item, queue) {
          if ready < best?.time ?? .max { best = (queue, ready) }
        } else if item.time < blocked?.time ?? .max {
          blocked = (queue, item.time)
        }
      }
      // Two nodes whose lines wait for each other would wait until nothing else is left.
      if let waiting = blocked, waiting.time < best?.time ?? .max,
        let queue = deadlock(from: waiting.queue) ?? (best == nil ? waiting.queue : nil)
      {
        let written = timeline.events.last.map { $0.time.microseconds + origin } ?? .min
        best = (queue, max(queues[queue][heads[queue]].time, written))
      }
      guard let next = best else { return }
      let item = queues[next.queue][heads[next.queue]]
      heads[next.queue] += 1
      let time = max(next.time, clocks[next.queue])
      clocks[next.queue] = time
      noteSkew(item, time)
      let instant = Instant(microseconds: time - origin)
      switch item.action {
      case .draft(let index): write(session.drafts[index], at: instant, time)
      case .fault(let index): write(session.faults[index], at: instant)
      case .drop(let index): writeDrop(index, at: instant)
      }
    }
  }

  /// One of the queues whose heads wait for each other's sends, to which the head of `queue` leads; nil when one of them can be written.
  private func deadlock(from queue: Int) -> Int? {
    var (place, last, seen) = (queue, queue, Set<Int>())
    while seen.insert(place).inserted {
      // What waits for a send that never comes waits for nothing.
      guard heads[place] < queues[place].count else { return last }
      last = place
      let item = queues[place][heads[place]]
      guard readyTime(item, place) == nil, case .draft(let index) = item.action,
        let parcel = session.drafts[index].message, let send = session.parcels[parcel].send
      else { return nil }
      place = session.drafts[send].node
    }
    return place
  }

  /// When the item can be written; nil while the send of its message has not been.
  private func readyTime(_ item: Item, _ queue: Int) -> Int64? {
    var time = max(item.time, clocks[queue])
    let parcel: Int?
    switch item.action {
    case .draft(let index): parcel = session.drafts.kind(at: index) == .receive ? session.drafts[index].message : nil
    case .drop(let index): parcel = index
    case .fault: parcel = nil
    }
    if let parcel, session.parcels[parcel].send != nil {
      guard let sent = sentAt[parcel] else { return nil }
      time = max(time, sent)
    }
    return time
  }

  private mutating func noteSkew(_ item: Item, _ time: Int64) {
    guard case .draft(let index) = item.action, session.drafts.kind(at: index) == .receive,
      let peer = session.drafts[index].peer, let parcel = session.drafts[index].message, let sent = sentAt[parcel]
    else { return }
    let moved = sent - session.drafts[index].time
    let sendResolution = session.parcels[parcel].send.map { session.drafts[$0].resolution } ?? 1
    guard moved > max(session.drafts[index].resolution, sendResolution) + 5_000 else { return }
    let key = [session.drafts[index].node, peer]
    skews[key] = max(skews[key] ?? 0, moved)
  }

  private mutating func finish() {
    timeline.header.remarks += [session.mapping.remark].compactMap { $0 } + session.remarks
    // Two clocks cannot both be behind the other: then messages were taken for each other.
    for key in skews.keys.sorted(by: { $0.lexicographicallyPrecedes($1) }) where skews[key.reversed()] == nil {
      let length = Elapsed(microseconds: skews[key] ?? 0)
      let text =
        "the clock of \(session.name(key[0])) is at least \(length) behind that of \(session.name(key[1])); its events were moved later"
      report.find(.warning, text)
      timeline.header.remarks.append(text)
    }
    if session.faults.contains(where: { $0.provenance == .inferred }) {
      timeline.header.remarks.append("crashes, pauses and partitions are inferred from what the logs tell")
    }
    timeline.header.title = session.options.title
    timeline.header.system = session.systems.isEmpty ? session.mapping.system : session.systems.joined(separator: ", ")
    timeline.header.dialects = session.mapping.dialect.map { [$0] } ?? []
    timeline.header.source = .imported(format: session.mapping.name, files: session.files)
    timeline.header.settings = session.ownIDs + session.clockSettings
    timeline.header.isOrder = session.isOrder
    timeline.header.origin = session.hasWallClock ? TimeReader.rfc3339(origin) : nil
    // What is stamped with whole seconds may have happened at the end of its second.
    let end = Instant(microseconds: max(0, (session.end ?? max(session.latest(), latestOfCoarse)) - origin))
    timeline.header.end = max(end, timeline.header.end)
  }
}
