import Protocols
import Simulator
import Timelines

// How soon failure detectors notice, and how often they err.

extension Science {
  private static func power(_ base: Double, _ exponent: Int) -> Double {
    (0..<exponent).reduce(1) { product, _ in product * base }
  }

  static func swimProbes(runs: Int) throws -> Experiment {
    let period = Elapsed.milliseconds(120)
    let settings = [Setting("targets", .choice("random")), Setting("syncEvery", .integer(1_000))]
    let fast = Elapsed.milliseconds(1) ... .milliseconds(1)
    var comparisons: [Comparison] = []
    for (count, published, share) in [(3, 1.33333, 1), (4, 1.42105, 1), (8, 1.51496, 1), (64, 1.57466, 10)] {
      let events = [
        Directive(.at(.zero), .crash(.named("N1"))), Directive(.when(Happening(.detect), after: .zero), .stop),
      ]
      // A member's first period begins within the first 120 ms, and it suspects at the end of one.
      let periods = try (0..<max(2, runs / share)).map { seed in
        let run = try run(
          "swim", nodes: count, seed: UInt64(seed), duration: .seconds(10), network: Network(latency: fast),
          settings: settings,
          events: events)
        return Double(run.header.end.microseconds / period.microseconds)
      }
      comparisons.append(
        mean(of: periods, published: published, unit: .digits, "n = \(count), periods to the first suspicion"))
    }
    for (loss, helpers) in [(10, 0), (10, 1), (15, 3)] {
      let errors = try (0..<runs / 4 + 1).reduce(0) { sum, seed in
        let run = try run(
          "swim", nodes: 16, seed: UInt64(seed), duration: period * 2,
          network: Network(latency: fast, loss: Chance(loss, outOf: 100)),
          settings: settings + [Setting("helpers", .integer(helpers))])
        return sum + run.events.count { $0.kind == .detect }
      }
      let arrives = 1 - Double(loss) / 100
      let chance = (1 - power(arrives, 2)) * power(1 - power(arrives, 4), helpers)
      var row = share(
        errors, of: 16 * (runs / 4 + 1), chance: chance,
        "\(loss) % lost, k = \(helpers), probes that end in a false suspicion")
      // A member that has heard of a suspicion during its probe does not suspect again.
      (row.tolerance, row.rule) = (row.tolerance + row.published * chance / 4, "4 SE and what is heard meanwhile")
      comparisons.append(row)
    }
    return Experiment(
      title: "Probes of SWIM",
      about: """
        With targets at random a crash is first noticed after 1/(1 − (1 − 1/(n − 1))ⁿ⁻¹) periods. Where a share q of the messages arrives, a \
        probe of a member that runs fails with x = (1 − q²)(1 − q⁴)ᵏ, so that in a large group somebody suspects it in a period with \
        1 − e⁻ˣ (Das, Gupta and Motivala 2002, §3.1).
        """, comparisons: comparisons)
  }

  /// Delays of 100 ms with a standard deviation of 3 ms, so that intervals have one of 3√2.
  static func accrual(runs: Int) throws -> Experiment {
    let beats = max(2_000, 5 * runs)
    let last = Instant.zero + .milliseconds(50) * Int64(beats)
    let comparisons = try [(1, 1.2816), (2, 2.3263), (3, 3.0902), (8, 5.6120)].flatMap { phi, deviations in
      let run = try run(
        "failure-detector", nodes: 2, seed: UInt64(phi), duration: last - .zero + .seconds(1),
        network: Network(latency: .lognormal(median: .milliseconds(100), thousandths: 30)),
        settings: [Setting("phi", .integer(phi))],
        events: [Directive(.at(last + .milliseconds(1)), .crash(.named("N1")))])
      let suspicions = run.events.filter { $0.kind == .detect }
      let silence = (suspicions.last?.time ?? .zero) - (run.events.last { $0.kind == .receive }?.time ?? .zero)
      let margin = deviations * 3 * 2.0.squareRoot()
      return [
        share(
          suspicions.count - 1, of: beats, chance: power(0.1, phi), "φ = \(phi), heartbeats that are suspected in error"
        ),
        Comparison(
          what: "φ = \(phi), silence until a crash is suspected", unit: .milliseconds, published: 50 + margin,
          reproduced: Double(silence.microseconds) / 1_000, tolerance: margin * 0.11, rule: "4 SE of a window of 1,000",
          runs: 1),
      ]
    }
    return Experiment(
      title: "The accrual detector",
      about: """
        Heartbeats every 50 ms whose intervals are nearly normal. A threshold φ suspects one in 10^φ in error, and waits the longer for a \
        crash (Hayashibara et al. 2004): the two rows of each φ are one point of that curve.
        """, comparisons: comparisons)
  }
}
