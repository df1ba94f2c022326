import Foundation
import Protocols
import Simulator
import Testing
import Timelines

/// Four times the commands take four times as long, invariants and all.
///
/// What is measured is the CPU time of this thread. On a shared machine that of one and the same run varies twofold from second to
/// second, so only runs that follow each other are compared.
struct GrowthTests {
  struct Workload: CustomTestStringConvertible {
    var system: String
    var settings: [Setting] = []
    var asks = ["x={n}", "get x"]
    var hasDisks = false
    /// Whether directives ask whoever leads, in place of a client on the network.
    var isDirected = false

    var testDescription: String {
      ([system, asks[0]] + settings.map(\.key) + (hasDisks ? ["disks"] : []) + (isDirected ? ["directed"] : []))
        .joined(separator: " ")
    }

    /// A command every 10 ms from the first second on.
    func plan(commands: Int) -> RunPlan {
      let (start, pace) = (Elapsed.seconds(1), Elapsed.milliseconds(10))
      var plan = RunPlan(
        nodes: system == "pbft" ? ["A", "B", "C", "D"] : ["A", "B", "C"], seed: 7,
        duration: start * 2 + pace * Int64(commands),
        network: Network(latency: .microseconds(200) ... .microseconds(400)),
        settings: settings)
      if hasDisks { plan.network.machines.disk = .uniform(.microseconds(100) ... .microseconds(200)) }
      if isDirected {
        plan.directives = (0..<commands).map {
          Directive(.at(.zero + start + pace * Int64($0)), .request("x=\($0)", to: .leader))
        }
      } else {
        var client = Client("c1", commands: asks)
        (client.start, client.count, client.pace) = (start, commands, .every(.uniform(pace...pace)))
        plan.network.clients = [client]
      }
      return plan
    }
  }

  static let workloads = [
    Workload(system: "raft"), Workload(system: "raft", hasDisks: true), Workload(system: "raft", isDirected: true),
    Workload(system: "raft-service", settings: [Setting("snapshotEvery", .integer(10))]),
    Workload(system: "multi-raft"), Workload(system: "multi-paxos"), Workload(system: "multi-paxos", hasDisks: true),
    Workload(system: "leased-paxos"), Workload(system: "zab-ensemble", hasDisks: true), Workload(system: "pbft"),
    Workload(system: "spanner", settings: [Setting("groups", .integer(1))]),
    Workload(system: "store"), Workload(system: "store", asks: ["x+=1"]),
    Workload(system: "store", settings: [Setting("treeDepth", .choice("10"))], asks: ["k{n}=1"]),
    // An exchange says all that its sender knows, so that the timeline itself would grow with the square.
    Workload(
      system: "attested-gossip",
      settings: [Setting("signatures", .choice("off")), Setting("exchange", .elapsed(.seconds(600)))]),
  ]

  private func nanosecondsOfThread() -> Int {
    var time = timespec()
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
    return time.tv_sec * 1_000_000_000 + time.tv_nsec
  }

  private func cost(of workload: Workload, commands: Int) throws -> Int {
    let (entry, plan) = (try #require(ProtocolCatalog.entry(named: workload.system)), workload.plan(commands: commands))
    let start = nanosecondsOfThread()
    let timeline = entry.run(plan)
    let cost = nanosecondsOfThread() - start
    #expect(timeline.events.count { $0.kind == .response && $0.succeeded } >= commands * 9 / 10)
    #expect(!timeline.events.contains { $0.kind == .violation })
    return cost
  }

  /// Linear is 4, and quadratic 16.
  @Test(arguments: workloads)
  func `four times the commands take less than six times as long`(workload: Workload) throws {
    var tries: [String] = []
    for _ in 0..<4 {
      // Not the best of each: a short run fits into a quiet moment of the machine more often than a long one.
      let before = try cost(of: workload, commands: 1_000)
      let many = try cost(of: workload, commands: 4_000)
      let few = (before + (try cost(of: workload, commands: 1_000))) / 2
      if many < 6 * few { return }
      tries.append("\(few / 1_000) µs for 1,000 commands, \(many / 1_000) µs for 4,000")
    }
    Issue.record("\(tries.joined(separator: "; "))")
  }
}
