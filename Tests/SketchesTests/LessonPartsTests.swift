import Scenes
import Testing

@testable import Sketches

/// Relations, landmarks, rays and frames, each by itself.
struct LessonPartsTests {
  /// Objects at a place each, seen by somebody who sits.
  private func life(_ objects: [(kind: ObjectKind, x: Double)], light: Light = Light(.left, .low)) -> StillLife {
    var stream = Stream(9, "model")
    var camera = Camera(eye: .sitting)
    (camera.scale, camera.shift) = (1, Point(0.5, 0.1))
    return StillLife(
      objects: objects.map { $0.kind.model(&stream).placed(Turn(0, to: Vector3($0.x, 0, 0))) },
      order: Array(objects.indices), camera: camera, light: light, tableDepth: 5, seed: 9)
  }

  @Test func `a relation misses by a part of what is allowed`() {
    let cases: [(Relation.Kind, [Point], Double)] = [
      (.triangle, [Point(1, 1), Point(4, 1), Point(1, 5)], 90.0 / 140),
      (.triangle, [Point(4, 1), Point(0, 2), Point(1, 1)], 135.0 / 140),
      (.line, [Point(1, 1), Point(2, 1.06), Point(3, 1)], 2), (.plumb, [Point(0.5, 0), Point(0.503, 1)], 0.4),
      (.gap, [Point(0.1, 0), Point(0.3, 0), Point(0.803, 1), Point(0.6, 1)], 0.4),
      (.gap, [Point(0.3, 0), Point(0.1, 0), Point(0.6, 1), Point(0.785, 1)], 2),
    ]
    for (kind, points, miss) in cases {
      let relation = Relation(kind: kind, points: points, words: "")
      #expect((relation.miss - miss).magnitude < 1e-9 && relation.holds == (miss < 1), "\(kind)")
    }
    #expect(Relation(kind: .plumb, points: [Point(0, 0), Point(0.0075, 1)], words: "").holds)
  }

  @Test func `a block reaches from its low corner to its high one, and hides what lies behind its skin`() {
    let block = Block(Vector3(1, 2, 3), Vector3(2, 4, 6))
    #expect(block.edges == [Vector3(1, 0, 0), Vector3(0, 2, 0), Vector3(0, 0, 3)])
    let (front, back) = (Vector3(1.4, -8, 4), Vector3(1.4, 14, 4))
    for (depth, isHidden) in [(-1, false), (0, false), (0.0009, false), (0.0011, true), (5, true)] {
      #expect(block.hides(Vector3(1.5, 2 + depth, 5), from: front) == isHidden, "\(depth)")
      #expect(block.hides(Vector3(1.5, 4 - depth, 5), from: back) == isHidden, "\(depth)")
    }
    #expect(!block.hides(Vector3(9, 5, 5), from: front) && !block.hides(Vector3(1.5, 5, 9), from: front))
  }

  @Test func `a shoe has four laces, and its toe is marked on the side of its sole`() throws {
    var life = life([(.shoe, 0)])
    // Every other section after the tongue, which is section 20.
    let laces = life.objects[0].patches.map(\.name).filter { $0.hasPrefix("lace") }
    #expect(laces == ["lace 22", "lace 24", "lace 26", "lace 28"])
    life.camera.scale = 2
    life.camera.shift.y = -0.2
    for (angle, kind, x) in [(0.6, Landmark.Kind.toe, -1.025), (-0.6, .heel, 1.025)] {
      var turned = life
      turned.objects = [life.objects[0].placed(Turn(angle))]
      let mark = try #require(Landmark.all(in: View(turned, width: 200)).first { $0.kind == kind })
      #expect((mark.place - life.camera.frame(Turn(angle)(Vector3(x, 0, 0.1)))).length < 0.004)
    }
  }

  @Test(arguments: [(ObjectKind.apple, "edge"), (.cup, "rim"), (.box, "corner"), (.lamp, "rim")])
  func `a ray is named after the point whose shadow it finds`(kind: ObjectKind, name: String) throws {
    let life = life([(kind, -2)])
    let ray = try #require(RayTriangle(bestIn: View(life, width: 360)))
    #expect(ray.name == name && ray.shadow == life.light.shadow(of: ray.point))
  }

  @Test(arguments: Light.Side.allCases)
  func `the light is drawn in the outer quarter of its side, and points inwards`(side: Light.Side) throws {
    let taught = try Study.taught.get()
    var composed = taught.composed
    composed.life.light = Light(side, .low)
    var mark = LampMark(Study(taught.prompt, composed, resolution: 100))
    #expect((0.059...0.241).contains(side.isFromLeft ? mark.start.x : 1 - mark.start.x))
    #expect(((mark.end - mark.start).length - 0.17).magnitude < 1e-9 && mark.faults(side).isEmpty)
    for (start, end, faults) in [(0.33, 0.4, 0), (0.34, 0.4, 1), (0.2, 0.2, 1), (0.2, 0.1, 1)] {
      (mark.start.x, mark.end.x) = side.isFromLeft ? (start, end) : (1 - start, 1 - end)
      #expect(mark.faults(side).count == faults)
    }
  }

  @Test func `the tone of a surface follows the light and its material`() {
    let life = life([(.cup, 0)])
    let toner = Toner(View(life, width: 40))
    // A piece of the table's plane.
    let rows = [[Vector3(0, 0, 0), Vector3(1, 0, 0)], [Vector3(0, 1, 0), Vector3(1, 1, 0)]]
    let toEye = (life.camera.position - Vector3(0, 0, 0)).unit
    let lambert = 0.76 * (1 - min(-life.light.direction.z * life.light.exposure, 1))
    let half = (toEye - life.light.direction).unit.z
    let tones: [(Material, Double)] = [
      (.paper, lambert), (.canvas, 0.42 + 0.5 * lambert), (.leaf, 0.36 + 0.6 * lambert),
      (.cover, 0.32 + 0.62 * lambert), (.clay, 0.18 + 0.78 * lambert), (.cloth, 0.14 + 0.8 * lambert),
      (.porcelain, lambert - 0.6 * power(half, 40)), (.peel, 0.16 + 0.86 * lambert - 0.8 * power(half, 24)),
      // It is seen at a slant, where metal mirrors the room.
      (.metal, 0.3 + 0.75 * lambert - 0.8 * power(half, 14) - 0.25),
    ]
    for (material, tone) in tones {
      #expect((toner.formTone(Patch("top", material, rows: rows), 0, 0) - tone).magnitude < 1e-9, "\(material)")
    }
    #expect(toner.formTone(Patch("wall inside", .canvas, rows: rows), 0, 0) == 1.05)
  }

  @Test func `the top of a cup in front keeps away from the edges of the book behind it`() {
    var life = life([(.bottle, -3), (.book, 0), (.cup, 0)])
    let cup = life.round
    func crowded(_ order: [Int]) -> Int {
      life.order = order
      return stride(from: -4.0, to: -1, by: 0.5).count { y in
        life.objects[2] = cup.placed(Turn(0, to: Vector3(0, y, 0)))
        return CompositionCheck(life).outlines().contains { "\($0)".contains("from an edge of the book") }
      }
    }
    #expect((1...5).contains(crowded([2, 1, 0])) && crowded([1, 2, 0]) == 0 && crowded([0, 2, 1]) == 0)
  }

  @Test func `a group that reaches far to the front is framed down to the margin`() throws {
    var life = life([(.cup, -1.5), (.book, 0), (.cup, 1.5)])
    life.objects[1] = life.flat.placed(Turn(0, to: Vector3(0, 6, 0)))
    life.objects[2] = life.round.placed(Turn(0, to: Vector3(0, -1.5, 0)))
    life.frameByThirds(Framing(size: 1, aside: 0))
    // The flat top as high as the thirds allow, and the rest down to 5.4 % above the frame's end.
    #expect((life.flatTop - 0.472).magnitude < 1e-9 && (life.groupBox.maxY - 0.696).magnitude < 1e-9)
    #expect((life.camera.frame(life.tall.foot).x + life.camera.frame(life.round.foot).x - 1).magnitude < 1e-9)
  }

  @Test func `the dark half of a leaf against the light is crossed by two strokes for every three`() {
    var life = life([(.plant, 0)], light: Light(.backLeft, .low))
    let rows = (0...8).map { row in (0...8).map { Vector3(Double($0) / 4 - 1, 0, 0.5 + Double(row) / 4) } }
    var leaf = Patch("leaf", .leaf, rows: rows, flip: true)
    leaf.isThin = true
    life.objects[0].patches = [leaf]
    var inker = Inker(View(life, width: 436), width: 436)
    inker.hatchSurfaces { $0 == 0 }
    let (first, crossing) = (inker.layer.after([.first]).strokes.count, inker.layer.after([.accents]).strokes.count)
    #expect(first > 30 && (3 * crossing - 2 * first).magnitude < 9, "\(crossing) cross \(first)")
  }
}
