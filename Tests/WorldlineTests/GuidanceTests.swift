import Foundation
import Testing

/// What somebody is told who does not know the names yet: lists, copies, nearest words and completions.
struct GuidanceTests {
  private func run(_ line: String, in folder: URL = Program.root) throws -> Program.Outcome {
    try Program.run(line.split(separator: " ").map(String.init), in: folder)
  }

  private func names(_ kind: String) throws -> [String] {
    try run("list \(kind)").output.split(separator: "\n").dropFirst().map { String($0.split(separator: " ")[0]) }
  }

  @Test(arguments: [
    ("rnu", "'run'"), ("help rnu", "'run'"), ("run raft", "'raft-election'"), ("run raft-swram", "'raft-swarm'"),
    ("describe raft-electon", "'raft-election'"), ("import ectd examples/etcd/3n-leader-kill", "'etcd'"),
    ("run raft-election -o x.pgn", ".png"), ("list setings", "'settings'"), ("show drak", "dark"),
    ("run raft-election --nodse A", "'--nodes'"),
  ])
  func `a mistyped word is told the nearest one, in the one style of errors`(line: String, meant: String) throws {
    let outcome = try run(line)
    #expect(outcome.status >= 64 && outcome.errors.prefixMatch(of: /error: [^A-Z]/) != nil, "\(outcome.errors)")
    #expect(outcome.errors.contains("id you mean \(meant)?"), "\(outcome.errors)")
  }

  @Test func `every dialect that is listed is described, and can be copied and used`() throws {
    let folder = try Scratch()
    #expect(try run("list dialects").output.split(separator: "\n").allSatisfy { $0.split(separator: " ").count > 1 })
    for name in try names("dialects") {
      try folder.write(run("show \(name) --dialect").output, to: "mine.yaml")
      let outcome = try run("check --dialect mine.yaml", in: folder.url)
      #expect(outcome.status == 0, "\(name): \(outcome.errors)")
    }
    #expect(try run("show pbft").errors.contains("--dialect prints the dialect"))
  }

  @Test func `the settings of a protocol are those that its runs take`() throws {
    let listed = try run("list settings raft").output.split(separator: "\n").dropFirst().map {
      $0.split(separator: " ")[1]
    }
    let known = try run("run raft-election --set unheard=1").errors.split(separator: "known are ").last ?? ""
    #expect(listed == known.dropLast().split(separator: ", "))
  }

  @Test(
    .enabled(if: Shell.has("bash"), "there is no bash"),
    arguments: [
      ("catch raft-sw", "raft-swarm"), ("import et", "etcd"), ("describe raft-lo", "raft-lost-vote"),
      ("draw examples/et", "examples/etcd"), ("run raft-election --set nod", "nodes="),
      ("run raft-election --set flaws=vo", "flaws=votesTwice"),
    ])
  func `bash completes names, settings and files`(line: String, offer: String) throws {
    let script = """
      source <(worldline --generate-completion-script bash)
      COMP_WORDS=(worldline \(line)) COMP_LINE="worldline \(line)"
      COMP_CWORD=$((${#COMP_WORDS[@]} - 1)) COMP_POINT=${#COMP_LINE}
      _worldline worldline "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD - 1]}"
      printf "%s\\n" "${COMPREPLY[@]}"
      """
    let outcome = try Shell.run("PATH='\(Program.products.path)':$PATH bash -c '\(script)'", in: Program.root)
    #expect(outcome.output.split(separator: "\n").contains(offer[...]), "\(outcome.output)\(outcome.errors)")
  }

  @Test func `one picture without a recipe does not keep the others from being checked`() throws {
    let folder = try Scratch()
    _ = try run("run raft-election -o b.svg", in: folder.url)
    try folder.write("no picture", to: "a.png")
    let outcome = try run("redraw --check a.png b.svg", in: folder.url)
    #expect(outcome.status == 65 && outcome.errors.contains("error: a.png") && outcome.errors.contains("b.svg: "))
  }
}
