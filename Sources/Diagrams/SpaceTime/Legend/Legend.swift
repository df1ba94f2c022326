import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The legend of a space-time picture: only what occurs in it and is not labelled in place.
enum Legend {
  /// The entries for panels that are drawn on `canvas` already.
  static func entries(_ panels: [Panel], on canvas: Canvas) -> [Page.LegendEntry] {
    let theme = canvas.theme
    let labelled = Set(canvas.items.compactMap { $0.tag.kind == .label && $0.tag.style == nil ? $0.tag.message : nil })
    let lanes = panels.flatMap { $0.lanes.values }
    let arrows = panels.flatMap(\.arrows)
    func occurs(_ condition: Lane.Condition) -> Bool {
      panels.contains { panel in
        panel.lanes.values.contains { lane in
          lane.stretches.contains { $0.condition == condition && !panel.isHidden($0, of: lane.node) }
        }
      }
    }
    var entries: [Page.LegendEntry] = []
    let dialect = panels.first?.story.dialect ?? .plain
    let word = dialect.ribbon
    let settled = dialect.words[.commit].done
    // A node that restarts counts as a follower in any protocol.
    let hasRoles = panels.contains { panel in
      panel.axes.lanes.contains {
        (panel.story.nodeEvents[$0] ?? []).contains { $0.kind == .state && $0.role != .member && $0.role != .unknown }
      }
    }
    let pills = panels.flatMap(\.pills).filter { !$0.isEntry }
    let (era, eras) = (dialect.words[.era].one, dialect.words[.era].many)
    let isOfStates =
      panels.contains { !$0.story.states.isEmpty }
      && !panels.contains { panel in
        panel.axes.lanes.contains { panel.lanes[$0]?.terms.contains { $0.word.isEmpty } ?? false }
      }
    if let pill = pills.first(where: { $0.value != nil && !$0.isTossed }), let rect = pill.rect {
      entries.append(
        termEntry(
          pill.text, rect.width, "\(era): the value held in it, tinted by value", theme,
          fill: panels[0].fill(of: pill, theme)))
    } else if let pill = pills.filter({ !$0.isBracket }).max(by: { $0.words < $1.words }), let rect = pill.rect {
      let isOfAll = isOfStates || panels.contains { $0.style.terms == .all }
      let isOfSomeAbove = panels[0].style.terms == .ofCandidates && !panels[0].pills.isEmpty && !isOfStates
      let isOfSomeBelow = panels.dropFirst().contains { $0.style.terms == .ofCandidates } && !isOfStates
      let lacking = !isOfAll ? "" : isOfSomeAbove ? "above, " : isOfSomeBelow ? "below, " : nil
      let meaning =
        panels.contains { $0.style.terms == .own }
        ? "\(era) that it \(dialect.words[.stand].one), or is told of\(isOfAll ? "" : "; not all are shown")"
        : "\(panels[0].story.showsHoldings ? "its copy" : isOfStates ? "state" : era) "
          + (panels[0].story.hasUnloggedTerms ? "as last logged" : "from here on")
          + (lacking.map { "; \($0)not all are shown" } ?? "")
      entries.append(termEntry(pill.words, rect.width, meaning, theme))
    }
    if let coin = pills.first(where: \.isTossed), let rect = coin.rect {
      let fill = panels[0].fill(of: coin, theme)
      entries.append(termEntry(coin.text, rect.width, "oval: begun with a coin toss", theme, fill: fill, isOval: true))
    }
    // Among decisive messages a lone tick has its term beside it.
    if pills.contains(where: { $0.isBracket && ($0.changes.count > 1 || panels[0].decisive == nil) }) {
      entries.append(bracketEntry("changes of \(isOfStates ? "state" : eras)", theme))
    }
    entries += cellEntries(panels)
    // Only a story has room to say again what stands in the plot.
    let said =
      panels.allSatisfy {
        $0.axes.orientation == .right && $0.story.sparesCrowds && (!$0.style.hasBars || $0.story.isChronicle)
      }
      ? SaidInPlace(panels, on: canvas) : nil
    // The legend of a gist has more to say than what is written in its ribbons.
    let isBrief = panels.contains { $0.story.showsGist && $0.axes.orientation == .down }
    if hasRoles, occurs(.up(.follower)), said?.namesRibbons != true, !isBrief {
      entries.append(lineEntry(word(.follower), theme))
    }
    // No pill stands on them, and no requests leave them.
    if panels.first?.story.hasFlappingLinks == true,
      canvas.items.contains(where: { $0.tag.kind == .lane && $0.tag.style == "candidate" })
    {
      let asksFirst = panels.first?.story.facts.preCandidacies.isEmpty == false
      let who = asksFirst ? "\(word(.candidate)) or \(word(.preCandidate))" : word(.candidate)
      entries.append(
        Page.LegendEntry(words: "\(who), briefly", swatchWidth: 5) { canvas, point in
          canvas.stroke(.line(point, point + Point(5, 0)), theme.ask, width: 3, Tag(.legend), in: .mark)
        })
    }
    // A story of all messages has room for a whole legend; under other plots it leaves out what is written on the ribbons.
    let written = Set(
      canvas.items.compactMap { item -> String? in
        guard item.tag.kind == .roleWord, case .text(let text) = item.shape, text.angle == 0 || isBrief else {
          return nil
        }
        return text.string
      })
    if occurs(.up(.preCandidate)), !written.contains(word(.preCandidate)) {
      entries.append(ribbonEntry(word(.preCandidate), solid: false, theme, isFaint: true))
    }
    let isOnAndOff = lanes.contains { $0.stretches.contains(where: \.isOnAndOff) }
    let standing = word(.candidate) + (isOnAndOff ? ", on and off" : "")
    if occurs(.up(.candidate)), !written.contains(standing) {
      entries.append(ribbonEntry(standing, solid: false, theme))
    }
    let leads = lanes.flatMap(\.stretches).filter { $0.condition == .up(.leader) }
    if leads.contains(where: { !$0.isConcluded && !$0.isUnproven && !$0.isPowerless }),
      !written.contains(word(.leader)),
      !((panels[0].story.isChronicle || panels[0].ribbonsSayWhoLeads)
        && written.contains { $0.contains(dialect.words[.lead].one) })
    {
      entries.append(ribbonEntry(word(.leader), solid: true, theme))
    }
    let powerless = panels.first?.story.wordsOfPowerless ?? ""
    // Where links fail again and again, those of the overview are too short to be known for what the enlargement names.
    if leads.contains(where: \.isPowerless),
      panels[0].story.hasFlappingLinks || !written.contains(where: { $0.contains(powerless) })
    {
      entries.append(
        Page.LegendEntry(words: "\(word(.leader)): \(powerless)", swatchWidth: 14) { canvas, point in
          canvas.fillPowerless(Rect(center: point + Point(7, 0), width: 14, height: 15), Tag(.legend, style: powerless))
        })
    }
    if leads.contains(where: \.isConcluded) { entries.append(concludedEntry("\(word(.leader)), others say", theme)) }
    entries += stageEntries(panels)
    if occurs(.unknown) { entries.append(lineEntry("not known", theme, width: 1, dash: [1, 5])) }
    entries += outageEntries(panels, said, theme)
    if occurs(.paused), said?.namesPause != true {
      let keepsWaiting = panels.contains { panel in
        (panel.earlyArrivals + panel.arrows.filter(\.reachesTarget).map(\.arrow)).contains(
          where: panel.story.isKeptWaiting)
      }
      entries.append(pausedEntry(keepsWaiting ? "paused: messages wait until it wakes" : "paused", theme))
    }
    entries += messageEntries(
      panels, labelled: labelled.union(panels.flatMap(\.explainedRefusals).map(\.message)), theme)
    entries += quorumEntries(panels, on: canvas) + reasonEntries(panels, on: canvas)
    entries += fillerEntries(panels, on: canvas)
    let marks = panels.flatMap(\.marks)
    let echoes = Set(
      panels.filter(\.style.hasClients).flatMap { panel in
        panel.story.echoedAnswers.map { panel.story.timeline.events[$0].step }
      }
    )
    .subtracting(marks.filter { $0.kind == .response(succeeded: true) }.map { NodeStep(node: $0.node, at: $0.at) })
    .count
    if echoes > 0 || marks.contains(where: { $0.kind == .request }) {
      entries.append(
        clientEntry(echoes == 0 ? "client" : "client (\(echoes) more answers not drawn)", theme.client, []))
    }
    if marks.contains(where: { $0.kind == .response(succeeded: false) }),
      said?.says("refused", of: .response(succeeded: false)) != true
    {
      entries.append(refusalEntry(panels, theme))
    }
    if panels.contains(where: { $0.marks.contains(where: $0.isUnwanted) }) {
      entries.append(clientEntry("done, after the client has given up", theme.muted, Panel.dashOfUnwanted))
    }
    if marks.contains(where: { $0.kind == .miss }) { entries.append(missEntry(theme)) }
    entries += waitEntries(panels, theme)
    if marks.contains(where: { $0.kind == .hindrance }) {
      entries.append(
        Page.LegendEntry(words: "a node complains", swatchWidth: 12) { canvas, point in
          canvas.drawComplaint(at: Point(point.x + 6, point.y), paper: theme.paper, Tag(.legend))
        })
    }
    if marks.contains(where: { $0.kind == .note }) {
      entries.append(.flag(theme))
    }
    let spared = panels.flatMap(\.sparedSigns)
    if marks.contains(where: { $0.kind == .sync }) || spared.contains(where: { $0.kind == .sync }) {
      entries.append(diskEntry(isFault: false, theme).counting(spared: spared.count { $0.kind == .sync }))
    }
    if marks.contains(where: { $0.kind == .diskFault }) { entries.append(diskEntry(isFault: true, theme)) }
    if marks.contains(where: { $0.kind == .commit }), said?.says(settled, of: .commit) != true {
      entries.append(diamondEntry(settled, 5, theme.yes))
    }
    // The first panel has all that the others have.
    let needless = panels.first.map { Signs($0.story, isOverview: true, hasClients: false).needless } ?? []
    entries += panels.prefix(1).flatMap { decisionEntries(marks, of: $0, theme) }.enumerated().map { index, entry in
      let left = index == 0 ? needless.filter { $0.kind == .decision } : []
      guard !left.isEmpty, left.allSatisfy({ panels[0].story.isLiar($0.node) }) else {
        return entry.counting(spared: left.count)
      }
      return Page.LegendEntry(
        words: "\(entry.words) (not drawn for a liar)", swatchWidth: entry.swatchWidth, draw: entry.draw)
    }
    if marks.contains(where: { $0.kind == .violation }) {
      entries.append(violationEntry(theme).counting(spared: needless.count { $0.kind == .violation }))
    }
    entries += causeEntries(panels, theme) + doubtEntries(ofWallsIn: panels)
    entries +=
      panels.prefix(1).flatMap { milestoneEntries(marks, spared: spared, said, $0.story, theme) }
      + lieEntries(panels, theme) + rivalEntries(panels, theme) + backdropEntries(panels, on: canvas)
      + stubEntries(panels, theme) + otherCases(panels)
    // Heartbeats to a node that is down have the small cross of those at a wall.
    let futile = panels.flatMap { panel in
      panel.arrows.filter { ($0.cross?.radius ?? 0) > 5 && panel.isExpected($0.arrow) }
    }
    let crossed = panels.flatMap { panel in
      panel.arrows.filter { ($0.cross?.radius ?? 0) > 5 && !panel.isExpected($0.arrow) }
    }
    let withheld = crossed.count { $0.arrow.fate == .lost(.byzantine) }
    if !crossed.isEmpty {
      let unread = crossed.count(where: \.arrow.isUnread)
      let lost = crossed.allSatisfy { $0.arrow.fate == .lost(.down) } ? "lost: sent to a node that is down" : "lost"
      let fates = [(lost, crossed.count - withheld - unread), ("withheld", withheld), ("unread at a crash", unread)]
      entries.append(crossEntry(fates.filter { $0.1 > 0 }.map(\.0).joined(separator: " or "), 5.5, theme))
    }
    entries += shortWallEntries(panels, theme)
    if let box = Panel.entryOfEnclosures(in: panels, drawnOn: canvas) { entries.append(box) }
    let stopping = panels.filter { $0.arrows.contains { ($0.cross?.radius ?? 9) < 4 } }
    if !futile.isEmpty {
      entries.append(
        crossEntry("\(stopping.isEmpty ? "" : "stopped at the cut, or ")sent to a node that is down", 2.8, theme))
    } else if !stopping.isEmpty, said?.namesWall != true || stopping.contains(where: \.walls.isEmpty) {
      entries.append(crossEntry("stopped at the cut", 2.8, theme))
    }
    if arrows.contains(where: { $0.arrow.fate == .unseen }) { entries.append(unseenEntry(theme)) }
    if arrows.contains(where: { $0.arrow.provenance == .inferred }) {
      entries.append(dashEntry("inferred", [7, 3], theme))
    }
    if arrows.contains(where: { $0.arrow.provenance == .assumed }) {
      entries.append(dashEntry("assumed", [1.5, 3], theme))
    }
    return entries + (panels.first?.story.stamps?.legend(of: panels, on: canvas) ?? []) + canvas.nameKey
  }

  private static func termEntry(
    _ words: String, _ width: Double, _ meaning: String, _ theme: Theme, fill: Color? = nil, isOval: Bool = false
  ) -> Page.LegendEntry {
    let width = max(23, width)
    return Page.LegendEntry(words: meaning, swatchWidth: width) { canvas, point in
      let rect = Rect(minX: point.x, minY: point.y - 7.5, maxX: point.x + width, maxY: point.y + 7.5)
      let outline = Path.roundedRect(rect, radius: isOval ? 7.5 : 4)
      canvas.fill(outline, fill ?? theme.paper, Tag(.legend), in: .mark)
      canvas.stroke(outline, theme.ink, width: 1.3, Tag(.legend), in: .mark)
      canvas.text(
        words, size: Metrics.smallSize, weight: .semibold, color: theme.ink, at: Point(rect.center.x, point.y + 4),
        anchor: .middle, Tag(.pillText))
    }
  }

  /// Without its words a wall is a stroke, or two. One that the edge of a plot cuts off need not be short, and an overview has all of it.
  private static func shortWallEntries(_ panels: [Panel], _ theme: Theme) -> [Page.LegendEntry] {
    func slivers(of panel: Panel) -> [Wall] {
      panel.walls.filter { $0.along.upperBound - $0.along.lowerBound < Metrics.shortWall }
    }
    if panels.contains(where: { panel in
      slivers(of: panel).contains { panel.story.from < $0.from && $0.to < panel.story.to }
    }) {
      return [wallEntry("a short network cut", theme)]
    }
    return panels.prefix(1).flatMap(slivers).isEmpty ? [] : [wallEntry("network cut", theme)]
  }

  private static func wallEntry(_ words: String, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 7) { canvas, point in
      canvas.fill(
        .rect(Rect(center: point + Point(3.5, 0), width: 5, height: 12)), theme.failFill, Tag(.legend), in: .band)
      for x in [1.0, 6] {
        canvas.stroke(.line(point + Point(x, -8), point + Point(x, 8)), theme.fail, width: 2, Tag(.legend), in: .mark)
      }
    }
  }

  /// Ticks on a line, as they stand under a bracket.
  private static func bracketEntry(_ words: String, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 22) { canvas, point in
      for x in [1.0, 7, 11, 21] {
        canvas.stroke(
          .line(Point(point.x + x, point.y - 7), Point(point.x + x, point.y + 7)), theme.ink, width: 1.2, Tag(.legend),
          in: .mark)
      }
      canvas.stroke(
        .line(Point(point.x + 1, point.y + 7), Point(point.x + 21, point.y + 7)), theme.ink, width: 1.2, Tag(.legend),
        in: .mark)
    }
  }

  private static func concludedEntry(_ words: String, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 14) { canvas, point in
      canvas.fillConcluded(
        Rect(minX: point.x, minY: point.y - 7.5, maxX: point.x + 14, maxY: point.y + 7.5), Tag(.legend, style: words))
    }
  }

  private static func lineEntry(
    _ words: String, _ theme: Theme, width: Double = 1.6, dash: [Double] = []
  ) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: dash.isEmpty ? 14 : 20) { canvas, point in
      canvas.stroke(
        .line(Point(point.x, point.y), Point(point.x + (dash.isEmpty ? 14 : 20), point.y)), theme.rule, width: width,
        dash: dash, Tag(.legend), in: .mark)
    }
  }

  /// - Parameter isFaint: whether it is known by its dashed edges, and not by a hatch.
  private static func ribbonEntry(
    _ words: String, solid: Bool, _ theme: Theme, isFaint: Bool = false
  ) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 14) { canvas, point in
      let area = Path.rect(Rect(minX: point.x, minY: point.y - 7.5, maxX: point.x + 14, maxY: point.y + 7.5))
      canvas.fill(area, solid ? theme.append : theme.askFill, Tag(.legend, style: words), in: .mark)
      if isFaint { return canvas.stroke(area, theme.ask, width: 1.2, dash: [3, 2], Tag(.legend), in: .mark) }
      if !solid {
        let hatch = Hatch(theme.ask.opacity(0.55), width: 1, gap: 5.5, angle: 45)
        canvas.add(.hatch(area, hatch), Tag(.legend, style: "hatch"), in: .mark)
        for edge in [point.x, point.x + 14] {
          canvas.stroke(
            .line(Point(edge, point.y - 7.5), Point(edge, point.y + 7.5)), theme.ask, width: 1.2, Tag(.legend),
            in: .mark)
        }
      }
    }
  }

  private static func pausedEntry(_ words: String, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 30) { canvas, point in
      canvas.stroke(
        .line(Point(point.x + 10, point.y), Point(point.x + 30, point.y)), theme.rule, width: 1.6, dash: [7, 4],
        Tag(.legend), in: .mark)
      for x in [2.0, 6.5] {
        canvas.stroke(
          .line(Point(point.x + x, point.y - 6), Point(point.x + x, point.y + 6)), theme.ink, width: 2.2, Tag(.legend),
          in: .mark)
      }
    }
  }

  private static func crossEntry(_ words: String, _ radius: Double, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 2 * radius + 1) { canvas, point in
      cross(at: Point(point.x + radius, point.y), radius: radius, width: radius > 4 ? 2.4 : 1.5, theme, &canvas)
    }
  }

  static func cross(
    at point: Point, radius: Double, width: Double, _ theme: Theme, _ canvas: inout Canvas
  ) {
    for sign in [-1.0, 1.0] {
      canvas.stroke(
        .line(Point(point.x - radius, point.y - sign * radius), Point(point.x + radius, point.y + sign * radius)),
        theme.fail, width: width, Tag(.legend, style: "lost"), in: .mark)
    }
  }

  private static func clientEntry(_ theme: Theme) -> Page.LegendEntry { clientEntry("client", theme.client, []) }

  /// Under a strip that says "can commit", a refusal needs its reason.
  private static func refusalEntry(_ panels: [Panel], _ theme: Theme) -> Page.LegendEntry {
    let facts = panels[0].story.facts
    let refusals = panels.flatMap(\.marks).filter { $0.kind == .response(succeeded: false) }
    let areOfOthers =
      facts.needsLeader && !facts.isImported && facts.dialect.capabilities.hasVotes
      && !refusals.contains { mark in
        facts.leaderships.contains { $0.node == mark.node && $0.stretch.holds(at: mark.at) }
      }
    let whom = areOfOthers ? " by a node that is not the \(facts.dialect.word(.leader))" : ""
    return clientEntry("client: \(Wording.refused(isImported: facts.isImported))\(whom)", theme.fail, [3, 2])
  }

  private static func missEntry(_ theme: Theme) -> Page.LegendEntry {
    let request = clientEntry(theme)
    return Page.LegendEntry(words: "client: finds it down", swatchWidth: 22) { canvas, point in
      request.draw(&canvas, point)
      let box = Rect(center: point + Point(18, 4), width: 6, height: 6)
      canvas.stroke(.cross(in: box), theme.fail, width: 1.6, Tag(.legend), in: .mark)
    }
  }

  private static func clientEntry(_ words: String, _ color: Color, _ dash: [Double]) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 14) { canvas, point in
      let (start, tip) = (Point(point.x, point.y - 6), Point(point.x + 13, point.y + 4))
      canvas.stroke(.line(start, start.toward(tip, by: 0.7)), color, width: 1.6, dash: dash, Tag(.legend), in: .mark)
      let unit = (tip - start) * (1 / (tip - start).length)
      let normal = Point(-unit.y, unit.x)
      canvas.fill(
        .polyline([tip, tip - unit * 7 + normal * 2.8, tip - unit * 7 - normal * 2.8], closed: true), color,
        Tag(.legend), in: .mark)
    }
  }

  static func diamondEntry(_ words: String, _ radius: Double, _ color: Color) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 2 * radius) { canvas, point in
      canvas.fill(.diamond(at: point + Point(radius, 0), radius: radius), color, Tag(.legend), in: .mark)
    }
  }

  private static func diskEntry(isFault: Bool, _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: isFault ? "disk fault, or its end" : "has waited for its disk", swatchWidth: 11) {
      canvas, point in
      canvas.drawDisk(at: Point(point.x + 5.5, point.y), isFault: isFault, paper: theme.paper, Tag(.legend))
    }
  }

  private static func violationEntry(_ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: "a rule is broken", swatchWidth: 16) { canvas, point in
      canvas.fill(.circle(Point(point.x + 8, point.y), radius: 8), theme.fail, Tag(.legend), in: .mark)
      canvas.text(
        "!", size: 12, weight: .semibold, color: theme.paper, at: Point(point.x + 8, point.y + 4.2), anchor: .middle,
        Tag(.legendText))
    }
  }

  private static func unseenEntry(_ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: "no receipt seen", swatchWidth: 7) { canvas, point in
      canvas.text(
        "?", size: Metrics.labelSize, weight: .semibold, color: theme.muted, at: Point(point.x, point.y + 4),
        Tag(.legendText))
    }
  }

  private static func dashEntry(_ words: String, _ dash: [Double], _ theme: Theme) -> Page.LegendEntry {
    Page.LegendEntry(words: words, swatchWidth: 26) { canvas, point in
      canvas.stroke(
        .line(Point(point.x, point.y), Point(point.x + 26, point.y)), theme.ink, width: 1.6, dash: dash, Tag(.legend),
        in: .mark)
    }
  }
}

extension Page.LegendEntry {
  /// The same with the number of such signs that are left out with their messages.
  func counting(spared: Int) -> Self {
    Self(words: spared == 0 ? words : "\(words) (\(spared) more not drawn)", swatchWidth: swatchWidth, draw: draw)
  }
}

extension Page.LegendEntry {
  /// For the notes of an author.
  static func flag(_ theme: Theme) -> Self {
    Self(words: "note", swatchWidth: 11) { canvas, point in
      canvas.drawFlag(at: Point(point.x + 4, point.y), paper: theme.paper, Tag(.legend))
    }
  }
}
