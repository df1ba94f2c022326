import Scenes

extension Study {
  /// Fills of the masses and of the shadows, as they lie in a panel. A mass that is left as paper gets a contour.
  func massItems(in rect: Rect, tones: MassTones) -> [Item] {
    func items(_ outlines: [[Point]], _ lightness: Double, _ name: String) -> [Item] {
      guard !outlines.isEmpty else { return [] }
      let path = Path(shapes: outlines.map { Polyline.smoothed($0, times: 1, closed: true).map(rect.place) })
      let fill = Item(.fill(path, Palette.grey(lightness)), Tag(.decoration, style: name))
      let contour = Item(.stroke(path, Stroke(Palette.grey(MassTones.middle), width: 0.7)), Tag(.decoration))
      return lightness < MassTones.paper ? [fill] : [fill, contour]
    }
    return items(masses.shadowOutlines, tones.shadow, "shadow")
      + zip(masses.masses, tones.masses).flatMap { items($0.outlines, $1, $0.name) }
  }

  /// Where the table ends, behind the objects.
  func tableLine(in rect: Rect, _ color: Color = Palette.rule) -> Item {
    let y = rect.place(Point(0, life.tableEdge)).y
    return Item(
      .stroke(.line(Point(rect.minX, y), Point(rect.maxX, y)), Stroke(color, width: 0.8)), Tag(.decoration))
  }
}

extension Page {
  /// Panel 1: masses on the thirds, with the light, in the tones that the finished `ink` gives them, if there is one.
  mutating func masses(_ study: Study, of ink: FinishedInk?, in rect: Rect, labels: Bool = true) {
    let tones = MassTones(study, ink == nil ? .free : Marks(study.prompt.limit), ink: ink)
    if let ground = tones.ground {
      fill(.polyline(rect.corners, closed: true), Palette.grey(ground), Tag(.decoration, style: "gaps"))
    }
    add(study.tableLine(in: rect))
    add(study.massItems(in: rect, tones: tones))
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
