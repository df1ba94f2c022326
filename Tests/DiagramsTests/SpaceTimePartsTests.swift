import Facts
import Scenes
import Telling
import Testing
import Timelines

@testable import Diagrams

/// Parts of the space-time figure on runs that are made by hand: the table of votes, passages, tears in the axis.
struct SpaceTimePartsTests: SpaceTimeCases {
  private func raft(nodes: Int, until end: Int64) -> Timeline {
    var run = Timeline(nodes: (0..<nodes).map { "n\($0)" })
    run.header.system = "raft"
    run.header.source = .simulated(scenario: "by-hand", seed: 0, parameters: [])
    run.header.end = .milliseconds(end)
    for node in run.nodeIDs { run.recordState(.follower, term: Term(0), at: .zero, node: node) }
    return run
  }

  private func story(_ run: Timeline) throws -> DrawnRun {
    try DrawnRun(run, RunFacts(of: run, in: library), options: FigureOptions())
  }

  /// A node stands and asks all others, whom that reaches a millisecond later.
  private func stand(_ node: Int, term: Int, at time: Int64, in run: inout Timeline) {
    let (node, term) = (NodeID(node), Term(numericCast(term)))
    run.recordState(.candidate, term: term, at: .milliseconds(time), node: node)
    let asks = run.nodeIDs.filter { $0 != node }.map {
      run.recordSend(at: .milliseconds(time), from: node, to: $0, type: "RequestVote", class: .ask, term: term)
    }
    for ask in asks { run.recordReceive(ask, at: .milliseconds(time + 1)) }
  }

  private func answer(_ kind: MessageClass, from node: Int, at time: Int64, in run: inout Timeline) {
    let answer = run.recordSend(
      at: .milliseconds(time), from: NodeID(node), to: NodeID(0), type: "RequestVoteReply", class: kind, term: Term(1))
    run.recordReceive(answer, at: .milliseconds(time + 1))
  }

  @Test(arguments: [false, true])
  func `more than thirty votes and requests make a table, of the first whole elections`(hasVote: Bool) throws {
    var run = raft(nodes: 4, until: 700)
    stand(0, term: 1, at: 100, in: &run)
    if hasVote { answer(.no, from: 1, at: 101, in: &run) }
    for term in 2...6 {
      stand(0, term: term, at: Int64(100 * term), in: &run)
      if term < 6 { stand(1, term: term, at: Int64(100 * term + 10), in: &run) }
    }
    let overview = Overview(try story(run), FigureOptions(), Canvas(theme: .light, measurer: FixedTextMeasurer()))
    // The eighth candidacy would stand there without its rival.
    #expect(VoteMatrix(of: overview, enlarged: [])?.messages == (hasVote ? Set(0..<22) : nil))
  }

  @Test(arguments: [(6, [1, 2, 3, 4, 5]), (7, [1, 2])])
  func `among more than six nodes a passage keeps the requests that are answered at once or refused later`(
    nodes: Int, asked: [Int]
  ) throws {
    var run = raft(nodes: nodes, until: 200)
    stand(0, term: 1, at: 100, in: &run)
    answer(.yes, from: 1, at: 101, in: &run)
    answer(.no, from: 2, at: 110, in: &run)
    answer(.yes, from: 3, at: 120, in: &run)
    let story = try story(run)
    let passage = Passage(window: ZoomWindow(from: .zero, to: story.to), arrows: story.arrows).withoutUnanswered(
      in: story)
    #expect(passage.arrows.filter { !$0.isAnswer }.map { Int($0.target.index) } == asked)
    #expect(passage.arrows.count(where: \.isAnswer) == 3)
  }

  @Test(arguments: [(1, true), (2, false)])
  func `a remark on a loser is spared with its votes, unless it stands in the term of a rival`(
    term: Int, isSpared: Bool
  ) throws {
    var run = raft(nodes: 6, until: 200)
    stand(1, term: term, at: 100, in: &run)
    stand(0, term: 2, at: 102, in: &run)
    run.recordState(.leader, term: Term(2), at: .milliseconds(104), node: NodeID(0))
    let story = try story(run)
    let passage = Passage(window: ZoomWindow(from: .zero, to: story.to), arrows: story.arrows).withoutLosers(in: story)
    #expect(passage.losers.contains(NodeID(1)))
    let remark = Callout(at: .milliseconds(100), node: NodeID(1), text: Prose("stands"), weight: 1)
    #expect(passage.spares(remark, in: story) == isSpared)
  }

  @Test func `before a last tear an eighth of what is to scale is drawn of the routine`() throws {
    var run = raft(nodes: 3, until: 1_000_000)
    for term in 1...10 { stand(0, term: term, at: Int64(100 * term - 1), in: &run) }
    let map = try #require(TimeMap(incidentsOf: try story(run), marked: [], start: 0, length: 800))
    #expect(map.folds.map(\.from) == [.milliseconds(1_125)] && map.folds.map(\.to) == [.milliseconds(1_000_000)])
    #expect(abs(map.end - 800) < 0.001)
  }

  @Test func `a picture is at least 320 pixels wide`() throws {
    let run = raft(nodes: 2, until: 100)
    #expect(try scene(run) { $0.width = 320 }.width == 320)
    #expect(throws: DiagramError.tooNarrow(width: 319, minimum: 320)) { try scene(run) { $0.width = 319 } }
  }
}
