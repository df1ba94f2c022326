import Diagrams
import Dialects
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// What a gist spares must not change what the protocol seems to do: who is asked, who is counted, and why a lane changes.
struct WholeRoundTests: SpaceTimeCases {
  private func lines(in scene: Scene) -> Set<Int> { drawn(in: scene).union(pale(in: scene)) }

  private func receipts(in run: Timeline, by node: NodeID, at instant: Instant) -> [Int] {
    run.events.filter { $0.kind == .receive && $0.node == node && $0.time == instant }.map { Int($0.message.index) }
  }

  /// Random pictures, and one of nine nodes in which the fault was seen: it is rare.
  private func pictures(of name: String, seeds: Int, and seed: UInt64) throws -> [(Timeline, Scene, String)] {
    let found = try run(name, seed: seed, ["nodes": "9"])
    return try [(found, scene(found), "seed \(seed)")] + pictures(of: name, seeds: seeds)
  }

  @Test(arguments: ["raft-replication", "paxos-basic", "multi-paxos-steady", "pbft", "three-phase-commit"])
  func `the acknowledgements that a reader counts are solid, and bolder than what they answer`(name: String) throws {
    for (run, scene, call) in try pictures(of: name) where runsDown(scene) {
      func strokes(_ kind: MessageClass) -> [Stroke] {
        scene.items.compactMap { item in
          guard item.tag.kind == .arrow, case .stroke(_, let stroke) = item.shape,
            item.tag.message.map({ run.message(MessageID($0)).messageClass }) == kind
          else { return nil }
          return stroke
        }
      }
      let entry = try #require(strokes(.append).first)
      let isBold = strokes(.ok).map { $0.dash.isEmpty && $0.width >= 1.4 * entry.width && $0.color != entry.color }
      #expect(!isBold.isEmpty && !isBold.contains(false), "\(call)")
    }
  }

  @Test func `no cell of the first round stands on a lane without the line that brings it`() throws {
    for (run, scene, call) in try pictures(of: "multi-paxos-leader-crash", seeds: 3, and: 4_484) {
      let crash = try #require(run.events.first { $0.kind == .crash })
      let holders = Set(
        scene.items.filter { $0.tag.style == "entry" && $0.tag.kind == .pillText }.compactMap(\.tag.node))
      let sent = run.events.filter { $0.kind == .send && $0.node == crash.node && $0.time <= crash.time }.filter {
        let message = run.message($0.message)
        return run.text(message.detail) == "x1" && holders.contains(run.name(message.target))
      }
      let round = sent.filter { $0.time == sent.first?.time }.map { Int($0.message.index) }
      #expect(lines(in: scene).isSuperset(of: round), "\(call)")
    }
  }

  @Test func `the message that ends a lead in an enlargement has a line there`() throws {
    var (ends, bare) = (0, [String]())
    for (run, scene, call) in try pictures(of: "raft-overwritten-entry", seeds: 4, and: 92_048) {
      let lead = RunFacts(of: run, in: library).leaderships[0]
      let lanes = words(in: scene) { $0.kind == .laneName }.dropFirst(
        words(in: overview(of: scene)) { $0.kind == .laneName }.count)
      guard let cause = receipts(in: run, by: lead.node, at: lead.stretch.to).first,
        lanes.contains(run.name(run.message(MessageID(cause)).source))
      else { continue }
      ends += 1
      if !lines(in: scene).contains(cause) { bare.append(call) }
    }
    // One has left its sender within a tear.
    #expect(ends > 10 && bare.count <= 1 && !bare.contains("seed 92048"), "\(bare)")
  }

  @Test(arguments: ["raft-election", "raft-minority-partition"])
  func `of messages that arrive together, only the one that does is said to depose`(name: String) throws {
    for seed in 0..<10 as Range<UInt64> {
      let run = try run(name, seed: seed, ["nodes": "\(5 + seed % 3)", "latency": "10ms"])
      let scene = try scene(run)
      guard scene.saysWhole("deposes the leader") else { continue }
      let causes = RunFacts(of: run, in: library).leaderships.compactMap { lead -> Int? in
        if case .steppedDown(_, let message?) = lead.ending { Int(message.index) } else { nil }
      }
      #expect(pale(in: scene).isSubset(of: causes), "seed \(seed)")
    }
  }

  @Test(arguments: 0..<10 as Range<UInt64>)
  func `copies of two ballots are not told as a majority`(seed: UInt64) throws {
    let text = """
      protocol: multi-paxos
      nodes: [A, B, C, D, E, F, G]
      duration: 1100ms
      network:
        latency: 9ms..11ms
        rules:
          - drop every heartbeat from A to C sent 150ms..800ms
          - deliver every prepare from C after 30ms
          - deliver every prepare from C to B after 20ms
          - deliver every accept from A after 400ms
          - deliver every accept from A to B after 10ms
          - deliver every accept from C after 45ms
          - deliver every accept from C to D after 25ms
      settings: {firstTimeouts: {A: 100ms}}
      events:
        - {when: C becomes candidate, after: 1ms, propose: x1, to: A}
        - {when: C becomes candidate, after: 3ms, crash: A}
        - {at: 700ms, crash: C}
      """
    let remarks = Caption(of: RunFacts(of: try run(written: text, seed: seed), in: library)).callouts.map(\.text.plain)
    #expect(remarks.contains { $0.contains("finishes x1") } && !remarks.contains { $0.contains("majority now holds") })
  }

  @Test func `every vote that finds the manager down is seen to be lost, and the wait begins at the last`() throws {
    for (run, scene, call) in try pictures(of: "two-phase-commit-blocked") {
      let facts = RunFacts(of: run, in: library)
      let (lanes, prepared) = (words(in: scene) { $0.kind == .laneName }, facts.transaction?.prepared ?? [])
      let votes = run.events.filter { event in
        event.kind == .send && run.message(event.message).messageClass == .yes && lanes.contains(run.name(event.node))
          && prepared.contains { $0.node == event.node && $0.at == event.time }
      }
      #expect(drawn(in: scene).isSuperset(of: votes.map { Int($0.message.index) }), "\(call)")
      let wait = Caption(of: facts).callouts.first { $0.text.plain.contains("can neither") }
      #expect(wait == nil || wait?.node == prepared.last?.node, "\(call)")
    }
  }

  @Test func `a leader that its successor has outlived is hollow in the enlargement, below a map of the links`() throws
  {
    let pictures = try pictures(of: "raft-minority-partition").filter { $0.scene.title.contains("takes over") }
    try #require(pictures.count > 5)
    for (_, scene, call) in pictures {
      let map = try #require(boxes(in: scene) { $0.style == "links" }.map(\.maxY).max(), "\(call)")
      #expect(boxes(in: scene) { $0.kind == .lane }.allSatisfy { $0.minY > map }, "\(call)")
    }
    #expect(pictures.count { $0.scene.saysWhole("cannot commit") } * 10 >= pictures.count * 7)
  }

  @Test(arguments: ["raft-leader-isolated", "raft-overwritten-entry", "raft-stale-read"])
  func `the lanes of an enlargement of one incident are found again above it`(name: String) throws {
    for (_, scene, call) in try pictures(of: name) {
      let above = words(in: overview(of: scene)) { $0.kind == .laneName }
      let below = words(in: scene) { $0.kind == .laneName }.dropFirst(above.count)
      #expect(below.count > 5 || above.filter(below.contains) == Array(below), "\(call)")
    }
  }

  @Test(arguments: ["raft-election", "raft-failover", "pbft", "two-phase-commit-blocked"])
  func `the legend says truly which messages are left out, or are hairlines`(name: String) throws {
    var told = 0
    for (run, scene, call) in try pictures(of: name) {
      let entry = /(\d+) (?:other )?messages, (all|mostly) “(.+?)”(?: or “(.+?)”)?/
      guard let (_, count, share, one, other) = text(.legendText, in: scene).firstMatch(of: entry)?.output else {
        continue
      }
      told += 1
      let dialect = RunFacts(of: run, in: library).dialect
      let spared = Set(run.messages.indices).subtracting(lines(in: scene)).map { run.messages[$0] }
      let named = spared.count { message in
        let type = run.text(message.type)
        return [dialect.word(ofType: type), dialect.shortWord(ofType: type, message.messageClass)].contains {
          $0 == one || $0[...] == other
        }
      }
      #expect(
        Int(count) == spared.count && (share == "all" ? named == spared.count : 2 * named > spared.count), "\(call)")
    }
    #expect(told > 2)
  }

  @Test func `the ribbon of a rival does not end without a word`() throws {
    var contests = 0
    for seed in 0..<80 as Range<UInt64> {
      let run = try run("raft-election", seed: seed, ["nodes": "\(5 + seed % 5)"])
      let facts = RunFacts(of: run, in: library)
      guard facts.elections.count == 1, case .won(let winner, _) = facts.elections[0].outcome else { continue }
      let rivals = facts.elections[0].candidacies.filter { $0.node != winner }
      let remark = Caption(of: facts).callouts.first { $0.text.plain.contains("from the new leader") }
      #expect(remark?.at == rivals.compactMap(\.end).max(), "seed \(seed)")
      contests += rivals.count.signum()
    }
    #expect(contests > 15)
  }

  @Test(arguments: ["multi-paxos-leader-crash", "zab-leader-crash"])
  func `a command that outlives its leader is said to be on a majority as it gets there`(name: String) throws {
    var told = 0
    for seed in 0..<30 as Range<UInt64> {
      let run = try run(name, seed: seed, ["nodes": "\(5 + seed % 5)"])
      let remarks = Caption(of: RunFacts(of: run, in: library)).callouts
      guard let remark = remarks.first(where: { $0.text.plain.hasPrefix("A majority now holds") }) else { continue }
      told += 1
      let events = run.events.filter { event in
        [.append, .commit].contains(event.kind) && event.time <= remark.at
          && remark.text.plain.contains("holds \(run.text(run.entries[event.entry].value)),")
      }
      #expect(Set(events.map(\.node)).count == run.nodes.count / 2 + 1, "seed \(seed)")
      #expect(events.allSatisfy { $0.kind == .append }, "seed \(seed)")
    }
    #expect(told > 20)
  }

  @Test func `a lead that is too short for a ribbon is told with its length`() throws {
    var told = 0
    for seed in 0..<300 as Range<UInt64> {
      let facts = RunFacts(of: try run("multi-paxos-failover", seed: seed, ["nodes": "\(5 + seed % 5)"]), in: library)
      for remark in Caption(of: facts).callouts where remark.text.plain.contains("steps down") {
        guard let lead = facts.leaderships.first(where: { $0.stretch.to == remark.at })?.stretch,
          lead.length < .milliseconds(2)
        else { continue }
        told += 1
        #expect(remark.text.plain.replacing("\u{A0}", with: " ").contains("after only \(lead.length)"), "seed \(seed)")
      }
    }
    #expect(told > 0)
  }
}
