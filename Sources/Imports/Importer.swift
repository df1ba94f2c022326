public import Timelines

/// What an import gives back.
public struct ImportResult: Sendable {
  /// What happened according to the logs, with what was concluded beside it; every event tells which by its provenance.
  public var timeline: Timeline
  /// How much of the logs the timeline stands on.
  public var report: ImportReport
}

/// Turns the logs of a real cluster into a `Timeline`.
///
/// ```swift
/// let files = [ImportFile(name: "n1.log", bytes: bytes1), ImportFile(name: "n2.log", bytes: bytes2)]
/// let result = try Importer.import(files: files)
/// print(result.report)
/// ```
public enum Importer {
  /// Imports `files`, one log each.
  ///
  /// - Parameters:
  ///   - files: The logs, in the order in which their nodes are to stand in the picture.
  ///   - format: A name of ``ImporterCatalog``, or `auto` to find the one that understands the first lines best.
  ///   - options: What may be concluded beyond the logs, and what else is known of the cluster.
  /// - Throws: ``ImportError``.
  public static func `import`(
    files: [ImportFile], format: String = "auto", options: ImportOptions = ImportOptions()
  ) throws(ImportError) -> ImportResult {
    guard !files.isEmpty else { throw .noFiles }
    let files = try unpacked(files)
    if format == "auto" {
      let choice = try ImporterCatalog.recognise(files, zone: options.zoneOffset)
      var result = try run(choice.mapping, files, options)
      result.report.confidence = choice.confidence
      return result
    }
    return try run(try ImporterCatalog.mapping(named: format), files, options)
  }

  /// Imports `files` by the user's own mapping file; see docs/mapping-files.md.
  public static func `import`(
    files: [ImportFile], mappingFile: ImportFile, options: ImportOptions = ImportOptions()
  ) throws(ImportError) -> ImportResult {
    guard !files.isEmpty else { throw .noFiles }
    let text = String(decoding: mappingFile.bytes, as: UTF8.self)
    let mapping = try MappingReader.read(text, file: mappingFile.name)
    try MappingReader.checkDialect(
      in: text, file: mappingFile.name, against: options.dialects ?? ImporterCatalog.ownDialects,
      catalogs: options.catalogs)
    return try run(mapping, try unpacked(files), options)
  }

  /// The name of the importer that understands `files` best; it throws where none does.
  public static func recognised(_ files: [ImportFile]) throws(ImportError) -> String {
    try ImporterCatalog.recognise(try unpacked(files), zone: 0).mapping.name
  }

  private static func unpacked(_ files: [ImportFile]) throws(ImportError) -> [ImportFile] {
    var unpacked: [ImportFile] = []
    for file in files { unpacked.append(try file.unpacked()) }
    return unpacked
  }

  /// Which framing and which rule take `line`, for whoever writes a mapping.
  public static func explain(_ line: String, format: String) throws(ImportError) -> String {
    explain(line, try ImporterCatalog.mapping(named: format))
  }

  /// As above, for the user's own mapping file.
  public static func explain(_ line: String, mappingFile: ImportFile) throws(ImportError) -> String {
    explain(line, try MappingReader.read(String(decoding: mappingFile.bytes, as: UTF8.self), file: mappingFile.name))
  }

  private static func run(
    _ mapping: Mapping, _ files: [ImportFile], _ options: ImportOptions
  ) throws(ImportError) -> ImportResult {
    var session = Session(mapping: mapping, options: options)
    try LogReader.read(files, into: &session)
    guard session.report.framed > 0 else { throw nothingRecognised(files, tried: [mapping.name]) }
    try session.checkGroup()
    guard session.report.ruled > 0 else {
      let first = firstLine(files[0])
      throw .nothingMatched(file: files[0].name, line: 1, found: first, format: mapping.name)
    }
    return try conclude(&session)
  }

  /// All passes after the first.
  static func conclude(_ session: inout Session) throws(ImportError) -> ImportResult {
    let options = session.options
    session.collectSystems()
    session.readSpans()
    session.resolve()
    session.pairByClocks()
    try session.alignClocks()
    session.mendBeginnings()
    session.dropReplayedMemberships()
    session.checkOverlap()
    session.checkRoles()
    session.checkCompanions()
    if let list = options.messageList { try MessageList.read(list, into: &session) }
    if let faults = options.faultFile { try FaultFile.read(faults, into: &session) }
    session.pair()
    session.findTermsOfPromotions()
    session.findTermsOfStepDowns()
    session.inferSends()
    session.collectLinks()
    session.inferCrashes()
    session.inferUnloggedFalls()
    session.inferPauses()
    session.inferHaltedLeaders()
    session.inferPartitions()
    session.inferLeaders()
    session.noteMissingLogs()
    session.keepEndings()
    let (timeline, report) = Assembly.assemble(session)
    let length = max(timeline.header.end, timeline.events.last?.time ?? .zero)
    guard length.microseconds <= FieldForm.largest else { throw .tooLong(length) }
    return ImportResult(timeline: timeline, report: report)
  }

  static func nothingRecognised(_ files: [ImportFile], tried: [String]) -> ImportError {
    let file = files.first { !$0.bytes.isEmpty } ?? files[0]
    let cut = CutLines(lineRanges(of: file.bytes))
    if cut.areUsual {
      return .badLine(
        file: file.name, line: 1, found: "lines that are cut off after \(cut.longest) letters",
        expected: "whole ones; \(CutLines.advice)")
    }
    return .nothingRecognised(file: file.name, firstLine: firstLine(file), tried: tried)
  }

  private static func firstLine(_ file: ImportFile) -> String {
    let line = file.bytes.prefix(400).split(separator: 0x0A).first ?? []
    let text = String(decoding: line, as: UTF8.self)
    return String(text.map { $0.isASCII && ($0.asciiValue ?? 32) < 32 ? "\u{FFFD}" : $0 }).shortened()
  }

  private static func explain(_ line: String, _ mapping: Mapping) -> String {
    let bytes = Array(line.utf8)
    var framer = Framer(mapping, zone: 0)
    var record = Record()
    guard framer.frame(bytes, 0..<bytes.count, into: &record) else {
      return framer.continues(bytes, 0..<bytes.count)
        ? "no framing; continues the line before it"
        : "no framing takes it; tried \(mapping.framings.map(\.name).joined(separator: ", "))"
    }
    var text = "framing \(mapping.framings[record.framing].name)"
    if record.hasTime { text += "\ntime \(TimeReader.rfc3339(record.stamp.microseconds))" }
    if let node = record.node { text += "\nnode \(node)" }
    text += "\nsentence \(record.sentence.text)"
    var book = RuleBook(mapping)
    for identity in mapping.identities where book.select(identity.selector, &record) {
      if let id = identity.id.evaluate(&record) { text += "\nidentity \(id)" }
    }
    guard let index = book.rule(for: &record) else { return text + "\nno rule" }
    text += "\nrule \(mapping.rules[index].name)"
    for emit in mapping.rules[index].emits {
      let values = Attribute.allCases.compactMap { attribute -> String? in
        emit.values[attribute]?.evaluate(&record).map { "\(attribute.rawValue) \(NodeMarker.resolve($0) { $0 })" }
      }
      text += "\nemits \(emit.kind.rawValue)" + (values.isEmpty ? "" : ": " + values.joined(separator: ", "))
      let said = says(emit, &record).joined(separator: ", ")
      if !said.isEmpty { text += (emit.kind.hasFieldsAsAttributes ? ": " : "; says ") + said }
    }
    return text
  }

  /// The fields that an event says, each by its key.
  private static func says(_ emit: Emit, _ record: inout Record) -> [String] {
    emit.says.compactMap { saying in
      let time = { (text: String) in TimeReader.read(text)?.microseconds }
      do throws(FieldTemplate.Unfit) {
        let value = try saying.template.value(as: saying.form, time: time, &record)
        return value.map { "\(saying.key.word) \(NodeMarker.resolve($0.description) { $0 })" }
      } catch { return "\(saying.key.word) not, for it is \(error.found)" }
    }
  }
}
