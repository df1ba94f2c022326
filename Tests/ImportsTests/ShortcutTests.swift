import Testing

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
    let record = Record()
    for term in (0..<4_200).flatMap({ [$0, $0 / 2] }) {
      let sentence = "a830ee27 became leader at term \(term)"
      let line = Array(#"{"level":"info","ts":"2026-11-23T03:25:16.173Z","msg":"\#(sentence)"}"#.utf8)
      let match = framer.frame(line, line.indices, into: record) ? book.rule(for: record) { _ in nil } : nil
      try #require(match?.captures?.field(FieldPath("term"))?.text == "\(term)")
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
}
