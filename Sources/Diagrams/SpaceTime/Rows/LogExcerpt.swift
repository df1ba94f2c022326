import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// A few cells of one node's log below a plot, where the headline is about what stands in it: before and after an entry is overwritten,
/// or with the copies of a command that a client has asked for again.
struct LogExcerpt {
  private struct Cell {
    var index: Int
    var entry: ReplicatedLogs.Cell
    /// Of a cell that the headline is about: whether it is in vain.
    var isVain: Bool?
    /// What is said below it.
    var words = ""
  }

  @Boxed private var story: DrawnRun
  private let logs: [(title: String, cells: [Cell])]

  private static let mostCells = 6
  private static let cell = (width: 96.0, height: 24.0)

  /// Nil where the headline is about something else, or the page is too narrow.
  init?(of story: DrawnRun, width: Double) {
    guard let focus = story.caption.focus, story.contains(focus), width >= 660, !story.facts.isImported,
      story.timeline.groups.isEmpty, let logs = Self.overwriting(at: focus, story) ?? Self.copies(at: focus, story)
    else { return nil }
    (self.story, self.logs) = (story, logs)
  }

  private static func overwriting(at instant: Instant, _ story: DrawnRun) -> [(title: String, cells: [Cell])]? {
    guard let lost = story.seen.overwritings.first(where: { $0.at == instant }) else { return nil }
    // With its neighbour: the next one if that goes with it.
    let isPair = story.seen.overwritings.contains { ($0.at, $0.node, $0.index) == (instant, lost.node, lost.index + 1) }
    let indices = isPair ? lost.index...lost.index + 1 : max(lost.index - 1, 1)...lost.index
    var before = cells(indices, of: lost.node, at: instant - .microseconds(1), story)
    var after = cells(indices, of: lost.node, at: instant, story)
    // The log may only get shorter.
    guard before.first(where: { $0.index == lost.index })?.entry.value == lost.old,
      after.first(where: { $0.index == lost.index })?.entry.value == lost.new
    else { return nil }
    for place in before.indices where before[place].index >= lost.index {
      (before[place].isVain, before[place].words) = (true, "overwritten")
    }
    let more = story.seen.overwritings.count {
      ($0.at, $0.node) == (instant, lost.node) && $0.index > indices.upperBound
    }
    if more > 0 { before[before.count - 1].words = "and \(more) more" }
    for place in after.indices where after[place].index >= lost.index {
      (after[place].isVain, after[place].words) = (false, "in its place")
    }
    let name = story.name(of: lost.node, within: 16)
    return [("\(name)’s log before", before), ("and after", after)]
  }

  private static func copies(at instant: Instant, _ story: DrawnRun) -> [(title: String, cells: [Cell])]? {
    guard
      let request = story.seen.requests.first(where: { $0.answered?.at == instant && $0.attempts.count > 1 }),
      request.isOnly, let node = request.answered?.node
    else { return nil }
    let copies = story.seen.commitments.filter { $0.value == request.text && $0.at <= instant }.map(\.index).sorted()
    guard let first = copies.first, let last = copies.last, first < last, last - first < mostCells else {
      return nil
    }
    let cells = cells(max(first - 1, last - mostCells + 1, 1)...last, of: node, at: instant, story).map { cell in
      guard copies.contains(cell.index) else { return cell }
      // A repeat stays in the log, and must not look like an entry that is overwritten.
      return cell.index > first
        ? Cell(index: cell.index, entry: cell.entry, words: "same request: skipped")
        : Cell(index: cell.index, entry: cell.entry, isVain: false, words: "takes effect")
    }
    return [("\(story.name(of: node, within: 16))’s log when it answers", cells)]
  }

  private static func cells(_ indices: ClosedRange<Int>, of node: NodeID, at: Instant, _ story: DrawnRun) -> [Cell] {
    let log = story.facts.logs(at: at).logs[Int(node.index)]
    return indices.compactMap { index in index <= log.count ? log[index - 1].map { Cell(index: index, entry: $0) } : nil
    }
  }

  /// Draws the logs side by side from `y` on, and returns the y below them.
  func draw(from y: Double, _ page: Page, on canvas: inout Canvas) -> Double {
    let titles = logs.map { canvas.width($0.title, size: Metrics.noteSize, weight: .semibold) + 10 }
    let room = page.right - page.left - titles.reduce(0, +) - 24 * Double(logs.count - 1)
    let said = logs.flatMap(\.cells).map { canvas.width($0.words, size: Metrics.smallSize, weight: .semibold) + 8 }
    let width = min(said.reduce(Self.cell.width, max), room / Double(max(logs.reduce(0) { $0 + $1.cells.count }, 1)))
    var x = page.left
    for (log, title) in zip(logs, titles) {
      canvas.text(
        log.title, size: Metrics.noteSize, weight: .semibold, color: canvas.theme.ink,
        at: Point(x, y + 14 + Self.cell.height / 2 + 4), Tag(.legendText, style: "log"))
      x += title
      for cell in log.cells {
        draw(cell, in: Rect(minX: x, minY: y + 14, maxX: x + width - 2, maxY: y + 14 + Self.cell.height), on: &canvas)
        x += width
      }
      x += 24
    }
    return y + 14 + Self.cell.height + 22
  }

  private func draw(_ cell: Cell, in box: Rect, on canvas: inout Canvas) {
    let (theme, size, area) = (canvas.theme, Metrics.smallSize, Path.roundedRect(box, radius: 2))
    let colors = cell.isVain.map { $0 ? (theme.failFill, theme.fail) : (theme.yesFill, theme.yes) }
    canvas.fill(area, colors?.0 ?? theme.panel, Tag(.panel, style: "entry"), in: .band)
    canvas.stroke(
      area, colors?.1 ?? theme.rule, width: colors == nil ? 1 : 1.4, dash: cell.isVain == true ? [4, 2.5] : [],
      Tag(.decoration, style: "entry"), in: .lane)
    let value = story.timeline.text(cell.entry.value)
    let lines: [(words: String, y: Double, weight: TextRun.Weight, color: Color)] = [
      ("index \(cell.index), \(story.dialect.short(cell.entry.term))", box.minY - 4, .regular, theme.muted),
      (value.isEmpty ? "–" : value, box.center.y + 4, .semibold, theme.ink),
      (cell.words, box.maxY + 13, .semibold, colors?.1 ?? theme.ink),
    ]
    for line in lines where !line.words.isEmpty {
      canvas.text(
        canvas.clipped(line.words, among: story.seen.longValues, size: size, width: box.width - 2), size: size,
        weight: line.weight,
        color: line.color,
        at: Point(box.center.x, line.y), anchor: .middle, Tag(.barText, style: "entry"))
    }
  }
}
