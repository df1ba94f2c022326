import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// What is drawn of a broadcast does not make it seem another one.
struct BroadcastTests: SpaceTimeCases {
  @Test(arguments: 9918..<9924 as Range<UInt64>)
  func `the rounds of a leader are all trunks or all fans`(seed: UInt64) throws {
    let run = try run("raft-client-retry", seed: seed, ["nodes": "8"])
    let (from, to) = (Instant.milliseconds(570), Instant.milliseconds(862))
    let scene = try scene(run) { ($0.from, $0.to, $0.orientation) = (from, to, .right) }
    let rounds = Dictionary(grouping: run.events.filter { $0.kind == .send && $0.time > from + .milliseconds(5) }) {
      $0.time
    }
    let looks = rounds.values.filter { $0.count == 7 && $0[0].time < to - .milliseconds(20) }.compactMap {
      round -> Bool? in
      let numbers = Set(round.map { Int($0.message.index) })
      let pieces = boxes(in: scene) { $0.kind == .arrow && $0.message.map(numbers.contains) == true }
      guard run.message(round[0].message).messageClass == .append, !pieces.isEmpty else { return nil }
      return scene.items.contains { item in
        guard item.tag.kind == .arrow, item.tag.message.map(numbers.contains) == true,
          case .stroke(let path, _) = item.shape
        else { return false }
        return zip(path.elements, path.elements.dropFirst()).contains {
          if case (.move(let start), .line(let end)) = ($0, $1) { start.x == end.x } else { false }
        }
      }
    }
    #expect(Set(looks).count < 2, "\(looks)")
  }

  @Test
  func `a first round that is drawn to some lanes only has pale lines to the others, or says that it goes to all`()
    throws
  {
    let cut = ["at: 600ms, partition: [[leader], [others]]", "at: 1100ms, heal: all"]
    var (thinned, told) = (0, 0)
    for seed in 0..<24 as Range<UInt64> {
      let run = try ownRun(seed: seed, nodes: 7, seconds: 2, cut)
      let victory = try #require(run.events.last { $0.kind == .state && $0.role == .leader })
      let round = run.events.filter { $0.kind == .send && $0.time == victory.time }.map { Int($0.message.index) }
      let scene = try scene(run)
      guard (1...2).contains(drawn(in: scene).intersection(round).count) else { continue }
      thinned += 1
      let labels = words(in: scene) { $0.kind == .label && $0.message.map(round.contains) == true }
      if labels.contains(where: { $0.hasSuffix("to all") }) || !pale(in: scene).isDisjoint(with: round) { told += 1 }
    }
    #expect(thinned > 3 && told * 2 > thinned, "\(told) of \(thinned)")
  }
}
