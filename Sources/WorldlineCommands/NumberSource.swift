import Facts
import Notes
import Scenarios
import Sweeps
import Telling
import Timelines

/// Computes the numbers of notes, unless the cache has them. Numbers of the same runs share them.
struct NumberSource {
  private let cache: NoteCache
  /// Whether the cache is not asked.
  private let computesAll: Bool
  private let threads: Int
  private var sweeps: [Request: (result: SweepTally, isSelfContained: Bool)] = [:]
  private var timelines: [String: (result: Timeline, isSelfContained: Bool)] = [:]
  /// By their places; a file is read for its digest once, however many numbers are about it.
  private var inputs: [String: RecordedInput] = [:]

  init(_ cache: NoteCache, computesAll: Bool, threads: Int) {
    self.cache = cache
    self.computesAll = computesAll
    self.threads = threads
  }

  private struct Request: Hashable {
    var run: String
    var seeds: String?
    var settings: [String]
  }

  /// What the number should say.
  ///
  /// - Parameter folder: the note's, from which files are named.
  mutating func text(of number: NoteNumber, in file: String, folder: String) throws -> String {
    do {
      let phrase = try NumberPhrase(number, in: file, measures: MeasureCatalog.measures.map(\.name))
      return try text(of: phrase, folder: folder)
    } catch let error as NoteError {
      throw Failure(.badInput, error.description)
    } catch let error as SweepError {
      throw Failure(.badInput, "\(file):\(number.line):\(number.column): \(error.description)")
    } catch let error as ScenarioError {
      throw Failure(.badInput, "\(file):\(number.line):\(number.column): \(error.description)")
    } catch let failure as Failure {
      throw Failure(failure.status.inFile, "\(file):\(number.line):\(number.column): \(failure.description)")
    }
  }

  private mutating func text(of phrase: NumberPhrase, folder: String) throws -> String {
    let measure = try MeasureCatalog.measure(named: phrase.measure)
    let place = try NotePicture.place(of: phrase.run, from: folder)
    let input = try inputs[place] ?? RecordedInput(place, as: place)
    inputs[place] = input
    let statistic = phrase.statistic ?? .median
    let subject = [input.kind.rawValue, RecordedInput.lastComponent(of: place), input.contents ?? ""]
    let key = NoteCache.key(["number", "\(statistic)", measure.name, phrase.seeds ?? ""] + subject + phrase.settings)
    if !computesAll, let known = cache.value(for: key) { return known }
    let isScenario =
      place == phrase.run && !ScenarioInput.isFile(place) || place.hasSuffix(".yaml") || place.hasSuffix(".yml")
    let (values, isSelfContained) =
      try isScenario ? simulated(phrase, measure, of: input) : recorded(phrase, measure, of: input)
    let text = Self.text(values, statistic, measure)
    if isSelfContained { cache.remember(text, for: key) }
    return text
  }

  private mutating func recorded(
    _ phrase: NumberPhrase, _ measure: Measure, of input: RecordedInput
  ) throws -> (Statistics, isSelfContained: Bool) {
    guard phrase.seeds == nil, phrase.settings.isEmpty else {
      throw Failure(.badInput, "\(phrase.run) is one recorded run; leave seeds and settings out")
    }
    let read = try timelines[input.name] ?? Self.made(from: input) { try TimelineInput.read(input.name) }
    timelines[input.name] = read
    return (Statistics([measure.value(of: read.result, in: .known)]), read.isSelfContained)
  }

  private mutating func simulated(
    _ phrase: NumberPhrase, _ measure: Measure, of input: RecordedInput
  ) throws -> (Statistics, isSelfContained: Bool) {
    let request = Request(run: input.name, seeds: phrase.seeds, settings: phrase.settings)
    let runs = try sweeps[request] ?? Self.made(from: input) { try tally(of: request) }
    sweeps[request] = runs
    if let failed = runs.result.firstFailure {
      throw Failure(.badInput, "seed \(failed.seed) cannot be run: \(failed.failure ?? "")")
    }
    return (runs.result.statistics(of: measure)[0], runs.isSelfContained)
  }

  /// What `body` returns, and whether it follows from `input` alone: it read no other file, and that one has not changed meanwhile.
  private static func made<Result>(
    from input: RecordedInput, by body: () throws -> Result
  ) throws -> (result: Result, isSelfContained: Bool) {
    let (result, isSelfContained) = try FilesRead.only([input.name], by: body)
    return (result, try isSelfContained && RecordedInput(input.name, as: input.name) == input)
  }

  private func tally(of request: Request) throws -> SweepTally {
    let scenario = try ScenarioInput.read(request.run)
    let seeds = try request.seeds.map { text throws(SweepError) in try Seeds(parsing: text) } ?? Seeds([scenario.seed])
    let settings = try request.settings.map { setting throws(ScenarioError) in try Override(parsing: setting) }
    let sweep = try Sweep(of: scenario, seeds: seeds, settings: settings)
    try Reach.check(runs: sweep.runCount)
    var tally = SweepTally(of: sweep.plan, measures: sweep.plan.measures)
    try sweep.run(into: [], threads: threads) { tally.add($0) }
    return tally
  }

  private static func text(_ values: Statistics, _ statistic: NumberPhrase.Statistic, _ measure: Measure) -> String {
    // Runs that ended too soon for a value have a lower bound of it; without them the rest would look better than it is.
    let soonest = values.isCensored ? Statistics((values.sorted + values.censored).map(Optional.some)) : values
    let atLeast = values.isCensored ? "at least " : ""
    func quantile(_ thousandths: Int) -> String {
      guard let estimate = values.estimate(thousandths) else { return "none" }
      if estimate.value == Statistics.never { return "never" }
      let relation = estimate.relation == .equal ? "" : estimate.relation == .atLeast ? "at least " : "at most "
      return relation + measure.text(estimate.value)
    }
    switch statistic {
    case .median: return quantile(500)
    case .percentile(let hundredths): return quantile(hundredths * 10)
    case .min where soonest.min == Statistics.never, .max where soonest.max == Statistics.never: return "never"
    case .mean where soonest.max == Statistics.never: return "infinite"
    case .min: return soonest.min.map { ($0 == values.min ? "" : atLeast) + measure.text($0) } ?? "none"
    case .max: return soonest.max.map { atLeast + measure.text($0) } ?? "none"
    case .mean: return soonest.meanThousandths.map { atLeast + measure.text(thousandths: $0) } ?? "none"
    case .count: return "\(values.count)"
    case .share:
      let share = values.shareThousandths ?? 0
      return share % 10 == 0 ? "\(share / 10) %" : "\(share / 10).\(share % 10) %"
    }
  }
}
