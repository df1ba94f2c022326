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
  func `every figure has the notes of the run`(figure: String, system: String) throws {
    let (scene, outcome) = try draw("run s.yaml --figure \(figure)", of: system)
    #expect(scene.contains("Incident 4711"), "\(outcome.errors)")
    #expect(scene.contains("pager") && !outcome.errors.contains("no place for the notes"), "\(outcome.errors)")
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
  }

  @Test(arguments: [
    ("", "raft"), (" --form mirror", "raft"), (" --form side-by-side", "raft"), (" --figure log-grid", "raft"),
    (" --figure quorums", "raft"), (" --figure convergence", "store"), (" --figure merkle", "store"),
  ])
  func `every comparison has a note that its runs share, once`(form: String, system: String) throws {
    let (scene, outcome) = try draw("compare s.yaml --seeds 1,2" + form, of: system)
    #expect(scene.ranges(of: "pager").count == 1, "\(outcome.errors)")
  }

  @Test func `a comparison says of which run a note or a title is, and flags the note`() throws {
    let folder = try Scratch()
    try folder.write(Self.scenario("raft").replacing("note: pager", with: "note: pager, of: C"), to: "a.yaml")
    try folder.write(
      Self.scenario("raft").replacing("4711", with: "4712").replacing("pager", with: "mail"), to: "b.yaml")
    _ = try Program.run(
      ["compare", "a.yaml", "b.yaml", "--label", "old", "--label", "new", "-o", "a.txt"], in: folder.url)
    let lines = try String(contentsOf: folder.file("a.txt"), encoding: .utf8).replacing("\u{A0}", with: " ").split(
      separator: "\n")
    for words in ["old · Note on C at 500 ms: “pager”", "new · Note at 500 ms: “mail”", "new · Title: “Incident 4712”"]
    {
      #expect(lines.contains { $0.contains("| text ") && $0.contains(words) }, "\(words)")
    }
    #expect(lines.count { $0.hasPrefix("mark") && $0.contains("note") } == 1)
  }

  @Test func `describe begins with the title`() throws {
    let folder = try Scratch()
    try folder.write(Self.scenario("raft"), to: "s.yaml")
    _ = try Program.run(["run", "s.yaml", "-o", "a.jsonl"], in: folder.url)
    #expect(try Program.run(["describe", "a.jsonl"], in: folder.url).output.hasPrefix("Incident 4711\n"))
  }
}
