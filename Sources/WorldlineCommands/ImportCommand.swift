import ArgumentParser
import Imports
import Timelines

struct ImportCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "import",
    abstract: "Turn the logs of a real cluster into a timeline.",
    discussion: """
      Examples:
        worldline import etcd n1.log n2.log n3.log -o cluster.jsonl
        worldline import logs/ --faults truth.jsonl -o cluster.jsonl
        worldline import auto A=one.log B=two.log | worldline draw - -o cluster.png
        worldline import --map mine.yaml n1.log n2.log -o cluster.jsonl
        worldline import etcd --explain '{"level":"info",…}'

      A folder stands for the .log and .ndjson files in it. Without a format the logs are recognised by their first lines.
      """.reflowed)

  @Argument(
    help: "A format (optional; 'worldline list' shows them), then log files, NODE=FILE pairs or folders.",
    completion: .files { ImporterCatalog.names })
  var inputs: [String] = []

  @Option(
    name: [.short, .customLong("output")],
    help: "Where to write the timeline (JSON Lines; binary if it ends in .wl); - is standard output.")
  var output: String = "-"

  @OptionGroup var importing: ImportArguments

  @Option(help: "The title of the timeline.")
  var title: String?

  @Option(help: "Say which framing and which rule take this line, and stop.")
  var explain: String?

  @OptionGroup var loudness: LoudnessArguments

  func validate() throws {
    guard formatAndFiles.format == nil, let first = inputs.first, inputs.count > 1 || explain != nil,
      !Files.exists(first),
      let format = nearestWord(to: first, among: ImporterCatalog.names + ["auto"])
    else { return }
    throw ValidationError("there is no format and no file '\(first)'; did you mean '\(format)'?")
  }

  func run() throws {
    try Failure.reporting {
      do {
        if let explain { return try explainLine(explain) }
        try Files.requireWritable(output)
        let (format, names) = formatAndFiles
        let result = try importing.read(logs: names, format: format ?? "auto", title: title ?? "").result
        try TimelineFile.write(result.timeline, to: output)
        // Which rules found no use matters to whoever has written them.
        let isOfAuthor = importing.mapping != nil || loudness.verbose
        if !loudness.quiet { Console.note(result.report.text(namesUnusedRules: isOfAuthor)) }
      } catch {
        throw Failure(importing: error)
      }
    }
  }

  /// The format, when the first input names one, and the rest.
  private var formatAndFiles: (format: String?, files: [String]) {
    guard let first = inputs.first, ImporterCatalog.names.contains(first) || first == "auto" else {
      return (nil, inputs)
    }
    return (first, Array(inputs.dropFirst()))
  }

  private func explainLine(_ line: String) throws {
    if let mapping = importing.mapping {
      let file = ImportFile(name: mapping, bytes: try Files.read(mapping))
      try Console.output(try Importer.explain(line, mappingFile: file) + "\n")
    } else if let format = formatAndFiles.format, format != "auto" {
      try Console.output(try Importer.explain(line, format: format) + "\n")
    } else {
      throw Failure(.usage, "--explain needs a format or --map: worldline import etcd --explain LINE")
    }
  }
}
