import Diagrams
import Foundation
import Scenarios
import Scenes
import Testing
import Timelines

/// Tilt, labels and overlaps of stories that nobody chose, measured in their scenes.
struct StoryMeasureTests: SpaceTimeCases {
  private static let scenarios = [
    "raft-election", "raft-split-vote", "raft-lost-vote", "raft-leader-crash", "raft-failover", "raft-replication",
    "raft-client-retry", "raft-transfer", "paxos-basic", "paxos-duelling", "multi-paxos-failover",
    "multi-paxos-leader-crash", "two-phase-commit",
  ]

  private struct Measures {
    var call: String
    var messages: Int
    /// Degrees, of the median message.
    var tilt: Double
    /// Per cent of the fan-outs, single messages among them.
    var labelled: Double
    /// Fan-outs of several lines without words.
    var silent: Int
    var overlaps: Int
  }

  private func measures(of scene: Scene, _ run: Timeline, call: String) -> Measures {
    var tilts: [Int: Double] = [:]
    for item in scene.items where item.tag.kind == .arrow {
      guard case .stroke(let path, _) = item.shape, let box = path.bounds, box.width > 8 else { continue }
      tilts[item.tag.message ?? 0] = atan(box.height / box.width) * 180 / .pi
    }
    let named = Set(texts(in: scene) { $0.kind == .label }.compactMap(\.tag.message))
    let sends = run.events.filter { $0.kind == .send && tilts[Int($0.message.index)] != nil }
    let fans = Dictionary(grouping: sends) {
      "\($0.node.index) \($0.time.microseconds) \(run.message($0.message).messageClass)"
    }
    let results = scene.lint().results
    return Measures(
      call: call, messages: scene.messages.drawn, tilt: median(Array(tilts.values)),
      labelled: results.first { $0.check == .labelShare }?.measure("fan-outs %") ?? 0,
      silent: fans.values.count { $0.count > 1 && !$0.contains { named.contains(Int($0.message.index)) } },
      overlaps: results.first { $0.check == .labelOverlap }?.offenders.count ?? 0)
  }

  private func median(_ values: [Double]) -> Double { values.isEmpty ? 0 : values.sorted()[values.count / 2] }

  /// WORLDLINE_STORIES=500 draws that many runs of three to nine nodes, and prints what was measured.
  @Test func `stories of 25 messages and more fall at 15 to 25 degrees, broadcasts have words, and none overlap`()
    throws
  {
    var stories: [Measures] = []
    for number in 0..<LegibilityTests.number("WORLDLINE_STORIES", otherwise: 26) {
      let (name, nodes) = (Self.scenarios[number % Self.scenarios.count], 3 + number % 7)
      let seed = RandomRunLegibilityTests.seed(number) % 10_000
      // Some scenarios name more nodes than three.
      guard let run = try? run(name, seed: seed, ["nodes": "\(nodes)"]) else { continue }
      let scene = try scene(run)
      if runsDown(scene) {
        stories.append(measures(of: scene, run, call: "\(name) --set nodes=\(nodes) --seed \(seed)"))
      }
    }
    let long = stories.filter { $0.messages >= 25 }
    if getenv("WORLDLINE_STORIES") != nil {
      print(
        summary("25 messages and more", long), summary("fewer", stories.filter { $0.messages < 25 }), separator: "\n")
    }
    #expect(!long.isEmpty)
    for story in long { #expect((14.5...26).contains(story.tilt), "\(story)") }
    for story in stories { #expect(story.overlaps == 0, "\(story)") }
    // Among three or four nodes, where every message is drawn, one story in fifty may find no room on one broadcast.
    let silent = stories.filter { $0.silent > 0 }
    #expect(silent.count * 50 <= stories.count, "\(silent)")
  }

  private func summary(_ name: String, _ stories: [Measures]) -> String {
    let share = stories.reduce(0) { $0 + $1.labelled } / Double(max(stories.count, 1))
    return "\(name): \(stories.count) stories, median tilt \(Int(median(stories.map(\.tilt)).rounded()))°, "
      + "\(stories.count { $0.tilt.rounded() > 25 }) steeper than 25°, \(Int(share.rounded())) % of fan-outs labelled, "
      + "\(stories.count { $0.silent > 0 }) with a broadcast without words, \(stories.reduce(0) { $0 + $1.overlaps }) overlaps"
  }
}
