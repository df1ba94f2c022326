import Foundation
import Simulator
import Testing

/// A program that is stopped at any moment leaves each file whole, as it was or as it will be, and nothing else for long.
struct StoppedProgramTests {
  private static let commands = [
    "run raft-election -o a.png -o b.svg --timeline c.jsonl", "draw run.jsonl -o a.pdf -o a.png",
    "import logs -o a.jsonl", "sweep raft-election --seeds 0..<40 -o rows.csv",
    "sweep raft-election --seeds 0..<40 -o a.png", "compare raft-election raft-wan -o a.svg",
    "catch raft-swarm --set flaws=votesTwice --seeds 0..<40 -o a.svg", "redraw old.png", "sketch --seed 3 -o a.png",
    "notes note.md", "gallery list.txt -o pictures",
  ]

  private struct Files: Equatable {
    var contents: [String: Data] = [:]

    init(below folder: URL) throws {
      for path in try FileManager.default.subpathsOfDirectory(atPath: folder.path) where !path.hasPrefix("logs") {
        contents[path] = try? Data(contentsOf: folder.appending(path: path))
      }
    }

    var unfinished: [String] { contents.keys.filter { $0.contains(".worldline-unfinished-") } }
  }

  private static func prepared() throws -> Scratch {
    let folder = try Scratch()
    try FileManager.default.copyItem(
      at: Program.root.appending(path: "examples/etcd/3n-leader-kill"), to: folder.file("logs"))
    try folder.write("```worldline\nscenario: raft-election\n```\nEnd.\n", to: "note.md")
    try folder.write("one: run raft-election\ntwo: run raft-split-vote\n", to: "list.txt")
    for command in ["run raft-election --timeline run.jsonl", "run raft-election -o old.png --width 600"] {
      #expect(try Program.run(command.split(separator: " ").map(String.init), in: folder.url).status == 0)
    }
    // What a picture shows that is drawn anew.
    try folder.write("old", to: "a.png")
    return folder
  }

  /// A sweep writes its rows as they come, and goes on where it was stopped.
  private static func lines(_ content: Data?) -> Set<Data> {
    Set((content ?? Data()).split(separator: 10).map { Data($0) })
  }

  /// WORLDLINE_KILLS=100 stops each command that often instead of six times.
  @Test(arguments: commands)
  func `a program that is stopped leaves each file whole`(command: String) throws {
    let arguments = command.split(separator: " ").map(String.init)
    let undisturbed = try Self.prepared()
    let before = try Files(below: undisturbed.url)
    let start = ContinuousClock.now
    let outcome = try Program.run(arguments, in: undisturbed.url)
    let length = (ContinuousClock.now - start) / .microseconds(1)
    #expect(outcome.status == 0, "\(outcome.errors)")
    let after = try Files(below: undisturbed.url)
    #expect(after != before || command.hasPrefix("redraw"))

    let folder = try Self.prepared()
    var random = Prng(seed: 1)
    for round in 0..<Program.number("WORLDLINE_KILLS", otherwise: 6) {
      let process = Process()
      process.executableURL = Program.products.appending(path: "worldline")
      process.arguments = arguments
      process.currentDirectoryURL = folder.url
      (process.standardOutput, process.standardError) = (FileHandle.nullDevice, FileHandle.nullDevice)
      try process.run()
      usleep(UInt32(random.draw(below: max(Int(length), 1))))
      let signal = [SIGKILL, SIGTERM, SIGINT][round % 3]
      // The number of a process that has ended may be another's by now.
      if process.isRunning { kill(process.processIdentifier, signal) }
      process.waitUntilExit()
      let found = try Files(below: folder.url)
      if signal != SIGKILL { #expect(found.unfinished.isEmpty, "\(signal) in round \(round)") }
      for (path, content) in found.contents where !found.unfinished.contains(path) {
        let isWhole =
          content == before.contents[path] || content == after.contents[path]
          || path == "rows.csv" && Self.lines(content).isSubset(of: Self.lines(after.contents[path]))
        #expect(isWhole, "\(path) in round \(round)")
      }
    }
    let again = try Program.run(arguments, in: folder.url)
    #expect(again.status == 0, "\(again.status): \(again.errors)")
    #expect(try Files(below: folder.url).contents.keys.sorted() == after.contents.keys.sorted())
  }

  /// A signal stands for an index out of range, which ends the program in the same way.
  @Test func `a program that the language stops says where it was, and leaves no unfinished file`() throws {
    let folder = try Self.prepared()
    let program = Program.products.appending(path: "worldline").path
    let outcome = try Shell.run(
      "'\(program)' sweep raft-election --seeds '0..<1000000' -o rows.csv & sleep 0.5; kill -ILL $!; wait $!",
      in: folder.url)
    #expect(outcome.status == 128 + SIGILL, "\(outcome.errors)")
    #expect(outcome.errors.contains("broke a rule of its own") && outcome.errors.contains("worldline("))
    #expect(try Files(below: folder.url).unfinished.isEmpty)
  }

  /// A limit on the size of files stands for a disk that is full: writes fail in the middle.
  @Test(arguments: commands, [1, 24])
  func `a full disk leaves each file as it was, and is told`(command: String, blocks: Int) throws {
    let folder = try Self.prepared()
    let before = try Files(below: folder.url)
    let program = Program.products.appending(path: "worldline").path
    let words = command.split(separator: " ").map { "'\($0)'" }.joined(separator: " ")
    let outcome = try Shell.run("trap '' XFSZ; ulimit -f \(blocks); exec '\(program)' \(words)", in: folder.url)
    #expect(outcome.status == 73 || outcome.status == 0, "\(outcome.status): \(outcome.errors)")
    let after = try Files(below: folder.url)
    #expect(after.unfinished.isEmpty)
    guard outcome.status != 0 else { return }
    #expect(outcome.errors.contains("cannot write"), "\(outcome.errors)")
    for (path, content) in before.contents { #expect(after.contents[path] == content, "\(path)") }
    // With room again it goes on as if nothing had been.
    #expect(try Program.run(command.split(separator: " ").map(String.init), in: folder.url).status == 0)
  }

  /// Calls that make, fill and name files fail one after the other, as when a disk breaks. WORLDLINE_FAULTS=40 tries the first
  /// 40 of each command instead of every other one of the first ten.
  @Test(.enabled(if: FailingCalls.canBeMade), arguments: commands)
  func `a call that fails leaves each file whole, and is told`(command: String) throws {
    let library = try FailingCalls()
    let program = Program.products.appending(path: "worldline").path
    let words = command.split(separator: " ").map { "'\($0)'" }.joined(separator: " ")
    let undisturbed = try Self.prepared()
    let before = try Files(below: undisturbed.url)
    #expect(try Program.run(command.split(separator: " ").map(String.init), in: undisturbed.url).status == 0)
    let after = try Files(below: undisturbed.url)
    let all = Program.number("WORLDLINE_FAULTS", otherwise: 0)
    var told = 0
    for number in all > 0 ? Array(1...all) : [1, 3, 5, 7, 9] {
      let folder = try Self.prepared()
      let outcome = try Shell.run(
        "export LD_PRELOAD='\(library.path)' FAIL_AT=\(number); exec '\(program)' \(words)", in: folder.url)
      #expect([0, 73].contains(outcome.status), "call \(number): \(outcome.status), \(outcome.errors)")
      if outcome.status == 73 {
        told += 1
        #expect(outcome.errors.contains(/cannot (write|make)/), "call \(number): \(outcome.errors)")
      }
      let found = try Files(below: folder.url)
      #expect(found.unfinished.isEmpty, "call \(number)")
      for (path, content) in found.contents {
        let isWhole =
          content == before.contents[path] || content == after.contents[path]
          || path == "rows.csv" && Self.lines(content).isSubset(of: Self.lines(after.contents[path]))
        #expect(isWhole, "\(path) after call \(number)")
      }
      if outcome.status == 0 { #expect(found.contents.keys.sorted() == after.contents.keys.sorted(), "call \(number)") }
    }
    #expect(told > 0 || after == before)
  }
}

/// A library that lets calls of the system fail, built from `Fixtures/failing-calls.c`.
private struct FailingCalls {
  #if os(Linux)
    static let canBeMade = FileManager.default.isExecutableFile(atPath: "/usr/bin/cc")
  #else
    static let canBeMade = false
  #endif

  private let folder: Scratch
  var path: String { folder.path("failing.so") }

  init() throws {
    folder = try Scratch()
    let source = Program.root.appending(path: "Tests/WorldlineTests/Fixtures/failing-calls.c").path
    let outcome = try Shell.run("cc -shared -fPIC -o '\(folder.path("failing.so"))' '\(source)' -ldl", in: folder.url)
    try #require(outcome.status == 0, "\(outcome.errors)")
  }
}
