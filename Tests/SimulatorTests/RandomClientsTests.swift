import Simulator
import Testing
import Timelines

/// What clients ask for in drawn runs of one second.
struct RandomClientsTests {
  private func drawn(_ draw: ([String], Elapsed, inout Prng) -> [Directive]) -> [[Directive]] {
    var stream = Prng(seed: 7)
    return (0..<400).map { _ in draw(["A", "B"], .seconds(1), &stream) }
  }

  private func requests(in runs: [[Directive]]) -> [(command: String, node: NodeReference)] {
    runs.joined().compactMap { if case .request(let command, let node) = $0.action { (command, node) } else { nil } }
  }

  @Test func `up to fifteen writes set a digit or add one, three of four at the leader`() {
    let runs = drawn(RandomClients.directives)
    let asked = requests(in: runs)
    let commands = ["x", "y"].flatMap { key in ["\(key)+=1"] + (0...9).map { "\(key)=\($0)" } }
    #expect(Set(runs.map(\.count)) == Set(0...15))
    #expect(Set(asked.map(\.command)) == Set(commands))
    #expect(Set(asked.map(\.node)) == [.leader, .named("A"), .named("B")])
    let (atLeader, adding) = (asked.count { $0.node == .leader }, asked.count { $0.command.hasSuffix("+=1") })
    #expect((72...77).contains(100 * atLeader / asked.count))
    #expect((47...52).contains(100 * adding / asked.count))
  }

  @Test func `a transaction begins at the first node and meets up to three crashes, of which three in four end`() {
    let runs = drawn(RandomClients.transaction)
    let crashes = runs.map { $0.count { if case .crash = $0.action { true } else { false } } }
    let restarts = runs.joined().count { if case .restart = $0.action { true } else { false } }
    #expect(runs.allSatisfy { $0[0].action == .request("transfer", to: .named("A")) })
    #expect(Set(crashes) == [0, 1, 2, 3])
    #expect((69...80).contains(100 * restarts / crashes.reduce(0, +)))
  }

  @Test func `up to fifteen reads go anywhere, and one to each of three new leaders`() {
    let runs = drawn(RandomClients.reads)
    let moments = [2, 3, 4].map { Moment.when(.becomes(.leader, occurrence: $0), after: .microseconds(50)) }
    #expect(Set(runs.map(\.count)) == Set(3...18))
    #expect(Set(requests(in: runs).map(\.command)) == ["get x", "get y"])
    #expect(runs[0].suffix(3).map(\.moment) == moments)
  }
}
