import Timelines

/// Follows crashes, stops, pauses and cuts.
struct FaultTracker {
  private var outages: [Outage] = []
  /// Index in `outages` of the outage that each node is in.
  private var current: [Int?]
  private var cuts: [Cut] = []
  private var active = ActiveCuts()
  private var clocks: [ClockFault] = []
  /// Index in `clocks` of what is wrong with a node's clock now.
  private var openClocks: [NodeID: Int] = [:]
  private var settings: [NodeID: ClockSetting] = [:]
  /// Index in `cuts` by index in ``Timeline/partitions``.
  private var cutOfPartition: [Int: Int] = [:]
  /// Those of a simulation are told by other facts.
  private let tellsReasons: Bool

  init(of timeline: Timeline) {
    current = Array(repeating: nil, count: timeline.nodes.count)
    tellsReasons = if case .simulated = timeline.header.source { false } else { true }
  }

  mutating func absorbNodeFault(_ event: Event, leading term: Term?) {
    let node = Int(event.node.index)
    switch event.kind {
    case .crash, .stop:
      if let index = current[node] {
        // What is down already cannot go down.
        if outages[index].isDown { return }
        outages[index].stretch.to = event.time
      }
      begin(event.kind == .crash ? .crash : .stop, event, leading: term)
    case .pause:
      if current[node] == nil { begin(.pause, event, leading: term) }
    default:
      // A crash ends with a restart, whatever was paused before it.
      guard let index = current[node], event.kind != .resume || !outages[index].isDown else { return }
      outages[index].stretch.to = event.time
      current[node] = nil
    }
  }

  private mutating func begin(_ kind: Outage.Kind, _ event: Event, leading term: Term?) {
    outages.append(
      Outage(
        kind: kind, node: event.node, stretch: Stretch(from: event.time, to: event.time),
        provenance: event.provenance, ledTerm: term))
    if tellsReasons, event.provenance == .logged { outages[outages.count - 1].reason = event.label }
    current[Int(event.node.index)] = outages.count - 1
  }

  mutating func absorbClock(_ event: Event, _ setting: ClockSetting) {
    // At the right pace an offset changes only by a jump.
    let before = settings.updateValue(setting, forKey: event.node) ?? ClockSetting(offset: .zero)
    let jumps = before.rate?.numerator == before.rate?.denominator && before.offset != setting.offset
    if let last = openClocks.removeValue(forKey: event.node) {
      clocks[last].stretch.to = event.time
      clocks[last].stretch.isOpen = false
    }
    if let fault = ClockFault(setting, of: event.node, from: event.time, jumps: jumps) {
      if fault.stretch.isOpen { openClocks[event.node] = clocks.count }
      clocks.append(fault)
    }
  }

  mutating func absorbCut(_ event: Event, in timeline: Timeline) {
    active.absorb(event, in: timeline)
    if event.kind == .heal {
      guard let index = cutOfPartition[event.partition], cuts[index].stretch.isOpen else { return }
      cuts[index].stretch.to = event.time
      cuts[index].stretch.isOpen = false
      return
    }
    let partition = timeline.partitions[event.partition]
    cutOfPartition[event.partition] = cuts.count
    cuts.append(
      Cut(
        partition: event.partition, sides: partition.sides, oneWay: partition.oneWay,
        stretch: Stretch(from: event.time, to: event.time, isOpen: true), provenance: event.provenance))
  }

  /// Counts a message stopped by a cut towards the newest cut that separates its ends; the drop of a message that was
  /// due after the heal counts towards the last cut that did.
  mutating func countLoss(_ event: Event, in timeline: Timeline) {
    let message = timeline.message(event.message)
    let partition = active.stopping(message.source, message.target)
    if let index = partition.flatMap({ cutOfPartition[$0] }) {
      cuts[index].lost += 1
    } else if let index = cuts.indices.suffix(8).last(where: {
      timeline.partitions[cuts[$0].partition].separates(message.source, from: message.target)
    }) {
      cuts[index].lost += 1
    }
  }

  mutating func finish(at end: Instant) -> (outages: [Outage], cuts: [Cut], clocks: [ClockFault]) {
    for index in current.compactMap({ $0 }) {
      outages[index].stretch.to = end
      outages[index].stretch.isOpen = true
    }
    for index in cuts.indices where cuts[index].stretch.isOpen { cuts[index].stretch.to = end }
    for index in clocks.indices where clocks[index].stretch.isOpen { clocks[index].stretch.to = end }
    return (outages, cuts, clocks)
  }
}

extension Outage {
  /// Whether the node is gone, and not merely paused.
  package var isDown: Bool { kind != .pause }

  /// A crash or stop at instant zero, before which the node was never up, or any outage that began before what is seen.
  package var isFromStart: Bool { stretch.isEarlier || isDown && provenance == .logged && stretch.from == .zero }
}
