import Scenes

extension Study {
  /// Fills of the masses and of the shadows, as they lie in a panel.
  func massItems(in rect: Rect, lightness: (Double) -> Double = { $0 }) -> [Item] {
    func path(_ outlines: [[Point]]) -> Path {
      Path(shapes: outlines.map { Polyline.smoothed($0, times: 1, closed: true).map(rect.place) })
    }
    var items: [Item] = []
    func add(_ outlines: [[Point]], _ value: Double, _ name: String) {
      guard !outlines.isEmpty else { return }
      items.append(Item(.fill(path(outlines), Palette.grey(lightness(value))), Tag(.decoration, style: name)))
    }
    add(masses.shadowOutlines, masses.shadowLightness, "shadow")
    for mass in masses.masses { add(mass.outlines, mass.lightness, mass.name) }
    return items
  }

  /// Where the table ends, behind the objects.
  func tableLine(in rect: Rect, _ color: Color = Palette.rule) -> Item {
    let y = rect.place(Point(0, life.tableEdge)).y
    return Item(
      .stroke(.line(Point(rect.minX, y), Point(rect.maxX, y)), Stroke(color, width: 0.8)), Tag(.decoration))
  }
}

extension Page {
  /// Panel 1: masses on the thirds, with the light.
  mutating func masses(_ study: Study, in rect: Rect, labels: Bool = true) {
    add(study.tableLine(in: rect))
    add(study.massItems(in: rect))
    guard labels else { return frame(rect) }
    thirds(rect, Palette.blue, dash: [4, 2.5], width: 1.1)
    light(study, in: rect)
    frame(rect)
  }

  /// The rule of thirds.
  mutating func thirds(_ rect: Rect, _ color: Color, dash: [Double] = [], width: Double = 0.8) {
    for part in [1.0 / 3, 2.0 / 3] {
      let (x, y) = (mix(rect.minX, rect.maxX, part), mix(rect.minY, rect.maxY, part))
      let tag = Tag(.grid, style: "thirds")
      stroke(.line(Point(x, rect.minY), Point(x, rect.maxY)), color, width: width, dash: dash, tag)
      stroke(.line(Point(rect.minX, y), Point(rect.maxX, y)), color, width: width, dash: dash, tag)
    }
  }

  private mutating func light(_ study: Study, in rect: Rect) {
    let mark = LampMark(study)
    let (start, end) = (rect.place(mark.start), rect.place(mark.end))
    var room = LabelRoom(rect) { study.crowding($0, in: rect) }
    lamp(at: start, toward: end, &room)
  }

  /// A disc for the light, an arrow along its rays, and the word. It is not called lamp: one may stand on the table.
  mutating func lamp(at start: Point, toward end: Point, _ room: inout LabelRoom) {
    arrow(from: start, to: end)
    fill(.circle(start, radius: 4.6), Palette.amber, Tag(.decoration, style: "lamp"))
    room.taken += [Rect(center: start, width: 10, height: 10), Rect(around: [start, end]).inset(by: -1)]
    label("light", near: start, &room)
  }

  /// A line with a filled head.
  mutating func arrow(from start: Point, to end: Point) {
    let way = end - start
    let unit = way * (1 / max(way.length, 1e-9))
    let across = Point(-unit.y, unit.x)
    stroke(.line(start, end - unit * 5), Palette.amber, width: 1.8, Tag(.decoration, style: "ray"))
    fill(
      .polyline([end, end - unit * 8 + across * 3.6, end - unit * 8 - across * 3.6], closed: true), Palette.amber,
      Tag(.decoration, style: "ray"))
  }
}
