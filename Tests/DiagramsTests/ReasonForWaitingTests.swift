import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Where nodes wait, a picture says for what, and blames no fault that has done nothing.
struct ReasonForWaitingTests: SpaceTimeCases {
  private static let seeds: Range<UInt64> = 0..<6

  private func transaction(
    of system: String = "two-phase-commit", seed: UInt64, rule: String = "pass the first message", _ events: String...
  ) throws -> Timeline {
    let nodes = ["A", "B", "C", "D", "E", "F", "G", "H"].prefix(4 + Int(seed % 5)) + ["TM"]
    let text = """
      protocol: \(system)
      nodes: [\(nodes.joined(separator: ", "))]
      duration: 1s
      network: {rules: [\(rule)]}
      events: [\((["at: 10ms, propose: buy, to: A"] + events).map { "{\($0)}" }.joined(separator: ", "))]
      """
    return try run(written: text, seed: seed)
  }

  @Test(arguments: seeds)
  func `prepared nodes wait for a decision that a cut has stopped`(seed: UInt64) throws {
    let run = try transaction(
      seed: seed, "when: TM decides, after: 1ms, partition: [[A, B], [others]]", "at: 300ms, heal: all")
    let decisions = run.events.filter { $0.kind == .decide }
    let first = try #require(decisions.first { ["A", "B"].contains(run.name($0.node)) })
    let scene = try scene(run)
    #expect(scene.title == "A cut stops “commit”; two prepared nodes wait at least \(first.time - decisions[0].time)")
    #expect(scene.saysWhole("\(run.name(first.node)) learns “commit”") && scene.lintFailures == [])
  }

  @Test(arguments: seeds)
  func `a cut that stops nothing is not why a node waits`(seed: UInt64) throws {
    let run = try transaction(
      seed: seed, rule: "drop the first commit to B", "at: 150ms, partition: [[B], [others]]", "at: 155ms, heal: all")
    #expect(try !scene(run).title.contains("cut"))
  }

  @Test(arguments: seeds)
  func `an abort is put down to a crash only where that has kept a node from voting`(seed: UInt64) throws {
    let crashed = try scene(transaction(seed: seed, "at: 12ms, crash: C"))
    #expect(crashed.title == "C crashes and does not vote in time; TM decides “abort”")
    let cutOff = try transaction(seed: seed, "at: 5ms, partition: [[C], [others]]", "at: 90ms, crash: C")
    let lost = try transaction(
      seed: seed, rule: "drop the first prepare to C", "at: 11ms, crash: C", "at: 12ms, restart: C")
    #expect(try [cutOff, lost].allSatisfy { try !scene($0).title.contains("does not vote") })
  }

  @Test(arguments: seeds)
  func `a prepared node is seen to wait though others decide before the manager`(seed: UInt64) throws {
    let run = try transaction(seed: seed, "at: 12ms, pause: TM", "at: 400ms, resume: TM")
    #expect(try scene(run).items.contains { $0.tag.style == "prepared" })
  }

  @Test(arguments: ["two-phase-commit", "three-phase-commit", "paxos-commit"])
  func `an abort has not the colour of a commit`(system: String) throws {
    func greens(_ run: Timeline) throws -> Int {
      try scene(run).items.count { item in
        if item.tag.kind == .mark, case .fill(_, let color) = item.shape { color == Theme.light.yes } else { false }
      }
    }
    let aborted = try transaction(of: system, seed: 1, "at: 5ms, crash: B")
    try #require(aborted.events.contains { $0.kind == .decide && aborted.text($0.label) == "abort" })
    #expect(try greens(aborted) == 0 && greens(transaction(of: system, seed: 1)) > 0)
  }

  @Test(arguments: ["pbft", "viewstamped"], seeds)
  func `a view that is skipped is told with whose turn it was`(system: String, seed: UInt64) throws {
    let events = [
      "at: 10ms, propose: x=1, to: etcd-1", "at: 300ms, crash: etcd-1", "at: 305ms, crash: etcd-2",
      "at: 310ms, propose: y=2, to: etcd-3",
    ]
    let scene = try scene(ownRun(of: system, seed: seed, nodes: 7 + Int(seed % 3), seconds: 2, events))
    #expect(scene.saysWhole("gives up on v2") && scene.saysWhole("it was etcd-2’s turn"), "\(text(.note, in: scene))")
  }

  @Test(arguments: seeds)
  func `a value that is chosen before its proposer crashes is said to be`(seed: UInt64) throws {
    let events = [
      "at: 10ms, propose: red, to: etcd-1", "when: 2nd accept is sent, after: 1ms, crash: etcd-1",
      "at: 100ms, propose: blue, to: etcd-5",
    ]
    let scene = try scene(ownRun(of: "paxos", seed: seed, seconds: 1, events))
    #expect(scene.saysWhole("“red” is chosen: a quorum has accepted it in ballot 1."))
    // It has accepted that itself, and needs nobody's promise to hear of it.
    #expect(!scene.title.contains("promise"), "\(scene.title)")
  }

  @Test(arguments: seeds)
  func `a leader without a majority is hollow where time runs down, and its rounds are folded`(seed: UInt64) throws {
    let events = (0..<3).map { "at: \(500 + 10 * $0)ms, crash: follower 1" } + ["at: 550ms, propose: x=1, to: leader"]
    let scene = try scene(ownRun(seed: seed, nodes: 5, seconds: 1, events)) {
      ($0.from, $0.to, $0.orientation) = (.milliseconds(600), .milliseconds(900), .down)
    }
    #expect(text(.roleWord, in: scene).contains("cannot commit"))
    #expect(text(.foldText, in: scene).contains(/more|repeats/) && scene.height < 1_000)
  }

  @Test(arguments: ["[[leader], [others]]", "[[others], [leader]]"], seeds)
  func `a one-way cut is a box round the lane that it parts where time runs down`(sides: String, seed: UInt64) throws {
    let run = try ownRun(
      seed: seed, seconds: 2, ["at: 600ms, partition: \(sides), oneWay: true", "at: 700ms, heal: all"])
    let leader = try #require(
      run.events.last { $0.kind == .state && $0.role == .leader && $0.time < .milliseconds(600) })
    let scene = try scene(run) { ($0.from, $0.to, $0.orientation) = (.milliseconds(560), .milliseconds(740), .down) }
    let box = try #require(boxes(in: scene) { $0.kind == .panel && $0.style == "enclosure" }.first)
    let inside = run.nodes.filter { name in
      boxes(in: scene) { [.lane, .ribbon].contains($0.kind) && $0.node == name }.contains(where: box.touches)
    }
    #expect(inside == [run.name(leader.node)] && scene.lintFailures == [])
    #expect(scene.saysWhole("nothing gets \(sides.hasPrefix("[[leader") ? "out" : "in")"))
  }

  @Test(arguments: seeds)
  func `only new writes are said to stop where answers still commit one`(seed: UInt64) throws {
    // The entry has reached the followers, and their answers are on their way.
    let events = [
      "at: 600ms, propose: x=1, to: leader", "at: 616ms, partition: [[leader], [others]], oneWay: true",
      "at: 700ms, heal: all",
    ]
    let run = try ownRun(seed: seed, seconds: 1, events)
    let isLate = RunFacts(of: run, in: library).commitments.contains {
      (.milliseconds(616)...(.milliseconds(700))).contains($0.at)
    }
    let scene = try scene(run) { $0.orientation = .down }
    #expect(!scene.saysWhole(isLate ? "No write can" : "No new write can"))
  }

  @Test func `a leader stays hollow when its followers leave it just after the heal`() throws {
    let events = ["at: 600ms, partition: [[leader], [others]]"]
    let uncut = try ownRun(seed: 0, seconds: 1, events)
    let leader = try #require(uncut.events.first { $0.kind == .state && $0.role == .leader }).node
    // With the third that enters the new term, no majority is left to it.
    let leaving = uncut.events.filter { $0.kind == .state && $0.time > .milliseconds(600) }
    let heal = try #require(leaving.dropFirst(2).first).time - .microseconds(10)
    let run = try ownRun(seed: 0, seconds: 1, events + ["at: \(heal.microseconds)us, heal: all"])
    let scene = try scene(run) { ($0.from, $0.to) = (heal - .milliseconds(20), heal + .milliseconds(30)) }
    let solid = scene.items.compactMap { item -> Rect? in
      guard item.tag.kind == .ribbon, item.tag.style == "leader", item.tag.node == run.name(leader),
        case .fill(let path, _) = item.shape
      else { return nil }
      return path.bounds
    }
    #expect(scene.saysWhole("cannot commit") && solid.allSatisfy { min($0.width, $0.height) < 2 }, "\(solid)")
  }

  @Test(arguments: seeds)
  func `a leader of Zab cannot commit with followers that look for another`(seed: UInt64) throws {
    // The heal comes when most have left it, and before they have a new one.
    let events = ["at: 600ms, partition: [[leader], [others]]"]
    let uncut = try ownRun(of: "zab-ensemble", seed: seed, seconds: 2, events)
    let leaving = uncut.events.filter { $0.kind == .state && $0.role == .preCandidate && $0.time > .milliseconds(600) }
    let heal = try #require(leaving.dropFirst(uncut.nodes.count / 2).first).time + .microseconds(1)
    let run = try ownRun(of: "zab-ensemble", seed: seed, seconds: 2, events + ["at: \(heal.microseconds)us, heal: all"])
    #expect(!RunFacts(of: run, in: library).writable.contains { $0.stretch.holds(at: heal) })
  }
}
