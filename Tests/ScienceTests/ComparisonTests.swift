import Protocols
import Testing

@testable import Science

/// How a sample is set beside a published number, and how the report says it. All numbers are worked out by hand.
struct ComparisonTests {
  private func comparison(_ published: Double, _ reproduced: Double, _ unit: Comparison.Unit = .count) -> Comparison {
    Comparison(
      what: "x", unit: unit, published: published, reproduced: reproduced, tolerance: 2, rule: "±2", runs: 12_000,
      chance: 4)
  }

  private func isNear(_ found: Double, _ expected: Double) -> Bool { abs(found - expected) < 1e-9 }

  @Test func `numbers agree up to the tolerance, and beyond it are within chance up to that`() {
    let found = [5.5, 6, 7.5, 8, 10, 12, 12.5, 14, 14.5].map { comparison(10, $0) }
    #expect(found.map(\.isReproduced) == [false, false, false, true, true, true, false, false, false])
    #expect(found.map(\.isWithinChance) == [false, true, true, false, false, false, true, true, false])
  }

  @Test func `a row writes its numbers by their unit, and what rounds to zero has no sign`() {
    let rows: [(Comparison, String)] = [
      (comparison(80, 81, .milliseconds), "80.0 ms | 81.0 ms | +1.0 ms (1.3 %) | ±2 | yes"),
      (comparison(20, 17.46, .milliseconds), "20.0 ms | 17.5 ms | −2.5 ms (12.7 %) | ±2 | within chance"),
      (comparison(1, 10, .milliseconds), "1.0 ms | 10.0 ms | +9.0 ms (900.0 %) | ±2 | **no**"),
      (comparison(0, 0.5, .milliseconds), "0.0 ms | 0.5 ms | +0.5 ms | ±2 | yes"),
      (comparison(10, 9.96, .milliseconds), "10.0 ms | 10.0 ms | 0.0 ms (0.4 %) | ±2 | yes"),
      (comparison(5, 5.05, .percent), "5.00 % | 5.05 % | +0.05 % | ±2 | yes"),
      (comparison(3, 2.5), "3 | 2.50 | −0.50 | ±2 | yes"),
      (comparison(3, 3), "3 | 3 | 0 | ±2 | yes"),
      (comparison(0.25, 1.23456, .digits), "0.25 | 1.235 | +0.9846 | ±2 | yes"),
    ]
    for (comparison, text) in rows { #expect(comparison.row == "| x | \(text) | 12,000 |") }
  }

  @Test func `four digits are rounded, and a whole number keeps its zeros`() {
    let values: [Double] = [999.4, 999.5, 1_000, 12_345.6, 100, 0.5, 1e-9, 4e-10]
    let texts = ["999.4", "1000", "1000", "12346", "100", "0.5", "0.000000001", "0"]
    #expect(values.map(Comparison.digits) == texts)
  }

  @Test func `the report counts what agrees, and has a table for each experiment`() {
    let first = Experiment(title: "One", about: "Of one.", comparisons: [comparison(1, 1), comparison(1, 9)])
    let second = Experiment(title: "Two", about: "Of two.", comparisons: [comparison(1, 4)])
    let head =
      "| what | published | reproduced | difference | tolerance | agrees | runs |\n|---|---|---|---|---|---|---|"
    let report = Science.report([first, second], pictures: ["one.png", nil])
    let tables = """

      ## One

      Of one.

      \(head)
      | x | 1 | 1 | 0 | ±2 | yes | 12,000 |
      | x | 1 | 9 | +8 | ±2 | **no** | 12,000 |

      ![One](one.png)

      ## Two

      Of two.

      \(head)
      | x | 1 | 4 | +3 | ±2 | within chance | 12,000 |

      """
    #expect(report.hasPrefix("# Published and reproduced\n\n") && report.hasSuffix(tables))
    #expect(report.contains(": 1 of 3 agree within their tolerance. 1 more differ by no more than"))
    #expect(Science.report([first], pictures: [nil]).contains(": 1 of 2 agree within their tolerance.\n"))
  }

  @Test func `a quantile may stray towards the published number by four standard errors of its rank`() {
    // 0, 1 … 63 ms. The rank of the median has a standard error of √(64 / 4) = 4.
    let values = (0..<64).reversed().map { Int64(1_000 * $0) }
    for published in [20.0, 50] {
      let found = Science.quantile(500, of: values, published: published, within: 0.1, "median")
      #expect(found.reproduced == 32 && found.runs == 64 && found.rule == "±10 % and 4 SE")
      #expect(isNear(found.tolerance, published / 10 + 16))
    }
    // Of 1, 2, 4 and 10 ms that is as far as the sample goes; a tie looks downwards.
    let few = [9.0, 4, 3].map {
      Science.quantile(500, of: [1_000, 2_000, 4_000, 10_000], published: $0, within: 0, "")
    }
    #expect(few.map(\.tolerance) == [6, 3, 3])
    #expect(Science.quantile(500, of: [-5_000], published: 1, within: 0, "").reproduced == 0)
  }

  @Test func `a share may stray by four standard errors of the binomial distribution`() {
    let found = Science.share(30, of: 100, chance: 0.2, "share")
    #expect(isNear(found.published, 20) && isNear(found.reproduced, 30) && isNear(found.tolerance, 16))
  }

  @Test func `a mean may stray by four standard errors of its difference from the published one`() {
    // The variance of the sample is 36, that of its mean 9.
    let values: [Double] = [2, 2, 2, 14]
    let found = Science.mean(of: values, published: 7, error: 4, unit: .count, "mean")
    #expect(found.reproduced == 5 && found.tolerance == 20 && found.runs == 4)
    #expect(Science.mean(of: values, published: 7, unit: .count, "").tolerance == 12)
    #expect(Science.mean(of: [1, 3], published: 7, unit: .count, "").tolerance == 4)
    #expect(Science.mean(of: [3], published: 7, unit: .count, "").tolerance == 0)

    let mean = Mean(values)
    #expect(mean.value == 5 && mean.deviation == 6 && mean.standardError == 3)
    #expect(mean.compared(with: 7, error: 4, what: "").tolerance == 20)
    #expect(mean.compared(with: 7, deviation: 10, what: "").tolerance == 20)
    let slack = mean.compared(with: 4, deviation: 1, slack: 1, what: "")
    #expect(slack.tolerance == 13 && slack.rule == "4 SE and 25 %")
  }

  @Test func `it takes two values to have a spread`() {
    #expect(Mean([]).value == 0 && Mean([]).standardError == 0)
    #expect(Mean([3]).value == 3 && Mean([3]).deviation == 0)
    #expect(Mean([3]).compared(with: 3, deviation: 2, what: "").tolerance == 8)
    #expect(isNear(Mean([1, 3]).standardError, 1))
  }

  @Test func `of two nodes the second knows after one round, and one alone knows at once`() {
    for strategy in [GossipRules.Strategy.push, .pull, .pushPull] {
      #expect(SpreadingTime(strategy, nodeCount: 1).chances == [1])
      #expect(SpreadingTime(strategy, nodeCount: 2).chances == [0, 1])
    }
  }

  @Test func `the tables of Demers are of push with a counter, push with a coin, and pull`() {
    #expect(Science.demersRows.map(\.table) == [1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 3, 3, 3])
    #expect(Science.demersRows.map(\.runs) == Science.demersRows.map { $0.table == 1 ? 3_000 : 6_000 })
  }
}
