import Foundation
import Testing

/// Options of the commands that draw: the author's notes, incidents, figures, seeds.
struct PictureOptionTests {
  private func drawn(_ arguments: [String], in folder: Scratch) throws -> Program.Outcome {
    try Program.run(arguments + ["-o", "a.svg"], in: folder.url)
  }

  @Test(arguments: [
    ("notes.txt", "# a remark\n\n100ms pager went off\n"), ("notes.txt", "- 100ms: pager went off\n"),
    ("notes.yaml", "- 100ms pager went off\n"), ("notes.yml", "- {at: 100ms, text: pager went off}\n"),
    ("notes.yaml", "100ms: pager went off\n"), ("notes.yaml", "100ms pager went off\n"),
  ])
  func `a note in a file is drawn like one on the command line`(name: String, text: String) throws {
    let folder = try Scratch()
    try folder.write(text, to: name)
    let run = ["run", "raft-election"]
    let typed = try DrawnPicture(run + ["--note", "100ms pager went off"], in: folder)
    let read = try DrawnPicture(run + ["--notes", folder.path(name)], "b.svg", in: folder)
    #expect(try read.member("scene") == typed.member("scene"))
  }

  @Test func `a note without words is refused with its line and its first sixty letters`() throws {
    let folder = try Scratch()
    let sixty = String(repeating: "x", count: 60)
    try folder.write("# a remark\n\n\(sixty)yz\n", to: "notes.txt")
    let outcome = try drawn(["run", "raft-election", "--notes", "notes.txt"], in: folder)
    #expect(outcome.status == 64)
    #expect(outcome.errors == "error: notes.txt:3: '\(sixty)' is not an instant and words, such as '03:25:14 pager'\n")
  }

  @Test func `a note holds no list`() throws {
    let folder = try Scratch()
    try folder.write("- 50ms fine\n- {at: 100ms, text: [a, b]}\n", to: "notes.yaml")
    let outcome = try drawn(["run", "raft-election", "--notes", "notes.yaml"], in: folder)
    #expect(outcome.status == 65 && outcome.errors.contains("notes.yaml:2: found a list or table in a note"))
  }

  @Test(arguments: [("raft-election", 1, "no incident"), ("raft-leader-crash", 2, "one incident")])
  func `who asks for an incident too many is told how many there are`(name: String, number: Int, count: String) throws {
    let outcome = try drawn(["run", name, "--incident", "\(number)"], in: Scratch())
    #expect(outcome.status == 64)
    #expect(outcome.errors == "error: --incident \(number): 'worldline incidents' finds \(count) in this run\n")
  }

  @Test func `a figure that the dialect names is drawn without a remark`() throws {
    let outcome = try drawn(["run", "raft-election", "--figure", "space-time"], in: Scratch())
    #expect(outcome.status == 0 && !outcome.errors.contains("among the figures that fit"))
  }

  @Test func `twelve seeds of one scenario are compared run by run`() throws {
    let outcome = try Program.run(["compare", "raft-election", "--seeds", "1...12"])
    #expect(outcome.status == 0, "\(outcome.errors)")
    for seed in 1...12 { #expect(outcome.output.contains("\nseed \(seed): ")) }
  }

  @Test(arguments: [["-o", "c.svg"], ["--run", "run.jsonl"]])
  func `two pictures are not drawn again into one file, nor from one run`(option: [String]) throws {
    let folder = try Scratch()
    let outcome = try Program.run(["redraw", "a.svg", "b.svg"] + option, in: folder.url)
    #expect(outcome.status == 64 && outcome.errors == "error: -o and --run are for one picture; name one\n")
  }

  @Test(arguments: [
    ("--scale 2 --minutes 25", ""), ("--scale 1", " --scale 1.0"), ("--minutes 5", " --minutes 5"),
    ("--salt pepper", " --salt pepper"),
  ])
  func `the recipe of a sketch has the options that differ from the usual`(options: String, kept: String) throws {
    let folder = try Scratch()
    _ = try drawn(["sketch", "--seed", "1"] + options.split(separator: " ").map(String.init), in: folder)
    #expect(try DrawnPicture(at: folder.file("a.svg")).member("command") == "worldline sketch --seed 1" + kept)
  }

  @Test(arguments: [("Who leads?", "Who leads?"), ("A leads", "A leads."), ("A leads.", "A leads.")])
  func `a caption begins with the headline as one sentence`(title: String, sentence: String) throws {
    let folder = try Scratch()
    try folder.write("```worldline\nscenario: raft-election\nscale: 1\ntitle: \(title)\n```\n", to: "note.md")
    _ = try Program.run(["notes", "note.md"], in: folder.url)
    let note = try String(contentsOf: folder.file("note.md"), encoding: .utf8)
    #expect(note.contains("*\(sentence) Scenario raft-election, seed 7.*"), "\(note)")
  }

  @Test(arguments: [
    ("a [svg] [big]: run raft-election", "list.txt:1: found '[big' in brackets; expected svg or dark"),
    ("a [svg, big]: run raft-election", "list.txt:1: found 'big' in brackets; expected svg or dark"),
    ("a: run x\nA: run x", "list.txt:2: found the name 'A' a second time; expected each name once"),
    ("a [dark]: run x\na-dark: run x", "list.txt:2: found the name 'a-dark' a second time; expected each name once"),
    (".a: run x", "list.txt:1: found the name '.a'; expected letters, digits and hyphens, such as raft-election"),
    ("any 0 runs", "list.txt:1: expected 'name: run SCENARIO …' or 'name: draw TIMELINE …', found 'any 0 runs'"),
    ("## A heading", "list.txt: no line draws a picture; expected 'name: run SCENARIO'"),
  ])
  func `a wrong list of pictures is refused with its place`(list: String, words: String) throws {
    let folder = try Scratch()
    try folder.write(list, to: "list.txt")
    let outcome = try Program.run(["gallery", "list.txt", "-o", "out"], in: folder.url)
    #expect(outcome.status == 65)
    #expect(outcome.errors == "error: \(words)\n")
  }
}
