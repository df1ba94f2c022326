import Facts
import Scenes

/// How a value stands to what the other replicas hold.
enum ContentLook: String, CaseIterable {
  case same, apart
  /// Lies over one of the others.
  case siblings
  /// Of a replica that does not run.
  case absent

  var words: String {
    switch self {
    case .same: "all agree"
    case .apart: "replicas differ"
    case .siblings: "concurrent values, all kept"
    case .absent: "down or paused"
    }
  }

  /// What is apart has a bar below it, for paper without colour.
  func draw(_ rect: Rect, _ tag: Tag, hint: String? = nil, on canvas: inout Canvas) {
    let theme = canvas.theme
    switch self {
    case .same: canvas.fill(.rect(rect), theme.panel, tag, in: .band, hint: hint)
    case .apart:
      canvas.fill(.rect(rect), theme.askFill, tag, in: .band, hint: hint)
      let bar = Rect(minX: rect.minX, minY: rect.maxY - 1.8, maxX: rect.maxX, maxY: rect.maxY + 0.45)
      canvas.fill(.rect(bar), theme.ask, Tag(tag.kind, node: tag.node, style: "edge"), in: .lane)
    case .siblings:
      canvas.add(.hatch(.rect(rect), theme.siblingsHatch), tag, in: .band)
    case .absent:
      canvas.add(.hatch(.rect(rect), Hatch(theme.rule.opacity(0.45), width: 0.8, gap: 3.5)), tag, in: .band)
    }
  }
}

extension Theme {
  var siblingsHatch: Hatch { Hatch(ask.opacity(0.36), width: 0.9, gap: 7, angle: -45) }
  /// Of siblings that all hold, which would otherwise outshine the differences.
  var settledHatch: Hatch { Hatch(ask.opacity(0.16), width: 0.9, gap: 7, angle: -45) }
}

extension Canvas {
  /// A halo alone would leave scraps of the hatch between the signs.
  mutating func clearHatch(behind words: Rect, to ground: Color) {
    let plate = Rect(center: words.center, width: words.width + 4, height: words.height + 2)
    fill(.rect(plate), ground, Tag(.knockout), in: .band)
  }

  /// An upright arrow, from a node that has something to a copy that lacked it.
  mutating func drawDelivery(from start: Point, to end: Double, hasDot: Bool = true, _ tag: Tag) {
    let (tip, back) = (Point(start.x, end), start.y > end ? 5.0 : -5)
    let head = Path.polyline([tip + Point(-2.6, back), tip, tip + Point(2.6, back)])
    // It passes other rows, so that its source has a dot.
    let parts = (hasDot ? [Path.circle(start, radius: 1.1)] : []) + [.line(start, tip), head]
    stroke(Path(parts.flatMap(\.elements)), theme.client.mixed(with: theme.ink, by: 0.4), width: 1.2, tag, in: .lane)
  }

  /// Where a write fails to arrive.
  mutating func drawMiss(at centre: Point, _ tag: Tag) {
    stroke(.cross(in: Rect(center: centre, width: 6.5, height: 6.5)), theme.fail, width: 1.6, tag, in: .mark)
  }

  /// Where a value stays, and only its clock changes.
  mutating func drawMergedClock(at centre: Point, height: Double = 6, _ tag: Tag) {
    stroke(.line(centre - Point(0, height / 2), centre + Point(0, height / 2)), theme.muted, width: 0.9, tag, in: .lane)
  }

  /// Below all that is held under a key, while it is not the same.
  mutating func drawBar(ofDifference along: ClosedRange<Double>, below top: Double) {
    guard along.lowerBound < along.upperBound else { return }
    let bar = Rect(minX: along.lowerBound, minY: top, maxX: along.upperBound, maxY: top + 2.4)
    fill(.rect(bar), theme.ask, Tag(.strip, style: "edge"), in: .message)
  }
}

extension KeyHistory.Cause {
  var words: String {
    switch self {
    case .heard: ""
    case .write: "a write"
    case .deletion: "a deletion"
    case .lostWrite: "an acknowledged write that is lost"
    }
  }

  /// From the middle of its mark to either side.
  var reach: Double { self == .lostWrite ? 7 : self == .deletion ? 5 : 4 }

  func hue(_ theme: Theme) -> Color { self == .lostWrite ? theme.fail : theme.client }

  /// Before its mark and behind it, as far as that is in the plot; none for words so wide that they would hide what is held.
  func places(ofWords width: Double, at along: Double, in time: TimeMap) -> [ClosedRange<Double>] {
    [along - reach - 2.5 - width, along + reach + 2.5].map { $0...($0 + width) }.filter {
      width <= 90 && $0.lowerBound >= time.start + 2 && $0.upperBound <= time.end - 2
    }
  }

  /// A solid triangle for a write, a hollow one for a deletion, a ringed one for one that is lost.
  func draw(at centre: Point, kind: Tag.Kind, node: String?, on canvas: inout Canvas) {
    let (theme, tag) = (canvas.theme, Tag(kind, node: node, style: "\(self)"))
    let triangle = Path.polyline([Point(0, 4), Point(-4, -3.5), Point(4, -3.5)].map { centre + $0 }, closed: true)
    switch self {
    case .heard: return
    case .write: canvas.fill(triangle, theme.client, tag, in: .head)
    case .deletion:
      canvas.fill(triangle, theme.paper, Tag(.halo), in: .head)
      canvas.stroke(triangle, theme.client, width: 1.3, tag, in: .head)
    case .lostWrite:
      let ring = Path.circle(centre + Point(0, -0.8), radius: 6.2)
      canvas.fill(ring, theme.paper, Tag(.halo), in: .mark)
      canvas.stroke(ring, theme.fail, width: 1.5, tag, in: .mark)
      canvas.fill(triangle, theme.fail, tag, in: .mark)
    }
  }
}
