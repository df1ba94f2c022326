import ArgumentParser
import Notes
import Scenarios
import Simulator
import Timelines

struct RunCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "run",
    abstract: "Simulate a scenario and draw it.",
    discussion: """
      Examples:
        worldline run raft-election -o election.png
        worldline run raft-minority-partition --seed 3 --theme dark -o partition.svg
        worldline run raft-leader-crash --set latency=20ms..40ms --timeline c.jsonl
        worldline run my-scenario.yaml -o mine.png
        worldline run my-scenario.yaml -o mine.wl

      -o also takes a timeline: .jsonl, or .wl for a binary one. Without -o and --timeline the run is described in words. When the run does not keep what the scenario expects of
      it, the exit status is 1. docs/scenario-files.md describes the files.
      """.reflowed)

  @Argument(
    help: "A built-in scenario ('worldline list' shows them), a scenario file, or - for standard input.",
    completion: .scenario)
  var scenario: String

  @Option(help: "The seed of all chance in the run; the scenario has its own when absent.")
  var seed: UInt64?

  @Option(name: .customLong("set"), help: "Change a setting: key=value. Repeatable.", completion: .setting)
  var settings: [String] = []

  @Option(
    help: "End the run when this happens: 'violation', or as in a scenario file, such as 'a node becomes leader'.")
  var until: String?

  @Option(help: "Write the timeline to this file (JSON Lines; binary if it ends in .wl), or - for standard output.")
  var timeline: String?

  @OptionGroup var limit: EventArgument

  @OptionGroup var picture: PictureArguments

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      var picture = picture
      let timelines = picture.takeTimelines() + (timeline.map { [$0] } ?? [])
      try picture.checkOutput()
      try picture.checkChoices()
      for path in timelines { try Files.requireWritable(path) }
      let fonts = picture.output.isEmpty ? nil : LoadingFonts.next(strict: picture.strictFonts)
      let (run, scenario) = try outcome()
      if until == nil {
        Console.noteIdleEvents(of: scenario, in: run)
      } else {
        Console.noteLateNotes(of: scenario, in: run)
      }
      if let fonts {
        try signed(picture.illustration(of: run, figure: scenario.figure, fonts)).write(to: picture.output)
      }
      for path in timelines { try TimelineFile.write(run, to: path) }
      if picture.output.isEmpty, timelines.isEmpty {
        try DescribeCommand.describe(run, json: false, in: picture.spoken.library(for: run))
      }
      let failures = run.failures(of: try promises(of: scenario))
      guard failures.isEmpty else {
        throw Failure(.checkFailed, failures.map(\.description).joined(separator: "\nerror: "))
      }
    }
  }

  private func outcome() throws -> (run: Timeline, scenario: Scenario) {
    let scenario = try ScenarioInput.read(scenario, overriding: settings, isTelling: true)
    do {
      let overrides = try overrides(of: scenario)
      let run = try Progress.during("simulating \(scenario.name)") {
        try limit.allowing { try scenario.run(seed: seed, overrides: overrides) }
      }
      return (run, scenario)
    } catch let error as ScenarioError {
      throw Failure(.usage, Failure.withoutNames(error.description))
    }
  }

  private func promises(of scenario: Scenario) throws -> [Expectation] {
    do { return try scenario.promises(under: overrides(of: scenario)) } catch let error as ScenarioError {
      throw Failure(.usage, Failure.withoutNames(error.description))
    }
  }

  private func overrides(of scenario: Scenario) throws -> [Override] {
    // A list of neighbours names the nodes that there are in the end.
    var changed = scenario
    for setting in settings where setting.hasPrefix("nodes=") { try changed.apply(Override(parsing: setting)) }
    return try settings.map { try Self.override($0, of: changed) } + (until.map { [Override("until", $0)] } ?? [])
  }

  /// `topology=file:PATH` stands for the edges in that file, `latency=file:PATH` for its delays.
  private static func override(_ setting: String, of scenario: Scenario) throws -> Override {
    func path(after prefix: String) -> String? {
      setting.hasPrefix(prefix) ? String(setting.dropFirst(prefix.count)) : nil
    }
    if let path = path(after: "topology=file:") {
      return try ScenarioInput.neighbours(in: path, of: scenario, isTelling: false)
    }
    if let path = path(after: "latency=file:") { return try ScenarioInput.delays(in: path) }
    return try Override(parsing: setting)
  }
}

extension PictureArguments {
  /// Takes the files whose endings ask for a timeline out of those to be drawn.
  fileprivate mutating func takeTimelines() -> [String] {
    defer { output.removeAll { TimelineFormat(fileName: $0) != nil } }
    return output.filter { TimelineFormat(fileName: $0) != nil }
  }
}

extension RunCommand: DrawingCommand {
  static var noteVerb: BlockVocabulary.Verb {
    noteVerb(keys: ["scenario", "run"], options: ["seed", "set", "until"].map { .init($0) })
  }

  var inputs: [String] {
    get { [scenario] }
    set { scenario = newValue.first ?? scenario }
  }

  /// The seed that is really used stands among them.
  func arguments(naming inputs: [String]) throws -> [String] {
    var changed = try ScenarioInput.read(scenario, overriding: settings)
    do {
      let overrides = try overrides(of: changed)
      for override in overrides where override.key == "seed" { try changed.apply(override) }
      // What stands in other files is written out.
      let words =
        changed.given.map { "\($0.key)=\($0.value)" }
        + zip(settings, overrides).map {
          $0.hasPrefix("topology=file:") || $0.hasPrefix("latency=file:") ? "\($1.key)=\($1.value)" : $0
        }
      return ["run"] + inputs + ["--seed", "\(seed ?? changed.seed)"] + words.flatMap { ["--set", $0] }
        + (until.map { ["--until", $0] } ?? []) + limit.words + picture.words
    } catch let error as ScenarioError {
      throw Failure(.usage, Failure.withoutNames(error.description))
    }
  }

  func illustration() throws -> Illustration {
    let fonts = LoadingFonts.next(strict: picture.strictFonts)
    let (run, scenario) = try outcome()
    return try picture.illustration(of: run, figure: scenario.figure, fonts)
  }
}
