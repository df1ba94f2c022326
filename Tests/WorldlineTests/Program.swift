import CairoRenderer
import Foundation
import Testing

/// The built `worldline` program, run as a user runs it.
struct Program {
  struct Outcome {
    var status: Int32
    var output: String
    var errors: String
  }

  /// The folder of the package.
  static let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
    .deletingLastPathComponent()

  /// Where the programs of this build lie.
  static let products = URL(filePath: CommandLine.arguments[0]).resolvingSymlinksInPath().deletingLastPathComponent()

  /// What a file below the folder of the package holds; nothing where there is none.
  static func text(of path: String) -> String {
    (try? String(contentsOf: root.appending(path: path), encoding: .utf8)) ?? ""
  }

  /// Other versions of the libraries measure texts otherwise than those of the gallery; the golden scenes still hold the layout.
  static let drawsLikeTheGallery = text(of: "output/README.md").contains("\nDrawn with \(Renderer.libraries), text in ")

  /// The names of the built-in scenarios.
  static func scenarios() throws -> [String] {
    let lines = try run(["list"]).output.split(separator: "\n", omittingEmptySubsequences: false)
    return lines.dropFirst().prefix { !$0.isEmpty }.compactMap { $0.split(separator: " ").first.map(String.init) }
  }

  /// A number that the environment sets for longer runs.
  static func number(_ variable: String, otherwise: Int) -> Int {
    ProcessInfo.processInfo.environment[variable].flatMap { Int($0) } ?? otherwise
  }

  /// Runs `worldline`, or another `program` of this build, with `arguments` in `folder`, by default the package's.
  static func run(
    _ arguments: [String], in folder: URL = root, input: String? = nil, program: String = "worldline"
  ) throws -> Outcome {
    let process = Process()
    process.executableURL = products.appending(path: program)
    process.arguments = arguments
    process.currentDirectoryURL = folder
    let files = try Scratch()
    let (output, errors) = (files.file("output"), files.file("errors"))
    for file in [output, errors] { try Data().write(to: file) }
    process.standardOutput = try FileHandle(forWritingTo: output)
    process.standardError = try FileHandle(forWritingTo: errors)
    if let input {
      try Data(input.utf8).write(to: files.file("input"))
      process.standardInput = try FileHandle(forReadingFrom: files.file("input"))
    } else {
      process.standardInput = FileHandle.nullDevice
    }
    try process.run()
    process.waitUntilExit()
    return Outcome(
      status: process.terminationStatus, output: String(decoding: try Data(contentsOf: output), as: UTF8.self),
      errors: String(decoding: try Data(contentsOf: errors), as: UTF8.self))
  }
}

/// A line of a shell, for limits and redirections.
enum Shell {
  /// Whether there is such a command.
  static func has(_ command: String) -> Bool {
    (try? run("command -v \(command)", in: Program.root).status) == 0
  }

  static func run(_ line: String, in folder: URL) throws -> Program.Outcome {
    let files = try Scratch()
    let process = Process()
    process.executableURL = URL(filePath: "/bin/sh")
    process.arguments = ["-c", "{ \(line)\n} >'\(files.path("output"))' 2>'\(files.path("errors"))' </dev/null"]
    process.currentDirectoryURL = folder
    try process.run()
    process.waitUntilExit()
    func text(_ name: String) throws -> String {
      String(decoding: try Data(contentsOf: files.file(name)), as: UTF8.self)
    }
    return Program.Outcome(
      status: process.terminationReason == .exit ? process.terminationStatus : 128 + process.terminationStatus,
      output: try text("output"), errors: try text("errors"))
  }
}

/// A folder that is gone when the test ends.
final class Scratch {
  let url: URL

  init() throws {
    url = FileManager.default.temporaryDirectory.appending(path: "worldline-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
  }

  deinit { try? FileManager.default.removeItem(at: url) }

  /// Copies a file or a folder, with the files themselves in place of links to them.
  static func copy(_ source: URL, to target: URL) throws {
    let outcome = try Shell.run("cp -RL '\(source.path)' '\(target.path)'", in: Program.root)
    guard outcome.status == 0 else { throw CocoaError(.fileWriteUnknown, userInfo: ["errors": outcome.errors]) }
  }

  func file(_ name: String) -> URL { url.appending(path: name) }
  func path(_ name: String) -> String { file(name).path }

  @discardableResult
  func write(_ text: String, to name: String) throws -> String {
    try Data(text.utf8).write(to: file(name))
    return path(name)
  }

  /// The names of the files in it, sorted.
  var names: [String] { ((try? FileManager.default.contentsOfDirectory(atPath: url.path)) ?? []).sorted() }
}
