import Facts
import Scenes
import Telling
import Timelines

extension Cut {
  /// Whether nothing passes between the lanes up to `index` and those after it, in either direction.
  func parts(_ lanes: [NodeID], after index: Int) -> Bool {
    lanes[...index].allSatisfy { one in
      lanes[(index + 1)...].allSatisfy { separates(one, from: $0) && separates($0, from: one) }
    }
  }

  /// Whether walls between lanes part all of its sides.
  func isWalled(among lanes: [NodeID]) -> Bool {
    let sides = sides.count { side in lanes.contains { side.contains($0) } }
    return lanes.indices.dropLast().count { parts(lanes, after: $0) } >= max(sides - 1, 1)
  }
}

extension DrawnRun {
  /// The cuts that have a part on an axis of it.
  func cuts(on time: TimeMap) -> Crowding<Cut> { Crowding(facts.cuts, in: window, place: time.position) }

  /// Whether it dies at a cut for which no wall stands between lanes in this order.
  func isStoppedWithoutWall(_ arrow: Arrow, among lanes: [NodeID]) -> Bool {
    arrow.fate == .lost(.partition)
      && !facts.cuts.contains {
        $0.stretch.from <= arrow.end && arrow.start <= $0.stretch.to && $0.separates(arrow.source, from: arrow.target)
          && isWalled($0, among: lanes)
      }
  }
}

extension Crowding<Cut> {
  /// Those of `cuts` that have a part in the window. A wall needs more room than a block of a strip.
  init(_ cuts: [Cut], in window: ClosedRange<Instant>, place: (Instant) -> Double) {
    let seen = cuts.filter { $0.stretch.from < window.upperBound && $0.stretch.to > window.lowerBound }
    self.init(seen, most: RowCapacity.alone / 2, in: window, place: place, stretch: \.stretch)
  }
}

/// Cuts that no wall between lanes can show, since something passes there: one-way cuts, nodes on no side, sides that no order
/// of the lanes keeps together. Each is a block in rows above the lanes, with the words who does not reach whom. Crowds of cuts have
/// a row below those.
struct CutRow {
  private let time: TimeMap
  @Boxed private var story: DrawnRun
  private let cuts: [(cut: Cut, row: Int)]
  private let crowds: [Crowding<Cut>.Crowd]
  /// Without them, nothing else shows how large the sides are.
  private let hasLanes: Bool

  private static let mostRows = 3

  /// Whether walls show all cuts.
  var isEmpty: Bool { cuts.isEmpty && crowds.isEmpty }

  init(story: DrawnRun, order: [NodeID], time: TimeMap) {
    self.story = story
    self.time = time
    hasLanes = !order.isEmpty
    var ends: [Double] = []
    let all = story.cuts(on: time)
    crowds = all.crowds
    let enclosed = story.enclosures(among: order).map(\.cut)
    cuts = all.singles.filter { !story.isWalled($0, among: order) && !enclosed.contains($0) }.map { cut in
      let start = time.position(max(cut.stretch.from, story.from))
      let row = ends.firstIndex { $0 < start } ?? min(ends.count, Self.mostRows - 1)
      let end = time.position(min(cut.stretch.to, story.to)) + 2
      if row == ends.count { ends.append(end) } else { ends[row] = max(ends[row], end) }
      return (cut, row)
    }
  }

  /// Draws the rows right below the strip, which ends at `y`, and returns where they end.
  func draw(from y: Double, isUnderStrip: Bool, on canvas: inout Canvas) -> Double {
    if isEmpty { return y }
    let last = (cuts.map(\.row).max() ?? -1) + (crowds.isEmpty ? 0 : 1)
    let y = isUnderStrip ? y - LeaderStrip.air : y
    let theme = canvas.theme
    canvas.text(
      cuts.count == 1 && crowds.isEmpty ? "cut" : "cuts", size: Metrics.smallSize, color: theme.muted,
      at: Point(time.start - 8, y + Metrics.stripHeight / 2 + 4), anchor: .end, Tag(.tick))
    // In the last row, cuts may lie on each other.
    var plates: [Rect] = []
    for (cut, row) in cuts {
      let rect = time.block(max(cut.stretch.from, story.from), min(cut.stretch.to, story.to), row: row, below: y)
      let area = Path.roundedRect(rect, radius: 2)
      var words = cut.words(in: story.timeline)
      let sizes = hasLanes ? [] : cut.sizes(in: story.timeline)
      let hint = words[0]
      if !sizes.isEmpty { words = sizes + words.suffix(1) }
      // So short a hatch is not seen, and without lanes, or with few messages, nothing else shows the cut.
      canvas.fill(
        area, rect.width < (story.showsDecisive ? 9 : hasLanes ? 0 : 4) ? theme.fail : theme.failFill,
        Tag(.strip, style: "cut"), in: .band,
        hint: hint)
      canvas.add(
        .hatch(area, theme.failHatch), Tag(.strip, style: "hatch"),
        in: .band)
      let room = time.unfolded(rect)
      guard
        let text = words.first(where: {
          canvas.width($0, size: Metrics.labelSize, weight: .semibold) <= room.width - 3
        })
      else { continue }
      let width = canvas.width(text, size: Metrics.labelSize, weight: .semibold)
      let plate = Rect(center: room.center, width: min(width + 8, room.width), height: rect.height)
      if plates.contains(where: { $0.minY == plate.minY && $0.minX < plate.maxX && plate.minX < $0.maxX }) { continue }
      plates.append(plate)
      canvas.fill(.rect(plate), theme.failFill, Tag(.knockout), in: .band)
      canvas.text(
        text, size: Metrics.labelSize, weight: .semibold, color: theme.fail,
        at: Point(room.center.x, room.center.y + 4), anchor: .middle, Tag(.stripText))
    }
    for crowd in crowds {
      let band = time.block(crowd.stretch.from, crowd.stretch.to, row: last, below: y)
      canvas.drawCrowd(band, words: crowd.words(counting: "cuts", isTimed: true), room: time.unfolded(band))
    }
    return y + Double(last + 1) * (Metrics.stripHeight + 2) + LeaderStrip.air
  }
}

extension Cut {
  /// "C, D cut off", "2 of 9 cut off", "2 nodes"; none unless it is known to part all nodes in two.
  fileprivate func sizes(in timeline: Timeline) -> [String] {
    guard !oneWay, provenance == .logged, sides.count == 2, sides.joined().count == timeline.nodes.count,
      let fewer = sides.min(by: { $0.count < $1.count })
    else { return [] }
    let (names, share) = (fewer.sorted().map(timeline.name), "\(fewer.count) of \(timeline.nodes.count)")
    // A name that is a number would be read as a count.
    let listed = Int(names.first ?? "0") == nil ? [names.joined(separator: ", ")] : []
    return listed.map { "\($0) cut off" } + ["\(share) cut off"] + listed + [
      Wording.count(fewer.count, "node", digits: true)
    ]
  }

  /// "A, B do not reach C, and vice versa", "A and B do not reach each other", longest first.
  func words(in timeline: Timeline) -> [String] {
    // One way, all others hear each other, on however many sides they stand.
    let parts = oneWay ? [sides[0], Array(sides.dropFirst().joined())] : sides
    let names = parts.map { $0.map(timeline.name).joined(separator: ", ") }
    let sure = provenance == .logged ? "" : ", inferred"
    guard names.count == 2 else { return [names.joined(separator: " | ") + sure, "cut\(sure)", "cut"] }
    if oneWay {
      // Where the other side is everybody else, the smaller one says all.
      let smaller = parts[0].count < parts[1].count ? "from \(names[0])" : "to \(names[1])"
      let short = parts.joined().count == timeline.nodes.count ? ["nothing \(smaller)\(sure)"] : []
      return ["nothing from \(names[0]) to \(names[1])\(sure)"] + short + ["one way", "cut"]
    }
    let neither =
      switch (sides[0].count, sides[1].count) {
      case (1, 1): "\(names[0]) and \(names[1]) do not reach each other"
      case (1, _): "\(names[0]) does not reach \(names[1]), and vice versa"
      default: "\(names[0]) do not reach \(names[1]), and vice versa"
      }
    return ["\(neither)\(sure)", "\(names[1]) cut from \(names[0])\(sure)", "\(names[0]) | \(names[1])\(sure)", "cut"]
  }
}

extension Theme {
  /// Of what keeps nodes apart, over ``failFill``.
  var failHatch: Hatch { Hatch(fail.opacity(0.45), width: 1, gap: 7) }
}
