import Scenes
import Timelines

// A line that runs behind the pill of a third node seems to be passed on by that.

extension ArrowLayouter {
  /// How far within its pill a change stays, in pixels: the corners are round.
  private static let grip = 3.0

  /// Slides pills along their lanes, as little as frees them of lines. Each still reaches over its change. O(pills × arrows).
  mutating func movePills(outOfTheWayOf arrows: [Arrow]) {
    let lines = arrows.map { (arrow: $0, flight: flight(of: $0)) }
    for (index, pill) in pills.enumerated() {
      guard let rect = pill.rect, pill.changes.count == 1, pill.changes[0] > axes.time.start else { continue }
      // It leans on the ring of a restart, and would slide under it.
      if lanes[pill.node]?.restarts.map(axes.time.position).contains(pill.changes[0]) == true { continue }
      let passing = lines.filter { $0.arrow.source != pill.node && $0.arrow.target != pill.node }.map(\.flight)
      func covered(by place: Rect) -> Double {
        passing.reduce(0) { $0 + $1.length(inside: place.inset(by: -3.5)) + 4 * $1.length(inside: place) }
      }
      guard covered(by: rect) > 0 else { continue }
      let clear = places(of: pill, near: rect).filter { place in
        passing.allSatisfy { $0.length(inside: place.inset(by: PillLayout.rim)) == 0 }
      }
      pills[index].rect = clear.min { covered(by: $0) < covered(by: $1) } ?? rect
    }
  }

  /// Where it touches no other sign and no tear, the nearest first.
  private func places(of pill: PillLayout, near rect: Rect) -> [Rect] {
    let (near, far) = (axes.along(Point(rect.minX, rect.minY)), axes.along(Point(rect.maxX, rect.maxY)))
    let change = pill.changes[0]
    let signs = pills.filter { $0.node == pill.node && $0.rect != rect }.compactMap(\.rect) + marks.map(\.rect)
    let turns = (lanes[pill.node]?.stretches ?? []).map { axes.time.position($0.from) }.filter { $0 != change }
    let barriers = axes.time.folds.map { $0.start...$0.end } + (turns + [end]).map { ($0 - 9)...($0 + 9) }
    let allowed = (change - far + Self.grip)...(change - near - Self.grip)
    let steps: [Double] = stride(from: 1, through: far - near, by: 1).flatMap { [$0, -$0] }
    let shifts = steps.filter(allowed.contains).filter { shift in
      let length = (near + shift)...(far + shift)
      return !barriers.contains { $0.overlaps(length) }
    }
    return [rect]
      + shifts.map {
        Rect(center: rect.center + axes.point(along: $0, across: 0), width: rect.width, height: rect.height)
      }
      .filter { place in !signs.contains { $0.touches(place.inset(by: -2)) } }
  }
}
