import CDeflate

extension ImportFile {
  /// The same log as lines of UTF-8 text, whatever a tool has packed, coloured or exported it into. Lines keep their numbers where
  /// the file has any.
  func unpacked() throws(ImportError) -> ImportFile {
    var file = self
    if file.bytes.starts(with: [0x1F, 0x8B]) {
      guard let plain = Gzip.decompress(file.bytes) else {
        throw .badLine(file: name, line: 1, found: "a damaged gzip file", expected: "one that gunzip reads")
      }
      file = ImportFile(node: node, name: name, bytes: plain)
    }
    if file.bytes.starts(with: [0xFF, 0xFE]) || file.bytes.starts(with: [0xFE, 0xFF]) {
      file.bytes = Self.utf8(ofUTF16: file.bytes)
    }
    // A process that writes on where its log was cut off by rotation leaves a hole before its next line.
    if file.bytes.first == 0, let first = file.bytes.firstIndex(where: { $0 != 0 }) { file.bytes.removeFirst(first) }
    if file.plainLines == nil, file.bytes.place(of: 0x1B) != nil { file.bytes = Self.withoutColours(file.bytes) }
    // Lines that belong together are found by what lies between them.
    if let end = file.bytes.firstIndex(of: 0x0A), end > 0, file.bytes[end - 1] == 0x0D {
      file.bytes.removeAll { $0 == 0x0D }
    }
    if let lines = StateLines.read(file.bytes) ?? DataNotationLines.read(file.bytes) { return file.holding(lines) }
    if ObjectLines.isMeant(by: file.bytes) { file.bytes = ObjectLines.separated(file.bytes) }
    for nested in Dressings.standard.nested {
      if let lines = nested.read(file.bytes) { return file.holding(lines) }
    }
    if let table = CommaSeparated(file.bytes, columns: Dressings.standard.columns) { file.bytes = table.objects() }
    if file.plainLines == nil { file.bytes = Self.joiningParts(file.bytes) }
    return file
  }

  private func holding(_ lines: DocumentLines) -> ImportFile {
    var file = self
    (file.bytes, file.lineNumbers) = (lines.bytes, lines.numbers)
    return file
  }

  private static func utf8(ofUTF16 bytes: [UInt8]) -> [UInt8] {
    let isLittle = bytes[0] == 0xFF
    let units = stride(from: 2, to: bytes.count - 1, by: 2).map { place in
      isLittle
        ? UInt16(bytes[place]) | UInt16(bytes[place + 1]) << 8 : UInt16(bytes[place]) << 8 | UInt16(bytes[place + 1])
    }
    return Array(String(decoding: units, as: UTF16.self).utf8)
  }

  /// Without what moves and colours a terminal (ECMA-48 §5.4): `ESC [`, parameters, one letter.
  private static func withoutColours(_ bytes: [UInt8]) -> [UInt8] {
    var plain: [UInt8] = []
    plain.reserveCapacity(bytes.count)
    var position = 0
    while position < bytes.count {
      guard bytes[position] == 0x1B, position + 1 < bytes.count, bytes[position + 1] == UInt8(ascii: "[") else {
        if bytes[position] != 0x1B { plain.append(bytes[position]) }
        position += 1
        continue
      }
      position += 2
      while position < bytes.count, (0x20...0x3F).contains(bytes[position]) { position += 1 }
      position += 1
    }
    return plain
  }

  private static let markOfPart = Array(" P ".utf8)

  /// Whether a line may be part of a longer one. Those begin with a time.
  static func mayBePart(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
    bytes.first != UInt8(ascii: "{") && bytes.contains(markOfPart, in: bytes.indices)
  }

  /// Container runtimes write long lines in parts, marked `P`, up to the last one, marked `F`.
  private static func joiningParts(_ bytes: [UInt8]) -> [UInt8] {
    let parts = [" stdout P ", " stderr P "].map { Array($0.utf8) }
    let ends = [" stdout F ", " stderr F "].map { Array($0.utf8) }
    func content(_ line: Range<Int>) -> (start: Int, isPart: Bool)? {
      // A time, a stream and a mark.
      let head = bytes[line].prefix(60)
      guard let first = head.firstIndex(of: 0x20), first + 10 <= line.upperBound else { return nil }
      let mark = bytes[first..<first + 10]
      if parts.contains(where: { mark.elementsEqual($0) }) { return (first + 10, true) }
      return ends.contains { mark.elementsEqual($0) } ? (first + 10, false) : nil
    }
    // Most logs have no such mark anywhere, which is seen sooner than where their lines are.
    guard bytes.withUnsafeBufferPointer({ $0.contains(markOfPart, in: $0.indices) }) else { return bytes }
    let lines = lineRanges(of: bytes)
    guard lines.contains(where: { content($0)?.isPart ?? false }) else { return bytes }
    var joined: [UInt8] = []
    joined.reserveCapacity(bytes.count)
    /// Lines that went into the one before them.
    var swallowed = 0
    var isOpen = false
    for line in lines {
      let found = content(line)
      joined += bytes[(isOpen ? found?.start ?? line.lowerBound : line.lowerBound)..<line.upperBound]
      isOpen = found?.isPart ?? false
      if isOpen {
        swallowed += 1
      } else {
        joined += [UInt8](repeating: 0x0A, count: swallowed + 1)
        swallowed = 0
      }
    }
    return joined
  }
}

/// Reads what `gzip` wrote.
enum Gzip {
  /// No log is larger than this, but a file made to fill the memory would be.
  private static let largest = 4 << 30

  /// All members of the file, one after the other; nil for a damaged file, and for one that is too large.
  static func decompress(_ bytes: [UInt8]) -> [UInt8]? {
    guard let decompressor = libdeflate_alloc_decompressor() else { return nil }
    defer { libdeflate_free_decompressor(decompressor) }
    var result: [UInt8] = []
    var position = 0
    var capacity = max(1 << 16, bytes.count * 8)
    while position < bytes.count {
      var (used, status) = (0, LIBDEFLATE_BAD_DATA)
      let part = [UInt8](unsafeUninitializedCapacity: capacity) { buffer, count in
        var written = 0
        status = bytes.withUnsafeBytes { input in
          libdeflate_gzip_decompress_ex(
            decompressor, input.baseAddress?.advanced(by: position), bytes.count - position, buffer.baseAddress,
            capacity, &used, &written)
        }
        count = status == LIBDEFLATE_SUCCESS ? written : 0
      }
      if status == LIBDEFLATE_INSUFFICIENT_SPACE, capacity < largest {
        capacity *= 4
        continue
      }
      guard status == LIBDEFLATE_SUCCESS, result.count + part.count <= largest else { return nil }
      result += part
      position += used
    }
    return result
  }
}
