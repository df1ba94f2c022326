import ArgumentParser
import CairoRenderer
import Notes
import Scenes
import Timelines

/// A picture that a note shows: the command that draws it, and its file.
struct NotePicture: Sendable {
  /// Its path as seen from the note.
  let link: String
  /// The command in words.
  let arguments: [String]
  private let path: String
  private let command: any DrawingCommand
  /// What the recipe calls the inputs: as the block does.
  private let names: [String]

  /// What stands in the picture, and whether the file has it.
  struct Shown {
    var headline: String
    var alt: String
    var caption: String
    /// The new file; nil where the old one stays.
    var bytes: [UInt8]?
    /// What is wrong with the old file.
    var staleness: String?
  }

  /// How the pictures of a note are to be brought up to date.
  struct Request: Sendable {
    var font: String
    /// Draw also where recipe or cache say that nothing has changed.
    var drawsAll: Bool
    /// No file is believed for its recipe, and those that other libraries drew are compared in all but their pixels.
    var isCheck: Bool
    var cache: NoteCache
  }

  /// A picture that is laid out, and whether it follows from its recipe alone.
  typealias Drawing = (result: Illustration, isSelfContained: Bool)

  /// - Parameters:
  ///   - arguments: the command in words.
  ///   - folder: the note's folder, from which the block names its files.
  init(arguments: [String], link: String, folder: String) throws {
    self.link = link
    self.arguments = arguments
    path = folder + link
    var command: any DrawingCommand
    do {
      guard let parsed = try Worldline.parseAsRoot(arguments) as? any DrawingCommand else {
        throw Failure(.badInput, "'\(arguments.first ?? "")' draws nothing; expected \(Worldline.drawingVerbs)")
      }
      command = parsed
    } catch let failure as Failure {
      throw failure
    } catch {
      throw Failure(.badInput, Worldline.message(for: error))
    }
    names = command.inputs.map(RecordedInput.name(for:))
    command.inputs = try command.inputs.map { try Self.place(of: $0, from: folder) }
    self.command = command
  }

  /// Where the block's `input` lies; the name of a scenario stays.
  static func place(of input: String, from folder: String) throws -> String {
    let path = input.hasPrefix("/") ? input : folder + input
    // Nobody is told what lies elsewhere.
    guard Reach.current.holds(Files.place(of: path)) else { throw Reach.current.refusal(of: input) }
    if Files.exists(path) {
      guard Files.isPlain(path) else { throw Failure(.badInput, "\(input): it is a device or a pipe; name a file") }
      return path
    }
    guard !ScenarioInput.isFile(input), !LogFiles.isMeant(by: input), TimelineFormat(fileName: input) == nil else {
      throw Failure(.badInput, "\(input): no such file; files are named from the note's folder")
    }
    return input
  }

  /// Compares the file with what the block asks for, and draws where they differ. Writes nothing.
  ///
  /// - Parameter drawing: what was laid out for another block with the same ``arguments``; set when it is laid out here.
  func current(_ request: Request, _ drawing: inout Drawing?) throws -> Shown {
    let old = RecordedPicture(ifAt: path)
    let recipe = try command.recipe(naming: names, font: request.font)
    if !request.drawsAll, let old {
      if !request.isCheck, old.recipe.agrees(with: recipe), old.isIntact != false { return Shown(old) }
      if request.cache.value(for: key(of: old.bytes, recipe)) != nil { return Shown(old) }
    }
    let (new, isSelfContained) = try drawing ?? FilesRead.only(command.inputs) { try command.drawing(naming: names) }
    drawing = (new, isSelfContained)
    let (shown, trueBytes) = try compare(old, with: new, request)
    // An input may have changed meanwhile; and no recipe says in which time zone '--clock local' was.
    if let trueBytes, isSelfContained, new.recipe.agrees(with: recipe),
      !recipe.arguments.contains(where: { $0.lowercased() == "local" })
    {
      request.cache.remember("true", for: key(of: trueBytes, recipe))
    }
    return shown
  }

  /// `trueBytes` are those of a file in which nothing would be found wrong.
  private func compare(
    _ old: RecordedPicture?, with new: Illustration, _ request: Request
  ) throws -> (shown: Shown, trueBytes: [UInt8]?) {
    guard let old, Recipe.ending(of: old.bytes) == String(path.suffix(3)) else {
      let shown = try Shown(new, file: path).stale("is missing or no picture of ours")
      return (shown, shown.bytes)
    }
    let checked = try PictureCheck(of: old, against: new)
    if request.isCheck, old.recipe.libraries != new.recipe.libraries || old.recipe.font != new.recipe.font,
      !checked.verdict.isOfAnotherHand
    {
      let isSame = checked.verdict.isTrue || old.recipe.shows(theSameAs: new.recipe) && old.alt == new.scene.description
      let reason = "shows something else: \(checked.verdict.shortText)"
      return (isSame ? Shown(old) : Shown(new, checked).stale(reason), nil)
    }
    guard checked.fault != nil || request.drawsAll && !request.isCheck && checked.needsWriting else {
      return (Shown(old), old.bytes)
    }
    return (Shown(new, checked).stale("is stale: \(checked.fault ?? checked.verdict.shortText)"), checked.bytes)
  }

  /// Under which the cache knows that a file of these `bytes` shows what `recipe` asks for.
  private func key(of bytes: [UInt8], _ recipe: PictureRecipe) -> String {
    NoteCache.key(["picture", recipe.json, String(path.suffix(3)), "\(FNV.hash([bytes], separator: 0xFF))"])
  }

  /// The folder in which the picture lies, with a slash at its end.
  var place: String { Files.folder(of: path) }

  func write(_ bytes: [UInt8]) throws {
    guard !Files.exists(path) || Files.isPlain(path) else {
      throw Failure(.cannotWrite, "\(link): it leads to a device or a pipe; remove it")
    }
    try Files.makeFolder(Files.folder(of: path))
    try Files.write(bytes, to: path)
  }
}

extension NotePicture.Shown {
  /// A file that stays.
  fileprivate init(_ picture: RecordedPicture) {
    self.init(headline: picture.headline, alt: picture.alt, caption: "", bytes: nil, staleness: nil)
    caption = picture.recipe.caption(under: headline)
  }

  /// A file that has to be written.
  fileprivate init(_ drawing: Illustration, file path: String) throws {
    self.init(drawing, try drawing.file(named: path))
  }

  /// A file that has to take the place of another.
  fileprivate init(_ drawing: Illustration, _ checked: PictureCheck) { self.init(drawing, checked.bytes) }

  private init(_ drawing: Illustration, _ bytes: [UInt8]) {
    self.init(
      headline: drawing.scene.title, alt: drawing.scene.description, caption: "", bytes: bytes, staleness: nil)
    caption = drawing.recipe.caption(under: headline)
  }

  fileprivate func stale(_ reason: String) -> NotePicture.Shown {
    var copy = self
    copy.staleness = reason
    return copy
  }
}

extension PictureRecipe {
  /// Whether `other` is of the same runs, drawn by the same command, whatever the libraries.
  fileprivate func shows(theSameAs other: PictureRecipe) -> Bool {
    arguments == other.arguments && inputs == other.inputs && runs == other.runs
  }

  /// "Raft, three nodes: one lost vote costs one extra election. Scenario raft-lost-vote, seed 7."
  func caption(under headline: String) -> String {
    let sources = runs.compactMap { (run: PictureRecipe.Run) -> String? in
      guard case .simulated(let scenario, let seed, let parameters) = run.source else { return nil }
      let settings = parameters.map { parameter in "\(parameter.key) = \(parameter.value)" }
      return (["Scenario \(scenario)", "seed \(seed)"] + settings).joined(separator: ", ")
    }
    let names = inputs.map { RecordedInput.lastComponent(of: $0.name) }.uniqued
    let source = sources.count == 1 ? sources[0] : names.isEmpty ? "" : "From \(names.joined(separator: ", "))"
    let sentence = headline.last.map { ".!?".contains($0) } == true ? headline : headline + "."
    return source.isEmpty ? sentence : "\(sentence) \(source)."
  }
}
