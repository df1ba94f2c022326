public import Dialects
import Timelines

/// The importers that come with Worldline: one mapping file each, in `Presets/`.
public enum ImporterCatalog {
  /// The name of an importer and what it reads, in one line.
  public struct Entry: Hashable, Sendable {
    /// What ``Importer/import(files:format:options:)`` takes as a format.
    public var name: String
    /// From the mapping file: the system, its versions and the form of its logs.
    public var title: String
  }

  /// The names of all importers, in the order of the list.
  public static let names = [
    "etcd", "etcd-raft", "consul", "nomad", "zookeeper", "ovsdb", "pysyncobj", "mongodb", "patroni", "redis-sentinel",
    "rabbitmq", "kafka", "tikv", "cockroachdb", "vector-clocks", "jepsen", "maelstrom", "tracing",
    "tlc", "ewd998", "p-lang", "ccf", "packets",
  ]

  /// All importers with one line each.
  public static var entries: [Entry] {
    names.map { name in Entry(name: name, title: (try? mapping(named: name))?.title ?? "") }
  }

  /// The mapping file of an importer, as a model for one's own.
  public static func mappingText(named name: String) throws(ImportError) -> String {
    guard names.contains(name) else { throw .unknownFormat(name, known: names) }
    return EmbeddedFiles.text(of: "Presets/\(name).yaml")
  }

  /// Dialects of systems whose timelines come from elsewhere.
  public static let dialectNames = ["zab"]

  /// The file of one of ``dialectNames``, or the dialect in an importer's mapping as a file of its own; nil for any other name.
  public static func dialectText(named name: String) -> String? {
    if dialectNames.contains(name) { return EmbeddedFiles.text(of: "Dialects/\(name).dialect.yaml") }
    let mapping = (try? mappingText(named: name)) ?? ""
    let lines = mapping.split(separator: "\n", omittingEmptySubsequences: false).drop { !$0.hasPrefix("dialect:") }
    guard let first = lines.first else { return nil }
    let table =
      [first.dropFirst("dialect: ".count)] + lines.dropFirst().prefix { $0.hasPrefix("  ") }.map { $0.dropFirst(2) }
    // Some importers only name the dialect of another.
    guard table.contains(where: { $0.contains("dialect: ") }) else { return nil }
    return table.filter { !$0.isEmpty }.map { $0 + "\n" }.joined()
  }

  /// The dialects of all importers, and those of systems without one, beside the ones that are `known`.
  public static func dialects(beside known: DialectLibrary = .plain) -> DialectLibrary {
    do {
      let others = try dialectNames.compactMap { name in
        try dialectText(named: name).map { try DialectSource(yaml: $0, file: "\(name).dialect.yaml") }
      }
      let sources = try names.compactMap { name in
        try MappingReader.dialect(in: try mappingText(named: name), file: "\(name).yaml")
      }
      return try DialectLibrary(reading: sources + others, known: known)
    } catch {
      preconditionFailure("an importer's dialect is malformed: \(error)")
    }
  }

  /// The importers' dialects alone; reading the presets for them takes longer than most imports.
  static let ownDialects = dialects()

  static func mapping(named name: String) throws(ImportError) -> Mapping {
    let text = try mappingText(named: name)
    var mapping = try MappingReader.read(text, file: "\(name).yaml")
    // Whoever reads the timeline knows it by its name.
    mapping.dialect = try MappingReader.dialect(in: text, file: "\(name).yaml").map { .named($0.name) }
    return mapping
  }

  /// In the order of ``names``, read once for all logs whose format is asked for.
  private static let mappings: [Mapping] = names.map { name in
    do { return try mapping(named: name) } catch { preconditionFailure("an importer is malformed: \(error)") }
  }

  /// How many of the first lines of every file decide.
  private static let sample = 200

  /// The importer that understands the first lines best, and which share of them it framed.
  ///
  /// A sentence that a rule knows counts more than the form of the line, because many systems write the same form.
  static func recognise(_ files: [ImportFile], zone: Int) throws(ImportError) -> (mapping: Mapping, confidence: Double)
  {
    var best: (mapping: Mapping, confidence: Double, score: Int)?
    var tried: [String] = []
    for (name, mapping) in zip(names, mappings) {
      let (framed, ruled, total) = score(mapping, files, zone)
      if framed > 0 { tried.append("\(name) (framed \(framed) of \(total) lines, rules took \(ruled))") }
      guard framed > 0, ruled > 0 else { continue }
      if best.map({ ruled > $0.score }) ?? true {
        best = (mapping, Double(framed) / Double(max(total, 1)), ruled)
      }
    }
    guard let best else { throw Importer.nothingRecognised(files, tried: tried.isEmpty ? names : tried) }
    return (best.mapping, best.confidence)
  }

  private static func score(_ mapping: Mapping, _ files: [ImportFile], _ zone: Int) -> (Int, Int, Int) {
    var framer = Framer(mapping, zone: zone)
    var book = RuleBook(mapping)
    var record = Record()
    var (framed, ruled, total) = (0, 0, 0)
    for file in files {
      let first = firstLines(file.bytes)
      for line in LogLines.joined(first, Array(first.indices), file.bytes, &framer).ranges where !line.isEmpty {
        total += 1
        guard framer.frame(file.bytes, line, into: &record) else { continue }
        framed += 1
        if book.rule(for: &record) != nil { ruled += 1 }
      }
    }
    return (framed, ruled, total)
  }

  private static func firstLines(_ bytes: [UInt8]) -> [Range<Int>] {
    var ranges: [Range<Int>] = []
    var start = 0
    for position in bytes.indices where bytes[position] == 0x0A {
      ranges.append(start..<position)
      start = position + 1
      if ranges.count == sample { return ranges }
    }
    if start < bytes.count { ranges.append(start..<bytes.count) }
    return ranges
  }
}
