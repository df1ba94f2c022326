import ArgumentParser
import CairoRenderer
import Synchronization
import Timelines

/// The command line. It parses, calls the modules and prints; it decides nothing itself.
struct Worldline: ParsableCommand {
  /// The commit that the program was built from, when somebody has told.
  static let commit = Mutex("")

  /// Whether the program has added protocols or figures of its own.
  static let hasExtensions = Mutex(false)

  /// What this program is called where somebody types it: one with a protocol of its own has a name of its own.
  static var program: String {
    CommandLine.arguments.first.flatMap { $0.split(separator: "/").last.map(String.init) } ?? "worldline"
  }

  private static var version: String {
    let commit = commit.withLock { $0 }
    return "\(DrawingCode.release), drawing code \(DrawingCode.digest)\n"
      + (commit.isEmpty ? "" : "commit \(commit)\n") + Renderer.libraries
  }

  static let configuration = CommandConfiguration(
    commandName: "worldline",
    abstract: "Simulates distributed protocols, imports logs of real clusters, and draws what happened.",
    discussion: """
      A run becomes a timeline; a timeline becomes a picture (PNG, SVG, PDF), sentences, or a verdict.

      Examples:
        worldline list
        worldline run raft-split-vote -o split-vote.png
        worldline run raft-leader-crash --seed 11 --set nodes=5 -o crash.svg
        worldline import etcd n1.log n2.log n3.log -o cluster.jsonl
        worldline draw cluster.jsonl --around election --theme dark -o election.png
        worldline describe cluster.jsonl --json

      Exit status: 0 all well, 1 a check failed, 64 wrong usage, 65 bad input, 73 cannot write.
      """.reflowed,
    version: version,
    subcommands: [
      ListCommand.self, ShowCommand.self, RunCommand.self, DrawCommand.self, ImportCommand.self, DescribeCommand.self,
      IncidentsCommand.self, ReportCommand.self, ConvertCommand.self,
      CheckCommand.self,
      LintCommand.self, CompareCommand.self, SweepCommand.self, MergeCommand.self, CatchCommand.self, NotesCommand.self,
      RedrawCommand.self, RecipeCommand.self, SketchCommand.self, ScienceCommand.self, GalleryCommand.self,
      ReferenceCommand.self,
    ])

  /// In place of the parser's own, which prints help and versions without looking whether they arrive.
  static func start(adding extensions: [Extension]) -> Never {
    Console.keepStreams()
    CrashReport.prepare()
    hasExtensions.withLock { $0 = !extensions.isEmpty }
    do {
      for addition in extensions {
        do throws(Failure) { try addition.register() } catch {
          Console.error(error.description)
          throw ExitCode(error.status.rawValue)
        }
      }
      try checkArguments()
      try checkVerb()
      LoadingFonts.begin(for: CommandLine.arguments)
      var command = try parseAsRoot()
      try command.run()
      LoadingFonts.end()
      exit()
    } catch {
      LoadingFonts.end()
      let (text, code) = (fullMessage(for: error), exitCode(for: error))
      guard code == .success else {
        if !text.isEmpty { Console.error(asOurs(text)) }
        exit(withError: code)
      }
      do { try Console.output(text + "\n") } catch { exit(withError: ExitCode(Failure.Status.cannotWrite.rawValue)) }
      exit(withError: code)
    }
  }

  /// An error of the parser in the style of all others: "Error: Unknown option" is "unknown option".
  private static func asOurs(_ message: String) -> String {
    let words = message.trimmingPrefix("Error: ")
    return words.prefix(1).lowercased() + words.dropFirst()
  }

  /// On Linux, Swift finds the arguments by way of /proc. Without it there are none, and any command would print the help and succeed.
  private static func checkArguments() throws {
    guard CommandLine.argc > 0 else {
      throw ValidationError("the arguments cannot be read without /proc; 'mount -t proc proc /proc' provides it")
    }
    for number in 1..<Int(CommandLine.argc) {
      guard let word = CommandLine.unsafeArgv[number], String(validatingCString: word) != nil else {
        let seen = CommandLine.arguments[number].prefix(80)
        throw ValidationError("argument \(number), '\(seen)', is not UTF-8; rename the file that it names")
      }
    }
  }

  /// A mistyped command is told the nearest one; the parser would count its arguments.
  private static func checkVerb() throws {
    let names = configuration.subcommands.map { $0._commandName }
    let words = CommandLine.arguments.dropFirst().drop { $0 == "help" }
    guard let verb = words.first, !verb.hasPrefix("-"), !names.contains(verb) else { return }
    let nearest = nearestWord(to: verb, among: names + ["help"])
    let hint = nearest.map { "did you mean '\($0)'?" } ?? "'\(program) --help' lists them"
    throw ValidationError("there is no command '\(verb)'; \(hint)")
  }

  /// The commands that draw: "run, draw or sweep".
  static var drawingVerbs: String {
    let names = configuration.subcommands.filter { $0 is any DrawingCommand.Type }.map { $0._commandName }
    return names.dropLast().joined(separator: ", ") + " or " + (names.last ?? "")
  }
}
