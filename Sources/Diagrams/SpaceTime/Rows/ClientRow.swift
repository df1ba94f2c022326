import Facts
import Scenes
import Telling
import Timelines

/// The row "clients": a tick for everything that was done, and a line with a cross for what was asked for in vain.
struct ClientRow {
  static let title = "clients"
  private static let height = 18.0
  private static let wordsHeight = 16.0

  @Boxed private var run: DrawnRun
  private let time: TimeMap
  /// Where something was done.
  private let done: [Double]
  private let failures: [Failure]

  /// Requests that were open at once, and of which none was confirmed: one that its client gives up may still take effect.
  private struct Failure {
    var from: Double
    var to: Double
    var first: ClientRequest
    var count = 1
    /// Whether one of them was still open at the end of what is drawn.
    var isOpen: Bool
    /// Whether it stands for several lines.
    var isJoined = false
  }

  init(_ run: DrawnRun, _ time: TimeMap) {
    self.run = run
    self.time = time
    let asked = (run.facts.requests + run.facts.unheardRequests).filter {
      $0.begun <= run.to && run.from <= $0.end ?? run.to
    }
    done = Self.apart(
      asked.compactMap(\.confirmed).filter { run.contains($0) && !time.isTornOut($0) }.sorted().map(time.position))
    var failures: [Failure] = []
    // What steady clients ask in the last moment is merely under way.
    let lastMoment = run.facts.lastDue
    for request in asked.filter({ $0.confirmed == nil && ($0.end != nil || $0.begun < lastMoment) }).sorted(by: {
      $0.begun < $1.begun
    }) {
      let end = min(request.end ?? run.to, run.to)
      let (from, to) = (time.position(max(request.begun, run.from)), time.position(end))
      let isOpen = request.end.map { $0 > run.to } ?? true
      if let last = failures.last, from <= last.to + 6 {
        failures[failures.count - 1].to = max(last.to, to)
        failures[failures.count - 1].count += 1
        failures[failures.count - 1].isOpen = last.isOpen || isOpen
      } else {
        failures.append(Failure(from: from, to: max(to, from + 1), first: request, isOpen: isOpen))
      }
    }
    self.failures = failures
  }

  /// Draws the row from `y` on and returns the y below; nothing where no client asks.
  func draw(from y: Double, on canvas: inout Canvas) -> Double {
    guard !done.isEmpty || !failures.isEmpty else { return y }
    let theme = canvas.theme
    let middle = y + Self.height / 2
    canvas.text(
      Self.title, size: Metrics.smallSize, color: theme.muted, at: Point(time.start - 8, middle + 4), anchor: .end,
      Tag(.tick))
    for place in done { Self.drawTick(at: Point(place, middle), Tag(.mark, style: "served"), on: &canvas) }
    // On the line of another request, a tick would be read as its answer.
    let drop =
      failures.contains { failure in done.contains { failure.from - 3 < $0 && $0 < failure.to + 6 } } ? 13.0 : 0
    for failure in failures { draw(failure, middle + drop, on: &canvas) }
    var taken = time.folds.map { ($0.start - 4)...($0.end + 4) }
    for failure in labelled(canvas).sorted(by: { ($1.count, $0.from) < ($0.count, $1.from) }) {
      let words = words(for: failure)
      let width = canvas.width(words, size: Metrics.labelSize)
      let start = min(
        max(failure.from, failure.isJoined ? (failure.from + failure.to - width) / 2 : 0), time.end - width)
      guard !taken.contains(where: (start...start + width).overlaps) else { continue }
      canvas.text(
        words, size: Metrics.labelSize, color: theme.fail, at: Point(start, middle + drop + Self.wordsHeight + 3),
        halo: theme.paper, Tag(.label))
      taken.append((start - 8)...(start + width + 8))
    }
    return y + Self.height + drop + (failures.isEmpty ? 0 : Self.wordsHeight) + LeaderStrip.air
  }

  /// Lines under which the words of the one before would run are counted with it.
  private func labelled(_ canvas: Canvas) -> [Failure] {
    var reach = -Double.infinity
    return failures.reduce(into: []) { all, failure in
      let start = min(failure.from, time.end - canvas.width(words(for: failure), size: Metrics.labelSize))
      if var last = all.last, start < reach,
        !time.folds.contains(where: { last.from < $0.end && $0.start < failure.to })
      {
        (last.to, last.count, last.isJoined) = (failure.to, last.count + failure.count, true)
        all[all.count - 1] = last
      } else {
        all.append(failure)
      }
      reach = failure.from + canvas.width(words(for: all[all.count - 1]), size: Metrics.labelSize) + 8
    }
  }

  /// What its signs mean.
  var legend: [Page.LegendEntry] { done.isEmpty ? [] : [Self.legendOfTick] }

  static var legendOfTick: Page.LegendEntry {
    Page.LegendEntry(words: "request done", swatchWidth: 2) { canvas, point in
      drawTick(at: point + Point(1, 0), Tag(.legend), on: &canvas)
    }
  }

  /// Of ascending places: ticks on top of each other are one.
  static func apart(_ places: [Double]) -> [Double] {
    places.reduce(into: []) { kept, place in if place - (kept.last ?? -.infinity) >= 2.5 { kept.append(place) } }
  }

  static func drawTick(at middle: Point, height: Double = 12, _ tag: Tag, on canvas: inout Canvas) {
    let half = Point(0, height / 2)
    canvas.stroke(.line(middle - half, middle + half), canvas.theme.yes, width: 2, tag, in: .mark)
  }

  private func draw(_ failure: Failure, _ y: Double, on canvas: inout Canvas) {
    let color = canvas.theme.fail
    let tag = Tag(.mark, style: "failed")
    canvas.stroke(.line(Point(failure.from, y), Point(failure.to, y)), color, width: 1.8, tag, in: .mark)
    // Under the cross it would make a star.
    if failure.first.begun >= run.from, failure.isOpen || failure.to - failure.from > 6 {
      canvas.stroke(.line(Point(failure.from, y - 4), Point(failure.from, y + 4)), color, width: 1.8, tag, in: .mark)
    }
    if failure.isOpen { return }
    for sign in [-1.0, 1] {
      canvas.stroke(
        .line(Point(failure.to - 4, y - 4 * sign), Point(failure.to + 4, y + 4 * sign)), color, width: 1.8, tag,
        in: .mark)
    }
  }

  /// "Put minority: failed after 2 s", "12 requests unconfirmed".
  private func words(for failure: Failure) -> String {
    guard failure.count == 1 else {
      // Under the longest line the sum would be taken for that of this one.
      let scope = failure.count == failures.reduce(0) { $0 + $1.count } ? " in all" : " around here"
      return "\(failure.count.formattedWithSeparators) requests unconfirmed\(failure.isJoined ? scope : "")"
    }
    let request = failure.first
    let text = run.text(request.text, limit: 28)
    let refused = Wording.refused(isImported: run.facts.isImported)
    let fate =
      if let wait = request.wait, let end = wait.givenUp {
        "\(wait.hasFailed && (run.facts.isImported || request.isRefused) ? refused : "given up") after \(end - wait.from)"
      } else if request.hasCrossedNetwork {
        "still waiting"
      } else {
        request.answered.map { $0.at == request.begun ? refused : "\(refused) after \($0.at - request.begun)" }
          ?? "no answer seen"
      }
    return text.isEmpty ? fate : "\(text): \(fate)"
  }
}

extension ClientRequest {
  /// For its client; nil while that waits.
  fileprivate var end: Instant? { wait.map { $0.until ?? $0.givenUp } ?? answered?.at }
}
