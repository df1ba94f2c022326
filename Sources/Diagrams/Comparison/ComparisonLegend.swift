import Dialects
import Facts
import Scenes
import Timelines

/// The words for what small runs draw without words; only what is on the page.
enum ComparisonLegend {
  static func entries(_ runs: [CompactRun], _ theme: Theme) -> [Page.LegendEntry] {
    let marks = marks(runs, theme)
    // A message may be called as the step is that it tells of.
    let messages = messages(runs, theme).map { entry in
      guard marks.contains(where: { $0.words == entry.words }) else { return entry }
      return Page.LegendEntry(words: "message “\(entry.words)”", swatchWidth: entry.swatchWidth, draw: entry.draw)
    }
    return roles(runs, theme) + powerless(runs) + waits(runs) + CompactElections.legend(runs) + messages
      + CompactTicks.legend(runs, theme) + marks + flags(runs, theme)
  }

  private static func flags(_ runs: [CompactRun], _ theme: Theme) -> [Page.LegendEntry] {
    runs.allSatisfy(\.flaggedNotes.isEmpty) ? [] : [.flag(theme)]
  }

  private static func roles(_ runs: [CompactRun], _ theme: Theme) -> [Page.LegendEntry] {
    // Protocols have words of their own for a role: each is told once, and for many stands the common one.
    var roles: [Role: [String]] = [:]
    for run in runs {
      for lane in run.nodes.compactMap({ run.lanes[$0] }) {
        for case .up(let role) in lane.stretches.map(\.condition) {
          let word = run.row.facts.dialect.ribbon(role)
          if !roles[role, default: []].contains(word) { roles[role, default: []].append(word) }
        }
      }
    }
    return [Role.preCandidate, .candidate, .leader].compactMap { role in roles[role].map { (role, $0) } }.map {
      role, words in
      Page.LegendEntry(words: words.count > 2 ? role.word : words.joined(separator: ", "), swatchWidth: 16) {
        canvas, point in
        let rect = Rect(minX: point.x, minY: point.y - 4, maxX: point.x + 16, maxY: point.y + 4)
        guard role != .leader else {
          canvas.fill(.rect(rect), theme.append, Tag(.legend), in: .mark)
          return
        }
        CompactRun.drawCandidacy(rect, role, .right, of: nil, on: &canvas)
      }
    }
  }

  private static func powerless(_ runs: [CompactRun]) -> [Page.LegendEntry] {
    let weak = runs.first { $0.lanes.values.contains { $0.stretches.contains(where: \.isPowerless) } }
    guard let story = weak?.story else { return [] }
    let words = "\(story.dialect.ribbon(.leader)): \(story.wordsOfPowerless)"
    let entry = Page.LegendEntry(words: words, swatchWidth: 16) { canvas, point in
      canvas.fillPowerless(Rect(center: point + Point(8, 0), width: 16, height: 8), Tag(.legend))
    }
    return [entry]
  }

  private static func waits(_ runs: [CompactRun]) -> [Page.LegendEntry] {
    guard runs.contains(where: { run in run.nodes.contains { !run.waits(of: $0).isEmpty } }) else { return [] }
    let entry = Page.LegendEntry(words: "said yes, undecided", swatchWidth: 18) { canvas, point in
      CompactRun.drawWait(Rect(center: point + Point(9, 0), width: 18, height: 8), Tag(.legend), on: &canvas)
    }
    return [entry]
  }

  private static func messages(_ runs: [CompactRun], _ theme: Theme) -> [Page.LegendEntry] {
    let weight = runs.first?.weight ?? 1
    var own: [MessageClass: [Arrow]] = [:]
    var isShared = false
    for run in runs where !run.isPlain {
      for arrow in run.arrows where arrow.lie == nil {
        if run.row.shared.indices.contains(arrow.message), run.row.shared[arrow.message] {
          isShared = true
        } else {
          own[arrow.messageClass, default: []].append(arrow)
        }
      }
    }
    var entries = MessageClass.allCases.compactMap { kind -> Page.LegendEntry? in
      guard let arrows = own[kind], let arrow = arrows.first else { return nil }
      let pen = CompactRun.line(arrow, isShared: false, theme)
      return line(words(of: arrows, kind), pen.color, dash: pen.dash, width: pen.width * weight)
    }
    if runs.contains(where: { $0.isPlain && !$0.arrows.isEmpty }) {
      let pen = CompactRun.plainLine(theme)
      entries.append(line("message", pen.color, dash: pen.dash, width: pen.width * weight))
    }
    if let lie = runs.flatMap(\.arrows).first(where: { $0.lie != nil && $0.fate != .lost(.byzantine) }) {
      let pen = CompactRun.line(lie, isShared: false, theme)
      entries.append(line("tampered with", pen.color, dash: pen.dash, width: pen.width * weight))
    }
    if isShared {
      entries.append(
        line(
          runs.count == 2 ? "in both runs" : "as in the first run", theme.shared, dash: [],
          width: 0.7 * weight))
    }
    return entries
  }

  /// The names of one or two types of message; of more, what they have in common.
  private static func words(of arrows: [Arrow], _ kind: MessageClass) -> String {
    guard Set(arrows.map(\.kindWord)).count > 2 else { return Legend.words(of: arrows) }
    return switch kind {
    case .ask: "request"
    case .yes: "consent"
    case .no: "refusal"
    case .append: "instruction"
    case .ok: "receipt"
    case .client: "client"
    case .gossip: "gossip"
    case .other: Legend.words(of: arrows)
    }
  }

  private static func line(_ words: String, _ color: Color, dash: [Double], width: Double) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 16) { canvas, point in
      canvas.stroke(
        .line(Point(point.x, point.y + 4), Point(point.x + 16, point.y - 4)), color, width: width, dash: dash,
        Tag(.legend), in: .mark)
    }
  }

  private static func marks(_ runs: [CompactRun], _ theme: Theme) -> [Page.LegendEntry] {
    var entries: [Page.LegendEntry] = []
    let arrows = runs.flatMap(\.arrows)
    if arrows.contains(where: { $0.isLost && $0.fate != .lost(.refused) }) {
      // Beside the ticks of other losses.
      let isOfCuts =
        runs.contains { !$0.ticks.losses.isEmpty } && arrows.allSatisfy { !$0.isLost || $0.fate == .lost(.partition) }
      entries.append(cross(isOfCuts ? "stopped by the cut" : "lost", radius: 3, theme))
    }
    if arrows.contains(where: { $0.fate == .lost(.refused) }) { entries.append(refused(theme)) }
    if arrows.contains(where: { $0.fate == .unseen }) {
      entries.append(
        Page.LegendEntry(words: "no receipt seen", swatchWidth: 7) { canvas, point in
          canvas.text(
            "?", size: Metrics.smallSize, weight: .semibold, color: theme.muted, at: Point(point.x, point.y + 4),
            Tag(.legendText))
        })
    }
    let events = runs.flatMap { run in (run.story?.localEvents ?? []).map(\.event) }
    let kinds = Set(runs.flatMap(\.markedEvents).map(\.kind))
    if runs.contains(where: { run in run.nodes.contains { run.story?.isLiar($0) ?? false } }) {
      entries.append(
        Page.LegendEntry(words: "liar", swatchWidth: 26) { canvas, point in
          canvas.stroke(
            .line(Point(point.x, point.y), Point(point.x + 26, point.y)), theme.rule, width: 1.4,
            dash: Metrics.liarDash, Tag(.legend), in: .mark)
        })
    }
    if kinds.contains(.detect) {
      let isRight = runs.allSatisfy { run in
        run.markedEvents.allSatisfy { $0.kind != .detect || run.story?.isLiar($0.suspect) ?? false }
      }
      entries.append(ring(isRight ? "liar exposed" : "suspects a node", theme))
    }
    if kinds.contains(.violation) { entries.append(disc("a rule is broken", theme)) }
    let deciding = runs.filter { $0.markedEvents.contains { $0.kind == .decide } }
    let decided = Set(deciding.map { $0.row.facts.dialect.words[.decide].done }).sorted()
    if let signs = deciding.first?.row.signs {
      let verb = decided.joined(separator: ", ")
      entries += signs.isEmpty ? [decision(verb, .diamond)] : signs.map { decision("\(verb) \($0.tamed(to: 24))", $1) }
    }
    let crashes = events.filter { $0.kind == .crash }.map(\.provenance)
    if crashes.contains(.logged) { entries.append(cross("crash", radius: 5, theme)) }
    if crashes.contains(where: { $0 != .logged }) {
      entries.append(cross("crash, inferred from the logs", radius: 5, dash: CompactRun.dashOfInferred, theme))
    }
    entries += absences(runs, theme)
    if kinds.contains(.restart) { entries.append(circle("restart", theme)) }
    if events.contains(where: { $0.kind == .stop }) { entries.append(square("stop", theme)) }
    if events.contains(where: { $0.kind == .partition }) {
      entries.append(
        Page.LegendEntry(words: "network cut", swatchWidth: 16) { canvas, point in
          let area = Path.rect(Rect(minX: point.x, minY: point.y - 2.5, maxX: point.x + 16, maxY: point.y + 2.5))
          canvas.fill(area, theme.failFill, Tag(.legend), in: .mark)
          canvas.add(.hatch(area, Hatch(theme.fail.opacity(0.6), width: 1, gap: 4)), Tag(.legend), in: .mark)
        })
    }
    return entries
  }

  /// A dotted lane behind a cross needs no words, unless there is a dashed one to take it for.
  private static func absences(_ runs: [CompactRun], _ theme: Theme) -> [Page.LegendEntry] {
    let conditions = Set(runs.flatMap { $0.lanes.values.flatMap(\.stretches) }.map(\.condition))
    guard conditions.contains(.paused) else { return [] }
    let isInferred = runs.flatMap(\.row.facts.outages).allSatisfy { $0.kind != .pause || $0.provenance != .logged }
    let pause = isInferred ? "paused, inferred" : "paused"
    let kinds = (conditions.contains(where: \.isDown) ? [("down", [1.5, 3.5])] : []) + [(pause, [6.0, 4])]
    return kinds.map { words, dash in
      Page.LegendEntry(words: words, swatchWidth: 26) { canvas, point in
        canvas.stroke(
          .line(point, point + Point(26, 0)), theme.rule, width: 1.1, dash: dash, roundCaps: words == "down",
          Tag(.legend), in: .mark)
      }
    }
  }

  static func cross(_ words: String, radius: Double, dash: [Double] = [], _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 2 * radius) { canvas, point in
      for slope in [-1.0, 1] {
        canvas.stroke(
          .line(
            Point(point.x, point.y - slope * radius), Point(point.x + 2 * radius, point.y + slope * radius)),
          theme.fail, width: min(1.8, 0.6 * radius), dash: dash, Tag(.legend), in: .mark)
      }
    }
  }

  private static func refused(_ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: "refused", swatchWidth: 12) { canvas, point in
      let centre = Point(point.x + 6, point.y)
      canvas.stroke(.frameOfRefusal(at: centre, half: 5.5), theme.fail, width: 1.2, Tag(.legend), in: .mark)
      for slope in [-1.0, 1] {
        canvas.stroke(
          .line(centre + Point(-3, -slope * 3), centre + Point(3, slope * 3)), theme.fail, width: 1.4, Tag(.legend),
          in: .mark)
      }
    }
  }

  private static func ring(_ words: String, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 8) { canvas, point in
      let centre = Point(point.x + 4, point.y)
      canvas.stroke(.circle(centre, radius: 4), theme.fail, width: 1.8, Tag(.legend), in: .mark)
      canvas.fill(.circle(centre, radius: 1.5), theme.fail, Tag(.legend), in: .mark)
    }
  }

  private static func disc(_ words: String, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 10) { canvas, point in
      canvas.fill(.circle(Point(point.x + 5, point.y), radius: 5), theme.fail, Tag(.legend), in: .mark)
    }
  }

  private static func circle(_ words: String, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 8) { canvas, point in
      canvas.stroke(.circle(Point(point.x + 4, point.y), radius: 3.6), theme.ink, width: 1.3, Tag(.legend), in: .mark)
    }
  }

  private static func square(_ words: String, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 8) { canvas, point in
      let square = Path.rect(Rect(center: Point(point.x + 4, point.y), width: 8, height: 8))
      canvas.stroke(square, theme.ink, width: 1.4, Tag(.legend), in: .mark)
    }
  }

  private static func decision(_ words: String, _ sign: DecisionSign) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 10) {
      sign.draw(at: $1 + Point(5, 0), radius: 5, Tag(.legend), on: &$0)
    }
  }
}
