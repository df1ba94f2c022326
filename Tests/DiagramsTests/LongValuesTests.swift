import Facts
import Scenarios
import Scenes
import Simulator
import Testing
import Timelines

@testable import Diagrams

/// Commands as real clients have them: long, and alike but for a part.
struct LongValuesTests {
  private static let shapes = [
    "config/feature/checkout=release-2027-build-#", "/registry/pods/default/web-#/status=Running",
    "#f3a9c0d51e27b4486aa0c9=0123456789abcdef0123", "turn the flag of user # off in all of our shops",
    "設定設定設定設定設定設定設定#=有効有効有効有効有効有効", "aaaaaaaaaaaaaaaaaaaaaaaa#aaaaaaaaaaaaaaaaaaaaaaaa",
  ]

  @Test(arguments: 0..<30 as Range<UInt64>, [12, 16, 24])
  func `commands that differ are shortened differently`(seed: UInt64, limit: Int) {
    var random = Prng(seed: seed)
    let commands = Set(
      (0...random.draw(below: 40)).map { _ in
        Self.shapes[random.draw(below: Self.shapes.count)].replacing("#", with: "\(random.draw(below: 200))")
      })
    let values = LongValues(Array(commands))
    let short = commands.map { values.tamed($0, to: limit) }
    #expect(Set(short).count == commands.count, "\(short.sorted())")
    #expect(short.allSatisfy { $0.count <= limit && $0.contains("…") })
  }

  @Test(arguments: [130, 3_000])
  func `many keys that differ in the middle are told apart`(count: Int) {
    let keys = (0..<count).map { "config/service/\($0)/feature/enabled" }
    let values = LongValues(keys.map { $0 + "=1" })
    #expect(Set(keys.map { values.tamed($0, to: 12) }).count == count)
  }

  @Test func `in a longer text only keys and values are shortened`() {
    let values = LongValues(["config/feature/checkout=on"])
    #expect(values.abridged("acknowledges config/feature/checkout=on", toward: 20) == "acknowledges …out=on")
    #expect(values.abridged("config/feature/checkout=on", toward: 16) == "…checkout=on")
    #expect(values.abridged("config/feature/checkout=on", toward: 26) == "config/feature/checkout=on")
  }

  @Test(
    arguments: [
      ("raft", "space-time"), ("raft", "log-grid"), ("raft", "commands"), ("multi-paxos", "space-time"),
      ("paxos", "space-time"), ("paxos", "quorums"), ("pbft", "space-time"), ("store", "convergence"),
      ("quorum-store", "space-time"), ("quorum-store", "quorums"), ("quorum-store", "operations"),
    ], 0..<3 as Range<UInt64>)
  func `no figure has only what all values share`(kind: (protocol: String, figure: String), seed: UInt64) throws {
    let events = ["on", "off"].enumerated().map { index, value in
      "  - {at: \(400 + 60 * index)ms, propose: \"x=config/feature/checkout/variant/\(value)\", to: \(kind.protocol == "raft" ? "leader" : "A")}"
    }
    let yaml = ["protocol: \(kind.protocol)", "nodes: \(4 + seed)", "duration: 600ms", "events:"] + events
    let run = try Scenario(reading: yaml.joined(separator: "\n"), file: "s.yaml", name: "s").run(seed: seed)
    let scene = try Figure.named(kind.figure).scene(
      RunFacts(of: run, in: library), FigureOptions(), FixedTextMeasurer())
    let texts = scene.items.compactMap { if case .text(let text) = $0.shape { text.string } else { nil } }
    #expect((texts + [scene.description]).filter { $0.contains(/\bconf[a-z\/]*…/) } == [])
  }
}
