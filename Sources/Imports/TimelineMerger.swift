public import Timelines

/// Puts timelines of one run together that several hosts have written, each with its own clock.
///
/// Hosts tell the two ends of a message by one id. From messages both ways follows how far their clocks are apart, as in an import: the
/// clocks that agree are right, and the others are put right by them.
public enum TimelineMerger {
  /// One timeline with all nodes and events of `files`, which are timeline files of format 2.
  ///
  /// - Throws: ``ImportError`` that names the place: a line that is none, two sends of one message, hosts of which nothing tells how
  ///   their clocks go together.
  public static func merge(_ files: [ImportFile]) throws(ImportError) -> Timeline {
    var parts = try files.map { file throws(ImportError) in try Part(file) }
    let courses = try courses(of: parts)
    for index in parts.indices { parts[index].correct(by: courses[index]) }
    let start = parts.map(\.earliest).min() ?? 0
    var bytes = header(of: parts, start: start, courses)
    for event in CommonOrder(parts).events {
      bytes += parts[event.part].line(event.index, from: start, noEarlierThan: event.time)
    }
    do {
      return try Timeline(reading: bytes, named: files.map(\.baseName).joined(separator: " + "))
    } catch {
      throw .badTimeline(error.description)
    }
  }

  private static func courses(of parts: [Part]) throws(ImportError) -> [Int: ClockCourse] {
    var sends: [String: (part: Int, time: Int64)] = [:]
    for (index, part) in parts.enumerated() {
      for (message, time) in part.sends {
        if let other = sends.updateValue((index, time), forKey: message), other.part != index {
          throw .badLine(
            file: part.file.baseName, line: 1,
            found: "message \(message), which \(parts[other.part].file.baseName) sends too",
            expected: "ids that no two hosts give, such as n1-17")
        }
      }
    }
    let samples = parts.enumerated().flatMap { index, part in
      part.receipts.compactMap { message, time -> ClockSample? in
        guard let send = sends[message], send.part != index else { return nil }
        return ClockSample(source: send.part, target: index, sent: send.time, received: time, unit: 1)
      }
    }
    // Times that count from the start of each file have nothing in common but messages.
    for (index, part) in parts.enumerated() where part.origin == nil {
      let hasBoth = samples.contains { $0.source == index } && samples.contains { $0.target == index }
      guard !hasBoth, parts.count > 1 else { continue }
      throw .badLine(
        file: part.file.baseName, line: 1, found: "no 'origin', and no messages to and from the other hosts",
        expected: "the wall-clock time of instant zero, such as \"origin\":\"2026-11-23T04:41:44Z\"")
    }
    return ClockCourse.courses(from: ClockSample.withoutStrays(samples), count: parts.count) ?? [:]
  }

  private static func header(of parts: [Part], start: Int64, _ courses: [Int: ClockCourse]) -> [UInt8] {
    func text(_ string: String) -> String { String(decoding: JSONQuoting.quoted(string), as: UTF8.self) }
    var nodes: [String] = []
    for node in parts.flatMap(\.nodes) where !nodes.contains(node) { nodes.append(node) }
    var members = ["\"worldline\":2", "\"unit\":\"us\"", "\"nodes\":[\(nodes.map(text).joined(separator: ","))]"]
    var said: Set<String> = ["worldline", "unit", "nodes", "origin", "end", "remarks", "source", "quiet"]
    for (key, value) in parts.flatMap(\.others) where said.insert(key).inserted {
      members.append("\(text(key)):\(value)")
    }
    if parts.contains(where: { $0.origin != nil }) { members.append("\"origin\":\(text(TimeReader.rfc3339(start)))") }
    if let end = parts.map(\.latest).max() { members.append("\"end\":\(end - start)") }
    let remarks = courses.sorted { $0.key < $1.key }.map { index, course in
      let side = course.ahead > 0 ? "ahead" : "behind"
      let length = Elapsed(microseconds: abs(course.ahead))
      return
        "the clock of \(parts[index].file.baseName) was \(length) \(side), to within \(Elapsed(microseconds: course.error)), and is put right"
    }
    if !remarks.isEmpty { members.append("\"remarks\":[\(remarks.map(text).joined(separator: ","))]") }
    return Array("{\(members.joined(separator: ","))}\n".utf8)
  }
}

/// The timeline of one host.
private struct Part {
  let file: ImportFile
  private(set) var nodes: [String] = []
  /// Microseconds since 1970; nil where the file does not say.
  private(set) var origin: Int64?
  /// Keys of the header that others may lack, with their values as they stand.
  private(set) var others: [(key: String, value: String)] = []
  /// By the id of the message.
  private(set) var sends: [(message: String, time: Int64)] = []
  private(set) var receipts: [(message: String, time: Int64)] = []
  private(set) var events: [Line] = []
  private var end: Int64?

  /// A line as it stands, but for the instants in it.
  struct Line {
    enum Piece {
      case text(ArraySlice<UInt8>)
      case instant(Int64)
    }

    var time: Int64
    var pieces: [Piece] = []
    /// The message that it sends.
    var sent: String?
    /// The messages that are sent before it: the one that it receives, and the one that its own is like.
    var follows: [String] = []
  }

  var earliest: Int64 { min(origin ?? .max, events.map(\.time).min() ?? .max) }
  var latest: Int64 { max(end ?? .min, events.map(\.time).max() ?? origin ?? 0) }

  init(_ file: ImportFile) throws(ImportError) {
    self.file = file
    var unit = TimeUnit.us
    var isHeader = true
    for (index, range) in lineRanges(of: file.bytes).enumerated() where !range.isEmpty {
      do {
        var scanner = JSONScanner(file.bytes, from: range.lowerBound, lineEndsAreSpace: false)
        let line = try scanner.value("an event in braces")
        if isHeader {
          unit = try readHeader(line)
          isHeader = false
        } else {
          try read(line, range, unit)
        }
      } catch {
        throw .badLine(file: file.baseName, line: index + 1, found: error.found, expected: error.expected)
      }
    }
    events = events.enumerated().sorted { ($0.element.time, $0.offset) < ($1.element.time, $1.offset) }.map(\.element)
  }

  private mutating func readHeader(_ line: JSONValue) throws(JSONError) -> TimeUnit {
    guard case .number(let version)? = line["worldline"]?.content, version.integer() == 2 else {
      throw JSONError(at: line.offset, found: "no timeline of format 2", expected: "\"worldline\":2 in the first line")
    }
    let word = try line["unit"]?.string() ?? "us"
    guard let unit = TimeUnit(rawValue: word), unit != .step else {
      throw JSONError(
        at: line.offset, found: "the unit \(quoted(word))", expected: "us, ms, s or ns: orders do not merge")
    }
    for node in try line["nodes"]?.array() ?? [] { nodes.append(try node.string()) }
    if let text = try line["origin"]?.string() { origin = TimeReader.read(text)?.microseconds }
    if case .number(let number)? = line["end"]?.content {
      end = (origin ?? 0) + (try unit.microseconds(number, at: line.offset))
    }
    for member in try line.object() { others.append((member.key, try text(of: member.value))) }
    return unit
  }

  /// A value as it stands in the file, without spaces.
  private func text(of value: JSONValue) throws(JSONError) -> String {
    var scanner = JSONScanner(file.bytes, from: value.offset)
    return try scanner.compactText()
  }

  private mutating func read(_ line: JSONValue, _ range: Range<Int>, _ unit: TimeUnit) throws(JSONError) {
    guard let value = line["t"], case .number(let number) = value.content else {
      throw JSONError(at: line.offset, found: "no time", expected: "\"t\", the time of the event")
    }
    let time = (origin ?? 0) + (try unit.microseconds(number, at: value.offset))
    var instants = [value]
    if case .array(let bounds)? = line["bounds"]?.content { instants += bounds }
    // Lengths stand in the unit of this file.
    if unit != .us, line["offset"] != nil || line["bounds"] != nil && instants.count == 1 {
      throw JSONError(at: line.offset, found: "a length of time in \(unit.rawValue)", expected: "a file in the unit us")
    }
    var (event, rest) = (Line(time: time), range.lowerBound)
    for instant in instants.sorted(by: { $0.offset < $1.offset }) {
      guard case .number(let number) = instant.content else { throw instant.mismatch("a time as a number") }
      event.pieces.append(.text(file.bytes[rest..<instant.offset]))
      event.pieces.append(.instant((origin ?? 0) + (try unit.microseconds(number, at: instant.offset))))
      rest = file.bytes[instant.offset..<range.upperBound].prefix { "0123456789+-.eE".utf8.contains($0) }.endIndex
    }
    event.pieces.append(.text(file.bytes[rest..<range.upperBound]))
    defer { events.append(event) }
    guard let kind = try line["event"]?.string(), kind == "send" || kind == "receive", let id = line["message"] else {
      return
    }
    let message = try text(of: id)
    if kind == "send" {
      event.sent = message
      if let model = line["like"] { event.follows = [try text(of: model)] }
      sends.append((message, time))
    } else {
      event.follows = [message]
      receipts.append((message, time))
    }
  }

  /// Moves all times to the clock of the others.
  mutating func correct(by course: ClockCourse?) {
    guard let course else { return }
    for index in events.indices {
      events[index].time = course.corrected(events[index].time)
      for (place, piece) in events[index].pieces.enumerated() {
        if case .instant(let time) = piece { events[index].pieces[place] = .instant(course.corrected(time)) }
      }
    }
    end = end.map(course.corrected)
    origin = origin.map(course.corrected)
  }

  /// An event of it, with times that count from `start` and its own no earlier than `time`.
  func line(_ index: Int, from start: Int64, noEarlierThan time: Int64) -> [UInt8] {
    let delay = max(0, time - events[index].time)
    return events[index].pieces.flatMap { piece -> [UInt8] in
      switch piece {
      case .text(let bytes): Array(bytes)
      case .instant(let instant): Array("\(max(0, instant + delay - start))".utf8)
      }
    } + [0x0A]
  }
}

/// The order in which the events of several hosts happened: each after what its own host tells before it, and a receipt after its send, which
/// clocks that are put right to within a millisecond do not tell.
private struct CommonOrder {
  private(set) var events: [(part: Int, index: Int, time: Int64)] = []

  init(_ parts: [Part]) {
    var next = parts.map { _ in 0 }
    var last = parts.map { _ in Int64.min }
    var sent: [String: Int64] = [:]
    let sends = Set(parts.flatMap { $0.sends.map(\.message) })
    while true {
      let heads = parts.indices.filter { next[$0] < parts[$0].events.count }.map { part in
        let event = parts[part].events[next[part]]
        let cause = event.follows.map { sent[$0] ?? (sends.contains($0) ? .max : .min) }.max() ?? .min
        return (
          part: part, event: event, isReady: cause < .max,
          time: max(event.time, last[part], cause == .max ? .min : cause)
        )
      }
      guard
        let head = heads.min(by: { ($0.isReady ? 0 : 1, $0.time, $0.part) < ($1.isReady ? 0 : 1, $1.time, $1.part) })
      else { return }
      events.append((head.part, next[head.part], head.time))
      if let message = head.event.sent { sent[message] = head.time }
      last[head.part] = head.time
      next[head.part] += 1
    }
  }
}
