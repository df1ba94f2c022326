import CairoRenderer
import Diagrams
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// Names in other scripts, measured and drawn with the fonts that have their letters.
struct ScriptTests {
  private static let names = [
    ["東京", "大阪", "札幌", "서울", "台北市立第一"], ["القاهرة", "الرياض", "دبي", "ירושלים", "תל־אביב"],
    ["🦊", "🐢", "🦉", "👩‍🚀", "🇩🇪"],
  ]

  private static func hasFonts(for names: [String]) -> Bool {
    guard let measurer = try? PangoTextMeasurer() else { return false }
    _ = measurer.extent(of: [TextRun(names.joined(), color: Color(0))], size: 12, tabular: false)
    return measurer.textsWithoutGlyphs.isEmpty
  }

  @Test(.enabled(if: hasFonts(for: names[2]), "needs fonts-noto-color-emoji"), arguments: names[2])
  func `an emoji in a document has four pixels for each of the page`(emoji: String) throws {
    let renderer = Renderer(try PangoTextMeasurer())
    let runs = [TextRun(emoji, color: Color(0))]
    let extent = renderer.measurer.extent(of: runs, size: 15, tabular: false)
    var scene = Scene(width: 60, height: 40, background: Color(0xFFFFFF))
    scene.items = [Item(.text(Text(runs, size: 15, at: Point(10, 25), extent: extent)), Scenes.Tag(.label))]
    for (format, key) in [(PictureFormat.svg, /<image [^>]*width="([0-9]+)"/), (.pdf, /\/Width ([0-9]+)/)] {
      let file = String(decoding: try renderer.render(scene, as: format), as: UTF8.self)
      let widths = file.matches(of: key).compactMap { Double($0.1) }
      #expect(!widths.isEmpty && widths.allSatisfy { $0 >= 4 * extent.width }, "\(format)")
    }
  }

  @Test(
    .enabled(
      if: hasFonts(for: names.flatMap { $0 }), "needs fonts-noto-core, fonts-noto-cjk and fonts-noto-color-emoji"),
    arguments: names, ["", "{at: 400ms, crash: leader}"])
  func `names in other scripts stand whole on the page, and cover nothing`(names: [String], event: String) throws {
    let list = names.map { "'\($0)'" }.joined(separator: ", ")
    let text = "protocol: raft\nnodes: [\(list)]\nduration: \(event.isEmpty ? "300ms" : "2s")\nevents: [\(event)]"
    let run = try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: 3)
    for orientation in FigureOptions.Orientation.allCases {
      var options = FigureOptions()
      options.orientation = orientation
      let scene = try Figure.named("space-time").scene(RunFacts(of: run, in: library), options, PangoTextMeasurer())
      #expect(names.allSatisfy(scene.saysWhole))
      for result in scene.lint().results where LegibilityTally.required.contains(result.check) {
        #expect(!result.hasFailed, "\(result.check.id) \(result.offenders.prefix(2))")
      }
    }
  }
}
