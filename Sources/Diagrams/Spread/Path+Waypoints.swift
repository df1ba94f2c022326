import Scenes

extension Path {
  /// Points along lines and curves, close enough to see what they pass.
  var waypoints: [Point] {
    var points: [Point] = []
    for element in elements {
      switch element {
      case .move(let point), .line(let point): points.append(point)
      case .curve(let first, let second, let end):
        let start = points.last ?? first
        // A long one would show its corners.
        let steps = (end - start).length > 90 ? 32 : 16
        for step in 1...steps {
          let t = Double(step) / Double(steps)
          let (near, far) = (start.toward(first, by: t), second.toward(end, by: t))
          let middle = first.toward(second, by: t)
          points.append(near.toward(middle, by: t).toward(middle.toward(far, by: t), by: t))
        }
      case .arc, .close: break
      }
    }
    return points
  }
}

extension [Point] {
  /// Whether the line through these points comes closer to `point` than `distance`.
  func passes(_ point: Point, within distance: Double) -> Bool {
    zip(self, dropFirst()).contains { from, to in
      let (way, aside) = (to - from, point - from)
      let along = (way.x * aside.x + way.y * aside.y) / Swift.max(way.x * way.x + way.y * way.y, 1e-9)
      return (from.toward(to, by: Swift.min(Swift.max(along, 0), 1)) - point).length < distance
    }
  }

  /// The middle of the line, and a unit step along it there; nil where it has no length.
  var halfway: (point: Point, direction: Point)? {
    var rest = zip(self, dropFirst()).reduce(0) { $0 + ($1.1 - $1.0).length } / 2
    for (from, to) in zip(self, dropFirst()) where from != to {
      let length = (to - from).length
      if rest <= length { return (from.toward(to, by: rest / length), (to - from) * (1 / length)) }
      rest -= length
    }
    return nil
  }

  /// The line without what lies within `distance` of its first point; empty when that is all of it.
  func leaving(_ distance: Double) -> [Point] {
    guard let start = first, let next = firstIndex(where: { ($0 - start).length > distance }) else { return [] }
    let (inside, outside) = ((self[next - 1] - start).length, (self[next] - start).length)
    return [self[next - 1].toward(self[next], by: (distance - inside) / (outside - inside))] + self[next...]
  }
}
