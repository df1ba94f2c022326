import Facts
import Imports
import Testing
import Timelines

/// Logs that were imported one by one, each on its host, and are put together later.
@Suite struct Hosts {
  static func timelines(_ logs: [ImportFile]) throws -> [ImportFile] {
    try logs.map {
      ImportFile(name: $0.baseName + ".jsonl", bytes: try Importer.import(files: [$0]).timeline.written())
    }
  }

  @Test(arguments: OutageTruth.folders + LeaderTruth.systems)
  func `they tell the leaders and faults of one import of all`(folder: String) throws {
    let logs = try LeaderTruth.logs(folder)
    let whole = try Importer.import(files: logs).timeline
    let merged = try Importer.merge(timelines: try Self.timelines(logs)).timeline
    #expect(merged.nodes == whole.nodes && merged.leaders == whole.leaders)
    #expect(Testimony.kinds(merged) == Testimony.kinds(whole))
    #expect(LeaderTruth.falsehoods(LeaderTruth.Told(merged), LeaderTruth.Told(whole)) == [])
  }

  @Test func `of a leader's crash they tell every event alike`() throws {
    let logs = try Samples.logs("3n-leader-kill")
    let merged = try Importer.merge(timelines: try Self.timelines(logs)).timeline
    let whole = try Importer.import(files: logs).timeline
    #expect(merged.story == whole.story && merged.lines == whole.lines)
  }

  @Test func `what a node said of its links as it stopped ends no other's life or lead`() throws {
    var logs = try Samples.logs("3n-rolling-restart")
    logs[2] = Testimony.rest(of: logs[2], from: 281)
    let whole = RunFacts(of: try Importer.import(files: logs).timeline)
    let merged = RunFacts(of: try Importer.merge(timelines: try Self.timelines(logs)).timeline)
    #expect(merged.outages.map(\.stretch.from) == whole.outages.map(\.stretch.from))
    #expect(merged.leaderships.map(\.stretch.to) == whole.leaderships.map(\.stretch.to))
  }

  @Test(arguments: [("3n-rolling-restart", 1), ("3n-leader-kill", 2)])
  func `how the connections of a node without a log ended tells its stop from its crash`(folder: String, missing: Int)
    throws
  {
    var logs = try Samples.logs(folder)
    logs.remove(at: missing)
    let merged = try Importer.merge(timelines: try Self.timelines(logs)).timeline
    #expect(Testimony.kinds(merged) == Testimony.kinds(try Importer.import(files: logs).timeline))
  }

  @Test func `those of different groups are refused, and so is a group where there are none`() throws {
    var options = ImportOptions()
    options.group = "orders"
    let kept = try Presets.logs("rabbitmq/leader-kill")
    var renamed = kept[1]
    renamed.bytes = Array(String(decoding: renamed.bytes, as: UTF8.self).replacing("orders", with: "bills").utf8)
    let errors = [
      #expect(throws: ImportError.self) { try Importer.merge(timelines: try Self.timelines([kept[0], renamed])) },
      #expect(throws: ImportError.self) {
        try Importer.import(files: try Presets.logs("consul/leader-pause"), options: options)
      },
    ]
    #expect(errors.allSatisfy { $0?.description.contains("--group") ?? false })
  }

  @Test func `a restart survives an import that concludes no crashes`() throws {
    var options = ImportOptions()
    options.infersCrashes = false
    let hosts = try Samples.logs("3n-leader-kill").map {
      ImportFile(name: $0.baseName, bytes: try Importer.import(files: [$0], options: options).timeline.written())
    }
    #expect(Testimony.kinds(try Importer.merge(timelines: hosts).timeline) == [.crash, .restart])
  }

  @Test func `a password in an address does not get into the header`() throws {
    let log = try Samples.logs("3n-leader-kill")[0]
    let text = String(decoding: log.bytes, as: UTF8.self).replacing("http://10.", with: "http://root:secret@10.")
    let header = try Importer.import(files: [ImportFile(name: log.name, bytes: Array(text.utf8))]).timeline.header
    #expect(!header.settings.isEmpty && !header.settings.contains { $0.value.contains("secret") })
  }

  @Test func `their clocks are put right`() throws {
    let logs = try Samples.logs("3n-leader-kill")
    let skewed = zip(logs, [0, -900_000, 2_500_000]).map { log, ahead in Clocks.skewed(log) { _ in Int64(ahead) } }
    let expected = try Clocks.times(Importer.import(files: logs).timeline)
    let found = try Clocks.times(Importer.merge(timelines: try Self.timelines(skewed)).timeline)
    let errors = found.compactMap { line, time in expected[line].map { time - $0 } }
    #expect(errors.count > 50 && (errors.max() ?? 0) - (errors.min() ?? 0) <= 5_000)
  }

  @Test func `what does not go together is refused with the file and the fix`() throws {
    let logs = try Samples.logs("3n-leader-kill")
    let hosts = try Self.timelines(logs)
    func error(_ other: ImportFile) -> String {
      do { _ = try Importer.merge(timelines: [hosts[0], other]) } catch { return "\(error)" }
      return ""
    }
    #expect(error(hosts[0]).contains("a second timeline of n1"))
    let two = ImportFile(name: "two", bytes: try Importer.import(files: Array(logs[1...])).timeline.written())
    #expect(error(two).hasPrefix("two:1: found not the import of one node's log alone"))
    #expect(error(try Self.timelines([Presets.logs("consul/3s-leader-kill")[1]])[0]).contains("expected one of etcd"))
    #expect(error(ImportFile(name: "cut", bytes: Array(hosts[1].bytes.dropLast(9)))).hasPrefix("cut:"))
    let added = hosts[1].bytes + #"{"t":14000000,"node":"n2","event":"note","text":"mine"}"#.utf8
    #expect(error(ImportFile(name: "more", bytes: added)).contains("an event of no log"))
  }
}
