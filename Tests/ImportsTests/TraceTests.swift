import Facts
import Foundation
import Testing
import Timelines

@testable import Imports

/// Traces of libraries, checkers and tracing systems. Those published by others lie beside the package, where this machine has them.
@Suite struct Traces {
  static func shared(_ name: String) throws -> ImportFile { try Samples.file(Samples.shared.appending(path: name)) }
  static let areHere = FileManager.default.fileExists(atPath: Samples.shared.path)

  static func counts(_ timeline: Timeline) -> (sends: Int, receipts: Int, arrows: Int) {
    let sent = Set(timeline.events.filter { $0.kind == .send }.map(\.message))
    let received = timeline.events.filter { $0.kind == .receive }.map(\.message)
    return (sent.count, received.count, received.count { sent.contains($0) })
  }

  // MARK: Vector clocks

  @Test(
    .enabled(if: areHere, "the traces of others are not here"),
    arguments: [("reliable-broadcast", 116, 4, 48), ("simple-reliable-broadcast", 39, 3, 16), ("chord", 1_235, 8, 541)])
  func `vector clocks give the arrows that ShiViz draws`(name: String, events: Int, hosts: Int, arrows: Int) throws {
    let result = try Importer.import(files: [Self.shared("shiviz/\(name).log")])
    #expect(result.report.format == "vector-clocks")
    #expect(result.report.framed == events)
    #expect(result.timeline.nodes.count == hosts)
    #expect(Self.counts(result.timeline).arrows == arrows)
    #expect(result.timeline.header.isOrder)
  }

  @Test(.enabled(if: areHere, "the traces of others are not here"))
  func `every send of a ring meets a receipt that follows from it`() throws {
    let timeline = try Importer.import(files: [Self.shared("ewd998/EWD998ChanTrace.ndjson")]).timeline
    #expect(timeline.nodes.sorted() == ["0", "1", "2", "3", "4"])
    let counts = Self.counts(timeline)
    #expect(counts == (228, 356, 228))
  }

  @Test(.enabled(if: areHere, "the traces of others are not here"))
  func `receipts of P find their senders`() throws {
    let timeline = try Importer.import(files: [Self.shared("p-lang/two_phase_commit_output.json")]).timeline
    let counts = Self.counts(timeline)
    #expect(counts == (39, 37, 37))
    #expect(timeline.events(.violation).map { timeline.name($0.node) } == ["Client(8)"])
    // A monitor follows what it watches.
    let finished = try #require(timeline.events(.state).last { timeline.name($0.node).contains("Progress") })
    #expect(finished.time > Instant(microseconds: timeline.header.end.microseconds / 2))
  }

  @Test(.enabled(if: areHere, "the traces of others are not here"))
  func `a span with an empty error has failed, and calls without arrows are counted`() throws {
    let timeline = try Importer.import(files: [Self.shared("spans/zipkin-messaging-kafka.json")]).timeline
    #expect(timeline.events(.operation).count { $0.operationPhase == .fail } == 3)
    #expect(timeline.header.remarks.contains { $0.hasPrefix("6 calls") })
  }

  /// Random runs of nodes that count as Fidge and Mattern say, their lines in no order.
  @Test(arguments: 0..<100) func `arrows of random runs are those that were sent`(seed: UInt64) throws {
    var numbers = RandomFields.Numbers(state: seed &* 0x9E37_79B9_7F4A_7C15 &+ 7)
    let count = 2 + numbers.below(6)
    var clocks = [[Int]](repeating: Array(repeating: 0, count: count), count: count)
    var lines: [(Int, String)] = []
    var flying: [(source: Int, target: Int, clock: [Int])] = []
    var arrows: Set<String> = []
    func tell(_ node: Int) {
      let parts = clocks[node].enumerated().filter { $0.element > 0 }.map { "\"n\($0.offset)\":\($0.element)" }
      lines.append((numbers.below(1_000_000), "n\(node) {\(parts.joined(separator: ", "))}\nsomething happens"))
    }
    for _ in 0..<150 {
      if !flying.isEmpty, numbers.below(2) == 0 {
        let message = flying.remove(at: numbers.below(flying.count))
        let before = clocks[message.target]
        clocks[message.target] = zip(before, message.clock).map(max)
        clocks[message.target][message.target] += 1
        // What a node knows already draws no arrow.
        if message.clock[message.source] > before[message.source] {
          arrows.insert(
            "n\(message.source) \(message.clock[message.source]) n\(message.target) \(clocks[message.target][message.target])"
          )
        }
        tell(message.target)
      } else {
        let source = numbers.below(count)
        clocks[source][source] += 1
        flying.append((source, (source + 1 + numbers.below(count - 1)) % count, clocks[source]))
        tell(source)
      }
    }
    let log = log("run.log", lines.sorted { $0.0 < $1.0 }.map(\.1))
    let timeline = try Importer.import(files: [log], format: "vector-clocks").timeline
    var own: [Int: [Int]] = [:]
    var places: [Int: (Int, Int)] = [:]
    for (index, event) in timeline.events.enumerated() where event.kind == .note {
      own[Int(event.node.index), default: []].append(index)
      places[index] = (Int(event.node.index), own[Int(event.node.index)]?.count ?? 0)
    }
    var found: Set<String> = []
    var sent: [MessageID: (Int, Int)] = [:]
    /// The number of the note at the time of an event, which is that of its line.
    func line(_ event: Event) -> (Int, Int) {
      let notes = own[Int(event.node.index)] ?? []
      let place = notes.firstIndex { timeline.events[$0].time == event.time } ?? -1
      return (Int(event.node.index), place + 1)
    }
    for event in timeline.events {
      if event.kind == .send { sent[event.message] = line(event) }
      if event.kind == .receive, let start = sent[event.message] {
        let end = line(event)
        found.insert("\(timeline.nodes[start.0]) \(start.1) \(timeline.nodes[end.0]) \(end.1)")
      }
    }
    #expect(found == arrows)
  }

  // MARK: Model checkers

  static var mapping: ImportFile {
    get throws {
      let here = URL(filePath: #filePath).deletingLastPathComponent()
      return try Samples.file(here.appending(path: "../../examples/mappings/two-phase.yaml").standardizedFileURL)
    }
  }

  @Test(
    .enabled(if: areHere, "the traces of others are not here"),
    arguments: ["twophase-commits-early.out", "twophase-commits-early.json", "twophase-commits-early-tool.out"])
  func `a counterexample is the same in its three forms`(name: String) throws {
    let timeline = try Importer.import(files: [Self.shared("tlc/\(name)")], mappingFile: Self.mapping).timeline
    #expect(timeline.nodes == ["r1", "r2", "r3", "TM"])
    #expect(Self.counts(timeline) == (4, 2, 2))
    #expect(timeline.header.end == Instant(microseconds: 5))
    let roles = timeline.events.enumerated().filter { $0.element.kind == .state }.map { index, event in
      "\(event.time.microseconds) \(timeline.name(event.node)) \(timeline.roleWord(ofEvent: index))"
    }
    #expect(
      roles == [
        "0 r1 working", "0 r2 working", "0 r3 working", "0 TM init", "1 r1 prepared", "3 TM committed",
        "4 r1 committed", "5 r2 aborted",
      ])
    #expect(timeline.events(.violation).count == (name.hasSuffix(".json") ? 0 : 1))
  }

  @Test(
    .enabled(if: areHere, "the traces of others are not here"),
    arguments: ["twophase-commits-early.out", "error-trace.out", "error-trace-stuttering.out"])
  func `without a mapping the steps stand on one lane, and the picture says why`(name: String) throws {
    let timeline = try Importer.import(files: [Self.shared("tlc/\(name)")]).timeline
    #expect(timeline.nodes.count == 1)
    #expect(timeline.header.remarks.contains { $0.contains("which variable belongs to which node") })
  }

  // MARK: Samples of our own

  static func sample(_ name: String) throws -> ImportFile {
    try Samples.file(Samples.etcd.deletingLastPathComponent().appending(path: name))
  }

  /// Three nodes that greet each other over UDP, the traces of two protocols, and a log with the lines that ShiViz wants on top.
  @Test(arguments: [
    (["packets/n1.ek.json", "packets/n2.ek.json", "packets/n3.ek.json"], "packets", 3, 21, 20),
    (["ccf/election.ndjson"], "ccf", 3, 29, 26), (["maelstrom/jepsen.log"], "maelstrom", 7, 60, 48),
    (["govector/joined.log"], "vector-clocks", 3, 9, 8), (["govector/tsviz.log"], "vector-clocks", 3, 9, 8),
  ])
  func `every message of a trace is found, and no other`(
    files: [String], format: String, nodes: Int, sent: Int, arrived: Int
  ) throws {
    let result = try Importer.import(files: try files.map(Self.sample))
    #expect(result.report.format == format)
    #expect(result.timeline.nodes.count == nodes)
    #expect(Self.counts(result.timeline) == (sent, arrived, arrived))
  }

  @Test func `who leads a view of CCF is who says so`() throws {
    #expect(try Importer.import(files: [Self.sample("ccf/election.ndjson")]).timeline.leaders == ["2 0", "3 1"])
  }

  @Test func `two executions in one log are not taken for one`() throws {
    let names = ["client", "server", "store"].map { "govector/append/\($0)-Log.txt" }
    let logs = try names.map(Self.sample)
    // Logs are continued by the next execution, in which the answers came after other events.
    let both = logs.map { log in
      let text = String(decoding: log.bytes, as: UTF8.self)
      return ImportFile(
        name: log.name, bytes: Array((text + text.replacing("\"server\":6", with: "\"server\":7")).utf8))
    }
    for (files, areTwo) in [(logs, false), (both, true)] {
      let findings = try Importer.import(files: files).report.findings
      #expect(
        findings.contains { $0.severity == .warning && $0.text.contains("two executions") } == areTwo, "\(findings)")
    }
  }

  @Test func `a list that was read is no key with its value`() throws {
    let timeline = try Importer.import(files: [Self.sample("maelstrom/history.edn")]).timeline
    let read = timeline.operations.first { $0.function == "read" && $0.value != nil }
    #expect(read?.value == "[0 1]" && read?.key == nil)
  }

  // MARK: Histories and spans

  @Test(
    .enabled(if: areHere, "the traces of others are not here"),
    arguments: [
      ("etcd_000.log", 170), ("knossos-bad-rethink-fail-minimal.edn", 8), ("knossos-good-memstress3-33.edn", 88),
    ])
  func `histories become operations`(name: String, steps: Int) throws {
    let result = try Importer.import(files: [Self.shared("histories/\(name)")])
    #expect(result.report.format == "jepsen")
    #expect(result.timeline.events(.operation).count == steps)
  }

  @Test(.enabled(if: areHere, "the traces of others are not here"))
  func `a client's span and its server's are a request and its answer`() throws {
    let result = try Importer.import(files: [Self.shared("spans/zipkin-skew.json")])
    #expect(result.timeline.nodes.sorted() == ["servicea", "serviceb"])
    #expect(Self.counts(result.timeline) == (2, 2, 2))
    #expect(result.timeline.header.remarks.contains { $0.contains("clock of service") })
  }
}
