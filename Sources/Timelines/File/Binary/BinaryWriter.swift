/// Writes a binary timeline file word by word, and keeps its checksum.
struct BinaryWriter {
  /// What is written and not yet taken, as it stands in the file.
  private var words: [UInt64] = []
  private var checksum = FNV.offsetBasis

  /// Hands the file to `sink` in pieces of about `chunk` bytes.
  static func write<E: Error>(_ timeline: Timeline, chunk: Int, to sink: ([UInt8]) throws(E) -> Void) throws(E) {
    let tables = TableWriter.tables(of: timeline)
    var writer = BinaryWriter()
    writer.putBeginning(of: timeline, tables: tables.count)
    for event in timeline.recordedEvents {
      writer.put(event)
      if writer.holds(chunk) { try sink(writer.take()) }
    }
    for message in timeline.recordedMessages {
      writer.put(message)
      if writer.holds(chunk) { try sink(writer.take()) }
    }
    for offset in stride(from: 0, to: tables.count, by: 8) {
      writer.put(tables.withUnsafeBytes { $0.word(at: offset) })
      if writer.holds(chunk) { try sink(writer.take()) }
    }
    writer.put(writer.checksum)
    try sink(writer.take())
  }

  private mutating func putBeginning(of timeline: Timeline, tables: Int) {
    let (events, messages) = (timeline.recordedEvents.count, timeline.recordedMessages.count)
    put(BinaryTimeline.signature.withUnsafeBytes { $0.word(at: 0) })
    put(BinaryTimeline.version)
    put(UInt64(BinaryTimeline.Offset.events + (events + messages) * BinaryTimeline.recordSize + tables + 8))
    put(UInt64(events))
    put(UInt64(messages))
  }

  private mutating func put(_ event: Event) {
    put(UInt64(bitPattern: event.time.microseconds))
    put(event.node.index, event.first)
    put(event.second, UInt32(event.kind.rawValue) | UInt32(event.code) << 8 | UInt32(event.provenance.rawValue) << 16)
  }

  private mutating func put(_ message: Message) {
    let lie = message.lie.map { UInt32($0.rawValue) + 1 } ?? 0
    put(message.source.index, message.target.index)
    put(message.type.index, message.detail.index)
    put(message.term.number, UInt32(message.messageClass.rawValue) | lie << 8)
  }

  private mutating func put(_ first: UInt32, _ second: UInt32) { put(UInt64(first) | UInt64(second) << 32) }

  @inline(__always) private mutating func put(_ word: UInt64) {
    words.append(word.littleEndian)
    checksum = FNV.fold(word, into: checksum)
  }

  private func holds(_ bytes: Int) -> Bool { words.count * 8 >= bytes }

  private mutating func take() -> [UInt8] {
    defer { words.removeAll(keepingCapacity: true) }
    return words.withUnsafeBytes { Array($0) }
  }
}
