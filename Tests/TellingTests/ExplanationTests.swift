import Facts
import Protocols
import Scenarios
import Telling
import Testing
import Timelines

/// What protocols say of their own steps, held against the messages of the run.
struct ExplanationTests {
  private func runs(of name: String) throws -> [Timeline] {
    try (5...9).flatMap { nodes in
      try (1...4).map {
        try ScenarioCatalog.scenario(named: name).run(seed: $0, overrides: [Override("nodes", "\(nodes)")])
      }
    }
  }

  @Test func `where replicas differ at the end, a remark says who holds what`() throws {
    let run = try ScenarioCatalog.scenario(named: "crdt-lost-delta").run(
      seed: 491_578, overrides: [Override("nodes", "7")])
    let remarks = Caption(of: RunFacts(of: run, in: library)).callouts.map(\.text.plain)
    #expect(remarks.last == "The key cart differs at the end: A and C hold {milk}; five nodes nothing.")
  }

  private func notes(_ code: String, in run: Timeline) -> [(event: Event, text: String)] {
    run.events.enumerated().filter { $1.kind == .note && run.code(ofEvent: $0).map(run.text) == code }
      .map { ($1, run.text($1.label)) }
  }

  /// What the messages of a type say that the node of an event has had by then.
  private func heard(_ type: String, by step: Event, in run: Timeline) -> [String] {
    run.events.filter { $0.kind == .receive && $0.node == step.node && $0.time <= step.time }
      .map { run.message($0.message) }.filter { run.text($0.type) == type }.map { run.text($0.detail) }
  }

  private func remarks(on run: Timeline) -> [String] {
    Caption(of: RunFacts(of: run, in: ProtocolCatalog.dialects)).callouts.map(\.text.plain)
  }

  @Test func `echoes that are split are counted right`() throws {
    var checked = 0
    for run in try runs(of: "reliable-broadcast-liar") {
      for (note, text) in notes("split", in: run) where note.node != NodeID(0) {
        // It echoes what the sender has told it.
        let echoes = heard("echo", by: note, in: run) + heard("initial", by: note, in: run)
        #expect(echoes.count == run.nodes.count)
        #expect(echoes.allSatisfy { value in text.contains("\(echoes.count { $0 == value }) of \(value)") }, "\(text)")
        checked += 1
      }
    }
    #expect(checked > 20)
  }

  @Test func `the value of a classic ballot has as many promises as is said`() throws {
    var checked = 0
    for run in try runs(of: "fast-paxos-collision") {
      for (note, text) in notes("picks", in: run).prefix(1) {
        let own = run.events.first { $0.kind == .send && $0.node == note.node }.map {
          run.text(run.message($0.message).detail)
        }
        let values = heard("promise", by: note, in: run) + [try #require(own)]
        let value = String(text.split(separator: " ")[1])
        let most = values.count { $0 == value }
        let isTie = values.contains { other in other != value && !other.isEmpty && values.count { $0 == other } == most
        }
        #expect(text.contains(isTie ? "the promises tie" : "\(most) of the \(values.count) "), "\(text)")
        checked += 1
      }
    }
    #expect(checked > 10)
  }

  @Test func `generals with signed orders do not seem to go by a majority`() throws {
    for run in try runs(of: "generals-signed") {
      let told = remarks(on: run).joined(separator: " ")
      #expect(told.contains("has signed both orders") && !told.contains("has heard from"), "\(told)")
      #expect(
        notes("two-orders", in: run).allSatisfy {
          Set(heard("passed on", by: $0.event, in: run) + heard("order", by: $0.event, in: run)).count == 2
        })
    }
  }

  @Test func `a step that many take in the same words is told once, and they are counted`() throws {
    for run in try runs(of: "lamport-clocks") {
      let deliveries = remarks(on: run).filter { $0.contains("delivers x=1") }
      let others = ["four", "five", "six", "seven", "eight"][run.nodes.count - 5]
      #expect(deliveries.count == 1 && deliveries.allSatisfy { $0.contains(", as do \(others) more") }, "\(deliveries)")
    }
  }

  @Test func `a node that comes back into its office is not also said to be back`() throws {
    for run in try runs(of: "bully-crash") {
      #expect(remarks(on: run).count { $0.contains(" back ") } == 1, "\(remarks(on: run))")
    }
  }
}
