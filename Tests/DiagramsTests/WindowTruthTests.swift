import Diagrams
import Dialects
import Facts
import Scenes
import Testing
import Timelines

/// A window that begins or ends in the middle of things says nothing that is true only of another part of the run.
struct WindowTruthTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<8

  private func scene(_ figure: String, of run: Timeline, _ milliseconds: ClosedRange<Int64>) throws -> Scene {
    var options = FigureOptions()
    options.from = Instant(microseconds: 1_000 * milliseconds.lowerBound)
    options.to = Instant(microseconds: 1_000 * milliseconds.upperBound)
    return try Figure.named(figure).scene(RunFacts(of: run, in: library), options, FixedTextMeasurer())
  }

  private func run(of system: String, seed: UInt64, nodes: Int = 5, _ events: String...) throws -> Timeline {
    let list = events.map { "{\($0)}" }.joined(separator: ", ")
    return try run(written: "{protocol: \(system), nodes: \(nodes), duration: 2s, events: [\(list)]}", seed: seed)
  }

  @Test(arguments: seeds)
  func `a leader that wakes from a pause is not said to be elected`(seed: UInt64) throws {
    let run = try run(of: "zab-ensemble", seed: seed, "at: 400ms, pause: leader", "at: 1100ms, resume: stopped")
    #expect(try !scene("space-time", of: run, 1000...1300).title.contains("is elected"))
  }

  @Test(arguments: seeds)
  func `a leader that was cut off before the window is hollow in it`(seed: UInt64) throws {
    let run = try run(of: "raft", seed: seed, "at: 600ms, partition: [[leader, follower 1], [others]]")
    #expect(try scene("space-time", of: run, 1100...1900).saysWhole("cannot commit"))
  }

  @Test func `rivals of whom none reaches a majority split no vote`() throws {
    var seen = 0
    for seed in 0..<40 as Range<UInt64> {
      let run = try run(of: "raft", seed: seed, nodes: 6, "at: 0ms, partition: [[A, B, C], [D, E, F]]")
      let facts = RunFacts(of: run, in: library)
      guard let tie = facts.elections.first(where: { $0.outcome == .split }) else { continue }
      seen += 1
      let from = tie.start.microseconds / 1_000
      #expect(try !scene("space-time", of: run, (from - 20)...(from + 400)).saysWhole("split vote"), "seed \(seed)")
    }
    #expect(seen > 10)
  }

  @Test(arguments: seeds)
  func `an election that goes on is not counted as won or lost`(seed: UInt64) throws {
    let run = try run(of: "raft", seed: seed, nodes: 3, "at: 0ms, crash: B", "at: 0ms, crash: C")
    let stands = run.events.count { $0.kind == .state && $0.role == .candidate && $0.time.microseconds <= 1_000_000 }
    let scene = try scene("post-mortem", of: run, 0...1000)
    #expect(scene.saysWhole("\(stands - 1) of \(stands - 1)") && scene.saysWhole("one more still open"))
  }

  @Test(arguments: ["crdt-partition", "gossip-partition-heal"])
  func `replicas are not said to agree after a heal that the window does not reach`(name: String) throws {
    let run = try run(name, seed: 3)
    let heal = try #require(RunFacts(of: run, in: library).cuts.last).stretch.to.microseconds / 1_000
    #expect(try !scene("convergence", of: run, 0...(heal - 50)).title.contains("heal"))
  }

  @Test func `participants that prepared before the window are not said to be none`() throws {
    let run = try run("two-phase-commit", seed: 1)
    let first = try #require(run.events.first { $0.kind == .decide }).time.microseconds / 1_000
    #expect(try !scene("state-machine", of: run, (first - 1)...(first + 100)).title.contains("No nodes"))
  }

  @Test func `ballots are not counted where others are under way as the window begins`() throws {
    let run = try run("paxos-duelling", seed: 3, ["loss": "15%"])
    #expect(try scene("space-time", of: run, 40...130).title == "Ballot 5 decides y")
  }

  @Test func `an attempt before the window has no dot at its edge`() throws {
    let run = try run("pbft-primary-crash", seed: 4, ["loss": "10%"])
    let inside = run.events.count { $0.kind == .request && (300_000...800_000).contains($0.time.microseconds) }
    let scene = try scene("commands", of: run, 300...800)
    #expect(inside > 0 && scene.items.count { $0.tag.style == "asked" } == inside)
    // Only its first attempt, at a node that was down, had an answer.
    #expect(scene.saysWhole("no answer, asked four times"))
  }

  @Test func `operations say that their counts are not those of the window`() throws {
    let run = try run("quorum-store-stale", seed: 1)
    #expect(try scene("operations", of: run, 0...30).saysWhole("of which a part is drawn"))
  }

  @Test func `abandoned blocks are counted from the beginning of the window, and say so`() throws {
    let run = try run(written: "{protocol: nakamoto, nodes: 6, duration: 6s, network: {latency: 100ms..300ms}}")
    let scene = try scene("chain", of: run, 500...6000)
    #expect(scene.saysWhole("From 500 ms on, nodes abandon") && !scene.saysWhole("In all"))
  }
}
