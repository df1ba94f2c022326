import CairoRenderer
import Diagrams
import Dialects
import Facts
import Scenarios
import Scenes
import Sweeps
import Telling
import Timelines

/// Lays a comparison out.
enum ComparisonPicture {
  static func illustration(
    of data: ComparisonData, form: ComparisonFigure.Form, _ picture: PictureArguments
  ) throws -> Illustration {
    var (data, options) = (data, try options(picture, data))
    let titles = data.rows.map { picture.line(for: PictureArguments.authorsTitle(of: $0.run.timeline.header)) }
    if Set(titles).count == 1 {
      options.title = titles[0]
    } else {
      for row in data.rows.indices { data.rows[row].title = titles[row] }
    }
    let fitting = ComparisonFigure.Subject(fitting: data, form, options)
    guard let subject = ComparisonFigure.Subject(rawValue: picture.figure ?? fitting.rawValue) else {
      let known = ComparisonFigure.Subject.allCases.map(\.rawValue).joined(separator: ", ")
      throw Failure(.usage, "--figure \(picture.figure ?? ""): runs are compared as \(known)")
    }
    do {
      let measurer = try PangoTextMeasurer(strictFonts: picture.strictFonts)
      let scene = try ComparisonFigure.scene(data, form, of: subject, options, measurer)
      return Illustration(
        scene, figure: ComparisonFigure.name, of: data.rows.map(\.run.timeline), measurer, scale: picture.scale,
        hasPalette: picture.palette)
    } catch let error as DiagramError {
      throw Failure(.usage, error.description)
    } catch let error as RenderError {
      throw Failure(.badInput, error.description)
    }
  }

  private static func options(_ picture: PictureArguments, _ data: ComparisonData) throws -> FigureOptions {
    if let option = picture.optionOfSingleRun(but: ["--from", "--to", "--at", "--nodes"]) {
      throw Failure(.usage, "\(option) is for one run; a comparison has --form, --from and --to")
    }
    var options = try picture.frame()
    options.from = try picture.from.map { try distance($0, "--from") }
    options.to = try picture.to.map { try distance($0, "--to") }
    options.at = try picture.at.map { try distance($0, "--at") }
    if let nodes = picture.nodes, let first = data.rows.first?.run.timeline {
      options.nodes = try PictureArguments.nodes(nodes, of: first)
    }
    return options
  }

  /// A distance from the zero of the axis; it may lie before it: --from=-50ms.
  private static func distance(_ text: String, _ option: String) throws -> Instant {
    let isNegative = text.hasPrefix("-") || text.hasPrefix("−")
    guard let elapsed = Elapsed(parsing: isNegative ? String(text.dropFirst()) : text) else {
      throw Failure(.usage, "\(option) \(text): expected a distance from zero with its unit, such as 400ms or -50ms")
    }
    return Instant(microseconds: isNegative ? -elapsed.microseconds : elapsed.microseconds)
  }
}

extension ComparisonData {
  /// Single runs.
  init(_ compared: ComparedRuns, parameter: String) {
    let accounts = compared.accounts
    let rows = compared.runs.indices.map { index in
      let run = compared.runs[index]
      var row = Row(
        label: compared.labels[index], run: run, facts: compared.wholeFacts[index],
        outcome: run.outcome(compared.facts[index]), remark: compared.remark(on: index),
        divergence: compared.divergence(of: index),
        shared: compared.comparison.sharedMessages(of: index, in: run.timeline))
      (row.lesson, row.account) = (compared.lesson(of: index), accounts[index])
      let lanes = compared.comparison.matching.lanes
      if let lane = compared.comparison.divergences[index]?.lane, lanes.indices.contains(lane) {
        row.divergingNode = lanes[lane][index]
      }
      return row
    }
    // Bars would rank what is not known so well.
    let numbers = compared.numbers.map { Number(name: $0.name, words: $0.words, values: $0.isRough ? [] : $0.values) }
    let told = compared.headlineNumber
    self.init(
      title: compared.headline, subtitle: compared.subtitle, parameter: parameter, rows: rows,
      matching: compared.comparison.matching,
      numbers: numbers.filter { $0.name == told } + compared.findings.map { Number(name: $0.name, words: $0.words) }
        + numbers.filter { $0.name != told }, description: compared.description)
    (method, showsCourses, partByChance) = (compared.method, compared.haveOneCourse, compared.partByChance)
  }

  /// The median run of every case, with the values of all its runs.
  init(
    _ cases: CasesReport, _ reports: [CaseReport], _ medians: [AlignedRun], _ measure: Measure, seeds: Int,
    zero: String?,
    in library: DialectLibrary
  ) {
    var rows = zip(zip(cases.labels, reports), medians).map { pair, run in
      let facts = RunFacts(of: run.timeline, in: library)
      return Row(
        label: pair.0, run: run, facts: facts,
        outcome: run.outcome(facts.since(run.zero)), values: pair.1.statistics.sorted,
        censored: pair.1.statistics.censored,
        remark: cases.remark(measure, pair.1.statistics, failures: pair.1.failures))
    }
    for (row, account) in Caption.accounts(of: medians, rows.map(\.facts)).enumerated() { rows[row].account = account }
    let statistics = reports.map(\.withoutFailures)
    let hasFailures = reports.contains { $0.failures > 0 }
    let hasEndless = rows.contains { $0.censored.contains(Statistics.never) }
    let subtitles = [nil, measure].map {
      cases.subtitle(
        of: rows.map(\.facts), seeds: seeds, zero: zero, hasFailures: hasFailures, hasEndless: hasEndless, unseen: $0)
    }
    self.init(
      title: cases.headline(measure, statistics), subtitle: subtitles[0],
      parameter: cases.parameter,
      measure: measure.title, unit: measure.unit == .time ? .time : .count, rows: rows,
      matching: LaneMatching(of: medians.map(\.timeline)), description: cases.description(measure, statistics))
    subtitleWithoutBars = subtitles[1]
  }

  /// Headline, differences and numbers for a terminal.
  var report: String {
    var lines = [title, method.isEmpty ? subtitle : "\(subtitle) \(method)", ""]
    for row in rows where !row.remark.isEmpty { lines.append("\(row.label): \(row.remark)") }
    for row in rows {
      if let outcome = row.outcome {
        let name = outcome.node.map { row.run.timeline.name($0) + " " } ?? ""
        lines.append("\(row.label): \(name)\(outcome.words)")
      }
    }
    if !numbers.isEmpty { lines.append("") }
    let width = numbers.map(\.name.count).max() ?? 0
    for number in numbers {
      let name = number.name + String(repeating: " ", count: width - number.name.count)
      lines.append("\(name)  \(number.words.joined(separator: "  "))")
    }
    if case let written = authorsWords, !written.isEmpty { lines += [""] + written }
    return lines.joined(separator: "\n") + "\n"
  }
}
