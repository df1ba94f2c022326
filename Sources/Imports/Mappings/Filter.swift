import Timelines

/// Changes the value of a hole in a template.
enum Filter: Sendable {
  /// Decimal digits, from decimal or `0x` hexadecimal ones.
  case number
  /// Decimal digits from hexadecimal ones without prefix.
  case fromHex
  /// Hexadecimal digits without prefix and leading zeros from decimal ones.
  case hex
  /// The upper 32 bits of a number: the epoch of a ZooKeeper transaction id.
  case high32
  case plus(Int64)
  /// The first group of a pattern, or its whole match.
  case find(Pattern)
  /// The name of the node whose id this is, known once everything is read.
  case node
  /// Other words for some values; values without one stay.
  case map([(from: [UInt8], to: [UInt8])])
  /// The value when there is none.
  case or([UInt8])
  /// Another value when there is one, whatever it is.
  case then([UInt8])

  static let known = "number, from-hex, hex, high32, plus N, find 'REGEX', node, map A=B …, or 'TEXT', then 'TEXT'"

  init(parsing text: String) throws(Template.Problem) {
    let word = text.prefix { $0 != " " }
    let argument = Template.trimmed(text.dropFirst(word.count))
    let unquoted =
      argument.count >= 2 && argument.hasPrefix("'") && argument.hasSuffix("'")
      ? String(argument.dropFirst().dropLast()) : argument
    switch word {
    case "number": self = .number
    case "from-hex": self = .fromHex
    case "hex": self = .hex
    case "high32": self = .high32
    case "node": self = .node
    case "or": self = .or(Array(unquoted.utf8))
    case "then": self = .then(Array(unquoted.utf8))
    case "plus":
      guard let amount = Int64(argument) else {
        throw Template.Problem(found: "the filter \"\(text)\"", expected: "plus and a whole number")
      }
      self = .plus(amount)
    case "find":
      do throws(PatternError) { self = .find(try Pattern(unquoted)) } catch {
        throw Template.Problem(
          found: "the pattern '\(unquoted)', where at character \(error.offset + 1) there is \(error.message)",
          expected: "a pattern")
      }
    case "map":
      var words: [(from: [UInt8], to: [UInt8])] = []
      for pair in argument.split(separator: " ") {
        let sides = pair.split(separator: "=", maxSplits: 1)
        guard sides.count == 2 else {
          throw Template.Problem(found: "the filter \"\(text)\"", expected: "map and pairs A=B")
        }
        words.append((Array(sides[0].utf8), Array(sides[1].utf8)))
      }
      self = .map(words)
    default: throw Template.Problem(found: "the filter \"\(word)\"", expected: Self.known)
    }
  }

  /// What it makes of a value in the record's buffer: a part of it, or something that it adds there.
  @inline(__always) func apply(to value: Range<Int>?, in record: inout Record) -> Range<Int>? {
    guard let value else {
      guard case .or(let fallback) = self else { return nil }
      return record.buffer.append(fallback)
    }
    switch self {
    case .find(let pattern):
      guard record.matcher.matches(pattern, record.buffer.bytes, value) else { return nil }
      for place in pattern.capturing.indices {
        if let range = record.matcher.range(pattern.capturing[place]) { return range }
      }
      return record.matcher.range(0)
    case .map(let words):
      guard let place = words.indices.last(where: { record.buffer.holds(words[$0].from, at: value) }) else {
        return value
      }
      return record.buffer.append(words[place].to)
    case .or: return value
    case .then(let text): return record.buffer.append(text)
    case .hex: return record.buffer.number(at: value).map { record.buffer.append(hexadecimal: $0) }
    case .number, .fromHex, .high32, .plus, .node:
      return convert(record.buffer.text(value)).map { record.buffer.append($0) }
    }
  }

  /// The filters that write a value anew; the others leave it as it is.
  private func convert(_ value: String) -> String? {
    switch self {
    case .number: return Self.number(value).map { String($0) }
    case .fromHex: return UInt64(value, radix: 16).map { String($0) }
    case .high32: return Self.number(value).map { String($0 >> 32) }
    case .plus(let amount):
      guard let number = Int64(value) else { return nil }
      let (sum, overflow) = number.addingReportingOverflow(amount)
      return overflow ? nil : String(sum)
    case .node: return NodeMarker.wrap(value)
    case .find, .map, .or, .then, .hex: return value
    }
  }

  private static func number(_ text: String) -> UInt64? {
    text.hasPrefix("0x") ? UInt64(text.dropFirst(2), radix: 16) : UInt64(text)
  }
}

extension ByteBuffer {
  /// What `UInt64(_:)` makes of the text in `range`. Twenty digits are too many for a string that is not on the heap.
  fileprivate func number(at range: Range<Int>) -> UInt64? {
    var number: UInt64 = 0
    for digit in bytes[range].lazy.map({ $0 &- UInt8(ascii: "0") }) {
      guard digit < 10 else { return UInt64(text(range)) }
      let (tens, isLarge) = number.multipliedReportingOverflow(by: 10)
      let (sum, carries) = tens.addingReportingOverflow(UInt64(digit))
      if isLarge || carries { return nil }
      number = sum
    }
    return range.isEmpty ? nil : number
  }

  fileprivate mutating func append(hexadecimal number: UInt64) -> Range<Int> {
    let count = max(1, 16 - number.leadingZeroBitCount / 4)
    return append(atMost: count) { _, new in
      for place in 0..<count {
        let digit = UInt8(truncatingIfNeeded: number &>> (4 * (count - 1 - place))) & 15
        new[place] = digit < 10 ? UInt8(ascii: "0") + digit : UInt8(ascii: "a") + digit - 10
      }
      return count
    }
  }
}

/// Marks an id inside a text, to be replaced by the name of its node when all identities are known.
enum NodeMarker {
  static let open: Character = "\u{1}"
  static let close: Character = "\u{2}"

  static func wrap(_ id: String) -> String { "\(open)\(id)\(close)" }

  /// Whether any id is marked in `text`.
  static func isIn(_ text: String) -> Bool {
    var text = text
    return text.withUTF8 { $0.contains(1) }
  }

  static func resolve(_ text: String, _ name: (String) -> String) -> String {
    guard isIn(text) else { return text }
    var result = ""
    var rest = Substring(text)
    while let start = rest.firstIndex(of: open) {
      result += rest[..<start]
      rest = rest[rest.index(after: start)...]
      let end = rest.firstIndex(of: close) ?? rest.endIndex
      result += name(String(rest[..<end]))
      rest = end == rest.endIndex ? rest[end...] : rest[rest.index(after: end)...]
    }
    return result + rest
  }
}
