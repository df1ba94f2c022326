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

  @Test func `a text is found wherever it lies, and only within its range`() {
    var numbers = RandomFields.Numbers(state: 5)
    func letters(_ count: Int) -> [UInt8] { (0..<count).map { _ in 0x61 + UInt8(numbers.below(2)) } }
    var found = 0
    for _ in 0..<5_000 {
      let (bytes, wanted) = (letters(1 + numbers.below(70)), letters(1 + numbers.below(11)))
      let start = numbers.below(bytes.count)
      let range = start..<start + numbers.below(bytes.count - start + 1)
      let isThere = bytes[range].firstRange(of: wanted) != nil
      #expect(
        bytes.withUnsafeBufferPointer { $0.contains(wanted, in: range) } == isThere, "\(wanted) in \(bytes[range])")
      if isThere { found += 1 }
    }
    #expect((500..<4_500).contains(found))
  }

  @Test func `the prefilter names those whose fixed part a sentence contains, and all with a short one`() {
    var numbers = RandomFields.Numbers(state: 9)
    func letters(_ count: Int) -> [UInt8] { (0..<count).map { _ in 0x61 + UInt8(numbers.below(2)) } }
    let literals = (0..<80).map { _ in letters(4 + numbers.below(8)) }
    var (prefilter, found) = (Prefilter(), [Int]())
    for (id, literal) in literals.enumerated() { prefilter.add(id, literal: literal) }
    for _ in 0..<300 {
      let bytes = letters(8 + numbers.below(90))
      let range = numbers.below(5)..<bytes.count - numbers.below(4)
      bytes.withUnsafeBufferPointer { prefilter.candidates($0, range, into: &found) }
      #expect(
        found == literals.indices.filter { literals[$0].count < 7 || bytes[range].firstRange(of: literals[$0]) != nil })
    }
  }

  @Test func `a drawn pattern matches what that of the standard library does`() throws {
    var numbers = RandomFields.Numbers(state: 13)
    func pick(_ words: String...) -> String { words[numbers.below(words.count)] }
    func sequence(depth: Int) -> String {
      (0...numbers.below(3)).map { _ in
        let atom = depth > 0 && numbers.below(4) == 0 ? "(\(sequence(depth: depth - 1))|\(pick("a", "1b")))" : ""
        guard atom.isEmpty else { return atom + pick("", "?") }
        return pick("a", "b", "[ab]", #"\d"#, "[^a]", "abababab1a") + pick("", "", "+", "*", "?", "{2,3}", "+?", "{0}")
      }.joined()
    }
    var (matcher, matched) = (PatternMatcher(), 0)
    for _ in 0..<300 {
      let source = pick("", "", "^") + sequence(depth: 2) + pick("", "", "$")
      let (pattern, regex) = (try Pattern(source), try Regex(source))
      for _ in 0..<8 {
        let text = (0...numbers.below(8)).map { _ in pick("a", "b", "1", " ", "abababab1a") }.joined()
        let bytes = Array(text.utf8)
        let ours = matcher.matches(pattern, bytes, bytes.indices) ? matcher.range(0) : nil
        let theirs = text.firstMatch(of: regex).map { match in
          text[..<match.range.lowerBound].count..<text[..<match.range.upperBound].count
        }
        #expect(ours == theirs, "\(source) in \(text)")
        if ours != nil { matched += 1 }
      }
    }
    #expect(matched > 600)
  }

  @Test(arguments: ["0", "9", "255", "+17", "-0", "-1", "", "1x", "18446744073709551615", "18446744073709551616"])
  func `hexadecimal digits are those of the standard library`(decimal: String) throws {
    var record = Record()
    let text = try filled("{a | hex}", with: #"{"a":"\#(decimal)"}"#, in: &record)
    #expect(text == UInt64(decimal).map { String($0, radix: 16) })
  }

  @Test func `events share their texts only where these are the same`() throws {
    let mapping = """
      name: halves
      framings: [{name: lines, json: {time: ts, message: msg}}]
      rules:
        - {text: one, emit: {role: {role: '{a}', reason: '{b}'}}}
        - {text: other, emit: {role: {role: '{a}', reason: 'not {b}'}}}
      """
    // More than are kept, and texts that differ only in where one ends and the next begins.
    let said = (0..<9_000).map { line in
      (
        msg: line % 5 == 0 ? "other" : "one", a: line % 2 == 0 ? "ab" : "a",
        b: (line % 2 == 0 ? "" : "b") + "\(line / 2 % 4_300)"
      )
    }
    let log = said.map { #"{"ts":"2026-11-23T03:25:16.000Z","msg":"\#($0.msg)","a":"\#($0.a)","b":"\#($0.b)"}"# }
    let timeline = try Importer.import(
      files: [ImportFile(name: "a.log", bytes: Array(log.joined(separator: "\n").utf8))],
      mappingFile: ImportFile(name: "halves.yaml", bytes: Array(mapping.utf8))
    ).timeline
    #expect(timeline.events.map { timeline.text($0.label) } == said.map { ($0.msg == "one" ? "" : "not ") + $0.b })
  }

  @Test func `outages are searched as they would be gone through`() {
    var numbers = RandomFields.Numbers(state: 17)
    for _ in 0..<300 {
      // The time before the log may lie over the first of the others.
      var (outages, time) = ([(start: Int64.min, end: Int64(numbers.below(12)))], Int64(0))
      for _ in 0..<numbers.below(6) {
        let start = time + Int64(numbers.below(8))
        time = start + Int64(numbers.below(8))
        outages.append((start, time))
      }
      for first in 0...time + 2 {
        let last = first + Int64(numbers.below(4))
        #expect(outages.meets(from: first, to: last) == outages.contains { $0.start <= last && first < $0.end })
        #expect(outages.start(after: first) == outages.map(\.start).filter { $0 > first }.min())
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
