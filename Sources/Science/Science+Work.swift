import Facts
import Protocols
import Scenarios
import Simulator
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

// Chains of blocks (Nakamoto 2008, §11): how often an attacker catches up, and how often two blocks are found at once.

extension Science {
  /// With share q the attacker has caught up after z blocks with the regularised beta function I(4pq; z, 1/2); here for the first z by the
  /// negative binomial distribution that it sums.
  static func chanceToCatchUp(share: Double, after count: Int) -> Double {
    let (honest, ratio) = (1 - share, share / (1 - share))
    guard count > 0 else { return 1 }
    // The attacker has found k blocks when the others find their last one of `count`.
    var term = pow(honest, Double(count))
    var failed = 0.0
    for found in 0..<count {
      failed += term * (1 - pow(ratio, Double(count - found)))
      term *= share * Double(count + found) / Double(found + 1)
    }
    return 1 - failed
  }

  static func proofOfWork(runs: Int) throws -> Experiment {
    var experiment = Experiment(
      title: "Proof of work",
      about: """
        An attacker with a share q of the work begins beside the block that is to be replaced, and wins when its chain is as long as that of \
        the others, who have found z blocks at least. The exact chance, not the approximation that the paper prints. Of the blocks that m \
        equal miners find at a rate λ, the share 1 − e^(−λΔ(1 − 1/m)) is found beside another one when news take Δ.
        """, comparisons: [])
    for (tenths, count) in (0...6).map({ (1, $0) }) + [(2, 2), (2, 13), (3, 5)] {
      let won = try (0..<runs).count { try hasCaughtUp(100 * tenths, count, seed: UInt64($0)) }
      let chance = chanceToCatchUp(share: Double(tenths) / 10, after: count)
      experiment.comparisons.append(share(won, of: runs, chance: chance, "q = 0.\(tenths), z = \(count)"))
    }
    for (tenths, published) in [(1, 6), (2, 13)] {
      let needed = (0...).first { chanceToCatchUp(share: Double(tenths) / 10, after: $0) < 0.001 } ?? 0
      experiment.comparisons.append(
        exactly("q = 0.\(tenths), least z for a chance below 0.1 %, by the formula", published, needed))
    }
    for (miners, delay) in [(4, 20), (10, 50)] {
      let (found, beside) = try blocks(miners: miners, delay: .milliseconds(Int64(delay)), count: 2 * runs)
      let chance = 1 - exp(-Double(delay) / 500 * (1 - 1 / Double(miners)))
      experiment.comparisons.append(
        share(beside, of: found, chance: chance, "m = \(miners), λΔ = \(Double(delay) / 500), found beside another"))
    }
    return experiment
  }

  static func selfishMining(runs: Int) throws -> Experiment {
    var experiment = Experiment(
      title: "Selfish mining",
      about: """
        A selfish miner with a share α of the work, on whose blocks nobody else builds in a tie, has the share (4α²(1 − α)² − α³) / \
        (1 − α(1 + (2 − α)α)) of the chain (Eyal and Sirer 2014, equation 8 with γ = 0): more than α from a third on.
        """, comparisons: [])
    for percent in [25, 35, 40] {
      let settings = [
        Setting("attacker", .node("N2")), Setting("attack", .choice("selfish")),
        Setting("share", .chance(Chance(percent, outOf: 100))),
      ]
      let shares = try (0..<20 as Range<UInt64>).map { seed in
        let timeline = try run(
          "nakamoto", nodes: 2, seed: seed, duration: .milliseconds(200 * Int64(runs)),
          network: Network(latency: .zero ... .zero), settings: settings)
        let kept = BlockTree(of: timeline, until: timeline.header.end).longestChain
        return 100 * Double(kept.count { $0.miner == NodeID(1) }) / Double(max(1, kept.count))
      }
      let work = Double(percent) / 100
      let gained = 4 * pow(work * (1 - work), 2) - pow(work, 3)
      let published = 100 * gained / (1 - work * (1 + (2 - work) * work))
      experiment.comparisons.append(
        mean(of: shares, published: published, unit: .percent, "α = \(percent) %, share of the chain"))
    }
    return experiment
  }

  private static func hasCaughtUp(_ thousandths: Int, _ count: Int, seed: UInt64) throws -> Bool {
    // From so far behind an attacker with three tenths comes back once in 10¹⁴ times.
    let duration = Elapsed.milliseconds(Int64(100 * (3 * count + 100)))
    let timeline = try Scenario(
      name: "catch-up", title: "", summary: "", system: "nakamoto", nodes: ["H", "X"], seed: seed, duration: duration,
      network: Network(latency: .zero ... .zero),
      settings: [
        Setting("interval", .elapsed(.milliseconds(100))), Setting("attacker", .node("X")),
        Setting("share", .chance(Chance(thousandths, outOf: 1_000))), Setting("confirmations", .integer(count)),
      ], events: [Directive(.when(Happening(.note), after: .zero), .stop)]
    ).run()
    return timeline.events.contains { $0.kind == .note }
  }

  /// How many blocks were found, and how many of them by somebody who had not heard of another one yet.
  private static func blocks(miners: Int, delay: Elapsed, count: Int) throws -> (found: Int, beside: Int) {
    let timeline = try Scenario(
      name: "forks", title: "", summary: "", system: "nakamoto", nodes: (1...miners).map { "M\($0)" }, seed: 7,
      duration: .milliseconds(Int64(500 * count)), network: Network(latency: delay...delay),
      settings: [Setting("interval", .elapsed(.milliseconds(500)))]
    ).run()
    var found: [(time: Instant, node: NodeID)] = []
    for event in timeline.events where event.kind == .send {
      if found.last.map({ $0 == (event.time, event.node) }) ?? false { continue }
      found.append((event.time, event.node))
    }
    let beside = found.indices.count { place in
      found[..<place].reversed().prefix { found[place].time - $0.time < delay }.contains {
        $0.node != found[place].node
      }
    }
    return (found.count, beside)
  }
}
