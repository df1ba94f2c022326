import Dialects
public import Timelines

/// The first time that anybody knew an entry of the replicated log to be committed.
public struct Commitment: Hashable, Sendable {
  /// Its place in the log, from 1.
  public var index: Int
  /// The entry's own term, perhaps older than that of the leader who committed it; unknown where nothing says it.
  public var term: Term
  /// Empty where the log does not say.
  public var value: LabelID
  /// When ``node`` knew; the others learn of it later.
  public var at: Instant
  /// Who knew it first.
  public var node: NodeID
  /// The nodes whose logs held the entry at that moment, in node order.
  public var holders: [NodeID]
  /// Those of them that were down.
  public var downHolders: [NodeID] = []
  /// How many entries with this value were committed by the end of what is seen, itself included.
  public var copies = 1

  /// A commit by `node`, with nobody down among the `holders`.
  public init(index: Int, term: Term, value: LabelID, at: Instant, node: NodeID, holders: [NodeID] = []) {
    self.index = index
    self.term = term
    self.value = value
    self.at = at
    self.node = node
    self.holders = holders
  }
}

/// What a client asked for, and the answer.
public struct ClientRequest: Hashable, Sendable {
  /// An entry of a replicated log, which no two leaders can have made (Raft §5.3).
  public struct Position: Hashable, Sendable {
    /// Its place in the log, from 1.
    public var index: Int
    /// The term of the leader that made the entry.
    public var term: Term
  }

  /// One time the client asked, or the answer that it got.
  public struct Attempt: Hashable, Sendable {
    /// When the node was asked, or answered.
    public var at: Instant
    /// The node that was asked, or that answered; these may be two, as when a leader has changed.
    public var node: NodeID
    /// Where the node that was asked put it in its log at once; nil when it did not, or when nothing says so.
    public var entry: Position?
    /// How long it had lain at the node by ``at``, because that was paused, busy or writing to its disk.
    public var waited = Elapsed.zero

    /// An attempt of which no entry is known.
    public init(at: Instant, node: NodeID) {
      self.at = at
      self.node = node
    }
  }

  /// How the client itself saw it.
  public struct Wait: Hashable, Sendable {
    /// When it began to want it; the first node is asked later, or never.
    public var from: Instant
    /// When it was told that it is done; nil when it never was.
    public var until: Instant?
    /// When it stopped asking without being told so; nil while it waits, and where it was told.
    public var givenUp: Instant?
    /// Whether it was then sure that nothing is done.
    public var hasFailed = false
  }

  /// What pairs it with its answer; a client that asks again keeps the number.
  public var number: Int
  /// What was asked, in the words of the run: "x=1".
  public var text: LabelID
  /// Every time a node was asked, in order; empty only among ``RunFacts/unheardRequests``.
  public var attempts: [Attempt]
  /// Nil where the run does not tell what the client saw.
  public var wait: Wait?
  /// The first answer that says it is done, otherwise the last one; nil without any.
  public var answered: Attempt?
  /// Whether the answer says that it is done; false without an answer too, though it may be done all the same.
  public var succeeded = false
  /// Whether the last node that was asked was down, and so gave no answer of its own.
  public var foundNodeDown = false
  /// Whether nobody asked for the same under another number.
  public var isOnly = true
  /// What the answer says.
  public var answer: LabelID = .empty
  /// What is to be done with the key, such as `write` or `increment`; nil when not known.
  public var function: LabelID?
  /// The key that is read or written; nil when not known.
  public var key: LabelID?
  /// What is written or added; nil for a read, and when not known.
  public var value: LabelID?
  /// The value that the answer tells.
  public var answerValue: LabelID?

  /// A request without an answer.
  public init(number: Int, text: LabelID, attempts: [Attempt]) {
    self.number = number
    self.text = text
    self.attempts = attempts
  }

  /// The index of the entry with its text that a node commits as it answers; the one that was asked may have passed it on.
  var answeredFrom: Int?

  /// When a node was asked for the first time; where none ever was, when the client began to want it.
  public var at: Instant { attempts.first?.at ?? wait?.from ?? .zero }

  /// When it first reached a node, which may have taken it up later. O(attempts).
  package var arrival: Instant { attempts.lazy.map { $0.at - $0.waited }.min() ?? at }

  /// Since when its client has waited.
  package var begun: Instant { wait?.from ?? arrival }

  /// Whether its client is told of apart from the nodes: ``attempts`` are then arrivals, which may be more or fewer than were sent.
  package var hasCrossedNetwork: Bool { wait != nil }

  /// When its client learnt that it is done; nil where it never did. A node may say so after the client has given up.
  package var confirmed: Instant? { wait.map(\.until) ?? (succeeded ? answered?.at : nil) }

  /// Whether a node said no to its last attempt, and none said yes.
  package var isRefused: Bool {
    guard let answered, !succeeded else { return false }
    return attempts.allSatisfy { $0.at <= answered.at }
  }
}

/// An entry that one node's log held, never committed by anybody, and gave up, for another or for nothing (Raft §5.3).
public struct Overwriting: Hashable, Sendable {
  /// The place in the log that both entries had, from 1.
  public var index: Int
  /// Whose log gave the old entry up.
  public var node: NodeID
  /// When the log gave it up.
  public var at: Instant
  /// What the old entry said; never empty.
  public var old: LabelID
  /// What is put there in that instant; empty where the log only gets shorter, or the new entry says nothing.
  public var new: LabelID
  /// Whether no log holds the old entry at the end, so that nobody can commit it any more.
  public var isGone = false
  /// Whose logs held the old entry just before, this node's among them.
  public var holders: [NodeID] = []

  /// An entry of which it is not known yet who else held it.
  public init(index: Int, node: NodeID, at: Instant, old: LabelID, new: LabelID) {
    self.index = index
    self.node = node
    self.at = at
    self.old = old
    self.new = new
  }
}

/// An entry with a value that was never committed anywhere.
public struct UncommittedEntry: Hashable, Sendable {
  /// The place in the log that it had, from 1.
  public var index: Int
  /// What it says; the same value in another place is another entry.
  public var value: LabelID
  /// When the first log held it.
  public var at: Instant
  /// Every node whose log held it at any time, the first one first.
  public var holders: [NodeID]
  /// When the last of them came to hold it.
  public var lastHeld: Instant

  /// An entry with its `holders`, the first one first; all of them from `at` on, until a later one is added.
  public init(index: Int, value: LabelID, at: Instant, holders: [NodeID]) {
    lastHeld = at
    self.index = index
    self.value = value
    self.at = at
    self.holders = holders
  }
}

/// Follows commands from the client's request to the commit of their entries.
struct CommitTracker {
  private struct Slot: Hashable {
    var index: Int
    var value: LabelID
  }

  private(set) var commitments: [Commitment] = []
  private(set) var requests: [ClientRequest] = []
  /// What clients wanted and no node ever heard of.
  private(set) var unheard: [ClientRequest] = []
  /// By number, in the order in which clients began to want them.
  private var wanted: [(number: Int, operation: Operation, wait: ClientRequest.Wait)] = []
  private var wantOfNumber: [Int: Int] = [:]
  private var overwritten: [Overwriting] = []
  private var entries: [UncommittedEntry] = []
  private var entryOfSlot: [Slot: Int] = [:]
  /// A witness keeps the place and the term of an entry, and not what it says.
  private var entryOfPosition: [ClientRequest.Position: Int] = [:]
  private var committed: Set<Int> = []
  /// Every value that anybody committed: where a rule is broken, more than one for an index.
  private var committedValues: Set<LabelID> = []
  /// By node: up to where its log's values are among them.
  private var collected: [Int]
  private var highest = 0
  private var requestOfNumber: [Int: Int] = [:]
  /// By node: the request that it was asked last, when nothing has happened to it since.
  private var pending: [Int?]
  /// By node and index: the places in `overwritten` of what a `truncate` took, until something is put there.
  private var removed: [[Int: Int]]
  /// By node. What a log lacks as its node comes back, its disk has lost. Only looked up.
  private var restarts: [NodeID: Instant] = [:]
  private var isDown: [Bool]
  private var replay: LogReplay
  private let timeline: Timeline
  /// Whether the commit of an entry commits all before it (Raft §5.3), not that of a slot (Paxos).
  private let isPrefixCommitted: Bool

  init(_ timeline: Timeline, _ dialect: Dialect) {
    self.timeline = timeline
    isPrefixCommitted = !dialect.capabilities.settlesSingly
    replay = LogReplay(timeline, dialect)
    collected = timeline.nodes.map { _ in 0 }
    pending = timeline.nodes.map { _ in nil }
    removed = timeline.nodes.map { _ in [:] }
    isDown = timeline.nodes.map { _ in false }
  }

  mutating func absorb(_ event: Event, _ index: Int) {
    if event.kind == .operation { return want(timeline.operation(ofEvent: index), at: event.time) }
    guard event.node != .network else { return }
    let node = Int(event.node.index)
    switch event.kind {
    case .append: append(event)
    case .truncate: truncate(event)
    case .commit: commit(event)
    case .request: request(event, index)
    case .response: respond(event, index)
    case .crash, .stop: isDown[node] = true
    case .restart: (isDown[node], restarts[event.node]) = (false, event.time)
    default: return
    }
    if event.kind == .append || event.kind == .truncate { replay.follow(event, index, in: timeline) }
  }

  /// Counts what was committed or asked for more than once, and returns the entries that nobody ever committed, and those
  /// among them that were given up for others. Logs that record no commit tell nothing of either.
  mutating func finish() -> (overwritten: [Overwriting], uncommitted: [UncommittedEntry]) {
    let copies = Dictionary(grouping: commitments, by: \.value).mapValues(\.count)
    for index in commitments.indices { commitments[index].copies = copies[commitments[index].value] ?? 1 }
    let askers = Dictionary(grouping: requests, by: \.text).mapValues(\.count)
    for index in requests.indices { requests[index].isOnly = askers[requests[index].text] == 1 }
    joinWaits()
    if commitments.isEmpty, case .imported = timeline.header.source { return ([], []) }
    let lost = overwritten.filter { $0.old != $0.new && !committedValues.contains($0.old) }.map { entry in
      var entry = entry
      entry.isGone = !replay.logs.contains { $0[entry.index]?.entry.value == entry.old }
      return entry
    }
    return (
      lost, commitments.isEmpty ? [] : entries.filter { !committedValues.contains($0.value) }
    )
  }

  // MARK: Logs

  private mutating func append(_ event: Event) {
    let entry = timeline.entries[event.entry]
    let node = Int(event.node.index)
    if let place = removed[node].removeValue(forKey: entry.index), overwritten[place].at == event.time {
      overwritten[place].new = entry.value
    } else if let old = replay.logs[node][entry.index]?.entry.value, old != .empty, entry.value != .empty,
      old != entry.value
    {
      giveUp(old, at: entry.index, for: entry.value, event)
    }
    let position = ClientRequest.Position(index: entry.index, term: entry.term)
    let slot = Slot(index: entry.index, value: entry.value)
    if entry.value != .empty { place(entry, event) }
    if let known = entry.value == .empty ? entryOfPosition[position] : entryOfSlot[slot] {
      if !entries[known].holders.contains(event.node) {
        entries[known].holders.append(event.node)
        entries[known].lastHeld = event.time
      }
    } else if entry.value != .empty {
      entryOfSlot[slot] = entries.count
      if entry.term.isKnown { entryOfPosition[position] = entries.count }
      entries.append(
        UncommittedEntry(index: entry.index, value: entry.value, at: event.time, holders: [event.node]))
    }
  }

  /// What a node appends in the instant in which it was asked for the same, is the entry of that request.
  private mutating func place(_ entry: LogEntry, _ event: Event) {
    let node = Int(event.node.index)
    guard let request = pending[node] else { return }
    pending[node] = nil
    let attempt = requests[request].attempts.count - 1
    guard requests[request].text == entry.value, requests[request].attempts[attempt].at == event.time else { return }
    requests[request].attempts[attempt].entry = .init(index: entry.index, term: entry.term)
  }

  private mutating func truncate(_ event: Event) {
    let node = Int(event.node.index)
    let log = replay.logs[node]
    let from = max(timeline.entries[event.entry].index, log.start)
    guard from <= log.end, !isDown[node], restarts[event.node] != event.time else { return }
    for index in from...log.end {
      guard let value = log[index]?.entry.value, value != .empty, !committedValues.contains(value) else { continue }
      removed[node][index] = overwritten.count
      giveUp(value, at: index, for: .empty, event)
    }
  }

  private mutating func giveUp(_ old: LabelID, at index: Int, for new: LabelID, _ event: Event) {
    var lost = Overwriting(index: index, node: event.node, at: event.time, old: old, new: new)
    let term = replay.logs[Int(event.node.index)][index]?.entry.term ?? .unknown
    lost.holders = timeline.nodeIDs.filter { node in
      guard let held = replay.logs[Int(node.index)][index]?.entry else { return false }
      // A witness has its term, and not what it says.
      return held.value == old || held.value == .empty && term.isKnown && held.term == term
    }
    overwritten.append(lost)
  }

  private mutating func commit(_ event: Event) {
    let entry = timeline.entries[event.entry]
    let log = replay.logs[Int(event.node.index)]
    if isPrefixCommitted {
      collect(upTo: entry.index, of: event.node)
      let first = max(highest + 1, log.start)
      let last = min(entry.index - 1, log.end)
      if first <= last {
        for index in first...last { if let known = log[index] { add(known.entry, event) } }
      }
    }
    let known = log[entry.index]?.entry
    add(
      LogEntry(
        index: entry.index, term: entry.term.isKnown ? entry.term : known?.term ?? .unknown,
        value: entry.value != .empty ? entry.value : known?.value ?? .empty), event)
  }

  /// What a node commits, it commits with all that its log holds before it.
  private mutating func collect(upTo last: Int, of node: NodeID) {
    let log = replay.logs[Int(node.index)]
    let first = max(collected[Int(node.index)] + 1, log.start)
    collected[Int(node.index)] = max(collected[Int(node.index)], last)
    guard first <= min(last, log.end) else { return }
    for index in first...min(last, log.end) { if let known = log[index] { committedValues.insert(known.entry.value) } }
  }

  private mutating func add(_ entry: LogEntry, _ event: Event) {
    committedValues.insert(entry.value)
    guard committed.insert(entry.index).inserted else { return }
    highest = max(highest, entry.index)
    let holders = timeline.nodeIDs.filter { node in
      guard let held = replay.logs[Int(node.index)][entry.index]?.entry else { return false }
      // A slot is known by its value, in whatever ballot it was accepted.
      return held.value == entry.value
        && (!isPrefixCommitted || !entry.term.isKnown || !held.term.isKnown || held.term == entry.term)
    }
    var commitment = Commitment(
      index: entry.index, term: entry.term, value: entry.value, at: event.time, node: event.node, holders: holders)
    commitment.downHolders = holders.filter { isDown[Int($0.index)] }
    commitments.append(commitment)
  }

  // MARK: Clients

  private mutating func want(_ operation: Operation, at time: Instant) {
    if operation.phase == .invoke {
      wantOfNumber[operation.number] = wanted.count
      wanted.append((operation.number, operation, ClientRequest.Wait(from: time)))
    } else if let known = wantOfNumber[operation.number] {
      if operation.phase == .ok {
        wanted[known].wait.until = time
      } else {
        (wanted[known].wait.givenUp, wanted[known].wait.hasFailed) = (time, operation.phase == .fail)
      }
    }
  }

  /// Where nodes and clients tell of the same requests, an operation has the number of its request.
  private mutating func joinWaits() {
    guard !requests.isEmpty else { return }
    for (number, operation, wait) in wanted {
      guard let known = requestOfNumber[number] else {
        var request = ClientRequest(number: number, text: .empty, attempts: [])
        (request.function, request.key, request.value) = (operation.function, operation.key, operation.value)
        request.wait = wait
        unheard.append(request)
        continue
      }
      // A node may take for a mere text what its client means for a key.
      if requests[known].key ?? operation.key == operation.key, wait.from <= requests[known].at {
        requests[known].wait = wait
      }
    }
  }

  private mutating func request(_ event: Event, _ index: Int) {
    var attempt = ClientRequest.Attempt(at: event.time, node: event.node)
    attempt.waited = event.time - timeline.arrival(ofRequest: index)
    if let known = requestOfNumber[event.number], requests[known].text == event.label {
      requests[known].attempts.append(attempt)
      pending[Int(event.node.index)] = known
      return
    }
    requestOfNumber[event.number] = requests.count
    pending[Int(event.node.index)] = requests.count
    var request = ClientRequest(number: event.number, text: event.label, attempts: [attempt])
    request.function = timeline.function(ofEvent: index)
    request.key = timeline.key(ofEvent: index)
    request.value = timeline.value(ofEvent: index)
    requests.append(request)
  }

  private mutating func respond(_ event: Event, _ index: Int) {
    // A node that wakes may turn a request away, and store the same words from its leader in the same instant.
    if !event.succeeded { pending[Int(event.node.index)] = nil }
    guard let known = requestOfNumber[event.number], !requests[known].succeeded else { return }
    requests[known].answered = ClientRequest.Attempt(at: event.time, node: event.node)
    requests[known].succeeded = event.succeeded
    requests[known].answeredFrom = timeline.entry(of: requests[known].text, committedForResponse: index)
    requests[known].answer = event.label
    requests[known].foundNodeDown = timeline.foundNodeDown(atResponse: index)
    requests[known].answerValue = timeline.value(ofEvent: index)
  }
}
