import Testing
import Timelines

@testable import Facts

/// What led to what in elections, and where the events do not prove it.
struct EpisodeTests {
  private func episodes(_ teller: Teller) -> Episodes { Episodes(of: RunFacts(of: teller.timeline(), in: library)) }

  private var three: Teller {
    var teller = CommandStories.followers(["A", "B", "C"], system: "raft")
    teller.end = 300
    return teller
  }

  @Test(arguments: [1, 2, 3])
  func `a leader that falls was outlived only by one of a newer term`(term: Int) {
    var teller = three
    teller.state(10, "A", .leader, 2)
    teller.state(20, "B", .leader, term)
    teller.fault(30, "A", .crash)
    #expect(episodes(teller).falls.map(\.wasOutlived) == [term == 3])
  }

  @Test func `the only vote decides, even if its line follows that of the lead`() throws {
    var teller = three
    teller.timeout(10, "A", into: 1)
    teller.state(20, "A", .leader, 1)
    teller.yes(1, "C", "A", 15, 20)
    let found = episodes(teller)
    let election = try #require(found.facts.elections.first)
    #expect(found.victory(in: election)?.decidingVoter == NodeID(2))
  }

  @Test func `a winner that was not seen to stand casts no doubt on what a majority is`() {
    var teller = three
    teller.timeout(10, "A", into: 1)
    teller.state(20, "B", .leader, 1)
    let found = episodes(teller)
    #expect(found.facts.elections.map(\.isWon) == [true])
    #expect(found.majority.isKnown)
    #expect(found.majority.size == 2)
  }

  /// A and B stand; A's request to C is lost at 110 ms, and B asks only A.
  private func lostVoters(_ change: (inout Teller) -> Void) -> [NodeID]? {
    var teller = three
    teller.timeout(100, "A", into: 1)
    teller.timeout(102, "B", into: 1)
    teller.ask(1, "A", "C", 100, 110, lost: .loss)
    teller.ask(1, "B", "A", 102, 112)
    teller.no(1, "A", "B", 112, 120)
    teller.timeout(250, "A", into: 2)
    teller.state(260, "B", .follower, 2)
    teller.yes(2, "B", "A", 260, 270)
    teller.state(270, "A", .leader, 2)
    change(&teller)
    let found = episodes(teller)
    return found.lostRequests(in: found.facts.elections[0])?.voters
  }

  @Test func `a lost request is to blame only if its voter would have said yes`() {
    #expect(lostVoters { _ in } == [NodeID(2)])
    #expect(lostVoters { $0.fault(105, "C", .crash) } == nil)
    #expect(lostVoters { $0.fault(290, "C", .crash) } == [NodeID(2)])
    #expect(lostVoters { $0.state(105, "C", .follower, 1) } == nil)
    #expect(lostVoters { $0.entry(50, "C", .append, 1, term: 0, "x") } == nil)
    #expect(lostVoters { $0.entry(50, "A", .append, 1, term: 0, "x") } == [NodeID(2)])
    #expect(lostVoters { $0.cut([["A"], ["B", "C"]], from: 200, to: 210) } == nil)
  }
}
