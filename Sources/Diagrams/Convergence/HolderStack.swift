import Facts
import Scenes
import Timelines

/// How many replicas hold each value of one key, as bands that lie on each other, the newest lowest. What stays blank above them
/// holds no value; a replica that is away counts with what it has stored.
struct HolderStack {
  /// A part of the axis in which the counts are drawn as the same.
  private struct Column {
    var along: ClosedRange<Double>
    /// By the number of a value; none is 0.
    let holders: [Int: Int]
  }

  /// A value over columns that follow each other, in all of which it has one look: what only replicas that stay down hold is absent.
  private struct Band {
    let number: Int
    let look: ContentLook
    var steps: [Rect]

    var isApart: Bool { look == .apart }

    var outline: Path {
      let upper = steps.flatMap { [Point($0.minX, $0.minY), Point($0.maxX, $0.minY)] }
      return .polyline(
        upper + steps.reversed().flatMap { [Point($0.maxX, $0.maxY), Point($0.minX, $0.maxY)] }, closed: true)
    }
  }

  @Boxed private var story: DrawnRun
  private let row: ContentRow
  private let time: TimeMap
  private let across: ClosedRange<Double>
  private let total: Int
  private let apart: [ClosedRange<Double>]
  private var columns: [Column] = []
  /// Where all hold one value, and a replica takes in the clock of a write that has lost to it.
  private var merges: [Double] = []

  /// In pixels: changes that are closer are one step.
  private static let finest = 0.5

  init(_ row: ContentRow, _ story: DrawnRun, time: TimeMap, across: ClosedRange<Double>) {
    func x(_ instant: Instant) -> Double { time.position(min(max(instant, story.from), story.to)) }
    self.story = story
    (self.row, self.time, self.across, total) = (row, time, across, story.timeline.nodes.count)
    apart = row.apart.map { x($0.from)...x($0.to) }
    let changes = story.timeline.nodeIDs.flatMap { node in
      let own = row.changes[Int(node.index)]?.filter { $0.at <= story.to } ?? []
      return zip([0] + own.map(\.contents), own).map {
        (x: x($1.at), old: row.original(of: $0), new: row.original(of: $1.contents))
      }
    }
    let ends = (apart.map(\.upperBound) + [time.end]).map { (x: $0, old: 0, new: 0) }
    var (holders, start) = ([Int: Int](), time.start)
    for change in (changes + ends).sorted(by: { $0.x < $1.x }) {
      if change.x >= start + Self.finest {
        columns.append(Column(along: start...change.x, holders: holders.filter { $0 > 0 && $1 > 0 }))
        start = change.x
      }
      if change.old == change.new, holders[change.old] == total, change.x >= (merges.last ?? time.start) + 2 {
        merges.append(change.x)
      }
      holders[change.old, default: 0] -= 1
      holders[change.new, default: 0] += 1
    }
  }

  private func y(_ count: Int) -> Double {
    across.upperBound - (across.upperBound - across.lowerBound) * Double(count) / Double(total)
  }

  private var bands: [Band] {
    var bands: [Band] = []
    var latest: [Int: Int] = [:]
    let running = total - story.seen.lastingFalls.count
    for column in columns {
      let isApart =
        column.holders.values.max() ?? 0 < running || apart.contains { $0.contains(column.along.upperBound - 0.01) }
      var below = 0
      for (number, count) in column.holders.sorted(by: >) {
        let step = Rect(
          minX: column.along.lowerBound, minY: y(below + count), maxX: column.along.upperBound, maxY: y(below))
        below += count
        let look: ContentLook = isApart ? .apart : count < running ? .absent : .same
        if let place = latest[number], bands[place].look == look, let last = bands[place].steps.last,
          abs(last.maxX - step.minX) < 0.01
        {
          bands[place].steps.append(step)
        } else {
          latest[number] = bands.count
          bands.append(Band(number: number, look: look, steps: [step]))
        }
      }
    }
    return bands
  }

  func draw(_ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) {
    let (theme, bands) = (canvas.theme, bands)
    let held = Dictionary(grouping: bands.filter(\.isApart), by: \.number).map {
      (from: $1[0].steps[0].minX, number: $0, to: $1.last?.steps.last?.maxX ?? 0)
    }
    let tints = row.tints(of: held, theme, &drawn)
    let frame = Path.rect(Rect(minX: time.start, minY: across.lowerBound, maxX: time.end, maxY: across.upperBound))
    canvas.fill(frame, theme.paper, Tag(.knockout), in: .band)
    canvas.stroke(frame, theme.rule, width: 0.9, Tag(.strip, style: "border"), in: .lane)
    for band in bands {
      let (tint, value) = (tints[band.number] ?? theme.hair, row.value(band.number))
      let (look, fill) = (band.look, band.isApart ? tint : band.look == .same ? theme.panel : theme.hair)
      if look != .absent { drawn.note(look, in: fill) }
      if look == .same, band.steps.contains(where: { $0.height < y(0) - y(total) - 0.01 }) {
        drawn.agreeWithoutFallen = true
      }
      if value.hasSiblings { drawn.looks.insert(.siblings) }
      canvas.fill(band.outline, fill, Tag(.strip, style: look.rawValue), in: .band, hint: value.words)
      if value.hasSiblings {
        canvas.add(.hatch(band.outline, theme.siblingsHatch), Tag(.strip, style: "siblings"), in: .band)
      }
      if look != .same { canvas.stroke(band.outline, theme.rule, width: 0.7, Tag(.strip, style: "border"), in: .lane) }
      label(band, on: fill, &drawn, on: &canvas)
    }
    for along in merges { canvas.drawMergedClock(at: Point(along, across.upperBound - 7), Tag(.strip, style: "clock")) }
    drawn.hasMergedClocks = drawn.hasMergedClocks || !merges.isEmpty
    for along in apart { canvas.drawBar(ofDifference: along, below: across.upperBound) }
    for (words, y) in [("all \(total.formattedWithSeparators)", across.lowerBound + 8), ("0", across.upperBound)] {
      canvas.text(
        words, size: Metrics.smallSize, color: theme.muted, at: Point(time.start - 8, y), anchor: .end,
        Tag(.label, style: "scale"))
    }
  }

  /// Where the band is thickest over the width of its words.
  private func label(
    _ band: Band, on fill: Color, _ drawn: inout ContentRows.Drawn,
    on canvas: inout Canvas
  ) {
    let gaps = Intervals.gaps(in: band.steps[0].minX...band.steps[band.steps.count - 1].maxX, without: time.torn)
    for words in row.wordings(of: band.number) {
      let width = canvas.width(words, size: Metrics.labelSize, weight: .semibold) + 6
      let rooms = gaps.flatMap { stride(from: $0.lowerBound, through: $0.upperBound - width, by: 3) }.map { left in
        let steps = band.steps.filter { $0.maxX > left && $0.minX < left + width }
        return (left: left, top: steps.map(\.minY).max() ?? 0, bottom: steps.map(\.maxY).min() ?? 0)
      }
      // What all hold is as thick everywhere, and keeps off the same words before it.
      guard
        let room = rooms.dropFirst(band.isApart ? 0 : rooms.count / 2).max(by: {
          $0.bottom - $0.top < $1.bottom - $1.top
        }),
        room.bottom - room.top > KeyBlock.lineHeight
      else { continue }
      canvas.text(
        words, size: Metrics.labelSize, weight: .semibold, color: canvas.theme.ink,
        at: Point(room.left + 3, (room.top + room.bottom) / 2 + 4),
        halo: row.value(band.number).hasSiblings ? fill : nil, Tag(.stripText, style: "value"))
      return drawn.note(words)
    }
  }
}
