import Checks
import Dialects
import Facts
import Telling
import Testing
import Timelines

/// A node that ends cleanly is as gone as one that crashed, and is told by its own word.
@Suite struct StopTests {
  // MARK: Facts

  @Test func `a leadership ends where its node stops`() {
    let facts = RunFacts(of: Stories.leaderCrash(as: .stop), in: library)
    let (a, c) = (NodeID(0), NodeID(2))
    #expect(facts.leaderships.map(\.node) == [a, c])
    #expect(facts.leaderships[0].stretch == Stretch(from: .zero, to: .milliseconds(100)))
    #expect(facts.leaderships[0].ending == .stopped)
    #expect(facts.leaderless == [Stretch(from: .milliseconds(100), to: .milliseconds(441))])
    #expect(
      facts.outages == [
        Outage(
          kind: .stop, node: a, stretch: Stretch(from: .milliseconds(100), to: .milliseconds(900)),
          provenance: .logged, ledTerm: Term(1))
      ])
  }

  @Test func `what is down already stays down as it was`() {
    var teller = Teller(["A", "B"])
    teller.fault(10, "A", .stop)
    teller.fault(20, "A", .crash)
    teller.fault(10, "B", .pause)
    teller.fault(20, "B", .stop)
    teller.end = 50
    let outages = RunFacts(of: teller.timeline(), in: library).outages
    #expect(outages.map(\.kind) == [.stop, .pause, .stop])
    #expect(outages.map(\.stretch.to) == [.milliseconds(50), .milliseconds(20), .milliseconds(50)])
  }

  @Test func `nodes that stop leave the facts that nodes that crash leave`() {
    var (led, stood, committed, outages, gathered) = (0, 0, 0, 0, 0)
    for seed in UInt64(0)..<50 {
      let crashing = RandomTimeline.make(seed: seed, withLogs: true)
      let stopping = RandomTimeline.make(seed: seed, ending: .stop, withLogs: true)
      let (crashed, stopped) = (RunFacts(of: crashing, in: library), RunFacts(of: stopping, in: library))
      #expect(leaderships(crashed) == leaderships(stopped), "seed \(seed)")
      #expect(crashed.leaderless == stopped.leaderless && crashed.overlaps == stopped.overlaps, "seed \(seed)")
      #expect(crashed.elections == stopped.elections, "seed \(seed)")
      #expect(crashed.preCandidacies == stopped.preCandidacies, "seed \(seed)")
      #expect(crashed.commitments == stopped.commitments && crashed.uncommitted == stopped.uncommitted, "seed \(seed)")
      #expect(crashed.requests == stopped.requests, "seed \(seed)")
      #expect(outagesWithoutKind(crashed) == outagesWithoutKind(stopped), "seed \(seed)")
      #expect(quorums(crashing) == quorums(stopping), "seed \(seed)")
      #expect(crashed.nodesDownAtEnd == stopped.nodesDownAtEnd, "seed \(seed)")
      for time in Set(crashing.events.map(\.time)) {
        let (one, other) = (ReplicatedLogs(of: crashing, at: time), ReplicatedLogs(of: stopping, at: time))
        #expect(one.logs == other.logs && one.leader == other.leader, "seed \(seed), \(time)")
      }
      #expect(verdicts(on: crashing) == verdicts(on: stopping), "seed \(seed)")
      led += stopped.leaderships.count { $0.ending == .stopped }
      stood += stopped.elections.count
      committed += stopped.commitments.count
      outages += stopped.outages.count { $0.kind == .stop }
      gathered += quorums(stopping).count
    }
    #expect(led > 0 && stood > 0 && committed > 0 && outages > 0 && gathered > 0)
  }

  private func leaderships(_ facts: RunFacts) -> [Leadership] {
    facts.leaderships.map { leadership in
      var copy = leadership
      if copy.ending == .stopped { copy.ending = .crashed }
      return copy
    }
  }

  private func outagesWithoutKind(_ facts: RunFacts) -> [Outage] {
    facts.outages.map { outage in
      var copy = outage
      if copy.kind == .stop { copy.kind = .crash }
      return copy
    }
  }

  private func quorums(_ timeline: Timeline) -> [Quorum] {
    Quorums(of: timeline, in: library.dialect(of: timeline.header)).all
  }

  private func verdicts(on timeline: Timeline) -> [Verdict.Outcome] {
    Verdict.all(on: RunFacts(of: timeline, in: library)).map(\.outcome)
  }

  @Test func `a machine tells stops apart from crashes`() throws {
    func history(_ kinds: [EventKind]) throws -> StateHistory {
      var teller = Teller(["A", "B", "C"])
      for (index, kind) in kinds.enumerated() {
        teller.state(0, teller.nodes[index], .follower, 1)
        teller.fault(20, teller.nodes[index], kind)
      }
      teller.end = 50
      let timeline = teller.timeline()
      let dialect = library.dialect(of: timeline.header)
      return StateHistory(
        of: timeline, in: dialect, machine: try #require(dialect.machine(of: timeline)), nodes: timeline.nodeIDs,
        window: Stretch(from: .zero, to: timeline.header.end))
    }
    let both = try history([.stop, .crash, .stop])
    #expect(both.falls.map(\.kind) == [.crash, .stop] && both.falls.map(\.times) == [1, 2])
    #expect(both.stays.map(\.crashed) == [.milliseconds(30), .milliseconds(30), .milliseconds(30)])
    let words = try #require(both.comingsAndGoings)
    #expect(words.hasSuffix("crashes as follower\u{A0}1×, stops as follower\u{A0}2×."), "\(words)")
    #expect(both.wordForDown == "down")
    #expect(try history([.stop]).wordForDown == "stopped")
    #expect(try history([.crash]).wordForDown == "crashed")
  }

  // MARK: Sentences

  @Test func `a stop of the leader is told with its price`() {
    let found = Told(Stories.leaderCrash(as: .stop))
    #expect(found.headline == "A stops; 341 ms and a split vote later, C leads")
    #expect(found.subtitle == "Raft, three nodes; A stops 100 ms in and is back 800 ms later.")
    #expect(found.story.first == "100 ms: **A stops** as leader of t1.")
    #expect(found.story.contains("441 ms: B’s yes gives C two of three. **C leads t3**, 341 ms after A’s stop."))
    #expect(found.story.last == "900 ms: **A is back** after 800 ms.")
    #expect(found.alt.contains("A is stopped from 100 ms until 900 ms."))
    #expect(found.report.contains { $0.isNewline } && found.report.contains("stop "))
    #expect(found.json.contains("\"stops\"") && found.json.contains("\"crashes\": []"))
    for text in [found.headline, found.subtitle, found.alt, found.report] + found.story {
      #expect(!text.contains("crash"), "\(text)")
    }
  }

  @Test func `of a run without stops nothing is said of them`() {
    let found = Told(Stories.leaderCrash())
    #expect(!found.json.contains("stop") && !found.report.contains("stop"))
  }

  /// A leads while others fail.
  private func others(_ faults: [(String, EventKind, Provenance)]) -> Told {
    var teller = Teller(["A", "B", "C", "D", "E", "F", "G"])
    teller.state(0, "A", .leader, 1)
    for node in teller.nodes.dropFirst() { teller.state(0, node, .follower, 1) }
    for (index, (node, kind, provenance)) in faults.enumerated() {
      teller.fault(Int64(100 + 10 * index), node, kind, provenance)
    }
    teller.end = 500
    return Told(teller.timeline())
  }

  @Test func `nodes that stop beside the leader are named or counted`() {
    let one = others([("B", .stop, .logged)])
    #expect(one.headline == "B stops; A goes on leading")
    #expect(one.subtitle == "Raft, seven nodes; B stops 100 ms in and stays down.")
    #expect(
      one.story == ["100 ms: **B stops**. It is still down at the end. A still reaches six of seven, a majority."])
    let two = others([("B", .stop, .logged), ("C", .stop, .logged)])
    #expect(two.headline == "Two nodes stop; A goes on leading")
    #expect(two.subtitle == "Raft, seven nodes; two stops.")
    let three = others([("B", .stop, .logged), ("C", .crash, .logged), ("D", .pause, .logged)])
    #expect(three.headline == "Three nodes crash or stop or pause; A goes on leading")
    #expect(three.subtitle == "Raft, seven nodes; one crash, one stop, one pause.")
  }

  @Test func `a stop that nobody printed only appears`() {
    let found = others([("B", .stop, .inferred)])
    #expect(found.headline == "B appears to stop; A goes on leading")
    #expect(found.subtitle == "Raft, seven nodes; B appears to stop 100 ms in and is not seen again.")
    #expect(found.alt.contains("B appears stopped from 100 ms to the end"))
  }

  // MARK: Checks

  @Test func `a message that reaches a stopped node fails until it restarts`() throws {
    var teller = Teller(["A", "B"])
    teller.fault(5, "B", .stop)
    teller.message("x", .other, 0, "A", "B", 6, 9)
    teller.fault(12, "B", .restart)
    teller.message("x", .other, 0, "A", "B", 13, 15)
    let verdict = try #require(
      Verdict.all(on: RunFacts(of: teller.timeline(), in: library)).first {
        $0.name == "no message received by a crashed node"
      })
    #expect(verdict.words(on: teller.timeline()) == ["A’s x to B arrives at 9 ms; it is down"])
    #expect(verdict.evidence.map(\.events) == [[0, 2]])
  }
}
