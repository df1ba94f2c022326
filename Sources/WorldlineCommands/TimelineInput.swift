import ArgumentParser
import Dialects
import Imports
import Notes
import Scenarios
import Timelines

/// Reads what a command was given: a timeline file, "-", logs or a folder of logs, or the name of a built-in scenario.
enum TimelineInput {
  /// For the argument of every command that takes all of these.
  static let help: ArgumentHelp = """
    A timeline file, or - for standard input; or one of each host; or the log files of a cluster, or a folder of them; \
    or a scenario, built in or a file.
    """

  /// Reads one run from one file or several: the logs of its nodes, NODE=FILE pairs among them, or a timeline of every host. Beside
  /// it what the logs say.
  /// - Parameters:
  ///   - names: At least one.
  ///   - importing: Nil for a command without such options.
  ///   - isRecorded: A recipe will name the files.
  static func read(_ names: [String], _ importing: ImportArguments? = nil, isRecorded: Bool = false) throws -> (
    timeline: Timeline, log: LogText?
  ) {
    let importing = try importing ?? .none
    // Whoever brings a mapping brings logs that no importer knows.
    let areLogs =
      names.allSatisfy { LogFiles.isMeant(by: $0) || LogFiles.isPair($0) }
      || importing.mapping != nil && !names.contains(where: LogFiles.isTimeline) || LogFiles.areKnown(names)
    guard areLogs || names.count > 1 else {
      try importing.requireNone(for: names[0])
      return (try read(names[0], isRecorded: isRecorded), nil)
    }
    do {
      guard areLogs else { return (try merge(names, importing), nil) }
      let (result, files) = try importing.read(logs: names)
      return (timeline(of: result), try LogText(files, of: result.timeline))
    } catch {
      throw Failure(importing: error)
    }
  }

  private static func merge(_ names: [String], _ importing: ImportArguments) throws -> Timeline {
    let files = try names.map { ImportFile(name: $0, bytes: try TimelineFile.lines(of: $0)) }
    if files.contains(where: Importer.isImport) { return timeline(of: try importing.merge(imports: files)) }
    try importing.requireNone(for: names[0])
    return try TimelineMerger.merge(files)
  }

  /// Says on the way what is amiss with the logs.
  private static func timeline(of result: ImportResult) -> Timeline {
    for finding in result.report.reservations { Console.note("\(finding.severity.rawValue): \(finding.text)") }
    return result.timeline
  }

  static func read(_ name: String, isRecorded: Bool = false) throws -> Timeline {
    if name != "-", !Files.exists(name), let scenario = try? ScenarioCatalog.scenario(named: name) {
      return try scenario.run()
    }
    guard name == "-" || Files.exists(name) else {
      let hint = ScenarioCatalog.suggestion(for: name).map { "did you mean '\($0)'?" }
      throw Failure(
        .badInput,
        "\(name): no such file, and no scenario of that name; \(hint ?? "'worldline list' shows the scenarios")")
    }
    if name.hasSuffix(".yaml") || name.hasSuffix(".yml") {
      do { return try ScenarioInput.read(name).run() } catch let error as ScenarioError {
        throw Failure(.badInput, "\(name): \(error.description)")
      }
    }
    if LogFiles.isMeant(by: name) || LogFiles.areKnown([name]) { return try read([name]).timeline }
    let file = name == "-" ? "standard input" : name
    let timeline = try Progress.during("reading \(name)") {
      try TimelineFile.read(name, named: file, isRecorded: isRecorded)
    }
    try checkClock(of: timeline, in: file)
    try checkDialects(of: timeline.header, in: file)
    return timeline
  }

  /// Unix times make a run of half a century in which nothing happens but at its end.
  private static func checkClock(of timeline: Timeline, in file: String) throws {
    let decade = Instant.seconds(10 * 365 * 24 * 3_600)
    guard let first = timeline.events.first?.time, let last = timeline.events.last?.time else { return }
    if last <= decade {
      // A unit that does not fit makes days of them.
      if first > .seconds(24 * 3_600), (last - first).microseconds < first.microseconds / 100 {
        Console.note(
          "note: the first event of \(file) is \(first) after the start of the run; if its times are those of a clock, subtract "
            + "the first from all, and tell it as 'origin' in the first line")
      }
      return
    }
    guard first > decade else {
      throw Failure(
        .badInput,
        "\(file): the last event is \(last) after the first; expected a run (does the 'unit' of the first line fit its times?)"
      )
    }
    throw Failure(
      .badInput,
      "\(file): the first event is \(first) after the start, which looks like wall-clock time; times count from the start of "
        + "the run: subtract that of the first event from all, and tell it as 'origin' in the first line")
  }

  /// A dialect that the header carries is told what is wrong with it, before it is passed over for another one; a name that
  /// nobody knows is noted.
  private static func checkDialects(of header: Header, in file: String) throws {
    for case .named(let name) in header.dialects where DialectLibrary.known.dialect(named: name) == nil {
      let told = Reach.current.isTyped ? name : String(name.prefix { $0.isPartOfName }.prefix(12))
      Console.note("note: \(file) is in the dialect \(told), which is not known here; --dialect FILE tells it")
    }
    do throws(DialectError) {
      _ = try DialectLibrary.known.dialects(carriedBy: header, file: file, catalogs: DialectArgument.catalogs)
    } catch {
      throw Failure(reading: error.description)
    }
  }
}
