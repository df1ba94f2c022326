import Facts
import Scenes
import Telling
import Timelines

/// One row of one replica.
struct ContentStripe {
  @Boxed private(set) var story: DrawnRun
  let row: ContentRow
  /// What the row is called in the picture.
  let title: String
  let node: NodeID
  let time: TimeMap
  let across: ClosedRange<Double>
  /// Where nothing is seen of it.
  let absences: [ClosedRange<Double>]
  /// When not all replicas hold the same in this row.
  let differences: Crowding<Stretch>
  /// How many values are drawn each by itself.
  let capacity: Int

  private var name: String { story.timeline.name(node) }
  private var middle: Double { (across.lowerBound + across.upperBound) / 2 }

  func draw(_ drawn: inout ContentRows.Drawn, on canvas: inout Canvas) {
    let changes = [KeyHistory.Change(at: story.from, contents: 0)] + (row.changes[Int(node.index)] ?? [])
    let held = zip(changes, changes.dropFirst().map(\.at) + [story.to]).map { (change: $0, end: $1) }
    let values = Crowding(
      held.filter { $0.change.at <= story.to && $0.end >= story.from }, most: capacity, in: story.window,
      place: time.position
    ) { Stretch(from: $0.change.at, to: $0.end) }
    // A lost write is marked in a crowd too.
    let lost = values.crowds.flatMap(\.members).map(\.change).filter { $0.cause == .lostWrite }
    let marks =
      drawWrites(values.singles.map(\.change), apart: 0.5, &drawn, on: &canvas)
      + drawWrites(lost, apart: 14, &drawn, on: &canvas) + time.torn
    for crowd in values.crowds {
      guard let along = places(crowd.stretch.from, crowd.stretch.to) else { continue }
      let room = Intervals.longestGap(in: along, without: absences + marks) ?? along.lowerBound...along.lowerBound
      // To hold nothing yet is no value.
      let count = crowd.members.count { $0.change.contents > 0 }
      canvas.drawCrowd(rect(along), words: [Wording.count(count, "value", digits: true)], room: rect(room), node: name)
    }
    let apart = differences.singles.compactMap { places($0.from, $0.isOpen ? story.to : $0.to) }
    var last = -Double.infinity
    for (change, end) in values.singles {
      guard let along = places(change.at, end) else { continue }
      // What ends where the last was drawn is not seen.
      guard along.upperBound > last else {
        drawn.unlabelled += 1
        continue
      }
      last = max(along.upperBound, along.lowerBound + 0.6)
      if change.contents > 0 {
        drawHeld(change.contents, along.lowerBound...last, apart: apart, &drawn, on: &canvas)
        label(change.contents, in: along, without: absences + marks, apart: apart, &drawn, on: &canvas)
      }
      canvas.stroke(
        .rect(rect(along.lowerBound...last)), change.contents > 0 ? canvas.theme.rule : canvas.theme.hair, width: 0.9,
        Tag(.strip, node: name, style: "border"), in: change.contents > 0 ? .lane : .ground)
    }
  }

  /// Nil where nothing of a stretch is drawn.
  private func places(_ from: Instant, _ to: Instant) -> ClosedRange<Double>? {
    let (from, to) = (max(from, story.from), min(to, story.to))
    return from < to ? time.position(from)...time.position(to) : nil
  }

  private func rect(_ along: ClosedRange<Double>) -> Rect {
    Rect(minX: along.lowerBound, minY: across.lowerBound, maxX: along.upperBound, maxY: across.upperBound)
  }

  private func drawHeld(
    _ number: Int, _ along: ClosedRange<Double>, apart: [ClosedRange<Double>], _ drawn: inout ContentRows.Drawn,
    on canvas: inout Canvas
  ) {
    // While it holds this value, others may part from it and come back all the time.
    let restless = differences.crowds.compactMap { places($0.stretch.from, $0.stretch.to) }.filter(along.overlaps)
    for part in restless { canvas.drawCrowd(rect(part.clamped(to: along)), words: [], node: name) }
    let same = Intervals.gaps(in: along, without: apart + restless)
    let parts =
      same.map { (ContentLook.same, $0) }
      + Intervals.gaps(in: along, without: same + restless).map { (ContentLook.apart, $0) }
      + (row.value(number).hasSiblings ? [(ContentLook.siblings, along)] : [])
    for (look, part) in parts {
      drawn.looks.insert(look)
      let hint = "\(title) #\(number) \(row.value(number).words)"
      look.draw(rect(part), Tag(.strip, node: name, style: look.rawValue), hint: hint, on: &canvas)
    }
  }

  /// The value at the first place that has room for it, best on one tint, or else what stands for it. One
  /// without words has its number.
  private func label(
    _ number: Int, in along: ClosedRange<Double>, without blocked: [ClosedRange<Double>], apart: [ClosedRange<Double>],
    _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas
  ) {
    let (value, size) = (row.value(number), Metrics.smallSize)
    let edges = apart.flatMap { [$0.lowerBound, $0.upperBound] }.filter(along.contains).map { $0...$0 }
    let gaps = [blocked + edges, blocked].flatMap { Intervals.gaps(in: along, without: $0) }.filter {
      $0.upperBound - $0.lowerBound >= 8
    }
    let wordings = row.wordings(of: number)
    for words in wordings where !gaps.isEmpty {
      let width = canvas.width(words, size: size, weight: .semibold)
      guard let gap = gaps.first(where: { $0.upperBound - $0.lowerBound >= width + 3 }) else { continue }
      let x = gap.lowerBound + min(4, (gap.upperBound - gap.lowerBound - width) / 2)
      canvas.text(
        words, size: size, weight: words == wordings[0] && !value.words.isEmpty ? .semibold : .regular,
        color: canvas.theme.ink,
        at: Point(x, middle + 3.6), halo: value.hasSiblings ? canvas.theme.paper : nil,
        Tag(.stripText, node: name, style: "\(title) #\(number)"))
      drawn.note(words)
      return
    }
    if !Intervals.gaps(in: along, without: absences).isEmpty { drawn.unlabelled += 1 }
  }

  /// Returns the room that the marks take; those of one cause are at least so many pixels `apart`.
  private func drawWrites(
    _ changes: [KeyHistory.Change], apart: Double, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas
  ) -> [ClosedRange<Double>] {
    var places: [ClosedRange<Double>] = []
    var last: [KeyHistory.Cause: Double] = [:]
    for change in changes where change.cause != .heard && story.contains(change.at) {
      let x = time.position(change.at)
      guard x >= last[change.cause, default: -.infinity] + apart else { continue }
      last[change.cause] = x
      drawn.causes.insert(change.cause)
      change.cause.draw(at: Point(x, across.lowerBound + 2.5), kind: .mark, node: name, on: &canvas)
      places.append((x - change.cause.reach)...(x + change.cause.reach))
    }
    return places
  }
}
