public import Timelines

// Directives: crashes, pauses, cuts and clocks.

extension Simulation {
  @usableFromInline
  mutating func carryOut(_ pending: Pending) {
    switch directives[Int(pending.slot)].action {
    case .crash(let reference): for node in resolve(reference) { crash(node) }
    case .restart(let reference): for node in resolve(reference) { restart(node) }
    case .pause(let reference): for node in resolve(reference) { pause(node) }
    case .resume(let reference): for node in resolve(reference) { resume(node) }
    case .setClockRate(let reference, let rate):
      for node in resolve(reference) { setClock(of: node, to: rate) }
    case .stepClock(let reference, let step):
      for node in resolve(reference) {
        turn.clocks[Int(node.index)].step(by: step, at: now)
        recordClock(of: node)
      }
    case .wipe(let reference): for node in resolve(reference) { wipe(Int(node.index)) }
    case .setDisk(let reference, let condition):
      for node in resolve(reference) { setDisk(of: Int(node.index), to: condition) }
    case .partition(let sides, let oneWay): cut(sides, oneWay: oneWay)
    case .heal: heal()
    case .healCut(let number):
      guard let place = cuts.firstIndex(where: { $0.index == number - 1 }) else { return }
      turn.timeline.recordHeal(cuts.remove(at: place).index, at: now)
    case .request(let command, let reference): ask(command, of: resolve(reference))
    case .note(let text, let reference):
      turn.timeline.recordNote(text, at: now, node: reference.flatMap { resolve($0).first } ?? .network)
    case .stop: hasStopped = true
    }
  }

  // MARK: Nodes

  mutating func crash(_ node: NodeID, reason: String = "", code: String = "") {
    let index = Int(node.index)
    guard conditions[index] != .crashed else { return }
    conditions[index] = .crashed
    turn.node = node
    if !hasStarted[index] {
      states[index].recordStorage(&turn)
      hasStarted[index] = true
    }
    states[index].recordForgetting(&turn)
    keepSynced(of: index)
    turn.timeline.recordFault(.crash, at: now, node: node, reason: reason, code: code)
    timers[index] = []
    let left = waiting[index] + clearDesk(of: index)
    for pending in left where pending.kind == .delivery {
      let parcel = parcels[pending.slot]
      parcels.release(pending.slot)
      fail(parcel, cause: .down)
    }
    for pending in left where pending.kind == .request { refuse(takeCall(pending.slot)) }
    waiting[index] = []
  }

  private mutating func restart(_ node: NodeID) {
    guard conditions[Int(node.index)] == .crashed, recover(Int(node.index)) else { return }
    conditions[Int(node.index)] = .running
    turn.timeline.recordFault(.restart, at: now, node: node)
    // Invariants see what it has forgotten before a message of the same instant teaches it anew.
    turn.node = node
    checkInvariants()
    // It may have crashed before it ever started.
    if !isStartDue[Int(node.index)] { enqueueStart(of: Int(node.index), at: now) }
  }

  private mutating func pause(_ node: NodeID) {
    guard conditions[Int(node.index)] == .running else { return }
    conditions[Int(node.index)] = .paused
    turn.timeline.recordFault(.pause, at: now, node: node)
  }

  private mutating func resume(_ node: NodeID) {
    let index = Int(node.index)
    guard conditions[index] == .paused else { return }
    conditions[index] = .running
    turn.timeline.recordFault(.resume, at: now, node: node)
    let waited = waiting[index]
    waiting[index] = []
    for pending in waited {
      if pending.kind == .timer, let timer = timers[index].firstIndex(where: { $0.sequence == pending.sequence }) {
        timers[index][timer].sequence = sequence
      }
      if pending.kind == .desk { desks[index].due = sequence }
      enqueue(pending.kind, at: now, slot: pending.slot)
    }
  }

  private mutating func setClock(of node: NodeID, to rate: ClockRate) {
    turn.clocks[Int(node.index)].setRate(rate, at: now)
    recordClock(of: node)
  }

  private mutating func recordClock(of node: NodeID) {
    let clock = turn.clocks[Int(node.index)]
    let rate = ClockSetting.Rate(Int(clock.rate.ticks), in: Int(clock.rate.real))
    turn.timeline.recordClock(ClockSetting(offset: clock.reading(at: now) - now, rate: rate), at: now, node: node)
  }

  // MARK: The network

  private mutating func cut(_ references: [[NodeReference]], oneWay: Bool) {
    guard let sides = NodeReference.sides(references, among: states.count, { resolve($0) }) else { return }
    let partition = Partition(sides: sides, oneWay: oneWay)
    let index = turn.timeline.recordPartition(partition, at: now)
    cuts.append(ActiveCut(partition, index: index, nodeCount: states.count))
  }

  private mutating func heal() {
    for cut in cuts { turn.timeline.recordHeal(cut.index, at: now) }
    cuts = []
  }

  /// Whether a cut stops messages from `source` to `target` now.
  @usableFromInline
  func isCut(from source: NodeID, to target: NodeID) -> Bool {
    cuts.contains { $0.separates(source, from: target) }
  }
}

extension NodeReference {
  /// The sides of a cut among `count` nodes; nil where there are not two. A node that is meant twice, by its name and as the leader,
  /// stands where it is meant first.
  static func sides(_ references: [[NodeReference]], among count: Int, _ resolve: (NodeReference) -> [NodeID])
    -> [[NodeID]]?
  {
    var placed: Set<NodeID> = []
    func unplaced(_ nodes: [NodeID]) -> [NodeID] { nodes.filter { placed.insert($0).inserted } }
    var sides = references.map { side in unplaced(side.filter { $0 != .others }.flatMap(resolve)) }
    for index in references.indices where references[index].contains(.others) {
      sides[index] += unplaced((0..<count).map { NodeID($0) })
    }
    return sides.count { !$0.isEmpty } > 1 ? sides : nil
  }
}

/// A cut with the side of every node looked up.
@usableFromInline struct ActiveCut: Sendable {
  let index: Int
  private let oneWay: Bool
  /// -1 for a node in no side, which reaches everyone.
  private var sideOfNode: [Int]

  init(_ partition: Partition, index: Int, nodeCount: Int) {
    self.index = index
    oneWay = partition.oneWay
    sideOfNode = [Int](repeating: -1, count: nodeCount)
    for (side, nodes) in partition.sides.enumerated() {
      for node in nodes { sideOfNode[Int(node.index)] = side }
    }
  }

  func separates(_ source: NodeID, from target: NodeID) -> Bool {
    let here = sideOfNode[Int(source.index)]
    let there = sideOfNode[Int(target.index)]
    return here >= 0 && there >= 0 && here != there && (!oneWay || here == 0)
  }
}
