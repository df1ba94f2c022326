import Diagrams
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// Long runs on one axis: the routine is torn out, and nothing else.
struct TornComparisonTests {
  /// Two minutes, in whose middle the leader is down for a second.
  private func run(seed: UInt64, system: String) throws -> AlignedRun {
    let text = """
      protocol: \(system)
      nodes: \(5 + seed % 3 * 2)
      duration: \(100 + seed)s
      events: [{at: 50s, crash: leader}, {at: 51s, restart: stopped}]
      """
    return AlignedRun(try Scenario(reading: text, file: "s.yaml", name: "s").run(seed: seed))
  }

  @Test(arguments: ["raft", "viewstamped"], [UInt64(1), 2, 3])
  func `an outage of a second has a third of the axis in every form`(system: String, seed: UInt64) throws {
    let data = Trial.data(try [seed, seed + 9].map { try run(seed: $0, system: system) })
    for form in ComparisonFigure.Form.allCases {
      let scene = try Trial.scene(data, form)
      let outages = scene.items.compactMap { item -> Double? in
        guard item.tag.kind == .lane, item.tag.style == "down", case .stroke(let path, _) = item.shape,
          case .move(let from) = path.elements[0], case .line(let to) = path.elements[1]
        else { return nil }
        return (to - from).length
      }
      #expect(outages.count == 2 && outages.allSatisfy { $0 > 130 }, "\(form): \(outages)")
      #expect(scene.saysWhole("in the tear"))
      #expect(scene.lintFailures == [])
      Trial.check(scene, data, "\(form)")
    }
  }
}
