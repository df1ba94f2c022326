import ArgumentParser
import CairoRenderer
import Diagrams
import Dialects
import Facts
import Imports
import Notes
import Scenarios
import Scenes
import Timelines

/// The options about pictures that every drawing command has.
struct PictureArguments: ParsableArguments {
  @Option(
    name: [.short, .customLong("output")],
    help: "Where to write; the ending chooses: .png, .svg, .pdf, or .txt for the drawing in words. Repeatable.")
  var output: [String] = []

  @Option(help: "The kind of picture; 'worldline list' shows them.", completion: .names(.figures))
  var figure: String?

  @OptionGroup var spoken: DialectArgument

  @Option(help: "light, dark or print, or a theme file (.yaml).", completion: .names(.themes))
  var theme: String = "light"

  @Option(help: "down (time runs down) or right; chosen by the run when absent.")
  var orientation: Direction?

  @Option(help: "Begin at this instant, such as 400ms, or at this time of the day, such as 03:25:14.")
  var from: String?

  @Option(help: "End at this instant.")
  var to: String?

  @Option(help: "The instant that figures of one moment show, such as log-grid.")
  var at: String?

  @Option(help: "The gossip item that the figure 'spread' shows; the one that has most trouble when absent.")
  var item: String?

  @Option(help: "Only these nodes, in this order: A,C.")
  var nodes: String?

  @Option(
    help:
      "Cut to the neighbourhood of an election, crash, cut, leader-loss or commit; crash#2 is the second one. Without a number: the first, of elections the first failover."
  )
  var around: String?

  @Option(help: "Cut to the incident of this number in 'worldline incidents'.")
  var incident: Int?

  @Option(help: "Another run, whose writes the figure post-mortem shows on the same axis: a timeline or logs.")
  var versus: String?

  @Option(
    help:
      "Words of your own at an instant, such as '03:25:14 pager' or '1.2s deploy'; repeatable. Time runs right then.")
  var note: [String] = []

  @Option(help: "A file with such notes: one a line, or a list in YAML.")
  var notes: String?

  @Option(help: "Tell times as utc, local, a time zone such as Europe/Berlin, or run: since the start of the run.")
  var clock: String = "run"

  @Option(help: "Width in pixels at which the picture will be embedded.")
  var width: Double = 700

  @Option(help: "Pixels of a PNG for each of these pixels.")
  var scale: Double = 2

  @Flag(inversion: .prefixedNo, help: "Make PNG files of 256 colours, which are three to four times smaller.")
  var palette = false

  @Option(help: "Replaces the generated headline.")
  var title: String?

  @Option(help: "Replaces the generated subtitle.")
  var subtitle: String?

  @Flag(inversion: .prefixedNo, help: "Print the generated remarks; notes of the run's author stay.")
  var callouts = true

  @Flag(inversion: .prefixedNo, help: "Enlarge the parts of a long run in which most happens.")
  var enlargements = true

  @Flag(
    inversion: .prefixedNo,
    help: "Of many nodes, long runs and logs, draw only the messages that decide; count the rest.")
  var gist = true

  @Option(help: "Write logical clocks where messages leave and arrive, in the figure space-time: lamport or vector.")
  var stamps: LogicalClock?

  @Flag(help: "Fail when the font Inter is not installed, or when no font has some letter, instead of going on.")
  var strictFonts = false

  enum Direction: String, ExpressibleByArgument, CaseIterable { case down, right }
  enum LogicalClock: String, ExpressibleByArgument, CaseIterable { case lamport, vector }
}

extension PictureArguments {
  /// The choices as the figure wants them.
  func options(for timeline: Timeline, _ facts: RunFacts) throws -> FigureOptions {
    var options = try frame()
    options.orientation = orientation.map { $0 == .down ? .down : .right }
    if let around {
      guard incident == nil else {
        throw Failure(.usage, "--around and --incident both choose a time; give one of them")
      }
      let window = try Self.window(around, of: facts)
      (options.from, options.to) = (window.from, window.to)
    }
    if let incident {
      let window = try Self.window(ofIncident: incident, in: facts)
      (options.from, options.to) = (window.from, window.to)
    }
    let wallClock = facts.clock ?? WallClock(of: timeline.header)
    if let from { options.from = try Self.instant(from, "--from", on: wallClock) }
    if let to { options.to = try Self.instant(to, "--to", on: wallClock) }
    if let at { options.at = try Self.instant(at, "--at", on: wallClock) }
    options.title = line(for: Self.authorsTitle(of: timeline.header))
    options.item = item
    if let nodes { options.nodes = try Self.nodes(nodes, of: timeline) }
    options.annotations = try annotations(on: wallClock)
    options.callouts = callouts
    options.enlargements = enlargements
    options.gist = gist
    options.stamps = stamps.map { $0 == .lamport ? .lamport : .vector }
    return options
  }

  /// What stands above the headline: the title of the author, unless `--title` says the same, or asks for none.
  func line(for authorsTitle: String) -> String { title == "" || title == authorsTitle ? "" : authorsTitle }

  /// Empty where nobody has given the run one.
  static func authorsTitle(of header: Header) -> String {
    guard case .simulated(let name, _, _) = header.source else { return header.title }
    return authorsTitle(header.title, ofScenario: name)
  }

  /// A scenario without a title is called as its file, and the title of a built-in one need not hold of other seeds and settings.
  static func authorsTitle(_ title: String, ofScenario name: String) -> String {
    title != name && title != (try? ScenarioCatalog.scenario(named: name))?.title ? title : ""
  }

  /// The first of the given options that only a picture of a single run can follow, but for those that are `allowed`.
  func optionOfSingleRun(but allowed: Set<String> = []) -> String? {
    let given = [
      ("--orientation", orientation != nil), ("--from", from != nil), ("--to", to != nil), ("--at", at != nil),
      ("--item", item != nil), ("--nodes", nodes != nil), ("--around", around != nil), ("--incident", incident != nil),
      ("--versus", versus != nil), ("--note", !note.isEmpty), ("--notes", notes != nil), ("--clock", clock != "run"),
      ("--no-enlargements", !enlargements), ("--stamps", stamps != nil), ("--no-gist", !gist),
    ]
    return given.first { $1 && !allowed.contains($0) }?.0
  }

  /// An incident with what led to it and what came after.
  static func window(ofIncident number: Int, in facts: RunFacts) throws -> Stretch {
    let incidents = facts.incidents
    if incidents.indices.contains(number - 1) { return facts.window(around: incidents[number - 1]) }
    let count =
      incidents.isEmpty ? "no incident" : incidents.count == 1 ? "one incident" : "\(incidents.count) incidents"
    throw Failure(.usage, "--incident \(number): 'worldline incidents' finds \(count) in this run")
  }

  /// The neighbourhood of `crash` or `crash#2`.
  private static func window(_ around: String, of facts: RunFacts) throws -> Stretch {
    let parts = around.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
    let kinds = Landmark.allCases.map(\.rawValue).joined(separator: ", ")
    guard let landmark = Landmark(rawValue: parts[0]), parts.count == 1 || (Int(parts[1]) ?? 0) > 0 else {
      throw Failure(.usage, "--around \(around): expected one of \(kinds), or the second of them as crash#2")
    }
    if let window = facts.window(around: landmark, number: parts.count == 2 ? Int(parts[1]) : nil) { return window }
    let count = facts.count(of: landmark)
    if landmark == .election, count == 0, facts.count(of: .leaderLoss) > 0 {
      throw Failure(.badInput, "--around \(around): this run tells of no votes; try --around leader-loss")
    }
    let has = count == 0 ? "has none" : "has \(count)"
    throw Failure(.badInput, "--around \(around): this run \(has)")
  }

  /// No PNG is larger.
  private static let widest = 16_000.0

  /// What every picture has, whatever it is of: theme, width and its own title.
  func frame(isTelling: Bool = true) throws -> FigureOptions {
    var options = FigureOptions()
    options.theme = try chosenTheme(isTelling: isTelling)
    guard width > 0, width <= Self.widest, scale > 0, scale < 1e6 else {
      throw Failure(.usage, "--width and --scale must be positive numbers, and --width at most \(Int(Self.widest))")
    }
    options.width = width
    options.headline = title?.isolated
    options.subtitle = subtitle?.isolated
    return options
  }

  /// The nodes of "A,C", each named once.
  static func nodes(_ names: String, of timeline: Timeline) throws -> [NodeID] {
    var nodes: [NodeID] = []
    for name in names.split(separator: ",") {
      guard let node = timeline.node(named: String(name)) else {
        throw Failure(
          .usage, "--nodes: the run has no node '\(name)'; its nodes are \(timeline.nodes.joined(separator: ", "))")
      }
      guard !nodes.contains(node) else { throw Failure(.usage, "--nodes: '\(name)' stands there twice") }
      nodes.append(node)
    }
    return nodes
  }

  /// The built-in theme of that name, or the one in that file; a file's weaknesses are told on standard error.
  func chosenTheme(isTelling: Bool = true) throws -> Theme {
    if let theme = Theme.all.first(where: { $0.name == theme }) { return theme }
    guard theme.hasSuffix(".yaml") || theme.hasSuffix(".yml") else {
      let names = Theme.all.map(\.name).joined(separator: ", ")
      throw Failure(.usage, "there is no theme '\(theme)'; the themes are \(names), or a file that ends in .yaml")
    }
    let text = try Files.text(theme)
    do throws(ThemeError) {
      let chosen = try Theme(reading: text, file: theme)
      if isTelling {
        for problem in chosen.problems { Console.note("note: theme \(chosen.name): \(problem)") }
      }
      return chosen
    } catch {
      throw Failure(reading: error.description)
    }
  }

  /// The picture options as they were given, output files left out.
  var words: [String] {
    var words: [String] = []
    func add(_ option: String, _ value: String?, unless standard: String? = nil) {
      guard let value, value != standard else { return }
      // A value that begins like an option has to stand in one word with its own.
      words += value.hasPrefix("-") ? ["\(option)=\(value)"] : [option, value]
    }
    add("--figure", figure)
    add("--dialect", spoken.dialect)
    add("--theme", theme, unless: "light")
    add("--orientation", orientation?.rawValue)
    add("--from", from)
    add("--to", to)
    add("--at", at)
    add("--item", item)
    add("--nodes", nodes)
    add("--around", around)
    add("--incident", incident.map(String.init))
    add("--versus", versus.map(RecordedInput.name(for:)))
    for (_, line) in (try? noteLines()) ?? [] { add("--note", line) }
    add("--clock", clock, unless: "run")
    add("--stamps", stamps?.rawValue)
    add("--width", "\(width)", unless: "700.0")
    add("--scale", "\(scale)", unless: "2.0")
    add("--title", title)
    add("--subtitle", subtitle)
    if palette { words.append("--palette") }
    if !callouts { words.append("--no-callouts") }
    if !enlargements { words.append("--no-enlargements") }
    if !gist { words.append("--no-gist") }
    return words
  }

  /// A distance from the start of the run, or a time of day on its clock.
  static func instant(_ text: String, _ option: String, on clock: WallClock?) throws -> Instant {
    if let time = Clock.timeOfDay(text) {
      guard let clock else {
        throw Failure(
          .usage, "\(option) \(text): the run does not say when it was; give a time since its start, such as 1.2s")
      }
      return Clock.instant(at: time, on: clock)
    }
    guard let elapsed = Elapsed(parsing: text) else {
      throw Failure(
        .usage,
        "\(option) \(text): expected a time with its unit, such as 400ms or 1.2s, or a time of day, such as 03:25:14")
    }
    return Instant(microseconds: elapsed.microseconds)
  }

  /// The picture of the timeline, laid out and not yet drawn, and the name of its figure.
  ///
  /// - Parameter log: What the run was read from, for figures that quote it.
  func scene(
    of timeline: Timeline, from log: LogText? = nil, figure defaultFigure: String? = nil, _ measurer: PangoTextMeasurer
  ) throws -> (scene: Scene, figure: String) {
    let wallClock = try Clock.wallClock(clock, of: timeline.header)
    let facts = RunFacts(of: timeline, in: try spoken.library(for: timeline)).told(on: wallClock)
    let figure = chosenFigure(for: facts, unless: defaultFigure)
    var options = try options(for: timeline, facts)
    guard stamps == nil || figure == "space-time" else {
      throw Failure(.usage, "--stamps is for the figure space-time, not for \(figure); add --figure space-time")
    }
    if let log { options.quote = { log[$0] } }
    if let versus {
      let other = try TimelineInput.read([versus]).timeline
      let name = other.header.title.isEmpty ? RecordedInput.lastComponent(of: versus) : other.header.title
      options.compared = ComparedRun(name: name, facts: RunFacts(of: other, in: try spoken.library(for: other)))
    }
    do {
      if measurer.resolvedFamily != "Inter" {
        Console.note("note: the font Inter is not installed; text is set in \(measurer.resolvedFamily)")
      }
      let scene = try Figure.named(figure).scene(facts, options, measurer)
      try reportMissingGlyphs(measurer)
      reportUndrawnNotes(options.annotations, in: scene)
      if !facts.notes.isEmpty, try !Figure.named(figure).showsNotes {
        Console.note("note: the figure \(figure) has no place for the notes of the run; --figure space-time draws them")
      } else if figure == "post-mortem", options.from == nil, options.to == nil, let troubled = facts.underInquiry {
        Self.reportNotes(of: facts, outside: troubled)
      } else if case let unseen = facts.notes.count(where: {
        $0.at < options.from ?? .zero || $0.at > options.to ?? .never
      }), unseen > 0 {
        Console.note("note: outside the window: \(unseen) of the run’s \(facts.notes.count) notes")
      }
      if !options.nodes.isEmpty, try Figure.named(figure).ignoresNodes {
        Console.note("note: the figure \(figure) has no lanes of nodes, and --nodes leaves nothing out")
      } else if case let hidden = facts.notes.count - facts.told(of: options.nodes).notes.count, hidden > 0 {
        Console.note("note: on nodes that --nodes leaves out: \(hidden) of the run’s \(facts.notes.count) notes")
      }
      return (scene, figure)
    } catch let error as DiagramError {
      throw Failure(.usage, error.description)
    }
  }

  /// The figure that was asked for, or that of the scenario, or the first one that the dialect names. Operations alone would be bare lanes.
  private func chosenFigure(for facts: RunFacts, unless other: String?) -> String {
    let (dialect, events) = (facts.dialect, facts.timeline.events)
    let isOfOperations =
      dialect.figures.contains("operations") && !events.isEmpty && events.allSatisfy { $0.kind == .operation }
    if let figure, !dialect.figures.contains(figure) {
      Console.note("note: the dialect \(dialect.name) does not name \(figure) among the figures that fit")
    }
    return figure ?? other ?? (isOfOperations ? "operations" : dialect.figures.first) ?? "space-time"
  }

  /// Says which text will be drawn as boxes; with strict fonts that is an error.
  private func reportMissingGlyphs(_ measurer: PangoTextMeasurer) throws {
    guard let shortest = measurer.textsWithoutGlyphs.min(by: { $0.count < $1.count }) else { return }
    let words =
      "no installed font has all letters of '\(shortest.prefix(40))', which are drawn as boxes; "
      + "install one that has (Debian: fonts-noto-core, fonts-noto-cjk, fonts-noto-color-emoji)"
    if strictFonts { throw Failure(.badInput, words) }
    Console.note("note: " + words)
  }

  /// Says how many notes lie outside the window, or are not drawn because the figure has no place for them.
  private func reportUndrawnNotes(_ notes: [Annotation], in scene: Scene) {
    let drawn = scene.items.count { $0.tag.kind == .connector && $0.tag.style == "annotation" }
    guard drawn < notes.count else { return }
    Console.note("note: no place in this picture for \(notes.count - drawn) of \(notes.count) notes (--note, --notes)")
  }

  /// For a part of the run that the user has not chosen.
  static func reportNotes(of facts: RunFacts, outside part: Stretch) {
    let count = facts.notes.count { !part.covers($0.at) }
    guard count > 0 else { return }
    Console.note(
      "note: far from all incidents, and left out: \(count) of the run’s \(facts.notes.count) notes; --figure space-time draws them"
    )
  }

  /// The picture of the timeline as a figure of the catalog.
  func illustration(
    of timeline: Timeline, from log: LogText? = nil, figure defaultFigure: String? = nil, _ fonts: LoadingFonts
  ) throws -> Illustration {
    let measurer = try fonts.measurer()
    let (scene, figure) = try scene(of: timeline, from: log, figure: defaultFigure, measurer)
    return Illustration(scene, figure: figure, of: [timeline], measurer, scale: scale, hasPalette: palette)
  }

  /// Refuses what can be known to fail before anything is run.
  func checkOutput() throws {
    for path in output {
      _ = try Illustration.format(of: path)
      try Files.requireWritable(path)
    }
    _ = try frame(isTelling: false)
  }

  /// Refuses choices that no run can have, for commands that draw a single one.
  func checkChoices() throws {
    // Reading all dialects takes longer than most runs.
    if spoken.dialect != nil { _ = try spoken.library() }
    for (text, option) in [(from, "--from"), (to, "--to"), (at, "--at")] {
      if let text, Clock.timeOfDay(text) == nil { _ = try Self.instant(text, option, on: nil) }
    }
    guard let figure else { return }
    do { _ = try Figure.named(figure) } catch { throw Failure(.usage, error.description) }
  }

  /// The options as keys of a block in a note.
  static let noteOptions: [BlockVocabulary.Option] =
    [
      "figure", "dialect", "theme", "orientation", "from", "to", "at", "around", "incident", "versus", "note", "clock",
      "stamps", "width", "scale",
      "title",
      "subtitle",
    ]
    .map {
      BlockVocabulary.Option($0)
    }
    + [
      BlockVocabulary.Option("nodes", .joined), BlockVocabulary.Option("palette", .flag),
      BlockVocabulary.Option("callouts", .flag),
      BlockVocabulary.Option("enlargements", .flag), BlockVocabulary.Option("gist", .flag),
    ]
}
