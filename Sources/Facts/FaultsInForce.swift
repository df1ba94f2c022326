import Timelines

/// The outages and cuts of a run that last at an instant, for whoever goes through its instants in order.
struct FaultsInForce {
  private enum Fault {
    case outage(NodeID)
    case cut(Cut)
  }

  /// What is still to begin or end, the next one last.
  private var turns: [(at: Instant, fault: Fault, begins: Bool)]
  /// By node, how many outages it is in.
  private var outages: [Int]
  private var cuts = ActiveCuts()

  /// Before the first fault.
  init(_ facts: RunFacts) {
    let faults =
      facts.outages.map { ($0.stretch, Fault.outage($0.node)) } + facts.cuts.map { ($0.stretch, Fault.cut($0)) }
    let beginnings = faults.map { (at: $0.from, fault: $1, begins: true) }
    let ends = faults.filter { !$0.0.isOpen }.map { (at: $0.to, fault: $1, begins: false) }
    turns = (beginnings + ends).sorted { $0.at < $1.at }.reversed()
    outages = facts.nodes.map { _ in 0 }
  }

  /// Takes in all that begins or ends up to and at `time`.
  mutating func advance(to time: Instant) {
    while let turn = turns.last, turn.at <= time {
      turns.removeLast()
      switch turn.fault {
      case .outage(let node): outages[Int(node.index)] += turn.begins ? 1 : -1
      case .cut(let cut) where turn.begins:
        cuts.begin(cut.partition, sides: cut.sides, oneWay: cut.oneWay, nodes: outages.count)
      case .cut(let cut): cuts.end(cut.partition)
      }
    }
  }

  /// Whether both nodes run, and can exchange messages in both directions.
  func connects(_ one: NodeID, _ other: NodeID) -> Bool {
    outages[Int(one.index)] == 0 && outages[Int(other.index)] == 0 && cuts.connects(one, other)
  }
}
