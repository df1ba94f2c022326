import Scenes

extension Page {
  /// The relations of the still life over its pale outlines.
  mutating func relations(_ study: Study, in rect: Rect) {
    var inker = Inker(study.view, width: rect.width, pen: 0.8)
    inker.drawOutlines()
    add(inker.layer.items(at: Point(rect.minX, rect.minY), Palette.rule, Tag(.decoration, style: "outline")))
    draw(study.lesson.relations, study, in: rect, whole: rect)
    frame(rect)
  }

  /// The solids, as large as they fit, with the two relations that a pen held at arm's length checks at once.
  mutating func solidsInLine(_ study: Study, in rect: Rect) {
    let whole = rect.showing(study.life.groupBox.inset(by: -0.045))
    for object in study.life.objects { solids(object, study, in: whole, 0.8) }
    draw(study.lesson.relations.filter { $0.kind == .line || $0.kind == .plumb }, study, in: rect, whole: whole)
    frame(rect)
  }

  /// Relations with their points and names in the panel `rect`, where the frame lies at `whole`.
  private mutating func draw(_ relations: [Relation], _ study: Study, in rect: Rect, whole: Rect) {
    let weight = rect.isLarge ? 1.4 : 1
    let lines = relations.map { $0.lines.map { $0.map(whole.place) } }
    var room = LabelRoom(rect, lines: lines.flatMap { $0 } + linesOfSolids(study, in: whole)) {
      study.crowding($0, in: whole) * 0.4
    }
    for (relation, lines) in zip(relations, lines) {
      for line in lines { draw(line, as: relation.kind, weight) }
      for point in relation.points.map(whole.place) where relation.kind != .gap {
        fill(.circle(point, radius: 1.9 * weight), relation.kind.color, Tag(.decoration, style: "landmark"))
        room.taken.append(Rect(center: point, width: 6, height: 6))
      }
    }
    let points = room.taken.count
    for (relation, lines) in zip(relations, lines) {
      let line = lines[0]
      // Line and plumb are named at their freer end, the others halfway along.
      let crowds = line.map { Rect(center: $0, width: 40, height: 24) }.map { box in
        room.crowding(box) + Double(room.taken.dropFirst(points).count { $0.touches(box) })
      }
      let isOpen = relation.kind == .plumb || relation.kind == .line
      let near =
        isOpen ? line[crowds[0] <= crowds[1] ? 0 : 1] : line[0].toward(line[relation.kind == .gap ? 1 : 2], by: 0.5)
      label(relation.kind == .line ? "in line" : relation.kind.rawValue, near: near, color: relation.kind.color, &room)
    }
  }

  /// A box to tick, a sample of the relation's line, and its words; returns the baseline of their last line.
  @discardableResult
  mutating func entry(_ relation: Relation, at position: Point, size: Double, width: Double) -> Double {
    checkbox(at: position)
    draw([position + Point(15, -3.8), position + Point(32, -3.8)], as: relation.kind, 1)
    let name = TextRun(relation.kind.rawValue.capitalizedFirst + ":", weight: .semibold, color: Palette.ink)
    return paragraph(
      [name, TextRun(relation.words, color: Palette.ink)], size: size, leading: size * 1.3, width: width - 37,
      at: position + Point(37, 0))
  }

  /// Each kind has a line of its own; a gap has bars at its ends.
  private mutating func draw(_ line: [Point], as kind: Relation.Kind, _ weight: Double) {
    let dash: [Double] = kind == .line ? [5, 2.2] : kind == .plumb ? [1.4, 1.6] : []
    var path = Path.polyline(line.map(\.rounded))
    for end in line where kind == .gap {
      path.elements += Path.line(end - Point(0, 3 * weight), end + Point(0, 3 * weight)).elements
    }
    stroke(
      path, kind.color, width: (dash.isEmpty ? 0.9 : 1.3) * weight, dash: dash.map { $0 * weight },
      Tag(.decoration, style: kind.rawValue))
  }
}

extension Relation.Kind {
  fileprivate var color: Color { self == .triangle ? Palette.blue : self == .plumb ? Palette.ink : Palette.amber }
}

extension Relation {
  /// What is drawn for it, in the frame: straight lines run a little past their points.
  fileprivate var lines: [[Point]] {
    func longer(_ from: Point, _ to: Point) -> [[Point]] {
      let over = (to - from).unit * 0.04
      return [[from - over, to + over]]
    }
    switch kind {
    case .triangle: return [points + points.prefix(1)]
    case .line: return longer(points[0], points[2])
    case .plumb:
      let x = (points[0].x + points[1].x) / 2
      return longer(Point(x, points[0].y), Point(x, points[1].y))
    case .gap:
      return [[points[0], points[1]], [points[2], points[3]], [points[1], points[4]]]
        + zip(points[2...3], points.dropFirst(5)).map { [$0, $1] }
    }
  }
}
