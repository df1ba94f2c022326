import Dialects
import Facts
import Scenes
import Telling
import Timelines

// Who tries looks like a candidate, and who rules like a leader. What all nodes go through is a quiet tint, of two the later one with edges.

/// What stands in the ribbon of a stage.
struct StageLabel {
  let node: NodeID
  let stretch: Lane.Stretch
  let text: String
  /// Along the axis.
  let extent: ClosedRange<Double>
}

extension Panel {
  /// Half of a ribbon where no leader's stands beside it: many nodes have one, and lines and words need the room.
  static let ribbonOfStages = 6.8
  /// Half of the band of a stage that has no ribbon.
  static let quietStage = 5.0
  /// In pixels: words that begin within this of a sign are read with it.
  private static let reachOfSign = 30.0
  /// In pixels, with its outline.
  private static let largestHead = (length: 10.0, half: 4.5)

  /// For each stage the longest words that have room, as near to its beginning as they can stand: "told x=1", then "told", or "x=1" where
  /// other nodes are told something else.
  func labelsOfStages(_ canvas: Canvas) -> [StageLabel] {
    let staged = stagedStretches
    return staged.compactMap { node, stretch in
      guard let lane = lanes[node] else { return nil }
      let along = axes.time.position(stretch.from)...axes.time.position(stretch.to)
      let gaps = Intervals.gaps(in: along, without: taken(on: lane) + linesOverWords(of: node))
      let isDisputed = staged.contains {
        $0.node != node && $0.stretch.words == stretch.words && $0.stretch.detail != stretch.detail
      }
      let disputed = isDisputed && !stretch.isOpinion && !stretch.detail.isEmpty ? [stretch.detail] : []
      return (stretch.detailedWords + disputed + stretch.plainWords).lazy.compactMap { text in
        let width = canvas.width(text, size: Metrics.smallSize, weight: .semibold)
        guard let gap = gaps.first(where: { $0.upperBound - $0.lowerBound >= width + 8 }) else { return nil }
        let start = gap.lowerBound + min(10, (gap.upperBound - gap.lowerBound - width) / 2)
        return StageLabel(node: node, stretch: stretch, text: text, extent: start...(start + width))
      }.first
    }
  }

  /// Where lines reach into the band of a lane in which words stand: so they do beside the ends of a ribbon, and the heads of flat ones anywhere.
  private func linesOverWords(of node: NodeID) -> [ClosedRange<Double>] {
    let (middle, half) = (axes.across(node), Metrics.smallSize / 2 + 0.5)
    let wings = arrows.filter { $0.reachesTarget && $0.arrow.target == node }.flatMap { layout in
      let (tip, unit) = (
        layout.visible.end, (layout.flight.end - layout.flight.start) * (1 / max(layout.flight.length, 1))
      )
      return [-Self.largestHead.half, Self.largestHead.half].map {
        Segment(tip, tip - unit * Self.largestHead.length + Point(-unit.y, unit.x) * $0)
      }
    }
    return (arrows.flatMap { $0.pieces + $0.ghosts } + wings).compactMap { piece in
      let (start, end) = (axes.across(piece.start) - middle, axes.across(piece.end) - middle)
      guard min(start, end) < half, max(start, end) > -half, start != end else { return nil }
      let ends = [-half, half].map { axes.along(piece.point(at: min(max(($0 - start) / (end - start), 0), 1))) }
      return (min(ends[0], ends[1]) - 1)...(max(ends[0], ends[1]) + 1)
    }
  }

  var stagedStretches: [(node: NodeID, stretch: Lane.Stretch)] {
    axes.lanes.flatMap { node in
      (lanes[node]?.stretches ?? []).compactMap { if case .staged = $0.condition { (node, $0) } else { nil } }
    }
  }

  /// The stages that have no ribbon, as narrow bands on their lanes.
  var quietStages: [(rect: Rect, stage: Stage)] {
    guard story.witness ?? story.hub != nil else { return [] }
    return story.stages(on: axes.time, style, beside: arrows.map(\.arrow)).filter { !story.hasRibbon($0) }.compactMap {
      guard let lane = lanes[$0.node], !lane.stretches.contains(where: \.condition.isRibbon) else { return nil }
      let (from, to) = (axes.time.position(max($0.from, story.from)), axes.time.position(min($0.to, story.to)))
      return (
        axes.rect(
          along: from, to, across: axes.across($0.node) - Self.quietStage, axes.across($0.node) + Self.quietStage), $0
      )
    }
  }

  func drawQuietStages(on canvas: inout Canvas) {
    for (rect, stage) in quietStages {
      let tag = Tag(.panel, node: story.timeline.name(stage.node), style: "stage")
      stage.look.draw(band: rect, axes.orientation, tag, on: &canvas)
    }
  }

  /// Whether the ribbon that begins at a step, a suspicion or a decision says the value or the suspect which the words of that would.
  func stageSays(_ mark: MarkLayout) -> Bool {
    if mark.kind == .decision, story.showsOutcomes {
      let label = stageLabels.first { $0.node == mark.node && $0.stretch.from == mark.at }
      return style.isOverview || label.map { !story.showsGist || $0.text != $0.stretch.words.last } == true
    }
    return (mark.isMilestone || mark.kind == .detection)
      && stageLabels.contains { label in
        let value = label.stretch.detail
        // Behind a tear, the words of a ribbon are far from its beginning.
        let isNear = mark.isMilestone || label.extent.lowerBound - axes.time.position(mark.at) < Self.reachOfSign
        return isNear && label.node == mark.node && label.stretch.from == mark.at && label.text.hasSuffix(value)
          && mark.words.first?.hasSuffix(" " + value) == true
      }
  }

  func drawStage(
    _ stretch: Lane.Stretch, _ look: StateLook, _ lane: Lane, _ from: Double, _ to: Double, on canvas: inout Canvas
  ) {
    let (theme, name, across) = (canvas.theme, story.timeline.name(lane.node), axes.across(lane.node))
    func band(_ from: Double, _ to: Double, half: Double) -> Rect {
      axes.rect(along: from, to, across: across - half, across + half)
    }
    // Two of one tint would be one ribbon.
    let follows = lane.stretches.contains { $0.to == stretch.from && $0.condition == stretch.condition }
    let fill = isSilence(stretch, of: lane.node) ? theme.paper : tint(of: stretch, look, theme)
    look.draw(
      ribbon: band(from + (follows ? 2 : 0), to, half: style.ribbon), fill, axes.orientation, of: name, on: &canvas)
    guard let label = stageLabels.first(where: { $0.node == lane.node && $0.stretch == stretch }) else { return }
    let (start, end) = (label.extent.lowerBound, label.extent.upperBound)
    if look.hatchesRibbon {
      canvas.fill(
        .rect(band(start - 4, end + 4, half: style.ribbon - 0.6)), fill, Tag(.knockout, node: name), in: .lane)
    }
    canvas.text(
      label.text, size: Metrics.smallSize, weight: .semibold, color: look.ink(theme),
      at: axes.point(along: (start + end) / 2, across: across + 3.6), anchor: .middle,
      angle: axes.orientation == .down ? -90 : 0, Tag(.roleWord, node: name, style: "stage"))
  }

  /// Whether it is of a node that has missed something, and not decided: in grey it would seem to have aborted.
  fileprivate func isSilence(_ stretch: Lane.Stretch, of node: NodeID) -> Bool {
    stretch.condition == .staged(.plain) && !story.showsHoldings && !stretch.isOpinion
      && stretch.from < story.facts.decidedFirst(by: node) ?? .never
  }

  /// A quiet stage that is about the rarer of two values has the tint of the lines that carry that.
  private func tint(of stretch: Lane.Stretch, _ look: StateLook, _ theme: Theme) -> Color {
    guard look == .probing || look == .done, !stretch.detail.isEmpty, lies.isEmpty,
      stretch.detail == style.oddValue
        || arrows.contains(where: { oddOnes.contains($0.arrow.message) && $0.arrow.detail == stretch.detail })
    else { return look.tint(theme) }
    return story.facts.liars.isEmpty ? theme.clientFill : theme.failFill
  }
}

extension Stage {
  /// Where the word of a stage has it, its detail stands there, and not at the end.
  static let blank = "…"

  /// "accepted x", "holds F dead".
  static func wording(_ word: String, about detail: String) -> String {
    word.contains(blank) ? word.replacing(blank, with: detail) : "\(word) \(detail)"
  }
}

extension Lane.Stretch {
  /// None without a detail.
  fileprivate var detailedWords: [String] { detail.isEmpty ? [] : words.map { Stage.wording($0, about: detail) } }

  /// "accepted", "holds some dead".
  fileprivate var plainWords: [String] { words.map { $0.replacing(Stage.blank, with: "some") } }
}

extension StateLook {
  fileprivate var hatchesRibbon: Bool { self == .trying || self == .failed }

  /// In the colour of a candidate, one who only waits would seem to stand.
  fileprivate func tint(_ theme: Theme) -> Color {
    self == .probing ? theme.appendFill : self == .plain ? theme.abortFill : fill(theme)
  }

  private var hasEdges: Bool { self != .ruling && self != .probing }

  /// In place of the line of its lane, with edges where its ribbon would have them.
  fileprivate func draw(band rect: Rect, _ way: FigureOptions.Orientation, _ tag: Tag, on canvas: inout Canvas) {
    let theme = canvas.theme
    canvas.fill(.rect(rect), tint(theme), tag, in: .lane)
    for side in hasEdges ? rect.sides(along: way) : [] { canvas.stroke(side, edge(theme), width: 0.8, tag, in: .lane) }
  }

  /// - Parameter name: nil in the legend.
  fileprivate func draw(
    ribbon rect: Rect, _ fill: Color, _ way: FigureOptions.Orientation, of name: String?, on canvas: inout Canvas
  ) {
    let theme = canvas.theme
    func tag(_ style: String) -> Tag { Tag(name == nil ? .legend : .ribbon, node: name, style: style) }
    canvas.fill(.rect(rect), fill, tag("stage \(rawValue)"), in: .lane)
    if hatchesRibbon, let hatch = hatch(theme) {
      canvas.add(.hatch(.rect(rect), hatch), tag("hatch"), in: .lane)
    }
    for side in hasEdges ? rect.sides(along: way) : [] {
      canvas.stroke(
        side, self == .plain ? theme.muted : edge(theme), width: hatchesRibbon ? 1.2 : 0.8,
        tag(hatchesRibbon ? "edge" : "outline"), in: .lane)
    }
  }
}

extension Legend {
  /// Of the stages that are narrow bands.
  private static func quietEntries(_ panels: [Panel]) -> [Page.LegendEntry] {
    var named: Set<[String]> = []
    return panels.flatMap(\.quietStages).map(\.stage).filter { named.insert($0.words).inserted }.map { stage in
      Page.LegendEntry(words: stage.words[0], swatchWidth: 10) { canvas, point in
        let band = Rect(center: point + Point(5, 0), width: 2 * Panel.quietStage, height: 15)
        stage.look.draw(band: band, .down, Tag(.legend), on: &canvas)
      }
    }
  }

  /// Of ribbons that are about one suspect: how many others are left out.
  static func otherCases(_ panels: [Panel]) -> [Page.LegendEntry] {
    guard let story = panels.first(where: { !$0.style.hasBars })?.story, let suspect = story.suspectOfRibbons else {
      return []
    }
    let others = Set(story.facts.detections.map(\.suspect)).subtracting([suspect]).count
    let verb = story.dialect.words[.suspect].done
    return others == 0
      ? [] : [.note("not drawn: \(Wording.count(others, "more \(verb) node")), and what comes of that")]
  }

  /// Of the stages whose word stands in none of their ribbons.
  static func stageEntries(_ panels: [Panel]) -> [Page.LegendEntry] {
    var named = Set(panels.flatMap(\.stageLabels).filter { $0.text != $0.stretch.detail }.map(\.stretch.words))
    return quietEntries(panels)
      + panels.flatMap(\.stagedStretches).compactMap { node, stretch in
        guard case .staged(let look) = stretch.condition, named.insert(stretch.words).inserted else { return nil }
        let alike = panels.flatMap(\.stagedStretches).map(\.stretch).filter { $0.words == stretch.words }
        let isAboutSame = stretch.isOpinion && alike.allSatisfy { $0.detail == stretch.detail }
        let words = (isAboutSame ? stretch.detailedWords : []) + stretch.plainWords
        let isHollow = panels[0].isSilence(stretch, of: node)
        return Page.LegendEntry(words: words[0], swatchWidth: 14) { canvas, point in
          let swatch = Rect(center: point + Point(7, 0), width: 14, height: 15)
          look.draw(
            ribbon: swatch, isHollow ? canvas.theme.paper : look.tint(canvas.theme), .down, of: nil, on: &canvas)
        }
      }
  }
}
