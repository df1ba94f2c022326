import ArgumentParser
import Timelines

struct ConvertCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "convert",
    abstract: "Write a timeline in the other format: JSON Lines or binary.",
    discussion: """
      Examples:
        worldline convert run.jsonl -o run.wl
        worldline convert run.wl -o run.jsonl
        worldline convert run.wl | grep violation

      Both hold the same. A binary timeline is smaller and is read faster; docs/binary-timeline.md describes it.
      """.reflowed)

  @Argument(help: TimelineInput.help, completion: .scenario)
  var timeline: [String]

  @Option(
    name: [.short, .customLong("output")], help: "Where to write: a .jsonl or .wl file, or - for standard output.")
  var output: String = "-"

  @OptionGroup(title: "Options for logs") var importing: ImportArguments

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      guard Files.target(of: output) == "-" || TimelineFormat(fileName: output) != nil else {
        throw Failure(.usage, "-o \(output): the ending must be .jsonl or .wl")
      }
      try Files.requireWritable(output)
      let run = try TimelineInput.read(timeline, importing).timeline
      try Progress.during("converting \(timeline.joined(separator: ", "))") { try TimelineFile.write(run, to: output) }
    }
  }
}
