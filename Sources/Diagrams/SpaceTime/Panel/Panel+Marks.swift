import Dialects
import Scenes
import Timelines

// What happens on one lane: clients, commits, decisions, broken rules.

extension Panel {
  func draw(_ mark: MarkLayout, on canvas: inout Canvas) {
    let theme = canvas.theme
    let name = story.timeline.name(mark.node)
    switch mark.kind {
    case .request, .response: drawClient(mark, name, on: &canvas)
    case .miss:
      drawCross(at: mark.point, radius: 3, width: 1.6, halo: nil, Tag(.mark, node: name, style: "miss"), on: &canvas)
    case .commit, .decision:
      let radius = mark.rect.width / 2 - (mark.isInRing ? MarkLayout.roomOfRing : 0)
      if mark.isInRing {
        let ring = Path.circle(mark.point, radius: mark.rect.width / 2)
        canvas.fill(ring, self.style.paper, Tag(.halo), in: .mark)
        canvas.stroke(ring, theme.ink, width: 1.7, Tag(.decoration, node: name, style: "ring"), in: .mark)
      }
      let diamond = Path.diamond(at: mark.point, radius: radius)
      let style = mark.kind == .commit ? "commit" : "decision"
      if !mark.isInRing { canvas.stroke(diamond, self.style.paper, width: 3, Tag(.halo), in: .mark) }
      if isDissent(mark) { return canvas.drawDissent(at: mark.point, Tag(.mark, node: name, style: style)) }
      canvas.fill(diamond, color(of: mark.kind, theme), Tag(.mark, node: name, style: style), in: .mark)
    case .equivocation, .detection, .doubt: drawFinding(mark, name, on: &canvas)
    case .hindrance:
      canvas.drawComplaint(at: mark.point, paper: self.style.paper, Tag(.mark, node: name, style: "hindrance"))
    case .sync, .diskFault:
      let tag = Tag(.mark, node: name, style: mark.kind == .sync ? "sync" : "disk fault")
      canvas.drawDisk(at: mark.point, isFault: mark.kind == .diskFault, paper: style.paper, tag)
    case .milestone(let rank) where story.dialect.milestones[rank].isReading:
      canvas.drawReading(at: mark.point, paper: style.paper, Tag(.mark, node: name, style: "milestone"))
    case .milestone(let rank):
      let tag = Tag(.mark, node: name, style: "milestone")
      canvas.drawStep(story.shape(ofMilestone: rank), at: mark.point, paper: style.paper, tag)
    case .voters: canvas.drawStep(.hollow, at: mark.point, paper: style.paper, Tag(.mark, node: name, style: "voters"))
    case .note: canvas.drawFlag(at: mark.point, paper: style.paper, Tag(.mark, node: name, style: "note"))
    case .violation:
      canvas.fill(.circle(mark.point, radius: 11), style.paper, Tag(.halo), in: .mark)
      canvas.fill(.circle(mark.point, radius: 9), theme.fail, Tag(.mark, node: name, style: "violation"), in: .mark)
      canvas.text(
        mark.count > 1 ? "!!" : "!", size: 13, weight: .semibold, color: theme.paper,
        at: Point(mark.point.x, mark.point.y + 4.6),
        anchor: .middle, Tag(.calloutDigit))
    }
  }

  /// Green would make an abort look like a success.
  func color(of kind: MarkLayout.Kind, _ theme: Theme) -> Color {
    kind == .decision && story.isAborted ? theme.ink : kind.color(theme)
  }

  /// The bars of what nodes know of the time. Those that follow each other on a lane take its two sides by turns, or they would be one.
  var doubts: [(node: NodeID, bounds: ClosedRange<Instant>, bar: Rect, side: Double)] {
    let all = marks.compactMap { mark in mark.bounds.map { (node: mark.node, bounds: $0) } }.sorted {
      $0.bounds.lowerBound < $1.bounds.lowerBound
    }
    return all.enumerated().map { index, doubt in
      let ends = [doubt.bounds.lowerBound, doubt.bounds.upperBound].map {
        axes.time.position(min(max($0, story.from), story.to))
      }
      let isAlone = all.count { $0.node == doubt.node } == 1
      let side = isAlone ? 0 : all[..<index].count { $0.node == doubt.node }.isMultiple(of: 2) ? -1.0 : 1
      let (middle, half) = (axes.across(doubt.node) + 5 * side, isAlone ? 7.0 : 4)
      return (doubt.node, doubt.bounds, axes.rect(along: ends[0], ends[1], across: middle - half, middle + half), side)
    }
  }

  /// What lies beneath the marks of milestones: the bar of a node's doubt about the time, and the line that joins those of one cut.
  func drawBeneathMilestones(on canvas: inout Canvas) {
    for doubt in doubts { canvas.drawDoubt(doubt.bar, Tag(.decoration, style: "doubt")) }
    for rank in story.dialect.milestones.indices where story.dialect.milestones[rank].isJoined {
      let points = marks.filter { $0.kind == .milestone(rank: rank) }.map { axes.point($0.at, $0.node) }
      guard points.count > 1 else { continue }
      canvas.drawCutLine(points.sorted { axes.across($0) < axes.across($1) }, Tag(.decoration, style: "cut line"))
    }
  }

  /// Of an answer that comes when its client has given up.
  static let dashOfUnwanted = [1.5, 1.8]

  /// A short arrow from outside onto the lane, or from the lane to the outside.
  private func drawClient(_ mark: MarkLayout, _ name: String, on canvas: inout Canvas) {
    guard let outside = mark.outside else { return }
    var color = canvas.theme.client
    var dash: [Double] = []
    if case .response(let succeeded) = mark.kind, !succeeded {
      color = canvas.theme.fail
      dash = [3, 2]
    } else if isUnwanted(mark) {
      (color, dash) = (canvas.theme.muted, Self.dashOfUnwanted)
    }
    let isRequest = mark.kind == .request
    let (start, tip) = isRequest ? (outside, mark.point) : (mark.point, outside)
    let unit = (tip - start) * (1 / max((tip - start).length, 1))
    let normal = Point(-unit.y, unit.x)
    let tag = Tag(.mark, node: name, style: isRequest ? "request" : "response")
    canvas.stroke(.line(start, tip), style.paper, width: 5, Tag(.halo), in: .message)
    canvas.stroke(.line(start, tip - unit * 5), color, width: 1.6, dash: dash, tag, in: .head)
    canvas.fill(
      .polyline([tip, tip - unit * 7 + normal * 2.8, tip - unit * 7 - normal * 2.8], closed: true), color, tag,
      in: .head)
  }
}

extension Canvas {
  /// A dot.
  mutating func drawReading(at centre: Point, paper: Color, _ tag: Tag) {
    fill(.circle(centre, radius: 3.6), paper, Tag(.halo), in: .mark)
    fill(.circle(centre, radius: 2.6), theme.ink, tag, in: .mark)
  }

  /// A pennant on a pole.
  mutating func drawFlag(at centre: Point, paper: Color, _ tag: Tag) {
    let corners = [(-3.5, 6.0), (-3.5, -6), (6, -2.2), (-1.8, 1), (-1.8, 6)].map { centre + Point($0.0, $0.1) }
    stroke(.polyline(corners, closed: true), paper, width: 4, Tag(.halo), in: .mark)
    fill(.polyline(corners, closed: true), theme.ink, tag, in: .mark)
  }

  mutating func drawDoubt(_ area: Rect, _ tag: Tag) {
    // Opaque, so that two on top of each other are no darker than one.
    fill(.roundedRect(area, radius: 2), theme.paper.mixed(with: theme.clientFill, by: 0.5), tag, in: .band)
    stroke(.roundedRect(area, radius: 2), theme.client, width: 0.9, tag, in: .band)
  }

  mutating func drawCutLine(_ points: [Point], _ tag: Tag) {
    stroke(.polyline(points), theme.yesFill.opacity(0.85), width: 10, roundCaps: true, tag, in: .band)
  }

  /// A stack of platters: hollow for a write, solid for a fault.
  mutating func drawDisk(at centre: Point, isFault: Bool, paper: Color, _ tag: Tag) {
    let outline = Path.roundedRect(Rect(center: centre, width: 10, height: 11), radius: 2.6)
    let color = isFault ? theme.fail : theme.ink
    fill(.roundedRect(Rect(center: centre, width: 13.5, height: 14.5), radius: 4), paper, Tag(.halo), in: .mark)
    stroke(outline, color, width: 1.2, tag, in: .mark)
    if isFault { fill(outline, color, tag, in: .mark) }
    for y in [-2.4, 1.0] {
      let rim = Path.polyline([(-5, 0), (-2, 1), (2, 1), (5, 0)].map { centre + Point($0, y + $1) })
      stroke(rim, isFault ? paper : color, width: 1, Tag(.decoration), in: .mark)
    }
  }

  /// A small triangle with its tip up.
  mutating func drawComplaint(at centre: Point, paper: Color, _ tag: Tag) {
    let corners = [(0.0, -6.0), (6, 5), (-6, 5)].map { centre + Point($0.0, $0.1) }
    stroke(.polyline(corners, closed: true), paper, width: 3, Tag(.halo), in: .mark)
    fill(.polyline(corners, closed: true), theme.ask, tag, in: .mark)
  }
}
