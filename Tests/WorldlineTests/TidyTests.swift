import Foundation
import Testing

/// Rules about the sources that no compiler checks.
struct TidyTests {
  /// What each module may import of ours.
  static let arrows: [String: Set<String>] = [
    "Timelines": [],
    "Simulator": ["Timelines"],
    "Protocols": ["Timelines", "Simulator", "Dialects", "CSodium"],
    "StrictYAML": ["Timelines", "CYAML"],
    "Dialects": ["Timelines", "StrictYAML"],
    "Scenarios": ["Timelines", "Simulator", "Protocols", "StrictYAML", "Dialects", "Facts"],
    "Imports": ["Timelines", "StrictYAML", "Dialects", "CDeflate"],
    "Facts": ["Timelines", "Dialects"],
    "Telling": ["Timelines", "Dialects", "Facts"],
    "Checks": ["Timelines", "Dialects", "Facts"],
    "Sweeps": ["Timelines", "Dialects", "Protocols", "Scenarios", "Facts"],
    "Science": ["Timelines", "Simulator", "Protocols", "Scenarios", "Facts", "Telling", "Sweeps"],
    "Notes": ["Timelines", "StrictYAML"],
    "Scenes": [],
    "Diagrams": ["Timelines", "StrictYAML", "Dialects", "Facts", "Telling", "Scenes"],
    "Sketches": ["Scenes"],
    "CairoRenderer": ["Scenes", "CCairo", "CPango", "CDeflate"],
    "CCairo": [], "CPango": [], "CDeflate": [], "CYAML": [], "CSodium": [], "CBacktrace": [],
    // A tool of the build and the plugin that runs it: the program is not made of them.
    "CodeDigest": [], "BuildOrigin": [], "FileEmbedder": [], "EmbedFiles": [],
    "worldline": ["WorldlineCommands"],
    "WorldlineKit": [
      "Timelines", "Simulator", "Dialects", "Protocols", "Scenarios", "Imports", "Facts", "Telling", "Checks", "Scenes",
      "Diagrams", "CairoRenderer",
    ],
    "WorldlineCommands": [
      "Timelines", "Simulator", "Dialects", "Protocols", "Scenarios", "Imports", "Facts", "Telling", "Checks",
      "Sweeps", "Science", "Scenes", "Diagrams", "CairoRenderer", "Sketches", "Notes", "CBacktrace", "StrictYAML",
    ],
  ]

  /// Every Swift file under `folder`, with its text.
  private func swiftFiles(under folder: String) throws -> [(path: String, text: String)] {
    let base = Program.root.appending(path: folder)
    let paths = try FileManager.default.subpathsOfDirectory(atPath: base.path).filter { $0.hasSuffix(".swift") }
      .sorted()
    #expect(!paths.isEmpty)
    return try paths.map { ("\(folder)/\($0)", try String(contentsOf: base.appending(path: $0), encoding: .utf8)) }
  }

  private func imports(in text: String) -> [String] {
    text.split(separator: "\n").compactMap { line in
      let words = line.split(separator: " ")
      guard let place = words.firstIndex(of: "import"), place <= 2, words.count > place + 1 else { return nil }
      let isImport = words[..<place].allSatisfy {
        ["public", "package", "internal", "private", "@testable"].contains($0)
      }
      return isImport ? String(words[place + 1]) : nil
    }
  }

  @Test func `modules import each other along the arrows only`() throws {
    for (path, text) in try swiftFiles(under: "Sources") {
      let module = path.split(separator: "/")[1]
      let allowed = try #require(Self.arrows[String(module)], "\(path): unknown module")
      for name in imports(in: text) where Self.arrows[name] != nil && name != module {
        #expect(allowed.contains(name), "\(path) imports \(name)")
      }
    }
  }

  /// The names of all protocols and of all systems whose logs can be read. The message class "gossip" has the name of one.
  private func namesOfSystems() throws -> [String] {
    let files = try FileManager.default.subpathsOfDirectory(atPath: Program.root.appending(path: "Sources").path)
    let names = files.filter { $0.hasSuffix(".dialect.yaml") || $0.hasPrefix("Imports/Presets/") }.compactMap {
      $0.split(separator: "/").last?.split(separator: ".").first.map(String.init)
    }
    return Set(names).subtracting(["gossip"]).sorted()
  }

  /// Experiments of papers are about protocols, and files of format 1 say by the system's name alone what their texts mean.
  private func isExempt(_ path: String) -> Bool { path.contains("/Science/") || path.contains("/File/Upgrade/") }

  @Test func `what finds, tells and draws knows no protocol and no system by its name`() throws {
    let names = try namesOfSystems()
    #expect(names.contains("raft") && names.contains("two-phase-commit") && names.contains("etcd"))
    // As a word of a text or alone in a literal, and in a question such as `isRaft`.
    let patterns = try names.map { name in
      let camel = name.split(separator: "-").map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
      let word = name == "store" ? #""store""# : #"(?i:\b\#(name.replacing("-", with: "[- ]"))\b)"#
      return (name, String(name.prefix { $0 != "-" }), try Regex(#"\#(word)|is\#(camel)\b"#))
    }
    for module in ["Timelines", "Dialects", "Facts", "Telling", "Checks", "Diagrams", "Sweeps"] {
      for (path, text) in try swiftFiles(under: "Sources/\(module)") where !isExempt(path) {
        for (number, line) in text.split(separator: "\n", omittingEmptySubsequences: false).enumerated() {
          let code = line.firstRange(of: "//").map { line[..<$0.lowerBound] } ?? line
          // Patterns are slow, and nearly every line lacks the letters.
          let letters = code.lowercased()
          for (name, firstWord, pattern) in patterns where strstr(letters, firstWord) != nil && code.contains(pattern) {
            Issue.record("\(path):\(number + 1) knows \(name)")
          }
        }
      }
    }
  }

  @Test func `what tells sees facts and no timeline`() throws {
    for (path, text) in try swiftFiles(under: "Sources/Telling") {
      #expect(!code(of: text).contains(/\b(Timeline|Event)\b/), "\(path)")
    }
  }

  @Test func `what is worded has been claimed, and what is chosen has no words yet`() throws {
    for (path, text) in try swiftFiles(under: "Sources/Telling/Sentences") {
      #expect(!code(of: text).contains(/\b(RunFacts|Episodes|Story)\b/), "\(path) looks beyond its claims")
    }
    for (path, text) in try swiftFiles(under: "Sources/Telling/Choosing") {
      for line in text.split(separator: "\n") where line.contains("\"") && !line.contains("///") {
        // A count says in a word of its own what it counts.
        #expect(line.contains("Count(\""), "\(path): \(line)")
      }
    }
  }

  @Test func `every claim stands in its page`() throws {
    let page = try String(contentsOf: Program.root.appending(path: "docs/claims.md"), encoding: .utf8)
    var kinds: Set<String> = []
    for (_, text) in try swiftFiles(under: "Sources/Facts") {
      for match in text.matches(of: /\bClaim\(\s*"([^"]+)"/) { kinds.insert(String(match.1)) }
    }
    #expect(kinds.count > 40)
    for kind in kinds.sorted() { #expect(page.contains("`\(kind)`"), "\(kind)") }
  }

  @Test func `no clock, no system randomness, no floating time where runs are made`() throws {
    let forbidden = [
      " Date(", "=Date(", "(Date(", "SystemRandomNumberGenerator", ".random(in", ".shuffled()", "Double(", "arc4random",
      "import Foundation",
    ]
    for module in ["Sources/Simulator", "Sources/Protocols"] {
      for (path, text) in try swiftFiles(under: module) {
        for word in forbidden where code(of: text).contains(word) { Issue.record("\(path) uses \(word)") }
      }
    }
  }

  @Test func `library code forces nothing`() throws {
    for (path, text) in try swiftFiles(under: "Sources") {
      for (number, line) in code(of: text).split(separator: "\n", omittingEmptySubsequences: false).enumerated() {
        #expect(!line.contains("try!") && !line.contains("as!"), "\(path):\(number + 1)")
      }
    }
  }

  @Test func `a broken rule is told in release builds`() throws {
    for (path, text) in try swiftFiles(under: "Sources") where !path.contains("Sources/Timelines") {
      // That of the standard library says nothing there.
      guard code(of: text).contains(/\bprecondition(Failure)?\(/) else { continue }
      #expect(text.contains("import Timelines"), "\(path)")
    }
  }

  @Test func `files stay readable`() throws {
    for (path, text) in try swiftFiles(under: "Sources") {
      #expect(text.split(separator: "\n", omittingEmptySubsequences: false).count <= 450, "\(path) is long")
    }
  }

  @Test func `the reference says what the program says`() throws {
    let outcome = try Program.run(["reference", "docs", "--check"])
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test func `every link in the documents resolves`() throws {
    let paths = try FileManager.default.subpathsOfDirectory(atPath: Program.root.path).filter {
      $0.hasSuffix(".md") && !$0.contains(".build") && !$0.hasPrefix("demo") && !$0.hasPrefix("pictures")
    }
    #expect(paths.count > 5)
    for path in paths {
      let file = Program.root.appending(path: path)
      // Code has brackets of its own.
      let text = try String(contentsOf: file, encoding: .utf8).replacing(/(?s)```.*?```/, with: "")
      for match in text.matches(of: /\]\(([^)\s#]+)[^)]*\)/) {
        let target = String(match.1)
        guard !target.hasPrefix("http") else { continue }
        let place = file.deletingLastPathComponent().appending(path: target)
        #expect(FileManager.default.fileExists(atPath: place.path), "\(path) links to \(target)")
      }
    }
  }

  @Test func `the project names no path of one machine`() throws {
    for folder in ["Sources", "Tests", "Benchmarks"] {
      for (path, text) in try swiftFiles(under: folder) where !path.hasSuffix("TidyTests.swift") {
        #expect(!text.contains("/work/") && !text.contains("/root/"), "\(path)")
      }
    }
  }

  /// The text without comments and without the contents of string literals on one line.
  private func code(of text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      var result = ""
      var inString = false
      var previous: Character = " "
      for character in line {
        if character == "\"", previous != "\\" { inString.toggle() }
        if !inString, character == "/", previous == "/" { return String(result.dropLast()) }
        result.append(inString && character != "\"" ? "_" : character)
        previous = character
      }
      return result
    }.joined(separator: "\n")
  }
}
