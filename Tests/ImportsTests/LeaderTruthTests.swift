import Facts
import Imports
import Testing
import Timelines

/// Who led and when nobody did, told from a part of the logs, held against what all of them tell.
@Suite struct LeaderTruth {
  /// Facts with the wall-clock time at which they begin to count, in microseconds of the day.
  struct Told {
    private static let dialects = ImporterCatalog.dialects()
    var facts: RunFacts
    var origin: Int64

    init(_ files: [ImportFile], faults: ImportFile? = nil) throws {
      var options = ImportOptions()
      options.faultFile = faults
      self.init(try Importer.import(files: files, options: options).timeline)
    }

    init(_ timeline: Timeline) {
      facts = RunFacts(of: timeline, in: Self.dialects)
      origin = microsecondsOfDay(timeline.header.origin ?? "")
    }

    /// The part of a stretch that is certain, as times of the day; nil when none is.
    func core(_ stretch: Stretch) -> Range<Int64>? {
      let from = stretch.begins?.upperBound ?? stretch.from
      let to = stretch.ends?.lowerBound ?? stretch.to
      return from < to ? origin + from.microseconds..<origin + to.microseconds : nil
    }
  }

  /// Logs print a moment after the fact, each in its time.
  static let moment: Int64 = 60_000

  /// Statements of `part` that `whole` contradicts.
  static func falsehoods(_ part: Told, _ whole: Told) -> [String] {
    let writable = whole.facts.writable.compactMap { whole.core($0.stretch) }
    let vacancies = part.facts.leaderless.compactMap { gap -> String? in
      guard let told = part.core(gap), told.upperBound - told.lowerBound > moment else { return nil }
      let isFalse = writable.contains { $0.clamped(to: told).upperBound - $0.clamped(to: told).lowerBound > moment }
      return isFalse ? "nobody led from \(gap.from) to \(gap.to)" : nil
    }
    let names = whole.facts.nodes
    let leaders = part.facts.leaderships.compactMap { lead -> String? in
      let name = part.facts.nodes[Int(lead.node.index)]
      guard let told = part.core(lead.stretch), names.contains(name) else { return nil }
      let reigns = whole.facts.leaderships.filter { whole.facts.nodes[Int($0.node.index)] == name }
      let isTrue = reigns.contains { reign in
        let stretch =
          whole.origin + (reign.stretch.begins?.lowerBound ?? reign.stretch.from).microseconds..<whole.origin
          + reign.stretch.to.microseconds
        // A last line with the stamp of a whole second lets the observation end later.
        return stretch.lowerBound - moment <= told.lowerBound
          && (reign.stretch.isOpen || told.upperBound <= stretch.upperBound + moment)
      }
      return isTrue ? nil : "\(name) led \(lead.term) from \(lead.stretch.from) to \(lead.stretch.to)"
    }
    let doubled = part.facts.doublyLedTerms.map(\.term).filter { !whole.facts.doublyLedTerms.map(\.term).contains($0) }
    return vacancies + leaders + doubled.map { "two led \($0)" }
  }

  static let systems = Presets.clusters.map(\.folder)

  static func logs(_ folder: String) throws -> [ImportFile] {
    systems.contains(folder) ? try Presets.logs(folder) : try Samples.logs(folder)
  }

  @Test(arguments: OutageTruth.folders + systems)
  func `with one log missing, and with one alone, nothing false is said of leaders`(folder: String) throws {
    let logs = try Self.logs(folder)
    let whole = try Told(logs)
    #expect(Self.falsehoods(whole, whole) == [])
    for log in logs {
      let others = try Told(logs.filter { $0.name != log.name })
      #expect(Self.falsehoods(others, whole) == [], "without \(log.baseName)")
      let alone = try Told([log])
      #expect(Self.falsehoods(alone, whole) == [], "\(log.baseName) alone")
    }
  }

  @Test(arguments: OutageTruth.folders.dropLast() + systems)
  func `with one log cut short while the others go on, nothing false is said of leaders`(folder: String) throws {
    let logs = try Self.logs(folder)
    let whole = try Told(logs)
    let isShared = whole.facts.overlaps.isEmpty
    for (place, log) in logs.enumerated() {
      let lines = log.bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
      for fifths in 2...4 {
        var part = logs
        part[place] = ImportFile(
          name: log.name, bytes: Array(lines.prefix(lines.count * fifths / 5).joined(separator: [0x0A])))
        let told = try Told(part)
        #expect(Self.falsehoods(told, whole) == [], "\(fifths) fifths of \(log.baseName)")
        #expect(!isShared || told.facts.overlaps.isEmpty, "\(fifths) fifths of \(log.baseName)")
      }
    }
  }

  @Test(arguments: OutageTruth.folders + systems)
  func `a window is certain of nothing that the whole logs leave open`(folder: String) throws {
    let whole = try Told(try Self.logs(folder))
    func columns(_ facts: RunFacts) -> [[Stretch]] {
      [facts.leaderships.map(\.stretch), facts.outages.map(\.stretch), facts.cuts.map(\.stretch), facts.leaderless]
    }
    for doubt in columns(whole.facts).joined().flatMap({ [$0.begins, $0.ends] }).compactMap(\.self) {
      let fifth = Elapsed(microseconds: (doubt.upperBound - doubt.lowerBound).microseconds / 5)
      let edges = [.zero, doubt.lowerBound + fifth, doubt.upperBound - fifth, whole.facts.end]
      for (from, to) in zip(edges, edges.dropFirst()) where fifth.microseconds > Self.moment {
        for (seen, all) in zip(columns(whole.facts.seen(from: from, to: to)), columns(whole.facts)) {
          let unproven = seen.filter { stretch in
            whole.core(stretch).map { core in !all.contains { whole.core($0)?.clamped(to: core) == core } } ?? false
          }
          #expect(unproven == [], "from \(from) to \(to)")
        }
      }
    }
  }

  @Test func `a follower whose log ends early is only concluded to follow from there on`() throws {
    var logs = try Samples.logs("3n-leader-kill")
    let kept = logs[1].bytes.split(separator: 0x0A).prefix(100)
    logs[1] = ImportFile(name: logs[1].name, bytes: Array(kept.joined(separator: [0x0A])))
    let timeline = try Told(logs).facts.timeline
    let last = try #require(timeline.events.lastIndex { $0.kind == .state && $0.node == NodeID(1) })
    #expect(timeline.events[last].provenance == .inferred && timeline.sourceLine(ofEvent: last) == nil)
  }

  @Test func `a node whose log ends at a clean stop is back when the others follow it`() throws {
    var logs = try Samples.logs("3n-rolling-restart")
    let whole = try Told(logs)
    let stop = try #require(whole.facts.timeline.events.firstIndex { $0.kind == .stop && $0.node == NodeID(0) })
    let line = try #require(whole.facts.timeline.sourceLine(ofEvent: stop)).line
    let kept = logs[0].bytes.split(separator: 0x0A).prefix(Int(line))
    logs[0] = ImportFile(name: logs[0].name, bytes: Array(kept.joined(separator: [0x0A])))
    let told = try Told(logs).facts
    #expect(told.outages.allSatisfy { !$0.stretch.isOpen } && told.leaderships.last?.node == NodeID(0))
  }

  @Test func `a member whose log is missing is not taken for the one that has left`() throws {
    let logs = try Samples.logs("5n-member-change")
    // Its own log alone does not tell a member that joins from one that starts again.
    for (part, count) in [(logs.filter { $0.baseName != "n6.log" }, 1), (logs.filter { $0.baseName == "n6.log" }, 0)] {
      let facts = try Told(part).facts
      let joined = facts.membershipChanges.flatMap { $0.joined + $0.joinedAsLearners }.map {
        facts.nodes[Int($0.index)]
      }
      #expect(joined.count == count && joined.allSatisfy { $0 == "n6" || $0.hasPrefix("10.77.0.6") }, "\(joined)")
      #expect(facts.membershipChanges.flatMap(\.promoted).count == 1)
    }
  }

  @Test(arguments: OutageTruth.folders.dropLast() + systems)
  func `the time without a leader is that of the operator's record, or within its bounds`(folder: String) throws {
    let logs = try Self.logs(folder)
    let record = try Samples.file(Self.systems.contains(folder) ? "../\(folder)" : folder, "truth.jsonl")
    let (told, truth) = (try Told(logs), try Told(logs, faults: record))
    func gaps(_ facts: RunFacts) -> [Stretch] { facts.leaderless.filter { !$0.isStartUp } }
    let sum = gaps(truth.facts).reduce(Int64(0)) { $0 + $1.length.microseconds }
    let least = gaps(told.facts).reduce(Int64(0)) { $0 + $1.lengths.lowerBound.microseconds }
    let most = gaps(told.facts).reduce(Int64(0)) { $0 + $1.lengths.upperBound.microseconds }
    #expect(least * 95 / 100 <= sum && sum <= most * 105 / 100, "\(least) to \(most), and it was \(sum)")
  }
}
