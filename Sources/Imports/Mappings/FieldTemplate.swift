import Timelines

/// How a mapping writes a field: a value, a list, rows of entries, or how many entries there are.
enum FieldTemplate: Sendable {
  case single(Template)
  case list([Template])
  case rows([[Template]])
  /// So many entries after an index; their terms are not known.
  case counted(Template, after: Template)

  /// All templates in it.
  var templates: [Template] {
    switch self {
    case .single(let template): [template]
    case .list(let list): list
    case .rows(let rows): rows.flatMap { $0 }
    case .counted(let count, let after): [count, after]
    }
  }

  /// What a line says that does not fit the field.
  struct Unfit: Error {
    var found: String
    /// Whether it would fit, were there not so much before it.
    var isLimit = false
  }

  /// More entries are damage: no log sends so many at once.
  static let entryLimit = 10_000

  /// How many entries all lines of an import together may count: a short line stands for thousands of them, so that a small
  /// log could fill the memory.
  static let importEntryLimit = 1_000_000

  /// What one line says; nil when it lacks a value that is needed. `time` reads a time of day as the line writes them;
  /// `room` is how many entries may still be counted.
  func value(
    as form: FieldForm, time: (String) -> Int64?, room: Int = importEntryLimit, _ record: inout Record
  ) throws(Unfit) -> FieldValue? {
    switch (form, self) {
    case (.nodes, .single(let template)):
      return template.items(&record).map { .ids($0.contains(where: NodeMarker.isIn) ? $0.map(Self.unmarked) : $0) }
    case (.nodes, .list(let list)):
      let ids = list.map { $0.evaluate(&record) }
      return ids.contains(nil) ? nil : .ids(ids.compactMap { $0.map(Self.unmarked) })
    case (.position, .list(let list)): return try position(list, &record)
    case (.bounds, .list(let list)): return try between(list, time, &record)
    case (.entries, .counted(let count, let after)): return try counted(count, after, room, &record)
    case (.entries, .list): return .entries([])
    case (.entries, .rows(let rows)):
      var entries: [FieldValue.Entry] = []
      for row in rows {
        guard case .position(let index, let term)? = try position(row, &record) else { return nil }
        let value = row.count > 2 ? row[2].evaluate(&record) ?? "" : ""
        entries.append(FieldValue.Entry(index: index, term: term, value: value))
      }
      return .entries(entries)
    case (_, .single(let template)):
      guard let text = template.evaluate(&record) else { return nil }
      return try form.value(of: text)
    default: return nil
    }
  }

  private func position(_ list: [Template], _ record: inout Record) throws(Unfit) -> FieldValue? {
    guard let text = list[0].evaluate(&record), let index = try FieldForm.number(text, upTo: FieldForm.largest) else {
      return nil
    }
    let term = list.count > 1 ? list[1].evaluate(&record) : nil
    return .position(index, try term.flatMap { text throws(Unfit) in try FieldForm.term(text) })
  }

  private func between(
    _ list: [Template], _ time: (String) -> Int64?, _ record: inout Record
  ) throws(Unfit) -> FieldValue? {
    var times: [Int64] = []
    for template in list {
      guard let text = template.evaluate(&record) else { return nil }
      guard let stamp = time(text) else { throw Unfit(found: "\"\(text.shortened())\", which is no time") }
      times.append(stamp)
    }
    guard times[0] <= times[1] else { throw Unfit(found: "bounds of which the second comes first") }
    return .between(times[0], times[1])
  }

  private func counted(
    _ count: Template, _ after: Template, _ room: Int, _ record: inout Record
  ) throws(Unfit) -> FieldValue? {
    guard let countText = count.evaluate(&record), let afterText = after.evaluate(&record),
      let count = try FieldForm.number(countText, upTo: Self.entryLimit),
      let after = try FieldForm.number(afterText, upTo: FieldForm.largest - Self.entryLimit)
    else { return nil }
    guard count <= room else {
      throw Unfit(found: "a number of \(count), and no import counts above \(Self.importEntryLimit)", isLimit: true)
    }
    return .entries((0..<count).map { FieldValue.Entry(index: after + 1 + $0, term: nil) })
  }

  private static func unmarked(_ id: String) -> String { NodeMarker.resolve(id) { $0 } }
}

extension FieldForm {
  /// The value that `text` is; nil for a text that stands for none.
  func value(of text: String) throws(FieldTemplate.Unfit) -> FieldValue? {
    switch self {
    case .number(let limit): return try Self.number(text, upTo: limit).map { .number($0) }
    case .term: return try Self.term(text).map { .number($0) }
    case .word, .code:
      if text.isEmpty { return nil }
      // With ids in it, it is looked at when they are names.
      if !NodeMarker.isIn(text) { try wordRule?.check(text) }
      return .text(text)
    case .node: return text.isEmpty ? nil : .ids([NodeMarker.resolve(text) { $0 }])
    case .phase:
      guard OperationPhase.allCases.contains(where: { $0.word == text }) else {
        let words = OperationPhase.allCases.map(\.word)
        let hint = nearestWord(to: text, among: words).map { " (did you mean \($0)?)" } ?? ""
        throw FieldTemplate.Unfit(found: "\"\(text.shortened())\"\(hint)")
      }
      return .text(text)
    case .bounds:
      guard let length = DurationReader.read(text) else {
        throw FieldTemplate.Unfit(found: "\"\(text.shortened())\", which is not a length of time")
      }
      return .around(length)
    case .received:
      guard text == "true" else { throw FieldTemplate.Unfit(found: "\"\(text.shortened())\"") }
      return .received
    default: return .text(text)
    }
  }

  /// What a text has to be, where it has to be a word.
  var wordRule: WordRule? {
    switch self {
    case .word: .role
    case .code: .code
    default: nil
    }
  }

  static func number(_ text: String, upTo limit: Int) throws(FieldTemplate.Unfit) -> Int? {
    if text.isEmpty { return nil }
    guard text.utf8.allSatisfy({ (48...57).contains($0) }), let number = Int(text), number <= limit else {
      throw FieldTemplate.Unfit(found: "\"\(text.shortened())\", which is not a number from 0 to \(limit)")
    }
    return number
  }

  static func term(_ text: String) throws(FieldTemplate.Unfit) -> Int? { try number(text, upTo: Int(UInt32.max) - 1) }
}

extension WordRule {
  func check(_ word: String) throws(FieldTemplate.Unfit) {
    guard allows(word) else { throw FieldTemplate.Unfit(found: "\"\(word.shortened())\", which is not a word") }
  }
}

extension Template {
  /// The items of a value that lists some: `(1 2 3)`, `["a","b"]`. Filters change each of them.
  func items(_ record: inout Record) -> [String]? {
    let start = record.buffer.end
    defer { record.buffer.cut(at: start) }
    guard let list = bare.map({ $0.field(in: &record) }) ?? place(in: &record) else { return nil }
    let places = Self.items(at: list, in: &record.buffer)
    var items: [String] = []
    items.reserveCapacity(places.count)
    for place in places {
      guard let item = bare.map({ $0.filter(place, in: &record) }) ?? place else { return nil }
      items.append(record.text(item))
    }
    return items
  }

  /// Where the items of a list lie. Those of one that is not ASCII are added to the buffer.
  private static func items(at list: Range<Int>, in buffer: inout ByteBuffer) -> [Range<Int>] {
    guard buffer.bytes[list].allSatisfy({ $0 < 0x80 }) else {
      let items = buffer.text(list).split { !($0.asciiValue.map { isOfItem[Int($0)] } ?? ($0.isLetter || $0.isNumber)) }
      return items.map { buffer.append(String($0)) }
    }
    var (items, start) = ([Range<Int>](), list.lowerBound)
    items.reserveCapacity(8)
    for end in start...list.upperBound where end == list.upperBound || !isOfItem[Int(buffer.bytes[end])] {
      if start < end { items.append(start..<end) }
      start = end + 1
    }
    return items
  }

  /// What of ASCII belongs to an item: letters, digits, the marks of addresses, and those of ``NodeMarker``.
  private static let isOfItem = "-.:@/\u{1}\u{2}".utf8.reduce(into: ByteSet.word) { $0.insert($1) }.table
}
