import Scenes
import Testing

@testable import Sketches

/// The rules of composition: every one can fail. That they hold for every day is in ``YearTests``.
struct CompositionTests {
  private static let first = 20_780

  private func prompt(_ day: Int) throws -> Prompt { try Prompt(StudySeed(CalendarDate(dayNumber: day))) }

  /// A composition that is sound, to break one thing in it.
  private func sound() throws -> StillLife {
    let life = try Study.taught.get().life
    #expect(CompositionCheck(life).faults() == [])
    return life
  }

  private func rules(_ life: StillLife) -> Set<CompositionFault.Rule> {
    Set(CompositionCheck(life).faults().map(\.rule))
  }

  @Test func `the same prompt is composed alike twice`() throws {
    let staging = try prompt(Self.first + 3).staging
    #expect(try staging.composed().life == staging.composed().life)
  }

  @Test func `a table edge on the rim of the pot is a tangency (variation 4)`() throws {
    var life = try sound()
    let rim = try #require(life.tall.rims.first).map { life.camera.frame($0).y }.min() ?? 0
    // The depth at which the edge runs through the rim's highest point.
    var (near, far) = (-2.0, 60.0)
    for _ in 0..<60 {
      life.tableDepth = (near + far) / 2
      if life.tableEdge > rim { near = life.tableDepth } else { far = life.tableDepth }
    }
    #expect((life.tableEdge - rim).magnitude < 1e-6)
    #expect(rules(life).subtracting([.shadowFrame]) == [.tangency])
  }

  @Test func `a cup almost on the frame breaks the margin (variation 3)`() throws {
    var life = try sound()
    let low = life.round.patches.flatMap(\.points).map { life.camera.frame($0).y }.max() ?? 0
    life.camera.shift.y += Camera.aspect - 0.01 - low
    #expect(rules(life).contains(.margin))
    #expect(CompositionCheck(life).faults().contains { $0.reason.hasPrefix("cup is 1.0 % from the bottom") })
  }

  @Test func `objects that do not overlap, or too much, or in the wrong order are faults`() throws {
    let sound = try sound()
    func moved(_ index: Int, _ way: Vector3) -> StillLife {
      var life = sound
      life.objects[index] = life.objects[index].placed(Turn(0, to: way))
      return life
    }
    #expect(rules(moved(2, Vector3(1.2, 0, 0))).contains(.overlap))
    #expect(rules(moved(2, Vector3(-0.9, 0, 0))).contains(.overlap))
    #expect(rules(moved(2, Vector3(0, 2.6, 0))).contains(.overlap))
    #expect(rules(moved(2, Vector3(0.4, 0, 0))).contains(.thirds))
  }

  @Test func `outlines that just touch or just miss are tangencies`() throws {
    let sound = try sound()
    var seen: Set<CompositionFault.Rule> = []
    // The tall object slides away until it only grazes the book.
    for step in 0..<60 {
      var life = sound
      life.objects[0] = life.objects[0].placed(Turn(0, to: Vector3(-0.03 * Double(step), 0, 0)))
      let faults = CompositionCheck(life).faults().filter { $0.rule == .tangency }
      if faults.contains(where: { $0.reason.contains("by a hair") || $0.reason.contains("just miss") }) {
        seen.insert(.tangency)
      }
    }
    #expect(seen == [.tangency])
  }

  @Test func `a rim that just touches the far edge of the book is a tangency`() throws {
    let sound = try sound()
    let reasons = (-8...8).flatMap { step in
      var life = sound
      life.objects[2] = life.round.placed(Turn(0, to: Vector3(-0.5, 0, 0.05 * Double(step))))
      return CompositionCheck(life).outlines().map(\.reason)
    }
    #expect(reasons.contains { $0.hasPrefix("the top of the cup") })
  }

  @Test func `the lower third has to run through the middle of the book's top, not just across it`() throws {
    var life = try sound()
    life.camera.shift.y += Camera.aspect * 2 / 3 - 0.035 - life.flatTop
    #expect(rules(life).contains(.thirds))
  }

  @Test func `a cup that stands in the book is a fault`() throws {
    var life = try sound()
    life.objects[2] = life.round.placed(Turn(0, to: (life.flat.foot - life.round.foot) * 0.4))
    #expect(rules(life).contains(.footing))
  }

  @Test func `a camera that looks down makes verticals lean`() throws {
    var life = try sound()
    life.camera.forward = Vector3(0, 1, -0.3).unit
    #expect(rules(life).contains(.verticals))
  }

  @Test func `a shadow that ends at the frame, or falls off the table, is a fault`() throws {
    var (grazing, short) = (try sound(), try sound())
    grazing.camera.shift.x += 1.005 - grazing.shadowBox(grazing.round).maxX
    #expect(rules(grazing).contains(.shadowFrame))
    short.tableDepth = short.reach - 0.1
    #expect(rules(short).contains(.shadowFrame))
  }

  @Test func `a leaf that droops towards the viewer is folded`() throws {
    var life = try sound()
    let foot = life.tall.foot
    let leaf = Leaf(
      "leaf", foot + .up, foot + Vector3(0.02, -0.4, 2), foot + Vector3(0.05, -1, 1.1), width: 0.15, stalk: 0.2)
    life.objects[0].patches += leaf.patches
    #expect(rules(life).contains(.foldedLeaf))
  }

  @Test func `crumbs and saw-teeth are faults, and tidying removes both`() {
    var mask = Mask(width: 436, height: 327)
    for y in 20..<26 { for x in 20..<28 { mask.values[y * 436 + x] = 255 } }
    for x in 100..<300 { for y in (100 + abs(x % 8 - 4) * 5 / 4)..<200 { mask.values[y * 436 + x] = 255 } }
    #expect(mask.outlines().compactMap(ShadeShapes.fault).map(\.rule).first == .scraps)
    let saw = (0..<20).map { Point(0.2 + Double($0) * 0.007, 0.2 + Double($0 % 2) * 0.007) }
    #expect(ShadeShapes.fault(saw + [Point(0.34, 0.5), Point(0.2, 0.5)])?.reason.contains("to and fro") == true)
    let tidy = mask.smoothed().smoothed().withoutScraps().outlines()
    #expect(tidy.count == 1 && ShadeShapes.fault(tidy[0]) == nil)
    #expect(Polyline.simplified(tidy[0], tolerance: 0.003).count < 14)
  }

  @Test func `a light on the other side than its name is a fault`() throws {
    let mark = LampMark(try Study.taught.get())
    #expect(mark.faults(.left) == [] && mark.faults(.backRight).map(\.rule) == [.lamp])
  }

  @Test func `relations that are not quite true do not hold, and a lesson without them is faulty`() throws {
    func holds(_ kind: Relation.Kind, _ points: (Double, Double)...) -> Bool {
      Relation(kind: kind, points: points.map { Point($0.0, $0.1) }, words: "").holds
    }
    #expect(holds(.triangle, (0, 0), (1, 0), (0.5, 0.19)) && !holds(.triangle, (0, 0), (1, 0), (0.5, 0.17)))
    #expect(holds(.line, (0, 0), (0.2, 0.007), (0.5, 0)) && !holds(.line, (0, 0), (0.2, 0.008), (0.5, 0)))
    #expect(holds(.plumb, (0.3, 0), (0.307, 0.4)) && !holds(.plumb, (0.3, 0), (0.308, 0.4)))
    #expect(holds(.gap, (0.2, 0), (0, 0), (0.5, 0), (0.705, 0)) && !holds(.gap, (0.2, 0), (0, 0), (0.5, 0), (0.71, 0)))
    var lesson = try Study.taught.get().lesson
    (lesson.relations, lesson.ray) = ([], nil)
    #expect(lesson.faults.map(\.rule) == [.triangle, .line, .plumb, .ray])
  }

  @Test func `a small group is a fault`() throws {
    var life = try sound()
    life.camera.scale *= 0.5
    #expect(rules(life).contains(.size))
  }

  @Test func `a light that differs from one object to the next is noticed`() throws {
    // Parallel light cannot do it, so a leaning object is made to look as if: its top is not where its foot is.
    let sound = try sound()
    #expect(!rules(sound).contains(.shadowDirection))
    let bearings = CompositionCheck.bearingSpread([12, 12.4, 13.5])
    #expect(bearings > 1)
    #expect(CompositionCheck.bearingSpread([359.8, 0.3]) < 1)
  }

  @Test func `timing bars add up, and one that does not is noticed`() {
    #expect(Timing.session.faults == [] && Timing.reset.faults == [])
    #expect(Timing.session.phases.map { $0.seconds / 60 } == [5, 15, 5])
    var broken = Timing.session
    broken.phases[1].parts[0].seconds += 60
    #expect(broken.faults.map(\.rule) == [.timing])
    broken.phases.removeLast()
    #expect(broken.faults.count == 2)
  }

  @Test func `a group of three has no more masses than greys that differ by 12 L*`() throws {
    for day in 0..<6 {
      let study = try Study(prompt(Self.first + 30 + day), resolution: 218)
      #expect(study.masses.neighbours.count >= 4)
      #expect(study.masses.faults == [])
      #expect(study.masses.shadowLightness >= 0)
    }
  }
}
