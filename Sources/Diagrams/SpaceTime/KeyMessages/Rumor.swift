import Dialects
import Facts
import Telling
import Timelines

/// The key messages of a simulated run in which honest nodes spread one item: the first telling of each node, with the request that it
/// answers, and what would have been a first telling had it arrived.
///
/// First tellings are a tree. Its lanes are in the order of a walk through that which takes the latest branch first, so that a line
/// passes only lanes of nodes that do not know yet, and crosses no other.
struct Rumor {
  /// From the first to a little after the last hearing, fault or remark.
  let run: DrawnRun
  let lanes: [NodeID]
  /// By start.
  let lines: [Arrow]
  /// The tellings that reach a node which knows already.
  let repeats: [Arrow]

  /// More losses than these hide the tree.
  private static let mostLosses = 12

  /// Nil for any other run, for a window, and where nobody hears the item. O(messages + nodes²).
  init?(in whole: DrawnRun) {
    let facts = whole.facts
    guard whole.sparesCrowds, !whole.keepsEnds, whole.nodes.count > 3, whole.spreadsOneItem, facts.violations.isEmpty,
      case let spread = facts.spreads[0], spread.sources.count < spread.nodes.count
    else { return nil }
    let firsts = Set(spread.tellings.compactMap { $0.map { Int($0.index) } })
    let heard = Dictionary(zip(spread.nodes, spread.hearings)) { first, _ in first }
    let last = (whole.told.map(\.at) + facts.notes.map(\.at) + whole.retirements).reduce(spread.stretch.to, max)
    // Who hears last is seen to know.
    let air = Elapsed(microseconds: (last - whole.from).microseconds / 9)
    var run = whole.part(from: whole.from, to: min(last + air, whole.to))
    run.isRumor = true
    self.run = run
    let tellings = run.arrows.filter { $0.messageClass == .gossip && run.contains($0.end) }
    let tree = tellings.filter { firsts.contains($0.message) && $0.fate == .received && heard[$0.target] == $0.end }
    let causality = Causality(run)
    let requests = tree.compactMap { telling in
      causality.cause(of: telling).flatMap { $0.messageClass == .ask && $0.source == telling.target ? $0 : nil }
    }
    let walk = Self.walk(from: spread.sources, along: tree)
    let order = (walk + whole.nodes.filter { !walk.contains($0) }).filter(whole.nodes.contains)
    lanes = Self.grouped(order, by: facts.cuts)
    let needed = run.arrows.filter { arrow in
      let (teller, hearer) = arrow.messageClass == .ask ? (arrow.target, arrow.source) : (arrow.source, arrow.target)
      return arrow.isLost && run.contains(arrow.end) && heard[teller] ?? .never <= arrow.end
        && arrow.end + run.typicalLatency < heard[hearer] ?? .never
    }
    lines = (tree + requests + Self.sample(of: needed, on: lanes, in: run)).inOrderOfSending
    repeats = tellings.filter { $0.fate == .received && !tree.contains($0) && heard[$0.target] ?? .never <= $0.end }
  }

  /// Depth first, and of those whom a node tells the last one first.
  private static func walk(from sources: [NodeID], along tree: [Arrow]) -> [NodeID] {
    let hearers = Dictionary(grouping: tree.sorted { ($0.start, $0.message) < ($1.start, $1.message) }, by: \.source)
    var (order, open) = ([NodeID](), Array(sources.reversed()))
    while let node = open.popLast() {
      order.append(node)
      open += (hearers[node] ?? []).map(\.target)
    }
    return order
  }

  /// With the sides of the first cut together, each in its order, and those of the others as far as that can be.
  private static func grouped(_ order: [NodeID], by cuts: [Cut]) -> [NodeID] {
    let sides = cuts.first?.sides ?? []
    func place(_ node: NodeID) -> Int {
      order.firstIndex { other in other == node || sides.contains { $0.contains(node) && $0.contains(other) } } ?? 0
    }
    let together = Dictionary(grouping: order, by: place).sorted { $0.key < $1.key }.flatMap(\.value)
    return LaneOrder.arranged(together, cuts: cuts.map(\.sides))
  }

  /// Those with a remark; and the first few of those by chance and, of what a cut stops in one instant, of the shortest. Of the messages
  /// to a node that is down, the shortest stands for all.
  private static func sample(of losses: [Arrow], on lanes: [NodeID], in run: DrawnRun) -> [Arrow] {
    func shortest(_ lines: [Arrow]) -> Arrow? { lines.min { abs(lanes.way(of: $0)) < abs(lanes.way(of: $1)) } }
    let stopped = Dictionary(grouping: losses.filter { $0.fate == .lost(.partition) }, by: \.start).values
    let futile = Dictionary(grouping: losses.filter { $0.fate == .lost(.down) }, by: \.target).values
    let few = (Array(stopped) + futile).compactMap(shortest) + losses.filter { !$0.isDoomed }
    return Array(Set(few.inOrderOfSending.prefix(mostLosses) + run.arrows.filter(run.isToldLost)))
  }
}

extension DrawnRun {
  /// Whether honest nodes of a simulated run pass one item on, and their stages say who has it.
  var spreadsOneItem: Bool {
    dialect.capabilities.has(.rumors) && !stages.isEmpty && !facts.isImported && !facts.hasRoles && facts.liars.isEmpty
      && facts.spreads.count == 1
  }

  /// When nodes stop telling.
  fileprivate var retirements: [Instant] { localEvents.filter { $0.event.kind == .retire }.map(\.event.time) }
}
