import Foundation
import Testing

/// Which names mean files, and which files a file may name.
struct NamedFileTests {
  private func folder(with names: [String]) throws -> Scratch {
    let folder = try Scratch()
    for name in names {
      try FileManager.default.createDirectory(at: folder.file(name), withIntermediateDirectories: true)
    }
    return folder
  }

  @Test(arguments: ["mine.yaml", "mine.yml", "./mine", "-"])
  func `a scenario is read from a file by its ending, a slash or a dash`(name: String) throws {
    let (folder, text) = (try Scratch(), "protocol: raft\nnodes: 3\nduration: 10ms\n")
    if name != "-" { try folder.write(text, to: name) }
    let outcome = try Program.run(["run", name], in: folder.url, input: text)
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(arguments: ["../work-too/edges.txt", ".hidden/edges.txt", "open/.edges.txt", "open/edges.txt"])
  func `a scenario reaches what lies openly below its folder, and nothing else`(path: String) throws {
    let folder = try folder(with: ["work/.hidden", "work/open", "work-too"])
    try folder.write("A B\n", to: "work/" + path)
    try folder.write(
      "protocol: gossip\nnodes: [A, B]\nduration: 1s\nsettings: {topology: {file: \(path)}}\n", to: "work/s.yaml")
    let outcome = try Program.run(["run", "s.yaml"], in: folder.file("work"))
    if path == "open/edges.txt" {
      #expect(outcome.status == 0, "\(outcome.errors)")
    } else {
      // The command has no --trust to offer.
      #expect(outcome.status == 65)
      #expect(outcome.errors.hasSuffix("and not be hidden; start in a folder above both\n"), "\(outcome.errors)")
    }
  }

  @Test func `the pictures of a note go into a folder that is a link only when it is trusted`() throws {
    let folder = try folder(with: ["elsewhere"])
    try FileManager.default.createSymbolicLink(atPath: folder.path("pictures"), withDestinationPath: "elsewhere")
    try folder.write(NotesCommandTests.block, to: "note.md")
    let outcome = try Program.run(["notes", "note.md"], in: folder.url)
    #expect(outcome.status == 65 && outcome.errors.contains("note.md: the folder pictures is a link"))
    #expect(try Program.run(["notes", "note.md", "--trust"], in: folder.url).status == 0)
  }

  @Test func `the protocols of a schema are replaced as a whole, with all that is nested in them`() throws {
    func renewed(_ old: String) throws -> String {
      let folder = try Scratch()
      try folder.write(#"{"protocol": {"enum": \#(old), "kept": [1]}}"#, to: "scenario.schema.json")
      _ = try Program.run(["reference", folder.url.path])
      return try String(contentsOf: folder.file("scenario.schema.json"), encoding: .utf8)
    }
    let schema = try renewed(#"["old", {"older": []}]"#)
    #expect(schema.contains(#""raft""#) && !schema.contains(#""old"#) && schema.hasSuffix(#"], "kept": [1]}}"#))
  }
}
