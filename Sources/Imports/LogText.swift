public import Timelines

/// The lines of the logs that a timeline came from, to be quoted.
public struct LogText: Sendable {
  /// In the order of the timeline's header.
  private var logs: [Log] = []

  private struct Log {
    var bytes: [UInt8]
    /// Where each line stands.
    var lines: [Range<Int>]
  }

  private let mapping: Mapping?

  /// Takes the files of an import, unpacked as the import does it. `timeline` is what came of it.
  /// - Throws: ``ImportError`` for a damaged archive.
  public init(_ files: [ImportFile], of timeline: Timeline) throws(ImportError) {
    guard case .imported(let format, let names) = timeline.header.source, names.starts(with: files.map(\.baseName))
    else {
      mapping = nil
      return
    }
    mapping = try? ImporterCatalog.mapping(named: format)
    for file in files {
      let plain = try file.unpacked()
      var lines = lineRanges(of: plain.bytes)
      if let numbers = plain.lineNumbers ?? plain.keptLines {
        // Of several that one line of a document became, the first tells what it is about.
        let first = Dictionary(zip(numbers, lines)) { first, _ in first }
        lines = (1...max(1, numbers.max() ?? 1)).map { first[$0] ?? 0..<0 }
      }
      logs.append(Log(bytes: plain.bytes, lines: lines))
    }
  }

  /// "took: 2s" for every field that stands after the sentence of a JSON line: before it loggers put what all their lines have.
  private func fields(after record: Record) -> [String] {
    guard let mapping, case .json(let time, let message, _) = mapping.framings[record.framing].form,
      let sentence = record.json.value(message.whole, in: record.buffer.bytes)
    else { return [] }
    return record.json.fields.filter { $0.value.lowerBound > sentence.lowerBound }.compactMap { field in
      let key = String(decoding: record.buffer.bytes[field.key], as: UTF8.self)
      guard key != time?.name, let value = JSONObject.decode(record.buffer.bytes, field.value) else { return nil }
      return "\(key): \(value.text)"
    }
  }

  /// What a line says, without its time and whatever tools have put around it; nil where the file is not at hand.
  public subscript(line: SourceLine) -> String? {
    let number = Int(line.line) - 1
    guard logs.indices.contains(Int(line.file)), logs[Int(line.file)].lines.indices.contains(number) else { return nil }
    let log = logs[Int(line.file)]
    var record = Record()
    if let mapping {
      var framer = Framer(mapping, zone: 0)
      if framer.frame(log.bytes, log.lines[number], into: &record) {
        return trimmed(([record.sentence.text] + fields(after: record)).joined(separator: "; "))
      }
    }
    return trimmed(String(decoding: log.bytes[log.lines[number]], as: UTF8.self))
  }
}
