import Simulator
import Testing
import Timelines

@testable import Protocols

/// The elections of the textbooks, held against what their papers say.
struct OldElectionTests {
  private func nodes(_ count: Int) -> [String] { (0..<count).map { "n\($0)" } }

  /// How often numbers were passed on when all nodes begin at once.
  private func steps(_ count: Int, _ order: String, seed: UInt64 = 1) -> Int {
    let plan = RunPlan(
      nodes: nodes(count), seed: seed, duration: .seconds(10), settings: [Setting("numbers", .choice(order))])
    let timeline = ChangRoberts.entry.run(plan)
    return timeline.messages.count { timeline.text($0.type) == "number" }
  }

  @Test func `numbers in a ring travel n times the nth harmonic number of steps on average (Chang and Roberts 1979)`() {
    let count = 12
    let expected = Double(count) * (1...count).reduce(0) { $0 + 1 / Double($1) }
    let runs = 3_000
    let sum = (0..<runs).reduce(0) { $0 + steps(count, "random", seed: UInt64($1)) }
    #expect(abs(Double(sum) / Double(runs) / expected - 1) < 0.02)
    // The best and the worst order.
    #expect([steps(count, "rising"), steps(count, "falling")].sorted() == [2 * count - 1, count * (count + 1) / 2])
  }

  @Test func `the highest number wins, and everybody hears of it`() {
    for seed in 0..<200 as Range<UInt64> {
      let timeline = ChangRoberts.entry.run(RunPlan(nodes: nodes(7), seed: seed, duration: .seconds(10)))
      let winners = timeline.events.filter { $0.kind == .state && $0.role == .leader }
      #expect(winners.map(\.term) == [Term(7)], "seed \(seed)")
    }
  }

  @Test func `the highest node that is up coordinates soon after every crash and return (Garcia-Molina 1982)`() {
    for seed in 0..<300 as Range<UInt64> {
      var stream = Prng(seed: seed, component: .plan)
      let count = 2 + stream.draw(below: 6)
      var isUp = Array(repeating: true, count: count)
      var plan = RunPlan(nodes: nodes(count), seed: seed, duration: .seconds(5))
      for step in 0..<6 {
        let node = stream.draw(below: count)
        isUp[node].toggle()
        if !isUp.contains(true) {
          isUp[node] = true
        } else {
          let action: Action = isUp[node] ? .restart(.named("n\(node)")) : .crash(.named("n\(node)"))
          plan.directives.append(Directive(.at(.milliseconds(Int64(500 * (step + 1)))), action))
        }
      }
      let timeline = Bully.entry.run(plan)
      var leads = Array(repeating: false, count: count)
      for event in timeline.events where event.node != .network {
        if event.kind == .state { leads[Int(event.node.index)] = event.role == .leader }
        if event.kind == .crash { leads[Int(event.node.index)] = false }
      }
      #expect(leads.indices.filter { leads[$0] } == [isUp.lastIndex(of: true) ?? -1], "seed \(seed)")
    }
  }

  @Test func `what is built in as a mistake is found`() {
    for (entry, flaw) in [(Bully.entry, "followsLower"), (ChangRoberts.entry, "passesAll")] {
      func broken(_ settings: [Setting]) -> Int {
        (0..<200 as Range<UInt64>).count { seed in
          entry.run(Swarm.plan(of: entry, seed: seed, settings: settings)).events.contains { $0.kind == .violation }
        }
      }
      #expect(broken([]) == 0 && broken([Setting("flaws", .words([flaw]))]) > 0, "\(flaw)")
    }
  }
}
