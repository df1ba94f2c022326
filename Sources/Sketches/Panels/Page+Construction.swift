import Scenes

extension Page {
  /// The solids that everything is built from, with the eye level and the edges that run to it. The panel draws back
  /// from the frame as far as it takes to show where they meet. When it `isFramed`, the frame and its thirds are drawn
  /// in it, to copy the solids by.
  mutating func construction(_ study: Study, in rect: Rect, isFramed: Bool = false) {
    let edges = VanishingEdges(study.life)
    let shown = isFramed ? Rect.panel(0, 0, width: 1) : study.life.groupBox
    var window = shown.union(Rect(from: edges.meeting)).inset(by: -0.04)
    // Room for the words above the eye level.
    window.minY = min(window.minY, edges.meeting.y - 0.03 - 17 * window.height / rect.height)
    let whole = rect.showing(window)
    if isFramed {
      emptyFrame(whole)
      text("your frame", size: rect.labelSize, Palette.muted, at: Point(whole.minX + 6, whole.maxY - 7))
    }
    let table = tableEdge(study, in: rect, whole: whole)
    for object in study.life.objects { solids(object, study, in: whole, 1.25) }
    var room = LabelRoom(rect, lines: table + linesOfSolids(study, in: whole)) { _ in 0 }
    eyeLevel(edges, in: rect, whole, &room)
    name(tableEdge: table, &room)
    if !isFramed { frame(rect) }
  }

  private mutating func eyeLevel(_ edges: VanishingEdges, in rect: Rect, _ whole: Rect, _ room: inout LabelRoom) {
    let meeting = whole.place(edges.meeting)
    let level = [Point(rect.minX, meeting.y), Point(rect.maxX, meeting.y)]
    let rays = edges.starts.map { [whole.place($0), meeting] }
    stroke(.polyline(level), Palette.amber, width: 1.4, dash: [7, 3.5], Tag(.decoration, style: "eye-level"))
    for ray in rays { stroke(.polyline(ray), Palette.amber, dash: [3, 2], Tag(.decoration, style: "vanishing")) }
    fill(.circle(meeting, radius: 2.8), Palette.amber, Tag(.decoration, style: "vanishing"))
    // Away from the words at the meeting point.
    let isRight = meeting.x < rect.center.x
    let free = isRight ? rect.maxX - 4 : rect.minX + 4
    let name = text(
      "your eye level", size: rect.labelSize, weight: .medium, Palette.amber, at: Point(free, meeting.y - 6.5),
      anchor: isRight ? .end : .start, halo: true)
    room.lines += rays + [level]
    room.taken = [Rect(center: meeting, width: 7, height: 7), Rect(around: name.corners).inset(by: -4)]
    label("edges meet here", near: meeting + Point(0, 6), &room)
  }

  /// The far edge of the table as far as `rect` shows of it and nothing stands before it; returns its pieces.
  @discardableResult
  mutating func tableEdge(_ study: Study, in rect: Rect, whole: Rect) -> [[Point]] {
    let (first, last) = (whole.framePoint(Point(rect.minX, 0)).x, whole.framePoint(Point(rect.maxX, 0)).x)
    let open = stride(from: first, through: last, by: 0.002).map { Point($0, study.life.tableEdge) }
      .split(whereSeparator: study.view.isCovered)
    let pieces = open.flatMap { Clip.line($0.map(whole.place), rect) }.map { Polyline.simplified($0, tolerance: 0.1) }
    for piece in pieces { stroke(.polyline(piece), Palette.hair, Tag(.decoration, style: "table edge")) }
    return pieces
  }

  /// Above the longest of its pieces, in one word where that is short.
  private mutating func name(tableEdge pieces: [[Point]], _ room: inout LabelRoom) {
    guard let longest = pieces.map(Rect.init(around:)).max(by: { $0.width < $1.width }) else { return }
    let fits = width("table edge", size: room.rect.labelSize, weight: .medium) + 8 < longest.width
    label(
      fits ? "table edge" : "table", near: longest.center, rival: Point(longest.center.x, room.rect.maxY),
      color: Palette.muted, &room)
  }

  /// What ``solids(_:_:in:_:)`` draws of all objects, for words to keep clear of.
  func linesOfSolids(_ study: Study, in rect: Rect) -> [[Point]] {
    let lines = study.life.objects.flatMap { object in
      let plan = object.construction
      let outlines = object.patches.filter { $0.isClosed && !$0.isQuiet }.flatMap {
        Contours.lines($0, from: study.life.camera.position)
      }
      return plan.rings + plan.curves + plan.edges + outlines
    }
    return lines.map { Polyline.simplified($0.map { rect.place(study.life.camera.frame($0)) }, tolerance: 1) }
  }

  /// The simple forms of an object, where the whole frame lies at `rect`.
  mutating func solids(_ object: StillObject, _ study: Study, in rect: Rect, _ weight: Double) {
    let plan = object.construction
    for ring in plan.rings { dimmed(ring, study, in: rect, weight) }
    for curve in plan.curves { dimmed(StillObject.dense(curve), study, in: rect, weight * 0.8) }
    for edge in plan.edges {
      guard let first = edge.first, let last = edge.last else { continue }
      // Lines run past their corners, as a searching hand draws them.
      let over = (last - first).unit * 0.06
      dimmed(StillObject.dense([first - over, last + over]), study, in: rect, weight)
    }
    for axis in plan.axes {
      let line = axis.map { rect.place(study.life.camera.frame($0)) }
      stroke(
        .polyline(line), Palette.blue.opacity(0.7), width: weight * 0.7, dash: [6, 2, 1.5, 2],
        Tag(.decoration, style: "axis"))
    }
    // A label that reaches round to the side lies a little before it, and is not to hide it.
    let slack = object.patches.contains { $0.mass == "label" } ? 0.25 : 0.06
    for patch in object.patches where patch.isClosed && patch.material != .stem && !patch.isQuiet {
      for line in Contours.lines(patch, from: study.life.camera.position) {
        dimmed(line, study, in: rect, weight, hidden: 0, slack: slack)
      }
    }
  }

  /// A line in space: what can be seen in blue, what is hidden at 45 %.
  private mutating func dimmed(
    _ line: [Vector3], _ study: Study, in rect: Rect, _ weight: Double, hidden: Double = 0.45, slack: Double = 0.06
  ) {
    var run: [Point] = []
    var isOpen = true
    func finish(_ page: inout Page) {
      defer { run = Array(run.suffix(1)) }
      guard run.count > 1, isOpen || hidden > 0 else { return }
      let simple = Polyline.simplified(run, tolerance: 0.12).map(\.rounded)
      page.stroke(
        .polyline(simple), isOpen ? Palette.blue : Palette.blue.opacity(hidden),
        width: isOpen ? weight : weight * 0.75, Tag(.decoration, style: "construction"))
    }
    for point in line {
      let open = study.view.isSeen(point, slack: slack)
      run.append(rect.place(study.life.camera.frame(point)))
      if open != isOpen {
        finish(&self)
        isOpen = open
      }
    }
    finish(&self)
  }
}
