import ArgumentParser
import Facts
import Imports
import Timelines

/// What commands about incidents are given: the logs of a cluster, or one timeline.
struct LogArguments: ParsableArguments {
  @Argument(
    help:
      "Log files, NODE=FILE pairs or folders of logs; or a timeline file, one of each host, or - for standard input.",
    completion: .file())
  var inputs: [String] = []

  @Option(help: "Tell times as utc, local, a time zone such as Europe/Berlin, or run: since the start of the run.")
  var clock: String = "utc"

  @OptionGroup var spoken: DialectArgument

  @OptionGroup(title: "Options for logs") var importing: ImportArguments

  /// The facts of the run with its times on the clock that was asked for, and the lines of its logs.
  func read() throws -> (facts: RunFacts, log: LogText?) {
    guard !inputs.isEmpty else { throw Failure(.usage, "name the log files of a cluster, or a timeline") }
    let (timeline, log) = try TimelineInput.read(inputs, importing)
    let facts = RunFacts(of: timeline, in: try spoken.library(for: timeline))
    return (facts.told(on: try Clock.wallClock(clock, of: timeline.header)), log)
  }
}
