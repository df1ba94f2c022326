import Dialects
import Facts
import Scenes
import Timelines

// A commit is about who holds an entry: a cell on each lane shows that, where a pill shows a term.

extension Panel {
  /// A longer command would hide its lane.
  private static let longestEntry = 8

  /// Where the time of a gist runs right and lines have words, a cell wherever a drawn message brings a follower a command. A lane without one would seem to lack
  /// the entry: there are none where one has no room, or would stand for several commands.
  static func cells(
    for arrows: [Arrow], beside pills: [PillLayout], _ story: DrawnRun, _ axes: Axes, _ style: Style, _ canvas: Canvas
  ) -> [PillLayout] {
    guard story.showsGist, axes.orientation == .right, style.labels == .all, style.abdication == nil,
      story.facts.diskFaults.isEmpty
    else { return [] }
    // What overwrites the entry of the headline has words of its own, and what ends a lead the pill of its term.
    let laden = arrows.filter {
      $0.messageClass == .append && $0.fate == .received && story.contains($0.end)
        && $0.end != story.overwritingOfHeadline?.at && !story.deposes($0)
    }.compactMap { arrow in story.commands(storedAt: arrow.arrival).map { (arrow: arrow, commands: $0) } }
    var cells: [PillLayout] = []
    for (arrow, commands) in laden {
      // A witness stores an entry without its command.
      if commands.isEmpty, laden.allSatisfy({ $0.arrow.departure != arrow.departure || $0.commands.isEmpty }) {
        continue
      }
      guard let command = commands.first, commands.count == 1 else { return [] }
      let width = canvas.width(command, size: Metrics.smallSize, weight: .medium) + 2 * Metrics.pillPadding
      let rect = Rect(center: axes.point(arrow.end, arrow.target), width: width, height: 2 * style.ribbon - 2)
      let isFree =
        axes.time.windows.contains { $0.start <= rect.minX && rect.maxX <= $0.end }
        && !(pills + cells).contains { $0.rect?.inset(by: -3).touches(rect) ?? false }
      guard isFree, command.count <= longestEntry, arrow.wait == .zero else { return [] }
      cells.append(
        PillLayout(
          node: arrow.target, words: command, rect: rect, changes: [], isBracket: false, text: command, value: nil,
          isTossed: false, isEntry: true))
    }
    return cells
  }
}

extension DrawnRun {
  /// The commands that a node adds to its log in a step; nil where it adds no entry at all.
  fileprivate func commands(storedAt step: NodeStep) -> [String]? {
    let events = nodeEvents[step.node] ?? []
    let values = events[events.partitioningIndex { $0.time >= step.at }...].prefix { $0.time == step.at }
      .filter { $0.kind == .append }.map { timeline.entries[$0.entry].value }
    return values.isEmpty ? nil : values.filter { $0 != .empty && !isFiller($0) }.map(timeline.text)
  }
}

extension Canvas {
  /// As in the grid of logs: square, and tinted.
  mutating func drawCell(_ rect: Rect, _ command: String, _ tag: Tag) {
    fill(.rect(rect), theme.appendFill, Tag(tag.kind == .legend ? .legend : .knockout, node: tag.node), in: .mark)
    stroke(.rect(rect), theme.append, width: 0.9, tag, in: .mark)
    text(
      command, size: Metrics.smallSize, weight: .medium, color: theme.ink, at: rect.center + Point(0, 4),
      anchor: .middle, Tag(.pillText, node: tag.node, style: "entry"))
  }
}

extension Legend {
  static func cellEntries(_ panels: [Panel]) -> [Page.LegendEntry] {
    guard let cell = panels.flatMap(\.pills).first(where: \.isEntry), let width = cell.rect?.width else { return [] }
    return [
      Page.LegendEntry(words: "stored in its log", swatchWidth: width) { canvas, point in
        canvas.drawCell(Rect(center: point + Point(width / 2, 0), width: width, height: 15), cell.text, Tag(.legend))
      }
    ]
  }
}
