public import Dialects
import Dispatch
public import Facts
public import Protocols
public import Scenarios
import Synchronization
import Timelines

/// A scenario with settings of its own: one row of a comparison.
public struct ComparedCase: Sendable {
  /// Without the overrides.
  public var scenario: Scenario
  /// Applied in order at every run; they stand in the header of the timeline.
  public var overrides: [Override]

  /// Checks nothing: each run throws for an override that is wrong. ``CaseList`` checks them before the first run.
  public init(scenario: Scenario, overrides: [Override] = []) {
    self.scenario = scenario
    self.overrides = overrides
  }

  /// One run, and the instant that the shared axis calls zero.
  public func run(seed: UInt64?, alignment: Alignment?) throws -> AlignedRun {
    let timeline = try scenario.run(seed: seed, overrides: overrides)
    return AlignedRun(timeline, zero: try alignment?.instant(in: timeline) ?? .zero)
  }
}

/// What the seeds of one case yielded.
public struct CaseReport: Sendable {
  /// Of the measure over all seeds; runs that failed count among those without a value.
  public let statistics: Statistics
  /// The same without the runs that failed: they say nothing of the system.
  public let withoutFailures: Statistics
  /// The run whose value is the median, censored runs counted as the slowest; of several the one with the first seed. The first
  /// seed of all where no run has a value.
  public let medianSeed: UInt64
  /// Runs that could not be made or aligned.
  public let failures: Int

  init(_ outcomes: [Value], seeds: [UInt64]) {
    let values = outcomes.map { if case .measured(let value) = $0 { value } else { Int64?.none } }
    let ends = outcomes.map { if case .censored(let end) = $0 { end } else { Int64?.none } }
    let statistics = Statistics(values, censored: ends.compactMap(\.self))
    self.statistics = statistics
    let made = zip(outcomes, values).filter { if case .failed = $0.0 { false } else { true } }
    withoutFailures = Statistics(made.map(\.1), censored: ends.compactMap(\.self))
    failures = outcomes.count - made.count
    let place = statistics.estimate(500).flatMap { median in
      median.relation == .atLeast ? ends.firstIndex { $0 != nil } : values.firstIndex(of: median.value)
    }
    medianSeed = seeds[place ?? 0]
  }

  /// Runs every case with every seed on `threads` threads and measures it from its zero on.
  ///
  /// - Parameters:
  ///   - cases: one report comes of each, in their order.
  ///   - seeds: the same for all cases; at least one.
  ///   - measure: what is taken of each run.
  ///   - alignment: the event that is zero in each run; nil for the start. A run without that event has failed.
  ///   - threads: how many runs are made at once.
  ///   - progress: told how many runs were made since the last call, one call at a time.
  public static func all(
    of cases: [ComparedCase], seeds: Seeds, measure: Measure, alignment: Alignment?,
    threads: Int = Sweep.processors, progress: @escaping @Sendable (Int) -> Void = { _ in }
  ) -> [CaseReport] {
    let count = seeds.count
    let state = Mutex(Progress(values: [Value?](repeating: nil, count: cases.count * count)))
    // Other threads do not know what was set for this one.
    let most = EventLimit.current
    DispatchQueue.concurrentPerform(iterations: max(1, min(threads, cases.count * count))) { _ in
      while let portion = state.withLock({ $0.take() }) {
        let values = portion.map { place -> Value in
          do {
            let run = try EventLimit.$current.withValue(most) {
              try cases[place / count].run(seed: seeds[place % count], alignment: alignment)
            }
            let facts = RunFacts(of: run.timeline, in: ProtocolCatalog.dialects).since(run.zero)
            let value = measure.value(facts)
            if let value, measure.isCutShort(in: facts) { return .censored(value) }
            guard value == nil, measure.isWait else { return .measured(value) }
            return .censored(run.timeline.header.isQuiet ? Statistics.never : run.end.microseconds)
          } catch { return .failed }
        }
        state.withLock { $0.note(values, at: portion, progress) }
      }
    }
    let values = state.withLock { $0.values }
    return cases.indices.map { index in
      CaseReport(values[index * count..<(index + 1) * count].map { $0 ?? .failed }, seeds: seeds.values)
    }
  }

  enum Value: Sendable {
    case measured(Int64?)
    /// It was observed for so long, and what is measured did not happen; or the end has cut it short at this value.
    case censored(Int64)
    case failed
  }

  private struct Progress {
    var values: [Value?]
    var next = 0

    mutating func take() -> Range<Int>? {
      guard next < values.count else { return nil }
      // Small portions: neighbouring runs of one case may take a hundred times as long as those of another.
      let portion = next..<min(next + 16, values.count)
      next = portion.upperBound
      return portion
    }

    mutating func note(_ new: [Value], at portion: Range<Int>, _ progress: (Int) -> Void) {
      for (place, value) in zip(portion, new) { values[place] = value }
      progress(new.count)
    }
  }
}

extension Measure {
  /// The measure of a run from the zero of the shared axis on.
  public func value(of run: AlignedRun, in library: DialectLibrary = ProtocolCatalog.dialects) -> Int64? {
    value(RunFacts(of: run.timeline, in: library).since(run.zero))
  }
}
