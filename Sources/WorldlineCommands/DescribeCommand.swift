import ArgumentParser
import Dialects
import Facts
import Telling
import Timelines

struct DescribeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "describe",
    abstract: "Say in words and numbers what a timeline shows.",
    discussion: """
      Examples:
        worldline describe run.jsonl
        worldline describe run.jsonl --json | jq .leaders
        worldline describe run.jsonl --dialect mine.yaml
        worldline describe run.jsonl --from 12s --to 12.3s
        worldline describe run.jsonl --nodes A,C
      """.reflowed)

  @Argument(help: TimelineInput.help, completion: .scenario)
  var timeline: [String]

  @OptionGroup var spoken: DialectArgument

  @Option(help: "Tell only what can be seen from this instant on, such as 400ms or 03:25:14.")
  var from: String?

  @Option(help: "Tell only what can be seen until this instant.")
  var to: String?

  @Option(help: "Tell only of these nodes: A,C.")
  var nodes: String?

  @Option(help: "Tell times as utc, local, a time zone such as Europe/Berlin, or run: since the start of the run.")
  var clock: String = "run"

  @Flag(help: "Print JSON instead of text.")
  var json = false

  @OptionGroup(title: "Options for logs") var importing: ImportArguments

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      let run = try TimelineInput.read(timeline, importing).timeline
      let told = try Clock.wallClock(self.clock, of: run.header)
      let facts = RunFacts(of: run, in: try spoken.library(for: run)).told(on: told)
      let clock = told ?? WallClock(of: run.header)
      let begin = try from.map { try PictureArguments.instant($0, "--from", on: clock) } ?? .zero
      let end = try to.map { try PictureArguments.instant($0, "--to", on: clock) } ?? facts.end
      guard begin < min(end, facts.end) || facts.end == .zero else {
        throw Failure(.usage, "--from \(begin) --to \(end): nothing lies between them")
      }
      let shown = try nodes.map { try PictureArguments.nodes($0, of: run) } ?? []
      let seen = facts.seen(from: begin, to: end).told(of: shown)
      try Self.output(seen, json: json)
    }
  }

  static func describe(_ timeline: Timeline, json: Bool, in library: DialectLibrary) throws {
    try output(RunFacts(of: timeline, in: library), json: json)
  }

  /// The title of the author stands above the headline, as in a picture.
  private static func output(_ facts: RunFacts, json: Bool) throws {
    let title = PictureArguments.authorsTitle(of: facts.header).tamed(to: 400)
    try Console.output(json ? facts.json : (title.isEmpty ? "" : title + "\n") + facts.withShortNames().report)
  }
}
