import Simulator
import Testing
import Timelines

/// Machines that need time, on a program that stores what it hears and answers.
struct MachineTests {
  struct Keeper: NodeProgram {
    enum Word: Hashable, MessagePayload {
      case keep(Int)
      case kept(Int)
      static let kinds = [MessageKind("keep", class: .ask), MessageKind("kept", class: .yes)]
      var kind: Int { if case .keep = self { 0 } else { 1 } }
    }

    private(set) var persistent: [Int]
    private let isAsker: Bool

    init(node: NodeID, of count: Int, settings: Void, persistent: [Int]?) {
      self.persistent = persistent ?? []
      isAsker = node == NodeID(0)
    }

    mutating func start(_ turn: inout Turn<Word, Never>) {
      if isAsker, persistent.isEmpty { for number in 1...3 { turn.send(.keep(number), to: NodeID(1)) } }
    }

    mutating func receive(_ word: Word, from source: NodeID, _ turn: inout Turn<Word, Never>) {
      guard case .keep(let number) = word else { return }
      persistent.append(number)
      turn.send(.kept(number), to: source)
    }
  }

  private func run(_ machines: Machines, _ directives: [Directive] = []) -> Simulation<Keeper> {
    var network = Network(latency: .milliseconds(1) ... .milliseconds(1))
    network.machines = machines
    var simulation = Simulation<Keeper>(nodes: ["A", "B"], settings: (), network: network, seed: 1)
    for directive in directives { simulation.schedule(directive) }
    simulation.run(until: .seconds(1))
    return simulation
  }

  private func times(_ kind: EventKind, _ node: Int, in simulation: Simulation<Keeper>) -> [Int64] {
    simulation.timeline.events.filter { $0.kind == kind && $0.node == NodeID(node) }.map { $0.time.microseconds }
  }

  private func disk(_ milliseconds: Int64) -> Delay {
    .uniform(.milliseconds(milliseconds) ... .milliseconds(milliseconds))
  }

  @Test func `an answer leaves when what it promises is on disk, and what waits is written together`() {
    let simulation = run(Machines(disk: disk(10)))
    // The first write begins at 1 ms; the other two messages wait for it and share the next one.
    #expect(times(.send, 1, in: simulation) == [11_000, 21_000, 21_000])
    #expect(times(.receive, 0, in: simulation) == [12_000, 22_000, 22_000])
  }

  /// When each message that B takes has reached it, by what its receipt says.
  private func arrivals(in simulation: Simulation<Keeper>) -> [Int64] {
    let run = simulation.timeline
    return run.events.enumerated().filter { $1.kind == .receive && $1.node == NodeID(1) }.map { index, event in
      (event.time - (run.wait(ofEvent: index) ?? .zero)).microseconds
    }
  }

  @Test func `a receipt says how long its message has waited, for a disk, a pause or both`() {
    let pause = at([0: .pause(keeper), 30: .resume(keeper)])
    for simulation in [run(Machines(disk: disk(10))), run(Machines(), pause), run(Machines(disk: disk(10)), pause)] {
      #expect(arrivals(in: simulation) == [1_000, 1_000, 1_000] && times(.receive, 1, in: simulation)[0] > 1_000)
    }
    #expect(!run(Machines()).timeline.hasWaits)
  }

  @Test func `what is not written yet was never received when its node crashes`() {
    let simulation = run(
      Machines(disk: disk(10)),
      [
        Directive(.at(.milliseconds(15)), .crash(.named("B"))),
        Directive(.at(.milliseconds(20)), .restart(.named("B"))),
      ])
    #expect(simulation.programs[1].persistent == [1])
    #expect(simulation.timeline.events.count { $0.kind == .drop } == 2)
  }

  @Test func `an early answer promises what a crash takes away`() {
    let machines = Machines(disk: disk(10), answersEarly: true)
    let simulation = run(
      machines,
      [Directive(.at(.milliseconds(5)), .crash(.named("B"))), Directive(.at(.milliseconds(6)), .restart(.named("B")))])
    #expect(times(.receive, 0, in: simulation).count == 3)
    #expect(simulation.programs[1].persistent.isEmpty)
  }

  @Test func `a slow node works at one message after the other`() {
    let simulation = run(Machines(service: disk(1), slow: [.init("B", times: 5)]))
    #expect(times(.send, 1, in: simulation) == [6_000, 11_000, 16_000])
  }

  @Test func `a wiped disk leaves nothing, and only of a node that is down`() {
    let simulation = run(
      Machines(),
      [
        Directive(.at(.milliseconds(3)), .wipe(.named("B"))), Directive(.at(.milliseconds(4)), .crash(.named("B"))),
        Directive(.at(.milliseconds(5)), .restart(.named("B"))),
      ])
    #expect(simulation.programs[1].persistent == [1, 2, 3])
    let wiped = run(
      Machines(),
      [
        Directive(.at(.milliseconds(4)), .crash(.named("B"))), Directive(.at(.milliseconds(5)), .wipe(.named("B"))),
        Directive(.at(.milliseconds(6)), .restart(.named("B"))),
      ])
    #expect(wiped.programs[1].persistent.isEmpty)
  }

  private let keeper = NodeReference.named("B")

  private func at(_ actions: KeyValuePairs<Int64, Action>) -> [Directive] {
    actions.map { Directive(.at(.milliseconds($0)), $1) }
  }

  private func notes(in simulation: Simulation<Keeper>) -> [DiskNote] {
    let run = simulation.timeline
    return run.events.indices.filter { run.events[$0].kind == .note }.compactMap { run.code(ofEvent: $0) }.compactMap {
      DiskNote(rawValue: run.text($0))
    }
  }

  @Test func `a node that is paused while it writes goes on afterwards`() {
    let simulation = run(Machines(disk: disk(10)), at([5: .pause(keeper), 30: .resume(keeper)]))
    #expect(times(.send, 1, in: simulation) == [30_000, 40_000, 40_000])
  }

  @Test(arguments: [15, 25] as [Int64])
  func `a crash tears the write that is under way, and no other`(crash: Int64) {
    let faults = at([crash: .crash(keeper), 30: .restart(keeper), 40: .crash(keeper), 50: .restart(keeper)])
    #expect(notes(in: run(Machines(disk: disk(10)), faults)) == [.synced, crash < 21 ? .torn : .synced])
  }

  @Test func `a slow disk delays the writes that begin until it is sound again`() {
    let simulation = run(
      Machines(), at([0: .setDisk(keeper, .slow(by: .milliseconds(50))), 9: .setDisk(keeper, .sound)]))
    #expect(times(.send, 1, in: simulation) == [51_000, 51_000, 51_000])
    #expect(notes(in: simulation) == [.slow, .writing, .sound, .synced])
  }

  @Test func `a full disk stops its node at the next write, and one that writes nothing not at all`() {
    let simulation = run(Machines(disk: disk(10)), at([0: .setDisk(.named("A"), .full), 5: .setDisk(keeper, .full)]))
    #expect(times(.crash, 1, in: simulation) == [11_000] && times(.crash, 0, in: simulation).isEmpty)
    #expect(simulation.programs[1].persistent == [1])
  }

  @Test func `a node with a corrupt write stays down until its disk is replaced, or drops what it has promised`() {
    let faults = at([
      5: .setDisk(keeper, .corrupt), 6: .crash(keeper), 7: .restart(keeper), 8: .wipe(keeper), 9: .restart(keeper),
    ])
    var machines = Machines()
    let careful = run(machines, faults)
    #expect(times(.restart, 1, in: careful) == [9_000] && notes(in: careful) == [.corrupt, .wiped])
    machines.dropsCorrupt = true
    let careless = run(machines, faults)
    #expect(careless.programs[1].persistent == [1, 2] && notes(in: careless) == [.dropped])
  }
}
