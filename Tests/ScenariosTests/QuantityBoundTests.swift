import Simulator
import Testing
import Timelines

@testable import Scenarios

/// The least and the most that files may say, and how errors tell large numbers.
struct QuantityBoundTests {
  @Test func `counts go up to a million`() {
    #expect(["0", "1000000", "1000001", "1.5"].map(wholeNumber) == [0, 1_000_000, nil, nil])
    #expect(["0th", "1st", "1000000th", "1000001st"].map(ordinalNumber) == [nil, 1, 1_000_000, nil])
    #expect([10, 11, 13, 14, 21, 112].map(ordinal) == ["10th", "11th", "13th", "14th", "21st", "112th"])
    let times: [Int64?] = ["0/s", "1/s", "1000000/s", "1000001/s"].map { sending($0)?.microseconds }
    #expect(times == [nil, 1_000_000, 1, nil])
    #expect(rate(Elapsed(microseconds: 1)) == "1000000/s")
  }

  @Test(arguments: [
    "pareto 1ms 0.001", "pareto 1ms 100.000", "lognormal 2ms 0.050", "measured 1ms", "2ms + exponential 1ms",
    "0.0001% 1ms | 99.9999% 2ms",
  ])
  func `a delay is written as it was read`(written: String) throws {
    #expect(text(try #require(Delay(reading: written))) == written)
  }

  @Test(arguments: [
    "pareto 1ms 0", "pareto 1ms 100.001", "pareto 1ms 1.0001", "measured", "measured 1ms x", "0% 1ms | 100% 2ms",
    "50% 1ms | 49.9999% 2ms", "50% 1ms | 50.0001% 2ms",
  ])
  func `shapes beyond their bounds and shares that are none or no whole are refused`(written: String) {
    #expect(Delay(reading: written) == nil)
  }

  @Test func `a number of nodes has no fraction`() {
    #expect(throws: ScenarioError.self) {
      try Scenario(reading: "protocol: raft\nnodes: 2.5\nduration: 1s", file: "s", name: "s")
    }
  }

  @Test(arguments: [
    (999_999, "999999 events,"), (1_000_000, "1 million events,"), (19_999_999, "19 million events,"),
    (20_000_000, "20 million events (about 1 GB),"), (30_000_000, "30 million events (about 2 GB),"),
    (400_000_000, "400 million events (about 20 GB),"),
  ])
  func `too many events are told in millions and gigabytes`(count: Int, told: String) {
    let error = ScenarioError.tooManyEvents(about: count, limit: 10, until: .milliseconds(5))
    #expect(error.description.contains("has about \(told) more than the 10 that"))
    #expect(error.description.contains("--events \(count),"))
  }

  @Test func `a run that was stopped is offered twice its limit`() {
    let error = ScenarioError.tooManyEvents(about: nil, limit: 10, until: .milliseconds(5))
    #expect(error.description.contains("--events 20,"))
  }

  @Test func `an error names 26 nodes, and eight of more`() {
    func told(_ count: Int) -> String {
      ScenarioError.unknownNode(found: "X", by: "it", nodes: (1...count).map { "\($0)" }).description
    }
    #expect(told(26).hasSuffix("24, 25, 26"))
    #expect(told(27) == "it names node 'X', but the nodes are 1, 2, 3, 4, 5, 6, 7, 8 and 19 more")
  }
}
