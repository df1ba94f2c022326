import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// One request that is made again and again, as a lane above those of the nodes with an arrow down for each try and one back for each
/// answer. A client's messages take no time in a run, so that they stand upright.
struct ClientLane {
  private static let title = "client"
  /// What it adds to a plot, in pixels.
  static let height = 62.0

  @Boxed private var story: DrawnRun
  private let time: TimeMap
  private let request: ClientRequest

  /// Nil unless all tries of a run that ``DrawnRun/isRetried`` are on the axis.
  init?(_ story: DrawnRun, _ time: TimeMap) {
    guard story.isRetried, let request = story.facts.requests.first,
      request.attempts.allSatisfy({ story.contains($0.at) && !time.isFolded($0.at) })
    else { return nil }
    (self.story, self.time, self.request) = (story, time, request)
  }

  /// The nodes that are asked.
  var nodes: [NodeID] { request.attempts.map(\.node) }

  /// Draws it above the lanes of a panel, and returns what labels keep off.
  func draw(above panel: Panel, on canvas: inout Canvas) -> [Rect] {
    let (theme, y) = (canvas.theme, panel.axes.positions[0] - Self.height + 14)
    canvas.text(
      Self.title, size: Metrics.noteSize, weight: .semibold, color: theme.client, at: Point(time.start - 12, y + 4.4),
      anchor: .end, Tag(.tick))
    canvas.stroke(
      .line(Point(time.start, y), Point(time.end, y)), theme.client, width: 1.6, Tag(.decoration, style: "client"),
      in: .lane)
    var taken = [Rect(minX: time.start, minY: y - 2, maxX: time.end, maxY: y + 2)]
    for (index, attempt) in request.attempts.enumerated() {
      let end = request.attempts.dropFirst(index + 1).first?.at ?? story.to
      let (x, name) = (time.position(attempt.at), story.timeline.name(attempt.node))
      let outcome = outcome(of: attempt, before: end)
      let (tag, before) = (Tag(.mark, node: name, style: "try"), taken.dropFirst().map(\.maxX).max() ?? time.start)
      taken += drawArrow(at: x, between: y, attempt, in: panel, isDown: true, theme.client, tag, on: &canvas)
      var right = x
      if let answer = outcome.answer {
        right = max(time.position(answer.at), x + 8)
        let color = outcome.isServed ? theme.client : theme.fail
        taken += drawArrow(
          at: right, between: y, answer, in: panel, isDown: false, color, Tag(.mark, node: name, style: "answer"),
          on: &canvas)
      }
      let what = story.text(request.text, limit: 16)
      // At the end of the plot its outcome stands before a try.
      let width = canvas.width(outcome.words[0], size: Metrics.labelSize, weight: .semibold)
      let isLate = end == story.to && right + 16 + width > time.end && x - width - 20 > before
      let texts = [
        (["try \(index + 1): \(what)", "try \(index + 1)", "\(index + 1)"], Point(x - 4, y - 7), theme.client),
        (
          outcome.words, Point(isLate ? x - 8 - width : right + 8, y + 20), outcome.isServed ? theme.client : theme.fail
        ),
      ]
      for (words, place, color) in texts {
        let room = time.position(end) - 8 - place.x
        guard let said = words.first(where: { canvas.width($0, size: Metrics.labelSize, weight: .semibold) <= room })
        else { continue }
        canvas.text(
          said, size: Metrics.labelSize, weight: .semibold, color: color, at: place,
          Tag(.label, node: name, style: "try"))
        let width = canvas.width(said, size: Metrics.labelSize, weight: .semibold)
        taken.append(Rect(minX: place.x, minY: place.y - 11, maxX: place.x + width, maxY: place.y + 3))
      }
    }
    return taken
  }

  /// Between the client at `y` and a node, under the lanes that lie between. To a node that is down it ends at a cross.
  private func drawArrow(
    at x: Double, between y: Double, _ step: ClientRequest.Attempt, in panel: Panel, isDown: Bool, _ color: Color,
    _ tag: Tag, on canvas: inout Canvas
  ) -> [Rect] {
    func condition(of node: NodeID) -> Lane.Condition? {
      panel.lanes[node]?.stretches.last { $0.from <= step.at }?.condition
    }
    func reach(of node: NodeID) -> Double {
      let pills = panel.pills.filter { $0.node == node }.compactMap(\.rect)
      if let pill = pills.first(where: { $0.minX - 4 < x && x < $0.maxX + 4 }) { return pill.height / 2 + 2 }
      return condition(of: node)?.isRibbon == true ? panel.style.ribbon + 1 : 2
    }
    let isLost = condition(of: step.node)?.isDown == true
    let end = panel.axes.across(step.node) - (isLost ? 13 : reach(of: step.node))
    let gaps = panel.axes.lanes.prefix { $0 != step.node }.map {
      (panel.axes.across($0) - reach(of: $0) - 3)...(panel.axes.across($0) + reach(of: $0) + 3)
    }
    let shaft = (y + (isDown ? 0 : 6))...(end - (isDown && !isLost ? 5 : 0))
    for piece in Intervals.gaps(in: shaft, without: gaps) {
      canvas.stroke(.line(Point(x, piece.lowerBound), Point(x, piece.upperBound)), color, width: 1.5, tag, in: .message)
    }
    if isLost {
      panel.drawCross(
        at: Point(x, end), radius: 4, width: 1.9, halo: nil, Tag(.mark, node: tag.node, style: "miss"), on: &canvas)
    } else {
      let (tip, back) = isDown ? (end, end - 8) : (y + 1, y + 9)
      let head = [Point(x, tip), Point(x - 3, back), Point(x + 3, back)]
      canvas.fill(.polyline(head, closed: true), color, Tag(.decoration, style: "client"), in: .head)
    }
    return [Rect(minX: x - 4, minY: y, maxX: x + 4, maxY: end + (isLost ? 5 : 0))]
  }

  /// What comes of a try, longest words first.
  private func outcome(
    of attempt: ClientRequest.Attempt, before end: Instant
  ) -> (words: [String], answer: ClientRequest.Attempt?, isServed: Bool) {
    let response = story.localEvents.first { _, event in
      event.kind == .response && event.node == attempt.node && attempt.at <= event.time && event.time < end
    }
    guard let (index, event) = response else { return (["no answer"], nil, false) }
    let name = Wording.called(story.name(of: attempt.node, within: 12))
    if story.timeline.foundNodeDown(atResponse: index) { return (["\(name) is down", "down"], nil, false) }
    let (answer, text) = (
      ClientRequest.Attempt(at: event.time, node: event.node), story.text(event.label, limit: 16)
    )
    if event.succeeded { return (text.isEmpty ? ["done"] : ["done: \(text)", "done"], answer, true) }
    let leads = story.facts.leaderships.contains { $0.node == event.node && $0.stretch.covers(event.time) }
    return ((leads ? [] : ["\(name) does not \(story.dialect.words[.lead].many)"]) + ["refused"], answer, false)
  }
}

extension DrawnRun {
  /// Whether it is the gist of one request that is tried three to eight times in search of a leader.
  var isRetried: Bool {
    showsGist && facts.requests.count == 1 && (3...8).contains(facts.requests[0].attempts.count) && facts.cuts.isEmpty
      && !facts.leaderships.isEmpty
  }
}
