import Facts
import Scenes
import Telling
import Timelines

/// Of more replicas than have rows: for each key, how many hold which value.
struct HolderCharts {
  @Boxed private var story: DrawnRun
  private let rows: [ContentRow]
  private let page: Page
  private let names: ShownNames
  /// Keys without a chart.
  let keysLeftOut: Int
  /// Where the plot may begin, right of the names and the scale.
  let start: Double

  private static let mostKeys = 5
  /// Of one key; more would be slivers.
  private static let mostValues = 80

  /// Nil of few replicas, and where values are too many or have no words.
  init?(_ story: DrawnRun, _ histories: [KeyHistory], page: Page, _ canvas: Canvas) {
    // All are counted: who chooses some wants their rows.
    let most = story.nodes.count < story.timeline.nodes.count ? ContentsPanel.mostReplicas : KeyBlocks.mostInFull
    guard story.nodes.count > most, !histories.isEmpty else { return nil }
    let rows = ContentRow.mostTelling(Self.mostKeys, of: histories, story)
    guard
      rows.allSatisfy({
        $0.values.count { $0.original == nil } <= Self.mostValues
          && !$0.values.dropFirst().contains(where: \.words.isEmpty)
      })
    else { return nil }
    let names = ShownNames(
      rows.map(\.title), size: KeyBlocks.keySize, width: (page.right - page.left) * 0.14, sign: "no. ",
      short: story.seen.longValues.evenlyAbridged, canvas)
    self.story = story
    (self.rows, self.page, self.names, keysLeftOut) = (rows, page, names, histories.count - rows.count)
    start = max((page.left + names.width + 12).rounded(.up), CountChart.start)
  }

  var key: [KeyEntry] { names.key }

  /// What a legend has to say beside its signs.
  var omissions: [String] {
    ["height: how many replicas hold a value"]
      + (keysLeftOut > 0 ? ["\(Wording.count(keysLeftOut, "more key")) only counted"] : [])
  }

  func row(of key: String) -> Int? { rows.firstIndex { $0.title == key } }

  /// Draws from `top` on, each chart below its `discs`; returns the y below.
  func draw(
    _ frame: RightFrame, discs: [Int?: [Discs.Disc]], from top: Double, _ drawn: inout ContentRows.Drawn,
    on canvas: inout Canvas
  ) -> Double {
    var y = AbsenceStrip(story: story, time: frame.time).draw(from: top.rounded(.up), &drawn, on: &canvas)
    drawn.headings.append(top...(y + 4))
    let height = rows.count == 1 ? 170.0 : rows.count <= 3 ? 110 : 80
    for (index, row) in rows.enumerated() {
      let (above, own) = (y, discs[index] ?? [])
      _ = frame.drawDiscs(own, y: y + 19, reach: 13, page, on: &canvas)
      y += own.isEmpty ? 8 : 34
      let (pointers, first) = (own.map { frame.time.position($0.at) }, y)
      y = drawWrites(of: row, frame.time, from: y, sparing: pointers, &drawn, on: &canvas)
      for along in pointers {
        canvas.stroke(
          .line(Point(along, first - 2), Point(along, y)), canvas.theme.ink, width: 0.9, dash: [2, 1.6],
          Tag(.connector, style: "pointer"), in: .ghost)
      }
      drawn.headings.append((above + 4)...(y - 1))
      HolderStack(row, story, time: frame.time, across: y...(y + height)).draw(&drawn, on: &canvas)
      page.drawName(ofKey: names.labels[index], at: y + height / 2, on: &canvas)
      y += height
    }
    return y + 12
  }

  /// The marks of writes with their requests, in up to four lines; what has no room in these is a bare mark in a fifth. Returns the y below.
  private func drawWrites(
    of row: ContentRow, _ time: TimeMap, from top: Double, sparing pointers: [Double], _ drawn: inout ContentRows.Drawn,
    on canvas: inout Canvas
  ) -> Double {
    let writes = story.timeline.nodeIDs.flatMap { node in
      row.writes(of: node, in: story).map { (node: node, change: $0) }
    }.sorted { $0.change.at < $1.change.at }
    var lines = [[ClosedRange<Double>]](repeating: [], count: 4)
    var count = 0
    for (node, write) in writes {
      let (along, reach, words) = (
        time.position(write.at), write.cause.reach + 2.5, row.request(of: write, to: node, in: story) ?? ""
      )
      let width = canvas.width(words, size: Metrics.smallSize, weight: .semibold)
      let sides = write.cause.places(ofWords: width, at: along, in: time).filter { place in
        !pointers.contains { place.overlaps(($0 - 2)...($0 + 2)) }
      }
      let mark = (along - reach)...(along + reach)
      let free = lines.indices.filter { !lines[$0].contains(where: mark.overlaps) }
      let found = free.flatMap { line in sides.map { (line: line, place: $0) } }.first {
        !lines[$0.line].contains(where: $0.place.overlaps)
      }
      let line = found?.line ?? free.first ?? lines.count
      let middle = top + 7.5 + 15 * Double(line)
      count = max(count, line + 1)
      drawn.causes.insert(write.cause)
      write.cause.draw(at: Point(along, middle), kind: .mark, node: story.timeline.name(node), on: &canvas)
      if line < lines.count { lines[line].append(mark) }
      guard let place = found?.place, !words.isEmpty else { continue }
      lines[line].append((place.lowerBound - 5)...(place.upperBound + 5))
      let hue = write.cause.hue(canvas.theme)
      canvas.text(
        words, size: Metrics.smallSize, weight: .semibold,
        color: hue.contrast(with: canvas.theme.failFill) >= 4.5 ? hue : canvas.theme.ink,
        at: Point(place.lowerBound, middle + 3.5), Tag(.stripText, node: story.timeline.name(node), style: "request"))
    }
    return top + 15 * max(Double(count), 0.5) + 2
  }
}
