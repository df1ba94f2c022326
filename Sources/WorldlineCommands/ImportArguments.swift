import ArgumentParser
import Dialects
import Imports
import Notes
import Scenarios
import Sketches
import Timelines

/// The options about logs that every command has which reads them.
struct ImportArguments: ParsableArguments {
  @Option(name: .customLong("map"), help: "Your own mapping file instead of a format (docs/mapping-files.md).")
  var mapping: String?

  @Option(help: "What was done to the cluster and when (docs/fault-file.md); replaces inference.")
  var faults: String?

  @Option(help: "Messages as seen on the wire; they replace those of the logs.")
  var messages: String?

  @Option(help: "Offset of time stamps without a zone, such as +02:00.")
  var timezone: String?

  @Option(
    help: .init(
      "By how much a node's clock is ahead, such as n3=+1h or n2=-250ms; repeat it for others.", valueName: "node=time")
  )
  var offset: [String] = []

  @Option(help: "The group to tell of, where nodes take part in several: a region, a queue.")
  var group: String?

  @Option(help: "The day of the first line, such as 2026-11-23, where times do not tell it.")
  var date: String?

  @Flag(inversion: .prefixedNo, help: "Put clocks that differ right by what messages tell.")
  var alignClocks = true

  @Flag(inversion: .prefixedNo, help: "Conclude crashes from starts without a stop.")
  var inferCrashes = true

  @Flag(inversion: .prefixedNo, help: "Conclude pauses from silence and late heartbeats.")
  var inferPauses = true

  @Flag(inversion: .prefixedNo, help: "Conclude partitions from what both sides report.")
  var inferPartitions = true
}

extension ImportArguments {
  /// None of them given.
  static var none: ImportArguments { get throws { try parse([]) } }

  /// Those that name no file, as keys of a block in a note.
  static let noteOptions = ["timezone", "offset", "group", "date"].map { BlockVocabulary.Option($0) }

  /// The files that they name; as many are to be set.
  var files: [String] {
    get { [mapping, faults, messages].compactMap(\.self) }
    set {
      var names = newValue[...]
      for path in [\Self.mapping, \.faults, \.messages] where self[keyPath: path] != nil {
        self[keyPath: path] = names.popFirst()
      }
    }
  }

  /// The options as they were given.
  func words() -> [String] {
    let files = [("--map", mapping), ("--faults", faults), ("--messages", messages)]
    let values =
      files + [("--timezone", timezone), ("--group", group), ("--date", date)] + offset.map { ("--offset", $0) }
    let flags = [
      ("--no-align-clocks", alignClocks), ("--no-infer-crashes", inferCrashes), ("--no-infer-pauses", inferPauses),
      ("--no-infer-partitions", inferPartitions),
    ]
    // A value that begins like an option has to stand in one word with its own.
    return values.flatMap { option, value in value.map { $0.hasPrefix("-") ? ["\(option)=\($0)"] : [option, $0] } ?? []
    }
      + flags.filter { !$1 }.map(\.0)
  }

  /// Imports the logs that `names` stand for.
  func read(logs names: [String], format: String = "auto", title: String = "") throws -> (
    result: ImportResult, files: [ImportFile]
  ) {
    let ownMapping = try mapping.map(Self.file)
    let files = try LogFiles.read(names, format: format, mapping: ownMapping)
    guard !files.isEmpty else { throw Failure(.usage, "name the log files to import, one for each node") }
    var options = try options()
    options.title = title
    let result = try Progress.during("importing \(names.count == 1 ? names[0] : "\(files.count) files")") {
      if let ownMapping { return try Importer.import(files: files, mappingFile: ownMapping, options: options) }
      return try Importer.import(files: files, format: format, options: options)
    }
    return (result, files)
  }

  /// Makes one run of timelines that were imported host by host.
  func merge(imports: [ImportFile]) throws -> ImportResult {
    for (option, value) in [("--timezone", timezone), ("--group", group), ("--date", date)] where value != nil {
      throw Failure(.usage, "\(option) is for logs, and these are timelines: give it where they are imported")
    }
    return try Importer.merge(timelines: imports, mappingFile: try mapping.map(Self.file), options: try options())
  }

  /// Refuses them all where `name` is no log.
  func requireNone(for name: String) throws {
    guard let option = words().first?.prefix(while: { $0 != "=" }) else { return }
    throw Failure(.usage, "\(option) is for logs, and \(name) is none: give it where they are imported")
  }

  private static func file(_ path: String) throws -> ImportFile { ImportFile(name: path, bytes: try Files.read(path)) }

  private func options() throws -> ImportOptions {
    var options = ImportOptions()
    options.infersCrashes = inferCrashes
    options.infersPauses = inferPauses
    options.infersPartitions = inferPartitions
    options.alignsClocks = alignClocks
    options.group = group
    if let date {
      let parts = date.split(separator: "-").compactMap { Int($0) }
      guard parts.count == 3, CalendarDate(year: parts[0], month: parts[1], day: parts[2]) != nil else {
        throw Failure(.usage, "--date \(date): expected a day such as 2026-11-23")
      }
      options.date = (parts[0], parts[1], parts[2])
    }
    for text in offset {
      let (node, ahead) = try Self.clock(text)
      options.clocksAhead[node] = ahead
    }
    if mapping != nil {
      options.dialects = .known
      options.catalogs = DialectArgument.catalogs
    }
    if let timezone { options.zoneOffset = try Self.offset(timezone) }
    options.faultFile = try faults.map(Self.file)
    options.messageList = try messages.map(Self.file)
    return options
  }

  /// "n3=+1h": a node and by how much its clock is ahead.
  private static func clock(_ text: String) throws -> (node: String, ahead: Elapsed) {
    let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
    let sign = parts.last?.first.flatMap { "+-−".contains($0) ? $0 : nil }
    guard parts.count == 2, let length = Elapsed(parsing: String(parts[1].dropFirst(sign == nil ? 0 : 1))) else {
      throw Failure(.usage, "--offset \(text): expected a node and a time, such as n3=+1h or n2=-250ms")
    }
    return (parts[0], sign == nil || sign == "+" ? length : .zero - length)
  }

  /// Seconds east of UTC of "+02:00", "-0530" or "Z".
  private static func offset(_ text: String) throws -> Int {
    if text == "Z" || text.lowercased() == "utc" { return 0 }
    let digits = text.dropFirst().filter { $0 != ":" }
    guard let sign = text.first, sign == "+" || sign == "-", digits.count == 4, digits.allSatisfy(\.isNumber),
      let hours = Int(digits.prefix(2)),
      let minutes = Int(digits.suffix(2)), hours <= 14, minutes < 60
    else { throw Failure(.usage, "--timezone \(text): expected an offset such as +02:00, -05:30 or Z") }
    return (sign == "-" ? -1 : 1) * (hours * 3600 + minutes * 60)
  }
}
