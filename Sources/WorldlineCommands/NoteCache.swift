import Synchronization
import Timelines

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// What `notes` has found out before: the numbers, and which picture files are true, each under its recipe.
///
/// It lies in the user's folder of caches and not beside the note: what comes with a note could be forged, and every build of the
/// program would change it. A cache that is missing, damaged or cannot be written costs time and nothing else.
///
/// The file has a line for each entry, the newest first, and above them a digest of all.
final class NoteCache: Sendable {
  private static let mostEntries = 10_000

  /// Nil where nothing is remembered.
  private let path: String?
  /// In the order of the file.
  private let keys: [String]
  private let old: [String: String]
  /// What was asked for and found, and what was added.
  private let used = Mutex<[String: String]>([:])

  /// Reads the cache. It is hidden, so this has to happen outside of a note's ``Reach``.
  init() {
    // The digest of the code does not cover the protocols that a program adds.
    path = Worldline.hasExtensions.withLock { $0 } ? nil : Self.folder.map { $0 + "/notes" }
    let entries = path.map(Self.entries) ?? []
    keys = entries.map(\.0)
    old = Dictionary(entries, uniquingKeysWith: { first, _ in first })
  }

  /// The key of what follows from `recipe` alone, in this build of the program and within the current ``Reach``.
  static func key(_ recipe: [String]) -> String {
    let parts = [DrawingCode.release, DrawingCode.digest, "\(Reach.current.isTyped)"] + recipe
    return String(FNV.hash(parts.map { Array($0.utf8) }, separator: 0xFF), radix: 16)
  }

  func value(for key: String) -> String? {
    guard let value = old[key] else { return nil }
    remember(value, for: key)
    return value
  }

  /// `value` is one line, and not empty.
  func remember(_ value: String, for key: String) { used.withLock { $0[key] = value } }

  /// Writes the cache, if anything is new. Of two programs that do so at once, the later one's entries stay.
  func save() {
    let used = used.withLock { $0 }
    guard let path, used.contains(where: { old[$0.key] != $0.value }) else { return }
    let lines = (used.keys.sorted() + keys.filter { used[$0] == nil }).prefix(Self.mostEntries)
    let body = Array(lines.map { "\($0) \(used[$0] ?? old[$0] ?? "")\n" }.joined().utf8)
    do {
      try Files.makeFolder(Files.folder(of: path))
      try Files.write(Self.digest(of: body[...]) + [0x0A] + body, to: path)
    } catch {
      Console.detail("nothing is remembered: \(error)")
    }
  }

  private static func entries(in path: String) -> [(String, String)] {
    guard Files.isPlain(path), Files.size(path) < 1 << 24, let bytes = try? Files.read(path, toReplace: true),
      let feed = bytes.firstIndex(of: 0x0A), bytes[..<feed].elementsEqual(digest(of: bytes[(feed + 1)...]))
    else { return [] }
    return bytes[(feed + 1)...].split(separator: 0x0A).compactMap { line in
      let words = line.split(separator: 0x20, maxSplits: 1).map { String(decoding: $0, as: UTF8.self) }
      return words.count == 2 ? (words[0], words[1]) : nil
    }
  }

  private static func digest(of bytes: ArraySlice<UInt8>) -> [UInt8] {
    Array(String(FNV.hash([Array(bytes)], separator: 0xFF), radix: 16).utf8)
  }

  /// `$WORLDLINE_CACHE`, where an empty one means none; or else as the XDG Base Directory Specification says.
  private static var folder: String? {
    func value(_ name: String) -> String? { getenv(name).map { String(cString: $0) } }
    if let own = value("WORLDLINE_CACHE") { return own.isEmpty ? nil : own }
    let caches = [value("XDG_CACHE_HOME"), value("HOME").map { $0 + "/.cache" }].compactMap(\.self)
    return caches.first(where: Files.isAbsolute).map { $0 + "/worldline" }
  }
}
