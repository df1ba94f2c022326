extension TimelineWriter {
  /// The first line of the file of `timeline`, with its line end. O(header).
  static func header(of timeline: Timeline, version: Int64 = TimelineReader.latestVersion) -> [UInt8] {
    // A writer prepares all texts of its timeline, and the header needs none of them.
    var writer = TimelineWriter(Timeline(nodes: []))
    writer.writeHeader(
      timeline.header, version: version, nodes: timeline.nodes, lastEvent: timeline.events.last?.time ?? .zero)
    return writer.take()
  }

  mutating func writeHeader(
    _ header: Header, version: Int64 = TimelineReader.latestVersion, nodes: [String], lastEvent: Instant
  ) {
    put("{\"worldline\":")
    put(version)
    if !header.title.isEmpty { put(",\"title\":", string: header.title) }
    if !header.lesson.isEmpty { put(",\"lesson\":", string: header.lesson) }
    if !header.system.isEmpty { put(",\"system\":", string: header.system) }
    putDialects(header.dialects)
    put(header.isOrder ? ",\"unit\":\"step\",\"nodes\":" : ",\"unit\":\"us\",\"nodes\":")
    putArray(nodes)
    putSource(header.source)
    if !header.settings.isEmpty {
      put(",\"settings\":")
      putParameters(header.settings)
    }
    if let origin = header.origin { put(",\"origin\":", string: origin) }
    put(",\"end\":")
    put(max(header.end, lastEvent).microseconds)
    if header.isQuiet { put(",\"quiet\":true") }
    if let round = header.round {
      put(",\"round\":")
      put(round.microseconds)
    }
    if !header.remarks.isEmpty {
      put(",\"remarks\":")
      putArray(header.remarks)
    }
    put("}\n")
  }

  private mutating func putSource(_ source: Header.Source) {
    switch source {
    case .unknown: return
    case .simulated(let scenario, let seed, let parameters):
      put(",\"source\":{\"scenario\":", string: scenario)
      put(",\"seed\":")
      put(seed)
      if !parameters.isEmpty {
        put(",\"parameters\":")
        putParameters(parameters)
      }
    case .imported(let format, let files):
      put(",\"source\":{\"importer\":", string: format)
      put(",\"files\":")
      putArray(files)
    }
    put("}")
  }

  /// One dialect stands alone, several in an array.
  private mutating func putDialects(_ dialects: [Header.Dialect]) {
    guard !dialects.isEmpty else { return }
    put(dialects.count == 1 ? ",\"dialect\":" : ",\"dialect\":[")
    for (position, dialect) in dialects.enumerated() {
      if position > 0 { put(",") }
      switch dialect {
      case .named(let name): put("", string: name)
      case .tree(let text):
        precondition(Header.Dialect.tree(of: text) == dialect, "a dialect that is no compact JSON object: \(text)")
        put(text: text)
      }
    }
    if dialects.count > 1 { put("]") }
  }

  /// An object, or pairs where a key occurs twice, which an object must not.
  private mutating func putParameters(_ parameters: [Header.Parameter]) {
    let isObject = Set(parameters.map(\.key)).count == parameters.count
    put(isObject ? "{" : "[")
    for (position, parameter) in parameters.enumerated() {
      if position > 0 { put(",") }
      put(isObject ? "" : "[", string: parameter.key)
      put(isObject ? ":" : ",", string: parameter.value)
      if !isObject { put("]") }
    }
    put(isObject ? "}" : "]")
  }

  private mutating func putArray(_ texts: [String]) {
    put("[")
    for (position, text) in texts.enumerated() { put(position == 0 ? "" : ",", string: text) }
    put("]")
  }
}
