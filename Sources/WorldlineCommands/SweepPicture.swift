import CairoRenderer
import Diagrams
import Facts
import Scenarios
import Scenes
import Sweeps
import Telling

/// Draws a report of a sweep.
enum SweepPicture {
  /// Refuses file names and options before anything is run.
  static func check(_ paths: [String], _ picture: PictureArguments) throws {
    for path in paths {
      guard path.lowercased().hasSuffix(".txt") || PictureFormat(fileName: path) != nil else {
        throw Failure(.usage, "-o \(path): the ending must be .csv or .jsonl for rows, or .png, .svg, .pdf or .txt")
      }
      try Files.requireWritable(path)
    }
    if let figure = picture.figure, figure != DistributionFigure.name {
      throw Failure(.usage, "a sweep is drawn as '\(DistributionFigure.name)', not as '\(figure)'")
    }
    if let option = picture.optionOfSingleRun() {
      throw Failure(.usage, "\(option) chooses a part of one run; a sweep shows many (see --measure and --vary)")
    }
    guard try options(picture, isTelling: false).width >= DistributionFigure.narrowest || paths.isEmpty else {
      throw Failure(.usage, "--width \(picture.width): expected at least \(Int(DistributionFigure.narrowest))")
    }
  }

  /// A figure has a number of every run in memory.
  private static let mostRuns = 20_000_000

  /// Refuses what has more settings than a picture has rows, or more runs than it takes.
  static func check(_ sweep: Sweep) throws {
    let rows = sweep.combinations.count
    guard rows <= DistributionFigure.mostRows else {
      throw Failure(.usage, DiagramError.tooManyRows(rows, limit: DistributionFigure.mostRows).description)
    }
    guard sweep.runCount <= mostRuns else {
      throw Failure(.usage, "a picture shows \(mostRuns) runs at most, not \(sweep.runCount); draw fewer seeds")
    }
  }

  /// - Parameter scenario: whose title stands above the headline, if its author has given it one.
  static func illustration(
    of data: DistributionData, from scenario: Scenario? = nil, _ picture: PictureArguments
  ) throws -> Illustration {
    try illustration(DistributionFigure.name, picture) { options, measurer in
      var options = options
      if let scenario {
        options.title = picture.line(for: PictureArguments.authorsTitle(scenario.title, ofScenario: scenario.name))
      }
      return try DistributionFigure.scene(data, options, measurer)
    }
  }

  static func illustration(of data: TradeOffData, _ picture: PictureArguments) throws -> Illustration {
    try illustration(TradeOffFigure.name, picture) { try TradeOffFigure.scene(data, $0, $1) }
  }

  private static func illustration(
    _ figure: String, _ picture: PictureArguments, scene: (FigureOptions, any TextMeasurer) throws -> Scene
  ) throws -> Illustration {
    do {
      let measurer = try PangoTextMeasurer(strictFonts: picture.strictFonts)
      return Illustration(
        try scene(options(picture), measurer), figure: figure, measurer, scale: picture.scale,
        hasPalette: picture.palette)
    } catch let error as DiagramError {
      throw Failure(.usage, error.description)
    } catch let error as RenderError {
      throw Failure(.badInput, error.description)
    }
  }

  private static func options(_ picture: PictureArguments, isTelling: Bool = true) throws -> FigureOptions {
    if picture.spoken.dialect != nil {
      throw Failure(.usage, "--dialect is for single runs; a sweep counts and tells of none")
    }
    return try picture.frame(isTelling: isTelling)
  }
}

extension DistributionData {
  init(_ report: TableReport) {
    self.init(
      title: report.headline, subtitle: report.subtitle,
      measure: report.measure.title,
      unit: report.measure.unit == .time ? .time : .count, parameter: report.parameter,
      rows: report.rows.map {
        Row(label: $0.label, values: $0.statistics.sorted, censored: $0.statistics.censored, note: report.note(on: $0))
      })
  }
}
