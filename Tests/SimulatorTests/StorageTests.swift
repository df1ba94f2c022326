import Simulator
import Testing
import Timelines

/// What has to be written, and whose loss it is when a disk is gone.
struct StorageTests {
  /// Keeps the number of the last request on disk, never answers, and ticks every 10 ms.
  struct Registrar: NodeProgram {
    private(set) var persistent: Int

    init(node: NodeID, of count: Int, settings: Void, persistent: Int?) { self.persistent = persistent ?? 0 }

    mutating func start(_ turn: inout Turn<Word, Tick>) { turn.setTimer(.tick, after: .milliseconds(10)) }
    mutating func expire(_ timer: Tick, _ turn: inout Turn<Word, Tick>) { start(&turn) }
    mutating func receive(_ payload: Word, from source: NodeID, _ turn: inout Turn<Word, Tick>) {}
    mutating func request(_ command: String, number: Int, _ turn: inout Turn<Word, Tick>) { persistent = number }

    static func recordLoss(of lost: Int, keeping kept: Int, _ turn: inout Turn<Word, Tick>) {
      turn.recordNote("from \(lost) to \(kept)")
    }
  }

  private var slowDisks: Network {
    var network = exact
    network.machines = Machines(disk: .uniform(.milliseconds(10) ... .milliseconds(10)))
    return network
  }

  @Test func `a request waits for the disk, and its repetition, which changes nothing, does not`() {
    var simulation = Simulation<Registrar>(nodes: ["A"], settings: (), network: slowDisks, seed: 7)
    simulation.clientRetry = .milliseconds(30) ... .milliseconds(30)
    simulation.schedule(Directive(at(1), .request("x=1", to: .named("A"))))
    simulation.run(until: .milliseconds(50))
    #expect(simulation.timeline.times(.request, at: "A") == [11_000, 31_000])
  }

  @Test func `a program that stores nothing never waits for a disk`() {
    let timeline = run(Pinger.self, network: slowDisks, for: .milliseconds(29)).timeline
    #expect(timeline.times(.send, at: "B") == [15_000, 25_000])
  }

  @Test func `what a wiped disk held is recorded as lost on its node, whoever ran last`() {
    let node = NodeReference.named("B")
    let directives = [
      Directive(at(1), .request("x=1", to: node)), Directive(at(15), .crash(node)), Directive(at(25), .wipe(node)),
    ]
    let timeline = run(Registrar.self, directives).timeline
    #expect(timeline.notes(of: "B") == ["its disk is replaced by an empty one", "from 1 to 0"])
    #expect(timeline.notes(of: "A").isEmpty)
  }
}
