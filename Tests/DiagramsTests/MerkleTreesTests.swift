import Facts
import Scenes
import Testing

@testable import Diagrams

/// How the two trees of an exchange make do with less room.
struct MerkleTreesTests: SpaceTimeCases {
  @Test func `with less room the numbers go, then the keys and their rows, then the trees`() throws {
    let facts = RunFacts(of: try run("gossip-merkle", seed: 7), in: library)
    let exchange = try #require(facts.replication?.exchanges.first { !$0.keys.isEmpty })
    let shape = MerkleShape(exchange)
    var canvas = Canvas(theme: .light, measurer: FixedTextMeasurer())
    var (forms, gaps): ([[Bool]], [Double]) = ([], [])
    for width in stride(from: 600.0, to: 0, by: -10) {
      guard let columns = MerkleColumns(shape, exchange, from: 0, to: width, canvas) else { break }
      guard forms.last != [columns.hasNumbers, columns.hasKeys] else { continue }
      forms.append([columns.hasNumbers, columns.hasKeys])
      let trees = MerkleTrees(
        shape: shape, columns: columns, names: ["A", "B"], shown: ["A", "B"], exchange: exchange, width: width)
      // What is left between the trees, whose levels are 42 pixels apart, and their names.
      let rest = 2 * 42 * Double(shape.depth) + 60 + (columns.hasNumbers ? 8.5 : 3)
      gaps.append(trees.draw(from: 0, on: &canvas) - rest)
    }
    #expect(forms == [[true, true], [false, true], [false, false]])
    #expect(gaps == [77, 77, 44])
    #expect(MerkleColumns(shape, exchange, from: 0, to: 10, canvas) == nil)
  }
}
