import Facts
import Scenes
import Timelines

// Where other lanes reach both sides of a cut, no wall can stand between them. The overview of a gist tints the lanes of its sides; who
// does not reach whom, the row of cuts says.

extension Panel {
  /// A stretch of neighbouring lanes in which their nodes do not reach some others.
  struct Severance {
    var nodes: [NodeID]
    var cut: Cut
    var rect: Rect
  }

  /// By cut and side.
  var severances: [Severance] {
    guard story.showsGist, style.isOverview, !style.hasBars else { return [] }
    return story.cuts(on: axes.time).singles.filter { !$0.isWalled(among: axes.lanes) }.flatMap { cut in
      guard cut.isOfSomeLinks(among: story.timeline.nodes.count) else { return [Severance]() }
      let (from, to) = (max(cut.stretch.from, story.from), min(cut.stretch.to, story.to))
      // Below a lane there is room for the crosses of what is stopped.
      let reach = (above: 4.0, below: 11.0)
      return cut.sides.flatMap { side in
        axes.lanes.split { !side.contains($0) }.map { nodes in
          let (first, last) = (axes.across(nodes[nodes.startIndex]), axes.across(nodes[nodes.endIndex - 1]))
          let rect = axes.rect(
            along: axes.time.position(from), axes.time.position(to), across: first - style.ribbon - reach.above,
            last + style.ribbon + reach.below)
          return Severance(nodes: Array(nodes), cut: cut, rect: rect)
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
}

extension Cut {
  /// Whether it cuts some links of a run of `count` nodes for certain, in both directions, between two sides.
  func isOfSomeLinks(among count: Int) -> Bool {
    sides.count == 2 && !oneWay && provenance == .logged && !isComplete(among: count)
  }
}
