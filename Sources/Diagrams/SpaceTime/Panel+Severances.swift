import Facts
import Scenes
import Telling
import Timelines

// Where other nodes reach both sides of a cut, no wall can stand between lanes. In a gist the lanes of its sides are tinted instead.

extension Panel {
  /// A stretch of neighbouring lanes in which their nodes do not reach some others.
  struct Severance {
    var nodes: [NodeID]
    var cut: Cut
    /// Whom they do not reach.
    var others: [NodeID]
    var rect: Rect
  }

  /// By cut and side.
  var severances: [Severance] {
    guard story.showsGist, axes.orientation == .right, !style.hasBars else { return [] }
    return story.cuts(on: axes.time).singles.filter { !$0.isWalled(among: axes.lanes) }.flatMap { cut in
      guard cut.isTinted(among: story.timeline.nodes.count) else { return [Severance]() }
      let (from, to) = (max(cut.stretch.from, story.from), min(cut.stretch.to, story.to))
      // Below a lane of an overview there is room for the crosses of what is stopped.
      let reach = style.isOverview ? (above: 4.0, below: 11.0) : (above: 6, below: 6)
      return zip(cut.sides, cut.sides.reversed()).flatMap { side, others in
        axes.lanes.split { !side.contains($0) }.map { nodes in
          let (first, last) = (axes.across(nodes[nodes.startIndex]), axes.across(nodes[nodes.endIndex - 1]))
          let rect = axes.rect(
            along: axes.time.position(from), axes.time.position(to), across: first - style.ribbon - reach.above,
            last + style.ribbon + reach.below)
          return Severance(nodes: Array(nodes), cut: cut, others: others, rect: rect)
        }
      }
    }
  }

  func drawSeverances(on canvas: inout Canvas) {
    for severance in severances {
      let (rect, stretch, name) = (severance.rect, severance.cut.stretch, story.timeline.name(severance.nodes[0]))
      let tint = canvas.theme.failFill.opacity(0.7).over(canvas.theme.paper)
      canvas.fill(.rect(rect), tint, Tag(.panel, node: name, style: "severed"), in: .ground)
      for (x, instant) in [(rect.minX, stretch.from), (rect.maxX, stretch.to)]
      where story.from < instant && instant < story.to {
        canvas.stroke(
          .line(Point(x, rect.minY), Point(x, rect.maxY)), canvas.theme.fail, width: 1.6,
          Tag(.decoration, node: name, style: "severed"), in: .band)
      }
    }
  }

  /// "C is cut from A, B", at the first tint of each side.
  func wordsOfSeverances(_ theme: Theme) -> [Happening] {
    var told: Set<[[NodeID]]> = []
    func list(_ nodes: [NodeID]) -> String? {
      let names = nodes.sorted().map(story.timeline.name).joined(separator: ", ")
      return names.count <= 16 ? names : nil
    }
    /// Among many lines they would have no room.
    func isQuiet(_ severance: Severance) -> Bool {
      style.isOverview
        || arrows.count { !Set(severance.nodes).isDisjoint(with: [$0.arrow.source, $0.arrow.target]) } < 4
    }
    return severances.filter { isQuiet($0) && told.insert([$0.nodes, $0.others]).inserted }.map { severance in
      let (nodes, room) = (severance.nodes, axes.time.unfolded(severance.rect))
      let deed = "cut from \(list(severance.others) ?? "\(severance.others.count) nodes")"
      let whole = list(nodes).map { "\(Wording.subject($0)) \(nodes.count == 1 ? "is" : "are") \(deed)" }
      // Between two lanes they stand inside of it.
      let top = nodes.count == 1 ? room.minY + 1 : (axes.across(nodes[0]) + axes.across(nodes[1])) / 2 + 8
      let rect = Rect(minX: room.minX, minY: top, maxX: min(room.minX + 130, room.maxX), maxY: room.maxY)
      return Happening(
        at: severance.cut.stretch.from, node: story.timeline.name(nodes[0]), rect: rect,
        words: [whole, deed].compactMap(\.self), color: theme.fail, standsAbove: true)
    }
  }
}

extension Cut {
  /// Whether it cuts some links of a run of `count` nodes for certain, in both directions, between two sides.
  func isTinted(among count: Int) -> Bool {
    sides.count == 2 && !oneWay && provenance == .logged && !isComplete(among: count)
  }
}
