import Facts
import Scenes
import Telling
import Timelines

/// When which replicas are down or paused, where replicas have no rows.
struct AbsenceStrip {
  @Boxed private(set) var story: DrawnRun
  let time: TimeMap

  private func place(of outage: Outage) -> ClosedRange<Double> {
    (time.position(max(outage.stretch.from, story.from)) - 0.5)...(time.position(min(outage.stretch.to, story.to)) + 0.5)
  }

  /// "B; at times C, D", of outages that run into each other; the longest first.
  private func wordings(for outages: [Outage], along: ClosedRange<Double>) -> [String] {
    func names(_ nodes: Set<NodeID>) -> String {
      nodes.sorted().map(story.timeline.name).map { Int($0) == nil ? $0 : "node \($0)" }.joined(separator: ", ").tamed(
        to: 400)
    }
    let all = Set(outages.map(\.node))
    let steady = Set(outages.filter { place(of: $0).clamped(to: along) == along }.map(\.node))
    let count = Wording.count(all.count, "replica")
    if steady == all { return [names(all), count] }
    return [
      "\(steady.isEmpty ? "" : names(steady) + "; ")at times \(names(all.subtracting(steady)))", "up to \(count)",
    ]
  }

  /// Outages that overlap stand below each other, unless they are alike; in one row where that takes more than three.
  private var rows: [[Outage]] {
    var rows: [[Outage]] = []
    for outage in story.outagesInWindow {
      let own = place(of: outage)
      if let row = rows.firstIndex(where: { $0.last.map(place).map { $0 == own || !$0.overlaps(own) } ?? true }) {
        rows[row].append(outage)
      } else if rows.count < 3 {
        rows.append([outage])
      } else {
        return [story.outagesInWindow]
      }
    }
    return rows
  }

  /// Returns the y below.
  func draw(
    from top: Double, _ drawn: inout ContentRows.Drawn, on canvas: inout Canvas
  ) -> Double {
    let outages = story.outagesInWindow
    if outages.isEmpty { return top }
    canvas.text(
      outages.allSatisfy(\.isDown) ? "down" : "away", size: Metrics.smallSize, color: canvas.theme.muted,
      at: Point(time.start - 8, top + Metrics.stripHeight / 2 + 8), anchor: .end,
      Tag(.label))
    drawn.looks.insert(.absent)
    return rows.reduce(top) { draw($1, from: $0, on: &canvas) }
  }

  private func draw(_ outages: [Outage], from top: Double, on canvas: inout Canvas) -> Double {
    let (theme, whole, baseline) = (canvas.theme, time.start...time.end, top + Metrics.stripHeight / 2 + 8)
    for along in Intervals.gaps(in: whole, without: Intervals.gaps(in: whole, without: outages.map(place))) {
      let rect = Rect(
        minX: along.lowerBound, minY: top + 4, maxX: along.upperBound, maxY: top + 4 + Metrics.stripHeight)
      ContentLook.absent.draw(rect, Tag(.strip, style: "absent"), on: &canvas)
      canvas.stroke(.rect(rect), theme.rule, width: 0.9, Tag(.strip, style: "border"), in: .lane)
      let wordings = wordings(for: outages.filter { place(of: $0).overlaps(along) }, along: along)
      guard
        let words = wordings.first(where: {
          canvas.width($0, size: Metrics.smallSize, weight: .semibold) + 8 <= rect.width
        })
      else { continue }
      canvas.text(
        words, size: Metrics.smallSize, weight: .semibold, color: theme.ink, at: Point(rect.center.x, baseline),
        anchor: .middle,
        halo: theme.paper, Tag(.stripText, style: "absent"))
    }
    return top + 4 + Metrics.stripHeight
  }
}
