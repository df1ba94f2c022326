import Facts
import Testing

@testable import Telling

/// A headline claims only what the numbers prove.
struct TableLessonTests {
  private func numbers(around centre: Int64, spread: Int64, count: Int64 = 400) -> Statistics {
    Statistics((0..<count).map { centre + spread * ($0 - count / 2) / count })
  }

  private func headline(_ variation: Variation, _ statistics: [Statistics], of name: String = "time-to-stable-leader")
    throws
    -> String
  {
    let measure = try #require(MeasureCatalog.measures.first { $0.name == name })
    return TableLesson.of(zip(["a", "b", "c"], statistics).map { Distribution(measure, $0, $1) }, variation).title
  }

  private let ranges = Variation("electionTimeout", ["300ms..350ms", "300ms..400ms", "300ms..600ms"])
  private let losses = Variation("loss", ["0", "1%", "5%"])

  @Test func `numbers that fall beyond chance are a claim`() throws {
    let statistics = [900_000, 500_000, 300_000].map { numbers(around: $0, spread: 100_000) }
    #expect(try headline(ranges, statistics) == "A wider election timeout range ends elections sooner")
    #expect(
      try headline(Variation("latency", ["1ms..2ms", "3ms..4ms", "5ms..6ms"]), statistics.reversed())
        == "A longer latency ends elections later")
    #expect(try headline(losses, statistics.reversed()) == "More loss ends elections later")
  }

  @Test func `numbers that do not all move one way, or by no more than chance, are none`() throws {
    let turning = [300_000, 900_000, 310_000].map { numbers(around: $0, spread: 100_000) }
    #expect(try headline(ranges, turning) == "A stable leader sooner with a than with b: 300 ms, not 900 ms")
    let close = [302_000, 301_000, 300_000].map { numbers(around: $0, spread: 500_000) }
    #expect(try headline(losses, close) == "Loss hardly matters: 299–301 ms to the stable leader")
    // Values in no order prove no trend.
    let falling = [900_000, 500_000, 300_000].map { numbers(around: $0, spread: 100_000) }
    #expect(
      try headline(Variation("electionTimeout", ["300ms..600ms", "300ms..350ms", "300ms..400ms"]), falling)
        == "A stable leader sooner with c than with a: 300 ms, not 900 ms")
  }

  @Test func `few runs prove neither a difference nor that there is none`() throws {
    let few = [[100, 300, 900], [200, 500, 800], [100, 400, 700]].map { Statistics($0.map { Int64($0) * 1_000 }) }
    #expect(try headline(losses, few) == "No clear winner: typically 300–500 ms to the stable leader")
  }

  @Test func `of a chance there is too much, and it is never too long`() throws {
    let rows = [300_000, 299_000, 900_000].map { numbers(around: $0, spread: 100_000) }
    #expect(try headline(losses, rows) == "Too much loss: 900 ms to the stable leader, not 299 ms")
  }

  @Test func `medians that stand still under a shrinking tail are a claim about the tail`() throws {
    func tailed(_ longest: Int64) -> Statistics {
      Statistics((0..<400).map { $0 < 220 ? 200_000 : 200_000 + longest * ($0 - 219) })
    }
    let statistics = [tailed(40_000), tailed(10_000), tailed(1_000)]
    #expect(try headline(ranges, statistics) == "A wider election timeout range shortens the longest waits")
    #expect(try headline(losses, statistics.reversed()) == "More loss lengthens the longest waits")
  }

  @Test func `one setting is told by its median`() throws {
    func text(_ measure: String, _ values: [Int64?]) throws -> String {
      try headline(losses, [Statistics(values)], of: measure)
    }
    let half = "Half of 3 runs have a stable leader within 2 ms"
    #expect(try text("time-to-stable-leader", [1_000, 2_000, 9_000]) == half)
    #expect(try text("elections", [1, 1, 4]) == "Half of 3 runs have at most 1 election")
    #expect(try text("violations", [0, 0]) == "All 2 runs have no violations")
    #expect(try text("time-to-stable-leader", [1_000, nil]) == "1 of 2 runs has no stable leader to the end")
  }

  @Test func `values are told with their units`() {
    #expect(Wording.settingValue("150ms..300ms") == "150–300 ms")
    #expect(Wording.settingValue("500ms..2s") == "500 ms – 2 s")
    #expect(Wording.settingValue("1.5s") == "1.5 s")
    #expect(Wording.settingValue("5%") == "5 %")
    #expect(Wording.settingValue("A,B,C") == "A,B,C")
    #expect(Wording.settingName("electionTimeout") == "election timeout")
  }

  @Test func `one setting that is worse than all others is told with its price`() throws {
    let ranges = Variation("electionTimeout", ["150ms..155ms", "150ms..200ms", "150ms..300ms"])
    func text(_ centres: Int64...) throws -> String {
      let rows = centres.map { centre in Statistics((0..<400).map { centre + $0 * centre / 4_000 }) }
      return try headline(ranges, rows, of: "time-without-leader")
    }
    #expect(
      try text(2_000_000, 170_000, 180_000) == "Too narrow a timeout range: 2.1 s without a leader, not 178 ms")
    #expect(try text(170_000, 165_000, 2_000_000) == "Too wide a timeout range: 2.1 s without a leader, not 173 ms")
    #expect(
      try text(170_000, 180_000, 2_000_000)
        == "A wider election timeout range lengthens the time without a leader")
  }

  @Test func `a number that grows is larger, not longer`() throws {
    let statistics = [30, 20, 10].map { numbers(around: $0, spread: 2) }
    #expect(
      try headline(Variation("k", ["1", "2", "4"]), statistics, of: "nodes-left-out")
        == "A larger k leaves out fewer nodes")
  }

  @Test func `every measure has words of its own, and a word is no measure's`() {
    let measures = (MeasureCatalog.measures + MeasureCatalog.ofComparisons).map(\.name)
    #expect(MeasureWords.names == Set(measures))
  }

  @Test func `a sentence about many runs holds nothing but claims`() throws {
    let measure = try #require(MeasureCatalog.measures.first)
    let random = (0..<200 as Range<UInt64>).map { seed -> any TableSentence in
      var random = SplitMix64(seed: seed)
      let rows = (0..<1 + random.below(4)).map { index in
        Distribution(measure, "\(index)", numbers(around: 1_000 * Int64(1 + random.below(900)), spread: 900))
      }
      return seed % 2 == 0 ? TableLesson.of(rows, ranges) : TableLesson.between(rows)
    }
    for sentence in random {
      #expect(!sentence.title.isEmpty && !sentence.claims.isEmpty)
      for child in Mirror(reflecting: sentence).children {
        #expect(child.value is Bool || child.value is any Claimable, "\(type(of: sentence)).\(child.label ?? "")")
      }
    }
  }
}
