import Timelines

/// A text with holes: `MsgVote`, `{term}`, `{remote-peer-id, remote-member-id}`, `{zxid | number | high32}`.
///
/// A hole names one or more fields, of which the first that is present counts, and filters that change the value. When a
/// hole has no value the whole template has none.
///
/// It never changes, and is a class only so that handing it on counts one reference.
final class Template: Sendable {
  /// What stands between two braces, and the text from there to the next hole.
  final class Hole: Sendable {
    let path: FieldPath
    /// The fields that count, one after the other, where that one is missing or empty.
    let alternatives: [FieldPath]
    let filters: [Filter]
    let tail: [UInt8]

    init(path: FieldPath, alternatives: [FieldPath], filters: [Filter], tail: [UInt8]) {
      (self.path, self.alternatives, self.filters, self.tail) = (path, alternatives, filters, tail)
    }

    /// Its field after its filters.
    @inline(never) func value(in record: inout Record) -> Range<Int>? { filter(field(in: &record), in: &record) }

    /// The first of its fields that the line has and that is not empty.
    @inline(__always) func field(in record: inout Record) -> Range<Int>? {
      if let value = record.value(path), !value.isEmpty { return value }
      for index in alternatives.indices {
        if let value = record.value(alternatives[index]), !value.isEmpty { return value }
      }
      return nil
    }

    /// What its filters make of `value`, one after the other.
    @inline(__always) func filter(_ value: Range<Int>?, in record: inout Record) -> Range<Int>? {
      var value = value
      for index in filters.indices { value = filters[index].apply(to: value, in: &record) }
      return value
    }
  }

  /// The text before the first hole.
  let head: [UInt8]
  let holes: [Hole]
  /// The text, when there is no hole in it.
  let constant: String?
  /// Its hole, when it is one and nothing else.
  let bare: Hole?
  /// The field that it stands for as it is, as most templates do.
  private let plain: FieldPath?
  /// Its name, by which a group of a pattern is found without counting a reference.
  private let plainName: FieldName?

  init(head: [UInt8], holes: [Hole]) {
    (self.head, self.holes) = (head, holes)
    constant = holes.isEmpty ? String(decoding: head, as: UTF8.self) : nil
    bare = head.isEmpty && holes.count == 1 && holes[0].tail.isEmpty ? holes[0] : nil
    plain = bare.flatMap { $0.filters.isEmpty && $0.alternatives.isEmpty ? $0.path : nil }
    plainName = plain?.key
  }

  /// The value for one line. The record's buffer is left as it was.
  func evaluate(_ record: inout Record) -> String? {
    if let constant { return constant }
    let start = record.buffer.end
    defer { record.buffer.cut(at: start) }
    return place(in: &record).map { record.text($0) }
  }

  /// Where the value lies in the record's buffer: in the line, or behind it, where it has been put together.
  func place(in record: inout Record) -> Range<Int>? {
    if let plainName, let value = record.captured(plainName) { return value.isEmpty ? nil : value }
    if let plain { return record.value(plain).flatMap { $0.isEmpty ? nil : $0 } }
    if let bare { return bare.value(in: &record) }
    let start = record.buffer.end
    if !head.isEmpty { record.buffer.append(head) }
    for index in holes.indices {
      let hole = holes[index]
      let end = record.buffer.end
      guard let value = hole.value(in: &record) else { return nil }
      record.buffer.move(value, to: end)
      if !hole.tail.isEmpty { record.buffer.append(hole.tail) }
    }
    return start..<record.buffer.end
  }
}

/// The name of a field, or the way to a value inside an object: `event.msg.from`.
///
/// It never changes, and is a class only so that handing it on counts one reference and not three.
final class FieldPath: Sendable {
  let name: String
  let key: FieldName
  let whole: [UInt8]
  let steps: [[UInt8]]
  /// Whether it may name what the import knows and no line says: `last.term`, `node.name`, `setting.NAME`.
  let isSpecial: Bool
  /// That of the key which an object needs to have it; none for a way, which several keys may begin.
  let mark: KeyMarks

  init(_ name: String) {
    self.name = name
    key = FieldName(name)
    whole = Array(name.utf8)
    steps = whole.split(separator: UInt8(ascii: ".")).map(Array.init)
    isSpecial = name == "last.term" || name == "node.name" || name.hasPrefix("setting.")
    var mark = KeyMarks()
    if steps.count <= 1, let last = whole.last { mark.add(count: whole.count, last: last) }
    self.mark = mark
  }
}
