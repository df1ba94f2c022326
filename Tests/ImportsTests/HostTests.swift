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
