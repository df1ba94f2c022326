import Diagrams
import Facts
import Scenes
import Telling
import Testing
import Timelines

/// What decides is counted where it happens, and what has to wait is seen to wait. Each is held against the events of random runs.
struct CountsAndWaitsTests: SpaceTimeCases {
  private typealias Picture = (run: Timeline, scene: Scene, call: String)

  private func seed(_ number: Int) -> UInt64 { RandomRunLegibilityTests.seed(7 * number) % 100_000 }

  /// Two for each number of nodes.
  private func pictures(
    of name: String, nodes: ClosedRange<Int> = 5...9, duration: String? = nil
  ) throws -> [Picture] {
    try nodes.flatMap { [($0, seed($0 + name.count)), ($0, seed($0 + 40))] }.map { nodes, seed in
      let run =
        try duration.map { try self.run(name, seed: seed, ["nodes": "\(nodes)", "duration": $0]) }
        ?? self.run(name, seed: seed, ["nodes": "\(nodes)"])
      return (run, try scene(run), "\(name) --set nodes=\(nodes) --seed \(seed)")
    }
  }

  private func pausedLeaders() throws -> [Picture] {
    try (4...7).map { nodes in
      let events = "events: [{at: 400ms, pause: leader}, {at: 800ms, resume: stopped}]"
      let run = try run(written: "protocol: raft\nnodes: \(nodes)\nduration: 1s\n\(events)\n", seed: seed(nodes))
      return (run, try scene(run), "a paused leader of \(nodes), seed \(seed(nodes))")
    }
  }

  private func receipt(of message: Int, in run: Timeline) throws -> Int {
    try #require(run.events.firstIndex { $0.kind == .receive && Int($0.message.index) == message })
  }

  // MARK: Waits

  @Test func `lines that land at one lane keep the order of their arrivals, however long they wait there`() throws {
    var waited = 0
    for (run, scene, call) in try pictures(of: "raft-disk") + pictures(of: "swim-refutation") + pausedLeaders() {
      expectTruth(of: scene, call)
      guard runsDown(scene) else { continue }
      // Every end of a line, with the instant that it has to stand for.
      let ends = try scene.truth.ends.map { end -> (at: Instant, y: Double) in
        let index = try #require(
          run.events.firstIndex {
            $0.kind == (end.isArrival ? .receive : .send) && Int($0.message.index) == end.message
          })
        if run.wait(ofEvent: index) != nil { waited += 1 }
        return (run.events[index].time - (run.wait(ofEvent: index) ?? .zero), end.place.y)
      }.sorted { $0.at < $1.at }
      #expect(zip(ends, ends.dropFirst()).allSatisfy { ($0.at < $1.at) == ($0.y < $1.y) }, "\(call)")
    }
    #expect(waited > 20)
  }

  @Test func `a vote that has waited for a disk is drawn with the request that it answers, and with that wait`() throws
  {
    for (run, scene, call) in try pictures(of: "raft-disk") {
      let lines = drawn(in: scene).map { run.message(MessageID($0)) }
      for vote in lines where vote.messageClass == .yes {
        let isAsked = lines.contains { $0.messageClass == .ask && $0.source == vote.target && $0.target == vote.source }
        #expect(isAsked, "\(call): \(run.name(vote.source))")
      }
      #expect(boxes(in: scene) { $0.style == "message waits" }.count >= run.nodes.count / 2, "\(call)")
      #expect(scene.saysWhole("answers only when its disk has the vote"), "\(call)")
    }
  }

  @Test func `of the heartbeats that wait for a paused node, the later ones are no key messages`() throws {
    var most = 0
    for (run, scene, call) in try pausedLeaders() where runsDown(scene) {
      let waiting = run.events.enumerated().filter { run.wait(ofEvent: $0.offset) != nil }.map(\.element.message)
        .filter { run.message($0).messageClass == .append }.map { Int($0.index) }
      #expect(waiting.count(where: drawn(in: scene).contains) <= 1, "\(call)")
      most = max(most, waiting.count)
    }
    #expect(most > 2)
  }

  @Test func `a window tells of the messages that have come before it and wait in it`() throws {
    for (run, _, call) in try pausedLeaders() {
      let scene = try scene(run) { ($0.from, $0.to, $0.gist) = (.milliseconds(795), .milliseconds(840), false) }
      let early = run.events.enumerated().count { index, event in
        run.wait(ofEvent: index).map { event.time - $0 < .milliseconds(795) } ?? false
      }
      #expect(scene.saysWhole("\(early) messages that came earlier") && !scene.saysWhole("rounds like this"), "\(call)")
      expectTruth(of: scene, call)
    }
  }

  @Test func `a node that crashes in its pause does not wake`() throws {
    let run = try run(
      written: "protocol: raft\nnodes: 3\nduration: 500ms\nevents: [{at: 200ms, pause: C}, {at: 350ms, crash: C}]\n")
    #expect(try !scene(run).saysWhole("wakes after"))
  }

  // MARK: Counts

  @Test(arguments: [
    "raft-election", "raft-replication", "multi-paxos-steady", "paxos-basic", "reliable-broadcast", "pbft",
  ])
  func `the count on a message is that of the nodes which its receiver has heard say so, and itself`(name: String)
    throws
  {
    var counted = 0
    for (run, scene, call) in try pictures(of: name) {
      let labels = texts(in: scene) { $0.kind == .label && $0.message != nil }
      for (tag, text) in labels + texts(in: scene, where: { $0.style?.hasPrefix("tally") == true }) {
        // A second line belongs to the words right above it.
        let above = text.position + Point(0, -15).rotated(degrees: text.angle)
        func distance(_ other: Text) -> Double { OrientedBox(other).distance(to: Segment(above, above)) }
        guard let match = text.string.firstMatch(of: /(?:^|: )(\d+) of (\d+)$/),
          let number = tag.message ?? labels.min(by: { distance($0.text) < distance($1.text) })?.tag.message
        else { continue }
        let (last, index) = (run.message(MessageID(number)), try receipt(of: number, in: run))
        let alike = run.events[...index].filter { $0.kind == .receive }.map(\.message).filter { id in
          let other = run.message(id)
          let (own, theirs) = (run.content(of: MessageID(number)), run.content(of: id))
          return other.target == last.target && other.messageClass == last.messageClass && other.term == last.term
            && (own?.match == nil ? other.type == last.type : theirs?.match ?? 0 >= own?.match ?? 0)
            && own?.index == theirs?.index
        }
        let heard = Set(alike.map { run.message($0).source } + [last.target])
        #expect(Int(match.1) == heard.count && Int(match.2) == run.nodes.count, "\(call): \(text.string)")
        counted += 1
      }
    }
    #expect(counted >= 3)
  }

  @Test func `a story of a split vote counts the votes`() throws {
    var splits = 0
    for (run, scene, call) in try pictures(of: "raft-split-vote", nodes: 4...7) where runsDown(scene) {
      guard RunFacts(of: run, in: library).elections.first?.outcome == .split else { continue }
      splits += 1
      #expect(scene.saysWhole("are needed: a split vote"), "\(call)")
    }
    #expect(splits >= 3)
  }

  // MARK: What the headline is about

  @Test func `the story of a read under a lease has the round that grants it`() throws {
    for (run, scene, call) in try pictures(of: "raft-lease-read", nodes: 4...7) where runsDown(scene) {
      let band = try #require(boxes(in: scene) { $0.style == "lease" }.first, "\(call)")
      let round = scene.truth.ends.filter { !$0.isArrival && abs($0.place.y - band.minY) < 0.01 }
      #expect(round.count >= run.nodes.count / 2, "\(call)")
      #expect(round.allSatisfy { run.message(MessageID($0.message)).messageClass == .append }, "\(call)")
    }
  }

  @Test func `where all go through one change of voters, lanes say who joins and who leaves`() throws {
    for (_, scene, call) in try pictures(of: "raft-joint-consensus") {
      let said = texts(in: scene) { $0.style == "voters" }.map { "\($0.tag.node ?? "") \($0.text.string)" }
      #expect(Set(said).subtracting(["F no vote"]) == ["B leaves", "C leaves", "D joins", "E joins"], "\(call)")
    }
  }

  @Test func `nobody is said to leave by a change that a leader behind a cut has taken alone`() throws {
    let run = try run(
      written: """
        protocol: raft-service
        nodes: 3
        duration: 600ms
        settings: {firstTimeouts: {A: 50ms, B: 400ms, C: 400ms}, heartbeat: 100ms}
        events: [{at: 150ms, partition: [[A], [B, C]]}, {at: 160ms, propose: remove C, to: A}]
        """)
    let said = try words(in: scene(run)) { $0.style == "voters" }
    #expect(!said.isEmpty && !said.contains("leaves"))
  }

  @Test(arguments: ["gossip-byzantine", "gossip-equivocation-signed", "spanner-no-wait"])
  func `routine that goes on long after the story takes none of its room`(name: String) throws {
    for (run, scene, call) in try pictures(of: name, nodes: 6...8, duration: "20s") {
      let axis = try #require(scene.truth.axis, "\(call)")
      #expect(axis.upperBound * 6 < run.header.end.microseconds, "\(call)")
      #expect(scene.saysWhole("the last 19."), "\(call)")
      expectTruth(of: scene, call)
    }
  }
}
