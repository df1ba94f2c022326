import Facts
import Imports
import Testing
import Timelines

/// What is told of a node of which lines are missing.
@Suite struct Testimony {
  /// The log from its line of this number on.
  static func rest(of log: ImportFile, from line: Int) -> ImportFile {
    ImportFile(
      name: log.name, bytes: Array(log.bytes.split(separator: 0x0A).dropFirst(line - 1).joined(separator: [0x0A])))
  }

  /// So many fifths of its lines.
  static func beginning(of log: ImportFile, fifths: Int) -> ImportFile {
    let lines = log.bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
    return ImportFile(name: log.name, bytes: Array(lines.prefix(lines.count * fifths / 5).joined(separator: [0x0A])))
  }

  /// The number of the last line that holds `words`.
  static func lastLine(of log: ImportFile, with words: String) throws -> Int {
    try #require(log.bytes.split(separator: 0x0A).lastIndex { $0.firstRange(of: words.utf8) != nil }) + 1
  }

  static func kinds(_ timeline: Timeline) -> [EventKind] {
    timeline.events(.crash, .stop, .pause, .partition, .restart, .heal).map(\.kind)
  }

  @Test(arguments: [
    ("3n-leader-kill", "n3"), ("3n-pcap-wan-leader-kill", "n1"), ("v3516-3n-leader-kill", "n1"),
    ("3n-capnslog-leader-kill", "n2"), ("5n-leader-kill", "n4"), ("5n-majority-lost", "n3"),
    ("3n-rolling-restart", "n2"),
    ("3n-leader-partition", "n1"), ("5n-leader-pause", "n1"),
  ])
  func `without the log of a node all faults are told as with it`(folder: String, missing: String) throws {
    let logs = try Samples.logs(folder).filter { $0.baseName != "\(missing).log" }
    let (timeline, deeds) = (try Importer.import(files: logs).timeline, try OutageTruth.truth(folder))
    let told = OutageTruth.faults(timeline)
    #expect(told.compactMap { OutageTruth.fault(timeline, $0, deeds, missing: missing) } == [])
    #expect(told.map { timeline.events[$0].kind } == deeds.map(\.kind).filter { $0 != .resume })
  }

  @Test(arguments: [("3n-leader-partition", "n2"), ("5n-leader-pause", "n3")])
  func `one without a log on which the others time out has not crashed`(folder: String, missing: String) throws {
    let logs = try Samples.logs(folder).filter { $0.baseName != "\(missing).log" }
    #expect(Self.kinds(try Importer.import(files: logs).timeline) == [])
  }

  @Test func `connections that break and are made anew at once, or that break for one peer alone, are no crash`() throws
  {
    func broken(_ time: Int) -> String {
      zap(time, "lost TCP streaming connection with remote peer", #""remote-peer-id":"c3","error":"unexpected EOF""#)
    }
    func kinds(_ first: [String], _ second: [String]) throws -> [EventKind] {
      let known = zap(10, "raft.node: a1 elected leader c3 at term 2")
      return Self.kinds(try Inference.run([[known] + first + [zap(9_000, "x")], second + [zap(9_000, "x")]]).timeline)
    }
    #expect(try kinds([broken(3_000)], [broken(3_010)]) == [.crash])
    #expect(try kinds([broken(3_000), Inference.up(5_000, "c3")], [broken(3_010)]) == [.crash, .restart])
    #expect(try kinds([broken(3_000), Inference.up(3_200, "c3")], [broken(3_010)]) == [])
    #expect(try kinds([broken(3_000)], [broken(4_000)]) == [])
    #expect(try kinds([broken(3_000)], []) == [])
  }

  @Test(arguments: [
    "mongodb/leader-partition", "rabbitmq/leader-partition", "pysyncobj/3n-leader-partition",
    "etcd/3n-leader-partition",
  ])
  func `a log that is cut short makes no crash of a cut, and does not move it`(folder: String) throws {
    let logs = try Presets.logs(folder)
    let record = try OutageTruth.truth("../\(folder)")
    let cut = try #require(record.first)
    for place in logs.indices {
      var part = logs
      part[place] = Self.beginning(of: logs[place], fifths: 2)
      let timeline = try Importer.import(files: part).timeline
      #expect(timeline.events(.crash, .stop).isEmpty, "\(logs[place].baseName)")
      #expect(timeline.events(.heal).allSatisfy { timeline.clock($0) >= cut.end }, "\(logs[place].baseName)")
      #expect(timeline.events(.partition).allSatisfy { timeline.clock($0) >= cut.time - 1_000_000 })
    }
  }

  @Test func `who starts in logs that begin late does not join`() throws {
    let logs = try Samples.logs("v3516-3n-leader-kill").map {
      Self.rest(of: $0, from: $0.bytes.count { $0 == 0x0A } / 3)
    }
    let facts = try LeaderTruth.Told(logs).facts
    #expect(facts.membershipChanges.isEmpty && facts.memberships.map(\.voters.count) == [3])
  }

  @Test(arguments: ["3n-leader-kill", "v3516-3n-leader-kill"])
  func `in logs that begin after a crash its bounds hold it, and so do those of the time without a leader`(
    folder: String
  ) throws {
    let logs = try Samples.logs(folder).map {
      ImportFile(name: $0.name, bytes: Array($0.bytes.dropFirst($0.bytes.count / 3)))
    }
    let (told, crash) = (try LeaderTruth.Told(logs), try OutageTruth.truth(folder)[0].time)
    // Where the lines are gone that say how its connections ended, it may have stopped.
    try #require(told.facts.outages.count + told.facts.header.remarks.count { $0.contains("was down") } == 1)
    for stretch in told.facts.outages.map(\.stretch) + told.facts.leaderless {
      #expect(told.origin + (stretch.begins?.lowerBound ?? stretch.from).microseconds <= crash)
    }
  }

  @Test func `a log that begins among the lines of a start has no crash there`() throws {
    var logs = try Samples.logs("3n-leader-kill")
    logs[2] = Self.rest(of: logs[2], from: try Self.lastLine(of: logs[2], with: "newRaft") - 1)
    let timeline = try Importer.import(files: logs).timeline
    let deeds = try OutageTruth.truth("3n-leader-kill")
    #expect(Self.kinds(timeline) == [.crash, .restart])
    #expect(OutageTruth.faults(timeline).compactMap { OutageTruth.fault(timeline, $0, deeds) } == [])
  }

  @Test func `a dead leader is not back because the others still follow its lock`() throws {
    var logs = try Presets.logs("patroni/leader-kill")
    let start = try Self.lastLine(of: logs[1], with: "thread_stack_size")
    logs[1].bytes = Array(logs[1].bytes.split(separator: 0x0A).prefix(start - 1).joined(separator: [0x0A]))
    let timeline = try Importer.import(files: logs).timeline
    let next = try #require(timeline.events(.state).first { $0.role == .leader && $0.node == NodeID(0) })
    #expect(timeline.events(.crash).count == 1 && timeline.events(.restart).allSatisfy { $0.time > next.time })
  }

  @Test(arguments: [("nomad/leader-kill-5", 4, 3), ("vault/leader-partition-5", 0, 3), ("consul/3s-leader-kill", 0, 1)])
  func `a leader whose log begins late leaves no time without one`(folder: String, place: Int, fifths: Int) throws {
    var logs = try Presets.logs(folder)
    let whole = try LeaderTruth.Told(logs)
    logs[place] = Self.rest(of: logs[place], from: logs[place].bytes.split(separator: 0x0A).count * fifths / 5)
    #expect(LeaderTruth.falsehoods(try LeaderTruth.Told(logs), whole) == [])
  }

  @Test func `a node that may stand there twice is warned of, and the advice mends it`() throws {
    var logs = try Presets.logs("consul/leader-pause")
    #expect(try Importer.import(files: Array(logs.dropLast())).report.findings.allSatisfy { $0.severity == .note })
    logs = try zip(logs, ["heartbeat timeout reached", "failed to contact quorum", "heartbeat timeout reached"]).map {
      Self.rest(of: $0, from: try Self.lastLine(of: $0, with: $1))
    }
    let result = try Importer.import(files: logs, format: "consul")
    #expect(result.timeline.nodes.count == 4)
    #expect(
      result.report.reservations.contains { $0.text.hasSuffix("if it is n1, name that log so: 10.77.0.1:8300=FILE") })
    logs[0].node = "10.77.0.1:8300"
    #expect(try Importer.import(files: logs, format: "consul").timeline.nodes.count == 3)
  }

  @Test func `the timeout that a log states bounds a pause and a cut`() throws {
    let paused = try Importer.import(files: try Samples.logs("5n-leader-pause")).timeline
    let quiet = try Samples.logs("3n-leader-partition").map { log in
      let lines = log.bytes.split(separator: 0x0A).filter {
        $0.firstRange(of: #""level":"debug""#.utf8) == nil && $0.firstRange(of: "request stats".utf8) == nil
      }
      return ImportFile(name: log.name, bytes: Array(lines.joined(separator: [0x0A])))
    }
    let cut = try Importer.import(files: quiet).timeline
    for (timeline, folder) in [(paused, "5n-leader-pause"), (cut, "3n-leader-partition")] {
      let (fault, deed) = (try #require(OutageTruth.faults(timeline).first), try OutageTruth.truth(folder)[0])
      let latest = try #require(timeline.bounds(ofEvent: fault)).upperBound - timeline.events[fault].time
      // A node waits a second at least, and two at most.
      #expect(
        (0..<700_000).contains(timeline.clock(timeline.events[fault]) + latest.microseconds - deed.time), "\(folder)")
    }
  }

  @Test func `lines that are cut after so many letters are noticed, whatever bytes these take`() throws {
    let logs = try Samples.logs("3n-leader-kill").map { log in
      let lines = String(decoding: log.bytes, as: UTF8.self).split(separator: "\n").map { $0.prefix(200) }
      return ImportFile(name: log.name, bytes: Array(lines.joined(separator: "\n").utf8))
    }
    #expect(
      try Importer.import(files: logs).report.findings.count { $0.text.contains("cut off after 200 letters") } == 3)
  }

  @Test func `a hole before the first line does not hide it`() throws {
    let logs = try Samples.logs("v3516-3n-leader-kill")
    let holed = logs.map { ImportFile(name: $0.name, bytes: [UInt8](repeating: 0, count: 200) + $0.bytes) }
    #expect(try Importer.import(files: holed).timeline == Importer.import(files: logs).timeline)
  }
}
