import Foundation
import Testing
import Timelines

@testable import Imports

/// Logs whose clocks differ have to tell what they tell when the clocks agree.
@Suite struct Clocks {
  /// The log with every time at the head of its lines moved by `ahead` microseconds, in the form that it has.
  static func skewed(_ file: ImportFile, by ahead: (Int64) -> Int64) -> ImportFile {
    let stamp = #/\d{4}[-\/]\d\d[-\/]\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?/#
    let lines = String(decoding: file.bytes, as: UTF8.self).split(separator: "\n", omittingEmptySubsequences: false)
    let moved = lines.map { line -> String in
      guard let match = line.prefix(400).firstMatch(of: stamp),
        let time = TimeReader.read(String(match.output.replacing(",", with: ".")))?.microseconds
      else { return String(line) }
      let new = TimeReader.rfc3339(time + ahead(time)).filter(\.isNumber)
      var digits = new.makeIterator()
      let written = String(match.output.map { $0.isNumber ? digits.next() ?? "0" : $0 })
      return line[..<match.range.lowerBound] + written + line[match.range.upperBound...]
    }
    return ImportFile(node: file.node, name: file.name, bytes: Array(moved.joined(separator: "\n").utf8))
  }

  /// When each line of the logs tells of something, by the clock of the timeline.
  static func times(_ timeline: Timeline) throws -> [SourceLine: Int64] {
    let origin = try #require(timeline.header.origin.flatMap { TimeReader.read($0)?.microseconds })
    var times: [SourceLine: Int64] = [:]
    for (index, event) in timeline.events.enumerated() where event.provenance == .logged {
      guard let line = timeline.sourceLine(ofEvent: index), line != .none, times[line] == nil else { continue }
      times[line] = origin + event.time.microseconds
    }
    return times
  }

  static let folders = [
    "etcd/3n-leader-kill", "etcd/3n-leader-partition", "etcd/v3516-3n-leader-kill", "etcd/3n-rolling-restart",
    "zookeeper/3s-leader-kill", "ovsdb/3n-leader-partition", "pysyncobj/3n-leader-partition",
    "consul/3s-leader-kill",
  ]

  static func logs(_ folder: String) throws -> [ImportFile] {
    let fixtures = Samples.etcd.deletingLastPathComponent()
    return try ["n1.log", "n2.log", "n3.log"].map { try Samples.file(fixtures.appending(path: "\(folder)/\($0)")) }
  }

  @Test(arguments: folders, [[0, -900, 2_500], [1_200, 350, 0], [-40, 0, 0], [250, 0, -70_000]])
  func `skewed clocks are put right to within five milliseconds`(folder: String, ahead: [Int64]) throws {
    let logs = try Self.logs(folder)
    let expected = try Self.times(Importer.import(files: logs).timeline)
    let skewed = zip(logs, ahead).map { log, ahead in Self.skewed(log) { _ in ahead * 1_000 } }
    let result = try Importer.import(files: skewed)
    let found = try Self.times(result.timeline)
    // Which of the clocks is right nobody knows: what counts is that they agree.
    var differences: [Int32: [Int64]] = [:]
    for (line, time) in found {
      if let before = expected[line] { differences[line.file, default: []].append(time - before) }
    }
    let medians = differences.mapValues { $0.sorted()[$0.count / 2] }
    try #require(medians.count == 3)
    let all = medians.values.sorted()
    #expect(all[2] - all[0] <= 5_000, "\(medians) \(result.report)")
    #expect(result.timeline.leaders == (try Importer.import(files: logs).timeline.leaders))
  }

  @Test(arguments: folders) func `clocks that agree are left alone`(folder: String) throws {
    let result = try Importer.import(files: try Self.logs(folder))
    #expect(!result.timeline.header.remarks.contains { $0.contains("clock of") }, "\(result.timeline.header.remarks)")
  }

  @Test func `a clock of which only one bound is known is warned of`() throws {
    let logs = try Self.logs("consul/leader-pause")
    #expect(try Importer.import(files: logs).timeline.header.remarks.allSatisfy { !$0.contains("clock of") })
    let skewed = [logs[0], Self.skewed(logs[1]) { _ in 2_500_000 }, logs[2]]
    let remarks = try Importer.import(files: skewed).timeline.header.remarks
    #expect(remarks.contains { $0.contains("behind that of n2, and is not put right") }, "\(remarks)")
  }

  /// SplitMix64.
  struct Generator: RandomNumberGenerator {
    var state: UInt64

    mutating func next() -> UInt64 {
      state &+= 0x9E37_79B9_7F4A_7C15
      var mixed = (state ^ (state >> 30)) &* 0xBF58_476D_1CE4_E5B9
      mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
      return mixed ^ (mixed >> 31)
    }
  }

  /// Random clocks and latencies: messages between random pairs of nodes, for hours.
  @Test(arguments: 0..<200) func `clocks that run too fast are found, too`(seed: Int) throws {
    var random = Generator(state: UInt64(seed))
    let count = Int.random(in: 2...9, using: &random)
    let isLong = Bool.random(using: &random)
    let length: Int64 = isLong ? 20_000_000_000 : 60_000_000
    let ahead = (0..<count).map { _ in Int64.random(in: -3_000_000...3_000_000, using: &random) }
    let rates = (0..<count).map { _ in isLong ? Double.random(in: -0.00008...0.00008, using: &random) : 0 }
    func clock(_ node: Int, _ time: Int64) -> Int64 { time + ahead[node] + Int64(Double(time) * rates[node]) }
    var samples: [ClockSample] = []
    for number in 0..<2_000 {
      let time = length / 2_000 * Int64(number)
      let source = Int.random(in: 0..<count, using: &random)
      let target = (source + Int.random(in: 1..<count, using: &random)) % count
      // One in twenty is held up by a cut.
      let latency = Int64.random(in: 200...900, using: &random) + (number % 20 == 7 ? 3_000_000 : 0)
      samples.append(
        ClockSample(
          source: source, target: target, sent: clock(source, time), received: clock(target, time + latency), unit: 1))
    }
    let courses = try #require(ClockCourse.courses(from: samples, count: count))
    for time in [0, length / 2, length] {
      let shown = (0..<count).map { node in courses[node]?.corrected(clock(node, time)) ?? clock(node, time) }
      let spread = (shown.max() ?? 0) - (shown.min() ?? 0)
      #expect(spread <= 2 * ClockCourse.slack, "\(count) nodes at \(time): \(shown)")
    }
  }

  @Test func `a clock in another zone is asked about`() throws {
    let logs = try Self.logs("etcd/3n-leader-kill")
    let skewed = [logs[0], logs[1], Self.skewed(logs[2]) { _ in 3_600_000_000 }]
    #expect(throws: ImportError.otherZone(node: "n3", ahead: .seconds(3_600))) { try Importer.import(files: skewed) }
    var options = ImportOptions()
    options.clocksAhead = ["n3": .seconds(3_600)]
    let told = try Self.times(Importer.import(files: skewed, options: options).timeline)
    #expect(told == (try Self.times(Importer.import(files: logs).timeline)))
  }

  @Test func `an offset for a node that is not there is refused`() throws {
    var options = ImportOptions()
    options.clocksAhead = ["n9": .seconds(1)]
    #expect(throws: ImportError.noSuchNode("n9", known: ["n1", "n2", "n3"])) {
      try Importer.import(files: try Self.logs("etcd/3n-leader-kill"), options: options)
    }
  }
}
