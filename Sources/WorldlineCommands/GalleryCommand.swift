import ArgumentParser
import CairoRenderer
import Diagrams
import Notes
import Scenes

/// Draws a list of pictures and writes an index of them: the committed gallery is made by it.
struct GalleryCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "gallery",
    abstract: "Draw a list of pictures into a folder, with an index of them.",
    discussion: """
      A list has a line for each picture: a file name, a colon, and a command that draws, without its -o. Lines that
      begin with '## ' are headings of the index, lines that begin with '#' are remarks. A picture is a PNG of 256 colours;
      words in brackets after its name ask for more: svg for the same as SVG, dark for a second one in the dark theme.
      A word with blanks stands in single quotes. The line 'every scenario' stands for all built-in ones that have no
      picture of their name yet, and 'any 48 runs' for so many that nobody chose: scenarios, sizes and seeds are drawn
      from the number of the release.

        ## Elections
        raft-election: run raft-election
        raft-lost-vote [svg, dark]: run raft-lost-vote

      Beside the index stands legibility.md, with what 'lint' measures of every picture. A picture in the folder that shows
      the same stays as it is. With --scenes nothing is drawn: the file gets a line for
      each picture with the digest of what it would show. With --sheet all pictures stand small on one page.

      Examples:
        worldline gallery examples/gallery.txt -o output
        worldline gallery examples/gallery.txt -o output --check
        worldline gallery more-pictures.txt --scenes scenes.txt --check
      """.reflowed)

  @Argument(help: "The lists.", completion: .file())
  var lists: [String]

  @Option(name: [.short, .customLong("output")], help: "The folder for the pictures and their index.")
  var output: String?

  @Option(help: "Write the digests of all scenes to this file, and no pictures.")
  var scenes: String?

  @Option(help: "Draw all pictures small into this one file.")
  var sheet: String?

  @Flag(help: "Write nothing; exit with status 1 when a picture, the index or a digest is stale.")
  var check = false

  @OptionGroup var workers: Workers

  @OptionGroup var trust: TrustArgument

  func validate() throws {
    guard [output, scenes, sheet].count(where: { $0 != nil }) == 1 else {
      throw ValidationError(
        "say where the pictures go, with -o FOLDER or --sheet FILE, or their digests, with --scenes FILE")
    }
    if check, sheet != nil { throw ValidationError("--check is for -o and --scenes; a sheet is drawn anew") }
  }

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      var names: Set<String> = []
      let lists = try lists.map { try GalleryList(reading: $0, names: &names) }
      if let scenes { return try noteScenes(of: lists, in: scenes) }
      if let sheet { return try drawSheet(of: lists, in: sheet) }
      for list in lists { try draw(list, into: output ?? ".") }
    }
  }

  // MARK: Pictures

  /// What the pages of a gallery begin with: others are not replaced.
  private static let beginnings = [("README.md", "# Gallery\n"), ("legibility.md", "# Legibility\n")]

  private func draw(_ list: GalleryList, into folder: String) throws {
    if !check {
      try requireOwnFiles(list, in: folder)
      try Files.makeFolder(folder)
    }
    var index = GalleryIndex()
    var legibility = LegibilityPage()
    var stale = 0
    try workers.forEach(list.lines) { [check, trust] line -> GalleryPicture? in
      guard case .entry(let entry) = line else { return nil }
      return try GalleryPicture(entry, of: list, in: folder, isCheck: check, isTrusted: trust.trust)
    } take: { line, picture in
      if case .heading(let words) = line { index.begin(words) }
      guard case .entry(let entry) = line, let picture else { return }
      for (path, bytes) in picture.newFiles { try Files.write(bytes, to: path) }
      for fault in picture.faults { Console.note(fault) }
      stale += picture.faults.count
      index.add(entry, picture.scene)
      legibility.add(picture.legibility, of: entry.name)
    }
    let family = try PangoTextMeasurer().resolvedFamily
    try bringUpToDate(
      "\(folder)/README.md", Array(index.page(drawnWith: "\(Renderer.libraries), text in \(family)").utf8), &stale)
    try bringUpToDate("\(folder)/legibility.md", Array(legibility.markdown.utf8), &stale)
    if check, stale > 0 { throw Failure(stale: stale, "file", of: folder, "without --check, that is mended") }
  }

  /// Refuses to replace what no gallery has written.
  private func requireOwnFiles(_ list: GalleryList, in folder: String) throws {
    let pictures = list.entries.flatMap { $0.files + ($0.isDarkToo ? ["\($0.name)-dark.png"] : []) }
    let foreign = pictures.map { "\(folder)/\($0)" }.first { Files.exists($0) && RecordedPicture(ifAt: $0) == nil }
    let foreignPage = try Self.beginnings.map { ("\(folder)/\($0.0)", $0.1) }.first { path, beginning in
      try Files.exists(path) && !Files.read(path, toReplace: true).starts(with: Array(beginning.utf8))
    }?.0
    if let foreign = foreign ?? foreignPage {
      throw Failure(
        .cannotWrite, "\(foreign): no gallery has written this file; move it away, or choose another folder")
    }
  }

  private func bringUpToDate(_ path: String, _ page: [UInt8], _ stale: inout Int) throws {
    guard try !Files.exists(path) || Files.read(path, toReplace: true) != page else { return }
    if !check { return try Files.write(page, to: path) }
    Console.note("\(path): it says something else")
    stale += 1
  }

  private func drawSheet(of lists: [GalleryList], in file: String) throws {
    var pictures: [(name: String, scene: Scene)] = []
    for list in lists {
      try workers.forEach(list.entries) { [trust] entry in
        try list.laidOut(entry, isTrusted: trust.trust).scene
      } take: { entry, scene in
        pictures.append((entry.name, scene))
      }
    }
    let measurer = try PangoTextMeasurer()
    let names = lists.map { RecordedInput.lastComponent(of: $0.file) }.joined(separator: ", ")
    let scene = ThumbnailSheet.scene(
      of: pictures, headline: "\(pictures.count) \(pictures.count == 1 ? "picture" : "pictures") of \(names)",
      subtitle: "'worldline gallery \(names) -o FOLDER' draws them at full size.", measurer)
    try Illustration(scene, figure: "sheet", measurer, scale: 1, hasPalette: true).write(to: [file])
  }

  // MARK: Digests

  /// A line for each picture: its name and the digest of its scene. With `check`, those that differ from the file are told.
  private func noteScenes(of lists: [GalleryList], in file: String) throws {
    var lines: [String] = []
    for list in lists {
      try workers.forEach(list.entries.flatMap { $0.isDarkToo ? [$0, $0.dark] : [$0] }) { [trust] entry in
        SceneImprint(of: try list.laidOut(entry, isTrusted: trust.trust).scene).digest
      } take: { entry, digest in
        lines.append("\(entry.name) \(String(digest, radix: 16))")
      }
    }
    let text = lines.map { $0 + "\n" }.joined()
    guard check else { return try Files.write(Array(text.utf8), to: Files.target(of: file)) }
    let old = try Files.text(file).split(separator: "\n").map(String.init)
    let stale = Set(old).symmetricDifference(lines).compactMap { $0.split(separator: " ").first }
    for name in Set(stale).sorted() { Console.note("\(name): it shows something else") }
    if !stale.isEmpty {
      throw Failure(stale: Set(stale).count, "scene", of: file, "without --check, that is mended")
    }
  }
}
