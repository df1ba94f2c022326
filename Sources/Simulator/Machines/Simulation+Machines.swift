import Timelines

// Nodes that need time: what arrives waits until those before it are done, and until what it changes on disk is written.

extension Simulation {
  /// Puts what has arrived on the desk of its node, which may be at it at once.
  @usableFromInline
  mutating func queue(_ pending: Pending, at node: Int) {
    desks[node].waiting.append(pending)
    if desks[node].due == nil { work(at: node) }
  }

  /// Goes on with what waits until something takes time.
  private mutating func work(at node: Int) {
    while desks[node].due == nil, !desks[node].waiting.isEmpty {
      let first = desks[node].waiting[0]
      if !disks.isEmpty, disks[node].isFull, changesDisk(first, of: node) {
        return crash(NodeID(node), reason: "its disk is full", code: DiskNote.full.rawValue)
      }
      let writes = waitsForDisk(node) && isPromise(first, of: node) && changesDisk(first, of: node)
      // One write is enough for all that waits.
      let count = writes ? desks[node].waiting.count : 1
      var length = Elapsed.zero
      if let service = network.machines.service {
        for _ in 0..<count { length = length + machineStream.draw(from: service) }
      }
      let writing = writes ? drawWrite(of: node) : .zero
      length = length * factor(of: node) + writing
      let batch = Array(desks[node].waiting.prefix(count))
      desks[node].waiting.removeFirst(count)
      guard length > .zero else {
        for pending in batch { handle(pending) }
        continue
      }
      if writes, disks[node].lag > .zero { note(.writing, "begins to write to its slow disk", at: node) }
      desks[node].batch = batch
      desks[node].due = sequence
      (desks[node].writing, desks[node].end) = (writing, now + length)
      enqueue(.desk, at: now + length, slot: UInt32(node))
    }
  }

  func factor(of node: Int) -> Int64 {
    guard !network.machines.slow.isEmpty else { return 1 }
    let name = turn.timeline.name(NodeID(node))
    return Int64(network.machines.slow.last { $0.node == name }?.times ?? 1)
  }

  /// The batch of a node is done.
  @usableFromInline
  mutating func finishBatch(_ pending: Pending) {
    let node = Int(pending.slot)
    guard desks[node].due == pending.sequence else { return }
    if conditions[node] == .paused {
      waiting[node].append(pending)
      return
    }
    let batch = desks[node].batch
    desks[node].batch = []
    if desks[node].writing > .zero { note(.synced, "disk \(desks[node].writing)", at: node) }
    desks[node].writing = .zero
    for pending in batch { handle(pending) }
    // Something in the batch may have stopped the run's node.
    guard desks[node].due == pending.sequence else { return }
    desks[node].due = nil
    work(at: node)
  }

  /// Its turn has come: it happens now.
  private mutating func handle(_ pending: Pending) {
    isAtDesk = true
    switch pending.kind {
    case .delivery: deliver(pending)
    case .timer: expire(pending)
    case .request: deliverRequest(pending)
    default: preconditionFailure("a \(pending.kind) lay on a desk")
    }
    isAtDesk = false
  }

  /// All that lay on the desk of a node that crashes.
  mutating func clearDesk(of node: Int) -> [Pending] {
    guard !desks.isEmpty else { return [] }
    defer { desks[node] = Desk() }
    return desks[node].batch + desks[node].waiting
  }

  /// Makes desks and disks, where machines need time or something happens to a disk.
  mutating func prepareMachines() {
    let hasFaults = directives.contains { if case .setDisk = $0.action { true } else { false } }
    let machines = network.machines
    if hasFaults || machines.disk != nil || machines.service != nil { desks = states.map { _ in Desk() } }
    if hasFaults || machines.disk != nil { disks = states.map { Disk(holding: $0.persistent) } }
  }
}
