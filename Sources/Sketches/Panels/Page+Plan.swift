import Scenes

extension Page {
  /// The table from above: where things stand, where the light comes from and where one sits.
  mutating func plan(_ study: Study, in rect: Rect) {
    let life = study.life
    let plan = TablePlan(life, in: rect)
    fill(.rect(plan.table), Palette.panel)
    let shadows = life.objects.flatMap(plan.shadows).map { Clip.shape($0, plan.table) }.filter { $0.count > 2 }
    fill(Path(shapes: shadows), Palette.hair, Tag(.panel, style: "shadow"))
    let outlines = life.objects.map(plan.outlines)
    // A handle may stand out over the flat one.
    for outline in [1, 2, 0].flatMap({ outlines[$0] }) {
      fill(Path(shapes: [outline]), Palette.paper)
      stroke(Path(shapes: [outline]), Palette.ink, width: rect.isLarge ? 1.4 : 1, Tag(.decoration, style: "plan"))
    }
    let closed = outlines.joined().map { $0 + $0.prefix(1) }
    var room = LabelRoom(plan.table, lines: closed) { _ in 0 }
    lamp(at: plan.lamp.start, toward: plan.lamp.end, &room)
    for index in [1, 0, 2] {
      // A name stands in its own object or beside it, never in another.
      let others = outlines.indices.filter { $0 != index }.flatMap { outlines[$0] }
      var own = LabelRoom(plan.table, lines: closed) { box in
        others.contains { Hull.beyond($0, [box.center]) < 0 } ? 1 : 0
      }
      own.taken = room.taken
      label(
        life.objects[index].kind.rawValue, near: plan.place(life.objects[index].foot.onPlan), color: Palette.ink, &own)
      room.taken = own.taken
    }
    seat(x: plan.place(life.camera.position.onPlan).x, height: study.life.camera.position.z, in: rect)
    frame(rect)
  }

  /// An eye below the table, between "you" and how far away it is.
  private mutating func seat(x: Double, height: Double, in rect: Rect) {
    let eye = Point(x, rect.maxY - TablePlan.seat / 2)
    let (left, right) = (eye - Point(8, 0), eye + Point(8, 0))
    let lids = Path([
      .move(left), .curve(eye + Point(-3, -6), eye + Point(3, -6), to: right),
      .curve(eye + Point(3, 6), eye + Point(-3, 6), to: left), .close,
    ])
    stroke(lids, Palette.ink, Tag(.decoration, style: "eye"))
    fill(.circle(eye, radius: 2.3), Palette.ink, Tag(.decoration, style: "eye"))
    let you = text("you", size: 11.2, weight: .medium, at: left + Point(-4, 3.6), anchor: .end)
    let far =
      "\(Int(EyeLevel.distance * 10)) cm"
      + (rect.isLarge ? " away, \(Int((height * 10).rounded())) cm up" : "")
    if right.x + width(far, size: 11.2) + 6 <= rect.maxX {
      text(far, size: 11.2, Palette.muted, at: right + Point(4, 3.6))
    } else {
      text(far + ":", size: 11.2, Palette.muted, at: left + Point(-8 - you.extent.width, 3.6), anchor: .end)
    }
  }
}
