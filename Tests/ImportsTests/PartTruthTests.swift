import Facts
import Imports
import Testing
import Timelines

/// Logs of all systems that begin or end where least is known, held against the operator's record alone.
@Suite struct PartTruth {
  /// Logs without their lines before or after an instant.
  struct Part: CustomTestStringConvertible {
    var folder: String
    var isLate: Bool
    /// After the first thing that was done to the cluster.
    var milliseconds: Int64
    /// The only node whose log is cut; nil for all.
    var node: String?

    static func until(_ milliseconds: Int64, _ folder: String, node: String? = nil) -> Part {
      Part(folder: folder, isLate: false, milliseconds: milliseconds, node: node)
    }

    static func from(_ milliseconds: Int64, _ folder: String, node: String? = nil) -> Part {
      Part(folder: folder, isLate: true, milliseconds: milliseconds, node: node)
    }

    var testDescription: String { "\(folder), \(node ?? "all") \(isLate ? "from" : "until") \(milliseconds) ms" }

    func deeds() throws -> [OutageTruth.Deed] { try OutageTruth.truth("../\(folder)") }

    func imported() throws -> ImportResult {
      let instant = try deeds()[0].time + milliseconds * 1_000
      let logs = try Presets.logs(folder).map { log in
        guard node == nil || log.baseName == "\(node ?? "").log" else { return log }
        let lines = log.bytes.split(separator: 0x0A)
        let next = lines.firstIndex { PartTruth.time(in: $0) ?? .min > instant } ?? lines.count
        return ImportFile(
          name: log.name, bytes: Array((isLate ? lines[next...] : lines[..<next]).joined(separator: [0x0A])))
      }
      return try Importer.import(files: logs.filter { !$0.bytes.isEmpty }, format: String(folder.prefix { $0 != "/" }))
    }
  }

  /// The first time of day in a line that has parts of a second, in microseconds.
  static func time(in line: ArraySlice<UInt8>) -> Int64? {
    func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }
    let start = line.indices.dropLast(10).first {
      line[$0 + 2] == 0x3A && line[$0 + 5] == 0x3A && isDigit(line[$0]) && [0x2C, 0x2E].contains(line[$0 + 8])
    }
    return start.map { start in
      let fraction = (line[(start + 9)...].prefix(while: isDigit) + [UInt8](repeating: 0x30, count: 6)).prefix(6)
      return microsecondsOfDay(
        "2026-01-01T" + String(decoding: line[start..<start + 8] + [0x2E] + fraction, as: UTF8.self) + "Z")
    }
  }

  /// Leads that are told as certain at a time at which their node was dead.
  static func deadLeaders(_ told: LeaderTruth.Told, _ deeds: [OutageTruth.Deed]) -> [String] {
    told.facts.leaderships.compactMap { lead in
      let name = told.facts.nodes[Int(lead.node.index)]
      let death = deeds.first { $0.kind == .crash && $0.node == name }?.time ?? .max
      // None of those that are killed here leads again.
      return told.core(lead.stretch)?.upperBound ?? .min > death &+ LeaderTruth.moment && death != .max ? name : nil
    }
  }

  @Test(arguments: [
    // A leader is dead, and nobody has missed it yet, or too few have.
    Part.until(1_700, "consul/3s-leader-kill"), .until(1_800, "consul/3s-leader-kill"),
    .until(900, "nomad/leader-kill-5"),
    .until(1_400, "nomad/leader-kill-5"), .until(1_500, "patroni/leader-kill"), .until(11_000, "patroni/leader-kill"),
    // It is dead when the logs begin.
    .from(3_000, "patroni/leader-kill"), .from(7_000, "patroni/leader-kill"),
    // The line that says that a node stops is cut off, or those that say that it goes on.
    .from(1_000, "patroni/rolling-restart"), .from(4_500, "etcd/5n-debian-rolling-restart", node: "n2"),
    .until(33_300, "patroni/leader-pause", node: "n3"),
    .until(38_700, "patroni/leader-pause", node: "n3"), .until(8_000, "patroni/rolling-restart", node: "n2"),
    .from(16_450, "etcd/5n-debian-rolling-restart", node: "n5"),
    // A log begins during a cut.
    .from(3_500, "etcd/3n-leader-partition", node: "n3"), .from(8_400, "mongodb/leader-partition", node: "n2"),
  ])
  func `no dead node leads, and no fault or heal is told that there was not`(part: Part) throws {
    let (timeline, deeds) = (try part.imported().timeline, try part.deeds())
    #expect(OutageTruth.faults(timeline).compactMap { OutageTruth.fault(timeline, $0, deeds) } == [])
    #expect(Self.deadLeaders(LeaderTruth.Told(timeline), deeds) == [])
    #expect(timeline.events(.heal).allSatisfy { timeline.clock($0) >= deeds[0].end })
  }

  /// The recorded clusters that ``OutageTruth`` does not cut, which does the same to the other ones of etcd.
  static let recorded = [
    "consul/3s-leader-kill", "zookeeper/3s-leader-kill", "ovsdb/3n-leader-partition", "pysyncobj/3n-leader-partition",
    "etcd/3n-capnslog-leader-kill",
  ]

  @Test(arguments: recorded)
  func `cut at twenty instants, or without any one log, no claim is false`(folder: String) throws {
    let (logs, deeds) = (try Presets.logs(folder), try OutageTruth.truth("../\(folder)"))
    let truth = try LeaderTruth.Told(logs, faults: try Samples.file("../\(folder)", "truth.jsonl"))
    func check(_ timeline: Timeline, _ part: Comment, missing: String? = nil) {
      let told = LeaderTruth.Told(timeline)
      let faults = OutageTruth.faults(timeline).compactMap { OutageTruth.fault(timeline, $0, deeds, missing: missing) }
      #expect(faults + LeaderTruth.falsehoods(told, truth) == [], part)
      #expect(told.facts.overlaps.isEmpty || !truth.facts.overlaps.isEmpty, part)
    }
    for log in logs {
      let others = try Importer.import(files: logs.filter { $0.name != log.name }).timeline
      check(others, "without \(log.baseName)", missing: String(log.baseName.prefix(2)))
    }
    // From the first lead on: before it there is nothing to claim.
    let first = truth.origin + (truth.facts.leaderships.first?.stretch.from ?? .zero).microseconds
    let length = truth.origin + truth.facts.end.microseconds - first
    for step in Int64(1)...20 {
      let part = Part.until((first + length * (step * 7_919 % 1_000) / 1_000 - deeds[0].time) / 1_000, folder)
      check(try part.imported().timeline, "\(part.testDescription)")
    }
  }

  @Test(arguments: ["etcd/3n-leader-kill", "consul/3s-leader-kill"])
  func `a crash that is concluded names the last line of its process`(folder: String) throws {
    let logs = try Presets.logs(folder)
    let timeline = try Importer.import(files: logs).timeline
    let crash = try #require(timeline.events.firstIndex { $0.kind == .crash })
    let source = try #require(timeline.sourceLine(ofEvent: crash))
    let times = logs[Int(source.file)].bytes.split(separator: 0x0A, omittingEmptySubsequences: false).map(
      Self.time(in:))
    let death = try OutageTruth.truth("../\(folder)")[0].time
    #expect(times.lastIndex { $0 ?? .max <= death } == Int(source.line) - 1)
  }

  @Test func `lines that are cut off tell of no smaller cluster`() throws {
    let logs = try Samples.logs("v3516-3n-leader-kill").map { log in
      let lines = log.bytes.split(separator: 0x0A).map { $0.prefix(200) }
      return ImportFile(name: log.name, bytes: Array(lines.joined(separator: [0x0A])))
    }
    let facts = try LeaderTruth.Told(logs).facts
    #expect(facts.writable.map(\.term) == [Term(2), Term(3)] && facts.lostMajority == nil)
  }

  @Test func `lines that threads have written out of order tell what they tell sorted`() throws {
    let logs = try Samples.logs("v3516-3n-leader-kill")
    let sorted = logs.map { log in
      let lines = log.bytes.split(separator: 0x0A).sorted { Self.time(in: $0) ?? 0 < Self.time(in: $1) ?? 0 }
      return ImportFile(name: log.name, bytes: Array(lines.joined(separator: [0x0A])))
    }
    #expect(try LeaderTruth.Told(logs).facts.outages == LeaderTruth.Told(sorted).facts.outages)
  }

  @Test func `a leader that nobody has missed leads to the end, but is not proven to`() throws {
    let facts = LeaderTruth.Told(try Part.until(900, "nomad/leader-kill-5").imported().timeline).facts
    let lead = try #require(facts.leaderships.last).stretch
    #expect(lead.isOpen && lead.ends?.upperBound == facts.end)
  }

  @Test func `an end that may be a crash or a stop is told in a remark`() throws {
    let header = try Part.from(1_000, "patroni/rolling-restart").imported().timeline.header
    #expect(header.remarks.contains { $0.hasPrefix("n1 was down") })
  }

  @Test(arguments: ["redis-sentinel/leader-kill", "redis-sentinel/leader-partition"])
  func `a Sentinel that votes for itself is no fourth node`(folder: String) throws {
    #expect(try Part.from(0, folder).imported().timeline.nodes.count == 3)
  }

  @Test(arguments: ["consul/3s-leader-kill", "etcd/5n-leader-pause"])
  func `where others only time out, the time without a leader is within five per cent`(folder: String) throws {
    let logs = try Presets.logs(folder)
    func length(_ told: LeaderTruth.Told) -> Int64 { told.facts.leaderless.last?.length.microseconds ?? 0 }
    let truth = length(try LeaderTruth.Told(logs, faults: try Samples.file("../\(folder)", "truth.jsonl")))
    #expect(abs(length(try LeaderTruth.Told(logs)) - truth) * 20 < truth)
  }

  @Test func `logs of which lines were picked by their words say so, and whole ones do not`() throws {
    let logs = try Samples.logs("3n-leader-kill")
    let picked = logs.map { log in
      let lines = log.bytes.split(separator: 0x0A).filter { $0.firstRange(of: "raft".utf8) != nil }
      return ImportFile(name: log.name, bytes: Array(lines.joined(separator: [0x0A])))
    }
    let said = try [logs, picked].map {
      try Importer.import(files: $0).timeline.header.remarks.contains { $0.contains("lines are missing") }
    }
    #expect(said == [false, true])
  }
}
