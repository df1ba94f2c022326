import Diagrams
import Facts
import Scenarios
import Scenes
import Testing
import Timelines

/// In a story of five nodes and more, lines, pills and remarks keep out of each other's way.
struct GistStoryTests: SpaceTimeCases {
  @Test(arguments: [(5, 3_161), (7, 545), (5, 29)] as [(Int, UInt64)])
  func `the remark on a lost vote is tied to the height of its cross`(nodes: Int, seed: UInt64) throws {
    let scene = try scene(run("raft-lost-vote", seed: seed, ["nodes": "\(nodes)"]))
    let cross = try #require(boxes(in: scene) { $0.kind == .lostCross }.first).center.y
    let ties = boxes(in: scene) { $0.kind == .connector }
    // Where remarks stand below, its disc is there.
    let discs = boxes(in: scene) { $0.kind == .callout }.map(\.center.y)
    #expect((ties.flatMap { [$0.minY, $0.maxY] } + discs).contains { abs($0 - cross) < 0.5 })
  }

  @Test func `where time runs right, its disc stands at the cross`() throws {
    let scene = try scene(run("raft-lost-vote", seed: 3_161, ["nodes": "5"])) { $0.orientation = .right }
    let cross = try #require(boxes(in: scene) { $0.kind == .lostCross }.max { $0.minY < $1.minY }).center
    #expect(boxes(in: scene) { $0.kind == .callout }.contains { ($0.center - cross).length < 35 })
  }

  @Test func `two candidates without a vote are refused by their neighbours`() throws {
    let run = try run("raft-split-vote", seed: 3_237, ["nodes": "6"])
    let scene = try scene(run)
    let lanes = words(in: scene) { $0.kind == .laneName }
    let refusals = Set(scene.items.compactMap { $0.tag.kind == .arrow ? $0.tag.message : nil })
      .map { run.messages[$0] }.filter { $0.messageClass == .no }
    let ends = refusals.map { [$0.target, $0.source].compactMap { lanes.firstIndex(of: run.name($0)) } }
    #expect(ends.count == 2 && ends.allSatisfy { abs($0[0] - $0[1]) == 1 })
  }

  @Test func `followers lose their pills only where the legend says so`() throws {
    var kinds: Set<Bool> = []
    for seed in 0..<10 as Range<UInt64> {
      let run = try run("raft-election", seed: seed, ["nodes": "7"])
      let scene = try scene(run) { ($0.orientation, $0.enlargements) = (.down, false) }
      let isOfAll = words(in: scene) { $0.kind == .legendText }.contains("term from here on")
      let nodes = Set(scene.items.compactMap { $0.tag.kind == .pill ? $0.tag.node : nil })
      #expect(isOfAll == (nodes.count == 7), "seed \(seed)")
      kinds.insert(isOfAll)
    }
    #expect(kinds == [true, false])
  }

  @Test func `a ballot of many messages is not squashed, and the answer to its client is level`() throws {
    let scene = try scene(run("paxos-basic", seed: 644, ["nodes": "6"]))
    #expect(runsDown(scene) && scene.height > 700)
    #expect(try #require(boxes(in: scene) { $0.style == "response" }.first).height < 0.01)
  }

  @Test(arguments: 0..<4 as Range<UInt64>)
  func `a story of a crash begins after the last round of its leader`(seed: UInt64) throws {
    let run = try run("raft-failover", seed: seed, ["nodes": "5"])
    let crash = try #require(run.events.first { $0.kind == .crash }).time
    let drawn = Set(try scene(run).items.compactMap { $0.tag.kind == .arrow ? $0.tag.message : nil })
    let arrivals = run.events.filter { $0.kind == .receive && drawn.contains(Int($0.message.index)) }
    #expect(!arrivals.isEmpty && arrivals.allSatisfy { $0.time > crash })
  }

  @Test func `a pause of less than a round trip is not torn`() throws {
    let scene = try scene(run("raft-failover", seed: 3_839, ["nodes": "7"]))
    // The second is the end of the run; between the votes there is none.
    let folds = words(in: scene) { $0.kind == .foldText && $0.style == nil }
    #expect(
      folds == ["142 ms more with no leader, while the timers run", "heartbeat rounds go on for the last 46.3 ms"])
  }

  @Test(arguments: [(5, 7_685), (6, 4_363), (5, 962)] as [(Int, UInt64)])
  func `promises show the command that is recovered, and the story ends when that is finished`(nodes: Int, seed: UInt64)
    throws
  {
    let run = try run("multi-paxos-leader-crash", seed: seed, ["nodes": "\(nodes)"])
    let scene = try scene(run)
    let labels = texts(in: scene) { $0.kind == .label }
    let promises = labels.filter { $0.tag.message.map { run.messages[$0].messageClass == .yes } ?? false }
    // Where the command has no room beside that word, it stands below.
    let below = labels.count { $0.tag.message == nil && $0.tag.style != nil && $0.text.string.hasPrefix("x1") }
    #expect(!promises.isEmpty && promises.allSatisfy { $0.text.string.hasPrefix("promise") })
    #expect((promises.count { $0.text.string == "promise x1" } + below) * 2 > promises.count)
    #expect(scene.saysWhole("promise reports x1") && !labels.contains { $0.text.string.contains("x3") })
    #expect(
      words(in: scene) { $0.style == "left out" }.last?.hasSuffix(": another command is committed, A is back") == true)
  }

  @Test(arguments: [("multi-paxos-failover", 2_262), ("multi-paxos-leader-crash", 5_967)] as [(String, UInt64)])
  func `no pill is brought by a message that is not drawn`(name: String, seed: UInt64) throws {
    let run = try run(name, seed: seed, ["nodes": "7"])
    let scene = try scene(run)
    let drawn = Set(scene.items.compactMap { $0.tag.kind == .arrow ? $0.tag.message : nil })
    let crash = try #require(run.events.first { $0.kind == .crash }).time
    for (arrival, change) in zip(run.events, run.events.dropFirst())
    where arrival.kind == .receive && change.kind == .state && change.time > crash && change.role == .follower {
      let pill = "b\(change.term.number)"
      let hasPill = scene.items.contains {
        $0.tag.kind == .pill && $0.tag.node == run.name(change.node) && $0.tag.style == pill
      }
      let isShown = scene.truth.axis?.contains(change.time.microseconds) ?? false
      #expect(!hasPill || !isShown || drawn.contains(Int(arrival.message.index)), "\(pill) of \(run.name(change.node))")
    }
  }

  @Test func `of the ways to lay a story out, one is taken in which no line breaks at a pill`() throws {
    var broken = 0
    for seed in 0..<8 as Range<UInt64> {
      let run = try run("raft-split-vote", seed: seed, ["nodes": "5"])
      let scene = try scene(run) { $0.orientation = .down }
      let lines = Dictionary(grouping: scene.items.filter { $0.tag.kind == .arrow }, by: \.tag.message)
      for (number, pieces) in lines {
        let points = pieces.flatMap { item -> [Point] in
          guard case .stroke(let path, _) = item.shape, let box = path.bounds else { return [] }
          return [Point(box.minX, box.minY), Point(box.maxX, box.maxY)]
        }
        // Between two pieces of a line lies a lane or a ribbon; a pill is broader than either.
        let edges = points.map(\.x).sorted().dropFirst().dropLast()
        let gaps = stride(from: edges.startIndex, to: edges.endIndex - 1, by: 2).map { edges[$0 + 1] - edges[$0] }
        if number != nil, gaps.contains(where: { $0 > 28 }) { broken += 1 }
      }
    }
    #expect(broken <= 1)
  }

  @Test(arguments: 0..<3 as Range<UInt64>)
  func `a client's arrow reaches a plain lane and has words, and the manager is named`(seed: UInt64) throws {
    let scene = try scene(run("two-phase-commit", seed: seed, ["nodes": "6"]))
    let lane = try #require(texts(in: scene) { $0.kind == .laneName && $0.node == "A" }.first).text.position.x
    #expect(try #require(boxes(in: scene) { $0.style == "request" }.map(\.maxX).max()) > lane - 3)
    #expect(texts(in: scene) { $0.style == "manager" }.map(\.tag.node) == ["F"])
    let handover = try self.scene(run("raft-transfer", seed: seed, ["nodes": "5"]))
    #expect(words(in: handover) { $0.kind == .label }.contains { $0.hasPrefix("transfer") })
  }

  @Test func `a leader that sends entries later has no empty round, and the tries of a client are numbered`() throws {
    let scene = try scene(run("raft-client-retry", seed: 3_868, ["nodes": "5"])) { $0.orientation = .down }
    let labels = words(in: scene) { $0.kind == .label }
    #expect(!labels.contains("heartbeat") && labels.contains { $0.hasPrefix("try 3") }, "\(labels)")
  }

  @Test func `remarks that make way for each other keep a blank line between them`() throws {
    let notes = texts(in: try scene(run("raft-lost-vote", seed: 7))) { $0.kind == .note }.map(\.text.position.y)
      .sorted()
    #expect(zip(notes, notes.dropFirst()).allSatisfy { $1 - $0 < 17.5 || $1 - $0 > 33 }, "\(notes)")
  }

  @Test func `a run that six bands would chop up is a strip`() throws {
    #expect(!runsDown(try scene(run("raft-client-retry", seed: 7_121, ["nodes": "7"]))))
  }

  @Test func `a story has four bands at most, with those at its ends`() throws {
    let scenes = try (8..<14).map { try scene(run("raft-client-retry", seed: $0, ["nodes": "4"])) }
    let bands = scenes.filter(runsDown).map { words(in: $0) { $0.kind == .foldText }.count }
    #expect(!bands.isEmpty && bands.allSatisfy { $0 <= 4 })
  }
}
