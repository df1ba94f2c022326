import Facts
import Scenes
import Telling
import Timelines

/// One node in one quorum.
enum QuorumDisc: CaseIterable {
  case decider, member
  /// Could have been counted and was not: its yes came late, or it is a replica of the key too.
  case late
  /// Was asked by a client, and only passed on what others said.
  case coordinator
  /// Was counted in place of a replica of the key.
  case standIn
  /// Has said no to a transaction.
  case refuser
  /// Could have been counted, were it not down.
  case down
  case outside

  static let radius = 8.0

  static func of(_ node: NodeID, in quorum: Quorum, _ words: QuorumTelling) -> QuorumDisc {
    if quorum.members.contains(node) {
      return quorum.access?.holders.contains(node) == false ? .standIn : node == quorum.decider ? .decider : .member
    }
    if node == words.refuser { return .refuser }
    if node == quorum.decider { return .coordinator }
    if quorum.access?.holders.contains(node) != false, words.isDown(node, for: quorum) { return .down }
    let isLate =
      quorum.access?.holders.contains(node) ?? (quorum.late.contains(node) && !words.isUnasked(node, for: quorum))
    return isLate ? .late : .outside
  }

  /// Among too many nodes for discs: the more it had to say, the taller.
  func drawBar(at centre: Point, width: Double, name: String? = nil, on canvas: inout Canvas) {
    let (height, color): (Double, Color) =
      switch self {
      case .decider: (22, canvas.theme.ink)
      case .member: (15, canvas.theme.append)
      case .coordinator: (10, canvas.theme.ink)
      case .standIn: (18.5, canvas.theme.append)
      case .refuser: (26, canvas.theme.fail)
      case .late: (5.5, canvas.theme.rule)
      case .down: (3, canvas.theme.fail)
      case .outside: (1.2, canvas.theme.rule)
      }
    canvas.fill(
      .rect(Rect(center: centre, width: width, height: height)), color, Tag(.mark, node: name, style: "\(self)"),
      in: .mark)
  }

  func draw(at centre: Point, radius: Double = Self.radius, name: String? = nil, on canvas: inout Canvas) {
    let theme = canvas.theme
    let circle = Path.circle(centre, radius: radius)
    let tag = Tag(.mark, node: name, style: "\(self)")
    // Small discs have no room for dashes, nor for a second size of ring.
    let isSmall = radius < 5
    switch self {
    case .decider:
      canvas.fill(circle, theme.append, tag, in: .mark)
      canvas.fill(.circle(centre, radius: radius * 0.375), theme.onSolid, Tag(.knockout), in: .mark)
    case .member: canvas.fill(circle, theme.append, tag, in: .mark)
    case .standIn:
      canvas.fill(.rect(Rect(center: centre, width: radius * 1.7, height: radius * 1.7)), theme.append, tag, in: .mark)
    case .refuser:
      for arm in [Point(0.7, 0.7) * radius, Point(0.7, -0.7) * radius] {
        canvas.stroke(.line(centre - arm, centre + arm), theme.fail, width: max(radius * 0.3, 1), tag, in: .mark)
      }
    case .late:
      canvas.fill(circle, theme.appendFill, Tag(.knockout), in: .mark)
      canvas.stroke(circle, theme.append, width: isSmall ? 0.8 : 1.2, dash: isSmall ? [] : [2, 2.4], tag, in: .mark)
    case .down:
      let arm = Point(0.75, -0.75) * radius
      if !isSmall { canvas.stroke(.circle(centre, radius: radius * 0.75), theme.fail, width: 1.1, tag, in: .mark) }
      canvas.stroke(.line(centre - arm, centre + arm), theme.fail, width: 1.1, tag, in: .mark)
    case .outside where isSmall: canvas.fill(.circle(centre, radius: 1), theme.rule, tag, in: .mark)
    case .outside, .coordinator:
      let ring = Path.circle(centre, radius: radius * 0.75)
      canvas.fill(ring, theme.paper, Tag(.knockout), in: .mark)
      canvas.stroke(ring, theme.rule, width: 1.1, tag, in: .mark)
      if self == .coordinator { canvas.fill(.circle(centre, radius: radius * 0.3), theme.ink, tag, in: .mark) }
    }
  }
}
