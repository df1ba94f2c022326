import Dialects
import Facts
import Telling
import Timelines

/// The key messages of a simulated run in which honest nodes spread one item: the first telling of each node, with the request that it
/// answers, and what would have been a first telling had it arrived.
///
/// First tellings are a tree. Its lanes are in the order of a walk through that which takes the latest branch first: where pushes take
/// equally long and no cut regroups the lanes, each passes only nodes that do not know yet, and crosses no other.
struct Rumor {
  /// Up to a little after the last hearing, or after the remarks and retirements that follow soon.
  let run: DrawnRun
  let lanes: [NodeID]
  /// By start.
  let lines: [Arrow]
  /// The other tellings: those that reach a node which knows already, and those that are lost by chance or find their target down.
  let ticked: [Arrow]

  /// More lines that end in a cross hide the tree.
  private static let mostLosses = (atCuts: 12, byChance: 4)

  /// Nil for any other run, for a window, and where one broadcast tells all who hear. O(messages + nodes²).
  init?(in whole: DrawnRun) {
    guard whole.sparesCrowds, !whole.keepsEnds, whole.nodes.count > 3, whole.spreadsOneItem,
      whole.facts.violations.isEmpty, case let spread = whole.facts.spreads[0]
    else { return nil }
    let heard = Dictionary(zip(spread.nodes, spread.hearings)) { first, _ in first }
    let run = Self.part(of: whole, lastHeardAt: spread.stretch.to)
    let tellings = run.arrows.filter { $0.messageClass == .gossip && run.contains($0.end) }
    // Two copies of one message may arrive at once.
    var untold = Set(spread.tellings.compactMap { $0.map { Int($0.index) } })
    let tree = tellings.filter {
      $0.fate == .received && heard[$0.target] == $0.end && untold.remove($0.message) != nil
    }
    guard Set(tree.map(\.departure)).count > 1 else { return nil }
    let causality = Causality(run)
    let requests = tree.compactMap { telling in
      causality.cause(of: telling).flatMap { $0.messageClass == .ask && $0.source == telling.target ? $0 : nil }
    }
    let walk = Self.walk(from: spread.sources, along: tree)
    let order = (walk + whole.nodes.filter { !walk.contains($0) }).filter(whole.nodes.contains)
    (self.run, lanes) = (run, Self.grouped(order, by: whole.facts.cuts))
    let needed = run.arrows.filter { arrow in
      let (teller, hearer) = arrow.messageClass == .ask ? (arrow.target, arrow.source) : (arrow.source, arrow.target)
      return arrow.isLost && run.contains(arrow.end) && heard[teller] ?? .never <= arrow.end
        && arrow.end + run.typicalLatency < heard[hearer] ?? .never
    }
    let drawn = Set(tree + requests + Self.sample(of: needed, on: lanes) + run.arrows.filter(run.isToldLost))
    lines = Array(drawn).inOrderOfSending
    ticked = tellings.filter {
      !drawn.contains($0)
        && ($0.fate == .received
          ? heard[$0.target] ?? .never <= $0.landing : $0.isLostByChance || $0.fate == .lost(.down))
    }
  }

  /// What comes later than twice the time of the last hearing would take the room of the tree.
  private static func part(of whole: DrawnRun, lastHeardAt hearing: Instant) -> DrawnRun {
    let later = (whole.told.map(\.at) + whole.retirements).filter { $0 - hearing <= hearing - whole.from }
    let last = (later + whole.facts.notes.map(\.at)).reduce(hearing, max)
    let air = Elapsed(microseconds: (last - whole.from).microseconds / 9)
    var run = whole.part(from: whole.from, to: min(last + air, whole.to))
    run.isRumor = true
    return run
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

  /// Of what cuts stop in one instant the shortest, in the first few instants; of the messages to a node that is down the shortest; and
  /// those that are lost by chance, if they are few.
  private static func sample(of losses: [Arrow], on lanes: [NodeID]) -> [Arrow] {
    func shortest(_ lines: [Arrow]) -> Arrow? { lines.min { abs(lanes.way(of: $0)) < abs(lanes.way(of: $1)) } }
    let stopped = Dictionary(grouping: losses.filter { $0.fate == .lost(.partition) }, by: \.start).values
    let futile = Dictionary(grouping: losses.filter { $0.fate == .lost(.down) }, by: \.target).values
    let byChance = losses.filter(\.isLostByChance)
    return stopped.compactMap(shortest).inOrderOfSending.prefix(mostLosses.atCuts) + futile.compactMap(shortest)
      + (byChance.count <= mostLosses.byChance ? byChance : [])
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
