import Scenes
import Testing

@testable import Sketches

/// The finished ink follows today's rule wherever it is about marks.
struct RuleTests {
  private func study(_ limit: Limit, objects: [ObjectKind] = [.plant, .book, .cup]) throws -> Study {
    let choices = Prompt.Choices(objects: objects, light: Light(.left, .low), eye: .sitting, limit: limit)
    let prompt = try Prompt(StudySeed(parsing: "2026-11-23"), choices)
    // No rule moves anything.
    let taught = try Study.taught.get()
    return objects == taught.prompt.objects ? Study(prompt, taught.composed) : try Study(prompt)
  }

  private func inker(_ study: Study, _ limit: Limit) -> Inker {
    Inker(study.view, width: 436, marks: Marks(limit))
  }

  /// The angle of a stroke on the page, from 0 to 180 degrees.
  private func angle(_ stroke: InkStroke) -> Double {
    let way = stroke.points[stroke.points.count - 1] - stroke.points[0]
    let degrees = pageAngle(way)
    return degrees < 0 ? degrees + 180 : degrees
  }

  @Test(arguments: Limit.allCases)
  func `a rule about marks changes the ink, one about the order of work does not`(limit: Limit) throws {
    let study = try study(limit)
    var (free, ruled) = (inker(study, .darkFirst), inker(study, limit))
    free.drawAll()
    ruled.drawAll()
    #expect((free.layer == ruled.layer) == !limit.isAboutMarks)
    #expect(FinishedInk(study).faults == [])
  }

  @Test(arguments: [(Limit.upright, 90.0), (.oneWay, 122)])
  func `all hatching goes one way, shadows and ground included`(limit: Limit, way: Double) throws {
    var inker = inker(try study(limit), limit)
    inker.drawGround()
    inker.drawCastShadows()
    inker.hatchSurfaces()
    let long = inker.layer.strokes.filter { Polyline.length($0.points) > 6 }
    #expect(long.count > 300)
    for stroke in long { #expect((angle(stroke) - way).magnitude < 9, "\(angle(stroke))") }
  }

  @Test(arguments: [(Limit.sixty, 2, 60, ObjectKind.cup), (.sixty, 2, 60, .apple), (.minute, 1, 40, .cup)])
  func `strokes are counted out`(limit: Limit, object: Int, count: Int, round: ObjectKind) throws {
    var inker = inker(try study(limit, objects: [.plant, .book, round]), limit)
    inker.hatchSurfaces { $0 == object }
    #expect(inker.layer.strokes.count == count)
  }

  @Test func `no stroke is longer than a thumbnail, outlines and the table's edge included`() throws {
    var inker = inker(try study(.short), .short)
    inker.drawAll()
    let longest = try #require(inker.marks.longest) * 436
    for stroke in inker.layer.strokes { #expect(Polyline.length(stroke.points) < longest * 1.05) }
    for shape in inker.layer.shapes {
      // An outline is a shape as long as the line on both of its sides.
      #expect(Polyline.length(shape) / 2 < longest * 1.1)
    }
  }

  @Test func `short strokes leave no part of an outline out`() throws {
    func outline(_ limit: Limit) throws -> Double {
      var inker = inker(try study(limit), limit)
      inker.drawOutlines()
      return inker.layer.shapes.reduce(0) { $0 + Polyline.length($1) / 2 }
    }
    let (free, short) = (try outline(.otherHand), try outline(.short))
    #expect(short > 0.88 * free, "\(short) of \(free)")
  }

  @Test func `the flat object is dots and nothing else`() throws {
    var inker = inker(try study(.dots), .dots)
    inker.hatchSurfaces { $0 == 1 }
    inker.drawOutlines { $0 == 1 }
    #expect(inker.layer.shapes.isEmpty && inker.layer.strokes.count > 300)
    for stroke in inker.layer.strokes { #expect(Polyline.length(stroke.points) < 1.5) }
  }

  @Test func `the tall object without outline has none, the others keep theirs`() throws {
    var inker = inker(try study(.noOutline), .noOutline)
    inker.drawOutlines { $0 == 0 }
    #expect(inker.layer.shapes.isEmpty)
    inker.drawOutlines { $0 > 0 }
    #expect(inker.layer.shapes.count > 10)
  }

  @Test(arguments: [Limit.litEdge, .litPaper])
  func `the lit side of the round object stays free`(limit: Limit) throws {
    let study = try study(limit)
    func ink(_ limit: Limit) -> (left: Int, right: Int) {
      var inker = inker(study, limit)
      if limit == .litEdge || limit == .otherHand { inker.drawOutlines { $0 == 2 } }
      if limit != .litEdge { inker.hatchSurfaces { $0 == 2 } }
      let middle = inker.place(study.life.round.foot).x
      let all = inker.layer.shapes.joined() + inker.layer.strokes.flatMap(\.points)
      return (all.count { $0.x < middle - 20 && $0.x > middle - 60 }, all.count { $0.x > middle + 20 })
    }
    // The light comes from the left. What is hatched there lies inside the cup, in its own shadow.
    let (ruled, free) = (ink(limit), ink(.otherHand))
    #expect(ruled.right > 40)
    #expect(Double(ruled.left) < 0.7 * Double(free.left), "\(ruled) \(free)")
  }

  @Test func `no stroke crosses another on the tall object`() throws {
    func crossings(_ limit: Limit) throws -> Int {
      var inker = inker(try study(limit, objects: [.jug, .book, .cup]), limit)
      inker.hatchSurfaces { $0 == 0 }
      // Those round the handle are steep without crossing any.
      let view = inker.view
      let strokes = inker.layer.strokes.filter { stroke in
        let at = stroke.points[0].toward(stroke.points[1], by: 0.5) * (Double(view.width) / 436)
        let name = view.buffer.surface(Int(at.x), Int(at.y)).map { view.surfaces[$0].patch.name }
        return Polyline.length(stroke.points) > 8 && name == "outside"
      }.map(angle)
      return strokes.count { min($0, 180 - $0) > 50 }
    }
    #expect(try crossings(.uncrossed) == 0)
    #expect(try crossings(.darkFirst) > 20)
  }

  @Test(arguments: [Limit.upright, .oneWay, .uncrossed])
  func `where no stroke may cross, none does in the value scale`(limit: Limit) {
    let darkest = ValueScale(limit).strokes(step: 4, width: 50, height: 40, direction: Marks(limit).direction)
    let angles = darkest.strokes.filter { Polyline.length($0.points) > 10 }.map(angle)
    #expect(angles.count > 30 && angles.allSatisfy { ($0 - angles[0]).magnitude < 9 })
  }

  @Test func `three values are paper, one layer and two`() throws {
    let study = try study(.threeValues)
    for (_, patch) in study.life.surfaces {
      #expect(inker(study, .threeValues).layers(patch, Marks(.threeValues)[.round]).count <= 2)
    }
  }

  @Test func `gaps are drawn from outside, and things stay pale`() throws {
    let study = try study(.gaps)
    var inker = inker(study, .gaps)
    inker.drawGround()
    #expect(inker.layer.strokes.count > 150)
    let scale = Double(study.view.width) / 436
    let inside = inker.layer.strokes.flatMap(\.points).filter {
      study.view.buffer.surface(Int($0.x * scale), Int($0.y * scale)) != nil
    }
    #expect(inside.count < 20)
    var free = self.inker(study, .otherHand)
    inker.layer = InkLayer()
    inker.hatchSurfaces()
    free.hatchSurfaces()
    #expect(inker.layer.strokes.count < free.layer.strokes.count / 2)
  }

  @Test func `swatches are drawn by the rule, and say so`() throws {
    let upright = Swatch.all(try study(.upright), width: 166, height: 64)
    for swatch in upright {
      let long = swatch.layer.strokes.filter { Polyline.length($0.points) > 6 }
      #expect(long.count > 5 && long.allSatisfy { (angle($0) - 90).magnitude < 9 }, "\(swatch.title)")
      #expect(!swatch.instruction.contains("arcs"))
    }
    let dotted = Swatch.all(try study(.dots), width: 166, height: 64)[1]
    #expect(dotted.layer.shapes.isEmpty && dotted.layer.strokes.allSatisfy { Polyline.length($0.points) < 1.5 })
  }

  @Test(arguments: [Limit.litPaper, .darkFirst, .threeValues, .gaps])
  func `each stage adds to the one before, and the last lacks only the cast shadows`(limit: Limit) throws {
    let ink = FinishedInk(try study(limit))
    let stages = InkStage.all(ink, limit)
    #expect(stages.reduce(0) { $0 + $1.minutes * 60 } == Timing.textures.seconds)
    for (before, after) in zip(stages, stages.dropFirst()) {
      #expect(Set(before.layer.strokes).isSubset(of: after.layer.strokes))
      #expect((before.layer == after.layer) == after.words.hasPrefix("none today"), "\(after.title)")
    }
    #expect(Set(ink.layer.strokes).subtracting(stages[3].layer.strokes).allSatisfy { $0.pass == .shadows })
    #expect(stages[0].layer.shapes.isEmpty == (limit == .darkFirst))
  }

  @Test(arguments: [Limit.litPaper, .uncrossed, .upright, .short])
  func `the accents add enough ink to be seen`(limit: Limit) throws {
    let stages = InkStage.all(FinishedInk(try study(limit)), limit)
    let lengths = stages.map { $0.layer.strokes.reduce(0) { $0 + Polyline.length($1.points) } }
    #expect(lengths[3] > 1.05 * lengths[2])
  }

  @Test(arguments: [Light(.left, .low), Light(.backRight, .low), Light(.frontRight, .high)])
  func `a thumbnail of three values is grey where the ink has more strokes`(light: Light) throws {
    let choices = Prompt.Choices(objects: [.jug, .book, .cup], light: light, limit: .threeValues)
    let study = try Study(Prompt(StudySeed(parsing: "2026-11-23"), choices), resolution: 436)
    var inker = inker(study, .threeValues)
    inker.hatchSurfaces()
    let points = inker.layer.strokes.flatMap { Polyline.resampled($0.points, step: 1) }
    let tones = MassTones(study, inker.marks).masses
    #expect(Set(tones).isSubset(of: [MassTones.paper, MassTones.middle]))
    for (mass, tone) in zip(study.masses.masses, tones) {
      let mask = study.view.visible(mass.object, mass: mass.name)
      let area = mask.values.count { $0 > 127 }
      guard area > 1_500 else { continue }
      // One layer over all of it has a stroke every two or three pixels.
      let density = Double(points.count { mask[Int($0.x), Int($0.y)] > 127 }) / Double(area)
      #expect(tone == MassTones.paper ? density < 0.3 : density > 0.12, "\(mass.name): \(density)")
    }
  }

  @Test func `a thumbnail of hatched gaps has paper things on a grey ground`() throws {
    let tones = MassTones(try study(.gaps), Marks(.gaps))
    #expect(tones.masses.allSatisfy { $0 == MassTones.paper } && tones.ground ?? 100 < 88)
  }

  @Test func `swatches have the light of the day`() throws {
    func strokes(_ light: Light) throws -> [InkLayer] {
      var composed = try Study.taught.get().composed
      composed.life = composed.life.lit(by: light)
      return Swatch.all(Study(try study(.otherHand).prompt, composed, resolution: 100), width: 166, height: 64).map(
        \.layer)
    }
    #expect(try strokes(Light(.left, .low)) != strokes(Light(.backLeft, .high)))
  }

  @Test func `sheets say whether the drawing follows the rule`() throws {
    func words(_ limit: Limit) throws -> [String] {
      let prompt = try Prompt(StudySeed(parsing: "2026-11-23"), Prompt.Choices(limit: limit))
      return try SessionSheet.scene(prompt, .a4, FixedTextMeasurer()).items.compactMap {
        if case .text(let text) = $0.shape { text.string } else { nil }
      }
    }
    #expect(try words(.upright).contains("by today’s rule"))
    #expect(try words(.otherHand).contains("a hatch for each"))
  }
}
