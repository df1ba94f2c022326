import Facts
import Imports
import Testing
import Timelines

/// Logs that begin in the middle of things, held against the whole of them and against the operator's record.
@Suite struct LateLogs {
  private typealias Part = PartTruth.Part

  /// From five seconds before the first thing that was done to the cluster until five after it.
  private func parts(of folder: String) -> [Part] { (0..<14).map { .from($0 * 7_919 % 10_000 - 5_000, folder) } }

  @Test(arguments: PartTruth.recorded.dropLast() + ["etcd/3n-leader-partition", "nomad/leader-kill-5"])
  func `no dead node leads, and nobody is missed who leads`(folder: String) throws {
    let whole = try LeaderTruth.Told(try Presets.logs(folder), faults: try Samples.file("../\(folder)", "truth.jsonl"))
    for part in parts(of: folder) {
      // The last lines may tell nothing at all.
      guard let told = (try? part.imported().timeline).map(LeaderTruth.Told.init) else { continue }
      #expect(LeaderTruth.falsehoods(told, whole) == [], "\(part.testDescription)")
      #expect(PartTruth.deadLeaders(told, try part.deeds()) == [], "\(part.testDescription)")
      #expect(told.facts.nodes.count == whole.facts.nodes.count, "\(part.testDescription)")
    }
  }

  @Test func `a node leads for as long as it sends heartbeats, whoever else is elected`() throws {
    for part in parts(of: "pysyncobj/3n-leader-partition") {
      let facts = LeaderTruth.Told(try part.imported().timeline).facts
      let rounds = facts.timeline.events.filter { event in
        event.kind == .send && event.provenance == .logged
          && facts.timeline.message(event.message).messageClass == .append
      }
      let unled = rounds.filter { send in
        !facts.leaderships.contains {
          $0.node == send.node && $0.stretch.from <= send.time && send.time <= $0.stretch.to
        }
      }
      #expect(unled.map(\.time) == [], "\(part.testDescription)")
    }
  }

  @Test(arguments: ["etcd/3n-leader-partition", "etcd/3n-leader-kill"])
  func `no time without a leader may have begun before a write that is done`(folder: String) throws {
    let logs = try Presets.logs(folder)
    let timelines =
      try parts(of: folder).map { try $0.imported().timeline }
      + logs.map { log in try Importer.import(files: logs.filter { $0.name != log.name }).timeline }
    for facts in timelines.map({ LeaderTruth.Told($0).facts }) {
      for gap in facts.leaderless + facts.unwritable {
        let earliest = gap.begins?.lowerBound ?? gap.from
        let writes = facts.requests.filter { $0.succeeded && earliest < $0.at && $0.answered?.at ?? .never <= gap.from }
        #expect(writes.map(\.at) == [], "before \(gap.from)")
      }
    }
  }

  @Test func `a crash is told although only a moment of the process is in its log`() throws {
    let facts = LeaderTruth.Told(try Part.from(-120, "zookeeper/3s-leader-kill").imported().timeline).facts
    #expect(facts.outages.map(\.kind) == [.crash])
  }

  @Test(arguments: ["patroni/leader-kill", "patroni/leader-pause"])
  func `a promotion is one lead, though its timeline is told later`(folder: String) throws {
    let leads = LeaderTruth.Told(try Part.from(-3_000, folder).imported().timeline).facts.leaderships
    #expect(!leads.isEmpty && zip(leads, leads.dropFirst()).allSatisfy { $0.node != $1.node })
  }

  @Test(arguments: ["consul/3s-leader-kill", "nomad/leader-kill-5", "nomad/leader-partition"])
  func `a leader whose log falls silent first has one lead, which is not said to end with that`(folder: String) throws {
    for part in [Part.until(-500, folder), .until(4_500, folder), .until(600_000, folder)] {
      let leads = LeaderTruth.Told(try part.imported().timeline).facts.leaderships
      #expect(leads.allSatisfy(\.term.isKnown) && leads.last?.stretch.isOpen == true, "\(part.testDescription)")
    }
  }

  @Test(arguments: [("ovsdb/3n-leader-partition", "append_reply"), ("pysyncobj/3n-leader-partition", "next_node_idx")])
  func `entries that are refused have no acknowledgement`(folder: String, type: String) throws {
    let logs = try Presets.logs(folder)
    let timeline = try Importer.import(files: logs).timeline
    let lines = logs.flatMap { String(decoding: $0.bytes, as: UTF8.self).split(separator: "\n") }
    let refusals = lines.count {
      $0.contains("-->") && $0.contains("inconsistency") || $0.contains("\"send\"") && $0.contains("\"success\": false")
    }
    #expect(refusals > 0)
    #expect(timeline.messages.count { timeline.text($0.type) == type && $0.messageClass == .no } == refusals)
  }
}
