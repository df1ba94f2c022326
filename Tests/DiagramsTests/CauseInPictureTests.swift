import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// What brings a headline about stands in its picture, also where that is a wait, a value or a message that is spared.
struct CauseInPictureTests: SpaceTimeCases {
  /// Of five to nine nodes, with time running right.
  private func strips(of name: String, from least: Int = 5) throws -> [(run: Timeline, scene: Scene, call: String)] {
    try (least...9).map { nodes in
      let seed = RandomRunLegibilityTests.seed(nodes + name.count) % 100_000
      let run = try run(name, seed: seed, ["nodes": "\(nodes)"])
      return (run, try scene(run) { $0.orientation = .right }, "\(name) --set nodes=\(nodes) --seed \(seed)")
    }
  }

  private func measures(in scene: Scene) -> [(tag: Scenes.Tag, text: Text)] {
    texts(in: scene) { $0.kind == .label && $0.style == "timeout" }
  }

  private func plain(_ words: String) -> String { words.split(whereSeparator: \.isWhitespace).joined(separator: " ") }

  // MARK: Timeouts

  @Test(arguments: ["swim-crash", "phi-accrual", "bully-crash", "viewstamped-view-change", "kubernetes-lease"])
  func `a wait is measured, from when its timer was last set to when it ran out`(name: String) throws {
    for (run, scene, call) in try strips(of: name) {
      var (set, waits) = ([String: Instant](), [(node: String, length: String)]())
      for event in run.events where event.kind == .timer {
        let timer = run.name(event.node) + run.text(event.label)
        if event.phase == .fired, let since = set[timer] {
          waits.append((run.name(event.node), plain("\(event.time - since)")))
        }
        set[timer] = event.phase == .set ? event.time : nil
      }
      let isTorn = words(in: scene) { $0.kind == .foldText }.contains { $0.hasSuffix("timeout") }
      #expect(isTorn || !measures(in: scene).isEmpty, "\(call)")
      for (tag, text) in measures(in: scene) {
        #expect(
          waits.contains { $0.node == tag.node && " \(plain(text.string))".hasSuffix(" " + $0.length) }, "\(call)")
      }
      expectTruth(of: scene, call)
    }
  }

  /// B suspects A at 300 ms, as its timer runs out.
  private func suspicion(after earlier: (inout Timeline, NodeID) -> Void) throws -> [String] {
    var run = Timeline(nodes: ["A", "B"])
    run.recordFault(.crash, at: .milliseconds(5), node: NodeID(0))
    earlier(&run, NodeID(1))
    run.recordTimer(.fired, "patience", at: .milliseconds(300), node: NodeID(1))
    run.recordDetect(NodeID(0), reason: "silent", at: .milliseconds(300), node: NodeID(1))
    run.header.end = .milliseconds(320)
    return measures(in: try scene(run) { $0.orientation = .right }).map { plain($0.text.string) }
  }

  @Test func `only the last setting of the same timer counts`() throws {
    let measured = try suspicion { run, node in
      run.recordTimer(.set, "patience", at: .milliseconds(10), node: node)
      run.recordTimer(.set, "patience", at: .milliseconds(100), node: node)
      run.recordTimer(.set, "another", at: .milliseconds(200), node: node)
    }
    #expect(measured == ["patience: 200 ms"])
  }

  @Test(arguments: [(TimerPhase.cancelled, 100), (.fired, 100), (.set, 300)] as [(TimerPhase, Int64)])
  func `a setting that is over or has been replaced at once is not measured`(phase: TimerPhase, at: Int64) throws {
    let measured = try suspicion { run, node in
      run.recordTimer(.set, "patience", at: .milliseconds(10), node: node)
      run.recordTimer(phase, "patience", at: .milliseconds(at), node: node)
    }
    #expect(measured == [])
  }

  @Test func `the ping that began the first death sentence is drawn, and the requests for help after it`() throws {
    for (run, scene, call) in try strips(of: "swim-crash") {
      let facts = RunFacts(of: run, in: library)
      let judge = try #require(facts.milestones.first { $0.rank == 0 }).node
      guard let suspicion = facts.detections.first, suspicion.node == judge else { continue }
      let own = run.events.filter { $0.kind == .send && $0.node == judge && $0.time < suspicion.at }.map(\.message)
      // Later ones are on behalf of others.
      let start = run.events.last {
        $0.kind == .timer && $0.phase == .set && $0.node == judge && $0.time < suspicion.at
          && run.text($0.label) == "ping timeout"
      }
      let ping = try #require(
        run.events.last { $0.kind == .send && $0.node == judge && $0.time == start?.time }?.message)
      let pleas = own.filter { $0.index > ping.index && run.message($0).messageClass == .ask }
      #expect(drawn(in: scene).isSuperset(of: ([ping] + pleas).map { Int($0.index) }), "\(call)")
    }
  }

  @Test func `a lease that outlasts the picture says until when`() throws {
    for (_, scene, call) in try strips(of: "raft-lease-read") {
      let lease = words(in: scene) { $0.style == "lease" }
      #expect(lease.count == 1 && lease.allSatisfy { $0.contains("until") }, "\(call)")
    }
  }

  @Test func `what an adversary holds back is drawn, and says so`() throws {
    for (_, scene, call) in try strips(of: "paxos-adversary") {
      #expect(words(in: scene) { $0.kind == .label }.contains { $0.contains(", held back") }, "\(call)")
      expectTruth(of: scene, call)
    }
  }

  @Test(arguments: [("chang-roberts", true), ("pbft", false), ("ben-or", false), ("viewstamped-view-change", false)])
  func `only in a ring does a number stand for the name of a message`(name: String, isRing: Bool) throws {
    let labels = try words(in: scene(run(name, seed: 7)) { $0.orientation = .down }) {
      $0.kind == .label && $0.message != nil
    }
    #expect(labels.contains { $0.wholeMatch(of: /[#rv]\d+/) != nil } == isRing)
  }

  // MARK: Key messages

  @Test(arguments: ["fast-paxos-collision", "reliable-broadcast-liar", "generals-signed"])
  func `of two values all lines of one are tinted, and the legend names it`(name: String) throws {
    for (run, scene, call) in try strips(of: name, from: 6) {
      func value(_ message: Int) -> String { run.text(run.message(MessageID(message)).detail) }
      let tinted = Set(scene.items.filter { $0.tag.style == "second value" }.compactMap(\.tag.message))
      let rarer = value(try #require(tinted.first, "\(call)"))
      #expect(tinted == drawn(in: scene).filter { value($0) == rarer }, "\(call)")
      #expect(scene.saysWhole("carries \(rarer)"), "\(call)")
    }
  }

  @Test func `where one node stands for the others their decisions have no pale lines, and the subtitle names it`()
    throws
  {
    for (run, scene, call) in try strips(of: "fast-paxos", from: 6) {
      let lines = drawn(in: scene)
      let pale = pale(in: scene)
      let decisive = run.events.filter { arrival in
        arrival.kind == .receive
          && run.events.contains { $0.kind == .decide && $0.time == arrival.time && $0.node == arrival.node }
      }
      #expect(pale.isDisjoint(with: lines), "\(call)")
      #expect(!decisive.isEmpty && !decisive.contains { pale.contains(Int($0.message.index)) }, "\(call)")
      #expect(scene.saysWhole(" \(run.messages.count - lines.count - pale.count) messages"), "\(call)")
      #expect(scene.saysWhole("mainly what A hears"), "\(call)")
      #expect(try self.scene(run) { $0.gist = false }.items.allSatisfy { $0.tag.style != "backdrop" }, "\(call)")
    }
  }

  @Test func `a line goes on over the ribbons that it passes`() throws {
    let passes = try strips(of: "viewstamped-view-change", from: 7).map {
      $0.scene.items.count { $0.tag.style == "pass" }
    }
    #expect(passes.reduce(0, +) > 3)
  }

  @Test func `among many nodes a broken rule has its key messages, among few all`() throws {
    for (run, scene, call) in try strips(of: "caspaxos-own-state") {
      // Two plots may have room for all.
      let mayBeEither = run.nodes.count == 6 || scene.saysWhole("on in the second plot")
      #expect((drawn(in: scene).count < run.messages.count) == (run.nodes.count > 6) || mayBeEither, "\(call)")
      #expect(scene.saysWhole("keeps its own state"), "\(call)")
      expectTruth(of: scene, call)
    }
  }

  @Test func `an explanation has a remark and no sign`() throws {
    for (_, scene, call) in try strips(of: "chang-roberts") {
      #expect(scene.saysWhole("has come back, past every other node"), "\(call)")
      #expect(!scene.items.contains { $0.tag.style == "milestone" }, "\(call)")
    }
  }
}
