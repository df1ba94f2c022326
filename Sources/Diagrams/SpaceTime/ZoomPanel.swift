import Scenes
import Telling
import Timelines

/// An enlarged part of a run, drawn below its overview: quiet time and repeated rounds are folded, routine that would be in
/// the way is left out, and what is left is labelled.
struct ZoomPanel {
  private let part: DrawnRun
  private let frame: RightFrame
  private(set) var arrows: [Arrow]
  /// What is not drawn: "routine replies".
  private var omitted: [String]

  private static let mostSigns = 250
  private static let mostVotes = 20

  /// Nil where so little moves that the enlargement would be tears and nothing between them, or so much that it is as crowded as the whole.
  ///
  /// - Parameter width: of the page, or of its part up to the right edge of the panel.
  init?(_ window: ZoomWindow, of story: DrawnRun, order: [NodeID], start: Double, width: Double) {
    let part = story.part(from: window.from, to: window.to)
    if part.hasMoreSigns(than: Self.mostSigns, hasClients: !part.hasBurstOfRequests) { return nil }
    let repeats = Rounds.repeats(in: part, minimum: 2)
    let hidden = Set(repeats.flatMap(\.arrows))
    let unfolded = part.arrows.enumerated().filter { !hidden.contains($0.offset) }.map(\.element)
    let idle = story.hasRoutineReplies ? part.idleReplies.union(part.clippedRounds) : []
    let undrawn = unfolded.allSatisfy(idle.contains) ? [] : unfolded.filter(idle.contains)
    self.part = part
    arrows = unfolded.filter { !undrawn.contains($0) }
    omitted =
      undrawn.isEmpty
      ? [] : [undrawn.allSatisfy { $0.messageClass == .ok } ? "routine replies" : "some routine messages"]
    frame = RightFrame(
      part, order: order, from: window.from, to: window.to, folding: (arrows, undrawn, repeats), start: start,
      width: width,
      gap: max(42, Metrics.rightZoomGap - 11 * Double(max(order.count - 3, 0))))
    // It has no row for crowds of cuts.
    guard part.cuts(on: frame.time).crowds.isEmpty else { return nil }
    guard 2 * (frame.time.end - frame.time.start) >= width - Metrics.rightEnd - start else { return nil }
  }

  /// Without the refusals that stand in the table, where votes are so many that they hide each other.
  func sparing(_ votes: VoteMatrix?) -> ZoomPanel {
    let tabled = votes?.messages ?? []
    let refusals = arrows.filter { tabled.contains($0.message) && $0.messageClass == .no && $0.fate == .received }
    guard !refusals.isEmpty, arrows.count(where: { tabled.contains($0.message) }) > Self.mostVotes else { return self }
    var panel = self
    panel.arrows.removeAll(where: refusals.contains)
    panel.omitted.append("the table’s refusals")
    return panel
  }

  /// What the panel really shows: the window without the quiet at its ends.
  var shown: (from: Instant, to: Instant) {
    (frame.time.windows.first?.from ?? part.from, frame.time.windows.last?.to ?? part.to)
  }

  /// Draws the funnel from the overview and the panel; returns the panel and the y below its axis.
  ///
  /// - Parameter name: what tells its axis from that of an enlargement beside it.
  func draw(
    under overview: RightFrame, _ discs: [Discs.Disc], named name: String? = nil, from y: Double, _ page: Page,
    on canvas: inout Canvas
  ) -> (Panel, Double) {
    let (left, right) = (frame.time.start, frame.time.end)
    let lines = canvas.wrap(
      Prose(words(overview)), size: Metrics.smallSize, width: right - left - 4, color: canvas.theme.muted)
    let mouth = y + 22
    let top = mouth + 7 + 13 * Double(lines.count)
    let sides = [(shown.from, left), (shown.to, right)].map {
      [Point(overview.time.position($0), y), Point($1, mouth)]
    }
    let funnel = sides[0] + [Point(left, top), Point(right, top)] + sides[1].reversed()
    canvas.fill(.polyline(funnel, closed: true), canvas.theme.panel, Tag(.panel, style: "funnel"), in: .ground)
    for side in sides { canvas.stroke(.polyline(side), canvas.theme.rule, width: 0.9, Tag(.connector), in: .ground) }
    for (index, runs) in lines.enumerated() {
      canvas.text(
        runs.map(\.string).joined(), size: Metrics.smallSize, color: canvas.theme.muted,
        at: Point((left + right) / 2, mouth + 13 * Double(index + 1)), anchor: .middle, Tag(.note))
    }
    let style = Panel.Style(
      paper: canvas.theme.panel, ribbon: Metrics.rightZoomRibbon, isOverview: false, labels: .all, labelsWithTerm: true,
      hasClients: !part.hasBurstOfRequests, axisName: name)
    return frame.drawPanel(style, arrows, discs, from: top, shade: nil, page, on: &canvas)
  }

  /// "enlarged 15 times", what is left out, and how exact the stamps are where the slopes of arrows depend on it.
  private func words(_ overview: RightFrame) -> String {
    let words = enlargement(of: overview) + (omitted.isEmpty ? "" : ", without " + omitted.joined(separator: " and "))
    guard let unit = frame.story.stampUnit, Double(unit.microseconds) * frame.time.scale > 8 else { return words }
    return "\(words); stamps: \(unit)"
  }

  /// Two digits are enough for a factor.
  private func enlargement(of overview: RightFrame) -> String {
    let factor = frame.time.scale / overview.time.scale
    guard factor >= 1.95, factor < 1e9 else { return "enlarged" }
    var number = Int(factor.rounded())
    var unit = 1
    while number / unit >= 100 { unit *= 10 }
    number = (number + unit / 2) / unit * unit
    return "enlarged \(unit > 1 ? "about " : "")\(number.formattedWithSeparators) times"
  }
}
