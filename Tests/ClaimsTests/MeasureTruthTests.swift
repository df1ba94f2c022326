import Facts
import Protocols
import Scenarios
import Testing
import Timelines

/// The measures by which runs are swept and compared, held against the lines of the run.
struct MeasureTruthTests {
  private static let seeds: Range<UInt64> = 0..<24
  private static let ofNews: Set<String> = [
    "coverage", "last-arrival", "last-node", "mean-arrival", "nodes-left-out", "time-to-all", "updates-sent", "waste",
  ]

  @Test(arguments: TruthTests.protocols, ["swarm", "storm"])
  func `every measure is that of the run`(name: String, kind: String) throws {
    let measures = (MeasureCatalog.measures + MeasureCatalog.ofComparisons).filter {
      !NaiveMeasures.unjudged.contains($0.name)
    }
    for seed in Self.seeds {
      let told = try Told("\(name)-\(kind)", seed: seed)
      for measure in measures {
        let count = try #require(NaiveMeasures.byName[measure.name], "nobody counts \(measure.name)")
        // What a node of the quorum store or of CASPaxos learns is its own copy of a key, and no news for all.
        let isVoid = ["quorum-store", "caspaxos"].contains(name) && Self.ofNews.contains(measure.name)
        let expected: Int? = isVoid ? nil : count(told.run)
        #expect(measure.value(told.facts).map(Int.init) == expected, "\(told.command): \(measure.name)")
      }
    }
  }

  @Test func `lost writes are those that were given up and that nobody holds`() throws {
    let measure = try #require(MeasureCatalog.measures.first { $0.name == "lost-writes" })
    let storm = try ScenarioCatalog.scenario(named: "store-storm")
    var (judged, lost) = (0, 0)
    for seed in 1...400 as ClosedRange<UInt64> {
      let timeline = try storm.run(seed: seed, overrides: [Override("conflicts", "lastWriterWins")])
      guard let count = NaiveMeasures.lostWrites(in: try NaiveRun(file: timeline.written())) else { continue }
      let told = measure.value(RunFacts(of: timeline, in: ProtocolCatalog.dialects))
      #expect(told.map(Int.init) == count, "seed \(seed)")
      (judged, lost) = (judged + 1, lost + count)
    }
    #expect(judged > 40 && lost > 4, "\(lost) in \(judged) runs")
  }
}
