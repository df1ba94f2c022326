import Checks
import Facts
import Testing

@testable import Timelines

extension Teller {
  /// The verdict of one check on what has been told, whether or not the system's dialect asks for it.
  func verdict(of name: String) throws -> Verdict {
    try #require(Check.all.first { $0.name == name }).verdict(on: RunFacts(of: timeline(), in: library))
  }

  func outcome(of name: String) throws -> Verdict.Outcome { try verdict(of: name).outcome }

  /// The events that prove each breach.
  func proofs(of name: String) throws -> [[Int]] { try verdict(of: name).evidence.map(\.events) }
}

/// On how many things each check is tried, and why it is not where it cannot be.
@Suite struct CheckOutcomeTests {
  private let a = NodeID(0)
  private let b = NodeID(1)
  private let c = NodeID(2)
  private var teller = Teller(["A", "B", "C"])

  /// A message from A to B that arrives and was not seen leaving.
  private mutating func arriveUnsent(_ at: Int64) {
    teller.record(at) { timeline in
      let type = timeline.intern("x")
      timeline.recordUnsentReceive(
        Message(from: NodeID(0), to: NodeID(1), type: type, class: .other), at: .milliseconds(at))
    }
  }

  /// The messages that are the evidence are numbered in the order of their sending.
  private mutating func accuse(_ at: Int64, _ suspect: NodeID, by node: NodeID, evidence: [Int]) {
    teller.record(at) {
      $0.recordDetect(
        suspect, reason: "lies", evidence: evidence.map { MessageID($0) }, at: .milliseconds(at), node: node)
    }
  }

  /// Two events, from `at` to a millisecond later.
  private mutating func operate(_ at: Int64, _ function: String, _ key: String, _ value: String) {
    teller.record(at) { timeline in
      let (name, register, held) = (timeline.intern(function), timeline.intern(key), timeline.intern(value))
      timeline.recordOperation(
        Operation(.invoke, number: Int(at), function: name, key: register, value: function == "read" ? nil : held),
        at: .milliseconds(at))
      timeline.recordOperation(Operation(.ok, number: Int(at), value: held), at: .milliseconds(at + 1))
    }
  }

  @Test func `on an empty run every check says what it misses`() throws {
    let reasons: [String: String] = [
      "one leader per term": "no node leads", "one vote per term": "nobody votes",
      "terms never decrease": "no node has a term", "leaders only append": "no leader's log is told",
      "logs match": "no entry of a known term is appended",
      "leaders have all that is committed": "no leader is elected", "commits agree": "nothing is committed",
      "one decision": "nothing is decided", "decisions were asked for": "no client asks for anything",
      "no receive before its send": "no message was seen both leaving and arriving",
      "every receive has a send": "no message arrives", "no message received by a crashed node": "no recorded crash",
      "no message crosses a cut": "no cut", "no honest node accused": "nobody is convicted by evidence",
      "evidence was seen": "no event names evidence", "linearizable": "no client's operations are told",
    ]
    for check in Check.all {
      let expected: Verdict.Outcome = reasons[check.name].map { .notApplicable($0) } ?? .passed(tried: 0)
      #expect(try teller.verdict(of: check.name) == Verdict(name: check.name, outcome: expected))
    }
  }

  @Test mutating func `what only a simulation knows is not asked of an imported run`() throws {
    teller.source = .imported(format: "etcd", files: [])
    for (name, reason) in [
      ("decisions were asked for", "an imported run need not show its clients"),
      ("no honest node accused", "an imported run does not know who lied"),
      ("no message crosses a cut", "an imported cut is inferred, and late deliveries are real"),
    ] {
      #expect(try teller.outcome(of: name) == .notApplicable(reason))
    }
  }

  @Test mutating func `a request without a decision leaves nothing to judge`() throws {
    teller.record(1) { $0.recordRequest("x", number: 1, at: .milliseconds(1), node: NodeID(0)) }
    teller.entry(2, "A", .commit, 1, term: 1)
    #expect(try teller.outcome(of: "decisions were asked for") == .notApplicable("nothing is decided"))
    #expect(try teller.outcome(of: "one decision") == .notApplicable("nothing is decided"))
    teller.entry(3, "A", .commit, 2, term: 1, "x")
    #expect(try teller.outcome(of: "decisions were asked for") == .passed(tried: 1))
    #expect(try teller.outcome(of: "one decision") == .passed(tried: 1))
  }

  @Test mutating func `messages count when they arrive, be it in the instant in which they leave`() throws {
    teller.message("x", .other, 0, "A", "B", 1, nil)
    teller.message("x", .other, 0, "A", "B", 2, 3, lost: .refused)
    for count in 1...3 {
      teller.message("x", .other, 0, "A", "B", 5, 4 + Int64(count))
      #expect(try teller.outcome(of: "no receive before its send") == .passed(tried: count))
      #expect(try teller.outcome(of: "every receive has a send") == .passed(tried: count))
      #expect(try teller.outcome(of: "no violation recorded") == .passed(tried: 3 + 2 * count))
    }
  }

  @Test mutating func `an arrival fails that is before its send, by the clock or by the order of events`() throws {
    teller.message("x", .other, 0, "A", "B", 5, 5)
    var (early, swapped) = (teller.timeline(), teller.timeline())
    early.recordedEvents[1].time = .milliseconds(4)
    swapped.recordedEvents.swapAt(0, 1)
    let check = try #require(Check.all.first { $0.name == "no receive before its send" })
    for (timeline, arrival) in [(early, Instant.milliseconds(4)), (swapped, .milliseconds(5))] {
      let breach = Breach.arrivesBeforeItLeaves(timeline.messages[0], arrival: arrival, departure: .milliseconds(5))
      let verdict = check.verdict(on: RunFacts(of: timeline, in: library))
      #expect(verdict.evidence == [Evidence(events: [0, 1], at: arrival, breach)])
    }
  }

  @Test mutating func `sends that the logs leave out are counted among all arrivals`() throws {
    teller.source = .imported(format: "etcd", files: [])
    teller.message("x", .other, 0, "A", "B", 1, 2)
    for count in 1...3 {
      arriveUnsent(5)
      #expect(try teller.outcome(of: "every receive has a send") == .unseenSends(count, of: count + 1))
    }
  }

  @Test mutating func `recorded crashes and stops count until the restart, and inferred ones do not`() throws {
    let name = "no message received by a crashed node"
    teller.fault(1, "C", .crash, .inferred)
    teller.fault(1, "A", .stop, .inferred)
    teller.message("x", .other, 0, "B", "C", 2, 3)
    #expect(try teller.outcome(of: name) == .notApplicable("no recorded crash"))
    teller.fault(4, "B", .crash)
    #expect(try teller.outcome(of: name) == .passed(tried: 1))
    teller.fault(5, "B", .restart)
    teller.message("x", .other, 0, "A", "B", 6, 7)
    teller.fault(8, "B", .stop)
    #expect(try teller.outcome(of: name) == .passed(tried: 2))
    teller.message("x", .other, 0, "A", "B", 9, 10)
    #expect(try teller.proofs(of: name) == [[8, 10]])
  }

  @Test mutating func `a cut stops only what is known to be sent across it while it stands`() throws {
    let name = "no message crosses a cut"
    teller.cut([["A"], ["B"]], from: 1, to: 20, oneWay: true)
    teller.cut([["A"], ["C"]], from: 2, to: 3)
    arriveUnsent(4)
    teller.message("x", .other, 0, "B", "A", 5, 6)
    teller.message("x", .other, 0, "A", "C", 7, 8)
    #expect(try teller.outcome(of: name) == .passed(tried: 2))
    teller.message("x", .other, 0, "A", "B", 9, 10)
    #expect(try teller.proofs(of: name) == [[0, 8, 9]])
  }

  @Test mutating func `only what an honest node says with evidence is an accusation`() throws {
    let name = "no honest node accused"
    teller.record(1) { timeline in
      let lie = Message(from: NodeID(2), to: NodeID(0), type: timeline.intern("x"), class: .other, lie: .equivocate)
      timeline.recordReceive(timeline.recordSend(lie, at: .milliseconds(1)), at: .milliseconds(1))
    }
    accuse(2, b, by: a, evidence: [])
    accuse(3, b, by: c, evidence: [0])
    #expect(try teller.outcome(of: name) == .notApplicable("nobody is convicted by evidence"))
    accuse(4, c, by: a, evidence: [0])
    #expect(try teller.outcome(of: name) == .passed(tried: 1))
    accuse(5, b, by: a, evidence: [0])
    #expect(try teller.proofs(of: name) == [[5]])
  }

  @Test mutating func `evidence has reached the node that names it, and before it does so`() throws {
    let name = "evidence was seen"
    teller.message("x", .other, 0, "C", "A", 1, 2)
    teller.message("x", .other, 0, "C", "A", 3, 4, lost: .refused)
    teller.message("x", .other, 0, "C", "A", 5, 20)
    accuse(6, c, by: a, evidence: [0])
    #expect(try teller.outcome(of: name) == .passed(tried: 1))
    accuse(7, c, by: a, evidence: [0, 1])
    #expect(try teller.outcome(of: name) == .passed(tried: 2))
    accuse(8, c, by: b, evidence: [0, 1])
    accuse(9, c, by: a, evidence: [0, 2])
    let breaches: [Breach] = [
      .unseenEvidence(MessageID(0), of: b, at: .milliseconds(8)),
      .unseenEvidence(MessageID(2), of: a, at: .milliseconds(9)),
    ]
    #expect(try teller.verdict(of: name).evidence.map(\.breach) == breaches)
  }

  @Test(arguments: [
    (5, DropCause.refused, false, 0), (6, .refused, false, 1), (5, .partition, false, 1), (9, .partition, true, 0),
  ])
  mutating func `a message is seen in the instant of its refusal, and a note may name one whose loss comes later`(
    dropped: Int, cause: DropCause, isNote: Bool, failures: Int
  ) throws {
    if isNote {
      teller.record(5) { $0.recordNote("forged", evidence: [MessageID(0)], at: .milliseconds(5), node: NodeID(0)) }
    } else {
      accuse(5, c, by: a, evidence: [0])
    }
    teller.message("x", .other, 0, "C", "A", 1, Int64(dropped), lost: cause)
    #expect(try teller.verdict(of: "evidence was seen").failures == failures)
  }

  @Test mutating func `each register has an order of its own, and a stale read fits none`() throws {
    operate(0, "write", "x", "1")
    operate(10, "write", "y", "2")
    operate(20, "read", "x", "1")
    #expect(try teller.outcome(of: "linearizable") == .passed(tried: 3))
    operate(30, "read", "y", "1")
    operate(40, "read", "x", "2")
    let evidence = try teller.verdict(of: "linearizable").evidence
    #expect(Set(evidence.map(\.events)) == [[6, 7], [8, 9]])
    #expect(evidence.map(\.at).sorted() == [.milliseconds(31), .milliseconds(41)])
  }

  @Test mutating func `what is done to a queue is not judged as if it were a register`() throws {
    operate(0, "enqueue", "x", "1")
    #expect(try teller.outcome(of: "linearizable") == .notApplicable("enqueue is no operation on a register"))
  }

  @Test mutating func `a candidate has voted for itself, and a vote may be repeated`() throws {
    let name = "one vote per term"
    teller.state(1, "A", .candidate, 1)
    #expect(try teller.outcome(of: name) == .passed(tried: 1))
    teller.yes(1, "B", "A", 2, nil)
    teller.yes(1, "B", "A", 3, nil)
    teller.no(1, "B", "C", 4, 5)
    teller.yes(2, "B", "C", 6, nil)
    #expect(try teller.outcome(of: name) == .passed(tried: 4))
    teller.yes(1, "A", "C", 7, nil)
    #expect(try teller.verdict(of: name).evidence.map(\.breach) == [.secondVote(of: a, for: [a, c], Term(1))])
  }

  @Test mutating func `all breaches are counted, and the first twenty are proven`() throws {
    teller.state(0, "A", .leader, 2)
    #expect(try teller.outcome(of: "terms never decrease") == .passed(tried: 1))
    #expect(try teller.outcome(of: "one leader per term") == .passed(tried: 1))
    teller.state(0, "A", .leader, 2)
    #expect(try teller.outcome(of: "one leader per term") == .passed(tried: 2))
    for at in 1...22 { teller.state(Int64(at), "A", .follower, 1) }
    let proofs: [[Int]] = (2...21).map { [1, $0] }
    #expect(try teller.verdict(of: "terms never decrease").failures == 22)
    #expect(try teller.proofs(of: "terms never decrease") == proofs)
  }

  @Test mutating func `each group has its own leaders, and the breaches of all stand in time order`() throws {
    let name = "one leader per term"
    func enter(_ role: Role, _ at: Int64, _ node: NodeID, in group: String) {
      teller.record(at) { timeline in
        timeline.recordState(role, term: Term(1), at: .milliseconds(at), node: node)
        timeline.setGroupOfLastEvent(timeline.intern(group))
      }
    }
    for group in ["r1", "r2", "r3"] { enter(.follower, 0, c, in: group) }
    #expect(try teller.outcome(of: name) == .notApplicable("no node leads"))
    enter(.leader, 1, a, in: "r2")
    enter(.leader, 2, b, in: "r3")
    #expect(try teller.outcome(of: name) == .passed(tried: 2))
    enter(.leader, 3, c, in: "r3")
    enter(.leader, 4, c, in: "r2")
    enter(.leader, 4, a, in: "r3")
    #expect(try teller.proofs(of: name) == [[4, 5], [3, 6], [4, 7]])
    #expect(try teller.verdict(of: name).failures == 3)
  }
}
