import Dialects
import Facts
import Scenes
import Telling
import Timelines

/// The rows of a ``GroupsFigure``. Each method draws from a y downwards and returns where it ends.
struct GroupRows {
  private let history: GroupHistory
  @Boxed private var facts: RunFacts
  private let telling: GroupsTelling
  /// The nodes that are shown, with what is drawn on their sub-lanes.
  private let lanes: [(node: NodeID, name: String, replicas: [(group: LabelID, pieces: [Piece])])]
  private let names: [LabelID: String]
  private let plot: (start: Double, end: Double)

  private struct Piece {
    var look: GroupLook
    var stretch: Stretch
    var term: Term
  }

  private static let subLane = 14.0
  private static let ribbon = 8.0
  private static let cell = 19.0

  init(_ history: GroupHistory, _ facts: RunFacts, width: Double, _ canvas: Canvas) {
    let telling = GroupsTelling(facts)
    (self.history, self.facts, self.telling) = (history, facts, telling)
    let nodes = facts.nodeIDs.filter { facts.shown?.contains($0) ?? true }
    let nodeNames = canvas.names(of: nodes, in: facts.timeline, size: Metrics.laneNameSize, width: width / 7)
    let groupNames = canvas.clipped(apart: history.groups.map(telling.name), size: Metrics.smallSize, width: width / 8)
    names = Dictionary(uniqueKeysWithValues: zip(history.groups, groupNames))
    let (spells, reigns) = (
      Dictionary(grouping: history.spells, by: \.node), Dictionary(grouping: history.reigns, by: \.group)
    )
    lanes = zip(nodes, nodeNames).map { node, name in
      let own = Dictionary(grouping: spells[node] ?? [], by: \.group)
      let replicas = history.groups.compactMap { group in
        own[group].map { (group, $0.flatMap { Self.pieces(of: $0, reigns[group] ?? []) }) }
      }
      return (node, name, replicas)
    }
    let widths = [
      nodeNames.map { canvas.width($0, size: Metrics.laneNameSize, weight: .semibold) },
      groupNames.map { canvas.width($0, size: Metrics.smallSize, weight: .semibold) },
    ]
    plot = (Metrics.margin + max(46, widths.reduce(22) { $0 + ($1.max() ?? 0) }), width - Metrics.margin - 12)
  }

  /// A lead is solid only while its node can commit.
  private static func pieces(of spell: Spell, _ reigns: [GroupReign]) -> [Piece] {
    guard spell.role == .leader else {
      let look: GroupLook =
        spell.role == .candidate ? .candidate : spell.role == .preCandidate ? .preCandidate : .follower
      return [Piece(look: look, stretch: spell.stretch, term: spell.term)]
    }
    let (from, to) = (spell.stretch.from, spell.stretch.to)
    let later = reigns[reigns.partitioningIndex { $0.stretch.to > from }...]
    let solid = later.prefix { $0.stretch.from < to }.filter { $0.node == spell.node }.map {
      Stretch(from: max(from, $0.stretch.from), to: min(to, $0.stretch.to))
    }
    return solid.map { Piece(look: .leader, stretch: $0, term: spell.term) }
      + Stretch.gaps(between: solid, from: from, until: to).map { Piece(look: .stale, stretch: $0, term: spell.term) }
  }

  private var scale: Double { (plot.end - plot.start) / Double((facts.end - facts.begin).microseconds) }

  private func x(_ time: Instant) -> Double { plot.start + scale * Double((time - facts.begin).microseconds) }

  private func area(_ stretch: Stretch, y: Double, height: Double) -> Rect {
    Rect(
      minX: x(stretch.from), minY: y - height / 2, maxX: max(x(stretch.to), x(stretch.from) + 0.75),
      maxY: y + height / 2)
  }

  /// Draws the crowds among the things of one of `rows` rows, and returns the others.
  private func drawCrowds<Thing>(
    of things: [Thing], _ stretch: (Thing) -> Stretch, called noun: String, y: Double, height: Double, rows: Int,
    on canvas: inout Canvas
  ) -> [Thing] {
    let all = Crowding(
      things, most: RowCapacity.each(of: rows), in: facts.begin...facts.end, place: x, stretch: stretch)
    for crowd in all.crowds {
      canvas.drawCrowd(area(crowd.stretch, y: y, height: height), words: crowd.words(counting: noun))
    }
    return all.singles
  }

  private func drawName(_ name: String, y: Double, weight: TextRun.Weight = .regular, on canvas: inout Canvas) {
    canvas.text(
      name, size: Metrics.smallSize, weight: weight, color: weight == .regular ? canvas.theme.muted : canvas.theme.ink,
      at: Point(plot.start - 8, y + 4), anchor: .end, Tag(.tick))
  }

  /// In the middle of `area`, if there is room.
  private func draw(_ words: String, in area: Rect, halo: Color? = nil, on canvas: inout Canvas) {
    guard canvas.width(words, size: Metrics.smallSize) + 4 <= area.maxX - area.minX else { return }
    canvas.text(
      words, size: Metrics.smallSize, color: canvas.theme.ink,
      at: Point((area.minX + area.maxX) / 2, (area.minY + area.maxY) / 2 + 4), anchor: .middle, halo: halo,
      Tag(.barText))
  }

  // MARK: Above the lanes

  /// Those that would touch stand as one.
  func drawDiscs(_ callouts: [Callout], _ page: Page, from y: Double, on canvas: inout Canvas) -> Double {
    var first = 0
    for place in callouts.indices
    where place + 1 == callouts.count || x(callouts[place + 1].at) - x(callouts[place].at) > 34 {
      let centre = (x(callouts[first].at) + x(callouts[place].at)) / 2
      page.drawRange(first + 1, place + 1, at: Point(centre, y + 2), on: &canvas)
      for callout in callouts[first...place] {
        let tick = Path.line(Point(centre, y + 10), Point(x(callout.at), y + 17))
        canvas.stroke(tick, canvas.theme.rule, width: 1, Tag(.connector), in: .lane)
      }
      first = place + 1
    }
    return callouts.isEmpty ? y : y + 20
  }

  func drawCuts(from y: Double, on canvas: inout Canvas) -> Double {
    let cuts = drawCrowds(
      of: facts.cuts, \.stretch, called: "cuts", y: y + Self.cell / 2, height: Self.cell - 2, rows: 10, on: &canvas)
    // Crowds have the first row to themselves.
    var ends: [Instant] = cuts.count < facts.cuts.count ? [.never] : []
    for cut in cuts {
      let row = ends.firstIndex { $0 <= cut.stretch.from } ?? ends.count
      if row == ends.count { ends.append(cut.stretch.to) } else { ends[row] = cut.stretch.to }
      let box = area(cut.stretch, y: y + (Double(row) + 0.5) * Self.cell, height: Self.cell - 2)
      canvas.fill(.rect(box), canvas.theme.failFill, Tag(.panel, style: "cut"), in: .band, hint: telling.label(of: cut))
      canvas.stroke(.rect(box), canvas.theme.fail, width: 1, Tag(.panel, style: "cut"), in: .band)
      draw(telling.label(of: cut), in: box, on: &canvas)
    }
    guard !ends.isEmpty else { return y }
    drawName(facts.cuts.count == 1 ? "cut" : "cuts", y: y + Self.cell / 2, on: &canvas)
    return y + Double(ends.count) * Self.cell + 6
  }

  // MARK: By node

  private var replicaCount: Int { lanes.reduce(0) { $0 + max(1, $1.replicas.count) } }
  private var hasRoomForLanes: Bool { replicaCount <= GroupsFigure.mostReplicas }

  func drawLanes(from y: Double, on canvas: inout Canvas) -> Double {
    guard hasRoomForLanes else { return y }
    var top = y
    for lane in lanes {
      let (name, height) = (facts.timeline.name(lane.node), Double(max(1, lane.replicas.count)) * Self.subLane + 6)
      let band = area(Stretch(from: facts.begin, to: facts.end), y: top + height / 2, height: height)
      canvas.fill(.rect(band), canvas.theme.panel, Tag(.panel, node: name), in: .ground)
      canvas.text(
        lane.name, size: Metrics.laneNameSize, weight: .semibold, color: canvas.theme.ink,
        at: Point(Metrics.margin, top + height / 2 + 5), Tag(.laneName, node: name))
      for (place, replica) in lane.replicas.enumerated() {
        let middle = top + 3 + (Double(place) + 0.5) * Self.subLane
        drawName(names[replica.group] ?? "", y: middle, on: &canvas)
        let pieces = drawCrowds(
          of: replica.pieces, \.stretch, called: "roles", y: middle, height: Self.ribbon, rows: replicaCount,
          on: &canvas)
        for piece in pieces {
          let hint =
            "\(telling.name(of: replica.group)): \(piece.look.words(in: facts.dialect))"
            + (piece.term.isKnown ? ", \(facts.dialect.prose(piece.term))" : "")
          piece.look.draw(
            in: area(piece.stretch, y: middle, height: Self.ribbon), Tag(.bar, node: name, style: "\(piece.look)"),
            hint: hint,
            on: &canvas)
        }
      }
      let outages = drawCrowds(
        of: facts.outages.filter { $0.node == lane.node }, \.stretch, called: "outages", y: top + height / 2,
        height: height,
        rows: lanes.count, on: &canvas)
      for outage in outages {
        let (look, box) = (
          outage.kind == .pause ? GroupLook.paused : .down, area(outage.stretch, y: top + height / 2, height: height)
        )
        look.draw(in: box, Tag(.bar, node: name, style: "\(look)"), on: &canvas)
        if look == .down { draw(look.words(in: facts.dialect), in: box, on: &canvas) }
      }
      drawFlags(on: lane.node, y: top + 7, on: &canvas)
      top += height + 7
    }
    return top + 10
  }

  /// One for each note on `node`, but for those that would hide an earlier one.
  private func drawFlags(on node: NodeID, y: Double, on canvas: inout Canvas) {
    var free = -Double.infinity
    for note in facts.notes where note.node == node && x(note.at) >= free {
      canvas.drawFlag(at: Point(x(note.at) + 3, y), paper: canvas.theme.paper, Tag(.decoration, style: "flag"))
      free = x(note.at) + 5
    }
  }

  // MARK: By group

  /// Where a group serves nobody, though nothing has gone wrong: before its first leader, and when it is frozen.
  private var waits: [(group: LabelID, look: GroupLook, stretch: Stretch)] {
    history.groups.flatMap { group -> [(LabelID, GroupLook, Stretch)] in
      guard let life = history.lives[group] else { return [] }
      let told = [
        history.reigns.first { $0.group == group }?.stretch, history.stalls.first { $0.group == group }?.stretch,
      ]
      let first = Stretch(from: max(life.from, facts.begin), to: told.compactMap { $0?.from }.min() ?? life.to)
      return (first.from < first.to ? [(group, .stall, first)] : [])
        + (history.freezes[group].map { [(group, .frozen, $0)] } ?? [])
    }
  }

  func drawGrid(from y: Double, on canvas: inout Canvas) -> Double {
    let rows = Dictionary(
      uniqueKeysWithValues: history.groups.enumerated().map { ($1, y + (Double($0) + 0.5) * Self.cell) })
    for group in history.groups { drawName(names[group] ?? "", y: rows[group] ?? y, weight: .semibold, on: &canvas) }
    let (reigns, stalls) = (
      Dictionary(grouping: history.reigns, by: \.group), Dictionary(grouping: history.stalls, by: \.group)
    )
    for group in history.groups {
      let cells =
        (reigns[group] ?? []).map { ($0.stretch, Optional($0.node)) } + (stalls[group] ?? []).map { ($0.stretch, nil) }
      let (row, height) = (rows[group] ?? y, Self.cell - 3)
      for (stretch, writer) in drawCrowds(
        of: cells, \.0, called: "reigns and gaps", y: row, height: height, rows: history.groups.count, on: &canvas)
      {
        drawCell(stretch, of: writer, in: area(stretch, y: row, height: height), on: &canvas)
      }
    }
    for (group, look, stretch) in waits {
      let box = area(stretch, y: rows[group] ?? y, height: Self.cell - 3)
      look.draw(in: box, Tag(.bar, style: look == .frozen ? "frozen" : "unborn"), on: &canvas)
      if look == .frozen { draw(look.words(in: facts.dialect), in: box, on: &canvas) }
    }
    for change in history.changes {
      guard let own = rows[change.group], let other = rows[change.other] else { continue }
      let (from, to) = change.kind == .split ? (own, other) : (other, own)
      Self.drawLineage(
        from: Point(x(change.at), from), to: to, Tag(.connector, style: change.kind.rawValue), on: &canvas)
    }
    let bottom = y + Double(history.groups.count) * Self.cell + 6
    canvas.drawTimeAxis(
      of: facts, facts.begin...facts.end, across: plot.start...max(plot.start, plot.end), scale: scale, y: bottom)
    return bottom
  }

  /// A stretch in which `writer` can commit for a group, or nobody.
  private func drawCell(_ stretch: Stretch, of writer: NodeID?, in box: Rect, on canvas: inout Canvas) {
    guard let writer else {
      let length = Wording.length(of: stretch)
      GroupLook.stall.draw(in: box, Tag(.bar, style: "stall"), hint: length, on: &canvas)
      return draw(length, in: box, halo: canvas.theme.failFill, on: &canvas)
    }
    let name = facts.name(writer)
    GroupLook.writer.draw(in: box, Tag(.bar, node: name, style: "writer"), hint: name, on: &canvas)
    let edge = Path.line(Point(box.minX, box.minY), Point(box.minX, box.maxY))
    if !stretch.isEarlier { canvas.stroke(edge, canvas.theme.append, width: 1.4, Tag(.bar, style: "edge"), in: .lane) }
    draw(name, in: box, on: &canvas)
  }

  /// An arrow along an instant, the way that keys go.
  private static func drawLineage(from start: Point, to y: Double, _ tag: Tag, on canvas: inout Canvas) {
    let (tip, back) = (Point(start.x, y), y > start.y ? y - 5 : y + 5)
    let arrow = [Path.line(start, tip), .polyline([Point(tip.x - 3.5, back), tip, Point(tip.x + 3.5, back)])]
    for path in arrow { canvas.stroke(path, canvas.theme.ink, width: 1.4, roundCaps: true, tag, in: .mark) }
  }

  // MARK: Legend

  func legend(_ canvas: Canvas) -> [Page.LegendEntry] {
    let styles = Set(canvas.items.compactMap(\.tag.style))
    let looks = GroupLook.allCases.filter { styles.contains("\($0)") || $0 == .stall && styles.contains("unborn") }
    var entries = looks.map { look in
      Page.LegendEntry(words: look.words(in: facts.dialect), swatchWidth: 20) { canvas, point in
        look.draw(
          in: Rect(minX: point.x, minY: point.y - 4, maxX: point.x + 20, maxY: point.y + 4), Tag(.legend), on: &canvas)
      }
    }
    if !history.changes.isEmpty {
      entries.append(
        Page.LegendEntry(words: "keys go over, by a split or a merge", swatchWidth: 8) { canvas, point in
          Self.drawLineage(from: Point(point.x + 4, point.y - 6), to: point.y + 6, Tag(.legend), on: &canvas)
        })
    }
    if styles.contains("flag") {
      entries.append(
        Page.LegendEntry(words: "note", swatchWidth: 10) { canvas, point in
          canvas.drawFlag(at: point + Point(4, 0), paper: canvas.theme.paper, Tag(.legend))
        })
    }
    let words = "no room for the lanes of the nodes; choose some with --nodes"
    return entries + (hasRoomForLanes ? [] : [Page.LegendEntry(words: words, swatchWidth: -7) { _, _ in }])
  }
}
