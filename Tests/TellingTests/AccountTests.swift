import Testing
import Timelines

@testable import Facts
@testable import Telling

/// The description for readers who cannot see the picture lists a few things, and counts many.
struct AccountTests {
  private func facts(_ teller: Teller) -> RunFacts { RunFacts(of: teller.timeline(), in: library) }

  @Test func `three elections are listed, and more are counted by outcome`() {
    var teller = CommandStories.followers(["A", "B", "C"], system: "raft")
    for term in 1...5 { teller.timeout(Int64(100 * term), "A", into: term) }
    teller.end = 600
    let run = facts(teller)
    func told(_ places: Range<Int>) -> String {
      ElectionsHeld(elections: Array(run.elections[places])).told(in: Wording(run))
    }
    #expect(
      told(2..<5)
        == "Three elections: t3 ends without a majority for A, t4 ends without a majority for A, "
        + "t5 is undecided at the end")
    #expect(told(0..<4) == "All four elections fail")
    #expect(told(0..<5) == "Of five elections, four fail and one is still open")
  }

  @Test func `one node notices a lie, and two notice it`() {
    let words = Wording(facts(Teller(["a", "b", "c"])))
    func told(_ nodes: Int...) -> String {
      let doubts = nodes.map { Notice(at: .zero, node: NodeID($0), text: LabelID(0), evidence: [], isRefusal: false) }
      return LiesAndAccusers(liars: [], detections: [], doubts: doubts).told(in: words)
    }
    #expect(told(0, 0).hasSuffix("one honest node notices it and nobody can tell who lies"))
    #expect(told(0, 1).hasSuffix("two honest nodes notice it and nobody can tell who lies"))
  }

  @Test func `two outages or cuts are listed, and more are counted`() {
    var teller = Teller(["a", "b", "c"])
    for (place, fault) in [EventKind.crash, .stop, .pause].enumerated() {
      let at = Int64(100 * place + 100)
      teller.cut([["a"], ["b", "c"]], from: at - 50, to: at - 40, oneWay: place == 1)
      teller.fault(at, teller.nodes[place], fault)
    }
    teller.end = 500
    let run = facts(teller)
    func told(outages: Int = 0, cuts: Int = 0, violations: Int = 0) -> String {
      FaultsListed(
        violations: Count("violations", violations), outages: Array(run.outages.prefix(outages)),
        cuts: Array(run.cuts.prefix(cuts))
      ).told(in: Wording(run))
    }
    #expect(told(outages: 1) == "a is down from 100 ms to the end")
    #expect(told(outages: 2) == "a is down from 100 ms to the end; b is stopped from 200 ms to the end")
    #expect(told(outages: 3, cuts: 3) == "Three outages; three network cuts")
    #expect(told(outages: 1, violations: 1) == "Rules are broken once; a is down from 100 ms to the end")
    #expect(
      told(cuts: 2)
        == "The network is cut {a} | {b, c} from 50 ms until 60 ms; "
        + "the network is cut one way {a} | {b, c} from 150 ms until 160 ms")
  }

  @Test func `lost messages are told by place, and refused ones apart`() {
    func told(_ causes: [DropCause], isImported: Bool = false) -> String {
      var teller = Teller(["A", "B"])
      teller.message("ping", .append, 1, "A", "B", 1, nil)
      for cause in causes { teller.heartbeat(1, "A", "B", 2, 3, lost: cause) }
      let run = facts(teller)
      return MessagesSummed(messages: run.messages, isImported: isImported).told(in: Wording(run))
    }
    #expect(told([]) == "One message")
    #expect(told([], isImported: true) == "One message; of one no receipt was seen")
    #expect(told([.overflow]) == "Two messages, one lost at a full queue")
    #expect(told([.refused]) == "Two messages, one refused by the receiver")
    #expect(
      told([.loss, .partition, .refused])
        == "Four messages, two lost: one on the way and one at a cut, one refused by the receiver")
  }

  @Test func `only the pauses of a leader within its lead are told with it`() {
    func told(_ pauses: [(node: String, at: Int64)]) -> String {
      var teller = Teller(["A", "B"])
      teller.state(100, "A", .leader, 1)
      teller.state(200, "A", .follower, 2)
      for (node, at) in pauses {
        teller.fault(at, node, .pause)
        teller.fault(at + 10, node, .resume)
      }
      teller.end = 300
      let run = facts(teller)
      return WhoLed(nodes: Count("nodes", 2), run: Span(of: run), leaderships: run.leaderships, pauses: run.outages)
        .told(in: Wording(run))
    }
    let lead = "Two nodes over 300 ms: A leads t1 from 100 ms to 200 ms"
    #expect(told([("A", 90), ("B", 150), ("A", 200)]) == lead)
    #expect(told([("A", 120)]) == lead + " (but for a pause from 120 ms)")
    #expect(told([("A", 120), ("A", 150)]) == lead + " (but for two pauses)")
  }
}
