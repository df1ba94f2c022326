/// How a system writes its times, in the directives of POSIX `strptime`: `%d %b %Y %H:%M:%S.%f`.
struct TimePattern: Sendable {
  private enum Part {
    case year, shortYear, month, monthName, day, hour, minute, second, fraction, zone
    /// Any white space, or none.
    case space
    case literal(UInt8)
  }

  private let parts: [Part]
  /// Whether it tells the year, and the day.
  let (hasYear, hasDay): (Bool, Bool)

  static let directives = "%Y %y %m %b %d %H %M %S %f %z"

  /// The pattern in `text`; nil when it has another directive, or does not tell hours, minutes and seconds.
  init?(_ text: String) {
    let known: [Character: Part] = [
      "Y": .year, "y": .shortYear, "m": .month, "b": .monthName, "d": .day, "e": .day, "H": .hour, "M": .minute,
      "S": .second, "f": .fraction, "z": .zone,
    ]
    var parts: [Part] = []
    var (rest, told) = (Substring(text), Set<Character>())
    while let character = rest.popFirst() {
      switch character {
      case "%":
        guard let directive = rest.popFirst(), let part = known[directive] else { return nil }
        parts.append(part)
        told.insert(directive)
      case " ": parts.append(.space)
      default: parts += character.utf8.map { .literal($0) }
      }
    }
    guard told.isSuperset(of: "HMS") else { return nil }
    self.parts = parts
    hasDay = told.contains("d") || told.contains("e")
    hasYear = told.contains("Y") || told.contains("y")
  }

  /// The time in `bytes[range]`; `date` is the day that it belongs to where it does not tell one, and `zone` the offset in seconds of
  /// times that name none.
  func read(
    _ bytes: [UInt8], _ range: Range<Int>, on date: (year: Int64, month: Int64, day: Int64), zone: Int
  ) -> TimeReader.Stamp? {
    bytes.withUnsafeBufferPointer { read($0, range, on: date, zone: zone) }
  }

  private func read(
    _ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>, on date: (year: Int64, month: Int64, day: Int64),
    zone: Int
  ) -> TimeReader.Stamp? {
    var cursor = TimeReader.Cursor(bytes: bytes, position: range.lowerBound, end: range.upperBound)
    var ((year, month, day), offset) = (date, zone)
    var (hour, minute, second): (Int64, Int64, Int64) = (0, 0, 0)
    var fraction: (value: Int64, resolution: Int64) = (0, 1_000_000)
    func number(_ digits: ClosedRange<Int>, _ limits: ClosedRange<Int64>) -> Int64? {
      cursor.whole(digits: digits).flatMap { limits.contains($0) ? $0 : nil }
    }
    for part in parts {
      var isRead = true
      switch part {
      case .year: if let read = number(4...4, 1...9_999) { year = read } else { isRead = false }
      case .shortYear: if let read = number(2...2, 0...99) { year = 2_000 + read } else { isRead = false }
      case .month: if let read = number(1...2, 1...12) { month = read } else { isRead = false }
      case .monthName: if let read = cursor.month() { month = read } else { isRead = false }
      case .day: if let read = number(1...2, 1...31) { day = read } else { isRead = false }
      case .hour: if let read = number(1...2, 0...23) { hour = read } else { isRead = false }
      case .minute: if let read = number(2...2, 0...59) { minute = read } else { isRead = false }
      case .second: if let read = number(2...2, 0...60) { second = read } else { isRead = false }
      case .fraction: if let read = cursor.millionths() { fraction = read } else { isRead = false }
      case .zone: if let read = cursor.zone() { offset = read } else { isRead = false }
      case .space: cursor.skipSpace()
      case .literal(let byte): isRead = cursor.skip(byte)
      }
      guard isRead else { return nil }
    }
    guard cursor.position == cursor.end else { return nil }
    let seconds = TimeReader.days(year, month, day) * 86_400 + hour * 3_600 + minute * 60 + second - Int64(offset)
    return TimeReader.Stamp(microseconds: seconds * 1_000_000 + fraction.value, resolution: fraction.resolution)
  }
}

extension TimeReader.Cursor {
  /// The number of a month by the first three letters of its English name.
  fileprivate mutating func month() -> Int64? {
    guard position + 3 <= end else { return nil }
    let name = String(decoding: bytes[position..<position + 3], as: UTF8.self).lowercased()
    let names = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"]
    guard let place = names.firstIndex(of: name) else { return nil }
    position += 3
    return Int64(place + 1)
  }

  fileprivate mutating func skipSpace() {
    while position < end, bytes[position] == 0x20 || bytes[position] == 9 { position += 1 }
  }

  fileprivate mutating func skip(_ byte: UInt8) -> Bool {
    guard position < end, bytes[position] == byte else { return false }
    position += 1
    return true
  }
}
