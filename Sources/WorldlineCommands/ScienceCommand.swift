import ArgumentParser
import CairoRenderer
import Diagrams
import Notes
import Science
import Sweeps

struct ScienceCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "science",
    abstract: "Compare the simulator with published numbers.",
    discussion: """
      Writes a page with every published number beside the reproduced one, and pictures of distributions and curves beside it.
      The exit status is 1 when a number is not reproduced.

      Examples:
        worldline science -o output/science.md
        worldline science --picture raft-elections-over-a-wide-area -o elections.svg
        worldline science --picture late-or-wrong -o detectors.png
      """.reflowed)

  @Option(name: [.short, .customLong("output")], help: "The page (.md), or - for standard output without pictures.")
  var output: String = "-"

  @Option(help: "Runs for each setting.")
  var runs: Int = 10_000

  @Option(help: "Draw only this, into -o FILE.png, .svg or .pdf: raft-elections-over-a-wide-area or late-or-wrong.")
  var picture: String?

  @Flag(help: "Make PNG files of 256 colours, which are three to four times smaller.")
  var palette = false

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      if picture != nil {
        guard Illustration.isPicture(output) else {
          throw Failure(.usage, "say where to draw: -o picture.png, .svg or .pdf")
        }
        return try drawing().write(to: [output])
      }
      try Files.requireWritable(output)
      let experiments = try making { try Science.experiments(runs: runs) }
      let pictures = try experiments.map { try draw($0) }
      try Files.write(Array(Science.report(experiments, pictures: pictures).utf8), to: Files.target(of: output))
      let missed = experiments.flatMap(\.comparisons).filter { !$0.isReproduced && !$0.isWithinChance }
      if !missed.isEmpty {
        throw Failure(.checkFailed, "not reproduced: \(missed.map(\.what).joined(separator: "; "))")
      }
    }
  }

  private func making<Result>(_ make: () throws -> Result) throws -> Result {
    try Reach.check(runs: runs)
    guard (2...Seeds.limit).contains(runs) else { throw Failure(.usage, "--runs must be from 2 to \(Seeds.limit)") }
    return try Progress.during("making \(runs) runs for each published number", make)
  }

  /// Draws the runs of an experiment beside the page and returns the name of the picture.
  private func draw(_ experiment: Experiment) throws -> String? {
    guard output != "-", let drawn = try illustration(of: experiment) else { return nil }
    let name = "science-" + experiment.pictureName
    let folder = output.split(separator: "/", omittingEmptySubsequences: false).dropLast()
    let paths = [".png", ".svg"].map { (folder.map(String.init) + [name + $0]).joined(separator: "/") }
    var command = self
    command.picture = experiment.pictureName
    try command.signed(drawn).write(to: paths)
    return name + ".png"
  }

  private func illustration(of experiment: Experiment) throws -> Illustration? {
    let picture = try PictureArguments.parse(palette ? ["--palette"] : [])
    if let curves = experiment.curves { return try SweepPicture.illustration(of: TradeOffData(curves), picture) }
    return try experiment.picture.map { try SweepPicture.illustration(of: DistributionData($0), picture) }
  }
}

extension ScienceCommand: DrawingCommand {
  static var noteVerb: BlockVocabulary.Verb {
    noteVerb(subjectOption: "--picture", options: [.init("runs")], pictureOptions: [])
  }

  var inputs: [String] {
    get { [] }
    set {}
  }

  func arguments(naming inputs: [String]) -> [String] {
    ["science", "--runs", "\(runs)"] + (picture.map { ["--picture", $0] } ?? []) + (palette ? ["--palette"] : [])
  }

  func illustration() throws -> Illustration {
    guard picture != nil else { throw Failure(.usage, "--picture is missing: say which distribution to draw") }
    var others: [String] = []
    let found = try making {
      try Science.firstExperiment(runs: runs) { experiment in
        if experiment.hasPicture { others.append(experiment.pictureName) }
        return experiment.hasPicture && experiment.pictureName == picture
      }
    }
    guard let drawn = try found.flatMap(illustration(of:)) else {
      throw Failure(.usage, "--picture \(picture ?? "is missing"): the pictures are \(others.joined(separator: ", "))")
    }
    return drawn
  }
}

extension Experiment {
  fileprivate var hasPicture: Bool { picture != nil || curves != nil }

  /// Its title as a part of a file name.
  fileprivate var pictureName: String { title.lowercased().replacing(" ", with: "-") }
}

extension TradeOffData {
  init(_ found: Experiment.Curves) {
    let curves = found.curves.map { name, points in
      Curve(
        name: name, points: points.map { Point(label: $0.label, time: $0.time, errors: $0.errors, trials: $0.trials) })
    }
    self.init(title: found.title, subtitle: found.subtitle, time: found.time, errors: found.errors, curves: curves)
  }
}

extension DistributionData {
  init(_ picture: Experiment.Picture) {
    self.init(
      title: picture.title, subtitle: picture.subtitle, measure: picture.measure, unit: .time,
      parameter: picture.parameter, rows: picture.rows.map { Row(label: $0.label, values: $0.values) })
  }
}
