import Checks
import Facts
import Testing
import Timelines

/// What the checks of logs hold against a run, and what they let pass because it is not known.
@Suite struct LogCheckBoundsTests {
  private var teller = Teller(["A", "B", "C"])
  private let complete = "leaders have all that is committed"

  /// Event 0: the checks are for protocols with followers.
  init() { teller.state(0, "C", .follower, 1) }

  /// An entry of term 1 for each letter.
  private mutating func append(_ values: String, to node: String, from first: Int = 1, at: Int64 = 1) {
    for (offset, value) in values.enumerated() { teller.entry(at, node, .append, first + offset, term: 1, "\(value)") }
  }

  /// The indices at which commits differ.
  private func disputed() throws -> [Int] {
    try teller.verdict(of: "commits agree").evidence.compactMap {
      if case .commitsDiffer(_, let index) = $0.breach { index } else { nil }
    }
  }

  @Test mutating func `a leader may repeat an entry and cut behind its last one`() throws {
    let name = "leaders only append"
    teller.state(0, "A", .leader, 1)
    append("x", to: "A")
    #expect(try teller.outcome(of: name) == .passed(tried: 1))
    append("xy", to: "A")
    teller.entry(2, "A", .truncate, 3, term: 1)
    #expect(try teller.outcome(of: name) == .passed(tried: 4))
    teller.entry(3, "A", .truncate, 2, term: 1)
    #expect(try teller.proofs(of: name) == [[1, 6]])
  }

  @Test mutating func `logs match where the entry before is not known, or is of an unknown term`() throws {
    append("x", to: "A")
    #expect(try teller.outcome(of: "logs match") == .passed(tried: 1))
    append("y", to: "A", from: 2)
    append("y", to: "B", from: 2)
    teller.record(1) { $0.recordEntry(.append, index: 1, term: .unknown, at: .milliseconds(1), node: NodeID(2)) }
    append("y", to: "C", from: 2)
    #expect(try teller.outcome(of: "logs match") == .passed(tried: 4))
  }

  @Test(arguments: [("abc", []), ("xbc", [1]), ("axc", [2]), ("abx", [3]), ("xyz", [1, 2, 3])] as [(String, [Int])])
  mutating func `a commit without a value is of what the log holds, and a dispute is told once`(
    other: String, indices: [Int]
  ) throws {
    append("abcd", to: "A")
    append(other + "e", to: "B")
    teller.entry(2, "A", .commit, 3, term: 1)
    #expect(try teller.outcome(of: "commits agree") == .passed(tried: 1))
    for index in [1, 3, 2, 3] { teller.entry(3, "B", .commit, index, term: 1) }
    #expect(try disputed() == indices)
    teller.fault(4, "B", .restart)
    teller.entry(5, "B", .commit, 3, term: 1)
    #expect(try disputed() == indices + indices)
  }

  @Test mutating func `a commit without a term is of the term in the log`() throws {
    teller.entry(1, "A", .commit, 1, term: 1)
    teller.entry(2, "B", .append, 1, term: 2)
    teller.record(3) { $0.recordEntry(.commit, index: 1, term: .unknown, at: .milliseconds(3), node: NodeID(1)) }
    #expect(try teller.proofs(of: "commits agree") == [[1, 3]])
  }

  @Test mutating func `a commit beyond the end of a log covers all that the log holds`() throws {
    append("abcd", to: "A")
    append("xy", to: "B")
    teller.entry(2, "A", .commit, 4, term: 1)
    teller.entry(3, "B", .commit, 4, term: 1, "z")
    #expect(try disputed() == [1, 2, 4])
  }

  @Test mutating func `slots are settled one by one, and may be settled again in a newer ballot`() throws {
    teller.system = "multi-paxos"
    append("ab", to: "A")
    append("xb", to: "B")
    teller.entry(2, "A", .commit, 2, term: 1, "b")
    teller.entry(3, "B", .commit, 2, term: 2, "b")
    #expect(try teller.outcome(of: "commits agree") == .passed(tried: 2))
    teller.entry(4, "B", .commit, 2, term: 3, "c")
    #expect(try disputed() == [2])
  }

  @Test(
    arguments: [("abc", 1, nil), ("bc", 2, nil), ("ab", 1, 3), ("xbc", 1, 1), ("", 1, 3)] as [(String, Int, Int?)],
    [2, 4])
  mutating func `a later leader has all that is committed from where its log is known, whenever it is elected`(
    log: (values: String, first: Int, lacking: Int?), elected: Int
  ) throws {
    teller.state(0, "A", .leader, 1)
    append("abc", to: "A")
    append(log.values, to: "B", from: log.first)
    teller.entry(3, "A", .commit, 3, term: 1)
    #expect(try teller.outcome(of: complete) == .notApplicable("no leader is elected beside a commitment"))
    teller.state(Int64(elected), "B", .leader, 2)
    guard let lacking = log.lacking else {
      #expect(try teller.outcome(of: complete) == .passed(tried: 3))
      return
    }
    let last = 6 + log.values.count
    let breach = Breach.leaderLacksEntry(NodeID(1), Term(2), index: lacking, committedIn: Term(1))
    let proof = Evidence(events: [last - 1, last], at: .milliseconds(Int64(max(elected, 3))), breach)
    #expect(try teller.verdict(of: complete).evidence == [proof])
  }
}
