import Facts
import Scenes
import Telling
import Timelines

/// What clients did: a row for each, a bar from every invocation to its completion, and the instants at which the operations seem to have
/// happened one after the other. An ``OperationsScore`` where every operation can have its words in its bar, else an ``OperationsOverview``.
enum OperationsFigure {
  static let mostRows = 150
  static let mostOperations = 4_000
  private static let remedy = "choose a part with --from and --to"
  /// The width of the column of clients, at least and at most.
  private static let names = 48.0...120.0

  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    let options = options.narrowed(to: facts.operations.flatMap { [$0.invoked, $0.completed ?? facts.end] }, of: facts)
    let (from, to) = (options.from ?? .zero, min(options.to ?? facts.end, facts.end))
    guard from < to || facts.end == .zero else { throw .emptyWindow(from: from, to: to, end: facts.end) }
    let count = facts.operations.count { $0.reaches(into: from...max(from, to), end: facts.end) }
    guard count > 0 else { throw .nothingToShow(figure: "operations", reason: "no client's operations are told") }
    guard count <= mostOperations else {
      throw .tooMany(count, of: "operations", limit: mostOperations, remedy: remedy)
    }
    var history = ClientHistory(facts, in: from...max(from, to))
    let (page, clients) = (Page(options), history.clients)
    var canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    let widest = (clients + [history.telling.register]).map {
      canvas.width($0, size: Metrics.labelSize, weight: .semibold) + 13
    }
    let start = page.left + min(max(widest.max() ?? 0, names.lowerBound), names.upperBound)
    let labels = canvas.labels(
      for: clients, numbers: clients.indices.map { $0 + 1 }, size: Metrics.labelSize, width: start - page.left - 12)
    history.labels = Dictionary(uniqueKeysWithValues: zip(clients, labels))
    let plot = start...max(start + 1, page.right - 8)
    let overview = OperationsOverview(history, across: plot, page)
    guard overview.rows.count <= mostRows else {
      throw .tooMany(overview.rows.count, of: "rows", limit: mostRows, remedy: remedy)
    }

    let headline = options.headline ?? history.telling.headline
    let score = OperationsScore(history, across: plot, options, canvas)
    let subtitle = history.telling.subtitle + (score.map { " " + $0.reading } ?? "")
    let top = page.drawHeader(headline, options.subtitle ?? subtitle, on: &canvas) - 8
    let end = score?.draw(from: top, page, on: &canvas) ?? overview.draw(from: top, page, on: &canvas)
    var scene = Scene(width: options.width, height: end.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = headline
    scene.description = history.telling.description
    scene.messages.total = facts.timeline.messages.count
    scene.messages.outside = scene.messages.total
    return scene
  }
}
