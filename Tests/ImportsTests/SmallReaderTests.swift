import Testing

@testable import Imports

/// The readers of lengths, times, tables and patterns, on both sides of their limits.
@Suite struct SmallReaders {
  private func time(_ text: String, _ pattern: String) -> String? {
    let stamp = TimePattern(pattern)?.read(Array(text.utf8), 0..<text.utf8.count, on: (2_001, 2, 3), zone: 0)
    return stamp.map { String(TimeReader.rfc3339($0.microseconds).prefix(21)) }
  }

  @Test func `lengths add up their parts in microseconds`() {
    let cases: [(String, Int64?)] = [
      ("1h2m3s", 3_723_000_000), ("2min", 120_000_000), ("0.25s", 250_000), ("19ms", 19_000), ("7us", 7), ("7µs", 7),
      ("7μs", 7), ("2500ns", 2), ("1.500000000000000000s", 1_500_000), ("", nil), ("5", nil), ("s", nil), ("5d", nil),
      ("1.2.3s", nil), ("900000000000s", nil), ("800000000000s", 800_000_000_000_000_000),
    ]
    for (text, length) in cases { #expect(DurationReader.read(text) == length, "\(text)") }
    #expect(DurationReader.read("5", bareUnit: 1_000) == 5_000)
  }

  @Test func `a pattern of times takes what it does not tell from the given day`() {
    #expect(time("0:00:00", "%H:%M:%S") == "2001-02-03T00:00:00.0")
    #expect(time("31 DEC \t99 23:59:59.5", "%d %b %y %H:%M:%S.%f") == "2099-12-31T23:59:59.5")
    #expect(time("2026/1/1 01:30:60+0130", "%Y/%m/%e %H:%M:%S%z") == "2026-01-01T00:01:00.0")
    #expect(time("1:00:00 Jan", "%H:%M:%S %b") == "2001-01-03T01:00:00.0")
    for text in ["13/1 0:00:00", "0/1 0:00:00", "1/32 0:00:00", "1/0 0:00:00", "1/1 24:00:00", "1/1 0:60:00"] {
      #expect(time(text, "%m/%d %H:%M:%S") == nil, "\(text)")
    }
    for text in ["0:00:61", "0:0:00", "0:00:0", "0-00-00", "0:00:00x", "0:00"] {
      #expect(time(text, "%H:%M:%S") == nil, "\(text)")
    }
    for pattern in ["%H:%M", "%H:%M:%S %q", "%H:%M:%S%"] { #expect(TimePattern(pattern) == nil, "\(pattern)") }
  }

  @Test func `dates and zones have their limits`() {
    for text in ["2026-12-31T23:59:59", "2026-1-1t00:00:00z", "2026-01-01T00:00:00+23:59", "2026-01-01T00:00:00-01"] {
      #expect(TimeReader.read(text) != nil, "\(text)")
    }
    let dates = ["0000-01-01", "2026-13-01", "2026-00-01", "2026-01-32", "2026-01-00", "2026-0:-01", "2026.01.01"]
    let times = ["24:00:00", "00:60:00", "00:00:61", "00.00:00", "00:00.00", "00:00:00+24", "00:00:00+01:60"]
    for text in dates.map({ $0 + "T00:00:00Z" }) + times.map({ "2026-01-01T" + $0 }) {
      #expect(TimeReader.read(text) == nil, "\(text)")
    }
  }

  @Test func `a row of a table becomes an object in the line where it begins (RFC 4180)`() throws {
    let text = "a,b\r\n\"x,\"\"\r\n\ty\",\\,more\r\n1\n2,\"\""
    let table = try #require(CommaSeparated(Array(text.utf8), columns: ["b"]))
    let lines = ["", #"{"a":"x,\"\r\n\ty","b":"\\"}"#, "", #"{"a":"1"}"#, #"{"a":"2","b":""}"#, ""]
    #expect(String(decoding: table.objects(), as: UTF8.self) == lines.joined(separator: "\n"))
    for text in ["", "b", "a,c", "{a,b"] { #expect(CommaSeparated(Array(text.utf8), columns: ["b"]) == nil, "\(text)") }
  }

  @Test func `objects that are printed for people get one line each`() {
    for text in ["[{", " \n[\t\r\n {", "{\n", "{ \r\n"] {
      #expect(ObjectLines.isMeant(by: Array(text.utf8)), "\(text)")
    }
    for text in ["", "[1", "{}\n", "a\n"] { #expect(!ObjectLines.isMeant(by: Array(text.utf8)), "\(text)") }
    let lines = ObjectLines.separated(Array("[\n{\n\"a\":{\"b\":\"}\\\"\"}\n},{},{}}]".utf8))
    #expect(String(decoding: lines, as: UTF8.self) == "\n{\"a\":{\"b\":\"}\\\"\"}}\n\n{}\n{}")
  }

  @Test func `counts and ranges of a pattern have their limits`() {
    func isPattern(_ text: String) -> Bool {
      var parser = PatternParser(text)
      return (try? parser.parse()) != nil
    }
    for text in ["a{1000}", "a{500}b{1,500}", "a{2,2}", "a{2,}", "[a-a]", "[a-]", #"[\t-\r]"#, "(?<a-b>c)"] {
      #expect(isPattern(text), "\(text)")
    }
    for text in ["a{1001}", "a{500}b{1,501}", "a{2,1}", "a{2", "[b-a]", "[a-", "[a-é]", "(?<>c)", "a*+", "a+*"] {
      #expect(!isPattern(text), "\(text)")
    }
  }

  @Test func `an outage has its beginning and not its end`() {
    let outages: [(start: Int64, end: Int64)] = [(1, 3), (5, 7), (8, 9)]
    #expect((0...10 as ClosedRange<Int64>).filter { outages.covers($0) } == [1, 2, 5, 6, 8])
    #expect(outages.meets(from: 3, to: 5) && !outages.meets(from: 3, to: 4))
    #expect(([0, 1, 8] as [Int64]).map { outages.start(after: $0) } == [1, 5, nil])
  }

  @Test func `messages both ways bound the lead of a clock, also round a ring (Cristian, 1989)`() throws {
    func sample(_ source: Int, _ target: Int, wait: Int64) -> ClockSample {
      ClockSample(source: source, target: target, sent: 1_000, received: 1_000 + wait, unit: 1)
    }
    let ring = [sample(0, 1, wait: 109), sample(1, 2, wait: -96), sample(2, 0, wait: 4), sample(0, 3, wait: 5)]
    let bounds = try #require(ClockBounds(ring, count: 4, slack: 0))
    // At most 110 ahead by the way there, and at least 95 - 5 by the way back.
    #expect(bounds.lead(of: 1, over: 0)?.ahead == 100)
    #expect(bounds.lead(of: 1, over: 0)?.error == 10)
    #expect(bounds.lead(of: 3, over: 0) == nil)
    #expect(ClockBounds([sample(0, 1, wait: -1), sample(1, 0, wait: -11)], count: 2, slack: 10) != nil)
    #expect(ClockBounds([sample(0, 1, wait: -1), sample(1, 0, wait: -12)], count: 2, slack: 10) == nil)
  }
}
