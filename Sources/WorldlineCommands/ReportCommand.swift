import ArgumentParser
import Facts
import Imports
import Telling
import Timelines

struct ReportCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "report",
    abstract: "Write a page about an outage, to paste into a post-mortem.",
    discussion: """
      Examples:
        worldline report n1.log n2.log n3.log -o outage.md
        worldline report logs/ --incident 2 --clock Europe/Berlin -o outage.md

      The page is Markdown: a picture, numbers, what happened with the lines of the logs that say so, what is concluded and from
      what, and what the logs do not tell. The picture is written beside it.
      """.reflowed)

  @OptionGroup var logs: LogArguments

  @Option(
    name: [.short, .customLong("output")], help: "Where to write the page, such as outage.md; - is standard output.")
  var output: String

  @Option(help: "Only the incident of this number in 'worldline incidents'.")
  var incident: Int?

  @Option(help: "The picture's theme: light, dark or print, or a theme file (.yaml).", completion: .names(.themes))
  var theme: String = "light"

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      try Files.requireWritable(output)
      let (whole, log) = try logs.read()
      let part =
        try incident.map { try PictureArguments.window(ofIncident: $0, in: whole) } ?? whole.underInquiry
      let facts = part.map { whole.seen(from: $0.from, to: $0.to) } ?? whole
      if incident == nil, let part { PictureArguments.reportNotes(of: whole, outside: part) }
      var page = IncidentPage(of: facts.withShortNames()) { log?[$0] }
      page.otherFaults = whole.faults.count - facts.faults.count
      let title = PictureArguments.authorsTitle(of: facts.header)
      guard output != "-" else { return try Console.output(page.text(title: title)) }
      let stem = output.hasSuffix(".md") ? String(output.dropLast(3)) : output
      try drawing(of: facts, from: log, to: stem + ".png")
      let name = stem.split(separator: "/").last.map(String.init) ?? stem
      try Files.write(Array(page.text(picture: name + ".png", title: title).utf8), to: Files.target(of: output))
    }
  }

  private func drawing(of facts: RunFacts, from log: LogText?, to path: String) throws {
    var words = ["--figure", "post-mortem", "--theme", theme, "--clock", logs.clock, "--palette", "-o", path]
    // Without an incident the figure finds the same part by itself.
    if incident != nil, facts.begin > .zero { words += ["--from", "\(facts.begin.microseconds)us"] }
    if incident != nil, facts.end < facts.header.end { words += ["--to", "\(facts.end.microseconds)us"] }
    if let dialect = logs.spoken.dialect { words += ["--dialect", dialect] }
    let command = try DrawCommand.parse(logs.inputs + logs.importing.words() + words)
    let fonts = LoadingFonts.next(strict: command.picture.strictFonts)
    let drawn = try command.picture.illustration(of: facts.timeline, from: log, fonts)
    // A pipe can be read only once, and a pair names no file.
    let isRecorded = logs.inputs.allSatisfy { $0 != "-" && !LogFiles.isPair($0) }
    try (isRecorded ? command.signed(drawn) : drawn).write(to: [path])
  }
}
