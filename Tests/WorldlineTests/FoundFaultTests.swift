import Foundation
import Testing

/// Faults that users found, as they found them: by a command. The table lies in `Fixtures/found-faults.txt`.
struct FoundFaultTests {
  struct Row: CustomTestStringConvertible {
    /// The kind of the fault, and the arguments of the command.
    var name: String
    var arguments: [String]
    var status: Int32 = 0
    var said: [String] = []
    var unsaid: [String] = []

    var testDescription: String { "\(name) \(arguments.joined(separator: " "))" }
  }

  private static let fixtures = Program.root.appending(path: "Tests/WorldlineTests/Fixtures")

  private static let rows: [Row] = {
    let table = (try? String(contentsOf: fixtures.appending(path: "found-faults.txt"), encoding: .utf8)) ?? ""
    return table.split(separator: "\n").reduce(into: []) { rows, line in
      let rest = String(line.dropFirst(2))
      switch line.first {
      case "#": break
      case "!": rows[rows.count - 1].status = Int32(rest) ?? 0
      case "+": rows[rows.count - 1].said.append(rest)
      case "-": rows[rows.count - 1].unsaid.append(rest)
      default:
        let words = arguments(in: String(line))
        rows.append(Row(name: words[0], arguments: Array(words.dropFirst())))
      }
    }
  }()

  /// The words of a command line, of which some stand in quotation marks; inputs lie beside the table.
  private static func arguments(in line: String) -> [String] {
    line.split(separator: "'", omittingEmptySubsequences: false).enumerated().flatMap { index, part in
      index % 2 == 1 ? [String(part)] : part.split(separator: " ").map(String.init)
    }
  }

  /// Puts what a command reads into a folder: inputs lie beside the table, logs in the package's examples or with other tests.
  private static func gather(_ arguments: [String], in folder: Scratch) throws -> [String] {
    try arguments.map { word in
      let isExample = word.hasPrefix("examples/") || word.hasPrefix("Tests/")
      let input = isExample ? Program.root.appending(path: word) : fixtures.appending(path: "faults/\(word)")
      let name = input.lastPathComponent
      if isExample || word.contains("."), FileManager.default.fileExists(atPath: input.path) {
        try FileManager.default.copyItem(at: input, to: folder.file(name))
        return name
      }
      return word
    }
  }

  @Test func `the table is read`() { #expect(Self.rows.count > 70) }

  @Test(arguments: rows)
  func `a fault that was found does not come back`(row: Row) throws {
    let folder = try Scratch()
    let isPicture = ["run", "draw", "compare"].contains(row.arguments[0])
    let outputs = isPicture ? ["-o", "a.txt", "-o", "a.svg"] : []
    let outcome = try Program.run(Self.gather(row.arguments, in: folder) + outputs, in: folder.url)
    #expect(outcome.status == row.status, "\(outcome.errors)")
    var words = outcome.output + outcome.errors
    if let scene = try? String(contentsOf: folder.file("a.txt"), encoding: .utf8) {
      words += Self.words(in: scene)
      let lint = try Program.run(["lint", "a.svg"], in: folder.url)
      #expect(lint.status == 0, "\(lint.output)\(lint.errors)")
    }
    // Columns and lines are no part of a sentence.
    words = words.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    for sentence in row.said { #expect(words.contains(sentence), "'\(sentence)' is missing in: \(words)") }
    for sentence in row.unsaid { #expect(!words.contains(sentence), "'\(sentence)' is said in: \(words)") }
  }

  /// What a picture says: the texts of its items, in order.
  private static func words(in scene: String) -> String {
    scene.split(separator: "\n").filter { $0.contains(" | text ") }.map { line in
      line.split(separator: "\"", omittingEmptySubsequences: false).enumerated().filter { $0.offset % 2 == 1 }
        .map { String($0.element) }.joined()
    }.joined(separator: " ")
  }
}
