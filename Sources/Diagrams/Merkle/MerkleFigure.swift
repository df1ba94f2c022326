import Facts
import Scenes
import Telling
import Timelines

/// How two replicas found what differs between them: the hash trees of both, mirrored so that their leaves face each other,
/// and between the leaves the keys that crossed. Below stands what that cost.
///
/// Only nodes that were compared are drawn. Below an equal pair nothing was looked at; a triangle counts the leaves there.
enum MerkleFigure {
  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    let timeline = facts.timeline
    guard !timeline.nodes.isEmpty else { throw .noNodes }
    guard options.width >= 420 else { throw .tooNarrow(width: options.width, minimum: 420) }
    let exchange = try chosen(facts, options)
    let words = MerkleTelling(exchange, facts)
    var canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    let page = Page(options)
    var y = page.drawHeader(options.headline ?? words.headline, options.subtitle ?? words.subtitle, on: &canvas)
    let shape = MerkleShape(exchange)
    let columns = MerkleColumns(shape, exchange, from: 92, to: options.width - 108, canvas)
    let pair = [exchange.initiator, exchange.peer].map(timeline.name)
    let shown = ShownNames(pair, size: Metrics.laneNameSize, width: 160, canvas)
    if let columns {
      let trees = MerkleTrees(
        shape: shape, columns: columns, names: pair, shown: shown.labels,
        exchange: exchange, width: options.width)
      y = trees.draw(from: y, on: &canvas)
    } else {
      y = MerkleLevels(shape: shape, width: options.width).draw(from: y, on: &canvas)
    }
    y = page.drawLegend(MerkleLegend.entries(shape, exchange, columns, canvas.theme), from: y - 4, on: &canvas)
    if columns != nil { y = page.drawKey(shown.key, from: y, on: &canvas) }
    y = MerkleBill(bill: words.bill, price: words.price, page: page).draw(from: y + 14, on: &canvas)
    let notes = words.notes(isNamed: columns?.hasKeys ?? false)
    y = MerkleNotes.draw(options.callouts ? notes : [], from: y + 12, page, on: &canvas) + 6
    var scene = Scene(width: options.width, height: y.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = options.headline ?? words.headline
    scene.description = words.description
    scene.messages.total = timeline.messages.count
    scene.messages.outside = timeline.messages.count
    return scene
  }

  /// Of the exchanges that reach into the window, that in which most keys crossed; with `at`, the last that had begun by then.
  private static func chosen(_ facts: RunFacts, _ options: FigureOptions) throws(DiagramError) -> Exchange {
    let compared = (facts.contentsOfReplicas()?.exchanges ?? []).filter { exchange in
      exchange.comparison == .merkle && exchange.hashesCompared > 0
        && (options.nodes.isEmpty
          || options.nodes.contains(exchange.initiator) && options.nodes.contains(exchange.peer))
    }
    guard !compared.isEmpty else {
      let pair = options.nodes.isEmpty ? "two nodes" : "the chosen nodes"
      throw .nothingToShow(
        figure: "merkle",
        reason:
          "the run has no record of how \(pair) compared Merkle trees "
          + (facts.hasQuorumsOfCopies
            ? "(one with writes and the setting antiEntropy has, unless all hashes are lost)"
            : "(protocol: store with comparison: merkle has)"))
    }
    let (from, to) = (options.from ?? .zero, options.to ?? facts.end)
    guard from <= to else { throw .emptyWindow(from: from, to: to, end: facts.end) }
    let all = compared.filter { $0.stretch.from <= to && from <= $0.stretch.to }
    guard !all.isEmpty else {
      throw .nothingToShow(
        figure: "merkle", reason: "no trees are compared from \(from) to \(to); widen --from and --to")
    }
    guard let at = options.at else {
      let most = all.map(\.keys.count).max() ?? 0
      // Two that keep no record in common have nothing to compare.
      let shared = most > 0 ? nil : all.prefix(50).first { Bill($0, facts).everything?.count != 0 }
      return shared ?? all.first { $0.keys.count == most } ?? all[0]
    }
    guard let exchange = all.last(where: { $0.stretch.from <= at }) else {
      throw .nothingToShow(
        figure: "merkle", reason: "no comparison had begun at \(at); the first begins at \(all[0].stretch.from)")
    }
    return exchange
  }
}
