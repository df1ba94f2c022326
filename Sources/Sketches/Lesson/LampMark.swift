import Scenes

/// Where the light is drawn in a view of the still life: an arrow in the frame, along the rays.
struct LampMark {
  var start: Point
  var end: Point

  /// In the outer quarter on the light's side, where the fewest things are in the way and it points at the group.
  init(_ study: Study) {
    let life = study.life
    let middle = life.flat.foot + Vector3(0, 0, 0.8)
    let aim = life.camera.frame(middle)
    let way = (life.camera.frame(middle + life.light.direction * 0.8) - aim).unit
    var best = (cost: Double.infinity, start: aim)
    for y in stride(from: 0.07, through: 0.4, by: 0.03) {
      for x in stride(from: 0.06, through: 0.24, by: 0.03) {
        let start = Point(life.light.side.isFromLeft ? x : 1 - x, y)
        let crowd = study.crowding(Rect(around: [start, start + way * 0.17]).inset(by: -0.03))
        let cost = crowd * 4 + (aim - start).cross(way).magnitude + x
        if cost < best.cost { best = (cost, start) }
      }
    }
    start = best.start
    end = start + way * 0.17
  }

  func faults(_ side: Light.Side) -> [CompositionFault] {
    let inwards = side.isFromLeft ? 1.0 : -1.0
    guard (0.5 - start.x) * inwards < 1.0 / 6 || (end.x - start.x) * inwards <= 0 else { return [] }
    return [CompositionFault(.lamp, "the light \(side.words) is drawn from \(start.x.percent) to \(end.x.percent)")]
  }
}
