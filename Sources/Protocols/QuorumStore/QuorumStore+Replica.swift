import Simulator
import Timelines

// What a node does for a coordinator, and for those that are away.

extension QuorumStore {
  /// Hints wait on disk for their owners.
  mutating func start(_ turn: inout Turn<Message, Timer>) {
    if !stored.hints.isEmpty { turn.setTimer(.handoff, after: settings.handoff) }
    planComparison(&turn)
  }

  mutating func receive(_ message: Message, from source: NodeID, _ turn: inout Turn<Message, Timer>) {
    switch message {
    case .write(let number, let held, let owner):
      if let owner {
        keep(held, for: owner, &turn)
      } else {
        store(held, &turn)
      }
      turn.send(.written(number: number), to: source)
    case .written(let number): hear(number, Answer(node: source, record: Record()), &turn)
    case .read(let number, let key): turn.send(.value(number: number, Held(key: key, record: known(key))), to: source)
    case .value(let number, let held): hear(number, Answer(node: source, record: held.record), &turn)
    case .tree(let exchange, let level, let parents, let hashes):
      compare(hashes, under: parents, on: level, in: exchange, with: source, &turn)
    case .records(let exchange, let records, let leaves):
      take(records, wanting: leaves, in: exchange, from: source, &turn)
    case .repair(let held): store(held, &turn)
    case .handoff(let held):
      store(held, &turn)
      turn.send(.taken(held), to: source)
    case .taken(let held):
      let taken = Hint(owner: source, held: held)
      for hint in stored.hints where hint == taken { Self.record(.dropped, hint.held, &turn) }
      stored.hints.removeAll { $0 == taken }
    }
  }

  /// What this node has under a key, for itself or for others.
  func known(_ key: String) -> Record {
    stored.hints.filter { $0.held.key == key }.reduce(Self.find(key, in: stored.records)) {
      $0.merged(with: $1.held.record, conflicts: .siblings)
    }
  }

  // MARK: Hints

  mutating func keep(_ held: Held, for owner: NodeID, _ turn: inout Turn<Message, Timer>) {
    if stored.hints.isEmpty { turn.setTimer(.handoff, after: settings.handoff) }
    stored.hints.append(Hint(owner: owner, held: held))
    Self.record(.kept, held, &turn)
  }

  static func record(_ note: HintNote, _ held: Held, _ turn: inout Turn<Message, Timer>) {
    turn.record(note, key: held.key, value: held.record.text)
  }

  mutating func handOver(_ turn: inout Turn<Message, Timer>) {
    for hint in stored.hints { turn.send(.handoff(hint.held), to: hint.owner) }
    if !stored.hints.isEmpty { turn.setTimer(.handoff, after: settings.handoff) }
  }

  // MARK: Records

  /// Merges a record into this node's own copy, and says what a reader is told of that if it is news.
  mutating func store(_ held: Held, _ turn: inout Turn<Message, Timer>) {
    let before = Self.find(held.key, in: stored.records)
    Self.merge(held.record, under: held.key, into: &stored.records)
    let now = Self.find(held.key, in: stored.records)
    guard now != before else { return }
    let namesOwners = before == Record() && settings.copies <= turn.peers.count
    Self.recordCopy(now, of: held.key, keepers: namesOwners ? owners(of: held.key) : [], &turn)
  }

  static func recordCopy(_ record: Record, of key: String, keepers: [NodeID] = [], _ turn: inout Turn<Message, Timer>) {
    let siblings = record.siblings
    turn.recordLearn(
      key, version: record.version, value: record.text, bytes: record.size, keepers: keepers,
      siblings: siblings.count > 1 ? siblings : [])
  }

  static func find(_ key: String, in records: [Held]) -> Record { records.first { $0.key == key }?.record ?? Record() }

  static func merge(_ record: Record, under key: String, into records: inout [Held]) {
    let place = records.firstIndex { $0.key >= key } ?? records.count
    guard place < records.count, records[place].key == key else {
      return records.insert(Held(key: key, record: record), at: place)
    }
    records[place].record = records[place].record.merged(with: record, conflicts: .siblings)
  }
}

/// In which order the nodes follow a key on a ring on which each of them has several places (consistent hashing: Karger et al. 1997).
struct KeyRingOrder: Hashable, Sendable {
  private struct Place: Hashable, Sendable {
    let position: UInt64
    let node: NodeID
  }

  private static let placesOfNode = 16
  private let places: [Place]

  init(nodes: Int) {
    let all = (0..<nodes).flatMap { node in
      (0..<Self.placesOfNode).map { place in
        Place(position: ContentHash(of: Array("node \(node), place \(place)".utf8)).leading, node: NodeID(node))
      }
    }
    places = all.sorted { ($0.position, $0.node) < ($1.position, $1.node) }
  }

  /// All nodes, each once.
  func order(of key: String) -> [NodeID] {
    let position = ContentHash(of: Array(key.utf8)).leading
    let start = places.firstIndex { $0.position >= position } ?? 0
    return (places[start...] + places[..<start]).reduce(into: []) { nodes, place in
      if !nodes.contains(place.node) { nodes.append(place.node) }
    }
  }
}
