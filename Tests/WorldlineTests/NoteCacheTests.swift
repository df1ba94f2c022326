import Foundation
import Testing

/// What `notes` remembers saves runs, and never hides a change. Neither do threads change anything.
struct NoteCacheTests {
  private let folder: Scratch
  private static let scenario = "protocol: raft\nnodes: 3\nduration: 400ms\n"
  private static let number = "It ends at <!-- worldline: end of mine.yaml -->?<!-- / -->.\n"

  init() throws {
    folder = try Scratch()
    try folder.write(Self.scenario, to: "mine.yaml")
  }

  @discardableResult
  private func run(_ words: String, cache: String = "cache", status: Int32 = 0) throws -> String {
    let program = Program.products.appending(path: "worldline").path
    let outcome = try Shell.run("WORLDLINE_CACHE='\(cache)' '\(program)' \(words)", in: folder.url)
    #expect(outcome.status == status, "\(words): \(outcome.errors)")
    return outcome.errors
  }

  private func text(_ name: String) throws -> String { try String(contentsOf: folder.file(name), encoding: .utf8) }

  private func change(_ name: String, _ old: String, _ new: String) throws {
    try #require(text(name).contains(old))
    try folder.write(text(name).replacing(old, with: new), to: name)
  }

  @Test func `what is unchanged is neither run nor read again, also in a check`() throws {
    try run("run mine.yaml --timeline run.jsonl")
    try folder.write(
      "```worldline\nscenario: mine.yaml\n```\n\nAt <!-- worldline: end of run.jsonl -->?<!-- / -->.\n", to: "n.md")
    func works(_ flags: String, cache: String = "cache") throws -> [Bool] {
      let said = try run("notes n.md --verbose " + flags, cache: cache)
      return [said.contains("simulating mine"), said.contains("reading ")]
    }
    #expect(try works("") == [true, true])
    #expect(try works("") == [false, false] && works("--check") == [false, false])
    #expect(try works("--check --all") == [true, true] && works("--check", cache: "") == [true, true])
    // One that is damaged is not believed, and one that cannot be written is no error.
    try change("cache/notes", " 400 ms", " 900 ms")
    #expect(try works("--check") == [true, true] && works("--check") == [false, false])
    #expect(try works("--check", cache: "n.md/cache") == [true, true])
  }

  @Test(arguments: [
    ("mine.yaml", "400ms", "500ms", "is 500 ms, the note says 400 ms"),
    ("mine.yaml", "nodes: 3", "nodes: 5", "n.mine.svg is stale"),
    ("n.md", "-->400 ms<", "-->1 ms<", "is 400 ms, the note says 1 ms"),
    ("n.md", "end of mine.yaml", "end of mine.yaml with duration=1s", "is 1 s, the note says"),
    ("n.md", "format: svg", "format: svg\nseed: 9", "n.mine.svg is stale"),
    ("pictures/n.mine.svg", "</svg>", "<g/></svg>", "was changed after"),
  ])
  func `a change is found although the cache is warm`(file: String, old: String, new: String, words: String) throws {
    try folder.write("```worldline\nscenario: mine.yaml\nformat: svg\n```\n\n" + Self.number, to: "n.md")
    try run("notes n.md")
    try run("notes n.md --check")
    try change(file, old, new)
    for _ in 0..<2 { #expect(try run("notes n.md --check", status: 1).contains(words)) }
  }

  @Test func `what depends on a file that no recipe names is not remembered`() throws {
    try folder.write(Self.scenario + "network:\n  latency: {file: delays.txt}\n", to: "mine.yaml")
    try folder.write("2ms\n", to: "delays.txt")
    try folder.write(
      "```worldline\nsweep: mine.yaml\nseeds: 0..<3\nmeasure: time-to-first-leader\n```\n\n"
        + Self.number.replacing("end of", with: "time-to-first-leader of"), to: "n.md")
    try run("notes n.md")
    try run("notes n.md --check")
    try change("delays.txt", "2ms", "20ms")
    let said = try run("notes n.md --check", status: 1)
    #expect(said.contains("1 picture, 1 stale; 1 number, 1 stale"), "\(said)")
  }

  @Test func `a gallery is the same on one thread and on four, in whatever time zones`() throws {
    try Scratch.copy(Program.root.appending(path: "examples/etcd/3n-leader-kill"), to: folder.file("logs"))
    let zones = ["Asia/Tokyo", "local", "Europe/Berlin"].filter { $0 == "local" || Shell.has("tzselect") }
    let lines =
      ["## Runs", "a [svg, dark]: run raft-split-vote", "b: sweep mine.yaml --seeds 0..<9", "## Logs"]
      + zones.enumerated().map { "z\($0) [svg]: draw logs --clock \($1)" }
    try folder.write(lines.map { $0.hasPrefix("#") ? $0 : $0 + " --scale 1" }.joined(separator: "\n"), to: "list.txt")
    for threads in [1, 4] { try run("gallery list.txt -o \(threads) --threads \(threads)") }
    #expect(try Shell.run("diff -r 1 4", in: folder.url).status == 0)
  }

  @Test func `of several mistakes the first is told, however soon the others are found`() throws {
    let slow = "```worldline\nsweep: raft-election\nseeds: 0..<200\nscale: 9000\n```\n"
    try folder.write(slow + "```worldline\nscenario: raft-electoin\n```\n", to: "n.md")
    #expect(try run("notes n.md --threads 2", status: 65).contains("n.md:1: "))
  }
}
