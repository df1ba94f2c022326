import Dialects
import Testing
import Timelines

@testable import Facts

/// Where stretches begin and end: of complaints, of leads, of quorums and of groups.
struct StretchFactsTests {
  private func facts(_ teller: Teller) -> RunFacts { RunFacts(of: teller.timeline(), in: library) }

  /// First and last milliseconds.
  private func ends(_ stretches: [Stretch]) -> [[Int64]] {
    stretches.map { [$0.from.microseconds / 1_000, $0.to.microseconds / 1_000] }
  }

  @Test func `complaints less than five seconds apart are one hindrance, counted from the beginning on`() {
    var tracker = HindranceTracker(from: .milliseconds(1_000))
    for at in [0, 1_000, 5_999, 10_999] as [Int64] {
      let refuses = tracker.absorb(code: "slow-disk", at: .milliseconds(at), node: NodeID(0))
      #expect(refuses == nil)
    }
    let found = tracker.finish(at: .milliseconds(20_000))
    #expect(ends(found.map(\.stretch)) == [[0, 5_999], [10_999, 10_999]])
    #expect(found.map(\.count) == [2, 1])
  }

  @Test func `writes are refused until they are taken again`() {
    var tracker = HindranceTracker(from: .zero)
    let notes: [(String, Int64)] = [
      ("refuses-writes", 0), ("refuses-writes", 9_000), ("takes-writes", 9_500), ("takes-writes", 9_600),
      ("refuses-writes", 9_700),
    ]
    let answers = notes.map { tracker.absorb(code: $0, at: .milliseconds($1), node: NodeID(0)) }
    #expect(answers == [true, true, false, nil, true])
    let found = tracker.finish(at: .milliseconds(20_000))
    #expect(ends(found.map(\.stretch)) == [[0, 9_500], [9_700, 20_000]])
    #expect(found.map(\.stretch.isOpen) == [false, true])
    #expect(found.map(\.count) == [2, 1])
  }

  @Test func `a lead is awake between its pauses`() {
    var teller = Teller(["A", "B"])
    teller.state(10, "A", .leader, 1)
    for (from, to) in [(10, 20), (50, 60), (90, 100)] as [(Int64, Int64)] {
      teller.fault(from, "A", .pause)
      teller.fault(to, "A", .resume)
    }
    teller.end = 100
    let awake = facts(teller).leadershipsAwake.map(\.stretch)
    #expect(ends(awake) == [[20, 50], [60, 90]])
    #expect(awake.map(\.isOpen) == [false, false])
  }

  @Test func `two lead together for as long as they do, whoever joins them`() {
    var teller = Teller(["A", "B", "C"])
    teller.state(10, "A", .leader, 1)
    teller.state(20, "B", .leader, 1)
    teller.state(30, "C", .leader, 2)
    teller.state(40, "C", .follower, 2)
    teller.end = 100
    let run = facts(teller)
    #expect(ends(run.overlaps.map(\.stretch)) == [[20, 30], [30, 40], [40, 100]])
    #expect(run.overlaps.map(\.stretch.isOpen) == [false, false, true])
    #expect(Episodes(of: run).sharedLeads.first?.stretch == Stretch(from: .milliseconds(20), to: run.end, isOpen: true))
    #expect(run.doublyLedTerms == [DoublyLedTerm(term: Term(1), leaders: [NodeID(0), NodeID(1)])])
  }

  @Test func `a majority is out of reach while a cut and a crash last together`() {
    var teller = Teller(["A", "B", "C"])
    teller.state(0, "A", .leader, 1)
    teller.cut([["A", "B"], ["C"]], from: 10, to: 50)
    teller.fault(30, "B", .crash)
    teller.fault(70, "B", .restart)
    teller.end = 100
    let run = facts(teller)
    #expect(ends(run.quorate) == [[0, 30], [50, 100]])
    #expect(run.lostMajority.map { ends([$0.longest.stretch]) } == [[30, 50]])
    #expect(
      ([9, 10, 30, 50, 70] as [Int64]).map { run.reach(of: NodeID(0), at: .milliseconds($0)).count } == [3, 2, 1, 2, 3])
  }

  @Test func `from another zero, what was over is left out and what goes on is counted from there`() {
    var teller = Teller(["A", "B", "C"])
    teller.state(10, "A", .leader, 1)
    teller.state(50, "A", .follower, 1)
    teller.timeout(50, "B", into: 2)
    teller.state(70, "B", .leader, 2)
    teller.heartbeat(1, "A", "B", 49, 55)
    teller.ask(2, "B", "C", 50, 55)
    teller.request(49, "A", 1, "x")
    teller.request(50, "A", 2, "y")
    teller.end = 100
    let since = facts(teller).since(.milliseconds(50))
    #expect(ends(since.leaderships.map(\.stretch)) == [[20, 50]])
    #expect(ends(since.leaderless) == [[0, 20]])
    #expect(
      [since.elections.count, since.requests.count, since.messages.sent, since.messages.received] == [1, 1, 1, 1])
  }

  @Test func `a group stalls from when its leader has half of the voters until it has more`() {
    var timeline = Timeline(nodes: ["A", "B", "C", "D"])
    let group = timeline.intern("r1")
    for node in 0..<4 {
      timeline.recordState(node == 0 ? .leader : .follower, term: Term(1), at: .zero, node: NodeID(node))
      timeline.setGroupOfLastEvent(group)
    }
    timeline.recordFault(.pause, at: .milliseconds(10), node: NodeID(1))
    timeline.recordFault(.crash, at: .milliseconds(20), node: NodeID(2))
    timeline.recordFault(.resume, at: .milliseconds(30), node: NodeID(1))
    timeline.recordState(.candidate, term: Term(2), at: .milliseconds(40), node: NodeID(3))
    timeline.setGroupOfLastEvent(group)
    var tracker = GroupTracker(timeline, .plain)
    for (index, event) in timeline.events.enumerated() { tracker.absorb(event, index) }
    let history = tracker.finish(at: .milliseconds(50))
    #expect(ends(history.reigns.map(\.stretch)) == [[0, 20], [30, 40]])
    #expect(ends(history.stalls.map(\.stretch)) == [[20, 30], [40, 50]])
    #expect(history.stalls.map(\.after) == [NodeID(0), nil])
    #expect(ends(history.spells.map(\.stretch)) == [[0, 50], [0, 50], [0, 20], [0, 40], [40, 50]])
  }

  @Test func `a key is apart from its first write until the last replica has it`() throws {
    var timeline = Timeline(nodes: ["A", "B"])
    let key = timeline.intern("x")
    for (version, function) in [(1, "write"), (2, "delete")] {
      let at = Int64(100 * version)
      timeline.recordRequest(function, number: version, function: function, at: .milliseconds(at), node: NodeID(0))
      timeline.recordLearn(key, version: version, at: .milliseconds(at), node: NodeID(0))
      timeline.recordLearn(key, version: version, at: .milliseconds(at + 10), node: NodeID(1))
    }
    timeline.header.end = .milliseconds(300)
    let history = try #require(KeyHistory.all(in: RunFacts(of: timeline)).first)
    #expect(ends(history.apart) == [[100, 110], [200, 210]])
    #expect(ends(history.contents.map(\.held)) == [[0, 110], [100, 210], [200, 300]])
    #expect(history.changes[0]?.map(\.cause) == [.write, .deletion])
    #expect(history.changes[1]?.map(\.cause) == [.heard, .heard])
  }

  @Test func `without a leader the reference is the log with the newest term, the longest, the first`() {
    let cases: [(terms: [[Int]], reference: Int)] = [
      ([[1, 1, 1], [2]], 1), ([[1], [1, 1]], 1), ([[1], [1]], 0), ([[], [1]], 1), ([[2], []], 0),
    ]
    for (terms, reference) in cases {
      var teller = Teller(["A", "B"])
      for (node, log) in zip(["A", "B"], terms) {
        for (place, term) in log.enumerated() { teller.entry(1, node, .append, place + 1, term: term) }
      }
      #expect(facts(teller).logs(at: .milliseconds(1)).reference == NodeID(reference), "\(terms)")
    }
  }
}
