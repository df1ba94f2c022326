import ArgumentParser
import Checks
import Dialects
import Facts
import Telling
import Timelines

struct CheckCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Check a timeline against rules that every run has to keep.",
    discussion: """
      Prints a verdict on each rule, with the events that break it. The exit status is 1 when a rule is broken, so that
      a build can stop on it.

      Without a timeline, --dialect FILE checks the dialect itself and prints what it says.

      Examples:
        worldline check run.jsonl
        worldline check run.jsonl --dialect mine.yaml
        worldline check --dialect mine.yaml
      """.reflowed)

  @Argument(help: TimelineInput.help, completion: .scenario)
  var timeline: [String] = []

  @OptionGroup var spoken: DialectArgument

  @OptionGroup(title: "Options for logs") var importing: ImportArguments

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      let library = try spoken.library()
      guard !timeline.isEmpty else {
        try importing.requireNone(for: "a dialect")
        return try checkDialect(library)
      }
      let run = try TimelineInput.read(timeline, importing).timeline
      if let dialect = library.forced { noteStrangers(dialect, run) }
      try check(run, library, timeline.count == 1 ? timeline[0] : "")
    }
  }

  private func checkDialect(_ library: DialectLibrary) throws {
    guard let dialect = library.forced else {
      throw Failure(.usage, "say what to check: a timeline, or a dialect with --dialect FILE")
    }
    try Console.verdicts("ok    dialect \(dialect.name)\n\(dialect.report)")
  }

  private func noteStrangers(_ dialect: Dialect, _ run: Timeline) {
    for (name, use) in dialect.strangers(in: run) {
      Console.note("note: the dialect \(dialect.name) binds \(name) (\(use)), and no message of the run is called so")
    }
  }

  private func check(_ timeline: Timeline, _ library: DialectLibrary, _ file: String) throws {
    let facts = RunFacts(of: timeline, in: library)
    let verdicts = Verdict.all(on: facts)
    for verdict in verdicts { try Console.verdicts(timeline.header.measured { lines(for: verdict, in: facts, file) }) }
    let failed = verdicts.filter(\.hasFailed).count
    if failed > 0 {
      throw Failure(.checkFailed, "\(failed) of \(verdicts.count) rules \(failed == 1 ? "is" : "are") broken")
    }
  }

  /// Where events stand: lines of the logs they were read from, or of the timeline file, whose first line is the header.
  private func places(of events: [Int], in timeline: Timeline, _ file: String) -> String {
    if case .imported(_, let files) = timeline.header.source {
      let places = events.compactMap { event in
        timeline.sourceLine(ofEvent: event).flatMap { line in
          files.indices.contains(Int(line.file)) ? "\(files[Int(line.file)]):\(line.line)" : nil
        }
      }
      if !places.isEmpty { return places.joined(separator: ", ") }
    }
    guard file.hasSuffix(".jsonl") else { return "events \(events.map { "\($0)" }.joined(separator: ", "))" }
    return "\(file):\(events.map { "\($0 + 2)" }.joined(separator: ", "))"
  }

  private func lines(for verdict: Verdict, in facts: RunFacts, _ file: String) -> String {
    switch verdict.outcome {
    case .passed(let tried): return "ok    \(verdict.name) (\(tried) tried)\n"
    case .notApplicable(let why): return "-     \(verdict.name): \(why)\n"
    case .unseenSends(let count, let all):
      return
        "-     \(verdict.name): the logs show no send for \(Wording.digits(count)) of \(Wording.digits(all)) messages\n"
    case .failed:
      var text = "FAIL  \(verdict.name), \(verdict.failures == 1 ? "once" : "\(verdict.failures) times")\n"
      for evidence in verdict.evidence {
        let places = places(of: evidence.events, in: facts.timeline, file)
        text += "      \(evidence.at)  \(facts.words(for: evidence)) (\(places))\n"
      }
      if verdict.failures > verdict.evidence.count {
        text += "      … and \(verdict.failures - verdict.evidence.count) more\n"
      }
      return text
    }
  }
}
