import Facts
import Timelines

extension RowCoder {
  /// `values` has one for each column of the plan.
  typealias Parsed = (settings: [String], seed: UInt64, values: [Int64?], failure: String?)

  /// Means are printed from a thousandfold of them.
  private static let largest = UInt64(Int64.max) / 10_000

  /// No value where there is none; nil for one that no run can have.
  private static func checked(_ value: Int64?, isThere: Bool) -> Int64?? {
    guard isThere else { return .some(nil) }
    return value.flatMap { $0.magnitude <= largest ? .some($0) : nil }
  }

  func readCSV(_ line: String) -> Parsed? {
    guard let fields = CSV.fields(of: line) else { return nil }
    let (varied, measures) = (plan.variations.count, names.count)
    guard fields.count == varied + measures + 2, let seed = UInt64(fields[varied]) else { return nil }
    var values: [Int64?] = []
    for field in fields[(varied + 1)..<(varied + 1 + measures)] {
      guard let value = Self.checked(Int64(field), isThere: !field.isEmpty) else { return nil }
      values.append(value)
    }
    let failure = fields[fields.count - 1]
    return (Array(fields[..<varied]), seed, values, failure.isEmpty ? nil : failure)
  }

  func readJSON(_ line: [UInt8]) -> Parsed? {
    var scanner = JSONScanner(line)
    guard let object = try? scanner.value(), scanner.offset == line.count,
      let settings = try? object["settings"]?.object(), settings.map(\.key) == plan.variations.map(\.key),
      let seed = object["seed"].flatMap(Self.unsigned), let failure = object["failure"]
    else { return nil }
    var values: [Int64?] = []
    for name in names {
      guard let member = object[name],
        let value = Self.checked(try? member.integer(), isThere: member.content != .null)
      else { return nil }
      values.append(value)
    }
    let texts = settings.compactMap { try? $0.value.string() }
    guard texts.count == settings.count else { return nil }
    return (texts, seed, values, try? failure.string())
  }

  /// A seed, which may be beyond what the reader's own integers hold.
  private static func unsigned(_ value: JSONValue) -> UInt64? {
    guard case .number(let number) = value.content, !number.isNegative, number.isExact, number.exponent == 0 else {
      return nil
    }
    return number.digits
  }
}

/// Lines of comma-separated values (RFC 4180). A field never holds a line feed here: failures are written without. One that a
/// spreadsheet would calculate begins with an apostrophe, which reading takes away again.
enum CSV {
  static func field(_ text: String) -> String {
    let isFormula = text.unicodeScalars.first.map("=+-@\t'".unicodeScalars.contains) ?? false && Double(text) == nil
    let plain = (isFormula ? "'" : "") + String(text.map { $0.isNewline ? " " : $0 })
    guard plain.contains(where: { $0 == "," || $0 == "\"" }) || plain.first == "#" else { return plain }
    return "\"" + plain.split(separator: "\"", omittingEmptySubsequences: false).joined(separator: "\"\"") + "\""
  }

  /// The fields of a line; nil when a quotation mark is not closed or stands inside a plain field.
  static func fields(of line: String) -> [String]? {
    let isPlain = !line.utf8.contains { $0 == UInt8(ascii: "\"") || $0 == UInt8(ascii: "'") }
    guard isPlain else { return quotedFields(of: line) }
    return line.utf8.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: false).map { String(Substring($0)) }
  }

  private static func quotedFields(of line: String) -> [String]? {
    var fields: [String] = []
    var field: [Character] = []
    var isQuoted = false
    var wasQuoted = false
    let characters = Array(line)
    var index = 0
    while index < characters.count {
      let character = characters[index]
      if isQuoted, character == "\"" {
        if index + 1 < characters.count, characters[index + 1] == "\"" {
          field.append("\"")
          index += 1
        } else {
          isQuoted = false
        }
      } else if !isQuoted, character == "\"" {
        guard field.isEmpty, !wasQuoted else { return nil }
        (isQuoted, wasQuoted) = (true, true)
      } else if !isQuoted, character == "," {
        fields.append(String(field))
        (field, wasQuoted) = ([], false)
      } else {
        guard isQuoted || !wasQuoted else { return nil }
        field.append(character)
      }
      index += 1
    }
    guard !isQuoted else { return nil }
    return (fields + [String(field)]).map { $0.first == "'" ? String($0.dropFirst()) : $0 }
  }
}
