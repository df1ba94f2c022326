import Facts
import Scenarios
import Telling
import Testing
import Timelines

/// What a comparison says of its runs.
struct ComparedRunsTests {
  private func run(_ name: String, _ settings: [Override] = [], seed: UInt64? = nil) throws -> AlignedRun {
    AlignedRun(try ScenarioCatalog.scenario(named: name).run(seed: seed, overrides: settings))
  }

  private func compared(_ runs: [AlignedRun]) -> ComparedRuns {
    ComparedRuns(runs, labels: runs.indices.map { "run \($0)" }, in: library)
  }

  private func headline(_ runs: [AlignedRun]) -> String { compared(runs).headline }

  @Test func `the headline says what was changed and what that did`() throws {
    let off = try run("raft-pre-vote", [Override("preVote", "off")])
    let on = try run("raft-pre-vote", [Override("preVote", "on")])
    #expect(headline([off, on]) == "With pre-vote on: one election instead of four")
    #expect(headline([on, off]) == "With pre-vote off: four elections instead of one")
    let other = try run("multi-paxos-leader-crash")
    #expect(headline([on, other]).hasPrefix("Raft and Multi-Paxos: "))
    #expect(headline([on, on]) == "run 0 and run 1: the same events at the same times")
  }

  @Test func `two leaders in one term come before any other number`() {
    let runs = [false, true].map { isDoubled in
      var timeline = Timeline(nodes: ["A", "B"])
      timeline.header.system = "raft"
      timeline.recordState(.leader, term: Term(1), at: .milliseconds(5), node: NodeID(0))
      timeline.recordState(.leader, term: Term(isDoubled ? 1 : 2), at: .milliseconds(50), node: NodeID(1))
      timeline.header.end = .milliseconds(100)
      return AlignedRun(timeline)
    }
    #expect(headline(runs) == "run 0 and run 1: no terms with two leaders against one")
  }

  @Test func `what runs share is said in whole clauses, and the sides of a cut are never torn`() throws {
    let runs = try [UInt64(7), 8].map { try run("raft-overwritten-entry", seed: $0) }
    let subtitles = runs.map { Caption(of: RunFacts(of: $0.timeline)).subtitle }
    #expect(subtitles[0] != subtitles[1] && subtitles.allSatisfy { $0.contains("{A} | {B, C, D, E}") })
    let subtitle = compared(runs).subtitle
    #expect(subtitle == "Raft, five nodes, one network cut.")
  }

  @Test func `runs that have little in common are outlined in one line`() throws {
    let runs = try ["two-phase-commit-blocked", "three-phase-commit-crash", "paxos-commit-crash"].map { try run($0) }
    #expect(
      compared(runs).subtitle
        == "Two-phase commit, Three-phase commit and Paxos Commit, three to five nodes; one crash in each run.")
    #expect(!compared(runs).haveOneCourse && compared(runs).method == "Only roles and faults are compared.")
  }

  @Test func `settings in which two scenarios of one system differ are told`() throws {
    let pair = try [run("gossip-push"), run("gossip-pull")]
    let settings = pair.map { run in run.timeline.header.settings.reduce(into: [:]) { $0[$1.key] = $1.value } }
    #expect(settings[0]["fanout"] == "2" && settings[1]["fanout"] == "1")
    #expect(compared(pair).subtitle.contains("Fanout: 2 and 1."))
    #expect(!compared([pair[0], pair[0]]).subtitle.contains("Fanout"))
  }

  @Test func `every number of the table is that of its run, and some differ`() throws {
    let runs = try [UInt64(1), 2, 3].map { try run("raft-minority-partition", seed: $0) }
    let compared = compared(runs)
    #expect(!compared.numbers.isEmpty)
    for number in compared.numbers {
      #expect(Set(number.words).count > 1, "\(number.name)")
      guard let measure = MeasureCatalog.measures.first(where: { $0.name == number.name.replacing(" ", with: "-") })
      else { continue }
      for (index, run) in runs.enumerated() {
        #expect(number.values[index] == measure.value(RunFacts(of: run.timeline, in: library)))
      }
    }
  }

  @Test func `the axis says what zero is`() throws {
    let runs = try [run("raft-election"), run("raft-election", seed: 8)]
    let subtitle = ComparedRuns(runs, labels: ["a", "b"], zero: "the first leader", in: library).subtitle
    #expect(subtitle.contains(" Time counts from the first leader."))
  }
}
