import Facts
import Testing
import Timelines

/// Reads JSON that has whole numbers only, and texts without escapes.
struct PlainJSON {
  private let bytes: [UInt8]
  private var place = 0

  /// Nil for anything else, well formed or not.
  static func value(of bytes: [UInt8]) -> JSON? {
    var reader = Self(bytes: bytes)
    let value = reader.value()
    reader.skipBlanks()
    return reader.place == bytes.count ? value : nil
  }

  private mutating func value() -> JSON? {
    if take("\"") { return restOfText().map(JSON.text) }
    if take("[") { return restOfList() }
    if take("{") { return restOfObject() }
    let word = text { $0 >= UInt8(ascii: "-") && $0 != UInt8(ascii: "]") && $0 != UInt8(ascii: "}") }
    return Int(word).map(JSON.number) ?? Bool(word).map(JSON.flag) ?? (word == "null" ? .null : nil)
  }

  private mutating func restOfText() -> String? {
    let text = text { $0 >= UInt8(ascii: " ") && $0 != UInt8(ascii: "\"") && $0 != UInt8(ascii: "\\") }
    return place < bytes.count && bytes[place] == UInt8(ascii: "\"") && take("\"") ? text : nil
  }

  private mutating func restOfList() -> JSON? {
    var list: [JSON] = []
    while !take("]") {
      guard list.isEmpty || take(","), let element = value() else { return nil }
      list.append(element)
    }
    return .list(list)
  }

  private mutating func restOfObject() -> JSON? {
    var members = [String: JSON](minimumCapacity: 8)
    while !take("}") {
      guard members.isEmpty || take(","), take("\""), let key = restOfText(), take(":"), let value = value()
      else { return nil }
      members[key] = value
    }
    return .object(members)
  }

  private mutating func skipBlanks() {
    while place < bytes.count, bytes[place] == UInt8(ascii: " ") || bytes[place] == UInt8(ascii: "\n") { place += 1 }
  }

  private mutating func take(_ sign: Unicode.Scalar) -> Bool {
    skipBlanks()
    guard place < bytes.count, bytes[place] == UInt8(ascii: sign) else { return false }
    place += 1
    return true
  }

  private mutating func text(while fits: (UInt8) -> Bool) -> String {
    let start = place
    while place < bytes.count, fits(bytes[place]) { place += 1 }
    return String(decoding: bytes[start..<place], as: UTF8.self)
  }
}

struct PlainJSONTests {
  @Test(arguments: TruthTests.protocols)
  func `the lines of a run are read as Foundation reads them`(name: String) throws {
    for line in try Told("\(name)-swarm", seed: 1).facts.timeline.written().split(separator: UInt8(ascii: "\n")) {
      #expect(try JSON.reading(line) == JSON.readingSlowly(line))
    }
  }

  @Test(arguments: ["", "[1,]", "[1 2]", "{\"a\" 1}", "{\"a\":1", "\"a", "1.5", "\"\\n\"", "[]]", "nul"])
  func `what is not plain is left to Foundation`(text: String) {
    #expect(PlainJSON.value(of: Array(text.utf8)) == nil)
  }
}
