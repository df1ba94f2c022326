import ArgumentParser
import Notes
import Scenarios
import Scenes

/// A list of pictures: what `worldline gallery --help` describes.
struct GalleryList {
  /// A line that draws.
  struct Entry {
    /// Of its files, without their endings.
    var name: String
    /// The command.
    var words: [String]
    var hasSVG = false
    var isDarkToo = false
    /// Where it stands in the list, from 1 on.
    var number: Int

    var files: [String] { ["\(name).png"] + (hasSVG ? ["\(name).svg"] : []) }

    /// The same picture in the dark theme.
    var dark: Entry { Entry(name: "\(name)-dark", words: words + ["--theme", "dark"], number: number) }
  }

  enum Line {
    case heading(String)
    case entry(Entry)
  }

  let file: String
  let lines: [Line]

  var entries: [Entry] { lines.compactMap { if case .entry(let entry) = $0 { entry } else { nil } } }

  /// Reads a list. Every name is one of a file in the folder, and stands once in all lists.
  init(reading file: String, names: inout Set<String>) throws {
    self.file = file
    var lines: [Line] = []
    var every: (place: Int, number: Int)?
    for (index, line) in try Files.text(file).split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .enumerated()
    {
      if line.hasPrefix("## ") { lines.append(.heading(String(line.dropFirst(3)))) }
      guard !line.isEmpty, !line.hasPrefix("#") else { continue }
      if line == "every scenario" {
        every = (lines.count, index + 1)
        continue
      }
      let words = line.split(separator: " ")
      if words.count == 3, words[0] == "any", words[2] == "runs", let count = Int(words[1]), (1...1_000).contains(count)
      {
        for run in AnyRun.drawn(count) {
          lines.append(.entry(try Self.entry("\(run.name): \(run.command)", "\(file):\(index + 1)", index + 1, &names)))
        }
        continue
      }
      lines.append(.entry(try Self.entry(line, "\(file):\(index + 1)", index + 1, &names)))
    }
    if let every {
      let rest = ScenarioCatalog.names.filter { names.insert($0.lowercased()).inserted }
      lines.insert(
        contentsOf: rest.map { .entry(Entry(name: $0, words: ["run", $0], number: every.number)) }, at: every.place)
    }
    self.lines = lines
    guard !entries.isEmpty else {
      throw Failure(.badInput, "\(file): no line draws a picture; expected 'name: run SCENARIO'")
    }
  }

  private static func entry(
    _ line: Substring, _ place: String, _ number: Int, _ names: inout Set<String>
  ) throws -> Entry {
    let parts = line.split(separator: ":", maxSplits: 1).map(\.trimmingBlanks)
    guard parts.count == 2, !parts[0].isEmpty else {
      throw Failure(
        .badInput, "\(place): expected 'name: run SCENARIO …' or 'name: draw TIMELINE …', found '\(line.prefix(80))'")
    }
    let head = parts[0].split(separator: "[", maxSplits: 1).map(\.trimmingBlanks)
    let name = String(head[0])
    let isName = name.allSatisfy { $0.isPartOfName || "-_.".contains($0) }
    guard isName, !name.isEmpty, name.first != ".", name.utf8.count < 240,
      !["readme", "legibility"].contains(name.lowercased())
    else {
      throw Failure(
        .badInput,
        "\(place): found the name '\(name.prefix(80))'; expected letters, digits and hyphens, such as raft-election")
    }
    // Every other piece stands between quotes, and is one word.
    let words = parts[1].split(separator: "'", omittingEmptySubsequences: false).enumerated().flatMap { place, piece in
      place % 2 == 1 ? [piece] : piece.split(separator: " ")
    }
    var entry = Entry(name: name, words: words.map(String.init), number: number)
    if head.count == 2 {
      for word in head[1].split(whereSeparator: { "], ".contains($0) }) {
        switch word {
        case "svg": entry.hasSVG = true
        case "dark": entry.isDarkToo = true
        default: throw Failure(.badInput, "\(place): found '\(word)' in brackets; expected svg or dark")
        }
      }
    }
    // Some disks do not tell capitals from small letters.
    for name in entry.isDarkToo ? [name, entry.dark.name] : [name] {
      guard names.insert(name.lowercased()).inserted else {
        throw Failure(.badInput, "\(place): found the name '\(name)' a second time; expected each name once")
      }
    }
    return entry
  }

  /// The picture of an entry, not yet drawn.
  func laidOut(_ entry: Entry, isTrusted: Bool) throws -> Illustration {
    do {
      guard let command = try Worldline.parseAsRoot(entry.words + ["--palette"]) as? any DrawingCommand else {
        throw Failure(.badInput, "'\(entry.words.first ?? "")' draws nothing; use \(Worldline.drawingVerbs)")
      }
      return try Reach.following(file, isTrusted: isTrusted) { try command.drawing() }
    } catch let failure as Failure {
      throw Failure(failure.status, "\(file):\(entry.number): \(failure.description)")
    } catch {
      throw Failure(.badInput, "\(file):\(entry.number): \(Worldline.message(for: error))")
    }
  }
}

extension Substring {
  /// Without blanks at both ends.
  var trimmingBlanks: Substring {
    var rest = self
    while rest.first == " " { rest.removeFirst() }
    while rest.last == " " { rest.removeLast() }
    return rest
  }
}
