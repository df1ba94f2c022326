import Diagrams
import Dialects
import Facts
import Scenes
import Testing
import Timelines

/// Answers say what they bring, and those that come too late keep out of the way.
struct AnswerWordsTests: SpaceTimeCases {
  private func labels(in scene: Scene, of run: Timeline, type: String) -> [(words: String, detail: String)] {
    texts(in: scene) { $0.kind == .label }.compactMap { tag, text in
      guard let message = tag.message.map({ run.messages[$0] }), run.text(message.type) == type else { return nil }
      return (text.string, run.text(message.detail))
    }
  }

  @Test(arguments: [
    ("three-phase-commit-crash", "state"), ("viewstamped-restart", "RecoveryResponse"), ("quorum-store", "value"),
  ])
  func `the words of an answer have what it brings`(name: String, type: String) throws {
    var seen = 0
    // A recovery has a strip of its own.
    for (run, scene, call) in try pictures(of: name) where runsDown(scene) || type == "RecoveryResponse" {
      for (words, detail) in labels(in: scene, of: run, type: type) where !detail.isEmpty {
        #expect(words.hasSuffix(detail), "\(call): \(words)")
        seen += 1
      }
    }
    #expect(seen > 1)
  }

  @Test func `an accept of CASPaxos has the state that its receiver then holds, and not the command`() throws {
    var seen = 0
    for (run, _, call) in try pictures(of: "caspaxos-collision", seeds: 1) {
      for (index, event) in run.events.enumerated() where event.kind == .learn {
        let receipt = run.events[..<index].last { $0.kind == .receive && $0.node == event.node }
        guard let message = receipt.map({ run.message($0.message) }), run.text(message.type) == "accept" else {
          continue
        }
        #expect(run.text(message.detail) == "x=\(run.value(ofEvent: index).map(run.text) ?? "")", "\(call)")
        seen += 1
      }
    }
    #expect(seen > 20)
  }

  @Test func `an answer to a client does not repeat its request`() throws {
    for (_, scene, call) in try pictures(of: "paxos-basic") where runsDown(scene) {
      let own = words(in: scene) { $0.kind == .label && $0.message == nil }
      #expect(own.count { $0 == "x" } <= 1, "\(call)")
    }
  }

  @Test func `a read that is answered together with a write keeps its value`() throws {
    let text = """
      protocol: raft
      nodes: [A, B, C]
      duration: 200ms
      network: {latency: 10ms}
      settings: {firstTimeouts: {A: 50ms}}
      events:
        - {at: 115ms, partition: [[A], [B, C]]}
        - {at: 120ms, propose: "x=1", to: A}
        - {at: 127ms, heal: all}
        - {at: 128ms, propose: "get x", to: A}
      """
    let words = words(in: try scene(run(written: text))) { $0.kind == .label && $0.message == nil }
    // The write as it is asked for, and the answer to the read; that to the write is the only "ok".
    #expect(words.count { $0 == "x=1" } == 2 && words.count { $0 == "ok" } <= 1)
  }

  @Test func `the round that stops a rival is drawn to it`() throws {
    var seen = 0
    for (run, scene, call) in try pictures(of: "raft-lost-vote", seeds: 4) where runsDown(scene) {
      let ends = RunFacts(of: run, in: library).elections.flatMap(\.candidacies)
      for event in run.events where event.kind == .receive && run.message(event.message).messageClass == .append {
        guard ends.contains(where: { $0.node == event.node && $0.end == event.time }) else { continue }
        #expect(drawn(in: scene).contains(Int(event.message.index)), "\(call)")
        seen += 1
      }
    }
    #expect(seen > 5)
  }

  @Test func `among six nodes and more, no acknowledgement is drawn that comes after its decision`() throws {
    for (run, scene, call) in try pictures(of: "caspaxos") where run.nodes.count > 5 && scene.saysWhole("second plot") {
      let decisions = run.events.filter { $0.kind == .decide }
      for event in run.events where event.kind == .receive && drawn(in: scene).contains(Int(event.message.index)) {
        let message = run.message(event.message)
        guard message.messageClass == .ok else { continue }
        #expect(!decisions.contains { $0.term == message.term && $0.time < event.time }, "\(call)")
      }
    }
  }

  @Test func `a ballot that begins after the decision has no lines`() throws {
    let run = try run("paxos-duelling", seed: 29, ["nodes": "5"])
    let decision = try #require(run.events.first { $0.kind == .decide })
    let late = run.events.filter {
      $0.kind == .send && $0.time > decision.time && run.message($0.message).messageClass == .ask
    }
    let lines = drawn(in: try scene(run))
    #expect(!late.isEmpty && lines.isDisjoint(with: late.map { Int($0.message.index) }))
  }

  @Test(arguments: [("caspaxos", 37048, "8"), ("fast-paxos-collision", 3851, "8")])
  func `a late line keeps off a solid ribbon, and two kinds in one colour differ in their heads`(
    name: String, seed: UInt64, nodes: String
  ) throws {
    let run = try run(name, seed: seed, ["nodes": nodes])
    #expect(try scene(run).lintFailures == [])
    // A part has all of its lines.
    let part = try scene(run) {
      ($0.orientation, $0.from) = (.right, .zero + .milliseconds(name == "caspaxos" ? 80 : 1))
    }
    #expect(!part.lintFailures.contains { $0.hasPrefix("L6") || $0.hasPrefix("L7") })
  }

  @Test(arguments: ["paxos-basic", "two-phase-commit", "three-phase-commit", "quorum-store"])
  func `a story of many nodes begins shortly before its first request, and nothing has happened until then`(
    name: String
  )
    throws
  {
    for (run, scene, call) in try pictures(of: name, seeds: 1) where runsDown(scene) {
      let start = try #require(scene.truth.axis?.lowerBound)
      let first = try #require(run.events.first { $0.kind != .timer && ($0.kind != .state || $0.time > .zero) })
      #expect(first.time.microseconds / 3 < start && start < first.time.microseconds, "\(call)")
      #expect(!scene.saysWhole("the first \(Elapsed(microseconds: start))"), "\(call)")
    }
  }
}
