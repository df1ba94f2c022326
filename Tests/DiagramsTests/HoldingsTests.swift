import Diagrams
import Facts
import Scenes
import Testing
import Timelines

/// What nodes hold stands on their lanes, and what a plot has to scale is all there.
struct HoldingsTests: SpaceTimeCases {
  private func seed(_ number: Int) -> UInt64 { RandomRunLegibilityTests.seed(11 * number) % 100_000 }

  @Test(arguments: 3...9)
  func `every copy that a write reaches has its value in a pill`(nodes: Int) throws {
    let run = try run("quorum-store", seed: seed(nodes), ["nodes": "\(nodes)"])
    let scene = try scene(run)
    let acknowledged = run.messages.filter { run.text($0.type) == "written" }.map { run.name($0.source) }
    let holders = texts(in: scene) { $0.kind == .pillText }.filter { $0.text.string == "x=1" }.compactMap(\.tag.node)
    // The coordinator may be one of the three.
    #expect(holders.count == 3 && Set(holders).isSuperset(of: acknowledged), "\(holders)")
    #expect(scene.lintFailures == [])
    #expect(!scene.saysWhole("has news"))
  }

  @Test(arguments: 3...9)
  func `the headline names the nodes in which a read meets a write`(nodes: Int) throws {
    let run = try run("quorum-store", seed: seed(nodes + 9), ["nodes": "\(nodes)"])
    let quorums = Quorums(of: run, in: RunFacts(of: run, in: library).dialect).all.map { Set($0.members.map(run.name)) }
    let named = try #require(try scene(run).title.firstMatch(of: /meets the write’s in (.*)/)?.1)
    #expect(Set(named.matches(of: /\b[A-I]\b/).map { String($0.output) }) == quorums[0].intersection(quorums[1]))
  }

  @Test(arguments: 0..<5)
  func `the pills of a set follow what its replicas hold`(index: Int) throws {
    let run = try run("crdt-lost-delta", seed: seed(index))
    let scene = try scene(run)
    let (pills, labels) = (texts(in: scene) { $0.kind == .pillText }, words(in: scene) { $0.kind == .label })
    #expect(labels.count { $0.hasPrefix("add") || $0.hasPrefix("remove") } == 3, "\(labels)")
    for node in run.nodeIDs {
      let learnt = run.events.indices.filter { run.events[$0].kind == .learn && run.events[$0].node == node }
      let values = learnt.compactMap(run.value(ofEvent:)).map(run.text)
      #expect(!values.isEmpty && pills.filter { $0.tag.node == run.name(node) }.map(\.text.string) == values)
    }
  }

  @Test func `no pill says that a node holds what its disk has lost`() throws {
    let events = "{at: 10ms, propose: x=1, to: A}, {at: 50ms, crash: C}, {at: 60ms, wipe: C}, {at: 70ms, restart: C}"
    let text =
      "protocol: quorum-store\nnodes: 3\nduration: 150ms\nevents: [\(events), {at: 80ms, propose: get x, to: C}]"
    let scene = try scene(run(written: text)) { $0.from = Instant(microseconds: 65_000) }
    #expect(!scene.items.contains { $0.tag.kind == .pill && $0.tag.node == "C" })
  }

  @Test(arguments: 0..<6)
  func `no round is missing beside a message that is long on its way`(index: Int) throws {
    let troubles = [
      "events: [{at: 200ms, pause: C}, {at: \(340 + 9 * index)ms, crash: C}]",
      "network: {rules: [deliver the 2nd heartbeat from A to C after \(130 + 9 * index)ms]}",
    ]
    let settings = "settings: {firstTimeouts: {A: 150ms, B: 280ms, C: 290ms}}"
    let text = "protocol: raft\nnodes: [A, B, C]\nduration: 520ms\n\(settings)\n\(troubles[index % 2])\n"
    let run = try run(written: text, seed: seed(index))
    let drawn = drawn(in: try scene(run) { $0.orientation = .down })
    let flights = run.flights().compactMap { flight -> (message: Int, from: Instant, to: Instant)? in
      let end = run.events.last { $0.isMessage && $0.message == flight.message }
      return flight.send.flatMap { send in end.map { (Int(flight.message.index), run.events[send].time, $0.time) } }
    }
    let longest = try #require(flights.max { $0.to - $0.from < $1.to - $1.from })
    let beside = flights.filter { longest.from < $0.from && $0.to < longest.to }
    #expect(drawn.contains(longest.message) && beside.count > 3)
    #expect(drawn.isSuperset(of: beside.map(\.message)))
  }

  @Test(arguments: 5...9)
  func `a liar has no sign of a decision`(nodes: Int) throws {
    let scene = try scene(run("generals-four", seed: seed(nodes), ["nodes": "\(nodes)"]))
    let deciders = Set(scene.items.filter { $0.tag.kind == .mark && $0.tag.style == "decision" }.compactMap(\.tag.node))
    #expect(deciders.count == nodes - 1 && !deciders.contains("C"), "\(deciders)")
  }

  @Test(arguments: 5...9)
  func `a vector clock of many nodes names those that have ticked`(nodes: Int) throws {
    let scene = try scene(run("vector-clocks", seed: seed(nodes), ["nodes": "\(nodes)"]))
    let labels = words(in: scene) { $0.kind == .label && $0.message == nil }
    #expect(labels.count { $0.wholeMatch(of: /A:1 [B-I]:1/) != nil } >= 2, "\(labels)")
  }
}
