import Scenes
import Timelines

/// What is amiss in one layout of a story. Of the ways to lay a gist out, that with the least cost is drawn.
enum StoryFlaws {
  /// No other way is tried for a gain of so little.
  static let negligible = 0.5
  /// What it costs that some nodes share a column, whose words stand on their side.
  static let costOfBundle = 20.0

  /// The pixels for a usual latency below which pills, heads and words crowd each other badly.
  static let crowdedFall = 52.0

  /// What it costs that a usual latency takes so few pixels; the crowding begins at 90.
  static func cost(ofFall pixels: Double) -> Double { max(90 - pixels, 0) / 3 + max(crowdedFall - pixels, 0) }

  /// What the flaws of a scene cost together; a single message without words costs 2. O(messages²).
  static func cost(of panels: [Panel], in scene: Scene) -> Double {
    let ofAll = displacement(in: scene) / 12 + (fallsWell(panels, in: scene) ? 0 : 20)
    return panels.reduce(ofAll) {
      $0 + cost(ofLinesIn: $1) + cost(ofWordsIn: $1, scene.items) + 1.5 * Double($1.clearedLines?.count ?? 0)
    }
  }

  /// Whether a story of many messages falls at 15° to 25°, and has words on every broadcast; true of one with few.
  static func isSound(_ panels: [Panel], in scene: Scene) -> Bool {
    scene.messages.drawn <= StoryPlan.few
      || fallsWell(panels, in: scene) && panels.allSatisfy { $0.broadcasts(unlabelledIn: scene.items) == 0 }
  }

  private static func fallsWell(_ panels: [Panel], in scene: Scene) -> Bool {
    let lines = panels.flatMap(\.arrows).map(\.flight)
    guard scene.messages.drawn > StoryPlan.few, !lines.isEmpty else { return true }
    let slopes = lines.map { $0.bounds.height / max($0.bounds.width, 1) }.sorted()
    return Self.slopes.contains(slopes[slopes.count / 2])
  }

  /// The tangents of 15° and 25°.
  private static let slopes = 0.268...0.466

  /// The part of that which is known before any word is placed.
  static func cost(ofLinesIn panel: Panel) -> Double {
    let broken = panel.pills.reduce(0) { $0 + panel.lines(behind: $1) }
    // Every crossing is a knot, and that of a bold vote the worst.
    let crossings = panel.arrows.reduce(0) {
      $0 + $1.bridges.count * ($1.arrow.messageClass == .yes ? 4 : 3)
    }
    let barePills = (panel.style.terms == .all ? 0 : 12) + (panel.style.hasCells ? 0 : 20)
    return Double(
      5 * (broken + panel.linesOverClients) + 6 * (panel.mergedLines + panel.clashingHeads + panel.piercedHeads)
        + crossings + barePills)
  }

  private static func cost(ofWordsIn panel: Panel, _ items: [Item]) -> Double {
    let fans = panel.fanOuts(labelledIn: items)
    let labels = items.filter { $0.tag.kind == .label }
    // "x1" says less than "promise x1".
    let bare = panel.arrows.map(\.arrow).count { arrow in
      !arrow.detail.isEmpty && labels.contains { $0.tag.message == arrow.message && $0.tag.style == "cargo" }
    }
    let silentMarks =
      panel.marks.count { !panel.words(of: $0).isEmpty } - labels.count { $0.tag.message == nil && $0.tag.style == nil }
    // Only its words say for whom a lost message was.
    let riddles = panel.arrows.map(\.arrow).count { lost in
      lost.isLostByChance && !labels.contains { $0.tag.message == lost.message }
    }
    return Double(10 * panel.broadcasts(unlabelledIn: items) + 2 * (fans.all - fans.labelled) + max(silentMarks, 0))
      + 0.7 * Double(bare) + 6 * Double(panel.qualifiers(missingIn: labels)) + 10 * Double(riddles)
      + (panel.namesEveryType(in: items) ? 0 : 10)
  }

  /// The pixels by which remarks stand off their instants, and a line more for each tie that is bent.
  private static func displacement(in scene: Scene) -> Double {
    scene.items.reduce(0) { sum, item in
      guard item.tag.kind == .connector, item.tag.style == nil, case .stroke(let path, _) = item.shape,
        let tie = path.bounds
      else {
        return sum
      }
      return sum + (tie.height > 0 ? tie.height + Metrics.noteLeading : 0)
    }
  }
}

extension Panel {
  /// How many of the tallies, and of the broadcasts that are "to all" and not drawn so, lack these words.
  fileprivate func qualifiers(missingIn labels: [Item]) -> Int {
    let wanted = Set(
      arrows.map(\.arrow).compactMap { arrow in qualifier(of: arrow).map { Said(step: arrow.departure, words: $0) } })
    let said = labels.count { item in
      guard case .text(let text) = item.shape else { return false }
      return wanted.contains { text.string.contains($0.words) }
    }
    return max(wanted.count - said, 0)
  }

  private struct Said: Hashable {
    let step: NodeStep
    let words: String
  }

  /// How many arrows of clients have a line on them or through them.
  fileprivate var linesOverClients: Int {
    marks.compactMap(\.outside).count { end in arrows.contains { $0.visible.distance(to: end) < 5 } }
  }

  /// How many lines lie along a longer one from end to end.
  fileprivate var mergedLines: Int {
    let lines = arrows.map(\.visible)
    return lines.count { line in
      lines.contains { $0.length > line.length && $0.distance(to: line.start) < 6 && $0.distance(to: line.end) < 6 }
    }
  }

  /// How many heads lie on that of an earlier message.
  fileprivate var clashingHeads: Int {
    let tips = arrows.filter(\.reachesTarget).map(\.visible.end)
    return tips.indices.count { index in tips[..<index].contains { ($0 - tips[index]).length < 7 } }
  }

  /// How many heads a line runs through that has no end at their node.
  fileprivate var piercedHeads: Int {
    arrows.filter(\.reachesTarget).count { own in
      let (line, node) = (own.visible, own.arrow.target)
      let head = line.end.toward(line.start, by: min(4 / max(line.length, 1), 1))
      return arrows.contains { other in
        other.arrow.source != node && other.arrow.target != node && other.visible.distance(to: head) < 5
      }
    }
  }

  /// How many messages between other nodes run behind a pill or within `air` pixels of it, and how many of its own node have an end under it.
  fileprivate func lines(behind pill: PillLayout, air: Double = 3) -> Int {
    guard let rect = pill.rect else { return 0 }
    return arrows.count {
      $0.arrow.source == pill.node || $0.arrow.target == pill.node
        ? $0.visible.length(inside: rect) > 2 : $0.visible.length(inside: rect.inset(by: -air)) > 0
    }
  }

  /// Whether a line runs behind a cell, whose node then seems to pass it on.
  var hasMisleadingCell: Bool { pills.contains { $0.isEntry && lines(behind: $0, air: -PillLayout.rim) > 0 } }

  /// Whether a node that neither stands nor leads has a pill that misleads: a line runs behind it, so that the node seems to pass that
  /// on, or it hides a head; or the message that brings its term is not drawn.
  var hasMisleadingPill: Bool {
    pills.contains { pill in
      guard let rect = pill.rect, !pill.isEntry, let lane = lanes[pill.node] else { return false }
      let (near, far) = axes.orientation == .down ? (rect.minY, rect.maxY) : (rect.minX, rect.maxX)
      let isOnRibbon = lane.stretches.contains {
        $0.condition.isRibbon && axes.time.position($0.from) <= far && near <= axes.time.position($0.to)
      }
      func isBrought(_ arrow: Arrow) -> Bool {
        arrow.target == pill.node && arrow.fate == .received && arrow.end > story.from
          && pill.changes.contains(axes.time.position(arrow.end))
      }
      let isUnexplained = story.arrows.contains(where: isBrought) && !arrows.map(\.arrow).contains(where: isBrought)
      return !isOnRibbon && (isUnexplained || lines(behind: pill, air: -PillLayout.rim) > 0)
    }
  }
}
