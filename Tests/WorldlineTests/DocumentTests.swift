import Foundation
import Testing

/// The commands that the documents show are run, literally, in an empty folder that has the examples.
struct DocumentTests {
  /// The lines of a document that are indented as code and call the program, without what a shell would do to them.
  private func commands(in document: String) throws -> [[String]] {
    let text = try String(contentsOf: Program.root.appending(path: document), encoding: .utf8)
      .replacing(/(?s)```yaml.*?```/, with: "")
      .replacing("\\\n", with: " ")
    return text.split(separator: "\n").filter { $0.hasPrefix("    ") }.compactMap { line in
      let words = words(line).prefix { $0 != "#" }
      guard words.first == "worldline", !words.contains("|") else { return nil }
      return Array(words.dropFirst())
    }
  }

  /// Splits at blanks outside quotes.
  private func words(_ line: Substring) -> [String] {
    var words: [String] = []
    var word = ""
    var quote: Character?
    for character in line {
      if character == quote {
        quote = nil
      } else if quote == nil, character == "'" || character == "\"" {
        quote = character
      } else if character == " ", quote == nil {
        if !word.isEmpty { words.append(word) }
        word = ""
      } else {
        word.append(character)
      }
    }
    return word.isEmpty ? words : words + [word]
  }

  @Test(arguments: [
    "README.md", "examples/README.md", "examples/scenarios/README.md", "docs/guides/student.md",
    "docs/guides/teacher.md",
    "docs/guides/engineer.md", "docs/guides/operator.md", "docs/clusters.md", "docs/binary-timeline.md",
  ])
  func `every command of a document works`(document: String) throws {
    let folder = try Scratch()
    // No links: what a note names has to lie below the folder that it is drawn from.
    try Scratch.copy(Program.root.appending(path: "examples"), to: folder.file("examples"))
    let commands = try commands(in: document)
    #expect(!commands.isEmpty)
    for command in commands {
      // A sweep of ten thousand runs is for release builds.
      let arguments = command.map { $0 == "0..<10000" ? "0..<20" : $0 }
      // What a shell would write into a file.
      let words = Array(arguments.prefix { $0 != ">" })
      let outcome = try Program.run(words, in: folder.url)
      if words.count + 2 == arguments.count { try folder.write(outcome.output, to: arguments[words.count + 1]) }
      #expect(outcome.status == 0, "worldline \(arguments.joined(separator: " ")): \(outcome.errors)")
    }
  }

  @Test func `the timeline that a guide shows can be read`() throws {
    let text = try String(contentsOf: Program.root.appending(path: "docs/guides/engineer.md"), encoding: .utf8)
    let lines = text.split(separator: "\n").filter { $0.hasPrefix("    {") }.map { $0.dropFirst(4) + "\n" }
    let outcome = try Program.run(["check", "-"], input: lines.joined())
    #expect(lines.count == 3 && outcome.status == 0, "\(outcome.errors)")
  }

  @Test func `a program with a protocol of its own has it in every command`() throws {
    let folder = try Scratch()
    func run(_ words: String) throws -> Program.Outcome {
      try Program.run(words.split(separator: " ").map(String.init), in: folder.url, program: "OwnProtocol")
    }
    let described = try run("run token-ring-loss -o ring.png --timeline ring.jsonl")
    #expect(described.status == 0, "\(described.errors)")
    let report = try run("describe ring.jsonl").output
    #expect(report.contains("turn 14") && report.contains("No holder"), "\(report)")
    #expect(!report.contains("leader") && !report.contains("term 1"), "\(report)")
    #expect(try run("check ring.jsonl").status == 0)
    #expect(try run("list").output.contains("token-ring-loss"))
    // The mistake that is built in is found, and nothing without it.
    let caught = try run("catch token-ring-swarm --set flaws=reusesNumbers --seeds 0..<200 -o caught.png")
    #expect(caught.status == 0 && caught.output.contains("both have turn"), "\(caught.output)\(caught.errors)")
    #expect(try run("catch token-ring-swarm --seeds 0..<200").status == 1)
    for command in [
      "sweep token-ring-loss --seeds 0..<20 --vary patience=60ms,120ms -o rows.csv", "redraw ring.png --check",
      "compare token-ring-loss --vary patience=60ms,120ms -o compared.svg",
      "draw ring.jsonl --figure state-machine -o states.svg", "run token-ring-storm --seed 3 -o storm.svg",
    ] {
      let outcome = try run(command)
      #expect(outcome.status == 0, "\(command): \(outcome.errors)")
    }
    try folder.write("```worldline\nscenario: token-ring-loss\n```\n", to: "note.md")
    #expect(try run("notes note.md").status == 0)
  }

  @Test func `a timeline written by the Python example can be drawn`() throws {
    let python = URL(filePath: "/usr/bin/python3")
    guard FileManager.default.isExecutableFile(atPath: python.path) else {
      print("skipped: there is no /usr/bin/python3")
      return
    }
    let folder = try Scratch()
    let process = Process()
    process.executableURL = python
    process.arguments = [Program.root.appending(path: "examples/write_timeline.py").path]
    try folder.write("", to: "mine.jsonl")
    process.standardOutput = try FileHandle(forWritingTo: folder.file("mine.jsonl"))
    try process.run()
    process.waitUntilExit()
    let outcome = try Program.run(["draw", "mine.jsonl", "-o", "mine.png"], in: folder.url)
    #expect(outcome.status == 0, "\(outcome.errors)")
  }
}
