import Timelines

// What is on the disks, what a crash leaves of it, and what a node finds there when it restarts.

extension Simulation {
  mutating func note(_ note: DiskNote, _ text: String, at node: Int) {
    turn.timeline.recordNote(text, code: note.rawValue, at: now, node: NodeID(node))
  }

  // MARK: Writing

  func waitsForDisk(_ node: Int) -> Bool {
    !disks.isEmpty && !network.machines.answersEarly && (network.machines.disk != nil || disks[node].lag > .zero)
  }

  /// How long the next write of a node takes.
  mutating func drawWrite(of node: Int) -> Elapsed {
    let usual = network.machines.disk.map { machineStream.draw(from: $0) } ?? .zero
    return usual * factor(of: node) + disks[node].lag
  }

  /// Whether others may rely on what the node does about it.
  func isPromise(_ pending: Pending, of node: Int) -> Bool {
    timer(of: pending, at: node).map(Program.promises) ?? true
  }

  private func timer(of pending: Pending, at node: Int) -> Program.Timer? {
    pending.kind == .timer ? timers[node].first { $0.sequence == pending.sequence }?.timer : nil
  }

  /// Whether the program would have something else on disk after it: tried on a copy, of which nothing remains.
  func changesDisk(_ pending: Pending, of node: Int) -> Bool {
    var program = states[node]
    var trial = Turn<Program.Payload, Program.Timer>(like: turn, node: NodeID(node))
    switch pending.kind {
    case .delivery:
      let parcel = parcels[pending.slot]
      guard program.admits(parcel.payload, from: parcel.source, &trial) else { return false }
      program.receive(parcel.payload, from: parcel.source, &trial)
    case .timer:
      guard let timer = timer(of: pending, at: node) else { return false }
      program.expire(timer, &trial)
    case .request:
      let call = calls[pending.slot]
      program.request(requests[call.request].command, number: call.request + 1, &trial)
    default: return false
    }
    return Program.mustStore(program.persistent, after: states[node].persistent)
  }

  /// What the node's handler has changed is on disk or, where nodes do not wait for that, will be in a while.
  @usableFromInline
  mutating func store(_ node: Int) {
    let (state, last) = (states[node].persistent, disks[node].last)
    guard Program.mustStore(state, after: last.state) else { return }
    let synced = network.machines.answersEarly ? max(now, last.synced) + drawWrite(of: node) : now
    disks[node].add(.init(synced: synced, state: state), at: now)
  }

  // MARK: Faults

  mutating func setDisk(of node: Int, to condition: DiskCondition) {
    precondition(!disks.isEmpty, "what happens to disks has to be scheduled before the run begins")
    switch condition {
    case .slow(let lag):
      disks[node].lag = lag
      note(.slow, "writes take \(lag) longer", at: node)
    case .full:
      if !disks[node].isFull { note(.full, "its disk is full", at: node) }
      disks[node].isFull = true
    case .sound:
      if disks[node].isFull || disks[node].lag > .zero { note(.sound, "its disk works again", at: node) }
      (disks[node].isFull, disks[node].lag) = (false, .zero)
    case .corrupt: disks[node].corrupt(at: now)
    }
  }

  /// A node crashes: all that is left of it is what was synced.
  mutating func keepSynced(of node: Int) {
    guard !disks.isEmpty else { return revert(node, to: states[node].persistent) }
    let desk = desks[node]
    if now < desk.end, desk.end - now < desk.writing { disks[node].isTorn = true }
    guard disks[node].loseUnsynced(at: now) else { return revert(node, to: states[node].persistent) }
    note(.unsynced, "loses what it has answered and not synced", at: node)
    lose(allBut: disks[node].last.state, of: node)
  }

  /// A node that is to restart compares its writes with their checksums. Returns whether it starts.
  mutating func recover(_ node: Int) -> Bool {
    guard !disks.isEmpty else { return true }
    if let readable = disks[node].beforeDamage {
      guard network.machines.dropsCorrupt else {
        note(.corrupt, "a synced write fails its checksum: it does not start", at: node)
        return false
      }
      note(.dropped, "a synced write fails its checksum and is dropped", at: node)
      disks[node].dropDamage()
      lose(allBut: readable, of: node)
    }
    // Nobody was told of a write that was not synced, so that it can go.
    if disks[node].isTorn { note(.torn, "a torn write fails its checksum and is dropped", at: node) }
    disks[node].isTorn = false
    return true
  }

  /// The disk of a node that is down is replaced by an empty one.
  mutating func wipe(_ node: Int) {
    guard conditions[node] == .crashed else { return }
    note(.wiped, "its disk is replaced by an empty one", at: node)
    // A program that keeps nothing there cannot tell, and knows as before that it has been restarted.
    if Program.Persistent.self != Void.self { lose(allBut: nil, of: node) }
    if !disks.isEmpty { disks[node] = Disk(holding: states[node].persistent) }
  }

  private mutating func lose(allBut kept: Program.Persistent?, of node: Int) {
    let lost = states[node].persistent
    revert(node, to: kept)
    turn.node = NodeID(node)
    Program.recordLoss(of: lost, keeping: states[node].persistent, &turn)
  }

  private mutating func revert(_ node: Int, to stored: Program.Persistent?) {
    states[node] = Program(node: NodeID(node), of: states.count, settings: settings, persistent: stored)
  }
}
