import Scenes
import Testing

@testable import Sketches

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// What a sheet teaches is true of its still life on every day, measured a second time and in another way.
struct YearTests {
  /// 14 here; `WORLDLINE_DAYS=365` checks a year, and every trio under every light from every eye level.
  private static let days = getenv("WORLDLINE_DAYS").flatMap { Int(String(cString: $0)) } ?? 14

  private static func seed(_ day: Int) -> StudySeed { StudySeed(CalendarDate(dayNumber: 20_780 + day)) }

  private static let choices = PromptDecks.trios.cards.flatMap { trio in
    Light.all.flatMap { light in EyeLevel.allCases.map { Prompt.Choices(objects: trio, light: light, eye: $0) } }
  }

  @Test(arguments: 0..<days)
  func `a day passes every rule, and what its sheet says is true`(day: Int) throws {
    let study = try Study(Prompt(Self.seed(day)))
    #expect(study.faults == [])
    #expect(study.masses.masses.allSatisfy { $0.lightness > study.masses.shadowLightness + 5 })
    expectRelations(study)
    try expectRay(study)
    expectVanishingEdges(study.life)
    expectNoHiddenLines(study.view)
    expectOutlinesReachWhatHidesThem(study.view)
  }

  @Test(arguments: Array(stride(from: 0, to: choices.count, by: days < 365 ? 173 : 1)))
  func `every trio can be composed under every light from every eye level`(index: Int) throws {
    let composed = try Prompt(Self.seed(index), Self.choices[index]).staging.composed()
    #expect(CompositionCheck(composed.life).faults() + composed.lesson.faults == [])
    #expect(TablePlan(composed.life, in: .panel(0, 0, width: 150)).faults == [])
  }

  @Test func `a triangle and a line through points of the same names say which points they mean`() throws {
    let relations = try Study(Prompt(StudySeed(parsing: "2027-05-03"))).lesson.relations.prefix(2).map(\.words)
    #expect(
      relations == [
        "plant’s top, box’s right corner, cup’s rim", "cup’s foot, box’s left corner, plant’s top",
      ])
  }

  @Test(arguments: EyeLevel.allCases)
  func `no bottle seems to stand in the shoe`(eye: EyeLevel) throws {
    let prompt = try Prompt(
      StudySeed(parsing: "2027-06-11"), Prompt.Choices(objects: [.bottle, .shoe, .cup], eye: eye))
    #expect(Silhouettes(try prompt.staging.composed().life).seenOfFoot(0) > 0.25)
  }

  @Test func `focus and question name only what stands on the table`() throws {
    let parts: [String: [ObjectKind]] = ["rim of": [.cup], "corner": [.book, .box], "lid": [.box], "handle": [.jug]]
    for day in 0..<365 {
      let prompt = try Prompt(Self.seed(day))
      let words = prompt.focus + " " + prompt.question
      #expect(!words.contains("{"))
      for kind in ObjectKind.allCases where words.contains(kind.rawValue) { #expect(prompt.objects.contains(kind)) }
      for (part, owners) in parts where words.contains(part) {
        #expect(owners.contains(where: prompt.objects.contains))
      }
    }
  }

  private func expectRelations(_ study: Study) {
    let names = study.lesson.relations.map { $0.words.split(separator: ", ").sorted() }
    #expect(Set(names).count == names.count, "\(names)")
    for relation in study.lesson.relations {
      let p = relation.points
      let sides = [p[1] - p[0], p[p.count - 1] - p[1], p[p.count - 1] - p[0]].map(\.length)
      switch relation.kind {
      case .triangle:
        let sorted = sides.sorted()
        let (a, b, c) = (sorted[0], sorted[1], sorted[2])
        #expect((a * a + b * b - c * c) / (2 * a * b) >= cosine(.degrees(140)))
      case .line: #expect(Segment(p[0], p[2]).distance(to: p[1]) <= 0.015 * sides[2])
      case .plumb: #expect(abs(p[0].x - p[1].x) <= 0.0075 && p[0].y < p[1].y)
      case .gap:
        #expect(abs(sides[0] - (p[3] - p[2]).length) <= 0.0075)
        #expect(!study.view.isCovered(p[0].toward(p[1], by: 0.5)))
      }
      // The points lie on the objects as the sheet draws them, a gap's first one at least.
      for point in relation.kind == .gap ? [p[0]] : p {
        #expect(round(point, 0.012).contains(where: study.view.isCovered), "\(relation.words)")
      }
    }
  }

  /// Points on and inside a circle.
  private func round(_ point: Point, _ radius: Double) -> [Point] {
    (0..<48).map { point + Point(cosine(Double($0)), sine(Double($0))) * (radius * Double($0 % 4 + 1) / 4) }
  }

  private func expectRay(_ study: Study) throws {
    let ray = try #require(study.lesson.ray)
    #expect((ray.shadow - ray.point).cross(study.life.light.direction).length < 1e-9)
    let end = study.life.camera.frame(ray.shadow)
    let sides = ShadeShapes(study.view).onTable.flatMap {
      zip($0, $0.dropFirst() + $0.prefix(1)).map { Segment($0, $1) }
    }
    #expect(sides.contains { $0.distance(to: end) < 0.008 })
    // On an apple it begins where light and shade meet, which may be on its outline.
    if study.life.objects[ray.object].kind == .apple {
      let (shade, width) = (study.view.formShade(below: 0.13), Double(study.view.width))
      let near = round(study.life.camera.frame(ray.point), 0.012).map {
        shade.contains($0.x * width, $0.y * width) || study.view.object(at: $0) != ray.object
      }
      #expect(near.contains(true) && near.contains(false))
    }
  }

  private func expectVanishingEdges(_ life: StillLife) {
    let edges = VanishingEdges(life)
    #expect(abs(edges.meeting.y - life.camera.frame(Vector3(3, 9, life.camera.position.z)).y) < 1e-9)
    let aimed = life.flat.topEdges.map { $0.map(life.camera.frame) }.count {
      abs(($0[1] - $0[0]).cross(edges.meeting - $0[0])) < 1e-9
    }
    #expect(edges.starts.count == 2 && aimed == 2)
  }

  /// Within a twentieth of the table's unit behind the last point of an outline that is drawn, it is hidden.
  private func expectOutlinesReachWhatHidesThem(_ view: View) {
    let inker = Inker(view, width: 436)
    for line in view.life.objects.flatMap({ Contours.lines($0.patches[0], from: view.camera.position) }) {
      let points = inker.reaching(line, slack: 0.045)
      for (last, next) in zip(points, points.dropFirst()) where last.isSeen && !next.isSeen {
        let (way, steps) = (next.point - last.point, stride(from: 0.0, through: 0.05, by: 0.001))
        #expect(way.length < 0.05 || steps.contains { !view.isSeen(last.point + way.unit * $0) })
      }
    }
  }

  /// No point of an edge of a book or a box is drawn whose line of sight meets one of its faces.
  private func expectNoHiddenLines(_ view: View) {
    let faces = view.life.flat.patches.filter { $0.edges == .all }
    let eye = view.camera.position
    let through = faces.flatMap(\.edgeLines).joined().filter { view.isSeen($0) }.count { point in
      faces.contains { face in
        let (corner, normal) = (face.position(0, 0), face.normals[0])
        let part = (corner - eye).dot(normal) / (point - eye).dot(normal)
        let hit = eye.toward(point, by: part) - corner
        let isWithin = [face.position(1, 0) - corner, face.position(0, 1) - corner].allSatisfy {
          (0.01...($0.length - 0.01)).contains(hit.dot($0.unit))
        }
        return isWithin && part < 1 && (point - corner).dot(normal) < -0.01
      }
    }
    #expect(through == 0)
  }
}
