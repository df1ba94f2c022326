import ArgumentParser
import CairoRenderer
import Diagrams
import Facts
import Scenes
import Timelines

struct LintCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lint",
    abstract: "Measure how well a run's picture can be read.",
    discussion: """
      Lays the picture out as 'draw' would, or draws a picture file again from its own recipe, and prints a line for each legibility check. Exit status 1 says that a check
      failed, so that a build can stop on it.

      Examples:
        worldline lint raft-split-vote
        worldline lint run.jsonl --theme dark --from 400ms --to 1s
        worldline lint output/raft-lost-vote.png
        worldline lint picture.scene --json
      """.reflowed)

  @Argument(
    help:
      "A timeline file, a log, - for standard input, a built-in scenario, a picture, or the text of a scene (.scene).",
    completion: .scenario)
  var source: String

  @OptionGroup var picture: PictureArguments

  @Option(help: "The width in pixels at which the picture will be shown; its own width when absent.")
  var shownWidth: Double?

  @Option(
    name: .customLong("run"),
    help: "For a picture: the file to read in place of the one that its recipe names; once for each.")
  var files: [String] = []

  @Flag(help: "Print the results as JSON.")
  var json = false

  @Flag(help: "Draw every format twice and compare the bytes (check L19), which takes longer than all other checks.")
  var compareBytes = false

  @OptionGroup var trust: TrustArgument

  @OptionGroup(title: "Options for logs") var importing: ImportArguments

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      guard picture.output.isEmpty else { throw Failure(.usage, "lint writes no picture; use 'worldline draw' for -o") }
      guard files.isEmpty || Illustration.isPicture(source) else {
        throw Failure(.usage, "--run is for a picture; leave it out")
      }
      if Illustration.isPicture(source) { trust.watch() }
      let report = try report()
      if json { try Console.output(report.json) } else { try Console.verdicts(report.table()) }
      let failed = report.failures.count
      if failed > 0 { throw Failure(.checkFailed, "\(failed) of \(report.results.count) legibility checks failed") }
    }
  }

  private func report() throws -> LegibilityReport {
    do {
      let renderer = Renderer(try PangoTextMeasurer(strictFonts: picture.strictFonts))
      let scene = try Progress.during("laying out \(source)") { try self.scene(renderer.measurer) }
      return try Progress.during("measuring the picture") {
        try renderer.lint(scene, embedWidth: shownWidth ?? scene.width, comparesBytes: compareBytes)
      }
    } catch let error as RenderError {
      throw Failure(.badInput, error.description)
    }
  }

  private func scene(_ measurer: PangoTextMeasurer) throws -> Scene {
    if Illustration.isPicture(source) || source.hasSuffix(".scene") { try importing.requireNone(for: source) }
    if Illustration.isPicture(source) {
      return try Redrawing(of: RecordedPicture(at: source), runs: files, isTrusted: trust.trust).illustration.scene
    }
    guard source.hasSuffix(".scene") else {
      return try picture.scene(of: TimelineInput.read([source], importing).timeline, measurer).scene
    }
    do {
      return try Scene(dump: Files.text(source))
    } catch let error as SceneDumpError {
      throw Failure(.badInput, "\(source): \(error)")
    }
  }
}
