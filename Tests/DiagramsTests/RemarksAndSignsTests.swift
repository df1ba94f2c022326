import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// What a headline or a remark tells is there to be seen, and is told once.
struct RemarksAndSignsTests: SpaceTimeCases {
  private func remarks(on run: Timeline) -> [String] {
    Caption(of: RunFacts(of: run, in: library)).callouts.map(\.text.plain)
  }

  @Test(arguments: 4...7)
  func `no remark of a story points into a fold`(nodes: Int) throws {
    let run = try run("raft-disk-faults", seed: UInt64(nodes), ["nodes": "\(nodes)"])
    let scene = try scene(run) { ($0.orientation, $0.width) = (.down, 600) }
    let (discs, folds) = (boxes(in: scene) { $0.kind == .callout }, boxes(in: scene) { $0.kind == .fold })
    #expect(discs.count > 4 && !folds.isEmpty)
    #expect(!discs.contains { disc in folds.contains { $0.minY + 4 < disc.center.y && disc.center.y < $0.maxY - 4 } })
  }

  @Test(arguments: 5...9)
  func `remarks of one instant have one number`(nodes: Int) throws {
    let run = try run("generals-four", seed: UInt64(nodes), ["nodes": "\(nodes)"])
    let callouts = Caption(of: RunFacts(of: run, in: library)).callouts
    let numbers = try words(in: scene(run) { $0.orientation = .right }) { $0.kind == .calloutDigit }.compactMap {
      Int($0)
    }
    let instants = Set(callouts.map(\.at)).count
    #expect(instants < callouts.count && numbers.max() == instants)
  }

  @Test(arguments: 5...9)
  func `an abort does not look like a commit, and the broken rule is told once`(nodes: Int) throws {
    let run = try run("three-phase-commit-partition", seed: 8_707, ["nodes": "\(nodes)"])
    let legend = try words(in: scene(run)) { $0.kind == .legendText }
    let broken = run.events.count { $0.kind == .violation }
    #expect(Set(legend).isSuperset(of: broken > 0 ? ["decided commit", "decided abort"] : ["decided"]))
    #expect(remarks(on: run).count { $0.hasPrefix("Broken") } == min(broken, 1))
    #expect(nodes != 7 || broken == 5)
  }

  @Test(arguments: 5...9)
  func `an answer in an enlargement has its question`(nodes: Int) throws {
    for seed in 25_320..<25_324 as Range<UInt64> {
      let run = try run("raft-witness", seed: seed, ["nodes": "\(nodes)"])
      let lines = try drawn(in: scene(run))
      let ends = run.events.filter { $0.isMessage && lines.contains(Int($0.message.index)) }
      for send in ends where send.kind == .send && [.yes, .no, .ok].contains(run.message(send.message).messageClass) {
        #expect(ends.contains { $0.kind == .receive && $0.node == send.node && $0.time == send.time }, "seed \(seed)")
      }
    }
  }

  @Test func `the slow node of the headline has a remark, in place of one more quick one`() throws {
    let remarks = remarks(on: try run("phi-accrual", seed: 3_919, ["nodes": "9"]))
    #expect(remarks.filter { $0.contains("suspects") }.map(\.first) == ["H", "C"])
    #expect(remarks.filter { $0.contains("learns") }.map(\.first) == ["D", "C"])
  }

  @Test(arguments: 4...7)
  func `what comes of a lie is told when the last honest node decides`(nodes: Int) throws {
    let run = try run("reliable-broadcast-liar", seed: 3, ["nodes": "\(nodes)"])
    let honest = run.events.filter { $0.kind == .decide && run.name($0.node) != "A" }
    let told = Caption(of: RunFacts(of: run, in: library)).callouts.first { $0.text.plain.hasPrefix("All honest") }
    #expect(told?.at == (honest.count == nodes - 1 ? honest.last?.time : nil))
    #expect(nodes != 6 || told != nil)
  }

  @Test(arguments: 0..<4 as Range<UInt64>)
  func `the phases of PBFT and the majority of a general are counted`(seed: UInt64) throws {
    let phases = remarks(on: try run("pbft", seed: seed, ["nodes": "7"]))
    // With f = 2 it takes four prepares and five commits; a node's own count, but the primary sends no prepare.
    #expect(
      phases.contains {
        $0.contains("has “prepare” from \($0.first == "A" ? "four others" : "four of seven, itself included")")
      })
    #expect(phases.contains { $0.hasSuffix("has “commit” from five of seven, itself included.") })
    let tally = remarks(on: try run("generals-four", seed: seed, ["nodes": "7"]))
    #expect(tally.contains { $0.hasSuffix("has heard from six others: five say attack, one retreat.") })
  }

  @Test func `who holds a lock needs no majority`() throws {
    let remarks = remarks(on: try run("kubernetes-lease", seed: 16))
    #expect(remarks.contains { $0.contains("steps down") } && !remarks.contains { $0.contains("majority") })
  }
}
