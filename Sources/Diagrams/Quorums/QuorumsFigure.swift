import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Every quorum that decided something: a row each, in order of time, a column for each node, a disc where the node was in
/// it.
///
/// A line down a column joins a row to the one above it, or a read to the last write, where both have that node. The two that share
/// least are ringed and joined by the thread of what they share; two that share nobody are hatched.
enum QuorumsFigure {
  /// More rows than these are folded.
  static let mostRows = 14
  static let narrowest = 560.0

  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    guard !facts.timeline.nodes.isEmpty else { throw .noNodes }
    guard options.width >= narrowest else { throw .tooNarrow(width: options.width, minimum: narrowest) }
    let words = try telling(of: facts, options)
    var canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    let page = Page(options)
    let table = try QuorumTable(facts.timeline, words, nodes: options.nodes, from: page.left, to: page.right, canvas)
    let headline = options.headline ?? words.headline
    var y = page.drawHeader(headline, options.subtitle ?? words.subtitle, on: &canvas) - 6
    y = table.draw(from: y, on: &canvas) + 14
    // A thread begins before a window does.
    let threads = TransactionThreads(below: table, facts, until: min(options.to ?? facts.end, facts.end))
    if let threads { y = threads.draw(from: y + 6, on: &canvas) + 14 }
    y = drawRemarks(options.callouts ? words.remarks : [], page, from: y, on: &canvas)
    y = page.drawLegend(QuorumLegend.entries([table], canvas.theme) + (threads?.legend ?? []), from: y + 4, on: &canvas)
    if !table.key.isEmpty { y = page.drawSmallPrint(table.key, from: y + 2, on: &canvas) + 4 }
    var scene = Scene(width: options.width, height: y.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = headline
    scene.description = words.description
    scene.messages.total = facts.timeline.messages.count
    scene.messages.outside = facts.timeline.messages.count
    return scene
  }

  /// The quorums in the window of the options, and what is said of them.
  static func telling(of facts: RunFacts, _ options: FigureOptions) throws(DiagramError) -> QuorumTelling {
    let (timeline, end) = (facts.timeline, facts.timeline.header.end)
    let window = Stretch(from: options.from ?? .zero, to: min(options.to ?? end, end))
    guard window.from <= window.to else { throw .emptyWindow(from: window.from, to: options.to ?? end, end: end) }
    let quorums = Quorums(of: timeline, in: facts.dialect, window: window)
    let all = earlierWrites(readBy: quorums.all, before: window.from, facts) + quorums.all.map(facts.withLoggedVoters)
    let decided = Quorums.gathered(all)
    let shown = decided + [quorums.pending].compactMap(\.self)
    if shown.isEmpty { try GroupsFigure.refuse("quorums", of: facts, whoseGroupsHave: "quorums") }
    guard !shown.isEmpty else { throw nothing(window, facts) }
    return QuorumTelling(shown, untold: quorums.untold, options.seen(of: facts), of: facts)
  }

  /// The writes before a window against which its reads are held, in order.
  private static func earlierWrites(readBy seen: [Quorum], before start: Instant, _ facts: RunFacts) -> [Quorum] {
    guard start > .zero, let last = seen.last(where: { $0.kind == .read }) else { return [] }
    let all = Quorums(of: facts.timeline, in: facts.dialect, window: Stretch(from: .zero, to: last.at)).all
    let met = ReadsAndWrites(all)?.meetings.filter { all[$0.read].at >= start && all[$0.write].at < start } ?? []
    return Set(met.map(\.write)).sorted().map { all[$0] }
  }

  private static func nothing(_ window: Stretch, _ facts: RunFacts) -> DiagramError {
    let (quorums, dialect) = (Quorums(of: facts.timeline, in: facts.dialect), facts.dialect)
    let reason =
      if !quorums.all.isEmpty {
        "no quorum decided anything from \(window.from) to \(window.to); widen --from and --to"
      } else if quorums.untold > 0 {
        "the \(facts.isImported ? "log" : "timeline") tells of decisions, but not whose answers arrived before them; draw it with --figure space-time"
      } else if !facts.decided.isEmpty || facts.isImported && !facts.leaderships.isEmpty {
        "the run has decisions, but does not tell whose answers were counted for them; draw it with --figure space-time"
      } else {
        "no quorum decided anything in this run; take one in which "
          + "\(dialect.noun(.leader).withArticle) is elected or a value decided, or draw it with --figure space-time"
      }
    return .nothingToShow(figure: "quorums", reason: reason)
  }

  /// In two columns; returns the y below.
  private static func drawRemarks(_ remarks: [Prose], _ page: Page, from y: Double, on canvas: inout Canvas) -> Double {
    let width = (page.right - page.left - 24) / 2
    var bottom = y
    for row in stride(from: 0, to: remarks.count, by: 2) {
      let top = bottom
      for (column, note) in remarks[row..<min(row + 2, remarks.count)].enumerated() {
        let lines = page.lines(of: note, width: width, canvas: canvas)
        page.draw(note: lines, at: Point(page.left + Double(column) * (width + 24), top + 8), on: &canvas)
        bottom = max(bottom, top + Double(lines.count) * Metrics.noteLeading + 7)
      }
    }
    return bottom
  }
}
