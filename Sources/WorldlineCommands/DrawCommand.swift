import ArgumentParser
import Notes

struct DrawCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "draw",
    abstract: "Draw a timeline.",
    discussion: """
      Examples:
        worldline draw run.jsonl -o run.png
        worldline draw run.jsonl --from 400ms --to 1s --nodes A,B -o part.svg
        worldline draw cluster.jsonl --around election --theme print -o election.pdf
        worldline draw logs/ --figure post-mortem --clock utc -o outage.png
      """.reflowed)

  @Argument(help: TimelineInput.help, completion: .scenario)
  var timeline: [String]

  @OptionGroup var picture: PictureArguments

  @OptionGroup(title: "Options for logs") var importing: ImportArguments

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      guard !picture.output.isEmpty else { throw Failure(.usage, "say where to draw: -o picture.png, .svg or .pdf") }
      try picture.checkOutput()
      try drawing().write(to: picture.output)
    }
  }
}

extension DrawCommand: DrawingCommand {
  static var noteVerb: BlockVocabulary.Verb { noteVerb(keys: ["file", "draw"], options: ImportArguments.noteOptions) }

  /// The files of the options for logs stand last.
  var inputs: [String] {
    get { timeline + importing.files }
    set {
      let count = importing.files.count
      (timeline, importing.files) = (newValue.dropLast(count), newValue.suffix(count))
    }
  }

  func arguments(naming inputs: [String]) -> [String] {
    var named = self
    named.inputs = inputs
    return ["draw"] + named.timeline + named.importing.words() + picture.words
  }

  func illustration() throws -> Illustration {
    let fonts = LoadingFonts.next(strict: picture.strictFonts)
    let (timeline, log) = try TimelineInput.read(timeline, importing, isRecorded: true)
    return try picture.illustration(of: timeline, from: log, fonts)
  }
}
