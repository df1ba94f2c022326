import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// Nodes that take part in several groups, twice on one axis of time: by node, a lane with a sub-lane for each replica; by group, a grid
/// that says who can commit.
enum GroupsFigure {
  static let mostGroups = 150
  /// With more the grid stands alone.
  static let mostReplicas = 120
  static let narrowest = 480.0

  static func scene(
    _ facts: RunFacts, _ options: FigureOptions, _ measurer: any TextMeasurer
  ) throws(DiagramError) -> Scene {
    guard options.width >= narrowest else { throw .tooNarrow(width: options.width, minimum: narrowest) }
    let seen = options.narrowed(to: incidents(of: facts), of: facts).seen(of: facts)
    guard seen.begin < seen.end else { throw .emptyWindow(from: seen.begin, to: seen.end, end: facts.end) }
    guard let history = seen.groupHistory, !history.groups.isEmpty else {
      throw .nothingToShow(figure: "groups", reason: "no node has a role in a group in what is drawn")
    }
    guard history.groups.count <= mostGroups else {
      throw .tooMany(history.groups.count, of: "groups", limit: mostGroups, remedy: "draw one with --group")
    }
    var canvas = Canvas(theme: options.theme, measurer: measurer, dialects: [facts.dialect])
    let (page, caption) = (Page(options), Caption(of: seen))
    let rows = GroupRows(history, seen, width: options.width, canvas)
    let headline = options.headline ?? caption.headline
    let callouts = options.printed(caption.callouts.filter { !$0.tellsLoss }).withoutEchoes.joinedByInstant
    var y = page.drawHeader(headline, options.subtitle ?? caption.subtitle, on: &canvas) - 8
    y = rows.drawDiscs(callouts, page, from: y, on: &canvas)
    y = rows.drawCuts(from: y, on: &canvas)
    y = rows.drawLanes(from: y, on: &canvas)
    y = rows.drawGrid(from: y, on: &canvas)
    y = page.drawNotes(callouts.map(\.text), from: y + 44, on: &canvas)
    let end = page.drawLegend(rows.legend(canvas) + canvas.nameKey, from: y, on: &canvas)
    var scene = Scene(width: options.width, height: end.rounded(.up), background: options.theme.paper)
    scene.items = canvas.items
    scene.title = headline
    scene.description = caption.alt
    scene.messages.total = facts.timeline.messages.count
    scene.messages.outside = scene.messages.total
    return scene
  }

  /// When groups stall, split, merge or start late, and when faults begin and end.
  private static func incidents(of facts: RunFacts) -> [Instant] {
    guard let history = facts.groupHistory else { return [] }
    let starts = history.latestStarts.map { $0.at ?? facts.end }.filter { ($0 - .zero) * 10 > facts.end - .zero }
    return history.stalls.flatMap { [$0.stretch.from, $0.stretch.to] } + history.changes.map(\.at)
      + facts.faults.flatMap { $0.isOpen ? [$0.from] : [$0.from, $0.to] } + starts.flatMap { [.zero, $0] }
  }
}

/// How a stretch of a sub-lane or of the grid looks, there and in the legend.
enum GroupLook: CaseIterable {
  case leader, stale, candidate, preCandidate, follower, down, paused, writer, stall, frozen

  func words(in dialect: Dialect) -> String {
    let (leader, commit) = (dialect.noun(.leader).one, dialect.words[.commit].many)
    return switch self {
    case .leader: leader
    case .stale: "\(leader) that cannot \(commit)"
    case .candidate: dialect.noun(.candidate).one
    case .preCandidate: dialect.noun(.preCandidate).one
    case .follower: dialect.noun(.follower).one
    case .writer: "who can \(commit)"
    case .stall: "nobody can"
    case .down, .paused, .frozen: "\(self)"
    }
  }

  func draw(in area: Rect, _ tag: Tag, hint: String? = nil, on canvas: inout Canvas) {
    // A tint is ground: an edge, a hatch or a name says what it is.
    let (theme, box, tint) = (canvas.theme, Path.rect(area), Tag(.panel, node: tag.node, style: tag.style))
    switch self {
    case .leader: canvas.fill(box, theme.append, tag, in: .lane, hint: hint)
    case .stale:
      canvas.add(.hatch(box, Hatch(theme.append, width: 1, gap: 4)), tag, in: .lane)
      canvas.stroke(box, theme.append, width: 1, tag, in: .lane, hint: hint)
    case .candidate:
      canvas.fill(box, theme.askFill, tint, in: .lane)
      canvas.stroke(box, theme.ask, width: 1, tag, in: .lane, hint: hint)
    case .preCandidate: canvas.stroke(box, theme.ask, width: 1, dash: [3, 2], tag, in: .lane, hint: hint)
    case .follower:
      let y = (area.minY + area.maxY) / 2
      canvas.stroke(.line(Point(area.minX, y), Point(area.maxX, y)), theme.rule, width: 1, tag, in: .lane, hint: hint)
    case .down, .paused:
      canvas.stroke(
        box, self == .down ? theme.fail : theme.muted, width: 1, dash: self == .down ? [4, 3] : [1, 3], tag, in: .band,
        hint: hint)
    case .writer: canvas.fill(box, theme.appendFill, tint, in: .band, hint: hint)
    case .frozen:
      canvas.fill(box, theme.panel, tint, in: .band, hint: hint)
      canvas.stroke(box, theme.muted, width: 1, tag, in: .band)
    case .stall:
      canvas.fill(box, theme.failFill, tint, in: .band, hint: hint)
      canvas.add(.hatch(box, Hatch(theme.fail.opacity(0.35), width: 1, gap: 7)), tag, in: .band)
    }
  }
}

extension GroupsFigure {
  /// Of a run with groups, another `figure` finds nothing although there is much.
  static func refuse(_ figure: String, of facts: RunFacts, whoseGroupsHave thing: String) throws(DiagramError) {
    guard facts.groupHistory != nil else { return }
    let reason =
      "every \(facts.dialect.words[.group].one) of this run has \(thing) of its own; draw it with --figure groups"
    throw .nothingToShow(figure: figure, reason: reason)
  }
}
