import ArgumentParser

struct NotesCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "notes",
    abstract: "Draw the pictures that Markdown notes ask for, and bring their numbers up to date, in place.",
    discussion: """
      A fenced block with the word 'worldline' says what to draw; the picture, its text and its caption are put below it.
      Everything else in the note stays byte for byte. docs/notes.md describes the blocks.

        ```worldline
        scenario: raft-lost-vote
        seed: 7
        ```

      Examples:
        worldline notes election.md
        worldline notes --check notes/*.md
        worldline notes --folder images election.md
      """.reflowed)

  @Argument(help: "Markdown files.", completion: .file())
  var notes: [String]

  @Option(help: "The folder of the pictures, as seen from the note.")
  var folder: String = "pictures"

  @Flag(help: "Change nothing; list what is stale, and exit with status 1 when anything is.")
  var check = false

  @Flag(help: "Draw every picture and compute every number again, also where its recipe says that nothing has changed.")
  var all = false

  @OptionGroup var workers: Workers

  @OptionGroup var trust: TrustArgument

  @OptionGroup var loudness: LoudnessArguments

  func run() throws {
    try Failure.reporting {
      guard !folder.hasPrefix("/"), !folder.isEmpty else {
        throw Failure(.usage, "--folder \(folder): expected a folder as seen from the note, such as pictures")
      }
      let cache = NoteCache()
      defer { cache.save() }
      var numbers = NumberSource(cache, computesAll: all, threads: workers.count)
      var stale = 0
      trust.watch()
      for path in notes {
        let here = Files.folder(of: Files.target(of: path))
        guard trust.trust || !Files.hasLink(folder, below: here) else {
          throw Failure(
            .badInput, "\(path): the folder \(folder) is a link, which may lead anywhere; add --trust if it is yours")
        }
        let update = try Reach.following(path, folders: [here + folder], isTrusted: trust.trust) {
          var update = try NoteUpdate(path, folder: folder, isCheck: check, drawsAll: all)
          try update.refresh(&numbers, cache, workers)
          return update
        }
        stale += update.stale.count
        if check { for place in update.stale { Console.note(place) } } else { try update.write() }
        Console.note(update.summary)
      }
      if check, stale > 0 {
        throw Failure(stale: stale, "place", "'worldline notes' brings \(stale == 1 ? "it" : "them") up to date")
      }
    }
  }
}
