import Timelines

/// Finds time, sentence and node of lines by the framings of a mapping.
struct Framer {
  let mapping: Mapping
  let zone: Int
  /// The day that times belong to which do not tell it.
  let date: (year: Int64, month: Int64, day: Int64)
  private var matcher = PatternMatcher()
  private let layouts: [Layout]

  /// How many days the year has that such times belong to.
  var daysOfYear: Int64 { TimeReader.days(date.year + 1, 1, 1) - TimeReader.days(date.year, 1, 1) }

  init(_ mapping: Mapping, zone: Int, date: (year: Int64, month: Int64, day: Int64) = (2_000, 1, 1)) {
    self.mapping = mapping
    layouts = mapping.framings.map(Layout.init)
    self.date = date
    self.zone = zone
  }

  /// Reads `bytes[line]` into `record`; false when no framing takes it.
  mutating func frame(_ bytes: [UInt8], _ line: Range<Int>, into record: inout Record) -> Bool {
    record.node = nil
    if frameWhole(bytes, line, into: &record) { return true }
    for prefix in mapping.prefixes where matcher.matches(prefix, bytes, line) {
      guard let whole = matcher.range(0), whole.lowerBound == line.lowerBound, !whole.isEmpty else { continue }
      let node = prefix.group(named: "node").flatMap { matcher.range($0) }
      if frameWhole(bytes, whole.upperBound..<line.upperBound, into: &record) {
        if record.node == nil { record.node = node.map { Slice(bytes, $0).text } }
        return true
      }
    }
    return frameUndressed(bytes, line, node: nil, depth: 0, into: &record)
  }

  /// Tools put lines into lines, and some of them do so twice: the innermost that names the node counts.
  private mutating func frameUndressed(
    _ bytes: [UInt8], _ line: Range<Int>, node: Slice?, depth: Int, into record: inout Record
  ) -> Bool {
    guard depth < 3 else { return false }
    for inner in Dressings.standard.undress(bytes, line, &matcher) {
      let node = inner.node ?? node
      if frameWhole(inner.line.bytes, inner.line.range, into: &record) {
        if record.node == nil { record.node = node?.text }
        return true
      }
      if frameUndressed(inner.line.bytes, inner.line.range, node: node, depth: depth + 1, into: &record) { return true }
    }
    return false
  }

  /// Whether an unframed line belongs to the line before it.
  mutating func continues(_ bytes: [UInt8], _ line: Range<Int>) -> Bool {
    if line.isEmpty { return true }
    for pattern in mapping.continuations where matcher.matches(pattern, bytes, line) { return true }
    return false
  }

  private mutating func frameWhole(_ bytes: [UInt8], _ line: Range<Int>, into record: inout Record) -> Bool {
    let line = record.load(bytes, line)
    for index in layouts.indices {
      record.framing = index
      if frame(line, as: layouts[index], &record) { return true }
    }
    return false
  }

  @inline(__always) private mutating func frame(_ line: Range<Int>, as layout: Layout, _ record: inout Record) -> Bool {
    if let message = layout.message {
      guard frameJSON(line, layout, message: message, &record) else { return false }
    } else if case .regex(let pattern, let time, let message, let node) = layout.framing.form {
      guard frameText(line, pattern, (time, message, node), &record) else { return false }
    }
    record.splitsPairs = layout.framing.pairs
    record.group = layout.framing.group.flatMap { record.text(of: $0) } ?? group(of: record)
    if let resolution = layout.framing.resolution { record.stamp.resolution = resolution }
    return true
  }

  @inline(__always) private func frameJSON(
    _ line: Range<Int>, _ layout: Layout, message: FieldPath, _ record: inout Record
  ) -> Bool {
    guard let first = line.first(where: { record.buffer.bytes[$0] != 0x20 && record.buffer.bytes[$0] != 9 }),
      record.buffer.bytes[first] == UInt8(ascii: "{"), record.json.scan(record.buffer.bytes, line)
    else { return false }
    record.groups = nil
    guard let sentence = record.field(message) else { return false }
    for index in layout.framing.required.indices where record.field(layout.framing.required[index]) == nil {
      return false
    }
    let written = layout.time.flatMap { record.field($0) }
    guard layout.time == nil || written != nil, setStamp(written, &record) else { return false }
    record.message = sentence
    if let node = layout.node { record.node = record.text(of: node) }
    return true
  }

  private mutating func frameText(
    _ line: Range<Int>, _ pattern: Pattern, _ groups: (time: Int?, message: Int, node: Int?), _ record: inout Record
  ) -> Bool {
    guard matcher.matches(pattern, record.buffer.bytes, line), let message = matcher.range(groups.message),
      setStamp(groups.time.flatMap { matcher.range($0) }, &record)
    else { return false }
    record.groups = (pattern, pattern.groupNames.indices.map { matcher.range($0) })
    // Some forms end with an object.
    let fields = pattern.group(named: "fields").flatMap { matcher.range($0) }
    if fields.map({ !record.json.scan(record.buffer.bytes, $0) }) ?? true { record.json = JSONObject() }
    record.message = message
    if let node = groups.node { record.node = matcher.range(node).map { record.buffer.text($0) } }
    return true
  }

  @inline(__always) private mutating func group(of record: Record) -> String? {
    guard let pattern = mapping.group, matcher.matches(pattern, record.buffer.bytes, record.message),
      let range = pattern.group(named: "group").flatMap({ matcher.range($0) })
    else { return nil }
    return record.buffer.text(range)
  }

  /// The time in `bytes[range]`, as the framing with that index writes them.
  func stamp(_ bytes: [UInt8], _ range: Range<Int>, framing: Int) -> TimeReader.Stamp? {
    let zone = mapping.framings[framing].zone ?? zone
    guard let pattern = mapping.framings[framing].pattern else {
      return TimeReader.read(bytes, range, mapping.framings[framing].time, zone: zone)
    }
    return pattern.read(bytes, range, on: date, zone: zone)
  }

  /// Reads the time of a line, if it has one; false when `written` is something else.
  private func setStamp(_ written: Range<Int>?, _ record: inout Record) -> Bool {
    record.hasTime = written != nil
    record.stamp = TimeReader.Stamp(microseconds: 0, resolution: 1)
    guard let written else { return true }
    guard let stamp = stamp(record.buffer.bytes, written, framing: record.framing) else { return false }
    record.stamp = stamp
    // A clock that counts from 1970 has counted more than a year.
    return !mapping.framings[record.framing].time.isEpoch || stamp.microseconds > 31_536_000_000_000
  }
}

/// A framing behind one reference, with the paths of one for JSON at hand: a copy of it would count a dozen for each line.
private final class Layout {
  let framing: Framing
  let time: FieldPath?
  /// Nil for a framing by pattern.
  let message: FieldPath?
  let node: FieldPath?

  init(_ framing: Framing) {
    self.framing = framing
    (time, message, node) =
      if case .json(let time, let message, let node) = framing.form { (time, message, node) } else { (nil, nil, nil) }
  }
}
