import Foundation
import Imports
import Testing
import Timelines

/// Real logs of other systems than etcd, with what was done to the clusters.
@Suite struct Presets {
  static let clusters: [(folder: String, leaders: [String], faults: [String])] = [
    ("consul/3s-leader-kill", ["2 n1", "4 n2"], ["crash n1"]),
    ("consul/leader-pause", ["2 n2", "4 n3"], ["pause n2"]),
    ("nomad/leader-partition", ["2 n1", "3 n2"], ["partition"]),
    ("nomad/leader-kill-5", ["2 n5", "3 n4"], ["crash n5"]),
    ("vault/leader-partition-5", ["2 n1", "3 n1", "4 n4"], ["partition"]),
    ("vault/rolling-restart", ["2 n1", "3 n1", "4 n2", "5 n3", "6 n2"], ["stop n1", "stop n2", "stop n3"]),
    ("zookeeper/3s-leader-kill", ["1 n3", "2 n2"], ["crash n3"]),
    ("ovsdb/3n-leader-partition", ["1 n1", "2 n2", "6 n2"], ["partition"]),
    ("pysyncobj/3n-leader-partition", ["1 n2", "3 n1"], ["partition"]),
    ("mongodb/leader-partition", ["1 n1", "2 n3"], ["partition"]),
    ("rabbitmq/leader-kill", ["1 n1", "2 n3"], ["crash n1"]),
    ("rabbitmq/leader-partition", ["1 n1", "2 n3"], ["partition"]),
    ("kafka/leader-kill", ["1 n1", "2 n2"], ["crash n1"]),
  ]

  static func logs(_ folder: String) throws -> [ImportFile] {
    let url = Samples.etcd.deletingLastPathComponent().appending(path: folder)
    return try Samples.logs(in: url)
  }

  @Test(arguments: clusters)
  func `leaders by term are those that were polled, and faults those that were made`(
    folder: String, leaders: [String], faults: [String]
  ) throws {
    let result = try Importer.import(files: try Self.logs(folder))
    // Vault and new Consul servers print what Nomad does.
    #expect(result.report.format == folder.prefix { $0 != "/" }.replacing("vault", with: "nomad"))
    #expect(result.timeline.nodes == (1...result.timeline.nodes.count).map { "n\($0)" })
    #expect(result.timeline.leaders == leaders)
    let told = result.timeline.events(.crash, .stop, .pause, .partition).map { event in
      event.node == .network ? event.kind.word : "\(event.kind.word) \(result.timeline.name(event.node))"
    }
    #expect(told == faults)
    #expect(!result.timeline.messages.isEmpty)
    #expect(!result.report.findings.contains { $0.severity == .error }, "\(result.report.findings)")
  }

  @Test(arguments: ["kafka/leader-kill", "tikv/two-regions", "cockroachdb/one-range"])
  func `where no cluster was run, the crash is that of the record`(folder: String) throws {
    let timeline = try Importer.import(files: try Self.logs(folder)).timeline
    let deeds = try OutageTruth.truth("../\(folder)")
    #expect(OutageTruth.faults(timeline).map { OutageTruth.fault(timeline, $0, deeds) } == [nil])
  }

  @Test(arguments: ["etcd/3n-leader-kill", "consul/3s-leader-kill", "consul/leader-pause", "nomad/leader-partition"])
  func `nodes that the user names are those of which the logs speak by other names`(folder: String) throws {
    let logs = try Self.logs(folder)
    let named = zip(["a", "b", "c"], logs).map { ImportFile(node: $0, name: $1.name, bytes: $1.bytes) }
    let (plain, timeline) = (try Importer.import(files: logs).timeline, try Importer.import(files: named).timeline)
    #expect(timeline.nodes == ["a", "b", "c"] && timeline.events.map(\.node) == plain.events.map(\.node))
  }

  /// Systems whose leader holds a lock or is appointed, so that it has no term or only later one.
  @Test(arguments: [
    ("patroni/leader-kill", ["n2", "n1"], ["crash n2"]), ("patroni/leader-pause", ["n3", "n1"], ["pause n3"]),
    ("patroni/rolling-restart", ["n1", "n2", "n1"], ["stop n1", "stop n2", "stop n3"]),
    ("redis-sentinel/leader-kill", ["n1", "n2"], ["crash n1"]),
    ("redis-sentinel/leader-partition", ["n1", "n2"], ["partition"]),
  ])
  func `who leads by a lock is who was polled`(folder: String, leaders: [String], faults: [String]) throws {
    let timeline = try Importer.import(files: try Self.logs(folder)).timeline
    var found: [String] = []
    for event in timeline.events(.state) where event.role == .leader {
      if found.last != timeline.name(event.node) { found.append(timeline.name(event.node)) }
    }
    #expect(found.prefix(leaders.count) == leaders[...])
    let told = timeline.events(.crash, .stop, .pause, .partition).map { event in
      event.node == .network ? event.kind.word : "\(event.kind.word) \(timeline.name(event.node))"
    }
    #expect(told == faults)
  }

  /// The votes of an etcd cluster in the words of other users of its library. In one log there are two groups with the same elections.
  @Test(arguments: [
    ("tikv/two-regions", "48", ["2 n3", "4 n1"]), ("tikv/two-regions", "50", ["2 n1", "4 n2"]),
    ("cockroachdb/one-range", "r64", ["2 n3", "4 n1"]),
  ])
  func `of several groups one is told of`(folder: String, group: String, leaders: [String]) throws {
    let logs = try Self.logs(folder)
    var options = ImportOptions()
    options.group = group
    let result = try Importer.import(files: logs, options: options)
    #expect(result.timeline.leaders == leaders)
    #expect(!result.report.findings.contains { $0.severity == .error }, "\(result.report.findings)")
  }
}
