import ArgumentParser
import CairoRenderer

struct RedrawCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "redraw",
    abstract: "Draw a picture again from the recipe that it carries.",
    discussion: """
      The same release with the same libraries gives the same bytes; otherwise it is said what differs. Without -o the
      picture takes the place of the old one, which stays as it is when it shows the same. A picture of a timeline file or
      of logs names the file it needs; it is looked for from here and from the picture's folder.

      Examples:
        worldline redraw election.png
        worldline redraw election.png -o election.svg
        worldline redraw cluster.pdf --run logs/cluster.jsonl
        worldline redraw --check output/raft-*.png
      """.reflowed)

  @Argument(help: "Pictures (PNG, SVG or PDF) that worldline has drawn.", completion: .file())
  var pictures: [String]

  @Option(name: [.short, .customLong("output")], help: "Where to write, in place of the picture itself. Repeatable.")
  var output: [String] = []

  @Option(
    name: .customLong("run"),
    help: "The timeline, log or scenario file that the picture needs. Repeatable, in the order of the recipe.")
  var files: [String] = []

  @Flag(
    help: "Write nothing; exit with status 1 when the scene would differ, or the file was changed since it was drawn.")
  var check = false

  @OptionGroup var trust: TrustArgument

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      if check, !output.isEmpty { throw Failure(.usage, "--check writes nothing; leave -o out") }
      if pictures.count > 1, !output.isEmpty || !files.isEmpty {
        throw Failure(.usage, "-o and --run are for one picture; name one")
      }
      for path in output {
        _ = try Illustration.format(of: path)
        try Files.requireWritable(path)
      }
      trust.watch()
      var (last, failure): (Redrawing?, Failure?)
      let untrue = try pictures.filter { path in
        do { return try !redraw(path, after: &last).isTrue } catch let error as Failure {
          // One picture that cannot be drawn does not keep the others from it; the last such error ends the program.
          if let failure { Console.error(failure.description) }
          failure = error
          return false
        }
      }
      if let failure { throw failure }
      if check, !untrue.isEmpty {
        let which =
          pictures.count == 1
          ? "the picture is" : "\(untrue.count) of \(pictures.count) pictures \(untrue.count == 1 ? "is" : "are")"
        throw Failure(.checkFailed, "\(which) not what is drawn today")
      }
    }
  }

  /// `last` is the one before, which often shows the same in another format.
  private func redraw(_ path: String, after last: inout Redrawing?) throws -> PictureVerdict {
    let picture = try RecordedPicture(at: path)
    let redrawing = try last?.shared(with: picture) ?? Redrawing(of: picture, runs: files, isTrusted: trust.trust)
    last = redrawing
    if !check { try redrawing.requireRightFiles() }
    let checked = try redrawing.check()
    if !check, case .forged(let contradiction) = checked.verdict {
      throw Failure(.badInput, "\(path): \(contradiction)")
    }
    Console.note("\(path): \(checked.verdict.text)")
    if !output.isEmpty {
      try redrawing.illustration.write(to: output)
    } else if checked.needsWriting, !check {
      try Files.write(checked.bytes, to: Files.target(of: path))
    }
    return checked.verdict
  }
}
