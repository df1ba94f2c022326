import ArgumentParser
import Diagrams
import Facts
import Notes
import Scenarios
import Simulator
import Sweeps
import Telling
import Timelines

struct SweepCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "sweep",
    abstract: "Run a scenario over many seeds and settings, and show how the results are distributed.",
    discussion: """
      Prints a table for each measure. -o writes the rows (.csv or .jsonl, a line for each run) or a picture of the
      first measure (.png, .svg, .pdf). A sweep that was stopped goes on with the rows that its file holds. The exit
      status is 1 when a run breaks a rule of its protocol.

      For several machines, --shard makes one part of the rows, and 'worldline merge' joins the parts; see docs/clusters.md.

      Examples:
        worldline sweep raft-wan --seeds '0..<10000' -o rows.csv -o elections.png
        worldline sweep raft-leader-crash --vary latency=5ms,50ms --measure elections
        worldline sweep raft-election --set loss=5% --vary nodes=3,5,7
        worldline sweep raft-wan --seeds '0..<10000' --shard 3/8 -o part-3.csv
        worldline sweep raft-wan --seeds 1,5,9 -o - --format jsonl
      """.reflowed)

  @Argument(help: "A built-in scenario ('worldline list' shows them), or a scenario file.", completion: .scenario)
  var scenario: String

  @Option(help: "A range such as 0..<10000, a list such as 1,5,9, or - to read them from standard input.")
  var seeds: String = "0..<1000"

  @Option(name: .customLong("set"), help: "Change a setting in all runs: key=value. Repeatable.", completion: .setting)
  var settings: [String] = []

  @Option(
    help: "Values that a setting takes in turn: key=value,value. Repeatable: every combination is run.",
    completion: .setting)
  var vary: [String] = []

  @Option(
    help: """
      What to measure; 'worldline list' shows the measures. Repeatable; the first one is drawn. Rows have all measures when \
      absent.
      """,
    completion: .measure)
  var measure: [String] = []

  @Option(help: "Make only this part of the rows, such as 3/8, and no table: 'worldline merge' judges the whole.")
  var shard: String?

  @Option(
    help: "With -o - the rows go to standard output, in place of the tables: as csv, as when absent, or jsonl.",
    transform: RowFormat.named)
  var format: RowFormat?

  @Option(help: "How many threads run at once; as many as there are processors when absent.")
  var threads: Int?

  @Flag(help: "Print a JSON object for each measure instead of a table.")
  var json = false

  @OptionGroup var limit: EventArgument

  @OptionGroup var picture: PictureArguments

  @OptionGroup var loudness: LoudnessArguments

  func validate() throws {
    if let threads, threads < 1 { throw ValidationError("--threads must be at least 1") }
    if format != nil, !printsRows { throw ValidationError("--format is for -o -; a file's ending says its format") }
    if json, printsRows { throw ValidationError("-o - and --json both write to standard output; choose one") }
    if scenario == "-", seeds == "-" {
      throw ValidationError("scenario and seeds cannot both come from standard input; put one of them into a file")
    }
    if shard != nil, json || !pictures.isEmpty || picture.output.isEmpty {
      throw ValidationError(
        "--shard makes rows and nothing else: name one file for them, such as -o part-3.csv; 'worldline merge' prints tables"
      )
    }
  }

  func run() throws { try Failure.reporting { try Failure.ofSweep(runAndReport) } }

  private var printsRows: Bool { picture.output.contains("-") }
  private var rowFiles: [String] { picture.output.filter { RowFormat(fileName: $0) != nil } }
  private var pictures: [String] { picture.output.filter { $0 != "-" && RowFormat(fileName: $0) == nil } }

  private func runAndReport() throws {
    try SweepPicture.check(pictures, picture)
    let sweep = try sweep(goingOnWith: rowFiles)
    if !pictures.isEmpty { try SweepPicture.check(sweep) }
    let hasTables = shard == nil && (!printsRows || !pictures.isEmpty)
    var tables = SweepTables(of: sweep.plan, asked: hasTables ? try asked() : nil)
    try run(sweep, into: rowFiles, printed: printsRows ? format ?? .csv : nil, &tables)
    let reports = hasTables ? try reports(of: sweep, tables) : []
    if let report = reports.first, !pictures.isEmpty {
      let drawn = try SweepPicture.illustration(of: DistributionData(report), from: sweep.scenario, picture)
      try signed(drawn).write(to: pictures)
      if sweep.scenario.events.contains(where: { if case .note = $0.action { true } else { false } }) {
        Console.note("note: a sweep has no place for the notes of its runs; 'worldline run' draws them")
      }
    }
    if hasTables { noteIdleEvents(of: sweep) }
    if !printsRows { try SweepTables.print(reports, asJSON: json) }
    guard let failure = tables.brokenRules(scenario: scenario, settings: sweep.settings) else { return }
    // A cluster would take a shard that has found something for one that has crashed, and start it again.
    guard shard != nil else { throw failure }
    Console.note("note: \(failure.description)")
  }

  /// A row may look good only because its fault finds nobody to befall. The first seed of each is tried, where that adds a tenth to the runs at most.
  private func noteIdleEvents(of sweep: Sweep) {
    let plan = sweep.plan
    guard !sweep.scenario.events.isEmpty, plan.seeds.count >= 10,
      (2...DistributionFigure.mostRows).contains(plan.combinations.count)
    else { return }
    for combination in plan.combinations {
      guard let run = try? sweep.scenario.run(seed: plan.seeds[0], overrides: sweep.settings + combination) else {
        continue
      }
      let words = combination.map { "\($0.key)=\($0.value)" } + ["seed \(plan.seeds[0])"]
      Console.noteIdleEvents(of: sweep.scenario, in: run, called: words.joined(separator: ", "))
    }
  }

  private func asked() throws -> [Measure] { try measure.map { name in try MeasureCatalog.measure(named: name) } }

  /// Where one of `files` has what is asked for and more, the sweep has the columns of that file.
  private func sweep(goingOnWith files: [String]) throws -> Sweep {
    let (scenario, asked) = (try ScenarioInput.read(scenario), try asked())
    let found = files.compactMap(RowFile.measures).first { Set($0.map(\.name)).isSuperset(of: measure) }
    let plan = try SweepPlan(
      seeds: Seeds(argument: seeds), variations: vary.map { try Variation(parsing: $0) },
      measures: asked.isEmpty ? nil : found ?? asked, shard: shard.map { try Shard(parsing: $0) })
    try Reach.check(runs: plan.runCount)
    return try Sweep(of: scenario, settings: settings.map { try Override(parsing: $0) }, plan: plan)
  }

  private func run(_ sweep: Sweep, into files: [String], printed: RowFormat?, _ tables: inout SweepTables) throws {
    let begin = ContinuousClock.now
    defer { Progress.tell("making \(sweep.runCount) runs", since: begin) }
    try limit.allowing {
      try SweepFiles.run(
        sweep, into: files, printed: printed, threads: threads ?? Sweep.processors, tally: &tables.tally)
    }
  }

  private func reports(of sweep: Sweep, _ tables: SweepTables) throws -> [TableReport] {
    try tables.reports(scenario: sweep.scenario.name, summary: sweep.scenario.summary, settings: sweep.settings)
  }
}

extension SweepCommand: DrawingCommand {
  static var noteVerb: BlockVocabulary.Verb {
    noteVerb(
      options: ["seeds", "set", "vary", "measure"].map { .init($0) },
      pictureOptions: ["theme", "width", "scale", "title", "subtitle"].map { .init($0) } + [.init("palette", .flag)])
  }

  var inputs: [String] {
    get { [scenario] }
    set { scenario = newValue.first ?? scenario }
  }

  /// Seeds from standard input are written out.
  func arguments(naming inputs: [String]) throws -> [String] {
    let seeds = seeds == "-" ? try Failure.ofSweep { try Seeds(argument: "-").text } : seeds
    let words = settings.flatMap { ["--set", $0] } + vary.flatMap { ["--vary", $0] }
    return ["sweep"] + inputs + ["--seeds", seeds] + words + measure.flatMap { ["--measure", $0] } + limit.words
      + picture.words
  }

  func illustration() throws -> Illustration {
    try Failure.ofSweep {
      guard shard == nil else { throw Failure(.usage, "a picture shows a whole sweep; leave --shard out") }
      try SweepPicture.check([], picture)
      let sweep = try sweep(goingOnWith: [])
      try SweepPicture.check(sweep)
      var tables = SweepTables(of: sweep.plan, asked: try asked())
      try run(sweep, into: [], printed: nil, &tables)
      let data = try DistributionData(reports(of: sweep, tables)[0])
      return try SweepPicture.illustration(of: data, from: sweep.scenario, picture)
    }
  }
}
