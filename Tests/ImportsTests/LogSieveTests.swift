import Testing
import Timelines

@testable import Imports

/// Logs that are too long to be held in memory whole.
@Suite struct LogSieves {
  /// An etcd log with many lines that tell nothing, some of which stand alone for a while, and with pieces that end anywhere.
  @Test(arguments: 0..<6) func `a log read in pieces tells what the whole log tells`(seed: UInt64) throws {
    var numbers = RandomFields.Numbers(state: seed &* 0x9E37_79B9_7F4A_7C15 &+ 3)
    for folder in ["3n-leader-kill", "3n-leader-partition"] {
      let files = try Samples.logs(folder).map { file in Self.padded(file, &numbers) }
      let sieved = try files.map { file in
        var sieve = try #require(LogSieve(try ImporterCatalog.mapping(named: "etcd")))
        var position = 0
        while position < file.bytes.count {
          let end = min(position + 1 + numbers.below(60_000), file.bytes.count)
          sieve.add(Array(file.bytes[position..<end]))
          position = end
        }
        return sieve.file(node: file.node, name: file.name)
      }
      let (whole, part) = (try Importer.import(files: files), try Importer.import(files: sieved))
      #expect(whole.timeline.written() == part.timeline.written(), "\(folder)")
      #expect(whole.report.lines == part.report.lines && whole.report.framed == part.report.framed)
      let kept = sieved.reduce(0) { $0 + $1.bytes.count }
      #expect(kept * 2 < files.reduce(0) { $0 + $1.bytes.count }, "\(kept) bytes were kept")
    }
  }

  @Test(arguments: [("Range", 0), ("Put", 1_000)])
  func `lines stay only if a rule wants their fields too`(request: String, stay: Int) throws {
    let line =
      #"{"level":"debug","ts":"2026-11-23T03:25:18.362Z","msg":"request stats","response type":"/etcdserverpb.KV/"#
    var sieve = try #require(LogSieve(try ImporterCatalog.mapping(named: "etcd")))
    sieve.add(Array(String(repeating: line + request + "\"}\n", count: 6_002).utf8))
    // The first 5,000 lines stay, the one after them and the last.
    #expect(sieve.file(node: nil, name: "n1.log").passed == 1_000 - stay)
  }

  @Test func `a stretch of telling lines keeps few of the dull ones after it`() throws {
    func lines(_ sentence: String, _ count: Int) -> String {
      String(repeating: #"{"level":"info","ts":"2026-11-23T03:25:18.362Z","msg":"\#(sentence)"}"# + "\n", count: count)
    }
    var sieve = try #require(LogSieve(try ImporterCatalog.mapping(named: "etcd")))
    sieve.add(Array((lines("a830ee27 became leader at term 2", 6_000) + lines("nothing", 20_000)).utf8))
    #expect((18_000..<19_900).contains(sieve.file(node: nil, name: "n1.log").passed))
  }

  @Test func `a log of few dull lines a second is sieved to its end`() throws {
    let lines = (0..<30_000).map { line in
      #"{"level":"info","ts":"\#(TimeReader.rfc3339(1_800_000_000_000_000 + Int64(line) * 100_000))","msg":"nothing"}"#
    }
    var sieve = try #require(LogSieve(try ImporterCatalog.mapping(named: "etcd")))
    sieve.add(Array(lines.joined(separator: "\n").utf8))
    #expect(sieve.file(node: nil, name: "n1.log").passed > 8_000)
  }

  @Test(arguments: ["", "\u{1B}[0m", "\r", " P "], [1, 7, 1_000])
  func `the lines of what is kept are known only where it needs no undressing`(mark: String, size: Int) throws {
    let bytes = Array("one\n\ntwo\(mark)\nthree\n".utf8)
    var sieve = try #require(LogSieve(try ImporterCatalog.mapping(named: "etcd")))
    for start in stride(from: 0, to: bytes.count, by: size) { sieve.add(Array(bytes[start...].prefix(size))) }
    var file = sieve.file(node: nil, name: "n1.log")
    #expect(file.plainLines == (mark.isEmpty ? lineRanges(of: file.bytes) : nil))
    file.bytes.removeFirst()
    #expect(file.plainLines == nil)
  }

  /// With a line every few milliseconds that no rule takes, as applying commands leaves them, now and then with a pause.
  private static func padded(_ file: ImportFile, _ numbers: inout RandomFields.Numbers) -> ImportFile {
    let lines = lineRanges(of: file.bytes).map { String(decoding: file.bytes[$0], as: UTF8.self) }
    var padded = Array(lines.prefix(40))
    // Only what comes later than the first lines is left out.
    let copies = 20_000 / max(1, lines.count - 40)
    for line in lines.dropFirst(40) {
      padded.append(line)
      guard let start = line.firstRange(of: "\"ts\":\""), line.hasPrefix("{") else { continue }
      let stamp = line[start.upperBound...].prefix { $0 != "\"" }
      for _ in 0...copies + numbers.below(4) {
        padded.append("{\"level\":\"info\",\"ts\":\"\(stamp)\",\"msg\":\"nothing to tell \(numbers.below(3))\"}")
      }
    }
    return ImportFile(node: file.node, name: file.name, bytes: Array(padded.joined(separator: "\n").utf8))
  }
}
