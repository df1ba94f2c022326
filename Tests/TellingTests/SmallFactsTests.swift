import Dialects
import Testing
import Timelines

@testable import Facts

/// Counts, shares and orders, on inputs that are small enough to be worked out by hand.
struct SmallFactsTests {
  private let a = NodeID(0)
  private let b = NodeID(1)
  private let c = NodeID(2)

  private func facts(_ teller: Teller) -> RunFacts { RunFacts(of: teller.timeline(), in: library) }

  private func shares(_ lengths: [Int64]) -> StateShares? {
    StateShares(of: [StateHistory.Stay(node: a, lengths: lengths.map { Elapsed(microseconds: $0) })])
  }

  @Test func `shares add up to 100, and the least that is there at all is marked as tiny`() throws {
    let thirds = try #require(shares([1, 1, 1]))
    #expect(thirds.percents == [34, 33, 33, 0, 0, 0])
    #expect(!thirds.isTiny.contains(true))
    let skewed = try #require(shares([1, 10, 989]))
    #expect(skewed.percents == [0, 1, 99, 0, 0, 0])
    #expect(skewed.isTiny == [true, false, false, false, false, false])
    #expect(shares([1])?.fractions == [1, 0, 0, 0])
    #expect(shares([0]) == nil)
  }

  @Test func `values are in order only if each is beyond the one before`() {
    let cases: [([String], Variation.Order?)] = [
      (["1ms..2ms", "1ms..3ms"], .wider), (["1ms..2ms", "2ms..3ms"], .longer), (["1ms..3ms", "2ms..3ms"], nil),
      (["1ms..2ms", "1ms..2ms"], nil), (["1ms..2ms", "1ms..3ms", "2ms..4ms"], nil),
      (["1ms..1ms", "2ms..2ms"], .longer),
      (["3", "5"], .larger), (["3", "3"], nil), (["5", "3"], nil), (["3"], nil), (["on", "off"], nil),
      (["999us", "1ms", "1001us"], .longer), (["999999us", "1s", "1000001us"], .longer),
      (["59999999us", "1min", "60000001us"], .longer), (["3599999999us", "1h", "3600000001us"], .longer),
    ]
    for (values, order) in cases { #expect(Variation("key", values).order == order, "\(values)") }
  }

  @Test func `traffic is added up count by count`() {
    var traffic = SpreadTraffic()
    (traffic.sent, traffic.useful, traffic.updates, traffic.repeated) = (30, 2, 3, 4)
    (traffic.unheeded, traffic.duplicated, traffic.asks, traffic.lost[0]) = (5, 6, 7, 8)
    var sum = traffic
    sum += traffic
    #expect([sum.sent, sum.useful, sum.updates, sum.repeated] == [60, 4, 6, 8])
    #expect([sum.unheeded, sum.duplicated, sum.asks, sum.lostInAll] == [10, 12, 14, 16])
    #expect([sum.arrived, sum.ended, sum.unreceived] == [28, 44, 28])
  }

  @Test func `over many rounds of pulling no chance is lost, and all are expected to know`() {
    let theory = SpreadTheory(nodes: 400, fanout: 1, pushes: false, pulls: true, contactsDiffer: false)
    let expected = theory.expected(rounds: 50)
    // Each of 399 asks the source with a chance of one in 399.
    #expect(abs(expected[1] - 2) < 1e-6)
    #expect(abs(expected[50] - 400) < 1e-3)
  }

  @Test func `an item has the version and the value that its first holder stated`() {
    var timeline = Timeline(nodes: ["A", "B"])
    let (item, first, second) = (timeline.intern("x"), timeline.intern("red"), timeline.intern("blue"))
    timeline.recordLearn(item, version: 3, value: first, at: .milliseconds(1), node: a)
    timeline.recordLearn(item, version: 4, value: second, at: .milliseconds(2), node: b)
    let spread = RunFacts(of: timeline).spreads.first
    #expect(spread?.version == 3)
    #expect(spread?.value == first)
  }

  @Test func `a key holds the values that are kept side by side, and otherwise what was learned`() {
    for (kept, held) in [(["p", "q"], ["p", "q"]), (["p"], ["learned"])] {
      var timeline = Timeline(nodes: ["A", "B"])
      let (key, value) = (timeline.intern("x"), timeline.intern("learned"))
      let (here, arrived) = (timeline.intern("p"), timeline.intern("q"))
      let writes = ConcurrentWrites(here: [here], arrived: [arrived], kept: kept.map { timeline.intern($0) })
      timeline.recordLearn(key, version: 1, value: value, at: .milliseconds(1), node: a)
      timeline.recordNote("conflict", key: "x", writes: writes, at: .milliseconds(1), node: a)
      let values = KeyHistory.all(in: RunFacts(of: timeline)).first?.contents.last?.values
      #expect(values?.map { timeline.text($0) } == held)
    }
  }

  @Test func `messages among some nodes are counted from the first instant to the last, both included`() {
    var teller = Teller(["A", "B", "C"])
    teller.heartbeat(1, "A", "B", 5, 10)
    teller.heartbeat(1, "A", "B", 10, 20)
    teller.heartbeat(1, "A", "C", 12, 14)
    teller.heartbeat(1, "B", "A", 20, 21)
    let counts = facts(teller).seen(from: .milliseconds(10), to: .milliseconds(20)).told(of: [a, b]).messages
    #expect([counts.sent, counts.received, counts.unsent, counts.unreceived] == [2, 2, 0, 1])
  }

  @Test(arguments: [EventKind.crash, .stop, .pause])
  func `a silence ends when the follower falls`(fault: EventKind) {
    var teller = Teller(["A", "B"])
    teller.state(10, "A", .follower, 1)
    teller.heartbeat(1, "B", "A", 20, 30, lost: .loss)
    teller.fault(70, "A", fault)
    teller.end = 500
    let silence = Silence(node: a, stretch: Stretch(from: .milliseconds(10), to: .milliseconds(70)))
    #expect(facts(teller).longestSilence == silence)
  }

  @Test func `the highest term is neither the first nor the last`() {
    var teller = Teller(["A", "B", "C"])
    teller.state(0, "A", .follower, 1)
    teller.state(1, "B", .follower, 5)
    teller.state(2, "C", .follower, 3)
    #expect(facts(teller).highestTerm == Term(5))
  }

  @Test func `a time without writes that began before the part that is seen is marked as earlier`() {
    let whole = RunFacts(of: Stories.splitVote(), in: library)
    #expect(whole.unwritable.map(\.isEarlier) == [false])
    let part = whole.seen(from: .milliseconds(100), to: .milliseconds(200)).unwritable
    #expect(part.map(\.isEarlier) == [true])
    #expect(part.map(\.isLater) == [true])
    #expect(part.map(\.isStartUp) == [true])
  }

  @Test func `what a node commits, it commits from its first entry on, though another has committed otherwise`() {
    var teller = Teller(["A", "B"])
    for (at, node, first) in [(10, "A", "x"), (20, "B", "y")] as [(Int64, String, String)] {
      teller.entry(at, node, .append, 1, term: 1, first)
      teller.entry(at, node, .append, 2, term: 1, "z")
      teller.entry(at + 1, node, .commit, 2, term: 1)
    }
    teller.entry(30, "A", .append, 3, term: 1, "late")
    #expect(facts(teller).uncommitted.map(\.index) == [3])
  }

  @Test func `voters are fixed until they change or a learner holds a log`() {
    var run = facts(Teller(["A", "B", "C"]))
    run.memberships = [MembershipChange(at: .zero, voters: [a, b, c], learners: [])]
    #expect(run.hasFixedVoters)
    run.memberships.append(MembershipChange(at: .milliseconds(5), voters: [a, b], learners: []))
    #expect(!run.hasFixedVoters)
    run.memberships = [MembershipChange(at: .zero, voters: [a, b], learners: [c])]
    #expect(!run.hasFixedVoters)
  }

  @Test func `a liar without an occasion is known of the whole run, where it is shown`() {
    var timeline = Timeline(nodes: ["A", "B", "C"])
    timeline.header.settings = [Header.Parameter(key: "lies", value: "A: equivocate, C: forge")]
    timeline.header.end = .milliseconds(100)
    let run = RunFacts(of: timeline)
    #expect(run.idleLiars.map(\.node) == [a, c])
    #expect(run.told(of: [a, b]).idleLiars.map(\.node) == [a])
    #expect(run.seen(from: .zero, to: .milliseconds(50)).idleLiars.isEmpty)
  }

  @Test func `of a liar's messages those are counted as refused that were falsified and refused`() {
    var timeline = Timeline(nodes: ["A", "B"])
    let honest = timeline.recordSend(at: .zero, from: a, to: b, type: "order", class: .append)
    timeline.recordDrop(honest, at: .milliseconds(1), cause: .refused)
    var lie = timeline.message(honest)
    lie.lie = Lie.allCases[0]
    for (at, cause) in [(10, .refused), (20, .loss), (30, .refused)] as [(Int64, DropCause)] {
      let sent = timeline.recordSend(lie, at: .milliseconds(at))
      timeline.recordDrop(sent, at: .milliseconds(at + 1), cause: cause)
    }
    let liars = RunFacts(of: timeline).liars
    #expect(liars.map(\.total) == [3])
    #expect(liars.map(\.refused) == [2])
  }

  @Test func `groups are ordered by their numbers, and then by their names`() {
    var timeline = Timeline(nodes: ["A", "B"])
    for name in ["r10", "s2", "r9", "r2"] {
      let group = timeline.intern(name)
      timeline.recordState(.leader, term: Term(1), at: .milliseconds(1), node: a)
      timeline.setGroupOfLastEvent(group)
    }
    var tracker = GroupTracker(timeline, .plain)
    for (index, event) in timeline.events.enumerated() { tracker.absorb(event, index) }
    let groups = tracker.finish(at: .milliseconds(2)).groups
    #expect(groups.map { timeline.text($0) } == ["r2", "s2", "r9", "r10"])
  }

  @Test(arguments: [0, 1, 19, 20])
  func `two systems are called by their names if these have 1 to 19 letters`(length: Int) {
    let names = [String(repeating: "x", count: length), "other"]
    let runs = names.map { name in
      var timeline = Timeline(nodes: ["A"])
      timeline.header.system = name
      timeline.header.source = .simulated(scenario: "of \(name)", seed: 1, parameters: [])
      return RunFacts(of: timeline)
    }
    let expected: ComparedBy = length == 1 || length == 19 ? .systems(names) : .labels(["a", "b"])
    #expect(RunSources(runs).difference(labels: ["a", "b"]) == expected)
  }
}
