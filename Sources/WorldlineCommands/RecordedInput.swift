import Imports
import Scenarios
import Synchronization
import Timelines

/// A scenario or a file that a picture was drawn from, as its recipe names it.
struct RecordedInput: Hashable {
  enum Kind: String {
    /// Built into the program.
    case scenario
    case file
  }

  var kind: Kind
  /// The name of the scenario, or a path relative to the folder in which the picture was drawn.
  var name: String
  /// A number for its bytes (FNV-1a; of a binary timeline its own checksum), to notice that it changed; nil where there are none, as
  /// for drawn scenarios.
  var contents: String?

  /// What stands under `path` now, recorded as `name`.
  init(_ path: String, as name: String) throws {
    self.name = name
    if path == "-" || ScenarioInput.isFile(path) || Files.exists(path) {
      kind = .file
      contents = Files.exists(path) || path == "-" ? try Self.number(ofFile: path) : nil
    } else {
      kind = .scenario
      contents = (try? ScenarioCatalog.yaml(named: path)).map { Self.number(of: [Array($0.utf8)]) }
    }
  }

  /// How a recipe calls `path`: as it was given, but no folder of one machine is told to others.
  static func name(for path: String) -> String {
    if path.hasPrefix("/") { return lastComponent(of: path) }
    var name = path[...]
    while name.hasPrefix("./") { name = name.dropFirst(2) }
    while name.hasSuffix("/"), name.count > 1 { name = name.dropLast() }
    return String(name)
  }

  static func lastComponent(of path: String) -> String {
    path.split(separator: "/").last.map { String($0) } ?? path
  }

  /// The hashes of files that were made while these were read, by path. What was read is not written over.
  private static let remembered = Mutex<[String: UInt64]>([:])

  /// Spares reading `path` again: `hash` is FNV-1a of all its bytes.
  static func remember(_ hash: UInt64, ofFile path: String) { remembered.withLock { $0[path] = hash } }

  /// For a folder: the logs in it, with their names.
  private static func number(ofFile path: String) throws -> String {
    if let hash = remembered.withLock({ $0[path] }) { return String(hash, radix: 16) }
    if !Files.isFolder(path), TimelineFormat(beginning: try Files.beginning(of: path)) == .binary {
      return String(try Files.withBytes(of: path, BinaryTimeline.statedChecksum), radix: 16)
    }
    var hash = FNV.hash([])
    func add(_ path: String) throws {
      try Files.eachPiece(of: path) { piece in
        hash = FNV.hash(piece, after: hash)
        return true
      }
    }
    let files = Files.isFolder(path) ? try LogFiles.places(path).map(\.path) : []
    if files.isEmpty { try add(path) }
    for (index, file) in files.enumerated() {
      if index > 0 { hash = FNV.hash([separator], after: hash) }
      hash = FNV.hash(Array(lastComponent(of: file).utf8) + [separator], after: hash)
      try add(file)
    }
    return String(hash, radix: 16)
  }

  /// Where a part ends is told too.
  private static let separator: UInt8 = 0xFF

  private static func number(of parts: [[UInt8]]) -> String {
    String(FNV.hash(parts, separator: separator), radix: 16)
  }
}
