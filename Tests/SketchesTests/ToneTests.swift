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

  @Test(arguments: ["2027-09-18", "2027-02-14", "2027-05-03"])
  func `in the thumbnail no dark thing is lighter than a pale one`(date: String) throws {
    let masses = try Study(Prompt(StudySeed(parsing: date), Prompt.Choices()), resolution: 436).masses.masses
    for dark in masses {
      #expect(masses.allSatisfy { $0.tone + 0.15 > dark.tone || $0.lightness >= dark.lightness }, "\(dark.name)")
    }
  }
}
