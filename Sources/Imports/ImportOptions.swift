public import Dialects
public import Timelines

/// What an import may conclude beyond what the logs say.
public struct ImportOptions: Sendable {
  /// Concludes a crash from a start without a stop before it.
  public var infersCrashes = true
  /// Concludes that a process was stopped from a silence that ends with a late heartbeat.
  public var infersPauses = true
  /// Concludes a partition from what both sides of it report.
  public var infersPartitions = true
  /// Gives a node whose own lines are missing the lead that others ascribe to it.
  public var infersLeaders = true
  /// Gives a dashed send to an answer that arrived although nobody printed sending it.
  public var infersSends = true
  /// Puts clocks that differ right, where messages in both directions tell by how much.
  public var alignsClocks = true
  /// By how much the clocks of some nodes are ahead, by name; negative where they are behind.
  public var clocksAhead: [String: Elapsed] = [:]
  /// The day of the first line where times do not tell the day or the year; without it such a timeline does not say when it was.
  public var date: (year: Int, month: Int, day: Int)?
  /// The group to tell of where nodes take part in several; nil chooses the one with the most changes of state.
  public var group: String?
  /// Offset in seconds of time stamps that name no zone.
  public var zoneOffset = 0
  /// What was done to the cluster, as its operator wrote it down; see docs/fault-file.md. Replaces inference.
  public var faultFile: ImportFile?
  /// Messages as seen on the wire. Replaces the messages of the same types in the logs.
  public var messageList: ImportFile?
  /// What the timeline is called.
  public var title = ""
  /// The dialects that the one of a mapping file can build on; nil for those of the importers.
  public var dialects: DialectLibrary?
  /// What the dialect of a mapping file may list; another name is an error where the catalog is known.
  public var catalogs = DialectCatalogs()

  /// Concludes all that it can, takes times without a zone for UTC, and knows of no faults but those in the logs.
  public init() {}
}

/// One file to import. Reading it is the caller's business.
public struct ImportFile: Sendable {
  /// The node whose log this is; nil takes it from the lines, or from the file's name: `logs/n1.log` is `n1`.
  public var node: String?
  /// The file's name or path, for error messages and for the header.
  public var name: String
  /// The whole file, without a byte order mark.
  public var bytes: [UInt8] { didSet { plainLines = nil } }
  /// The numbers that its lines had before they were taken out of a document; nil when they count from 1.
  var lineNumbers: [Int]?
  /// The numbers that its lines have in a file of which only some were kept, and how many others there are.
  var keptLines: [Int]?
  var passed = 0
  /// Where its lines lie, if whoever read it has seen that they have no colours, no parts and no carriage returns: to find that out
  /// later takes three passes over memory that is in no cache any more.
  var plainLines: [Range<Int>]?

  /// Takes a byte order mark off `bytes`, which would hide the first line.
  public init(node: String? = nil, name: String, bytes: [UInt8]) {
    self.node = node
    self.name = name
    // A byte order mark would hide the first line.
    self.bytes = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? Array(bytes.dropFirst(3)) : bytes
  }

  /// The last part of the name.
  public var baseName: String { String(name.split(separator: "/").last ?? Substring(name)) }

  /// The base name without its ending: "10.77.0.1" of "10.77.0.1.log.2.gz". Without a known ending, what stands before the first point.
  var stem: String {
    let parts = baseName.split(separator: ".", omittingEmptySubsequences: false)
    let endings: Set<Substring> = ["log", "txt", "json", "jsonl", "ndjson", "out", "csv", "gz"]
    let end = parts.indices.dropFirst().first { endings.contains(parts[$0]) }
    return parts[..<(end ?? min(1, parts.count))].joined(separator: ".")
  }

  /// The folders that it lies in, as far as they are named, the nearest first.
  var folders: [String] { name.split(separator: "/").dropLast().reversed().map(String.init) }
}
