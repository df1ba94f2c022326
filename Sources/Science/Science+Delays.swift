import Simulator
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

// Every distribution of delays against its formula: the network draws them with whole numbers only.

extension Science {
  private struct Law: Sendable {
    var name: String
    var delay: Delay
    /// The share of delays of at most so many microseconds.
    var share: @Sendable (Double) -> Double
  }

  private static let laws: [Law] = [
    Law(name: "uniform, 5 to 15 ms", delay: .uniform(.milliseconds(5) ... .milliseconds(15))) {
      min(max(($0 - 5_000) / 10_000, 0), 1)
    },
    Law(name: "constant, 10 ms", delay: .uniform(.milliseconds(10) ... .milliseconds(10))) { $0 < 10_000 ? 0 : 1 },
    Law(name: "measured: 2, 2, 5 and 40 ms", delay: .measured([2, 2, 5, 40].map { .milliseconds($0) })) { delay in
      Double([2_000, 2_000, 5_000, 40_000].count { $0 <= delay }) / 4
    },
    Law(name: "exponential, mean 10 ms", delay: .exponential(mean: .milliseconds(10))) { 1 - exp(-$0 / 10_000) },
    Law(name: "Pareto, from 1.05 ms, shape 1.51", delay: .pareto(least: .microseconds(1_050), thousandths: 1_510)) {
      $0 <= 1_050 ? 0 : 1 - pow(1_050 / $0, 1.51)
    },
    Law(name: "lognormal, median 20 ms, σ = 0.5", delay: .lognormal(median: .milliseconds(20), thousandths: 500)) {
      $0 <= 0 ? 0 : (1 + erf(log($0 / 20_000) / 0.5 / 2.0.squareRoot())) / 2
    },
    Law(
      name: "30 % exponential, 70 % beyond 20 ms",
      delay: .mixture([
        .init(.exponential(mean: .milliseconds(10)), millionths: 300_000),
        .init(.beyond(.milliseconds(20), .exponential(mean: .milliseconds(5))), millionths: 700_000),
      ])
    ) { 0.3 * (1 - exp(-$0 / 10_000)) + ($0 > 20_000 ? 0.7 * (1 - exp(-($0 - 20_000) / 5_000)) : 0) },
  ]

  /// The greatest distance between the drawn shares and the formula's, and how far chance moves it at most: with a chance of one in a
  /// thousand beyond 1.95 / √n (Kolmogorov 1933, Smirnov 1948).
  static func delays(runs: Int) -> Experiment {
    let count = 10 * runs
    let comparisons = laws.map { law in
      var stream = Prng(seed: 7, component: .latency)
      let drawn = (0..<count).map { _ in Double(stream.draw(from: law.delay).microseconds) }.sorted()
      // A delay of so many microseconds stands for half a microsecond on both sides.
      let distance = drawn.indices.reduce(0.0) { most, place in
        let (before, after) = (Double(place) / Double(count), Double(place + 1) / Double(count))
        return max(most, law.share(drawn[place] - 0.5) - after, before - law.share(drawn[place] + 0.5))
      }
      return Comparison(
        what: law.name, unit: .percent, published: 0, reproduced: 100 * max(0, distance),
        tolerance: 195 / Double(count).squareRoot(), rule: "1.95 / √n", runs: count)
    }
    return Experiment(
      title: "Delays",
      about:
        "The greatest distance between the shares of drawn delays and those of the distribution (Kolmogorov and Smirnov).",
      comparisons: comparisons + bursts(runs: runs) + lossAndOrder(runs: runs))
  }

  /// A link that loses everything for a tenth of the time on average loses a tenth of what is sent evenly.
  private static func bursts(runs: Int) -> [Comparison] {
    var network = Network(latency: .exponential(mean: .milliseconds(20)))
    network.isOrdered = true
    network.bursts = Bursts(every: .milliseconds(90), last: .milliseconds(10))
    let count = 100 * runs
    let heard = ticks(count, over: network)
    let lost = 1 - Double(heard.count) / Double(count)
    // Lengths without memory: the share of bad time in a run of n of them both varies by √(2/n) of itself.
    let error = 0.1 * 0.9 * (2 / (Double(count) / 100)).squareRoot()
    return [
      Comparison(
        what: "bursts, share lost", unit: .percent, published: 10, reproduced: 100 * lost, tolerance: 400 * error,
        rule: "4 SE", runs: count),
      exactly("ordered link, messages that overtake others", 0, zip(heard, heard.dropFirst()).count { $0 > $1 }),
    ]
  }

  /// Of two messages sent a time d apart with exponential delays of mean m, the second arrives first with the chance e^(−d/m) / 2.
  private static func lossAndOrder(runs: Int) -> [Comparison] {
    let count = 10 * runs
    var network = Network(latency: .exponential(mean: .milliseconds(2)))
    var places = [Int](repeating: 0, count: count + 1)
    for (place, number) in ticks(count, over: network).enumerated() { places[number] = place }
    let swapped = stride(from: 1, to: count, by: 2).count { places[$0] > places[$0 + 1] }
    (network.loss, network.duplication) = (Chance(5, outOf: 100), Chance(2, outOf: 100))
    let heard = ticks(count, over: network)
    let arrived = Set(heard).count
    return [
      share(swapped, of: count / 2, chance: exp(-0.5) / 2, "unordered link, messages that overtake the one before"),
      share(count - arrived, of: count, chance: 0.05, "share lost"),
      share(heard.count - arrived, of: arrived, chance: 0.02, "share that arrives twice"),
    ]
  }

  /// The numbers from 1 to `count`, sent a millisecond apart, as they arrive.
  private static func ticks(_ count: Int, over network: Network) -> [Int] {
    var simulation = Simulation<Ticker>(nodes: ["A", "B"], settings: (), network: network, seed: 7)
    simulation.run(until: .seconds(1) + .milliseconds(Int64(count)))
    return simulation.programs[1].heard.filter { $0 <= count }
  }
}

/// The first node sends the second one a number every millisecond.
private struct Ticker: NodeProgram {
  struct Tick: MessagePayload {
    static let kinds = [MessageKind("tick", class: .other)]
    let number: Int
    var kind: Int { 0 }
  }
  private var sent = 0
  private(set) var heard: [Int] = []
  private let isSender: Bool
  init(node: NodeID, of count: Int, settings: Void, persistent: Void?) { isSender = node == NodeID(0) }
  mutating func start(_ turn: inout Turn<Tick, Int>) { if isSender { turn.setTimer(0, after: .milliseconds(1)) } }
  mutating func expire(_ timer: Int, _ turn: inout Turn<Tick, Int>) {
    sent += 1
    turn.send(Tick(number: sent), to: NodeID(1))
    turn.setTimer(0, after: .milliseconds(1))
  }
  mutating func receive(_ tick: Tick, from source: NodeID, _ turn: inout Turn<Tick, Int>) {
    heard.append(tick.number)
  }
}
