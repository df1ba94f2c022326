import Testing
import Timelines

@testable import Facts
@testable import Telling

/// Sentences that few runs give occasion for, and what is left out of them.
struct RareSentencesTests {
  private let a = NodeID(0)
  private let b = NodeID(1)
  private let c = NodeID(2)

  private func facts(_ teller: Teller) -> RunFacts { RunFacts(of: teller.timeline(), in: library) }

  private func remarks(_ facts: RunFacts) -> [String] { Caption(of: facts).callouts.map(\.text.plain) }

  // MARK: Elections and faults

  @Test(arguments: [0, 1, 2])
  func `requests die at the cut if there are any`(asks: Int) throws {
    var teller = CommandStories.followers(["A", "B", "C"], system: "raft")
    teller.cut([["A", "B"], ["C"]], from: 10, to: nil)
    teller.timeout(100, "C", into: 1)
    for target in ["A", "B"].prefix(asks) { teller.ask(1, "C", target, 100, 110, lost: .partition) }
    let run = facts(teller)
    let told = StandsCutOff(elections: run.elections, cut: try #require(run.cuts.first)).told(in: Wording(run))
    #expect(told.plain == "C hears no leader and stands in t1." + (asks > 0 ? " Its requests die at the cut." : ""))
  }

  @Test func `a failed election and a split one are both in vain`() {
    var teller = CommandStories.followers(["A", "B", "C"], system: "raft")
    teller.timeout(100, "A", into: 1)
    teller.timeout(200, "A", into: 2)
    teller.timeout(202, "B", into: 2)
    teller.timeout(300, "A", into: 3)
    teller.state(305, "B", .follower, 3)
    teller.yes(3, "C", "A", 305, 310)
    teller.state(310, "A", .leader, 3)
    teller.end = 400
    let story = Story(facts(teller))
    #expect(story.splitVotes()?.title(in: story.words) == "Two elections in vain, then A leads after 310 ms")
  }

  /// A, B and C lead in turn; each falls after 100 ms and is back 20 ms later.
  private func falls(_ faults: [EventKind]) -> RunFacts {
    var teller = CommandStories.followers(["A", "B", "C"], system: "raft")
    for turn in 0...faults.count {
      let (node, at) = (teller.nodes[turn % 3], Int64(10 + 150 * turn))
      teller.timeout(at - 5, node, into: turn + 1)
      teller.yes(turn + 1, teller.nodes[(turn + 1) % 3], node, at - 2, at)
      teller.state(at, node, .leader, turn + 1)
      teller.end = at + 100
      guard turn < faults.count else { break }
      teller.fault(at + 100, node, faults[turn])
      teller.fault(at + 120, node, .restart)
      teller.state(at + 120, node, .follower, turn + 1)
    }
    return facts(teller)
  }

  @Test func `when many leaders crash or are stopped, the lesson is the time without writes`() {
    let cases: [[EventKind]] = [[.crash, .crash, .crash], [.crash, .stop, .stop], [.stop, .stop, .stop]]
    for faults in cases { #expect(Story(falls(faults)).headline().sentence is TimeWithoutWrites, "\(faults)") }
  }

  @Test func `more outages are those that no remark tells`() throws {
    var teller = Teller(["A", "B", "C"])
    for turn in 0..<9 {
      teller.fault(Int64(100 * turn + 10), teller.nodes[turn % 3], .crash)
      teller.fault(Int64(100 * turn + 50), teller.nodes[turn % 3], .restart)
    }
    let run = facts(teller)
    let story = Story(run)
    let sentences = story.remarks(under: story.headline().lesson).map(\.sentence)
    let told = sentences.compactMap { ($0 as? GoesDown)?.outage }
    let more = try #require(sentences.compactMap { $0 as? MoreOutages }.first)
    #expect(!told.isEmpty)
    #expect(told + more.outages == run.outages)
  }

  @Test func `the author comes before a broken rule, and a change of members before logs that are repaired`() {
    let order: [Int] = [
      Weight.note, Weight.brokenRule, Weight.secondLeader, Weight.doubleVote, Weight.moreBrokenRules,
      Weight.decidesFirst, Weight.disk(losesPromises: true), Weight.detection(0), Weight.unsafeMajority,
      Weight.overwritten, Weight.takesEffectOnce, Weight.outage(0, ofLeader: true), Weight.finishedCommand,
      Weight.lostVotes(haveDecided: true), Weight.handover(0), Weight.members(0), Weight.repairedLogs, Weight.cut(0),
      Weight.stranded, Weight.victory(endsGap: false, isPrelude: false),
    ]
    for (more, less) in zip(order, order.dropFirst()) { #expect(more > less) }
  }

  // MARK: Decisions

  /// So many coins are tossed from 10 ms on, and all decide at 50 ms.
  private func tossing(_ count: Int) -> RunFacts {
    var timeline = Timeline(nodes: ["A", "B", "C"])
    for toss in 0..<count {
      timeline.recordState(
        word: "waiting", term: .unknown, at: .milliseconds(Int64(10 + toss)), node: a, code: "tosses")
    }
    for node in [a, b, c] { timeline.recordDecide("x", term: .unknown, at: .milliseconds(50), node: node) }
    timeline.header.end = .milliseconds(100)
    return RunFacts(of: timeline)
  }

  @Test func `the first toss is told, and the others counted`() {
    let told = [1, 2, 5].flatMap { count in remarks(tossing(count)).filter { $0.contains("coin") } }
    #expect(
      told
        == ["", " One more is tossed from here on.", " Four more are tossed from here on."].map {
          "A tosses a coin." + $0
        })
  }

  @Test func `the headline counts tosses only in a whole run`() {
    func title(_ run: RunFacts) -> String? { Story(run).spread()?.title(in: Wording(run)) }
    #expect(title(tossing(3)) == "After three coin tosses, all three nodes decide “x”")
    #expect(title(tossing(0)) == "All three nodes decide “x” by 50 ms")
    #expect(title(tossing(3).seen(from: .zero, to: .milliseconds(60))) == "All three nodes decide “x” by 50 ms")
  }

  @Test(arguments: [29, 30] as [Int64])
  func `a value is a rival only if it is asked for before the decision`(at: Int64) throws {
    var teller = CommandStories.followers(["A", "B", "C"], system: "paxos")
    teller.request(10, "A", 1, "x")
    teller.prepare(1, "A", 10)
    teller.promise(1, "B", "A", 15, 20)
    teller.state(20, "A", .leader, 1, "majority")
    teller.request(at, "B", 2, "y")
    teller.decide(30, "A", "x", in: 1)
    let lesson = try #require(Story(facts(teller)).decidingBallot() as? BallotsDecide)
    #expect(lesson.rivals.count == (at < 30 ? 2 : 0))
  }

  @Test func `the description names two decisions at most`() {
    var timeline = Timeline(nodes: ["A", "B", "C"])
    for (place, value) in ["x", "y", "z"].enumerated() {
      timeline.recordDecide(value, term: .unknown, at: .milliseconds(Int64(10 + place)), node: NodeID(place))
    }
    let run = RunFacts(of: timeline)
    let sentence = WhoDecided(nodes: Count("nodes", 3), run: Story(run).run, decisions: run.decisions)
    #expect(sentence.told(in: Wording(run)).hasSuffix(": A decides x at 10 ms and B decides y at 11 ms"))
  }

  @Test func `a manager whose word is lost is called so, unless that is its name`() throws {
    for (name, called) in [("M", "M, the manager,"), ("manager", "manager")] {
      var teller = Teller(["A", "B", name])
      teller.system = "two-phase-commit"
      teller.message("prepared", .yes, 0, "A", name, 10, 12, lost: .loss)
      teller.message("prepared", .yes, 0, "B", name, 15, 17)
      let run = facts(teller)
      let told = PreparedFirst(transaction: try #require(run.transaction)).told(in: Wording(run))
      #expect(told.plain == "A is prepared first; its word to \(called) is lost.")
    }
  }

  // MARK: Replicas

  /// A takes x=1 at 10 ms, and nobody else hears of it.
  private func store(falling faults: [EventKind]) -> RunFacts {
    var teller = Teller(["A", "B", "C", "D"])
    teller.system = "store"
    teller.request(10, "A", 1, "x=1")
    teller.record(10) { timeline in
      let key = timeline.intern("x")
      timeline.recordLearn(key, version: 1, at: .milliseconds(10), node: NodeID(0))
    }
    for (place, fault) in faults.enumerated() { teller.fault(Int64(20 + place), teller.nodes[place + 1], fault) }
    teller.end = 100
    return facts(teller)
  }

  @Test func `of replicas that are away at the end two are named`() throws {
    let run = store(falling: [.pause, .pause, .pause])
    let telling = ConvergenceTelling(try #require(run.replication), of: run, Caption(of: run))
    #expect(
      telling.remarks(among: []).map(\.text.plain) == [
        "A takes x=1, and the replicas still differ at the end, when B and C are paused."
      ])
  }

  @Test func `replicas that stay down are not blamed where others differ too`() throws {
    let run = store(falling: [.crash, .pause, .crash])
    let remarks = ConvergenceTelling(try #require(run.replication), of: run, Caption(of: run)).remarks(among: [])
    #expect(remarks.map(\.text.plain) == ["A takes x=1, and the replicas still differ at the end, when C is paused."])
  }

  @Test func `replicas that are never apart are said to be so, on the ground of no divergence`() throws {
    let run = store(falling: [])
    var replication = try #require(run.replication)
    replication.divergences = []
    let telling = ConvergenceTelling(replication, of: run, Caption(of: run))
    #expect(telling.headline == "All replicas hold the same throughout")
    #expect(telling.sentences.flatMap { $0.claims } == [Count("divergences", 0).claim])
  }

  @Test func `the key of a conflict that is settled is cut to 16 letters`() throws {
    let run = store(falling: [])
    let write = try #require(run.replication?.writes.first)
    for (key, told) in [("abcdefghijklmnop", "abcdefghijklmnop"), ("abcdefghijklmnopq", "abcdefghijklmno…")] {
      let conflict = Replication.WriteConflict(
        at: .zero, node: a, key: key, values: "", verdict: "", leavesSiblings: true)
      let sentence = ConflictDecided(write: write, conflict: conflict).told(in: Wording(run))
      #expect(sentence.plain == "A takes x=1, having seen all values of \(told), and so replaces them.")
    }
  }

  // MARK: Forms

  @Test func `a run that is compared with nothing keeps its own headline`() {
    let timeline = Stories.splitVote()
    let alone = ComparedRuns([AlignedRun(timeline)], labels: ["a"], in: library)
    #expect(alone.headline == Told(timeline).headline)
    #expect(alone.headlineSentence == nil)
  }

  @Test func `JSON is indented by two, and plain arrays and empty objects stand on one line`() {
    let plain = JSONValue.array([.integer(1), .null, .bool(true), .string("x")])
    let value = JSONValue.object([("a", plain), ("b", .array([.object([]), .array([])]))])
    let expected = """
      {
        "a": [1, null, true, "x"],
        "b": [
          {},
          []
        ]
      }
      """
    #expect(value.text() == expected)
  }
}
