import Foundation
import Testing

/// What commands say beside their results, and how.
struct ConsoleTests {
  /// The output of a line of a shell as a terminal gets it; nil where `script` cannot make one.
  private func terminal(_ line: String) throws -> String? {
    guard Shell.has("script") else { return nil }
    let command = "script -qec '\(line)' /dev/null"
    let outcome = try Shell.run(command, in: Program.root)
    return outcome.errors.contains("invalid option") ? nil : outcome.output
  }

  @Test func `a broken rule is red on a terminal, and plain wherever somebody asks for that`() throws {
    let scratch = try Scratch()
    let run = scratch.path("run.jsonl")
    let made = try Program.run(["run", "raft-figure-8", "--set", "flaws=commitsOldTerms", "--timeline", run])
    // The run breaks a rule, as it is meant to.
    #expect(made.status == 1, "\(made.errors)")
    let program = Program.products.appending(path: "worldline").path
    #expect(!(try Program.run(["check", run]).output.contains("\u{1B}")))
    guard let shown = try terminal("env -u NO_COLOR TERM=xterm \(program) check \(run)") else { return }
    #expect(
      shown.contains("\u{1B}[31mFAIL\u{1B}[0m") && shown.contains("\u{1B}[32mok\u{1B}[0m"), "\(shown.debugDescription)")
    #expect(try terminal("TERM=xterm NO_COLOR=1 \(program) check \(run)")?.contains("\u{1B}[3") == false)
    #expect(try terminal("TERM=dumb \(program) check \(run)")?.contains("\u{1B}[3") == false)
  }

  @Test func `without the folder proc, a command fails and says what it needs`() throws {
    let hidden = "unshare -rm sh -c 'mount -t tmpfs none /proc && exec \"$0\" list'"
    guard try Shell.run("\(hidden) true", in: Program.root).status == 0 else {
      print("skipped: /proc cannot be hidden")
      return
    }
    let outcome = try Shell.run("\(hidden) \(Program.products.appending(path: "worldline").path)", in: Program.root)
    #expect(outcome.status == 64 && outcome.output.isEmpty)
    #expect(outcome.errors.contains("mount -t proc proc /proc"))
  }

  @Test func `only a terminal is told what takes so long`() throws {
    let scratch = try Scratch()
    let run = scratch.path("run.jsonl")
    _ = try Program.run(["run", "raft-election", "--timeline", run])
    #expect(!(try Program.run(["describe", run]).errors.contains("reading")))
    let program = Program.products.appending(path: "worldline").path
    guard let shown = try terminal("TERM=xterm \(program) describe \(run)") else { return }
    #expect(shown.contains("reading \(run) …"))
  }

  @Test func `every command is quiet or verbose when asked`() throws {
    let scratch = try Scratch()
    let commands = [
      ["run", "raft-lost-vote", "-o", scratch.path("run.svg")],
      ["draw", "raft-lost-vote", "-o", scratch.path("draw.svg")],
      ["import", "etcd", "examples/etcd/3n-leader-kill", "-o", scratch.path("etcd.jsonl")],
      ["sweep", "raft-election", "--seeds", "0..<5", "-o", scratch.path("rows.csv")],
    ]
    for command in commands {
      let quiet = try Program.run(command + ["--quiet"])
      #expect(quiet.status == 0 && quiet.errors.isEmpty, "\(command): \(quiet.errors)")
      let verbose = try Program.run(command + ["--verbose"])
      #expect(verbose.status == 0 && verbose.errors.contains("writing "), "\(command): \(verbose.errors)")
    }
    // Errors are said all the same.
    #expect(try Program.run(["describe", "no-such-file", "--quiet"]).errors.contains("no such file"))
    for line in try Program.run(["--help"]).output.split(separator: "\n").drop(while: { $0 != "SUBCOMMANDS:" })
      .dropFirst()
    {
      if line.contains("See ") { break }
      guard line.hasPrefix("  "), let verb = line.split(separator: " ").first, !line.hasPrefix("   ") else { continue }
      let help = try Program.run([String(verb), "--help"]).output
      #expect(help.contains("--verbose"), "\(verb)")
      // Commands can be copied as they stand: none is broken over two lines, and no shell reads a redirection in one.
      let examples = help.split(separator: "\n", omittingEmptySubsequences: false).drop { $0 != "Examples:" }
        .dropFirst()
        .prefix { !$0.isEmpty }
      for example in examples { #expect(example.hasPrefix("  worldline "), "\(verb): \(example)") }
      for example in examples where example.contains("..<") { #expect(example.contains("'"), "\(example)") }
    }
  }
}
