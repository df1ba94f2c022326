import Imports
import Timelines

/// Log files as they are named on the command line: a file, NODE=FILE, or a folder of logs.
enum LogFiles {
  private static let endings = [".log", ".ndjson"]

  /// Whether a name stands for logs rather than for a timeline file.
  static func isMeant(by name: String) -> Bool {
    Files.isFolder(name) || endings.contains { name.hasSuffix($0) } && !isTimeline(name)
  }

  /// Whether a file, whatever it is called, holds no timeline but something that an importer knows, such as a history or a trace.
  static func areKnown(_ names: [String]) -> Bool {
    guard names.allSatisfy({ $0 != "-" && !$0.hasSuffix(".yaml") && Files.exists($0) && !isTimeline($0) }),
      let files = try? names.map({ ImportFile(name: $0, bytes: try Files.read($0)) })
    else { return false }
    return (try? Importer.recognised(files)) != nil
  }

  /// Whether its name or its first bytes say that a file is a timeline.
  static func isTimeline(_ name: String) -> Bool {
    if TimelineFormat(fileName: name) != nil { return true }
    let beginning = ImportFile(name: name, bytes: (try? Files.beginning(of: name)) ?? []).bytes
    return beginning.starts(with: "{\"worldline\"".utf8) || TimelineFormat(beginning: beginning) == .binary
  }

  /// Whether a name tells whose log a file is: NODE=FILE.
  static func isPair(_ name: String) -> Bool { name.contains("=") && !Files.exists(name) }

  /// A log on the disk, and whose it is where the user says so.
  struct Place {
    var node: String?
    var path: String
  }

  /// Longer files are not held in memory whole.
  private static let longest = 32 << 20

  /// The logs that names stand for. Of long ones only the lines are kept that may tell something.
  static func read(_ names: [String], format: String = "auto", mapping: ImportFile? = nil) throws -> [ImportFile] {
    let places = try names.flatMap(places)
    func whole(_ place: Place) throws -> ImportFile {
      ImportFile(node: place.node, name: place.path, bytes: try Files.read(place.path))
    }
    guard places.contains(where: { Files.size($0.path) > longest }) else { return try places.map(whole) }
    let isToBeFound = format == "auto" && mapping == nil
    let heads = try (isToBeFound ? places : []).map { place in
      var head: [UInt8] = []
      try Files.eachPiece(of: place.path) { piece in
        head = piece
        return false
      }
      return ImportFile(node: place.node, name: place.path, bytes: head)
    }
    guard let sieve = LogSieve(for: heads, format: format, mappingFile: mapping) else { return try places.map(whole) }
    return try places.map { place in
      if Files.size(place.path) <= longest { return try whole(place) }
      var sieve = sieve
      sieve.expect(bytes: Files.size(place.path))
      // Pieces that fit the processor's cache.
      try Files.eachPiece(of: place.path, size: 1 << 18) { piece in
        sieve.add(piece)
        return true
      }
      return sieve.file(node: place.node, name: place.path)
    }
  }

  /// Where the files lie that one name stands for.
  static func places(_ input: String) throws -> [Place] { try places(input, depth: 1) }

  private static func places(_ input: String, depth: Int) throws -> [Place] {
    if isPair(input), let equals = input.firstIndex(of: "=") {
      return [Place(node: String(input[..<equals]), path: String(input[input.index(after: equals)...]))]
    }
    guard Files.isFolder(input) else { return [Place(path: input)] }
    let all = try Files.names(in: input)
    // Logs that were rotated or packed keep their ending before that; texts count where nothing calls itself a log.
    var names = all.filter { name in
      endings.contains { name.hasSuffix($0) || name.contains("\($0).") }
    }
    if names.isEmpty { names = all.filter { name in [".txt", ".out"].contains { name.hasSuffix($0) } } }
    let folder = input.hasSuffix("/") ? input : input + "/"
    guard names.isEmpty else { return names.map { Place(path: folder + $0) } }
    // A folder for each node.
    let inner =
      depth == 0
      ? [] : all.map { folder + $0 }.filter(Files.isFolder).flatMap { (try? places($0, depth: depth - 1)) ?? [] }
    guard !inner.isEmpty else { throw Failure(.badInput, "\(input): the folder holds no .log, .ndjson or .txt file") }
    return inner
  }
}

extension Failure {
  /// What an import threw, as bad input; failures of our own stay what they are.
  init(importing error: any Error) {
    if let failure = error as? Failure {
      self = failure
    } else {
      self.init(reading: "\(error)")
    }
  }
}
