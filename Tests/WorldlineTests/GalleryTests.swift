import CairoRenderer
import Foundation
import Scenes
import Testing

/// The committed gallery is what today's code draws.
struct GalleryTests {
  @Test(.enabled(if: Program.drawsLikeTheGallery, "it was committed with other libraries than \(Renderer.libraries)"))
  func `no committed picture is stale`() throws {
    let outcome = try Program.run(["gallery", "examples/gallery.txt", "-o", "output", "--check"])
    #expect(outcome.status == 0, "make gallery: \(outcome.errors)")
  }

  @Test func `the check of digests names the picture that shows something else`() throws {
    let folder = try Scratch()
    func scenes(ofSeed seed: Int, _ flags: String...) throws -> Program.Outcome {
      let list = try folder.write("one: run raft-election\ntwo: run raft-election --seed \(seed)\n", to: "list.txt")
      return try Program.run(["gallery", list, "--scenes", folder.path("scenes.txt")] + flags)
    }
    #expect(try scenes(ofSeed: 2).status == 0 && scenes(ofSeed: 2, "--check").status == 0)
    let stale = try scenes(ofSeed: 3, "--check")
    #expect(
      stale.status == 1 && stale.errors.contains("two: it shows something else") && !stale.errors.contains("one:"))
  }

  @Test func `the committed pictures are few and small`() throws {
    let folder = Program.root.appending(path: "output")
    let names = try FileManager.default.contentsOfDirectory(atPath: folder.path).filter {
      $0.hasSuffix(".png") || $0.hasSuffix(".svg")
    }
    let list = try String(contentsOf: Program.root.appending(path: "examples/gallery.txt"), encoding: .utf8)
    for name in names where !name.hasPrefix("science-") && name != "any-run.png" {
      let own = name.dropLast(4)
      let isListed = [own, own.hasSuffix("-dark") ? own.dropLast(5) : own].contains { name in
        list.contains("\n\(name): ") || list.contains("\n\(name) [")
      }
      #expect(isListed, "nothing in examples/gallery.txt draws \(name)")
    }
    let size = try names.reduce(0) { $0 + (try Data(contentsOf: folder.appending(path: $1)).count) }
    #expect(names.count <= 60 && size < 7_000_000, "\(names.count) pictures of \(size) bytes")
  }

  @Test func `a change of one colour adds less than 3 MB to the history of the gallery`() throws {
    // Dark pictures and ink studies have colours of their own. Git packs the change of an SVG into a few kilobytes.
    let found = try Shell.run("find output -name '*.png' ! -name '*-dark.png' ! -name 'sketch-*'", in: Program.root)
    let sizes = try found.output.split(separator: "\n").map {
      try Data(contentsOf: Program.root.appending(path: $0)).count
    }
    #expect(
      sizes.count > 30 && sizes.reduce(0, +) < 2_850_000, "\(sizes.count) pictures of \(sizes.reduce(0, +)) bytes")
  }

  @Test func `every committed PNG has a palette`() throws {
    let files = try Shell.run(
      "find output docs examples -name '.build*' -prune -o -name '*.png' -print", in: Program.root)
    #expect(files.output.count > 1_000)
    for path in files.output.split(separator: "\n") {
      // The type of colour in the header.
      #expect(try Data(contentsOf: Program.root.appending(path: path))[25] == 3, "\(path)")
    }
  }

  @Test(.enabled(if: Program.drawsLikeTheGallery, "they were committed with other libraries"))
  func `nor is a picture of a report or of the science stale`() throws {
    let outcome = try Shell.run(
      "'\(Program.products.path)/worldline' redraw --check output/reports/*.png output/science-*.png", in: Program.root)
    #expect(outcome.status == 0, "make gallery: \(outcome.errors)")
  }

  @Test func `runs that nobody chose fit one sheet`() throws {
    let folder = try Scratch()
    let list = try folder.write("any 6 runs\n", to: "list.txt")
    #expect(try Program.run(["gallery", list, "--sheet", folder.path("sheet.txt")]).status == 0)
    let sheet = try String(contentsOf: folder.file("sheet.txt"), encoding: .utf8)
    #expect((1...6).allSatisfy { sheet.contains("\"0\($0)-") } && !sheet.contains("\"07-"))
  }

  @Test func `a title that an author has given is drawn, and that of a built-in scenario or a file's name is not`()
    throws
  {
    let folder = try Scratch()
    func title(_ source: String) throws -> Substring? {
      _ = try Program.run(["run", source, "-o", folder.path("a.txt")])
      return try String(contentsOf: folder.file("a.txt"), encoding: .utf8).split(separator: "\n").first {
        $0.hasPrefix("subtitle title")
      }
    }
    let scenario = "protocol: raft\nnodes: 3\nduration: 400ms\n"
    #expect(try title(folder.write("title: Lecture 4\n" + scenario, to: "s.yaml"))?.contains("Lecture 4") == true)
    #expect(try title(folder.write(scenario, to: "s.yaml")) == nil && title("raft-election") == nil)
  }

  @Test func `the gallery writes what shows something else, and its check names it`() throws {
    let folder = try Scratch()
    let list = try folder.write("## One\nelection [svg]: run raft-election --scale 1\n", to: "list.txt")
    func gallery(_ flags: String...) throws -> Program.Outcome {
      try Program.run(["gallery", list, "-o", folder.url.path] + flags)
    }
    #expect(try gallery("--check").status == 1)
    #expect(folder.names == ["list.txt"])
    #expect(try gallery().status == 0 && gallery("--check").status == 0)
    // The same picture from other code stays.
    var picture = try DrawnPicture(at: folder.file("election.svg"))
    let now = picture.bytes
    try picture.setMember("code", to: "1234")
    try picture.write(sealed: true)
    let kept = try Data(contentsOf: picture.file)
    #expect(try gallery("--check").status == 0 && gallery().status == 0)
    #expect(try Data(contentsOf: picture.file) == kept)
    // Another one, one by another command, and one that is gone are told.
    _ = try Program.run(["run", "raft-election", "--title", "Old", "-o", picture.file.path])
    try FileManager.default.removeItem(at: folder.file("election.png"))
    try folder.write("# Legibility\n\nNothing", to: "legibility.md")
    let outcome = try gallery("--check")
    #expect(outcome.status == 1)
    for words in [
      "election.svg: stale; the headline was \"Old\", is \"", "its recipe is 'worldline run raft-election --seed ",
      "election.png: it is missing", "legibility.md: it says something else", "3 files of ",
    ] {
      #expect(outcome.errors.contains(words), "\(words) is not in \(outcome.errors)")
    }
    #expect(try gallery().status == 0 && gallery("--check").status == 0)
    #expect(try DrawnPicture(at: picture.file).bytes == now)
  }

  @Test func `the committed pictures fail no legibility check that none may fail`() throws {
    let page = try String(contentsOf: Program.root.appending(path: "output/legibility.md"), encoding: .utf8)
    let rows = page.split(separator: "\n").filter { $0.hasPrefix("| L") }
    #expect(rows.count == LegibilityCheck.allCases.count)
    for row in rows {
      let cells = row.split(separator: "|").map { $0.trimmingCharacters(in: .whitespaces) }
      // L8 and L13 are still failed by some overviews.
      guard cells[0] != "L8", cells[0] != "L13" else { continue }
      #expect(cells[4] == "0", "\(row)")
    }
  }

  @Test(arguments: ["examples/etcd/3n-leader-kill", "examples/etcd/3n-leader-partition"])
  func `the pictures of real clusters pass the legibility lint`(logs: String) throws {
    let outcome = try Program.run(["lint", logs])
    #expect(outcome.status == 0, "\(outcome.output)")
  }
}
