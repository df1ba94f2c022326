import Diagrams
import Dialects
import Facts
import Scenarios
import Sweeps
import Telling
import Timelines

/// Makes or reads the runs that a comparison was asked for.
struct ComparisonInput {
  private let command: CompareCommand
  private let alignment: Alignment?
  private let seeds: Seeds?
  private let variations: [Variation]
  private let library: DialectLibrary

  init(_ command: CompareCommand) throws {
    self.command = command
    library = try command.picture.spoken.library()
    alignment = command.align.map { Alignment($0) }
    seeds = try command.seeds.map { try Seeds(parsing: $0) }
    variations = try command.vary.map { try Variation(parsing: $0) }
    if let threads = command.threads, threads < 1 { throw Failure(.usage, "--threads must be at least 1") }
  }

  func data() throws -> ComparisonData {
    let names = try command.runs.map { try RunName(parsing: $0) }
    let scenarios = names.compactMap(\.scenario)
    guard scenarios.count == names.count else { return try mixed(names) }
    if let key = variations.first(where: { variation in command.settings.contains { $0.hasPrefix(variation.key + "=") }
    }) {
      throw SweepError.variedAndSet(key: key.key)
    }
    let shared = try command.settings.map { try Override(parsing: $0) }
    let list = try CaseList(
      names.compactMap { name in name.scenario.map { ($0, name.overrides + shared) } }, variations: variations)
    let report = CasesReport(
      of: list.subjects, labels: command.label,
      systems: scenarios.map { library.dialect(named: $0.system)?.title ?? "" })
    let count = seeds?.values.count ?? 1
    if list.cases.count == 1, count > 12 {
      throw Failure(
        .usage,
        "\(count) seeds of one scenario do not fit one sheet; compare at most 12, add --vary key=a,b, or use 'worldline sweep'"
      )
    }
    if let seeds, count > 1, list.cases.count > 1 {
      if let seeded = names.first(where: { $0.seed != nil }) {
        throw Failure(.usage, "\(seeded.text) names a seed, and --seeds names others; leave one out")
      }
      return try distributions(list, report, seeds)
    }
    return try single(list, report, names.map(\.seed))
  }

  // MARK: Single runs

  /// One run for each case, or one case with a few seeds.
  private func single(_ list: CaseList, _ report: CasesReport, _ ownSeeds: [UInt64?]) throws -> ComparisonData {
    let perRun = max(1, list.cases.count / max(ownSeeds.count, 1))
    var labels: [String] = []
    var runs: [AlignedRun] = []
    for (index, one) in list.cases.enumerated() {
      let wanted = seeds.map { $0.values.map(Optional.some) } ?? [ownSeeds[index / perRun]]
      try check(list.cases.count * wanted.count)
      for seed in wanted {
        runs.append(try one.run(seed: seed, alignment: alignment))
        labels.append(wanted.count > 1 ? "seed \(seed ?? 0)" : report.labels[index])
        Console.noteIdleEvents(of: one.scenario, in: runs[runs.count - 1].timeline, called: labels.last)
      }
    }
    for (index, label) in command.label.prefix(labels.count).enumerated() { labels[index] = label }
    if list.cases.count > 1 { labels = Self.distinct(labels, runs) }
    return try compared(runs, labels, parameter: report.parameter)
  }

  private func compared(_ runs: [AlignedRun], _ labels: [String], parameter: String) throws -> ComparisonData {
    // A short title says more than the name of a file, unless it runs into the next one in a list.
    let titles = runs.map { PictureArguments.authorsTitle(of: $0.timeline.header) }
    let areTitled =
      command.label.isEmpty && Set(titles).count == runs.count
      && titles.allSatisfy { (1...32).contains($0.count) && !$0.contains(" and ") }
    if !areTitled, command.label.isEmpty, Set(titles).count > 1 {
      Console.note(
        "note: titles name the rows only where each run has its own, of up to 32 letters and without ' and '; use --label"
      )
    }
    let labels = areTitled ? titles : labels
    let compared = ComparedRuns(
      runs, labels: labels, zero: alignment?.words, parameter: parameter, by: try askedMeasure(), in: library)
    if let name = command.measure, let title = try askedMeasure()?.title,
      !compared.numbers.contains(where: { $0.name == title })
    {
      Console.note(
        "note: --measure \(name) does not tell these runs apart: it is equal, missing or unfair to one of them")
    }
    return ComparisonData(compared, parameter: parameter)
  }

  /// Scenarios beside timelines and logs.
  private func mixed(_ names: [RunName]) throws -> ComparisonData {
    if seeds != nil || !variations.isEmpty {
      throw Failure(
        .usage, "--seeds and --vary make runs of scenarios; leave them out where timelines or logs are compared")
    }
    try check(names.count)
    let shared = try command.settings.map { try Override(parsing: $0) }
    let runs = try names.map { name -> AlignedRun in
      if let scenario = name.scenario {
        let run = try ComparedCase(scenario: scenario, overrides: name.overrides + shared).run(
          seed: name.seed, alignment: alignment)
        Console.noteIdleEvents(of: scenario, in: run.timeline, called: name.label)
        return run
      }
      let read = try TimelineInput.read(name.text, isRecorded: true)
      let timeline = library.dialect(of: read.header).spoken(read)
      do { return AlignedRun(timeline, zero: try alignment?.instant(in: timeline) ?? .zero) } catch {
        throw Failure(.usage, "\(name.text): \(error)")
      }
    }
    let labels = names.enumerated().map { index, name in
      command.label.indices.contains(index) ? command.label[index] : name.label(among: names)
    }
    return try compared(runs, labels, parameter: "")
  }

  private func check(_ count: Int) throws {
    guard (2...12).contains(count) else {
      throw Failure(
        .usage,
        count == 1
          ? "one run is nothing to compare; name another, or use --seeds 1,2,3 or --vary key=a,b"
          : "\(count) runs do not fit one sheet; compare at most 12, or many seeds of at most 12 values")
    }
  }

  /// Equal labels get their seeds.
  private static func distinct(_ labels: [String], _ runs: [AlignedRun]) -> [String] {
    zip(labels, runs).map { label, run in
      guard labels.count(where: { $0 == label }) > 1, case .simulated(_, let seed, _) = run.timeline.header.source
      else { return label }
      return Set(labels).count == 1 ? "seed \(seed)" : "\(label), seed \(seed)"
    }
  }

  // MARK: Many runs

  /// What `--measure` names, or what the figure is about.
  private func askedMeasure() throws(SweepError) -> Measure? {
    let usual: [ComparisonFigure.Subject?: String] = [.merkle: "bytes-sent", .convergence: "time-apart"]
    guard let name = command.measure ?? usual[command.picture.figure.flatMap(ComparisonFigure.Subject.init)] else {
      return nil
    }
    return try MeasureCatalog.comparedMeasure(named: name)
  }

  /// How many seeds of each case are tried to find out what they differ in.
  private static let probes = 8

  private func principalMeasure(of cases: [ComparedCase], seeds: Seeds) -> Measure {
    let measures = MeasureCatalog.measures
    var firsts: [(facts: RunFacts, whole: RunFacts)] = []
    // By case, seed and measure: of the runs only the first is kept.
    let values = cases.map { one in
      seeds.prefix(Self.probes).compactMap { seed -> [Int64?]? in
        guard let run = try? one.run(seed: seed, alignment: alignment) else { return nil }
        let whole = RunFacts(of: run.timeline, in: library)
        let facts = whole.since(run.zero)
        if seed == seeds[0] { firsts.append((facts, whole)) }
        return measures.map { $0.value(facts) }
      }
    }
    let principal = MeasureCatalog.principal { measure in
      guard let place = measures.firstIndex(where: { $0.name == measure.name }),
        firsts.map(\.facts).allSatisfy(measure.isTold)
      else { return [] }
      return values.map { runs in Statistics(runs.map { $0[place] }) }
    }
    return ComparedNumber.fair(for: principal, firsts.map(\.facts), of: firsts.map(\.whole))
  }

  private func distributions(_ list: CaseList, _ report: CasesReport, _ seeds: Seeds) throws -> ComparisonData {
    try check(list.cases.count)
    let (total, _) = list.cases.count.multipliedReportingOverflow(by: seeds.count)
    try Reach.check(runs: total)
    let measure = try askedMeasure() ?? principalMeasure(of: list.cases, seeds: seeds)
    let reports = Progress.during("making \(total) runs") {
      CaseReport.all(
        of: list.cases, seeds: seeds, measure: measure, alignment: alignment,
        threads: command.threads ?? Sweep.processors)
    }
    if let row = reports.firstIndex(where: { $0.failures == seeds.count }) {
      Console.note("note: none of the \(seeds.count) runs of the row '\(report.labels[row])' can be drawn; the first:")
      _ = try list.cases[row].run(seed: seeds[0], alignment: alignment)
    }
    let medians = try zip(list.cases, reports).map { try $0.run(seed: $1.medianSeed, alignment: alignment) }
    return ComparisonData(
      report, reports, medians, measure, seeds: seeds.count, zero: alignment?.words, in: library)
  }
}

/// A run as it is named: NAME[@SEED][:key=value]…
struct RunName {
  let text: String
  /// Nil for timelines and logs.
  let scenario: Scenario?
  let seed: UInt64?
  let overrides: [Override]

  init(parsing text: String) throws {
    self.text = text
    let isData = Files.exists(text) && !text.hasSuffix(".yaml") && !text.hasSuffix(".yml") || text == "-"
    guard !isData else {
      (scenario, seed, overrides) = (nil, nil, [])
      return
    }
    // A setting begins at a colon that a word and an equals sign follow: values may hold colons.
    let parts = text.split(separator: /:(?=[A-Za-z]+=)/, omittingEmptySubsequences: false)
    overrides = try parts.dropFirst().map { try Override(parsing: String($0)) }
    let name = parts.first ?? ""
    if let at = name.lastIndex(of: "@"), !Files.exists(String(name)) {
      guard let number = UInt64(name[name.index(after: at)...]) else {
        throw Failure(.usage, "\(text): after @ stands the seed, a whole number such as @7")
      }
      (seed, scenario) = (number, try Self.scenario(String(name[..<at])))
    } else {
      (seed, scenario) = (nil, try Self.scenario(String(name)))
    }
  }

  /// Where a run comes from, and what is chosen of it: "mine.yaml" and "@7:loss=1%".
  static func parts(of text: String) -> (source: String, choices: String) {
    if Files.exists(text) { return (text, "") }
    var end = text.firstRange(of: /:(?=[A-Za-z]+=)/)?.lowerBound ?? text.endIndex
    if let at = text[..<end].lastIndex(of: "@"), UInt64(text[text.index(after: at)..<end]) != nil { end = at }
    return (String(text[..<end]), String(text[end...]))
  }

  private static func scenario(_ name: String) throws -> Scenario {
    if !ScenarioInput.isFile(name), (try? ScenarioCatalog.scenario(named: name)) == nil, name.contains(".") {
      throw Failure(
        .badInput, "\(name): no such file, and no scenario of that name; 'worldline list' shows the scenarios")
    }
    return try ScenarioInput.read(name)
  }

  var label: String {
    if let scenario { return scenario.name }
    return parts.first ?? text
  }

  /// Of files that have one name: the innermost folder that tells them apart, or else the whole path.
  func label(among all: [RunName]) -> String {
    let twins = all.filter { $0.scenario == nil && $0.text != text && $0.label == label }
    guard scenario == nil, !twins.isEmpty else { return label }
    let depth = parts.indices.first { depth in twins.allSatisfy { $0.parts.dropFirst(depth).first != parts[depth] } }
    // Where other files lie in the same folders, a folder alone would name two.
    let isOnly = all.allSatisfy { $0.scenario != nil || $0.label == label }
    return depth.map { parts[$0] + (isOnly ? "" : "/" + label) } ?? text
  }

  /// Of its path, from the last to the first.
  private var parts: [String] { text.split(separator: "/").reversed().map(String.init) }
}
