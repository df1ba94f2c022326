import Simulator
import Timelines

/// A key-value store in which each key lies on N of the nodes, a write waits for W of them and a read for R (DeCandia et al., "Dynamo:
/// Amazon's Highly Available Key-value Store", 2007).
///
/// **Guarantees** with R + W > N and without `sloppy`: a read that begins after a write was acknowledged knows of it. Whatever the settings,
/// writes that did not know of each other stay beside each other until somebody who has read both writes again.
///
/// **Does not guarantee** a single value at a time: two reads of one key may see two writes in either order.
///
/// Whichever node a client asks coordinates: it asks the N nodes that follow the key on the ring, itself among them or not.
struct QuorumStore: NodeProgram {
  struct Settings: Hashable, Sendable {
    /// N, R and W: at most as many as there are nodes.
    var copies: Int
    var reads: Int
    var writes: Int
    /// Whether other nodes stand in for those that do not answer, and hand over what they took for them.
    var isSloppy = false
    /// Whether a read brings those up to date that answered with something old.
    var repairs = true
    /// How long a coordinator waits for enough answers.
    var patience = Elapsed.milliseconds(50)
    /// How often what was taken for another node is offered to it.
    var handoff = Elapsed.milliseconds(100)
    /// Whether only R or W of the N nodes are asked, drawn at random (Malkhi et al., "Probabilistic Quorum Systems", 2001).
    var asksQuorumOnly = false
    /// How long a node waits between two comparisons with another one; nil for none.
    var antiEntropy: ClosedRange<Elapsed>?
    /// The mistake `answersEarly`: a write is acknowledged when W − 1 nodes have it.
    var answersEarly = false
    /// The mistake `forgetsWrites`: a node that crashes comes back empty.
    var forgetsWrites = false
  }

  /// What a node has on disk.
  struct Persistent: Hashable, Sendable {
    /// In order of the keys.
    var records: [Held] = []
    /// What this node keeps for others.
    var hints: [Hint] = []
    /// What this node knows as a coordinator of the keys that it was asked for; every write that it takes counts on from there.
    var seen: [Held] = []
    /// What it has made of the writes of clients on the network, by request: one that comes again is the same write. Only looked up.
    var taken: [Int: Record] = [:]
  }

  struct Held: Hashable, Sendable {
    var key: String
    var record: Record
  }

  struct Hint: Hashable, Sendable {
    var owner: NodeID
    var held: Held
  }

  /// Something that a client asked for and that is not over.
  struct Operation: Hashable, Sendable {
    /// That of the client's request.
    let request: Int
    /// What its messages go by. It is drawn, so that late answers to an earlier attempt at the request count for nothing.
    var number = 0
    let key: String
    let isRead: Bool
    /// What is written, or what has been read so far.
    var record: Record
    /// Who has answered, and with what.
    var answers: [Answer] = []
    var isAnswered = false
    /// Who has been asked.
    var asked: [NodeID] = []
    /// For each node that should hold the key, who was asked last in its place.
    var seats: [Seat] = []
  }

  struct Seat: Hashable, Sendable {
    let owner: NodeID
    var holder: NodeID
  }

  struct Answer: Hashable, Sendable {
    let node: NodeID
    let record: Record
  }

  /// What a coordinator has done, for the invariant.
  enum Step: Hashable, Sendable {
    case began(number: Int, key: String)
    case read(number: Int, VectorClock)
    case wrote(number: Int, key: String, VectorClock)
  }

  enum Timer: Hashable, Sendable {
    case operation(Int)
    case handoff
    case antiEntropy
  }

  let me: NodeID
  let settings: Settings
  let ring: KeyRingOrder
  var stored: Persistent
  var operations: [Operation] = []
  /// How many comparisons of trees it has begun since it started.
  var comparisons = 0
  private(set) var steps: [Step] = []

  init(node: NodeID, of count: Int, settings: Settings, persistent: Persistent?) {
    me = node
    self.settings = settings
    ring = KeyRingOrder(nodes: count)
    stored = persistent ?? Persistent()
  }

  var persistent: Persistent {
    settings.forgetsWrites ? Persistent(seen: stored.seen) : stored
  }

  func recordForgetting(_ turn: inout Turn<Message, Timer>) {
    if settings.forgetsWrites { Self.recordLoss(of: stored, keeping: persistent, &turn) }
  }

  static func recordLoss(of lost: Persistent, keeping kept: Persistent, _ turn: inout Turn<Message, Timer>) {
    for change in kept.hints.difference(from: lost.hints) {
      switch change {
      case .remove(_, let hint, _): record(.dropped, hint.held, &turn)
      case .insert(_, let hint, _): record(.kept, hint.held, &turn)
      }
    }
    for held in lost.records {
      let left = find(held.key, in: kept.records)
      guard left != held.record else { continue }
      turn.record(left == Record() ? .lost : .reverted, key: held.key)
      if left != Record() { recordCopy(left, of: held.key, &turn) }
    }
  }

  /// The preference list of a key: the N nodes that should hold it.
  func owners(of key: String) -> [NodeID] { Array(ring.order(of: key).prefix(settings.copies)) }

  // MARK: Clients

  static func reading(_ command: String) -> ClientCommand? { StoreCommand(command).map { ClientCommand($0) } }

  mutating func request(_ command: String, number: Int, _ turn: inout Turn<Message, Timer>) {
    switch StoreCommand(command) {
    case .read(let key)?: begin(Operation(request: number, key: key, isRead: true, record: Record()), &turn)
    case .write(let key, let value)?: write(.value(value, at: turn.now), to: key, number, &turn)
    case .delete(let key)?: write(.deletion(at: turn.now), to: key, number, &turn)
    default: turn.respond("expected x=1, delete x or get x", to: number, succeeded: false, code: "malformed")
    }
  }

  /// A write stands above all that this node holds, has read or has written under the key, and beside what it does not know of.
  private mutating func write(
    _ content: Entry.Content, to key: String, _ number: Int, _ turn: inout Turn<Message, Timer>
  ) {
    if let record = stored.taken[number] {
      return begin(Operation(request: number, key: key, isRead: false, record: record), &turn)
    }
    var record = Self.find(key, in: stored.seen).merged(with: known(key), conflicts: .siblings)
    _ = record.write(content, by: me, superseding: { _ in true })
    Self.merge(record, under: key, into: &stored.seen)
    if turn.isAwaited(number) { stored.taken[number] = record }
    begin(Operation(request: number, key: key, isRead: false, record: record), &turn)
  }

  private mutating func begin(_ operation: Operation, _ turn: inout Turn<Message, Timer>) {
    var operation = operation
    operation.number = turn.random.draw(below: Int.max)
    operation.asked = owners(of: operation.key)
    while settings.asksQuorumOnly, operation.asked.count > (operation.isRead ? settings.reads : settings.writes) {
      operation.asked.remove(at: turn.random.draw(below: operation.asked.count))
    }
    operation.seats = operation.asked.map { Seat(owner: $0, holder: $0) }
    operations.append(operation)
    steps.append(.began(number: operation.number, key: operation.key))
    for node in operation.asked where node != me { ask(node, operation, &turn) }
    if operation.asked.contains(me) { take(operation, &turn) }
    turn.setTimer(.operation(operation.number), after: settings.patience)
  }

  private func ask(_ node: NodeID, _ operation: Operation, for owner: NodeID? = nil, _ turn: inout Turn<Message, Timer>)
  {
    let (number, key) = (operation.number, operation.key)
    turn.send(
      operation.isRead
        ? .read(number: number, key: key)
        : .write(number: number, Held(key: key, record: operation.record), for: owner), to: node)
  }

  /// The coordinator is one of the N itself.
  private mutating func take(_ operation: Operation, _ turn: inout Turn<Message, Timer>) {
    if !operation.isRead { store(Held(key: operation.key, record: operation.record), &turn) }
    hear(operation.number, Answer(node: me, record: Self.find(operation.key, in: stored.records)), &turn)
  }

  // MARK: Answers

  mutating func hear(_ number: Int, _ answer: Answer, _ turn: inout Turn<Message, Timer>) {
    guard let place = operations.firstIndex(where: { $0.number == number }),
      !operations[place].answers.contains(where: { $0.node == answer.node })
    else { return }
    operations[place].answers.append(answer)
    if operations[place].isRead {
      operations[place].record = operations[place].record.merged(with: answer.record, conflicts: .siblings)
    }
    let operation = operations[place]
    let needed = operation.isRead ? settings.reads : settings.writes - (settings.answersEarly ? 1 : 0)
    if !operation.isAnswered, operation.answers.count >= needed {
      operations[place].isAnswered = true
      finish(operation, &turn)
    }
    if operation.answers.count == operation.asked.count { end(operations[place], &turn) }
  }

  private mutating func finish(_ operation: Operation, _ turn: inout Turn<Message, Timer>) {
    let quorum = CountedAnswers(operation.answers.map(\.node), of: owners(of: operation.key))
    guard operation.isRead else {
      steps.append(.wrote(number: operation.number, key: operation.key, operation.record.clock))
      return turn.respond("ok", to: operation.request, succeeded: true, quorum: quorum)
    }
    Self.merge(operation.record, under: operation.key, into: &stored.seen)
    steps.append(.read(number: operation.number, operation.record.clock))
    let text = operation.record.text
    let value = operation.record.entries.isEmpty ? nil : text
    turn.respond(text, to: operation.request, succeeded: true, key: operation.key, value: value, quorum: quorum)
  }

  /// All have answered, or there was time enough: those that gave a read something old hear what is new (§4.3).
  private mutating func end(_ operation: Operation, _ turn: inout Turn<Message, Timer>) {
    turn.cancelTimer(.operation(operation.number))
    operations.removeAll { $0.number == operation.number }
    guard operation.isRead, settings.repairs else { return }
    for answer in operation.answers where !operation.record.clock.isCovered(by: answer.record.clock) {
      let held = Held(key: operation.key, record: operation.record)
      if answer.node == me {
        store(held, &turn)
      } else {
        turn.send(.repair(held), to: answer.node)
      }
    }
  }

  mutating func expire(_ timer: Timer, _ turn: inout Turn<Message, Timer>) {
    switch timer {
    case .handoff: handOver(&turn)
    case .antiEntropy: beginComparison(&turn)
    case .operation(let number):
      guard let place = operations.firstIndex(where: { $0.number == number }) else { return }
      let operation = operations[place]
      // A write that has its quorum still owes the silent their copies.
      if operation.isAnswered, operation.isRead { return end(operation, &turn) }
      guard settings.isSloppy, standIn(for: operation, at: place, &turn) else {
        if !operation.isAnswered {
          turn.respond("no quorum", to: operation.request, succeeded: false, code: "no-quorum")
        }
        return end(operation, &turn)
      }
      turn.setTimer(.operation(number), after: settings.patience)
    }
  }

  /// The next nodes of the ring take the places of those that are silent. False when nobody is left to be asked.
  private mutating func standIn(
    for operation: Operation, at place: Int, _ turn: inout Turn<Message, Timer>
  ) -> Bool {
    let silent = operation.seats.indices.filter { seat in
      !operation.answers.contains { $0.node == operation.seats[seat].holder }
    }
    let others = ring.order(of: operation.key).filter { !operation.asked.contains($0) }
    guard !others.isEmpty, !silent.isEmpty else { return false }
    turn.recordMilestone(
      "sloppy", "turns to stand-ins: no answer from \(silent.count) of the \(operation.seats.count) that it has asked")
    for (seat, node) in zip(silent, others) {
      let owner = operation.seats[seat].owner
      operations[place].seats[seat].holder = node
      operations[place].asked.append(node)
      if node != me {
        ask(node, operation, for: owner, &turn)
      } else {
        if !operation.isRead { keep(Held(key: operation.key, record: operation.record), for: owner, &turn) }
        let record = operation.isRead ? known(operation.key) : operation.record
        hear(operation.number, Answer(node: me, record: record), &turn)
      }
    }
    return true
  }
}
