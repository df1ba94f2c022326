import Diagrams
import Facts
import Protocols
import Scenarios
import Scenes
import Testing
import Timelines

/// A legend explains what is in its picture and nothing else.
struct LegendTests {
  private struct Ink: Hashable {
    var color: Color
    var isDashed = false
    var isHatch = false
  }

  private struct Mark {
    var ink: Ink
    var place: Rect

    init?(_ item: Item) {
      let (path, ink): (Path, Ink)
      switch item.shape {
      case .fill(let area, let color): (path, ink) = (area, Ink(color: color))
      case .stroke(let line, let stroke): (path, ink) = (line, Ink(color: stroke.color, isDashed: !stroke.dash.isEmpty))
      case .hatch(let area, let hatch): (path, ink) = (area, Ink(color: hatch.color, isHatch: true))
      case .text: return nil
      }
      guard let place = path.bounds else { return nil }
      (self.ink, self.place) = (ink, place)
    }
  }

  private typealias Word = (text: String, at: Point)

  /// The words beside swatches in whose inks nothing else is drawn.
  private func unused(in scene: Scene) -> [String] {
    let words = scene.items.compactMap { item -> Word? in
      guard item.tag.kind == .legendText, case .text(let text) = item.shape else { return nil }
      return (text.string, text.position)
    }
    var (inks, swatches): (Set<Ink>, [Int: [Ink]]) = ([], [:])
    for mark in scene.items.compactMap(Mark.init) {
      if let index = words.indices.filter({ isBeside(mark, words[$0]) }).min(by: { words[$0].at.x < words[$1].at.x }) {
        swatches[index, default: []].append(mark.ink)
      } else {
        inks.insert(mark.ink)
      }
    }
    // A pale line is mixed with its ground, which in an enlargement is not that of the legend. The paper in a hollow head is no ink.
    let pale = scene.items.filter { ["backdrop", "stub"].contains($0.tag.style) }.compactMap(
      Mark.init
    ).map(\.ink)
    func isUsed(_ ink: Ink) -> Bool {
      inks.contains(ink) || ink.color == scene.background
        || pale.contains { $0.isDashed == ink.isDashed && $0.color.difference(from: ink.color, seenWith: .normal) < 4 }
    }
    return swatches.filter { !$0.value.allSatisfy(isUsed) }.map { words[$0.key].text }.sorted()
  }

  private func isBeside(_ mark: Mark, _ word: Word) -> Bool {
    let place = mark.place.center
    return abs(place.y + 4 - word.at.y) < 12 && place.x < word.at.x && mark.place.minX > word.at.x - 50
  }

  /// WORLDLINE_RUNS=500 draws that many instead of six of each protocol.
  @Test(arguments: Figure.catalog.map(\.name).filter { $0 != "operations" })
  func `what a legend shows is drawn above it`(figure: String) throws {
    var pictures = 0
    let count = ProtocolCatalog.entries.count
    for number in 0..<LegibilityTests.number("WORLDLINE_RUNS", otherwise: 6 * count) {
      let name = ProtocolCatalog.entries[number % count].name
      let seed = RandomRunLegibilityTests.seed(number)
      let run = try ScenarioCatalog.scenario(named: "\(name)-\(number / count % 2 == 0 ? "swarm" : "storm")").run(
        seed: seed)
      let facts = RunFacts(of: run, in: library)
      guard let scene = try? Figure.named(figure).scene(facts, FigureOptions(), FixedTextMeasurer()) else { continue }
      pictures += 1
      #expect(unused(in: scene) == [], "\(name) \(number / count % 2 == 0 ? "swarm" : "storm") --seed \(seed)")
    }
    #expect(pictures > 0)
  }
}
