import ArgumentParser
import Facts
import Sweeps

struct MergeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "merge",
    abstract: "Join the rows that several processes have made of one sweep, and print its tables.",
    discussion: """
      The result is the file that one process would have written, byte for byte. The files may come in any order. Nothing is
      written when a run is missing or stands there twice, or when a file is of another sweep. Files that were made with
      --shard say what the whole sweep is; of others --seeds and --vary say it. The exit status is 1 when a run breaks a rule
      of its protocol. docs/clusters.md has examples for GNU parallel, Slurm, Kubernetes, Dask, Ray and Spark.

      Examples:
        worldline merge part-*.csv -o rows.csv
        worldline merge part-*.csv --measure elections --json
        worldline merge first.csv second.csv --seeds '0..<2000' -o rows.jsonl
      """.reflowed)

  @Argument(help: "Files of rows, in CSV or JSON Lines, whatever they are called.", completion: .file())
  var files: [String]

  @Option(
    name: [.short, .customLong("output")],
    help: "Where the rows go: a .csv or .jsonl file, or - for standard output in place of the tables.")
  var output: String?

  @Option(help: "The format of -o -: csv, as when absent, or jsonl.", transform: RowFormat.named)
  var format: RowFormat?

  @Option(help: "The seeds of the whole sweep, such as 0..<10000; - reads them from standard input.")
  var seeds: String?

  @Option(help: "The values of the whole sweep: key=value,value. Repeatable.", completion: .setting)
  var vary: [String] = []

  @Option(help: "What to print a table of; it has to be a column of the files. Repeatable.", completion: .measure)
  var measure: [String] = []

  @Flag(help: "Print a JSON object for each measure instead of a table.")
  var json = false

  @OptionGroup var loudness: LoudnessArguments

  func validate() throws {
    if format != nil, output != "-" { throw ValidationError("--format is for -o -; a file's ending says its format") }
    if json, output == "-" { throw ValidationError("-o - and --json both write to standard output; choose one") }
  }

  func run() throws { try Failure.reporting { try Failure.ofSweep(merge) } }

  private func merge() throws {
    let target = try target()
    let asked = try measure.map { name in try MeasureCatalog.measure(named: name) }
    let merge = try Progress.during("checking \(files.count) files") {
      try RowMerge(files, seeds: seeds.map(Seeds.init(argument:)), variations: vary.map { try Variation(parsing: $0) })
    }
    var tables = SweepTables(of: merge.plan, asked: output == "-" ? nil : try tabled(asked, of: merge.plan))
    if let target {
      let coder = merge.coder(for: target.format)
      Console.detail("writing \(target.path): \(merge.plan.runCount) rows")
      try Files.write(to: target.path) { write in
        try write(coder.header)
        try merge.eachPortion { rows in
          tables.tally.add(rows)
          try write(coder.lines(of: rows))
        }
      }
    } else {
      try merge.eachPortion { tables.tally.add($0) }
    }
    if output != "-" {
      try SweepTables.print(
        tables.reports(scenario: merge.scenario, summary: "", settings: merge.settings), asJSON: json)
    }
    if let failure = tables.brokenRules(scenario: merge.scenario, settings: merge.settings) { throw failure }
  }

  /// Where the rows go, and how; nil for nowhere. What cannot be written is refused before the first file is read.
  private func target() throws -> (path: String, format: RowFormat)? {
    guard let output else { return nil }
    guard let format = output == "-" ? format ?? .csv : RowFormat(fileName: output) else {
      throw Failure(.usage, "-o \(output): the ending must be .csv or .jsonl; 'worldline sweep' draws from such a file")
    }
    try Files.requireWritable(output)
    let path = Files.target(of: output)
    guard !files.contains(where: { Files.target(of: $0) == path }) else {
      throw Failure(.usage, "-o \(output): it is one of the files to merge; name another")
    }
    return (path, format)
  }

  /// The measures that get a table: without a word, those that the sweep was asked for.
  private func tabled(_ asked: [Measure], of plan: SweepPlan) throws -> [Measure] {
    let names = plan.measures.map(\.name)
    if let absent = asked.first(where: { !names.contains($0.name) }) {
      throw Failure(.usage, "--measure \(absent.name): the files have only \(names.joined(separator: ", "))")
    }
    guard asked.isEmpty, names.count < MeasureCatalog.measures.count else { return asked }
    let chosen = plan.measures.filter { !["violations", "end"].contains($0.name) }
    return chosen.isEmpty ? plan.measures : chosen
  }
}
