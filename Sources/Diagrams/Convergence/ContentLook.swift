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
    case .same: "all hold it"
    case .apart: "not what every replica holds"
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
      canvas.add(.hatch(.rect(rect), Hatch(theme.ask.opacity(0.6), width: 1, gap: 5.5, angle: -45)), tag, in: .band)
    case .absent:
      canvas.add(.hatch(.rect(rect), Hatch(theme.rule.opacity(0.45), width: 0.8, gap: 3.5)), tag, in: .band)
    }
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
  var reach: Double { self == .lostWrite ? 7 : 4 }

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
