import Foundation
import Testing

/// The title and the notes of a scenario file are in its pictures, or the program says that they are not.
struct AuthorsWordsTests {
  private static func scenario(_ system: String) -> String {
    """
    title: Incident 4711
    protocol: \(system)
    nodes: 5
    duration: 1s
    events: [{at: 400ms, propose: x=1, to: \(system == "raft" ? "leader" : "A")}, {at: 500ms, note: pager}, {at: 600ms, crash: B}]
    """
  }

  private func draw(_ line: String, of system: String) throws -> (scene: String, outcome: Program.Outcome) {
    let folder = try Scratch()
    try folder.write(Self.scenario(system), to: "s.yaml")
    let outcome = try Program.run((line + " -o a.txt").split(separator: " ").map(String.init), in: folder.url)
    let texts = ((try? String(contentsOf: folder.file("a.txt"), encoding: .utf8)) ?? "").split(separator: "\n")
    return (texts.filter { $0.contains("| text ") }.joined(separator: "\n"), outcome)
  }

  @Test func `a note on a node that is left out is counted`() throws {
    let folder = try Scratch()
    try folder.write(Self.scenario("raft").replacing("note: pager", with: "note: pager, of: C"), to: "s.yaml")
    for (nodes, isHidden) in [("A,B", true), ("A,C", false)] {
      let outcome = try Program.run(["run", "s.yaml", "--nodes", nodes, "-o", "a.txt"], in: folder.url)
      #expect(outcome.errors.contains("--nodes leaves out: 1 of") == isHidden)
    }
  }

  @Test(arguments: [
    ("space-time", "raft"), ("log-grid", "raft"), ("state-machine", "raft"), ("quorums", "raft"), ("commands", "raft"),
    ("post-mortem", "raft"), ("convergence", "store"), ("merkle", "store"), ("spread", "store"),
    ("groups", "multi-raft"),
  ])
  func `a figure draws a note or says that it does not, never both`(figure: String, system: String) throws {
    let (scene, outcome) = try draw("run s.yaml --figure \(figure)", of: system)
    #expect(scene.contains("Incident 4711"), "\(outcome.errors)")
    #expect(scene.contains("pager") != outcome.errors.contains("no place for the notes"), "\(outcome.errors)")
  }

  @Test func `convergence draws a note of the command line`() throws {
    let folder = try Scratch()
    _ = try Program.run(
      ["run", "gossip-partition-heal", "--figure", "convergence", "--note", "1s deploy", "-o", "a.txt"], in: folder.url)
    let lines = try String(contentsOf: folder.file("a.txt"), encoding: .utf8).split(separator: "\n")
    #expect(lines.contains { $0.contains("| text ") && $0.contains("deploy") })
  }

  @Test func `titles that cannot name the rows of a comparison are not dropped silently`() throws {
    let folder = try Scratch()
    try folder.write(Self.scenario("raft"), to: "a.yaml")
    for (title, isDropped) in [("4712", false), ("4712, in which the whole rack goes dark", true)] {
      try folder.write(Self.scenario("raft").replacing("4711", with: title), to: "b.yaml")
      let outcome = try Program.run(["compare", "a.yaml", "b.yaml", "-o", "a.txt"], in: folder.url)
      #expect(outcome.errors.contains("use --label") == isDropped)
    }
  }

  @Test func `comparisons and sweeps have the title, and refuse what only a single run can show`() throws {
    let (compared, swept) = ("compare s.yaml --vary preVote=off,on", "sweep s.yaml --seeds 0..<5")
    for line in [compared, swept] {
      #expect(try draw(line, of: "raft").scene.contains("Incident 4711"), "\(line)")
      for option in ["--note=1s", "--clock=utc", "--incident=1", "--item=x"] {
        #expect(try draw("\(line) \(option)", of: "raft").outcome.status == 64, "\(line) \(option)")
      }
    }
    #expect(try draw(compared, of: "raft").outcome.errors.contains("no place for the notes"))
  }
}
