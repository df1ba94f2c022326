extension Timeline {
  /// The timeline as a file of JSON Lines (`docs/timeline-format.md`); reading it back gives an equal value.
  ///
  /// Equal timelines give equal bytes, on every machine. For large timelines prefer ``write(chunk:to:)``.
  public func written() -> [UInt8] {
    var result: [UInt8] = []
    write { result.append(contentsOf: $0) }
    return result
  }

  /// Hands the file to `sink` piece by piece, each of about `chunk` bytes and ending at a line end.
  public func write<E: Error>(chunk: Int = 1 << 16, to sink: ([UInt8]) throws(E) -> Void) throws(E) {
    var writer = TimelineWriter(self)
    writer.writeHeader(header, nodes: nodes, lastEvent: events.last?.time ?? .zero)
    for index in recordedEvents.indices {
      writer.writeEvent(index)
      if writer.count >= chunk { try sink(writer.take()) }
    }
    if writer.count > 0 { try sink(writer.take()) }
  }

  /// The timeline as a file of that format; reading it back gives an equal value.
  ///
  /// A binary file keeps the labels as they are numbered, so that equal timelines that came about in other ways may give other bytes.
  public func written(as format: TimelineFormat) -> [UInt8] {
    var result: [UInt8] = []
    write(as: format) { result.append(contentsOf: $0) }
    return result
  }

  /// Hands the file of that format to `sink` piece by piece, each of about `chunk` bytes.
  public func write<E: Error>(
    as format: TimelineFormat, chunk: Int = 1 << 16, to sink: ([UInt8]) throws(E) -> Void
  ) throws(E) {
    switch format {
    case .jsonLines: try write(chunk: chunk, to: sink)
    case .binary: try BinaryWriter.write(self, chunk: chunk, to: sink)
    }
  }
}
