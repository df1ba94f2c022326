import Facts
import Protocols
import Simulator
import Testing
import Timelines

/// Clients on the network, in storms of every protocol that logs commands or keeps registers.
struct ClientHistoryTests {
  /// A storm in which three clients write values that nobody else writes, and read.
  private func run(_ name: String, seed: UInt64, pace: Client.Pace = .after(.exponential(mean: .milliseconds(30))))
    throws
    -> (plan: RunPlan, timeline: Timeline)
  {
    let entry = try #require(ProtocolCatalog.entry(named: name))
    var plan = Storm.plan(of: entry, seed: seed)
    plan.directives.removeAll { if case .request = $0.action { true } else { false } }
    plan.network.clients = (0..<3).map { index in
      var client = Client("c\(index)", commands: ["x={n}", "get x"])
      client.pace = pace
      client.neighbour = index == 0 ? nil : plan.nodes[index % plan.nodes.count]
      client.patience = .milliseconds(150)
      return client
    }
    return (plan, entry.run(plan))
  }

  @Test(arguments: ["raft", "multi-paxos", "pbft", "quorum-store", "store"])
  func `what clients see agrees with what nodes do`(name: String) throws {
    var ended = [OperationPhase: Int]()
    for seed in 0..<60 as Range<UInt64> {
      let timeline = try run(name, seed: seed).timeline
      var open: [Int: Instant] = [:]
      var busy: Set<LabelID> = []
      var done: [Int: Instant] = [:]
      for (index, event) in timeline.events.enumerated() {
        switch event.kind {
        case .response where event.succeeded: done[event.number] = done[event.number] ?? event.time
        case .request: #expect(open[event.number].map { $0 <= event.time } ?? false, "\(name) \(seed)")
        case .operation:
          let step = timeline.operation(ofEvent: index)
          let process = try #require(step.process)
          guard step.phase != .invoke else {
            #expect(open.updateValue(event.time, forKey: step.number) == nil, "\(name) \(seed): \(step.number) twice")
            #expect(busy.insert(process).inserted, "\(name) \(seed): two things at once")
            continue
          }
          ended[step.phase, default: 0] += 1
          #expect(busy.remove(process) != nil, "\(name) \(seed): \(step.number) ended twice")
          guard step.phase == .ok else { continue }
          // The answer has come over the network, of which no message takes less than a millisecond.
          let answered = try #require(done[step.number], "\(name) \(seed): \(step.number) made up")
          #expect(answered < event.time, "\(name) \(seed)")
        default: break
        }
      }
    }
    // The storms have shown all three.
    #expect(
      ended[.ok, default: 0] > 100 && ended[.unknown, default: 0] > 10 && ended[.fail, default: 0] > 10, "\(ended)")
  }

  @Test(arguments: ["raft", "multi-paxos", "pbft"])
  func `what certainly failed is committed by nobody, and one order explains the rest`(name: String) throws {
    var reads = 0
    for seed in 0..<60 as Range<UInt64> {
      let (_, timeline) = try run(name, seed: seed)
      let operations = timeline.operations
      let failed = operations.filter { $0.outcome == .failed && $0.function == "write" }.compactMap(\.value)
      let appended = Set(
        timeline.events.filter { $0.kind == .append || $0.kind == .commit }
          .map { timeline.text(timeline.entries[$0.entry].value) })
      for value in failed { #expect(!appended.contains("x=\(value)"), "\(name) \(seed): x=\(value) failed") }
      reads += operations.count { $0.function == "read" && $0.outcome == .done }
      if case .impossible(let place, _) = Linearization(of: operations.filter { $0.outcome != .failed }) {
        Issue.record("\(name) \(seed): no order explains operation \(operations[place].number)")
      }
    }
    #expect(reads > 100)
  }

  @Test func `a client beside the smaller side of a cut writes nothing until the heal`() throws {
    let entry = try #require(ProtocolCatalog.entry(named: "raft"))
    var client = Client("c", commands: ["x={n}"])
    client.neighbour = "A"
    client.pace = .after(.uniform(.milliseconds(10) ... .milliseconds(10)))
    for seed in 0..<20 as Range<UInt64> {
      var plan = RunPlan(nodes: ["A", "B", "C"], seed: seed, duration: .seconds(4))
      plan.network.clients = [client]
      let sides: [[NodeReference]] = [[.named("A")], [.others]]
      plan.directives = [
        Directive(.at(.milliseconds(1_500)), .partition(sides)), Directive(.at(.milliseconds(2_500)), .heal),
      ]
      let done = entry.run(plan).operations.compactMap { $0.outcome == .done ? $0.completed : nil }
      // An answer of A may be on its way.
      let cut = Instant.milliseconds(1_515)...Instant.milliseconds(2_500)
      #expect(!done.contains(where: cut.contains), "\(seed)")
      #expect(done.contains { $0 < cut.lowerBound } && done.contains { $0 > cut.upperBound }, "\(seed)")
    }
  }

  @Test func `an open loop asks on whatever becomes of its requests`() throws {
    let (plan, timeline) = try run("raft", seed: 3, pace: .every(.uniform(.milliseconds(20) ... .milliseconds(20))))
    let begun = timeline.operations.filter { $0.process == "c0" }.map(\.invoked)
    #expect(begun == (0...plan.duration.microseconds / 20_000).map { .milliseconds($0 * 20) })
  }
}
