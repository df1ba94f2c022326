import Timelines

extension Importer {
  /// Whether a timeline file says in its first line that it was imported from logs.
  public static func isImport(_ file: ImportFile) -> Bool {
    var scanner = JSONScanner(file.bytes, from: 0, lineEndsAreSpace: false)
    return (try? scanner.value("a header"))?["source"]?["importer"] != nil
  }

  /// Makes one timeline of those that were imported host by host, each from the log of one node.
  ///
  /// What a log said is taken back out of its timeline, and what was concluded from it alone is left out; then clocks are put right,
  /// messages paired and faults concluded as in one import of all logs. That one knows more, and may say more: a timeline does not
  /// hold the lines that told nothing, nor what tells messages apart beside their term.
  ///
  /// - Parameters:
  ///   - timelines: Timeline files as lines, in the order in which their nodes are to stand in the picture.
  ///   - mappingFile: The user's own mapping, where they were imported by one.
  ///   - options: As for an import; what concerns the reading of lines has no effect.
  /// - Throws: ``ImportError`` that names the file that does not fit.
  public static func merge(
    timelines: [ImportFile], mappingFile: ImportFile? = nil, options: ImportOptions = ImportOptions()
  ) throws(ImportError) -> ImportResult {
    let hosts = try timelines.map { file throws(ImportError) in try HostTimeline(file) }
    guard let first = hosts.first else { throw .noFiles }
    if let other = hosts.first(where: { $0.format != first.format }) {
      throw other.refusal("an import of \(other.format)", expected: "one of \(first.format), as \(first.file) is")
    }
    let groups = hosts.compactMap { host in host.group.map { (host: host, name: $0) } }
    if let one = groups.first, let other = groups.first(where: { $0.name != one.name }) {
      throw other.host.refusal(
        "an import of the group \(other.name.shortened())",
        expected: "one of \(one.name.shortened()), as \(one.host.file) is: import all with the same --group")
    }
    guard mappingFile != nil || ImporterCatalog.names.contains(first.format) else {
      throw first.refusal("an import by the mapping \(first.format)", expected: "that mapping beside it: --map FILE")
    }
    let mapping =
      if let mappingFile {
        try MappingReader.read(String(decoding: mappingFile.bytes, as: UTF8.self), file: mappingFile.name)
      } else {
        try ImporterCatalog.mapping(named: first.format)
      }
    guard mapping.name == first.format else {
      throw first.refusal(
        "an import of \(first.format)", expected: "one by the mapping \(mapping.name) that --map names")
    }
    var session = Session(mapping: mapping, options: options)
    (session.hasTimes, session.hasWallClock) = (true, true)
    for host in hosts { try host.read(into: &session) }
    return try conclude(&session)
  }
}

extension Session {
  /// What the only node with a log is called in those of the others, which may be imported elsewhere and put beside it later.
  var ownIDs: [Header.Parameter] {
    let logged = lives.indices.filter { lives[$0].first != .max }
    guard logged.count == 1, lives.count > 1, hasWallClock else { return [] }
    // An address may have "user:password@" before it.
    let ids = nodes.ids(of: logged[0]).filter { id in !(id.lastIndex(of: "@").map { id[..<$0].contains(":") } ?? false)
    }
    return ids.prefix(8).map { Header.Parameter(key: HostTimeline.idKey, value: $0) }
  }
}
