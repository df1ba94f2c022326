import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// Where faults overlap, a picture names the cause that the run has, and all of its cost.
struct CausesAndCostsTests: SpaceTimeCases {
  private static let seeds = 0..<10 as Range<UInt64>

  private func service(_ settings: String, seed: UInt64, _ events: [String], more: String = "") throws -> Timeline {
    let text = """
      protocol: raft-service
      nodes: [A, B, C, D, E]
      duration: 2s
      settings: {firstTimeouts: {A: 50ms}, preVote: on, \(settings)}
      events: [\(events.map { "{\($0)}" }.joined(separator: ", "))]
      \(more)
      """
    return try run(written: text, seed: seed)
  }

  @Test(arguments: seeds)
  func `an abort behind a cut counts the votes that are missing`(seed: UInt64) throws {
    let parted = (2...3 + seed % 2).map { "etcd-\($0)" }.joined(separator: ", ")
    let events = [
      "at: 10ms, propose: x=1, to: etcd-1", "at: 12ms, partition: [[\(parted)], [others]]", "at: 70ms, heal: all",
    ]
    let scene = try scene(ownRun(of: "two-phase-commit", seed: seed, seconds: 1, events))
    #expect(scene.title.hasPrefix("A cut keeps \(seed % 2 == 0 ? "two" : "three") votes from"), "\(scene.title)")
  }

  @Test(arguments: seeds)
  func `a suspicion that is taken back is the headline, with its length`(seed: UInt64) throws {
    let events = ["at: 700ms, partition: [[etcd-3], [others]]", "at: \(1_100 + 20 * seed)ms, heal: all"]
    let run = try ownRun(of: "failure-detector", seed: seed, seconds: 2, events)
    let facts = RunFacts(of: run, in: library)
    let end = try #require(facts.milestones.first { run.text($0.text).hasPrefix("trusts") })
    let begin = try #require(facts.detections.last { $0.node == end.node && $0.at <= end.at })
    #expect(try scene(run).title.hasSuffix("\(run.name(end.node)) wrongly suspects etcd-1 for \(end.at - begin.at)"))
  }

  @Test(arguments: ["two-phase-commit", "three-phase-commit"])
  func `a run in which nothing is sent says why`(system: String) throws {
    let run = try ownRun(of: system, seed: 1, nodes: 5, seconds: 1, ["at: 10ms, propose: x=1, to: etcd-5"])
    #expect(try scene(run).title.hasPrefix("etcd-5 refuses “x=1”: ask "))
  }

  @Test(arguments: seeds)
  func `no write is refused for a handover while its leader is said to take writes`(seed: UInt64) throws {
    let events = ["at: 800ms, propose: transfer C, to: A", "at: \(805 + 3 * seed)ms, propose: x=1, to: A"]
    let run = try service(
      "checkQuorum: on", seed: seed, events, more: "network: {links: [{between: [A, C], latency: 40ms..50ms}]}")
    let facts = RunFacts(of: run, in: library)
    let refusal = try #require(facts.requests.last?.answered?.at)
    #expect(!facts.writable.contains { $0.stretch.holds(at: refusal) })
  }

  @Test(arguments: seeds)
  func `a leader that gives up for want of answers could not commit while it waited`(seed: UInt64) throws {
    let events = [
      "at: 300ms, crash: D", "at: 300ms, crash: E", "at: 600ms, disk: slow by 900ms, of: B",
      "at: \(650 + 7 * seed)ms, propose: x=1, to: A",
    ]
    let facts = RunFacts(of: try service("checkQuorum: on", seed: seed, events), in: library)
    try #require(!facts.leaderships[0].stretch.isOpen)
    #expect(facts.writable[0].stretch.to == facts.requests[0].at)
  }

  @Test(arguments: seeds)
  func `a harmless crash does not shorten a wait for answers, nor is it blamed`(seed: UInt64) throws {
    let events = ["at: 520ms, propose: x=2, to: A", "at: \(600 + 5 * seed)ms, crash: E"]
    let rule = "hold every message to A sent 500ms..1500ms until the next nothing"
    let run = try service("checkQuorum: on", seed: seed, events, more: "network: {rules: [\"\(rule)\"]}")
    let facts = RunFacts(of: run, in: library)
    #expect(facts.writable[0].stretch.to == facts.requests[0].at)
    #expect(facts.interruptions.first?.trigger.stall?.cause == .answers)
  }

  @Test(arguments: seeds)
  func `writes that stop for a handover are put down to its leader`(seed: UInt64) throws {
    let events = ["at: \(500 + 7 * seed)ms, propose: transfer B, to: A", "at: 900ms, crash: A"]
    let facts = RunFacts(of: try service("checkQuorum: on", seed: seed, events), in: library)
    #expect(facts.interruptions.map(\.trigger.fallen) == [facts.leaderships[0]])
  }

  @Test(arguments: seeds)
  func `a cut is not blamed for the vote of a node that is down`(seed: UInt64) throws {
    let events = [
      "at: 2ms, \(seed % 2 == 0 ? "crash" : "pause"): etcd-3", "at: 5ms, partition: [[etcd-3], [others]]",
      "at: 10ms, propose: x=1, to: etcd-1",
    ]
    let title = try scene(ownRun(of: "two-phase-commit", seed: seed, seconds: 1, events)).title
    #expect(title.contains("vote") && !title.contains("cut"), "\(title)")
  }

  @Test(arguments: seeds)
  func `a paused node is not wrongly suspected, in any window and behind any cut`(seed: UInt64) throws {
    let events = [
      "at: 310ms, pause: etcd-1", "at: 400ms, partition: [[etcd-1], [others]]", "at: \(700 + 20 * seed)ms, heal: all",
      "at: 1200ms, resume: etcd-1",
    ]
    let run = try ownRun(of: "failure-detector", seed: seed, seconds: 2, events)
    let from = Instant.zero + .milliseconds(seed % 2 == 0 ? 0 : 320)
    let title = try scene(run) { $0.from = from }.title
    #expect(title.contains("pause") && !title.contains("wrongly"), "\(title)")
  }

  @Test(arguments: seeds)
  func `the crash that a headline names has a remark`(seed: UInt64) throws {
    let events = [
      "at: 300ms, crash: etcd-5", "at: 500ms, restart: etcd-5", "at: 600ms, propose: x=1, to: leader",
      "at: 800ms, crash: etcd-6", "at: 1200ms, partition: [[etcd-1, etcd-2, etcd-3, etcd-4], [others]]",
      "at: 1700ms, heal: all",
    ]
    let scene = try scene(ownRun(of: "zab-ensemble", seed: seed, nodes: 9, seconds: 2, events))
    #expect(
      !scene.title.contains("etcd-6 down") || text(.note, in: scene).contains(/etcd-6 +crashes/), "\(scene.title)")
  }

  @Test(arguments: seeds)
  func `where all who have not decided are down, the headline says so`(seed: UInt64) throws {
    let events = ["at: 10ms, propose: x=1, to: etcd-1", "at: 12ms, crash: etcd-3"]
    let title = try scene(ownRun(of: "reliable-broadcast", seed: seed, seconds: 1, events)).title
    #expect(title.hasSuffix("; etcd-3 is down"), "\(title)")
  }

  @Test(arguments: seeds)
  func `a note at the instant of a heal has its flag`(seed: UInt64) throws {
    let events = [
      "at: 2s, partition: [[etcd-1, etcd-2], [others]]", "at: \(3_000 + 100 * seed)ms, heal: all",
      "at: \(3_000 + 100 * seed)ms, note: rollback",
    ]
    let scene = try scene(ownRun(seed: seed, seconds: 6, events)) { $0.orientation = .right }
    #expect(scene.items.contains { $0.tag.style == "flag" })
  }

  @Test(arguments: seeds)
  func `a witness counts among those that hold an entry`(seed: UInt64) throws {
    let events = [
      "at: 300ms, propose: x=1, to: A", "at: 400ms, partition: [[A, E], [others]]", "at: 420ms, propose: x=2, to: A",
    ]
    let run = try service("witnesses: [E]", seed: seed, events)
    #expect(RunFacts(of: run, in: library).uncommitted.map { $0.holders.map(run.name) } == [["A", "E"]])
    let healed = try service("witnesses: [E]", seed: seed, events + ["at: 1200ms, heal: all"])
    let holders = RunFacts(of: healed, in: library).overwritings.first?.holders.map(run.name)
    let losers = healed.events.filter { $0.kind == .truncate }.map { run.name($0.node) }
    #expect(holders == (losers.first == "A" ? ["A", "E"] : ["A"]))
  }

  @Test(arguments: seeds)
  func `a learner whose promotion is overwritten is drawn as one again`(seed: UInt64) throws {
    let events = [
      "at: 200ms, propose: learner D, to: A", "at: 400ms, partition: [[A, D], [others]]",
      "at: 500ms, propose: promote D, to: A", "at: 1000ms, heal: all",
    ]
    let scene = try scene(service("voters: [A, B, C]", seed: seed, events)) { $0.enlargements = false }
    let words = texts(in: scene) { $0.node == "D" }.filter { $0.text.string.hasPrefix("learner") }
    #expect(words.contains { $0.text.position.x > scene.width / 3 })
  }

  @Test(arguments: seeds)
  func `beside a wiped disk a standstill has its length`(seed: UInt64) throws {
    let events = ["at: 300ms, crash: E", "at: 350ms, wipe: E", "at: 400ms, restart: E", "at: 900ms, crash: A"]
    let run = try service("checkQuorum: on", seed: seed, events)
    let gap = try #require(RunFacts(of: run, in: library).unwritable.last)
    let scene = try scene(run) { $0.orientation = .right }
    #expect(words(in: scene) { $0.kind == .stripText }.contains { $0.hasSuffix("\(gap.length)") })
  }

  @Test(arguments: 130..<146 as Range<UInt64>)
  func `the ghost of a lost message goes on from its cross`(seed: UInt64) throws {
    let text = """
      protocol: two-phase-commit
      nodes: [n1, n2, n3, n4, n5]
      duration: 300ms
      events:
        - {at: 10ms, propose: x=1, to: n3}
        - {at: 19ms, partition: [[n1, n3], [others]]}
        - {at: 39ms, heal: all}
        - {at: 43ms, partition: [[n2, n3], [others]]}
        - {at: 69ms, partition: [[n5], [others]]}
        - {at: 71ms, heal: all}
      """
    let scene = try scene(run(written: text, seed: seed))
    func lines(_ kind: Scenes.Tag.Kind) -> [(message: Int?, box: Rect)] {
      scene.items.compactMap { item in
        guard item.tag.kind == kind, case .stroke(let path, _) = item.shape else { return nil }
        return path.bounds.map { (item.tag.message, $0) }
      }
    }
    for ghost in lines(.ghost) {
      #expect(!lines(.arrow).contains { $0.message == ghost.message && $0.box.maxX > ghost.box.minX + 0.5 })
    }
  }
}
