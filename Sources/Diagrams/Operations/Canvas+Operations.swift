import Facts
import Scenes
import Telling
import Timelines

// What both forms of the figure `operations` draw alike.

extension Canvas {
  /// The colour inside the bar of an operation.
  private func fill(of outcome: ClientOperation.Outcome) -> Color {
    switch outcome {
    case .done: theme.clientFill
    case .failed: theme.paper
    case .unknown: theme.askFill
    }
  }

  private func edge(of outcome: ClientOperation.Outcome) -> Color {
    switch outcome {
    case .done: theme.client
    case .failed: theme.muted
    case .unknown: theme.ask
    }
  }

  private func dash(of outcome: ClientOperation.Outcome) -> [Double] {
    switch outcome {
    case .done: []
    case .failed: [3, 2]
    case .unknown: [1.2, 1.8]
    }
  }

  /// The bar of an operation. It has no edge where the operation reaches beyond `window`, and none at its end if that never comes.
  mutating func drawBar(
    of operation: ClientOperation, _ area: Rect, in window: ClosedRange<Instant>, _ history: ClientHistory
  ) {
    let (outcome, isObstacle) = (operation.outcome, operation.number == history.obstacle)
    fill(
      .rect(area), isObstacle ? theme.paper : fill(of: outcome),
      Tag(.panel, node: operation.process ?? "", style: "\(outcome)"), in: .band)
    let corners = [
      Point(area.maxX, area.minY), Point(area.minX, area.minY), Point(area.minX, area.maxY),
      Point(area.maxX, area.maxY),
    ]
    let outlines: [Path] =
      switch (window.contains(operation.invoked), operation.completed.map(window.contains) ?? false) {
      case (true, true): [.rect(area)]
      case (true, false): [.polyline(corners)]
      case (false, true): [.polyline([corners[1], corners[0], corners[3], corners[2]])]
      case (false, false): [.line(corners[0], corners[1]), .line(corners[2], corners[3])]
      }
    let end = operation.completed.map { " to \($0)" } ?? ", never completed"
    for outline in outlines {
      stroke(
        outline, isObstacle ? theme.fail : edge(of: outcome), width: isObstacle ? 2.4 : 1,
        dash: dash(of: outcome), Tag(.bar, style: isObstacle ? "obstacle" : "edge"), in: .lane,
        hint: "\(history.telling.label(of: operation)), \(operation.invoked)\(end)")
    }
  }

  /// The words of an operation.
  mutating func drawLabel(
    _ words: String, of operation: ClientOperation, at point: Point, anchor: Text.Anchor, halo: Color?,
    _ history: ClientHistory
  ) {
    let isObstacle = operation.number == history.obstacle
    text(
      words, size: Metrics.smallSize, weight: isObstacle ? .semibold : .regular,
      color: isObstacle ? theme.fail : operation.outcome == .failed ? theme.muted : theme.ink, at: point,
      anchor: anchor, halo: halo, Tag(.label))
  }

  /// The line of a row, and its client before it: quietly where the row above is his as well.
  mutating func drawRow(
    of client: String, in history: ClientHistory, isFurther: Bool, across plot: ClosedRange<Double>, y: Double
  ) {
    text(
      client.isEmpty ? "client" : history.labels[client] ?? client,
      size: Metrics.labelSize, weight: isFurther ? .regular : .semibold, color: isFurther ? theme.muted : theme.ink,
      at: Point(plot.lowerBound - 12, y + 4), anchor: .end,
      isFurther ? Tag(.roleWord, node: client) : Tag(.laneName, node: client))
    stroke(.line(Point(plot.lowerBound, y), Point(plot.upperBound, y)), theme.hair, width: 1, Tag(.grid), in: .ground)
  }

  /// An entry for each kind of bar that is drawn.
  var outcomeEntries: [Page.LegendEntry] {
    let fates: [(ClientOperation.Outcome, String)] = [
      (.done, "done"), (.failed, "failed: not done"), (.unknown, "in doubt: it may take effect later, or never"),
    ]
    return fates.filter { outcome, _ in has(in: .band) { $0.style == "\(outcome)" } }.map { outcome, words in
      Page.LegendEntry(words: words, swatchWidth: 18) { canvas, point in
        let area = Rect(minX: point.x, minY: point.y - 5, maxX: point.x + 18, maxY: point.y + 5)
        canvas.fill(.rect(area), canvas.fill(of: outcome), Tag(.legend), in: .mark)
        canvas.stroke(
          .rect(area), canvas.edge(of: outcome), width: 1, dash: canvas.dash(of: outcome), Tag(.legend),
          in: .mark)
      }
    }
  }

  /// The dot at the instant at which an operation seems to have happened.
  mutating func drawInstant(at point: Point, _ tag: Tag = Tag(.mark, style: "happened")) {
    fill(.circle(point, radius: 2.4), theme.ink, tag, in: .mark)
  }

  /// What those dots mean, where there are any.
  func instantEntries(_ history: ClientHistory) -> [Page.LegendEntry] {
    guard has(in: .mark, { $0.style == "happened" }) else { return [] }
    return [
      Page.LegendEntry(words: history.telling.remark, swatchWidth: 8) { canvas, point in
        canvas.drawInstant(at: point + Point(4, 0), Tag(.legend))
      }
    ]
  }
}
