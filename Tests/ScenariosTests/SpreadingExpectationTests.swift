import Testing
import Timelines

@testable import Scenarios

/// What is told when news or a suspicion do not reach everybody in time.
struct SpreadingExpectationTests {
  private func found(_ text: String, in run: Timeline) throws -> String? {
    run.check(try Expectation.reading(text, nodes: run.nodes))?.found
  }

  /// The first of four nodes learn x at these milliseconds.
  private func news(at times: [Int64], isQuiet: Bool = false) -> Timeline {
    var run = Timeline(nodes: ["A", "B", "C", "7"])
    let item = run.intern("x")
    for (node, time) in times.enumerated() { run.recordLearn(item, at: .milliseconds(time), node: NodeID(node)) }
    run.header.end = .milliseconds(100)
    run.header.isQuiet = isQuiet
    return run
  }

  static let late: [(times: [Int64], isQuiet: Bool, told: String?)] = [
    ([1, 2, 3, 10], false, nil), ([], false, "no node has learned anything"),
    ([1, 2, 3], false, "node 7 does not know x, nor by the end of the run"),
    ([1, 2], true, "2 of 4 nodes do not know x, and never will"),
    ([1, 2, 30], false, "2 of 4 nodes do not know x; 1 of them does not by the end of the run"),
    ([1, 20], false, "3 of 4 nodes do not know x; 2 of them do not by the end of the run"),
    ([1, 20], true, "3 of 4 nodes do not know x; 2 of them never will"),
    ([1, 2, 30, 40], false, "2 of 4 nodes do not know x; all know at \(Instant.milliseconds(40))"),
  ]

  @Test(arguments: late)
  func `who is late is counted, and who never learns`(times: [Int64], isQuiet: Bool, told: String?) throws {
    #expect(try found("everyone knows within 10ms", in: news(at: times, isQuiet: isQuiet)) == told)
  }

  @Test func `a residue may be just its bound`() throws {
    let run = news(at: [1, 2, 3])
    #expect(try found("residue at most 25%", in: run) == nil)
    #expect(try found("residue at least 25%", in: run) == nil)
    #expect(try found("residue at most 24%", in: run) == "1 of 4 nodes do not know")
    #expect(try found("residue at least 26%", in: run) == "1 of 4 nodes do not know")
  }

  @Test func `a suspect is detected in time by the one who is named, or else by all others`() throws {
    var run = Timeline(nodes: ["A", "B", "C"])
    run.recordDetect(NodeID(1), reason: "two faces", at: .milliseconds(10), node: NodeID(0))
    run.header.end = .milliseconds(100)
    #expect(try found("B is detected by A within 10ms", in: run) == nil)
    let late = "A has not detected B; it does at \(Instant.milliseconds(10))"
    #expect(try found("B is detected by A within 9ms", in: run) == late)
    #expect(try found("B is detected by C", in: run) == "C has not detected B")
    #expect(try found("C is detected by A", in: run) == "A has not detected C")
    #expect(try found("B is detected", in: run) == "C has not detected B")
    run.recordDetect(NodeID(1), reason: "two faces", at: .milliseconds(20), node: NodeID(2))
    #expect(try found("B is detected", in: run) == nil)
    #expect(try found("nobody is accused", in: run) == "A accuses B: two faces")
    #expect(try found("no honest node is accused", in: run) == "A accuses B: two faces")
  }
}
