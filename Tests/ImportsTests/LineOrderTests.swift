import Testing

@testable import Imports

/// Which lines of a file are read, and in which order.
@Suite struct LineOrder {
  private func lines(_ texts: [String], regex: String = #"^(?<time>\S+) (?<message>.*)$"#) throws -> LogLines {
    let text = "name: mine\nframings: [{name: text, regex: '\(regex)'}]\nrules: [{name: a, text: a, emit: start}]"
    var framer = Framer(try MappingReader.read(text, file: "mine.yaml"), zone: 0)
    return LogLines(log("a.log", texts), &framer)
  }

  private func lines(at seconds: [Int]) throws -> LogLines {
    try lines(seconds.map { "2026-11-23T03:00:\(10 + $0)Z a" })
  }

  @Test func `a file whose time runs back thrice, and over four times as often as forth, is read from its end`() throws
  {
    #expect(try lines(at: [3, 2, 1]).numbers == [1, 2, 3])
    #expect(try lines(at: [4, 3, 2, 1]).numbers == [4, 3, 2, 1])
    #expect(try lines(at: [4, 3, 2, 1]).remark == "the newest line stands first; it was read from its end")
    #expect(try lines(at: [5, 4, 3, 2, 1, 9]).numbers == [1, 2, 3, 4, 5, 6])
    #expect(try lines(at: [6, 5, 4, 3, 2, 1, 9]).numbers == [7, 6, 5, 4, 3, 2, 1])
  }

  @Test func `a file whose time runs back five times, and over an eighth as often as forth, is sorted`() throws {
    let mixed = [1, 0, 3, 2, 5, 4, 7, 6, 9, 8]
    #expect(try lines(at: mixed).numbers == [2, 1, 4, 3, 6, 5, 8, 7, 10, 9])
    #expect(try lines(at: mixed.dropLast()).remark == nil)
    #expect(try lines(at: mixed + Array(10..<45)).remark == "its lines are in no order; they were sorted by time")
    #expect(try lines(at: mixed + Array(10..<46)).remark == nil)
  }

  @Test func `of a file that has every line twice one of each is read`() throws {
    #expect(try lines(at: [1, 1, 2, 2]).numbers == [1, 3])
    #expect(try lines(at: [1, 1, 2, 2]).remark == "every line stands there twice; one of each was read")
    #expect(try lines(at: [1, 1, 1]).numbers == [1, 2, 3])
    #expect(try lines(at: [1, 1, 2, 2, 3]).numbers == [1, 2, 3, 4, 5])
  }

  @Test func `lines that a framing takes together are one, with the number of the first`() throws {
    let joined = try lines(["x", "to a", "b", "to c", "d"], regex: #"^to (?<node>\w)\n(?<message>\w)$"#)
    #expect(joined.numbers == [1, 2, 4])
    #expect(joined.ranges == [0..<1, 2..<8, 9..<15])
  }

  /// The lines of the last file that repeat earlier ones; every letter is a line.
  private func repeated(_ files: String...) -> [Int] {
    var repetitions = Repetitions()
    for file in files { repetitions.open(Array(file.utf8), (0..<file.count).map { $0..<$0 + 1 }) }
    let found = (0..<files[files.count - 1].count).filter {
      repetitions.continues(at: $0) || repetitions.begins(at: $0)
    }
    #expect(repetitions.count == found.count)
    return found
  }

  @Test func `one equal line is no repetition, unless a file ends with it`() {
    #expect(repeated("abcd", "bcde") == [0, 1, 2])
    #expect(repeated("abcabx") == [3, 4])
    #expect(repeated("abc", "bx") == [])
    #expect(repeated("abc", "cx") == [0])
    #expect(repeated("abc", "xb") == [1])
  }

  @Test func `a fixed part of seven bytes is found at every place, and a shorter one rules nothing out`() {
    var filter = Prefilter()
    for (id, literal) in ["elected", "leader", "campaign"].enumerated() { filter.add(id, literal: Array(literal.utf8)) }
    let cases: [String: [Int]] = ["elected": [0, 1], "electe": [1], "campaign elected elected": [0, 1, 2], "": [1]]
    for (text, ids) in cases {
      for margin in 0..<8 {
        let bytes = Array((String(repeating: " ", count: margin) + text).utf8)
        var found: [Int] = []
        bytes.withUnsafeBufferPointer { filter.candidates($0, bytes.indices, into: &found) }
        #expect(found == ids, "\(text) after \(margin)")
      }
    }
  }
}
