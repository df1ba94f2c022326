import Testing
import Timelines

@testable import Imports

/// What makes imports fast gives what the slow and obvious way does.
@Suite struct Shortcuts {
  @Test func `the end of plain text is found wherever it lies in a word`() {
    // Beside the marks, bytes that differ from them by one bit.
    let letters: [UInt8] = [0x22, 0x5C, 0x23, 0x5D, 0xA2, 0xDC] + Array("plain and rather long".utf8)
    var numbers = RandomFields.Numbers(state: 7)
    let bytes = (0..<400).map { _ in letters[numbers.below(letters.count)] }
    for start in 0..<360 {
      for end in [start, start + 7, start + 8, start + 40] {
        let found = bytes.withUnsafeBufferPointer { $0.endOfPlainText(from: start, to: end) }
        #expect(found == bytes[start..<end].firstIndex { $0 == 0x22 || $0 == 0x5C } ?? end)
      }
    }
  }

  @Test func `a sentence says the same when it comes again, however many came between`() throws {
    let mapping = try ImporterCatalog.mapping(named: "etcd")
    var (framer, book) = (Framer(mapping, zone: 0), RuleBook(mapping))
    var record = Record()
    for term in (0..<4_200).flatMap({ [$0, $0 / 2] }) {
      let sentence = "a830ee27 became leader at term \(term)"
      let line = Array(#"{"level":"info","ts":"2026-11-23T03:25:16.173Z","msg":"\#(sentence)"}"#.utf8)
      let isTaken = framer.frame(line, line.indices, into: &record) && book.rule(for: &record) != nil
      let found = isTaken ? record.value(FieldPath("term")) : nil
      try #require(found.map(record.buffer.text) == "\(term)")
    }
  }

  @Test(arguments: [#""local-member-id":"a8","msg":"dull""#, #""msg":"dull","a":"\"","local-member-id":"a8""#])
  func `a field that tells is seen before a dull sentence and after it`(fields: String) throws {
    var skimmer = try #require(Skimmer(try ImporterCatalog.mapping(named: "etcd")))
    skimmer.learn(Slice("dull"))
    func isPassedOver(_ fields: String) -> Bool {
      let line = Array(#"{"level":"info","ts":"2026-11-23T03:25:16.173Z",\#(fields)}"#.utf8)
      return line.withUnsafeBufferPointer { skimmer.glance($0, line.indices) != nil }
    }
    #expect(!isPassedOver(fields))
    #expect(isPassedOver(fields.replacing("local", with: "other")))
  }

  /// What a template makes of a JSON object, in a record that has held other lines.
  private func filled(_ template: String, with object: String, in record: inout Record) throws -> String? {
    let bytes = Array(object.utf8)
    let line = record.load(bytes, bytes.indices)
    let isObject = record.json.scan(record.buffer.bytes, line)
    try #require(isObject)
    let text = try Template(parsing: template).evaluate(&record)
    #expect(record.buffer.end == line.upperBound)
    return text
  }

  @Test func `a template is put together behind its line, however much longer it gets`() throws {
    var record = Record()
    let template = #"{{<{a | find 'x"(.*)"'}|{none, n | plus 1 | hex}|{b | map 1=one 1=last}|{c | or '-'}{a}{a}{a}>"#
    for count in [0, 3, 500, 7] {
      let inner = String(repeating: "é", count: count)
      let whole = "x\"\(inner)\""
      let text = try filled(template, with: #"{"a":"x\"\#(inner)\"","n":254,"b":1,"c":""}"#, in: &record)
      #expect(text == "{<\(inner)|ff|last|-\(whole)\(whole)\(whole)>")
    }
    let missing = try filled("{a} {b}", with: #"{"a":"\n"}"#, in: &record)
    #expect(missing == nil)
  }

  @Test(arguments: [(#"a\u"#, "a\u{FFFD}"), (#"\uF"#, "\u{F}"), (#"\ud83d\ude00\t"#, "😀\t")])
  func `a string without its escapes fits the room that it is given`(written: String, plain: String) throws {
    var record = Record()
    let text = try filled("{a}", with: #"{"a":"\#(written)"}"#, in: &record)
    #expect(text == plain)
  }

  @Test func `a length of time is what the standard library makes of its number`() {
    var numbers = RandomFields.Numbers(state: 11)
    for _ in 0..<2_000 {
      var digits = (0...numbers.below(17)).map { _ in String(numbers.below(10)) }
      digits.insert(".", at: numbers.below(min(digits.count, 8) + 1))
      let number = digits.joined()
      #expect(DurationReader.read(number + "s") == Double(number).map { Int64($0 * 1_000_000) }, "\(number)")
    }
  }

  @Test func `two requests that one line tells have a number each`() throws {
    let mapping = """
      name: pairs
      framings: [{name: lines, json: {time: ts, message: msg}}]
      rules:
        - text: both
          emit: [{client: {text: first, spent: 2ms}}, {client: {text: second, spent: 1ms}}]
      """
    let log = """
      {"ts":"2026-11-23T03:25:16.000Z","msg":"up"}
      {"ts":"2026-11-23T03:25:16.100Z","msg":"both"}
      """
    let timeline = try Importer.import(
      files: [ImportFile(name: "a.log", bytes: Array(log.utf8))],
      mappingFile: ImportFile(name: "pairs.yaml", bytes: Array(mapping.utf8))
    ).timeline
    let told = timeline.events.map { "\($0.kind.word) \($0.number) \(timeline.text($0.label))" }
    #expect(told == ["request 0 first", "request 1 second", "response 0 first", "response 1 second"])
  }
}
