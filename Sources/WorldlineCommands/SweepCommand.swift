import ArgumentParser
import Diagrams
import Facts
import Notes
import Scenarios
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

      Examples:
        worldline sweep raft-wan --seeds '0..<10000' -o rows.csv -o elections.png
        worldline sweep raft-leader-crash --vary latency=5ms,50ms --measure elections
        worldline sweep raft-election --set loss=5% --vary nodes=3,5,7
      """.reflowed)

  @Argument(help: "A built-in scenario ('worldline list' shows them), or a scenario file.", completion: .scenario)
  var scenario: String

  @Option(help: "A range such as 0..<10000, or a list such as 1,5,9.")
  var seeds: String = "0..<1000"

  @Option(name: .customLong("set"), help: "Change a setting in all runs: key=value. Repeatable.", completion: .setting)
  var settings: [String] = []

  @Option(
    help: "Values that a setting takes in turn: key=value,value. Repeatable: every combination is run.",
    completion: .setting)
  var vary: [String] = []

  @Option(
    help: "What to measure; 'worldline list' shows the measures. Repeatable; the first one is drawn.",
    completion: .measure)
  var measure: [String] = []

  @Option(help: "How many threads run at once; as many as there are processors when absent.")
  var threads: Int?

  @Flag(help: "Print a JSON object for each measure instead of a table.")
  var json = false

  @OptionGroup var limit: EventArgument

  @OptionGroup var picture: PictureArguments

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      do {
        try sweep()
      } catch let error as SweepError {
        throw Failure(error.status, error.description)
      } catch let error as ScenarioError {
        throw Failure(.usage, error.description)
      }
    }
  }

  private func sweep() throws {
    let (tables, pictures) = (picture.output.filter(isTable), picture.output.filter { !isTable($0) })
    try SweepPicture.check(pictures, picture)
    let (sweep, rows, reports) = try made(into: tables, draws: !pictures.isEmpty)
    if let report = reports.first, !pictures.isEmpty {
      try signed(SweepPicture.illustration(of: DistributionData(report), picture)).write(to: pictures)
    }
    try Console.output(
      json ? reports.map { $0.jsonLine + "\n" }.joined() : reports.map(\.table).joined(separator: "\n"))
    if let (count, first) = sweep.broken(in: rows) {
      let run = sweep.combinations[first.combination].map { " --set \($0.key)=\($0.value)" }.joined()
      let shared = settings.map { " --set \($0)" }.joined()
      throw Failure(
        .checkFailed,
        "\(count) of \(rows.count) runs break a rule or cannot be made; the first: "
          + "\(Worldline.program) run \(scenario) --seed \(first.seed)\(shared)\(run)")
    }
  }

  /// Makes the runs that are missing in the files of rows, and a report for each measure.
  private func made(into tables: [String], draws: Bool) throws -> (
    sweep: Sweep, rows: [SweepRow], reports: [TableReport]
  ) {
    let sweep = try Sweep(
      of: ScenarioInput.read(scenario), seeds: Seeds(parsing: seeds),
      settings: settings.map { try Override(parsing: $0) }, variations: vary.map { try Variation(parsing: $0) })
    var measures = try measure.map { name in try MeasureCatalog.measure(named: name) }
    if let threads, threads < 1 { throw Failure(.usage, "--threads must be at least 1") }
    try Reach.check(runs: sweep.runCount)
    if draws { try SweepPicture.check(rows: sweep.combinations.count) }
    let rows = try limit.allowing {
      try SweepFiles.rows(of: sweep, into: tables, threads: threads ?? Sweep.processors)
    }
    if measures.isEmpty { measures = [try principalMeasure(of: sweep, in: rows)] }
    return (sweep, rows, measures.map { TableReport(of: sweep.table(of: $0, in: rows)) })
  }

  /// What the runs have values of; of those that elect, how long it took and not how long they were without a leader.
  private func principalMeasure(of sweep: Sweep, in rows: [SweepRow]) throws -> Measure {
    let measure = MeasureCatalog.principal { sweep.statistics(of: $0, in: rows) }
    return measure.name == "time-without-leader"
      ? try MeasureCatalog.measure(named: "time-to-stable-leader") : measure
  }

  private func isTable(_ path: String) -> Bool { RowFormat(fileName: path) != nil }
}

extension SweepCommand: DrawingCommand {
  static var noteVerb: BlockVocabulary.Verb {
    noteVerb(
      options: ["seeds", "set", "vary", "measure"].map { .init($0) },
      pictureOptions: ["theme", "width", "scale", "title", "subtitle"].map { .init($0) })
  }

  var inputs: [String] {
    get { [scenario] }
    set { scenario = newValue.first ?? scenario }
  }

  func arguments(naming inputs: [String]) -> [String] {
    ["sweep"] + inputs + ["--seeds", seeds] + settings.flatMap { ["--set", $0] } + vary.flatMap { ["--vary", $0] }
      + measure.flatMap { ["--measure", $0] } + limit.words + picture.words
  }

  func illustration() throws -> Illustration {
    do {
      try SweepPicture.check([], picture)
      guard let report = try made(into: [], draws: true).reports.first else {
        preconditionFailure("a sweep has a measure")
      }
      return try SweepPicture.illustration(of: DistributionData(report), picture)
    } catch let error as SweepError {
      throw Failure(error.status, error.description)
    } catch let error as ScenarioError {
      throw Failure(.usage, error.description)
    }
  }
}

extension SweepError {
  fileprivate var status: Failure.Status {
    switch self {
    case .otherRecipe, .notRows, .foreignRow, .cannotRead: .badInput
    case .inUse, .cannotWrite: .cannotWrite
    default: .usage
    }
  }
}
