import Foundation
import Imports
import Testing
import Timelines

/// What imports say of faults, held against what was really done to the clusters: of whole logs, of logs that break off
/// anywhere, and of clusters of which one log is missing.
@Suite struct OutageTruth {
  static let folders =
    Samples.folders + [
      "5n-leader-kill", "5n-leader-pause", "5n-majority-lost", "5n-debian-rolling-restart", "3n-rolling-restart",
      "3n-capnslog-leader-kill",
    ]

  /// A line of the operator's record: what was done to which node, and when, in microseconds of the day.
  struct Deed {
    var kind: EventKind
    var node: String
    var time: Int64
    /// When the process was gone, which takes a while after a polite signal.
    var end: Int64
  }

  static func truth(_ folder: String) throws -> [Deed] {
    let text = String(decoding: try Samples.file(folder, "truth.jsonl").bytes, as: UTF8.self)
    let kinds: [String: EventKind] = ["SIGKILL": .crash, "SIGTERM": .stop, "SIGSTOP": .pause, "SIGCONT": .resume]
    let exits = text.split(separator: "\n").filter { $0.contains("\"exited\"") }.map { line in
      microsecondsOfDay(String(line.dropFirst(8).prefix(27)))
    }
    return try text.split(separator: "\n").compactMap { line in
      let record = try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any] ?? [:]
      let time = microsecondsOfDay(record["ts"] as? String ?? "")
      switch record["action"] as? String {
      case "signal":
        guard let kind = kinds[record["signal"] as? String ?? ""] else { return nil }
        let end = exits.first { $0 >= time } ?? time
        return Deed(kind: kind, node: record["node"] as? String ?? "", time: time, end: end)
      case "partition":
        let heal = text.split(separator: "\n").first { $0.contains("\"heal\"") }?.dropFirst(8).prefix(27)
        return Deed(kind: .partition, node: "", time: time, end: heal.map { microsecondsOfDay(String($0)) } ?? time)
      default: return nil
      }
    }
  }

  /// Why an event is no true account of any of `deeds`; nil when it is one.
  static func fault(_ timeline: Timeline, _ index: Int, _ deeds: [Deed], missing: String? = nil) -> String? {
    let event = timeline.events[index]
    let (time, name) = (timeline.clock(event), event.node == .network ? "" : timeline.name(event.node))
    let bounds = timeline.bounds(ofEvent: index)
    let origin = time - event.time.microseconds
    let isTrue = deeds.contains { deed in
      guard deed.kind == event.kind, deed.node == name || !name.hasPrefix("n") && deed.node == missing
      else { return false }
      // Both sides of a cut notice it seconds later; of logs that begin during a cut, later still.
      if event.kind == .partition, deed.time <= time {
        return time <= (origin > deed.time ? deed.end : deed.time + 5_000_000)
      }
      if deed.time - 50_000 <= time, time <= deed.end + 50_000 { return true }
      guard let bounds else { return false }
      return bounds.lowerBound.microseconds + origin <= deed.time
        && deed.time <= bounds.upperBound.microseconds + origin
    }
    return isTrue ? nil : "\(event.kind.word) of \(name.isEmpty ? "the network" : name) at \(event.time)"
  }

  /// Who begins to lead while another one runs that does.
  static func rivals(_ timeline: Timeline) -> [String] {
    var leaders: Set<NodeID> = []
    return timeline.events.compactMap { event in
      switch event.kind {
      case .state where event.role == .leader:
        leaders.insert(event.node)
        return leaders.count > 1 ? "\(timeline.name(event.node)) at \(event.time)" : nil
      case .state, .crash, .stop, .pause: leaders.remove(event.node)
      default: break
      }
      return nil
    }
  }

  static func faults(_ timeline: Timeline) -> [Int] {
    timeline.events.indices.filter { [.crash, .stop, .pause, .partition].contains(timeline.events[$0].kind) }
  }

  @Test(arguments: folders)
  func `every fault is told by its kind and at its time, and no other`(folder: String) throws {
    let timeline = try Importer.import(files: try Samples.logs(folder)).timeline
    let deeds = try Self.truth(folder)
    let told = Self.faults(timeline)
    #expect(told.compactMap { Self.fault(timeline, $0, deeds) } == [])
    #expect(told.map { timeline.events[$0].kind } == deeds.map(\.kind).filter { $0 != .resume })
  }

  @Test(arguments: folders.dropLast(), [false, true])
  func `logs that begin or break off anywhere tell nothing false`(folder: String, areLate: Bool) throws {
    let (logs, deeds) = (try Samples.logs(folder), try Self.truth(folder))
    let whole = try LeaderTruth.Told(logs)
    var told = 0
    for (part, instant) in Self.parts(of: logs, areLate: areLate) {
      guard let timeline = try? Importer.import(files: part, format: "etcd").timeline else { continue }
      let faults = Self.faults(timeline)
      told += faults.count
      #expect(faults.compactMap { Self.fault(timeline, $0, deeds) } == [], "cut at \(instant) µs")
      #expect(LeaderTruth.falsehoods(LeaderTruth.Told(timeline), whole) == [], "cut at \(instant) µs")
      // Whole seconds do not tell whether a new leader or the end of the old one came first.
      if !folder.hasSuffix("partition"), !folder.contains("debian") {
        #expect(Self.rivals(timeline) == [], "cut at \(instant) µs")
      }
    }
    // Only its first line after tells of a pause; and of logs with whole seconds little is left.
    #expect(told > 0 || folder.hasSuffix("pause") || folder.contains("debian"))
  }

  @Test(arguments: folders, ["n1", "n2", "n3"])
  func `a cluster with one log missing tells nothing false, and knows its leaders`(
    folder: String, missing: String
  ) throws {
    let logs = try Samples.logs(folder)
    let whole = try Importer.import(files: logs).timeline
    let timeline = try Importer.import(files: logs.filter { $0.baseName != "\(missing).log" }).timeline
    let deeds = try Self.truth(folder)
    #expect(Self.faults(timeline).compactMap { Self.fault(timeline, $0, deeds, missing: missing) } == [])
    #expect(timeline.leaders.map { $0.prefix { $0 != " " } } == whole.leaders.map { $0.prefix { $0 != " " } })
  }

  /// The logs cut at 20 instants, and when that was: what comes before, or after.
  static func parts(of logs: [ImportFile], areLate: Bool) -> [(files: [ImportFile], instant: Int64)] {
    let all = logs.map(lines)
    let stamps = all.flatMap { $0.compactMap(\.time) }
    let (first, last) = (stamps.min() ?? 0, stamps.max() ?? 0)
    return (1...20).map { part in
      // Odd fractions, so that cuts fall before, into and after what was done.
      let instant = (last - first) * Int64(part * 7_919 % 1_000) / 1_000
      let files = zip(logs, all).map { log, lines in
        let next = lines.firstIndex { $0.time.map { $0 > first + instant } ?? false } ?? lines.count
        let kept = (areLate ? lines[next...] : lines[..<next]).map(\.text)
        return ImportFile(name: log.name, bytes: Array(kept.joined(separator: "\n").utf8))
      }
      return (files, instant)
    }
  }

  private static func lines(of log: ImportFile) -> [(text: String, time: Int64?)] {
    String(decoding: log.bytes, as: UTF8.self).split(separator: "\n").map { line in
      let stamp = line.firstRange(of: "\"ts\":\"").map { line[$0.upperBound...].prefix { $0 != "\"" } }
      return (String(line), stamp.map { microsecondsOfDay(Self.withMicroseconds(String($0))) })
    }
  }

  /// "…16.173Z" is "…16.173000Z".
  private static func withMicroseconds(_ stamp: String) -> String {
    let digits = stamp.split(separator: ".").last.map { $0.dropLast().count } ?? 0
    return stamp.dropLast() + String(repeating: "0", count: max(0, 6 - digits)) + "Z"
  }

  @Test func `a member that is removed is neither cut off nor dead`() throws {
    let timeline = try Importer.import(files: try Samples.logs("5n-member-change")).timeline
    let told = Self.faults(timeline).map {
      "\(timeline.events[$0].kind.word) \(timeline.name(timeline.events[$0].node))"
    }
    #expect(told == ["stop n1"])
  }
}
