import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// A message that a picture spares must not make a node seem to keep silent, or to act on nothing.
struct SparedMessageTests: SpaceTimeCases {
  private func event(_ kind: EventKind, of message: Int, in run: Timeline) throws -> Event {
    try #require(run.events.first { $0.kind == kind && $0.message == MessageID(message) })
  }

  @Test(arguments: ["fast-paxos", "reliable-broadcast", "lamport-clocks"])
  func `a stub ends on the lane of its receiver, of a message that has no line and sets something off`(name: String)
    throws
  {
    var seen = 0
    for (run, scene, call) in try pictures(of: name, hasStages: false, orientation: .right) {
      let stubs = Set(scene.items.filter { $0.tag.style == "stub" }.compactMap(\.tag.message))
      #expect(stubs.isDisjoint(with: drawn(in: scene).union(pale(in: scene))), "\(call)")
      #expect(stubs.isEmpty != scene.saysWhole("end of an undrawn"), "\(call)")
      for message in stubs {
        let receipt = try event(.receive, of: message, in: run)
        #expect(
          run.events.contains { $0.time == receipt.time && $0.node == receipt.node && $0.kind != .receive }, "\(call)")
        let box = try #require(boxes(in: scene) { $0.style == "stub" && $0.message == message }.last)
        let nearest = texts(in: scene) { $0.kind == .laneName }.min {
          abs($0.text.position.y - 5 - box.center.y) < abs($1.text.position.y - 5 - box.center.y)
        }
        #expect(nearest?.tag.node == run.name(receipt.node), "\(call)")
        seen += 1
      }
    }
    #expect(seen > 10)
  }

  @Test func `the pale votes of a story come after the victory, and who is seen to be asked has a line`()
    throws
  {
    var seen = 0
    for (run, scene, call) in try pictures(of: "raft-failover", seeds: 6)
    where runsDown(scene) && pale(in: scene).contains(where: { run.messages[$0].messageClass == .yes }) {
      let lead = try #require(RunFacts(of: run, in: library).leaderships.last)
      let votes = run.events.filter {
        $0.kind == .receive && $0.node == lead.node && run.message($0.message).messageClass == .yes
          && run.message($0.message).term == lead.term
          && words(in: scene) { $0.kind == .laneName }.contains(run.name(run.message($0.message).source))
      }
      let requests = drawn(in: scene).union(pale(in: scene)).map { run.messages[$0] }.filter { $0.messageClass == .ask }
      // A late vote may have given way to words together with its request, or the legend says that it has.
      let asked = scene.saysWhole("late answer") ? [] : requests.map(\.target)
      for vote in votes where vote.time <= lead.stretch.from || asked.contains(run.message(vote.message).source) {
        let lines = vote.time <= lead.stretch.from ? drawn(in: scene) : drawn(in: scene).union(pale(in: scene))
        #expect(lines.contains(Int(vote.message.index)), "\(call)")
      }
      #expect(
        scene.saysWhole("not needed for the quorum") || scene.items.contains { $0.tag.style == "late vote" },
        "\(call)")
      seen += 1
    }
    #expect(seen > 2)
  }

  @Test func `the story of a long chain has one kind of tear`() throws {
    let stories = try pictures(of: "swim-refutation").filter { runsDown($0.scene) }
    for (_, scene, call) in stories {
      let (top, bottom) = boxes(in: scene) { $0.kind == .arrow }.reduce((Double.infinity, 0.0)) {
        (min($0.0, $1.minY), max($0.1, $1.maxY))
      }
      #expect(!boxes(in: scene) { $0.style == "repeats" }.contains { top < $0.minY && $0.maxY < bottom }, "\(call)")
    }
    #expect(stories.count > 3)
  }

  @Test func `a node that begins to look for a leader has no sliver of its own`() throws {
    let scene = try scene(run("zab-leader-crash", seed: 29073, ["nodes": "6"]))
    let tears = boxes(in: scene) { $0.kind == .fold && $0.style == "quiet" }.sorted { $0.minY < $1.minY }
    #expect(runsDown(scene) && !tears.isEmpty && zip(tears, tears.dropFirst()).allSatisfy { $1.minY - $0.maxY > 40 })
  }

  @Test func `the word in a ribbon keeps off a line that leaves just before it`() throws {
    let events =
      "[{at: 614ms, partition: [[B, C], [others]]}, {at: 764ms, crash: H}, {at: 1214ms, heal: all}, {at: 1414ms, restart: H}]"
    let run = try run(written: "protocol: zab-ensemble\nnodes: 9\nduration: 2500ms\nevents: \(events)\n", seed: 42283)
    let scene = try scene(run) { ($0.from, $0.to) = (.zero + .milliseconds(678), .zero + .milliseconds(1023)) }
    #expect(scene.lintFailures == [])
  }

  @Test func `among many nodes one remark says that messages find a node down`() throws {
    for (_, scene, call) in try pictures(of: "hyparview", seeds: 1) {
      let text = words(in: scene) { $0.kind == .note }.joined(separator: " ")
      #expect(text.matches(of: /finds\s+its/).count <= 1, "\(call)")
    }
  }
}
