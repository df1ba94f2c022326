import Scenes
import Testing

@testable import Sketches

/// What the words of a sheet say about light and dark is true of its ink.
struct ToneTests {
  private static let backlit = Result {
    let choices = Prompt.Choices(
      objects: [.lamp, .box, .cup], light: Light(.backRight, .low), eye: .standing, limit: .gaps)
    return try Study(Prompt(StudySeed(parsing: "2027-12-05"), choices))
  }

  @Test func `between hatched gaps, things against the light have two fifths of their usual hatching at most`() throws {
    let view = try Self.backlit.get().view
    let coverages = [Marks(.gaps), .free].map { marks in
      var inker = Inker(view, width: 436, marks: marks)
      inker.hatchSurfaces()
      return InkRaster(inker.layer, width: 436, height: 327).coverage
    }
    #expect(coverages[0] > 0 && coverages[0] < 0.4 * coverages[1], "\(coverages)")
  }

  @Test func `the line below a box follows its body and not its lid`() throws {
    let study = try Self.backlit.get()
    let box = study.life.objects[1]
    let ends = Inker(study.view, width: 436).seams(of: box).compactMap(\.first)
    #expect(!ends.isEmpty && ends.allSatisfy { end in box.blocks[0].sole.contains { ($0 - end).length < 0.02 } })
  }

  @Test(arguments: ["2027-03-09", "2027-07-02", "2027-01-15"])
  func `what is clearly darker in the ink is no lighter in the thumbnail`(date: String) throws {
    let study = try Study(Prompt(StudySeed(parsing: date)), resolution: 436)
    let (ink, view) = (FinishedInk(study), study.view)
    let coverages = study.masses.masses.map { mass in
      ink.raster.coverage { x, y in
        let surface = view.buffer.surface(Int(x * 436), Int(y * 436)).map { view.surfaces[$0] }
        return surface?.object == mass.object && surface?.patch.mass == mass.name
      } ?? 0
    }
    let masses = Array(zip(coverages, MassTones(study, Marks(study.prompt.limit), ink: ink).masses))
    for (coverage, lightness) in masses {
      #expect(masses.allSatisfy { $0.0 + 0.06 > coverage || $0.1 >= lightness }, "\(masses)")
    }
  }

  @Test(arguments: Light.all.filter(\.side.isFromLeft))
  func `the lit edge of a cup has no line in any light`(light: Light) throws {
    let choices = Prompt.Choices(objects: [.jug, .book, .cup], light: light, eye: .sitting, limit: .litEdge)
    var life = try Prompt(StudySeed(parsing: "2027-03-25"), choices).staging.composed().life
    (life.objects, life.order) = ([life.round], [0])
    var inker = Inker(View(life, width: 436), width: 436, marks: Marks(.litEdge))
    inker.drawOutlines()
    let foot = life.objects[0].foot
    let (low, high) = (inker.place(foot + Vector3(0, 0, 0.3)), inker.place(foot + Vector3(0, 0, 0.45)))
    #expect(!inker.layer.shapes.joined().contains { $0.x < low.x && high.y < $0.y && $0.y < low.y })
  }

  @Test(arguments: ["2027-09-18", "2027-02-14", "2027-05-03"])
  func `in the thumbnail no dark thing is lighter than a pale one`(date: String) throws {
    let masses = try Study(Prompt(StudySeed(parsing: date), Prompt.Choices()), resolution: 436).masses.masses
    for dark in masses {
      #expect(masses.allSatisfy { $0.tone + 0.15 > dark.tone || $0.lightness >= dark.lightness }, "\(dark.name)")
    }
  }
}
